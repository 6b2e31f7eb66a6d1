// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "server/core/workerpool.h"
#include "tests/support/latch.h"
#include "tests/support/testmain.h"

#include <set>

using namespace baton;
using namespace baton::test;

class TstWorkerPool : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void runsEverythingThatWasPostedBeforeItStops()
    {
        std::atomic<int> ran{0};
        {
            WorkerPool pool(3);
            for (int i = 0; i < 500; ++i)
                pool.post([&] { ++ran; });
        }
        QCOMPARE(ran.load(), 500);
    }

    void hasNoMoreThreadsThanItMay()
    {
        std::mutex mutex;
        std::set<std::thread::id> threads;
        {
            WorkerPool pool(2);
            for (int i = 0; i < 200; ++i) {
                pool.post([&] {
                    const std::lock_guard lock(mutex);
                    threads.insert(std::this_thread::get_id());
                });
            }
        }
        QVERIFY(!threads.empty());
        QVERIFY(threads.size() <= 2);
    }

    /// A light load keeps only one of many threads busy.
    void whoBecameFreeLastWorksFirst()
    {
        constexpr int kThreads = 8;
        Latch all; // outlives the pool, whose slowest thread may still be waking from it
        std::atomic<int> here{0};
        WorkerPool pool(kThreads);
        for (int i = 0; i < kThreads; ++i) {
            pool.post([&] {
                if (++here == kThreads)
                    all.open();
                all.wait();
            });
        }
        // While a thread is on its way back from a job, another one gets the next job. So there may be two, and by chance more.
        size_t fewest = kThreads;
        const auto workWithFew = [&pool, &fewest] {
            std::set<std::thread::id> threads;
            for (int i = 0; i < kThreads; ++i) {
                Latch done;
                pool.post([&] {
                    threads.insert(std::this_thread::get_id());
                    done.open();
                });
                done.wait();
            }
            fewest = std::min(fewest, threads.size());
            return fewest <= 2;
        };
        QTRY_VERIFY(workWithFew());
    }

    void oneThatHangsDelaysNobodyWhileAThreadIsFree()
    {
        Latch hung, other;
        WorkerPool pool(2);
        pool.post([&] { hung.wait(); });
        pool.post([&] { other.open(); });
        QVERIFY(other.wait());
        hung.open();
    }

    void oneThreadRunsThemInOrder()
    {
        std::vector<int> order;
        {
            WorkerPool pool(1);
            for (int i = 0; i < 50; ++i)
                pool.post([&order, i] { order.push_back(i); });
        }
        QCOMPARE(order.size(), size_t(50));
        QVERIFY(std::is_sorted(order.begin(), order.end()));
    }

    void dropsWhatComesAfterItStopped()
    {
        WorkerPool pool(2);
        pool.stop();
        bool ran = false;
        pool.post([&] { ran = true; });
        pool.stop();
        QVERIFY(!ran);
    }
};

BATON_TEST(TstWorkerPool)

#include "tst_workerpool.moc"
