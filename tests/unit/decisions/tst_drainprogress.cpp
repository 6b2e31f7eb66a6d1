// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "model/drains/drainreport.h"
#include "model/planning/changes/rebuilding.h"
#include "model/planning/claims.h"
#include "tests/unit/decisions/drainedshop.h"

using namespace baton;
using namespace baton::test;
using namespace baton::test::scenario;
using namespace Qt::StringLiterals;

namespace {

/// Decides a round, and then lets that time pass.
QList<DrainAction> playDrainRound(DrainedShop &shop, Duration time = {})
{
    const DrainRound round = shop.drain.isInForce() ? nextDrainRound(shop.status, shop.look())
                                                    : DrainRound{nextUndrainRound(shop.status, shop.look())};
    shop.status = round.status;
    shop.view.now += time;
    return round.actions;
}

QString drainActionText(const DrainAction &action)
{
    const QStringList kinds{u"move"_s, u"stop acknowledging"_s, u"restore"_s, u"hand over"_s};
    const ChangeOrder &order = action.order;
    return QStringList{kinds.at(int(action.kind)), order.server.host, order.destination.host, order.value,
                       action.member}
        .join(u' ')
        .simplified();
}

/// The drain's state, then each cluster's in brackets, then the actions and the places that are taken.
QStringList outcomeOfDrainRound(DrainedShop &shop)
{
    const QList<DrainAction> actions = playDrainRound(shop);
    const DrainStatus &status = shop.status;
    const bool isReady = status.isReady && status.state == DrainState::Working;
    QStringList parts{isReady ? u"ready"_s : stateText(status), codeAndArguments(status.why)};
    for (const DrainedCluster &cluster : status.clusters) {
        const QString state = QStringList{QString(), u"blocked "_s, u"done"_s}.at(int(cluster.state));
        parts << u'[' + state + codeAndArguments(cluster.why) + u']';
    }
    for (const DrainAction &action : actions + restoringActions(shop.view))
        parts << drainActionText(action);
    for (const auto &[key, server] : status.drain.servers.asKeyValueRange()) {
        if (server.movingSince != Wall{})
            parts << u"%1 has moved for %2 s"_s.arg(key.host).arg((shop.view.now - server.movingSince) / 1s);
    }
    return parts << status.drain.leftUndone;
}

void drainReplica(DrainedShop &shop)
{
    shop.tag(a, DrainPhase::Draining);
}

void drainMaster(DrainedShop &shop)
{
    shop.drain.selection.name = m;
    shop.drain.servers[keyOf(m)].mayMove = true;
    shop.tag(m, DrainPhase::Draining);
}

void drainTwoMasters(DrainedShop &shop)
{
    drainMaster(shop);
    shop.addWiki(m);
    shop.drain.servers[keyOf(u"m:3307"_s)].mayMove = true;
    shop.tag(u"m:3307"_s, DrainPhase::Draining);
}

void givePlace(DrainedShop &shop, const QString &name)
{
    shop.drain.servers[keyOf(name)].movingSince = shop.view.now - 5s;
}

/// `a` was the master.
void drainAfterSwitchover(DrainedShop &shop)
{
    drainReplica(shop);
    givePlace(shop, a);
}

void drainWithConsent(DrainedShop &shop, const QString &name)
{
    shop.fleet.find(b).downtimed();
    shop.drain.servers[keyOf(name)].mayBeUnprotected = true;
}

/// The policy has taken `a` out.
void drainUnderPolicy(DrainedShop &shop)
{
    drainReplica(shop);
    shop.protect();
    shop.record->replicas.remove(keyOf(a));
    shop.acknowledges(a, false);
}

void drainLeader(DrainedShop &shop)
{
    shop.view.baton.nodes = {{{a}, a, true, true}, {{b}, b}};
}

void answerHooks(DrainedShop &shop, const Result<QString> &failed)
{
    shop.view.failedHook = [failed](const InstanceKey &, Wall) { return failed; };
}

void publishAsReader(DrainedShop &shop, bool isReader)
{
    shop.rules.publishesReaders = true;
    shop.view.isReader = [isReader](const Cluster &, const InstanceKey &) { return isReader; };
}

void misroute(DrainedShop &shop)
{
    shop.view.wrongRoute = [](const Cluster &) { return u"proxy"_s; };
}

void missSwitchover(DrainedShop &shop, const QString &former)
{
    shop.add(c, former);
    shop.tag(c, kMissedSwitchoverTag, keyOf(former).toString());
}

/// `source` is only read.
void runPlan(DrainedShop &shop, QStringView command, const QString &server, const QString &source)
{
    Plan &plan = shop.view.plans.emplaceBack();
    plan.order = {command.toString(), keyOf(server)};
    plan.stages.emplaceBack().steps.emplaceBack().target = keyOf(server);
    plan.stays << keyOf(source);
}

void undrainSafeReplica(DrainedShop &shop)
{
    shop.drain.wasSafe = true;
    shop.drain.undrained = shop.view.now;
    shop.tag(shop.drain.selection.name, DrainPhase::Returning);
}

// clang-format off
constexpr auto kDrainMoves = std::to_array<DrainCase>({
    {"a master", "draining; [drain-busy]; move m a; m has moved for 0 s", drainMaster},
    {"with consent", "draining; [drain-busy]; move m a allow-unprotected; m has moved for 0 s",
     [](DrainedShop &s) { drainMaster(s); drainWithConsent(s, m); }},
    {"without consent", "blocked; [blocked drain-needs-consent]", [](DrainedShop &s) { drainMaster(s); s.fleet.find(b).downtimed(); }},
    {"its tag comes first", "draining; [drain-queued]", [](DrainedShop &s) { drainMaster(s); s.tag(m, DrainPhase::None); }},
    {"it keeps its place", "draining; [drain-busy]; move m a; m has moved for 5 s", [](DrainedShop &s) { drainMaster(s); givePlace(s, m); }},
    {"a forgotten server does not", "draining; [drain-busy]; move m a; m has moved for 0 s", [](DrainedShop &s) { drainMaster(s); givePlace(s, c); }},
    {"one cluster at a time", "draining; [drain-busy]; [drain-queued]; move m a; m has moved for 0 s", drainTwoMasters},
    {"two in parallel", "draining; [drain-busy]; [drain-busy]; move m a; move m a; m has moved for 0 s; m has moved for 0 s",
     [](DrainedShop &s) { drainTwoMasters(s); s.drain.parallel = 2; }},
    {"a pause frees the place", "draining; [blocked drain-paused main]; [drain-busy]; move m a; m has moved for 0 s",
     [](DrainedShop &s) { drainTwoMasters(s); givePlace(s, m); s.pause(); }},
    {"so does a job", "blocked; [blocked drain-job 7]", [](DrainedShop &s) { drainMaster(s); givePlace(s, m); s.view.jobs[keyOf(b)] = 7; }},
    {"and the brake", "blocked; drain-stopped The failover brake is engaged.; [drain-queued]",
     [](DrainedShop &s) { drainMaster(s); givePlace(s, m); s.view.brake.since = s.view.now; }},
    {"another change runs", "draining; [drain-busy]", [](DrainedShop &s) { drainMaster(s); s.view.busy << keyOf(b); }},
    {"a rebuild holds up a move", "blocked; [blocked drain-rebuild c b]", [](DrainedShop &s) { drainMaster(s); runPlan(s, kRebuildCommand, c, b); }},
    {"and frees the place", "draining; [blocked drain-rebuild c b]; [drain-busy]; move m a; m has moved for 0 s",
     [](DrainedShop &s) { drainTwoMasters(s); givePlace(s, m); runPlan(s, kRebuildCommand, c, b); }},
    {"it was refused", "blocked; [blocked remedy no]", [](DrainedShop &s) { drainMaster(s); s.view.refusals[keyOf(m)] = u"no"_s; }},
    {"the forecast is blocked", "blocked; [blocked drain-backend a]", [](DrainedShop &s) { s.rules.policy.backendServer = keyOf(a); }},
    {"a new master", "blocked; [blocked drain-new-master m]", [](DrainedShop &s) { drainMaster(s); s.drain.servers.clear(); }},
    {"an intermediate master", "draining; [drain-busy]; move c m; a has moved for 0 s", [](DrainedShop &s) { drainReplica(s); s.add(c, a); }},
    {"a new replica", "blocked; [blocked drain-new-replica c]", [](DrainedShop &s) { drainReplica(s); s.add(c, a); s.drain.wasSafe = true; }},

    {"the switchover is complete", "ready; [done]", drainAfterSwitchover},
    {"a hook has failed", "blocked; drain-stopped main: exit 1.; [done]",
     [](DrainedShop &s) { drainAfterSwitchover(s); answerHooks(s, u"exit 1"_s); }},
    {"that also stops earlier clusters", "blocked; drain-stopped wiki: exit 1.; [drain-busy]; [done]; m has moved for 0 s",
     [](DrainedShop &s) { drainMaster(s); s.addWiki(a); givePlace(s, u"m:3307"_s); s.drain.parallel = 2; answerHooks(s, u"exit 1"_s); }},
    {"the hooks are unknown", "draining; [remedy no]; a has moved for 5 s",
     [](DrainedShop &s) { drainAfterSwitchover(s); answerHooks(s, Error{ErrorCode::Storage, u"no"_s}); }},
    {"without a move there are none", "ready; [done]", [](DrainedShop &s) { answerHooks(s, Error{ErrorCode::Storage, u"no"_s}); }},
    {"the new master is read-only", "draining; [master-read-only m]; a has moved for 5 s",
     [](DrainedShop &s) { drainAfterSwitchover(s); s.is(m).readOnly = true; }},
    {"the proxy is late", "draining; [wrong-route proxy]; a has moved for 75 s",
     [](DrainedShop &s) { drainAfterSwitchover(s); misroute(s); playDrainRound(s, 70s); }},
    {"too late", "blocked; drain-stopped main: proxy.; [blocked wrong-route proxy]",
     [](DrainedShop &s) { drainAfterSwitchover(s); misroute(s); playDrainRound(s, 71s); }},
    {"without a move that only blocks", "blocked; [blocked wrong-route proxy]", [](DrainedShop &s) { misroute(s); playDrainRound(s, 71s); }},
});

constexpr auto kDrainWaits = std::to_array<DrainCase>({
    {"one look is not enough", "ready; [done]", [](DrainedShop &s) { s.tag(a, DrainPhase::Safe); }},
    {"nor two without the tag", "ready; [done]", [](DrainedShop &s) { playDrainRound(s); }},
    {"two with the tag are", "safe; [done]", [](DrainedShop &s) { playDrainRound(s); s.tag(a, DrainPhase::Safe); }},
    {"a proxy fails before the host is off", "draining; [wrong-route proxy]",
     [](DrainedShop &s) { s.tag(a, DrainPhase::Safe); misroute(s); }},
    {"a job or a proxy comes too late for one server", "ready; [done]",
     [](DrainedShop &s) { s.drain.selection = {DrainSelection::Kind::Server, keyOf(a).toString()}; s.tag(a, DrainPhase::Safe); misroute(s); s.view.jobs[keyOf(b)] = 7; }},
    {"a pause holds only moves", "ready; [done]", [](DrainedShop &s) { s.pause(); }},
    {"the master is down", "draining; [server-down m]", [](DrainedShop &s) { s.fleet.find(m).fails(); }},
    {"a replica has missed the switchover", "draining; [drain-below-old-master c]", [](DrainedShop &s) { missSwitchover(s, a); }},
    {"it is a donor", "blocked; [blocked drain-rebuild c a]", [](DrainedShop &s) { runPlan(s, kRebuildCommand, c, a); }},
    {"another server is", "ready; [done]", [](DrainedShop &s) { runPlan(s, kRebuildCommand, c, b); }},
    {"it is rebuilt once it is safe", "draining; [rebuild-running a]", [](DrainedShop &s) { s.tag(a, DrainPhase::Safe); runPlan(s, kRebuildCommand, a, b); }},
    {"a repair relies on it", "draining; [drain-busy]", [](DrainedShop &s) { runPlan(s, u"repair", c, a); }},
    {"it is claimed", "draining; [remedy a is being changed by x; try again when that has ended]",
     [](DrainedShop &s) { s.tag(a, claimTag(ClaimKind::EventMove), u"x"_s); }},

    {"the policy has let it go", "ready; [done]", drainUnderPolicy},
    {"it is still recorded", "draining; [drain-acknowledges a]", [](DrainedShop &s) { drainUnderPolicy(s); s.record->replicas[keyOf(a)] = {}; }},
    {"the record is unconfirmed", "draining; [drain-awaits-protection]",
     [](DrainedShop &s) { drainUnderPolicy(s); s.record->phase = DurabilityPhase::Unconfirmed; }},
    {"no other acknowledges yet", "draining; [drain-awaits-protection]", [](DrainedShop &s) { drainUnderPolicy(s); s.acknowledges(b, false); }},
    {"it acknowledges without a policy", "draining; [drain-acknowledges a]; stop acknowledging a", [](DrainedShop &s) { drainReplica(s); s.useSemiSync(); }},
    {"its tag comes first", "draining; [drain-acknowledges a]", [](DrainedShop &s) { s.useSemiSync(); }},
    {"it is down", "ready; [done]", [](DrainedShop &s) { drainReplica(s); s.useSemiSync(); s.fleet.find(a).fails(); }},
    {"only other servers are restored", "ready; [done]; restore b",
     [](DrainedShop &s) { drainReplica(s); s.tag(a, kWasAcknowledgingTag, u"1"_s); s.tag(b, kWasAcknowledgingTag, u"1"_s); }},

    {"it is a reader", "draining; [drain-reader a]", [](DrainedShop &s) { publishAsReader(s, true); }},
    {"its sessions go on", "draining; [drain-sessions]", [](DrainedShop &s) { publishAsReader(s, false); playDrainRound(s, 9s); }},
    {"they have had their time", "ready; [done]", [](DrainedShop &s) { publishAsReader(s, false); playDrainRound(s, 10s); }},

    {"the leader hands over", "draining; drain-leader a; [done]; hand over b", drainLeader},
    {"only once", "draining; drain-leader a; [done]", [](DrainedShop &s) { drainLeader(s); s.view.busy << InstanceKey(); }},
    {"it cannot", "blocked; remedy no; [done]", [](DrainedShop &s) { drainLeader(s); s.view.refusals[{}] = u"no"_s; }},
    {"not while it is blocked", "blocked; [blocked drain-job 7]", [](DrainedShop &s) { drainLeader(s); s.view.jobs[keyOf(b)] = 7; }},
});

constexpr auto kUndrainWaits = std::to_array<DrainCase>({
    {"it is back", "ended; [done]", [](DrainedShop &) {}},
    {"it has become the master", "ended; [done]", [](DrainedShop &s) { s.drain.selection.name = m; undrainSafeReplica(s); }},
    {"it is down", "returning; [server-down a]", [](DrainedShop &s) { s.fleet.find(a).fails(); playDrainRound(s, 900s); }},
    {"for too long", "ended; [server-down a]; main: a:3306 does not respond.",
     [](DrainedShop &s) { s.fleet.find(a).fails(); s.addWiki(m); s.drain.selection = {{}, u"a:3306"_s}; playDrainRound(s, 901s); }},
    {"only in one cluster", "ended; [server-down a]; [done]; main: a:3306 does not respond.",
     [](DrainedShop &s) { s.fleet.find(a).fails(); s.addWiki(m); playDrainRound(s, 901s); }},
    {"it was never safe", "ended; [done]", [](DrainedShop &s) { s.fleet.find(a).fails(); s.tag(a, DrainPhase::None); }},
    {"its tag has yet to change", "returning; [drain-queued]", [](DrainedShop &s) { s.tag(a, DrainPhase::Safe); }},
    {"another drain has it", "ended; [done]", [](DrainedShop &s) { s.tag(a, DrainPhase::Safe); s.addDrain(1, a); }},
    {"a second server is detached", "returning; [undrain-detached a:3307]", [](DrainedShop &s) { s.addStray(a); s.tag(u"a:3307"_s, DrainPhase::Returning); }},
    {"it has missed a switchover", "returning; [drain-below-old-master c]",
     [](DrainedShop &s) { missSwitchover(s, b); s.drain.selection.name = c; undrainSafeReplica(s); }},
    {"it is being rebuilt", "returning; [rebuild-running a]",
     [](DrainedShop &s) { s.is(a).replication.ioThread = ThreadState::Stopped; runPlan(s, kRebuildCommand, a, b); playDrainRound(s, 21s); }},
    {"a plan moves it", "returning; [drain-busy]", [](DrainedShop &s) { runPlan(s, u"repair", a, m); }},
    {"it is stopped", "returning; [undrain-stopped a]", [](DrainedShop &s) { s.is(a).replication.sqlThread = ThreadState::Stopped; playDrainRound(s, 20s); }},
    {"and stays so", "blocked; [blocked undrain-stopped a]",
     [](DrainedShop &s) { s.is(a).replication.ioThread = ThreadState::Stopped; playDrainRound(s, 21s); }},
    {"it connects", "returning; [connecting a]", [](DrainedShop &s) { s.is(a).replication.ioThread = ThreadState::Other; }},
    {"it lags", "returning; [undrain-behind a]", [](DrainedShop &s) { s.is(a).lagSeconds = 11; }},
    {"it is behind", "returning; [undrain-behind a]", [](DrainedShop &s) { s.is(m).binlog = {u"bin.000002"_s, 4}; }},
    {"it need not reach later writes", "ended; [done]",
     [](DrainedShop &s) { s.is(a).lagSeconds = 11; playDrainRound(s); s.is(a).lagSeconds = 0; s.is(m).binlog = {u"bin.000002"_s, 4}; }},
    {"its semi-sync is not restored", "returning; [undrain-semi-sync a]; restore a", [](DrainedShop &s) { s.tag(a, kWasAcknowledgingTag, u"1"_s); }},
    {"that was refused", "returning; [remedy no]", [](DrainedShop &s) { s.tag(a, kWasAcknowledgingTag, u"1"_s); s.view.refusals[keyOf(a)] = u"no"_s; }},
    {"the policy has it back", "ended; [done]", [](DrainedShop &s) { s.protect(); }},
    {"not since its restart", "returning; [drain-awaits-protection]", [](DrainedShop &s) { s.protect(); s.record->replicas.remove(keyOf(a)); }},
    {"the master is still alone", "returning; [drain-awaits-protection]", [](DrainedShop &s) { s.protect(); s.record->phase = DurabilityPhase::Alone; }},
    {"it has errant transactions", "returning; [undrain-errant a]",
     [](DrainedShop &s) { s.formerNames << u"a:3306"_s; s.is(a).gtidErrant = upTo(1, ServerBuilder::uuid(2)); }},
    {"a proxy has it in maintenance", "returning; [remedy MAINT]",
     [](DrainedShop &s) { publishAsReader(s, true); s.view.obstacleToReads = [](const Cluster &, const InstanceKey &) { return u"MAINT"_s; }; }},
    {"it is no reader yet", "returning; [undrain-reader a]", [](DrainedShop &s) { publishAsReader(s, false); }},
    {"it is one", "ended; [done]", [](DrainedShop &s) { publishAsReader(s, true); }},
    {"its node is not back", "returning; undrain-node a; [done]", [](DrainedShop &s) { s.view.baton.nodes = {{{a}, a, false}}; }},
    {"a colleague has drained it too", "ended; [done]", [](DrainedShop &s) { s.view.baton.nodes = {{{a}, a, false}}; s.addDrain(1, a); }},
    {"another node is not", "ended; [done]", [](DrainedShop &s) { s.view.baton.nodes = {{{a}}, {{b}, b, false}}; }},
    {"an unknown data centre does not matter", "ended; [done]", [](DrainedShop &s) { s.selectEast({a}); s.addWiki(m); }},
});

constexpr auto kDrainTagCases = std::to_array<DrainCase>({
    {"it is not ready", "a drain=draining", misroute},
    {"it is ready", "a drain=safe", drainReplica},
    {"it stays safe", "", [](DrainedShop &s) { s.tag(a, DrainPhase::Safe); s.drain.wasSafe = true; s.fleet.find(m).fails(); }},
    {"unless nobody was told", "a drain=draining", [](DrainedShop &s) { s.tag(a, DrainPhase::Safe); s.fleet.find(m).fails(); }},
    {"unless it is the master", "m drain=draining", [](DrainedShop &s) { drainMaster(s); s.tag(m, DrainPhase::Safe); }},
    {"a job needs it", "", [](DrainedShop &s) { s.view.jobs[keyOf(b)] = 7; }},
    {"it returns", "a drain=returning", [](DrainedShop &s) { undrainSafeReplica(s); s.tag(a, DrainPhase::Safe); }},
    {"it was never safe", "a drain=", [](DrainedShop &s) { undrainSafeReplica(s); drainReplica(s); }},
    {"it is back", "a drain=; a unprotected=", [](DrainedShop &s) { undrainSafeReplica(s); s.tag(a, kUnprotectedTag, u"drain"_s); }},
    {"it is not back", "", [](DrainedShop &s) { undrainSafeReplica(s); s.tag(a, kUnprotectedTag, u"drain"_s); s.fleet.find(a).fails(); }},
    {"no drain explains it", "b drain=", [](DrainedShop &s) { s.drain.selection.name = c; s.tag(b, DrainPhase::Safe); }},
    {"it gives up protection", "a drain=safe; a unprotected=drain", [](DrainedShop &s) { drainWithConsent(s, a); }},
    {"a job has done so", "a drain=safe", [](DrainedShop &s) { drainWithConsent(s, a); s.tag(a, kUnprotectedTag, u"job 7"_s); }},
    {"a master leaves its data centre", "m drained-from=east",
     [](DrainedShop &s) { drainMaster(s); s.selectEast({m}); s.rules.policy.preventCrossRegion = true; }},
    {"nothing forbids that", "", [](DrainedShop &s) { drainMaster(s); s.selectEast({m}); }},
    {"it leaves its host", "", [](DrainedShop &s) { drainMaster(s); s.rules.policy.preventCrossRegion = true; }},
    {"it may return there", "a drain=safe", [](DrainedShop &s) { s.tag(b, kDrainedFromTag, u"east"_s); }},
    {"it has returned", "a drain=safe; b drained-from=", [](DrainedShop &s) { s.tag(b, kDrainedFromTag, u"east"_s); s.is(m).dataCenter = u"east"_s; }},
    {"a replica is below the old master", "a drain=safe", [](DrainedShop &s) { missSwitchover(s, b); }},
    {"it has been moved", "a drain=safe; b missed-switchover=", [](DrainedShop &s) { s.tag(b, kMissedSwitchoverTag, u"c:3306"_s); }},
});
// clang-format on

QStringList outcomeOfUndrainRound(DrainedShop &shop)
{
    shop.drain.servers[keyOf(a)].mayBeUnprotected = true;
    const QStringList parts = outcomeOfDrainRound(shop);
    const bool keepsRecords = shop.drain.ended != Wall{} && !shop.drain.servers.isEmpty();
    return keepsRecords ? parts + QStringList{u"keeps its servers"_s} : parts;
}

QStringList tagsAfterDrainRound(DrainedShop &shop)
{
    playDrainRound(shop);
    QStringList parts;
    for (const auto &[server, tag, value] : drainTagChanges({shop.status}, shop.snapshot, shop.rules.policy))
        parts << u"%1 %2=%3"_s.arg(server.host, tag.toString().remove(u"baton-"_s), value);
    parts.sort();
    return parts;
}

} // namespace

