// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "model/assessment/preview.h"
#include "tests/unit/usecases/judgedshop.h"

#include <span>

using namespace baton;
using namespace baton::test;
using namespace baton::test::scenario;
using namespace Qt::StringLiterals;

namespace {

using Shop = JudgedShop;

struct VerdictCase {
    const char *name;
    const char *expected;
    void (*arrange)(Shop &);
};

QString stateWord(const std::optional<ClusterState> &state)
{
    return state ? toString(*state) : u"notice"_s;
}

QString commandWords(const AdvisedCommand &command)
{
    return (QStringList{command.name, command.server.host} + command.options.keys()).join(u' ').simplified();
}

/// `SEVERITY CODE/CAUSE SERVERS (CONSEQUENCE): ACTION, COMMAND, or RISKY COMMAND, PRICE`
QString problemWords(const ClusterProblem &problem)
{
    const QString cause = problem.what.code().endsWith(u"-blocked") ? problem.what.args().first().code() : QString();
    QStringList what{toString(problem.severity), problem.what.code() + (cause.isEmpty() ? cause : u'/' + cause)};
    for (const InstanceKey &key : problem.servers)
        what << key.host;
    for (const Phrase &consequence : problem.consequences)
        what << u"(%1)"_s.arg(consequence.code());
    QStringList advice{problem.action.code()};
    for (const AdvisedCommand &command : problem.commands)
        advice << commandWords(command);
    if (problem.riskyCommand)
        advice << u"or "_s + commandWords(*problem.riskyCommand);
    advice << problem.price.code();
    advice.removeAll(QString());
    return what.join(u' ') + u": "_s + advice.join(u", ");
}

/// A dead master's finding is left out; the next problem has the advice.
QStringList problemsOf(Shop &shop)
{
    QStringList parts;
    for (const ClusterProblem &problem : shop.assessed().problems) {
        if (problem.what.args().value(2) != u"DeadMaster")
            parts << problemWords(problem);
    }
    return parts;
}

QStringList figureOf(Shop &shop, QStringView name)
{
    const Figure figure = shop.assessed().figures.value(name);
    return {stateWord(figure.state) + u' ' + figure.what};
}

/// The servers that have a verdict.
QStringList cardsOf(Shop &shop)
{
    QStringList parts;
    const Assessment assessment = shop.assessed();
    for (const auto &[key, verdict] : assessment.servers.asKeyValueRange()) {
        QStringList words{key.host, stateWord(verdict.state), verdict.label};
        for (const QStringView role : verdict.roles)
            words << role.toString();
        parts << words.join(u' ').simplified();
    }
    return parts;
}

/// The danger, and the new problems. Those that have a line of their own in a terminal have a star.
QStringList previewOf(Shop &shop)
{
    const QJsonObject json = previewJson(shop.plan, shop.look().fleet, shop.rules.policy, at(2s));
    QStringList parts{json[u"danger"][u"code"].toString(u"harmless"_s)};
    for (const QJsonValue problem : json[u"afterwards"][u"problems"].toArray()) {
        const bool hasLine = afterwardsLines(json).contains(u"Afterwards: "_s + problem[u"text"].toString());
        parts << problem[u"code"].toString() + (hasLine ? u"*"_s : QString());
    }
    return parts;
}

void loseContact(Shop &shop, Contact contact)
{
    shop.server(m).observation.contact = contact;
    shop.told().findings.clear();
}

void joinGroup(Shop &shop)
{
    shop.is(m).group.name = u"group"_s;
    shop.is(m).group.memberState = u"ONLINE"_s;
}

void addWritableOldMaster(Shop &shop)
{
    shop.stray.server().instance.readOnly = false;
    shop.addOldMaster();
}

/// Somebody has made `a` writable after the master's death, and has pointed `b` to it.
void promoteByHand(Shop &shop)
{
    shop.fleet.find(m).fails();
    shop.is(a).replication = {};
    shop.is(a).readOnly = false;
    shop.server(a).observation.roleSince = at(2s);
    shop.is(b).replication.master = keyOf(a);
}

void promoteWithoutReset(Shop &shop)
{
    promoteByHand(shop);
    shop.is(a).replication.master = keyOf(m);
    shop.stop(a);
}

void leaveRepair(Shop &shop)
{
    shop.stop(b);
    const PendingRepair repair{.master = keyOf(m), .source = keyOf(m), .startsIoThread = true, .startsSqlThread = true};
    shop.server(b).marks.record = SharedRecord(ServerRecord{.repair = repair});
}

void shareDataCenter(Shop &shop)
{
    shop.protect();
    shop.is(m).dataCenter = shop.is(b).dataCenter = u"east"_s;
    shop.is(a).dataCenter = u"west"_s;
}

void leaveAlone(Shop &shop)
{
    shop.fleet = {};
    shop.fleet.master(m).gtids(upTo(100)).server().instance.readOnly = true;
}

void moveBelow(Shop &shop, const QString &source)
{
    shop.add(c, m);
    shop.addStep(StepKind::PointTo, c);
    shop.plan.stages.last().steps.last().other = keyOf(source);
    shop.plan.moves = {{keyOf(c), keyOf(m), keyOf(source)}};
}

QString otherData()
{
    return upTo(5, ServerBuilder::uuid(8));
}

Error hasOwnRows()
{
    return Error{ErrorCode::Conflict, u"no"_s}.because(u"needs-rebuild", QStringList{c, m, m, otherData(), u"5"_s});
}

// clang-format off
constexpr auto kWrites = std::to_array<VerdictCase>({
    {"all is well", "ok On m:3306", [](Shop &) {}},
    {"an old master is writable", "failed On two masters", addWritableOldMaster},
    {"a switchover runs", "warning Moving to a:3306", [](Shop &s) { s.runPromotion(kChangeKind); }},
    {"a failover runs", "failed Moving to a:3306", [](Shop &s) { s.fleet.find(m).fails(); s.runPromotion(kDeadMasterKind); }},
    {"it was not probed", "not-ready Unknown", [](Shop &s) { loseContact(s, Contact::Never); }},
    {"it runs, and cannot be read", "failed Unknown", [](Shop &s) { loseContact(s, Contact::Alive); }},
    {"it is down", "failed Failing", [](Shop &s) { loseContact(s, Contact::Unreachable); }},
    {"it is in doubt", "failed Unknown", [](Shop &s) { promoteWithoutReset(s); s.remember(); }},
    {"commits wait", "failed Commits wait", [](Shop &s) { s.find(AnalysisCode::LockedSemiSyncMaster); }},
    {"its disk is full", "failed Failing", [](Shop &s) { s.find(AnalysisCode::UnwritableMaster); }},
    {"it is read-only", "failed Read-only", [](Shop &s) { s.is(m).readOnly = true; }},
});

constexpr auto kProtection = std::to_array<VerdictCase>({
    {"there is no policy", "notice No policy", [](Shop &) {}},
    {"it holds", "ok Protected (strict)", [](Shop &s) { s.judgeProtection(ProtectionState::Protected); }},
    {"the master is alone", "warning Commits alone", [](Shop &s) { s.judgeProtection(ProtectionState::Alone); }},
    {"it blocks a failover", "not-ready Not protected",
     [](Shop &s) { s.judgeProtection(ProtectionState::NotProtected); s.told().readiness->protection.blocksFailover = true; }},
    {"the master is changing", "notice Unknown", [](Shop &s) { s.judgeProtection(ProtectionState::Protected); s.runPromotion(kChangeKind); }},
    {"a group", "notice Left to the group", joinGroup},
});

constexpr auto kLag = std::to_array<VerdictCase>({
    {"the worst counts", "ok 3 s", [](Shop &s) { s.is(a).lagSeconds = 3; s.is(b).lagSeconds = 2; }},
    {"it is too much", "warning 90 s", [](Shop &s) { s.is(b).lagSeconds = 90; }},
    {"a delay is no lag", "ok 1 s", [](Shop &s) { s.is(b).lagSeconds = 3601; s.is(b).replication.sqlDelay = 3600; }},
    {"a downtime does not count", "ok 0 s", [](Shop &s) { s.is(b).lagSeconds = 90; s.fleet.find(b).downtimed(); }},
    {"none replicates", "notice Unknown", [](Shop &s) { s.stop(a); s.stop(b); }},
    {"the master is down", "notice Unknown", [](Shop &s) { s.fleet.find(m).fails(); }},
});

constexpr auto kNextMaster = std::to_array<VerdictCase>({
    {"it is ready", "ok a:3306", [](Shop &) {}},
    {"it is paused", "not-ready No automatic failover", [](Shop &s) { s.pause(); }},
    {"a recent failover blocks it", "not-ready No automatic failover", [](Shop &s) { s.items.blocking = {u"1"_s, 90s, false}; }},
    {"it is taking over", "notice a:3306", [](Shop &s) { s.runPromotion(kChangeKind); }},
    {"a group", "notice Left to the group", joinGroup},
    {"the evidence is incomplete", "notice Unknown", [](Shop &s) {
         FindingView &view = s.find(AnalysisCode::UnreachableMaster);
         view.gate.gate = Gate::EvidenceLacking;
         view.finding.evidence.verdict = EvidenceVerdict::Gathering; }},
});

constexpr auto kCards = std::to_array<VerdictCase>({
    {"all is well", "a ok next-master; m ok master writable", [](Shop &) {}},
    {"a blocker is not the master's own problem", "m ok master writable", [](Shop &s) { s.pause(); }},
    {"the worst problem gives the label", "a ok next-master; m failed Commits wait master writable",
     [](Shop &s) { s.is(m).isAtConnectionLimit = true; s.find(AnalysisCode::LockedSemiSyncMaster); }},
    {"a replica lags", "a ok next-master; b warning Lags by 90 s; m ok master writable", [](Shop &s) { s.is(b).lagSeconds = 90; }},
    {"it is down", "a ok next-master; b warning Does not respond; m ok master writable", [](Shop &s) { s.fleet.find(b).fails(); }},
    {"in a downtime", "a ok next-master; b notice; m ok master writable", [](Shop &s) { s.fleet.find(b).fails().downtimed(); }},
    {"a plan changes it", "a ok next-master; m notice master writable", [](Shop &s) { s.runPromotion(kChangeKind); }},
    {"a problem names a second server", "b notice; m failed Does not respond master",
     [](Shop &s) { s.fleet.find(b).fails().downtimed(); s.holdFailover(Gate::NoCandidate, 0, {}, {u"writable-replica", {u"b:3306"_s}}); s.told().readiness.reset(); }},
    {"a doubt hides no other label", "a ok writable; b warning Lags by 90 s; m failed Does not respond master",
     [](Shop &s) { promoteByHand(s); s.is(b).lagSeconds = 90; s.told().readiness.reset(); s.remember(); }},
    {"only a whole cluster has them", "", [](Shop &s) { s.told().ofCluster = false; }},
    {"an old master has rows of its own", "a ok next-master; c warning Cannot rejoin errant needs-rebuild; m ok master writable",
     [](Shop &s) { s.addOldMaster(hasOwnRows()); }},
});

constexpr auto kBlockers = std::to_array<VerdictCase>({
    {"rows would be lost", "failed recovery-blocked/would-lose m: start-server, or failover accept-loss, may-lose-rows",
     [](Shop &s) { s.holdFailover(Gate::NoCandidate, 0, {}, {u"would-lose"}); }},
    {"accepting a loss would not help", "failed recovery-blocked m: start-server", [](Shop &s) { s.holdFailover(Gate::NoCandidate, 0, {}, {u"no-candidate"}); }},
    {"a replica is writable", "failed recovery-blocked/writable-replica m b: check-not-promoted, set-read-only b",
     [](Shop &s) { s.holdFailover(Gate::NoCandidate, 0, {}, {u"writable-replica", {u"b:3306"_s}}); }},
    {"the backend is down", "failed backend-unavailable m: remedy", [](Shop &s) { s.holdFailover(Gate::BackendUnavailable, 0, {u"restore-backend"}); }},
    {"the failure is being confirmed", "failed recovery-pending m: wait", [](Shop &s) { s.holdFailover(Gate::Confirming); }},
    {"a pause", "failed recovery-blocked m: resume", [](Shop &s) { s.holdFailover(Gate::Paused); }},
    {"its end loses rows", "failed recovery-blocked m: start-server, or resume, failover-loses", [](Shop &s) { s.holdFailover(Gate::Paused, 3); }},
    {"so does that of the brake", "failed recovery-blocked m: check-network, or release-failover-brake, failover-loses", [](Shop &s) { s.holdFailover(Gate::Braked, 3); }},
    {"replicas are still connected", "failed recovery-blocked m: remedy, or force-master-failover m, may-lose-rows",
     [](Shop &s) { s.holdFailover(Gate::EvidenceLacking, 0, {u"make-sure"}); }},
    {"none is", "failed recovery-blocked m: confirm-failure, failover", [](Shop &s) { s.stop(a); s.stop(b); s.holdFailover(Gate::EvidenceLacking, 0, {u"make-sure"}); }},
    {"one is stopped", "failed recovery-blocked m: remedy", [](Shop &s) { s.stop(a); s.holdFailover(Gate::EvidenceLacking, 0, {u"start-replication"}); }},
    {"and lacks rows", "failed recovery-blocked m: start-server, failover-needs-io-thread",
     [](Shop &s) { s.stop(a); s.holdFailover(Gate::EvidenceLacking, 3, {u"start-replication"}); }},
    {"no replica could testify", "not-ready failover-blocked m: restore-replica", [](Shop &s) { s.foresee(Gate::EvidenceLacking); }},
    {"another master", "not-ready failover-blocked m: fix-in-time", [](Shop &s) { s.foresee(Gate::NoCandidate, {u"other-master", {u"c:3306"_s}}); }},
    {"it is an old one", "failed old-master-writable c: set-read-only c",
     [](Shop &s) { addWritableOldMaster(s); s.foresee(Gate::NoCandidate, {u"other-master", {u"c:3306"_s}}); }},
    {"a shared data centre is allowed", "", [](Shop &s) { shareDataCenter(s); s.told().readiness = Readiness(); }},
    {"it is not", "warning shares-data-center m: acknowledge-elsewhere",
     [](Shop &s) { shareDataCenter(s); s.record->acrossDataCenters = true; s.told().readiness = Readiness(); }},
    {"hooks have failed", "warning hook-failed c: replace-hook, ack-cluster-recoveries reason; warning hooks-not-undone c: undo-hooks, ack-cluster-recoveries reason",
     [](Shop &s) { s.items.unacknowledged = {{keyOf(c), keyOf(m), u"main"_s, 0, {u"x"_s}, {u"y"_s}}}; }},
    {"rows were lost", "warning lost-transactions c: recover-rows, ack-cluster-recoveries reason", [](Shop &s) { s.items.unacknowledged = {{keyOf(c), keyOf(m), u"main"_s, 3}}; }},
    {"without a quorum, waiting does not help", "failed no-quorum: check-other-nodes; failed recovery-pending m: ",
     [](Shop &s) { s.holdFailover(Gate::Confirming); s.told().lacksQuorum = true; }},
    {"a proxy is wrong", "warning wrong-route: fix-and-wait", [](Shop &s) { s.told().wrongRoutes = {u"proxy"_s}; }},
});

constexpr auto kDoubts = std::to_array<VerdictCase>({
    {"nothing has changed", "", [](Shop &s) { s.remember(); }},
    {"the master has other data", "failed stranger m: stop-stranger, or set-writeable m, accepts-other-data", [](Shop &s) { s.is(m).gtidExecuted = otherData(); s.remember(); }},
    {"the promotion is complete", "warning replaced-by-hand m a: wait", [](Shop &s) { promoteByHand(s); s.remember(); }},
    {"the new master is down", "failed replaced-by-hand m a (server-down): start-or-forget", [](Shop &s) { promoteByHand(s); s.fleet.find(a).fails(); s.stop(b); s.remember(); }},
    {"a replica remains", "failed replaced-by-hand m a (replica-remains): name-master, set-writeable a",
     [](Shop &s) { promoteByHand(s); s.is(b).replication.master = keyOf(m); s.remember(); }},
    {"it still has a source", "failed replaced-by-hand m a (promotion-in-part): name-master, reset-replica a, set-writeable a", [](Shop &s) { promoteWithoutReset(s); s.remember(); }},
    {"it lacks transactions", "failed replaced-by-hand m a (promoted-lacks): name-master, or set-writeable a, gives-up-transactions",
     [](Shop &s) { promoteByHand(s); s.is(b).gtidExecuted = upTo(101); s.remember(); }},
    {"both", "failed replaced-by-hand m a (promoted-lacks): name-master, or reset-replica a, gives-up-transactions",
     [](Shop &s) { promoteWithoutReset(s); s.is(b).gtidExecuted = upTo(101); s.remember(); }},
    {"hooks have yet to promote", "failed promotion-unfinished a m: finish-promotion, set-writeable a, reset-replica a",
     [](Shop &s) { s.fleet.find(m).fails(); s.stop(a); s.is(b).replication.master = keyOf(a); s.told().mayAwaitPromotion = true; }},
    {"there is no server", "failed no-master: ", [](Shop &s) { s.told() = {true, {}, std::make_shared<const Cluster>(), {}, {}}; }},
    {"a lone server is read-only", "failed alone-read-only m: rejoin-somewhere, or set-writeable m, may-add-master", leaveAlone},
    {"it is down", "failed server-down m: start-server", [](Shop &s) { leaveAlone(s); loseContact(s, Contact::Unreachable); s.told().gates.clear(); }},
    {"it has other data than its cluster", "warning stranger m: forget-if-reused, or rebuild m, deletes-data",
     [](Shop &s) { leaveAlone(s); s.is(m).gtidExecuted = otherData(); s.remember(c); }},
});

constexpr auto kStrays = std::to_array<VerdictCase>({
    {"an old master can rejoin", "warning old-master-detached c: rejoin c", [](Shop &s) { s.addOldMaster(); }},
    {"not yet", "warning old-master-cannot-rejoin c: fix-first", [](Shop &s) { s.addOldMaster(Error{ErrorCode::Conflict, u"no"_s}); }},
    {"it has rows of its own", "warning old-master-cannot-rejoin c: fix-or-copy-rows, or rebuild c, deletes-data", [](Shop &s) { s.addOldMaster(hasOwnRows()); }},
    {"it has other data", "warning stranger c: forget-if-reused, or rebuild c, deletes-data", [](Shop &s) { s.stray.gtids(otherData()); s.addOldMaster(); s.remember(); }},
    {"so has a lost replica", "warning stranger c: forget-if-reused, or rebuild c, deletes-data", [](Shop &s) { s.stray.gtids(otherData()); s.addLostReplica(); s.remember(); }},
    {"a replica is detached", "warning detached-replica c: check-stop, reattach-replica-master-host c",
     [](Shop &s) { s.stray.below(m).server().instance.replication.master.host.prepend(u"//"); s.addLostReplica(); }},
    {"it has rows of its own too", "warning detached-replica c (reset-replica-cannot-rejoin): check-stop, reattach-replica-master-host c",
     [](Shop &s) { s.stray.below(m).server().instance.replication.master.host.prepend(u"//"); s.addLostReplica(hasOwnRows()); }},
    {"the move of a lost one fails", "warning lost-replica c: remove-this-cause, rejoin c to",
     [](Shop &s) { s.stray.below(u"old"_s); s.addLostReplica(); s.told().repairs = {{s.told().lostReplicas.first().server, {}, {}, u"No."_s}}; }},
    {"a repair is pending", "warning repair-pending b: wait", leaveRepair},
    {"it fails", "warning repair-failing b: remove-cause", [](Shop &s) { leaveRepair(s); s.failingRepairs[keyOf(b)] = u"No"_s; }},
    {"it is blocked since", "warning repair-pending b: remedy",
     [](Shop &s) { leaveRepair(s); s.failingRepairs[keyOf(b)] = u"No"_s; s.server(b).marks.inMaintenance = true; }},
    {"one fails that is not stored", "warning repair-failing b: remove-cause", [](Shop &s) { s.failingRepairs[keyOf(b)] = u"No"_s; }},
});

constexpr auto kPreviews = std::to_array<VerdictCase>({
    {"a replica stops", "harmless; not-replicating*", [](Shop &s) { s.addStep(StepKind::StopReplication, a); }},
    {"a drain relies on it", "harmless; not-replicating*; drain-not-safe*", [](Shop &s) { s.tag(b, DrainPhase::Safe); s.addStep(StepKind::StopReplication, a); }},
    {"a third one stays", "harmless; not-replicating*", [](Shop &s) { s.add(c, m); s.tag(b, DrainPhase::Safe); s.addStep(StepKind::StopReplication, a); }},
    {"it moves below a drained one", "harmless; below-drained*", [](Shop &s) { s.tag(b, DrainPhase::Safe); moveBelow(s, b); }},
    {"below another one", "harmless", [](Shop &s) { s.tag(b, DrainPhase::Safe); moveBelow(s, a); }},
    {"rows are lost", "loses; transactions-lost; not-replicating*", [](Shop &s) { s.plan.knownLoss = 3; s.addStep(StepKind::StopReplication, a); }},
    {"they may be", "may-lose; transactions-at-risk", [](Shop &s) { s.plan.unknownLoss = u"why"_s; s.addStep(StepKind::FlushLogs, m); }},
});
// clang-format on

} // namespace

