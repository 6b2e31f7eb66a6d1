// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "server/cli/verbs/service.h"

#include "model/planning/changes/changetext.h"
#include "model/text/quotedtext.h"
#include "server/client/clientcommands.h"
#include "server/client/clienttls.h"
#include "server/config/reading/draft.h"

#include <QElapsedTimer>
#include <QSysInfo>
#include <QTimer>
#include <QUuid>

namespace baton::verbs {

using namespace Qt::StringLiterals;

namespace {

/// This node, and then the other raft nodes at the same port.
QStringList configuredEndpoints(const Settings &settings)
{
    QString host = settings.listenAddress.section(u':', 0, -2);
    if (host.isEmpty() || host == u"*" || host == u"0.0.0.0" || host == u"[::]")
        host = settings.useSsl ? QSysInfo::machineHostName() : u"127.0.0.1"_s;
    const auto at = [&settings](const QString &name) {
        return u"%1://%2:%3%4"_s.arg(settings.useSsl ? u"https"_s : u"http"_s, name,
                                     settings.listenAddress.section(u':', -1), settings.urlPrefix);
    };
    const bool isAdvertised =
        !settings.httpAdvertise.isEmpty() && (settings.useSsl || !settings.listenSocket.isEmpty());
    QStringList endpoints{isAdvertised ? settings.httpAdvertise + settings.urlPrefix : at(host)};
    for (const QString &node : settings.raftEnabled ? settings.raftNodes : QStringList()) {
        const QString name = InstanceKey::parse(node, 1).valueOr({}).host;
        endpoints << at(name.contains(u':') ? u"[%1]"_s.arg(name) : name);
    }
    endpoints.removeDuplicates();
    return endpoints;
}

void addLogin(QProcessEnvironment &environment, const Settings &settings)
{
    if (!settings.authenticationMethod.isEmpty() && !environment.contains(u"ORCHESTRATOR_AUTH_USER"_s)) {
        environment.insert(u"ORCHESTRATOR_AUTH_USER"_s, settings.httpAuthUser);
        environment.insert(u"ORCHESTRATOR_AUTH_PASSWORD"_s, settings.httpAuthPassword);
    }
    if (!settings.sslCaFile.isEmpty() && !environment.contains(u"ORCHESTRATOR_SSL_CA_FILE"_s))
        environment.insert(u"ORCHESTRATOR_SSL_CA_FILE"_s, settings.sslCaFile);
}

/// The leader, or else any node that runs: one without a quorum can say so.
Result<QString> respondingEndpoint(const ClientArguments &login, const QSslConfiguration &tls)
{
    const auto silent = [](const QString &) {};
    // A change may take hours, so a service that hangs has to be noticed first.
    ServiceCaller probe(login, tls, {{100ms}, 1s, 5s}, silent);
    const Result<QString> leader = probe.chooseEndpoint();
    if (leader) {
        BATON_CHECK(probe.ask(*leader, u"lb-check"_s, "GET", false));
        return *leader;
    }
    for (const QString &endpoint : leader.error().code == ErrorCode::Unreachable ? login.endpoints : QStringList()) {
        if (ServiceCaller(login, tls, {{}, 1s, 1s}, silent).ask(endpoint, u"lb-check"_s, "GET", false))
            return endpoint;
    }
    return leader.error();
}

Result<QString> requestOf(const QString &command, const QStringList &flags, const QString &query)
{
    BATON_TRY(arguments, parseClientArguments(flags, {}));
    BATON_TRY(path, clientPath(QString::fromLatin1(findClientCommand(command)->remote.request), arguments));
    return query.isEmpty() ? path : withQuery(path, query);
}

/// Empty for a verb that only the service can carry out.
QString withoutService(const Call &call)
{
    const QString command = QString::fromLatin1(call.spec.word.command);
    if (call.spec.effect == CommandSpec::Effect::StartsJob || command.isEmpty() || command == u"readiness")
        return {};
    const Arguments &arguments = call.arguments;
    QStringList words{u"baton"_s, u"-c"_s, call.operand().isEmpty() ? u"readiness"_s : command};
    const bool isOfServer = QByteArrayView(call.spec.word.operands) == "SERVER" || command == u"recover";
    for (const auto &[flag, value] :
         {std::pair(isOfServer ? u"-i"_s : u"-alias"_s, command == u"recover" ? u"MASTER"_s : call.operand()),
          {u"-d"_s, arguments.destination},
          {u"-duration"_s, arguments.duration},
          {u"-config"_s, arguments.config},
          {u"-reason"_s,
           arguments.reason.isEmpty() && verbFlags(call.spec).contains(u"reason") ? u"pause"_s : arguments.reason}}) {
        if (!value.isEmpty())
            words << flag << shellWord(value);
    }
    const bool hasPlan = QByteArrayView(findCommand(command)->local.flags).contains("-dry-run");
    return u"\nWithout the service and without raft, use: %1%2"_s.arg(
        words.join(u' '),
        hasPlan ? u" -dry-run\nThat prints the plan, and the command that carries it out. It holds no traffic."_s
                : QString());
}

} // namespace

/// The configuration's login goes only to the address that the configuration names.
Result<QProcessEnvironment> environmentFor(const QString &config, const QString &api)
{
    QProcessEnvironment environment = clientEnvironment();
    const bool isNamed = !config.isEmpty();
    if (!api.isEmpty() || (!isNamed && !environment.value(u"ORCHESTRATOR_API"_s).isEmpty()))
        return environment;
    // Secrets that only the service's environment has are no obstacle.
    Draft draft = readSettings(isNamed ? QStringList{config} : QStringList(), environment);
    if (isNamed && draft.isIncomplete)
        BATON_CHECK(draft.verdict());
    const Settings &settings = draft.settings;
    if (!settings.listenSocket.isEmpty() && settings.httpAdvertise.isEmpty())
        return Error{ErrorCode::InvalidArgument,
                     u"The service listens on ListenSocket. Give the URL of its proxy with --api."_s};
    environment.insert(u"ORCHESTRATOR_API"_s, configuredEndpoints(settings).join(u' '));
    addLogin(environment, settings);
    return environment;
}

QProcessEnvironment withLocalService(QProcessEnvironment environment, const QStringList &words,
                                     const QStringList &configFiles)
{
    // Scripts rely on the default address, so it gives way only where it cannot work.
    const QString unnamed = u"http://unnamed.invalid/api"_s;
    QProcessEnvironment trial = environment;
    trial.insert(u"ORCHESTRATOR_API"_s, unnamed);
    if (!environment.value(u"ORCHESTRATOR_API"_s).isEmpty()
        || parseClientArguments(words, trial).valueOr({}).endpoints != QStringList{unnamed})
        return environment;
    const Settings settings = readSettings(configFiles, environment).settings;
    if (!settings.listenSocket.isEmpty() || !settings.listenAddress.endsWith(u":3000"))
        return environment;
    if (settings.useSsl)
        environment.insert(u"ORCHESTRATOR_API"_s, configuredEndpoints(settings).join(u' '));
    if (settings.useSsl || settings.authenticationMethod.compare(u"basic", Qt::CaseInsensitive) == 0
        || settings.authenticationMethod.compare(u"multi", Qt::CaseInsensitive) == 0)
        addLogin(environment, settings);
    return environment;
}

QString encoded(const QString &name)
{
    return QString::fromLatin1(QUrl::toPercentEncoding(name, ":"));
}

QString nameOf(const QJsonValue &key)
{
    const InstanceKey server{key[u"Hostname"].toString(key[u"host"].toString()),
                             key[u"Port"].toInt(key[u"port"].toInt())};
    return server.isValid() ? server.toString() : QString();
}

bool deletesUnsaved(const QJsonObject &plan)
{
    const QStringList warnings = plan[u"warnings"].toVariant().toStringList();
    return plan[u"deletesUnsaved"].toBool(!warnings.filter(u"CANNOT be saved").isEmpty()); // the text is for 0.10.0
}

Service::Service(Call &call, const ClientArguments &login, const QSslConfiguration &tls) : m_call(&call)
{
    ClientPatience patience;
    patience.pauses = {100ms, 500ms, 1500ms};
    patience.answer = call.spec.effect == CommandSpec::Effect::Reads ? Duration(10s) : Duration(24h);
    m_caller = std::make_shared<ServiceCaller>(login, tls, patience, [&call](const QString &text) { call.warn(text); });
}

Result<Service> Service::find(Call &call)
{
    const Arguments &arguments = call.arguments;
    BATON_TRY(environment, environmentFor(arguments.config, arguments.api));
    QStringList flags{u"-api"_s, arguments.api};
    if (!arguments.auth.isEmpty())
        flags << u"-b"_s << arguments.auth;
    if (!arguments.authHeader.isEmpty())
        flags << u"-e"_s << arguments.authHeader;
    BATON_TRY(login, parseClientArguments(flags, environment));
    BATON_TRY(tls, readClientTls(login));
    Service service(call, login, tls);
    const Result<QString> endpoint = respondingEndpoint(login, tls);
    if (!endpoint)
        return service.down(endpoint.error(), false);
    service.m_endpoint = *endpoint;
    return service;
}

Error Service::down(const Error &cause, bool isChange)
{
    if (cause.code != ErrorCode::Unreachable)
        return cause;
    const QString text =
        u"The Baton service does not respond: "_s + QString(cause.message).remove(u"Cannot access orchestrator at "_s);
    return m_call->failure(
        kExitServiceDown,
        text
            + (isChange ? u"\nThe change may have been made. Start the service, and look at baton status."_s
                        : u"\nStart it with sudo systemctl start baton, or give its address with --api."_s
                       + withoutService(*m_call)));
}

Result<QJsonValue> Service::ask(const QString &path, const QByteArray &method, bool isChange)
{
    const Result<QJsonValue> response = m_caller->ask(m_endpoint, path, method, isChange);
    m_call->failureCode = kExitFatal;
    if (!response)
        return down(response.error(), isChange);
    if ((*response)[u"Code"] == u"ERROR"_s)
        return Error{ErrorCode::Conflict, (*response)[u"Message"].toString()}.because(
            (*response)[u"Reason"][u"code"].toString());
    return *response;
}

Result<QJsonValue> Service::get(const QString &path)
{
    return ask(path, "GET", false);
}

Result<QJsonValue> Service::getFromLeader(const QString &path)
{
    m_endpoint = m_caller->chooseEndpoint().valueOr(m_endpoint);
    return get(path);
}

Result<QJsonValue> Service::send(const QString &command, const QStringList &flags, const QString &query)
{
    BATON_TRY(path, requestOf(command, flags, query));
    return ask(path, "POST", true);
}

Result<QJsonObject> Service::plan(const QString &command, const QStringList &flags, const QString &query)
{
    BATON_TRY(path, requestOf(command, flags, query));
    BATON_TRY(response, ask(withQuery(path, u"plan=1"_s), "POST", false));
    const QJsonObject plan = response[u"Details"].toObject();
    if (plan[u"hash"].toString().isEmpty())
        return Error{ErrorCode::Internal, u"The service has returned something other than a plan."_s};
    return plan;
}

bool Service::isDown(const QString &server)
{
    const QString path = u"instance/%1/%2"_s.arg(encoded(server.section(u':', 0, -2)), server.section(u':', -1));
    return !get(path).valueOr({})[u"IsLastCheckValid"].toBool(true);
}

void Service::sayProgress(const QString &hash, qint64 seconds)
{
    QStringList running;
    for (const QJsonValue step : get(u"v2/plan/"_s + encoded(hash)).valueOr({})[0][u"steps"].toArray()) {
        if (step[u"state"] != u"started"_s)
            continue;
        const QString kind = step[u"kind"].toString();
        const QString server = nameOf(step[u"target"]);
        running << u"%1 %2 %3"_s.arg(stepTitle(kind), server, step[u"hooks"].toString()).simplified();
        if (kind == u"clone" && isDown(server))
            running.last() += u". It is down; if nothing restarts it after the copy, start it."_s;
    }
    m_call->say(u"After %1 s: %2"_s.arg(seconds).arg(running.isEmpty() ? u"still running"_s : running.join(u", ")));
}

Result<QJsonValue> Service::carryOut(const QString &command, const QStringList &flags, const QJsonObject &plan,
                                     const QString &query)
{
    const QString hash = plan[u"hash"].toString();
    QElapsedTimer elapsed;
    elapsed.start();
    QTimer progress;
    progress.callOnTimeout([&] {
        sayProgress(hash, std::chrono::milliseconds(elapsed.elapsed()) / 1s);
        progress.setInterval(std::min<std::chrono::milliseconds>(2 * progress.intervalAsDuration(), 1min));
    });
    progress.start(3s);
    return send(command, flags,
                u"confirm=%1&id=%2&%3"_s.arg(encoded(hash), QUuid::createUuid().toString(QUuid::WithoutBraces), query));
}

Result<QJsonValue> Service::followJob(const QJsonValue &job)
{
    m_call->say(job[u"line"].toString());
    return m_caller->followJob(m_endpoint, job, [this](const QString &line) { m_call->say(line); });
}

Result<QString> Service::serverNamed(const QString &name)
{
    BATON_TRY(typed, InstanceKey::parse(name, 1));
    if (typed.port != 1)
        return name;
    BATON_TRY(found, get(u"search?s="_s + encoded(typed.host)));
    QStringList names;
    for (const QJsonValue server : found.toArray()) {
        const QString host = server[u"Key"][u"Hostname"].toString();
        if (host == typed.host || (host.startsWith(typed.host + u'.') && !isIpAddress(host)))
            names << nameOf(server[u"Key"]);
    }
    if (names.size() == 1)
        return names.first();
    return Error{ErrorCode::NotFound,
                 names.isEmpty() ? u"No server is called %1; baton status CLUSTER lists them."_s.arg(name)
                                 : u"%1 may be %2. Give the whole name."_s.arg(name, names.join(u" or "))};
}

QString Service::forThisService(const QString &command) const
{
    const Arguments &arguments = m_call->arguments;
    if (command.startsWith(u"baton") && arguments.api.isEmpty())
        return arguments.config.isEmpty() ? command : command + u" --config "_s + shellWord(arguments.config);
    const QStringList usual = parseClientArguments({}, withLocalService(clientEnvironment(), {})).valueOr({}).endpoints;
    if (usual.contains(m_endpoint) || usual.contains(QString(m_endpoint).replace(u"127.0.0.1"_s, u"localhost"_s)))
        return command;
    return command + u" --api "_s + shellWord(QUrl(m_endpoint).toString(QUrl::RemoveUserInfo));
}

} // namespace baton::verbs
