// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "model/base/time.h"
#include "model/binlog/coordinates.h"
#include "model/json/jsonwriter.h"
#include "model/topology/instancekey.h"
#include "model/topology/policy.h"

#include <QJsonValue>
#include <QList>
#include <QStringList>
#include <optional>

namespace baton {

/// How the backend's own time columns look on the wire: `2006-01-02T15:04:05Z` from SQLite, with a blank from MySQL.
enum class TimeForm { Sqlite, MySql };

/// What the codecs need besides the value itself.
struct WireContext {
    Policy policy;
    Mono now = kNever;
    Wall wall;
    TimeForm timeForm = TimeForm::Sqlite;
    QString nodeHost; ///< this node, for entries that name the node that processed them
    QString nodeToken;
};

/// A stored time column; empty for Wall{}.
QString columnTime(Wall time, TimeForm form);
/// Both forms and the computed one (toSqlText); Wall{} for others.
Wall timeFromWire(const QString &text);

/// The wire's `Type` of coordinates.
enum class LogType { Binary = 0, Relay = 1 };

void write(JsonWriter &out, const InstanceKey &key);
void write(JsonWriter &out, const Coordinates &coordinates, LogType type = LogType::Binary);
/// `{"Int64":0,"Valid":false}` for nothing.
void write(JsonWriter &out, const std::optional<qint64> &number);
/// Sorted by host and port, `[]` when empty.
void writeKeys(JsonWriter &out, QList<InstanceKey> keys);
void writeTexts(JsonWriter &out, const QStringList &texts);

/// Reading is lenient: what is missing or of another type becomes the empty value.
InstanceKey keyFromJson(const QJsonValue &json);
QList<InstanceKey> keysFromJson(const QJsonValue &json);
Coordinates coordinatesFromJson(const QJsonValue &json);
std::optional<qint64> nullableFromJson(const QJsonValue &json);

} // namespace baton
