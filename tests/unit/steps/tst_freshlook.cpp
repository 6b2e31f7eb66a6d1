// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "server/steps/checks/freshlook.h"
#include "tests/support/fleetbuilder.h"
#include "tests/support/latch.h"
#include "tests/support/testmain.h"
#include "tests/unit/steps/serverstage.h"

using namespace baton;
using namespace baton::test;
using namespace Qt::StringLiterals;

/// Servers that are asked once more before something is planned or decided.
class TstFreshLook : public QObject
{
    Q_OBJECT

    /// `d` replicates from `b`. None of them was asked yet.
    struct Looking : ServerStage {
        FleetSnapshot known;
        Looking()
        {
            fleet.add(u"d"_s, u"b"_s);
            for (const QString &host : {u"a"_s, u"b"_s, u"c"_s, u"d"_s}) {
                Server server;
                server.instance.key = keyOf(host);
                known.servers.insert(server.key(), std::make_shared<const Server>(server));
            }
        }
        QSet<InstanceKey> look(const QString &host)
        {
            QSet<InstanceKey> asked;
            lookAt(jobs, {keyOf(host)}, known, asked);
            return asked;
        }
        const Server &at(const QString &host) const { return *known.find(keyOf(host)); }
    };

private Q_SLOTS:
    void initTestCase_data() { addFlavors(); }

    void allMastersAboveAreAskedToo()
    {
        Looking stage;
        QCOMPARE(stage.look(u"d"_s), (QSet<InstanceKey>{keyOf(u"a"_s), keyOf(u"b"_s), keyOf(u"d"_s)}));
        QCOMPARE(stage.at(u"d"_s).instance.replication.master, keyOf(u"b"_s));
        QVERIFY(stage.at(u"a"_s).observation.valid());
        stage.fleet.kill(u"b"_s);
        stage.look(u"d"_s);
        QVERIFY(!stage.at(u"b"_s).observation.valid());
    }

    /// Replicas may know their master by another name.
    void aMasterKeepsTheNameThatTheFleetHas()
    {
        Looking stage;
        stage.fleet.with(u"b"_s, [](MemoryServer &b) {
            b.says = {{u"Source_Host"_s, u"10.0.0.1"_s}, {u"Master_Host"_s, u"10.0.0.1"_s}};
        });
        stage.known.addresses.insert(keyOf(u"10.0.0.1"_s), keyOf(u"a"_s));
        QVERIFY(stage.look(u"b"_s).contains(keyOf(u"a"_s)));
        QCOMPARE(stage.at(u"b"_s).instance.replication.master, keyOf(u"a"_s));
        stage.known.addresses.clear();
        stage.look(u"b"_s);
        QCOMPARE(stage.at(u"b"_s).instance.replication.master, keyOf(u"a"_s));
    }

    void whatAReplicaHasJustWrittenItselfIsSeen()
    {
        Looking stage;
        stage.fleet.write(u"a"_s, 1);
        stage.look(u"b"_s);
        QCOMPARE(stage.at(u"b"_s).instance.gtidErrant, QString());
        stage.fleet.with(u"b"_s, [](MemoryServer &b) { b.commit(); });
        stage.look(u"b"_s);
        QVERIFY(!stage.at(u"b"_s).instance.gtidErrant.isEmpty());
    }

    void logsThatAreNotShownAreInDoubt()
    {
        Latch looked;
        Looking stage;
        stage.between = [&looked](const QString &host, const QString &question, const std::function<Answer()> &server) {
            if (host == u"b" && question.contains(u"SHOW BINARY LOGS"))
                looked.wait();
            return server();
        };
        stage.look(u"b"_s);
        looked.open();
        stage.pool.stop();
        QVERIFY(stage.at(u"b"_s).observation.valid());
        QCOMPARE(stage.at(u"b"_s).instance.logsUnseen, flavorOfRun() == Flavor::MariaDB);
        QVERIFY(!stage.at(u"a"_s).instance.logsUnseen);
    }

    void eachServerIsAskedForItself()
    {
        Looking stage;
        stage.look(u"d"_s);
        const auto looks =
            lookAtLogsToo(stage.jobs, {stage.known.find(keyOf(u"a"_s)), stage.known.find(keyOf(u"b"_s))});
        QCOMPARE(looks.size(), size_t(2));
        QVERIFY(looks[0].ok() && looks[1].ok());
        QCOMPARE(looks[0]->result.instance.serverId, 1U);
        QCOMPARE(looks[1]->result.instance.serverId, 2U);
    }

    /// Its receiver was restarted meanwhile, and has forgotten what it had received.
    void whatWasSeenBeforeIsRemembered()
    {
        const QString source = ServerBuilder::uuid(1);
        const Server before =
            ServerBuilder(u"b"_s, 2).below(u"a"_s).gtids(source + u":1-3"_s, source + u":1-5"_s).server();
        Look look;
        look.result.answered = look.result.complete = true;
        look.result.instance = before.instance;
        look.result.instance.replication.retrievedGtid.clear();
        look.logs.inPart = true;
        const Server after = seenWhole(before, look, at(1s));
        QCOMPARE(after.instance.replication.retrievedGtid, source + u":1-5"_s);
        QVERIFY(after.instance.logsInPart);
        look.result.complete = false;
        QVERIFY2(!seenWhole(before, look, at(1s)).observation.valid(), "half an answer is none");
    }

    /// The link that failed may be another one than the first.
    void aServerIsSeenOverTheSameLink()
    {
        Server before = ServerBuilder(u"b"_s, 2).below(u"a"_s).server();
        before.instance.replication.channel = u"west"_s;
        Look look;
        look.result.answered = look.result.complete = true;
        look.result.instance = before.instance;
        look.result.instance.otherChannels = {before.instance.replication};
        look.result.instance.replication = ServerBuilder(u"b"_s, 2).below(u"c"_s).server().instance.replication;
        QCOMPARE(seenWhole(before, look, at(1s)).instance.replication.master, keyOf(u"a"_s));
    }
};

BATON_TEST_IN_VIRTUAL_TIME(TstFreshLook)
#include "tst_freshlook.moc"
