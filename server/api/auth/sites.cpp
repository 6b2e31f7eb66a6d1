// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "server/api/auth/sites.h"

#include <QHostAddress>

namespace baton {

/// `baton:3000` of `http://baton:3000/page`; null where there is none.
static QByteArray authorityOf(const QByteArray &url)
{
    const qsizetype scheme = url.indexOf("://");
    if (scheme < 0)
        return {};
    const QByteArray rest = url.sliced(scheme + 3);
    const qsizetype slash = rest.indexOf('/');
    return slash < 0 ? rest : rest.first(slash);
}

bool isCrossSite(const RequestHead &head)
{
    // Sec-Fetch-Site is the browser's own verdict. It holds also where a proxy has changed the Host.
    if (const QByteArray site = head.field("sec-fetch-site"); !site.isNull())
        return site == "cross-site" || site == "same-site";
    // `null` (sandboxed pages, local files) and anything else that is not an address count as another site.
    for (const char *name : {"origin", "referer"}) {
        const QByteArray from = head.field(name);
        if (!from.isNull() && authorityOf(from).compare(head.field("host"), Qt::CaseInsensitive) != 0)
            return true;
    }
    return false;
}

/// Tells browsers from other programs: Qt's send no more than `Mozilla/5.0`, and PowerShell sends no Accept-Language.
static bool isFromBrowser(const RequestHead &head)
{
    return (head.field("user-agent").startsWith("Mozilla/5.0 (") && !head.field("accept-language").isNull())
        || !head.field("origin").isNull() || !head.field("referer").isNull() || !head.field("sec-fetch-site").isNull();
}

bool isUnderForeignName(const RequestHead &head, const QStringList &names)
{
    if (names.isEmpty() || !isFromBrowser(head))
        return false;
    QString host = QString::fromLatin1(head.field("host")).toLower();
    if (const qsizetype colon = host.lastIndexOf(u':'); colon > host.lastIndexOf(u']'))
        host.truncate(colon);
    if (host.startsWith(u'[') && host.endsWith(u']'))
        host = host.sliced(1, host.size() - 2);
    if (host == u"localhost" || host.endsWith(u".localhost") || !QHostAddress(host).isNull())
        return false;
    return !names.contains(host, Qt::CaseInsensitive);
}

} // namespace baton
