// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "server/cli/commands/command.h"
#include "server/cli/output/jsonoutput.h"
#include "server/config/logrules.h"
#include "server/config/settings.h"
#include "server/core/clock.h"
#include "server/mysql/logs/logorder.h"
#include "server/mysql/logs/logsearch.h"
#include "server/mysql/positionwait.h"

namespace baton {

using namespace Qt::StringLiterals;

namespace {

/// A server as it is now, and a conversation with it about its logs.
struct Witness {
    Instance instance;
    std::unique_ptr<Session> session;
    QString name() const { return instance.key.toString(); }
};

Result<Witness> witness(const CommandContext &context, const InstanceKey &key)
{
    BATON_TRY(server, probed(context, key));
    BATON_TRY(session, conversation(context, server.key()));
    return Witness{server.instance, std::move(session)};
}

Result<Witness> witness(const CommandContext &context)
{
    BATON_TRY(key, instanceKey(context));
    return witness(context, key);
}

/// -binlog as a position; nothing when it was not given.
Result<Coordinates> givenPosition(const CommandContext &context)
{
    if (context.arguments.binlog.isEmpty())
        return Coordinates{};
    return Coordinates::parse(context.arguments.binlog);
}

Status printPosition(const CommandContext &context, const Coordinates &position)
{
    if (!context.json)
        return printString(context, position.toString());
    JsonWriter out;
    write(out, position);
    return printJson(context, out.take());
}

QByteArray relayEventJson(const LogEvent &event)
{
    JsonWriter out;
    out.beginObject();
    out.name("Coordinates");
    write(out, event.at, LogType::Relay);
    out.number("NextEventPos", event.next);
    out.number("EndLogPos", event.end);
    out.text("EventType", event.type);
    out.text("Info", event.text);
    out.endObject();
    return out.take();
}

Status lastPseudoGtid(const CommandContext &context)
{
    BATON_TRY(rules, pseudoGtidRules(context.settings));
    BATON_TRY(asked, witness(context));
    BATON_TRY(logs,
              deedsOf(*asked.session, asked.instance, logChunk(context.settings), context.arguments.skipBinlogSearch));
    BATON_TRY(found, findLast(logs, [&](const LogEvent &event) { return rules.isEntry(event); }));
    if (!found)
        return Error{ErrorCode::NotFound, u"No Pseudo-GTID entry in the logs of %1"_s.arg(asked.name())};
    if (context.json)
        return printString(context, found->text);
    context.out << found->at.toString() << u':' << found->text << u'\n';
    return Done{};
}

Status findEntry(const CommandContext &context)
{
    const QString &text = context.arguments.pattern;
    if (text.isEmpty())
        return Error{ErrorCode::InvalidArgument, u"No pattern given"_s};
    BATON_TRY(key, instanceKey(context));
    BATON_TRY(session, conversation(context, key));
    BATON_TRY(logs, binaryLogs(*session, logChunk(context.settings)));
    BATON_TRY(found, findLast(logs, [&](const LogEvent &event) { return event.text == text; }));
    if (!found)
        return Error{ErrorCode::NotFound, u"No such entry in the binary logs of %1"_s.arg(key.toString())};
    return printPosition(context, found->at);
}

Status lastRelayEntry(const CommandContext &context)
{
    BATON_TRY(asked, witness(context));
    BATON_TRY(logs, relayLogs(*asked.session, asked.instance, logChunk(context.settings)));
    BATON_TRY(last, lastExecuted(logs));
    if (context.json)
        return printJson(context, relayEventJson(last));
    context.out << u"{file:%1 pos:%2 type:%3 end_log_pos:%4 info:%5}:%6\n"_s.arg(last.at.file)
                       .arg(last.at.position)
                       .arg(last.type)
                       .arg(last.end)
                       .arg(last.text)
                       .arg(last.next);
    return Done{};
}

Status correlateRelay(const CommandContext &context)
{
    BATON_TRY(otherKey, destinationKey(context));
    BATON_TRY(position, givenPosition(context));
    BATON_TRY(one, witness(context));
    BATON_TRY(other, witness(context, otherKey));
    const InstanceKey &master = one.instance.replication.master;
    if (one.instance.key == other.instance.key || !one.instance.isReplica() || !other.instance.isReplica()
        || master != other.instance.replication.master) {
        return Error{ErrorCode::Conflict,
                     u"%1 and %2 are no siblings: only replicas of one master have the same relay log entries"_s.arg(
                         one.name(), other.name())};
    }
    const int chunk = logChunk(context.settings);
    BATON_TRY(logs, relayLogs(*one.session, one.instance, chunk));
    BATON_TRY(entry, position.isEmpty() ? lastExecuted(logs) : eventAt(logs, position));
    BATON_TRY(otherLogs, relayLogs(*other.session, other.instance, chunk));
    BATON_TRY(twin, sameRelayed(otherLogs, entry));
    if (context.json)
        return printJson(context, '[' + relayEventJson(entry) + ',' + relayEventJson(twin) + ']');
    context.out << entry.at.toString() << u';' << twin.at.toString() << u';'
                << Coordinates{twin.at.file, twin.next}.toString() << u'\n';
    return Done{};
}

Result<LogOrder> logOrderOf(const Witness &one)
{
    BATON_TRY(setting, reorderingSetting(*one.session, one.instance.version));
    return LogOrder{one.instance, setting};
}

/// Conflict if these logs of `one` and the binlog of `other` may be in different orders.
Status checkOrder(const CommandContext &context, const Witness &one, LogKind kind, const Witness &other)
{
    BATON_TRY(reader, logOrderOf(one));
    BATON_TRY(master, logOrderOf(other));
    if (kind == LogKind::Binary) { // its binlog is what a replica of it would have received
        reader.server.replication.master = std::exchange(reader.server.key, {});
        reader.server.serverUuid.clear();
    }
    return checkSameOrder(reader, master, [&context](const InstanceKey &key) -> Result<LogOrder> {
        BATON_TRY(above, witness(context, key));
        return logOrderOf(above);
    });
}

/// The logs up to the position to correlate.
Result<SearchedLogs> logsUpTo(const CommandContext &context, const Witness &one, const Witness &other)
{
    const bool relayOnly = context.arguments.skipBinlogSearch;
    BATON_TRY(position, givenPosition(context));
    // With another binary log format the same change looks different, and a replica with several masters also logs what came from
    // the others: then its relay log is compared.
    const bool isForeign = one.instance.binlogFormat != other.instance.binlogFormat || one.instance.isMultiSource();
    BATON_TRY(logs,
              deedsOf(*one.session, one.instance, logChunk(context.settings),
                      relayOnly || (isForeign && one.instance.isReplica() && position.isEmpty())));
    if (!position.isEmpty())
        logs.upTo = position;
    else if (logs.kind == LogKind::Binary)
        logs.upTo = one.instance.binlog;
    if (!logs.files.contains(logs.upTo.file))
        return Error{ErrorCode::NotFound, u"%1 has no log %2"_s.arg(one.name(), logs.upTo.file)};
    return logs;
}

Status correlateBinlog(const CommandContext &context)
{
    BATON_TRY(rules, pseudoGtidRules(context.settings));
    BATON_TRY(otherKey, destinationKey(context));
    BATON_TRY(one, witness(context));
    BATON_TRY(other, witness(context, otherKey));
    if (one.instance.key == other.instance.key)
        return Error{ErrorCode::InvalidArgument, u"-i and -d are the same server"_s};
    BATON_TRY(from, logsUpTo(context, one, other));
    BATON_CHECK(checkOrder(context, one, from.kind, other));
    BATON_TRY(to, binaryLogs(*other.session, logChunk(context.settings)));
    const auto place = correlate(from, to, rules, context.settings.skipBinlogEventsContaining);
    if (!place)
        return place.error().within(u"%1 below %2"_s.arg(one.name(), other.name()));
    return printPosition(context, *place);
}

Status masterPosWait(const CommandContext &context)
{
    if (context.arguments.binlog.isEmpty())
        return Error{ErrorCode::InvalidArgument, u"No position given: -binlog file:pos"_s};
    BATON_TRY(position, givenPosition(context));
    BATON_TRY(asked, witness(context));
    const SystemClock clock;
    const Deadline deadline{clock.now() + std::chrono::seconds(context.settings.mySqlTopologyReadTimeoutSeconds)};
    const Status reached = waitForPosition(*asked.session, asked.instance, position, clock, deadline);
    const QString masterLog = asked.instance.replication.read.file;
    if (!reached.ok() && reached.error().code == ErrorCode::Conflict && asked.instance.replicaRunning()) {
        return Error{
            ErrorCode::NotFound,
            u"%1 cannot wait for %2: its master writes to %3"_s.arg(asked.name(), position.toString(), masterLog)};
    }
    if (!reached.ok())
        return reached.error().within(asked.name());
    print(context, asked.instance.key);
    return Done{};
}

} // namespace

QList<CommandFunction> logCommands()
{
    return {
        {"last-pseudo-gtid", lastPseudoGtid},          {"find-binlog-entry", findEntry},
        {"last-executed-relay-entry", lastRelayEntry}, {"correlate-relaylog-pos", correlateRelay},
        {"correlate-binlog-pos", correlateBinlog},     {"master-pos-wait", masterPosWait},
    };
}

} // namespace baton
