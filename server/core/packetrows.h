// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "server/core/serverrows.h"

#include <functional>
#include <optional>

namespace baton {

/// Reads result sets from the packets of the text protocol. For each result, the connector would copy six names of every column, which
/// is a third of the cost of a probe.
class PacketRows final : public ServerRows
{
public:
    /// Returns the next packet, which is valid until the next call. Nothing for an error packet, or when the connection has broken.
    using Source = std::function<std::optional<QByteArrayView>()>;
    explicit PacketRows(Source source) : m_source(std::move(source)) {}

    /// Reads the columns of the next result. A statement without rows has none. False after an error.
    bool begin();
    bool next() override;
    QByteArrayView cell(int column) const override { return m_cells[size_t(column)]; }
    bool areWhole() const override { return m_state == State::Ended; }

    /// The server's status flags at the end of the result.
    quint16 status() const { return m_status; }
    /// A packet was not what the protocol has at its place. The connection cannot be used any more.
    bool isMalformed() const { return m_state == State::Malformed; }

private:
    enum class State { InRows, Ended, Failed, Malformed };
    bool readColumns(quint64 count);
    bool stop(State state);

    const Source m_source;
    State m_state = State::Ended;
    quint16 m_status = 0;
    std::vector<QByteArrayView> m_cells;
};

} // namespace baton
