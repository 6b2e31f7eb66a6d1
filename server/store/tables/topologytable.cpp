// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "server/store/tables/topologytable.h"

#include "server/store/purgebatch.h"
#include "server/store/tables/instancecolumns.h"

namespace baton {

using namespace Qt::StringLiterals;

Status TopologyTable::add(const QList<TopologyChange> &changes)
{
    static const QStringList kColumns{u"hostname"_s,    u"port"_s,         u"since"_s, u"master_host"_s,
                                      u"master_port"_s, u"cluster_name"_s, u"state"_s, u"read_only"_s};
    QList<Binds> rows;
    for (const TopologyChange &one : changes)
        rows.append({one.key.host, one.key.port, toMicroseconds(one.since), sqlText(one.master.host), one.master.port,
                     sqlText(one.clusterName), toString(one.state), int(one.readOnly)});
    return m_database.batch(
        [&] { return m_database.writeEach(m_database.insertIgnoreSql(u"baton_topology"_s, kColumns), rows); });
}

Result<QList<TopologyChange>> TopologyTable::read(const QString &choice, const Binds &binds)
{
    QList<TopologyChange> changes;
    BATON_CHECK(m_database.read(
        u"select t.hostname, t.port, t.since, t.master_host, t.master_port, t.cluster_name, t.state, t.read_only "
        "from baton_topology t %1 order by t.since, t.hostname, t.port"_s.arg(choice),
        binds, [&changes](const Row &row) {
            changes << TopologyChange{{row.text(0), int(row.number(1))}, fromMicroseconds(row.number(2)),
                                      {row.text(3), int(row.number(4))}, row.text(5),
                                      pastStateOf(row.text(6)),          row.number(7) != 0};
        }));
    return changes;
}

Result<PastTopology> TopologyTable::newest()
{
    BATON_TRY(changes,
              read(u"join (select hostname, port, max(since) as since from baton_topology group by hostname, port) n "
                   "on n.hostname = t.hostname and n.port = t.port and n.since = t.since"_s,
                   {}));
    return topologyAt(changes, Wall::max());
}

Result<QList<TopologyChange>> TopologyTable::ofClusters(const QStringList &names)
{
    Binds binds;
    for (const QString &name : names)
        binds << name;
    return read(u"join (select distinct hostname, port from baton_topology where cluster_name in (%1)) m "
                "on m.hostname = t.hostname and m.port = t.port"_s.arg(QStringList(names.size(), u"?"_s).join(u',')),
                binds);
}

Result<bool> TopologyTable::purge(Wall before)
{
    Wall end = before;
    // The oldest rows are those that the last batch has kept.
    BATON_CHECK(m_database.read(
        u"select since from baton_topology where since > (select min(since) from baton_topology) "
        "and since < ? order by since limit 1 offset ?"_s,
        {toMicroseconds(before), kPurgeBatch}, [&end](const Row &row) { end = fromMicroseconds(row.number(0)); }));
    BATON_CHECK(compact(end));
    return end < before;
}

/// The last of a server's old rows stays, and gets the time `before`: the topologies of earlier moments are no longer whole.
Status TopologyTable::compact(Wall before)
{
    return m_database.batch([&]() -> Status {
        BATON_TRY(old, read(u"where t.since < ?"_s, {toMicroseconds(before)}));
        BATON_CHECK(m_database.write(u"delete from baton_topology where since < ?"_s, {toMicroseconds(before)}));
        QList<TopologyChange> kept = topologyAt(old, before).values();
        for (TopologyChange &change : kept)
            change.since = before;
        return add(kept);
    });
}

} // namespace baton
