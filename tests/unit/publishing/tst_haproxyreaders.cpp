// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "server/publishing/haproxyreaders.h"
#include "tests/support/latch.h"
#include "tests/support/testmain.h"
#include "tests/support/timejumps.h"
#include "tests/unit/publishing/memoryhaproxy.h"
#include "tests/unit/publishing/outcomes.h"

using namespace baton;
using namespace baton::test;
using namespace Qt::StringLiterals;

class TstHaProxyReaders : public QObject
{
    Q_OBJECT

    /// The backend lists the master 1 and its replicas 2 and 3. Each has a session of the same name.
    struct Site : MemoryHaProxy {
        const QString backend = u"shop_readers"_s;
        PublishedMaster entry{u"shop"_s, dbAt(1)};
        const std::unique_ptr<Destination> destination;

        explicit Site(const HostLookups::Resolve &resolve = {})
            : destination(haProxyReadersDestination(address(), {{u"shop"_s, backend}}, 10s, resolve).open())
        {
            for (const int number : {1, 2, 3}) {
                server(number).address = dbAt(number);
                current.connect(QString::number(number), nameOf(number));
            }
            entry.masterNames = {dbAt(1)};
        }
        QString nameOf(int number) const { return backend + u'/' + QString::number(number); }
        Server &server(int number) { return current.servers[nameOf(number)]; }
        /// The servers that get reads.
        QString ready() const
        {
            QString names;
            for (const auto &[name, one] : current.servers.asKeyValueRange())
                names += one.state == kReady ? name.right(1) : QString();
            return names;
        }
        /// Returns ready(), or the error.
        QString deliver(const QList<int> &readers)
        {
            entry.readers.clear();
            for (const int number : readers)
                entry.readers << dbAt(number);
            const Status done = destination->deliver({}, entry);
            return done.ok() ? ready() : QString(done.error().message);
        }
        QString sessionsAfter(Duration time, const QList<int> &readers)
        {
            VirtualTime::pass(time);
            deliver(readers);
            return sessions();
        }
    };

private Q_SLOTS:
    void onlyTheReadersGetReadsAndTheBackendIsNeverEmpty()
    {
        Site site;
        bool wasEmpty = false;
        site.afterCommand = [&] { wasEmpty = wasEmpty || site.ready().isEmpty(); };
        QCOMPARE(site.deliver({2}), u"2"_s);
        QCOMPARE(site.deliver({3}), u"3"_s);
        QCOMPARE(site.saved.values().join(u' '), u"drain drain ready"_s);
        QVERIFY(!wasEmpty);
    }

    void aServerInMaintenanceIsLeftToTheOperator()
    {
        Site site;
        site.server(1).state = site.server(3).state = Site::kMaintenance;
        QCOMPARE(site.deliver({2, 3}), u"2"_s);
        QCOMPARE(site.server(1).state, Site::kMaintenance);
        QVERIFY(site.destination->checkMayRead(site.entry, {u"10.0.0.2"_s, 3306}).ok());
        QVERIFY(
            site.destination->checkMayRead(site.entry, {u"10.0.0.3"_s, 3306}).error().message.contains(u"state ready"));
    }

    void nothingIsSentWithoutReadersOrForAnUnconfirmedMasterOrAnotherCluster()
    {
        Site site;
        QCOMPARE(site.deliver({}), u"123"_s);
        site.entry.onlyRestores = true;
        QCOMPARE(site.deliver({2}), u"123"_s);
        site.entry = {u"blog"_s, dbAt(1)};
        QCOMPARE(site.deliver({2}), u"123"_s);
        QVERIFY(site.destination->checkTraffic(site.entry).ok());
        QCOMPARE(site.commands, QStringList());
    }

    void sessionsEndAfterFiveSecondsOrOnAHealthyServerAfterTheDrainTime()
    {
        BATON_NEEDS_TIME_JUMPS();
        Site site;
        QCOMPARE(site.sessionsAfter(0s, {2}), u"1 2 3"_s);
        QCOMPARE(site.sessionsAfter(4s, {2}), u"1 2 3"_s);
        QCOMPARE(site.sessionsAfter(2s, {2}), u"1 2"_s);
        QCOMPARE(site.sessionsAfter(5s, {2}), u"2"_s);
        site.commands.clear();
        QCOMPARE(site.sessionsAfter(1min, {2}), u"2"_s);
        QCOMPARE(site.commands.filter(u"shutdown"_s), QStringList());
    }

