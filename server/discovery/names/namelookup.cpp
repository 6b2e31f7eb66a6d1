// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "server/discovery/names/namelookup.h"

#include <arpa/inet.h>
#include <netdb.h>
#include <sys/socket.h>

namespace baton {

namespace {

struct FreeAddresses {
    void operator()(addrinfo *list) const { ::freeaddrinfo(list); }
};
using AddressList = std::unique_ptr<addrinfo, FreeAddresses>;

Result<AddressList> ask(const QString &host, int flags)
{
    addrinfo hints{};
    hints.ai_family = AF_UNSPEC;
    hints.ai_socktype = SOCK_STREAM;
    hints.ai_flags = flags;
    addrinfo *list = nullptr;
    const int failed = ::getaddrinfo(host.toUtf8().constData(), nullptr, &hints, &list);
    if (failed != 0)
        return Error{ErrorCode::Unreachable,
                     QStringLiteral("the host name %1 is not known here: %2")
                         .arg(host, QString::fromLocal8Bit(::gai_strerror(failed))),
                     0};
    return AddressList(list);
}

QString textOf(const addrinfo &entry)
{
    char text[INET6_ADDRSTRLEN] = {};
    const void *address = entry.ai_family == AF_INET
        ? static_cast<const void *>(&reinterpret_cast<const sockaddr_in *>(entry.ai_addr)->sin_addr)
        : static_cast<const void *>(&reinterpret_cast<const sockaddr_in6 *>(entry.ai_addr)->sin6_addr);
    return QString::fromLatin1(::inet_ntop(entry.ai_family, address, text, sizeof text));
}

Result<QString> canonicalName(const QString &host)
{
    BATON_TRY(list, ask(host, AI_CANONNAME));
    QString name = QString::fromUtf8(list->ai_canonname ? list->ai_canonname : "");
    while (name.endsWith(u'.'))
        name.chop(1);
    return name.isEmpty() ? host : name;
}

} // namespace

LookupMethod parseLookupMethod(const QString &text)
{
    const QString word = text.toLower();
    if (word == u"none")
        return LookupMethod::None;
    if (word == u"cname")
        return LookupMethod::Cname;
    return word == u"ip" ? LookupMethod::Ip : LookupMethod::Default;
}

Result<QString> lookUpName(LookupMethod method, const QString &host)
{
    if (method == LookupMethod::Cname)
        return canonicalName(host);
    if (method != LookupMethod::Ip)
        return host;
    BATON_TRY(addresses, lookUpAddresses(host));
    return addresses.ipv4.isEmpty() ? addresses.ipv6 : addresses.ipv4;
}

Result<HostAddresses> lookUpAddresses(const QString &host)
{
    BATON_TRY(list, ask(host, 0));
    HostAddresses found{host, {}, {}};
    for (const addrinfo *entry = list.get(); entry; entry = entry->ai_next) {
        if (entry->ai_family == AF_INET && found.ipv4.isEmpty())
            found.ipv4 = textOf(*entry);
        if (entry->ai_family == AF_INET6 && found.ipv6.isEmpty())
            found.ipv6 = textOf(*entry);
    }
    return found;
}

} // namespace baton
