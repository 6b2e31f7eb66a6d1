// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "server/config/settings.h"
#include "server/discovery/discoveryhints.h"
#include "tests/support/fleetbuilder.h"
#include "tests/support/loglines.h"
#include "tests/support/testmain.h"

using namespace baton;
using namespace baton::test;
using namespace Qt::StringLiterals;

class TstDiscoveryHints : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void missingReplicasAreLoggedOnce()
    {
        const LogLines log;
        FleetBuilder servers;
        servers.master(u"m"_s).server().instance.binlogReaders = 3;
        servers.replica(u"a"_s).server().instance.binlogReaders = 1;
        MissingReplicaLog hints(true);
        const auto tickAt = [&](Duration time) { hints.tick(snapshotOf(servers.cluster()), Mono() + time); };
        tickAt(1s);
        tickAt(20s);
        hints.reconfigure(false);
        tickAt(21s);
        QCOMPARE(log.all(), QStringList());
        servers.replica(u"found-later"_s, u"a"_s);
        for (const Duration time : {40s, 60s, 80s})
            tickAt(time);
        QCOMPARE(log.all().size(), 1);
        QVERIFY(log.all().first().startsWith(u"m:3306: found only 1 of the 3"));
    }

    void aMissingAccountIsLogged()
    {
        const LogLines log;
        Settings settings;
        warnOfMissingAccount(settings);
        QCOMPARE(log.all().size(), 1);
        settings.mySqlTopologyUser = u"baton"_s;
        warnOfMissingAccount(settings);
        QCOMPARE(log.all().size(), 1);
    }
};

BATON_TEST(TstDiscoveryHints)
#include "tst_discoveryhints.moc"
