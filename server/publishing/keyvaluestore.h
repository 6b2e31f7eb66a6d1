// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "server/publishing/destination.h"

namespace baton {

/// A key-value store that can change several keys at once, on a condition.
class KeyValueStore : public Destination
{
public:
    /// Writes the entry's keys and its generation, unless the store has a higher one: with another master that is a Conflict.
    Status deliver(const QString &prefix, const PublishedMaster &entry) final;
    Status checkRoute(const QString &prefix, const PublishedMaster &entry) final;

    struct Value {
        QString text;
        qint64 version = 0; ///< changes with every write of the key
    };
    /// Keys that do not exist are left out.
    using Reading = QHash<QString, Value>;
    using Pairs = QList<std::pair<QString, QString>>;

protected:
    /// `keys.first()` is the beginning of all others.
    virtual Result<Reading> read(const QStringList &keys) = 0;
    /// Writes all of them, parents first, or none: false when `guard`, the last of them, is no longer as in `before`.
    virtual Result<bool> write(const Pairs &pairs, const QString &guard, const Reading &before) = 0;
};

} // namespace baton
