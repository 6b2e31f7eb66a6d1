// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "model/base/time.h"
#include "model/topology/instancekey.h"
#include "server/core/serveraccount.h"
#include "server/core/serverconnection.h"
#include "server/core/tlsexplainer.h"
#include "server/core/tlsrequirements.h"
#include "server/mysql/connection/route.h"
#include "server/mysql/probe/probesession.h"

#include <atomic>
#include <memory>
#include <mutex>
#include <optional>

namespace baton {

class PortProbe;
class AccountResolver;
struct ServerCredentials;

/// Which servers are spoken to with TLS.
enum class TlsUse {
    Never,
    WhereRequired, ///< those that refuse connections without it
    Always,
};

/// How servers are logged in to. Timeouts are whole seconds, as the connector takes them.
struct LinkOptions {
    QString user;
    QString password;
    QList<ServerAccount> accounts{};                    ///< instead of user and password, where one applies
    std::shared_ptr<AccountResolver> accountResolver{}; ///< chooses among them; null: they are not used
    int connectTimeoutSeconds = 2;
    int readTimeoutSeconds = 10;
    bool limitsSetup = false; ///< the statements that follow the login have the connect timeout too
    int lifetimeSeconds = 0;  ///< an older idle connection is replaced; 0: none is too old
    bool patient = false;     ///< see WaitingConnect
    TlsUse tlsUse = TlsUse::Never;
    ServerTls tls;
    bool forbidsClearText = false;                    ///< see ServerLogin
    std::shared_ptr<TlsRequirements> tlsRequirements; ///< for WhereRequired: shared by all links; may be null
    std::shared_ptr<const AddressBook>
        addressBook{}; ///< null: whatever responds under the server's name is that server
    /// The last address is tried before the name, so that an operation reaches the server that was probed, and needs no name server.
    bool prefersLastAddress = false;
    ServerIdentity fenced{}; ///< of an old master that is to be made read-only; any other known server is left alone
    friend bool operator==(const LinkOptions &, const LinkOptions &) = default;
};

/// Breaks a link from another thread: whatever it waits for fails at once. Outlives the link safely.
class LinkBreaker
{
public:
    LinkBreaker() = default;
    ~LinkBreaker();
    LinkBreaker(const LinkBreaker &) = delete;
    LinkBreaker &operator=(const LinkBreaker &) = delete;
    /// Shuts the socket down if there is one.
    void breakNow();
    /// The socket of the connection that is open now; -1 for none. It keeps a copy of the descriptor.
    void set(int socket);
    /// The same without a copy. The socket must stay open until the next call.
    void borrow(int socket);

private:
    void replace(int socket, bool isCopy);

    std::mutex m_mutex;
    int m_socket = -1;
    bool m_isCopy = false;
};

/// One connection to a watched server. Any thread may use it, one at a time; call lease() before each use.
class Link final : public ProbeSession, private Dialer
{
public:
    Link(InstanceKey key, LinkOptions options);
    ~Link() override;
    Link(const Link &) = delete;
    Link &operator=(const Link &) = delete;

    bool lease() override;
    /// As lease(), and a connection that the server has ended meanwhile is closed, too: servers end idle ones (wait_timeout).
    void leaseAfterPause() override;

    /// Connects unless connected. Unreachable or Timeout with the connector's number, Refused with the server's; Refused too,
    /// with 2026, where a server answers that is not trusted.
    Status open() override;
    void close() override;
    bool isReachable(Duration patience) override;
    /// That of the probes, or without them the time of this link's first request.
    Duration roundTrip() const override;
    bool isOpen() const { return m_server.isOpen(); }
    quint64 interrupted() const override { return m_interrupted; }
    bool answersWithin(const QString &question, std::chrono::milliseconds patience) override;
    QString lastAddress() const override { return m_lastAddress.text(); }
    /// The socket while open, -1 otherwise.
    int socket() const { return m_server.socket(); }
    std::optional<std::chrono::steady_clock::time_point> opened() const override
    {
        return isOpen() ? std::optional(m_opened) : std::nullopt;
    }

    /// Sends a question without waiting for its answer. The next ask() with the same text reads that answer; with another text it drops the
    /// answer and asks. False when no connection is open, or when it has just turned out to be broken.
    bool askAhead(const QString &statements);
    /// Adds one query to the next question, behind the `own` statements of that, if a connection is open then. ask() does not wait for its
    /// result; along() returns it. If the result has not come when the question after that is asked, the connection is closed.
    void takeAlong(const QString &query, qsizetype own);
    /// Whether that query was sent, and along() has not returned its result yet.
    bool awaitsAlong() const { return m_awaitsAlong; }
    /// The first row of its result; nothing when that does not come within `patience` milliseconds.
    std::optional<Answer> along(int patience = 0);
    /// Opens first when necessary. A broken connection is closed before returning.
    Answer ask(const QString &statements) override;
    Status execute(const QString &statement) override;

    const std::shared_ptr<LinkBreaker> &breaker() const { return m_breaker; }
    std::function<void()> canceller() const override
    {
        return [breaker = m_breaker] { breaker->breakNow(); };
    }

private:
    Result<ServerIdentity> dial(const QString &host, bool readsIdentity) override;
    void hangUp() override { close(); }
    bool mayDialAddress() const override;
    LastAddress::Reply tryLastAddress() override { return m_lastAddress.tryConnect(); }
    Status connect(const ServerTls *tls);
    std::optional<ServerFault> logIn(const ServerCredentials &credentials, const ServerTls *tls);
    Status connectAsNeeded();
    /// After a refusal without TLS: tries again with TLS if that may help.
    Status connectAfter(Error refusal);
    void learn(bool required);
    /// Ends the wait for the query that takeAlong() added: closes the connection if its result has not come. Returns isOpen().
    bool endAlong();
    /// Makes a call to the connector during which the link can be broken.
    template<typename Call>
    auto breakable(const Call &call);
    /// Runs `ask` with a function that collects the result sets. Closes the connection if it broke.
    template<typename Ask>
    Answer answerTo(const Ask &ask);
    Error failure(const ServerFault &fault, const QString &doing) const;
    Error connectFailure(const ServerFault &fault, const ServerTls *tls);

    const InstanceKey m_key;
    const LinkOptions m_options;
    ServerConnection m_server;
    QString m_host;      ///< of the newest attempt to connect: the name, or the last address
    QString m_ahead;     ///< sent, and its answer not yet read
    QString m_along;     ///< to be sent with the next question
    qsizetype m_own = 0; ///< how many statements that question has itself
    bool m_awaitsAlong = false;
    quint64 m_interrupted = 0;
    std::unique_ptr<PortProbe> m_port; ///< null until isReachable() is asked
    QString m_portHost;
    std::shared_ptr<LinkBreaker> m_breaker = std::make_shared<LinkBreaker>();
    TlsExplainer m_explainer;
    LastAddress m_lastAddress;
    bool m_needsTls = false; ///< as this link learned it; used where there is no tlsRequirements
    std::atomic<Duration> m_setupTime{};
    bool m_lacksRights = false; ///< the open connection was refused something; its rights are those of when it was made
    std::chrono::steady_clock::time_point m_opened;
    std::optional<std::chrono::steady_clock::time_point> m_triedTls; ///< in vain, after access had been denied
    QString m_trial;                                                 ///< what came of that
};

} // namespace baton
