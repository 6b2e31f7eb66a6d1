// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "server/steps/serverjobs.h"

namespace baton {

/// An event of the event scheduler, as `information_schema` names it.
struct ScheduledEvent {
    QString database, name, definer, comment;
    QString charset, collation; ///< of the session that created it: its text is stored in that character set
    bool isPlain = false;       ///< its text is ASCII, which is the same in all of them
    bool isOn = false;
    bool isResting = false; ///< endEvents() has switched it off here, and resumeEvents() will switch it on
    QString title() const { return QStringLiteral("%1.%2").arg(database, name); }
};

/// All scheduled events but those that an operator has switched off.
Result<QList<ScheduledEvent>> scheduledEvents(Session &session);
/// Switches an event on. The statement is replicated; on replicas the event stays off.
Status switchOn(Session &session, const ScheduledEvent &event);

/// Switches off the scheduled events of a server that is to follow another one, and ends those that are
/// running: one whose definer ignores read_only would go on writing. Not written to the binary log;
/// holds after a restart, too. An error names the first event that is still on. `job` has looked.
Status endEvents(ServerJob &job);
/// Starts the event scheduler again. Up to MySQL 8.0.25 it ends when super_read_only keeps it from recording that an event
/// ran. It stays ended when the server takes writes again, although its variable is ON. (MySQL 8.0 manual, "super_read_only".)
Status wakeScheduler(Session &session, const ServerVersion &version);
/// For a server that is a master again: switches on the events that endEvents() had switched off.
Status resumeEvents(ServerJob &job);

/// Resumes the events of a new master that was one before. Returns a text with the events that are still off
/// because it was a replica; empty when there are none, or the server does not tell. Which of them were on at the
/// old master is not known, because a replica has all events off. (Seen on MySQL 5.6 and 9.7, MariaDB 10.11.)
QString disabledEvents(ServerJobs &jobs, const InstanceKey &master);

} // namespace baton
