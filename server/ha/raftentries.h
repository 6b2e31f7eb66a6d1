// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "model/base/result.h"

#include <QByteArray>
#include <QList>

namespace baton {

/// An entry as it stands in the log: the number of its proposer's ticket, its size, and its bytes, padded to a multiple of 8.
struct RaftEntry {
    quint64 ticket = 0;
    QByteArray bytes;
    friend bool operator==(const RaftEntry &, const RaftEntry &) = default;
};
QByteArray packEntry(const RaftEntry &entry);
std::optional<RaftEntry> unpackEntry(QByteArrayView packed);

/// A snapshot is a short log: the store's image with the index that it was taken at, and the entries that were committed while it was
/// taken. Each stands there as above, with its index in place of a ticket.
struct IndexedEntry {
    quint64 index = 0;
    QByteArray bytes;
    friend bool operator==(const IndexedEntry &, const IndexedEntry &) = default;
};
QByteArray packSnapshot(const QList<IndexedEntry> &entries);
std::optional<QList<IndexedEntry>> unpackSnapshot(QByteArrayView packed);

} // namespace baton
