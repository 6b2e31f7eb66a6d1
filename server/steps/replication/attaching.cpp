// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "server/steps/replication/attaching.h"

#include "model/analysis/receivererror.h"
#include "model/gtid/divergence.h"
#include "model/gtid/transactions.h"
#include "model/membership/memberidentity.h"
#include "model/planning/changes/movemethods.h"
#include "server/steps/replication/waitingsteps.h"

#include <QRegularExpression>

#include <algorithm>
#include <array>
#include <thread>

namespace baton {

namespace {

constexpr Duration kAskBudget = 3s;

Error noAccount(const Instance &source, const QString &why)
{
    const ChangeWords &change = dialectFor(source.version).change;
    const QString statement = QStringLiteral("%1 %2_HOST='//none', %2_USER='…', %2_PASSWORD='…'")
                                  .arg(QLatin1StringView(change.statement), QLatin1StringView(change.side));
    return {ErrorCode::Conflict,
            QStringLiteral("%1 does not report by which account it replicates%2. Run baton init with an administrator, "
                           "set ReplicationCredentialsQuery, or run on the new replica: %3 (Baton replaces //none)")
                .arg(source.key.toString(), why, statement),
            0};
}

QString userQuestion(const QString &user)
{
    return QStringLiteral("SELECT User FROM mysql.user WHERE User = ") + sqlQuoted(user);
}

/// The file's account need not exist in every cluster.
bool lacksUser(ServerJob &job, const QString &user)
{
    const Answer answer = job.link.ask(userQuestion(user));
    return !answer.error && answer.sets.value(0).isEmpty();
}

/// Five values: user, password and three TLS files (CA, certificate, key); empty where the query returns fewer columns.
Result<QStringList> accountOf(ServerJob &job, const Policy &policy)
{
    const QString &query = policy.credentialsQuery;
    if (query.isEmpty() && !policy.replicationUser.isEmpty() && !lacksUser(job, policy.replicationUser))
        return QStringList{policy.replicationUser, policy.replicationPassword, {}, {}, {}};
    if (query.isEmpty() && job.instance.version.isMariaDb())
        return noAccount(job.instance, QStringLiteral(": MariaDB keeps it in a file"));
    const Answer answer = job.link.ask(query.isEmpty() ? accountQuestion(job.instance) : query);
    if (answer.error)
        return noAccount(job.instance, QStringLiteral(" (%1)").arg(answer.error->message));
    if (answer.sets.isEmpty() || answer.sets.first().isEmpty())
        return noAccount(job.instance, {});
    QStringList account;
    for (qsizetype column = 0; column < 5; ++column)
        account << answer.sets.first().at(0, column).value_or(QString());
    return account.first().isEmpty() ? Result<QStringList>(noAccount(job.instance, {})) : account;
}

LinkSettings settingsOf(const QStringList &account)
{
    LinkSettings settings{{QStringLiteral("%1_USER"), sqlQuoted(account.at(0))},
                          {QStringLiteral("%1_PASSWORD"), sqlQuoted(account.at(1))}};
    constexpr std::array kFiles{"%1_SSL_CA", "%1_SSL_CERT", "%1_SSL_KEY"};
    for (size_t i = 0; i < kFiles.size(); ++i) {
        if (const QString &file = account.at(qsizetype(i) + 2); !file.isEmpty())
            settings << LinkSetting{QString::fromLatin1(kFiles[i]), sqlQuoted(file)};
    }
    if (!account.last().isEmpty())
        settings << LinkSetting{QStringLiteral("%1_SSL"), QStringLiteral("1")};
    return settings;
}

/// Whether a MySQL server says that it accepts no TLS; 8.0.16 and later tell.
bool saysItLacksTls(ServerJob &job)
{
    const Answer answer = job.link.ask(QStringLiteral("SHOW GLOBAL STATUS LIKE 'Current_tls_version'"));
    return !answer.error && !answer.sets.isEmpty() && !answer.sets.first().isEmpty()
        && answer.sets.first().text(u"Value").isEmpty();
}

/// What askedOf() is going to ask the candidate of a switchover, while nobody can write.
QList<QStringList> queriesOfEntrance(const Instance &candidate, const Policy &policy)
{
    const QString account = !policy.credentialsQuery.isEmpty() ? policy.credentialsQuery
        : !policy.replicationUser.isEmpty()                    ? userQuestion(policy.replicationUser)
        : candidate.version.isMariaDb()                        ? QString()
                                                               : accountQuestion(candidate);
    QList<QStringList> queries{{QString::fromLatin1(dialectFor(candidate.version).replicaStatus)}};
    // A configured query may be several statements, or end in a comment.
    static const QRegularExpression kUnsafe(QStringLiteral("[;#]|--|^\\s*CALL"),
                                            QRegularExpression::CaseInsensitiveOption);
    if (!account.isEmpty() && !account.contains(kUnsafe))
        queries << QStringList{account};
    return queries;
}

/// The account and settings with which the server itself replicates.
Result<Entrance> askedOf(ServerJobs &jobs, const InstanceKey &key, const Policy &policy)
{
    return jobs.with<Entrance>(key, kAskBudget, [policy](ServerJob &job) -> Result<Entrance> {
        if (job.instance.readOnly && job.instance.isReplica())
            job.link.prefetch(queriesOfEntrance(job.instance, policy));
        BATON_CHECK(job.look());
        Entrance entrance;
        entrance.state = job.instance;
        entrance.acknowledges = job.instance.semiSync.replicaEnabled;
        if (job.instance.threadsExist()) {
            const QString &channel = job.instance.replication.channel;
            const Answer status = job.link.ask(QString::fromLatin1(dialectFor(job.instance.version).replicaStatus));
            if (!status.error && !status.sets.isEmpty())
                entrance.settings = settingsOf(status.sets.first(), channel);
            const Result<LinkSettings> more = channelSettingsOf(job.link, job.instance);
            entrance.settings << more.valueOr({});
            if (!more.ok())
                entrance.unread =
                    QStringLiteral("; PRIVILEGE_CHECKS_USER and other channel settings of %1 were not copied: %2")
                        .arg(job.instance.key.toString(), more.error().message);
            (void)changeWordsFor(job);
            entrance.heartbeat = job.heartbeatPeriods.value(channel);
        }
        entrance.lacksTls = entrance.settings.isEmpty() && saysItLacksTls(job);
        const Result<QStringList> account = accountOf(job, policy);
        if (!account.ok()) { // no failure yet: the server to be attached may have an account already
            entrance.told = account.error();
            return entrance;
        }
        entrance.user = account->at(0);
        entrance.secret = account->at(1);
        entrance.account = settingsOf(*account);
        return entrance;
    });
}

/// Where a MariaDB server has to go on: after everything that it has applied or, as a master, written. A fresh copy has written nothing,
/// and got its position together with the data. A former master that wrote on after it was replaced goes on from that place, in each domain
/// in which it has nothing else since: replicas skip transactions that they wrote themselves.
QString positionOf(const Instance &instance, const QString &replacedAt)
{
    const auto written = MariaDbGtidPosition::parse(instance.gtidBinlogPos).valueOr({});
    const auto all = MariaDbGtidPosition::parse(instance.gtidExecuted).valueOr({}).merged(written);
    const auto logged = MariaDbBinlogState::parse(instance.gtidBinlogState).valueOr({}).last();
    const auto place = MariaDbGtidPosition::parse(replacedAt).valueOr({}).domains();
    QMap<quint32, MariaDbGtidPosition::Last> back;
    for (auto then = place.cbegin(); then != place.cend(); ++then) {
        const MariaDbGtidPosition::Last last = all.domains().value(then.key());
        const bool isOwn = last.serverId == instance.serverId && last == written.domains().value(then.key());
        const bool hasOthers = std::any_of(logged.keyValueBegin(), logged.keyValueEnd(), [&](const auto &one) {
            const auto [domain, server] = one.first;
            return domain == then.key() && server != instance.serverId && one.second > then->sequence;
        });
        if (isOwn && !hasOthers && last.sequence > then->sequence)
            back.insert(then.key(), *then);
    }
    return all.movedTo(MariaDbGtidPosition(back)).toString();
}

/// Makes the server acknowledge commits, as other replicas do. Does nothing where the semi-sync plugin is missing.
Status takePartInSemiSync(ServerJob &job)
{
    constexpr int kUnknownVariable = 1193;
    const Status set = job.link.execute(ReplicationWords::setSemiSyncReplica(job.instance.semiSync.sourceWords, true));
    return set.ok() || set.error().native == kUnknownVariable ? Status(Done{}) : set;
}

/// Errors are ignored: MariaDB refuses the statement if anything was logged meanwhile, and replication works without it too.
void beginLog(ServerJob &job, const Instance &master)
{
    if (const QString statement = logBeginningOf(job.instance, master); !statement.isEmpty())
        (void)job.link.execute(statement);
}

/// `period` comes from another server. If it is too long for this one's slave_net_timeout, the result is half of that timeout.
QString fittingHeartbeat(ServerJob &job, const QString &period)
{
    const QString name = variableWord(dialectFor(job.instance.version)) + QStringLiteral("_net_timeout");
    const auto timeout =
        double(job.link.ask(QStringLiteral("SELECT @@GLOBAL.%1 AS %1").arg(name)).sets.value(0).number(name));
    return timeout > 0 && period.toDouble() >= timeout ? QString::number(timeout / 2) : period;
}

/// A clone has its donor's link, with the donor's heartbeat period.
Status fitOwnHeartbeat(ServerJob &job)
{
    ReplicationWords words = changeWordsFor(job);
    const QString channel = job.instance.replication.channel;
    const QString period = fittingHeartbeat(job, job.heartbeatPeriods.value(channel));
    if (period == job.heartbeatPeriods.value(channel))
        return Done{};
    job.heartbeatPeriods.insert(channel, period);
    words.keepHeartbeat(period);
    BATON_CHECK(whileStanding(job, [&] { return job.link.execute(words.changeSettings({})); }));
    return job.look();
}

/// The statements are made once replication has stopped, so that they count everything
/// applied until then. Otherwise those transactions would be applied twice.
Status attachNow(ServerJob &job, Entrance to)
{
    to.heartbeat = fittingHeartbeat(job, to.heartbeat);
    const Status done = whileStanding(job, [&]() -> Status {
        BATON_TRY(statements, attachmentOf(job.instance, to));
        if (job.instance.readOnly && to.acknowledges && !job.instance.semiSync.replicaEnabled && !job.isUnderPolicy)
            BATON_CHECK(takePartInSemiSync(job));
        beginLog(job, to.state);
        const QString change = statements.takeLast();
        // Where nobody can write yet, starting in the same request saves two round trips.
        const QStringList start = to.endsAtLogin ? wordsFor(job.instance).start(Threads::Both) : QStringList();
        Status changed = runSourceChange(job, statements, change, start);
        // A power failure during an earlier attempt has left files that the server cannot read.
        if (!changed.ok() && isRelayLogError(changed.error().native))
            changed = runSourceChange(job, QStringList{wordsFor(job.instance).resetRelayLog()} + statements, change);
        return changed;
    });
    return done.ok() ? job.look() : done;
}

} // namespace

Error withoutSecret(Error error, const QString &secret)
{
    if (!secret.isEmpty())
        error.message = QString(error.message).replace(secret, QStringLiteral("…"));
    return error;
}

QString accountQuestion(const Instance &replica)
{
    const QString question =
        QStringLiteral("SELECT User_name, User_password FROM mysql.slave_master_info WHERE User_name <> ''%1 LIMIT 1");
    return question.arg(
        replica.version.isAtLeast(5, 7, 6)
            ? QStringLiteral(" ORDER BY Channel_name = %1 DESC").arg(sqlQuoted(replica.replication.channel))
            : QString());
}

Result<Entrance> entranceTo(ServerJobs &jobs, const InstanceKey &master, const InstanceKey &teller,
                            const Policy &policy)
{
    BATON_TRY(entrance, askedOf(jobs, master, policy));
    if (teller.isValid() && teller != master) {
        const Instance state = entrance.state;
        BATON_TRY(told, askedOf(jobs, teller, policy));
        entrance = told;
        entrance.state = state;
    }
    entrance.master = master;
    return entrance;
}

QString positionAt(ServerJobs &jobs, const Promotion &promotion, const Instance &master)
{
    if (promotion.place.isEmpty())
        return {};
    const QString question = QStringLiteral("SELECT BINLOG_GTID_POS(%1, %2) AS position")
                                 .arg(sqlQuoted(promotion.place.file))
                                 .arg(promotion.place.position);
    const auto position =
        jobs.with<QString>(promotion.successor, kAskBudget, [question, master](ServerJob &job) -> Result<QString> {
            BATON_CHECK(job.look());
            if (!job.instance.version.isMariaDb() || !isSameMember(master, job.instance))
                return QString();
            const Answer answer = job.link.ask(question);
            return answer.error ? Result<QString>(*answer.error) : answer.sets.first().text(QStringLiteral("position"));
        });
    return position.valueOr({});
}

QString logBeginningOf(const Instance &copy, const Instance &master)
{
    const bool hasLogged = !copy.gtidBinlogState.isEmpty() || !copy.replicas.isEmpty();
    if (countingBetween(copy, master) != GtidUse::MariaDb || !copy.logBin || hasLogged)
        return {};
    const auto place = MariaDbGtidPosition::parse(copy.gtidExecuted).valueOr({});
    const QString state = MariaDbBinlogState::parse(master.gtidBinlogState).valueOr({}).textAt(place);
    return state.isEmpty() ? QString() : QStringLiteral("SET GLOBAL gtid_binlog_state = %1").arg(sqlQuoted(state));
}

Result<QStringList> attachmentOf(const Instance &server, const Entrance &to)
{
    const bool hasAccount = server.replication.hasCredentials;
    if (!hasAccount && !to.told.ok())
        return to.told.error();
    if (to.place.isEmpty())
        BATON_CHECK(knowsItsPlace(server, to.state));
    const GtidUse counting = countingBetween(server, to.state);
    const Coordinates place = to.place.isEmpty() ? to.state.binlog : to.place;
    ReplicationWords words = wordsFor(server);
    words.keepHeartbeat(to.heartbeat);
    LinkSettings settings = to.settings;
    if (hasAccount) {
        settings.removeIf([](const LinkSetting &one) { return one.ofAccount; });
    } else {
        settings = settings.isEmpty() ? usualSettings(to.lacksTls) : settings;
        for (const LinkSetting &one : to.account)
            replaceSetting(settings, one);
    }
    QStringList statements;
    if (counting == GtidUse::MariaDb)
        statements << QStringLiteral("SET GLOBAL gtid_slave_pos = %1").arg(sqlQuoted(positionOf(server, to.position)));
    // A replica keeps its delay. A server without a source may still have that of an earlier life.
    const qint64 delay = server.replication.master.host.isEmpty() ? 0 : server.replication.sqlDelay;
    return statements << words.attach(to.master, counting == GtidUse::None ? place : Coordinates{}, settings, delay);
}

StepOutcome attach(ServerJob &job, const Entrance &to, Threads starts, const Clock &clock, Deadline deadline)
{
    // An earlier process may have attached it, and ended before it could record that.
    const Status linked = job.instance.replication.master == to.master ? fitOwnHeartbeat(job) : attachNow(job, to);
    if (!linked.ok())
        return failed(withoutSecret(linked.error(), to.secret));
    if (starts == Threads::None)
        return {Done{}, QStringLiteral("points to %1, and is not started").arg(to.master.toString())};
    const StepOutcome done =
        pointTo(job, {.master = to.master, .mayResetRelayLog = true, .endsAtLogin = to.endsAtLogin}, clock, deadline);
    // Compared by text, because MySQL 8.0 and later report error 1236 (binary logs are missing) under a number of their own.
    if (done.status.ok() || !done.status.error().message.contains(u"fatal error 1236"))
        return done;
    Error error = done.status.error();
    error.message = error.message + QStringLiteral("; rebuild it: `baton rebuild %1`").arg(job.instance.key.toString());
    return failed(error.because(u"needs-rebuild"));
}

QString describeOwn(ServerJobs &jobs, const InstanceKey &replica, const InstanceKey &master)
{
    const auto stateOf = [&jobs](const InstanceKey &key) {
        return jobs.with<Server>(key, kAskBudget, [](ServerJob &job) -> Result<Server> {
            BATON_CHECK(job.look());
            Server server;
            server.instance = job.instance;
            return server;
        });
    };
    // A replica may have a transaction a moment before its master counts it as executed.
    const Deadline patience{jobs.clock().now() + 300ms};
    while (true) {
        const Result<Server> below = stateOf(replica);
        const Result<Server> above = stateOf(master);
        if (!below.ok() || !above.ok() || !below->instance.readOnly)
            return {};
        const auto own = divergenceFrom({std::make_shared<const Server>(*above)}, below->instance);
        if (!own || own->count == 0)
            return {};
        if (patience.passed(jobs.clock().now()))
            return QStringLiteral("; it has %1 that %2 lacks: %3")
                .arg(transactionsText(own->count), master.toString(), own->gtids);
        std::this_thread::sleep_for(20ms);
    }
}

} // namespace baton
