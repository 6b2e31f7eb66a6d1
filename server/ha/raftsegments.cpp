// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "server/ha/raftsegments.h"

#include <QDir>
#include <QtEndian>

namespace baton {
namespace {

/// Open segments are allocated at this size. The library handles an incomplete write within one by itself.
constexpr qint64 kSegmentSize = qint64(8) << 20;

/// The layout is documented in <raft/uv.h>: a format number, then batches. A batch has two checksums, the number of its entries, a
/// header for each entry that ends with its size, and the entries, padded to 8 bytes.
bool endsWithinBatch(QByteArrayView segment)
{
    constexpr quint64 kWord = 8;
    constexpr quint64 kHeader = 16;
    const auto size = quint64(segment.size());
    quint64 at = kWord;
    while (at < size) {
        if (size - at < kHeader)
            return true;
        const auto count = qFromLittleEndian<quint64>(segment.data() + at + kWord);
        if (count == 0) // the unused rest
            return false;
        const quint64 headers = at + kHeader;
        if (count > (size - headers) / kHeader)
            return true;
        at = headers + count * kHeader;
        for (quint64 entry = 1; entry <= count; ++entry) {
            const auto bytes = qFromLittleEndian<quint32>(segment.data() + headers + entry * kHeader - sizeof(quint32));
            at += (bytes + kWord - 1) / kWord * kWord;
        }
    }
    return size > 0 && at > size;
}

} // namespace

QString truncatedSegmentIn(const QString &directory)
{
    for (const QFileInfo &segment : QDir(directory).entryInfoList({QStringLiteral("open-*")}, QDir::Files)) {
        QFile file(segment.filePath());
        if (segment.size() != kSegmentSize && file.open(QIODevice::ReadOnly) && endsWithinBatch(file.readAll()))
            return segment.fileName();
    }
    return {};
}

} // namespace baton
