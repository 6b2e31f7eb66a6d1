// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "server/client/client.h"

#include "model/planning/changes/changetext.h"
#include "server/client/clientcommands.h"
#include "server/client/clientprinters.h"
#include "server/client/clienttls.h"
#include "server/client/httpcaller.h"

#include <QCoreApplication>
#include <QJsonArray>
#include <QJsonDocument>
#include <QJsonObject>
#include <QUrlQuery>
#include <QUuid>
#include <algorithm>
#include <thread>

namespace baton {

using namespace Qt::StringLiterals;

namespace {

constexpr int kExitDone = 0;
constexpr int kExitFailed = 1;
constexpr int kExitShape = 5;

/// An answer in JSON: any value, not only objects and lists.
std::optional<QJsonValue> parsed(const QByteArray &body)
{
    QJsonParseError error;
    const QJsonDocument document = QJsonDocument::fromJson('[' + body + ']', &error);
    if (error.error != QJsonParseError::NoError || document.array().size() != 1)
        return std::nullopt;
    return document.array().first();
}

/// The Details of an APIResponse, or all of any other response.
QJsonValue payloadOf(const QJsonValue &answer)
{
    return answer.toObject().contains(u"Code") ? answer[u"Details"] : answer;
}

/// Whether the question changes servers: then it gets an id, and the service carries it out once for each id.
bool takesId(const QString &question)
{
    const QString route = u"/api/"_s + question.section(u'?', 0, 0).section(u'/', 0, 0) + u'/';
    const auto leadsThere = [&route](std::string_view path) {
        return QLatin1StringView(path.data(), qsizetype(path.size())).startsWith(route);
    };
    const auto rows = operations();
    return std::any_of(rows.begin(), rows.end(), [&leadsThere](const Operation &row) {
        return std::any_of(row.query.begin(), row.query.end(),
                           [](const QueryParameter &one) { return one.name == "id"; })
            && std::any_of(row.paths.begin(), row.paths.end(), leadsThere);
    });
}

QString withQuery(const QString &path, const QString &parameter)
{
    return path + (path.contains(u'?') ? u'&' : u'?') + parameter;
}

QString noJsonText(const QString &command)
{
    return u"%1 has no JSON output: leave out -output, which is for lists, reports and -dry-run"_s.arg(command);
}

class Client
{
public:
    Client(ClientArguments arguments, const QSslConfiguration &tls, const ClientPatience &patience, QTextStream &out,
           QTextStream &err)
        : m_arguments(std::move(arguments))
        , m_patience(patience)
        , m_out(out)
        , m_err(err)
        , m_http({m_arguments.authUser, m_arguments.authPassword, m_arguments.authHeader, tls})
    {
    }

    int run()
    {
        const CommandSpec *command = findClientCommand(m_arguments.command);
        if (!command)
            return fail(unknownCommand(m_arguments.command).message);
        Result<ClientArguments> meant = meantFor(*command, m_arguments);
        if (!meant)
            return fail(meant.error().message);
        m_arguments = std::move(*meant);
        if (m_arguments.wantsJson() && command->effect != CommandSpec::Effect::Reads && !m_arguments.dryRun)
            return fail(noJsonText(m_arguments.command));
        if (m_arguments.wantsJson() && *command->remote.jsonOf)
            command = findClientCommand(QString::fromLatin1(command->remote.jsonOf));
        const bool raw = command->remote.print == CommandSpec::Print::Response;
        if (raw && m_arguments.path.isEmpty())
            return fail(u"-P is missing: the path below /api"_s);
        const Result<QString> path = raw ? Result<QString>(m_arguments.path)
                                         : clientPath(QString::fromLatin1(command->remote.request), m_arguments);
        if (!path)
            return fail(path.error().message);
        const Result<QString> endpoint = chooseEndpoint();
        if (!endpoint)
            return fail(endpoint.error().message);
        if (command->remote.print == CommandSpec::Print::Endpoint)
            return show(*endpoint, *command);
        const bool isPlanned = m_arguments.dryRun || !m_arguments.confirm.isEmpty();
        const bool startsJob = command->effect == CommandSpec::Effect::StartsJob;
        if (isPlanned && !startsJob && !command->remote.showsPlan)
            return fail(
                u"-dry-run and -confirm are for changes that are planned, which %1 is not"_s.arg(m_arguments.command));
        QString question = relative(*path);
        if (isPlanned)
            question = withTerms(question);
        const bool isChange = takesId(question) && !m_arguments.dryRun;
        if (isChange && !QUrlQuery(QUrl(question)).hasQueryItem(u"id"_s))
            question = withQuery(question, u"id="_s + QUuid::createUuid().toString(QUuid::WithoutBraces));
        // orchestrator knows no plans and would carry it out; it takes changes by GET only.
        const Result<QJsonValue> answer = ask(*endpoint, question, isPlanned ? "POST" : "GET", isChange);
        if (!answer)
            return fail(answer.error().message);
        if (m_arguments.dryRun && (*answer)[u"Code"].toString() == u"OK") {
            const QJsonValue plan = (*answer)[u"Details"];
            return m_arguments.wantsJson() ? showRaw(plan) : startsJob ? showJobPlan(plan) : showPlan(plan.toObject());
        }
        const int code = raw ? showRaw(*answer) : show(*answer, *command);
        if (code != kExitDone || command->remote.print != CommandSpec::Print::JobProgress)
            return code;
        return followJob(*endpoint, payloadOf(*answer));
    }

private:
    /// Adds that a plan is wanted, or the hash of the one to carry out.
    QString withTerms(const QString &path) const
    {
        const QString confirm = u"confirm="_s + QString::fromLatin1(QUrl::toPercentEncoding(m_arguments.confirm));
        return withQuery(path, m_arguments.dryRun ? u"plan=1"_s : confirm);
    }

