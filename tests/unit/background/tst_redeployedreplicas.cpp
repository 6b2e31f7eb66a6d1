// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "model/membership/clusterrecord.h"
#include "tests/support/testmain.h"
#include "tests/support/timejumps.h"
#include "tests/unit/background/keptcluster.h"

using namespace baton;
using namespace baton::test;
using namespace Qt::StringLiterals;

/// The keeper has stopped the IO thread of b, because c has replaced a. Then the cluster of a gets a new record.
class TstRedeployedReplicas : public QObject
{
    Q_OBJECT

    static void recordCluster(KeptCluster &c, const QString &id, const QList<InstanceKey> &members)
    {
        ClusterRecord record{.id = id, .master = key("a")};
        for (const InstanceKey &member : members)
            record.members.insert(member, {});
        c.otherMarks.records = {{id, std::make_shared<const ClusterRecord>(record)}};
    }

private Q_SLOTS:
    void initTestCase() { BATON_NEEDS_TIME_JUMPS(); }
    void initTestCase_data() { addFlavors(); }

    void theIoThreadIsStartedOnlyInANewDeployment_data()
    {
        QTest::addColumn<QString>("id");
        QTest::addColumn<bool>("isSuccessorAMaster");
        QTest::addColumn<bool>("stopsSqlThread");
        QTest::addColumn<bool>("isStarted");
        QTest::newRow("deployed again") << u"new"_s << false << false << true;
        QTest::newRow("the same cluster") << u"old"_s << false << false << false;
        QTest::newRow("forgotten and discovered") << u"new"_s << true << false << false;
        QTest::newRow("stopped by an operator") << u"new"_s << false << true << false;
    }
    void theIoThreadIsStartedOnlyInANewDeployment()
    {
        QFETCH(QString, id);
        QFETCH(bool, isSuccessorAMaster);
        QFETCH(bool, stopsSqlThread);
        QFETCH(bool, isStarted);
        const QString replica = flavorOfRun() == Flavor::MariaDB ? u"SLAVE"_s : u"REPLICA"_s;
        KeptCluster c(DurabilityPolicy::Lossless);
        const auto receives = [&c] { return c.instance("b").replication.ioThread != ThreadState::Stopped; };
        QList<InstanceKey> members{key("a"), key("b"), key("c")};
        recordCluster(c, u"old"_s, members);
        c.changeRecord("a", [](ServerRecord &record) { record.durability->successor = key("c"); });
        c.run(2s);
        QVERIFY(!receives());

        if (isSuccessorAMaster) {
            QVERIFY(c.execute("c", u"STOP %1; RESET %1 ALL"_s.arg(replica)));
            members.removeLast();
        }
        if (stopsSqlThread)
            QVERIFY(c.execute("b", u"STOP %1"_s.arg(replica)));
        c.configure(DurabilityPolicy::Unmanaged);
        c.changeRecord("a", [](ServerRecord &record) { record.durability.reset(); });
        recordCluster(c, id, members);
        c.run(2s);
        QCOMPARE(receives(), isStarted);

        QVERIFY(c.execute("b", u"STOP %1 IO_THREAD"_s.arg(replica)));
        c.run(2s);
        QVERIFY2(!receives(), "it is started only once");
    }
};

BATON_TEST(TstRedeployedReplicas)
#include "tst_redeployedreplicas.moc"
