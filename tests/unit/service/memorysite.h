// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "tests/support/memoryservice.h"
#include "tests/support/memorywebhook.h"

namespace baton::test {

/// What surrounds the services of a MemoryWorld: a proxy that holds traffic and takes readers, a pager, and the hooks that restart and
/// rebuild servers. It outlives the services. Only for virtual time, in which one thread runs at a time.
class MemorySite
{
public:
    explicit MemorySite(MemoryWorld &world);
    /// Recoveries everywhere, with readers and both hooks.
    static Settings settings();

    /// What the proxy was last given for that name.
    PublishedMaster published(const QString &name) const { return m_published.value(name); }
    /// The alerts that the pager has open, as `TYPE SERVER` or `TYPE NODE`, sorted.
    QStringList openAlerts() const;
    /// An operator resolves them all at the pager.
    void resolveAlerts() { m_resolvedEvents = pager.events().size(); }

    struct HookRun {
        bool isRebuild = false; ///< otherwise a restart
        QString host;
    };
    /// Called when a hook starts, and when it has done its work. The latter gives the exit code.
    std::function<void(const HookRun &)> hookStarts = [](const HookRun &) {};
    std::function<int(const HookRun &)> hookEnds = [](const HookRun &) { return 0; };
    QList<HookRun> hookRuns;  ///< all so far
    QStringList runningHooks; ///< their hosts
    /// Called with each entry that the proxy is given.
    std::function<void(const PublishedMaster &)> onPublished = [](const PublishedMaster &) {};
    Duration failoverHookTime{}; ///< of the hook `announce`
    bool isInFailoverHook = false;
    bool hasProxy = true; ///< for services that start from now on
    bool isProxyDown = false;
    MemoryWebhook pager;

    /// Replaces a server's data by those of another one.
    void copy(const QString &host, const QString &donor);

private:
    class Proxy;
    void equip(Environment &environment, const KilledFlag &killed);
    HookExit runHook(const HookCommand &command);

    MemoryWorld &m_world;
    PublishedMasters m_published;
    qsizetype m_resolvedEvents = 0;
    int m_copies = 0;
};

} // namespace baton::test
