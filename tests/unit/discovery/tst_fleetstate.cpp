// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "model/membership/recordupdates.h"
#include "server/discovery/fleetstate.h"
#include "tests/support/fleetbuilder.h"
#include "tests/support/testmain.h"

#include <QRandomGenerator>

using namespace baton;
using namespace baton::test;

using ServerChange = void (*)(Server &);
Q_DECLARE_METATYPE(ServerChange)

namespace {

Server serverNamed(const QString &name, int number, const QString &master = {})
{
    ServerBuilder builder(name, number);
    if (!master.isEmpty())
        builder.below(master);
    return builder.server();
}

/// Two clusters: m with r1 and r2, n with s.
struct Fleet {
    FleetState state;
    FleetPtr first;

    Fleet()
    {
        state.put(serverNamed(QStringLiteral("m"), 1));
        state.put(serverNamed(QStringLiteral("r1"), 2, QStringLiteral("m")));
        state.put(serverNamed(QStringLiteral("r2"), 3, QStringLiteral("m")));
        state.put(serverNamed(QStringLiteral("n"), 4));
        state.put(serverNamed(QStringLiteral("s"), 5, QStringLiteral("n")));
        first = state.commit().fleet;
    }
    Server copy(const char *name) const { return *state.find(keyOf(QString::fromLatin1(name))); }
};

QStringList sorted(const QSet<QString> &names)
{
    QStringList list(names.begin(), names.end());
    list.sort();
    return list;
}

QStringList members(const FleetPtr &fleet, const QString &cluster)
{
    QStringList names;
    if (const ClusterPtr found = fleet->clusters.value(cluster)) {
        for (const ServerPtr &server : found->servers)
            names.append(server->key().host);
    }
    return names;
}

/// `marks` with one name or mark of `key` set or removed.
FleetMarks randomMarks(QRandomGenerator &random, const InstanceKey &key, const InstanceKey &other, FleetMarks marks)
{
    const auto toggle = [](auto &table, const auto &at, const auto &value) {
        if (!table.remove(at))
            table.insert(at, value);
    };
    Marks maintained;
    maintained.inMaintenance = true;
    switch (random.bounded(4)) {
    case 0: toggle(marks.clusterAlias, key.toString(), QStringLiteral("alias-") + key.host); break;
    case 1: toggle(marks.clusterDomain, key.toString(), other.host); break;
    case 2: toggle(marks.formerNames, key.toString(), QStringList{QStringLiteral("old-") + key.toString()}); break;
    default: toggle(marks.marks, key, maintained);
    }
    return marks;
}

const QString kM = QStringLiteral("m:3306");
const QString kN = QStringLiteral("n:3306");

} // namespace

