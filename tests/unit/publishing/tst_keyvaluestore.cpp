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

    void noAliasReachesTheKeysOfAnother()
    {
        MemoryKeyValues store;
        for (const QString &alias : {u"shop/hostname"_s, u"shop/generation"_s, u"shop/port/x"_s, u"x/../shop"_s,
                                     u"./shop"_s, u"/shop"_s, u"shop/"_s, u"a//b"_s}) {
            QVERIFY2(!store.destination().open()->deliver(u"m/"_s, {alias, {u"a"_s, 3306}, 1}).ok(), qPrintable(alias));
            QVERIFY(!checkFitsAllStores(alias).ok());
        }
        QCOMPARE(store.written(), QStringList());
        for (const QString &alias : {u"a\nb"_s, u"\U0001F600"_s})
            QVERIFY(!checkFitsAllStores(alias).ok());
        for (const QString &alias : {u"shop/eu"_s, u"port"_s, u"shop/portal"_s, u"db.eu:3306"_s, u"my 商店"_s})
            QVERIFY2(checkFitsAllStores(alias).ok(), qPrintable(alias));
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
