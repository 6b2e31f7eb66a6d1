// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "server/mysql/dialect.h"
#include "tests/support/testmain.h"

using namespace baton;

/// How a receiver is stopped while its master hangs.
class TstHungMaster : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void aReceiverOfMariaDb10IsKilledBeforeItIsStopped()
    {
        const ReplicationWords words(ServerVersion::parse(QStringLiteral("10.11.6-MariaDB"), {}));
        QVERIFY(words.stopReceiverSoon().endsWith(QStringLiteral("END IF; STOP SLAVE IO_THREAD; END")));
        QVERIFY(words.stopReplicationSoon().endsWith(QStringLiteral("END IF; STOP SLAVE; END")));
        for (const QString &text : {words.stopReceiverSoon(), words.stopReplicationSoon()}) {
            QVERIFY(text.startsWith(QStringLiteral("SET SESSION sql_mode = ''; BEGIN NOT ATOMIC ")));
            QVERIFY(text.contains(QStringLiteral("KILL receiver")));
        }
        QCOMPARE(words.startReceiverBriefly(), words.startReceiver());
    }
};

BATON_TEST(TstHungMaster)
#include "tst_hungmaster.moc"
