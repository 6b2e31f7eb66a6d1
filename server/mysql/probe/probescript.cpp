// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "server/mysql/probe/probescript.h"

#include "server/core/log.h"
#include "server/mysql/dialect.h"
#include "server/mysql/probe/binlogserver.h"
#include "server/mysql/probe/groupreader.h"
#include "server/mysql/remedies.h"
#include "server/mysql/servererror.h"

#include <algorithm>
#include <array>
#include <map>
#include <mutex>

namespace baton {

namespace {

constexpr int kAskRefusedAgainAfter = 60;
constexpr int kSlowFactsEvery = 12;

// Cannot change while a server runs (manuals, "Server System Variables": not dynamic), so it is asked once for each connection.
constexpr auto kIdentity =
    "@@global.version AS version, @@global.version_comment AS version_comment, @@global.hostname AS hostname,"
    " @@global.report_host AS report_host, @@global.report_port AS report_port, @@global.port AS listen_port,"
    " @@global.datadir AS data_directory, @@global.log_bin AS log_bin, CURRENT_USER() AS account, ";
// One row that every supported server answers. CONVERT_TZ gives the time zone in which the server writes its error times.
constexpr auto kVital = "@@global.server_id AS server_id, @@global.read_only AS read_only,"
                        " @@global.binlog_row_image AS binlog_row_image, UNIX_TIMESTAMP() AS unix_now,"
                        " DATE_FORMAT(CONVERT_TZ(UTC_TIMESTAMP(), '+00:00', 'SYSTEM'), '%y%m%d %H:%i:%s') AS local_now";

constexpr auto kStatus =
    "SHOW GLOBAL STATUS WHERE Variable_name IN ('Uptime', 'Slave_received_heartbeats', 'Binlog_snapshot_file',"
    " 'Binlog_snapshot_position', 'Rpl_status', 'Threads_connected',"
    " 'Rpl_semi_sync_master_wait_sessions', 'Rpl_semi_sync_master_yes_tx', 'Rpl_semi_sync_master_no_tx',"
    " 'Rpl_semi_sync_source_wait_sessions', 'Rpl_semi_sync_source_yes_tx', 'Rpl_semi_sync_source_no_tx',"
    " 'wsrep_cluster_state_uuid', 'wsrep_cluster_status', 'wsrep_local_state', 'wsrep_incoming_addresses',"
    " 'Rpl_semi_sync_master_status', 'Rpl_semi_sync_master_clients', 'Rpl_semi_sync_slave_status',"
    " 'Rpl_semi_sync_source_status', 'Rpl_semi_sync_source_clients', 'Rpl_semi_sync_replica_status')";

/// The properties of a server that decide how it is asked.
struct Manner {
    const Dialect &dialect;
    bool versionKnown = true;
    bool introduced = true;
    bool watchesThreads = true;
    bool hasBinlogFormat = true;
    QString variables{}; ///< see ProbeMemory
};

Manner mannerFor(const ProbeMemory &memory)
{
    const bool listsVariables = memory.untilSlowFacts <= 0 || !(memory.introduced || memory.isRecalled);
    return {dialectFor(memory.version),    memory.version.flavor() != Flavor::Unknown,
            memory.introduced.has_value(), memory.watchesThreads,
            memory.hasBinlogFormat,        listsVariables ? QString() : memory.variables};
}

/// The variables that MySQL has deprecated. They are asked only once the version is known.
QString deprecatedColumns(const Manner &manner)
{
    const QString updates =
        QStringLiteral(", @@global.log_%1_updates AS log_replica_updates").arg(variableWord(manner.dialect));
    return (manner.introduced ? QString() : updates)
        + (manner.hasBinlogFormat ? QStringLiteral(", @@global.binlog_format AS binlog_format")
                                  : QStringLiteral(", 'ROW' AS binlog_format"));
}

QString vitalQuestion(const Manner &manner)
{
    const bool asksThreads =
        manner.versionKnown && !manner.introduced && QByteArrayView(manner.dialect.dumpers) != kDumpersOfProcessList;
    return QStringLiteral("SELECT ") + (manner.introduced ? QString() : QString::fromLatin1(kIdentity))
        + (asksThreads ? QStringLiteral("@@global.performance_schema AS performance_schema, ") : QString())
        + QString::fromLatin1(kVital)
        + (manner.versionKnown ? deprecatedColumns(manner) + QString::fromLatin1(manner.dialect.vital) : QString());
}

QString statementFor(Section section, const Manner &manner)
{
    const Dialect &dialect = manner.dialect;
    switch (section) {
    case Section::Vital: return vitalQuestion(manner);
    case Section::ReplicaStatus: return QString::fromLatin1(dialect.replicaStatus);
    case Section::GlobalStatus: return QString::fromLatin1(kStatus);
    case Section::BinlogStatus: return QString::fromLatin1(dialect.binlogStatus);
    case Section::SemiSync: return manner.variables.isEmpty() ? variablesQuestion(dialect) : manner.variables;
    case Section::GroupMembers: return groupMembersQuestion(dialect);
    case Section::Heartbeats: return QString::fromLatin1(dialect.heartbeats.received);
    case Section::Dumpers: return QString::fromLatin1(manner.watchesThreads ? dialect.dumpers : kDumpersOfProcessList);
    case Section::Replicas: return QString::fromLatin1(dialect.replicaHosts);
    case Section::Credentials: return QString::fromLatin1(dialect.credentials);
    }
    return {};
}

/// Remembers that the statement after the last answered one is refused.
void learnRefusal(const ProbeScript &script, qsizetype answered, const Error &error, ProbeMemory &memory)
{
    const Section section = script.sections.at(answered);
    // Ask for the process list instead: it needs another right, which old accounts have.
    if (section == Section::Dumpers && memory.watchesThreads
        && QByteArrayView(dialectFor(memory.version).dumpers) != kDumpersOfProcessList) {
        memory.watchesThreads = false;
        return;
    }
    // A plugin was uninstalled.
    if (section == Section::SemiSync && !memory.variables.isEmpty()) {
        memory.variables.clear();
        return;
    }
    memory.refused.insert(int(section));
    const QString remedy = grantFor(section, memory.version, memory.account);
    QString text = statementFor(section, {dialectFor(memory.version)}) + QStringLiteral(": ") + error.message;
    if (!remedy.isEmpty() && isMissingPrivilege(error.native))
        text += QStringLiteral("; remedy: ") + remedy;
    memory.refusedTexts.append(text);
}

/// Warns once for each series that Baton was never run with.
void tellIfUntried(const InstanceKey &key, const ServerVersion &version)
{
    static std::mutex mutex;
    static QSet<QString> told;
    const QString series = toString(version.flavor()) + u' ' + version.majorText();
    const std::lock_guard lock(mutex);
    if (isTried(version) || told.contains(series))
        return;
    told.insert(series);
    logWarning(QStringLiteral("%1 runs %2 (%3), a series that Baton was never tried with: it goes by the manual there")
                   .arg(key.toString(), series, version.text()));
}

ProbeMemory afresh(const ProbeMemory &memory)
{
    ProbeMemory fresh;
    fresh.questions = memory.questions;
    fresh.extent = memory.extent;
    return fresh;
}

void learnVitalRefusal(const Error &error, ProbeMemory &memory)
{
    constexpr int kUnknownVariable = 1193;
    if (error.native == kUnknownVariable && memory.hasBinlogFormat && error.message.contains(u"binlog_format"))
        memory.hasBinlogFormat = false;
    else // its version was misread or has changed: start from what every server answers
        memory = afresh(memory);
}

bool isWanted(Section section, const ProbeMemory &memory)
{
    if (memory.refused.contains(int(section)))
        return false;
    const Extent extent = memory.introduced || memory.isRecalled ? memory.extent : Extent::Whole;
    switch (section) {
    case Section::Vital:
    case Section::ReplicaStatus: return true;
    case Section::GroupMembers: return memory.groups && extent != Extent::Links;
    case Section::Heartbeats: return extent == Extent::Whole || extent == Extent::Witness;
    case Section::Dumpers: return extent == Extent::Whole;
    case Section::Replicas: return extent == Extent::Whole && memory.questions.replicaHosts;
    case Section::Credentials: return extent != Extent::Links && memory.untilSlowFacts <= 0;
    default: return extent != Extent::Links;
    }
}

/// Learns from the variables whether the server has the group plugin; true when the members have yet to be asked for.
bool mustAskForGroup(const ProbeScript &script, const QList<ResultSet> &sets, ProbeMemory &memory)
{
    const qsizetype at = script.sections.indexOf(Section::SemiSync);
    if (at < 0 || at >= sets.size())
        return false;
    memory.groups = hasGroupPlugin(sets.at(at));
    return memory.groups && isWanted(Section::GroupMembers, memory) && !script.sections.contains(Section::GroupMembers);
}

/// Whether a status variable shows a semi-sync plugin that was not there when the variables were listed.
bool showsNewPlugin(const ProbeScript &script, const QList<ResultSet> &sets, const ProbeMemory &memory)
{
    const qsizetype at = script.sections.indexOf(Section::GlobalStatus);
    if (at < 0 || at >= sets.size() || memory.variables.isEmpty())
        return false;
    const auto isNew = [&](const char *status, const char *variable) {
        return sets.at(at).named(status) && !memory.variables.contains(QLatin1StringView(variable));
    };
    return std::ranges::any_of(std::array{semiSyncWords(false), semiSyncWords(true)}, [&](const SemiSyncWords &words) {
        return isNew(words.masterStatus, words.masterEnabled) || isNew(words.replicaStatus, words.replicaEnabled);
    });
}

/// Notes which variables the server has, where it has listed them.
void learnVariables(const ProbeScript &script, const QList<ResultSet> &sets, ProbeMemory &memory)
{
    const qsizetype at = script.sections.indexOf(Section::SemiSync);
    if (at >= 0 && at < sets.size() && sets.at(at).has(u"Variable_name"))
        memory.variables = variablesByName(sets.at(at));
}

/// Without the replica status it is not even known whether a server is a master, so its answer counts as none.
ProbeResult withoutReplicaStatus(ProbeResult result, ProbeMemory &memory)
{
    result.answered = false;
    result.error->message = memory.refusedTexts.takeLast();
    memory.refused.remove(int(Section::ReplicaStatus));
    return result;
}

/// Counts a probe, and forgets what was refused when it is time to ask for that again.
void ageRefusals(ProbeMemory &memory)
{
    if (takesSeveralRounds(memory)) {
        memory.refused.clear();
        memory.refusedTexts.clear();
        memory.sinceRefusalCheck = 0;
    } else if (!memory.refused.isEmpty()) {
        ++memory.sinceRefusalCheck;
    }
}

void learnConnection(const Session &session, const ResultSet &vital, ProbeMemory &memory)
{
    memory.introduced = session.opened();
    memory.isRecalled = false;
    memory.account = vital.text(u"account");
    memory.watchesThreads = vital.flag(u"performance_schema") || !vital.has(u"performance_schema");
}

Status learnVersion(const InstanceKey &key, const ServerVersion &version, ProbeMemory &memory)
{
    memory = afresh(memory);
    memory.version = version;
    if (version.flavor() == Flavor::Unknown)
        return Error{
            ErrorCode::Refused,
            QStringLiteral("%1 is not a server Baton knows: version \"%2\"").arg(key.toString(), version.text()), 0};
    tellIfUntried(key, version);
    return Done{};
}

/// Completes `result` from an answer of the expected version. False if that showed that the server is to be asked once more, in another way.
bool concludes(const ProbeScript &script, const Answer &answer, ProbeMemory &memory, ProbeResult &result)
{
    result.error = answer.error;
    if (answer.error && isRefusal(answer.error->native) && answer.sets.size() < script.sections.size()) {
        learnRefusal(script, answer.sets.size(), *answer.error, memory);
        if (script.sections.at(answer.sets.size()) != Section::ReplicaStatus)
            return false;
        result = withoutReplicaStatus(std::move(result), memory);
        return true;
    }
    if (!answer.error && mustAskForGroup(script, answer.sets, memory))
        return false;
    if (!answer.error && showsNewPlugin(script, answer.sets, memory)) {
        memory.variables.clear();
        return false;
    }
    result.complete = !answer.error;
    learnVariables(script, answer.sets, memory);
    if (const QString &user = result.instance.replication.user; result.complete && memory.extent != Extent::Links) {
        if (memory.untilSlowFacts <= 0) {
            memory.untilSlowFacts = kSlowFactsEvery;
            memory.replicationUser = user;
        } else {
            memory.untilSlowFacts = user == memory.replicationUser ? memory.untilSlowFacts - 1 : 0;
        }
    }
    result.instance.refused = memory.refusedTexts;
    return true;
}

/// Asks once for each new error. Without the privilege, the coordinator's message has to do.
void addWorkerError(Session &session, const Replication &before, Replication &link)
{
    const bool isKnown = link.lastSqlError == before.lastSqlError && !before.workerError.isNull();
    link.workerError = isKnown ? before.workerError : QString();
    if (isKnown || !link.lastSqlError.contains(u"replication_applier_status_by_worker"))
        return;
    const ResultSet errors =
        session
            .ask(QStringLiteral("SELECT CHANNEL_NAME AS channel, LAST_ERROR_MESSAGE AS error FROM "
                                "performance_schema.replication_applier_status_by_worker WHERE LAST_ERROR_NUMBER = %1")
                     .arg(link.lastSqlErrno))
            .sets.value(0);
    link.workerError = QStringLiteral(""); // not null
    for (qsizetype row = 0; row < errors.size(); ++row) {
        if (errors.text(u"channel", row) == link.channel)
            link.workerError = errors.text(u"error", row);
    }
}

ProbeScript scriptOf(quint32 wanted, const Manner &manner)
{
    ProbeScript script;
    QStringList statements;
    for (int section = int(Section::Vital); section <= int(Section::Credentials); ++section) {
        const QString statement = (wanted >> section) & 1U ? statementFor(Section(section), manner) : QString();
        if (statement.isEmpty())
            continue;
        script.sections.append(Section(section));
        statements.append(statement);
    }
    script.text = statements.join(u"; ");
    return script;
}

} // namespace

ProbeMemory forAnotherConnection(ProbeMemory memory)
{
    memory.introduced.reset();
    memory.isRecalled = !memory.variables.isEmpty();
    memory.untilSlowFacts = kSlowFactsEvery;
    return memory;
}

bool takesSeveralRounds(const ProbeMemory &memory)
{
    return !memory.refused.isEmpty() && memory.sinceRefusalCheck + 1 >= kAskRefusedAgainAfter;
}

void askRefusedAgain(ProbeMemory &memory)
{
    memory.sinceRefusalCheck = kAskRefusedAgainAfter;
}

ProbeScript composeScript(const ProbeMemory &memory)
{
    const Manner manner = mannerFor(memory);
    quint32 wanted = 1U << int(Section::Vital);
    for (int section = int(Section::ReplicaStatus); manner.versionKnown && section <= int(Section::Credentials);
         ++section)
        wanted |= quint32(isWanted(Section(section), memory)) << section;

    // Servers are asked the same again and again: one text serves all of them.
    static std::mutex mutex;
    static std::map<std::tuple<const Dialect *, bool, bool, bool, bool, QString, quint32>, ProbeScript> composed;
    const std::lock_guard lock(mutex);
    ProbeScript &script = composed[{&manner.dialect, manner.versionKnown, manner.introduced, manner.watchesThreads,
                                    manner.hasBinlogFormat, manner.variables, wanted}];
    if (script.text.isEmpty())
        script = scriptOf(wanted, manner);
    return script;
}

ProbeResult probe(Session &session, ProbeMemory &memory, const Instance &before)
{
    ProbeResult result;
    ageRefusals(memory);
    if (memory.questions.maxScale || memory.version.flavor() == Flavor::MaxScale) {
        if (std::optional<ProbeResult> found = probeBinlogServer(session, memory, before))
            return *std::move(found);
    }
    constexpr int kMostRounds = 14; // version change, a group found, then at most one refusal a section
    for (int round = 0; round < kMostRounds; ++round) {
        const Instance &known = result.answered ? result.instance : before;
        if (memory.introduced != session.opened() || known.version != memory.version)
            memory.introduced.reset();
        const ProbeScript script = composeScript(memory);
        const bool versionKnown = memory.version.flavor() != Flavor::Unknown;
        Answer answer = session.ask(script.text);
        if (answer.sets.isEmpty()) {
            if (versionKnown && answer.error && isRefusal(answer.error->native)) {
                learnVitalRefusal(*answer.error, memory);
                continue;
            }
            result.error = answer.error.value_or(Error{ErrorCode::Internal, QStringLiteral("no response"), 0});
            return result;
        }
        if (memory.introduced && session.opened() && memory.introduced != session.opened())
            continue; // connected anew, and it may be another server
        if (!memory.introduced)
            learnConnection(session, answer.sets.first(), memory);
        Instance read = readAnswers(script, answer.sets, known);
        if (!versionKnown || read.version != memory.version) {
            if (const Status learnt = learnVersion(before.key, read.version, memory); !learnt.ok()) {
                result.error = learnt.error();
                return result;
            }
            continue;
        }
        result.instance = std::move(read);
        result.answered = true;
        if (concludes(script, answer, memory, result))
            break;
    }
    if (result.complete)
        addWorkerError(session, before.replication, result.instance.replication);
    return result;
}

} // namespace baton
