// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "model/api/operation.h"
#include "model/base/result.h"
#include "model/json/wire.h"
#include "model/topology/policy.h"
#include "server/api/auth/accessguard.h"
#include "server/api/auth/certificateguard.h"
#include "server/api/edge/http.h"
#include "server/api/feed/feedhub.h"
#include "server/core/metrics.h"
#include "server/core/tlsfiles.h"
#include "server/usecases/history/curves.h"
#include "server/usecases/history/records.h"
#include "server/usecases/ports.h"
#include "server/usecases/serverquestions.h"

#include <QHostAddress>
#include <functional>
#include <memory>
#include <optional>

namespace baton {

class DrainBook;
class JobBook;
class Leadership;
class Marking;
class RaftLeadership;
struct ApiRequest;

/// The settings of the HTTP service, already checked.
struct HttpOptions {
    QString listenAddress =
        QStringLiteral("127.0.0.1:3000");                   ///< `:3000`, `host:3000`, `[v6]:3000`; port 0: any free one
    QString listenSocket;                                   ///< a Unix socket's path; when set, TCP is not used
    QString urlPrefix;                                      ///< as configured; slashes at its ends do not matter
    QString statusEndpoint = QStringLiteral("/api/status"); ///< StatusEndpoint; another value is taken without prefix
    bool readOnly = false;                                  ///< ReadOnly: every write is refused
    bool requirePostForWrites = false;                      ///< RequirePostForWrites: GET does not write
    QStringList ownNames;                                   ///< of this machine, see isUnderForeignName()
    std::optional<TlsFiles> tls;                            ///< UseSSL: HTTPS alone is spoken
    UnitRules units;                                        ///< which client certificates are accepted
    AccessOptions access;                                   ///< authentication; checked by listen()
    TimeForm timeForm = TimeForm::Sqlite;                   ///< how the backend's time columns look on the wire
    bool servesPrometheus = true;                           ///< PrometheusEnabled
    qint64 instanceWriteBufferSize = 100;
    qint64 instanceFlushIntervalMilliseconds = 100;
    EdgeLimits limits;
    FeedLimits feed;
};

/// What the service works with, by reference; each outlives the service. Operations that need a null one are not served.
struct HttpPorts {
    const FleetView &fleet;
    Discovery &discovery;
    RecoveryHistory &history;
    const NodeView &node;
    const Clock &clock;
    const Policy &policy; ///< read on the main thread, where a reload changes it
    Marking &marking;
    Leadership *leadership = nullptr;
    const Records *records = nullptr;
    ServerQuestions *servers = nullptr;
    HostnameResolver *names = nullptr;
    const Metrics *metrics = nullptr;
    ConfigurationReload *reload = nullptr;
    RecoveryByHand *recovering = nullptr;
    ChangesByHand *changes = nullptr;
    RaftLeadership *raft = nullptr;
    const PublishingView *publishing = nullptr;
    std::function<QMap<QString, int>()> pendingEvents{}; ///< by the name of the webhook
    const Curves *curves = nullptr;
    const Settings *settings = nullptr; ///< as `policy`
    std::function<std::optional<bool>(const QString &cluster, const InstanceKey &)> isReader{};
    JobBook *jobs = nullptr;
    std::function<bool(const InstanceKey &master)> endPolicy{}; ///< see DurabilityKeeper::endPolicy(); blocks
    DrainBook *drains = nullptr;
};

/// The HTTP API and the feed on one port. Lives in the main thread and never blocks it; stops when destroyed.
class HttpService
{
public:
    HttpService(HttpPorts ports, HttpOptions options);
    ~HttpService();

    /// Replaces the handler of an operation, for a part of the service that is outside this module.
    void bind(OperationId id, std::function<void(const ApiRequest &, const Responder &)> handler);
    /// Binds and begins to answer. The error says what is wrong with the address and what to do.
    Status listen();
    /// The bound port; 0 before listen().
    quint16 port() const;
    QHostAddress address() const;
    /// Where events are published, from any thread, as long as the service exists.
    EventSink &events();
    /// Takes over what may change while it serves: ReadOnly, RequirePostForWrites, AuthUserHeader,
    /// PowerAuthUsers, PowerAuthGroups, HTTPAllowedAddresses, SSLValidOUs, StatusOUVerify.
    void reconfigure(const HttpOptions &options);
    /// Takes over its certificate and key as just read again, for connections to come. What is wrong with them is logged, and
    /// the ones in use stay.
    void renewCertificate(const TlsReading &certificate);
    /// Accepts nothing new, tells feed readers goodbye; answers under way are still sent while the loop runs.
    void stop();
    /// After stop(): runs the event loop until every request has its answer, for `limit` at most.
    void awaitAnswers(std::chrono::milliseconds limit);

private:
    struct Parts;
    std::unique_ptr<Parts> m_parts;
};

} // namespace baton
