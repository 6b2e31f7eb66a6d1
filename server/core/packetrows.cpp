// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "server/core/packetrows.h"

#include <utility>

namespace baton {

namespace {

constexpr uchar kOk = 0x00, kNull = 0xFB, kTwoBytes = 0xFC, kThreeBytes = 0xFD, kEndOrEightBytes = 0xFE;

/// Takes length-encoded values from the front of a packet. Once one does not fit, isWhole() is false and all further ones are empty.
class Fields
{
public:
    explicit Fields(QByteArrayView packet) : m_rest(packet) {}
    bool isWhole() const { return m_isWhole; }

    QByteArrayView bytes(quint64 size)
    {
        m_isWhole = m_isWhole && size <= quint64(m_rest.size());
        return m_isWhole ? std::exchange(m_rest, m_rest.sliced(qsizetype(size))).first(qsizetype(size))
                         : QByteArrayView();
    }
    quint64 number(int size)
    {
        quint64 value = 0;
        for (int shift = 0; const char byte : bytes(quint64(size)))
            value |= quint64(uchar(byte)) << std::exchange(shift, shift + 8);
        return value;
    }
    quint64 number() { return numberAfter(number(1)); }
    /// A null view for NULL.
    QByteArrayView text()
    {
        const quint64 first = number(1);
        return first == kNull ? QByteArrayView() : bytes(first < kNull ? first : numberAfter(first));
    }

private:
    quint64 numberAfter(quint64 first)
    {
        switch (first) {
        case kTwoBytes: return number(2);
        case kThreeBytes: return number(3);
        case kEndOrEightBytes: return number(8);
        default: m_isWhole = m_isWhole && first < kNull; return first;
        }
    }

    QByteArrayView m_rest;
    bool m_isWhole = true;
};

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
    const std::optional<QByteArrayView> packet = m_source();
    if (!packet)
        return stop(State::Failed);
    Fields fields(*packet);
    if (const quint64 columns = fields.number(); columns != kOk)
        return fields.isWhole() ? readColumns(columns) : stop(State::Malformed);
    fields.number(); // changed rows
    fields.number(); // the last AUTO_INCREMENT value
    m_status = quint16(fields.number(2));
    m_state = State::Ended;
    return fields.isWhole() || stop(State::Malformed);
}

bool PacketRows::readColumns(quint64 count)
{
    for (quint64 column = 0; column <= count; ++column) {
        const std::optional<QByteArrayView> packet = m_source();
        if (!packet)
            return stop(State::Failed);
        if (isEof(*packet) != (column == count))
            return stop(State::Malformed);
        if (column == count)
            break;
        Fields fields(*packet);
        for (int skipped = 0; skipped < 4; ++skipped) // the catalog, the schema and two names of the table
            fields.text();
        addColumn(fields.text());
        if (!fields.isWhole())
            return stop(State::Malformed);
    }
    m_cells.resize(size_t(count));
    m_state = State::InRows;
    return true;
}

bool PacketRows::next()
{
    if (m_state != State::InRows)
        return false;
    const std::optional<QByteArrayView> packet = m_source();
    if (!packet)
        return stop(State::Failed);
    if (isEof(*packet)) {
        m_status = quint16(Fields(packet->sliced(3)).number(2));
        m_state = State::Ended;
        return false;
    }
    Fields fields(*packet);
    for (QByteArrayView &cell : m_cells)
        cell = fields.text();
    return fields.isWhole() || stop(State::Malformed);
}

bool PacketRows::stop(State state)
{
    m_state = state;
    m_status = 0;
    return false;
}

} // namespace baton
