// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
//
// Whether a durability policy protects the cluster, and against the loss of a data centre.
#include "model/doctor/subject.h"
#include "model/durability/eligibility.h"
#include "model/durability/lastcommit.h"
#include "model/durability/sharedplaces.h"

#include <QJsonArray>
#include <QJsonDocument>
#include <QSet>

namespace baton::doctor {

using namespace Qt::StringLiterals;

namespace {

/// One that cureOf() leaves out, because Baton or the remedy of another rule ends the cause.
Remedy textOnly(const Phrase &text)
{
    Remedy remedy;
    remedy.text = text;
    return remedy;
}

/// By its alias where it has one, so that no other cluster gets a policy with it.
QString losslessKey(const Cluster &cluster)
{
    if (cluster.alias.isEmpty() || cluster.alias == cluster.name)
        return uR"("Durability": "lossless")"_s;
    const QByteArray filter = QJsonDocument(QJsonArray{u"alias="_s + cluster.alias}).toJson(QJsonDocument::Compact);
    return uR"("Durability": {%1: "lossless"})"_s.arg(QString::fromUtf8(filter).mid(1).chopped(1));
}

Verdict adviseOfPolicy(const Subject &s)
{
    // An operator who has named the cluster as unmanaged has decided.
    if (s.all.candidates.isEmpty() || s.instance.belongsToGroup()
        || configuredDurability(s.all.cluster, s.all.policy).isNamed)
        return {};
    if (const Phrase why = obstacleToPolicy(s.all.cluster, s.server, s.all.policy); !why.isEmpty())
        return Advice{Phrase(u"The cluster cannot have a durability policy, because %1.").arg(why),
                      textOnly(QStringLiteral("Change that, or set Durability to unmanaged for this cluster.")),
                      CheckSeverity::Info};
    Remedy remedy = textOnly(QStringLiteral(
        "Set Durability to lossless. Baton then manages semi-sync, and fails over only if nothing is lost."));
    remedy.keys = {losslessKey(s.all.cluster)};
    return Advice{
        QStringLiteral(
            "The cluster has no durability policy. If the master fails together with a replica, or is cut off with one, acknowledged writes can be lost."),
        remedy, CheckSeverity::Info};
}

/// Commits wait when the one other data centre with replicas is lost, if Baton depends on it too. So they do when only the link is cut.
Verdict riskOfCutLink(const Subject &s)
{
    QSet<QString> places;
    for (const ServerPtr &replica : s.all.replicas) {
        if (isRemote(*replica, s.server))
            places << replica->instance.dataCenter;
    }
    const QStringList &sites = s.all.sites.dataCenters;
    if (places.size() != 1 || 2 * sites.count(*places.cbegin()) <= sites.size())
        return {};
    return Advice{
        Phrase(
            u"Commits wait if %1 is lost, and also if only the link to it is cut. In that case Baton promotes a server there, so releasing the commits makes two masters.")
            .arg(*places.cbegin()),
        Phrase(
            u"Run one raft node in each of three data centres. Until then, release commits only when you know that %1 is down.")
            .arg(*places.cbegin())};
}

Verdict placeOfBaton(const Subject &s)
{
    const QStringList &sites = s.all.sites.dataCenters;
    const QString &own = s.instance.dataCenter;
    const qsizetype notThere = sites.size() - sites.count(own), elsewhere = notThere - sites.count(QString());
    if (sites.isEmpty() || 2 * elsewhere > sites.size())
        return riskOfCutLink(s);
    const QString remedy = s.all.sites.isRaft
        ? QStringLiteral("Run most of the raft nodes outside the master's data centre.")
        : QStringLiteral("Run Baton and its backend outside the master's data centre.");
    if (2 * notThere > sites.size())
        return Advice{
            Phrase(
                u"It is not known whether Baton survives the loss of %1, because DataCenterPattern does not place its hosts.")
                .arg(own),
            textOnly(remedy), CheckSeverity::Info};
    return Advice{
        Phrase(u"Baton depends on the master's data centre %1, so nobody fails over when that is lost.").arg(own),
        remedy};
}

} // namespace

Verdict durability(const Subject &s)
{
    const Protection &protection = s.all.protection;
    if (!s.isMaster || protection.state == ProtectionState::Protected)
        return {};
    if (!protection.isWanted())
        return adviseOfPolicy(s);
    const QString start = QStringLiteral("Start or reload Baton's service, and check with readiness.");
    // So it is when the doctor runs before the service, or on a host that cannot read the backend.
    if (protection.reason == u"not-begun" && lastCommitOf(s.all.cluster, s.server).hasLosslessSettings)
        return Advice{QStringLiteral("No record shows that the durability policy is in effect."), textOnly(start),
                      CheckSeverity::Info};
    const Phrase otherwise = protection.blocksFailover ? command(u"explain"_s, s.instance.key) : start;
    return Advice{protectionLines(protection).first().trimmed() + u' ' + protection.ifServerFails,
                  textOnly(protection.remedy.isEmpty() ? otherwise : protection.remedy),
                  protection.blocksFailover         ? CheckSeverity::Critical
                      : s.instance.belongsToGroup() ? CheckSeverity::Info
                                                    : CheckSeverity::Warning};
}

Verdict dataCenters(const Subject &s)
{
    if (!s.isMaster || !s.all.isManaged)
        return {};
    const auto isElsewhere = [&s](const ServerPtr &one) { return isRemote(*one, s.server); };
    if (configuredDurability(s.all.cluster, s.all.policy).acrossDataCenters) {
        if (std::ranges::any_of(s.all.replicas, isElsewhere))
            return placeOfBaton(s);
        return Advice{
            QStringLiteral(
                "No replica is known to be in another data centre, so the cluster does not survive the loss of the master's."),
            QStringLiteral("Add or repair a replica there, and check DataCenterPattern or DetectDataCenterQuery.")};
    }
    if (std::ranges::none_of(s.all.cluster.servers, isElsewhere) || std::ranges::all_of(s.all.replicas, isElsewhere))
        return riskOfCutLink(s);
    return Advice{
        Phrase(
            u"Replicas in the master's data centre %1 can acknowledge, so losing it stops writes until it is back or you accept a possible loss.")
            .arg(s.instance.dataCenter),
        QStringLiteral(
            "Set DurabilityAcrossDataCenters. Each commit then waits for a round trip to another data centre."),
        CheckSeverity::Info};
}

Verdict failureDomain(const Subject &s)
{
    const auto isElsewhere = [&s](const ServerPtr &one) { return isRemote(*one, s.server); };
    QList<SharedPlace> places =
        s.isMaster ? sharedPlacesOf(s.all.cluster, s.server, s.all.record) : QList<SharedPlace>();
    places.removeIf([&](const SharedPlace &one) { // dataCenters() reports these
        return one.kind == SharedPlace::Kind::DataCenter
            && (one.isRuledOut || std::ranges::any_of(s.all.cluster.servers, isElsewhere));
    });
    if (places.isEmpty())
        return {};
    const auto ruledOut = std::ranges::find(places, true, &SharedPlace::isRuledOut);
    if (ruledOut != places.end())
        return Advice{toText(*ruledOut),
                      textOnly(QStringLiteral(
                          "Start or repair a replica that runs elsewhere, and move it directly below the master."))};
    return Advice{
        toText(places.first()),
        textOnly(Phrase(u"To survive that, run a replica elsewhere, and set %1.")
                     .arg(places.first().kind == SharedPlace::Kind::DataCenter ? u"DurabilityAcrossDataCenters"_s
                                                                               : u"DurabilityFailureDomain"_s)),
        CheckSeverity::Info};
}

Verdict singleAcknowledger(const Subject &s)
{
    const Protection &protection = s.all.protection;
    if (!s.isMaster || protection.state != ProtectionState::Protected || protection.acknowledgers.size() != 1)
        return {};
    return Advice{
        Phrase(u"Only %1 acknowledges, so commits wait if it fails.").arg(protection.acknowledgers.first().toString()),
        textOnly(QStringLiteral("Add a replica, or repair one.")), CheckSeverity::Info};
}

Verdict waitCount(const Subject &s)
{
    const DurabilityRecord *record = s.all.record;
    const int count = record ? record->formerSettings.waitCount : s.instance.semiSync.waitForReplicaCount;
    if (!s.isMaster || !s.all.isManaged || count <= kPolicySemiSync.waitCount)
        return {};
    return Advice{
        Phrase(u"Its semi-sync was set to wait for %1 replicas. Under the durability policy, a commit waits for one.")
            .arg(count),
        textOnly(QStringLiteral("To keep that number, set Durability to unmanaged for this cluster.")),
        CheckSeverity::Info};
}

} // namespace baton::doctor
