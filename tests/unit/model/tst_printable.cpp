// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "model/text/nearestword.h"
#include "model/text/printable.h"
#include "tests/support/testmain.h"

using namespace baton;
using namespace Qt::StringLiterals;

class TstPrintable : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void staysOnItsLine_data()
    {
        QTest::addColumn<QString>("text");
        QTest::addColumn<QString>("line");
        QTest::newRow("plain") << u"B\u00fccher \U0001F600 100%"_s << u"B\u00fccher \U0001F600 100%"_s;
        QTest::newRow("a row of its own") << u"a\nb\tc\r"_s << u"a\\nb\\tc\\x0d"_s;
        QTest::newRow("a terminal's colours") << u"\x1b[31mred"_s << u"\\x1b[31mred"_s;
        QTest::newRow("other line breaks") << u"a\u2028b\u0085"_s << u"a\\u2028b\\u0085"_s;
    }
    void staysOnItsLine()
    {
        QFETCH(QString, text);
        QTEST(printable(text), "line");
    }

    void layoutStaysInSeveralLines()
    {
        QCOMPARE(printableLines(u"a\tb\nc\x1b[2J\u009b\u2028"_s), u"a\tb\nc\\x1b[2J\\u009b\u2028"_s);
    }

    void slipsFindTheirWord()
    {
        const QStringList words{u"db1:3306"_s, u"db2:3306"_s, u"shop"_s};
        QCOMPARE(nearestWord(u"bd2:3306"_s, words), u"db2:3306"_s);
        QCOMPARE(nearestWord(u"SHPO"_s, words), u"shop"_s);
        QCOMPARE(didYouMean(u"elsewhere:3307"_s, words), QString());
        QCOMPARE(didYouMean(u"shp"_s, words), u"; did you mean shop?"_s);
    }
};

BATON_TEST(TstPrintable)
#include "tst_printable.moc"
