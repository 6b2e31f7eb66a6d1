// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "model/drains/drainhealth.h"
#include "model/drains/drainorder.h"
#include "model/drains/drainreport.h"
#include "tests/unit/decisions/drainedshop.h"

#include <QJsonArray>

using namespace baton;
using namespace baton::test;
using namespace baton::test::scenario;
using namespace Qt::StringLiterals;

namespace {

DrainStatus previewOfDrain(DrainedShop &shop)
{
    shop.look();
    return previewDrain(shop.drain, shop.others, shop.snapshot, shop.rules.policy, shop.view.baton);
}

QStringList forecastOfDrain(DrainedShop &shop)
{
    const DrainStatus preview = previewOfDrain(shop);
    QStringList parts;
    for (const DrainedCluster &cluster : preview.clusters) {
        parts << cluster.title;
        for (const ChangeOrder &order : cluster.changes)
            parts << order.server.host + u'>' + order.destination.host;
        for (const Phrase &note : cluster.notes)
            parts << codeAndArguments(namesUnreliableServer(note) ? Phrase{note.code(), note.args().first(1)} : note);
        if (cluster.state == DrainState::Blocked)
            parts << u"blocked "_s + codeAndArguments(cluster.why).section(u": "_s, 0, 0);
        if (cluster.needsConsent)
            parts << u"needs consent"_s;
    }
    for (const Phrase &note : preview.notes + QList{preview.why})
        parts << codeAndArguments(note);
    return parts;
}

void selectMaster(DrainedShop &shop)
{
    shop.drain.selection.name = m;
}

/// `b` cannot acknowledge for `m`, and its own commits wait for `c`.
void addSemiSyncBelowDelayed(DrainedShop &shop)
{
    shop.is(b).replication.sqlDelay = 3600;
    shop.is(b).semiSync.masterEnabled = true;
    shop.add(c, b);
    shop.acknowledges(c, true);
}

// clang-format off
constexpr auto kDrainForecasts = std::to_array<DrainCase>({
    {"a replica", "main", [](DrainedShop &) {}},
    {"a master may lack read_only in its my.cnf", "main; m>a; drain-read-only m", selectMaster},
    {"a master that is known to lack it", "main; m>a; drain-starts-writable m",
     [](DrainedShop &s) { selectMaster(s); s.server(m).observation.past.startsWritable = true; }},
    {"a replica that is known to lack it", "main; drain-starts-writable a",
     [](DrainedShop &s) { s.server(a).observation.past.startsWritable = true; }},
    {"a paused master", "main; m>a; drain-read-only m; drain-paused main", [](DrainedShop &s) { selectMaster(s); s.pause(); }},
    {"a paused replica", "main", [](DrainedShop &s) { s.pause(); }},
    {"two clusters", "main; wiki; a>b; drain-read-only a:3307", [](DrainedShop &s) { s.addWiki(a); }},
    {"only one of two clusters", "main", [](DrainedShop &s) { s.addWiki(a); s.drain.selection = {{}, u"a:3306"_s}; }},
    {"a stray needs no move", "main",
     [](DrainedShop &s) { s.addStray(c); s.drain.selection.name = c; s.addDrain(1, m); }},

    {"an intermediate master", "main; c>m", [](DrainedShop &s) { s.add(c, a); }},
    {"another intermediate master", "main", [](DrainedShop &s) { s.add(c, b); }},
    {"a chain moves from the top", "main; d>b; c>b",
     [](DrainedShop &s) { s.add(u"e"_s, b); s.add(u"d"_s, u"e"_s); s.add(c, u"d"_s); s.selectEast({u"d"_s, u"e"_s}); }},
    {"its replica is down", "main; blocked remedy c does not respond", [](DrainedShop &s) { s.add(c, a).fails(); }},
    {"its replica is down on purpose", "main", [](DrainedShop &s) { s.add(c, a).fails().downtimed(); }},

    {"the backend", "main; blocked drain-backend a", [](DrainedShop &s) { s.rules.policy.backendServer = keyOf(a); }},
    {"the backend stays", "main", [](DrainedShop &s) { s.rules.policy.backendServer = keyOf(b); }},
    {"a co-master", "main; blocked drain-other-writer a", [](DrainedShop &s) { s.server(a).isCoMaster = true; }},

    {"the last candidate", "main; drain-no-candidate m; drain-downtime b; needs consent", [](DrainedShop &s) { s.fleet.find(b).downtimed(); }},
    {"the other receives nothing", "main; drain-no-candidate m; drain-unhealthy b; needs consent",
     [](DrainedShop &s) { s.is(b).replication.ioThread = ThreadState::Other; }},
    {"the other is writable", "main; drain-no-candidate m; drain-writable b; needs consent", [](DrainedShop &s) { s.is(b).readOnly = false; }},
    {"the other refuses clients", "main; drain-no-candidate m; drain-unhealthy b; needs consent", [](DrainedShop &s) { s.is(b).offlineMode = true; }},
    {"a third one is healthy", "main", [](DrainedShop &s) { s.is(b).offlineMode = true; s.add(c, m); }},
    {"the best candidate is not healthy", "main; m>b; drain-read-only m",
     [](DrainedShop &s) { selectMaster(s); s.add(c, m); s.is(a).isAtConnectionLimit = true; }},
    {"no candidate is", "main; drain-unhealthy a; drain-unhealthy b; blocked drain-no-healthy-candidate m",
     [](DrainedShop &s) { selectMaster(s); s.is(a).isAtConnectionLimit = s.is(b).isAtConnectionLimit = true; }},
    {"nor is the next source", "main; d>m",
     [](DrainedShop &s) { s.add(c, b); s.add(u"d"_s, c); s.drain.selection.name = c; s.is(b).offlineMode = true; }},
    {"there was no candidate", "main",
     [](DrainedShop &s) { s.fleet.find(b).downtimed(); s.is(a).replication.sqlDelay = 3600; }},
    {"an earlier drain counts", "main; drain-no-candidate m; needs consent", [](DrainedShop &s) { s.addDrain(1, b); }},
    {"an undrained one does not", "main", [](DrainedShop &s) { s.addDrain(1, b); s.others[0].undrained = s.view.now; }},
    {"a later one does not", "main", [](DrainedShop &s) { s.addDrain(1, a); s.others[0].owner = s.drain.owner; s.addDrain(2, b); }},
    {"a safe server counts", "main; drain-no-candidate m; needs consent", [](DrainedShop &s) { s.tag(b, DrainPhase::Safe); }},

    {"lossless", "main; drain-my-cnf a rpl_semi_sync_slave_enabled", [](DrainedShop &s) { s.protect(); }},
    {"lossless, the last replica", "main; drain-alone m; drain-my-cnf a rpl_semi_sync_slave_enabled; needs consent",
     [](DrainedShop &s) { s.protect(); s.addDrain(1, b); }},
    {"lossless, the other is down", "main; drain-alone m; drain-unhealthy b; drain-my-cnf a rpl_semi_sync_slave_enabled; needs consent",
     [](DrainedShop &s) { s.protect(); s.fleet.find(b).fails(); }},
    {"strict", "main; drain-my-cnf a rpl_semi_sync_slave_enabled", [](DrainedShop &s) { s.protect(DurabilityPolicy::Strict); }},
    {"strict, the last replica", "main; blocked drain-strict m", [](DrainedShop &s) { s.protect(DurabilityPolicy::Strict); s.addDrain(1, b); }},
    {"strict, the other lags", "main; drain-unhealthy b; blocked drain-strict m",
     [](DrainedShop &s) { s.protect(DurabilityPolicy::Strict); s.is(b).lagSeconds = 600; }},
    {"the last replica on another host", "main; drain-one-host m; drain-my-cnf a rpl_semi_sync_slave_enabled",
     [](DrainedShop &s) { s.protect(); s.record->failureDomain = FailureDomain::Host; s.server(b).observation.address = s.server(m).observation.address = u"10.0.0.1"_s; }},
    {"strict, none after the switchover", "main; blocked drain-strict b",
     [](DrainedShop &s) { s.protect(DurabilityPolicy::Strict); s.selectEast({m, a}); }},
    {"the last replica in another data centre", "main; drain-one-site m; drain-my-cnf a rpl_semi_sync_slave_enabled",
     [](DrainedShop &s) { s.protect(); s.record->acrossDataCenters = true; s.selectEast({a}); }},

    {"semi-sync", "main; drain-my-cnf a rpl_semi_sync_slave_enabled", [](DrainedShop &s) { s.useSemiSync(); }},
    {"semi-sync, the last replica", "main; blocked drain-semi-sync m 0 1", [](DrainedShop &s) { s.useSemiSync(); s.acknowledges(b, false); }},
    {"semi-sync, the other is not healthy", "main; drain-unhealthy b; blocked drain-semi-sync m 0 1",
     [](DrainedShop &s) { s.useSemiSync(); s.is(b).lagSeconds = 600; }},
    {"semi-sync waits for two", "main; blocked drain-semi-sync m 1 2",
     [](DrainedShop &s) { s.useSemiSync(); s.is(m).semiSync.waitForReplicaCount = 2; }},
    {"a blocked cluster gives up nothing", "main; blocked drain-semi-sync b 0 1",
     [](DrainedShop &s) { s.protect(); addSemiSyncBelowDelayed(s); s.selectEast({a, c}); }},

    {"a data centre despite PreventCross", "main; m>b; drain-no-candidate b; drain-read-only m; needs consent",
     [](DrainedShop &s) { s.rules.policy.preventCrossDataCenter = true; s.selectEast({m, a}); }},
    {"not so a host", "main; blocked remedy a cannot take over from m",
     [](DrainedShop &s) { s.rules.policy.preventCrossDataCenter = true; s.selectEast({m}); s.drain.selection = {DrainSelection::Kind::Host, m}; }},
    {"nor a host with the name of its data centre", "main; blocked remedy a cannot take over from m",
     [](DrainedShop &s) { s.rules.policy.preventCrossDataCenter = true; s.is(m).dataCenter = m; selectMaster(s); }},
    {"servers of an unknown data centre", "main; wiki; blocked drain-unknown-site a:3307",
     [](DrainedShop &s) { s.selectEast({a}); s.addWiki(m); }},
    {"nodes of an unknown data centre", "main; drain-unplaced-nodes x, z",
     [](DrainedShop &s) { s.selectEast({a}); s.view.baton = {{{{u"x"_s}}, {{u"y"_s}, {}, true, true, u"west"_s}, {{u"z"_s}}}, {{{u"x"_s}}}}; }},
    {"they do not matter to a host", "main", [](DrainedShop &s) { s.view.baton.nodes = {{{u"x"_s}}}; }},
    {"the last node", "main; drain-last-node a", [](DrainedShop &s) { s.view.baton.nodes = {{{a}}}; }},
});
// clang-format on

/// The hosts `db1.east.example` with two servers, of which one also has another name, `db2.*` in four domains, and `10.0.0.9`.
FleetSnapshot fleetOfDrainedHosts()
{
    FleetBuilder fleet;
    const auto add = [&fleet](const QString &name, const QString &address, const QString &reported,
                              const QString &site) {
        Server &server = fleet.master(name).server();
        server.observation.address = address;
        server.instance.reportedHost = reported;
        server.instance.dataCenter = site;
    };
    add(u"db1.east.example"_s, u"10.0.0.1"_s, u"one"_s, u"east"_s);
    add(u"db1.east.example:3307"_s, u"10.0.0.1"_s, u"one"_s, {});
    add(u"alias:3308"_s, u"10.0.0.1"_s, u"one"_s, u"east"_s);
    for (const QString &site : {u"east"_s, u"north"_s, u"south"_s, u"west"_s})
        add(u"db2.%1.example"_s.arg(site), u"127.0.0.1"_s, u"two"_s, site);
    add(u"10.0.0.9"_s, u"10.0.0.9"_s, u"nine"_s, u"west"_s);
    add(u"nine.example"_s, u"10.0.0.8"_s, u"eight"_s, u"south"_s);
    return snapshotOf(fleet);
}

} // namespace

