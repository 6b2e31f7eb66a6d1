// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "server/agents/agentendpoints.h"

#include "server/agents/agentclient.h"
#include "server/agents/agentjson.h"
#include "server/agents/seeding.h"
#include "server/agents/seedrules.h"
#include "server/api/handlers/handlers.h"
#include "server/core/log.h"
#include "server/store/tables/audittable.h"

#include <QRegularExpression>

namespace baton {

using namespace Qt::StringLiterals;

namespace {

using AgentReply = Result<HttpReply>;

QString queryValue(const AgentRequest &request, const QString &name)
{
    QByteArray encoded = request.query;
    encoded.replace('+', "%20");
    return QUrlQuery(QString::fromUtf8(encoded)).queryItemValue(name, QUrl::FullyDecoded);
}

TimeForm timeFormOf(const AgentContext &context)
{
    return context.database.engine() == Engine::Sqlite ? TimeForm::Sqlite : TimeForm::MySql;
}

SeedTable seedsOf(const AgentContext &context)
{
    return {context.database, context.clock};
}

template<typename Item, typename Write>
AgentReply listReply(const AgentContext &context, const Result<QList<Item>> &items, Write write)
{
    if (!items.ok())
        return items.error();
    return jsonReply(
        jsonList(*items, [&](JsonWriter &out, const Item &item) { write(out, item, timeFormOf(context)); }));
}

/// The name becomes part of URLs, and agents pass it to their commands.
Result<QString> validHost(const AgentRequest &request)
{
    static const QRegularExpression form(uR"(\A[\w:][\w.:-]{0,127}\z)"_s);
    const QString host = request.path.value("host");
    if (!form.match(host).hasMatch())
        return Error{ErrorCode::InvalidArgument, u"Invalid host name: %1."_s.arg(host)};
    return host;
}

AgentReply submitAgent(AgentContext &context, const AgentRequest &request)
{
    static const QRegularExpression tokenForm(uR"(\A[!-~]{1,128}\z)"_s);
    BATON_TRY(host, validHost(request));
    const int port = request.path.value("port").toUShort();
    const QString token = request.path.value("token");
    if (port == 0)
        return Error{ErrorCode::InvalidArgument, u"Invalid port. It must be a number from 1 to 65535."_s};
    if (!tokenForm.match(token).hasMatch())
        return Error{ErrorCode::InvalidArgument, u"Invalid token. It must have 1 to 128 visible ASCII characters."_s};
    BATON_CHECK(AgentTable(context.database).submit({host, port, token, context.clock.wall()}));
    return jsonReply(textJson(host));
}

AgentReply setHostAttribute(AgentContext &context, const AgentRequest &request)
{
    BATON_TRY(host, validHost(request));
    BATON_CHECK(
        context.marking.putAttribute(u"agent"_s, host, request.path.value("name"), request.path.value("value")));
    return jsonReply("true");
}

AgentReply hostAttributes(AgentContext &context, const AgentRequest &request)
{
    const QRegularExpression wanted(queryValue(request, u"valueMatch"_s));
    if (!wanted.isValid())
        return Error{ErrorCode::InvalidArgument, u"valueMatch is not a regular expression: "_s + wanted.errorString()};
    BATON_TRY(attributes, context.marking.book().attributesNamed(request.path.value("name")));
    attributes.removeIf([&wanted](const HostAttribute &one) { return !wanted.match(one.value).hasMatch(); });
    return listReply<HostAttribute>(context, attributes, writeHostAttribute);
}

AgentReply agentNames(AgentContext &context, const AgentRequest &request)
{
    BATON_TRY(agents, AgentTable(context.database).all());
    QStringList names;
    for (const RegisteredAgent &agent : std::as_const(agents))
        names << (request.endpoint == u"agents-hosts" ? agent.host
                                                      : agent.host + u':' + QString::number(agent.mySqlPort));
    if (queryValue(request, u"format"_s) == u"txt")
        return textReply(200, names.join(u'\n').toUtf8());
    return jsonReply(jsonList(names, [](JsonWriter &out, const QString &name) { out.text(name); }));
}

AgentReply agentPing(AgentContext &, const AgentRequest &)
{
    return jsonReply(R"("OK")");
}

AgentReply allAgents(AgentContext &context, const AgentRequest &)
{
    return listReply(
        context, AgentTable(context.database).all(),
        [](JsonWriter &out, const RegisteredAgent &agent, TimeForm form) { writeAgent(out, agent, {}, form); });
}

/// Some of the requests fail on a healthy host, for example without LVM. Their fields stay empty, and a Warning header names them.
AgentReply oneAgent(AgentContext &context, const AgentRequest &request)
{
    BATON_TRY(agent, AgentTable(context.database).find(request.path.value("host")));
    AgentClient client(context.database, context.options(), context.stopCheck());
    QJsonObject reported;
    QStringList failed;
    for (const AgentField &field : agentFields()) {
        const Result<QJsonValue> value = client.read(agent.host, {field.request.toString()}, field.type);
        if (value.ok()) {
            reported.insert(QLatin1StringView(field.name), *value);
            continue;
        }
        failed << field.request.toString();
        if (value.error().code != ErrorCode::Refused || failed.size() == std::ssize(agentFields()))
            return value.error();
    }
    JsonWriter out;
    writeAgent(out, agent, reported, timeFormOf(context));
    return warned(jsonReply(out.take()),
                  failed.isEmpty() ? QString() : u"The agent failed at: "_s + failed.join(u", "));
}

AgentReply commandAgent(AgentContext &context, const AgentRequest &request)
{
    const QString host = request.path.value("host");
    const QString action = request.endpoint.section(u'-', 1);
    AgentCall call{{action == u"mount" ? u"mountlv"_s : action}};
    if (action == u"mount" || action == u"removelv") {
        call.parameter = u"lv"_s;
        call.value = queryValue(request, call.parameter);
        if (call.value.isEmpty())
            return Error{ErrorCode::InvalidArgument, u"Name the logical volume: ?lv=PATH"_s};
        BATON_CHECK(checkVolumePath(call.value));
    }
    // The others would take the snapshot away from a seed, or start MySQL on half a copy.
    if (action != u"mysql-stop" && action != u"create-snapshot")
        BATON_CHECK(seedsOf(context).checkIsIdle(host));
    BATON_TRY(agent, AgentTable(context.database).find(host));
    if (action == u"mysql-start")
        BATON_CHECK(checkIsNotSeeded(context, agent));
    BATON_CHECK(AgentClient(context.database, context.options(), context.stopCheck()).command(host, call));
    AgentReply state = oneAgent(context, request);
    if (state.ok())
        return state;
    // The command has run, so the caller must not be told that it failed.
    JsonWriter out;
    writeAgent(out, agent, {}, timeFormOf(context));
    return warned(jsonReply(out.take()), u"Done, but the agent's state could not be read afterwards"_s);
}

AgentReply agentCustomCommand(AgentContext &context, const AgentRequest &request)
{
    AgentClient client(context.database, context.options(), context.stopCheck());
    BATON_TRY(output, client.customCommand(request.path.value("host"), request.path.value("command")));
    return jsonReply(textJson(output));
}

AgentReply seedAgent(AgentContext &context, const AgentRequest &request)
{
    BATON_TRY(id, beginSeed(context, request.path.value("targetHost"), request.path.value("sourceHost")));
    return jsonReply(QByteArray::number(id));
}

AgentReply abortAgentSeed(AgentContext &context, const AgentRequest &request)
{
    const QString id = request.path.value("seedId");
    BATON_TRY(seeds, seedsOf(context).withId(id.toLongLong()));
    if (seeds.isEmpty())
        return Error{ErrorCode::NotFound, u"There is no seed %1. See /api/seeds."_s.arg(id)};
    BATON_CHECK(abortSeed(context, seeds.first(), u"Aborted on request."_s));
    return jsonReply("true");
}

AgentReply seedsOfHost(AgentContext &context, const AgentRequest &request)
{
    const bool complete = request.endpoint == u"agent-recent-seeds";
    return listReply(context, seedsOf(context).ofHost(request.path.value("host"), complete), writeSeed);
}

AgentReply seedDetails(AgentContext &context, const AgentRequest &request)
{
    return listReply(context, seedsOf(context).withId(request.path.value("seedId").toLongLong()), writeSeed);
}

AgentReply seedStates(AgentContext &context, const AgentRequest &request)
{
    return listReply(context, seedsOf(context).states(request.path.value("seedId").toLongLong()), writeSeedState);
}

AgentReply recentSeeds(AgentContext &context, const AgentRequest &)
{
    return listReply(context, seedsOf(context).recent(), writeSeed);
}

struct AgentEndpoint {
    enum Kind {
        Reads,
        Registers, ///< refused by a passive node
        Commands,  ///< the same, and audited
    };
    QStringView name;
    Kind kind;
    AgentReply (*serve)(AgentContext &, const AgentRequest &);
};

constexpr AgentEndpoint kAgentEndpoints[] = {
    // The agents' port
    {u"submit-agent", AgentEndpoint::Registers, submitAgent},
    {u"host-attribute", AgentEndpoint::Registers, setHostAttribute},
    {u"attr", AgentEndpoint::Reads, hostAttributes},
    {u"agents-hosts", AgentEndpoint::Reads, agentNames},
    {u"agents-instances", AgentEndpoint::Reads, agentNames},
    {u"agent-ping", AgentEndpoint::Reads, agentPing},
    // The API: the paths of OperationId::Agents
    {u"agents", AgentEndpoint::Reads, allAgents},
    {u"agent", AgentEndpoint::Reads, oneAgent},
    {u"agent-umount", AgentEndpoint::Commands, commandAgent},
    {u"agent-mount", AgentEndpoint::Commands, commandAgent},
    {u"agent-create-snapshot", AgentEndpoint::Commands, commandAgent},
    {u"agent-removelv", AgentEndpoint::Commands, commandAgent},
    {u"agent-mysql-stop", AgentEndpoint::Commands, commandAgent},
    {u"agent-mysql-start", AgentEndpoint::Commands, commandAgent},
    {u"agent-custom-command", AgentEndpoint::Commands, agentCustomCommand},
    {u"agent-seed", AgentEndpoint::Commands, seedAgent},
    {u"agent-abort-seed", AgentEndpoint::Commands, abortAgentSeed},
    {u"agent-active-seeds", AgentEndpoint::Reads, seedsOfHost},
    {u"agent-recent-seeds", AgentEndpoint::Reads, seedsOfHost},
    {u"agent-seed-details", AgentEndpoint::Reads, seedDetails},
    {u"agent-seed-states", AgentEndpoint::Reads, seedStates},
    {u"seeds", AgentEndpoint::Reads, recentSeeds},
};

/// Failed requests are audited too, since the agent may have carried them out.
void auditAgentRequest(AgentContext &context, const AgentRequest &request, const AgentReply &reply)
{
    QStringList parts;
    for (const auto &[name, value] : request.path.parameters)
        parts << QString::fromUtf8(name.data(), qsizetype(name.size())) + u": "_s + value;
    if (const QString volume = queryValue(request, u"lv"_s); !volume.isEmpty())
        parts << u"lv: "_s + volume;
    if (!request.user.isEmpty())
        parts << u"by: "_s + request.user;
    if (!reply.ok())
        parts << u"failed: "_s + reply.error().message;
    const AuditEntry entry{0, context.clock.wall(), request.endpoint, {}, {}, parts.join(u", ")};
    if (const Status added = AuditTable(context.database).add(entry); !added.ok())
        logWarning(u"%1 was not audited: %2"_s.arg(request.endpoint, added.error().message));
}

} // namespace

AgentRequest::AgentRequest(const HttpRequest &http, const Router::Match &match, QString caller)
    : path(match)
    , query(http.head.query)
    , user(std::move(caller))
{
    QList<QByteArray> segments = http.head.path.split('/');
    segments.removeAll(QByteArray());
    endpoint = QUrl::fromPercentEncoding(segments.value(segments.size() - match.parameters.size() - 1));
}

std::span<const Operation> agentPortOperations()
{
    static const Operation port{OperationId::Agents,
                                "agents-port",
                                Right::Read,
                                Where::Here,
                                {"/api/submit-agent/:host/:port/:token", "/api/host-attribute/:host/:name/:value",
                                 "/api/host-attribute/attr/:name", "/api/agents-hosts", "/api/agents-instances",
                                 "/api/agent-ping"},
                                {},
                                Packing::Bare,
                                {},
                                {}};
    return {&port, 1};
}

std::optional<QString> agentCalledBy(const AgentRequest &request)
{
    const auto *endpoint = std::ranges::find(kAgentEndpoints, QStringView(request.endpoint), &AgentEndpoint::name);
    if (endpoint == std::end(kAgentEndpoints)
        || (endpoint->kind != AgentEndpoint::Commands && endpoint->serve != oneAgent))
        return std::nullopt;
    // A seed can be aborted even while its agents have too many requests.
    if (endpoint->serve == abortAgentSeed)
        return u"the agents of seed "_s + request.path.value("seedId");
    return u"the agent on "_s + request.path.value(endpoint->serve == seedAgent ? "targetHost" : "host").toLower();
}

Result<HttpReply> serveAgentRequest(AgentContext &context, const AgentRequest &request)
{
    const auto *endpoint = std::ranges::find(kAgentEndpoints, QStringView(request.endpoint), &AgentEndpoint::name);
    if (endpoint == std::end(kAgentEndpoints))
        return Error{ErrorCode::Internal, u"%1 has no handler."_s.arg(request.endpoint)};
    if (endpoint->kind != AgentEndpoint::Reads && context.options().isPassive)
        return Error{ErrorCode::Forbidden, u"This node runs with ReadOnly or --noop, and changes nothing."_s};
    AgentReply reply = endpoint->serve(context, request);
    if (endpoint->kind == AgentEndpoint::Commands)
        auditAgentRequest(context, request, reply);
    return reply;
}

} // namespace baton
