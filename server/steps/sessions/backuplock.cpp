// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "server/steps/sessions/backuplock.h"

#include "server/steps/sessions/clientsessions.h"

#include <thread>

namespace baton {

using namespace Qt::StringLiterals;

bool isRefusedForBackup(const Status &status)
{
    constexpr int kLockedForBackup = 3857;
    return !status.ok() && status.error().native == kLockedForBackup;
}

Result<QString> endBackup(ServerJob &job)
{
    constexpr int kMostLooks = 100;
    QMap<qint64, QString> ended;
    for (int looks = 0; looks < kMostLooks; ++looks) {
        const Answer answer = job.link.ask(
            u"SELECT thread.PROCESSLIST_ID AS id, thread.PROCESSLIST_USER AS user FROM performance_schema.metadata_locks "
            "AS held JOIN performance_schema.threads AS thread ON thread.THREAD_ID = held.OWNER_THREAD_ID WHERE "
            "held.OBJECT_TYPE = 'BACKUP LOCK' AND held.LOCK_TYPE = 'SHARED' AND held.LOCK_STATUS = 'GRANTED'"_s);
        if (answer.error)
            return *answer.error;
        const ResultSet holders = answer.sets.value(0);
        if (holders.isEmpty())
            break;
        for (qsizetype row = 0; row < holders.size(); ++row) {
            const qint64 id = holders.number(u"id", row);
            if (!ended.contains(id))
                BATON_CHECK(endClientSession(job.link, id));
            ended.insert(id, u"session %1 of %2"_s.arg(QString::number(id), holders.text(u"user", row)));
        }
        std::this_thread::sleep_for(10ms);
    }
    return ended.isEmpty() ? QString()
                           : u"; a backup held LOCK INSTANCE FOR BACKUP and was ended (%1): run it again"_s.arg(
                               ended.values().join(u", "));
}

} // namespace baton
