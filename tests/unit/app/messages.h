// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "app/state/reducer.h"

#include <QJsonArray>
#include <QJsonDocument>
#include <QJsonObject>

/// Short ways to write the feed's messages in tests.
namespace baton::test {

inline QString words(const char *text)
{
    return QString::fromLatin1(text);
}

inline QJsonObject keyJson(const QString &host, int port = 3306)
{
    return {{words("Hostname"), host}, {words("Port"), port}};
}

/// A server of a cluster that is named after `root`; replicates from `master` unless that is empty.
inline QJsonObject serverJson(const QString &host, const QString &master, const QString &root, QJsonObject more = {})
{
    QJsonObject instance{
        {words("Key"), keyJson(host)},       {words("ClusterName"), root + words(":3306")},
        {words("Version"), words("8.0.36")}, {words("VersionComment"), words("MySQL Community Server")},
        {words("LogBinEnabled"), true},      {words("Binlog_format"), words("ROW")},
        {words("Problems"), QJsonArray()}};
    if (!master.isEmpty()) {
        instance[words("MasterKey")] = keyJson(master);
        instance[words("UsingOracleGTID")] = true;
        instance[words("ReplicationSQLThreadState")] = 1;
        instance[words("ReplicationIOThreadState")] = 1;
        instance[words("ReplicationLagSeconds")] = QJsonObject{{words("Int64"), 0}, {words("Valid"), true}};
    }
    QJsonObject observation{{words("contact"), words("answered")}, {words("answeredAgoMs"), 100}};
    for (auto it = more.begin(); it != more.end(); ++it)
        (it.key().at(0).isUpper() ? instance : observation)[it.key()] = it.value();
    return {{words("instance"), instance}, {words("observation"), observation}};
}

inline QByteArray json(const QJsonObject &object)
{
    return QJsonDocument(object).toJson(QJsonDocument::Compact);
}

inline QByteArray snapshotOf(const QList<QJsonObject> &servers, qint64 epoch = 1, int number = 0, QJsonObject more = {})
{
    QJsonArray instances;
    for (const QJsonObject &server : servers)
        instances << server;
    more[words("type")] = words("snapshot");
    more[words("seq")] = QStringLiteral("%1:%2").arg(epoch).arg(number);
    more[words("at")] = words("2026-01-01T00:00:00.000Z");
    more[words("instances")] = instances;
    return json(more);
}

inline QByteArray changeOf(int number, const char *kind, QJsonObject more, qint64 epoch = 1)
{
    more[words("type")] = words("change");
    more[words("seq")] = QStringLiteral("%1:%2").arg(epoch).arg(number);
    more[words("kind")] = words(kind);
    return json(more);
}

inline QByteArray serverChange(int number, const QJsonObject &server)
{
    return changeOf(number, "instance-changed", {{words("server"), server}});
}

/// An entry of an assessment's `servers`.
inline QJsonObject verdictJson(const char *host, const char *state, const QStringList &roles = {},
                               const char *label = "")
{
    return {{words("server"), words(host) + words(":3306")},
            {words("state"), words(state)},
            {words("label"), words(label).isEmpty() ? QJsonValue() : QJsonObject{{words("code"), words(label)}}},
            {words("roles"), QJsonArray::fromStringList(roles)}};
}

inline QByteArray verdictsChange(int number, const char *root, const QJsonArray &servers)
{
    const QJsonObject assessment{{words("cluster"), words(root) + words(":3306")}, {words("servers"), servers}};
    return changeOf(number, "assessment-changed", {{words("assessment"), assessment}});
}

/// 2026-01-01T00:00:01Z: one second after the snapshot was made.
constexpr LocalMs kNow = 1767225601000;

/// A master `m` with the replicas `a`, `b` and, below `b`, `c`.
inline QByteArray smallFleet()
{
    const QString m = words("m");
    return snapshotOf({serverJson(m, {}, m), serverJson(words("a"), m, m), serverJson(words("b"), m, m),
                       serverJson(words("c"), words("b"), m)});
}

} // namespace baton::test
