// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "server/store/decisions/decisions.h"
#include "server/store/raft/replicatedstore.h"
#include "server/store/raft/storecommands.h"
#include "server/store/raft/storeimage.h"
#include "server/store/retention.h"
#include "server/store/tables/clusternametable.h"
#include "server/store/tables/instancetable.h"
#include "server/store/tables/keyvaluetable.h"
#include "server/store/tables/nametable.h"
#include "server/store/tables/requesttable.h"
#include "tests/support/handclock.h"
#include "tests/support/testmain.h"
#include "tests/unit/store/tempstore.h"

#include <QDir>
#include <QJsonDocument>

using namespace baton;
using namespace baton::test;
using namespace Qt::StringLiterals;

namespace {

struct Member {
    TempStore store;
    ReplicatedStore machine{store.db(), store.folder.path()};
};

/// A log that commits at once, to the store of its only member. Others are given its entries later.
class ListedLog final : public ReplicatedLog
{
public:
    ListedLog() { leader.store.db().replicateBy(*this); }
    Outcome commit(const StoreCommand &command) override
    {
        if (!isLeading)
            return {Outcome::State::Unknown, u"no raft quorum"_s, {}, false};
        entries << entryOf(command, now());
        const Result<Outcome> outcome = leader.machine.apply({1, 1, quint64(entries.size())}, entries.last());
        if (!outcome.ok())
            throw std::runtime_error(outcome.error().message.toStdString());
        return *outcome;
    }
    Outcome commitWhileLeading(const StoreCommand &command) override { return commit(command); }
    Status append(const StoreCommand &command) override { return statusOf(commit(command), ErrorCode::Forbidden); }
    bool leads() const override { return isLeading; }
    Wall now() const override { return time; }

    Status replayOn(Member &member) const
    {
        for (qsizetype number = 0; number < entries.size(); ++number)
            BATON_CHECK(member.machine.apply({1, 2, quint64(number + 1)}, entries.at(number)));
        return Done{};
    }
    Database &db() { return leader.store.db(); }
    Outcome decide(const Decision &decision) { return StoreDecisionLog(db()).submit(decision); }

