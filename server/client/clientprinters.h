// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "server/client/clientcommands.h"

/// How answers become lines; each function is a ClientPrinter, or the verdict of a command.
namespace baton::clientprint {

Result<QStringList> nothing(const QJsonValue &payload, const ClientArguments &arguments);
/// A text or a number as it is, lines and blanks kept.
Result<QStringList> text(const QJsonValue &payload, const ClientArguments &arguments);
/// The member `text`, without the end of its last line.
Result<QStringList> told(const QJsonValue &payload, const ClientArguments &arguments);
/// The member `text` of each in a list.
Result<QStringList> toldOfEach(const QJsonValue &payload, const ClientArguments &arguments);
/// The member `line` of a job, or of each in a list.
Result<QStringList> jobLines(const QJsonValue &payload, const ClientArguments &arguments);
/// Conflict when a cluster in the list is not ready for a failover.
Status allReady(const QJsonValue &payload);
/// Of a node's health: the host name of the raft leader, which has to be the node that answers.
Result<QStringList> raftLeaderHost(const QJsonValue &payload, const ClientArguments &arguments);
/// The answer as compact JSON.
Result<QStringList> json(const QJsonValue &payload, const ClientArguments &arguments);
/// A list of texts.
Result<QStringList> lines(const QJsonValue &payload, const ClientArguments &arguments);
/// The server of -i, where the answer names none.
Result<QStringList> asked(const QJsonValue &payload, const ClientArguments &arguments);
/// host:port of an instance or a key; the same of a list, where null is an empty one.
Result<QStringList> key(const QJsonValue &payload, const ClientArguments &arguments);
Result<QStringList> keys(const QJsonValue &payload, const ClientArguments &arguments);
/// Those that -pattern matches.
Result<QStringList> matchingKeys(const QJsonValue &payload, const ClientArguments &arguments);
Result<QStringList> brokenKeys(const QJsonValue &payload, const ClientArguments &arguments);
Result<QStringList> runningKeys(const QJsonValue &payload, const ClientArguments &arguments);
/// Servers that a recovery left behind, by the reason of their downtime.
Result<QStringList> lostKeys(const QJsonValue &payload, const ClientArguments &arguments);
/// What the topology's drawing shows behind the name of the server of -i.
Result<QStringList> status(const QJsonValue &payload, const ClientArguments &arguments);
Result<QStringList> masterKey(const QJsonValue &payload, const ClientArguments &arguments);
Result<QStringList> keyIfRunning(const QJsonValue &payload, const ClientArguments &arguments);
Result<QStringList> keyIfStopped(const QJsonValue &payload, const ClientArguments &arguments);
/// `replica<master`.
Result<QStringList> belowMaster(const QJsonValue &payload, const ClientArguments &arguments);
/// A name, or nothing when the answer has none.
Result<QStringList> textIfAny(const QJsonValue &payload, const ClientArguments &arguments);
Result<QStringList> errant(const QJsonValue &payload, const ClientArguments &arguments);
Result<QStringList> clusterName(const QJsonValue &payload, const ClientArguments &arguments);
Result<QStringList> clusterAlias(const QJsonValue &payload, const ClientArguments &arguments);
Result<QStringList> clusterDomain(const QJsonValue &payload, const ClientArguments &arguments);
Result<QStringList> clusterNames(const QJsonValue &payload, const ClientArguments &arguments);
Result<QStringList> clusterAliases(const QJsonValue &payload, const ClientArguments &arguments);
Result<QStringList> dominantDataCenter(const QJsonValue &payload, const ClientArguments &arguments);
/// `host:port rule` of each.
Result<QStringList> promotionRules(const QJsonValue &payload, const ClientArguments &arguments);
Result<QStringList> keyValues(const QJsonValue &payload, const ClientArguments &arguments);
/// Time, server, what and text, separated by tabs.
Result<QStringList> happenings(const QJsonValue &payload, const ClientArguments &arguments);
/// The server that a recovery promoted.
Result<QStringList> successor(const QJsonValue &payload, const ClientArguments &arguments);
Result<QStringList> analysis(const QJsonValue &payload, const ClientArguments &arguments);

} // namespace baton::clientprint
