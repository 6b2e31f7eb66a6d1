// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "server/core/wakeup.h"
#include "server/publishing/destination.h"
#include "server/publishing/haproxyagent.h"
#include "server/publishing/haproxyrelay.h"
#include "tests/support/certificates.h"
#include "tests/support/latch.h"
#include "tests/support/stilltime.h"
#include "tests/support/testmain.h"
#include "tests/support/timejumps.h"

#include <QJsonDocument>
#include <QLocalServer>
#include <QLocalSocket>
#include <QNetworkProxy>
#include <QSslServer>
#include <csignal>
#include <thread>

using namespace baton;
using namespace baton::test;
using namespace Qt::StringLiterals;

/// How commands reach HAProxy, and how its agent checks reach Baton.
class TstHaProxySockets : public QObject
{
    Q_OBJECT

    using Reply = std::function<void(QIODevice &client, const QByteArray &line)>;

    /// Replies to each line, at a path and at a port.
    class LineServer
    {
    public:
        explicit LineServer(Reply reply, std::optional<QSslConfiguration> tls = {})
            : m_reply(std::move(reply))
            , m_tls(std::move(tls))
        {
            m_thread = std::jthread([this] { run(); });
            m_listens.wait();
        }
        ~LineServer() { m_stop.wake(); }
        Q_DISABLE_COPY_MOVE(LineServer)
        QString path() const { return m_directory.filePath(u"s"_s); }
        QString address() const { return u"127.0.0.1:%1"_s.arg(m_port); }
        int connections() const { return m_connections; }

    private:
        void run()
        {
            QEventLoop loop;
            const Wakeup stop([&loop] { loop.quit(); });
            m_stop = stop.handle();
            QLocalServer local;
            QTcpServer plain;
            QSslServer secure;
            QTcpServer &tcp = m_tls ? secure : plain;
            if (m_tls)
                secure.setSslConfiguration(*m_tls);
            local.listen(path());
            tcp.listen(QHostAddress::LocalHost);
            connect(&local, &QLocalServer::newConnection, &local, [&] { serve(local.nextPendingConnection()); });
            connect(&tcp, &QTcpServer::pendingConnectionAvailable, &tcp, [&] { serve(tcp.nextPendingConnection()); });
            m_port = tcp.serverPort();
            m_listens.open();
            loop.exec();
        }
        void serve(QIODevice *client)
        {
            ++m_connections;
            connect(client, &QIODevice::readyRead, client, [this, client] {
                if (client->canReadLine())
                    m_reply(*client, client->readLine().trimmed());
            });
        }

        const Reply m_reply;
        const std::optional<QSslConfiguration> m_tls;
        const QTemporaryDir m_directory;
        Latch m_listens;
        int m_port = 0;
        std::atomic<int> m_connections = 0;
        Wakeup::Handle m_stop;
        std::jthread m_thread; ///< ThreadSanitizer does not see the wait for a QThread
    };

    static void echo(QIODevice &client, const QByteArray &line)
    {
        client.write(line);
        client.close();
    }
    /// Gives the first line no whole reply. The signal moves the StillTime of the calling thread past its time limit.
    static Reply hangingOnce(const Reply &afterwards)
    {
        std::signal(SIGUSR2, [](int) { StillTime::pass(5s); });
        return [afterwards, waiting = pthread_self(), hangs = true](QIODevice &client, const QByteArray &line) mutable {
            if (!std::exchange(hangs, false))
                return afterwards(client, line);
            pthread_kill(waiting, SIGUSR2);
            client.write(" ");
        };
    }
    static Settings raftWith(const QString &socket)
    {
        Settings settings;
        settings.raftEnabled = true;
        settings.raftAdvertise = settings.raftBind = u"n1"_s;
        settings.haProxyRuntimeSockets = {socket};
        settings.haProxyWriterServers = {{u"shop"_s, u"shop/master"_s}};
        return settings;
    }
    static Reply nodeBeside(const QString &socket, quint64 leaderTerm = 0)
    {
        return [relay = haProxyRelay(raftWith(socket)), leaderTerm](QIODevice &client, const QByteArray &line) {
            const QJsonObject response = relay(QJsonDocument::fromJson(line).object(), leaderTerm);
            client.write(QJsonDocument(response).toJson(QJsonDocument::Compact) + '\n');
        };
    }
    static HaProxySocket through(const QString &node, Settings settings)
    {
        settings.raftNodes = {node};
        return HaProxySocket(haProxiesAt(settings.haProxyRuntimeSockets.first(), settings).at(1));
    }
    /// The output, or the error. One that holds for all clusters begins with `down`.
    static QString responseOf(const HaProxySocket &socket, const QString &line = u"show info"_s)
    {
        const Result<QString> output = socket.ask(line);
        return output.ok() ? *output : (isAway(output.error()) ? u"down: "_s : QString()) + output.error().message;
    }