    Member leader;
    QByteArrayList entries;
    bool isLeading = true;
    Wall time = at(0);
};

/// The replicated tables, without the numbers that only order a node's own rows.
QByteArray textOf(Member &member)
{
    QJsonObject tables = imageOf(member.store.db()).valueOr({})[u"tables"].toObject();
    for (const QString &table : {u"baton_step"_s, u"topology_recovery_steps"_s, u"access_token"_s})
        tables[table] = tables[table][u"rows"].toArray().size();
    tables.remove(u"active_node"_s);
    return QJsonDocument(tables).toJson();
}

Plan promotion()
{
    Step step;
    step.id = 1;
    step.kind = StepKind::SetWriteable;
    step.target = key("db2");
    Plan plan;
    plan.kind = u"dead-master"_s;
    plan.oldMaster = key("db1");
    plan.successor = key("db2");
    plan.stages = {Stage{u"open"_s, {step}, false, false}};
    return plan;
}

Decision tagged(const char *name)
{
    return decision::putTag(u"dba"_s, at(0), key("db1"), QString::fromLatin1(name), u"ü"_s);
}

const PlanOwner kLeader{u"node1"_s, u"token1"_s};

/// A recovery with its plan, a change that was asked for, and marks; then everything expires.
Status liveThroughEveryOperation(ListedLog &log, const std::function<void()> &midway)
{
    PlanTable plans(log.db(), kLeader);
    RequestTable requests(log.db());
    BATON_CHECK(statusOf(log.commit(storeCommand(StoreOperation::Lead, kLeader.host, kLeader.token, at(0)))));
    BATON_CHECK(statusOf(
        log.commit(storeCommand(StoreOperation::ListServers, QList{key("::1"), key("db1")}, QList{key("db9")}))));
    const Downtime span{u"dba"_s, u"disk"_s, at(0), at(60)};
    for (const Decision &one : {tagged("a"), decision::beginDowntime(u"dba"_s, at(0), key("db3"), span),
                                decision::beginMaintenance(u"dba"_s, at(0), key("db3"), span),
                                decision::setClusterAlias(u"dba"_s, at(0), u"db1:3306"_s, u"shop"_s),
                                decision::setClusterDomain(u"dba"_s, at(0), u"db1:3306"_s, u"shop.example"_s),
                                decision::registerHostnameUnresolve(u"dba"_s, at(0), u"db1"_s, u"vip"_s),
                                decision::submitPool(u"dba"_s, at(0), u"readers"_s, {key("db2")}),
                                decision::writeRecovery(u"node1"_s, recovery("u1", key("db1"), "db1:3306", at(0)),
                                                        {{1h, 1}, false, true}, promotion())})
        BATON_CHECK(statusOf(log.decide(one)));
    StepRecord record{
        u"u1"_s,           0, promotion().stages.first().steps.first(), StepState::Started, at(1), {}, {}, {},
        {{u"was"_s, true}}};
    BATON_CHECK(plans.claimPlan(u"u1"_s));
    BATON_CHECK(plans.replacePlan(u"u1"_s, promotion(), at(1)));
    BATON_CHECK(plans.beginStep(record));
    BATON_CHECK(plans.stillOurs(u"u1"_s));
    record.state = StepState::Done;
    BATON_CHECK(plans.endStep(record));
    BATON_CHECK(plans.closePlan(u"u1"_s, PlanState::Done, at(2)));
    const ChangeRequest request{u"relocate"_s, u"one"_s};
    BATON_CHECK(requests.begin(request, u"u2"_s, [&] { return plans.savePlan(u"u2"_s, promotion(), at(3)); }));
    BATON_CHECK(requests.end(request));
    BATON_CHECK(DecisionTable(log.db()).rename(key("db3"), key("db4"), false));
    midway();
    const Wall later = log.time = at(100'000);
    BATON_CHECK(requests.release(request, u"u2"_s));
    BATON_CHECK(DecisionTable(log.db()).expire(later, 1h));
    BATON_CHECK(RecoveryTable(log.db()).expireBlocks(1h, 1h, later));
    BATON_CHECK(ClusterNameTable(log.db()).expireAliases(later));
    BATON_CHECK(ClusterNameTable(log.db()).expireDomains(later));
    BATON_CHECK(NameTable(log.db()).expireVirtualNames(later));
    BATON_CHECK(DecisionTable(log.db()).purge(later, later, later));
    BATON_CHECK(RecoveryTable(log.db()).purge(later));
    return StoreDecisionLog(log.db()).purge(later);
}

} // namespace

class TstReplicatedStore : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void aStoreThatRunsTheLogLaterHoldsTheSame()
    {
        ListedLog log;
        Member follower;
        const auto compare = [&] {
            VERIFY_OK(log.replayOn(follower));
            QCOMPARE(textOf(follower), textOf(log.leader));
        };
        const Status lived = liveThroughEveryOperation(log, [&] {
            compare();
            QCOMPARE(follower.store.value(u"select state || prior from baton_step"_s), u"done{\"was\":true}"_s);
            QCOMPARE(follower.store.value(u"select hostname from database_instance_downtime"_s), u"db4"_s);
            QCOMPARE(follower.store.value(u"select count(*) from database_instance"_s), u"2"_s);
        });
        VERIFY_OK(lived);
        compare();
        QCOMPARE(follower.store.value(u"select count(*) from database_instance_downtime"_s), u"0"_s);
        QSet<QString> words;
        for (const QByteArray &entry : std::as_const(log.entries))
            words << QJsonDocument::fromJson(entry)[0].toString();
        QCOMPARE(words.size(), qsizetype(StoreOperation::PurgeDecisions) + 1);
    }

