// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "server/ha/raftentries.h"

#include <QtEndian>

namespace baton {

constexpr qsizetype kEntryHead = 16;

static qsizetype packedSize(qsizetype bytes)
{
    return kEntryHead + (bytes + 7) / 8 * 8;
}

QByteArray packEntry(const RaftEntry &entry)
{
    QByteArray packed(packedSize(entry.bytes.size()), '\0');
    qToLittleEndian(entry.ticket, packed.data());
    qToLittleEndian(quint64(entry.bytes.size()), packed.data() + 8);
    std::copy(entry.bytes.cbegin(), entry.bytes.cend(), packed.begin() + kEntryHead);
    return packed;
}

std::optional<RaftEntry> unpackEntry(QByteArrayView packed)
{
    if (packed.size() < kEntryHead)
        return std::nullopt;
    const auto size = qFromLittleEndian<quint64>(packed.data() + 8);
    if (size > quint64(packed.size()) || packedSize(qsizetype(size)) > packed.size())
        return std::nullopt;
    return RaftEntry{qFromLittleEndian<quint64>(packed.data()),
                     packed.sliced(kEntryHead, qsizetype(size)).toByteArray()};
}

QByteArray packSnapshot(const QList<IndexedEntry> &entries)
{
    QByteArray packed;
    for (const IndexedEntry &entry : entries)
        packed += packEntry({entry.index, entry.bytes});
    return packed;
}

std::optional<QList<IndexedEntry>> unpackSnapshot(QByteArrayView packed)
{
    QList<IndexedEntry> entries;
    while (!packed.isEmpty()) {
        const std::optional<RaftEntry> entry = unpackEntry(packed);
        if (!entry)
            return std::nullopt;
        entries.append({entry->ticket, entry->bytes});
        packed = packed.sliced(packedSize(entry->bytes.size()));
    }
    return entries;
}

} // namespace baton
