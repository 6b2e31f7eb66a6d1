// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/feed/address.h"

namespace baton {

constexpr int kUsualPort = 3000;
static const QString kFeedPath = QStringLiteral("/api/v2/feed");

Result<QUrl> feedUrl(const QString &typed)
{
    const QString text = typed.trimmed();
    const auto bad = [&](const QString &why) {
        return Error{ErrorCode::InvalidArgument,
                     QStringLiteral("\"%1\" is not a valid service address: %2; use host, host:port or "
                                    "https://host:port/prefix")
                         .arg(text, why)};
    };
    if (text.isEmpty())
        return bad(QStringLiteral("it is empty"));
    QUrl url(text.contains(u"://") ? text : QStringLiteral("http://") + text, QUrl::StrictMode);
    if (!url.isValid() || url.host().isEmpty())
        return bad(url.isValid() ? QStringLiteral("the host is missing") : url.errorString());
    const QString scheme = url.scheme();
    if (scheme != u"http" && scheme != u"https" && scheme != u"ws" && scheme != u"wss")
        return bad(QStringLiteral("%1 is not supported").arg(scheme));
    const bool secure = scheme == u"https" || scheme == u"wss";
    url.setScheme(secure ? QStringLiteral("wss") : QStringLiteral("ws"));
    if (url.port() < 0)
        url.setPort(kUsualPort);
    QString prefix = url.path();
    if (const auto page = prefix.indexOf(u"/web"); page >= 0)
        prefix.truncate(page);
    while (prefix.endsWith(u'/'))
        prefix.chop(1);
    url.setUserInfo({});
    url.setFragment({});
    url.setQuery(QString());
    url.setPath(prefix + kFeedPath);
    return url;
}

QUrl apiUrl(const QUrl &feed, const QStringList &path)
{
    QUrl url = feed;
    url.setScheme(feed.scheme() == u"wss" ? QStringLiteral("https") : QStringLiteral("http"));
    QString encoded = feed.path(QUrl::FullyEncoded);
    encoded.chop(kFeedPath.size());
    encoded += QStringLiteral("/api");
    for (const QString &part : path)
        encoded += u'/' + QString::fromLatin1(QUrl::toPercentEncoding(part));
    url.setPath(encoded, QUrl::StrictMode);
    return url;
}

} // namespace baton
