// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QMap>
#include <QStringList>

#include <chrono>
#include <optional>

namespace baton {

/// The values of the key Durability, from the weakest to the strictest.
enum class DurabilityPolicy { Unmanaged, Lossless, Strict };

QString toString(DurabilityPolicy policy);
std::optional<DurabilityPolicy> parseDurabilityPolicy(const QString &text);

/// The values of the key DurabilityFailureDomain: what may fail together with the master, from the smallest to the largest.
enum class FailureDomain { Server, Host, Environment };

QString toString(FailureDomain domain);
std::optional<FailureDomain> parseFailureDomain(const QString &text);

/// The keys whose names begin with Durability. A value for all clusters has the filter `*`.
struct DurabilitySettings {
    QMap<QString, DurabilityPolicy> byFilter; ///< see clusterMatches()
    QStringList acrossDataCenters;            ///< cluster filters

    /// DurabilityAloneAfterSeconds. After this long without an acknowledgement, other replicas take over, or the master goes on alone.
    std::chrono::seconds aloneAfter{3};
    QMap<QString, FailureDomain> failureDomains{}; ///< by cluster filter

    /// Differs whenever one of the keys with cluster filters does. Stored.
    QString digest() const;
};

} // namespace baton
