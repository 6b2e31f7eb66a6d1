// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "server/api/reply.h"

#include "model/json/responsejson.h"
#include "model/text/printable.h"

namespace baton {

HttpReply jsonReply(QByteArray json, int status)
{
    return {status, QByteArrayLiteral("application/json; charset=UTF-8"), std::move(json), {}};
}

HttpReply okReply(const QString &message, const QByteArray &details, const Phrase &reason)
{
    return jsonReply(okResponse(message, details, reason));
}

HttpReply warned(HttpReply reply, const QString &warning)
{
    constexpr qsizetype kLongest = 1200; // proxies limit a response's head to 4 KiB
    if (!warning.isEmpty())
        reply.fields.emplaceBack("Warning",
                                 QByteArrayLiteral("199 baton \"")
                                     + printable(warning.left(kLongest)).replace(u'"', u'\'').toUtf8() + '"');
    return reply;
}

HttpReply errorReply(const QString &message, int status, const QByteArray &details)
{
    return jsonReply(errorResponse(message, details), status);
}

HttpReply errorReply(const Error &error)
{
    return jsonReply(errorResponse(error), 500);
}

HttpReply textReply(int status, const QByteArray &text)
{
    return {status, QByteArrayLiteral("text/plain; charset=utf-8"), text, {}};
}

} // namespace baton
