// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "model/base/result.h"
#include "model/topology/fleet.h"

#include <QJsonValue>

// The decisions of a seed, from values alone.
namespace baton {

/// Whether the data directory of `target` may be deleted. `isRunning` is what its agent reports; an error is not taken for "stopped".
Status checkSeedTarget(const InstanceKey &target, const Result<bool> &isRunning, const FleetSnapshot &fleet);
/// The path of the snapshot to mount, from the source's responses to `lvs-snapshots` and `mount`.
Result<QString> chooseSeedVolume(const QString &source, const QJsonValue &volumes, const QJsonValue &mount);
/// An agent passes the path to a shell without quoting it, so only the characters of LVM's names are allowed.
Status checkVolumePath(const QString &path);
/// The bytes to copy, from the source's response to `mount`. An error unless a snapshot with MySQL data is mounted.
Result<qint64> seedSize(const QString &source, const QJsonValue &mount);
Status checkSeedSpace(const QString &target, qint64 size, qint64 available);

/// What the agents report of a running copy. Values that could not be read are empty.
struct CopyReport {
    std::optional<bool> received; ///< whether the receiver succeeded, once it has ended
    std::optional<bool> sent;     ///< the same of the sender
    Duration sinceGrowth{};       ///< of the target's data directory
    QString sizeError{};          ///< why its size could not be read
};

/// True once the copy is complete, false while it runs, an error if it has failed or stalled.
Result<bool> isCopied(const CopyReport &report);

} // namespace baton
