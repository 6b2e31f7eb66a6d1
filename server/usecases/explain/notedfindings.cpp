// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "server/usecases/explain/notedfindings.h"

#include "model/analysis/analyzer.h"
#include "model/analysis/rules.h"
#include "server/store/recoveries/recoverycodec.h"
#include "server/store/tables/keyvaluetable.h"

#include <QJsonArray>
#include <QJsonDocument>
#include <QJsonObject>
#include <QSet>

namespace baton {

using namespace Qt::StringLiterals;

namespace {

/// A value has 64 kB on a server; the gravest findings come first.
constexpr qsizetype kMostNoted = 60;
constexpr qsizetype kLongestNoted = 400;

QJsonObject notedForm(const FindingView &view)
{
    const Finding &finding = view.finding;
    QJsonArray args;
    for (const QString &arg : view.gate.reason.args)
        args << arg.left(kLongestNoted);
    QJsonArray remedy;
    for (const Phrase &phrase : view.gate.remedySaid)
        remedy.append(QJsonArray::fromStringList(QStringList{phrase.code} + phrase.args));
    return {{u"host"_s, finding.key().host},
            {u"port"_s, finding.key().port},
            {u"code"_s, toString(finding.code)},
            {u"gate"_s, toString(view.gate.gate)},
            {u"why"_s, view.gate.why.left(kLongestNoted)},
            {u"remedy"_s, view.gate.remedy},
            {u"remedySaid"_s, remedy},
            {u"reason"_s, view.gate.reason.code},
            {u"args"_s, args},
            {u"verdict"_s, toString(finding.evidence.verdict)},
            {u"evidence"_s, finding.evidence.why.left(kLongestNoted)}};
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

FindingView notedView(const QJsonObject &object)
{
    const auto text = [&object](const QString &name) { return object.value(name).toString(); };
    FindingView view;
    view.finding.facts.key = {text(u"host"_s), object.value(u"port"_s).toInt()};
    view.finding.code = analysisCodeFrom(text(u"code"_s));
    view.finding.evidence.verdict = byName(text(u"verdict"_s), EvidenceVerdict::MasterDead);
    view.finding.evidence.why = text(u"evidence"_s);
    view.gate.gate = byName(text(u"gate"_s), Gate::ShadowMode);
    view.gate.why = text(u"why"_s);
    view.gate.remedy = text(u"remedy"_s);
    for (const QJsonValue phrase : object.value(u"remedySaid").toArray())
        view.gate.remedySaid << Phrase{phrase[0].toString(), phrase.toVariant().toStringList().mid(1)};
    view.gate.reason = {text(u"reason"_s), object.value(u"args").toVariant().toStringList()};
    return view;
}

/// Makes `view` say of its server what the noted finding says.
void speakAs(const FindingView &noted, FindingView &view)
{
    Finding &finding = view.finding;
    const Facts &facts = finding.facts;
    if (finding.code != noted.finding.code) {
        finding.code = noted.finding.code;
        finding.row = 0;
        finding.description = describe(finding.code, facts);
        finding.actionable = isActionable(finding.code);
        finding.replicasDowntimed = facts.allReplicasDowntimed && speaksOfReplicas(finding.code);
        finding.skippableDueToDowntime = facts.isDowntimed || finding.replicasDowntimed;
        finding.skippableDueToMaintenance = facts.inMaintenance;
    }
    finding.evidence = noted.finding.evidence;
    view.gate = noted.gate;
}

} // namespace

Status NotedFindings::note(const QString &cluster, const QList<FindingView> &views, Wall now)
{
    QJsonArray noted;
    for (const FindingView &view : views.first(std::min(views.size(), kMostNoted)))
        noted.append(notedForm(view));
    const QByteArray text = noted.isEmpty() ? QByteArray() : QJsonDocument(noted).toJson(QJsonDocument::Compact);
    return KeyValueTable(m_database).set(kFindingsUnder + cluster, QString::fromUtf8(text), now);
}

Status NotedFindings::forget()
{
    KeyValueTable table(m_database);
    BATON_TRY(rows, table.valuesUnder(kFindingsUnder));
    for (const QString &key : rows.keys())
        BATON_CHECK(table.set(key, {}, {}));
    return Done{};
}

Result<QHash<InstanceKey, FindingView>> NotedFindings::all()
{
    BATON_TRY(rows, KeyValueTable(m_database).valuesUnder(kFindingsUnder));
    QHash<InstanceKey, FindingView> found;
    for (const QString &text : std::as_const(rows)) {
        const QJsonArray noted = QJsonDocument::fromJson(text.toUtf8()).array();
        for (const QJsonValue &one : noted) {
            const FindingView view = notedView(one.toObject());
            found.insert(view.finding.key(), view);
        }
    }
    return found;
}

QList<FindingView> inNotedWords(QList<FindingView> stored, const Cluster &cluster,
                                const QHash<InstanceKey, FindingView> &noted, const Policy &policy)
{
    QSet<InstanceKey> shown;
    for (FindingView &view : stored) {
        shown.insert(view.finding.key());
        if (const auto word = noted.constFind(view.finding.key()); word != noted.cend())
            speakAs(*word, view);
    }
    for (const ServerPtr &server : cluster.servers) {
        const auto word = noted.constFind(server->key());
        if (word == noted.cend() || shown.contains(server->key()))
            continue;
        FindingView view;
        view.finding.facts = countFacts(cluster, *server, policy);
        speakAs(*word, view);
        stored.append(view);
    }
    return stored;
}

QString verdictText(const FindingView &view)
{
    if (view.gate.open())
        return u"A recovery may begin."_s;
    return u"No recovery is made (%1): %2"_s.arg(toString(view.gate.gate), view.gate.why);
}

} // namespace baton
