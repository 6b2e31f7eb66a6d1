// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "model/analysis/testimony.h"

namespace baton {

namespace {

QString replicationText(const Server &replica)
{
    const Replication &link = replica.instance.replication;
    const QString receiver = receiverText(replica);
    if (replica.instance.isStalled())
        return receiver + QStringLiteral(", but no transactions arrive");
    if (link.ioThread == ThreadState::Running && link.sqlThread == ThreadState::Running)
        return QStringLiteral("replicates");
    if (link.sqlThread == ThreadState::Stopped && link.lastSqlErrno == 0)
        return receiver + QStringLiteral(", SQL thread stopped");
    return receiver;
}

Witness viewOf(const Server &replica, Mono now)
{
    const Observation &seen = replica.observation;
    Witness witness;
    witness.key = replica.key();
    const Mono asked = seen.valid() ? seen.lastComplete : seen.lastSent;
    witness.age = asked == kNever || asked > now ? Duration::zero() : now - asked;
    witness.said = seen.valid() ? replicationText(replica) : QStringLiteral("does not respond: %1").arg(seen.errorText);
    if (seen.valid() && replica.instance.semiSync.replicaStatus)
        witness.said += QStringLiteral(", acknowledges");
    const bool replicates = seen.valid() && replica.instance.isReplicating();
    if (!seen.valid())
        witness.testimony = Testimony::Unreachable;
    else
        witness.testimony = replicates ? Testimony::MasterAlive : Testimony::NoTestimony;
    if (replica.marks.downtime && !replicates) {
        witness.testimony = Testimony::Excused;
        witness.said = QStringLiteral("in downtime (%1)").arg(witness.said);
    }
    return witness;
}

} // namespace

Witness ownView(const Server &master, Mono now)
{
    const Observation &seen = master.observation;
    Witness witness;
    witness.key = master.key();
    const Mono asked = std::max(seen.lastSent, seen.failingSince);
    witness.age = asked == kNever || asked > now ? Duration::zero() : now - asked;
    switch (seen.contact) {
    case Contact::Never: witness.said = QStringLiteral("not asked by Baton yet"); break;
    case Contact::Answered:
        witness.testimony = Testimony::MasterAlive;
        witness.said = QStringLiteral("responds to Baton");
        break;
    case Contact::Alive:
        witness.testimony = Testimony::MasterAlive;
        witness.said = (seen.waits ? QStringLiteral("is up, but a query hangs: %1")
                                   : QStringLiteral("refuses Baton, so it is up: %1"))
                           .arg(seen.errorText);
        break;
    case Contact::Unreachable:
    case Contact::Hanging:
        witness.testimony = Testimony::MasterDead;
        witness.said = QStringLiteral("does not respond to Baton: %1").arg(seen.errorText);
        break;
    }
    return witness;
}

QList<Witness> viewsOf(const Cluster &cluster, const Server &server, Mono now)
{
    QList<Witness> views{ownView(server, now)};
    if (server.instance.replication.master.isValid())
        views.first().said += QStringLiteral("; ") + replicationText(server);
    for (const ServerPtr &replica : cluster.replicasOf(server.key()))
        views << viewOf(*replica, now);
    return views;
}

} // namespace baton
