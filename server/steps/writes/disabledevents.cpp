// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "server/steps/writes/disabledevents.h"

#include "server/mysql/dialect.h"
#include "server/mysql/servererror.h"
#include "server/steps/sessions/clientsessions.h"

#include <algorithm>

namespace baton {

namespace {

QString quotedName(const QString &name)
{
    return u'`' + QString(name).replace(u'`', QStringLiteral("``")) + u'`';
}

/// Marks an event that was on, at the end of its comment: a replica has all events off, whether they were on or not.
/// A copy of the server has the same comments, so scheduledEvents() also asks on which server the event was altered.
const QString kWasOn = QStringLiteral("[was on]");

/// Whether text that is sent as UTF-8 means the same in the event's character set. ASCII does in all that a client can have.
bool isReadable(const ScheduledEvent &event, const QString &text)
{
    return event.isPlain || event.charset.startsWith(u"utf8")
        || std::all_of(text.cbegin(), text.cend(), [](QChar one) { return one.unicode() < 128; });
}

/// The part of ALTER EVENT that switches it on or off. If the mark does not fit into its
/// comment, it stays off until an operator switches it on.
QString changeOf(const ScheduledEvent &event, bool on)
{
    constexpr qsizetype kLongest = 64;
    const bool isMarked = event.comment.endsWith(kWasOn);
    const QString marked = event.comment.isEmpty() ? kWasOn : event.comment + u' ' + kWasOn;
    if (on && isMarked)
        return QStringLiteral("ENABLE COMMENT ") + sqlQuoted(event.comment.chopped(kWasOn.size()).trimmed());
    if (!on && !isMarked && marked.size() <= kLongest && isReadable(event, marked))
        return QStringLiteral("DISABLE ON SLAVE COMMENT ") + sqlQuoted(marked);
    return on ? QStringLiteral("ENABLE") : QStringLiteral("DISABLE ON SLAVE");
}

/// Names the definer, because the account that alters an event becomes its definer otherwise. Keeps the
/// character set, too: the event's text is stored in the bytes in which it came, and after ALTER they are read
/// in the character set of the session that altered it. (Tried on MySQL 5.6 and 9.7, MariaDB 10.11 and 11.8.)
Status alter(Session &session, const ScheduledEvent &event, bool on)
{
    const qsizetype at = event.definer.lastIndexOf(u'@');
    const QString statement = QStringLiteral("ALTER DEFINER=%1@%2 EVENT %3.%4 %5")
                                  .arg(quotedName(event.definer.left(at)), quotedName(event.definer.mid(at + 1)),
                                       quotedName(event.database), quotedName(event.name), changeOf(event, on));
    if (!isReadable(event, statement))
        return Error{ErrorCode::Refused,
                     QStringLiteral("%1 was created in the character set %2, and only a client that uses it can switch "
                                    "it on or off without changing its text")
                         .arg(event.title(), event.charset),
                     0};
    const bool isNamedInIt =
        std::all_of(statement.cbegin(), statement.cend(), [](QChar one) { return one.unicode() < 128; });
    const Status done = event.isPlain && !isNamedInIt
        ? session.execute(statement)
        : session.execute(QStringLiteral("SET SESSION character_set_client = %1, collation_connection = %2; %3")
                              .arg(sqlQuoted(event.charset), sqlQuoted(event.collation), statement));
    const Status usual = session.execute(QStringLiteral("SET NAMES utf8mb4"));
    return done.ok() ? usual : Status(done.error().within(event.title()));
}

/// Whether an error ends the work on all events: a new connection would write to the binary
/// log, and during a backup no event can be changed.
bool holdsUpAll(const Error &error)
{
    constexpr int kLockWaitTimeout = 1205;
    return error.native == kLockWaitTimeout || isConnectionError(error.native);
}

/// Switches these events on or off without the binary log, because that concerns this server only. If
/// Baton may not alter one, because its definer has more rights, the others are altered all the same.
Status alterHere(ServerJob &job, const QList<ScheduledEvent> &events, bool on)
{
    if (events.isEmpty())
        return Done{};
    const auto setSuper = [&job](const char *value) {
        return job.instance.superReadOnly
            ? job.link.execute(QStringLiteral("SET GLOBAL super_read_only = ") + QLatin1String(value))
            : Status(Done{});
    };
    BATON_CHECK(setSuper("0"));
    Status done = job.link.execute(QStringLiteral("SET SESSION sql_log_bin = 0, lock_wait_timeout = 1"));
    bool goesOn = done.ok();
    for (auto event = events.cbegin(); goesOn && event != events.cend(); ++event) {
        const Status altered = alter(job.link, *event, on);
        if (done.ok())
            done = altered;
        goesOn = altered.ok() || !holdsUpAll(altered.error());
    }
    (void)job.link.execute(QStringLiteral("SET SESSION sql_log_bin = 1, lock_wait_timeout = DEFAULT"));
    const Status closed = setSuper("@@GLOBAL.read_only"); // stays off if the server was promoted meanwhile
    return done.ok() ? closed : done;
}

} // namespace

Result<QList<ScheduledEvent>> scheduledEvents(Session &session)
{
    // ORIGINATOR is the server on which a client, not replication, created or altered the event last.
    const Answer answer = session.ask(QStringLiteral(
        "SELECT EVENT_SCHEMA AS db, EVENT_NAME AS name, DEFINER AS definer, STATUS AS status,"
        " EVENT_COMMENT AS comment, CHARACTER_SET_CLIENT AS charset, COLLATION_CONNECTION AS collation,"
        " LENGTH(EVENT_DEFINITION) = CHAR_LENGTH(EVENT_DEFINITION) AS plain, ORIGINATOR = @@GLOBAL.server_id AS own"
        " FROM information_schema.EVENTS"
        " WHERE STATUS <> 'DISABLED' ORDER BY 1, 2"));
    if (answer.error)
        return *answer.error;
    const ResultSet &rows = answer.sets.first();
    QList<ScheduledEvent> events;
    for (qsizetype row = 0; row < rows.size(); ++row) {
        const bool isOn = rows.text(u"status", row) == u"ENABLED";
        const QString comment = rows.text(u"comment", row);
        events << ScheduledEvent{rows.text(u"db", row),
                                 rows.text(u"name", row),
                                 rows.text(u"definer", row),
                                 comment,
                                 rows.text(u"charset", row),
                                 rows.text(u"collation", row),
                                 rows.flag(u"plain", row),
                                 isOn,
                                 !isOn && rows.number(u"own", row) > 0 && comment.endsWith(kWasOn)};
    }
    return events;
}

Status switchOn(Session &session, const ScheduledEvent &event)
{
    return alter(session, event, true);
}

Status endEvents(ServerJob &job)
{
    BATON_TRY(events, scheduledEvents(job.link));
    events.removeIf([](const ScheduledEvent &event) { return !event.isOn; });
    if (events.isEmpty())
        return Done{};
    const Status off = alterHere(job, events, false);
    const Status ended = endEventBodies(job.link);
    return off.ok() ? ended : off;
}

Status wakeScheduler(Session &session, const ServerVersion &version)
{
    if (!dialectFor(version).superReadOnly || version.isAtLeast(8, 0, 26))
        return Done{};
    const Answer answer = session.ask(QStringLiteral("SELECT @@GLOBAL.event_scheduler AS scheduler"));
    if (answer.error)
        return *answer.error;
    // If the scheduler runs, the statement does nothing. With event_scheduler = DISABLED the server would refuse it.
    return answer.sets.first().text(u"scheduler") == u"ON"
        ? session.execute(QStringLiteral("SET GLOBAL event_scheduler = ON"))
        : Status(Done{});
}

Status resumeEvents(ServerJob &job)
{
    BATON_TRY(events, scheduledEvents(job.link));
    events.removeIf([](const ScheduledEvent &event) { return !event.isResting; });
    const Status on = alterHere(job, events, true);
    const Status awake = wakeScheduler(job.link, job.instance.version);
    return on.ok() ? awake : on;
}

QString disabledEvents(ServerJobs &jobs, const InstanceKey &master)
{
    constexpr Duration kBudget = 2s;
    const auto events = jobs.with<QList<ScheduledEvent>>(master, kBudget, [](ServerJob &job) {
        (void)resumeEvents(job); // those that it may not switch on are named
        return scheduledEvents(job.link);
    });
    QStringList names;
    for (const ScheduledEvent &event : events.valueOr({})) {
        if (!event.isOn)
            names << event.title();
    }
    if (names.isEmpty())
        return {};
    constexpr qsizetype kNamed = 10;
    if (const qsizetype more = names.size() - kNamed; more > 0)
        names = names.mid(0, kNamed) << QStringLiteral("and %1 more").arg(more);
    return QStringLiteral(
               "Scheduled events are off on %1, as on every replica: %2. Switch on those that are wanted: ALTER "
               "EVENT … ENABLE. MoveEventsToNewMaster does that for those that were on")
        .arg(master.toString(), names.join(QStringLiteral(", ")));
}

} // namespace baton
