// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "tests/support/memorykeyvalues.h"
#include "tests/support/testmain.h"

using namespace baton;
using namespace baton::test;
using namespace Qt::StringLiterals;

class TstKeyValueStore : public QObject
{
    Q_OBJECT

    static Status deliver(MemoryKeyValues &store, const QString &host, qint64 generation)
    {
        return store.destination().open()->deliver(u"m/"_s, {u"shop"_s, {host, 3306}, generation, u"10.0.0.1"_s});
    }

private Q_SLOTS:
    void onlyKeysThatDifferAreWritten()
    {
        MemoryKeyValues store;
        QVERIFY(deliver(store, u"a"_s, 5).ok());
        QCOMPARE(store.written(),
                 (QStringList{u"m/shop=a:3306"_s, u"m/shop/hostname=a"_s, u"m/shop/port=3306"_s,
                              u"m/shop/ipv4=10.0.0.1"_s, u"m/shop/ipv6="_s, u"m/shop/generation=5"_s}));
        QVERIFY(deliver(store, u"a"_s, 5).ok());
        QVERIFY(deliver(store, u"b"_s, 6).ok());
        QCOMPARE(store.written().mid(6),
                 (QStringList{u"m/shop=b:3306"_s, u"m/shop/hostname=b"_s, u"m/shop/generation=6"_s}));
    }

    void aNewerMasterIsNeverOverwritten()
    {
        MemoryKeyValues store;
        QVERIFY(deliver(store, u"b"_s, 6).ok());
        QVERIFY2(deliver(store, u"b"_s, 4).ok(), "the same master, from a backend that was restored");
        const Status older = deliver(store, u"a"_s, 5);
        QVERIFY(!older.ok());
        QVERIFY2(older.error().message.contains(u"delete the key m/shop/generation"),
                 qPrintable(older.error().message));
        QCOMPARE(store.value(u"m/shop"_s), u"b:3306"_s);
    }

    /// The older node was suspended between its reading and its writing.
    void norOneThatArrivesMeanwhile()
    {
        MemoryKeyValues store;
        store.beforeWrite = [&store] {
            store.put(u"m/shop"_s, u"b:3306"_s);
            store.put(u"m/shop/generation"_s, u"6"_s);
        };
        QVERIFY(!deliver(store, u"a"_s, 5).ok());
        QCOMPARE(store.written(), QStringList());
    }

    void aKeyThatAnotherProgramKeepsWritingIsNamed()
    {
        MemoryKeyValues store;
        store.beforeWrite = [&store] { store.put(u"m/shop/generation"_s, u"1"_s); };
        const Status done = deliver(store, u"a"_s, 5);
        QVERIFY(!done.ok());
        QVERIFY2(done.error().message.contains(u"m/shop does not keep its value"), qPrintable(done.error().message));
    }
};

BATON_TEST(TstKeyValueStore)
#include "tst_keyvaluestore.moc"
