// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "tests/support/scriptedsession.h"
#include "tests/unit/cli/commandtest.h"

using namespace baton;
using namespace baton::test;
using namespace Qt::StringLiterals;

static const QString kMaster = u"aaaaaaaa-0000-0000-0000-000000000000"_s;
static const QString kReplica = u"bbbbbbbb-0000-0000-0000-000000000000"_s;

class TstBinlogCommands : public CommandTest
{
    Q_OBJECT

    QHash<InstanceKey, Server> m_servers;
    std::function<void(ScriptedSession &)> m_script;

    QString run(const QStringList &words)
    {
        return runOn(
            words,
            [this](const InstanceKey &key) {
                return m_servers.contains(key) ? std::optional(m_servers.value(key)) : std::nullopt;
            },
            [this](const InstanceKey &) {
                auto session = std::make_unique<ScriptedSession>();
                m_script(*session);
                return session;
            });
    }

    void server(const QString &host, const QString &uuid, const QString &executed, const QString &master = {})
    {
        Server server;
        server.instance.key = {host, 3306};
        server.instance.serverUuid = uuid;
        server.instance.version = ServerVersion::parse(u"8.4.3"_s);
        server.instance.gtidExecuted = executed;
        if (!master.isEmpty()) {
            server.instance.replication.master = {master, 3306};
            server.instance.replication.read = {u"bin.1"_s, 4};
        }
        server.everSeen = true;
        server.observation.contact = Contact::Answered;
        server.observation.lastSeenWall = server.observation.lastCheckedWall = m_clock.wall();
        m_servers.insert(server.key(), server);
        run({u"-c"_s, u"discover"_s, u"-i"_s, host});
    }

    static ResultSet events(const QList<std::pair<QString, QString>> &typesAndTexts)
    {
        QList<ResultSet::Row> rows;
        int at = 4;
        for (const auto &[type, text] : typesAndTexts) {
            rows << ResultSet::Row{QString::number(at), type, QString::number(at + 100), text};
            at += 100;
        }
        return ResultSet({u"Pos"_s, u"Event_type"_s, u"End_log_pos"_s, u"Info"_s}, rows);
    }
    static ResultSet logs() { return oneRow({{u"Log_name"_s, u"bin.7"_s}}); }

private Q_SLOTS:
    void initTestCase()
    {
        configure(R"(, "PseudoGTIDPattern": "drop view .*_asc:")");
        server(u"db1"_s, kMaster, kMaster + u":1-9"_s);
        server(u"db2"_s, kReplica, kMaster + u":1-9,"_s + kReplica + u":1-2"_s, u"db1"_s);
    }

    void tellsErrantTransactions()
    {
        QCOMPARE(run({u"-c"_s, u"which-gtid-errant"_s, u"-i"_s, u"db2"_s}), kReplica + u":1-2\n"_s);
        QCOMPARE(run({u"-c"_s, u"which-gtid-errant"_s, u"-i"_s, u"db1"_s}), u"\n"_s);
        QCOMPARE(run({u"-c"_s, u"which-gtid-errant"_s, u"-i"_s, u"db2,db1"_s, u"-output=json"_s}),
                 u"[\"%1:1-2\",\"\"]\n"_s.arg(kReplica));
        QCOMPARE(run({u"-c"_s, u"which-gtid-errant"_s, u"-i"_s, u"db9"_s}), QString());
        QVERIFY2(m_fatal.contains(u"nobody at db9:3306"_s), qPrintable(m_fatal));
    }

    void tellsThoseOfMariaDb()
    {
        const auto mariaDb = [this](const QString &host, const QString &state, const QString &master = {}) {
            server(host, {}, {}, master);
            Instance &instance = m_servers[{host, 3306}].instance;
            instance.version = ServerVersion::parse(u"10.11.6-MariaDB"_s);
            instance.gtidBinlogState = state;
        };
        mariaDb(u"ma1"_s, u"0-1-9"_s);
        mariaDb(u"ma2"_s, u"0-1-9,0-2-10"_s, u"ma1"_s);
        QCOMPARE(run({u"-c"_s, u"which-gtid-errant"_s, u"-i"_s, u"ma2"_s}), u"0-2-10\n"_s);
        QCOMPARE(run({u"-c"_s, u"locate-gtid-errant"_s, u"-i"_s, u"ma2"_s}), QString());
        QVERIFY2(m_fatal.contains(u"which-gtid-errant"_s), qPrintable(m_fatal));
    }

    void locatesErrantTransactions()
    {
        m_script = [](ScriptedSession &session) {
            session.then({logs()}).then({events({{u"Format_desc"_s, {}}, {u"Previous_gtids"_s, kMaster + u":1-9"_s}})});
        };
        QCOMPARE(run({u"-c"_s, u"locate-gtid-errant"_s, u"-i"_s, u"db2"_s}), u"bin.7\n"_s);
        QCOMPARE(run({u"-c"_s, u"locate-gtid-errant"_s, u"-i"_s, u"db2"_s, u"-output=json"_s}), u"[\"bin.7\"]\n"_s);
        QCOMPARE(run({u"-c"_s, u"locate-gtid-errant"_s, u"-i"_s, u"db1"_s}), QString());
        QCOMPARE(m_fatal, u"db1:3306 has no errant transactions"_s);
        m_servers[{u"db2"_s, 3306}].instance.gtidPurged = kReplica + u":1-5"_s;
        QCOMPARE(run({u"-c"_s, u"locate-gtid-errant"_s, u"-i"_s, u"db2"_s}), QString());
        QVERIFY2(m_fatal.contains(u"purged"_s), qPrintable(m_fatal));
    }
};

BATON_TEST(TstBinlogCommands)
#include "tst_binlogcommands.moc"