/// What Baton says of a cluster: its figures, its servers, its problems with their advice, and previews.
class TstVerdicts : public QObject
{
    Q_OBJECT

    using Describe = std::function<QStringList(Shop &)>;

    static void addCases(const char *subject, std::span<const VerdictCase> cases, const Describe &describe)
    {
        for (const VerdictCase &one : cases) {
            const std::function<QString()> outcome = [one, describe] {
                Shop shop;
                one.arrange(shop);
                return describe(shop).join(u"; ");
            };
            QTest::addRow("%s: %s", subject, one.name) << outcome << one.expected;
        }
    }

private Q_SLOTS:
    void itSaysWhatIsWrongAndWhatToDo_data()
    {
        QTest::addColumn<std::function<QString()>>("outcome");
        QTest::addColumn<QString>("expected");
        addCases("writes", kWrites, std::bind_back(figureOf, u"writes"));
        addCases("protection", kProtection, std::bind_back(figureOf, u"protection"));
        addCases("lag", kLag, std::bind_back(figureOf, u"lag"));
        addCases("next master", kNextMaster, std::bind_back(figureOf, u"nextMaster"));
        addCases("servers", kCards, cardsOf);
        addCases("blockers", kBlockers, problemsOf);
        addCases("master", kDoubts, problemsOf);
        addCases("strays", kStrays, problemsOf);
        addCases("preview", kPreviews, previewOf);
    }
    void itSaysWhatIsWrongAndWhatToDo()
    {
        QFETCH(std::function<QString()>, outcome);
        QTEST(outcome(), "expected");
    }

