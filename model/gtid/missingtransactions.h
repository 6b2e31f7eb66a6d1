// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "model/gtid/divergence.h"

#include <QJsonObject>

// Transactions that a server once had and has lost, as after a restore from an older copy. Other servers show them.

namespace baton {

/// The server's past after a complete response.
ServerPast pastAfter(const Server &before, const Server &after);

/// ServerPast::lostGtids after a response. `replicas` gives the last known state of the server's direct replicas.
QString lostGtidsAfter(const Server &before, const Server &after, const std::function<QList<ServerPtr>()> &replicas);

/// The server_id with which a MySQL has written under each of its server_uuids, the present one included.
QMap<QString, quint32> serverIdsOf(const Server &server);

/// The members of a ServerPast in a stored JSON object, which may have others.
QJsonObject toJson(const ServerPast &past);
ServerPast serverPastFrom(const QJsonObject &json);

/// The text form of ServerPast::serverIds, for records.
QString serverIdsToText(const QMap<QString, quint32> &serverIds);
QMap<QString, quint32> serverIdsFromText(const QString &text);

/// The transactions of `source` that `server` wrote under its present server_id and now lacks. As a replica it would discard them.
/// Meaningful only for a read-only server, since `source` may have been probed later.
Divergence missingOwnTransactions(const Server &server, const Instance &source);

/// Whether a MariaDB's binlog state ends before its own last transaction on `source`. It has discarded the rest, unless it was loaded from
/// a dump since.
bool mayHaveDiscardedOwn(const Instance &server, const Instance &source);

/// The same for a MariaDB that came back as a replica by itself, and whose binlog may have no transaction of its own at all.
bool hasResumedWithoutOwn(const Server &server, const Instance &source);

/// The transactions that `master` has sent to `replica` and now lacks; `replica` may be a last known state. Without GTIDs the count is 1,
/// and the text is the binlog position that the replica has read.
Divergence missingSentTransactions(const Instance &master, const Instance &replica);

} // namespace baton
