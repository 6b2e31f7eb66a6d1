// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "server/client/httpcaller.h"

#include "model/api/sudouser.h"

#include <QEventLoop>
#include <QIODevice>
#include <QNetworkReply>
#include <QRegularExpression>
#include <QSslError>
#include <QTimer>
#include <memory>

namespace baton {

namespace {

/// An empty body that cannot be read again from its beginning. When a connection ends before the answer, Qt sends the request once
/// more, whatever its verb; with this body it cannot.
class SentOnce final : public QIODevice
{
public:
    SentOnce() { open(ReadOnly); }
    bool reset() override { return false; }

protected:
    qint64 readData(char *, qint64) override { return -1; }
    qint64 writeData(const char *, qint64) override { return -1; }
};

} // namespace

HttpAnswer HttpCaller::ask(QUrl url, const QByteArray &verb, Duration timeout, Repeats repeats)
{
    QString user = m_identity.user;
    QString password = m_identity.password;
    if (user.isEmpty() && !url.userName().isEmpty()) {
        user = url.userName();
        password = url.password();
    }
    url.setUserInfo({});
    QNetworkRequest request(url);
    request.setRawHeader("Accept", "application/json");
    request.setTransferTimeout(int(std::chrono::duration_cast<std::chrono::milliseconds>(timeout).count()));
    if (!user.isEmpty() || !password.isEmpty()) {
        const QByteArray pair = user.toUtf8() + ':' + password.toUtf8();
        request.setRawHeader("Authorization", "Basic " + pair.toBase64());
    }
    if (const qsizetype colon = m_identity.header.indexOf(u':'); colon > 0)
        request.setRawHeader(m_identity.header.left(colon).trimmed().toUtf8(),
                             m_identity.header.mid(colon + 1).trimmed().toUtf8());
    if (!m_identity.sudoUser.isEmpty())
        request.setRawHeader(kSudoUserField.toByteArray(), QUrl::toPercentEncoding(m_identity.sudoUser));
    request.setSslConfiguration(m_identity.tls);
    QStringList untrusted;
    SentOnce body;
    const std::unique_ptr<QNetworkReply> reply(
        m_network.sendCustomRequest(request, verb, repeats == Repeats::Never ? &body : nullptr));
    QEventLoop loop;
    QObject::connect(reply.get(), &QNetworkReply::sslErrors, &loop, [&untrusted](const QList<QSslError> &errors) {
        for (const QSslError &error : errors)
            untrusted.append(error.errorString());
    });
    QObject::connect(reply.get(), &QNetworkReply::finished, &loop, &QEventLoop::quit);
    if (!reply->isFinished())
        loop.exec();
    HttpAnswer answer;
    answer.status = reply->attribute(QNetworkRequest::HttpStatusCodeAttribute).toInt();
    answer.body = reply->isReadable() ? reply->readAll() : QByteArray();
    answer.warning = QString::fromUtf8(reply->rawHeader("Warning")).section(u'"', 1, 1);
    if (answer.status == 0)
        answer.trouble = untrusted.isEmpty()
            ? reply->errorString()
            : QStringLiteral("its certificate does not hold: %1").arg(untrusted.join(QStringLiteral(" ")));
    answer.untrusted = answer.status == 0 && !untrusted.isEmpty();
    answer.unsent = answer.untrusted || reply->error() == QNetworkReply::ConnectionRefusedError
        || reply->error() == QNetworkReply::HostNotFoundError;
    return answer;
}

QString withoutPassword(const QUrl &url)
{
    QUrl shown = url;
    if (!shown.password().isEmpty())
        shown.setPassword(QStringLiteral("***"));
    constexpr qsizetype kLongest = 300;
    // An unencoded password such as 12/ab reads as a port and a path.
    static const QRegularExpression misread(QStringLiteral(R"(^(\w+://[^/:@]*):\d*/[^?]*@)"));
    const QString text = shown.toString().replace(misread, QStringLiteral("\\1:***@"));
    return text.size() <= kLongest ? text : text.left(kLongest) + QStringLiteral("...");
}

} // namespace baton
