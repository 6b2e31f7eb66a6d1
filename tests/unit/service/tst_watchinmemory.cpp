// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "tests/support/memoryservice.h"
#include "tests/support/testmain.h"

using namespace baton;
using namespace baton::test;
using namespace Qt::StringLiterals;

/// How soon the real watch sees what befalls a server. Virtual time makes these limits exact.
class TstWatchInMemory : public QObject
{
    Q_OBJECT

    static Observation seenAfter(Duration time, MemoryService &service, const QString &host)
    {
        VirtualTime::pass(time);
        return service.watch.fleet()->find({host, 3306})->observation;
    }
    /// When each event of two failovers came, and of which kind it was.
    static QStringList traceOf(quint32 seed)
    {
        QStringList trace;
        MemoryWorld world({u"a"_s, u"b"_s, u"c"_s, u"d"_s}, flavorOfRun(), seed);
        MemoryService service(world);
        service.events.onEvent = [&](const Event &event) {
            trace << u"%1 %2"_s.arg(world.clock.now().time_since_epoch().count()).arg(event.index());
        };
        world.servers.kill(u"a"_s);
        VirtualTime::pass(10s);
        world.servers.with(u"b"_s, [](MemoryServer &b) { b.hangs = true; });
        VirtualTime::pass(20s);
        return trace;
    }

private Q_SLOTS:
    void initTestCase_data() { addFlavorsOfService(); }

    void aDeathIsSeenLongBeforeTheNextPoll()
    {
        MemoryWorld world({u"a"_s, u"b"_s}, flavorOfRun());
        MemoryService service(world);
        QVERIFY(seenAfter(1s, service, u"b"_s).failingSince == kNever);
        world.servers.kill(u"b"_s);
        QVERIFY(seenAfter(5ms, service, u"b"_s).failingSince != kNever);
    }

    void aRestartIsSeenAtOnceAndIsNoFailure()
    {
        MemoryWorld world({u"a"_s, u"b"_s}, flavorOfRun());
        MemoryService service(world);
        const Mono before = seenAfter(1s, service, u"b"_s).lastComplete;
        world.servers.start(u"b"_s);
        const Observation seen = seenAfter(300ms, service, u"b"_s);
        QVERIFY(seen.lastComplete > before && seen.failingSince == kNever);
    }

    void aServerThatHangsMissesItsDeadline()
    {
        const PaceOptions pace;
        for (const auto &[host, deadline] :
             {std::pair(u"a"_s, pace.masterDeadline), std::pair(u"b"_s, pace.leafDeadline)}) {
            MemoryWorld world({u"a"_s, u"b"_s}, flavorOfRun());
            MemoryService service(world, Policy());
            VirtualTime::pass(1100ms);
            world.servers.with(host, [](MemoryServer &server) { server.hangs = true; });
            service.watch.probeSoon({{host, 3306}});
            QVERIFY(seenAfter(deadline - 5ms, service, host).contact == Contact::Answered);
            QVERIFY(seenAfter(10ms, service, host).contact == Contact::Hanging);
            world.servers.with(host, [](MemoryServer &server) { server.hangs = false; });
            QVERIFY(seenAfter(5ms, service, host).contact == Contact::Answered);
        }
    }

    void anAwaitedAnswerEndsTheWaitAtOnce()
    {
        MemoryWorld world({u"a"_s, u"b"_s}, flavorOfRun());
        MemoryService service(world);
        VirtualTime::pass(1s);
        world.servers.with(u"b"_s, [](MemoryServer &b) { b.stopReplication(true, true); });
        const Mono asked = world.clock.now();
        service.watch.awaitSeen({{u"b"_s, 3306}}, asked);
        QVERIFY(seenAfter(0s, service, u"b"_s).lastComplete >= asked);
        QVERIFY(world.clock.now() - asked < 1ms);
    }

    /// Other answers without news are gathered for a quarter of a second.
    void soDoesOneWithoutNews()
    {
        MemoryWorld world({u"a"_s, u"b"_s}, flavorOfRun());
        MemoryService service(world);
        VirtualTime::pass(1500ms);
        const Mono asked = world.clock.now();
        service.watch.awaitSeen({{u"b"_s, 3306}}, asked);
        QVERIFY(seenAfter(0s, service, u"b"_s).lastComplete >= asked);
        QVERIFY(world.clock.now() - asked < 1ms);
    }

    void aSeedLeadsToTheSameRun()
    {
        const QStringList first = traceOf(7);
        QVERIFY(first.size() > 20);
        QCOMPARE(traceOf(7), first);
    }
};

BATON_TEST(TstWatchInMemory)
#include "tst_watchinmemory.moc"
