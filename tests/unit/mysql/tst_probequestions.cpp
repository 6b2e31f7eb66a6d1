// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "tests/support/testmain.h"
#include "tests/unit/mysql/probeanswers.h"

using namespace baton;
using namespace baton::test;

class TstProbeQuestions : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void whoMayNotReadTheReplicaStatusIsNotAnswered()
    {
        ScriptedSession session;
        session.then(answers(kMariaDb, 1), ScriptedSession::error(1227));
        ProbeMemory memory = knows(kMariaDb);
        const ProbeResult result = probe(session, memory, before());
        QVERIFY2(!result.answered, "it could be taken for a master");
        QCOMPARE(result.error->native, 1227);
        QCOMPARE(result.error->message,
                 QStringLiteral("SHOW ALL SLAVES STATUS: error 1227; remedy: GRANT SLAVE MONITOR "
                                "ON *.* TO 'baton'@'10.%'"));
        QVERIFY2(memory.refused.isEmpty(), "it is asked again next time");
    }

    void whatSeldomChangesIsAskedNowAndThen()
    {
        ProbeMemory memory = knows(kMySql);
        QList<int> askedAt;
        for (int i = 0; i <= 61; ++i) {
            ScriptedSession session;
            session.then(answers(kMySql, kMySqlSections));
            QVERIFY(probe(session, memory, before()).complete);
            if (session.asked().first().contains(u"slave_master_info"))
                askedAt << i;
        }
        QCOMPARE(askedAt, (QList<int>{0, 13, 26, 39, 52}));

        memory.replicationUser = QStringLiteral("the account before a rejoin");
        ScriptedSession session;
        session.then(answers(kMySql, kMySqlSections));
        QVERIFY(probe(session, memory, before()).complete);
        QVERIFY(composeScript(memory).text.contains(u"slave_master_info"));
    }

    void replicasAreAskedForAsConfigured()
    {
        ProbeMemory memory = knows(kMySql);
        memory.questions.replicaHosts = false;
        const QString text = composeScript(memory).text;
        QVERIFY(!text.contains(u"SHOW REPLICAS"));
        QVERIFY(text.contains(u"Binlog Dump%"));
    }
};

BATON_TEST(TstProbeQuestions)
#include "tst_probequestions.moc"
