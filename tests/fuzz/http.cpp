// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "server/api/edge/bodyreader.h"
#include "server/api/edge/forwarding.h"
#include "server/api/edge/requesthead.h"
#include "server/api/router.h"
#include "tests/fuzz/fuzz.h"

using namespace baton;
using namespace baton::test;

static QByteArray printed(const RequestHead &head)
{
    QByteArray text = head.method + ' ' + head.path;
    if (!head.query.isNull())
        text += '?' + head.query;
    text += head.http11 ? " HTTP/1.1\r\n" : " HTTP/1.0\r\n";
    for (const RequestHead::Field &field : head.fields)
        text += field.name + ": " + field.value + "\r\n";
    return text + "\r\n";
}

static void checkAgain(const RequestHead &head, const EdgeLimits &limits)
{
    const QByteArray text = printed(head);
    if (text.size() > limits.maxHeaderBytes)
        return;
    const HeadParse parse = parseHead(text, limits);
    const RequestHead *again = std::get_if<RequestHead>(&parse);
    FUZZ_LAW(again != nullptr && again->size == text.size());
    FUZZ_LAW(again->method == head.method && again->path == head.path && again->query == head.query);
    FUZZ_LAW(again->framing == head.framing && again->contentLength == head.contentLength);
    FUZZ_LAW(again->keepAlive == head.keepAlive && again->fields.size() == head.fields.size());
    FUZZ_LAW(printed(*again) == text);
}

/// However the body comes in pieces, it is the same body, and what follows it is left.
static void checkBody(const RequestHead &head, QByteArrayView rest, const EdgeLimits &limits)
{
    BodyReader whole(head.framing, head.contentLength, limits.maxBodyBytes);
    const qsizetype taken = whole.take(rest);
    FUZZ_LAW(taken >= 0 && taken <= rest.size());
    FUZZ_LAW(whole.state() != BodyReader::State::More || taken == rest.size());
    FUZZ_LAW(whole.body().size() <= limits.maxBodyBytes);
    BodyReader pieces(head.framing, head.contentLength, limits.maxBodyBytes);
    qsizetype at = 0;
    while (at < rest.size() && pieces.state() == BodyReader::State::More) {
        FUZZ_LAW(pieces.wanted() > 0);
        at += pieces.take(rest.sliced(at, 1));
    }
    FUZZ_LAW(pieces.state() == whole.state() && at == taken && pieces.body() == whole.body());
    if (whole.state() == BodyReader::State::Complete && head.framing == RequestHead::Framing::Length)
        FUZZ_LAW(whole.body().size() == head.contentLength);
}

/// Nothing is decided before the head is there, and nothing that comes behind changes it.
static void checkPrefixes(const RequestHead &head, QByteArrayView bytes, const EdgeLimits &limits)
{
    for (qsizetype size = 0; size < head.size; size += 1 + head.size / 16)
        FUZZ_LAW(std::holds_alternative<NeedMore>(parseHead(bytes.first(size), limits)));
    FUZZ_LAW(std::holds_alternative<RequestHead>(parseHead(bytes.first(head.size), limits)));
}

static void checkRoute(const RequestHead &head)
{
    static const Router plain(operations(), QString(), QStringLiteral("/api/status"));
    static const Router prefixed(operations(), QStringLiteral("/x"), QStringLiteral("/alive"));
    const auto found = plain.match(head.path);
    // The root may be called with and without its slash, and with a prefix it has one more.
    FUZZ_LAW(head.path.startsWith("//") || found.has_value() == prefixed.match("/x" + head.path).has_value()
             || plain.isStatus(head.path));
    if (!found)
        return;
    FUZZ_LAW(found->operation != nullptr);
    for (const auto &[name, value] : found->parameters)
        FUZZ_LAW(found->has(name) && found->value(name) == value);
}

extern "C" int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
    EdgeLimits limits;
    limits.maxHeaderBytes = 2048;
    limits.maxBodyBytes = 512;
    const QByteArray bytes = inputBytes(data, size);
    const Result<HttpReply> reply = forwardedReply(bytes);
    FUZZ_LAW(!reply.ok() || (reply->status >= 200 && bytes.endsWith("\r\n\r\n" + reply->body)));
    const HeadParse parse = parseHead(bytes, limits);
    if (const Refusal *refusal = std::get_if<Refusal>(&parse)) {
        FUZZ_LAW(refusal->status >= 400 && refusal->status < 600 && !refusal->why.isEmpty());
        return 0;
    }
    const RequestHead *head = std::get_if<RequestHead>(&parse);
    if (head == nullptr) {
        FUZZ_LAW(bytes.size() <= limits.maxHeaderBytes);
        return 0;
    }
    FUZZ_LAW(head->size > 0 && head->size <= bytes.size());
    FUZZ_LAW(head->framing == RequestHead::Framing::Length || head->contentLength == 0);
    checkPrefixes(*head, bytes, limits);
    checkAgain(*head, limits);
    checkBody(*head, QByteArrayView(bytes).sliced(head->size), limits);
    checkRoute(*head);
    const Refusal handshake = checkWebSocketHandshake(*head);
    FUZZ_LAW(handshake.status == 0 || !handshake.why.isEmpty());
    return 0;
}
