// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "model/analysis/finding.h"
#include "model/analysis/gate.h"
#include "model/analysis/nodefacts.h"
#include "model/assessment/assessment.h"
#include "model/planning/plan/plan.h"
#include "model/planning/recovery.h"
#include "model/readiness/readiness.h"
#include "model/topology/fleet.h"

#include <QStringList>
#include <optional>
#include <variant>

namespace baton {

/// One line of the audit, as it was written.
struct AuditLine {
    Wall at;
    QString type;    ///< `begin-downtime`, `recover-dead-master`, …
    InstanceKey key; ///< invalid where no server is concerned
    QString clusterName;
    QString message;
};

/// What happened, as values: the code that publishes them need not know the API's feed or other subscribers. Publish an event only after
/// the new state can be read from the fleet or the store.
namespace event {
struct InstanceChanged {
    ServerPtr server;
};
struct InstanceRemoved {
    InstanceKey key;
    QString clusterName;
};
struct ClusterChanged {
    ClusterPtr cluster;
}; ///< new, or its alias, domain or membership changed
struct ClusterRemoved {
    QString name;
};
struct FindingOpened {
    FindingView view;
};
struct FindingChanged {
    FindingView view;
}; ///< code, evidence or gate changed
struct FindingClosed {
    InstanceKey key;
    QString clusterName;
};
struct RecoveryBegun {
    Recovery recovery;
    Plan plan;
};
struct RecoveryPlanned {
    QString uid;
    Plan plan;
}; ///< the plan was made again at its checkpoint
struct RecoveryStep {
    StepRecord step;
    InstanceKey replaces{}; ///< when the step has made its target take writes in place of a master: that master
};                          ///< before a step starts and after it ended
struct RecoveryEnded {
    Recovery recovery;
    bool undone = false; ///< everything was rolled back
};
/// A change that a person asked for begins, and ends; its steps are told as a recovery's are.
struct ChangeBegun {
    QString uid;
    Plan plan;
};
struct ChangeEnded {
    QString uid;
    Plan plan;
    bool successful = false;
    bool undone = false; ///< everything was taken back
    QStringList errors;
};
/// A recorded recovery changed after its end: acknowledged, or acknowledged elsewhere.
struct RecoveryChanged {
    Recovery recovery;
};
/// An operator acknowledged recoveries; the store tells which ones.
struct RecoveriesAcknowledged {
};
/// The downtime, maintenance, promotion rule or tags of a server have changed.
struct MarksChanged {
    InstanceKey key;
    Marks marks;
};
/// The members of a pool have changed; without members the pool is gone.
struct PoolChanged {
    QString pool;
    QList<InstanceKey> members;
};
struct AuditAdded {
    AuditLine line;
};
struct DowntimeChanged {
    InstanceKey key;
    std::optional<Downtime> downtime;
}; ///< nothing: ended
/// The expected outcome of a failover has changed for a cluster.
struct ReadinessChanged {
    Readiness readiness;
};
struct AssessmentChanged {
    Assessment assessment;
};
/// The cluster is gone, or its servers are now assessed with another one.
struct AssessmentRemoved {
    QString clusterName;
};
struct NodeHealth {
    NodeFacts node;
};
} // namespace event

using Event = std::variant<event::InstanceChanged, event::InstanceRemoved, event::ClusterChanged, event::ClusterRemoved,
                           event::FindingOpened, event::FindingChanged, event::FindingClosed, event::RecoveryBegun,
                           event::RecoveryPlanned, event::RecoveryStep, event::RecoveryEnded, event::RecoveryChanged,
                           event::ChangeBegun, event::ChangeEnded, event::RecoveriesAcknowledged, event::MarksChanged,
                           event::PoolChanged, event::AuditAdded, event::DowntimeChanged, event::ReadinessChanged,
                           event::AssessmentChanged, event::AssessmentRemoved, event::NodeHealth>;

/// Where events go. `publish` is callable from any thread and never blocks.
class EventSink
{
public:
    virtual ~EventSink() = default;
    virtual void publish(Event event) = 0;
};

} // namespace baton
