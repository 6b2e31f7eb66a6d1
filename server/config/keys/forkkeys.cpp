// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "server/config/keys/forkkeys.h"

#include <array>

namespace baton {

QString insteadOfForkKey(const QString &key)
{
    using Row = std::pair<QStringView, QStringView>;
    static constexpr QStringView kProbes = u"Baton decides by itself how often it probes unreachable servers";
    static constexpr QStringView kPacket = u"Baton uses the packet limit of the server";
    static constexpr QStringView kIdentity = u"Baton's messages do not begin with the name of the node";
    static constexpr std::array kRows{
        Row{u"DeadInstancePollSecondsMax", kProbes},
        Row{u"DeadInstancePollSecondsMultiplyFactor", kProbes},
        Row{u"DeadInstanceDiscoveryMaxConcurrency", kProbes},
        Row{u"DeadInstanceDiscoveryLogsEnabled", u"Baton does not log each probe of an unreachable server"},
        Row{u"EnableDiscoveryFiltersLogs", u"Baton does not log the servers that a filter hides"},
        Row{u"LowerReplicaVersionAllowed", u"Baton does not move a replica below a source of a newer major version"},
        Row{u"MySQLOrchestratorMaxAllowedPacket", kPacket},
        Row{u"MySQLTopologyMaxAllowedPacket", kPacket},
        Row{u"PrependMessagesWithOrcIdentity", kIdentity},
        Row{u"CustomOrcIdentity", kIdentity},
        Row{u"RaftEnabledSingleNode", u"a node is a group of one if RaftNodes names no other node"},
    };
    for (const auto &[name, instead] : kRows) {
        if (key.compare(name, Qt::CaseInsensitive) == 0)
            return instead.toString();
    }
    return {};
}

} // namespace baton
