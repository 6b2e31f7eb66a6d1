// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "server/core/wakeup.h"
#include "tests/support/testmain.h"

#include <thread>

using namespace baton;

class TstWakeup : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void handsItemsOverInOrder()
    {
        std::vector<int> got;
        std::thread::id receiver;
        LoopMailbox<int> box([&](int item) {
            got.push_back(item);
            receiver = std::this_thread::get_id();
        });
        std::thread sender([&] {
            for (int i = 0; i < 10000; ++i)
                box.post(i);
        });
        QTRY_COMPARE(got.size(), size_t(10000));
        sender.join();
        QVERIFY(std::is_sorted(got.begin(), got.end()));
        QVERIFY(receiver == std::this_thread::get_id());
    }

    void takesPostsOfItsOwnReceiver()
    {
        int got = 0;
        LoopMailbox<int> *self = nullptr;
        LoopMailbox<int> box([&](int item) {
            ++got;
            if (item > 0)
                self->post(item - 1);
        });
        self = &box;
        box.post(5);
        QTRY_COMPARE(got, 6);
    }

    void outlivesItsOwner()
    {
        int got = 0;
        std::function<bool(int)> post;
        {
            LoopMailbox<int> box([&](int) { ++got; });
            post = box.poster();
            QVERIFY(post(1));
        }
        QVERIFY(!post(2));
        QCoreApplication::processEvents();
        QCOMPARE(got, 0);
    }
};

BATON_TEST_IN_VIRTUAL_TIME(TstWakeup)
#include "tst_wakeup.moc"
