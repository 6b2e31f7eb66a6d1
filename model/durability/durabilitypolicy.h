// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QMap>
#include <QStringList>

#include <optional>

namespace baton {

/// The values of the key Durability, from the weakest to the strictest.
enum class DurabilityPolicy { Unmanaged, Lossless, Strict };

QString toString(DurabilityPolicy policy);
std::optional<DurabilityPolicy> parseDurabilityPolicy(const QString &text);

/// The keys Durability and DurabilityAcrossDataCenters. A value for all clusters has the filter `*`.
struct DurabilitySettings {
    QMap<QString, DurabilityPolicy> byFilter; ///< see clusterMatches()
    QStringList acrossDataCenters;            ///< cluster filters

    /// Differs whenever one of the two keys does. Stored.
    QString digest() const;
};

} // namespace baton
