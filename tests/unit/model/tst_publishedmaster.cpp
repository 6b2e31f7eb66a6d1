// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "model/membership/clusterrecord.h"
#include "model/publishing/publishedmaster.h"
#include "tests/support/fleetbuilder.h"
#include "tests/support/testmain.h"

using namespace baton;
using namespace baton::test;
using namespace Qt::StringLiterals;

/// The name `main` leads to `old`, which stands alone. `new`, with its replica `r`, has that alias now.
class TstPublishedMaster : public QObject
{
    Q_OBJECT

    struct Apart {
        FleetBuilder before, now;
        ServerBuilder &old = before.master(u"old"_s);
        ServerBuilder &successor = now.master(u"new"_s);
        ServerBuilder &replica = now.replica(u"r"_s);
        QStringList formerNames;
        ClusterRecordPtr record;
        bool isOldKnown = true;

        FleetSnapshot fleet() const
        {
            Cluster led = now.cluster(), left = before.cluster();
            led.formerNames = formerNames;
            led.record = record;
            left.alias = left.name;
            FleetSnapshot all = snapshotOf(led);
            if (isOldKnown) {
                all.servers.insert(snapshotOf(left).servers);
                all.clusters.insert(snapshotOf(left).clusters);
            }
            return all;
        }
        /// The host that the name is to lead to, `stays`, or the doubt.
        QString verdict(const QString &published = u"old"_s, Mono since = at(0s)) const
        {
            const FleetSnapshot all = fleet();
            const auto said = WriterClaims(all).judge(*all.clusterOf(keyOf(u"new"_s)),
                                                      published.isEmpty() ? InstanceKey() : keyOf(published), since);
            return said.writer.isValid() ? said.writer.host : said.doubt.isEmpty() ? u"stays"_s : said.doubt;
        }
    };
    static void close(Server &server) { server.instance.readOnly = true; }
    const QString m_both = u"both old:3306 and new:3306 may accept writes"_s;

private Q_SLOTS:
    void theOnlyWriterIsTheFirstEntry()
    {
        Apart servers;
        servers.replica.server().instance.readOnly = false;
        QCOMPARE(servers.verdict({}), u"new"_s);
        QCOMPARE(servers.verdict(u"new"_s), u"stays"_s);
        servers.successor.with(close);
        QCOMPARE(servers.verdict({}), u"stays"_s);
    }

    void aWriterIsFollowedOnceItsPredecessorIsOut()
    {
        Apart closed, dead, forgotten;
        closed.formerNames = dead.formerNames = QStringList{u"old:3306"_s};
        QCOMPARE(closed.verdict(), m_both);
        closed.old.with(close);
        QCOMPARE(closed.verdict(), u"new"_s);
        dead.old.fails();
        QCOMPARE(dead.verdict(), u"new"_s);
        dead.successor.fails();
        QCOMPARE(dead.verdict(), u"stays"_s);
        forgotten.isOldKnown = false;
        QCOMPARE(forgotten.verdict(), u"new"_s);
    }

    void aServerWithOtherDataClaimsNothing()
    {
        Apart servers;
        servers.formerNames << u"old:3306"_s;
        ClusterRecord record{.master = keyOf(u"new"_s)};
        record.members[keyOf(u"old"_s)].serverId = servers.old.server().instance.serverId;
        servers.record = std::make_shared<const ClusterRecord>(record);
        QCOMPARE(servers.verdict(), m_both);
        ++servers.old.server().instance.serverId;
        QCOMPARE(servers.verdict(), u"new"_s);
    }

    /// Right after a promotion the fleet still shows the old state.
    void answersFromBeforeTheEntryChangeNothing()
    {
        Apart servers;
        servers.formerNames << u"old:3306"_s;
        servers.old.with(close);
        QCOMPARE(servers.verdict(u"old"_s, at(1s)), u"stays"_s);
        servers.successor.server().observation.lastComplete = at(2s);
        QCOMPARE(servers.verdict(u"old"_s, at(1s)), u"stays"_s);
        servers.old.server().observation.lastSent = at(2s);
        servers.old.server().observation.contact = Contact::Alive;
        QCOMPARE(servers.verdict(u"old"_s, at(1s)), u"stays"_s);
        servers.old.server().observation.lastComplete = at(2s);
        QCOMPARE(servers.verdict(u"old"_s, at(1s)), u"new"_s);
    }