    /// The master's host is `reader`, and the reader's is `db2`.
    struct Agent {
        const StillTime time;
        HaProxyAgent agent{3306, only(u"reader"_s), only(u"db2"_s)};
        const Status listens = agent.listen(u"127.0.0.1:0"_s);

        static HaProxyAgent::HasRole only(const QString &host)
        {
            return [host](const QString &, const InstanceKey &key) { return std::optional(key.host == host); };
        }
        std::unique_ptr<QTcpSocket> send(const QByteArray &line) const
        {
            auto check = std::make_unique<QTcpSocket>();
            check->connectToHost(QHostAddress::LocalHost, agent.port());
            check->waitForConnected();
            check->write(line);
            return check;
        }
    };
    /// Waits until the agent has closed the connection.
    static QByteArray responseTo(QTcpSocket &check)
    {
        QEventLoop loop;
        connect(&check, &QTcpSocket::disconnected, &loop, &QEventLoop::quit);
        if (check.state() == QAbstractSocket::ConnectedState)
            loop.exec();
        return check.readAll();
    }

    const QString m_echoed = u"show info; quit"_s, m_nodeIsDown = u"down: the Baton node on that host: "_s;

private Q_SLOTS:
    void cleanup() { std::signal(SIGUSR2, SIG_DFL); }

    void aSocketIsAPathOrAPort()
    {
        const LineServer proxy(echo);
        for (const QString &address : {proxy.path(), proxy.address()})
            QCOMPARE(responseOf(HaProxySocket({address})), m_echoed);
        QCOMPARE(responseOf(HaProxySocket({proxy.path() + u'x'})), u"down: nothing listens at the socket"_s);
    }

    void aNodeRelaysNoChangeOfAnOlderTerm()
    {
        const LineServer proxy(echo), node(nodeBeside(proxy.path(), 5));
        HaProxySocket socket = through(node.address(), raftWith(proxy.path()));
        const QString line = u"set server shop/master addr 10.0.0.1 port 3306"_s;
        for (const quint64 term : {0U, 4U, 5U, 6U}) {
            socket.permitBy([term] { return term; });
            QCOMPARE(socket.change(line).ok(), term != 4);
            QCOMPARE(responseOf(socket), m_echoed);
        }
    }

    void onlyAnOldProcessThatHangsIsLeftAloneForAWhile()
    {
        BATON_NEEDS_TIME_JUMPS();
        const StillTime time;
        const LineServer current(hangingOnce(echo)), old(hangingOnce(echo));
        QCOMPARE(responseOf(HaProxySocket({current.path()})), u"down: no response within 2 s"_s);
        QCOMPARE(responseOf(HaProxySocket({current.path()})), m_echoed);
        const HaProxySocket socket({old.path()});
        for (int attempt = 0; attempt < 2; ++attempt)
            QCOMPARE(responseOf(socket, u"@!7 show sess"_s), u"down: its old process 7 does not respond; kill it"_s);
        QCOMPARE(responseOf(socket, u"@!8 show sess"_s), u"@!8 show sess; quit"_s);
        StillTime::pass(20s);
        QCOMPARE(responseOf(socket, u"@!7 show sess"_s), u"@!7 show sess; quit"_s);
    }

    void anotherNodesProxyIsReachedOverOneConnection()
    {
        const LineServer proxy(echo), node(nodeBeside(proxy.path()));
        const HaProxySocket socket = through(node.address(), raftWith(proxy.path()));
        for (int command = 0; command < 2; ++command)
            QCOMPARE(responseOf(socket), m_echoed);
        QCOMPARE(node.connections(), 1);
    }

    void aConnectionThatTheNodeHasClosedIsOpenedAgain()
    {
        const LineServer proxy(echo);
        const LineServer node([reply = nodeBeside(proxy.path())](QIODevice &client, const QByteArray &line) {
            reply(client, line);
            client.close();
        });
        const HaProxySocket socket = through(node.address(), raftWith(proxy.path()));
        for (int command = 0; command < 2; ++command)
            QCOMPARE(responseOf(socket), m_echoed);
    }

    void aLateResponseIsNotTakenForThatOfTheNextCommand()
    {
        const StillTime time;
        const LineServer proxy(echo), node(hangingOnce(nodeBeside(proxy.path())));
        const HaProxySocket socket = through(node.address(), raftWith(proxy.path()));
        QCOMPARE(responseOf(socket), m_nodeIsDown + u"no response within 3 s"_s);
        QCOMPARE(responseOf(socket), m_echoed);
        QCOMPARE(node.connections(), 2);
    }

