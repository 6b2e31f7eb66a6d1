// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "server/publishing/haproxyagent.h"
#include "tests/support/testmain.h"

#include <QTcpSocket>

using namespace baton;
using namespace Qt::StringLiterals;

class TstHaProxyAgent : public QObject
{
    Q_OBJECT

    static std::optional<bool> isMaster(const QString &cluster, const InstanceKey &key)
    {
        return cluster != u"my shop" ? std::nullopt : std::optional(key == InstanceKey{u"db1"_s, 3306});
    }

private Q_SLOTS:
    void answers_data()
    {
        QTest::addColumn<QByteArray>("sent");
        QTest::addColumn<QByteArray>("answer");
        QTest::newRow("the master") << "my shop db1:3306\n"_ba
                                    << "up\n"_ba;
        QTest::newRow("at the default port") << "my shop db1\r\n"_ba
                                             << "up\n"_ba;
        QTest::newRow("another one") << "my shop db1:3307\n"_ba
                                     << "down #not the master\n"_ba;
        QTest::newRow("not known yet") << "blog db1\n"_ba
                                       << "#this node knows no master of that cluster\n"_ba;
        QTest::newRow("no cluster") << "db1:3306\n"_ba
                                    << "down #agent-send must be: ALIAS HOST:PORT\n"_ba;
        QTest::newRow("no end of the line") << QByteArray(1000, 'x') << QByteArray();
    }
    void answers()
    {
        QFETCH(QByteArray, sent);
        HaProxyAgent agent(3306, isMaster);
        QVERIFY(agent.listen(u"127.0.0.1:0"_s).ok());
        QTcpSocket check;
        check.connectToHost(QHostAddress::LocalHost, agent.port());
        QVERIFY(check.waitForConnected());
        check.write(sent);
        check.flush();
        QTRY_COMPARE(check.state(), QAbstractSocket::UnconnectedState);
        QTEST(check.readAll(), "answer");
    }

    void aPortInUseIsNamed()
    {
        HaProxyAgent first(3306, isMaster), second(3306, isMaster);
        QVERIFY(first.listen(u"127.0.0.1:0"_s).ok());
        const QString address = u"127.0.0.1:%1"_s.arg(first.port());
        const Status bound = second.listen(address);
        QVERIFY(!bound.ok());
        QVERIFY(bound.error().message.contains(address));
    }
};

BATON_TEST(TstHaProxyAgent)
#include "tst_haproxyagent.moc"
