// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "model/text/quotedtext.h"
#include "model/text/textwidth.h"
#include "tests/support/testmain.h"

using namespace baton;
using namespace Qt::StringLiterals;

class TstTexts : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void widths()
    {
        QCOMPARE(displayWidth(u""), 0);
        QCOMPARE(displayWidth(u"db1"), 3);
        QCOMPARE(displayWidth(u"‡é"), 2);
        QCOMPARE(displayWidth(u"e\u0301"), 1); // a combining accent
        QCOMPARE(displayWidth(u"商店"), 4);
        QCOMPARE(displayWidth(u"한글カナ"), 8);
        QCOMPARE(displayWidth(u"ＤＢ"), 4); // full-width letters
        QCOMPARE(displayWidth(u"😀"), 2);
        QCOMPARE(displayWidth(u"\u200b"), 0); // zero-width space
    }

    void padding()
    {
        QCOMPARE(padToWidth(u"商"_s, 4), u"商  "_s);
        QCOMPARE(padToWidth(u"商"_s, 4, true), u"  商"_s);
        QCOMPARE(padToWidth(u"long"_s, 2), u"long"_s);
    }

    void tables()
    {
        QCOMPARE(tabulate({{u"a"_s, u"1"_s, u"x"_s}, {u"bbb"_s, u"22"_s}}, {1}),
                 QStringList({u"a  | 1|x"_s, u"bbb|22"_s}));
        QVERIFY(tabulate({}, {}).isEmpty());
    }

    void quoting_data()
    {
        QTest::addColumn<QString>("text");
        QTest::addColumn<QString>("literal");
        QTest::newRow("empty") << QString() << QString();
        QTest::newRow("plain") << u"error connecting"_s << u"\"error connecting\""_s;
        QTest::newRow("quotes") << u"a 'b' \"c\" \\"_s << u"\"a 'b' \\\"c\\\" \\\\\""_s;
        QTest::newRow("controls") << u"\a\b\f\n\r\t\v"_s << u"\"\\a\\b\\f\\n\\r\\t\\v\""_s;
        QTest::newRow("other controls") << u"\x1b\x7f"_s << u"\"\\x1b\\x7f\""_s;
        QTest::newRow("beyond ASCII") << u"é世"_s << u"\"\\u00e9\\u4e16\""_s;
        QTest::newRow("beyond 16 bits") << u"😀"_s << u"\"\\U0001f600\""_s;
    }

    void quoting()
    {
        QFETCH(QString, text);
        QFETCH(QString, literal);
        QCOMPARE(quotedAscii(text), literal);
        QCOMPARE(unquotedAscii(literal), text);
    }

    void whatIsNoLiteralStays()
    {
        for (const char *text : {"plain", "\"", "\"a\\\"", "\"\\q\"", "\"\\u12\"", "\"\\xzz\"", "\"\\u00e\"",
                                 "\"\\ud83d\"", "\"\\U00110000\""})
            QCOMPARE(unquotedAscii(QString::fromLatin1(text)), QString::fromLatin1(text));
    }
};

BATON_TEST(TstTexts)
#include "tst_texts.moc"