    /// tests/data/raft/entries.jsonl holds entries as they stand in users' logs.
    void theEntriesOfFormerVersionsStillRun()
    {
        QFile file(QStringLiteral(BATON_TEST_DATA "/raft/entries.jsonl"));
        QVERIFY(file.open(QIODevice::ReadOnly));
        Member member;
        for (quint64 index = 1; !file.atEnd(); ++index) {
            const QByteArray entry = file.readLine();
            QVERIFY2(member.machine.apply({1, 1, index}, entry).valueOr({}).applied(), entry.constData());
        }
        QCOMPARE(member.store.value(u"select tag_value from database_instance_tags"_s), u"ü"_s);
        QCOMPARE(member.store.value(u"select recovery_uid from baton_plan where state = 'open'"_s), u"u2"_s);
    }

    void anImageMakesAnotherStoreTheSame()
    {
        ListedLog log;
        Member follower;
        QVERIFY(StoreDecisionLog(follower.store.db()).submit(tagged("own")).applied());
        VERIFY_OK(InstanceTable(follower.store.db()).addStubs({key("stranger")}));
        const Status lived = liveThroughEveryOperation(log, [&] {
            VERIFY_OK(
                follower.machine.apply({1, 2, quint64(log.entries.size())}, log.leader.machine.image().valueOr({})));
            QCOMPARE(textOf(follower), textOf(log.leader));
        });
        VERIFY_OK(lived);
        VERIFY_OK(log.replayOn(follower));
        QCOMPARE(textOf(follower), textOf(log.leader));
        QCOMPARE(follower.store.value(u"select count(*) from database_instance where hostname = 'stranger'"_s), u"0"_s);
        QCOMPARE(QDir(follower.store.folder.path()).entryList({u"replaced-*.json"_s}).size(), 1);
    }

    void anEntryIsRunOnceWhateverIsRestarted()
    {
        ListedLog log;
        VERIFY_OK(PlanTable(log.db(), kLeader).savePlan(u"u1"_s, promotion(), at(0)));
        VERIFY_OK(PlanTable(log.db(), kLeader).replacePlan(u"u1"_s, promotion(), at(0)));
        ReplicatedStore restarted(log.db(), log.leader.store.folder.path());
        VERIFY_OK(restarted.apply({1, 1, 1}, log.entries.first()));
        QVERIFY2(restarted.index() == 2, "an image taken now holds the second entry, too");
        VERIFY_OK(restarted.apply({1, 1, 2}, log.entries.last()));
        QCOMPARE(log.leader.store.value(u"select max(revision) from baton_plan"_s), u"2"_s);
        QCOMPARE(restarted.weight().valueOr({}).index, 2u);
        VERIFY_OK(ReplicatedStore::leaveGroup(log.db()));
        QCOMPARE(restarted.weight().valueOr({7, 7}).index, 0u);
    }

    void aRefusedCommandLeavesNothingAndDoesNotStopTheLog()
    {
        ListedLog log;
        const Outcome twice = log.decide(decision::submitPool(u"dba"_s, at(0), u"p"_s, {key("db1"), key("db1")}));
        QVERIFY2(twice.state == Outcome::State::Rejected, qPrintable(twice.message));
        QCOMPARE(log.leader.store.value(u"select count(*) from database_instance_pool"_s), u"0"_s);
        QVERIFY(PlanTable(log.db()).closePlan(u"none"_s, PlanState::Done, at(0)).error().code == ErrorCode::NotFound);
        QCOMPARE(log.leader.machine.weight().valueOr({}).index, 2u);
    }

    void aDecisionThatTheBackendFailsAtStaysOutOfTheLog()
    {
        ListedLog log;
        VERIFY_OK(log.db().write(u"alter table database_instance_tags rename to away"_s));
        const Outcome outcome = log.decide(tagged("a"));
        VERIFY_OK(log.db().write(u"alter table away rename to database_instance_tags"_s));
        QVERIFY(outcome.state == Outcome::State::Unknown && !outcome.mayHold && log.entries.isEmpty());
    }

    /// MySQL cannot compare it with a column in ASCII; a leader on SQLite can.
    void aNameInAnotherScriptDoesNotStopTheLog()
    {
        Member member;
        const Decision end = decision::endDowntime(u"dba"_s, at(0), {u"db\u00e9"_s, 3306});
        VERIFY_OK(member.machine.apply({1, 2, 1}, entryOf(storeCommand(StoreOperation::Decide, end), at(0))));
    }

