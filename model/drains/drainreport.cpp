// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "model/drains/drainreport.h"

#include "model/assessment/preview.h"
#include "model/base/jsonarray.h"
#include "model/drains/drainhealth.h"
#include "model/drains/drainorder.h"
#include "model/drains/drainwork.h"
#include "model/jobs/job.h"

#include <algorithm>

namespace baton {

using namespace Qt::StringLiterals;

namespace {

Phrases changeWordings(const DrainedCluster &cluster)
{
    Phrases wordings;
    for (const ChangeOrder &order : cluster.changes)
        wordings.append({order.command == u"relocate" ? QStringView(u"drain-move") : u"drain-switchover",
                         {order.server.toString(), order.destination.toString()}});
    return wordings;
}

QStringList namesOfKeys(const QList<InstanceKey> &keys)
{
    QStringList names;
    for (const InstanceKey &key : keys)
        names << key.toString();
    return names;
}

QJsonObject drainedClusterJson(const DrainedCluster &cluster)
{
    return {{u"cluster"_s, cluster.title},
            {u"servers"_s, QJsonArray::fromStringList(namesOfKeys(cluster.servers))},
            {u"state"_s, QStringList{u"working"_s, u"blocked"_s, u"done"_s}.at(int(cluster.state))},
            {u"why"_s, messageJson(cluster.why)},
            {u"changes"_s, arrayOf(changeWordings(cluster), messageJson)},
            {u"notes"_s, arrayOf(cluster.notes, messageJson)}};
}

/// Without the clusters that only wait for their turn, of which there may be hundreds.
QStringList reasonLines(const DrainStatus &status)
{
    QStringList lines{status.drain.ended == Wall{} ? toSentence(status.why) : status.drain.leftUndone};
    for (const DrainedCluster &cluster : status.drain.ended == Wall{} ? status.clusters : QList<DrainedCluster>()) {
        if (!cluster.why.code().isEmpty() && cluster.why.code() != u"drain-queued")
            lines << u"%1: %2"_s.arg(cluster.title, toSentence(cluster.why));
        for (const Phrase &note : cluster.state == DrainState::Blocked ? cluster.notes : Phrases()) {
            if (namesUnreliableServer(note))
                lines << u"%1: %2"_s.arg(cluster.title, toSentence(note));
        }
    }
    lines.removeAll(QString());
    return lines;
}

QString previewText(const DrainStatus &preview)
{
    QStringList lines{u"Plan for a drain of "_s + titleOf(preview.drain.selection)};
    const auto add = [&lines](const QString &before, const Phrases &wordings) {
        for (const Phrase &one : wordings) {
            if (!one.isEmpty())
                lines << before + toSentence(one);
        }
    };
    for (const DrainedCluster &cluster : preview.clusters) {
        lines << u"%1: %2"_s.arg(cluster.title, namesOfKeys(cluster.servers).join(u", ")).trimmed();
        add(u"  "_s, changeWordings(cluster));
        if (cluster.changes.isEmpty() && cluster.why.code().isEmpty())
            add(u"  "_s, {{u"drain-no-move"}});
        add(u"  Warning: "_s, cluster.notes);
        add(u"  Blocked: "_s, {cluster.why});
    }
    add(u"Warning: "_s, preview.notes);
    add(u"Blocked: "_s, {preview.why});
    return lines.join(u'\n');
}

/// Its last argument tells a drain that somebody relies on, or that has stopped, from one whose owner is still waiting for it.
std::optional<ClusterProblem> unfinishedDrainProblem(const DrainStatus &status, const DrainedCluster &cluster)
{
    const Drain &drain = status.drain;
    const bool isBlocked = cluster.state == DrainState::Blocked;
    const Phrase &why = isBlocked || status.why.code().isEmpty() ? cluster.why : status.why;
    // A drain is a good time for a rebuild, so that needs nobody.
    const bool isUnsafe = drain.isInForce() && drain.wasSafe && status.state != DrainState::Done
        && !why.code().isEmpty() && !namesRebuild(why);
    if (!isBlocked && !isUnsafe && (status.state != DrainState::Blocked || status.why.code().isEmpty()))
        return std::nullopt;
    const QString kind = isUnsafe ? u"unsafe"_s : drain.stop.isEmpty() ? u"blocked"_s : u"stopped"_s;
    return ClusterProblem{ClusterState::Warning,
                          drain.isInForce() ? Phrase{u"drain-not-safe", {drain.selection.name, kind}}
                                            : Phrase{u"undrain-blocked", {drain.selection.name}},
                          cluster.servers, why};
}

} // namespace

QString stateText(const DrainStatus &status)
{
    if (status.drain.ended != Wall{})
        return u"ended"_s;
    if (status.state == DrainState::Blocked)
        return u"blocked"_s;
    if (!status.drain.isInForce())
        return u"returning"_s;
    return status.state == DrainState::Done ? u"safe"_s : u"draining"_s;
}

QString drainLine(const DrainStatus &status)
{
    const Drain &drain = status.drain;
    QString state = stateText(status);
    if (drain.isInForce())
        state = status.state == DrainState::Done ? u"safe to switch off"_s : u"not safe, "_s + state;
    else if (status.state == DrainState::Blocked && drain.ended == Wall{})
        state = u"undrained, but not back in service"_s;
    return u"Drain of %1 by %2 (%3): %4."_s.arg(titleOf(drain.selection), authorText(drain.owner), drain.reason, state);
}

QJsonObject toJson(const DrainStatus &status, Wall now)
{
    const Drain &drain = status.drain;
    const QStringList reasons = reasonLines(status);
    return {{u"id"_s, drain.id},
            {u"kind"_s, toString(drain.selection.kind)},
            {u"name"_s, drain.selection.name},
            {u"owner"_s, drain.owner},
            {u"reason"_s, drain.reason},
            {u"began"_s, toIsoText(drain.began)},
            {u"expectSeconds"_s, qint64(drain.expected / 1s)},
            {u"parallel"_s, drain.parallel},
            {u"state"_s, stateText(status)},
            {u"isInForce"_s, drain.isInForce()},
            {u"isOverdue"_s, drain.isOverdue(now)},
            {u"why"_s, messageJson(status.why)},
            {u"notes"_s, arrayOf(status.notes, messageJson)},
            {u"leftUndone"_s, drain.leftUndone},
            {u"clusters"_s, arrayOf(status.clusters, drainedClusterJson)},
            {u"line"_s, drainLine(status)},
            {u"reasons"_s, QJsonArray::fromStringList(reasons)},
            {u"text"_s, (QStringList{drainLine(status)} + reasons).join(u"\n  ")}};
}

QJsonObject drainPreviewJson(const DrainStatus &preview, const QStringList &lackingConsent)
{
    QJsonObject json = toJson(preview, preview.drain.began);
    for (const QStringView member : {QStringView(u"id"), {u"state"}, {u"line"}, {u"reasons"}})
        json.remove(member);
    const bool movesMaster = std::ranges::any_of(preview.drain.servers, &DrainedServer::mayMove);
    const Phrase danger{!lackingConsent.isEmpty() ? u"ends-protection" : movesMaster ? u"stops-writes" : u""};
    json.insert(u"hash", hashOf(preview));
    json.insert(u"unprotected", QJsonArray::fromStringList(lackingConsent));
    json.insert(u"danger", dangerJson(danger, preview.drain.selection.name));
    json.insert(u"text", previewText(preview));
    return json;
}

QHash<QString, QList<ClusterProblem>> drainProblems(const QList<DrainStatus> &drains, Wall now)
{
    QHash<QString, QList<ClusterProblem>> problems;
    for (const DrainStatus &status : drains) {
        const Drain &drain = status.drain;
        const QList<DrainedCluster> clusters = status.clusters.isEmpty() ? QList{DrainedCluster{}} : status.clusters;
        for (const DrainedCluster &cluster : drain.ended == Wall{} ? clusters : QList<DrainedCluster>()) {
            if (const std::optional<ClusterProblem> problem = unfinishedDrainProblem(status, cluster))
                problems[cluster.name] << *problem;
            if (drain.isOverdue(now))
                problems[cluster.name].append({ClusterState::Warning,
                                               {u"drain-overdue", {drain.selection.name, toHumanText(drain.expected)}},
                                               cluster.servers,
                                               {u"end-or-extend-drain", {shellArguments(drain)}}});
        }
    }
    return problems;
}

} // namespace baton