class TstFleetState : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void oneServerByTwoAddressesIsATwin()
    {
        FleetState state;
        const auto seen = [](const QString &address, qint64 uptime) {
            Server server = serverNamed(address, 1);
            server.instance.reportedHost = QStringLiteral("db1");
            server.instance.listenPort = 3306;
            server.instance.dataDirectory = QStringLiteral("/var/lib/mysql/");
            server.instance.uptimeSeconds = uptime;
            return server;
        };
        const QString first = QStringLiteral("a"), second = QStringLiteral("b");
        state.put(seen(first, 100));
        QVERIFY(!state.twinOf(seen(first, 100)));
        QCOMPARE(state.twinOf(seen(second, 101))->key(), keyOf(first));
        QVERIFY(!state.twinOf(seen(second, 50))); // a clone that was started later
        Server silent = seen(first, 100);
        silent.observation.contact = Contact::Unreachable;
        state.put(silent);
        QVERIFY2(!state.twinOf(seen(second, 101)), "nobody knows who is at the other address now");
        silent = seen(first, 100);
        silent.observation.partial = true;
        state.put(silent);
        QVERIFY2(!state.twinOf(seen(second, 101)), "it did not say all of itself");
        state.put(seen(first, 100));
        state.setAddresses({{keyOf(second), keyOf(first)}});
        QCOMPARE(state.commit().fleet->find(keyOf(second))->key(), keyOf(first));
        state.remove(keyOf(first));
        QVERIFY(!state.twinOf(seen(second, 101)));
    }

    void placesServersInTheirTrees()
    {
        const Fleet fleet;
        QCOMPARE(members(fleet.first, kM),
                 (QStringList{QStringLiteral("m"), QStringLiteral("r1"), QStringLiteral("r2")}));
        QCOMPARE(members(fleet.first, kN), (QStringList{QStringLiteral("n"), QStringLiteral("s")}));
        QCOMPARE(fleet.first->find(keyOf(QStringLiteral("r1")))->depth, 1);
        QCOMPARE(fleet.first->find(keyOf(QStringLiteral("s")))->clusterName, kN);
        QCOMPARE(fleet.first->clusters.value(kM)->alias, kM);
        QVERIFY(!fleet.state.dirty());
    }

    void tellsNewsFromMereChanges()
    {
        Fleet fleet;
        fleet.state.put(fleet.copy("r1"), false);
        fleet.state.put(fleet.copy("s"));
        FleetState::Commit commit = fleet.state.commit();
        QCOMPARE(sorted(commit.changedClusters), (QStringList{kM, kN}));
        QCOMPARE(sorted(commit.news), QStringList{kN});
        fleet.state.put(fleet.copy("s"), false);
        commit = fleet.state.commit();
        QCOMPARE(sorted(commit.news), QStringList());
        fleet.state.put(serverNamed(QStringLiteral("r3"), 6, QStringLiteral("m")),
                        false); // another shape is always news
        QCOMPARE(sorted(fleet.state.commit().news), QStringList{kM});
    }

    void copiesOnlyWhatChanged()
    {
        Fleet fleet;
        Server changed = fleet.copy("r1");
        changed.observation.lastAnswered = at(9s);
        changed.clusterName = QStringLiteral("forged");
        changed.depth = 7;
        fleet.state.put(changed);
        QVERIFY(fleet.state.dirty());
        const FleetState::Commit commit = fleet.state.commit();
        QCOMPARE(sorted(commit.changedClusters), QStringList{kM});
        QVERIFY2(commit.fleet->clusters.value(kN) == fleet.first->clusters.value(kN), "the other cluster is shared");
        QVERIFY(commit.fleet->clusters.value(kM) != fleet.first->clusters.value(kM));
        QVERIFY(commit.fleet->find(keyOf(QStringLiteral("r2"))) == fleet.first->find(keyOf(QStringLiteral("r2"))));
        const ServerPtr now = commit.fleet->find(keyOf(QStringLiteral("r1")));
        QVERIFY(now->observation.lastAnswered == at(9s));
        QVERIFY2(now->clusterName == kM && now->depth == 1, "its place is the state's to say");
        QVERIFY(commit.fleet->clusters.value(kM)->find(now->key()) == now);
        QVERIFY2(fleet.first->find(now->key())->observation.lastAnswered == at(0s),
                 "what was published stays as it was");
        QVERIFY(commit.fleet->version > fleet.first->version);
    }

    void severalChangesAreOneCommit()
    {
        Fleet fleet;
        fleet.state.put(fleet.copy("r1"));
        fleet.state.put(fleet.copy("s"));
        fleet.state.put(fleet.copy("r1"));
        const FleetState::Commit commit = fleet.state.commit();
        QCOMPARE(sorted(commit.changedClusters), (QStringList{kM, kN}));
        QCOMPARE(commit.fleet->version, fleet.first->version + 1);
        QVERIFY(!fleet.state.dirty());
        QVERIFY(fleet.state.commit().changedClusters.isEmpty());
    }

    void anotherShapeIsPlacedAgain_data()
    {
        QTest::addColumn<ServerChange>("change"); // of s
        QTest::addColumn<QStringList>("inM");
        const QStringList all{QStringLiteral("m"), QStringLiteral("r1"), QStringLiteral("r2"), QStringLiteral("s")};
        QTest::newRow("it moves to another tree")
            << ServerChange([](Server &s) { s.instance.replication.master = keyOf(QStringLiteral("m")); }) << all;
        QTest::newRow("it moves below a replica")
            << ServerChange([](Server &s) { s.instance.replication.master = keyOf(QStringLiteral("r2")); }) << all;
        QTest::newRow("it is not a replica any more")
            << ServerChange([](Server &s) { s.instance.replication = {}; }) << all.mid(0, 3);
    }
    void anotherShapeIsPlacedAgain()
    {
        QFETCH(ServerChange, change);
        Fleet fleet;
        Server moved = fleet.copy("s");
        change(moved);
        fleet.state.put(moved);
        const FleetState::Commit commit = fleet.state.commit();
        QTEST(members(commit.fleet, kM), "inM");
        QCOMPARE(members(commit.fleet, kN), QStringList{QStringLiteral("n")});
        QVERIFY(commit.changedClusters.contains(kN));
        QCOMPARE(commit.changedClusters.contains(kM),
                 commit.fleet->clusters.value(kM) != fleet.first->clusters.value(kM));
        const ServerPtr now = commit.fleet->find(keyOf(QStringLiteral("s")));
        QVERIFY(commit.fleet->clusters.value(now->clusterName)->find(now->key()) == now);
    }

    void removedServersLeaveTheirCluster()
    {
        Fleet fleet;
        fleet.state.put(fleet.copy("r1"));
        fleet.state.remove(keyOf(QStringLiteral("r1")));
        QVERIFY(fleet.state.dirty());
        const FleetState::Commit commit = fleet.state.commit();
        QCOMPARE(members(commit.fleet, kM), (QStringList{QStringLiteral("m"), QStringLiteral("r2")}));
        QVERIFY(!fleet.state.contains(keyOf(QStringLiteral("r1"))));
        QVERIFY(commit.changedClusters.contains(kM));
    }

    void aVanishedClusterIsNamed()
    {
        Fleet fleet;
        fleet.state.remove(keyOf(QStringLiteral("n")));
        fleet.state.remove(keyOf(QStringLiteral("s")));
        const FleetState::Commit commit = fleet.state.commit();
        QVERIFY(commit.changedClusters.contains(kN));
        QVERIFY(!commit.fleet->clusters.contains(kN));
    }

    void removingAStrangerChangesNothing()
    {
        Fleet fleet;
        fleet.state.remove(keyOf(QStringLiteral("nobody")));
        QVERIFY(!fleet.state.dirty());
    }

    void marksAndNamesFollowWhatPeopleDecided()
    {
        Fleet fleet;
        FleetMarks marks;
        marks.marks[keyOf(QStringLiteral("r1"))].promotionRule = PromotionRule::MustNot;
        marks.clusterAlias.insert(kM, QStringLiteral("shop"));
        marks.clusterDomain.insert(kM, QStringLiteral("shop.example"));
        fleet.state.setMarks(marks);
        QVERIFY(fleet.state.dirty());
        const FleetPtr now = fleet.state.commit().fleet;
        QVERIFY(now->find(keyOf(QStringLiteral("r1")))->marks.promotionRule == PromotionRule::MustNot);
        QCOMPARE(now->clusters.value(kM)->alias, QStringLiteral("shop"));
        QCOMPARE(now->clusters.value(kM)->domain, QStringLiteral("shop.example"));
        QCOMPARE(now->clusters.value(kN)->alias, kN);

        Server forged = fleet.copy("r1");
        forged.marks = {};
        fleet.state.put(forged);
        const FleetPtr later = fleet.state.commit().fleet;
        QVERIFY2(later->find(keyOf(QStringLiteral("r1")))->marks.promotionRule == PromotionRule::MustNot,
                 "a probe does not undo a mark");
        QCOMPARE(later->clusters.value(kM)->alias, QStringLiteral("shop"));
        marks.formerNames.insert(kM, {QStringLiteral("gone:3306")});
        fleet.state.setMarks(marks);
        QCOMPARE(fleet.state.commit().fleet->clusters.value(kM)->formerNames, marks.formerNames.value(kM));
        fleet.state.setMarks({});
        QVERIFY(fleet.state.commit().fleet->find(keyOf(QStringLiteral("r1")))->marks.promotionRule
                == PromotionRule::Neutral);
    }

    void aDomainIsKnownWhenItIsGiven()
    {
        Fleet fleet;
        FleetMarks marks;
        marks.clusterDomain.insert(kM, QStringLiteral("shop.example"));
        fleet.state.setMarks(marks);
        QCOMPARE(fleet.state.commit().fleet->clusters.value(kM)->domain, QStringLiteral("shop.example"));
    }

    void coMastersStayOnesWhenTheyAnswer()
    {
        FleetState state;
        state.put(serverNamed(QStringLiteral("a"), 1, QStringLiteral("b")));
        state.put(serverNamed(QStringLiteral("b"), 2, QStringLiteral("a")));
        QVERIFY(state.commit().fleet->find(keyOf(QStringLiteral("b")))->isCoMaster);
        state.put(serverNamed(QStringLiteral("b"), 2, QStringLiteral("a")));
        QVERIFY(state.commit().fleet->find(keyOf(QStringLiteral("b")))->isCoMaster);
    }

    void aFormerMasterAloneKnowsItsSuccessorsCluster()
    {
        Fleet fleet;
        const auto successorOf = [&fleet](const QString &name) {
            return fleet.state.commit().fleet->clusters.value(name)->successorCluster;
        };
        fleet.state.put(serverNamed(QStringLiteral("old"), 6));
        QCOMPARE(successorOf(QStringLiteral("old:3306")), QString());
        FleetMarks marks;
        marks.formerNames.insert(kM, {QStringLiteral("old:3306"), kN});
        fleet.state.setMarks(marks);
        QCOMPARE(successorOf(QStringLiteral("old:3306")), kM);
        QCOMPARE(successorOf(kN), QString()); // it has a replica
        marks.formerNames = {{QStringLiteral("gone:3306"), {QStringLiteral("old:3306")}}};
        fleet.state.setMarks(marks);
        QCOMPARE(successorOf(QStringLiteral("old:3306")), QString());
    }

    /// A node that had not seen a switchover yet has stored the alias under the old master's name again.
    void anAliasStoredForTheOldMasterStillNamesTheCluster()
    {
        Fleet fleet;
        FleetMarks marks;
        marks.clusterAlias.insert(QStringLiteral("r1:3306"), QStringLiteral("shop"));
        marks.formerNames.insert(kM, {QStringLiteral("r1:3306")});
        fleet.state.setMarks(marks);
        QCOMPARE(fleet.state.commit().fleet->clusters.value(kM)->alias, QStringLiteral("shop"));
    }

    void aClusterKnowsWhichOtherOneHasItsAlias()
    {
        Fleet fleet;
        const QString name = QStringLiteral("copy:3306"), alias = QStringLiteral("shop");
        const auto holder = [&] { return fleet.state.commit().fleet->clusters.value(name)->aliasHolder; };
        Server master = *fleet.state.commit().fleet->clusters.value(kM)->master();
        master.observation.contact = Contact::Answered;
        fleet.state.put(master);
        Server copy = serverNamed(QStringLiteral("copy"), 6);
        fleet.state.put(copy);
        FleetMarks marks;
        marks.clusterAlias.insert(kM, alias);
        fleet.state.setMarks(marks);
        QCOMPARE(holder(), QString());
        copy.instance.suggestedClusterAlias = alias;
        fleet.state.put(copy);
        QCOMPARE(holder(), kM);
        FleetMarks renamed = marks, replaced = marks;
        renamed.clusterAlias.insert(name, QStringLiteral("staging"));
        replaced.formerNames.insert(kM, {name});
        for (const FleetMarks &settled : {renamed, replaced}) {
            fleet.state.setMarks(settled);
            QCOMPARE(holder(), QString());
        }
    }

    void marksThatAreReadAgainChangeNobody()
    {
        Fleet fleet;
        FleetMarks marks;
        marks.marks[keyOf(QStringLiteral("r1"))].promotionRule = PromotionRule::MustNot;
        fleet.state.setMarks(marks);
        const FleetState::Commit first = fleet.state.commit();
        QCOMPARE(sorted(first.changedClusters), QStringList{kM});
        QCOMPARE(sorted(first.news), QStringList{kM});
        QVERIFY2(first.fleet->find(keyOf(QStringLiteral("r2"))) == fleet.first->find(keyOf(QStringLiteral("r2"))),
                 "a server whose marks are as they were is not copied");
        fleet.state.setMarks(marks);
        QVERIFY(!fleet.state.dirty());
    }

    void placingSomeTreesEqualsPlacingAll()
    {
        constexpr int kServers = 12;
        const auto name = [](int number) { return QStringLiteral("s%1").arg(number); };
        const auto described = [](const FleetSnapshot &fleet) {
            QStringList lines;
            for (const ClusterPtr &cluster : fleet.clusters) {
                QStringList words{cluster->name, cluster->alias, cluster->successorCluster, cluster->aliasHolder,
                                  cluster->domain};
                words << cluster->formerNames << QString::number(cluster->formerNamesWithin.size());
                words << (cluster->record ? cluster->record->id : QString());
                for (const InstanceKey &other : cluster->otherMasters)
                    words << other.host;
                for (const ServerPtr &relative : cluster->relatives)
                    words << relative->key().host << QString::number(relative == fleet.find(relative->key()));
                for (const ServerPtr &server : cluster->servers)
                    words << server->key().host << server->clusterName << server->ancestryUuid
                          << QString::number(server->depth) << QString::number(server->marks.inMaintenance)
                          << QString::number(server == fleet.find(server->key()));
                lines << words.join(u' ');
            }
            lines.sort();
            return lines;
        };
        QRandomGenerator random(45);
        FleetMarks marks;
        marks.clusterAlias.insert(QStringLiteral("s0:3306"), QStringLiteral("shop"));
        marks.formerNames.insert(QStringLiteral("s0:3306"), {QStringLiteral("s1:3306")});
        FleetState some, all;
        some.setMarks(marks);
        all.setMarks(marks);
        FleetPtr previous = some.commit().fleet;
        for (int step = 0; step < 2000; ++step) {
            const int number = random.bounded(kServers), master = random.bounded(2 * kServers);
            Server server = serverNamed(name(number), number + 1,
                                        master <= kServers && master != number ? name(master) : QString());
            server.instance.readOnly = random.bounded(2) == 0;
            server.instance.suggestedClusterAlias = random.bounded(4) == 0 ? QStringLiteral("shop") : QString();
            const int kind = random.bounded(8);
            if (kind == 0)
                marks = randomMarks(random, server.key(), keyOf(name(master)), marks);
            if (step % 16 == 0)
                marks.records = updatedRecords(*previous, Wall(std::chrono::seconds(step)));
            for (FleetState *state : {&some, &all}) {
                state->setMarks(marks);
                if (kind == 1)
                    state->remove(server.key());
                else if (kind > 1)
                    state->put(server, false);
            }
            if (random.bounded(2) == 0)
                continue;
            Server member = serverNamed(QStringLiteral("member"), 99);
            member.instance.group.name = QStringLiteral("group"); // has all servers placed again
            all.put(member);
            all.remove(member.key());
            const FleetState::Commit commit = some.commit();
            QCOMPARE(commit.fleet->servers.size(), some.keys().size());
            QCOMPARE(described(*commit.fleet), described(*all.commit().fleet));
            for (const QString &cluster : commit.fleet->clusters.keys() + previous->clusters.keys())
                QCOMPARE(commit.changedClusters.contains(cluster),
                         commit.fleet->clusters.value(cluster) != previous->clusters.value(cluster));
            previous = commit.fleet;
        }
    }

    void aSnapshotStaysAsItWasWhileOthersAreReleased()
    {
        QRandomGenerator random(59);
        FleetState state;
        QList<std::pair<FleetPtr, QHash<InstanceKey, ServerPtr>>> held;
        for (int step = 0; step < 2000; ++step) {
            const int number = random.bounded(20);
            const Server server = serverNamed(QStringLiteral("s%1").arg(number), number + 1);
            if (random.bounded(3) == 0)
                state.remove(server.key());
            else
                state.put(server);
            held.append({state.commit().fleet, {}});
            for (const InstanceKey &key : state.keys())
                held.last().second.insert(key, state.find(key));
            for (const auto &[fleet, servers] : std::as_const(held))
                QVERIFY(fleet->servers == servers);
            const int chance = step % 100 < 50 ? 2 : 20;
            held.removeIf([&](const auto &) { return random.bounded(chance) == 0; });
        }
    }

    void oneNewTreeLeavesTheOthersAsTheyAre()
    {
        Fleet fleet;
        fleet.state.put(serverNamed(QStringLiteral("o"), 6));
        const FleetState::Commit commit = fleet.state.commit();
        QCOMPARE(sorted(commit.changedClusters), QStringList{QStringLiteral("o:3306")});
        QVERIFY(commit.fleet->clusters.value(kM) == fleet.first->clusters.value(kM));
        QVERIFY(commit.fleet->clusters.value(kN) == fleet.first->clusters.value(kN));
    }

    void aVirtualNameIsOfAllServersOfAHost()
    {
        Fleet fleet;
        FleetMarks marks;
        marks.virtualNames.insert(QStringLiteral("r1"), QStringLiteral("vip"));
        fleet.state.setMarks(marks);
        const FleetPtr now = fleet.state.commit().fleet;
        QCOMPARE(now->find(keyOf(QStringLiteral("r1")))->marks.virtualName, QStringLiteral("vip"));
        QVERIFY(now->find(keyOf(QStringLiteral("r2")))->marks.virtualName.isEmpty());
    }

    void marksOfAServerYetUnknownWaitForIt()
    {
        FleetState state;
        FleetMarks marks;
        marks.marks[keyOf(QStringLiteral("new"))].inMaintenance = true;
        state.setMarks(marks);
        state.put(serverNamed(QStringLiteral("new"), 1));
        QVERIFY(state.commit().fleet->find(keyOf(QStringLiteral("new")))->marks.inMaintenance);
    }
};

BATON_TEST(TstFleetState)

#include "tst_fleetstate.moc"
