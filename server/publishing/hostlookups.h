// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "model/base/time.h"
#include "server/core/mailbox.h"

#include <QHash>
#include <QStringList>
#include <thread>

namespace baton {

/// Resolves the host names that proxies use on a thread of its own, so that a slow name server cannot block a failover. Any thread.
class HostLookups
{
public:
    /// The IP addresses of a host; may block.
    using Resolve = std::function<QStringList(const QString &host)>;
    /// Without `resolve` the system's resolver is used.
    explicit HostLookups(Resolve resolve = {});
    ~HostLookups();
    Q_DISABLE_COPY_MOVE(HostLookups)

    /// The last addresses found, which are refreshed in the background. Nothing while the host's first lookup is running; that is waited
    /// for until `patience` after its start.
    std::optional<QStringList> addressesOf(const QString &host, Duration patience = {});

private:
    using Steady = std::chrono::steady_clock;
    struct Lookup {
        std::optional<QStringList> addresses;
        Steady::time_point started;
        bool isRunning = false;
    };
    void run();

    const Resolve m_resolve;
    Mailbox<QString> m_queue;
    std::condition_variable m_resolved;
    std::mutex m_mutex; ///< guards what follows
    QHash<QString, Lookup> m_lookups;
    std::thread m_thread; ///< started by the first lookup
};

} // namespace baton