    int showPlan(const QJsonObject &json)
    {
        const Result<Plan> plan = planFromJson(json);
        if (!plan)
            return fail(plan.error().message);
        const QString again = confirmingCommand(QCoreApplication::arguments().value(0), m_arguments, plan->hash());
        print({describePlan(*plan, again)});
        return kExitDone;
    }

    int showJobPlan(const QJsonValue &job)
    {
        const QString again =
            confirmingCommand(QCoreApplication::arguments().value(0), m_arguments, job[u"hash"].toString());
        print({job[u"text"].toString(), u"To have exactly this done: %1"_s.arg(again)});
        return kExitDone;
    }

    /// Prints the progress until the job no longer runs. Errors are retried for a while, since the leader may change. JSON is
    /// one document, so there is no progress to wait for.
    int followJob(const QString &endpoint, QJsonValue job)
    {
        constexpr int kMostErrors = 30;
        const QString id = QString::number(std::as_const(job)[u"id"].toInteger());
        if (m_arguments.wantsJson() && std::as_const(job)[u"state"] == u"running"_s)
            return kExitDone;
        for (int errors = 0; std::as_const(job)[u"state"] == u"running"_s;) {
            std::this_thread::sleep_for(1s);
            const Result<QJsonValue> answer = ask(chooseEndpoint().valueOr(endpoint), u"v2/job/"_s + id, "GET", false);
            if (!answer || !(*answer)[u"line"].isString()) {
                if (++errors == kMostErrors)
                    return fail(u"the progress cannot be read, but the job goes on; see: job -job %1"_s.arg(id));
                continue;
            }
            errors = 0;
            if (std::exchange(job, *answer).toObject()[u"line"] != (*answer)[u"line"])
                print({(*answer)[u"line"].toString()});
        }
        const QString state = std::as_const(job)[u"state"].toString();
        for (const QJsonValue &undone : std::as_const(job)[u"leftUndone"].toArray())
            m_err << u"orchestrator-client: "_s << undone.toString() << u'\n';
        if (state == u"paused")
            return fail(u"job %1 is paused; go on with resume-job -job %1, or end it with abort-job"_s.arg(id));
        return state == u"done" || state == u"scheduled" ? kExitDone : fail(u"job %1 was %2"_s.arg(id, state));
    }

    int fail(const QString &text)
    {
        m_err << u"orchestrator-client: "_s << text << u'\n';
        return kExitFailed;
    }

    static QString relative(QString path)
    {
        while (path.startsWith(u'/'))
            path.remove(0, 1);
        return path.startsWith(u"api/") ? path.mid(4) : path;
    }

    /// A single endpoint is used as it is; of several, the leader, or else one that reaches the leader.
    Result<QString> chooseEndpoint()
    {
        if (m_arguments.endpoints.size() == 1)
            return m_arguments.endpoints.first();
        QStringList troubles;
        for (const QString &question : {u"/leader-check"_s, u"/routed-leader-check"_s}) {
            for (const QString &endpoint : m_arguments.endpoints) {
                const QUrl url(endpoint + question);
                const HttpAnswer answer = m_http.ask(url, "GET", m_patience.leaderCheck);
                if (answer.status == 200)
                    return endpoint;
                if (answer.status == 401)
                    return unauthorized(url);
                troubles << u"%1: %2"_s.arg(withoutPassword(url),
                                            answer.status ? QString::number(answer.status) : answer.trouble);
            }
        }
        return Error{ErrorCode::Unreachable,
                     u"none of the endpoints is or reaches the leader. %1"_s.arg(troubles.join(u"; "))};
    }

    static Error unauthorized(const QUrl &url)
    {
        return {ErrorCode::Forbidden,
                u"%1 asks for credentials (401): give them with -b USER:PASSWORD, -e HEADER or "
                "ORCHESTRATOR_AUTH_USER and ORCHESTRATOR_AUTH_PASSWORD"_s.arg(withoutPassword(url))};
    }

    /// An answer 4xx without JSON.
    static Error refused(const QUrl &url, int status)
    {
        QString why;
        if (status == 414 || status == 431)
            why = u": what was typed is too long for it; shorten the longest text"_s;
        else if (status == 404 || status == 405)
            why = u"; it may not have this command"_s;
        return {ErrorCode::NotFound,
                u"%1: the service responds %2%3"_s.arg(withoutPassword(url), QString::number(status), why)};
    }

