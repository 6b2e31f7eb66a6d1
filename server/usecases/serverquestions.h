// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "model/binlog/logmatching.h"
#include "model/topology/fleet.h"
#include "server/core/mailbox.h"
#include "server/discovery/names/hostnameresolver.h"
#include "server/mysql/session.h"
#include "server/steps/sessions/clientsessions.h"

#include <functional>
#include <memory>

namespace baton {

struct Settings;

/// The settings that questions to servers follow.
struct QuestionRules {
    Result<PseudoGtidRules> pseudoGtid = PseudoGtidRules::make({}, true, {});
    int chunk = 10'000; ///< BinlogEventsChunkSize
};
QuestionRules questionRules(const Settings &settings);

struct BinaryLog {
    QString name;
    qint64 bytes = 0;
};

/// Questions that are answered by asking servers and name servers. Blocking (network); any thread, one question at a time per
/// thread.
class ServerQuestions
{
public:
    /// A conversation with a server, for the calling thread.
    using Open = std::function<std::unique_ptr<Session>(const InstanceKey &key)>;
    ServerQuestions(HostnameResolver &names, Open open, const QuestionRules &rules = {});
    /// From the next question on. Any thread.
    void reconfigure(const QuestionRules &rules);

    /// The key by its resolved name, once its port accepted a connection.
    Result<InstanceKey> resolve(const InstanceKey &key);
    /// The binary logs that hold the errant transactions of a server as last seen. NotFound when it has none.
    Result<QStringList> errantLogs(const Server &server);
    /// The newest Pseudo-GTID entry in the logs of a server as last seen. NotFound when there is none.
    Result<LogEvent> lastPseudoGtid(const Server &server);
    /// Clients that work come first, the longest first; then idle ones, then the server's own. At most 1,000.
    Result<QList<ServerSession>> sessions(const InstanceKey &key);
    /// Oldest first.
    Result<QList<BinaryLog>> binaryLogs(const InstanceKey &key);

private:
    HostnameResolver &m_names;
    const Open m_open;
    Published<QuestionRules> m_rules;
};

/// Whether `replica` could replicate from `master` by GTID, besides what canReplicateFrom() asks: both use the same kind, and
/// the master has not purged what the replica lacks. Pure.
Status canReplicateByGtid(const Server &replica, const Server &master);

} // namespace baton
