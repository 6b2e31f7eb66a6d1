// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "server/store/decisions/decisionlog.h"
#include "server/store/tables/nodetable.h"
#include "tests/support/testmain.h"
#include "tests/support/virtualtime.h"
#include "tests/unit/store/tempstore.h"

#include <thread>

using namespace baton;
using namespace baton::test;
using namespace Qt::StringLiterals;

/// Which writes SQLite syncs.
class TstSyncing : public QObject
{
    Q_OBJECT

    /// Notes each write to these tables, and whether its commit is synced. `baton_order` is written only to sync earlier commits.
    struct Store : TempStore {
        Store()
        {
            (void)db().write(u"create temp table seen (what)"_s);
            for (const auto *event : {u"insert on baton_command", u"insert on baton_step", u"update on baton_step",
                                      u"update on baton_order", u"update on active_node"}) {
                const QStringList words = QString::fromUtf16(event).split(u' ');
                (void)db().write(u"create temp trigger %1 after %2 begin insert into seen select '%3' || "
                                 "case synchronous when 2 then '!' else '' end from pragma_synchronous; end"_s.arg(
                                     words.join(u'_'), words.join(u' '), words.last().section(u'_', 1)));
            }
        }
        /// The tables that were written since the last call; `!` marks a sync.
        QString written()
        {
            QString text = value(u"select group_concat(what, ' ') from seen"_s);
            (void)db().write(u"delete from seen"_s);
            return text;
        }
    };

    static StepRecord begun(StepKind kind, int id, const QJsonObject &prior = {})
    {
        StepRecord record;
        record.recoveryUid = u"1"_s;
        record.step.kind = kind;
        record.step.id = id;
        record.state = StepState::Started;
        record.prior = prior;
        return record;
    }
    static inline const QJsonObject kPrior{{u"readOnly"_s, true}};

private Q_SLOTS:
    void init()
    {
        if (!TestBackend().isSqlite())
            QSKIP("a MySQL backend syncs by its own settings");
    }

    void aDecisionIsSyncedAndAnObservationIsNot()
    {
        Store store;
        StoreDecisionLog log(store.db());
        QVERIFY(log.submit(decision::disableGlobalRecoveries(u"dba"_s, at(0))).applied());
        VERIFY_OK(NodeTable(store.db()).attemptElection(u"node1"_s, u"token1"_s, at(0)));
        VERIFY_OK(log.post(decision::writeRecoveryStep(u"node1"_s, {0, u"1"_s, at(0), u"a line"_s})));
        QVERIFY(log.submit(decision::putKeyValues(u"node1"_s, at(0), {{u"k"_s, u"v"_s}})).applied());
        QCOMPARE(store.written(), u"command! node command command!"_s);
    }

    void aStepIsSyncedBeforeItChangesAnything()
    {
        Store store;
        PlanTable plans(store.db());
        VERIFY_OK(plans.beginStep(begun(StepKind::SetWriteable, 1, kPrior)));
        QCOMPARE(store.written(), u"step order!"_s);
        VERIFY_OK(plans.endStep(begun(StepKind::SetWriteable, 1, kPrior)));
        VERIFY_OK(plans.beginStep(begun(StepKind::Checkpoint, 2)));
        QCOMPARE(store.written(), u"step step"_s);
        VERIFY_OK(plans.beginStep(begun(StepKind::RunHooks, 3)));
        VERIFY_OK(plans.beginStep(begun(StepKind::HoldTraffic, 4)));
        QCOMPARE(store.written(), u"step order! step order!"_s);
    }

    void stepsThatWaitForTheBackendShareASync()
    {
        Store store;
        PlanTable plans(store.db());
        std::vector<std::jthread> steps;
        VERIFY_OK(store.db().snapshot([&] {
            for (int id = 1; id <= 4; ++id)
                steps.emplace_back([&plans, id] { (void)plans.beginStep(begun(StepKind::StopReceiver, id, kPrior)); });
            VirtualTime::pass(1s); // it passes when all threads wait
            return Status(Done{});
        }));
        steps.clear();
        const QString written = store.written();
        QVERIFY2(written.count(u"step") == 4 && written.endsWith(u"order!"), qPrintable(written));
        if (!kIsSanitized)
            QCOMPARE(written.count(u'!'), 1);
    }

    void aReplayIsNotSynced()
    {
        Store store;
        VERIFY_OK(store.db().replay(
            [&] { return PlanTable(store.db()).beginStep(begun(StepKind::SetWriteable, 1, kPrior)); }));
        QCOMPARE(store.written(), u"step"_s);
    }
};

BATON_TEST_IN_VIRTUAL_TIME(TstSyncing)
#include "tst_syncing.moc"