    void ofTwoCoMastersThatWriteNoneIsChosen()
    {
        Apart pair;
        pair.isOldKnown = false;
        ServerBuilder &other = pair.now.replica(u"old"_s);
        pair.successor.below(u"old"_s);
        for (ServerBuilder *one : {&other, &pair.successor}) {
            one->server().isCoMaster = true;
            one->server().instance.readOnly = false;
        }
        QCOMPARE(pair.verdict({}), u"both new:3306 and old:3306 may accept writes"_s);
        other.fails();
        QCOMPARE(pair.verdict(), m_both);
        pair.formerNames << u"old:3306"_s;
        QCOMPARE(pair.verdict(), u"new"_s);
    }

    void aReplicaWhoseMasterWasForgottenIsNoWriter()
    {
        Apart servers;
        servers.isOldKnown = false;
        servers.successor.server().instance.replication.master = keyOf(u"old"_s);
        QCOMPARE(servers.verdict(), m_both);
    }

    void aMasterThatWasReplacedClaimsNothing()
    {
        Apart servers;
        servers.before.replica(u"lost"_s);
        servers.formerNames << u"old:3306"_s;
        servers.successor.fails();
        const FleetSnapshot fleet = servers.fleet();
        const WriterClaims claims(fleet);
        QVERIFY(!claims.isWriter(keyOf(u"old"_s)));
        QVERIFY(!claims.judge(*fleet.clusterOf(keyOf(u"old"_s)), keyOf(u"new"_s), at(0s)).writer.isValid());
    }

    void aCopyWithTheSameAliasDoesNotTakeOver()
    {
        Apart servers;
        const QString doubt = u"new:3306 has the alias, but has not taken over from old:3306"_s;
        servers.old.with(close);
        QCOMPARE(servers.verdict(), doubt);
        servers.old.fails();
        QCOMPARE(servers.verdict(), doubt);
        servers.old.server().instance.group.name = servers.successor.server().instance.group.name = u"g"_s;
        QCOMPARE(servers.verdict(), u"new"_s);
    }

    void aMasterThatWasFailedBackToByHandIsFollowed()
    {
        Apart servers;
        servers.successor.downtimed().server().marks.downtime->reason = kLostInRecovery.toString();
        QCOMPARE(servers.verdict(u"r"_s), u"new"_s);
        servers.replica.threads(ThreadState::Stopped, ThreadState::Stopped);
        QCOMPARE(servers.verdict(u"r"_s), u"stays"_s);
    }

    void aPredecessorThatWasNotProbedSinceTheEntryIsNotTakenForDead()
    {
        Apart servers;
        servers.formerNames << u"old:3306"_s;
        servers.successor.server().observation.lastComplete = at(5s);
        servers.old.fails();
        QCOMPARE(servers.verdict(u"old"_s, at(2s)), u"stays"_s);
        servers.old.server().observation.contact = Contact::Never;
        QCOMPARE(servers.verdict(), u"stays"_s);
    }

    void aMasterThatHasTakenOverAgainIsAWriter()
    {
        Apart servers;
        servers.formerNames << u"new:3306"_s;
        QCOMPARE(servers.verdict({}), u"new"_s);
    }

    void anEntryWithAnotherNameOfTheMasterGetsItsOwn()
    {
        FleetSnapshot fleet = Apart().fleet();
        fleet.addresses.insert(keyOf(u"10.0.0.2"_s), keyOf(u"new"_s));
        QCOMPARE(WriterClaims(fleet).judge(*fleet.clusterOf(keyOf(u"new"_s)), keyOf(u"10.0.0.2"_s), at(0s)).writer,
                 keyOf(u"new"_s));
    }

    void anAliasMustFitAllStores()
    {
        QVERIFY(checkFitsAllStores(u"eu/shop"_s).ok());
        for (const QString &alias : {u"shop/port"_s, u"x/../shop"_s, u"shop\t"_s, u"shop\U0001F600"_s})
            QVERIFY2(!checkFitsAllStores(alias).ok(), qPrintable(alias));
    }

    void generationsGrowWhateverTheClockSays()
    {
        QCOMPARE(nextGeneration(0, Wall(5s)), 5000);
        QCOMPARE(nextGeneration(9000, Wall(5s)), 9001);
    }
};

BATON_TEST(TstPublishedMaster)
#include "tst_publishedmaster.moc"
