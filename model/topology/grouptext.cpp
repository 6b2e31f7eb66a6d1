// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "model/topology/grouptext.h"

namespace baton {

QString describeGroup(const Instance &instance)
{
    const Group &group = instance.group;
    if (!group.offlineFrom.isEmpty())
        return QStringLiteral("%1 is configured for group %2 and is OFFLINE")
            .arg(instance.key.toString(), group.offlineFrom);
    if (group.name.isEmpty())
        return {};
    const auto known = [](const QString &word) { return word.isEmpty() ? QStringLiteral("unknown") : word; };
    QString text = (group.isGalera ? QStringLiteral("%1 is a node of Galera cluster %2: state %3, role %4")
                                   : QStringLiteral("%1 is a member of group %2: state %3, role %4"))
                       .arg(instance.key.toString(), group.name, known(group.memberState), known(group.memberRole));
    if (!group.singlePrimary)
        text += QStringLiteral("; every member may accept writes");
    else if (group.primary.isValid() && group.primary != instance.key)
        text += QStringLiteral("; the primary is %1").arg(group.primary.toString());
    for (const GroupMember &member : group.view) {
        if (member.key != instance.key && member.state != u"ONLINE")
            text += QStringLiteral("; it sees %1 %2").arg(member.key.toString(), member.state);
    }
    return text;
}

} // namespace baton
