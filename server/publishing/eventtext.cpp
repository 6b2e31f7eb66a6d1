// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "server/publishing/eventtext.h"

#include "model/text/quotedtext.h"
#include "model/topology/instancekey.h"

#include <QRegularExpression>
#include <QUrl>
#include <QVariant>

namespace baton {

using namespace Qt::StringLiterals;

namespace {

/// Keeps a line short enough that the advice at its end is not cut off.
QString excerptOf(const QString &text)
{
    constexpr qsizetype kMostLetters = 200;
    const QString line = text.simplified().remove(QRegularExpression(u"\\.$"_s));
    return line.size() > kMostLetters ? line.first(kMostLetters) + u'…' : line;
}

QString listText(const QJsonValue &list, QStringView separator)
{
    return excerptOf(list.toVariant().toStringList().join(separator));
}

/// Empty if the plan made no statement about loss.
QString lossText(const QJsonObject &data)
{
    if (!data.contains(u"lostTransactions"))
        return {};
    const qint64 lost = data[u"lostTransactions"].toInteger();
    const QString unknown = excerptOf(data[u"unknownLoss"].toString());
    if (unknown.isEmpty())
        return lost == 0 ? u" No transaction was lost."_s : u" Transactions lost: %1."_s.arg(lost);
    return u" Transactions lost: %1 (%2)."_s.arg(lost == 0 ? u"unknown"_s : u"at least %1"_s.arg(lost), unknown);
}

/// What went wrong in a recovery or switchover; empty if nothing did.
QString troubleText(const QJsonObject &data)
{
    const QString replicas = listText(data[u"lostReplicas"], u", "), errors = listText(data[u"errors"], u"; ");
    return (replicas.isEmpty() ? QString() : u" Lost replicas: %1."_s.arg(replicas))
        + (errors.isEmpty() ? QString() : u" Errors: %1."_s.arg(errors));
}

QString switchoverEndText(const QJsonObject &data)
{
    const QString server = data[u"server"].toString(), trouble = troubleText(data);
    if (!data[u"successful"].toBool())
        return u"The switchover from %1 failed.%2 Check that the cluster has a writable master."_s.arg(server, trouble);
    return u"Switchover from %1 to %2.%3%4 %5"_s.arg(
        server, data[u"successor"].toString(), lossText(data), trouble,
        trouble.isEmpty() ? u"Its record names any killed sessions and disabled events."_s : u"Check these servers."_s);
}

QString lostReplicaText(const QJsonObject &data)
{
    const QString server = data[u"server"].toString(), reason = data[u"reason"].toString();
    if (reason == u"unreachable")
        return u"%1 is unreachable. Check the server and the network."_s.arg(server);
    if (reason == u"lagging")
        return u"Replica %1 lags. Check its load and long transactions."_s.arg(server);
    if (reason == u"left-behind")
        return u"%1 does not replicate from its cluster's master. Run: baton explain %1"_s.arg(server);
    return u"Replication is broken on %1. Check its IO and SQL threads."_s.arg(server);
}

QString alertEndText(const QJsonObject &data)
{
    const QString title = data[u"title"].toString();
    if (data.contains(u"silencedUntil"))
        return u"Silenced until %1 by a downtime: %2."_s.arg(data[u"silencedUntil"].toString(), title);
    if (data.contains(u"drained"))
        return u"Silenced by a drain: %1."_s.arg(title);
    return data.contains(u"forgotten") ? u"Forgotten: %1."_s.arg(title) : u"Resolved: %1."_s.arg(title);
}

QString jobEventText(const QJsonObject &data)
{
    const QString id = QString::number(data[u"job"].toInteger()), state = data[u"state"].toString();
    const QString what = data[u"kind"] == u"switchover"_s ? u"scheduled switchover"_s : u"rolling restart"_s;
    if (state == u"done" && !data[u"reason"].toString().isEmpty())
        return u"The %1 (job %2) is partly done: %3. For details, run: baton job %2"_s.arg(
            what, id, excerptOf(data[u"reason"].toString()));
    if (state == u"done")
        return u"The %1 (job %2) is done. No action is needed."_s.arg(what, id);
    return u"The %1 (job %2) was %3: %4. %5 %2"_s.arg(what, id, state, excerptOf(data[u"reason"].toString()),
                                                      state == u"paused"
                                                          ? u"Fix the cause, then run: baton resume-job"_s
                                                          : u"To see what was done, run: baton job"_s);
}

} // namespace

QString recoveryEndText(const QJsonObject &data)
{
    const QString server = data[u"server"].toString(), code = data[u"code"].toString();
    const QString successor = data[u"successor"].toString(), trouble = troubleText(data);
    if (!data[u"successful"].toBool())
        return u"The recovery from %1 on %2 failed.%3 Check the cluster now."_s.arg(code, server, trouble);
    if (successor.isEmpty() || successor == server)
        return u"Recovered from %1 on %2.%3 Look for the cause on that server."_s.arg(code, server, trouble);
    if (code.contains(u"Intermediate") || code.contains(u"GroupMember"))
        return u"%1 on %2: its replicas were repointed to %3.%4 Repair %2, and mark the recovery as handled."_s.arg(
            code, server, successor, trouble);
    return u"Failover from %1 to %2 (%3).%4%5 Repair the old master, and mark the recovery as handled."_s.arg(
        server, successor, code, lossText(data), trouble);
}

QString explainCommand(const QJsonObject &data)
{
    return u"baton explain "_s + shellWord(data[u"cluster"].toString(data[u"server"].toString()));
}

QString eventText(const QString &type, const QJsonObject &data)
{
    const QString server = data[u"server"].toString(), code = data[u"code"].toString();
    if (type.startsWith(u"alert."))
        return data[u"status"] == u"firing"_s ? data[u"summary"].toString() : alertEndText(data);
    if (type == u"recovery.ended")
        return recoveryEndText(data) + u" Run: "_s + explainCommand(data);
    if (type == u"switch.ended")
        return switchoverEndText(data);
    if (type.startsWith(u"job."))
        return jobEventText(data);
    if (type == u"transactions.saved")
        return data[u"summary"].toString();
    if (type == u"replica.lost")
        return lostReplicaText(data);
    const QString reason = excerptOf(data[u"reason"].toString());
    const QHash<QString, QString> texts{
        {u"failure.detected"_s,
         u"Detected %1 on %2. If no recovery follows, run: baton explain %2"_s.arg(code, server)},
        {u"recovery.begun"_s, u"A recovery from %1 on %2 has begun. Wait for its result."_s.arg(code, server)},
        {u"switch.begun"_s, u"A switchover from %1 has begun. Wait for its result."_s.arg(server)},
        {u"downtime.begun"_s,
         u"%1 is in downtime until %2 (%3: %4)."_s.arg(server, data[u"until"].toString(),
                                                       excerptOf(data[u"owner"].toString()), reason)},
        {u"downtime.ended"_s, u"The downtime of %1 has ended."_s.arg(server)},
        {u"replica.returned"_s, u"%1 is fit for reads again."_s.arg(server)},
        {u"quorum.lost"_s,
         u"This node has no raft quorum (%1), and runs no failover. The other nodes may have promoted another server, so rule "
         "that out before you release commits. Start the other nodes, or fix the network."_s.arg(reason)},
        {u"quorum.regained"_s, u"This node has a raft quorum again."_s}};
    return texts.value(type, type);
}

QString eventPath(const QJsonObject &data)
{
    const auto encoded = [](const QString &text) { return QString::fromLatin1(QUrl::toPercentEncoding(text)); };
    if (data.contains(u"uid"))
        return u"/web/audit-recovery/uid/"_s + encoded(data[u"uid"].toString());
    const Result<InstanceKey> server = InstanceKey::parse(data[u"server"].toString());
    return server ? u"/web/cluster/instance/"_s + encoded(server->host) + u'/' + QString::number(server->port)
                  : u"/web/clusters"_s;
}

static QString problemRunbook(const QString &code)
{
    if (code == u"TwoWriteableMasters" || code == u"WriteableReplica" || code == u"MasterInDoubt")
        return u"split-brain.md"_s;
    if (code.contains(u"SemiSync") || code == u"UnwritableMaster" || code.startsWith(u"NoWriteable"))
        return code.contains(u"TooMany") ? u"not-protected.md"_s : u"commits-hang.md"_s;
    if (!code.startsWith(u"Dead") && !code.startsWith(u"Unreachable"))
        return code.endsWith(u"Dead") ? u"replica-down.md"_s : u"broken-replica.md"_s;
    return code.contains(u"Intermediate") || !code.contains(u"Master") ? u"replica-down.md"_s : u"master-down.md"_s;
}

QString runbookOf(const QString &type, const QJsonObject &data)
{
    const QHash<QString, QString> pages{
        {u"alert.problem"_s, problemRunbook(data[u"code"].toString())},
        {u"alert.replica"_s, data[u"reason"] == u"unreachable"_s ? u"replica-down.md"_s : u"broken-replica.md"_s},
        {u"alert.recovery"_s, u"after-a-failover.md"_s},
        {u"alert.durability"_s, u"not-protected.md"_s},
        {u"alert.route"_s, u"wrong-route.md"_s},
        {u"alert.operation"_s, u"unfinished-operation.md"_s},
        {u"alert.drain"_s, u"restart-the-master.md"_s},
        {u"alert.brake"_s, u"master-down.md"_s}};
    return u"/usr/share/doc/baton/manual/runbooks/%1"_s.arg(pages.value(type, u"baton-down.md"_s));
}

} // namespace baton
