// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "server/agents/agentoptions.h"
#include "server/agents/agenttable.h"
#include "server/publishing/jsonendpoint.h"

#include <QJsonValue>

namespace baton {

/// A request to an agent: `/api/PATH?PARAMETER=VALUE`. All parts are plain text, and are encoded when they are sent.
struct AgentCall {
    QStringList path;
    QString parameter{};
    QString value{};
};

/// Sends requests to registered agents. It reads port and token for each request, because an agent gets a new token when it restarts.
/// Errors name host and request, never the token. Blocking; for the thread that made it.
class AgentClient
{
public:
    static constexpr Duration kTimeout = 60s;

    /// Requests are aborted soon after `isStopping` returns true.
    AgentClient(Database &database, const AgentOptions &options, std::function<bool()> isStopping = {},
                Duration timeout = kTimeout);

    /// The body of the response. Refused for any status but 200.
    Result<QByteArray> send(const QString &host, const AgentCall &call);
    /// Like send(), for a request that changes something. Without a response, the error says that the outcome is unknown.
    Result<QByteArray> command(const QString &host, const AgentCall &call);
    /// The response as JSON. Refused unless it has this type; `null` is accepted for an array.
    Result<QJsonValue> read(const QString &host, const QStringList &path, QJsonValue::Type type);
    Result<bool> flag(const QString &host, const QStringList &path);
    Result<qint64> number(const QString &host, const QString &path);
    Result<int> mySqlPort(const QString &host);
    /// Runs a command from the agent's own configuration, and returns its output.
    Result<QString> customCommand(const QString &host, const QString &name);

private:
    AgentTable m_agents;
    const QString m_scheme;
    const std::function<bool()> m_isStopping;
    JsonEndpoint m_endpoint;
};

} // namespace baton
