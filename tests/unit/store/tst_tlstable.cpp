// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "server/store/tables/tlstable.h"
#include "tests/support/testmain.h"
#include "tests/unit/store/tempstore.h"

using namespace baton;
using namespace baton::test;

class TstTlsTable : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void whoNeedsTlsIsKept()
    {
        TempStore store;
        TlsTable table(store.db());
        const InstanceKey one{QStringLiteral("db1"), 3306}, two{QStringLiteral("db2"), 3307};
        QVERIFY(table.required()->isEmpty());
        QVERIFY(table.save(two, true).ok() && table.save(one, true).ok());
        QCOMPARE(*table.required(), QList({one, two}));
        QVERIFY(table.save(one, false).ok());
        QCOMPARE(*table.required(), QList{two});
        QCOMPARE(store.value(QStringLiteral("select count(*) from database_instance_tls")), QStringLiteral("2"));
    }
};

BATON_TEST(TstTlsTable)
#include "tst_tlstable.moc"