    void aClusterIsForgottenAsTheLeaderKnowsIt()
    {
        ListedLog log;
        Member follower;
        for (Member *member : {&log.leader, &follower}) {
            VERIFY_OK(InstanceTable(member->store.db()).addStubs({key("db1"), key("db2")}));
            VERIFY_OK(
                member->store.db().write(u"update database_instance set cluster_name = 'old' where hostname = ?"_s,
                                         {member == &follower ? u"db2"_s : u"db1"_s}));
        }
        QVERIFY(log.decide(decision::forgetCluster(u"dba"_s, at(0), u"old"_s)).applied());
        VERIFY_OK(log.replayOn(follower));
        QVERIFY(InstanceTable(follower.store.db()).keys().valueOr({}) == QList{key("db2")});
    }

    void aNodeForgetsAServerThatItHasNotDiscoveredYet()
    {
        ListedLog log;
        Member follower;
        VERIFY_OK(InstanceTable(log.db()).addStubs({key("db1")}));
        QVERIFY(log.decide(decision::forget(u"dba"_s, at(0), key("db1"))).applied());
        QVERIFY(!log.decide(decision::forget(u"dba"_s, at(0), key("db2"))).applied());
        VERIFY_OK(log.replayOn(follower));
        QCOMPARE(textOf(follower), textOf(log.leader));
    }

    void whatANewerBatonWroteIsWaitedForAndNotLeftOut()
    {
        Member member;
        for (const QByteArray &entry :
             {R"(["teleport",0,[]])"_ba, R"(["decide",0,[{"kind":"teleport","version":1}]])"_ba,
              R"(["save-plan",0,[[],"u",{"version":99},0,"open",true]])"_ba, 'I' + qCompress(R"({"schema":99})"_ba)}) {
            const Result<Outcome> outcome = member.machine.apply({1, 1, 1}, entry);
            QVERIFY2(!outcome.ok() && outcome.error().message.contains(u"newer"), entry.constData());
        }
        QCOMPARE(member.machine.weight().valueOr({7, 7}).index, 0u);
    }

    void twoNodesOnOneBackendAreNoticed()
    {
        ListedLog log;
        ReplicatedStore other(log.db(), log.leader.store.folder.path());
        QVERIFY(log.decide(tagged("a")).applied());
        VERIFY_OK(other.apply({1, 2, 1}, log.entries.last()));
        QVERIFY(log.decide(tagged("b")).applied());
        QVERIFY(other.apply({1, 2, 2}, log.entries.last()).error().message.contains(u"a backend of its own"));
    }

    void nothingReachesAReplicatedTableBesideTheLog()
    {
        ListedLog log;
        QVERIFY(log.db().write(u"delete from global_recovery_disable"_s).error().code == ErrorCode::Internal);
        QVERIFY(
            !log.db().write(log.db().insertIgnoreSql(u"global_recovery_disable"_s, {u"disable_recovery"_s}), {1}).ok());
        VERIFY_OK(log.db().write(u"delete from audit"_s));
        QVERIFY(!log.db().write(u"delete from kv_store"_s).ok());
        QVERIFY(!log.db().write(u"replace into kv_store values (?, '', '')"_s, {u"mysql/master/shop"_s}).ok());
        for (const RecordKind &kind : kRecordKinds) {
            for (const QString &value : {u"x"_s, QString()})
                QCOMPARE(KeyValueTable(log.db()).set(kind.prefix, value, at(0)).ok(), !kind.isReplicated);
        }
    }

