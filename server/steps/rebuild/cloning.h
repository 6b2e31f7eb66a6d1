// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "server/config/accountresolver.h"
#include "server/steps/serversteps.h"

namespace baton {

/// The account with which Baton logs in to a server, for a program that logs in by itself. Finds the password that is valid now.
ServerCredentials credentialsFor(const ServerJobs::Line &server);

/// Installs the clone plugin on the donor if it is missing.
Status readyAsDonor(ServerJobs &jobs, const InstanceKey &donor);
/// Prepares a server to be replaced by a copy of `donor`; its data are not touched yet. Refused when it takes writes.
StepOutcome readyAsCopy(ServerJob &job, const InstanceKey &donor);
/// Undoes readyAsCopy(): super_read_only is as before.
StepOutcome takeBackReadiness(ServerJob &job, const QJsonObject &prior);

/// Carries out StepKind::Clone, once both servers are ready. Returns when the server has started
/// again with the donor's data. The error is Refused if the server still has all of its own data.
StepOutcome cloneFrom(ServerJobs &jobs, const Step &step, const StepOptions &options, Deadline deadline);

/// StepKind::AwaitCopy.
StepOutcome awaitCopy(ServerJobs &jobs, const Step &step, const StepOptions &options, Deadline deadline);

} // namespace baton
