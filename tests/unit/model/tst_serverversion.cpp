// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "model/topology/serverversion.h"
#include "tests/support/testmain.h"

using namespace baton;

class TstServerVersion : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void parsing_data()
    {
        QTest::addColumn<QString>("version");
        QTest::addColumn<QString>("comment");
        QTest::addColumn<QString>("flavor");
        QTest::addColumn<QString>("numbers");
        const auto row = [](const char *version, const char *comment, const char *flavor, const char *numbers) {
            QTest::addRow("%s %s", version, comment) << QString::fromLatin1(version) << QString::fromLatin1(comment)
                                                     << QString::fromLatin1(flavor) << QString::fromLatin1(numbers);
        };
        row("10.11.6-MariaDB-0+deb12u1-log", "Debian 12", "MariaDB", "10.11.6");
        row("5.5.5-10.11.6-MariaDB", "", "MariaDB", "10.11.6");
        row("5.5.5-10.4.3-MariaDB-log", "mariadb.org binary distribution", "MariaDB", "10.4.3");
        row("11.8.2", "mariadb.org binary distribution", "MariaDB", "11.8.2");
        row("9.7.0", "(Debian)", "MySQL", "9.7.0");
        row("8.0.36", "MySQL Community Server - GPL", "MySQL", "8.0.36");
        row("8.0.36-28", "Percona Server (GPL), Release 28", "Percona", "8.0.36");
        row("5.6.51-log", "MySQL Community Server (GPL)", "MySQL", "5.6.51");
        row("5.7.9-ndb-7.5.2", "", "MySQL", "5.7.9");
        row("5.5.5", "Source distribution", "MySQL", "5.5.5");
        row("5.5.5-m3", "Source distribution", "MySQL", "5.5.5");
        row("22.08.4-maxscale", "", "MaxScale", "22.8.4");
        row("8.4", "", "MySQL", "8.4.0");
        row("8.0.11-TiDB-v7", "", "MySQL", "8.0.11");
        row("", "", "unknown", "0.0.0");
        row("Unknown", "", "unknown", "0.0.0");
        row("8", "", "unknown", "0.0.0");
        row(".8.0", "", "unknown", "0.0.0");
        row("99999999999.1.1", "", "unknown", "0.0.0");
    }

    void parsing()
    {
        QFETCH(QString, version);
        QFETCH(QString, comment);
        const ServerVersion parsed = ServerVersion::parse(version, comment);
        QTEST(toString(parsed.flavor()), "flavor");
        const QString numbers = QStringLiteral("%1.%2.%3").arg(parsed.major()).arg(parsed.minor()).arg(parsed.patch());
        QTEST(numbers, "numbers");
        QCOMPARE(parsed.text(), version);
    }

    void comparingIsNumeric()
    {
        const auto v = [](const char *text) { return ServerVersion::parse(QString::fromLatin1(text)); };
        QVERIFY(ServerVersion::compareMajor(v("10.11.1"), v("10.6.20")) > 0);
        QVERIFY(ServerVersion::compareMajor(v("9.7.0"), v("10.2.1-MariaDB")) < 0);
        QVERIFY(ServerVersion::compareMajor(v("8.0.36"), v("8.0.11")) == 0);
        QVERIFY(v("8.0.26").isAtLeast(8, 0, 26));
        QVERIFY(!v("8.0.25").isAtLeast(8, 0, 26));
        QVERIFY(v("10.0.0-MariaDB").isAtLeast(9, 7));
        QVERIFY(v("8.4").isAtLeast(8));
        QCOMPARE(v("10.11.6-MariaDB").majorText(), QStringLiteral("10.11"));
        QCOMPARE(ServerVersion().majorText(), QStringLiteral("0.0"));
    }

    void families()
    {
        QVERIFY(ServerVersion::parse(QStringLiteral("8.0.36"), QStringLiteral("Percona Server")).isMySqlFamily());
        QVERIFY(ServerVersion::parse(QStringLiteral("8.0.36")).isMySqlFamily());
        QVERIFY(!ServerVersion::parse(QStringLiteral("10.11.6-MariaDB")).isMySqlFamily());
        QVERIFY(ServerVersion::parse(QStringLiteral("10.11.6-MariaDB")).isMariaDb());
        QVERIFY(!ServerVersion().isMySqlFamily());
    }
};

BATON_TEST(TstServerVersion)
#include "tst_serverversion.moc"
