// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "model/doctor/cure.h"
#include "server/cli/verbs/verb.h"
#include "server/config/settings.h"

namespace baton::verbs {

/// Carries out the SQL and the waits of a cluster's remedies.
class RemedyRunner
{
public:
    /// `settings` have an administrator's login. `observation`: see CureStage::AwaitViolations.
    RemedyRunner(const Call &call, Settings settings, ClusterPtr cluster, Duration observation);

    /// Within a stage, the master comes last: until it is done, the doctor still finds what an interrupted run has left out.
    Status run(const Cure &cure) const;
    /// Runs each line as a whole.
    Status execute(const InstanceKey &server, const QStringList &lines) const;

private:
    Status runStep(const Cure::Step &step, const InstanceKey &server) const;
    Result<ResultSet> query(const InstanceKey &server, const QString &sql) const;
    Result<qint64> statusValue(const InstanceKey &server, const QString &pattern) const;
    Status await(const QString &what, const std::function<Result<bool>()> &isDone) const;
    Status watchForViolations(const InstanceKey &master) const;
    Status awaitReplicas(const InstanceKey &source) const;

    const Call &m_call;
    Settings m_settings;
    ClusterPtr m_cluster;
    Duration m_observation;
};

} // namespace baton::verbs
