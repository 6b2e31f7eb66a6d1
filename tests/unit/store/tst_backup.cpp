// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "model/topology/restoredservers.h"
#include "server/store/backup.h"
#include "server/store/decisions/decisionlog.h"
#include "server/store/decisions/decisions.h"
#include "server/store/recoveries/plantable.h"
#include "server/store/recoveries/recoverytable.h"
#include "server/store/tables/audittable.h"
#include "server/store/tables/instancetable.h"
#include "server/store/tables/nodetable.h"
#include "tests/support/testmain.h"
#include "tests/unit/store/tempstore.h"

#include <QBuffer>

using namespace baton;
using namespace baton::test;
using namespace Qt::StringLiterals;

class TstBackup : public QObject
{
    Q_OBJECT

    static QString oddText() { return u"主库 '\"\\\n"_s; }
    /// The backup of a store with an operator's decisions, a replaced and a fenced master, and a recovery that is running.
    static QByteArray sample()
    {
        TempStore store;
        const QString by = u"ops"_s;
        Plan plan;
        plan.kind = u"dead-master"_s;
        const QList<Decision> decisions{
            decision::discover(by, at(0), key("db1")),
            decision::beginDowntime(by, at(0), key("db2"), {by, oddText(), at(0), at(900)}),
            decision::beginDowntime(by, at(0), key("old"), {by, kLostInRecovery.toString(), at(0), at(900)}),
            decision::putTag(by, at(0), key("db2"), u"role"_s, u"backup"_s),
            decision::putTag(by, at(0), key("fenced"), kFenceTag.toString(), by),
            decision::setClusterAliasOverride(by, at(0), u"db1:3306"_s, u"shop"_s),
            decision::renameCluster(by, at(0), u"db1:3306"_s, {{u"old:3306"_s}, {}, {}, {}}),
            decision::writeRecovery(by, recovery("running", key("db1"), "db1:3306", at(0)), {}, plan),
            decision::disableGlobalRecoveries(by, at(0))};
        for (const Decision &one : decisions) {
            if (!StoreDecisionLog(store.db()).submit(one).applied())
                return {};
        }
        const bool isAudited =
            AuditTable(store.db()).add({0, at(0), u"note"_s, key("db1"), {}, QString(9000, u'x')}).ok();
        return isAudited ? backupOf(store.db()).valueOr({}) : QByteArray();
    }
    static Result<BackupSummary> restored(TempStore &store, QByteArray bytes)
    {
        QBuffer file(&bytes);
        file.open(QIODevice::ReadOnly);
        BATON_CHECK(checkBackup(file));
        return restoreBackup(store.db(), file, at(2));
    }
    static Result<QByteArray> backupOf(Database &database)
    {
        QBuffer file;
        file.open(QIODevice::WriteOnly);
        BATON_CHECK(writeBackup(database, file, at(1)));
        return file.data();
    }
    static QString refusal(TempStore &store, const QByteArray &bytes)
    {
        const Result<BackupSummary> summary = restored(store, bytes);
        return summary.ok() ? u"restored"_s : QString(summary.error().message);
    }

private Q_SLOTS:
    void decisionsAndHistoryReturnButNoPictureOfTheServers_data()
    {
        QTest::addColumn<QByteArray>("bytes");
        QTest::newRow("this version") << sample();
        QFile released(QStringLiteral(BATON_TEST_DATA "/backend/backup-format-1.jsonl"));
        QTest::newRow("format 1") << (released.open(QIODevice::ReadOnly) ? released.readAll() : QByteArray());
    }
    void decisionsAndHistoryReturnButNoPictureOfTheServers()
    {
        QFETCH(QByteArray, bytes);
        TempStore store;
        const Result<BackupSummary> summary = restored(store, bytes);
        VERIFY_OK(summary);
        QCOMPARE(summary->unverified, (QList<InstanceKey>{key("db1"), key("fenced"), key("old")}));
        const StandingDecisions decisions = DecisionTable(store.db()).readAll(at(2)).valueOr({});
        QVERIFY(wasFencedAtBackup(decisions.marks[key("fenced")]) && !isFenced(decisions.marks[key("fenced")]));
        QVERIFY(isUnverified(decisions.marks[key("old")]) && !decisions.marks[key("old")].downtime);
        QCOMPARE(decisions.marks[key("db2")].downtime.value_or(Downtime()).reason, oddText());
        QCOMPARE(decisions.tags[key("db2")].value(u"role"_s), u"backup"_s);
        QCOMPARE(decisions.aliasOverride.value(u"db1:3306"_s), u"shop"_s);
        QVERIFY(decisions.globallyDisabled && decisions.formerNames.isEmpty());
        QCOMPARE(InstanceTable(store.db()).keys().valueOr({}), QList<InstanceKey>{key("db1")});
        QCOMPARE(store.value(u"select length(message) from audit"_s), u"9000"_s);
        QCOMPARE(store.value(u"select state from baton_plan"_s), toString(PlanState::Failed));
        const Recovery ended = RecoveryTable(store.db()).list({}).valueOr({}).value(0);
        QVERIFY(ended.end != Wall{} && ended.errors.value(0).contains(u"unknown"));
    }

