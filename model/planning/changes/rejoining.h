// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "model/planning/changes/serverchanges.h"

namespace baton {

/// The command by which a master that was replaced follows its successor.
constexpr QStringView kRejoinCommand = u"rejoin";

/// Whether an operator's command ordered the change, and not Baton.
inline bool isOrderedByPerson(const Plan &plan)
{
    return plan.isByHand() && plan.order.orderer == Orderer::Person;
}

/// The server that took over from `former`, as far as the former names of clusters tell; null when none is known.
ServerPtr successorOf(const FleetSnapshot &fleet, const InstanceKey &former);

/// The successor of the master that a server replicates from; null when that master was not replaced, or follows its successor.
ServerPtr successorOfMaster(const FleetSnapshot &fleet, const Server &replica);

/// Whether a former master can follow `master`: it must have no transactions that `master` lacks. The error names them.
Status checkHasNothingOfItsOwn(const Instance &former, const ServerPtr &master);

/// The GTIDs that the reason of that error names; empty for any other reason.
inline QString errantTransactionsIn(const Phrase &reason)
{
    return reason.code() == u"needs-rebuild" ? reason.args().value(3) : Phrase();
}

/// The server to ask for the account that replicas of `master` use: one of them other than `attached`, or else `master` itself.
InstanceKey accountHolder(const FleetSnapshot &fleet, const ServerPtr &master, const InstanceKey &attached);

/// Plans the rejoin: the server becomes read-only and continues where it stopped. Refused when it has transactions that its successor
/// lacks.
Status rejoin(const Change &change);

} // namespace baton
