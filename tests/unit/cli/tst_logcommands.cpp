// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "tests/support/loggedsession.h"
#include "tests/unit/cli/commandtest.h"

using namespace baton;
using namespace baton::test;
using namespace Qt::StringLiterals;

static const QString kMark = u"drop view if exists `_asc:1`"_s;

/// db1 is the master of db2 and db3; db4 is another master.
class TstLogCommands : public CommandTest
{
    Q_OBJECT

    QHash<QString, Instance> m_servers;
    QHash<QString, std::function<void(LoggedSession &)>> m_logs; ///< by host
    std::function<std::unique_ptr<Session>()> m_other;           ///< instead of the logs

    QString run(const QString &words)
    {
        const auto probe = [this](const InstanceKey &key) -> std::optional<Server> {
            if (!m_servers.contains(key.host))
                return {};
            Server server;
            server.instance = m_servers.value(key.host);
            return server;
        };
        const auto connect = [this](const InstanceKey &key) {
            if (m_other)
                return m_other();
            auto session = std::make_unique<LoggedSession>();
            m_logs.value(key.host)(*session);
            return std::unique_ptr<Session>(std::move(session));
        };
        return runOn(QStringList{u"-c"_s} + words.split(u' '), probe, connect);
    }

    void server(const QString &host, const QString &master, const Coordinates &relayed)
    {
        Instance instance;
        instance.key = {host, 3306};
        instance.version = ServerVersion::parse(u"8.4.3"_s);
        instance.logBin = instance.logReplicaUpdates = true;
        instance.binlogFormat = u"ROW"_s;
        instance.binlog = {host + u".1"_s, 304};
        if (!master.isEmpty()) {
            instance.replication.master = {master, 3306};
            instance.replication.read = {u"db1.1"_s, 4};
            instance.replication.relayLog = relayed;
        }
        m_servers.insert(host, instance);
    }

private Q_SLOTS:
    void init()
    {
        configure(", \"PseudoGTIDPattern\": \"drop view .*_asc:\", \"SkipBinlogEventsContaining\": [\"only here\"]");
        m_other = {};
        server(u"db1"_s, {}, {});
        server(u"db2"_s, u"db1"_s, {u"relay.1"_s, 304});
        server(u"db3"_s, u"db1"_s, {u"relay.1"_s, 304});
        server(u"db4"_s, {}, {});
        const auto relayed = [](const QStringList &lines) { return logOf(u"relay.1"_s, lines); };
        m_logs[u"db1"_s] = [](LoggedSession &one) {
            one.binary(u"db1.1"_s, {u"Query "_s + kMark, u"Query a"_s, u"Query b"_s});
        };
        m_logs[u"db2"_s] = [relayed](LoggedSession &one) {
            one.binary(u"db2.1"_s, {u"Query "_s + kMark, u"Query only here"_s, u"Query a"_s})
                .relay(relayed({u"Query "_s + kMark, u"Query a"_s, u"Query b"_s, u"Query c"_s}));
        };
        m_logs[u"db3"_s] = [relayed](LoggedSession &one) {
            one.binary(u"db3.1"_s, {u"Query "_s + kMark, u"Query a"_s, u"Query b"_s})
                .relay(relayed({u"Query "_s + kMark, u"Query a"_s, u"Query b"_s}));
        };
    }

    void findsEntries()
    {
        QCOMPARE(run(u"last-pseudo-gtid -i db1"_s), u"db1.1:4:"_s + kMark + u'\n');
        QCOMPARE(run(u"last-pseudo-gtid -i db2 -skip-binlog-search"_s), u"relay.1:4:"_s + kMark + u'\n');
        m_servers[u"db2"_s].logReplicaUpdates = false;
        QCOMPARE(run(u"last-pseudo-gtid -i db2"_s), u"relay.1:4:"_s + kMark + u'\n');
        QCOMPARE(run(u"find-binlog-entry -i db1 -pattern a"_s), u"db1.1:104\n"_s);
        QCOMPARE(run(u"find-binlog-entry -i db1 -pattern drop"_s), QString());
        QCOMPARE(m_fatal, u"No such entry in the binary logs of db1:3306"_s);
        QCOMPARE(run(u"find-binlog-entry -i db1"_s), QString());
        QCOMPARE(m_fatal, u"No pattern given"_s);
        configure({});
        QCOMPARE(run(u"last-pseudo-gtid -i db1"_s), QString());
        QVERIFY2(m_fatal.startsWith(u"PseudoGTIDPattern is not configured"), qPrintable(m_fatal));
    }

    void tellsWhatWasExecutedLast()
    {
        QCOMPARE(run(u"last-executed-relay-entry -i db2"_s),
                 u"{file:relay.1 pos:204 type:Query end_log_pos:304 info:b}:304\n"_s);
        QCOMPARE(run(u"last-executed-relay-entry -i db1"_s), QString());
        QCOMPARE(m_fatal, u"db1:3306 does not replicate: it has no relay logs"_s);
        QCOMPARE(run(u"last-executed-relay-entry -i db9"_s), QString());
        QVERIFY2(m_fatal.contains(u"nobody at db9:3306"_s), qPrintable(m_fatal));
    }

