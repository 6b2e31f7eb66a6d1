// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "model/base/result.h"

#include <QMap>
#include <QString>

namespace baton {

/// A MariaDB GTID position: for each replication domain the last transaction, `domain-server-sequence`,
/// comma-separated (`gtid_slave_pos`, `gtid_binlog_pos`, `gtid_current_pos`, `Gtid_IO_Pos`). Within a domain the
/// sequence orders positions; the server id only tells which server wrote the last one.
class MariaDbGtidPosition
{
public:
    struct Last {
        quint32 serverId = 0;
        quint64 sequence = 0;
        friend bool operator==(const Last &, const Last &) = default;
    };

    MariaDbGtidPosition() = default;
    explicit MariaDbGtidPosition(QMap<quint32, Last> domains) : m_domains(std::move(domains)) {}
    static Result<MariaDbGtidPosition> parse(const QString &text);

    bool isEmpty() const { return m_domains.isEmpty(); }
    QString toString() const;
    /// At or past `other` in every domain that `other` has.
    bool covers(const MariaDbGtidPosition &other) const;
    /// Per domain the later of the two.
    MariaDbGtidPosition merged(const MariaDbGtidPosition &other) const;
    /// As `other` in every domain that `other` has, as here in the rest.
    MariaDbGtidPosition movedTo(const MariaDbGtidPosition &other) const;
    /// How many transactions of `other` are not covered here: the sum over domains of how far it is ahead.
    quint64 countMissingFrom(const MariaDbGtidPosition &other) const;
    const QMap<quint32, Last> &domains() const { return m_domains; }

    friend bool operator==(const MariaDbGtidPosition &, const MariaDbGtidPosition &) = default;

private:
    QMap<quint32, Last> m_domains;
};

/// MariaDB's gtid_binlog_state: the last sequence number per domain *and* server. Unlike a position it tells
/// which server wrote what.
class MariaDbBinlogState
{
public:
    static Result<MariaDbBinlogState> parse(const QString &text);
    bool isEmpty() const { return m_last.isEmpty(); }
    /// Per domain and server the later of the two.
    MariaDbBinlogState merged(const MariaDbBinlogState &other) const;
    /// How many transactions of `other` are not covered here, at least. All servers of a domain share one sequence, so those that a
    /// server wrote before another one's newest transaction are not counted.
    quint64 countMissingFrom(const MariaDbBinlogState &other) const;
    /// gtid_binlog_state for a copy that was taken from this server at `place` and has logged nothing yet. In each domain the newest entry
    /// comes last, as servers require. A server that wrote after `place` is left out, even if it wrote before that too.
    QString textAt(const MariaDbGtidPosition &place) const;
    /// (domain, server) → last sequence
    const QMap<std::pair<quint32, quint32>, quint64> &last() const { return m_last; }

private:
    QMap<std::pair<quint32, quint32>, quint64> m_last; ///< (domain, server) → sequence
};

} // namespace baton