    void aServerThatLeavesAgainGetsItsTimeAgain()
    {
        BATON_NEEDS_TIME_JUMPS();
        Site site;
        site.deliver({1, 2});
        site.deliver({1, 2, 3});
        QCOMPARE(site.sessionsAfter(6s, {1, 2}), u"1 2 3"_s);
        QCOMPARE(site.sessionsAfter(6s, {1, 2}), u"1 2"_s);
    }

    void aReplacedMasterLosesItsReadsAndSessionsAtOnceAlsoWithoutReaders()
    {
        Site site;
        site.server(2).state = Site::kDrain;
        site.entry.replacedNames = {dbAt(3)};
        QCOMPARE(site.deliver({}), u"1"_s);
        QCOMPARE(site.sessions(), u"1 2"_s);
    }

    void withoutReadersThoseThatGetReadsKeepThemAndTheLastResortIsTheMaster()
    {
        Site site;
        site.server(1).state = Site::kDrain;
        site.entry.replacedNames = {dbAt(3)};
        QCOMPARE(site.deliver({}), u"2"_s);
        site.entry.replacedNames = {dbAt(2)};
        QCOMPARE(site.deliver({}), u"1"_s);
    }

    void theSessionsOfAnOldProcessEndOnceItResponds()
    {
        Site site;
        site.reload();
        site.entry.replacedNames = {dbAt(3)};
        site.old.first().hangs = true;
        QCOMPARE(site.deliver({2}), u"2"_s);
        site.old.first().hangs = false;
        QCOMPARE(site.sessionsAfter(0s, {2}), u"1 2"_s);
    }

    void aDeliveryNamesWhatIsWrong()
    {
        Site site;
        QCOMPARE(
            site.deliver({4}),
            u"backend shop_readers has none of the readers (10.0.0.4:3306); list all servers there, and enable them"_s);
        QCOMPARE(site.ready(), u"123"_s);
        site.canSave = false;
        QVERIFY(site.deliver({2}).startsWith(u"its state is not saved in /state"));
        QCOMPARE(site.ready(), u"2"_s);
        site.level = u"operator"_s;
        QCOMPARE(site.deliver({3}), u"the socket needs \"level admin\""_s);
        site.current.servers.clear();
        QCOMPARE(site.deliver({3}), u"backend shop_readers (HAProxyReaderBackends): Can't find backend."_s);
    }

    void aReaderWhoseNameIsNotResolvedYetChangesNothing()
    {
        Latch responds;
        Site site([&responds](const QString &) {
            responds.wait();
            return QStringList{u"10.0.0.3"_s};
        });
        site.entry.readers = {dbAt(2), {u"db3"_s, 3306}};
        const Status meanwhile = site.destination->deliver({}, site.entry);
        responds.open();
        QCOMPARE(troubleIn(meanwhile), u"no address of db3 is known here"_s);
        QCOMPARE(site.ready(), u"123"_s);
        QTRY_VERIFY(site.destination->deliver({}, site.entry).ok());
        QCOMPARE(site.ready(), u"23"_s);
    }

    void theMasterGetsReadsWhileNoReaderDoes()
    {
        Site site;
        site.server(2).weight = 0;
        QCOMPARE(site.deliver({2, 3}), u"23"_s);
        QCOMPARE(site.deliver({2}), u"12"_s);
        site.server(3).health = u"DOWN"_s;
        QCOMPARE(site.deliver({2, 3}), u"123"_s);
        site.entry.isMasterUnavailable = true;
        QCOMPARE(site.deliver({2, 3}), u"23"_s);
    }

    void aCheckNamesABackendWithoutReadsAndAMissingReaderButNoProxyThatIsDown()
    {
        Site site;
        const auto trouble = [&site] {
            return troubleIn(site.destination->checkRoute({}, site.entry))
                + troubleIn(site.destination->checkTraffic(site.entry));
        };
        site.deliver({2});
        QCOMPARE(trouble(), QString());
        site.deliver({2, 4});
        QCOMPARE(trouble(), u"backend shop_readers lacks the reader 10.0.0.4:3306; add it there, and reload HAProxy"_s);
        site.deliver({2});
        site.server(2).state = Site::kMaintenance;
        QCOMPARE(trouble(),
                 u"no server of backend shop_readers gets reads; look at their states and weights"_s.repeated(2));
        site.isDown = true;
        QCOMPARE(trouble(), QString());
    }
};

BATON_TEST_IN_VIRTUAL_TIME(TstHaProxyReaders)
#include "tst_haproxyreaders.moc"