    void correlatesRelayLogs()
    {
        QCOMPARE(run(u"correlate-relaylog-pos -i db2 -d db3"_s), u"relay.1:204;relay.1:204;relay.1:304\n"_s);
        QCOMPARE(run(u"correlate-relaylog-pos -i db2 -d db3 -binlog relay.1:104"_s),
                 u"relay.1:104;relay.1:104;relay.1:204\n"_s);
        QCOMPARE(run(u"correlate-relaylog-pos -i db2 -d db3 -binlog relay.1:304"_s), QString());
        QCOMPARE(m_fatal, u"Query \"c\" is not in the relay logs"_s);
        QCOMPARE(run(u"correlate-relaylog-pos -i db2 -d db1"_s), QString());
        QVERIFY2(m_fatal.contains(u"are no siblings"), qPrintable(m_fatal));
        QCOMPARE(run(u"correlate-relaylog-pos -i db2"_s), QString());
        QVERIFY2(m_fatal.startsWith(u"Cannot deduce target instance"), qPrintable(m_fatal));
    }

    void correlatesBinaryLogs()
    {
        QCOMPARE(run(u"correlate-binlog-pos -i db2 -d db1"_s), u"db1.1:204\n"_s);
        QCOMPARE(run(u"correlate-binlog-pos -i db3 -d db2 -binlog db3.1:204"_s), u"db2.1:304\n"_s);
        QCOMPARE(run(u"correlate-binlog-pos -i db3 -d db2"_s), QString());
        QVERIFY2(m_fatal.contains(u"it is behind"), qPrintable(m_fatal));
        QCOMPARE(run(u"correlate-binlog-pos -i db2 -d db1 -skip-binlog-search"_s), u"db1.1:304\n"_s);
        QCOMPARE(run(u"correlate-binlog-pos -i db2 -d db1 -binlog other.1:4"_s), QString());
        QCOMPARE(m_fatal, u"db2:3306 has no log other.1"_s);
        QCOMPARE(run(u"correlate-binlog-pos -i db2 -d db2"_s), QString());
        QCOMPARE(run(u"correlate-binlog-pos -i db2 -d db1 -binlog nonsense"_s), QString());
        QVERIFY2(m_fatal.contains(u"not a binary log position"), qPrintable(m_fatal));
        m_servers[u"db2"_s].binlogFormat = u"STATEMENT"_s; // what it received is in the master's format
        QCOMPARE(run(u"correlate-binlog-pos -i db2 -d db1"_s), u"db1.1:304\n"_s);
    }

    void waitsForAPosition()
    {
        const auto answer = [this](const std::optional<QString> &waited) {
            m_other = [waited] {
                auto session = std::make_unique<ScriptedSession>();
                session->then({ResultSet({u"waited"_s}, {ResultSet::Row{waited}})});
                return std::unique_ptr<Session>(std::move(session));
            };
        };
        answer(u"3"_s);
        QCOMPARE(run(u"master-pos-wait -i db2 -binlog db1.1:104"_s), u"db2:3306\n"_s);
        QCOMPARE(run(u"master-pos-wait -i db2 -binlog db1.1:104 -output json"_s),
                 u"{\"Hostname\":\"db2\",\"Port\":3306}\n"_s);
        QCOMPARE(run(u"master-pos-wait -i db2"_s), QString());
        QCOMPARE(m_fatal, u"No position given: -binlog file:pos"_s);
        answer({});
        QCOMPARE(run(u"master-pos-wait -i db2 -binlog db1.1:104"_s), QString());
        QCOMPARE(m_fatal, u"db2:3306: replication does not run, so that db1.1:104 is never reached"_s);
        Replication &link = m_servers[u"db2"_s].replication;
        link.ioThread = link.sqlThread = ThreadState::Running;
        QCOMPARE(run(u"master-pos-wait -i db2 -binlog mysql-bin.1:4"_s), QString());
        QCOMPARE(m_fatal, u"db2:3306 cannot wait for mysql-bin.1:4: its master writes to db1.1"_s);
    }

    void printsJson()
    {
        const auto position = [](const QString &file, int at, int type) {
            return u"{\"LogFile\":\"%1\",\"LogPos\":%2,\"Type\":%3}"_s.arg(file).arg(at).arg(type);
        };
        QCOMPARE(run(u"last-pseudo-gtid -i db1 -output json"_s), u'"' + kMark + u"\"\n"_s);
        QCOMPARE(run(u"find-binlog-entry -i db1 -pattern a -output json"_s), position(u"db1.1"_s, 104, 0) + u'\n');
        QCOMPARE(run(u"correlate-binlog-pos -i db2 -d db1 -output json"_s), position(u"db1.1"_s, 204, 0) + u'\n');
        const QString event =
            u"{\"Coordinates\":%1,\"NextEventPos\":304,\"EndLogPos\":304,\"EventType\":\"Query\",\"Info\":\"b\"}"_s.arg(
                position(u"relay.1"_s, 204, 1));
        QCOMPARE(run(u"last-executed-relay-entry -i db2 -output json"_s), event + u'\n');
        QCOMPARE(run(u"correlate-relaylog-pos -i db2 -d db3 -output json"_s), u"[%1,%1]\n"_s.arg(event));
    }

    void tellsErrorsOfServers()
    {
        m_other = [] {
            auto session = std::make_unique<ScriptedSession>();
            session->then({}, ScriptedSession::error(1227));
            return std::unique_ptr<Session>(std::move(session));
        };
        for (const QString &command :
             {u"last-pseudo-gtid -i db2"_s, u"last-executed-relay-entry -i db2"_s,
              u"correlate-binlog-pos -i db2 -d db1"_s, u"find-binlog-entry -i db1 -pattern a"_s}) {
            QCOMPARE(run(command), QString());
            QCOMPARE(m_fatal, u"error 1227"_s);
        }
    }
};

BATON_TEST(TstLogCommands)
#include "tst_logcommands.moc"
