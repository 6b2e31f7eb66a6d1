// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "server/agents/agentclient.h"

#include <QJsonArray>

namespace baton {

using namespace Qt::StringLiterals;

static QString percentEncoded(const QString &text)
{
    return QString::fromLatin1(QUrl::toPercentEncoding(text));
}

static QUrl agentUrl(const QString &scheme, const RegisteredAgent &agent, const AgentCall &call)
{
    QString path = u"/api"_s;
    for (const QString &segment : call.path)
        path += u'/' + percentEncoded(segment);
    QString query = u"token="_s + percentEncoded(agent.token);
    if (!call.parameter.isEmpty())
        query.prepend(call.parameter + u'=' + percentEncoded(call.value) + u'&');
    QUrl url;
    url.setScheme(scheme);
    url.setHost(agent.host);
    url.setPort(agent.port);
    url.setPath(path, QUrl::StrictMode);
    url.setQuery(query, QUrl::StrictMode);
    return url;
}

static Error agentError(const QString &host, const QString &request, const Error &error)
{
    return error.within(u"The agent on %1, %2"_s.arg(host, request));
}

AgentClient::AgentClient(Database &database, const AgentOptions &options, std::function<bool()> isStopping,
                         Duration timeout)
    : m_agents(database)
    , m_scheme(options.clientTls ? u"https"_s : u"http"_s)
    , m_isStopping(std::move(isStopping))
    , m_endpoint(u"Agent"_s, options.clientTls.value_or(TlsFiles{}), timeout)
{
    constexpr qint64 kLargestResponse = 16 << 20;
    m_endpoint.abortWhen(m_isStopping);
    m_endpoint.limitResponses(kLargestResponse);
    if (!options.verifiesAgents)
        m_endpoint.skipVerification();
}

Result<QByteArray> AgentClient::send(const QString &host, const AgentCall &call)
{
    constexpr qsizetype kMostQuoted = 200;
    if (m_isStopping && m_isStopping())
        return Error{ErrorCode::Unreachable, u"Baton is stopping."_s};
    BATON_TRY(agent, m_agents.find(host));
    const Result<JsonEndpoint::Reply> reply = m_endpoint.ask("GET", agentUrl(m_scheme, agent, call), {});
    if (reply.ok() && reply->status == 200)
        return reply->body;
    Error error = reply.ok() ? Error{ErrorCode::Refused, QString::fromUtf8(reply->body)} : reply.error();
    error.message =
        QString(error.message).replace(percentEncoded(agent.token), u"***"_s).replace(agent.token, u"***"_s);
    error.message = error.message.simplified().left(kMostQuoted);
    return agentError(host, call.path.first(), reply.ok() ? error.within(u"status %1"_s.arg(reply->status)) : error);
}

Result<QByteArray> AgentClient::command(const QString &host, const AgentCall &call)
{
    Result<QByteArray> body = send(host, call);
    if (body.ok() || (body.error().code != ErrorCode::Timeout && body.error().code != ErrorCode::Unreachable))
        return body;
    return Error{body.error().code,
                 body.error().message + u". If the request has reached the agent, it may still run there."_s};
}

Result<QJsonValue> AgentClient::read(const QString &host, const QStringList &path, QJsonValue::Type type)
{
    BATON_TRY(body, send(host, {path}));
    // QJsonDocument parses only arrays and objects.
    const QJsonArray values = QJsonDocument::fromJson('[' + body + ']').array();
    if (values.size() == 1 && (values.at(0).type() == type || (type == QJsonValue::Array && values.at(0).isNull())))
        return values.at(0);
    return agentError(host, path.first(), {ErrorCode::Refused, u"the response is not the expected JSON"_s});
}

Result<bool> AgentClient::flag(const QString &host, const QStringList &path)
{
    BATON_TRY(value, read(host, path, QJsonValue::Bool));
    return value.toBool();
}

Result<qint64> AgentClient::number(const QString &host, const QString &path)
{
    BATON_TRY(value, read(host, {path}, QJsonValue::Double));
    return value.toInteger();
}

Result<int> AgentClient::mySqlPort(const QString &host)
{
    BATON_TRY(port, number(host, u"mysql-port"_s));
    if (port < 1 || port > 65535)
        return agentError(host, u"mysql-port"_s, {ErrorCode::Refused, u"%1 is not a port"_s.arg(port)});
    return int(port);
}

Result<QString> AgentClient::customCommand(const QString &host, const QString &name)
{
    // An agent may decode the path before it routes it, and these names would then reach another endpoint.
    if (name.contains(u'/') || name == u"." || name == u"..")
        return Error{ErrorCode::InvalidArgument,
                     u"Invalid command name: %1. Use a name from the agent's configuration, not a path."_s.arg(name)};
    BATON_TRY(output, command(host, {{u"custom-commands"_s, name}}));
    return QString::fromUtf8(output);
}

} // namespace baton
