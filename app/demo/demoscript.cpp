// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/demo/demoscript.h"

#include "model/drains/drainreport.h"
#include "model/planning/plan/plan.h"

namespace baton {

namespace {

constexpr qint64 kBreathMs = 1000;
constexpr qint64 kRecoveryBeginsMs = 1000, kRecoveryEndsMs = 2800; // after the death
/// Any moment far from "never".
constexpr Mono kDemoBegin{std::chrono::hours(1000)};

} // namespace

QString DemoScript::text(const char *words)
{
    return QString::fromLatin1(words);
}

const QList<DemoScript::Scene> &DemoScript::scenes()
{
    static const QList<Scene> kScenes{
        {kDeathMs, &DemoScript::masterDies},
        {kDeathMs + 250, &DemoScript::replicasNotice},
        {kDeathMs + 900, &DemoScript::deathIsProven},
        {kDeathMs + kRecoveryBeginsMs, &DemoScript::recoveryBegins},
        {kDeathMs + 1400, &DemoScript::successorTakesOver},
        {kDeathMs + 2000, &DemoScript::replicasFollow},
        {kDeathMs + kRecoveryEndsMs, &DemoScript::recoveryEnds},
        {kReturnMs, &DemoScript::deadOneReturns},
    };
    return kScenes;
}

DemoScript::DemoScript(qint64 epoch, Wall begin)
    : m_begin(begin)
    , m_fleet(makeDemoFleet(kDemoBegin, begin))
    , m_messages(epoch)
    , m_master(InstanceKey{QStringLiteral("db-03.shop.example"), 3306})
{
    setTime(0);
    noteTopology(begin - 1min);
    for (const Server &server : std::as_const(m_fleet.servers)) {
        if (const std::optional<Downtime> &downtime = server.marks.downtime)
            noteAct(text("begin-downtime"), server.key(), downtime->reason, downtime->owner);
    }
    const Server &errant = m_fleet.at(text("bill-06.billing.example"));
    m_findings << QJsonObject{
        {text("analysis"),
         QJsonObject{{text("AnalyzedInstanceKey"), DemoMessages::key(errant.instance.replication.master)},
                     {text("ClusterDetails"), QJsonObject{{text("ClusterName"), errant.clusterName}}},
                     {text("Analysis"), text("NoProblem")},
                     {text("Description"), text("No problem found.")}}},
        {text("codes"), text("ErrantGTIDStructureWarning")},
        {text("evidence"), QJsonObject{{text("verdict"), text("master-answers")}}},
    };
}

void DemoScript::setTime(qint64 elapsedMs)
{
    m_elapsed = elapsedMs;
    m_now = kDemoBegin + std::chrono::milliseconds(elapsedMs);
    m_wall = m_begin + std::chrono::milliseconds(elapsedMs);
    m_messages.setTime(m_now, m_wall);
}

QList<QByteArray> DemoScript::opening()
{
    m_assessments = assessments();
    return {
        m_messages.hello(),
        m_messages.snapshot(m_fleet, m_findings, m_recoveries, demoReadiness(m_fleet, m_now), toJson(m_assessments))};
}

QList<QByteArray> DemoScript::advanceTo(qint64 elapsedMs)
{
    bool hasNews = !m_out.isEmpty();
    while (m_elapsed < elapsedMs) {
        // The next moment at which something happens: a scene, or a change of lag.
        const qint64 round = m_elapsed - inRound();
        qint64 next = (m_elapsed / kBreathMs + 1) * kBreathMs;
        const Scene *scene = nullptr;
        for (const Scene &candidate : scenes()) {
            const qint64 at = round + candidate.atMs;
            if (at > m_elapsed && at <= next) {
                next = at;
                scene = &candidate;
                break;
            }
        }
        if (!m_acts.isEmpty() && m_acts.firstKey() < next) {
            next = std::max(m_acts.firstKey(), m_elapsed);
            scene = nullptr;
        }
        if (next > elapsedMs) {
            setTime(elapsedMs);
            break;
        }
        setTime(next);
        const qsizetype told = m_out.size();
        if (scene && scene->atMs == kDeathMs && m_waitsForUser && !std::exchange(m_isKillRequested, false))
            m_skipped += kRoundMs - kDeathMs; // the round begins again
        else if (scene)
            (this->*scene->play)();
        while (!m_acts.isEmpty() && m_acts.firstKey() <= next)
            m_acts.take(m_acts.firstKey())();
        if (next % kBreathMs == 0)
            advanceDrains();
        hasNews = hasNews || m_out.size() > told;
        if (m_out.size() > told)
            noteTopology(m_wall);
        if (next % kBreathMs == 0)
            breathe();
    }
    if (hasNews)
        tellAssessments();
    return std::exchange(m_out, {});
}

QList<Assessment> DemoScript::assessments() const
{
    Plan running;
    if (inRound() >= kDeathMs + kRecoveryBeginsMs && inRound() < kDeathMs + kRecoveryEndsMs) {
        running.oldMaster = m_master;
        running.successor = m_successor;
        running.stages.append({{}, {{0, StepKind::SetWriteable, m_successor, {}, {}, {}, {}}}});
    }
    return m_assesses ? demoAssessments(m_fleet, running, drainProblems(m_drains, m_wall), m_now) : QList<Assessment>();
}

void DemoScript::tellAssessments()
{
    const QList<Assessment> before = std::exchange(m_assessments, assessments());
    for (const Assessment &one : std::as_const(m_assessments)) {
        if (!before.contains(one))
            m_out << m_messages.change(text("assessment-changed"), {{text("assessment"), toJson(one)}});
    }
    for (const Assessment &one : before) {
        if (std::ranges::count(m_assessments, one.cluster, &Assessment::cluster) == 0)
            m_out << m_messages.change(text("assessment-removed"), {{text("cluster"), one.cluster}});
    }
}

void DemoScript::killMaster()
{
    if (!m_acts.isEmpty() || (inRound() >= kDeathMs && inRound() < kReturnMs))
        return;
    m_isKillRequested = true;
    m_skipped += (kDeathMs - 1 - inRound() + kRoundMs) % kRoundMs;
}

void DemoScript::tellReadiness()
{
    for (const QJsonObject &readiness : demoReadiness(m_fleet, m_now))
        m_out << m_messages.change(text("readiness-changed"), {{text("readiness"), readiness}});
}

/// Changes the lag of a few replicas, as it changes in a real fleet.
void DemoScript::breathe()
{
    const QList<InstanceKey> keys = m_fleet.servers.keys();
    for (int i = 0; i < 5; ++i) {
        Server &server = m_fleet.servers[keys[qsizetype(m_chance() % quint64(keys.size()))]];
        Instance &instance = server.instance;
        if (!instance.lagSeconds || !instance.replicaRunning() || server.observation.contact != Contact::Answered)
            continue;
        const qint64 lag = *instance.lagSeconds;
        const qint64 usual = instance.replication.sqlDelay;
        const qint64 step = qint64(m_chance() % 3) - 1;
        instance.lagSeconds = lag > usual + 30 ? lag + step * 3 : usual + std::max<qint64>(0, step);
        tell(server);
    }
}

QList<Server *> DemoScript::replicasOf(const InstanceKey &master)
{
    QList<Server *> replicas;
    for (Server &server : m_fleet.servers) {
        if (server.instance.replication.master == master)
            replicas << &server;
    }
    return replicas;
}

QJsonObject DemoScript::finding(const QString &code, const QString &sentence, const QString &verdict,
                                const QString &gate)
{
    QJsonArray witnesses;
    for (const Server *replica : replicasOf(m_master)) {
        // The delayed replica is still to be heard while evidence is being gathered.
        const bool awaited = verdict == u"gathering" && replica->instance.replication.sqlDelay > 0;
        const bool failed = replica->instance.replication.lastIoErrno != 0 && !awaited;
        witnesses << QJsonObject{{text("key"), DemoMessages::key(replica->key())},
                                 {text("testimony"), failed ? text("master-dead") : text("not-fresh")},
                                 {text("said"), failed ? text("IO thread connecting, error 2003") : QString()},
                                 {text("ageMs"), failed ? 80 : 1200}};
    }
    const bool proven = verdict == u"master-dead";
    const QString count = QString::number(witnesses.size());
    const Phrase why = proven
        ? Phrase{text("all-testify"),
                 {count, m_master.toString(),
                  Phrase(text("IO thread connecting")).then(Phrase(u"error %1").arg(2003), u", ")}}
        : Phrase{text("yet-to-be-heard"), {text("1"), count, m_master.toString(), text("db-40-delayed")}};
    QJsonObject verdictOfGate{{text("gate"), gate}, {text("retryInMs"), proven ? 0 : 300}};
    if (!proven) {
        verdictOfGate.insert(text("why"), why);
        verdictOfGate.insert(text("whyPhrase"), phraseJson(why));
    }
    return {
        {text("analysis"),
         QJsonObject{{text("AnalyzedInstanceKey"), DemoMessages::key(m_master)},
                     {text("ClusterDetails"), QJsonObject{{text("ClusterName"), m_master.toString()}}},
                     {text("Analysis"), code},
                     {text("Description"), sentence},
                     {text("IsActionableRecovery"), proven}}},
        {text("codes"), code},
        {text("evidence"),
         QJsonObject{{text("verdict"), verdict},
                     {text("why"), why},
                     {text("whyPhrase"), phraseJson(why)},
                     {text("lostAgoMs"), inRound() - kDeathMs},
                     {text("standingMs"), proven ? QJsonValue(0) : QJsonValue()},
                     {text("witnesses"), witnesses},
                     {text("gate"), verdictOfGate}}},
    };
}

} // namespace baton
