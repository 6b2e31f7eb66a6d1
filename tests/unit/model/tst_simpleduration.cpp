// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "model/text/simpleduration.h"
#include "tests/support/testmain.h"

using namespace baton;

class TstSimpleDuration : public QObject
{
    Q_OBJECT
private Q_SLOTS:
    void reads_data()
    {
        QTest::addColumn<QString>("text");
        QTest::addColumn<qint64>("seconds");
        const auto row = [](const char *text, qint64 seconds) {
            QTest::newRow(text) << QString::fromLatin1(text) << seconds;
        };
        row("", 0);
        row("0s", 0);
        row("30s", 30);
        row("10m", 600);
        row("2h", 7200);
        row("1d", 86400);
        row("1w", 604800);
        row("007m", 420);
        row("5200w", qint64(5200) * 604800);
    }
    void reads()
    {
        QFETCH(QString, text);
        QFETCH(qint64, seconds);
        const auto duration = parseSimpleDuration(text);
        QVERIFY(duration.ok());
        QVERIFY(*duration == std::chrono::seconds(seconds));
    }

    void refuses_data()
    {
        QTest::addColumn<QString>("text");
        for (const char *text : {"10", "m", "-1h", "+1h", "1.5h", "1 h", " 1h", "1h ", "1y", "1H", "1h30m", "soon",
                                 "0x1s", "99999999999999999999s", "99999999999w"})
            QTest::newRow(text) << QString::fromLatin1(text);
        QTest::newRow("other digits") << QStringLiteral("٣s");
    }
    void refuses()
    {
        QFETCH(QString, text);
        const auto duration = parseSimpleDuration(text);
        QVERIFY(!duration.ok());
        QCOMPARE(duration.error().message,
                 QStringLiteral("Cannot parse simple time: %1. Write a number and s, m, h, d or w, as 2h").arg(text));
    }
};

BATON_TEST(TstSimpleDuration)
#include "tst_simpleduration.moc"
