// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "model/membership/semisyncuse.h"

#include "model/durability/serverrecord.h"
#include "model/topology/lastseen.h"

namespace baton {

/// Whether it has had semi-sync on since it became the master, and since it last started.
static bool wasOnInThisRun(const ClusterRecord &record, const Server &master)
{
    return record.semiSync.isOn.value_or(false) && record.semiSync.epoch == record.epoch
        && lastStartOf(master) <= record.semiSync.since && !master.observation.past.lostSemiSync;
}

SemiSyncUse semiSyncUseAfter(const ClusterRecord &record, const Server &master)
{
    const bool isOn = master.instance.semiSync.masterEnabled;
    if (durabilityOf(master) || isOn == wasOnInThisRun(record, master))
        return record.semiSync;
    return {isOn, master.observation.lastSeenWall, record.epoch};
}

bool lacksSemiSync(const ClusterRecord &record, const Server &master)
{
    const SemiSync &semiSync = master.instance.semiSync;
    const bool isEnforced = semiSync.priority > 0 && !record.plan.isEmpty();
    return master.key() == record.master && semiSync.available && !semiSync.masterEnabled && !durabilityOf(master)
        && record.semiSync.isOn.value_or(isEnforced) && !wasOnInThisRun(record, master);
}

/// A note is a state and its time in microseconds: `waits`, `ought` (off, but the predecessor had it on) or `off`.
SemiSyncUse semiSyncUseWithNotes(const ClusterRecord &record, const QHash<QString, QString> &notes)
{
    SemiSyncUse use = record.semiSync;
    for (const InstanceKey &key : record.members.keys()) {
        const QString note = notes.value(key.toString());
        const QString state = note.section(u' ', 0, 0);
        const Wall since{Duration(note.section(u' ', 1).toLongLong())};
        const bool isOfMaster = state == u"waits" && key == record.master && since > record.changed;
        if (since > use.since)
            use = {state != u"off", since, isOfMaster ? record.epoch : 0};
    }
    return use;
}

} // namespace baton
