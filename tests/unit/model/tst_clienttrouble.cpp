// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "model/base/clienttrouble.h"
#include "tests/support/testmain.h"

using namespace baton;

class TstClientTrouble : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    /// As MariaDB Connector/C 3.3 says it, and as receivers of MariaDB 10.11 and MySQL 9.7 repeat it.
    void troubles_data()
    {
        QTest::addColumn<int>("number");
        QTest::addColumn<QString>("said");
        QTest::addColumn<int>("trouble");
        const auto row = [](int number, const char *said, ClientTrouble trouble) {
            QTest::newRow(said) << number << QString::fromLatin1(said) << int(trouble);
        };
        using T = ClientTrouble;
        row(2002, "Can't connect to server on '127.0.0.1' (115)", T::None);
        row(2003, "message: Can't connect to server on '10.0.0.1' (111 \"Connection refused\")", T::None);
        row(2002, "Can't connect to server on '10.0.0.1' (113)", T::None);
        row(2002, "Can't connect to server on '10.0.0.1' (101)", T::Route);
        row(2003, "Message: Can't connect to MySQL server on '10.0.0.1:3306' (101)", T::Route);
        row(2002, "Can't connect to server on '127.0.0.1' (99)", T::Ports);
        row(2004, "Can't create TCP/IP socket (24)", T::Files);
        row(2001, "Can't create UNIX socket (23)", T::Files);
        row(2004, "Can't create TCP/IP socket (105)", T::Memory);
        row(2004, "Can't create TCP/IP socket", T::Connector);
        row(2005, "Unknown server host 'db1' (-3)", T::Resolver);
        row(2005, "Unknown server host 'db2' (-11)", T::Resolver);
        row(2005, "Unknown server host 'db1' (-2)", T::None);
        row(2013, "Lost connection to server at 'handshake' (24)", T::None);
        row(5001, "the client's own address cannot be bound", T::Connector);
        row(5010, "a plugin that is not allowed", T::None);
        row(5013, "an answer that could not be read", T::None);
        row(1040, "Too many connections", T::None);
        row(0, "", T::None);
    }
    void troubles()
    {
        QFETCH(int, number);
        QFETCH(QString, said);
        QTEST(int(clientTroubleOf(number, said)), "trouble");
    }
};

BATON_TEST(TstClientTrouble)

#include "tst_clienttrouble.moc"
