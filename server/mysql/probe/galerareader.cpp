// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "server/mysql/probe/galerareader.h"

#include "model/gtid/mariadbgtid.h"

#include <algorithm>

using namespace Qt::StringLiterals;

namespace baton {

namespace {

/// Nodes without wsrep_node_incoming_address are listed with port 0, or as AUTO; an arbitrator has no address.
QList<InstanceKey> otherGaleraNodes(const QString &addresses, const InstanceKey &self)
{
    QList<InstanceKey> nodes;
    for (QString address : addresses.split(u',', Qt::SkipEmptyParts)) {
        if (address.endsWith(u":0"))
            address.chop(2);
        const InstanceKey key = InstanceKey::parse(address, self.port).valueOr({});
        if (address != u"AUTO" && key.isValid() && key != self && !nodes.contains(key))
            nodes << key;
    }
    std::sort(nodes.begin(), nodes.end());
    return nodes;
}

} // namespace

void readGalera(const ResultSet &status, Instance &to)
{
    const auto value = [&status](QByteArrayView name) {
        return QString::fromUtf8(status.named(name).value_or(QByteArrayView()));
    };
    Group &group = to.group;
    const QString uuid = value("wsrep_cluster_state_uuid");
    if (uuid.isEmpty()) {
        if (group.isGalera)
            group = {};
        return;
    }
    // A node that has not found its cluster since it started reports zeros.
    if (!group.isGalera || !uuid.startsWith(u"00000000-0000"))
        group.name = uuid;
    const bool hasData = value("wsrep_local_state") == u"4" || value("wsrep_local_state") == u"2";
    group.memberState = hasData ? u"ONLINE"_s : u"RECOVERING"_s;
    if (value("wsrep_cluster_status") != u"Primary")
        group.memberState = u"ERROR"_s;
    group.isGalera = true;
    group.singlePrimary = false;
    group.memberRole = u"PRIMARY"_s;
    group.primary = to.key;
    group.members = otherGaleraNodes(value("wsrep_incoming_addresses"), to.key);
    // gtid_current_pos leaves out what the other nodes wrote.
    if (to.version.isMariaDb() && !to.gtidBinlogPos.isEmpty()) {
        const auto logged = MariaDbGtidPosition::parse(to.gtidBinlogPos).valueOr({});
        to.gtidExecuted = MariaDbGtidPosition::parse(to.gtidExecuted).valueOr({}).merged(logged).toString();
    }
}

} // namespace baton
