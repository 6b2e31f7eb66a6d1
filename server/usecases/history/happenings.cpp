// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "server/usecases/history/happenings.h"

#include "model/jobs/job.h"
#include "server/store/recoveries/plantable.h"
#include "server/store/recoveries/recoveryquestions.h"
#include "server/store/tables/audittable.h"
#include "server/usecases/explain/explanationtext.h"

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

Happening happeningOf(const AuditedAct &change)
{
    QString text =
        change.outcome == toString(PlanState::Done) ? change.text : u"%1: %2"_s.arg(change.outcome, change.text);
    if (!change.by.isEmpty())
        text += u" By "_s + authorText(change.by);
    return {change.at, change.server.toString(), change.what, text.simplified()};
}

QList<Happening> newestFirst(QList<Happening> all)
{
    std::stable_sort(all.begin(), all.end(), [](const Happening &a, const Happening &b) { return a.at > b.at; });
    return all;
}

/// Adds the changes that have no line in the audit, as without AuditToBackendDB.
Result<QList<Happening>> withChanges(QList<Happening> events, PlannedActs &planned,
                                     const std::function<bool(const AuditedAct &)> &concerns)
{
    QList<Happening> unmatched = events;
    int left = kAuditPages * AuditTable::kPageSize;
    BATON_CHECK(planned.visit([&](const AuditedAct &act) {
        if (!act.isChange || !concerns(act))
            return true;
        const QString server = act.server.toString();
        // The line is written at the end of the change, with whole seconds.
        const auto line = std::find_if(unmatched.cbegin(), unmatched.cend(), [&](const Happening &one) {
            return one.what == act.what && one.server == server && one.at + 1s >= act.at;
        });
        if (line != unmatched.cend())
            unmatched.erase(line);
        else
            events << happeningOf(act);
        return --left > 0;
    }));
    return newestFirst(events);
}

} // namespace

Result<QList<Happening>> happeningsOf(Database &database, PlannedActs &planned, const InstanceKey &key)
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
    return withChanges(events, planned, [&key](const AuditedAct &act) {
        return act.server == key || act.others.contains(key.toString());
    });
}

Result<QList<Happening>> happeningsOf(Database &database, PlannedActs &planned, const Cluster &cluster)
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
    return withChanges(events, planned, [&names](const AuditedAct &act) { return names.contains(act.clusterName); });
}

} // namespace baton