/// What a drain selects, what its preview says, and how it is stored and reported.
class TstDrainPreviews : public QObject
{
    Q_OBJECT
    using Kind = DrainSelection::Kind;

    static QString selected(Kind kind, const QString &typed, const BatonHosts &baton = {})
    {
        const FleetSnapshot fleet = fleetOfDrainedHosts();
        const Result<DrainSelection> meant = resolveSelection({kind, typed}, fleet, baton);
        if (!meant)
            return meant.error().message;
        QStringList names;
        for (const InstanceKey &key : selectedServers(*meant, fleet))
            names << key.toString().remove(u":3306"_s);
        names.sort();
        return u"%1: %2"_s.arg(titleOf(meant.value()), names.join(u' '));
    }
    /// A drain that is `state` in `main`, where another cluster is done and a third waits for its turn.
    static DrainStatus reported(DrainState state)
    {
        DrainStatus status{{1, {Kind::Host, a}, u"anna"_s, u"kernel"_s, Wall(1h)}, state};
        status.clusters = {{u"m:3306"_s, u"main"_s, {keyOf(a)}, state},
                           {u"w:3306"_s, u"wiki"_s, {}, DrainState::Done},
                           {u"z:3306"_s, u"zoo"_s, {}, DrainState::Working, {u"drain-queued"}}};
        if (state != DrainState::Done)
            status.clusters[0].why = {u"server-down", {u"m:3306"_s}};
        return status;
    }
    static QString textOf(const DrainStatus &status)
    {
        const QJsonObject json = toJson(status, Wall(2h));
        return json[u"state"].toString() + u'|'
            + json[u"text"].toString().remove(u"Drain of host a by anna (kernel): "_s);
    }
    static QStringList problemsOf(const DrainStatus &status, Wall now, const QString &cluster = u"m:3306"_s)
    {
        QStringList lines;
        for (const ClusterProblem &problem : drainProblems({status}, now).value(cluster))
            lines << codeAndArguments(problem.what) + u": "_s + problem.action.code();
        return lines;
    }

private Q_SLOTS:
    void thePreviewNamesMovesWarningsAndObstacles_data() { addDrainCases(kDrainForecasts); }
    void thePreviewNamesMovesWarningsAndObstacles() { checkDrainCase(kDrainForecasts, forecastOfDrain); }

