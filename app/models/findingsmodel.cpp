// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/models/findingsmodel.h"

#include "app/models/factroles.h"
#include "app/state/silence.h"

namespace baton {

using namespace ui;

using T = Trouble;
static constexpr Role<Trouble> kFindingRoles[] = {
    {"id", [](const T &t) -> QVariant { return t.id; }},
    {"key", [](const T &t) -> QVariant { return t.facts.key.toString(); }},
    {"title", [](const T &t) -> QVariant { return t.facts.title; }},
    {"cluster", [](const T &t) -> QVariant { return t.cluster; }},
    {"clusterAlias", [](const T &t) -> QVariant { return t.clusterAlias; }},
    {"severity", [](const T &t) -> QVariant { return int(t.severity); }},
    {"code", [](const T &t) -> QVariant { return t.code; }},
    {"codes", [](const T &t) -> QVariant { return t.codes; }},
    {"sentence", [](const T &t) -> QVariant { return t.sentence; }},
    {"sentencePhrase", [](const T &t) -> QVariant { return t.sentencePhrase; }},
    {"state", [](const T &t) -> QVariant { return int(t.facts.state); }},
    {"problems", [](const T &t) -> QVariant { return toVariants(t.facts.problems); }},
    {"ioStopped", [](const T &t) -> QVariant { return t.facts.ioStopped; }},
    {"sqlStopped", [](const T &t) -> QVariant { return t.facts.sqlStopped; }},
    {"readOnly", [](const T &t) -> QVariant { return t.facts.readOnly; }},
    {"lostInRecovery", [](const T &t) -> QVariant { return t.facts.lostInRecovery; }},
    {"errorText", [](const T &t) -> QVariant { return t.facts.errorText; }},
    {"errorNumber", [](const T &t) -> QVariant { return t.facts.errorNumber; }},
    {"lagSeconds", [](const T &t) { return orNull(t.facts.lagSeconds); }},
    {"errantCount", [](const T &t) -> QVariant { return double(t.facts.errantCount); }},
    {"gate", [](const T &t) -> QVariant { return int(t.gate); }},
    {"gateWhy", [](const T &t) -> QVariant { return t.gateWhy; }},
    {"gateRemedy", [](const T &t) -> QVariant { return t.gateRemedy; }},
    {"gateWhyPhrase", [](const T &t) -> QVariant { return t.gateWhyPhrase; }},
    {"gateRemedyPhrase", [](const T &t) -> QVariant { return t.gateRemedyPhrase; }},
    {"why", [](const T &t) -> QVariant { return t.why; }},
    {"remedy", [](const T &t) -> QVariant { return t.remedy; }},
    {"sinceMs", [](const T &t) { return orNull(t.since); }},
    {"downtimed", [](const T &t) -> QVariant { return t.facts.downtimed; }},
    {"downtimeOwner", [](const T &t) -> QVariant { return t.facts.downtimeOwner; }},
    {"downtimeReason", [](const T &t) -> QVariant { return t.facts.downtimeReason; }},
    {"downtimeEndMs", [](const T &t) { return orNull(t.facts.downtimeEnd); }},
    {"dataCenter", [](const T &t) -> QVariant { return t.facts.dataCenter; }},
    {"problem", [](const T &t) { return t.problem.isEmpty() ? QVariant::fromValue(nullptr) : QVariant(t.problem); }},
    {"urgency",
     [](const T &t) -> QVariant {
         if (t.problem.isEmpty())
             return QString::fromLatin1(t.isSilenced() ? "silenced" : "");
         return QString::fromLatin1(t.severity == Severity::Critical ? "now" : "later");
     }},
};
constexpr int kFindingsPauseMs = 100;

static Trouble troubleOf(const FleetState &state, const ServerFacts &facts, const QString &cluster)
{
    Trouble trouble;
    trouble.facts = facts;
    trouble.id = facts.key.toString();
    trouble.cluster = cluster;
    trouble.clusterAlias = state.aliasOf(cluster);
    trouble.since = facts.failingSince;
    return trouble;
}

static Trouble withFinding(Trouble trouble, const KnownFinding &finding)
{
    trouble.counts =
        finding.isInexcusable() || (!trouble.facts.downtimed && !finding.downtimed && !finding.onlyStructure());
    trouble.id += u' ' + finding.mainCode();
    trouble.codes = finding.codes;
    trouble.code = finding.mainCode();
    trouble.sentence = finding.sentence;
    trouble.sentencePhrase = finding.sentencePhrase;
    trouble.why = finding.why;
    trouble.remedy = finding.remedy;
    trouble.gate = finding.gate;
    trouble.gateWhy = finding.gateWhy;
    trouble.gateRemedy = finding.gateRemedy;
    trouble.gateWhyPhrase = finding.gateWhyPhrase;
    trouble.gateRemedyPhrase = finding.gateRemedyPhrase;
    if (finding.lost)
        trouble.since = finding.lost;
    return trouble;
}

/// Whether the finding says all that the state of its server would.
static bool explains(const KnownFinding &finding, const ServerFacts &facts)
{
    if (facts.state >= ServerState::Refusing)
        return !finding.onlyStructure();
    if (facts.state == ServerState::Connecting)
        return finding.code.endsWith(u"FailingToConnectToMaster");
    return facts.state == ServerState::Ok && facts.problems.isEmpty();
}

/// A row for each code of the server's findings, and one for its state unless a finding explains that.
static QList<Trouble> troublesOfServer(const FleetState &state, const Trouble &own)
{
    const ServerFacts &facts = own.facts;
    QList<Trouble> troubles;
    bool isExplained = facts.state == ServerState::Ok && facts.problems.isEmpty() && state.isInSwitchover(facts.key);
    for (const KnownFinding &finding : state.findingsOf(facts.key)) {
        if (facts.lostInRecovery && !finding.isInexcusable())
            continue; // these describe it as the master that it no longer is
        Trouble trouble = withFinding(own, finding);
        if (explains(finding, facts) && !std::exchange(isExplained, true))
            trouble.counts = trouble.counts || own.counts;
        troubles << trouble;
        if (facts.state >= ServerState::Refusing)
            continue; // what is known of its structure is out of date
        for (const QString &code : finding.codes.split(u',', Qt::SkipEmptyParts)) {
            KnownFinding warning;
            warning.codes = code.trimmed();
            const auto isSame = [&warning](const Trouble &one) { return one.code == warning.codes; };
            if (std::none_of(troubles.cbegin(), troubles.cend(), isSame))
                troubles << withFinding(own, warning);
        }
    }
    if (!isExplained && (troubles.isEmpty() || own.counts))
        troubles.prepend(own);
    return troubles;
}

/// By the findings, which have the gates and the evidence.
static QList<Trouble> analysedTroubles(Store &store, const QString &cluster, Downtimed downtimed = Downtimed::Omitted)
{
    const FleetState &state = store.state();
    const QStringList clusters = cluster.isEmpty() ? state.members.keys() : QStringList(cluster);
    QList<Trouble> troubles;
    for (const QString &name : clusters) {
        for (const ServerFacts &facts : store.digest(name).facts) {
            if (!hasFault(facts) && !state.findings.contains(facts.key)
                && !(facts.downtimed && downtimed == Downtimed::Listed))
                continue;
            Trouble own = troubleOf(state, facts, name);
            own.counts = hasFault(facts);
            troubles << troublesOfServer(state, own);
        }
    }
    std::stable_sort(troubles.begin(), troubles.end(), [](const Trouble &a, const Trouble &b) {
        // Failing masters come before servers that merely have problems.
        const auto place = [](const Trouble &t) {
            return std::tuple(!t.counts, t.gate == Gate::None, t.clusterAlias, t.cluster, -int(t.facts.state));
        };
        return place(a) != place(b) ? place(a) < place(b) : a.facts.key < b.facts.key;
    });
    return troubles;
}

static QList<Trouble> assessedTroubles(Store &store, const QString &cluster, Downtimed downtimed)
{
    const FleetState &state = store.state();
    const ClusterDigest &digest = store.digest(cluster);
    QList<Trouble> troubles;
    QHash<QString, int> seen;
    for (const QJsonObject &problem : state.problemsOf(cluster)) {
        const auto key = InstanceKey::fromString(problem[u"servers"][0].toString(digest.summary.masterKey));
        Trouble trouble = troubleOf(state, digest.facts.value(key.valueOr({})), cluster);
        trouble.id = QStringList{trouble.id, cluster, problem[u"code"].toString()}.join(u' ');
        trouble.id += QString::number(seen[trouble.id]++);
        trouble.severity = severityOf(problem);
        trouble.counts = true;
        trouble.problem = problem;
        troubles << trouble;
    }
    for (const ServerFacts &facts : digest.facts) {
        if (downtimed == Downtimed::Listed && facts.downtimed && facts.severity <= Severity::Notice)
            troubles << troubleOf(state, facts, cluster);
    }
    return troubles;
}

QList<Trouble> troublesOf(Store &store, const QString &cluster, Downtimed downtimed)
{
    if (!store.state().isAssessed)
        return analysedTroubles(store, cluster, downtimed);
    QList<Trouble> troubles;
    for (const QString &name : cluster.isEmpty() ? store.state().members.keys() : QStringList(cluster))
        troubles << assessedTroubles(store, name, downtimed);
    std::ranges::stable_sort(troubles, {}, [](const Trouble &one) {
        const bool isDowntime = one.problem.isEmpty();
        return std::tuple(isDowntime ? 0 : -urgencyOf(one.problem), one.clusterAlias, one.cluster,
                          isDowntime ? one.id : QString());
    });
    return troubles;
}

FindingsModel::FindingsModel() : StoreModel(namesOf(kFindingRoles), kFindingsPauseMs) {}

QVariant FindingsModel::data(const QModelIndex &index, int role) const
{
    const int at = role - Qt::UserRole;
    if (!checkIndex(index, CheckIndexOption::IndexIsValid) || at < 0 || at >= int(std::size(kFindingRoles)))
        return {};
    return kFindingRoles[at].read(m_rows[index.row()]);
}

void FindingsModel::setCluster(const QString &cluster)
{
    if (m_cluster == cluster)
        return;
    m_cluster = cluster;
    Q_EMIT clusterChanged();
    reread();
}

void FindingsModel::setServer(const QString &key)
{
    if (std::exchange(m_server, key) == key)
        return;
    Q_EMIT serverChanged();
    reread();
}

void FindingsModel::setUnrecovered(bool unrecovered)
{
    if (m_unrecovered == unrecovered)
        return;
    m_unrecovered = unrecovered;
    Q_EMIT unrecoveredChanged();
    reread();
}

void FindingsModel::setSilencedBy(const QStringList &keys)
{
    if (m_silencedBy == keys)
        return;
    m_silencedBy = keys;
    Q_EMIT silencedByChanged();
    reread();
}

void FindingsModel::reread()
{
    Changes all;
    all.everything = true;
    refresh(all);
}

QList<Trouble> FindingsModel::silenced() const
{
    QSet<InstanceKey> servers;
    for (const QString &text : silencedBy()) {
        if (const auto key = InstanceKey::fromString(text); key.ok())
            servers << *key;
    }
    const Silence silence = silenceOf(fleet(), servers);
    QList<Trouble> troubles;
    for (const QString &cluster : silence.clusters) {
        for (const Trouble &trouble : analysedTroubles(*store(), cluster)) {
            const bool excused = trouble.codes.isEmpty() ? servers.contains(trouble.facts.key)
                                                         : silence.findings.contains(trouble.facts.key);
            if (excused && trouble.counts)
                troubles << trouble;
        }
    }
    return troubles;
}

/// Whether a gate holds its recovery back. Excused servers, such as a master that was already replaced, do not count.
static bool isUnrecovered(const Trouble &trouble)
{
    const bool isHeld = trouble.gate != Gate::None && trouble.gate != Gate::NotActionable && trouble.gate != Gate::Open
        && trouble.gate != Gate::RecoveryInProgress;
    return isHeld && trouble.counts;
}

QList<Trouble> FindingsModel::shown()
{
    QList<Trouble> troubles = m_silencedBy ? silenced()
        : m_unrecovered                    ? analysedTroubles(*store(), m_cluster)
                                           : troublesOf(*store(), m_cluster);
    if (!m_server.isEmpty())
        troubles.removeIf([this](const Trouble &trouble) { return trouble.facts.key.toString() != m_server; });
    if (m_unrecovered)
        troubles.removeIf([](const Trouble &trouble) { return !isUnrecovered(trouble); });
    return troubles;
}

void FindingsModel::refresh(const Changes &changes)
{
    if (store() && (m_cluster.isEmpty() ? changes.any() : changes.touches(m_cluster)))
        sync(m_rows, shown(), [](const Trouble &trouble) { return trouble.id; });
}

} // namespace baton
