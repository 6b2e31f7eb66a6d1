// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "model/analysis/hangingwrites.h"

#include "tests/support/fleetbuilder.h"
#include "tests/support/testmain.h"

using namespace baton;
using namespace baton::test;

/// Whether writes hang on a server, as successive looks at its sessions show.
class TstHangingWrites : public QObject
{
    Q_OBJECT

    /// What a server shows at one look.
    struct Look {
        QStringList waiting;
        qint64 ended = 0;
    };

    /// Takes one look each second; returns the result of the last.
    static WriteTrouble after(const QList<Look> &looks)
    {
        HangingWrites writes;
        WriteTrouble trouble;
        Duration passed = 0s;
        for (const Look &look : looks) {
            trouble = writes.look(look.waiting, look.ended, at(passed));
            passed += 1s;
        }
        return trouble;
    }

    static QList<Look> hanging(const QString &state, int seconds)
    {
        return QList<Look>(seconds + 1, Look{{state}, 42});
    }

private Q_SLOTS:
    /// As MySQL 5.6 and 9.7 and MariaDB 10.11 and 11.8 show it.
    void statesTellWhatIsWrong_data()
    {
        QTest::addColumn<QString>("state");
        QTest::addColumn<WriteHindrance>("hindrance");
        QTest::addColumn<QString>("text");
        const auto row = [](const char *state, WriteHindrance hindrance, const char *text) {
            QTest::newRow(state) << QString::fromLatin1(state) << hindrance << QString::fromLatin1(text);
        };
        row("waiting for handler commit", WriteHindrance::Storage, "commits do not end");
        row("query end", WriteHindrance::Storage, "commits do not end");
        row("Commit", WriteHindrance::Storage, "commits do not end");
        row("Waiting for someone to free space", WriteHindrance::Storage, "its disk is full");
        row("Waiting for semi-sync ACK from replica", WriteHindrance::Acknowledgement, "no replica acknowledges");
        row("Waiting for global read lock", WriteHindrance::Lock, "a session has locked all tables");
        row("updating", WriteHindrance::None, "");
    }
    void statesTellWhatIsWrong()
    {
        QFETCH(QString, state);
        QFETCH(QString, text);
        const WriteTrouble trouble = after(hanging(state, 5));
        QTEST(trouble.hindrance, "hindrance");
        QVERIFY2(trouble.text.contains(text), qPrintable(trouble.text));
        QCOMPARE(trouble.since, trouble ? at(0s) : kNever);
        QVERIFY(!after(hanging(state, 4)));
    }

    /// At each look a transaction commits, and each time it is another one.
    void whoIsBusyDoesNotHang()
    {
        QList<Look> looks;
        for (int second = 0; second <= 30; ++second)
            looks.append({{QStringLiteral("Commit")}, second});
        QVERIFY(!after(looks));
        looks.append(QList<Look>(6, looks.last()));
        QCOMPARE(after(looks).since, at(30s));
    }

    void whatKeepsTheOthersWaitingIsTold()
    {
        const QStringList states{QStringLiteral("Commit"), QStringLiteral("Waiting for global read lock"),
                                 QStringLiteral("Waiting for someone to free space")};
        const WriteTrouble full = after(QList<Look>(6, Look{states, 0}));
        QCOMPARE(full.hindrance, WriteHindrance::Storage);
        QVERIFY(full.text.contains(u"its disk is full"));
        const QStringList locked = states + QStringList{QStringLiteral("Waiting for semi-sync ACK from slave")};
        QCOMPARE(after(QList<Look>(6, Look{locked, 0})).hindrance, WriteHindrance::Acknowledgement);
    }

    void itEndsWithTheWait()
    {
        QList<Look> looks = hanging(QStringLiteral("query end"), 20);
        QVERIFY(after(looks));
        looks.append({{}, 42});
        QVERIFY(!after(looks));
    }

    void errorsOfFullDisks()
    {
        QVERIFY(saysDiskFull(1114, QStringLiteral("The table '/tmp/#sql2c90_20_0' is full")));
        QVERIFY(saysDiskFull(1030, QStringLiteral("Got error 28 from storage engine")));
        QVERIFY(
            saysDiskFull(3, QStringLiteral("Error writing file 'b.000001' (Errcode: 28 \"No space left on device\")")));
        QVERIFY(!saysDiskFull(1030, QStringLiteral("Got error 168 from storage engine")));
        QVERIFY(!saysDiskFull(1045, QStringLiteral("Access denied")));
    }
};

BATON_TEST(TstHangingWrites)
#include "tst_hangingwrites.moc"
