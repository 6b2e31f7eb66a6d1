// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "model/planning/failover/stragglers.h"

#include "model/gtid/divergence.h"
#include "model/gtid/gtidset.h"
#include "model/planning/changes/movemethods.h"
#include "model/planning/changes/rejoining.h"
#include "model/planning/topologywalk.h"
#include "model/topology/skippedtransactions.h"

namespace baton {

ServerPtr masterMissedBy(const FleetSnapshot &fleet, const Server &replica)
{
    const ServerPtr replaced = masterOf(fleet, replica.key());
    if (!replaced || replica.observation.contact != Contact::Answered)
        return nullptr;
    const bool isCutOff = replaced->observation.contact != Contact::Answered && !replica.instance.replicaRunning();
    // An intermediate master that fails in the middle of a failover is not marked as lost, but its own master is.
    const ServerPtr above = isCutOff ? masterOf(fleet, replaced->key()) : nullptr;
    const bool isLeftBehind = isLostInRecovery(replica.marks) || isLostInRecovery(replaced->marks)
        || (above && isLostInRecovery(above->marks));
    // Any other downtime was set by an operator, so the replica is left where it is.
    if (!isLeftBehind || hasOwnDowntime(replica.marks))
        return nullptr;
    ServerPtr successor = successorOf(fleet, replaced->key());
    if (!successor && above)
        successor = successorOf(fleet, above->key());
    return successor && successor->key() != replica.key() ? successor : nullptr;
}

/// The replica as it will be when it has applied its relay log, as far as MySQL's GTIDs tell.
static Instance withRelayLogApplied(Instance replica)
{
    const auto applied = GtidSet::parse(replica.gtidExecuted);
    const auto received = GtidSet::parse(replica.replication.retrievedGtid);
    if (!replica.version.isMariaDb() && applied.ok() && received.ok())
        replica.gtidExecuted = applied->united(*received).toString();
    return replica;
}

Status mayFollow(const Server &replica, const Server &master, bool wasReplaced)
{
    if (isPartlyRebuilt(replica))
        return cannotPlan(u"skipped", QStringLiteral("%1"), {skippedText(replica)});
    BATON_CHECK(answersNow(master)); // the backend does not keep all of its GTIDs
    const auto own = divergenceFrom({std::make_shared<const Server>(master)}, withRelayLogApplied(replica.instance));
    // MariaDB's positions do not name every transaction.
    const bool isProof = own && !replica.instance.version.isMariaDb();
    if (wasReplaced && !isProof)
        return Error{ErrorCode::Conflict,
                     Phrase(u"%1 was promoted and replaced itself. If it has nothing of its own: "
                            "`baton detach-replica %1`, then `baton rejoin %1`")
                         .arg(replica.key().toString()),
                     0};
    if (!own || own->count == 0)
        return Done{};
    return Error{
        ErrorCode::Conflict,
        (replica.instance.supportsMySqlGtid()
             ? Phrase(
                 u"%1 has transactions that %2 lacks, %3 in all: %4. A rebuild deletes them, and says first whether "
                 "it can save them: `baton rebuild %1`; or, if their changes may stay on %1 "
                 "alone: `baton gtid-errant-inject-empty %1`")
             : Phrase(
                 u"%1 has transactions that %2 lacks, %3 in all: %4. A rebuild deletes them, and says first whether it can save them: `baton rebuild %1`"))
            .arg(replica.key().toString(), master.key().toString(), QString::number(own->count), own->gtids),
        0};
}

} // namespace baton
