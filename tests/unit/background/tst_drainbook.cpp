// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "server/store/tables/keyvaluetable.h"
#include "tests/support/loglines.h"
#include "tests/unit/background/storeddrains.h"

#include <thread>

using namespace baton;
using namespace baton::test;
using namespace Qt::StringLiterals;

class TstDrainBook : public QObject
{
    Q_OBJECT

    static QString listOfNextLeader(StoredDrains &drains)
    {
        DrainBook next(drains.parts());
        return StoredDrains::listOf(next);
    }
    /// Ends the undrain of the first drain.
    static Status end(StoredDrains &drains, const QString &leftUndone = {})
    {
        return drains.book.update([&](QList<DrainStatus> &all) {
            all[0].drain.ended = drains.clock.wall();
            all[0].drain.leftUndone = leftUndone;
        });
    }
    static QStringList previewOf(StoredDrains &drains, const QString &name)
    {
        const QJsonObject json = drains.book.preview(StoredDrains::drainOf(name)).valueOr({});
        return json[u"text"].toString().split(u'\n');
    }

private Q_SLOTS:
    void drainsOutliveTheLeaderInTheOrderOfTheirFirstRequest()
    {
        StoredDrains drains;
        for (const QString &name : {u"a"_s, u"b"_s, u"A"_s})
            QCOMPARE(drains.drain(name, true), QString());
        QCOMPARE(drains.undrain(u"b"_s), QString());
        QCOMPARE(drains.list(), u"1 a draining, 2 b returning"_s);
        QCOMPARE(listOfNextLeader(drains), drains.list());
    }

    void aNodeThatLeadsAgainReadsWhatOthersHaveStored()
    {
        StoredDrains drains;
        QCOMPARE(drains.drain(u"a"_s), QString());
        VERIFY_OK(DrainBook(drains.parts()).undrain(StoredDrains::drainOf(u"a"_s).selection, {}, false));
        drains.leads = false;
        QVERIFY(drains.list().startsWith(u"only the leader has the drains"));
        QCOMPARE(drains.drain(u"b"_s), drains.list());
        drains.leads = true;
        QCOMPARE(drains.list(), u"1 a returning"_s);
    }

    void aVerdictIsKeptWithoutAWrite()
    {
        StoredDrains drains;
        QCOMPARE(drains.drain(u"a"_s), QString());
        VERIFY_OK(drains.book.update([](QList<DrainStatus> &all) { all[0].state = DrainState::Blocked; }));
        drains.book.follow(true);
        QCOMPARE(drains.list(), u"1 a blocked"_s);
        QCOMPARE(drains.log.writes.load(), 1);
    }

    void aChangeLeavesTheRecordsOfOtherDrainsAlone()
    {
        StoredDrains drains;
        QCOMPARE(drains.drain(u"a"_s), QString());
        VERIFY_OK(DrainBook(drains.parts()).undrain(StoredDrains::drainOf(u"a"_s).selection, {}, false));
        QCOMPARE(drains.drain(u"b"_s, true), QString());
        QCOMPARE(listOfNextLeader(drains), u"1 a returning, 2 b draining"_s);
    }

    void afterAFailedWriteTheBackendDecides()
    {
        StoredDrains drains;
        drains.log.isDown = true;
        QCOMPARE(drains.drain(u"a"_s), u"down"_s);
        QCOMPARE(drains.list(), QString());
        drains.log.isDown = false;
        drains.log.losesResult = true;
        QCOMPARE(drains.drain(u"a"_s), u"down"_s);
        QCOMPARE(drains.list(), u"1 a draining"_s);
    }

    void aWriteHoldsUpNeitherReadersNorAChangeOfLeader()
    {
        StoredDrains drains;
        QCOMPARE(drains.drain(u"a"_s), QString());
        QString listed;
        VERIFY_OK(drains.book.update([&](QList<DrainStatus> &) {
            std::thread([&] {
                listed = drains.list();
                drains.book.follow(false);
                drains.book.follow(true);
            }).join();
        }));
        QCOMPARE(listed, u"1 a draining"_s);
        QVERIFY(drains.book.held().isEmpty()); // another node may have led in between
    }

