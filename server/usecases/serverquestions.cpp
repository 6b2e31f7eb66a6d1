// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "server/usecases/serverquestions.h"

#include "model/gtid/gtidset.h"
#include "server/config/logrules.h"
#include "server/mysql/logs/errantlogs.h"
#include "server/mysql/logs/logsearch.h"

#include <QNetworkProxy>
#include <QTcpSocket>

namespace baton {

QuestionRules questionRules(const Settings &settings)
{
    return {pseudoGtidRules(settings), logChunk(settings)};
}

ServerQuestions::ServerQuestions(HostnameResolver &names, Open open, const QuestionRules &rules)
    : m_names(names)
    , m_open(std::move(open))
    , m_rules(std::make_shared<const QuestionRules>(rules))
{
}

void ServerQuestions::reconfigure(const QuestionRules &rules)
{
    m_rules.set(std::make_shared<const QuestionRules>(rules));
}

Result<InstanceKey> ServerQuestions::resolve(const InstanceKey &key)
{
    BATON_TRY(resolved, m_names.resolveNow(key));
    QTcpSocket socket;
    socket.setProxy(QNetworkProxy::NoProxy); // whether this machine reaches the server, not a proxy
    socket.connectToHost(resolved.host, quint16(resolved.port));
    if (!socket.waitForConnected(2000)) {
        return Error{ErrorCode::Unreachable,
                     QStringLiteral("%1 accepts no connection: %2").arg(resolved.toString(), socket.errorString())};
    }
    return resolved;
}

Result<QStringList> ServerQuestions::errantLogs(const Server &server)
{
    const QString name = server.key().toString();
    if (server.instance.gtidErrant.isEmpty())
        return Error{ErrorCode::NotFound, QStringLiteral("No errant GTID found on %1.").arg(name)};
    BATON_TRY(errant, GtidSet::parse(server.instance.gtidErrant));
    const std::unique_ptr<Session> session = m_open(server.key());
    return logsHolding(*session, errant);
}

Result<LogEvent> ServerQuestions::lastPseudoGtid(const Server &server)
{
    const auto rules = m_rules.get();
    BATON_TRY(entries, rules->pseudoGtid);
    const std::unique_ptr<Session> session = m_open(server.key());
    BATON_TRY(logs, deedsOf(*session, server.instance, rules->chunk, false));
    BATON_TRY(found, findLast(logs, [&](const LogEvent &event) { return entries.isEntry(event); }));
    if (!found)
        return Error{ErrorCode::NotFound,
                     QStringLiteral("No Pseudo-GTID entry in the logs of %1").arg(server.key().toString())};
    return *found;
}

Result<QList<ServerSession>> ServerQuestions::sessions(const InstanceKey &key)
{
    constexpr qsizetype kMostSessions = 1000;
    BATON_TRY(all, sessionsOf(*m_open(key)));
    const auto place = [](const ServerSession &one) {
        return std::tuple(one.isServersOwn(), one.command == u"Sleep", -one.seconds, one.id);
    };
    std::sort(all.list.begin(), all.list.end(),
              [&](const ServerSession &a, const ServerSession &b) { return place(a) < place(b); });
    return all.list.mid(0, kMostSessions);
}

Result<QList<BinaryLog>> ServerQuestions::binaryLogs(const InstanceKey &key)
{
    const Answer answer = m_open(key)->ask(QStringLiteral("SHOW BINARY LOGS"));
    if (answer.error)
        return *answer.error;
    const ResultSet files = answer.sets.value(0);
    QList<BinaryLog> logs;
    for (qsizetype row = 0; row < files.size(); ++row)
        logs << BinaryLog{files.text(u"Log_name", row), files.number(u"File_size", row)};
    return logs;
}

Status canReplicateByGtid(const Server &replica, const Server &master)
{
    const Instance &lower = replica.instance;
    const Instance &upper = master.instance;
    const auto refuse = [&](const QString &why) {
        return Error{ErrorCode::Conflict,
                     QStringLiteral("%1 cannot replicate from %2 by GTID: %3")
                         .arg(replica.key().toString(), master.key().toString(), why)};
    };
    if (lower.replication.gtidUse == GtidUse::MariaDb) {
        if (upper.version.flavor() == Flavor::MariaDB)
            return Done{};
        return refuse(QStringLiteral("it uses MariaDB's GTID, and the other is no MariaDB."));
    }
    if (lower.replication.gtidUse != GtidUse::MySql)
        return refuse(QStringLiteral("it does not replicate by GTID."));
    if (!upper.supportsMySqlGtid())
        return refuse(QStringLiteral("the other has gtid_mode off."));
    BATON_TRY(purged, GtidSet::parse(upper.gtidPurged));
    BATON_TRY(executed, GtidSet::parse(lower.gtidExecuted));
    const GtidSet missing = purged.subtracted(executed);
    if (!missing.isEmpty())
        return refuse(QStringLiteral("the other has purged %1, which it lacks.").arg(missing.toString()));
    return Done{};
}

} // namespace baton
