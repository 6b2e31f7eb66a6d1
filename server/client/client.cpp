// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "server/client/client.h"

#include "model/assessment/preview.h"
#include "model/planning/changes/changetext.h"
#include "server/client/clientcommands.h"
#include "server/client/clientprinters.h"
#include "server/client/clienttls.h"
#include "server/client/servicecaller.h"

#include <QCoreApplication>
#include <QJsonArray>
#include <QJsonDocument>
#include <QJsonObject>
#include <QUrlQuery>
#include <QUuid>
#include <algorithm>

namespace baton {

using namespace Qt::StringLiterals;

namespace {

constexpr int kExitDone = 0;
constexpr int kExitFailed = 1;
constexpr int kExitShape = 5;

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

QString noJsonText(const QString &command)
{
    return u"%1 has no JSON output: leave out -output, which is for lists, reports and -dry-run"_s.arg(command);
}

class Client
{
public:
    Client(ClientArguments arguments, const QSslConfiguration &tls, const ClientPatience &patience,
           const QString &prefix, QTextStream &out, QTextStream &err)
        : m_arguments(std::move(arguments))
        , m_prefix(prefix)
        , m_out(out)
        , m_err(err)
        , m_service(m_arguments, tls, patience, [&err, prefix](const QString &text) { err << prefix << text << u'\n'; })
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
        const Result<QString> endpoint = m_service.chooseEndpoint();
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
        const Result<QJsonValue> answer = m_service.ask(*endpoint, question, isPlanned ? "POST" : "GET", isChange);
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
        const QString again = confirmingCommand(QCoreApplication::arguments().value(0), m_arguments,
                                                json[u"hash"].toString(plan->hash()));
        print({describePlan(*plan, again, afterwardsLines(json))});
        return kExitDone;
    }

    int showJobPlan(const QJsonValue &job)
    {
        const QString again =
            confirmingCommand(QCoreApplication::arguments().value(0), m_arguments, job[u"hash"].toString());
        print({job[u"text"].toString(), u"To have exactly this done: %1"_s.arg(again)});
        return kExitDone;
    }

    /// JSON is one document, so there is no progress to wait for.
    int followJob(const QString &endpoint, const QJsonValue &job)
    {
        if (m_arguments.wantsJson() && job[u"state"] == u"running"_s)
            return kExitDone;
        const Result<QJsonValue> ended =
            m_service.followJob(endpoint, job, [this](const QString &line) { print({line}); });
        return ended ? kExitDone : fail(ended.error().message);
    }

    int fail(const QString &text)
    {
        m_err << m_prefix << text << u'\n';
        return kExitFailed;
    }

    static QString relative(QString path)
    {
        while (path.startsWith(u'/'))
            path.remove(0, 1);
        return path.startsWith(u"api/") ? path.mid(4) : path;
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
    const QString m_prefix; ///< of error messages
    QTextStream &m_out;
    QTextStream &m_err;
    ServiceCaller m_service;
};

int runParsed(const Result<ClientArguments> &arguments, const QString &prefix, QTextStream &out, QTextStream &err,
              const ClientPatience &patience)
{
    if (!arguments) {
        err << prefix << arguments.error().message << u" (-h lists the flags)\n"_s;
        return kExitFailed;
    }
    if (arguments->command == u"help" && arguments->wantsJson()) {
        err << prefix << noJsonText(arguments->command) << u'\n';
        return kExitFailed;
    }
    if (arguments->help || arguments->command == u"help") {
        out << clientHelp();
        return kExitDone;
    }
    const Result<QSslConfiguration> tls = readClientTls(*arguments);
    if (!tls) {
        err << prefix << tls.error().message << u'\n';
        return kExitFailed;
    }
    return Client(*arguments, *tls, patience, prefix, out, err).run();
}

} // namespace

int runClient(const QStringList &words, const QProcessEnvironment &environment, QTextStream &out, QTextStream &err,
              const ClientPatience &patience)
{
    return runParsed(parseClientArguments(words, environment), u"orchestrator-client: "_s, out, err, patience);
}

int runClientWords(const ClientWords &command, const QProcessEnvironment &environment, QTextStream &out,
                   QTextStream &err)
{
    const auto parse = [&]() -> Result<ClientArguments> {
        BATON_TRY(arguments, parseClientArguments(command.words, environment));
        arguments.typed = command.repeated;
        return arguments;
    };
    return runParsed(parse(), u"baton: "_s, out, err, {});
}

} // namespace baton
