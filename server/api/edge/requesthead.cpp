// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "server/api/edge/requesthead.h"

#include <algorithm>

namespace baton {

static bool isTokenChar(char c)
{
    return (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z') || (c >= '0' && c <= '9')
        || (c != '\0' && std::strchr("!#$%&'*+-.^_`|~", c) != nullptr);
}

static bool isToken(QByteArrayView text)
{
    return !text.isEmpty() && std::all_of(text.begin(), text.end(), isTokenChar);
}

/// Field values: visible characters, bytes above 127, blanks and tabs.
static bool isFieldValue(QByteArrayView text)
{
    return std::all_of(text.begin(), text.end(), [](char c) { return c == '\t' || (uchar(c) >= 0x20 && c != 0x7f); });
}

static bool isTarget(QByteArrayView text)
{
    return !text.isEmpty()
        && std::all_of(text.begin(), text.end(), [](char c) { return uchar(c) > 0x20 && c != 0x7f; });
}

QByteArray RequestHead::field(QByteArrayView name) const
{
    for (const Field &each : fields) {
        if (each.name == name)
            return each.value.isNull() ? QByteArray("") : each.value;
    }
    return {};
}

bool RequestHead::listNames(QByteArrayView name, QByteArrayView token) const
{
    for (const Field &each : fields) {
        if (each.name != name)
            continue;
        for (const QByteArray &item : each.value.split(',')) {
            if (item.trimmed().compare(token, Qt::CaseInsensitive) == 0)
                return true;
        }
    }
    return false;
}

/// Absolute form (`GET http://host/path`) is reduced to its path, as RFC 9112 3.2.2 demands of servers.
static void splitTarget(QByteArrayView target, RequestHead &head)
{
    for (const QByteArrayView scheme : {QByteArrayView("http://"), QByteArrayView("https://")}) {
        if (!target.startsWith(scheme))
            continue;
        const qsizetype slash = target.sliced(scheme.size()).indexOf('/');
        target = slash < 0 ? QByteArrayView("/") : target.sliced(scheme.size() + slash);
        break;
    }
    const qsizetype question = target.indexOf('?');
    head.path = (question < 0 ? target : target.first(question)).toByteArray();
    if (question >= 0)
        head.query = target.sliced(question + 1).toByteArray();
}

/// `HTTP/1.1`: one digit each (RFC 9112 2.3).
static bool isVersion(QByteArrayView text)
{
    const auto isDigit = [](char c) { return c >= '0' && c <= '9'; };
    return text.size() == 8 && text.startsWith("HTTP/") && isDigit(text[5]) && text[6] == '.' && isDigit(text[7]);
}

static Refusal parseRequestLine(QByteArrayView line, RequestHead &head)
{
    const qsizetype first = line.indexOf(' ');
    const qsizetype last = line.lastIndexOf(' ');
    if (first <= 0 || last <= first)
        return {400, "The request line must read: METHOD path HTTP/1.1."};
    const QByteArrayView method = line.first(first);
    const QByteArrayView target = line.sliced(first + 1, last - first - 1);
    const QByteArrayView version = line.sliced(last + 1);
    if (!isToken(method) || !isTarget(target))
        return {400, "The request line holds characters that must not be there."};
    if (!isVersion(version))
        return {400, "The request line must end in HTTP/1.1."};
    if (version[5] != '1')
        return {505, "Only HTTP/1.0 and HTTP/1.1 are spoken here."};
    head.http11 = version[7] != '0'; // a later 1.x is to be read as 1.1 (RFC 9110 2.5)
    head.method = method.toByteArray();
    splitTarget(target, head);
    if (!head.path.startsWith('/') && head.path != "*")
        return {400, "The path must begin with a slash."};
    return {0, {}};
}

static Refusal parseField(QByteArrayView line, RequestHead &head)
{
    const qsizetype colon = line.indexOf(':');
    if (colon <= 0 || !isToken(line.first(colon)))
        return {400, "A header line must read `Name: value`, without spaces before the colon or a line break inside."};
    const QByteArrayView value = line.sliced(colon + 1).trimmed();
    if (!isFieldValue(value))
        return {400, "A header value holds control characters."};
    head.fields.append({line.first(colon).toByteArray().toLower(), value.toByteArray()});
    return {0, {}};
}

/// There must be exactly one way to tell where the body ends; anything else allows request smuggling (RFC 9112 6.3).
static Refusal decideFraming(RequestHead &head)
{
    QByteArray encoding;
    QByteArray length;
    int hosts = 0, encodings = 0, lengths = 0;
    for (const RequestHead::Field &field : std::as_const(head.fields)) {
        if (field.name == "host") {
            ++hosts;
        } else if (field.name == "transfer-encoding") {
            encoding = field.value.toLower();
            ++encodings;
        } else if (field.name == "content-length") {
            length = field.value;
            ++lengths;
        } else if (field.name == "expect") {
            if (field.value.compare("100-continue", Qt::CaseInsensitive) != 0)
                return {417, "The only expectation that can be met is 100-continue."};
            head.expectsContinue = head.http11;
        }
    }
    if (hosts > 1 || (head.http11 && hosts == 0))
        return {400, "There must be exactly one Host header."};
    if (encodings > 0 && (lengths > 0 || !head.http11))
        return {400, "Transfer-Encoding needs HTTP/1.1 and excludes Content-Length."};
    if (encodings > 1 || (encodings == 1 && encoding != "chunked"))
        return {501, "The only transfer encoding understood is chunked."};
    if (encodings == 1) {
        head.framing = RequestHead::Framing::Chunked;
        return {0, {}};
    }
    if (lengths == 0)
        return {0, {}};
    const bool digits = !length.isEmpty() && length.size() <= 18
        && std::all_of(length.begin(), length.end(), [](char c) { return c >= '0' && c <= '9'; });
    if (lengths > 1 || !digits)
        return {400, "Content-Length must be one plain number."};
    head.contentLength = length.toLongLong();
    head.framing = head.contentLength > 0 ? RequestHead::Framing::Length : RequestHead::Framing::None;
    return {0, {}};
}

HeadParse parseHead(QByteArrayView bytes, const EdgeLimits &limits)
{
    qsizetype at = 0;
    while (at < 8 && bytes.sliced(at).startsWith("\r\n"))
        at += 2;
    RequestHead head;
    bool requestLine = true;
    while (true) {
        const qsizetype newline = bytes.indexOf('\n', at);
        if ((newline < 0 ? bytes.size() : newline) > limits.maxHeaderBytes) {
            return requestLine ? Refusal{414, "The request line is too long."}
                               : Refusal{431, "The request's headers are too large."};
        }
        if (newline < 0)
            return NeedMore{};
        if (newline == at || bytes[newline - 1] != '\r')
            return Refusal{400, "Lines of a request must end in CR LF."};
        const QByteArrayView line = bytes.sliced(at, newline - 1 - at);
        at = newline + 1;
        if (line.isEmpty() && !requestLine)
            break;
        const Refusal refusal = requestLine ? parseRequestLine(line, head) : parseField(line, head);
        if (refusal.status != 0)
            return refusal;
        if (head.fields.size() > 100)
            return Refusal{431, "The request has more than 100 headers."};
        requestLine = false;
    }
    head.size = at;
    const Refusal refusal = decideFraming(head);
    if (refusal.status != 0)
        return refusal;
    if (head.contentLength > limits.maxBodyBytes)
        return Refusal{413, "The request's body is too large."};
    head.keepAlive = head.http11 ? !head.listNames("connection", "close") : head.listNames("connection", "keep-alive");
    return head;
}

Refusal checkWebSocketHandshake(const RequestHead &head)
{
    if (head.method != "GET" || !head.http11 || head.framing != RequestHead::Framing::None)
        return {400, "A WebSocket begins with a GET of HTTP/1.1 without a body."};
    if (head.field("sec-websocket-version") != "13")
        return {426, "The WebSocket version spoken here is 13."};
    const auto key = QByteArray::fromBase64Encoding(
        head.field("sec-websocket-key"), QByteArray::Base64Encoding | QByteArray::AbortOnBase64DecodingErrors);
    if (!key || key.decoded.size() != 16)
        return {400, "Sec-WebSocket-Key must be 16 bytes in base64."};
    return {0, {}};
}

} // namespace baton