    void aReplacedMastersTagNamesTheLatestMaster_data()
    {
        QTest::addColumn<bool>("hasFormerNames");
        QTest::newRow("by former names") << true;
        QTest::newRow("by recoveries") << false;
    }
    void aReplacedMastersTagNamesTheLatestMaster()
    {
        QFETCH(const bool, hasFormerNames);
        TempStore original;
        StoreDecisionLog log(original.db());
        const QString by = u"ops"_s;
        for (const auto &[old, next] : {std::pair("db1", "db2"), std::pair("db2", "db3")}) {
            QVERIFY(log.submit(decision::beginDowntime(by, at(0), key(old),
                                                       {by, kLostInRecovery.toString(), at(0), at(900)}))
                        .applied());
            Recovery failover = recovery(old, key(old), old, at(0));
            QList<Decision> decisions{decision::writeRecovery(by, failover, {.forced = true})};
            failover.successor = key(next);
            failover.successful = true;
            failover.end = at(1);
            decisions << decision::resolveRecovery(by, failover);
            if (hasFormerNames)
                decisions = {
                    decision::renameCluster(by, at(0), key(next).toString(), {{key(old).toString()}, {}, {}, {}})};
            for (const Decision &one : std::as_const(decisions))
                QCOMPARE(log.submit(one).message, QString());
        }
        TempStore once;
        TempStore twice;
        VERIFY_OK(restored(once, backupOf(original.db()).valueOr({})));
        VERIFY_OK(restored(twice, backupOf(once.db()).valueOr({})));
        const StandingDecisions decisions = DecisionTable(twice.db()).readAll(at(2)).valueOr({});
        QCOMPARE(newMasterAtBackup(decisions.marks[key("db1")]), key("db3"));
        QCOMPARE(newMasterAtBackup(decisions.marks[key("db2")]), key("db3"));
    }

    void everyOlderSchemaIsReadAsItIs()
    {
        for (qsizetype version = 0; version <= migrations().size(); ++version) {
            const QTemporaryDir folder;
            QFile file(folder.filePath(u"old.sqlite3"_s));
            {
                const auto old = Database::open(file.fileName());
                VERIFY_OK(version == 0 ? migrations().first().apply(**old)
                                       : migrate(**old, migrations().first(version)));
                VERIFY_OK(InstanceTable(**old).addStubs({key("db1")}));
                VERIFY_OK((*old)->read(u"pragma journal_mode = DELETE"_s, {}, [](const Row &) {}));
            }
            QVERIFY(file.open(QIODevice::ReadOnly | QIODevice::Unbuffered));
            const QByteArray before = file.readAll();
            const Result<QByteArray> bytes = backupOf(**Database::openToRead(file.fileName()));
            VERIFY_OK(bytes);
            QVERIFY(file.seek(0) && file.readAll() == before);
            TempStore store;
            QCOMPARE(restored(store, *bytes).valueOr({}).servers, 1);
        }
    }

    void aBackendWithoutTablesOrOfANewerVersionIsRefused()
    {
        const QTemporaryDir folder;
        QVERIFY(!Database::openToRead(folder.filePath(u"mistyped"_s)).ok());
        const auto other = Database::open(folder.filePath(u"other"_s));
        QVERIFY(backupOf(**other).error().message.contains(u"none of Baton's tables"));
        VERIFY_OK(migrate(**other, {{999, u"newer"_s, [](Database &) { return Status(Done{}); }}}));
        QVERIFY(backupOf(**other).error().message.contains(u"newer Baton"));
    }

    void everyDamageIsRefused()
    {
        const QByteArray bytes = sample();
        TempStore store;
        for (qsizetype position = bytes.size() - 1; position >= 0; position -= 37) {
            QByteArray changed = bytes;
            changed[position] = char(changed[position] ^ 1);
            QVERIFY(!restored(store, changed).ok() && !restored(store, bytes.first(position)).ok());
        }
        QVERIFY(refusal(store, bytes + bytes).contains(u"damaged"));
        QVERIFY(refusal(store, "SQLite format 3").contains(u"not a file that baton backup has written"));
        QVERIFY(refusal(store, "{\"batonBackup\":2}\n").contains(u"newer Baton"));
        QVERIFY(refusal(store, "{\"batonBackup\":1,\"schema\":999}\n").contains(u"newer Baton"));
        QCOMPARE(refusal(store, bytes), u"restored"_s);
    }

    void aBackendInUseIsLeftAlone()
    {
        const QByteArray bytes = sample();
        TempStore filled, running;
        VERIFY_OK(InstanceTable(filled.db()).addStubs({key("other")}));
        QVERIFY(refusal(filled, bytes).contains(u"is not empty"));
        QCOMPARE(filled.value(u"select count(*) from topology_recovery"_s), u"0"_s);
        Node node;
        node.host = node.token = u"b1"_s;
        NodeTable nodes(running.db());
        VERIFY_OK(nodes.heartbeat(node, nodes.now(at(2)).valueOr({}) + 1h));
        QVERIFY(refusal(running, bytes).contains(u"Baton on b1 is using"));
    }
};

BATON_TEST(TstBackup)
#include "tst_backup.moc"
