// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "model/jobs/job.h"
#include "model/json/jsontext.h"
#include "server/store/retention.h"
#include "server/store/tables/instancetable.h"
#include "server/store/tables/keyvaluetable.h"
#include "server/store/tables/pausetable.h"
#include "tests/support/handclock.h"
#include "tests/support/testmain.h"
#include "tests/unit/store/tempstore.h"

using namespace baton;
using namespace baton::test;
using namespace Qt::StringLiterals;

class TstRecordKinds : public QObject
{
    Q_OBJECT

    /// The keys that are left of records which were written so long ago, without `baton/`.
    static QStringList leftOf(const QList<KeyValue> &records, Duration age = 169h)
    {
        TempStore store;
        const HandClock clock;
        KeyValueTable table(store.db());
        if (!InstanceTable(store.db()).addStubs({key("known"), key("::1")}).ok()
            || !table.put(records, clock.wall() - age).ok())
            return {u"not stored"_s};
        Retention retention(store.db(), clock, {});
        for (int tick = 0; tick < 5; ++tick)
            retention.tick();
        QStringList keys = table.valuesUnder(u"baton/"_s).valueOr({}).keys();
        keys.sort();
        return keys.replaceInStrings(u"baton/"_s, QString());
    }
    static KeyValue job(const QString &slot, qint64 id, JobState state, qint64 noticeNumber)
    {
        Job stored;
        stored.id = id;
        stored.state = state;
        stored.noticeNumber = noticeNumber;
        return {kJobsUnder + slot, jsonText(toJson(stored))};
    }

private Q_SLOTS:
    void everyKeyHasOneKind()
    {
        for (const RecordKind &kind : kRecordKinds) {
            QCOMPARE(std::ranges::count_if(
                         kRecordKinds, [&](const RecordKind &other) { return other.prefix.startsWith(kind.prefix); }),
                     1);
            QVERIFY(!kind.prefix.contains(u'_') && !kind.prefix.contains(u'%'));
        }
    }

    void aRecordThatWasWrittenAgainIsNotDeleted()
    {
        TempStore store;
        StoreDecisionLog log(store.db());
        QVERIFY(log.submit(decision::putKeyValues({}, at(0), {{u"k/a"_s, u"old"_s}, {u"k/b"_s, u"new"_s}})).applied());
        QVERIFY(
            log.submit(decision::deleteKeyValues({}, at(1), {{u"k/a"_s, u"old"_s}, {u"k/b"_s, u"old"_s}})).applied());
        QCOMPARE(KeyValueTable(store.db()).valuesUnder(u"k/"_s).valueOr({}).keys(), QStringList{u"k/b"_s});
    }

    void nothingExpiresEarly()
    {
        QList<KeyValue> records;
        for (const RecordKind &kind : kRecordKinds)
            records.append({kind.prefix, {}});
        QCOMPARE(leftOf(records, 167h).size(), records.size());
    }

    void whatHasEndedExpires()
    {
        const Wall now = HandClock().wall();
        const auto pause = [](const char *master, Wall end) {
            return PauseTable::pauseRow(key(master), FailoverPause{{}, {}, at(0), end});
        };
        QCOMPARE(leftOf({pause("ended", now - 1s), pause("later", now + 1h), pause("open", {}),
                         PauseTable::pauseRow(key("resumed"), std::nullopt)}),
                 (QStringList{u"pauses/later:3306"_s, u"pauses/open:3306"_s}));
        QCOMPARE(leftOf({{kOpenAlertsUnder + u"firing"_s, u"{}"_s},
                         {kOpenAlertsUnder + u"resolved"_s, {}},
                         {kFormerNamesUnder + u"a:1"_s, {}},
                         {kFormerNamesUnder + u"b:1"_s, u"a:1"_s},
                         {kPendingTokensUnder + u"x"_s, u"ops"_s},
                         {kMastersUnder + u"x"_s, {}},
                         {u"baton/other"_s, {}}}),
                 (QStringList{u"former-names/b:1"_s, u"masters/x"_s, u"other"_s, u"webhooks/alert/firing"_s}));
    }

    void aForgottenServersRecordsExpire()
    {
        QCOMPARE(leftOf({{kExtrasUnder + u"::1:3306"_s, u"{}"_s},
                         {kExtrasUnder + u"gone:3306"_s, u"{}"_s},
                         {kEventsUnder + u"known:3306"_s, u"{}"_s},
                         {kEventsUnder + u"gone:3306"_s, u"{}"_s},
                         {kToldServersUnder + u"[::1]:3306"_s, u"{}"_s},
                         {kToldServersUnder + u"gone:3306"_s, u"{}"_s}}),
                 (QStringList{u"events/known:3306"_s, u"servers/::1:3306"_s, u"webhooks/server/[::1]:3306"_s}));
    }

    void aReleaseLastsAsLongAsItsBrake()
    {
        FailoverBrake earlier;
        earlier.since = at(1);
        FailoverBrake engaged;
        engaged.since = at(2);
        QCOMPARE(leftOf({PauseTable::engageRow(engaged.since, 3), PauseTable::releaseRow(earlier, u"a"_s),
                         PauseTable::releaseRow(engaged, u"b"_s)}),
                 (QStringList{u"brake/cluster/b"_s, u"brake/engaged"_s}));
    }

    void anEventStaysUntilEveryWebhookHasIt()
    {
        QList<KeyValue> records{{kWebhookHeadKey, uR"({"sequence":500,"accepted":{"a":500,"b":499}})"_s}};
        for (int sequence = 1; sequence <= 500; ++sequence)
            records.append({kOutboxUnder + QString::number(sequence), jsonText({{u"sequence"_s, sequence}})});
        QCOMPARE(leftOf(records), (QStringList{u"webhooks/event/500"_s, u"webhooks/head"_s}));
    }

    void endedJobsExpireButNotTheirCounters()
    {
        QCOMPARE(leftOf({job(u"1"_s, 1, JobState::Done, 1), job(u"id-2"_s, 2, JobState::Paused, 2),
                         job(u"id-3"_s, 3, JobState::Done, 5), job(u"id-4"_s, 4, JobState::Done, 3),
                         job(u"id-5"_s, 5, JobState::Done, 4)}),
                 (QStringList{u"jobs/id-2"_s, u"jobs/id-3"_s, u"jobs/id-5"_s}));
    }

    void noGapIsLeftBelowTheSlotOfAnEarlierVersion()
    {
        QCOMPARE(leftOf({job(u"0"_s, 1, JobState::Done, 1), job(u"1"_s, 2, JobState::Done, 2),
                         job(u"2"_s, 3, JobState::Scheduled, 0)})
                     .size(),
                 3);
    }
};

BATON_TEST(TstRecordKinds)
#include "tst_recordkinds.moc"
