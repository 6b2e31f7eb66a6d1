// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
//
// MasterPublisher's TrafficControl.
#include "server/background/publishing/masterpublisher.h"

#include "server/publishing/destinations.h"

namespace baton {

/// A proxy that has just begun to hang delays a switchover by this much.
constexpr Duration kProxyWait = 1s;

QList<MasterPublisher::ProxiedEntry> MasterPublisher::holdableEntries(const InstanceKey &master) const
{
    QList<ProxiedEntry> found;
    const std::lock_guard lock(m_mutex);
    for (const PublishedMaster &entry : m_wantedWithdrawing.entries) {
        if (entry.master != master || entry.isWithdrawn || entry.onlyRestores)
            continue;
        for (const auto &destination : m_destinations) {
            if (destination->spec().holds && destination->spec().holds(entry.name))
                found << ProxiedEntry{destination, entry};
        }
    }
    return found;
}

QList<HoldingProxy> MasterPublisher::proxiesOf(const InstanceKey &master) const
{
    QList<HoldingProxy> proxies;
    if (!m_parts.leads())
        return proxies;
    for (const ProxiedEntry &one : holdableEntries(master)) {
        const DestinationSpec &spec = one.destination->spec();
        proxies << HoldingProxy{
            spec.name,
            [open = spec.open, entry = one.entry, proxy = std::shared_ptr<Destination>()](bool withDetails) mutable {
                if (!proxy)
                    proxy = open();
                return proxy->sessions(entry, withDetails);
            },
            [spec, entry = one.entry] { return factsOf(spec, entry); }};
    }
    return proxies;
}

void MasterPublisher::setHeld(const InstanceKey &master, bool isHeld)
{
    const std::lock_guard lock(m_mutex);
    for (Entry &entry : m_entries) {
        if (entry.value.master == master)
            entry.isHeld = isHeld;
    }
    deliver();
}

QMap<QString, QString> MasterPublisher::awaitProxies(const InstanceKey &master) const
{
    const auto deadline = DestinationSync::Steady::now() + kProxyWait;
    QMap<QString, QString> failures;
    for (const ProxiedEntry &one : holdableEntries(master)) {
        if (const Status applied = one.destination->awaitApplied(one.entry, deadline); !applied.ok())
            failures.insert(one.destination->spec().name, applied.error().message);
    }
    return failures;
}

} // namespace baton
