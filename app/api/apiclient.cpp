// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/api/apiclient.h"

#include "app/feed/address.h"

#include <QJsonArray>
#include <QJsonDocument>
#include <QNetworkAccessManager>
#include <QUrlQuery>

namespace baton {

ApiCall::ApiCall(QNetworkReply &reply, QMetaObject::Connection answers) : m_reply(&reply), m_answers(std::move(answers))
{
}

ApiCall::ApiCall(ApiCall &&other) noexcept
    : m_reply(std::exchange(other.m_reply, nullptr))
    , m_answers(std::move(other.m_answers))
{
}

ApiCall &ApiCall::operator=(ApiCall other) noexcept
{
    std::swap(m_reply, other.m_reply);
    std::swap(m_answers, other.m_answers);
    return *this;
}

ApiCall::~ApiCall()
{
    if (!m_reply)
        return;
    QObject::disconnect(m_answers);
    m_reply->abort();
    m_reply->deleteLater();
}

namespace {

/// The empty body of a request that changes something. When a connection closes without an answer Qt sends the request
/// again, though it may have been carried out; a body that cannot be rewound prevents that.
class SentOnce final : public QIODevice
{
public:
    SentOnce() { open(ReadOnly); }
    bool isSequential() const override { return true; }
    bool reset() override { return false; }

protected:
    qint64 readData(char *, qint64) override { return -1; }
    qint64 writeData(const char *, qint64) override { return -1; }
};

QNetworkReply *post(QNetworkAccessManager &network, QNetworkRequest request)
{
    request.setHeader(QNetworkRequest::ContentTypeHeader, QStringLiteral("application/json"));
    request.setHeader(QNetworkRequest::ContentLengthHeader, 0);
    request.setAttribute(QNetworkRequest::DoNotBufferUploadDataAttribute, true);
    auto *body = new SentOnce;
    QNetworkReply *reply = network.post(request, body);
    body->setParent(reply);
    return reply;
}

/// Why there is no complete answer.
QString whyNone(const QNetworkReply &reply, std::chrono::milliseconds patience)
{
    switch (reply.error()) {
    case QNetworkReply::OperationCanceledError: return QStringLiteral("no response within %1 ms").arg(patience.count());
    case QNetworkReply::ContentReSendError: return QStringLiteral("the connection closed before the response");
    default: return reply.errorString();
    }
}

/// Describes an answer that has no message of the service in it.
QString described(const QNetworkReply &reply, int status)
{
    const QUrl target = reply.attribute(QNetworkRequest::RedirectionTargetAttribute).toUrl();
    if (!target.isEmpty())
        return QStringLiteral("HTTP %1: this address redirects to %2; connect to the service there")
            .arg(status)
            .arg(reply.url().resolved(target).toString());
    return QStringLiteral("HTTP %1, but the response is not from Baton").arg(status);
}

ApiAnswer answerOf(QNetworkReply &reply, std::chrono::milliseconds patience)
{
    const int status = reply.attribute(QNetworkRequest::HttpStatusCodeAttribute).toInt();
    const bool broken = reply.error() != QNetworkReply::NoError && reply.error() <= QNetworkReply::UnknownNetworkError;
    if (status == 0 || broken)
        return {ApiOutcome::NotReached, whyNone(reply, patience), {}};

    const QByteArray body = reply.readAll();
    const QJsonValue said = QJsonDocument::fromJson('[' + body + ']').array().at(0);
    const bool bare = said.isString(); // leader-check answers "OK" or "Not leader"
    ApiAnswer answer{ApiOutcome::Failed, bare ? Phrase(said.toString()) : phraseIn(said, QStringLiteral("Message")),
                     said[u"Details"]};
    answer.reason = said[u"Reason"];
    answer.warning = QString::fromUtf8(reply.rawHeader("Warning")).section(u'"', 1, 1);
    if (said.isUndefined() && reply.header(QNetworkRequest::ContentTypeHeader).toString().startsWith(u"text/plain"))
        answer.message = QString::fromUtf8(body.left(500)).simplified();

    const bool isRead = reply.operation() == QNetworkAccessManager::GetOperation;
    if (status == 200 && (said.isArray() || (isRead && said.isObject() && !said.toObject().contains(u"Code")))) {
        answer.outcome = ApiOutcome::Done;
        answer.details = said;
    } else if ((bare ? QString(answer.message) : said[u"Code"].toString()) == u"OK") {
        answer.outcome = ApiOutcome::Done;
    } else if (status == 401 || status == 403 || answer.message == u"Unauthorized") {
        answer.outcome = ApiOutcome::Refused;
    } else if (answer.message == u"Not leader") {
        answer.outcome = ApiOutcome::LeaderElsewhere;
    } else if (status == 409 && answer.details.isObject()) {
        answer.outcome = ApiOutcome::Outdated;
    } else if (answer.message.isEmpty()) {
        answer.message = described(reply, status);
    }
    return answer;
}

} // namespace

ApiClient::ApiClient(QNetworkAccessManager &network, FeedTarget service, std::chrono::milliseconds patience)
    : m_network(network)
    , m_service(std::move(service))
    , m_patience(patience)
{
}

ApiTerms termsOf(const QVariantMap &query)
{
    ApiTerms terms;
    for (const auto &[name, value] : query.asKeyValueRange())
        terms.query << std::pair(name, value.toString());
    return terms;
}

static QUrl withQuery(QUrl url, const QList<std::pair<QString, QString>> &parameters)
{
    QUrlQuery query;
    for (const auto &[name, value] : parameters)
        query.addQueryItem(name, QString::fromLatin1(QUrl::toPercentEncoding(value)));
    if (!query.isEmpty())
        url.setQuery(query);
    return url;
}

ApiCall ApiClient::ask(ApiMethod method, const QStringList &path, Taker take, const ApiTerms &terms) const
{
    const std::chrono::milliseconds patience = terms.patience.value_or(m_patience);
    QNetworkRequest request(withQuery(apiUrl(m_service.url, path), terms.query));
    request.setTransferTimeout(int(patience.count()));
    // The password is for this address only.
    request.setAttribute(QNetworkRequest::RedirectPolicyAttribute, QNetworkRequest::ManualRedirectPolicy);
    if (!m_service.user.isEmpty())
        request.setRawHeader("Authorization", basicAuthorization(m_service));
    QNetworkReply *reply = method == ApiMethod::Get ? m_network.get(request) : post(m_network, request);
    const auto answers =
        QObject::connect(reply, &QNetworkReply::finished, reply, [reply, patience, take = std::move(take)] {
            reply->deleteLater();
            take(answerOf(*reply, patience));
        });
    return {*reply, answers};
}

} // namespace baton
