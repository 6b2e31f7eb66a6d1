// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "server/publishing/destinationsync.h"
#include "tests/support/latch.h"
#include "tests/support/loglines.h"
#include "tests/support/memorykeyvalues.h"
#include "tests/support/testmain.h"

using namespace baton;
using namespace baton::test;
using namespace Qt::StringLiterals;

class TstDestinationSync : public QObject
{
    Q_OBJECT

    static constexpr Duration kRetry = 5ms;
    static bool leads() { return true; }
    static std::shared_ptr<const WantedMasters> wanted(const QString &host, qint64 generation,
                                                       const QStringList &others = {})
    {
        WantedMasters all{u"m/"_s, {{u"shop"_s, {u"shop"_s, {host, 3306}, generation}}}};
        for (const QString &name : others)
            all.entries.insert(name, {name, {name, 3306}, 1});
        return std::make_shared<const WantedMasters>(all);
    }

private Q_SLOTS:
    void aStoreThatWasAwayGetsOnlyTheNewestValue()
    {
        const LogLines log;
        MemoryKeyValues store;
        store.isAway = true;
        DestinationSync sync(store.destination(), {leads}, kRetry);
        sync.want(wanted(u"a"_s, 1));
        QTRY_COMPARE(sync.states().first().trouble, u"connection refused"_s);
        sync.want(wanted(u"b"_s, 2, {u"x"_s}));
        QTRY_COMPARE(sync.states().first().pending, 2);
        store.isAway = false;
        QTRY_COMPARE(sync.states().first().pending, 0);
        QCOMPARE(store.written().filter(u"m/shop="_s), QStringList{u"m/shop=b:3306"_s});
        QCOMPARE(
            log.all(),
            (QStringList{u"memory may lead applications to a wrong master; Baton keeps trying: connection refused."_s,
                         u"memory has all masters again."_s}));
    }

    void aFailoverDoesNotWaitBehindOtherEntries()
    {
        Latch writing, mayGoOn;
        MemoryKeyValues store;
        store.beforeWrite = [&] {
            writing.open();
            mayGoOn.wait();
        };
        DestinationSync sync(store.destination(), {leads}, kRetry);
        sync.want(wanted(u"a"_s, 2, {u"x"_s, u"y"_s}));
        QVERIFY(writing.wait());
        sync.want(wanted(u"b"_s, 3, {u"x"_s, u"y"_s}));
        mayGoOn.open();
        QTRY_COMPARE(store.written().filter(u"hostname"_s).size(), 4);
        QCOMPARE(store.written().filter(u"hostname"_s).at(1), u"m/shop/hostname=b"_s);
    }

    void whatAnotherProgramChangedIsRepaired()
    {
        MemoryKeyValues store;
        DestinationSync sync(store.destination(u"memory"_s, kRetry), {leads}, kRetry);
        sync.want(wanted(u"a"_s, 1));
        QTRY_COMPARE(store.value(u"m/shop"_s), u"a:3306"_s);
        store.put(u"m/shop"_s, u"elsewhere:1"_s);
        QTRY_COMPARE(store.value(u"m/shop"_s), u"a:3306"_s);
    }

    void anEntryThatIsRefusedHoldsUpNoOther()
    {
        const LogLines log;
        MemoryKeyValues store;
        store.put(u"m/shop/generation"_s, u"9"_s);
        DestinationSync sync(store.destination(), {leads}, kRetry);
        sync.want(wanted(u"a"_s, 2, {u"x"_s}));
        QTRY_VERIFY(sync.states().first().trouble.startsWith(u"shop: it has"));
        QCOMPARE(sync.states().first().pending, 1);
        QCOMPARE(store.value(u"m/x"_s), u"x:3306"_s);
    }

    void aDataCentreThatHangsHoldsUpNoOther()
    {
        Latch back;
        MemoryKeyValues home, hanging, well;
        hanging.beforeWrite = [&back] { back.wait(); };
        home.branches = {hanging.destination(u"east"_s), well.destination(u"west"_s)};
        DestinationSync sync(home.destination(), {leads}, kRetry);
        for (const int generation : {1, 2}) {
            sync.want(wanted(u"a"_s, generation));
            QTRY_COMPARE(well.value(u"m/shop/generation"_s).toInt(), generation);
        }
        QCOMPARE(sync.states().size(), 3);
        back.open();
        QTRY_COMPARE(hanging.value(u"m/shop/generation"_s), u"2"_s);
    }

    void theLastChangeIsDeliveredBeforeTheEndButOnlyByTheLeader()
    {
        for (const bool isLeader : {true, false}) {
            MemoryKeyValues store;
            DestinationSync(store.destination(), {[isLeader] { return isLeader; }}).want(wanted(u"a"_s, 1));
            QCOMPARE(store.value(u"m/shop"_s), isLeader ? u"a:3306"_s : QString());
        }
    }
};

BATON_TEST_IN_VIRTUAL_TIME(TstDestinationSync)
#include "tst_destinationsync.moc"
