// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "server/discovery/probes/probenetwork.h"

#include "server/discovery/probes/connectionmonitor.h"

namespace baton {

namespace {

class SocketNetwork final : public ProbeNetwork
{
public:
    explicit SocketNetwork(Lost lost) : m_monitor(std::move(lost)) {}
    std::unique_ptr<ProbeSession> session(const InstanceKey &key, const LinkOptions &options) override
    {
        return std::make_unique<Link>(key, options);
    }
    void watch(const InstanceKey &key, const ProbeSession &session) override
    {
        m_monitor.watch(key, static_cast<const Link &>(session).socket());
    }
    void unwatch(const InstanceKey &key) override { m_monitor.unwatch(key); }

private:
    ConnectionMonitor m_monitor;
};

} // namespace

std::unique_ptr<ProbeNetwork> socketNetwork(ProbeNetwork::Lost lost)
{
    return std::make_unique<SocketNetwork>(std::move(lost));
}

} // namespace baton
