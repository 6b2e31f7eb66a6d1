// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "server/mysql/logs/logsearch.h"

namespace baton {

namespace {

Error notFound(const QString &text)
{
    return {ErrorCode::NotFound, text};
}

LogReader readerOf(const SearchedLogs &logs)
{
    return LogReader(logs.session, logs.kind, logs.files, logs.chunk, logs.link);
}

bool counts(const SearchedLogs &logs, const LogEvent &event)
{
    return logs.upTo.isEmpty() || event.at < logs.upTo;
}

/// The last event of a relay log has none behind it that shows where it ends. If the applier has executed it, it ends where the applier
/// stands.
LogEvent withEnd(LogEvent event, const SearchedLogs &logs)
{
    if (event.next == 0 && event.at.file == logs.upTo.file && event.at < logs.upTo)
        event.next = logs.upTo.position;
    return event;
}

/// What had been executed when the file began.
Result<GtidSet> previousGtids(Session &session, const QString &file)
{
    // Previous_gtids is the second event of a file, and the third of an encrypted one.
    LogReader reader(session, LogKind::Binary, {file}, 5);
    while (true) {
        BATON_TRY(event, reader.nextInFile());
        if (event && event->type == u"Previous_gtids")
            return GtidSet::parse(event->text);
        if (!event || !isHousekeeping(*event))
            return GtidSet();
    }
}

} // namespace

Result<SearchedLogs> binaryLogs(Session &session, int chunk)
{
    BATON_TRY(names, binaryLogNames(session));
    return SearchedLogs{session, LogKind::Binary, names, {}, chunk};
}

Result<SearchedLogs> relayLogs(Session &session, const Instance &replica, int chunk)
{
    const Coordinates executed = replica.replication.relayLog;
    if (executed.isEmpty()) {
        return Error{ErrorCode::Conflict,
                     QStringLiteral("%1 does not replicate: it has no relay logs").arg(replica.key.toString())};
    }
    const LinkName link = ReplicationWords(replica).name();
    BATON_TRY(names, relayLogNames(session, executed.file, link));
    return SearchedLogs{session, LogKind::Relay, names, executed, chunk, link};
}

Result<SearchedLogs> deedsOf(Session &session, const Instance &instance, int chunk, bool relayOnly)
{
    const bool complete = instance.logBin && (instance.logReplicaUpdates || !instance.isReplica());
    if (complete && !relayOnly)
        return binaryLogs(session, chunk);
    return relayLogs(session, instance, chunk);
}

Result<std::optional<LogEvent>> findLast(const SearchedLogs &logs, const EventTest &wanted, const EventTest &past)
{
    LogReader reader = readerOf(logs);
    for (auto file = logs.files.crbegin(); file != logs.files.crend(); ++file) {
        if (!logs.upTo.isEmpty() && Coordinates{*file, 0} > logs.upTo)
            continue;
        std::optional<LogEvent> last;
        reader.seek({*file, 4});
        while (true) {
            BATON_TRY(event, reader.nextInFile());
            if (!event || !counts(logs, *event) || (past && past(*event)))
                break;
            if (wanted(*event))
                last = event;
        }
        if (last)
            return last;
    }
    return std::optional<LogEvent>();
}

Result<LogEvent> lastExecuted(const SearchedLogs &logs)
{
    BATON_TRY(last, findLast(logs, [](const LogEvent &event) { return !isHousekeeping(event); }));
    if (!last)
        return notFound(QStringLiteral("Nothing before %1 is left in the relay logs").arg(logs.upTo.toString()));
    return withEnd(*last, logs);
}

Result<LogEvent> eventAt(const SearchedLogs &logs, const Coordinates &at)
{
    LogReader reader = readerOf(logs);
    reader.seek(
        {at.file, 4}); // asking for a place where no event begins is an error on some servers, garbage on others
    while (true) {
        BATON_TRY(event, reader.nextInFile());
        if (!event || event->at > at)
            return notFound(QStringLiteral("No event begins at %1").arg(at.toString()));
        if (event->at == at)
            return withEnd(*event, logs);
    }
}

Result<LogEvent> sameRelayed(const SearchedLogs &logs, const LogEvent &event)
{
    SearchedLogs all = logs;
    all.upTo = {}; // what is received but not executed counts too
    BATON_TRY(found, findLast(all, [&](const LogEvent &other) {
                  return other.end == event.end && other.type == event.type && other.text == event.text;
              }));
    if (!found)
        return notFound(QStringLiteral("%1 \"%2\" is not in the relay logs").arg(event.type, event.text.left(200)));
    LogEvent twin = withEnd(*found, logs);
    // Both replicas received the same bytes, so the event is as long here. The event behind it has not been received yet.
    if (twin.next == 0 && event.next > 0)
        twin.next = twin.at.position + event.next - event.at.position;
    return twin;
}

Result<Coordinates> correlate(const SearchedLogs &from, const SearchedLogs &to, const PseudoGtidRules &rules,
                              const QStringList &skip)
{
    BATON_TRY(entry, findLast(from, [&](const LogEvent &event) { return rules.isEntry(event); }));
    if (!entry)
        return notFound(QStringLiteral("No Pseudo-GTID entry before %1").arg(from.upTo.toString()));
    const QString text = comparableText(entry->text);
    BATON_TRY(twin,
              findLast(
                  to, [&](const LogEvent &event) { return comparableText(event.text) == text; },
                  [&](const LogEvent &event) { return rules.isEntry(event) && rules.isLater(event, entry->text); }));
    if (!twin)
        return notFound(QStringLiteral("The Pseudo-GTID entry at %1 is not in the other's binary logs: \"%2\"")
                            .arg(entry->at.toString(), entry->text.left(200)));
    LogReader fromReader = readerOf(from);
    LogReader toReader = readerOf(to);
    fromReader.seek(entry->at);
    toReader.seek(twin->at);
    return matchLogs({[&] { return fromReader.next(); }, from.upTo, [&] { return toReader.next(); }, skip});
}

Result<QStringList> binlogsWith(Session &session, const GtidSet &wanted, const GtidSet &executed)
{
    BATON_TRY(names, binaryLogNames(session));
    QList<GtidSet> before;
    for (const QString &name : std::as_const(names)) {
        BATON_TRY(set, previousGtids(session, name));
        before << set;
    }
    before << executed;
    QStringList found;
    for (qsizetype i = 0; i < names.size(); ++i) {
        if (before.at(i + 1).subtracted(before.at(i)).intersects(wanted))
            found << names.at(i);
    }
    return found;
}

} // namespace baton
