// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "server/cli/verbs/verb.h"
#include "server/client/servicecaller.h"

#include <QJsonArray>

namespace baton::verbs {

/// The running service, as a verb uses it.
class Service
{
public:
    /// Finds it by --api, --config, ORCHESTRATOR_API or the usual configuration file, in that order. `call` outlives it.
    static Result<Service> find(Call &call);

    /// A request below /api that only reads. A response with the code ERROR is an error, here and below.
    Result<QJsonValue> get(const QString &path);
    /// The same at whichever node leads by now.
    Result<QJsonValue> getFromLeader(const QString &path);
    /// A request below /api that can be repeated without harm.
    Result<QJsonValue> post(const QString &path, bool isChange) { return ask(path, "POST", isChange); }
    /// Sends the request of one of the client's commands, with its flags.
    Result<QJsonValue> send(const QString &command, const QStringList &flags, const QString &query = {});
    /// The plan of such a command.
    Result<QJsonObject> plan(const QString &command, const QStringList &flags, const QString &query = {});
    /// Carries out exactly that plan, and says which step takes long.
    Result<QJsonValue> carryOut(const QString &command, const QStringList &flags, const QJsonObject &plan,
                                const QString &query = {});
    Result<QJsonValue> followJob(const QJsonValue &job);

    /// `host:port` of the known server with that name, which may lack the port and the domain.
    Result<QString> serverNamed(const QString &name);
    /// A command that the service advises, with the flags that lead it to the same service.
    QString forThisService(const QString &command) const;

private:
    Service(Call &call, const ClientArguments &login, const QSslConfiguration &tls);
    Result<QJsonValue> ask(const QString &path, const QByteArray &method, bool isChange);
    Error down(const Error &cause, bool isChange);
    bool isDown(const QString &server);
    void sayProgress(const QString &hash, qint64 seconds);

    Call *m_call;
    std::shared_ptr<ServiceCaller> m_caller;
    QString m_endpoint;
};

/// The environment for `orchestrator-client` with these words. If nothing names a service, and this host's own needs TLS or a login at the
/// default port, it gets the addresses, CA and login of the configuration. Without `configFiles`, that is the usual one.
QProcessEnvironment withLocalService(QProcessEnvironment environment, const QStringList &words,
                                     const QStringList &configFiles = {});

/// The environment in which the client finds the service as a verb does. `config` and `api` are the values of those flags.
Result<QProcessEnvironment> environmentFor(const QString &config, const QString &api);

/// A name as a part of a path.
QString encoded(const QString &name);
/// `host:port` of a key in either form of the API; empty for null.
QString nameOf(const QJsonValue &key);
/// Whether a rebuild's plan deletes transactions that Baton cannot save first.
bool deletesUnsaved(const QJsonObject &plan);

} // namespace baton::verbs