    void aRefusedDrainIsNotStored()
    {
        StoredDrains drains;
        QCOMPARE(drains.drain(u"x"_s), u"no server and no node of Baton is on a host called x"_s);
        drains.baton.allKnowDrains = false;
        QCOMPARE(drains.drain(u"a"_s), toSentence(Phrase{u"drain-old-node"}));
        drains.baton.allKnowDrains = drains.rules.policy.noop = true;
        QCOMPARE(drains.drain(u"a"_s), u"Baton runs with --noop and changes nothing"_s);
        QCOMPARE(drains.log.writes.load(), 0);
    }

    void aDrainNeedsTheConfirmedPlanAndConsent()
    {
        StoredDrains drains;
        const auto hash = [&drains] {
            const QJsonObject json = drains.book.preview(StoredDrains::drainOf(u"b"_s)).valueOr({});
            return json[u"hash"].toString();
        };
        const QString confirmed = hash();
        QCOMPARE(drains.drain(u"a"_s), QString());
        QCOMPARE(drains.drain(u"b"_s, true, confirmed), u"the plan is no longer the confirmed one; look at it again"_s);
        QVERIFY(
            drains.drain(u"b"_s, false, hash()).endsWith(u"candidate: main. To accept that, add --allow-unprotected"));
        QCOMPARE(drains.list(), u"1 a draining"_s);
        QCOMPARE(drains.drain(u"b"_s, true, hash()), QString());
    }

    void openDrainsAreLimited()
    {
        StoredDrains drains;
        QList<Drain> open;
        for (qint64 id = 1; id < DrainBook::kMostDrains; ++id)
            open.append({id, {DrainSelection::Kind::Host, u"gone%1"_s.arg(id)}});
        QList<KeyValue> rows;
        const QHash<QString, QString> records = drainRecords(kDrainsUnder, open);
        for (const auto &[key, text] : records.asKeyValueRange())
            rows.append({key, text});
        QVERIFY(drains.log.submit(decision::putKeyValues({}, drains.clock.wall(), rows)).applied());
        QCOMPARE(drains.drain(u"a"_s), QString());
        QVERIFY(drains.drain(u"b"_s, true).startsWith(u"200 drains are open"));
        QCOMPARE(drains.drain(u"a"_s), QString());
    }

    void thePreviewAddsWhatOnlyAQueryShows()
    {
        StoredDrains drains;
        const QStringList replica = previewOf(drains, u"a"_s), master = previewOf(drains, u"m"_s);
        drains.previewChange = [&drains](const ChangeOrder &) {
            std::thread([&drains] {
                (void)drains.book.update([](QList<DrainStatus> &) {});
            }).join(); // drains go on meanwhile
            Plan plan;
            plan.warn(u"old-master-in-use", u"In use."_s);
            plan.warn(u"no-replication-account", u"No account."_s);
            plan.warn(u"left-detached", u"The forecast has this."_s);
            return plan;
        };
        QCOMPARE(previewOf(drains, u"m"_s),
                 master + QStringList({u"  Warning: In use."_s, u"  Blocked: No account."_s}));
        QCOMPARE(previewOf(drains, u"a"_s), replica);
        QCOMPARE(drains.list(), QString());
    }

    void anUndrainNeedsTheArgumentsOfItsDrain()
    {
        StoredDrains drains;
        QCOMPARE(drains.drain(u"a:3306"_s), QString());
        QCOMPARE(drains.undrain(u"a:3306"_s), QString());
        QCOMPARE(drains.drain(u"a"_s), QString());
        QCOMPARE(drains.undrain(u"b"_s), u"there is no drain of host b; baton drains lists them"_s);
        QCOMPARE(drains.undrain(u"a:3306"_s),
                 u"there is no drain of a:3306; another one has its servers: baton undrain --host a --owner anna"_s);
        QCOMPARE(drains.undrain(u"A"_s, true), QString());
        QCOMPARE(drains.list(), u"1 a:3306 returning, 2 a draining"_s);
    }

