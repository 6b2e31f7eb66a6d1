// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "server/api/edge/forwarding.h"

namespace baton {
namespace {

using namespace Qt::StringLiterals;

bool endsAtThisHop(const QByteArray &name)
{
    static const QByteArrayList kNames = {"connection", "keep-alive", "content-length",  "transfer-encoding",
                                          "te",         "trailer",    "upgrade",         "expect",
                                          "date",       "host",       "accept-encoding", "vary"};
    return kNames.contains(name);
}

/// This node has checked the browser's page against its own name. The leader would find that page foreign.
bool tellsOfBrowser(const QByteArray &name)
{
    return name == "origin" || name == "referer" || name == "sec-fetch-site" || name == "accept-language";
}

} // namespace

/// Without the form in which a socket for IPv6 shows an address of IPv4.
static QString plainAddress(const QHostAddress &address)
{
    bool isV4 = false;
    const quint32 v4 = address.toIPv4Address(&isV4);
    return isV4 ? QHostAddress(v4).toString() : address.toString();
}

QString originOf(const HttpRequest &request)
{
    const QString peer = request.peer.isNull() ? QString() : plainAddress(request.peer);
    const QString told = QString::fromLatin1(request.head.field(kForwardedField));
    const QHostAddress first(told);
    return told == u"1" || first.isNull() ? peer : u"%1 via %2"_s.arg(plainAddress(first), peer);
}

QByteArray forwardedRequest(const HttpRequest &request, const QByteArray &authority)
{
    const RequestHead &head = request.head;
    // This node leaves the body out of its answer to HEAD, and needs it for the length.
    QByteArray text = (head.method == "HEAD" ? "GET"_ba : head.method) + ' ' + head.path
        + (head.query.isEmpty() ? ""_ba : '?' + head.query) + " HTTP/1.0\r\nhost: " + authority + "\r\n";
    for (const RequestHead::Field &field : head.fields) {
        if (!endsAtThisHop(field.name) && !tellsOfBrowser(field.name))
            text += field.name + ": " + field.value + "\r\n";
    }
    return text + kForwardedField + ": " + (request.peer.isNull() ? "1"_ba : plainAddress(request.peer).toLatin1())
        + "\r\ncontent-length: " + QByteArray::number(request.body.size()) + "\r\n\r\n" + request.body;
}

Result<HttpReply> forwardedReply(const QByteArray &bytes)
{
    const qsizetype headEnd = bytes.indexOf("\r\n\r\n");
    const Error cutShort{ErrorCode::Unreachable, u"the connection ended before the whole response"_s};
    if (headEnd < 0 || !bytes.startsWith("HTTP/1."))
        return cutShort;
    QByteArrayList lines = bytes.first(headEnd).split('\n');
    HttpReply reply;
    reply.status = lines.takeFirst().split(' ').value(1).trimmed().toInt();
    reply.body = bytes.sliced(headEnd + 4);
    if (reply.status < 200 || reply.status > 999)
        return cutShort;
    for (const QByteArray &line : std::as_const(lines)) {
        const qsizetype colon = line.indexOf(':');
        if (colon < 1)
            continue;
        const QByteArray name = line.first(colon).toLower();
        const QByteArray value = line.sliced(colon + 1).trimmed();
        if (name == "content-length" && value.toLongLong() != reply.body.size())
            return cutShort;
        if (name == "content-type")
            reply.contentType = value;
        else if (!endsAtThisHop(name))
            reply.fields.append({line.first(colon), value});
    }
    return reply;
}

} // namespace baton