    void aClusterWhoseRecordsCannotBeReadIsNotWell()
    {
        Shop shop;
        const Assessment assessment = assess(shop.told(), Error{ErrorCode::Storage, u"no"_s});
        QCOMPARE(problemWords(assessment.problems.value(0)), u"warning record-unreadable: ");
    }

    /// Alerts also have the advice of problems that are only listed as consequences.
    void aCommandThatWouldBeRefusedIsNotAdvised()
    {
        Shop shop;
        shop.stop(a);
        shop.stop(b);
        const GateVerdict blocker{Gate::NoCandidate, {u"why"}, {}, {}, {u"writable-replica", {u"b:3306"_s}}};
        shop.told().findings.clear();
        shop.told().readiness->blockers = {blocker};
        shop.told().readiness->problems = {{u"no-candidate", keyOf(m), blocker}};
        QCOMPARE(commandWords(shop.assessed().effects.value(0).commands.value(0)), u"set-read-only b");
        shop.told().wouldAccept = [](const ChangeOrder &) { return Error{ErrorCode::Conflict, u"it is busy"_s}; };
        const Assessment assessment = shop.assessed();
        for (const ClusterProblem &problem : {assessment.problems.value(0), assessment.effects.value(0)}) {
            QVERIFY(problem.commands.isEmpty());
            QCOMPARE(toSentence(problem.action), u"It is busy.");
        }
    }
};

BATON_TEST(TstVerdicts)
#include "tst_verdicts.moc"
