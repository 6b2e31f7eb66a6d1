// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "server/background/publishing/graphite.h"
#include "server/core/log.h"
#include "server/wiring/options.h"
#include "tests/support/handclock.h"
#include "tests/support/testmain.h"

#include <QTcpServer>

using namespace baton;
using namespace baton::test;

/// Accepts connections and keeps what the newest one received.
class Receiver
{
public:
    explicit Receiver(quint16 port = 0)
    {
        m_listens = m_server.listen(QHostAddress::LocalHost, port);
        QObject::connect(&m_server, &QTcpServer::newConnection, &m_server,
                         [this] { socket = m_server.nextPendingConnection(); });
    }
    bool listens() const { return m_listens; }
    quint16 port() const { return m_server.serverPort(); }
    QByteArray text()
    {
        if (socket)
            m_text += socket->readAll();
        return m_text;
    }
    QTcpSocket *socket = nullptr;

private:
    QTcpServer m_server;
    bool m_listens = false;
    QByteArray m_text;
};

class TstGraphite : public QObject
{
    Q_OBJECT

    HandClock m_clock;

    static GraphiteOptions to(quint16 port)
    {
        GraphiteOptions options{QStringLiteral("127.0.0.1"), port, QStringLiteral("ha.here"), 20ms};
        return options;
    }
    static QList<Measure> measures() { return {{QStringLiteral("a.b"), 7, true}, {QStringLiteral("c"), 0, false}}; }

private Q_SLOTS:
    void init()
    {
        setLogLevel(LogLevel::Warning);
        setLogSink([](LogLevel, const QString &) {});
    }
    void cleanup()
    {
        setLogSink({});
        setLogLevel(LogLevel::Error);
    }

    void linesAreAsGraphiteReadsThem()
    {
        QCOMPARE(graphiteLines(QStringLiteral("ha.here"), measures(), m_clock.wall()),
                 QByteArray("ha.here.a.b.count 7 1772366400\nha.here.c.value 0 1772366400\n"));
    }

    void numbersAreWrittenAgainAndAgain()
    {
        Receiver receiver;
        QVERIFY(receiver.listens());
        Graphite graphite(to(receiver.port()), m_clock, measures);
        graphite.begin();
        QTRY_VERIFY(receiver.text().count("ha.here.c.value 0 1772366400\n") >= 2);
        graphite.stop();
    }

    void aLostConnectionIsMadeAnew()
    {
        auto first = std::make_unique<Receiver>();
        const quint16 port = first->port();
        Graphite graphite(to(port), m_clock, measures);
        graphite.begin();
        QTRY_VERIFY(!first->text().isEmpty());
        first.reset();
        QStringList logged;
        setLogSink([&logged](LogLevel, const QString &text) { logged.append(text); });
        QTRY_VERIFY(!logged.isEmpty()); // the failure is logged, and Baton goes on
        Receiver second(port);
        QVERIFY(second.listens());
        QTRY_VERIFY(!second.text().isEmpty());
    }

    void nobodyWhoDoesNotReadIsWaitedFor()
    {
        Receiver deaf;
        const QString much(500'000, u'x');
        int read = 0;
        Graphite graphite(to(deaf.port()), m_clock, [&] {
            ++read;
            return QList<Measure>{{much, 1, true}};
        });
        graphite.begin();
        QTRY_VERIFY(deaf.socket);
        deaf.socket->setReadBufferSize(1);
        QTcpSocket *const before = deaf.socket;
        QTRY_VERIFY(deaf.socket != before); // replaced by a new connection
        QVERIFY(read > 2);
    }

    void followsTheConfiguration()
    {
        Receiver one, other;
        GraphiteOptions options = to(one.port());
        options.host.clear();
        Graphite graphite(options, m_clock, measures);
        graphite.begin();
        graphite.reconfigure(to(other.port()));
        QTRY_VERIFY(!other.text().isEmpty());
        QVERIFY(one.text().isEmpty());
    }

    void settings_data()
    {
        QTest::addColumn<QString>("address");
        QTest::addColumn<QString>("path");
        QTest::addColumn<bool>("convert");
        QTest::addColumn<int>("seconds");
        QTest::addColumn<QString>("host"); ///< empty: off
        QTest::addColumn<QString>("prefix");
        const auto row = [](const char *name, const char *address, const char *path, bool convert, int seconds,
                            const char *host, const char *prefix) {
            QTest::newRow(name) << QString::fromLatin1(address) << QString::fromLatin1(path) << convert << seconds
                                << QString::fromLatin1(host) << QString::fromLatin1(prefix);
        };
        row("as usual", "graphite:2004", "ha.{hostname}", true, 30, "graphite", "ha.db_example_org");
        row("dots as they are", "graphite:2004", "ha.{hostname}.x", false, 30, "graphite", "ha.db.example.org.x");
        row("off", "", "ha.{hostname}", true, 30, "", "ha.db_example_org");
        row("without a path", "graphite:2004", "", true, 30, "", "");
        row("never", "graphite:2004", "ha", true, 0, "", "ha");
        row("without a port", "graphite", "ha", true, 30, "graphite", "ha");
    }

    void settings()
    {
        QFETCH(QString, address);
        QFETCH(QString, path);
        QFETCH(bool, convert);
        QFETCH(int, seconds);
        Settings settings;
        settings.graphiteAddr = address;
        settings.graphitePath = path;
        settings.graphiteConvertHostnameDotsToUnderscores = convert;
        settings.graphitePollSeconds = seconds;
        const GraphiteOptions options = graphiteOptions(settings, QStringLiteral("db.example.org"));
        QTEST(options.host, "host");
        QTEST(options.prefix, "prefix");
        QVERIFY(options.host.isEmpty() || options.every == 30s);
        if (!options.host.isEmpty())
            QCOMPARE(options.port, quint16(address.endsWith(u'4') ? 2004 : 2003));
    }
};

BATON_TEST(TstGraphite)
#include "tst_graphite.moc"
