// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "model/drains/draintags.h"
#include "model/topology/drainedservers.h"
#include "server/background/jobs/drainrunner.h"
#include "server/usecases/marking.h"
#include "tests/support/latch.h"
#include "tests/unit/background/storeddrains.h"

using namespace baton;
using namespace baton::test;
using namespace Qt::StringLiterals;

namespace {

/// A leader whose rounds run one by one, and whose changes are only noted.
struct DrainLeader final : StoredDrains, ChangesByHand {
    Result<Plan> plan = Plan();
    ChangeEnd end;
    std::function<void()> duringChange = [] {}, beforeActions = [] {};
    Latch sawAction; ///< a round has begun while an action ran
    std::mutex mutex;
    QStringList done; ///< guarded by mutex
    QStringList probed;
    QList<DrainStatus> published;
    std::atomic<bool> wantsRound = false, isWanted = false, hasRun = false, isIdle = false;
    std::atomic<int> begun = 0, tagReads = 0;
    Marking marking{store.db(), log, clock, {}};
    DrainRunner runner{{clock, book, *this, marking, log, u"node"_s, [this] { return known.get(); },
                        [this] { return std::make_shared<const JobRules>(rules); },
                        [this](DrainView &view) { return admit(view); },
                        [this](const QList<InstanceKey> &keys) { probe(keys); },
                        [this] {
                            ++tagReads;
                            beforeActions();
                            look();
                        },
                        [this](const QString &member) {
                            note(u"hand over to "_s + member);
                            return Done{};
                        },
                        [this](const QList<DrainStatus> &open) { published = open; }}};

    DrainLeader() { clock.pass(5s); }
    ~DrainLeader() override { runner.stop(); }
    Q_DISABLE_COPY_MOVE(DrainLeader)

    Result<Plan> preview(const ChangeOrder &) override { return plan; }
    ChangeEnd carryOut(const ChangeOrder &order, const QString &confirmed, const ChangeRequest &) override
    {
        note(order.toString() + (confirmed.isEmpty() ? QString() : u" as previewed, by "_s + order.by));
        duringChange();
        return end;
    }
    ChangeEnd toldAgain(const ChangeRequest &, const Error &why) override { return {why}; }
    Result<InstanceKey> successorOf(const InstanceKey &, const Error &why) override { return why; }

    void note(const QString &text)
    {
        const std::lock_guard lock(mutex);
        done << text;
    }
    void probe(const QList<InstanceKey> &keys)
    {
        ++begun;
        isWanted = wantsRound.exchange(false);
        for (const InstanceKey &key : isWanted ? keys : QList<InstanceKey>())
            probed << key.host;
    }
    /// The rounds that the test has not asked for end here, and show whether an action still runs.
    Status admit(DrainView &view)
    {
        if (isWanted) {
            view.baton = baton;
            isIdle = false;
            hasRun = true;
            return Done{};
        }
        isIdle = view.busy.isEmpty();
        if (!view.busy.isEmpty())
            sawAction.open();
        return Error{ErrorCode::Storage, u"down"_s};
    }
    /// Runs one round to the end of its actions, and returns what they have done.
    QString round()
    {
        tag(u"b"_s, kUnprotectedTag, u"job 7"_s); // so that rounds go on without a drain
        look();
        hasRun = false;
        wantsRound = true;
        const auto hasEnded = [this] {
            runner.tick(true);
            return hasRun && isIdle;
        };
        if (!waitUntil(hasEnded))
            return u"it has not ended"_s;
        const std::lock_guard lock(mutex);
        return std::exchange(done, {}).join(u"; ");
    }
    /// The first round after an order changes only tags.
    void beginDrain(const QString &name)
    {
        QCOMPARE(drain(name), QString());
        QCOMPARE(round(), QString());
    }
    void beginUndrain(const QString &name)
    {
        QCOMPARE(undrain(name), QString());
        QCOMPARE(round(), QString());
    }
    void tag(const QString &name, QStringView tag, const QString &value)
    {
        (void)log.real.submit(decision::putTag({}, clock.wall(), keyOf(name), tag.toString(), value));
    }
    QString tagOf(const QString &name, QStringView tag) const
    {
        return marking.book().tagValue(keyOf(name), tag.toString()).value().value_or(QString());
    }
    QString reason(qsizetype index = 0) const
    {
        const QJsonObject json = toJson(book.held().value(index), clock.wall());
        return json[u"reasons"][0].toString();
    }
    /// `a` is about to be kept from acknowledging.
    void drainSemiSyncReplica()
    {
        for (const QString &name : {u"m"_s, u"a"_s, u"b"_s}) {
            SemiSync &semiSync = fleet.find(name).server().instance.semiSync;
            semiSync.available = true;
            semiSync.masterEnabled = name == u"m";
            semiSync.replicaEnabled = semiSync.replicaStatus = name != u"m";
        }
        beginDrain(u"a"_s);
    }
};

struct DrainMoveCase {
    const char *name;
    bool isCarriedOut;
    const char *reason;
    void (*arrange)(DrainLeader &);
};

Error refusedMove(ErrorCode code = ErrorCode::Conflict)
{
    return {code, u"no"_s};
}

Plan switchoverFrom(const QString &master, QStringView warning)
{
    Plan plan;
    plan.kind = kChangeKind.toString();
    plan.oldMaster = keyOf(master);
    plan.successor = keyOf(u"b"_s);
    plan.warn(warning, u"a warning"_s);
    return plan;
}

constexpr const char *kMovesAgain = "main: A change is running.";

// clang-format off
constexpr auto kDrainMoveCases = std::to_array<DrainMoveCase>({
    {"it succeeds", true, kMovesAgain, [](DrainLeader &l) { l.plan = switchoverFrom(u"m"_s, u"old-master-in-use"); l.end.plan.stages.resize(1); }},
    {"there is no plan", false, "main: no.", [](DrainLeader &l) { l.plan = refusedMove(); }},
    {"the backend is down", false, kMovesAgain, [](DrainLeader &l) { l.plan = refusedMove(ErrorCode::Storage); }},
    {"a failover came first", false, kMovesAgain, [](DrainLeader &l) { l.plan = switchoverFrom(u"a"_s, u"old-master-in-use"); }},
    {"the old master could not replicate", false, "main: A warning.", [](DrainLeader &l) { l.plan = switchoverFrom(u"m"_s, u"no-replication-account"); }},
    {"the plan has changed", true, kMovesAgain, [](DrainLeader &l) { l.end.status = refusedMove(); l.end.outdated = true; }},
    {"it is refused", true, "main: no.", [](DrainLeader &l) { l.end.status = refusedMove(); }},
});
// clang-format on

} // namespace

