// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "model/planning/acknowledgersteps.h"

#include "model/durability/eligibility.h"
#include "model/durability/masterchange.h"

namespace baton {

using namespace Qt::StringLiterals;

AcknowledgerChoice chooseForSuccessor(const QList<ServerPtr> &replicas, const Server &successor,
                                      const DurabilityRecord &record, const Policy &policy)
{
    QList<ServerPtr> reachable = replicas;
    reachable.removeIf([](const ServerPtr &replica) { return !replica->observation.valid(); });
    QList<ServerPtr> chosen = bestAcknowledgers(reachable, successor, record, policy);
    const auto isEnabled = [](const ServerPtr &replica) { return replica->instance.semiSync.replicaEnabled; };
    // One is enough to begin with. The others join later, when no client waits for them.
    if (std::ranges::any_of(chosen, isEnabled))
        chosen.removeIf(std::not_fn(isEnabled));
    AcknowledgerChoice choice{!chosen.isEmpty(), {}, {}, recordForSuccessor(record, successor, chosen)};
    for (const ServerPtr &replica : replicas) {
        if (chosen.contains(replica) == isEnabled(replica))
            continue;
        if (replica->observation.valid())
            (isEnabled(replica) ? choice.disabled : choice.enabled) << replica->key();
        else
            choice.record.replicas.insert(replica->key(), {replica->instance.serverId});
    }
    return choice;
}

void writeAcknowledgerChoice(PlanWriter &writer, const AcknowledgerChoice &choice, OnFailure onFailure)
{
    writer.stage(QStringLiteral("Acknowledge"));
    for (const InstanceKey &key : choice.enabled)
        writer.step(StepKind::ChangeSemiSync, key, QStringLiteral("The master waits for it."), onFailure).text =
            u"replica on"_s;
    for (const InstanceKey &key : choice.disabled)
        writer
            .step(StepKind::ChangeSemiSync, key,
                  QStringLiteral("The durability policy does not let it acknowledge for the new master."), onFailure)
            .text = u"replica off"_s;
}

void writeDepartureCheck(PlanWriter &writer, const Server &server, const AcknowledgerChoice &choice,
                         OnFailure onFailure)
{
    const InstanceKey &key = server.key();
    const bool isEnabled =
        choice.enabled.contains(key) || (server.instance.semiSync.replicaEnabled && !choice.disabled.contains(key));
    writer.stage(QStringLiteral("End earlier requests"));
    writer
        .step(StepKind::ChangeSemiSync, key, QStringLiteral("No earlier request may attach it to the old master."),
              onFailure)
        .text = isEnabled ? u"replica on"_s : u"replica off"_s;
}

void writeRecordStep(PlanWriter &writer, const InstanceKey &oldMaster, const InstanceKey &successor)
{
    writer
        .step(StepKind::RecordAcknowledgers, successor,
              QStringLiteral("The next failover must know which replicas can acknowledge."), OnFailure::Abort)
        .other = oldMaster;
}

Phrases warningsOfMasterChange(const Plan &plan)
{
    const DurabilityRecord record = masterChangeFrom(plan.masterChange).to;
    if (!record.replicas.isEmpty())
        return {};
    return {(record.phase == DurabilityPhase::Alone
                 ? Phrase(u"%1 will commit alone until a replica can acknowledge")
                 : Phrase(u"commits on %1 will wait until a replica can acknowledge"))
                .arg(plan.successor.toString())};
}

void nameManagedMasters(Plan &plan, const std::function<ServerPtr(const InstanceKey &)> &find)
{
    QList<InstanceKey> keys = serversOf(plan);
    for (const Move &move : std::as_const(plan.moves))
        keys << move.to;
    for (const InstanceKey &key : std::as_const(keys)) {
        const ServerPtr server = find(key);
        for (const ServerPtr &one : {server, server ? find(server->instance.replication.master) : nullptr}) {
            if (one && durabilityOf(*one) && !plan.managedMasters.contains(one->key()))
                plan.managedMasters << one->key();
        }
    }
}

} // namespace baton
