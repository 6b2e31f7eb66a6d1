// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "server/client/servicecaller.h"

#include <QJsonArray>
#include <QJsonDocument>
#include <QJsonObject>
#include <thread>

namespace baton {

using namespace Qt::StringLiterals;

namespace {

/// An answer in JSON: any value, not only objects and lists.
std::optional<QJsonValue> parsed(const QByteArray &body)
{
    QJsonParseError error;
    const QJsonDocument document = QJsonDocument::fromJson('[' + body + ']', &error);
    if (error.error != QJsonParseError::NoError || document.array().size() != 1)
        return std::nullopt;
    return document.array().first();
}

Error unauthorized(const QUrl &url)
{
    return {ErrorCode::Forbidden,
            u"%1 asks for credentials (401): give them with -b USER:PASSWORD, -e HEADER or "
            "ORCHESTRATOR_AUTH_USER and ORCHESTRATOR_AUTH_PASSWORD"_s.arg(withoutPassword(url))};
}

/// An answer 4xx without JSON.
Error refused(const QUrl &url, int status)
{
    QString why;
    if (status == 414 || status == 431)
        why = u": what was typed is too long for it; shorten the longest text"_s;
    else if (status == 400 && url.scheme() == u"http")
        why = u"; if it has UseSSL, give its https:// address with -api, or use sudo on its host"_s;
    else if (status == 404 || status == 405)
        why = u"; it may not have this command"_s;
    return {ErrorCode::NotFound,
            u"%1: the service responds %2%3"_s.arg(withoutPassword(url), QString::number(status), why)};
}

/// The answer was lost, and the service does not recognise a repeated request, so the change may or may not have been made.
Error unknownEnd(const QUrl &url)
{
    return {
        ErrorCode::Unreachable,
        u"%1: the response was lost, and this service does not report what it has done; look at the topology before you "
        "ask again"_s.arg(withoutPassword(url))};
}

} // namespace

QString withQuery(const QString &path, const QString &parameter)
{
    return path + (path.contains(u'?') ? u'&' : u'?') + parameter;
}

ServiceCaller::ServiceCaller(const ClientArguments &arguments, const QSslConfiguration &tls, ClientPatience patience,
                             Say warn)
    : m_endpoints(arguments.endpoints)
    , m_patience(std::move(patience))
    , m_warn(std::move(warn))
    , m_http({arguments.authUser, arguments.authPassword, arguments.authHeader, tls, arguments.sudoUser})
{
}

Result<QString> ServiceCaller::chooseEndpoint()
{
    if (m_endpoints.size() == 1)
        return m_endpoints.first();
    QStringList troubles;
    for (const QString &question : {u"/leader-check"_s, u"/routed-leader-check"_s}) {
        for (const QString &endpoint : m_endpoints) {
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

Result<QJsonValue> ServiceCaller::ask(QString endpoint, const QString &question, QByteArray verb, bool isChange)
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
            m_warn(answer.warning);
        if (const auto value = parsed(answer.body); answer.status != 0 && value)
            return *value;
        if (answer.status == 403) // a guard or proxy in front of the API says why
            return Error{ErrorCode::Forbidden,
                         u"%1: %2"_s.arg(withoutPassword(url), QString::fromUtf8(answer.body.left(500)).simplified())};
        if (answer.status >= 400 && answer.status < 500)
            return isLost ? unknownEnd(url) : refused(url, answer.status);
        isLost = isLost || (isChange && !answer.unsent);
        // A rebuild outlasts any number of requests. Status 504 can also come from a proxy whose service is down.
        if (isChange && answer.status == 504
            && m_http.ask(QUrl(endpoint + u"/lb-check"_s), "GET", m_patience.leaderCheck).status == 200)
            attempt = 0;
        if (attempt >= m_patience.pauses.size() || answer.untrusted) {
            return Error{ErrorCode::Unreachable,
                         u"Cannot access orchestrator at %1: %2"_s.arg(
                             withoutPassword(url),
                             answer.status ? u"the response (%1) is not JSON"_s.arg(answer.status) : answer.trouble)};
        }
        std::this_thread::sleep_for(m_patience.pauses.at(attempt));
    }
}

Result<QJsonValue> ServiceCaller::followJob(const QString &endpoint, QJsonValue job, const Say &progress)
{
    constexpr int kMostErrors = 30;
    const QString id = QString::number(std::as_const(job)[u"id"].toInteger());
    for (int errors = 0; std::as_const(job)[u"state"] == u"running"_s;) {
        std::this_thread::sleep_for(1s);
        const Result<QJsonValue> answer = ask(chooseEndpoint().valueOr(endpoint), u"v2/job/"_s + id, "GET", false);
        if (!answer || !(*answer)[u"line"].isString()) {
            if (++errors == kMostErrors)
                return Error{ErrorCode::Conflict,
                             u"the progress cannot be read, but the job goes on; see: `baton job %1`"_s.arg(id)};
            continue;
        }
        errors = 0;
        if (std::exchange(job, *answer).toObject()[u"line"] != (*answer)[u"line"])
            progress((*answer)[u"line"].toString());
    }
    const QString state = std::as_const(job)[u"state"].toString();
    for (const QJsonValue undone : std::as_const(job)[u"leftUndone"].toArray())
        m_warn(undone.toString());
    if (state == u"paused")
        return Error{
            ErrorCode::Conflict,
            u"job %1 is paused; go on with `baton resume-job %1`, or end it with `baton abort-job %1`"_s.arg(id)};
    return state == u"done" || state == u"scheduled" ? Result(job)
                                                     : Error{ErrorCode::Conflict, u"job %1 was %2"_s.arg(id, state)};
}

} // namespace baton
