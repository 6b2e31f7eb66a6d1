// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "model/assessment/assessment.h"
#include "model/drains/drainselection.h"
#include "model/planning/changes/changeorder.h"

namespace baton {

/// What a drain has stored about one of its servers.
struct DrainedServer {
    bool mayMove = false;          ///< it was a master in the preview, and has been one ever since
    bool mayBeUnprotected = false; ///< the preview named its cluster, and --allow-unprotected was given
    Wall movingSince{};            ///< set while its cluster has one of the places that Drain::parallel allows
    bool operator==(const DrainedServer &) const = default;
};

/// The stored part of a drain. It outlives a request, a process and a leader.
struct Drain {
    static constexpr int kMostParallel = 32;

    qint64 id = 0;
    DrainSelection selection{};
    QString owner{}, reason{};
    Wall began{};
    Duration expected = 24h;
    int parallel = 1;
    QMap<InstanceKey, DrainedServer> servers{}; ///< only those with something to store
    QString stop{};                             ///< why it moves nothing more until a person orders it again
    bool wasSafe = false;                       ///< since it was last ordered
    Wall undrained{}, ended{};
    QString leftUndone{}; ///< by the undrain

    bool isInForce() const { return undrained == Wall{}; }
    bool isOverdue(Wall now) const { return isInForce() && now - began > expected; }
    bool operator==(const Drain &) const = default;
};

/// The records of these drains, by keys that begin with `prefix`. Each server has its own, because a drain of a data centre would not fit
/// into one. The JSON is a stored format.
QHash<QString, QString> drainRecords(const QString &prefix, const QList<Drain> &drains);
/// The oldest first. Empty records are ignored.
QList<Drain> drainsFrom(const QString &prefix, const QHash<QString, QString> &records);

enum class DrainState {
    Working,
    Blocked, ///< it needs a person
    Done,    ///< safe to switch off; or, after an undrain, back in service
};

/// A drain's part in one cluster.
struct DrainedCluster {
    QString name, title;
    QList<InstanceKey> servers{}; ///< the selected ones, in order
    DrainState state = DrainState::Working;
    Phrase why{};                      ///< unless it is done
    QList<ChangeOrder> changes{};      ///< those that are left
    Phrases notes{};                   ///< what the drain gives up
    bool needsConsent = false;         ///< one of them needs --allow-unprotected
    bool isGivingUpProtection = false; ///< it has that consent, and nothing is left to move
    Wall waitsSince{};
    Wall readersLeft{};
};

/// A drain as the leader has last judged it. Only `drain` is stored.
struct DrainStatus {
    Drain drain;
    DrainState state = DrainState::Working;
    Phrase why{};    ///< what concerns no single cluster
    Phrases notes{}; ///< likewise; only in a preview
    QList<DrainedCluster> clusters{};
    bool isReady = false; ///< it is safe once its servers have their tags
    /// By replica and source: an undrained replica has caught up when it has got there.
    QMap<std::pair<InstanceKey, InstanceKey>, Coordinates> targets{};
};

} // namespace baton