class TstDrainRunner : public QObject
{
    Q_OBJECT

    const QString m_switchover = u"graceful-master-takeover-auto -i m:3306 -d a:3306 as previewed, by anna (drain 1)"_s;
    const QString m_enable = u"enable-semi-sync-replica -i a:3306"_s;

    static int roundsOfOneTick(void (*arrange)(DrainLeader &), bool leads = true)
    {
        DrainLeader leader;
        (void)leader.drain(u"a"_s);
        arrange(leader);
        leader.runner.tick(leads);
        leader.runner.stop();
        return leader.begun;
    }

private Q_SLOTS:
    void onlyASettledLeaderWithWorkBeginsARound()
    {
        QCOMPARE(roundsOfOneTick([](DrainLeader &) {}), 1);
        QCOMPARE(roundsOfOneTick([](DrainLeader &) {}, false), 0);
        QCOMPARE(roundsOfOneTick([](DrainLeader &leader) { leader.runner.noteLeaderChange(); }), 0);
        QCOMPARE(roundsOfOneTick([](DrainLeader &leader) { leader.runner.beginStopping(); }), 0);
        const auto end = [](DrainLeader &leader) {
            (void)leader.book.update([](QList<DrainStatus> &all) { all[0].drain.ended = Wall(1s); });
        };
        QCOMPARE(roundsOfOneTick(end), 0);
    }

    void onlyTheLeaderHoldsAndPublishesTheDrains()
    {
        DrainLeader leader;
        QCOMPARE(leader.drain(u"a"_s), QString());
        leader.runner.noteLeaderChange();
        QVERIFY(leader.book.held().isEmpty());
        leader.runner.tick(true);
        QCOMPARE(leader.published.size(), 1);
        leader.runner.tick(false);
        QCOMPARE(leader.published.size(), 0);
    }

    void aReplicaIsSafeAfterItsTagAndNewProbes()
    {
        DrainLeader leader;
        leader.beginDrain(u"a"_s);
        QCOMPARE(leader.list() + u' ' + leader.tagOf(u"a"_s, kDrainTag), u"1 a draining safe"_s);
        QCOMPARE(leader.round(), QString());
        QCOMPARE(leader.list(), u"1 a safe"_s);
        QCOMPARE(leader.round(), QString());
        QCOMPARE(leader.probed.join(u' '), u"a b m"_s);
        QCOMPARE(leader.tagReads.load(), 1);
        leader.beginUndrain(u"a"_s);
        QCOMPARE(leader.tagOf(u"a"_s, kDrainTag), u"returning"_s);
        QCOMPARE(leader.round(), QString());
        QCOMPARE(leader.list() + leader.tagOf(u"a"_s, kDrainTag), u"1 a ended"_s);
    }