    /// The answer was lost, and the service does not recognise a repeated request, so the change may or may not have been made.
    static Error unknownEnd(const QUrl &url)
    {
        return {
            ErrorCode::Unreachable,
            u"%1: the response was lost, and this service does not report what it has done; look at the topology before you "
            "ask again"_s.arg(withoutPassword(url))};
    }

    /// Asks until there is an answer in JSON or the attempts are used up. A change whose answer was lost may have been made. It is
    /// sent again as POST: Baton recognises it, and orchestrator, which would make it twice, does not accept POST.
    Result<QJsonValue> ask(QString endpoint, const QString &question, QByteArray verb, bool isChange)
    {
        bool isLost = false;
        for (qsizetype attempt = 0;; ++attempt) {
            if (isLost)
                verb = "POST";
            if (attempt > 0) // another endpoint may be the leader by now
                endpoint = chooseEndpoint().valueOr(endpoint);
            const QUrl url(endpoint + u'/' + question, QUrl::StrictMode);
            const auto repeats = isChange ? HttpCaller::Repeats::Never : HttpCaller::Repeats::Harmless;
            HttpAnswer answer = m_http.ask(url, verb, m_patience.answer, repeats);
            // A service that accepts writes only as POST says so, and has done nothing.
            if (answer.status == 405 && verb == "GET") {
                verb = "POST";
                answer = m_http.ask(url, verb, m_patience.answer, repeats);
            }
            if (answer.status == 401)
                return unauthorized(url);
            if (!answer.warning.isEmpty())
                m_err << u"orchestrator-client: "_s << answer.warning << u'\n';
            if (const auto value = parsed(answer.body); answer.status != 0 && value)
                return *value;
            if (answer.status == 403) // a guard or proxy in front of the API says why
                return Error{
                    ErrorCode::Forbidden,
                    u"%1: %2"_s.arg(withoutPassword(url), QString::fromUtf8(answer.body.left(500)).simplified())};
            if (answer.status >= 400 && answer.status < 500)
                return isLost ? unknownEnd(url) : refused(url, answer.status);
            isLost = isLost || (isChange && !answer.unsent);
            if (attempt >= m_patience.pauses.size() || answer.untrusted) {
                return Error{
                    ErrorCode::Unreachable,
                    u"Cannot access orchestrator at %1: %2"_s.arg(
                        withoutPassword(url),
                        answer.status ? u"the response (%1) is not JSON"_s.arg(answer.status) : answer.trouble)};
            }
            std::this_thread::sleep_for(m_patience.pauses.at(attempt));
        }
    }

    int showRaw(const QJsonValue &answer)
    {
        const QByteArray text = QJsonDocument(QJsonArray{answer}).toJson(QJsonDocument::Compact);
        m_out << QString::fromUtf8(text.mid(1, text.size() - 2)) << u'\n';
        return answer[u"Code"].toString() == u"ERROR" ? kExitFailed : kExitDone;
    }

    int show(const QJsonValue &answer, const CommandSpec &command)
    {
        const QJsonValue payload = payloadOf(answer);
        if (answer[u"Code"].toString() == u"ERROR") {
            // The error may name the server that it is about.
            if (const auto lines = printedLines(command, payload, m_arguments);
                !payload.isNull() && lines && !m_arguments.wantsJson())
                print(*lines);
            return fail(answer[u"Message"].toString());
        }
        if (m_arguments.wantsJson() && command.effect != CommandSpec::Effect::Reads)
            return fail(u"the service returned something other than a plan"_s);
        const Result<QStringList> lines = printedLines(command, payload, m_arguments);
        if (!lines) {
            const int failed = fail(lines.error().message);
            return lines.error().code == ErrorCode::Internal ? kExitShape : failed;
        }
        print(*lines);
        const Status verdict = verdictOn(command, payload);
        return verdict ? kExitDone : fail(verdict.error().message);
    }

    void print(const QStringList &lines)
    {
        for (const QString &line : lines)
            m_out << line << u'\n';
        m_out.flush();
    }

    ClientArguments m_arguments;
    const ClientPatience &m_patience;
    QTextStream &m_out;
    QTextStream &m_err;
    HttpCaller m_http;
};

} // namespace

int runClient(const QStringList &words, const QProcessEnvironment &environment, QTextStream &out, QTextStream &err,
              const ClientPatience &patience)
{
    const Result<ClientArguments> arguments = parseClientArguments(words, environment);
    if (!arguments) {
        err << u"orchestrator-client: "_s << arguments.error().message << u" (-h lists the flags)\n"_s;
        return kExitFailed;
    }
    if (arguments->command == u"help" && arguments->wantsJson()) {
        err << u"orchestrator-client: "_s << noJsonText(arguments->command) << u'\n';
        return kExitFailed;
    }
    if (arguments->help || arguments->command == u"help") {
        out << clientHelp();
        return kExitDone;
    }
    const Result<QSslConfiguration> tls = readClientTls(*arguments);
    if (!tls) {
        err << u"orchestrator-client: "_s << tls.error().message << u'\n';
        return kExitFailed;
    }
    return Client(*arguments, *tls, patience, out, err).run();
}

} // namespace baton
