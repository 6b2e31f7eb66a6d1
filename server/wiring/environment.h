// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "server/discovery/names/hostnameresolver.h"
#include "server/discovery/probes/probenetwork.h"
#include "server/ha/leadership.h"
#include "server/publishing/destinations.h"
#include "server/recovery/hooks.h"
#include "server/steps/serverjobs.h"

namespace baton {

/// How a service reaches the world outside of its process. The defaults are the real ones; the simulation passes its own. What is
/// referred to here outlives the service.
struct Environment {
    const Clock &clock;
    ServerJobs::Connect connect = ServerJobs::connectLink;
    ProbeNetwork::Make probeNetwork = socketNetwork;
    HookExecutor runHook{};                    ///< empty: a child process
    HostnameResolver::NameLookUp lookUpName{}; ///< empty, as for the next: the system's resolver
    HostnameResolver::AddressLookUp lookUpAddresses{};
    std::function<QList<DestinationSpec>(const Settings &)> destinations = destinationsOf;
    std::function<QList<WebhookSpec>(const Settings &, const Clock &)> webhooks = webhooksOf;
    Leadership *election = nullptr; ///< null: raft if the node is in a group, and otherwise the lease in the backend
};

} // namespace baton
