// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "server/usecases/history/recoveries.h"
#include "tests/support/testmain.h"
#include "tests/unit/api/twins.h"

#include <atomic>

using namespace baton;
using namespace baton::test;

/// A record whose every answer waits until the test opens it.
struct SlowHistory final : RecoveryHistory {
    std::mutex mutex;
    std::condition_variable changed;
    bool open = false;
    std::atomic<int> asked = 0;
    std::thread::id reader;

    Result<QList<Recovery>> list(const RecoveryFilter &) override
    {
        std::unique_lock lock(mutex);
        reader = std::this_thread::get_id();
        ++asked;
        changed.wait(lock, [this] { return open; });
        return QList<Recovery>();
    }
    Result<QList<RecoveryAuditLine>> auditLines(const QString &) override { return QList<RecoveryAuditLine>(); }
    Result<RecoveryDossier> dossier(const QString &) override { return Error{ErrorCode::NotFound, {}}; }
    void letGo()
    {
        {
            const std::lock_guard lock(mutex);
            open = true;
        }
        changed.notify_all();
    }
};

class TstRecoveries : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void readsElsewhereAndAnswersHere()
    {
        SlowHistory history;
        StoreWork work;
        Recoveries recoveries(history, work);
        std::thread::id answered;
        recoveries.list({}, [&](const Result<QList<Recovery>> &) { answered = std::this_thread::get_id(); });
        QTRY_COMPARE(history.asked.load(), 1);
        QVERIFY(answered == std::thread::id()); // list() did not wait
        history.letGo();
        QTRY_VERIFY(answered == std::this_thread::get_id());
        QVERIFY(history.reader != std::this_thread::get_id());
    }

    void keepsTheOrder()
    {
        HistoryTwin history;
        StoreWork work;
        Recoveries recoveries(history, work);
        QStringList order;
        recoveries.list({}, [&](const Result<QList<Recovery>> &) { order.append(QStringLiteral("list")); });
        recoveries.auditLines({},
                              [&](const Result<QList<RecoveryAuditLine>> &) { order.append(QStringLiteral("lines")); });
        recoveries.dossier({}, [&](const Result<RecoveryDossier> &found) {
            order.append(found.ok() ? QStringLiteral("found") : QStringLiteral("none"));
        });
        QTRY_COMPARE(order, QStringList({QStringLiteral("list"), QStringLiteral("lines"), QStringLiteral("none")}));
    }

    void refusesWhenTooManyWait()
    {
        SlowHistory history;
        StoreWork work;
        Recoveries recoveries(history, work);
        int refused = 0;
        int answered = 0;
        const auto count = [&](const Result<QList<Recovery>> &found) { ++(found.ok() ? answered : refused); };
        recoveries.list({}, count);
        QTRY_COMPARE(history.asked.load(), 1); // the reader is busy with it
        for (size_t i = 0; i < StoreWork::kMaxWaiting + 5; ++i)
            recoveries.list({}, count);
        QCOMPARE(refused, 5);
        history.letGo();
        QTRY_COMPARE(answered, int(StoreWork::kMaxWaiting) + 1);
    }

    void goesWithQuestionsOpen()
    {
        SlowHistory history;
        bool answered = false;
        {
            StoreWork work;
            Recoveries recoveries(history, work);
            for (int i = 0; i < 10; ++i)
                recoveries.list({}, [&](const Result<QList<Recovery>> &) { answered = true; });
            QTRY_COMPARE(history.asked.load(), 1);
            history.letGo();
        }
        QCoreApplication::processEvents();
        QVERIFY(!answered);
        QVERIFY(history.asked <= 10);
    }
};

BATON_TEST_IN_VIRTUAL_TIME(TstRecoveries)
#include "tst_recoveries.moc"
