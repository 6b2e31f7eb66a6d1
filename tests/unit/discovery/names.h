// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "server/discovery/names/hostnameresolver.h"
#include "tests/support/handclock.h"
#include "tests/support/latch.h"

namespace baton::test {

inline const InstanceKey kA{QStringLiteral("a"), 3306};
inline const InstanceKey kB{QStringLiteral("b"), 3306};

/// A hostname resolver over a resolver that the test writes.
struct NameFixture {
    HandClock clock;
    std::mutex mutex;
    QHash<QString, QString> names; ///< a missing one is unknown
    std::atomic<int> asked{0};
    std::unique_ptr<HostnameResolver> book;

    explicit NameFixture(NameOptions options, HostnameResolver::Comparison compare = {})
    {
        book = std::make_unique<HostnameResolver>(
            clock, options, std::move(compare), [this](const QString &host) { return lookUp(host); },
            [this](const QString &host) -> Result<HostAddresses> {
                BATON_TRY(address, lookUp(host));
                return HostAddresses{host, address, {}};
            });
    }
    Result<QString> lookUp(const QString &host)
    {
        ++asked;
        const std::lock_guard lock(mutex);
        if (!names.contains(host))
            return Error{ErrorCode::Unreachable, QStringLiteral("%1 is not known").arg(host), 0};
        return names.value(host);
    }
    void say(const QString &host, const QString &name)
    {
        const std::lock_guard lock(mutex);
        names.insert(host, name);
    }
    /// Resolves, and when a lookup began waits for its end and resolves again.
    InstanceKey resolved(const InstanceKey &key)
    {
        Latch done;
        if (book->resolve(key, [&] { done.open(); }).settled)
            return book->resolve(key).key;
        done.wait();
        return book->resolve(key).key;
    }
    HostnameResolver::OwnName ownName(const InstanceKey &key, const QString &host, const QString &reportHost = {})
    {
        Instance answer;
        answer.reportedHost = host;
        answer.reportHost = reportHost;
        Latch done;
        const auto first = book->ownName(key, answer, [&] { done.open(); });
        if (first.adoption != HostnameResolver::Adoption::Asking)
            return first;
        done.wait();
        return book->ownName(key, answer);
    }
};

inline NameOptions looking(LookupMethod method, ServerNaming naming = ServerNaming::Given)
{
    NameOptions options;
    options.lookup = method;
    options.naming = naming;
    return options;
}

} // namespace baton::test
