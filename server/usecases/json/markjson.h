// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "model/json/wire.h"
#include "server/usecases/marking.h"

namespace baton {

/// What people decide, in the API's JSON.
void write(JsonWriter &out, const Maintenance &lock, const WireContext &context);
/// `expiry` is CandidateInstanceExpireMinutes.
void write(JsonWriter &out, const PromotionMark &mark, Duration expiry, const WireContext &context);
void write(JsonWriter &out, const AuditEntry &entry, const WireContext &context);
void write(JsonWriter &out, const BlockedRecovery &blocked, const WireContext &context);
void write(JsonWriter &out, const KeyValue &pair);
/// One member of the object that hostname-resolve-cache returns.
void writeCachedName(JsonWriter &out, const QString &host, const QString &resolved, Wall expires);
/// `["name=value"]`
QByteArray tagsToJson(const Tags &tags);
/// PoolInstancesMap: pool → members, `{}` for none.
QByteArray poolsToJson(const QList<PooledServer> &members);
QByteArray toJson(const InstanceKey &key);
/// Sorted by host and port.
QByteArray toJson(const QList<InstanceKey> &keys);
QByteArray toJson(const QString &text);

} // namespace baton