    void onlyARefusalHoldsAMoveBackAndOnlyForAWhile_data()
    {
        QTest::addColumn<size_t>("row");
        for (size_t row = 0; row < kDrainMoveCases.size(); ++row)
            QTest::newRow(kDrainMoveCases.at(row).name) << row;
    }
    void onlyARefusalHoldsAMoveBackAndOnlyForAWhile()
    {
        QFETCH(size_t, row);
        const DrainMoveCase &move = kDrainMoveCases.at(row);
        DrainLeader leader;
        move.arrange(leader);
        leader.beginDrain(u"m"_s);
        QCOMPARE(leader.round(), move.isCarriedOut ? m_switchover : QString());
        leader.round();
        QCOMPARE(leader.reason(), QString::fromLatin1(move.reason));
        leader.plan = Plan();
        leader.clock.pass(11s);
        QCOMPARE(leader.round(), m_switchover);
    }

    void aMoveThatFailsMidwayStopsItsDrainAlone()
    {
        DrainLeader leader;
        leader.end.status = refusedMove();
        leader.end.plan.stages.resize(1);
        QCOMPARE(leader.drain(u"m"_s), QString());
        leader.beginDrain(u"m:3306"_s);
        QCOMPARE(leader.round(), m_switchover);
        const QList<Drain> drains = storedPartsOf(leader.book.held());
        QCOMPARE(drains.value(0).stop.simplified(), u"This has failed: no."_s);
        QCOMPARE(drains.value(1).stop, QString());
    }

    void nothingIsDoneThatCannotBeStored()
    {
        DrainLeader leader;
        leader.beginDrain(u"m"_s);
        leader.log.isDown = true;
        QCOMPARE(leader.round(), QString());

        DrainLeader undrained;
        undrained.tag(u"a"_s, kDrainTag, toString(DrainPhase::Returning));
        undrained.tag(u"a"_s, kWasAcknowledgingTag, u"1"_s);
        undrained.log.isDown = true;
        QCOMPARE(undrained.round(), QString());
    }

    void aServerThatIsForgottenMeanwhileIsLeftAlone()
    {
        DrainLeader leader;
        leader.tag(u"a"_s, kDrainTag, toString(DrainPhase::Returning));
        leader.tag(u"a"_s, kWasAcknowledgingTag, u"1"_s);
        leader.beforeActions = [&leader] { leader.fleet.find(u"a"_s).server().instance.key.host = u"other"_s; };
        QCOMPARE(leader.round(), QString());
    }

    void aServerGetsOneChangeAtATime()
    {
        DrainLeader leader;
        leader.fleet.replica(u"c"_s, u"a"_s);
        leader.beginDrain(u"a"_s);
        leader.tag(u"c"_s, kWasAcknowledgingTag, u"1"_s);
        leader.duringChange = [&leader] { (void)leader.sawAction.wait(); };
        QCOMPARE(leader.round(), u"enable-semi-sync-replica -i c:3306"_s);
    }

    void theLeaderOnADrainedHostHandsOver()
    {
        DrainLeader leader;
        leader.baton.nodes = {{{u"a"_s}, u"a:10008"_s, true, true}, {{u"b"_s}, u"b:10008"_s}};
        QCOMPARE(leader.drain(u"a"_s), QString());
        QCOMPARE(leader.round(), u"hand over to b:10008"_s);
    }

    void semiSyncIsSwitchedOffAndRestored()
    {
        DrainLeader leader;
        leader.drainSemiSyncReplica();
        QCOMPARE(leader.round(), u"disable-semi-sync-replica -i a:3306"_s);
        leader.fleet.find(u"a"_s).server().instance.semiSync.replicaEnabled = false;
        QCOMPARE(leader.round() + leader.round(), QString());
        QCOMPARE(leader.list(), u"1 a safe"_s);
        leader.beginUndrain(u"a"_s);
        QCOMPARE(leader.round(), m_enable);
        QCOMPARE(leader.tagOf(u"a"_s, kWasAcknowledgingTag), QString());
    }

    void restoringIsRepeatedUnlessAPolicyHasBegun()
    {
        DrainLeader leader;
        leader.tag(u"a"_s, kWasAcknowledgingTag, u"1"_s);
        leader.end.status = refusedMove();
        QCOMPARE(leader.round(), m_enable);
        leader.clock.pass(11s);
        leader.end.status = refusedMove().because(u"semi-sync-managed");
        QCOMPARE(leader.round(), m_enable);
        QCOMPARE(leader.tagOf(u"a"_s, kWasAcknowledgingTag), QString());
    }
};

BATON_TEST_IN_VIRTUAL_TIME(TstDrainRunner)
#include "tst_drainrunner.moc"