    void thePreviewIsPrintedClusterByCluster()
    {
        DrainedShop shop;
        shop.add(c, a);
        shop.addWiki(m);
        shop.selectEast({a, m, u"a:3307"_s});
        shop.view.baton.nodes = {{{u"x"_s}}, {{a}, {}, true, true, u"east"_s}};
        shop.view.baton.isRaft = true;
        DrainStatus preview = previewOfDrain(shop);
        preview.clusters.append({{}, u"zoo"_s, {keyOf(u"z"_s)}});
        const QJsonObject json = drainPreviewJson(preview, {});
        QCOMPARE(
            json[u"text"].toString().split(u'\n'),
            QStringList({u"Plan for a drain of data centre east"_s, u"main: a:3306, m:3306"_s,
                         u"  Move c:3306 below m:3306."_s, u"  Switch over from m:3306 to b:3306."_s,
                         u"  Warning: Baton cannot read the my.cnf of m:3306. Without read_only=ON there, it accepts "
                         u"writes for a moment after its restart."_s,
                         u"wiki: a:3307"_s, u"  Blocked: "_s + toSentence(Phrase{u"drain-unknown-site", {u"b:3307"_s}}),
                         u"zoo: z:3306"_s, u"  No master and no replica has to move."_s,
                         u"Warning: "_s + toSentence(Phrase{u"drain-unplaced-nodes", {u"x"_s}}),
                         u"Blocked: "_s + toSentence(Phrase{u"drain-quorum", {u"1"_s, u"2"_s}})}));
        QCOMPARE(json[u"hash"].toString(), hashOf(preview));
        QCOMPARE(json[u"notes"].toArray().size(), 1);
        QVERIFY(json[u"danger"].isObject());
        QVERIFY(!json.contains(u"id") && !json.contains(u"state"));
    }

