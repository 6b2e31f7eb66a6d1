// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "model/gtid/savedtransactions.h"

#include "model/gtid/divergence.h"

namespace baton {

using namespace Qt::StringLiterals;

BinlogProgram binlogProgramFor(const Instance &server)
{
    if (server.version.isMariaDb())
        return BinlogProgram::MariaDb;
    const auto hasTag = [](const GtidSet::Origin &origin) { return !origin.tag.isEmpty(); };
    return std::ranges::any_of(GtidSet::parse(server.gtidExecuted).valueOr({}).origins(), hasTag)
        ? BinlogProgram::MySqlWithTags
        : BinlogProgram::MySql;
}

QString binlogProgramName(BinlogProgram program)
{
    if (program == BinlogProgram::MariaDb)
        return u"mariadb-binlog (10.9+)"_s;
    return program == BinlogProgram::MySql ? u"mysqlbinlog (MySQL)"_s : u"mysqlbinlog (MySQL 8.3+)"_s;
}

QString binlogProgramPackage(BinlogProgram program)
{
    return program == BinlogProgram::MariaDb ? u"mariadb-client"_s : u"mysql-community-server-core"_s;
}

QList<QList<OwnSequence>> ownSequences(const Instance &server, const Instance &master)
{
    const MariaDbBinlogState own = MariaDbBinlogState::parse(server.gtidBinlogState).valueOr({});
    const MariaDbBinlogState theirs = loggedOrApplied(master);
    QMap<std::pair<bool, quint32>, QList<OwnSequence>> sequences;
    for (const auto &[writer, last] : own.last().asKeyValueRange()) {
        if (const quint64 shared = theirs.last().value(writer); last > shared)
            sequences[{writer.second == server.serverId, writer.second}]
                << OwnSequence{writer.first, writer.second, shared, last};
    }
    return sequences.values();
}

bool ReplayText::hasExactly(const OwnSequence &own) const
{
    const auto [first, last] = m_ranges.value(own.domain);
    return first > own.after && last == own.last;
}

QByteArray ReplayText::take(const QByteArray &line)
{
    constexpr QByteArrayView kMySqlGtid = "SET @@SESSION.GTID_NEXT= '";
    const QByteArray mariaDbOrigin = (line.startsWith("/*M") ? "/*M"_ba : "/*"_ba) + "!100001 SET @@session.";
    const QByteArray mariaDbSequence = mariaDbOrigin + "gtid_seq_no=";
    const auto valueAfter = [&line](QByteArrayView prefix, char end) {
        return QString::fromLatin1(line.mid(prefix.size(), line.indexOf(end, prefix.size()) - prefix.size()));
    };
    // mysqlbinlog prints the position of every event that it leaves out.
    const bool isPosition = line.startsWith("# at ") && line.mid(5).trimmed().toULongLong() > 0;
    if (std::exchange(m_followsPosition, isPosition) && isPosition)
        return {};
    if (line.startsWith(kMySqlGtid)) {
        const auto gtid = GtidSet::parse(valueAfter(kMySqlGtid, '\''));
        if (!gtid.ok())
            return line;
        ++m_count;
        m_gtids = m_gtids.united(*gtid);
        return "# " + line + "SET @@SESSION.GTID_NEXT= 'AUTOMATIC'/*!*/;\n";
    }
    if (line.startsWith(mariaDbSequence)) {
        const quint64 sequence = valueAfter(mariaDbSequence, '*').toULongLong();
        const auto [first, last] = m_ranges.value(m_domain, {sequence, sequence});
        m_ranges.insert(m_domain, {std::min(first, sequence), std::max(last, sequence)});
        ++m_count;
    } else if (const QByteArray domain = mariaDbOrigin + "gtid_domain_id="; line.startsWith(domain)) {
        m_domain = valueAfter(domain, '*').toUInt();
    } else if (!line.startsWith(mariaDbOrigin)) {
        return line;
    }
    return "# " + line;
}

} // namespace baton
