// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "server/config/accountresolver.h"
#include "server/mysql/connection/link.h"
#include "tests/support/fakeserver.h"
#include "tests/support/testmain.h"

using namespace baton;
using namespace baton::test;
using namespace Qt::StringLiterals;

namespace {

/// Takes one login, and hangs up.
class Doorkeeper
{
public:
    Doorkeeper() { m_key.port = listenAnywhere(m_listener); }
    ~Doorkeeper() { ::close(m_listener); }
    Doorkeeper(const Doorkeeper &) = delete;
    Doorkeeper &operator=(const Doorkeeper &) = delete;

    const InstanceKey &key() const { return m_key; }
    /// What a link with these accounts says to be let in.
    QByteArray loginOf(const QList<ServerAccount> &accounts)
    {
        QByteArray login;
        std::thread door([&] {
            const int client = ::accept4(m_listener, nullptr, nullptr, SOCK_CLOEXEC);
            FakeServer::send(client, FakeServer::packet(0, FakeServer::greeting()));
            login = FakeServer::received(client);
            ::close(client);
        });
        LinkOptions options;
        options.user = u"everywhere"_s;
        options.accounts = accounts;
        options.accountResolver = std::make_shared<AccountResolver>();
        Link link(m_key, options);
        (void)link.open();
        door.join();
        return login;
    }

private:
    const int m_listener = ::socket(AF_INET, SOCK_STREAM | SOCK_CLOEXEC, 0);
    InstanceKey m_key{u"127.0.0.1"_s, 0};
};

} // namespace

class TstAccounts : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void aServerWithAnAccountOfItsOwnIsAskedByThat()
    {
        Doorkeeper server;
        const auto account = [&server](int port, const QString &user) {
            ServerAccount one;
            one.host = server.key().host;
            one.port = port;
            one.user = user;
            return one;
        };
        const int other = server.key().port + 1;
        QVERIFY(server.loginOf({}).contains("everywhere"));
        QVERIFY2(server.loginOf({account(other, u"neighbour"_s)}).contains("everywhere"), "it is another server's");
        QVERIFY(server.loginOf({account(other, u"neighbour"_s), account(server.key().port, u"own"_s)}).contains("own"));
        QVERIFY(server.loginOf({account(0, u"machine"_s)}).contains("machine"));
        const ServerAccount plain = account(0, u"machine"_s);
        ServerAccount secret = plain;
        secret.password = u"secret"_s;
        QVERIFY2(server.loginOf({plain}) != server.loginOf({secret}), "the password is its own, too");
    }
};

BATON_TEST(TstAccounts)
#include "tst_accounts.moc"