/// From the order to `safe to switch off`, and from the undrain to its end.
class TstDrainProgress : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void itMovesOnlyWhatWasConfirmedAndInTurn_data() { addDrainCases(kDrainMoves); }
    void itMovesOnlyWhatWasConfirmedAndInTurn() { checkDrainCase(kDrainMoves, outcomeOfDrainRound); }

    void itIsSafeOnlyWhenNothingNeedsTheServer_data() { addDrainCases(kDrainWaits); }
    void itIsSafeOnlyWhenNothingNeedsTheServer() { checkDrainCase(kDrainWaits, outcomeOfDrainRound); }

    void anUndrainEndsWhenTheServersServeAgain_data() { addDrainCases(kUndrainWaits); }
    void anUndrainEndsWhenTheServersServeAgain()
    {
        checkDrainCase(kUndrainWaits, outcomeOfUndrainRound, undrainSafeReplica);
    }

    void theTagsAgreeWithTheDrains_data() { addDrainCases(kDrainTagCases); }
    void theTagsAgreeWithTheDrains() { checkDrainCase(kDrainTagCases, tagsAfterDrainRound); }

    void aMasterThatHasMovedIsNotConfirmedToMoveAgain()
    {
        DrainedShop shop;
        shop.drain.servers[keyOf(a)].mayMove = true;
        playDrainRound(shop);
        QVERIFY(!shop.drain.servers.value(keyOf(a)).mayMove);
    }
};

BATON_TEST(TstDrainProgress)
#include "tst_drainprogress.moc"
