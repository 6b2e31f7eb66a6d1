// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "server/publishing/hostlookups.h"

#include "server/core/process.h"

#include <QHostInfo>

namespace baton {

static QStringList resolveBySystem(const QString &host)
{
    QStringList found;
    for (const QHostAddress &address : QHostInfo::fromName(host).addresses())
        found << address.toString();
    return found;
}

HostLookups::HostLookups(Resolve resolve) : m_resolve(resolve ? std::move(resolve) : resolveBySystem) {}

HostLookups::~HostLookups()
{
    m_queue.close();
    if (m_thread.joinable())
        m_thread.join();
}

std::optional<QStringList> HostLookups::addressesOf(const QString &host, Duration patience)
{
    constexpr qsizetype kMostHosts = 4096; // the agent's port takes names from anybody
    if (const QHostAddress address(host); !address.isNull())
        return QStringList{address.toString()};
    const Steady::time_point now = Steady::now();
    std::unique_lock lock(m_mutex);
    if (m_lookups.size() >= kMostHosts && !m_lookups.contains(host)) {
        m_lookups.removeIf(
            [now](const auto &one) { return !one.value().isRunning && now - one.value().started > 5min; });
        return QStringList();
    }
    Lookup &lookup = m_lookups[host];
    if (!lookup.isRunning && (!lookup.addresses || now - lookup.started > 30s)) {
        lookup.started = now;
        lookup.isRunning = true;
        m_queue.post(host);
        if (!m_thread.joinable())
            m_thread = std::thread([this] { run(); });
    }
    m_resolved.wait_until(lock, lookup.started + patience, [&] { return m_lookups.value(host).addresses.has_value(); });
    return m_lookups.value(host).addresses;
}

void HostLookups::run()
{
    nameThread("publish-names");
    for (auto host = m_queue.take(); host && !m_queue.closed(); host = m_queue.take()) {
        const QStringList found = m_resolve(*host);
        const std::lock_guard lock(m_mutex);
        Lookup &lookup = m_lookups[*host];
        lookup.isRunning = false;
        if (!found.isEmpty() || !lookup.addresses) // an outage of the name server changes no route
            lookup.addresses = found;
        m_resolved.notify_all();
    }
}

} // namespace baton
