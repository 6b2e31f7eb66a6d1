// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "model/membership/memberidentity.h"

#include <algorithm>

namespace baton {

using namespace Qt::StringLiterals;

static Identity identify(const QStringList &history, const ClusterMember &member, const Instance &now)
{
    const bool hasItsId = member.serverId == 0 || member.serverId == now.serverId;
    const bool hasItsFiles = !member.uuid.isEmpty() && member.uuid == now.serverUuid;
    if (history.isEmpty())
        return hasItsId || hasItsFiles ? Identity::Member : Identity::Stranger;
    QStringList sources = gtidSourcesOf(now);
    if (sources.isEmpty()) {
        // Without GTIDs, a server can have any data and show none.
        const bool logsGtids = now.logBin && (now.version.isMariaDb() || now.supportsMySqlGtid());
        if (!logsGtids && hasItsFiles)
            return Identity::Member;
        return hasItsId || (logsGtids && now.readOnly) ? Identity::Empty : Identity::Stranger;
    }
    // Unrelated MariaDB servers often have the same server_id, so what another id has written itself proves nothing.
    if (!hasItsId && now.version.isMariaDb())
        sources.removeIf([own = u"-%1"_s.arg(now.serverId)](const QString &one) { return one.endsWith(own); });
    const auto isShared = [&history](const QString &one) { return history.contains(one); };
    return hasItsFiles || std::ranges::any_of(sources, isShared) ? Identity::Member : Identity::Stranger;
}

QStringList gtidSourcesOf(const Instance &instance)
{
    const bool isMariaDb = instance.version.isMariaDb();
    QStringList sources;
    for (const QString &text :
         {instance.gtidExecuted, instance.gtidBinlogState, instance.gtidReplicaPos.value_or(QString())}) {
        for (const QStringView part : QStringView(text).tokenize(u',')) {
            const QStringView gtid = part.trimmed();
            if (const qsizetype end = isMariaDb ? gtid.lastIndexOf(u'-') : gtid.indexOf(u':'); end > 0)
                sources << gtid.first(end).toString().toLower();
        }
    }
    sources.sort();
    sources.removeDuplicates();
    return sources;
}

bool hasUnknownGtids(const Server &server)
{
    return server.instance.version.isMariaDb() && server.instance.startedAt == 0;
}

Identity identify(const ClusterRecord &record, const Server &server)
{
    const auto member = record.members.constFind(server.key());
    if (member == record.members.cend() || !server.everSeen || server.instance.isBinlogServer())
        return Identity::Member;
    const bool isAsRecorded = !server.observation.past.wasWiped && server.instance.serverId == member->serverId;
    return hasUnknownGtids(server) && isAsRecorded ? Identity::Member
                                                   : identify(record.gtidSources, *member, server.instance);
}

Identity identify(const Cluster &tree, const Server &server)
{
    return tree.record ? identify(*tree.record, server) : Identity::Member;
}

bool isStranger(const Cluster &tree, const Server &server)
{
    return identify(tree, server) == Identity::Stranger;
}

bool isSameMember(const Instance &before, const Instance &now)
{
    return identify(gtidSourcesOf(before), {.serverId = before.serverId, .uuid = before.serverUuid}, now)
        != Identity::Stranger;
}

} // namespace baton
