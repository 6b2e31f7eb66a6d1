// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "model/base/proxyfacts.h"
#include "model/publishing/publishedmaster.h"

#include <functional>
#include <memory>

namespace baton {

/// For each request to a store or a proxy.
constexpr std::chrono::seconds kDestinationTimeout{2};

/// Whether an error of a destination would be the same for every entry.
inline bool isAway(const Error &error)
{
    return error.code == ErrorCode::Unreachable || error.code == ErrorCode::Timeout;
}

/// The error of Destination::checkRoute().
inline Error leadsElsewhere(const QString &found, const PublishedMaster &entry)
{
    return {ErrorCode::Conflict,
            QStringLiteral("it leads to %1 instead of %2")
                .arg(found.isEmpty() ? QStringLiteral("no server") : found, entry.master.toString())};
}

struct DestinationSpec;

/// A client's session that uses a proxy's connection to the master.
struct ProxySession {
    QString client{};         ///< empty if the proxy does not tell
    InstanceKey origin{};     ///< the proxy's end of that connection; invalid if it does not tell
    bool isLongLived = false; ///< it has kept the connection for more than a second
    bool needsEnding = false; ///< the proxy cannot move it to another master between transactions
};

/// Asked just before each change of a proxy, which unlike a store cannot tell a stale change from a new one. Returns the raft term in
/// which the change was decided, or 0 if there is none. After an error the change is not sent.
using ChangePermit = std::function<Result<quint64>()>;

/// A store or a proxy that is told of masters. Made, used and destroyed on one thread; every function may block.
class Destination
{
public:
    virtual ~Destination() = default;
    /// Without one, every change is permitted.
    virtual void permitBy(const ChangePermit & /*permit*/) {}
    /// Makes the destination say this, unless it does already, and reads it back. `prefix`: KVClusterMasterPrefix.
    /// Errors hold no secret.
    virtual Status deliver(const QString &prefix, const PublishedMaster &entry) = 0;
    /// Fails unless it leads to the entry's master, or does not serve the entry. Changes nothing.
    virtual Status checkRoute(const QString & /*prefix*/, const PublishedMaster & /*entry*/) { return Done{}; }
    /// Fails if something that Baton does not set keeps new connections from the entry's servers, or sends them to others. To be called
    /// after deliver() or checkRoute() has succeeded. Changes nothing, and no plan waits for it.
    virtual Status checkTraffic(const PublishedMaster & /*entry*/) { return Done{}; }
    /// Fails if it still sends new traffic to that server of `drainedNames`. To be called when checkTraffic() is.
    virtual Status checkDrained(const PublishedMaster & /*entry*/, const InstanceKey & /*server*/) { return Done{}; }
    /// Fails if it would send no reads to that server of `drainedNames` even as a reader. To be called when checkTraffic() is.
    virtual Status checkMayRead(const PublishedMaster & /*entry*/, const InstanceKey & /*server*/) { return Done{}; }
    /// Further destinations that only this one knows of: Consul's data centres.
    virtual Result<QList<DestinationSpec>> branches();
    /// Of a proxy that holds traffic. Without details, it leaves out what is expensive to find out.
    virtual Result<QList<ProxySession>> sessions(const PublishedMaster &, bool /*withDetails*/)
    {
        return QList<ProxySession>();
    }
    /// What a proxy's settings mean for that entry; nothing if it does not serve the entry.
    virtual Result<std::optional<ProxyFacts>> settings(const PublishedMaster &) { return std::optional<ProxyFacts>(); }
};

/// A configured destination.
struct DestinationSpec {
    QString name;     ///< for people: `Consul at 127.0.0.1:8500`
    Duration recheck; ///< after this time an entry is read again, and repaired
    std::function<std::unique_ptr<Destination>()> open;
    bool withdraws = false;                           ///< it takes a master out of service while that is being replaced
    std::function<bool(const QString &name)> holds{}; ///< whether it holds that entry's traffic; empty: never
    std::optional<QStringList> readerNames{};         ///< the entries whose readers it takes; nothing: all

    bool usesNames = false; ///< it needs PublishedMaster::replicaNames, although it neither withdraws nor holds
    std::function<bool(const QString &name)> serves = [](const QString &) { return true; };
    QString host{}; ///< of a proxy that runs beside a raft node
    bool needsProxyEntries() const { return withdraws || holds || usesNames; }
};

/// How long the sessions of a server that is no reader any more may go on. A planned drain gets its time; stale data do not.
inline Duration sessionGrace(bool isHealthy, Duration drainTime)
{
    constexpr Duration kShortest = std::chrono::seconds(5);
    return isHealthy ? std::max(kShortest, drainTime) : kShortest;
}

inline Result<QList<DestinationSpec>> Destination::branches()
{
    return QList<DestinationSpec>();
}

} // namespace baton
