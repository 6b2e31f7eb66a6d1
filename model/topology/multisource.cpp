// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "model/topology/multisource.h"

namespace baton {

QString describeChannel(const Replication &link)
{
    const QString master = link.master.toString();
    return link.channel.isEmpty() ? QStringLiteral("the default channel (%1)").arg(master)
                                  : QStringLiteral("channel \"%1\" (%2)").arg(link.channel, master);
}

QString describeOtherChannels(const Instance &instance)
{
    QStringList others;
    for (const Replication &link : instance.otherChannels)
        others << describeChannel(link);
    return others.join(QStringLiteral(", "));
}

Instance seenThrough(Instance instance, const QString &channel)
{
    for (Replication &link : instance.otherChannels) {
        if (link.channel != channel)
            continue;
        std::swap(link, instance.replication);
        instance.lagSeconds = instance.replication.secondsBehindMaster;
        break;
    }
    return instance;
}

QString describeSources(const Instance &instance)
{
    if (!instance.isMultiSource())
        return {};
    const QString why = instance.replication.channel.isEmpty()
        ? QString()
        : QStringLiteral(", the first by name, since there is no default channel,");
    return QStringLiteral("%1 replicates from several masters: %2%3 places it in its tree, not so %4")
        .arg(instance.key.toString(), describeChannel(instance.replication), why, describeOtherChannels(instance));
}

} // namespace baton
