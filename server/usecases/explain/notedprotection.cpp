// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "server/usecases/explain/notedprotection.h"

#include "model/json/jsontext.h"
#include "server/store/tables/keyvaluetable.h"

#include <QJsonDocument>
#include <QUrl>

namespace baton {

Status NotedProtection::note(const QString &cluster, const std::optional<Protection> &protection, Wall now)
{
    const QString key = kProtectionUnder + QString::fromLatin1(QUrl::toPercentEncoding(cluster, ":"));
    return KeyValueTable(m_database).set(key, protection ? jsonText(toJson(*protection)) : QString(), now);
}

Result<NotedProtection::ByCluster> NotedProtection::all()
{
    BATON_TRY(rows, KeyValueTable(m_database).valuesUnder(kProtectionUnder));
    ByCluster noted;
    for (auto row = rows.cbegin(); row != rows.cend(); ++row)
        noted.insert(QUrl::fromPercentEncoding(row.key().mid(kProtectionUnder.size()).toLatin1()),
                     protectionFrom(QJsonDocument::fromJson(row->toUtf8()).object()));
    return noted;
}

} // namespace baton
