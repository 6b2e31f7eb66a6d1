// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "server/client/client.h"
#include "server/client/clientarguments.h"
#include "server/client/httpcaller.h"

#include <QJsonValue>
#include <functional>

namespace baton {

/// Sends requests to the leader among some endpoints, for orchestrator-client and for the verbs. Blocks.
class ServiceCaller
{
public:
    using Say = std::function<void(const QString &)>;
    /// `warn` gets the service's warnings about requests that it has carried out.
    ServiceCaller(const ClientArguments &arguments, const QSslConfiguration &tls, ClientPatience patience, Say warn);

    /// A single endpoint is used as it is; of several, the leader, or else one that reaches the leader.
    Result<QString> chooseEndpoint();
    /// Asks until there is a response in JSON or the attempts are used up. A change whose response was lost may have been made. It is
    /// sent again as POST: Baton recognises it, and orchestrator, which would make it twice, does not accept POST.
    Result<QJsonValue> ask(QString endpoint, const QString &question, QByteArray verb, bool isChange);
    /// Reports the progress until the job no longer runs, and fails unless it is done or scheduled then. Errors are retried for a while,
    /// since the leader may change.
    Result<QJsonValue> followJob(const QString &endpoint, QJsonValue job, const Say &progress);

private:
    QStringList m_endpoints;
    ClientPatience m_patience;
    Say m_warn;
    HttpCaller m_http;
};

QString withQuery(const QString &path, const QString &parameter);

} // namespace baton
