// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "server/usecases/happenings.h"

#include "server/store/recoveries/recoveryquestions.h"
#include "server/store/tables/audittable.h"
#include "server/usecases/explaining.h"

#include <algorithm>

namespace baton {

using namespace Qt::StringLiterals;

namespace {

/// How far back it goes: enough to see what happened, little enough to read.
constexpr int kAuditPages = 5;
constexpr int kMostRecoveries = 100;

Happening happeningOf(const Recovery &recovery)
{
    return {recovery.start, recovery.oldMaster.toString(), u"recovery"_s, outcomeText(recovery).simplified()};
}

Happening happeningOf(const AuditEntry &entry)
{
    return {entry.at, entry.key.toString(), entry.type, entry.message.simplified()};
}

QList<Happening> newestFirst(QList<Happening> all)
{
    std::stable_sort(all.begin(), all.end(), [](const Happening &a, const Happening &b) { return a.at > b.at; });
    return all;
}

} // namespace

Result<QList<Happening>> happeningsOf(Database &database, const InstanceKey &key)
{
    QList<Happening> events;
    BATON_TRY(recoveries, RecoveryQuestions(database).concerning(key, kMostRecoveries));
    for (const Recovery &recovery : std::as_const(recoveries))
        events << happeningOf(recovery);
    for (int page = 0; page < kAuditPages; ++page) {
        BATON_TRY(entries, AuditTable(database).list(page, key));
        for (const AuditEntry &entry : std::as_const(entries))
            events << happeningOf(entry);
    }
    return newestFirst(events);
}

Result<QList<Happening>> happeningsOf(Database &database, const Cluster &cluster)
{
    QList<Happening> events;
    QStringList names = QStringList{cluster.name} + cluster.formerNames;
    const ServerPtr master = cluster.master();
    BATON_TRY(recoveries,
              RecoveryQuestions(database).ofCluster(cluster.name, cluster.alias, master ? master->key() : InstanceKey(),
                                                    kMostRecoveries));
    for (const Recovery &recovery : std::as_const(recoveries)) {
        events << happeningOf(recovery);
        names << recovery.clusterName;
    }
    names.removeDuplicates();
    for (int page = 0; page < kAuditPages; ++page) {
        BATON_TRY(entries, AuditTable(database).listOfClusters(page, names));
        for (const AuditEntry &entry : std::as_const(entries))
            events << happeningOf(entry);
    }
    return newestFirst(events);
}

} // namespace baton
