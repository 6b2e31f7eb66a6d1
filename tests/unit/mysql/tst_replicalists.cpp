// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "server/mysql/probe/probescript.h"
#include "server/mysql/remedies.h"
#include "tests/support/testmain.h"

#include <QTest>

using namespace baton;

namespace {

ResultSet list(const QString &column, const QStringList &values)
{
    QList<ResultSet::Row> rows;
    for (const QString &value : values)
        rows.append({value});
    return ResultSet({column}, rows);
}

QStringList texts(const QList<InstanceKey> &keys)
{
    QStringList list;
    for (const InstanceKey &key : keys)
        list << key.toString();
    return list;
}

} // namespace

class TstReplicaLists : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void gotcha_readersOfTheBinaryLog_data()
    {
        QTest::addColumn<QString>("self");
        QTest::addColumn<QString>("column");
        QTest::addColumn<QStringList>("readers");
        QTest::addColumn<QStringList>("replicas");
        const auto row = [](const char *name, const char *self, const char *column, const QStringList &readers,
                            const QStringList &replicas) {
            QTest::newRow(name) << QString::fromLatin1(self) << QString::fromLatin1(column) << readers << replicas;
        };
        const auto one = [](const char *text) { return QStringList{QString::fromLatin1(text)}; };
        row("host and port of the reader's socket", "db1", "host_and_port", one("db2:51234"), one("db2:3306"));
        row("a host alone", "db1", "host", one("db2"), one("db2:3306"));
        row("each once", "db1", "host", {QStringLiteral("db2"), QStringLiteral("db2")}, one("db2:3306"));
        row("an IPv6 address", "db1", "host_and_port", one("fe80::2:51234"), one("fe80::2:3306"));
        row("an IPv6 address in brackets", "db1", "host_and_port", one("[fe80::2]:51234"), one("fe80::2:3306"));
        row("the server itself", "db1", "host", one("db1"), {});
        row("a reader on the server's own machine", "db1", "host_and_port", one("127.0.0.1:51234"), {});
        row("a reader through the socket file", "127.0.0.1", "host_and_port", one("localhost"), {});
        row("another loopback address, of a server on one", "127.0.1.1", "host", one("127.0.1.2"),
            one("127.0.1.2:3306"));
        row("nobody", "db1", "host", {}, {});
    }
    void gotcha_readersOfTheBinaryLog()
    {
        QFETCH(QString, self);
        QFETCH(QString, column);
        QFETCH(QStringList, readers);
        Instance before;
        before.key = {self, 3306};
        before.replicas = {{QStringLiteral("gone"), 3306}};
        QTEST(texts(readAnswers({{Section::Dumpers}, {}}, {list(column, readers)}, before).replicas), "replicas");
    }

    void whoReportsANameCountsBeforeTheProcessList()
    {
        Instance before;
        before.key = {QStringLiteral("db1"), 3306};
        const ProbeScript both{{Section::Dumpers, Section::Replicas}, {}};
        const ResultSet readers = list(QStringLiteral("host"), {QStringLiteral("db9")});
        const ResultSet hosts({QStringLiteral("Host"), QStringLiteral("Port")},
                              {{QStringLiteral("db2"), QStringLiteral("3307")}});
        QCOMPARE(texts(readAnswers(both, {readers, hosts}, before).replicas), QStringList{QStringLiteral("db2:3307")});
        // Of two replicas one has no report_host: its port is known all the same.
        const ResultSet some({QStringLiteral("Host"), QStringLiteral("Port")},
                             {{QStringLiteral("db2"), QStringLiteral("3307")}, {QString(), QStringLiteral("3308")}});
        QCOMPARE(texts(readAnswers(both, {readers, some}, before).replicas),
                 (QStringList{QStringLiteral("db2:3307"), QStringLiteral("db9:3308")}));
        QCOMPARE(texts(readAnswers(both, {readers, ResultSet()}, before).replicas),
                 QStringList{QStringLiteral("db9:3306")});
        before.replicas = {{QStringLiteral("gone"), 3306}};
        QVERIFY(readAnswers({{Section::Replicas}, {}}, {ResultSet()}, before).replicas.isEmpty());
    }

    void credentials()
    {
        const auto available = [](const char *count) {
            const ResultSet set = list(QStringLiteral("credentials"), {QString::fromLatin1(count)});
            return readAnswers({{Section::Credentials}, {}}, {set}, {}).replicationCredentialsAvailable;
        };
        QVERIFY(available("1"));
        QVERIFY(!available("0"));
    }

    void whatItsMasterIsCalledStays()
    {
        const ResultSet status({QStringLiteral("Master_Host"), QStringLiteral("Master_Port")},
                               {{QStringLiteral("10.0.0.1"), QStringLiteral("3306")}});
        Instance before;
        Instance read = readAnswers({{Section::ReplicaStatus}, {}}, {status}, before);
        QCOMPARE(read.replication.master.host, QStringLiteral("10.0.0.1"));
        read.replication.master.host = QStringLiteral("db1");
        read = readAnswers({{Section::ReplicaStatus}, {}}, {status}, read);
        QCOMPARE(read.replication.master.host, QStringLiteral("db1"));
        read.replication.masterGiven.host = QStringLiteral("another");
        read = readAnswers({{Section::ReplicaStatus}, {}}, {status}, read);
        QCOMPARE(read.replication.master.host, QStringLiteral("10.0.0.1"));
    }

    void remedies_data()
    {
        QTest::addColumn<int>("number");
        QTest::addColumn<QString>("says");
        const auto row = [](int number, const char *says) {
            QTest::addRow("error %d", number) << number << QString::fromLatin1(says);
        };
        row(1040, "max_connections");
        row(1045, "MySQLTopologyPassword");
        row(1129, "FLUSH HOSTS");
        row(1130, "CREATE USER");
        row(1275, "old_passwords");
        row(2003, "bind_address");
        row(2005, "DNS");
        row(2026, "MySQLTopologySSLCAFile");
        row(2059, "caching_sha2_password");
        row(3159, "MySQLTopologyUseMixedTLS");
    }
    void remedies()
    {
        QFETCH(int, number);
        QFETCH(QString, says);
        QVERIFY2(remedyFor(number).contains(says), qPrintable(remedyFor(number)));
        QVERIFY(remedyFor(1062).isEmpty());
    }

    void theAccountOfAGrantIsQuoted()
    {
        const ServerVersion version = ServerVersion::parse(QStringLiteral("8.4.6"), {});
        QCOMPARE(grantFor(Section::Replicas, version, QStringLiteral("a@b'c@%")),
                 QStringLiteral("GRANT REPLICATION SLAVE ON *.* TO 'a@b''c'@'%'"));
        QVERIFY(grantFor(Section::Vital, version, QStringLiteral("a@b")).isEmpty());
    }
};

BATON_TEST(TstReplicaLists)
#include "tst_replicalists.moc"