    void anImageLeavesLocalRecordsAlone()
    {
        Member leader;
        Member follower;
        VERIFY_OK(
            KeyValueTable(leader.store.db()).put({{kRehearsalKey, u"leader"_s}, {kEngagedKey, u"group"_s}}, at(0)));
        VERIFY_OK(
            KeyValueTable(follower.store.db()).put({{kChecksUnder, u"own"_s}, {kReleasedKey, u"stale"_s}}, at(0)));
        QJsonObject image = imageOf(leader.store.db()).valueOr({});
        QJsonObject tables = image[u"tables"].toObject();
        QJsonObject records = tables[u"kv_store"].toObject();
        QJsonArray rows = records[u"rows"].toArray();
        QCOMPARE(rows.size(), 1);
        rows.append(QJsonArray{toSqlText(at(0)), kRehearsalKey, u"of an earlier version"_s});
        records[u"rows"] = rows;
        tables[u"kv_store"] = records;
        image[u"tables"] = tables;
        VERIFY_OK(restoreImage(follower.store.db(), image));
        QCOMPARE(KeyValueTable(follower.store.db()).valuesUnder(u"baton/"_s).valueOr({}),
                 (QHash<QString, QString>{{kChecksUnder, u"own"_s}, {kEngagedKey, u"group"_s}}));
    }

    void onlyTheLeaderExpiresReplicatedRecords()
    {
        ListedLog log;
        const HandClock clock;
        const Wall old = clock.wall() - 200h;
        QVERIFY(log.decide(decision::putKeyValues({}, old, {{kOpenAlertsUnder, {}}})).applied());
        VERIFY_OK(KeyValueTable(log.db()).set(kPendingTokensUnder, u"ops"_s, old));
        log.isLeading = false;
        Retention retention(log.db(), clock, {});
        retention.tick();
        QCOMPARE(log.leader.store.value(u"select group_concat(store_key) from kv_store"_s), kOpenAlertsUnder);
        log.isLeading = true;
        retention.tick();
        Member follower;
        VERIFY_OK(log.replayOn(follower));
        for (Member *member : {&log.leader, &follower})
            QCOMPARE(member->store.value(u"select count(*) from kv_store"_s), u"0"_s);
    }

    void choresAreLoggedOnlyByTheLeaderAndOnlyIfTheyChangeSomething()
    {
        ListedLog log;
        QVERIFY(log.decide(decision::registerCandidate(u"dba"_s, at(0), key("db1"), PromotionRule::Prefer)).applied());
        VERIFY_OK(DecisionTable(log.db()).expire(at(10), 1h));
        log.isLeading = false;
        VERIFY_OK(DecisionTable(log.db()).expire(at(10'000), 1h));
        QCOMPARE(log.entries.size(), 1);
        QCOMPARE(log.leader.store.value(u"select count(*) from candidate_database_instance"_s), u"1"_s);
    }

    /// Past its point of no return a plan goes on when its backend is away, but not when it is Forbidden.
    void withoutAQuorumAPlanIsToldToStop()
    {
        ListedLog log;
        PlanTable plans(log.db(), kLeader);
        VERIFY_OK(plans.savePlan(u"u1"_s, promotion(), at(0)));
        log.isLeading = false;
        StepRecord record;
        record.recoveryUid = u"u1"_s;
        for (const Status &told : {plans.beginStep(record), plans.endStep(record), plans.stillOurs(u"u1"_s),
                                   plans.replacePlan(u"u1"_s, promotion(), at(0))})
            QVERIFY(!told.ok() && told.error().code == ErrorCode::Forbidden);
    }

    void aRequestWhosePlanNeverFollowedIsNewAgain()
    {
        ListedLog log;
        RequestTable requests(log.db());
        const ChangeRequest request{u"relocate"_s, u"one"_s};
        QVERIFY(!requests.begin(request, u"u1"_s, [] { return Status(Error{ErrorCode::Storage, {}}); }).ok());
        const auto save = [&] { return PlanTable(log.db(), kLeader).savePlan(u"u2"_s, promotion(), at(0)); };
        VERIFY_OK(requests.begin(request, u"u2"_s, save));
        QCOMPARE(requests.planOf(request).valueOr({}).value_or(QString()), u"u2"_s);
        QVERIFY(requests.begin(request, u"u3"_s, save).error().code == ErrorCode::Conflict);
    }
};

BATON_TEST(TstReplicatedStore)
#include "tst_replicatedstore.moc"
