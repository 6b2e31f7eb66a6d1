// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "model/topology/instancekey.h"

#include <algorithm>
#include <arpa/inet.h>

namespace baton {

static Error badKey(const QString &text, const QString &why)
{
    return {ErrorCode::InvalidArgument,
            QStringLiteral("\"%1\" names no server: %2; write host, host:port or [address]:port").arg(text, why)};
}

static bool isIpv6(const QString &text)
{
    in6_addr address{};
    return inet_pton(AF_INET6, text.section(u'%', 0, 0).toLatin1().constData(), &address) == 1;
}

static Result<InstanceKey> withPort(const QString &text, const QString &host, const QString &portText)
{
    bool isNumber = false;
    const int port = portText.toInt(&isNumber);
    if (!isNumber || !portText.at(0).isDigit())
        return badKey(text, QStringLiteral("the port \"%1\" is not a number").arg(portText));
    if (port < 1 || port > 65535)
        return badKey(text, QStringLiteral("the port %1 is outside 1..65535").arg(port));
    if (host.isEmpty())
        return badKey(text, QStringLiteral("the host is empty"));
    return InstanceKey{host, port};
}

static Result<InstanceKey> parseBracketed(const QString &text, const QString &trimmed, int defaultPort)
{
    const qsizetype end = trimmed.indexOf(u']');
    const QString host = trimmed.mid(1, end - 1);
    const QString rest = trimmed.mid(end + 1);
    if (end < 0 || !isIpv6(host) || !(rest.isEmpty() || rest.startsWith(u':')))
        return badKey(text, QStringLiteral("the brackets hold no IPv6 address"));
    return withPort(text, host, rest.isEmpty() ? QString::number(defaultPort) : rest.mid(1));
}

Result<InstanceKey> InstanceKey::parse(const QString &text, int defaultPort)
{
    const QString trimmed = text.trimmed();
    for (const QChar c : trimmed) {
        if (c.isSpace() || c.category() == QChar::Other_Control)
            return badKey(text, QStringLiteral("it has a space or a control character inside"));
        if (c == u',')
            return badKey(text, QStringLiteral("it has a comma inside"));
    }
    if (trimmed.startsWith(u'['))
        return parseBracketed(text, trimmed, defaultPort);
    // The resolver takes a number for an address: 22001 for 0.0.85.241.
    if (!trimmed.isEmpty() && std::all_of(trimmed.cbegin(), trimmed.cend(), [](QChar c) { return c.isDigit(); }))
        return badKey(text, QStringLiteral("a number alone is not a host"));
    const qsizetype colon = trimmed.lastIndexOf(u':');
    const bool severalColons = colon >= 0 && trimmed.indexOf(u':') != colon;
    if (colon < 0 || (severalColons && isIpv6(trimmed)))
        return withPort(text, trimmed, QString::number(defaultPort));
    // `1:2:3:4:5:6:7:8:3306` is what toString() prints for a full address: not ambiguous, unlike `::1:3306`.
    if (severalColons && !isIpv6(trimmed.left(colon)))
        return badKey(text, QStringLiteral("it has several colons and is no IPv6 address"));
    return withPort(text, trimmed.left(colon), trimmed.mid(colon + 1));
}

Result<InstanceKey> InstanceKey::fromString(const QString &text)
{
    return withPort(text, text.section(u':', 0, -2), text.section(u':', -1));
}

bool InstanceKey::isValid() const
{
    return !host.isEmpty() && host != u"_" && !isDetached() && port > 0;
}

QString InstanceKey::toString() const
{
    return host + u':' + QString::number(port);
}

std::strong_ordering operator<=>(const InstanceKey &a, const InstanceKey &b)
{
    if (const int byHost = a.host.compare(b.host); byHost != 0)
        return byHost <=> 0;
    return a.port <=> b.port;
}

size_t qHash(const InstanceKey &key, size_t seed)
{
    return qHashMulti(seed, key.host, key.port);
}

bool isIpAddress(const QString &host)
{
    unsigned char address[sizeof(in6_addr)];
    const QByteArray text = host.toLatin1();
    return ::inet_pton(AF_INET, text.constData(), address) == 1
        || ::inet_pton(AF_INET6, text.constData(), address) == 1;
}

} // namespace baton
