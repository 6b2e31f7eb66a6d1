// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "server/store/tables/nametable.h"
#include "tests/support/testmain.h"
#include "tests/unit/store/tempstore.h"

using namespace baton;
using namespace baton::test;

class TstNameTable : public QObject
{
    Q_OBJECT

private:
    static ResolvedName name(const char *host, const char *resolved, qint64 second)
    {
        return {QString::fromLatin1(host), QString::fromLatin1(resolved), at(second)};
    }

private Q_SLOTS:
    void aLaterNameReplacesAnEarlierOneAndBothAreInTheHistory()
    {
        TempStore store;
        NameTable table(store.db());
        QVERIFY(table.saveResolves({name("a", "b", 0), name("c", "c", 0)}).ok());
        QVERIFY(table.saveResolves({name("a", "x", 5)}).ok());
        QCOMPARE(*table.resolves(), (QList<ResolvedName>{name("a", "x", 5), name("c", "c", 0)}));
        QCOMPARE(
            store.value(QStringLiteral("select group_concat(resolved_hostname) from (select resolved_hostname from "
                                       "hostname_resolve_history order by resolved_hostname) as names")),
            QStringLiteral("b,x"));
        QVERIFY(table.clearResolves().ok());
        QVERIFY(table.resolves()->isEmpty());
    }

    void oldNamesExpire()
    {
        TempStore store;
        NameTable table(store.db());
        QVERIFY(table.saveResolves({name("a", "b", 0), name("c", "d", 10)}).ok());
        QVERIFY(table.expireResolves(at(5)).ok());
        QCOMPARE(*table.resolves(), (QList<ResolvedName>{name("c", "d", 10)}));
    }

    void ofTwoNamesThatResolveToEachOtherTheOlderGoes()
    {
        TempStore store;
        NameTable table(store.db());
        QVERIFY(table.saveResolves({name("a", "b", 10), name("b", "a", 20), name("c", "c", 10)}).ok());
        QVERIFY(table.expireResolves(at(0)).ok());
        QCOMPARE(*table.resolves(), (QList<ResolvedName>{name("b", "a", 20), name("c", "c", 10)}));
    }

    void virtualNamesExpire()
    {
        TempStore store;
        NameTable table(store.db());
        QVERIFY(store.db()
                    .write(QStringLiteral("insert into hostname_unresolve values (?, ?, ?)"),
                           {QStringLiteral("db1"), QStringLiteral("vip"), sqlTime(at(0))})
                    .ok());
        QCOMPARE(*table.virtualName(QStringLiteral("db1")), std::optional<QString>(QStringLiteral("vip")));
        QCOMPARE(*table.virtualName(QStringLiteral("db2")), std::optional<QString>());
        QVERIFY(table.expireVirtualNames(at(0)).ok());
        QCOMPARE(*table.virtualNames(), (QList<VirtualName>{{QStringLiteral("db1"), QStringLiteral("vip"), at(0)}}));
        QVERIFY(table.expireVirtualNames(at(1)).ok());
        QVERIFY(table.virtualNames()->isEmpty());
    }

    void addressesAreReplaced()
    {
        TempStore store;
        NameTable table(store.db());
        const HostAddresses first{QStringLiteral("db1"), QStringLiteral("10.0.0.1"), {}};
        const HostAddresses second{QStringLiteral("db1"), QStringLiteral("10.0.0.2"), QStringLiteral("fe80::1")};
        QVERIFY(table.saveAddresses({first}, at(0)).ok());
        QVERIFY(table.saveAddresses({second}, at(1)).ok());
        QCOMPARE(*table.addresses(), QList<HostAddresses>{second});
    }
};

BATON_TEST(TstNameTable)
#include "tst_nametable.moc"
