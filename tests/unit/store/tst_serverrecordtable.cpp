// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "model/json/jsontext.h"
#include "server/store/backup.h"
#include "server/store/tables/instanceextras.h"
#include "server/store/tables/keyvaluetable.h"
#include "server/store/tables/recordkinds.h"
#include "tests/support/testmain.h"
#include "tests/unit/store/serverrecords.h"

#include <QBuffer>

using namespace baton;
using namespace baton::test;
using namespace Qt::StringLiterals;

class TstServerRecordTable : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void theJsonIsAStoredFormat()
    {
        const QJsonObject stored = jsonFrom(uR"({
            "durability": {"policy": "strict", "acrossDataCenters": true, "settings": "digest", "phase": "protected",
                "replicas": [{"host": "::1", "port": 3306, "serverId": 4000000000, "startedAt": 1772366000, "mayHaveMoved": true}],
                "required": "0-1-7", "successor": {"host": "db2", "port": 3307}, "confirmed": 1772366405000000,
                "masterStartedAt": 1772360000, "unacknowledgedCommits": 3, "revision": 9, "restored": false,
                "former": {"enabled": true, "timeoutMs": "18446744073709551615", "waitCount": 2, "afterSync": true,
                    "waitsWithoutReplicas": true,
                    "replicas": [{"host": "db2", "port": 3306, "enabled": true}, {"host": "db3", "port": 3306, "enabled": false}]}},
            "past": {"serverIds": "uuid=7", "wiped": true, "resumed": true, "lostSemiSync": true, "startsWritable": true,
                "lostGtids": "0-1-600", "truncatedAfter": 1772366403000000, "filtersBinlog": true},
            "discarded": {"host": "db0", "port": 3306, "gtids": "0-1-9"}})"_s);
        QCOMPARE(jsonText(toJson(fullRecord())), jsonText(stored));
        QVERIFY(serverRecordFrom(stored) == fullRecord());
        QVERIFY(serverRecordFrom({}) == ServerRecord());
        const QString ofVersion010 =
            jsonText(stored).replace(uR"("restored":)"_s, uR"("rolledBack":false,"restored":)"_s);
        QVERIFY(serverRecordFrom(jsonFrom(ofVersion010)) == fullRecord());
    }

    void aRepairIsAStoredFormat()
    {
        const QJsonObject stored = jsonFrom(uR"({"since": 7, "master": {"host": "db1", "port": 3306},
            "source": {"host": "db1", "port": 3306}, "interimSources": [{"host": "db3", "port": 3306}], "rollback": true,
            "ioThread": true, "sqlThread": false, "gtid": true, "delay": 60, "received": "0-1-7", "semiSyncMaster": false,
            "semiSyncReplica": true, "writable": true, "mustRespond": [{"host": "db2", "port": 3306}]})"_s);
        QCOMPARE(toJson(serverRecordFrom({{u"repair"_s, stored}}))[u"repair"].toObject(), stored);
    }

    void anUnreadableDurabilityRecordProvesNothing()
    {
        const ServerRecord record = serverRecordFrom(jsonFrom(uR"({"durability": {"phase": "future"}})"_s));
        QVERIFY(record.durability == DurabilityRecord{.policy = DurabilityPolicy::Strict});
    }

    void anEmptyRecordHasNoRow()
    {
        TempStore store;
        VERIFY_OK(storeRecord(store.db(), key("::1"), fullRecord()));
        QVERIFY(ServerRecordTable(store.db()).readAll().valueOr({}).value(key("::1")) == fullRecord());
        VERIFY_OK(storeRecord(store.db(), key("::1"), {}));
        QCOMPARE(store.value(u"select count(*) from kv_store"_s), u"0"_s);
    }

    void aRecordIsSyncedToDisk()
    {
        TempStore store;
        VERIFY_OK(store.db().write(u"create temp table seen (level)"_s));
        VERIFY_OK(store.db().write(
            u"create temp trigger see after insert on kv_store begin insert into seen select synchronous from pragma_synchronous; end"_s));
        for (const char *host : {"db1", "db2"})
            VERIFY_OK(storeRecord(store.db(), key(host), fullRecord()));
        QCOMPARE(store.value(u"select group_concat(level) from seen"_s), u"2,2"_s); // FULL
        QCOMPARE(store.value(u"pragma synchronous"_s), u"1"_s);
    }

    void noRecordChangesIfOneHasChangedSinceItWasRead()
    {
        TempStore store;
        StoreDecisionLog log(store.db());
        const ServerRecord alone = fullRecord(DurabilityPhase::Alone);
        VERIFY_OK(storeRecord(store.db(), key("db2"), fullRecord()));
        const StoredRecord earlier = ServerRecordTable(store.db()).read(key("db2")).valueOr({});
        VERIFY_OK(storeRecord(store.db(), key("db2"), alone));
        for (const RecordChange &late : {RecordChange{earlier, {}}, RecordChange{{key("db2")}, fullRecord()}}) {
            const Status changed = changeRecords(log, u"node"_s, at(1), {{{key("db1")}, fullRecord()}, late});
            QVERIFY(!changed.ok() && changed.error().code == ErrorCode::Conflict);
            QVERIFY(recordIn(store.db(), key("db1")) == ServerRecord() && recordIn(store.db(), key("db2")) == alone);
        }
    }

    void aRecordThatWasDeletedDoesNotComeBack()
    {
        TempStore store;
        StoreDecisionLog log(store.db());
        VERIFY_OK(storeRecord(store.db(), key("db1"), fullRecord()));
        const StoredRecord earlier = ServerRecordTable(store.db()).read(key("db1")).valueOr({});
        VERIFY_OK(storeRecord(store.db(), key("db1"), {}));
        QVERIFY(!changeRecords(log, u"node"_s, at(1), {{earlier, fullRecord(DurabilityPhase::Alone)}}).ok());
    }

    void aRestoredRecordIsUnconfirmed()
    {
        TempStore old, restored;
        VERIFY_OK(storeRecord(old.db(), key("db1"), fullRecord()));
        VERIFY_OK(storeRecord(old.db(), key("db2"), fullRecord(DurabilityPhase::Alone)));
        QBuffer file;
        QVERIFY(file.open(QIODevice::ReadWrite));
        VERIFY_OK(writeBackup(old.db(), file, at(1)));
        QVERIFY(file.seek(0));
        VERIFY_OK(restoreBackup(restored.db(), file, at(2)));
        QVERIFY(recordIn(restored.db(), key("db1")) == fullRecord(DurabilityPhase::Unconfirmed, true));
        QVERIFY(recordIn(restored.db(), key("db2")) == fullRecord(DurabilityPhase::Alone, true));
    }

    void aForgottenServerLosesItsFactsAndKeepsItsPolicy()
    {
        TempStore store;
        StoreDecisionLog log(store.db());
        for (const char *host : {"db1", "db2"}) {
            QVERIFY(log.submit(decision::discover(u"ops"_s, at(0), key(host))).applied());
            VERIFY_OK(storeRecord(store.db(), key(host), fullRecord()));
        }
        const ServerRecord left{fullRecord().durability};
        QVERIFY(log.submit(decision::forget(u"ops"_s, at(1), key("db1"))).applied());
        QVERIFY(recordIn(store.db(), key("db1")) == left && recordIn(store.db(), key("db2")) == fullRecord());
        VERIFY_OK(store.db().write(u"update database_instance set cluster_name = 'shop'"_s));
        QVERIFY(log.submit(decision::forgetCluster(u"ops"_s, at(1), u"shop"_s)).applied());
        QVERIFY(recordIn(store.db(), key("db2")) == left);
    }

    void thePastThatAnEarlierVersionStoredIsRead()
    {
        TempStore store;
        VERIFY_OK(KeyValueTable(store.db())
                      .set(kExtrasUnder + u"db1:3306"_s,
                           uR"({"serverIds":"uuid=7","wiped":true,"resumed":true,"lostSemiSync":true})"_s, at(0)));
        QList<Server> servers(1);
        servers.first().instance.key = key("db1");
        VERIFY_OK(loadInstanceExtras(store.db(), servers));
        QVERIFY(servers.first().observation.past == (ServerPast{{{u"uuid"_s, 7}}, true, true, true}));
    }
};

BATON_TEST(TstServerRecordTable)
#include "tst_serverrecordtable.moc"