    void eachOwnerHasADrainOfTheSameServer()
    {
        StoredDrains drains;
        Drain second = StoredDrains::drainOf(u"a"_s);
        second.owner = u"bob"_s;
        QCOMPARE(drains.drain(u"a"_s), QString());
        VERIFY_OK(drains.book.update([](QList<DrainStatus> &all) { all[0].drain.stop = u"It failed."_s; }));
        QVERIFY(drains.book.preview(second)->value(u"text").toString().contains(u"a drain of host a by anna (kernel)"));
        VERIFY_OK(drains.book.submit(second, false, {}));
        QCOMPARE(drains.book.held().first().drain.stop, QString());
        QCOMPARE(drains.book.undrain(second.selection, u"carl"_s, false).error().message,
                 u"host a has several drains, and none is yours; choose one: baton undrain --host a --owner anna, "
                 "baton undrain --host a --owner bob"_s);
        QCOMPARE(drains.book.undrain(second.selection, u"bob"_s, true)->notes.value(0).args().value(1), u"anna"_s);
        for (int repetition = 0; repetition < 2; ++repetition) {
            QCOMPARE(drains.undrain(u"a"_s), QString());
            QCOMPARE(drains.list(), u"1 a draining, 2 a returning"_s);
        }
        VERIFY_OK(drains.book.undrain(second.selection, u"bob"_s, false, u"anna"_s));
        QCOMPARE(listOfNextLeader(drains), u"1 a returning, 2 a returning"_s);
    }

    void anUndrainCanBeRepeatedUnlessItHasLeftSomethingUndone()
    {
        StoredDrains drains;
        QCOMPARE(drains.drain(u"a"_s), QString());
        QCOMPARE(drains.undrain(u"a"_s), QString());
        VERIFY_OK(end(drains));
        QCOMPARE(drains.undrain(u"a"_s), QString());
        VERIFY_OK(end(drains, u"It is down."_s));
        QCOMPARE(drains.undrain(u"a"_s), u"the drain of host a has ended already; baton status shows its servers"_s);
    }

    void anEndedDrainStaysForAnHour()
    {
        StoredDrains drains;
        QCOMPARE(drains.drain(u"a"_s), QString());
        QCOMPARE(drains.undrain(u"a"_s), QString());
        VERIFY_OK(end(drains));
        drains.clock.pass(59min);
        QCOMPARE(drains.list(), u"1 a ended"_s);
        drains.clock.pass(2min);
        QCOMPARE(drains.list(), QString());
        QCOMPARE(drains.drain(u"b"_s), QString());
        const auto records = KeyValueTable(drains.store.db()).valuesUnder(kDrainsUnder.toString());
        QCOMPARE(drainsFrom(kDrainsUnder, records.valueOr({})).size(), 1);
    }

    void ordersAndOutcomesAreAuditedAndLogged()
    {
        StoredDrains drains;
        const LogLines logged(LogLevel::Info);
        QCOMPARE(drains.drain(u"a:3306"_s, true), QString());
        VERIFY_OK(drains.book.update([](QList<DrainStatus> &all) { all[0].drain.parallel = 2; }));
        VERIFY_OK(drains.book.update([](QList<DrainStatus> &all) { all[0].drain.stop = u"It failed."_s; }));
        QCOMPARE(drains.undrain(u"a:3306"_s), QString());
        VERIFY_OK(end(drains, u"It is down."_s));
        QStringList audited;
        for (const AuditEntry &entry : drains.audit.listOfClusters(0, {u"m:3306"_s}).valueOr({}))
            audited.prepend(entry.message);
        const QString line = u"Drain of a:3306 by anna (kernel): "_s;
        QCOMPARE(audited,
                 QStringList({line + u"not safe, draining. With --allow-unprotected."_s,
                              line + u"not safe, draining. It failed."_s, u"bob ends the drain of a:3306."_s,
                              line + u"ended. It is down."_s}));
        QCOMPARE(logged.all(), audited);
    }

    void aBrokenAuditIsLoggedAndStopsNoDrain()
    {
        StoredDrains drains;
        const LogLines logged;
        VERIFY_OK(drains.store.db().write(u"alter table audit rename to moved"_s));
        QCOMPARE(drains.drain(u"a"_s), QString());
        QCOMPARE(logged.with(u"to the audit"_s), 1);
        VERIFY_OK(drains.store.db().write(u"alter table moved rename to audit"_s));
    }
};

BATON_TEST(TstDrainBook)
#include "tst_drainbook.moc"
