// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "server/api/httpservice.h"

#include "server/api/edge/httpedge.h"
#include "server/api/feed/feedsource.h"
#include "server/api/feed/planboard.h"
#include "server/api/feed/recoveryboard.h"
#include "server/api/handlers/handlers.h"
#include "server/api/leaderproxy.h"
#include "server/api/listenertls.h"
#include "server/core/listenaddress.h"
#include "server/core/log.h"

#include <QEventLoop>
#include <QTimer>
#include <QWebSocket>
#include <vector>

namespace baton {

/// Members are constructed in this order, so each stands below those that it uses.
struct HttpService::Parts {
    Parts(HttpPorts given, HttpOptions chosen)
        : ports(given)
        , options(std::move(chosen))
        , guard(options.access, ports.clock)
        , api(Router(operations(), options.urlPrefix, options.statusEndpoint),
              ApiRules{options.readOnly, options.requirePostForWrites, options.ownNames}, guard)
        , edge(
              options.limits,
              [this](const HttpRequest &request, const Responder &responder) { handle(request, responder); },
              [this](const HttpRequest &request, const UpgradeVerdict &verdict) { judgeUpgrade(request, verdict); },
              [this](std::unique_ptr<QWebSocket> socket) { welcome(std::move(socket)); })
    {
        bindAll({clusters, instances, analysing, discovering, recovering, changing, recoveries, ports.fleet, ports.node,
                 fragments, fleetText, [this]() -> const WireContext & { return present(); }, ports.marking, work,
                 slowWork, ports, options, Router::normalisedPrefix(options.urlPrefix)});
        api.bind(OperationId::FeedCluster, atOnce([this](const ApiRequest &request) {
                     return jsonReply(messages.detailsOf(request.value("clusterName")));
                 }));
        api.bind(OperationId::PlanRuns,
                 atOnce([this](const ApiRequest &request) { return jsonReply(plans.runsOf(request.value("hash"))); }));
        api.completeNamesFrom([this] { return ports.fleet.fleet(); });
        feed.onEvent([this](const Event &event) { return follow(event); });
        if (ports.raft)
            api.routeBy(proxy.emplace(*ports.raft, ports.node, ports.clock));
    }

    void bindAll(const HandlerParts &parts)
    {
        for (const auto bind :
             {bindMarkHandlers, bindGroupMarkHandlers, bindAcknowledgementHandlers, bindChangeHandlers,
              bindClusterHandlers, bindInstanceHandlers, bindRecoveryHandlers, bindInsightHandlers, bindNodeHandlers,
              bindRaftHandlers, bindReplicationHandlers, bindRecordHandlers, bindServiceHandlers, bindMetricsHandlers,
              bindWebHandlers, bindJobHandlers, bindDrainHandlers, bindPauseHandlers})
            bind(api, parts);
    }

    void handle(const HttpRequest &request, const Responder &responder)
    {
        if (auto stranger = certificates.refusal(request, api.router().isStatus(request.head.path)))
            return responder.answer(std::move(*stranger));
        api.handle(request, responder);
    }
    void judgeUpgrade(const HttpRequest &request, const UpgradeVerdict &verdict)
    {
        if (auto stranger = certificates.refusal(request, false))
            return verdict(std::move(stranger));
        api.judgeUpgrade(request, verdict);
    }

    bool follow(const Event &event)
    {
        board.take(event);
        plans.take(event);
        if (std::holds_alternative<event::InstanceRemoved>(event))
            fragments.prune(*ports.fleet.fleet());
        if (std::holds_alternative<event::ChangeEnded>(event))
            readRecord(); // a takeover on request is in the record alone
        if (!std::holds_alternative<event::RecoveriesAcknowledged>(event))
            return true;
        readRecord();
        return false;
    }
    enum class Whose { All, OtherProcesses };
    /// Publishes what changed in the record without an event: above all acknowledgements, and recoveries by hand or by another
    /// process.
    void readRecord(Whose whose = Whose::All)
    {
        recoveries.list({}, [this, whose](const Result<QList<Recovery>> &recorded) {
            if (!recorded)
                return;
            const QString token = ports.node.node().token;
            for (const Recovery &each : board.changed(recorded.value(), token)) {
                if (whose == Whose::All || each.nodeToken != token)
                    feed.publish(event::RecoveryChanged{each});
            }
        });
    }

    /// Readers that connect before the record of recoveries was read wait for it, but not for long.
    void welcome(std::unique_ptr<QWebSocket> socket)
    {
        if (seeded)
            feed.attach(std::move(socket));
        else
            early.push_back(std::move(socket));
    }
    void begin()
    {
        seeded = true;
        for (auto &socket : std::exchange(early, {}))
            feed.attach(std::move(socket));
    }

    Status bind();
    Status startFeed();

    const WireContext &present()
    {
        const NodeFacts node = ports.node.node();
        context.policy = ports.policy;
        context.timeForm = options.timeForm;
        context.now = ports.clock.now();
        context.wall = ports.clock.wall();
        context.nodeHost = node.hostname;
        context.nodeToken = node.token;
        return context;
    }

