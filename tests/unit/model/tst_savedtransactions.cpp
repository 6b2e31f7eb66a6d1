// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "model/gtid/savedtransactions.h"
#include "tests/support/testmain.h"

using namespace baton;
using namespace Qt::StringLiterals;

class TstSavedTransactions : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void eachWriterAndDomainHasItsOwnRange()
    {
        Instance server;
        server.gtidBinlogState = u"0-2-7,0-1-20,5-1-3"_s;
        Instance master;
        master.gtidBinlogState = u"0-1-12,0-2-30"_s;
        QCOMPARE(ownSequences(server, master), (QList<QList<OwnSequence>>{{{0, 1, 12, 20}, {5, 1, 0, 3}}}));
        master.gtidReplicaPos = u"5-1-3"_s;
        QCOMPARE(ownSequences(server, master), (QList<QList<OwnSequence>>{{{0, 1, 12, 20}}}));
    }

    void aReplayGetsNewGtidsAndTheMastersServerId()
    {
        ReplayText text;
        const QByteArray uuid = "3e11fa47-71ca-11e1-9e33-c80aa9429562";
        for (const QByteArray &line : QList<QByteArray>{"/*!100001 SET @@session.server_id=1*//*!*/;\n",
                                                        "/*M!100001 SET @@session.gtid_seq_no=14*//*!*/;\n",
                                                        "/*!100001 SET @@session.gtid_seq_no=13*//*!*/;\n"})
            QCOMPARE(text.take(line), "# " + line);
        const QByteArray next = "SET @@SESSION.GTID_NEXT= '" + uuid + ":9'/*!*/;\n";
        QCOMPARE(text.take(next), "# " + next + "SET @@SESSION.GTID_NEXT= 'AUTOMATIC'/*!*/;\n");
        QCOMPARE(text.take("# at 4\n"), "# at 4\n"_ba);
        QCOMPARE(text.take("# at 90\n"), QByteArray());
        QCOMPARE(text.take("SET TIMESTAMP=1/*!*/;\n"), "SET TIMESTAMP=1/*!*/;\n"_ba);
        QCOMPARE(text.count(), 3);
        QCOMPARE(text.gtids().toString().toLatin1(), uuid + ":9");
        QVERIFY(text.hasExactly({0, 1, 12, 14}));
        QVERIFY(!text.hasExactly({0, 1, 13, 14}) && !text.hasExactly({0, 1, 12, 15})
                && !text.hasExactly({5, 1, 12, 14}));
    }
};

BATON_TEST(TstSavedTransactions)
#include "tst_savedtransactions.moc"
