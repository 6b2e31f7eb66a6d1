// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "model/json/instancejson.h"
#include "model/planning/plan/plan.h"
#include "model/text/quotedtext.h"
#include "tests/fuzz/fuzz.h"

#include <QJsonArray>
#include <QJsonDocument>

using namespace baton;
using namespace baton::test;

static QJsonDocument parsed(const QByteArray &json)
{
    QJsonParseError error;
    const QJsonDocument document = QJsonDocument::fromJson(json, &error);
    FUZZ_LAW(error.error == QJsonParseError::NoError);
    return document;
}

/// Reading forgets what the wire does not tell; from then on an instance stays the same.
static void checkInstance(const QJsonObject &json)
{
    const auto server = serverFromJson(json);
    if (!server.ok())
        return FUZZ_LAW(!server.error().message.isEmpty());
    WireContext context;
    context.now = Mono(24h);
    context.wall = Wall(std::chrono::seconds(1'700'000'000));
    const QByteArray first = toJson(*server, context);
    const QJsonObject written = parsed(first).object();
    FUZZ_LAW(written.size() == 87);
    const auto again = serverFromJson(written);
    FUZZ_LAW(again.ok() && again->key() == server->key());
    FUZZ_LAW(again->instance.replication.lastIoError == server->instance.replication.lastIoError);
    // How long a downtime lasts is told from when the server was seen.
    if (again->marks.downtime && !again->everSeen)
        return;
    const QByteArray once = toJson(*again, context);
    const auto last = serverFromJson(parsed(once).object());
    FUZZ_LAW(last.ok() && toJson(*last, context) == once);
}

static void checkPlan(const QJsonObject &json)
{
    const auto plan = planFromJson(json);
    if (!plan.ok())
        return FUZZ_LAW(!plan.error().message.isEmpty());
    const QJsonObject written = toJson(*plan);
    const auto again = planFromJson(written);
    FUZZ_LAW(again.ok() && again->hash() == plan->hash());
    FUZZ_LAW(toJson(*again) == written);
    FUZZ_LAW(parsed(QJsonDocument(written).toJson(QJsonDocument::Compact)).object() == written);
}

/// Whatever text is written comes back from any reader of JSON.
static void checkText(const QString &text)
{
    JsonWriter out;
    out.beginObject();
    out.text("text", text);
    out.anyName(text);
    out.real(double(text.size()) / 3);
    out.name("list");
    out.beginArray();
    out.text(text);
    out.null();
    out.endArray();
    out.endObject();
    const QJsonObject read = parsed(out.take()).object();
    // Half a character (a lone surrogate) cannot be written in UTF-8.
    const QString whole = QString::fromUtf8(text.toUtf8());
    FUZZ_LAW(read.contains(whole));
    FUZZ_LAW(whole == u"text" || read[u"text"].toString() == whole);
    FUZZ_LAW(whole == u"list" || read[u"list"].toArray().first().toString() == whole);
    const QString quoted = quotedAscii(whole);
    FUZZ_LAW(unquotedAscii(quoted) == whole);
    FUZZ_LAW(std::all_of(quoted.begin(), quoted.end(), [](QChar c) { return c.unicode() >= 32 && c.unicode() < 127; }));
}

extern "C" int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
    const QByteArray bytes = inputBytes(data, size);
    checkText(QString::fromUtf8(bytes));
    const QJsonObject json = QJsonDocument::fromJson(bytes).object();
    checkInstance(json);
    checkPlan(json);
    return 0;
}