    void aRepeatedDrainKeepsItsIdAndItsConsent()
    {
        DrainedShop shop;
        shop.addWiki(m);
        shop.fleet.find(b).downtimed();
        shop.addDrain(4, c);
        const DrainStatus first = previewOfDrain(shop);
        QCOMPARE(first.drain.id, 5);
        const QStringList lacking = clustersLackingConsent(first, shop.others);
        QCOMPARE(drainPreviewJson(first, lacking)[u"unprotected"].toArray(), QJsonArray{u"main"_s});
        shop.others << first.drain;
        QCOMPARE(previewOfDrain(shop).drain, first.drain);
        QCOMPARE(clustersLackingConsent(first, shop.others), QStringList());
        shop.others.last().undrained = shop.view.now;
        QCOMPARE(previewOfDrain(shop).drain.id, 6);
        QCOMPARE(clustersLackingConsent(first, shop.others), lacking);
    }

    void aHostIsFoundByAnyUnambiguousName()
    {
        const QString db1 = u"host db1.east.example: alias:3308 db1.east.example db1.east.example:3307"_s;
        QCOMPARE(selected(Kind::Host, u"DB1.east.example"_s), db1);
        QCOMPARE(selected(Kind::Host, u"db1"_s), db1);
        QCOMPARE(selected(Kind::Host, u"10.0.0.8"_s), u"host nine.example: nine.example"_s);
        QCOMPARE(selected(Kind::Host, u"db2.west"_s), u"host db2.west.example: db2.west.example"_s);
        QCOMPARE(
            selected(Kind::Host, u"db2"_s),
            u"db2 may be db2.east.example or db2.north.example or db2.south.example or db2.west.example; give the whole name"_s);
        const BatonHosts baton{{{{u"one"_s, u"db1.east.example"_s}}}, {{{u"store"_s}}}};
        QCOMPARE(selected(Kind::Host, u"one"_s, baton), db1);
        QCOMPARE(selected(Kind::Host, u"store"_s, baton), u"host store: "_s);
        QCOMPARE(selected(Kind::Host, u"10.0"_s, baton), u"no server and no node of Baton is on a host called 10.0"_s);
    }

