// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "model/analysis/testimony.h"

namespace baton {

namespace {

Phrase replicationText(const Server &replica)
{
    const Replication &link = replica.instance.replication;
    const Phrase receiver = receiverText(replica);
    if (replica.instance.isStalled())
        return receiver.then(QStringLiteral("but no transactions arrive"), u", ");
    if (link.ioThread == ThreadState::Running && link.sqlThread == ThreadState::Running)
        return QStringLiteral("replicates");
    if (link.sqlThread == ThreadState::Stopped && link.lastSqlErrno == 0)
        return receiver.then(QStringLiteral("SQL thread stopped"), u", ");
    return receiver;
}

Witness viewOf(const Server &replica, Mono now)
{
    const Observation &seen = replica.observation;
    Witness witness;
    witness.key = replica.key();
    const Mono asked = seen.valid() ? seen.lastComplete : seen.lastSent;
    witness.age = asked == kNever || asked > now ? Duration::zero() : now - asked;
    witness.said = seen.valid() ? replicationText(replica) : Phrase(u"does not respond: %1").arg(seen.errorText);
    if (seen.valid() && replica.instance.semiSync.replicaStatus)
        witness.said = witness.said.then(QStringLiteral("acknowledges"), u", ");
    const bool replicates = seen.valid() && replica.instance.isReplicating();
    if (!seen.valid())
        witness.testimony = Testimony::Unreachable;
    else
        witness.testimony = replicates ? Testimony::MasterAlive : Testimony::NoTestimony;
    if (replica.marks.downtime && !replicates) {
        witness.testimony = Testimony::Excused;
        witness.said = Phrase(u"in downtime (%1)").arg(witness.said);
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
        witness.said =
            (seen.waits ? Phrase(u"is up, but a query hangs: %1") : Phrase(u"refuses Baton, so it is up: %1"))
                .arg(seen.errorText);
        break;
    case Contact::Unreachable:
    case Contact::Hanging:
        witness.testimony = Testimony::MasterDead;
        witness.said = Phrase(u"does not respond to Baton: %1").arg(seen.errorText);
        break;
    }
    return witness;
}

QList<Witness> viewsOf(const Cluster &cluster, const Server &server, Mono now)
{
    QList<Witness> views{ownView(server, now)};
    if (server.instance.replication.master.isValid())
        views.first().said = views.first().said.then(replicationText(server));
    for (const ServerPtr &replica : cluster.replicasOf(server.key()))
        views << viewOf(*replica, now);
    return views;
}

} // namespace baton
