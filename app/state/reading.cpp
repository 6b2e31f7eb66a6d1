// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/state/reading.h"

#include "model/json/instancejson.h"

#include <QJsonArray>

namespace baton {

using namespace ui;

ui::Severity::Value readSeverity(const QJsonValue &word)
{
    const QString state = word.toString();
    if (state.isEmpty() || state == u"ok")
        return ui::Severity::Ok;
    if (state == u"notice")
        return ui::Severity::Notice;
    return state == u"failed" || state == u"not-ready" ? ui::Severity::Critical : ui::Severity::Warning;
}

QHash<InstanceKey, KnownVerdict> readVerdicts(const QJsonArray &servers)
{
    QHash<InstanceKey, KnownVerdict> verdicts;
    for (const QJsonValue one : servers) {
        if (const auto key = InstanceKey::fromString(one[u"server"].toString()); key.ok())
            verdicts.insert(
                *key,
                {readSeverity(one[u"state"]), one[u"label"].toObject(), one[u"roles"].toVariant().toStringList()});
    }
    return verdicts;
}

QString keyText(const QJsonValue &json)
{
    const InstanceKey key = keyFromJson(json);
    return key.host.isEmpty() ? QString() : key.toString();
}

namespace {

QStringList keyTexts(const QJsonValue &json)
{
    QStringList texts;
    for (const InstanceKey &key : keysFromJson(json))
        texts << key.toString();
    return texts;
}

struct ContactWord {
    QStringView word;
    Contact contact;
};
constexpr ContactWord kContacts[] = {
    {u"answered", Contact::Answered}, {u"alive", Contact::Alive}, {u"unreachable", Contact::Unreachable},
    {u"hanging", Contact::Hanging},   {u"never", Contact::Never},
};

Contact contactOf(const QString &word)
{
    for (const ContactWord &row : kContacts) {
        if (row.word == word)
            return row.contact;
    }
    return Contact::Never;
}

struct ProblemWord {
    QStringView word;
    Problem::Value problem;
};
constexpr ProblemWord kProblems[] = {
    {u"last_check_invalid", Problem::LastCheckInvalid},
    {u"not_recently_checked", Problem::NotRecentlyChecked},
    {u"not_replicating", Problem::NotReplicating},
    {u"replication_lag", Problem::ReplicationLag},
    {u"errant_gtid", Problem::ErrantGtid},
    {u"group_replication_member_not_online", Problem::GroupMemberNotOnline},
    {u"offline_mode", Problem::OfflineMode},
};

QList<Problem::Value> problemsOf(const QJsonArray &words)
{
    QList<Problem::Value> problems;
    for (const QJsonValue &word : words) {
        for (const ProblemWord &row : kProblems) {
            if (row.word == word.toString())
                problems << row.problem;
        }
    }
    return problems;
}

MaybeMs before(LocalMs now, const QJsonValue &ageMs)
{
    return ageMs.isDouble() ? MaybeMs(now - ageMs.toInteger()) : MaybeMs();
}

LocalMs milliseconds(Wall wall)
{
    return std::chrono::floor<std::chrono::milliseconds>(wall.time_since_epoch()).count();
}

} // namespace

MaybeMs FeedReader::time(const QString &text) const
{
    if (text.isEmpty())
        return {};
    if (const Wall wall = fromSqlText(text); wall != Wall{})
        return milliseconds(wall) + clockAhead;
    const QDateTime parsed = QDateTime::fromString(text, Qt::ISODateWithMs);
    return parsed.isValid() ? MaybeMs(parsed.toMSecsSinceEpoch() + clockAhead) : MaybeMs();
}

KnownServerPtr FeedReader::server(const QJsonObject &json) const
{
    const QJsonObject instance = json[u"instance"].toObject();
    auto server = serverFromJson(instance);
    if (!server.ok())
        return nullptr;
    KnownServer known;
    known.server = std::move(*server);
    const QJsonObject observation = json[u"observation"].toObject();
    known.contact = contactOf(observation[u"contact"].toString());
    known.answered = before(now, observation[u"answeredAgoMs"]);
    if (!known.answered)
        known.answered = time(instance[u"LastSeenTimestamp"].toString());
    known.failingSince = before(now, observation[u"failingForMs"]);
    known.contactError = observation[u"errorNumber"].toInt();
    known.contactText = observation[u"error"].toString();
    known.latencyUs = observation[u"latencyUs"].toInteger();
    const QJsonObject details = json[u"details"].toObject();
    known.server.instance.replication.lastIoErrno = details[u"ioErrorNumber"].toInt();
    known.server.instance.replication.lastSqlErrno = details[u"sqlErrorNumber"].toInt();
    known.server.instance.superReadOnly = details[u"superReadOnly"].toBool();
    known.server.instance.gtidExecuted = details[u"gtidCurrentPos"].toString(known.server.instance.gtidExecuted);
    known.server.instance.replication.retrievedGtid = details[u"gtidReceived"].toString();
    known.problems = problemsOf(instance[u"Problems"].toArray());
    if (known.server.marks.downtime)
        known.downtimeEnd = time(instance[u"DowntimeEndTimestamp"].toString());
    if (json[u"marks"].isObject())
        readMarks(known, json[u"marks"].toObject());
    return std::make_shared<const KnownServer>(std::move(known));
}

KnownServerPtr FeedReader::healthyServer(const QJsonArray &row) const
{
    KnownServer known;
    known.isBrief = known.server.everSeen = true;
    known.contact = Contact::Answered;
    known.answered = now;
    Instance &instance = known.server.instance;
    instance.key = {row[0].toString(), row[1].toInt()};
    if (Replication &link = instance.replication; !row[2].toString().isEmpty()) {
        link.master = {row[2].toString(), row[3].toInt()};
        link.ioThread = link.sqlThread = ThreadState::Running;
        link.gtidUse = GtidUse::MySql; // makes it count as a replica
        instance.readOnly = true;
    }
    if (row[4].isDouble())
        instance.lagSeconds = row[4].toInteger();
    instance.alias = row[5].toString();
    instance.dataCenter = row[6].toString();
    known.server.clusterName = row[7].toString();
    return instance.key.isValid() ? std::make_shared<const KnownServer>(std::move(known)) : nullptr;
}

void FeedReader::readDowntime(KnownServer &known, const QJsonValue &downtime) const
{
    known.server.marks.downtime.reset();
    known.downtimeEnd.reset();
    if (!downtime.isObject())
        return;
    known.server.marks.downtime = Downtime{downtime[u"owner"].toString(), downtime[u"reason"].toString(), {}, {}};
    known.downtimeEnd = time(downtime[u"end"].toString());
}

void FeedReader::readMarks(KnownServer &known, const QJsonObject &marks) const
{
    readDowntime(known, marks[u"downtime"]);
    known.server.marks.inMaintenance = marks[u"inMaintenance"].toBool();
    known.server.marks.promotionRule =
        parsePromotionRule(marks[u"promotionRule"].toString()).valueOr(PromotionRule::Neutral);
}

KnownServerPtr FeedReader::withDowntime(const KnownServer &known, const QJsonValue &downtime) const
{
    KnownServer changed = known;
    readDowntime(changed, downtime);
    return std::make_shared<const KnownServer>(std::move(changed));
}

KnownServerPtr FeedReader::withMarks(const KnownServer &known, const QJsonObject &marks) const
{
    KnownServer changed = known;
    readMarks(changed, marks);
    return std::make_shared<const KnownServer>(std::move(changed));
}

KnownCluster FeedReader::cluster(const QJsonObject &json) const
{
    return {json[u"ClusterName"].toString(), json[u"ClusterAlias"].toString(), json[u"ClusterDomain"].toString(),
            json[u"HasAutomatedMasterRecovery"].toBool(), json[u"HasAutomatedIntermediateMasterRecovery"].toBool()};
}

KnownReadiness FeedReader::readiness(const QJsonObject &json) const
{
    return {keyText(json[u"successor"]),
            json[u"ready"].toBool(),
            json[u"expectedOutageMs"].toInteger(),
            json[u"worstOutageMs"].toInteger(),
            json[u"blockers"].toArray().toVariantList(),
            json[u"checks"].toArray().toVariantList(),
            json.contains(u"briefChecks"),
            json[u"statement"].toObject(),
            json[u"text"].toString()};
}

static void readEvidence(KnownFinding &finding, const QJsonObject &evidence, LocalMs now)
{
    finding.why = evidence[u"why"].toString();
    finding.remedy = evidence[u"remedy"].toString();
    finding.whyPhrase = evidence[u"whyPhrase"].toVariant();
    finding.remedyPhrase = evidence[u"remedyPhrase"].toVariant();
    finding.lost = before(now, evidence[u"lostAgoMs"]);
    finding.standing = before(now, evidence[u"standingMs"]);
    for (const QJsonValue &item : evidence[u"witnesses"].toArray()) {
        finding.witnesses << KnownWitness{keyText(item[u"key"]),
                                          valueOf(item[u"testimony"].toString(), ui::Testimony::Other),
                                          phraseIn(item, QStringLiteral("said")), now - item[u"ageMs"].toInteger()};
    }
    if (!evidence[u"gate"].isObject())
        return;
    const QJsonObject gate = evidence[u"gate"].toObject();
    finding.gate = valueOf(gate[u"gate"].toString(), ui::Gate::Other);
    finding.gateWhy = gate[u"why"].toString();
    finding.gateRemedy = gate[u"remedy"].toString();
    finding.gateWhyPhrase = gate[u"whyPhrase"].toVariant();
    finding.gateRemedyPhrase = gate[u"remedyPhrase"].toVariant();
}

KnownFinding FeedReader::finding(const QJsonObject &json) const
{
    const QJsonObject analysis = json[u"analysis"].toObject();
    KnownFinding finding;
    finding.key = keyFromJson(analysis[u"AnalyzedInstanceKey"]);
    finding.cluster = analysis[u"ClusterDetails"].toObject()[u"ClusterName"].toString();
    finding.code = analysis[u"Analysis"].toString();
    finding.codes = json[u"codes"].toString();
    finding.sentence = analysis[u"Description"].toString();
    finding.sentencePhrase = json[u"descriptionPhrase"].toVariant();
    finding.actionable = analysis[u"IsActionableRecovery"].toBool();
    finding.downtimed = analysis[u"IsDowntimed"].toBool();
    readEvidence(finding, json[u"evidence"].toObject(), now);
    if (finding.onlyStructure()) // nothing has failed, so no recovery is blocked
        finding.gate = ui::Gate::None;
    // Every failover passes through analysis results that have no recovery of their own, such as UnreachableMaster.
    // Whether the master is replaced is in the cluster's statement.
    const QString reason = json[u"evidence"][u"gate"][u"whySaid"][0][u"code"].toString();
    if (finding.onlyStructure() || reason == u"no-recovery") {
        finding.gateWhy.clear();
        finding.gateWhyPhrase.clear();
    }
    return finding;
}

void FeedReader::readRecovery(KnownRecovery &known, const QJsonObject &json) const
{
    const QJsonObject analysis = json[u"AnalysisEntry"].toObject();
    known.uid = json[u"UID"].toString();
    known.id = json[u"Id"].toInteger();
    known.code = analysis[u"Analysis"].toString();
    known.cluster = analysis[u"ClusterDetails"].toObject()[u"ClusterName"].toString();
    known.clusterAlias = analysis[u"ClusterDetails"].toObject()[u"ClusterAlias"].toString();
    known.failedKey = keyText(analysis[u"AnalyzedInstanceKey"]);
    known.successorKey = keyText(json[u"SuccessorKey"]);
    known.started = time(json[u"RecoveryStartTimestamp"].toString());
    known.ended = time(json[u"RecoveryEndTimestamp"].toString());
    known.state = json[u"IsSuccessful"].toBool() ? RecoveryState::Succeeded
        : known.ended                            ? RecoveryState::Failed
                                                 : RecoveryState::Running;
    known.lostReplicas = keyTexts(json[u"LostReplicas"]);
    known.errors.clear();
    for (const QJsonValue &error : json[u"AllErrors"].toArray()) {
        if (!error.toString().isEmpty()) // `[""]` says that there is none
            known.errors << error.toString();
    }
    known.acknowledged = json[u"Acknowledged"].toBool();
    known.acknowledgedBy = json[u"AcknowledgedBy"].toString();
    known.planned = known.acknowledged && json[u"AcknowledgedComment"].toString() == u"planned";
}

void FeedReader::readPlan(KnownRecovery &known, const QJsonValue &plan) const
{
    if (!plan.isObject())
        return;
    known.summary = plan[u"summary"].toString();
    const InstanceKey successor{plan[u"successor"][u"host"].toString(), plan[u"successor"][u"port"].toInt()};
    known.plannedSuccessor = successor.isValid() ? successor.toString() : QString();
    known.plannedSteps = 0;
    for (const QJsonValue &stage : plan[u"stages"].toArray())
        known.plannedSteps += int(stage[u"steps"].toArray().size());
}

KnownStep FeedReader::step(const QJsonObject &json) const
{
    return {json[u"id"].toInt(),
            json[u"kind"].toString(),
            keyText(json[u"target"]),
            json[u"why"].toString(),
            json[u"state"].toString(),
            time(json[u"startedAt"].toString()),
            time(json[u"endedAt"].toString()),
            keyText(json[u"other"]),
            json[u"outcome"].toString(),
            json[u"unreachable"].toBool()};
}

KnownRecovery FeedReader::dossier(const QJsonObject &json) const
{
    KnownRecovery known;
    readRecovery(known, json[u"recovery"].toObject());
    readPlan(known, json[u"plan"]);
    for (const QJsonValue &item : json[u"steps"].toArray())
        known.steps << step(item.toObject());
    if (known.ended && !known.steps.isEmpty()) {
        known.started = std::max(known.started, known.steps.constFirst().started);
        known.ended = std::max(known.ended, known.steps.constLast().ended);
    }
    return known;
}

KnownNode FeedReader::node(const QJsonObject &json) const
{
    KnownNode node;
    node.healthy = json[u"healthy"].toBool();
    node.why = json[u"why"].toString();
    node.hostname = json[u"hostname"].toString();
    node.leader = json[u"leader"].toString();
    node.version = json[u"version"].toString();
    node.isLeader = json[u"isLeader"].toBool();
    node.recoveriesDisabled = json[u"recoveriesDisabled"].toBool();
    return node;
}

} // namespace baton
