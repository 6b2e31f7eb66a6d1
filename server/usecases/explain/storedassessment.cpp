// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "server/usecases/explain/storedassessment.h"

#include "model/analysis/analyzer.h"
#include "model/analysis/rules.h"
#include "model/base/jsonarray.h"
#include "model/base/phrasejson.h"
#include "model/json/jsontext.h"
#include "model/json/jsonwriter.h"
#include "server/store/recoveries/recoverycodec.h"
#include "server/store/tables/keyvaluetable.h"

#include <QUrl>

namespace baton {

using namespace Qt::StringLiterals;

namespace {

/// A text that names thousands of servers is cut, and loses its code.
Phrase cutForRow(const Phrase &phrase)
{
    constexpr qsizetype kLongest = 1000;
    return phrase.size() > kLongest ? Phrase(phrase.left(kLongest)) : phrase;
}

QJsonObject storedFindingJson(const FindingView &view)
{
    const Finding &finding = view.finding;
    Phrases args;
    for (const Phrase &arg : view.gate.reason.args())
        args << cutForRow(arg);
    QJsonObject json{{u"server"_s, finding.key().toString()},
                     {u"code"_s, toString(finding.code)},
                     {u"gate"_s, toString(view.gate.gate)},
                     {u"reason"_s, reasonJson({view.gate.reason.code(), args})},
                     {u"verdict"_s, toString(finding.evidence.verdict)},
                     {u"evidence"_s, cutForRow(finding.evidence.why)}};
    insertPhrase(json, u"why"_s, cutForRow(view.gate.why));
    insertPhrase(json, u"remedy"_s, cutForRow(view.gate.remedy));
    return json;
}

/// The value whose toString() is `text`; the first one for a word that another version wrote.
template<typename Enum>
Enum byName(const QString &text, Enum last)
{
    for (int i = 0; i <= int(last); ++i) {
        if (toString(Enum(i)) == text)
            return Enum(i);
    }
    return Enum{};
}

FindingView storedFindingFrom(const QJsonValue &json)
{
    FindingView view;
    view.finding.facts.key = InstanceKey::parse(json[u"server"].toString()).valueOr({});
    view.finding.code = analysisCodeFrom(json[u"code"].toString());
    view.finding.evidence.verdict = byName(json[u"verdict"].toString(), EvidenceVerdict::MasterDead);
    view.finding.evidence.why = json[u"evidence"].toString();
    view.gate = {.gate = byName(json[u"gate"].toString(), Gate::ShadowMode),
                 .why = phraseIn(json, u"why"_s),
                 .remedy = phraseIn(json, u"remedy"_s),
                 .reason = phraseFromJson(json[u"reason"])};
    return view;
}

QJsonObject storedTrialJson(const ServerTrial &trial)
{
    return {{u"refusal"_s, cutForRow(trial.refusal)},
            {u"privileges"_s, QJsonArray::fromStringList(trial.missingRights)},
            {u"accounts"_s, QJsonArray::fromStringList(trial.missingAccounts)},
            {u"ignoring"_s, QJsonArray::fromStringList(trial.ignoringReadOnly)},
            {u"reordering"_s, trial.reordering},
            {u"sourceList"_s, trial.usesSourceList},
            {u"startsWritable"_s, trial.startsWritable},
            {u"lockHolders"_s, trial.lockHolders}};
}

ServerTrial storedTrialFrom(const QJsonValue &json)
{
    return {.refusal = json[u"refusal"].toString(),
            .missingRights = json[u"privileges"].toVariant().toStringList(),
            .missingAccounts = json[u"accounts"].toVariant().toStringList(),
            .ignoringReadOnly = json[u"ignoring"].toVariant().toStringList(),
            .reordering = json[u"reordering"].toString(),
            .usesSourceList = json[u"sourceList"].toBool(),
            .startsWritable = json[u"startsWritable"].toBool(),
            .lockHolders = json[u"lockHolders"].toString()};
}

QJsonArray storedChecksJson(const QList<Check> &checks, qsizetype most)
{
    QList<Check> kept = checks.mid(0, most);
    if (most < checks.size())
        kept << Check{kUnknownRule.toString(), CheckSeverity::Info, checks[most].servers.mid(0, 1),
                      Phrase(u"%1 more results are not shown.").arg(checks.size() - most), u"baton doctor"_s};
    JsonWriter out;
    writeChecks(out, kept);
    return QJsonDocument::fromJson(out.result()).array();
}

/// With at most that many entries of each list.
QJsonObject storedAssessmentJson(const StoredAssessment &assessment, qsizetype most)
{
    QJsonObject trials;
    for (const InstanceKey &key : assessment.rehearsal.servers.keys().mid(0, most))
        trials.insert(key.toString(), storedTrialJson(assessment.rehearsal.servers[key]));
    QJsonObject json{{u"findings"_s, arrayOf(assessment.findings.mid(0, most), storedFindingJson)},
                     {u"checks"_s, storedChecksJson(assessment.checks, most)},
                     {u"protection"_s, assessment.protection ? toJson(*assessment.protection) : QJsonValue()},
                     {u"trials"_s, trials}};
    insertPhrases(json, u"hooks"_s, assessment.rehearsal.hooks);
    return json;
}

StoredAssessment storedAssessmentFrom(const QJsonObject &json)
{
    StoredAssessment assessment{.checks = readChecks(json[u"checks"].toArray())};
    for (const QJsonValue finding : json[u"findings"].toArray())
        assessment.findings << storedFindingFrom(finding);
    if (json[u"protection"].isObject())
        assessment.protection = protectionFrom(json[u"protection"].toObject());
    const QJsonObject trials = json[u"trials"].toObject();
    for (const QString &name : trials.keys())
        assessment.rehearsal.servers.insert(InstanceKey::parse(name).valueOr({}), storedTrialFrom(trials[name]));
    assessment.rehearsal.hooks = phrasesIn(json, u"hooks"_s);
    return assessment;
}

/// Makes `view` say of its server what the stored finding says.
void adoptFinding(const FindingView &stored, FindingView &view)
{
    Finding &finding = view.finding;
    const Facts &facts = finding.facts;
    if (finding.code != stored.finding.code) {
        finding.code = stored.finding.code;
        finding.row = 0;
        finding.description = describe(finding.code, facts);
        finding.actionable = isActionable(finding.code);
        finding.replicasDowntimed = facts.allReplicasDowntimed && speaksOfReplicas(finding.code);
        finding.skippableDueToDowntime = facts.isDowntimed || finding.replicasDowntimed;
        finding.skippableDueToMaintenance = facts.inMaintenance;
    }
    finding.evidence = stored.finding.evidence;
    view.gate = stored.gate;
}

} // namespace

Status storeAssessment(Database &database, const QString &cluster, const StoredAssessment &assessment, Wall now)
{
    constexpr qsizetype kMostEntries = 128, kMostBytes = 60'000; // a value has 64 kB on a server
    QString text;
    for (qsizetype most = kMostEntries; text.isEmpty() || text.toUtf8().size() > kMostBytes; most /= 2) {
        text = jsonText(storedAssessmentJson(assessment, most));
        if (most == 0)
            break;
    }
    const bool isEmpty = text == jsonText(storedAssessmentJson({}, 0));
    return KeyValueTable(database).set(kAssessmentsUnder + QString::fromLatin1(QUrl::toPercentEncoding(cluster, ":")),
                                       isEmpty ? QString() : text, now);
}

Result<StoredAssessments> loadAssessments(Database &database)
{
    BATON_TRY(rows, KeyValueTable(database).valuesUnder(kAssessmentsUnder));
    StoredAssessments all;
    for (const auto &[key, text] : rows.asKeyValueRange())
        all.insert(QUrl::fromPercentEncoding(key.mid(kAssessmentsUnder.size()).toLatin1()),
                   storedAssessmentFrom(jsonFrom(text)));
    return all;
}

Status deleteOlderAssessments(Database &database)
{
    KeyValueTable table(database);
    for (const QLatin1StringView prefix : {kFindingsUnder, kChecksUnder, kProtectionUnder, kRehearsalKey}) {
        BATON_TRY(rows, table.valuesUnder(prefix));
        for (const QString &key : rows.keys())
            BATON_CHECK(table.set(key, {}, {}));
    }
    return Done{};
}

QList<FindingView> withStoredFindings(QList<FindingView> views, const Cluster &cluster, const StoredAssessments &stored,
                                      const Policy &policy)
{
    QList<FindingView> all; // after a failover, the rows may give a cluster another name than the leader does
    for (const StoredAssessment &one : stored)
        all << one.findings;
    for (const FindingView &leaders : std::as_const(all)) {
        const InstanceKey &key = leaders.finding.key();
        const auto found = std::ranges::find(views, key, [](const FindingView &one) { return one.finding.key(); });
        if (found != views.end()) {
            adoptFinding(leaders, *found);
        } else if (const ServerPtr server = cluster.find(key)) {
            views.emplace_back().finding.facts = countFacts(cluster, *server, policy);
            adoptFinding(leaders, views.last());
        }
    }
    return views;
}

} // namespace baton