    void aServerOrADataCentreIsFoundByItsName()
    {
        QCOMPARE(selected(Kind::Server, u"alias:3308"_s), u"alias:3308: alias:3308"_s);
        QCOMPARE(selected(Kind::Server, u"alias:1"_s),
                 u"alias:1 is not known; baton status CLUSTER lists the servers"_s);
        QCOMPARE(selected(Kind::DataCenter, u"west"_s), u"data centre west: 10.0.0.9 db2.west.example"_s);
        const BatonHosts baton{{{.names = {u"x"_s}, .dataCenter = u"cloud"_s}}};
        QCOMPARE(selected(Kind::DataCenter, u"cloud"_s, baton), u"data centre cloud: "_s);
        QCOMPARE(selected(Kind::DataCenter, u"moon"_s, baton),
                 u"nothing is in a data centre called moon; Baton knows cloud, east, north, south, west"_s);
    }

    void batonsHostsArePlacedByTheirServersOrByThePattern()
    {
        BatonHosts hosts{.backend = {{{u"10.0.0.8"_s}}}};
        for (const QString &name :
             {u"db1.east.example"_s, u"nine"_s, u"two"_s, u"baton.cloud.example"_s, u"db2.north.example"_s})
            hosts.nodes.append({{name}});
        hosts = withPlaces(hosts, fleetOfDrainedHosts(), QRegularExpression(uR"(\.(...)\w*\.)"_s));
        QStringList places;
        for (const BatonHost &host : hosts.nodes + QList{hosts.backend.value_or(BatonHost{{{}}})})
            places << host.names.last() + u' ' + host.dataCenter;
        QCOMPARE(
            places.join(u'|'),
            u"db1.east.example east|10.0.0.9 west|two |baton.cloud.example clo|db2.north.example north|nine.example south"_s);
    }

