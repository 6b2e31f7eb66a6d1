// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "server/agents/seedrules.h"

#include <QRegularExpression>

namespace baton {

using namespace Qt::StringLiterals;

static Error seedRefused(const QString &text)
{
    return {ErrorCode::Refused, text};
}

Status checkSeedTarget(const InstanceKey &target, const Result<bool> &isRunning, const FleetSnapshot &fleet)
{
    if (!isRunning.ok())
        return isRunning.error().within(u"Cannot tell whether MySQL is stopped"_s);
    if (*isRunning)
        return seedRefused(u"MySQL is running on %1. Stop it first: /api/agent-mysql-stop/%1"_s.arg(target.host));
    const InstanceKey key = fleet.keyOf(target);
    if (const ServerPtr server = fleet.find(key); server && server->observation.valid())
        return seedRefused(
            u"%1 is reachable, although its agent reports MySQL as stopped. Check the agent's status command."_s.arg(
                key.toString()));
    // A crashed master may hold the only copy of its last transactions.
    if (const QList<ServerPtr> replicas = fleet.replicasOf(key); !replicas.isEmpty())
        return seedRefused(u"%1 is the master of %2. Fail over, or move or forget its replicas first."_s.arg(
            key.toString(), replicas.first()->key().toString()));
    return Done{};
}

Result<QString> chooseSeedVolume(const QString &source, const QJsonValue &volumes, const QJsonValue &mount)
{
    if (mount[u"IsMounted"].toBool())
        return seedRefused(u"A volume is mounted on %1. Unmount it first: /api/agent-umount/%1"_s.arg(source));
    const QString path = volumes[0][u"Path"].toString();
    if (path.isEmpty())
        return seedRefused(u"%1 has no snapshot. Create one: /api/agent-create-snapshot/%1"_s.arg(source));
    BATON_CHECK(checkVolumePath(path));
    return path;
}

Status checkVolumePath(const QString &path)
{
    static const QRegularExpression form(uR"(\A[\w/][\w/.+-]{0,254}\z)"_s);
    if (form.match(path).hasMatch())
        return Done{};
    return Error{ErrorCode::InvalidArgument,
                 u"Invalid logical volume: %1. It may have only letters, digits and _ / . + -"_s.arg(path)};
}

Result<qint64> seedSize(const QString &source, const QJsonValue &mount)
{
    const qint64 size = mount[u"MySQLDiskUsage"].toInteger();
    // Without MySQL data, the agent reports the size of its own working directory.
    if (!mount[u"IsMounted"].toBool() || mount[u"MySQLDataPath"].toString().isEmpty() || size <= 0)
        return seedRefused(
            u"The snapshot on %1 did not mount, or holds no MySQL data. See the agent's log."_s.arg(source));
    return size;
}

Status checkSeedSpace(const QString &target, qint64 size, qint64 available)
{
    if (available < size)
        return seedRefused(u"%1 has room for %2 bytes, and the snapshot has %3. Free some disk space."_s.arg(
            target, QString::number(available), QString::number(size)));
    return Done{};
}

Result<bool> isCopied(const CopyReport &report)
{
    constexpr Duration kLongestStall = 5min;
    if (report.sent == false)
        return seedRefused(u"The source failed to send the data. See its agent's log."_s);
    if (report.received == false)
        return seedRefused(u"The target failed to receive the data. See its agent's log."_s);
    if (!report.received && report.sinceGrowth > kLongestStall && !report.sizeError.isEmpty())
        return seedRefused(u"The target's agent cannot tell how much it has received (mysql-du): "_s
                           + report.sizeError);
    if (!report.received && report.sinceGrowth > kLongestStall)
        return seedRefused(u"The copy has made no progress for 5 minutes. See the logs of both agents."_s);
    return report.received.has_value();
}

} // namespace baton
