// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "tests/support/memoryservice.h"
#include "tests/support/testmain.h"

using namespace baton;
using namespace baton::test;
using namespace Qt::StringLiterals;

/// In a fleet of more than 1,000 servers, routine work runs less often and pauses for a failover.
class TstLargeFleet : public QObject
{
    Q_OBJECT

    static constexpr int kPairs = 505;
    static InstanceKey keyOf(char16_t role, int pair) { return {role + QString::number(pair), 3306}; }

    /// The cluster a, b and c, among masters m0, m1… with one replica r0, r1… each.
    struct Fleet {
        MemoryWorld world{{u"a"_s, u"b"_s, u"c"_s}};
        MemoryService service{world};

        Fleet()
        {
            QList<InstanceKey> keys;
            for (int pair = 0; pair < kPairs; ++pair) {
                world.servers.add(keyOf(u'm', pair).host);
                world.servers.add(keyOf(u'r', pair).host, keyOf(u'm', pair).host);
                keys << keyOf(u'm', pair) << keyOf(u'r', pair);
            }
            service.watch.seed(keys);
            VirtualTime::pass(8s);
        }
        Duration oldestProbe() const
        {
            const FleetPtr fleet = service.watch.fleet();
            Mono oldest = world.clock.now();
            for (const ServerPtr &server : fleet->servers)
                oldest = server->observation.valid() ? std::min(oldest, server->observation.lastSent) : oldest;
            return world.clock.now() - oldest;
        }
    };

private Q_SLOTS:
    void aFailoverGoesFirstAndRoutineWorkResumes()
    {
        Fleet fleet;
        MemoryService &service = fleet.service;
        QCOMPARE(service.watch.fleet()->clusters.size(), kPairs + 1);
        QCOMPARE(service.servers.write(u"a"_s, 10), 10);
        const Mono killed = service.clock.now();
        service.servers.kill(u"a"_s);
        VirtualTime::pass(RoutinePause::kLength - 10ms);
        QVERIFY(service.watch.routinePause().end() > service.clock.now());
        QCOMPARE(service.servers.write(u"b"_s, 1), 1);
        const FleetPtr during = service.watch.fleet();
        for (int pair = 0; pair < kPairs; ++pair)
            QVERIFY(during->find(keyOf(u'm', pair))->observation.lastSent < killed + 5ms);
        VirtualTime::pass(1s);
        QVERIFY(fleet.oldestProbe() < 5500ms); // a poll, and the wait for a snapshot

        // Somebody else deletes one row and adds another, so the number of rows stays the same.
        service.servers.add(u"new"_s);
        service.servers.kill(keyOf(u'r', 0).host);
        InstanceTable table(service.database);
        QVERIFY(table.forget(keyOf(u'r', 0)).ok() && table.addStubs({{u"new"_s, 3306}}).ok());
        VirtualTime::pass(12s);
        QVERIFY(service.watch.fleet()->find({u"new"_s, 3306}));
        QVERIFY(!service.watch.fleet()->find(keyOf(u'r', 0)));
    }
};

BATON_TEST(TstLargeFleet)
#include "tst_largefleet.moc"