    void aNodeRefusesOtherCommandsAndSockets()
    {
        const LineServer proxy(echo), other(echo), node(nodeBeside(proxy.path()));
        const QString refusal = u"the Baton node on that host refuses the command"_s;
        QVERIFY(responseOf(through(node.address(), raftWith(proxy.path())), u"reload"_s).startsWith(refusal));
        QVERIFY(responseOf(through(node.address(), raftWith(other.path()))).startsWith(refusal));
        QCOMPARE(proxy.connections() + other.connections(), 0);
    }

    void anErrorSaysWhetherTheNodeOrItsProxyIsDown()
    {
        const QTemporaryDir empty;
        const Settings settings = raftWith(empty.filePath(u"s"_s));
        const LineServer node(nodeBeside(empty.filePath(u"s"_s)));
        const LineServer older([](QIODevice &client, const QByteArray &) { client.close(); });
        const LineServer foreign([](QIODevice &client, const QByteArray &) { client.write("Bad Request\n"); });
        QTcpSocket stopped;
        stopped.setProxy(QNetworkProxy::NoProxy);
        QVERIFY(stopped.bind(QHostAddress(QHostAddress::LocalHost)));
        const auto at = [&settings](const QString &address) { return responseOf(through(address, settings)); };
        QCOMPARE(at(node.address()), u"down: nothing listens at the socket"_s);
        QCOMPARE(at(foreign.address()), u"that is no raft port of Baton"_s);
        QVERIFY(at(older.address()).startsWith(m_nodeIsDown + u"it closed the connection"_s));
        QCOMPARE(older.connections(), 1);
        QCOMPARE(at(u"127.0.0.1:%1"_s.arg(stopped.localPort())), m_nodeIsDown + u"Connection refused"_s);
    }

    void withTlsOnlyANodeOfTheSameCaGetsCommands()
    {
        const LineServer proxy(echo), node(nodeBeside(proxy.path()), clientTls(u"server"_s));
        Settings settings = raftWith(proxy.path());
        settings.useSsl = true;
        settings.sslCertFile = tlsFiles().certificate;
        settings.sslPrivateKeyFile = tlsFiles().key;
        settings.sslCaFile = certificateFile(u"ca2.pem"_s);
        const QString refused = responseOf(through(node.address(), settings));
        QVERIFY2(refused.startsWith(m_nodeIsDown + u"The "_s) && refused.contains(u"certificate"), qPrintable(refused));
        settings.sslCaFile = certificateFile(u"ca.pem"_s);
        QCOMPARE(responseOf(through(node.address(), settings)), m_echoed);
        QCOMPARE(proxy.connections(), 1);
    }

    void aMemberThatRaftNodesLacksMattersOnlyIfItHasAProxyOfTheCluster()
    {
        const QStringList members{u"n1:10008"_s, u"n4:10008"_s};
        QCOMPARE(unlistedProxies(u"shop"_s, raftWith(u"/m"_s), members).size(), 1);
        QVERIFY(unlistedProxies(u"blog"_s, raftWith(u"/m"_s), members).isEmpty());
        QVERIFY(unlistedProxies(u"shop"_s, raftWith(u"proxy:9999"_s), members).isEmpty());
    }

    void anAgentCheckCanAskForAReader()
    {
        const Agent agent;
        QCOMPARE(responseTo(*agent.send("shop db2:3306 reader\n")), "up\n");
        QCOMPARE(responseTo(*agent.send("shop db1:3306 reader\n")), "down #not a reader\n");
        QCOMPARE(responseTo(*agent.send("shop reader\n")), "up\n");
    }

    void agentChecksThatHaveEndedDoNotCountAgainstTheLimit()
    {
        const Agent agent;
        for (int check = 0; check < 520; ++check)
            QCOMPARE(responseTo(*agent.send("shop reader\n")), "up\n");
    }

    void anAgentCheckThatIsSilentOrTooLongIsClosedWithoutAResponse()
    {
        const Agent agent;
        for (const QByteArray &line : {QByteArray(), QByteArray(1000, 'x').append('\n')}) {
            const auto check = agent.send(line);
            QCOMPARE(responseTo(*agent.send("shop reader\n")), "up\n"); // so the earlier one has been accepted
            StillTime::pass(3s);
            QCOMPARE(responseTo(*check), "");
        }
    }
};

BATON_TEST(TstHaProxySockets)
#include "tst_haproxysockets.moc"
