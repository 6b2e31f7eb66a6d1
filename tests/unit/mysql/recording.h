// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "server/mysql/probe/probescript.h"

#include <QDir>
#include <QFile>
#include <QJsonArray>
#include <QJsonDocument>
#include <QJsonObject>

namespace baton::test {

/// The answers of a server to the questions of a probe, one file each: a JSON object from the section to its rows, under
/// `means` what Baton must read from them, and under `from` where they come from: a real server in the sandbox
/// (`./dev sandbox sql NAME NODE QUESTION --json`), read as they came, or a manual.
struct Recording {
    QString from;
    ProbeScript script;
    QList<ResultSet> sets;
    QHash<QString, QString> means;
};

inline ResultSet recordedSet(const QJsonArray &rows)
{
    QStringList columns;
    QList<ResultSet::Row> cells;
    for (const QJsonValue &value : rows) {
        const QJsonObject row = value.toObject();
        columns = row.keys();
        ResultSet::Row texts;
        for (const QString &column : std::as_const(columns)) {
            const QJsonValue cell = row.value(column);
            texts.append(cell.isNull() ? std::nullopt : std::optional(cell.toVariant().toString()));
        }
        cells.append(texts);
    }
    return ResultSet(columns, cells);
}

/// The names of all recordings.
inline QStringList recordings()
{
    QStringList names =
        QDir(QStringLiteral(BATON_RECORDED)).entryList({QStringLiteral("*.json")}, QDir::Files, QDir::Name);
    for (QString &name : names)
        name.chop(5);
    return names;
}

/// Empty when the file cannot be read.
inline Recording recording(const QString &name)
{
    static const QList<std::pair<QString, Section>> kSections{
        {QStringLiteral("vital"), Section::Vital},
        {QStringLiteral("replicaStatus"), Section::ReplicaStatus},
        {QStringLiteral("globalStatus"), Section::GlobalStatus},
        {QStringLiteral("binlogStatus"), Section::BinlogStatus},
        {QStringLiteral("semiSync"), Section::SemiSync},
        {QStringLiteral("groupMembers"), Section::GroupMembers},
        {QStringLiteral("heartbeats"), Section::Heartbeats},
        {QStringLiteral("replicas"), Section::Replicas},
    };
    Recording result;
    QFile file(QStringLiteral(BATON_RECORDED "/%1.json").arg(name));
    if (!file.open(QIODevice::ReadOnly))
        return result;
    const QJsonObject json = QJsonDocument::fromJson(file.readAll()).object();
    result.from = json.value(QStringLiteral("from")).toString();
    const QJsonObject means = json.value(QStringLiteral("means")).toObject();
    for (auto it = means.begin(); it != means.end(); ++it)
        result.means.insert(it.key(), it.value().toString());
    for (const auto &[key, section] : kSections) {
        if (!json.contains(key))
            continue;
        result.script.sections.append(section);
        result.sets.append(recordedSet(json.value(key).toArray()));
    }
    return result;
}

} // namespace baton::test
