// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "server/background/housekeeping/topologyrecorder.h"
#include "tests/support/fleetbuilder.h"
#include "tests/support/handclock.h"
#include "tests/support/testmain.h"
#include "tests/unit/store/tempstore.h"

using namespace baton;
using namespace baton::test;
using namespace Qt::StringLiterals;

class TstTopologyRecorder : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void nodesOnOneBackendRecordEachChangeOnce()
    {
        HandClock clock;
        TempStore store;
        FleetBuilder fleet;
        fleet.master(u"m"_s);
        fleet.replica(u"a"_s);
        TopologyRecorder one(store.db(), clock, 24h), other(store.db(), clock, 24h);
        const auto tick = [&](bool oneLeads) {
            clock.pass(1s);
            one.tick(snapshotOf(fleet.cluster()), oneLeads);
            other.tick(snapshotOf(fleet.cluster()), !oneLeads);
            return store.value(u"select count(*) from baton_topology"_s).toInt();
        };
        QCOMPARE(tick(true), 2);
        QCOMPARE(tick(false), 2);
        fleet.find(u"a"_s).threads(ThreadState::Stopped, ThreadState::Stopped);
        QCOMPARE(tick(false), 3);
        fleet.find(u"a"_s).threads(ThreadState::Running, ThreadState::Running);
        QCOMPARE(tick(true), 4);
        one.tick({}, true); // a service that has not read its servers yet
        QCOMPARE(tick(true), 4);
        clock.pass(25h);
        QCOMPARE(tick(true), 2);
    }
};

BATON_TEST(TstTopologyRecorder)
#include "tst_topologyrecorder.moc"
