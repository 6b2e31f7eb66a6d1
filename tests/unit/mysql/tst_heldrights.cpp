// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "server/mysql/heldrights.h"
#include "tests/support/testmain.h"

using namespace baton;
using namespace Qt::StringLiterals;

class TstHeldRights : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void whatAFailoverLacks_data()
    {
        QTest::addColumn<QString>("version");
        QTest::addColumn<QStringList>("shown");
        QTest::addColumn<QStringList>("missing");
        const QString mariaDb = u"10.11.6-MariaDB"_s;
        const QString mariaDbRights =
            u"GRANT RELOAD, PROCESS, BINLOG MONITOR, REPLICATION SLAVE ADMIN, SLAVE MONITOR%1 ON *.* TO `b`@`%` IDENTIFIED BY PASSWORD '*A'"_s;
        const QString mySql = u"9.7.0"_s;
        QTest::newRow("nothing") << mariaDb << QStringList{mariaDbRights.arg(u", READ_ONLY ADMIN"_s)} << QStringList{};
        QTest::newRow("read_only") << mariaDb << QStringList{mariaDbRights.arg(QString())}
                                   << QStringList{u"READ_ONLY ADMIN"_s};
        QTest::newRow("the newer names")
            << u"11.8.2-MariaDB"_s
            << QStringList{u"GRANT RELOAD, REPLICATION REPLICA ADMIN, REPLICA MONITOR, READ_ONLY ADMIN ON *.* TO `b`@`%`"_s}
            << QStringList{};
        QTest::newRow("everything") << mariaDb
                                    << QStringList{u"GRANT ALL PRIVILEGES ON *.* TO `b`@`%` WITH GRANT OPTION"_s}
                                    << QStringList{};
        QTest::newRow("by a role")
            << mariaDb
            << QStringList{u"GRANT `dba` TO `b`@`%`"_s, u"GRANT USAGE ON *.* TO `b`@`%`"_s,
                           u"GRANT RELOAD, SLAVE MONITOR, REPLICATION SLAVE ADMIN, READ_ONLY ADMIN ON *.* TO `dba`"_s}
            << QStringList{};
        const QString super = u"GRANT SUPER, RELOAD, SLAVE MONITOR ON *.* TO `b`@`%`"_s;
        QTest::newRow("SUPER of MariaDB 10.6") << u"10.6.1-MariaDB"_s << QStringList{super} << QStringList{};
        QTest::newRow("SUPER of MariaDB 10.11") << mariaDb << QStringList{super} << QStringList{u"READ_ONLY ADMIN"_s};
        QTest::newRow("SUPER of MariaDB 11") << u"11.4.2-MariaDB"_s << QStringList{super}
                                             << QStringList{u"REPLICATION SLAVE ADMIN"_s, u"READ_ONLY ADMIN"_s};
        QTest::newRow("SUPER resets no replica")
            << mySql << QStringList{u"GRANT PROCESS, SUPER ON *.* TO `b`@`%`"_s} << QStringList{u"RELOAD"_s};
        QTest::newRow("orchestrator's account")
            << mySql << QStringList{u"GRANT RELOAD, PROCESS, SUPER, REPLICATION SLAVE ON *.* TO `b`@`%`"_s}
            << QStringList{};
        QTest::newRow("two lines")
            << mySql
            << QStringList{u"GRANT RELOAD, PROCESS ON *.* TO `b`@`%`"_s,
                           u"GRANT REPLICATION_SLAVE_ADMIN,SYSTEM_VARIABLES_ADMIN ON *.* TO `b`@`%`"_s}
            << QStringList{};
        QTest::newRow("rights to one schema say nothing")
            << mySql
            << QStringList{u"GRANT USAGE ON *.* TO `b`@`%`"_s, u"GRANT ALL PRIVILEGES ON `shop`.* TO `b`@`%`"_s}
            << QStringList{u"REPLICATION_SLAVE_ADMIN"_s, u"SYSTEM_VARIABLES_ADMIN"_s, u"RELOAD"_s};
        QTest::newRow("MySQL 5.7") << u"5.7.44"_s << QStringList{u"GRANT RELOAD, PROCESS ON *.* TO 'b'@'%'"_s}
                                   << QStringList{u"SUPER"_s};
        QTest::newRow("a response of another kind is no missing right")
            << mySql << QStringList{u"?"_s} << QStringList{};
    }
    void whatAFailoverLacks()
    {
        QFETCH(QString, version);
        QFETCH(QStringList, shown);
        QFETCH(QStringList, missing);
        QStringList statements;
        for (const QString &right : std::as_const(missing))
            statements << u"GRANT %1 ON *.* TO 'b'@'%'"_s.arg(right);
        QCOMPARE(rightsMissingForFailover(shown, ServerVersion::parse(version, u"Community"_s), u"b@%"_s), statements);
    }
};

BATON_TEST(TstHeldRights)
#include "tst_heldrights.moc"
