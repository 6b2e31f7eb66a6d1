// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "server/core/packetrows.h"

#include <QtEndian>

namespace baton {

namespace {

constexpr uchar kOk = 0x00, kNull = 0xFB, kTwoBytes = 0xFC, kThreeBytes = 0xFD, kEndOrEightBytes = 0xFE;

/// Takes a length-encoded integer from the front of `bytes`.
std::optional<quint64> takeNumber(QByteArrayView &bytes)
{
    if (bytes.isEmpty())
        return std::nullopt;
    const auto first = uchar(bytes.front());
    bytes = bytes.sliced(1);
    if (first < kNull)
        return first;
    const qsizetype size = first == kTwoBytes ? 2 : first == kThreeBytes ? 3 : first == kEndOrEightBytes ? 8 : 0;
    if (size == 0 || bytes.size() < size)
        return std::nullopt;
    quint64 number = 0;
    for (qsizetype i = 0; i < size; ++i)
        number |= quint64(uchar(bytes[i])) << (8 * i);
    bytes = bytes.sliced(size);
    return number;
}

/// Takes a length-encoded string from the front of `bytes`; a null view for NULL.
std::optional<QByteArrayView> takeText(QByteArrayView &bytes)
{
    if (!bytes.isEmpty() && uchar(bytes.front()) == kNull) {
        bytes = bytes.sliced(1);
        return QByteArrayView();
    }
    const std::optional<quint64> size = takeNumber(bytes);
    if (!size || *size > quint64(bytes.size()))
        return std::nullopt;
    return std::exchange(bytes, bytes.sliced(qsizetype(*size))).first(qsizetype(*size));
}

/// An EOF packet has its marker, the number of warnings and the status. A row that begins with the same byte is longer.
bool isEof(QByteArrayView packet)
{
    constexpr qsizetype kShortest = 5, kLongest = 8;
    return packet.size() >= kShortest && packet.size() <= kLongest && uchar(packet.front()) == kEndOrEightBytes;
}

} // namespace

bool PacketRows::begin()
{
    clearColumns();
    std::optional<QByteArrayView> packet = m_source();
    if (!packet)
        return stop(State::Failed);
    const std::optional<quint64> columns = takeNumber(*packet);
    if (columns == kOk) // the number of changed rows and the last id come before the status
        return takeNumber(*packet) && takeNumber(*packet) ? end(*packet) : stop(State::Malformed);
    return columns ? readColumns(*columns) : stop(State::Malformed);
}

bool PacketRows::readColumns(quint64 count)
{
    for (quint64 column = 0; column <= count; ++column) {
        std::optional<QByteArrayView> packet = m_source();
        if (!packet)
            return stop(State::Failed);
        if (isEof(*packet) != (column == count))
            return stop(State::Malformed);
        if (column == count)
            break;
        // The catalog, the schema and two names of the table come before the column's name.
        const bool hasName = takeText(*packet) && takeText(*packet) && takeText(*packet) && takeText(*packet);
        const std::optional<QByteArrayView> name = hasName ? takeText(*packet) : std::nullopt;
        if (!name)
            return stop(State::Malformed);
        addColumn(*name);
    }
    m_cells.resize(size_t(count));
    m_state = State::InRows;
    return true;
}

bool PacketRows::next()
{
    if (m_state != State::InRows)
        return false;
    std::optional<QByteArrayView> packet = m_source();
    if (!packet)
        return stop(State::Failed);
    if (isEof(*packet)) {
        end(packet->sliced(3));
        return false;
    }
    for (QByteArrayView &cell : m_cells) {
        const std::optional<QByteArrayView> text = takeText(*packet);
        if (!text)
            return stop(State::Malformed);
        cell = *text;
    }
    return true;
}

bool PacketRows::end(QByteArrayView status)
{
    if (status.size() < 2)
        return stop(State::Malformed);
    m_status = qFromLittleEndian<quint16>(status.data());
    m_state = State::Ended;
    return true;
}

bool PacketRows::stop(State state)
{
    m_state = state;
    m_status = 0;
    return false;
}

} // namespace baton
