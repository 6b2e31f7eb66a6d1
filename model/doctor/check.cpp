// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "model/doctor/check.h"

#include "model/base/phrasejson.h"
#include "model/json/jsonwriter.h"
#include "model/text/printable.h"

#include <QJsonArray>

namespace baton {

using namespace Qt::StringLiterals;

QString toString(CheckSeverity severity)
{
    switch (severity) {
    case CheckSeverity::Critical: return u"critical"_s;
    case CheckSeverity::Warning: return u"warning"_s;
    case CheckSeverity::Info: break;
    }
    return u"info"_s;
}

QStringList checkLines(const QList<Check> &checks)
{
    QStringList lines;
    for (const Check &check : checks) {
        QStringList servers;
        for (const InstanceKey &key : check.servers)
            servers << key.toString();
        const QString title =
            check.rule == kUnknownRule ? u"UNKNOWN"_s : toString(check.severity).toUpper() + u' ' + check.rule;
        lines << printable(u"  %1: %2"_s.arg(title, servers.join(u", "))) << u"    "_s + printable(check.consequence)
              << u"    Remedy: "_s + printable(check.remedy);
    }
    return lines;
}

void writeChecks(JsonWriter &out, const QList<Check> &checks)
{
    out.beginArray();
    for (const Check &check : checks) {
        out.beginObject();
        out.text("rule", check.rule);
        out.text("severity", toString(check.severity));
        out.name("servers");
        out.beginArray();
        for (const InstanceKey &key : check.servers)
            out.text(key.toString());
        out.endArray();
        out.phrase("consequence", check.consequence);
        out.phrase("remedy", check.remedy);
        out.endObject();
    }
    out.endArray();
}

QList<Check> readChecks(const QJsonArray &array)
{
    QList<Check> checks;
    for (const auto &entry : array) {
        const QJsonValue one = entry;
        Check check;
        check.rule = one[u"rule"].toString();
        for (const CheckSeverity severity : {CheckSeverity::Critical, CheckSeverity::Info}) {
            if (one[u"severity"].toString() == toString(severity))
                check.severity = severity;
        }
        for (const auto &server : one[u"servers"].toArray())
            check.servers << InstanceKey::fromString(server.toString()).valueOr({});
        check.consequence = phraseIn(one, u"consequence"_s);
        check.remedy = phraseIn(one, u"remedy"_s);
        checks << check;
    }
    return checks;
}

} // namespace baton
