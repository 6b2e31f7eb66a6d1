// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "server/client/clientwords.h"
#include "tests/support/testmain.h"

using namespace baton;
using namespace Qt::StringLiterals;

class TstClientWords : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void aCommandBecomesTheClients_data()
    {
        QTest::addColumn<QString>("typed");
        QTest::addColumn<QString>("words");
        QTest::newRow("a server") << u"start-replica db1"_s << u"-c start-replica -i db1"_s;
        QTest::newRow("a cluster") << u"topology shop --json"_s << u"-c topology -alias shop -output=json"_s;
        QTest::newRow("a job") << u"abort-job 3 --yes"_s << u"-c abort-job -job 3"_s;
        QTest::newRow("flags first") << u"relocate --to=db2 --config f db1"_s << u"-c relocate -d db2 -i db1"_s;
        QTest::newRow("the old flags") << u"relocate -i db1 -d db2"_s << u"-c relocate -i db1 -d db2"_s;
        QTest::newRow("the service first") << u"--config f --api=u clusters"_s << u"-c clusters -api u"_s;
        QTest::newRow("a verb") << u"rejoin db1"_s << QString();
        QTest::newRow("the old form") << u"-c topology"_s << QString();
        QTest::newRow("no command") << u"topologie"_s << QString();
    }
    void aCommandBecomesTheClients()
    {
        QFETCH(QString, typed);
        QTEST(asClientWords(typed.split(u' ')).value_or(ClientWords()).words.join(u' '), "words");
    }

    void aPreviewRepeatsNeitherItselfNorAPassword()
    {
        const QString repeated = asClientWords(u"relocate db1 --to db2 --dry-run -b ann:secret"_s.split(u' '))
                                     .value_or(ClientWords())
                                     .repeated.join(u' ');
        QVERIFY2(repeated.startsWith(u"relocate db1 --to db2 -b ") && !repeated.contains(u"secret"),
                 qPrintable(repeated));
    }
};

BATON_TEST(TstClientWords)
#include "tst_clientwords.moc"
