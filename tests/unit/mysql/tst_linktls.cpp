// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "server/mysql/connection/link.h"
#include "server/mysql/connection/localfault.h"
#include "tests/support/certificates.h"
#include "tests/support/fakeserver.h"
#include "tests/support/testmain.h"

#include <QSslSocket>

using namespace baton;
using namespace baton::test;

namespace {

/// Its account was created with REQUIRE SSL: a login without TLS is refused (1045).
class SecureServer
{
public:
    SecureServer()
    {
        m_port = listenAnywhere(m_listener);
        m_thread = std::thread([this] {
            while (serve()) {
            }
        });
    }
    /// The client must have disconnected before.
    ~SecureServer()
    {
        ::shutdown(m_listener, SHUT_RDWR);
        m_thread.join();
        ::close(m_listener);
    }
    SecureServer(const SecureServer &) = delete;
    SecureServer &operator=(const SecureServer &) = delete;

    InstanceKey key() const { return {QStringLiteral("127.0.0.1"), m_port}; }
    /// How many logins came without TLS.
    int refusals() const { return m_refusals; }

private:
    bool serve()
    {
        const int client = ::accept4(m_listener, nullptr, nullptr, SOCK_CLOEXEC);
        if (client < 0)
            return false;
        FakeServer::send(client, FakeServer::packet(0, FakeServer::greeting(true)));
        constexpr qsizetype kTlsRequest = 32;
        const QByteArray first = FakeServer::received(client);
        if (first.size() == kTlsRequest) {
            converse(client);
            return true;
        }
        m_refusals += int(!first.isEmpty());
        FakeServer::send(client, FakeServer::packet(2, QByteArray("\xff\x15\x04#28000", 9) + "Access denied"));
        ::close(client);
        return true;
    }
    static QByteArray received(QSslSocket &client)
    {
        const auto next = [&client](qsizetype size) {
            while (client.bytesAvailable() < size && client.waitForReadyRead(test::kHangLimitMs)) {
            }
            return client.read(size);
        };
        const QByteArray head = next(4);
        return head.size() < 4 ? QByteArray() : next(uchar(head[0]) | uchar(head[1]) << 8 | uchar(head[2]) << 16);
    }
    void converse(int socket) const
    {
        QSslSocket client;
        client.setSslConfiguration(m_certificate);
        client.setPeerVerifyMode(QSslSocket::VerifyNone);
        client.setSocketDescriptor(socket);
        client.startServerEncryption();
        if (!client.waitForEncrypted(test::kHangLimitMs) || received(client).isEmpty())
            return;
        const QByteArray done("\0\0\0\2\0\0\0", 7);
        client.write(FakeServer::packet(3, done));
        for (QByteArray asked = received(client); asked.startsWith('\3'); asked = received(client)) { // COM_QUERY
            int number = 1;
            client.write(asked.startsWith("\3SET SESSION") ? FakeServer::packet(1, done)
                                                           : FakeServer::answer(number, false));
            client.flush();
        }
    }

    const QSslConfiguration m_certificate = clientTls(QStringLiteral("server")); ///< made before a client waits for it
    const int m_listener = ::socket(AF_INET, SOCK_STREAM | SOCK_CLOEXEC, 0);
    int m_port = 0;
    std::atomic<int> m_refusals = 0;
    std::thread m_thread;
};

} // namespace

/// How a link learns whether a server wants TLS.
class TstLinkTls : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    /// It is remembered, so the next connection begins with TLS.
    void anAccountThatNeedsTlsGetsIt()
    {
        const SecureServer server;
        LinkOptions options;
        options.readTimeoutSeconds = 5;
        options.tlsUse = TlsUse::WhereRequired;
        options.tls.verify = false;
        options.tlsRequirements = std::make_shared<TlsRequirements>();
        for (int connection = 0; connection < 2; ++connection) {
            Link link(server.key(), options);
            const Answer answer = link.ask(QStringLiteral("SELECT @@server_id AS server_id"));
            QVERIFY2(!answer.error, qPrintable(answer.error ? QString(answer.error->message) : QString()));
            QCOMPARE(answer.sets.first().number(u"server_id"), 7);
            QVERIFY(options.tlsRequirements->isRequired(server.key()));
        }
        QCOMPARE(server.refusals(), 1);
    }

    /// Otherwise all masters would be taken for dead at once.
    void aFileThatIsMissingHereSaysNothingAboutServers()
    {
        LinkOptions options;
        options.tlsUse = TlsUse::Always;
        options.tls.authorities = QStringLiteral("/nowhere/ca.pem");
        const Status opened = Link({QStringLiteral("127.0.0.1"), 1}, options).open();
        QVERIFY(!opened.ok());
        QVERIFY2(isLocalFault(opened.error()), qPrintable(opened.error().message));
    }

    void aServerThatOffersNoneAnyMoreIsAskedWithout()
    {
        const FakeServer server;
        LinkOptions options;
        options.readTimeoutSeconds = 5;
        options.tlsUse = TlsUse::WhereRequired;
        options.tlsRequirements = std::make_shared<TlsRequirements>();
        options.tlsRequirements->learn(server.key(), true);
        Link link(server.key(), options);
        const Answer answer = link.ask(QStringLiteral("SELECT @@server_id AS server_id"));
        QVERIFY2(!answer.error, qPrintable(answer.error ? QString(answer.error->message) : QString()));
        QCOMPARE(answer.sets.first().number(u"server_id"), 7);
        QVERIFY(!options.tlsRequirements->isRequired(server.key()));
    }
};

BATON_TEST(TstLinkTls)
#include "tst_linktls.moc"
