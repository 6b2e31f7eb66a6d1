// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "model/durability/serverrecord.h"
#include "model/planning/plan/planwriter.h"
#include "model/topology/policy.h"

namespace baton {

// The steps that failovers and switchovers have in common under a durability policy.

/// Which replicas of a new master acknowledge.
struct AcknowledgerChoice {
    bool isAnyChosen = false;
    QList<InstanceKey> enabled{};  ///< those of them whose semi-sync has to be switched on
    QList<InstanceKey> disabled{}; ///< other replicas, whose semi-sync has to be switched off
    DurabilityRecord record{};     ///< of the new master
};

/// `replicas` will replicate from `successor`; `record` is the old master's.
AcknowledgerChoice chooseForSuccessor(const QList<ServerPtr> &replicas, const Server &successor,
                                      const DurabilityRecord &record, const Policy &policy);

/// Adds a stage that switches the replica side of semi-sync as chosen.
void writeAcknowledgerChoice(PlanWriter &writer, const AcknowledgerChoice &choice, OnFailure onFailure);

/// Adds a stage that changes nothing. It takes the server's lock, and fails if the server replicates from the old master after all.
void writeDepartureCheck(PlanWriter &writer, const Server &server, const AcknowledgerChoice &choice,
                         OnFailure onFailure);

/// Adds the step that stores Plan::masterChange to the present stage.
void writeRecordStep(PlanWriter &writer, const InstanceKey &oldMaster, const InstanceKey &successor);

/// What it means if no replica will acknowledge for the new master.
Phrases warningsOfMasterChange(const Plan &plan);

/// Completes Plan::managedMasters. `find` returns null for an unknown server.
void nameManagedMasters(Plan &plan, const std::function<ServerPtr(const InstanceKey &)> &find);

} // namespace baton
