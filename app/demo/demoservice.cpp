// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/demo/demoservice.h"

#include "model/planning/changes/changes.h"

#include <QJsonDocument>
#include <QNetworkReply>
#include <QPointer>
#include <QUrlQuery>

namespace baton {

namespace {

/// An answer that was never on a wire.
class DemoReply final : public QNetworkReply
{
public:
    DemoReply(QObject *parent, QNetworkAccessManager::Operation operation, const QNetworkRequest &request)
        : QNetworkReply(parent)
    {
        setOperation(operation);
        setRequest(request);
        setUrl(request.url());
        open(ReadOnly);
    }
    void answer(int status, const QByteArray &body)
    {
        m_body = body;
        setAttribute(QNetworkRequest::HttpStatusCodeAttribute, status);
        setFinished(true);
        QMetaObject::invokeMethod(this, &QNetworkReply::finished, Qt::QueuedConnection);
    }
    void answer(int status, const QString &code, const QString &message, const QJsonValue &details = {})
    {
        answer(status,
               QJsonDocument(QJsonObject{{QStringLiteral("Code"), code},
                                         {QStringLiteral("Message"), message},
                                         {QStringLiteral("Details"), details}})
                   .toJson(QJsonDocument::Compact));
    }
    void abort() override {}
    qint64 bytesAvailable() const override { return m_body.size() + QNetworkReply::bytesAvailable(); }

protected:
    qint64 readData(char *data, qint64 most) override
    {
        const qint64 size = std::min<qint64>(most, m_body.size());
        std::copy_n(m_body.constData(), size, data);
        m_body.remove(0, size);
        return size;
    }

private:
    QByteArray m_body;
};

QStringList partsOf(const QUrl &url)
{
    QStringList parts;
    for (const QString &part : url.path(QUrl::FullyEncoded).section(QStringLiteral("/api/"), 1).split(u'/'))
        parts << QUrl::fromPercentEncoding(part.toLatin1());
    return parts;
}

void carryOut(DemoScript &script, const QStringList &operation, const QString &hash, DemoReply &reply)
{
    const Result<Plan> plan = script.plan(operation);
    if (!plan.ok())
        return reply.answer(409, QStringLiteral("ERROR"), plan.error().message);
    if (plan->hash() != hash)
        return reply.answer(
            409, QStringLiteral("ERROR"),
            QStringLiteral("the topology has changed since the plan was made. Now it would be: %1").arg(plan->summary),
            script.preview(*plan));
    script.carryOut(*plan, [reply = QPointer(&reply), summary = plan->summary] {
        if (reply)
            reply->answer(200, QStringLiteral("OK"), summary);
    });
}

} // namespace

QNetworkReply *DemoService::createRequest(Operation operation, const QNetworkRequest &request, QIODevice *)
{
    auto *reply = new DemoReply(this, operation, request);
    const QStringList parts = partsOf(request.url());
    const QUrlQuery query(request.url());
    DemoScript &script = *m_script();
    if (parts.value(1) == u"destinations") {
        const InstanceKey key{parts.value(2), parts.value(3).toInt()};
        reply->answer(200,
                      QJsonDocument(script.destinations(key, query.hasQueryItem(QStringLiteral("replicas")))).toJson());
    } else if (parts.value(1) == u"drains") {
        reply->answer(200, QJsonDocument(script.drains()).toJson());
    } else if (parts.value(0) == u"drain" || parts.value(0) == u"undrain") {
        if (const Result<QJsonObject> drain = parts.first() == u"drain" ? script.drain(query) : script.undrain(query);
            drain.ok())
            reply->answer(200, QStringLiteral("OK"), {}, *drain);
        else
            reply->answer(409, QStringLiteral("ERROR"), drain.error().message);
    } else if (parts.value(1) == u"recovery") {
        reply->answer(200, QJsonDocument(script.dossier(parts.value(2))).toJson());
    } else if (const QJsonValue told =
                   script.insight(parts, query.queryItemValue(QStringLiteral("search"), QUrl::FullyDecoded));
               !told.isNull()) {
        reply->answer(200, QStringLiteral("OK"), {}, told);
    } else if (script.mark(parts)) {
        reply->answer(200, QStringLiteral("OK"), {});
    } else if (!changeCommand(parts.value(0)) && parts.value(0) != kUndoCommand) {
        reply->answer(403, QStringLiteral("ERROR"), QStringLiteral("not available in the demo"));
    } else if (query.hasQueryItem(QStringLiteral("confirm"))) {
        carryOut(script, parts, query.queryItemValue(QStringLiteral("confirm"), QUrl::FullyDecoded), *reply);
    } else if (const Result<Plan> plan = script.plan(parts); plan.ok()) {
        reply->answer(200, QStringLiteral("OK"), plan->summary, script.preview(*plan));
    } else {
        reply->answer(409, QStringLiteral("ERROR"), plan.error().message);
    }
    return reply;
}

} // namespace baton
