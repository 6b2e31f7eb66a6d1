// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "server/agents/agentservice.h"

#include "server/agents/agentclient.h"
#include "server/agents/agentendpoints.h"
#include "server/agents/seeding.h"
#include "server/api/api.h"
#include "server/api/auth/sites.h"
#include "server/api/edge/httpedge.h"
#include "server/api/httpservice.h"
#include "server/api/listenertls.h"
#include "server/api/reply.h"
#include "server/core/listenaddress.h"
#include "server/core/log.h"
#include "server/store/schema/schema.h"
#include "server/usecases/storework.h"

#include <QJsonArray>
#include <QSet>
#include <QWebSocket>

namespace baton {

using namespace Qt::StringLiterals;

namespace {

/// Reads the agent's MySQL port and snapshots. The first successful poll after a registration discovers the server.
void pollAgent(AgentContext &context, const RegisteredAgent &agent)
{
    AgentClient client(context.database, context.options(), context.stopCheck());
    const Result<int> port = client.mySqlPort(agent.host);
    const QJsonValue volumes =
        port.ok() ? client.read(agent.host, {u"lvs-snapshots"_s}, QJsonValue::Array).valueOr({}) : QJsonValue();
    if (context.stopCheck()())
        return;
    if (!port.ok())
        logWarning(port.error().message);
    else if (!agent.wasSeen)
        context.discover({agent.host, *port});
    // If this fails, the agent stays due.
    (void)AgentTable(context.database).notePoll(agent, context.clock.wall(), port.valueOr(0), volumes.toArray().size());
}

/// Forgets agents and fails seeds whose time is up. Returns the agents that are due for a poll.
Result<QList<RegisteredAgent>> expireAgents(AgentContext &context)
{
    const AgentOptions options = context.options();
    const Wall now = context.clock.wall();
    if (options.isPassive)
        return QList<RegisteredAgent>();
    BATON_TRY(stale, SeedTable(context.database, context.clock).silentSince(now - options.seedStaleAfter));
    for (const Seed &seed : std::as_const(stale)) {
        if (!context.stopCheck()())
            BATON_CHECK(abortSeed(context, seed, u"No progress within StaleSeedFailMinutes. Start the seed again."_s));
    }
    AgentTable agents(context.database);
    BATON_CHECK(agents.forgetSubmittedBefore(now - options.forgetAfter));
    return agents.uncheckedSince(now - options.pollEvery);
}

} // namespace

/// What exists only with ServeAgentsHttp. Polls, API requests and the agents' port have separate threads, so that agents which hang delay
/// no registration.
class AgentService::Running
{
public:
    Running(AgentContext &context, const AgentOptions &options)
        : m_context(context)
        , m_router(agentPortOperations(), options.urlPrefix, {})
        , m_certificates(options.units, context.clock)
        , m_edge(
              EdgeLimits{.maxConnections = kMostConnections},
              [this](const HttpRequest &request, const Responder &responder) { servePort(request, responder); },
              [](const HttpRequest &, const UpgradeVerdict &verdict) { verdict(notFound()); }, {})
        , m_tls(options.listenerTls, m_edge, context.clock)
    {
        m_timer.callOnTimeout([this] { tick(); });
    }

    Status listen(const QString &text)
    {
        BATON_CHECK(m_tls.begin());
        BATON_TRY(place, ListenAddress::parse(text));
        BATON_TRY(address, place.address());
        if (const Status bound = m_edge.listen(address, place.port); !bound.ok())
            return Error{bound.error().code,
                         QString(bound.error().message).replace(u"ListenAddress"_s, u"AgentsServerPort"_s)};
        if (!address.isLoopback() && !m_certificates.demands())
            logWarning(
                u"Anyone who reaches %1 can register an agent, and Baton then logs in to that host's MySQL port. "
                "Set AgentsUseMutualTLS, or protect AgentsServerPort with a firewall."_s.arg(text));
        m_timer.start(1s);
        return Done{};
    }

