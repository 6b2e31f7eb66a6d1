// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "server/usecases/explain/notedchecks.h"

#include "model/json/jsonwriter.h"
#include "server/store/tables/keyvaluetable.h"

#include <QJsonArray>
#include <QJsonDocument>
#include <QUrl>

namespace baton {

using namespace Qt::StringLiterals;

namespace {

/// A value has 64 kB on a server. The worst results are kept.
QByteArray fittingJson(const QList<Check> &checks)
{
    constexpr qsizetype kMostBytes = 60'000;
    for (qsizetype count = checks.size();; count /= 2) {
        QList<Check> kept = checks.first(count);
        if (count < checks.size())
            kept << Check{kUnknownRule.toString(), CheckSeverity::Info, checks[count].servers.mid(0, 1),
                          QStringLiteral("%1 more results are not shown.").arg(checks.size() - count),
                          u"baton doctor"_s};
        JsonWriter out;
        writeChecks(out, kept);
        if (out.result().size() <= kMostBytes || count == 0)
            return out.take();
    }
}

} // namespace

Status NotedChecks::note(const QString &cluster, const QList<Check> &checks, Wall now)
{
    const QString key = kChecksUnder + QString::fromLatin1(QUrl::toPercentEncoding(cluster, ":"));
    return KeyValueTable(m_database)
        .set(key, checks.isEmpty() ? QString() : QString::fromUtf8(fittingJson(checks)), now);
}

Result<NotedChecks::ByCluster> NotedChecks::all()
{
    BATON_TRY(rows, KeyValueTable(m_database).valuesUnder(kChecksUnder));
    ByCluster checks;
    for (auto row = rows.cbegin(); row != rows.cend(); ++row)
        checks.insert(QUrl::fromPercentEncoding(row.key().mid(kChecksUnder.size()).toLatin1()),
                      readChecks(QJsonDocument::fromJson(row->toUtf8()).array()));
    return checks;
}

} // namespace baton
