// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "model/gtid/gtidset.h"
#include "model/topology/fleet.h"

namespace baton {

/// The program that reads a server's binary logs. mysqlbinlog knows tagged GTIDs from 8.3 on.
enum class BinlogProgram { MariaDb, MySql, MySqlWithTags };
BinlogProgram binlogProgramFor(const Instance &server);
QString binlogProgramName(BinlogProgram program);
/// The package that has it.
QString binlogProgramPackage(BinlogProgram program);

/// What one MariaDB server has written in one domain, and another server lacks.
struct OwnSequence {
    quint32 domain = 0;
    quint32 serverId = 0;
    quint64 after = 0; ///< the last sequence number that both have; 0: none
    quint64 last = 0;
    friend bool operator==(const OwnSequence &, const OwnSequence &) = default;
};

/// By server_id. The server's own come last, since it wrote them after it had replicated those of others.
QList<QList<OwnSequence>> ownSequences(const Instance &server, const Instance &master);

/// Follows the output of mysqlbinlog or mariadb-binlog line by line. It notes the GTIDs, and turns the statements that set them into
/// comments: a replay must count as new transactions of the new master, because the rebuilt server discards those with its own server_id.
class ReplayText
{
public:
    QByteArray take(const QByteArray &line);

    qint64 count() const { return m_count; }
    const GtidSet &gtids() const { return m_gtids; } ///< MySQL
    /// MariaDB: whether the transactions of that domain were all within the range, and reached its end.
    bool hasExactly(const OwnSequence &own) const;

private:
    bool m_followsPosition = false;
    qint64 m_count = 0;
    GtidSet m_gtids;
    quint32 m_domain = 0;
    QMap<quint32, std::pair<quint64, quint64>> m_ranges; ///< by domain: the lowest and the highest sequence number
};

} // namespace baton