    const HttpPorts ports;
    const HttpOptions options;
    WireContext context;
    Clusters clusters{ports.fleet, ports.policy};
    Instances instances{ports.fleet, ports.policy, ports.clock};
    Analysing analysing{ports.fleet, clusters};
    Discovering discovering{ports.discovery};
    Recovering recovering{ports.recovering};
    ChangeRequests changing{ports.changes};
    StoreWork work;
    StoreWork slowWork;
    Recoveries recoveries{ports.history, work};
    Fragments fragments{[this]() -> const WireContext & { return present(); }};
    FleetText fleetText{ports.fleet, [this]() -> const WireContext & { return present(); }};
    RecoveryBoard board;
    PlanBoard plans;
    FeedMessages messages{ports.fleet, ports.node, clusters,
                          board,       fragments,  [this]() -> const WireContext & { return present(); }};
    // The epoch is the start in microseconds of wall time: no earlier process can have the same one.
    FeedHub feed{ports.clock.wall().time_since_epoch().count(), messages, options.feed};
    std::vector<std::unique_ptr<QWebSocket>> early;
    bool seeded = false;
    QTimer patience;
    QTimer following;
    bool ledAtLastLook = true;
    AccessGuard guard;
    CertificateGuard certificates{options.units, ports.clock};
    Api api;
    std::optional<LeaderProxy> proxy;
    HttpEdge edge;
    ListenerTls tls{options.tls, edge, ports.clock};
};

HttpService::HttpService(HttpPorts ports, HttpOptions options)
    : m_parts(std::make_unique<Parts>(ports, std::move(options)))
{
}

HttpService::~HttpService() = default;

void HttpService::bind(OperationId id, ApiHandler handler)
{
    m_parts->api.bind(id, std::move(handler));
}

Status HttpService::listen()
{
    BATON_CHECK(checkAccess(m_parts->options.access));
    BATON_CHECK(m_parts->tls.begin());
    BATON_CHECK(m_parts->bind());
    const bool isRestricted = !m_parts->options.listenSocket.isEmpty() || m_parts->certificates.demands();
    for (const QString &warning : proxyWarnings(m_parts->options.access, isRestricted))
        logWarning(warning);
    return m_parts->startFeed();
}

Status HttpService::Parts::bind()
{
    if (!options.listenSocket.isEmpty())
        return edge.listenOnFile(options.listenSocket);
    BATON_TRY(place, ListenAddress::parse(options.listenAddress));
    BATON_TRY(address, place.address());
    BATON_CHECK(edge.listen(address, place.port));
    if (!address.isLoopback() && !guard.authenticates() && !certificates.demands()
        && options.access.allowedAddresses.isEmpty()) {
        logWarning(QStringLiteral("THE HTTP API IS OPEN TO EVERYBODY who reaches %1: it listens beyond this machine "
                                  "without authentication. Set ListenAddress to 127.0.0.1:%2, or an "
                                  "AuthenticationMethod.")
                       .arg(options.listenAddress)
                       .arg(edge.port()));
    }
    return Done{};
}

Status HttpService::Parts::startFeed()
{
    recoveries.list({}, [this](const Result<QList<Recovery>> &recorded) {
        if (recorded)
            board.seed(recorded.value());
        else
            logWarning(QStringLiteral("The record of recoveries cannot be read: %1").arg(recorded.error().message));
        begin();
    });
    patience.setSingleShot(true);
    QObject::connect(&patience, &QTimer::timeout, [this] { begin(); });
    patience.start(std::chrono::seconds(2));
    // The recoveries of another node or of `baton -c` cause no events here.
    QObject::connect(&following, &QTimer::timeout, [this] {
        const bool leads = ports.node.node().isLeader;
        readRecord(std::exchange(ledAtLastLook, leads) && leads ? Whose::OtherProcesses : Whose::All);
    });
    following.start(std::chrono::seconds(2));
    return Done{};
}

void HttpService::reconfigure(const HttpOptions &options)
{
    m_parts->api.setRules({options.readOnly, options.requirePostForWrites, options.ownNames});
    m_parts->guard.reconfigure(options.access);
    m_parts->certificates.reconfigure(options.units);
}

void HttpService::renewCertificate(const TlsReading &certificate)
{
    m_parts->tls.renew(certificate);
}

quint16 HttpService::port() const
{
    return m_parts->edge.port();
}

QHostAddress HttpService::address() const
{
    return m_parts->edge.address();
}

EventSink &HttpService::events()
{
    return m_parts->feed;
}

void HttpService::stop()
{
    m_parts->following.stop();
    m_parts->edge.stop();
    m_parts->feed.closeAll();
}

void HttpService::awaitAnswers(std::chrono::milliseconds limit)
{
    if (m_parts->edge.connections() == 0)
        return;
    constexpr std::chrono::milliseconds kLook{10};
    QEventLoop loop;
    QTimer look;
    QObject::connect(&look, &QTimer::timeout, &loop, [this, &loop] {
        if (m_parts->edge.connections() == 0)
            loop.quit();
    });
    look.start(kLook);
    QTimer::singleShot(limit, &loop, &QEventLoop::quit);
    loop.exec();
}

} // namespace baton