    void withoutServersOrPatternAHostHasNoDataCentre()
    {
        const BatonHosts hosts = withPlaces({{{{u"baton.cloud.example"_s}}}}, fleetOfDrainedHosts(), {});
        QCOMPARE(hosts.nodes.first().dataCenter, QString());
        QVERIFY(!hosts.backend);
    }

    void theRecordsGiveTheDrainsBack()
    {
        Drain full{7,  {Kind::Host, a}, u"anna"_s, u"kernel"_s, Wall(1s), 2h,    3,
                   {}, u"a hook"_s,     true,      Wall(2s),    Wall(3s), u"x"_s};
        full.servers[keyOf(a)] = {true, true, Wall(4s)};
        const QList<Drain> drains{full, {8, {Kind::Server, u"b:3306"_s}}, {10, {Kind::DataCenter, u"east"_s}}};
        QList<Drain> padded = drains;
        padded[1].servers[keyOf(b)] = {};
        QHash<QString, QString> records = drainRecords(u"d/"_s, padded);
        QCOMPARE(drainsFrom(u"d/"_s, records), drains);
        records[u"d/7"_s].clear();
        QCOMPARE(drainsFrom(u"d/"_s, records), drains.mid(1));
    }

    void theReportHasTheStateAndItsReasons()
    {
        const QString why = u"\n  main: m:3306 does not respond."_s;
        QCOMPARE(textOf(reported(DrainState::Done)), u"safe|safe to switch off."_s);
        DrainStatus working = reported(DrainState::Working), blocked = reported(DrainState::Blocked);
        QCOMPARE(textOf(working), u"draining|not safe, draining."_s + why);
        QCOMPARE(textOf(blocked), u"blocked|not safe, blocked."_s + why);
        working.drain.undrained = blocked.drain.undrained = Wall(2h);
        QCOMPARE(textOf(working), u"returning|returning."_s + why);
        QCOMPARE(textOf(blocked), u"blocked|undrained, but not back in service."_s + why);
        blocked.drain.ended = Wall(2h);
        blocked.drain.leftUndone = u"It is left."_s;
        QCOMPARE(textOf(blocked), u"ended|ended.\n  It is left."_s);
    }

    void aBlockedOrOverdueDrainIsAProblemOfItsClusters()
    {
        QCOMPARE(problemsOf(reported(DrainState::Working), Wall(2h)), QStringList());
        QCOMPARE(problemsOf(reported(DrainState::Done), Wall(26h)), {u"drain-overdue a 1 d: end-or-extend-drain"_s});
        DrainStatus blocked = reported(DrainState::Blocked);
        QCOMPARE(problemsOf(blocked, Wall(2h)), {u"drain-not-safe a blocked: server-down"_s});
        QCOMPARE(problemsOf(blocked, Wall(2h), u"w:3306"_s), QStringList());
        blocked.why = {u"drain-old-node"};
        QCOMPARE(problemsOf(blocked, Wall(2h), u"w:3306"_s), {u"drain-not-safe a blocked: drain-old-node"_s});
        blocked.drain.undrained = Wall(2h);
        QCOMPARE(problemsOf(blocked, Wall(26h)), {u"undrain-blocked a: server-down"_s});
    }

    void theProblemSaysWhetherSomebodyReliesOnTheDrain()
    {
        DrainStatus stopped = reported(DrainState::Blocked), busy = reported(DrainState::Working);
        stopped.drain.stop = u"A hook has failed."_s;
        QCOMPARE(problemsOf(stopped, Wall(2h)), {u"drain-not-safe a stopped: server-down"_s});
        busy.drain.wasSafe = true;
        QCOMPARE(problemsOf(busy, Wall(2h)), {u"drain-not-safe a unsafe: server-down"_s});
        busy.clusters.clear();
        busy.why = {u"drain-quorum", {u"1"_s, u"3"_s}};
        QCOMPARE(problemsOf(busy, Wall(2h), {}), {u"drain-not-safe a unsafe: drain-quorum"_s});
    }
};

BATON_TEST(TstDrainPreviews)
#include "tst_drainpreviews.moc"
