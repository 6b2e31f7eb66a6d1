// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "server/background/housekeeping/tlsmemory.h"
#include "tests/support/fleetbuilder.h"
#include "tests/support/latch.h"
#include "tests/support/testmain.h"
#include "tests/unit/store/tempstore.h"

using namespace baton;
using namespace baton::test;
using namespace Qt::StringLiterals;

class TstTlsMemory : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    /// A password would be sent in the clear.
    void aServerThatNeedsTlsIsKnownAfterARestart()
    {
        TempStore store;
        TlsTable table(store.db());
        WriteBehind writer(store.db(), 1h);
        const InstanceKey key = keyOf(u"a"_s);
        for (const bool needs : {true, false}) {
            TlsRequirements book;
            VERIFY_OK(rememberTls(book, table, writer));
            QCOMPARE(book.isRequired(key), !needs);
            book.learn(key, needs);
            Latch stored;
            writer.post([&stored] { stored.open(); });
            QVERIFY(stored.wait());
        }
        TlsRequirements last;
        VERIFY_OK(rememberTls(last, table, writer));
        QVERIFY(!last.isRequired(key));
    }
};

BATON_TEST(TstTlsMemory)
#include "tst_tlsmemory.moc"