    void serveApi(const ApiRequest &request, const Responder &responder)
    {
        const AgentRequest asked(request.http, request.match, request.user());
        const std::optional<QString> agent = agentCalledBy(asked);
        if (agent && (m_calling.count(*agent) >= kCallsPerAgent || m_calling.size() >= kMostCalls))
            return responder.answer(errorReply(
                u"Too many requests to %1 are waiting for a response, so this one was not sent. Try again later."_s.arg(
                    m_calling.size() >= kMostCalls ? u"agents"_s : *agent)));
        if (agent)
            m_calling << *agent;
        (agent ? m_calls : m_requests).post([this, asked, agent, responder] {
            m_results.post([this, reply = serveAgentRequest(m_context, asked), agent, responder] {
                if (agent)
                    m_calling.removeOne(*agent);
                responder.answer(reply.ok() ? *reply : errorReply(reply.error()));
            });
        });
    }

    void stop()
    {
        m_timer.stop();
        m_edge.stop();
        m_requests.stop();
        m_calls.stop();
        m_polls.stop();
    }

private:
    static constexpr int kMostConnections = 200;
    static constexpr int kThreads = 16;
    /// Each call to an agent gets a thread at once or is refused. In a queue, a command would run after its client has given up.
    static constexpr int kMostCalls = 64;
    static constexpr int kCallsPerAgent = 4;

    static HttpReply notFound() { return textReply(404, "404 page not found"); }

    void servePort(const HttpRequest &request, const Responder &responder)
    {
        if (auto refusal = m_certificates.refusal(request, false))
            return responder.answer(std::move(*refusal));
        if (isCrossSite(request.head))
            return responder.answer(errorReply(u"A page of another site may not use the agents' port."_s, 403));
        const auto match = request.head.method == "GET" ? m_router.match(request.head.path) : std::nullopt;
        if (!match)
            return responder.answer(notFound());
        m_portWork.ask<HttpReply>(
            [this, asked = AgentRequest(request, *match, {})] { return serveAgentRequest(m_context, asked); },
            [responder](const Result<HttpReply> &reply) {
                responder.answer(reply.ok() ? *reply : errorReply(reply.error().message, 200)); // as agents expect it
            });
    }

    /// Errors of the backend are reported by the health check, and the next tick tries again.
    void tick()
    {
        if (std::exchange(m_isExpiring, true))
            return;
        m_polls.post([this] {
            m_results.post([this, due = expireAgents(m_context).valueOr({})] {
                m_isExpiring = false;
                for (const RegisteredAgent &agent : due)
                    poll(agent);
            });
        });
    }

    void poll(const RegisteredAgent &agent)
    {
        if (m_polled.contains(agent.host))
            return;
        m_polled.insert(agent.host);
        m_polls.post([this, agent] {
            pollAgent(m_context, agent);
            m_results.post([this, host = agent.host] { m_polled.remove(host); });
        });
    }

    AgentContext &m_context;
    const Router m_router;
    CertificateGuard m_certificates;
    LoopQueue m_results{[](const std::function<void()> &result) { result(); }};
    StoreWork m_portWork;
    WorkerPool m_requests{kThreads, "agent"};
    WorkerPool m_calls{kMostCalls, "agent-call"};
    WorkerPool m_polls{kThreads, "agent-poll"};
    HttpEdge m_edge;
    ListenerTls m_tls;
    QTimer m_timer;
    bool m_isExpiring = false;
    QStringList m_calling;  ///< the agent of each running call
    QSet<QString> m_polled; ///< hosts whose poll is queued or running
};

AgentService::AgentService(AgentParts parts, const AgentOptions &options) : m_context(std::move(parts), options) {}

AgentService::~AgentService()
{
    stop();
}

Status AgentService::start(HttpService &http)
{
    const AgentOptions options = m_context.options();
    if (!options.isServed)
        return Done{};
    m_running = std::make_unique<Running>(m_context, options);
    http.bind(OperationId::Agents, [this](const ApiRequest &request, const Responder &responder) {
        m_running->serveApi(request, responder);
    });
    return m_running->listen(options.listenAddress);
}

void AgentService::stop()
{
    m_context.beginStopping();
    if (m_running)
        m_running->stop();
    m_context.awaitSeeds();
}

Result<QString> runAgentCommand(const Settings &settings, const QString &host, const QString &name)
{
    BATON_TRY(database, openBackend(settings));
    return AgentClient(*database, agentOptions(settings)).customCommand(host, name);
}

} // namespace baton
