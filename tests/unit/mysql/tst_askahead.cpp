// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "server/mysql/connection/link.h"
#include "tests/support/fakeserver.h"
#include "tests/support/testmain.h"

using namespace baton;
using namespace baton::test;

class TstAskAhead : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    /// Its answer must not be taken for that of another question.
    void aQuestionSentAheadAnswersItselfOnly()
    {
        const FakeServer server;
        LinkOptions options;
        options.readTimeoutSeconds = 5;
        Link link(server.key(), options);
        QVERIFY(link.open().ok());
        const QString one = QStringLiteral("SELECT 1");
        QVERIFY(link.askAhead(one));
        QCOMPARE(link.ask(one).sets.size(), 1);
        QVERIFY(link.askAhead(one));
        QCOMPARE(link.ask(QStringLiteral("SELECT 2; SELECT 3")).sets.size(), 2);
    }
};

BATON_TEST(TstAskAhead)
#include "tst_askahead.moc"
