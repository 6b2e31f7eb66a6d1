// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "server/background/housekeeping/pseudogtidwriter.h"
#include "tests/support/admitting.h"
#include "tests/support/testmain.h"
#include "tests/unit/background/masterstage.h"

using namespace baton;
using namespace baton::test;
using namespace Qt::StringLiterals;

/// Which servers get Pseudo-GTID entries. One that is written elsewhere is an errant transaction.
class TstPseudoGtidWriter : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void initTestCase_data() { addFlavors(); }

    void aMasterGetsOneEveryFiveSeconds()
    {
        MasterStage stage;
        PseudoGtidWriter writer(
            stage.clock, stage.pool, [&] { return stage.fleet(u"a"_s); }, stage.settings());
        writer.tick(refusing(AutoAction::PseudoGtid)); // another node leads
        for (int second = 0; second <= 10; ++second) {
            // The entry is in the log a moment before the writer knows that, and begins nothing else.
            const auto hasWritten = [&] {
                writer.tick(admitAll);
                return stage.servers.state(u"a"_s).log.size() >= 1 + second / 5;
            };
            QVERIFY(test::waitUntil(hasWritten));
            QCOMPARE(stage.servers.state(u"a"_s).log.size(), 1 + second / 5);
            stage.clock.pass(1s);
        }
        writer.stop();
        QCOMPARE(stage.servers.state(u"b"_s).executed.count(), 3);
    }

    void aReloadEndsIt()
    {
        MasterStage stage;
        PseudoGtidWriter writer(
            stage.clock, stage.pool, [&] { return stage.fleet(u"a"_s); }, stage.settings());
        JobSettings off = stage.settings();
        off.on = false;
        writer.reconfigure(off);
        writer.tick(admitAll);
        writer.stop();
        QCOMPARE(stage.servers.state(u"a"_s).log, QStringList());
    }

    void aServerOutOfOfficeGetsNone_data()
    {
        QTest::addColumn<std::function<void(Server &)>>("change");
        const auto row = [](const char *name, const std::function<void(Server &)> &change) {
            QTest::newRow(name) << change;
        };
        row("read-only", [](Server &server) { server.instance.readOnly = true; });
        row("replaced", [](Server &server) {
            server.marks.downtime = Downtime{u"baton"_s, kLostInRecovery.toString(), Wall{}, Wall(2000000000s)};
        });
        row("follows another master", [](Server &server) {
            server.instance.replication.master = keyOf(u"b"_s);
            server.instance.replication.read = {u"binlog.000001"_s, 4};
        });
        row("does not respond", [](Server &server) { server.observation.contact = Contact::Unreachable; });
        row("without a binary log", [](Server &server) { server.instance.logBin = false; });
    }
    void aServerOutOfOfficeGetsNone()
    {
        QFETCH(std::function<void(Server &)>, change);
        MasterStage stage;
        PseudoGtidWriter writer(
            stage.clock, stage.pool, [&] { return stage.fleet(u"a"_s, {}, change); }, stage.settings());
        writer.tick(admitAll);
        writer.stop();
        QCOMPARE(stage.servers.state(u"a"_s).log, QStringList());
    }
};

BATON_TEST_IN_VIRTUAL_TIME(TstPseudoGtidWriter)
#include "tst_pseudogtidwriter.moc"
