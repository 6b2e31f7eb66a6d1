// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "model/json/responsejson.h"

#include "model/json/jsonwriter.h"
#include "model/json/wire.h"

namespace baton {

static QByteArray response(QStringView code, const Phrase &message, const QByteArray &details,
                           const Phrase &reason = {})
{
    JsonWriter out;
    out.beginObject();
    out.text("Code", code);
    // A response without a reason has only the members that orchestrator sends.
    out.phrase("Message", reason.code().isEmpty() ? Phrase(QString(message)) : message);
    out.name("Details");
    details.isEmpty() ? out.null() : out.raw(details);
    if (!reason.code().isEmpty()) {
        out.name("Reason");
        out.beginObject();
        out.text("code", reason.code());
        out.name("args");
        writeTexts(out, reason.args());
        out.endObject();
    }
    out.endObject();
    return out.take();
}

QByteArray okResponse(const QString &message, const QByteArray &details, const Phrase &reason)
{
    return response(u"OK", message, details, reason);
}

QByteArray errorResponse(const QString &message, const QByteArray &details)
{
    return response(u"ERROR", message, details);
}

QByteArray errorResponse(const Error &error, const QByteArray &details)
{
    return response(u"ERROR", error.message, details, error.reason);
}

} // namespace baton
