// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "model/topology/fleet.h"
#include "server/core/serveraccount.h"

#include <chrono>
#include <functional>
#include <future>
#include <map>
#include <mutex>
#include <optional>

namespace baton {

struct ServerCredentials {
    QString user, password;
    bool operator==(const ServerCredentials &) const = default;
};

/// The entries that apply to a server, in the order of the configuration.
QList<ServerAccount> accountsOf(const InstanceKey &server, const QList<ServerAccount> &accounts,
                                const FleetSnapshot &fleet);

/// One password per line. The error does not name the file. Gives up after 2 s, because a mount may hang.
Result<QStringList> readPasswordFile(const QString &path);

/// Finds the credentials that a server accepts. It lasts through reloads, and remembers what each server accepted last. Any thread.
class AccountResolver
{
public:
    enum class Login { Accepted, Denied, Failed };
    using Attempt = std::function<Login(const ServerCredentials &)>;
    struct CommandLimits {
        std::chrono::milliseconds timeout = std::chrono::seconds(5);
        std::chrono::milliseconds interval = std::chrono::seconds(1);        ///< between two runs of one command
        std::chrono::milliseconds patience = std::chrono::milliseconds(250); ///< how long a denied login waits for it
        std::chrono::milliseconds lifetime = std::chrono::seconds(30); ///< older output is renewed in the background
    };

    AccountResolver() = default;
    explicit AccountResolver(CommandLimits limits) : m_limits(limits) {}

    /// Where the clusters of servers are looked up.
    void useFleet(std::function<FleetPtr()> fleet);
    /// Reads the files and runs the commands that are due, and logs those that have begun to fail or work again. The first call waits
    /// for all of them, so that no later login has to.
    void check(const QList<ServerAccount> &accounts);
    /// Calls `attempt` until a login is not denied. `fallback` is for a server without an entry. Returns the errors of password files and
    /// commands. If they have given no password, `attempt` is not called: a denied login may count towards locking the account.
    QStringList logIn(const InstanceKey &server, const QList<ServerAccount> &accounts,
                      const ServerCredentials &fallback, const Attempt &attempt);
    /// The next login to `other`, which may be another address of `server`, also tries the account that `server` has accepted.
    void tryAccountOf(const InstanceKey &server, const InstanceKey &other);
    std::optional<ServerCredentials> lastAccepted(const InstanceKey &server) const;

private:
    using Steady = std::chrono::steady_clock;
    struct Reading {
        QStringList passwords; ///< of the last successful run
        QString error;         ///< of the last run
        std::optional<Steady::time_point> ended;
    };
    /// A password file or command.
    struct Source {
        Reading last;
        std::shared_future<Result<QStringList>> run; ///< valid until its result is taken
        Steady::time_point started;
        QString logged; ///< the error that check() has logged last

        void takeResult();
    };

    FleetPtr fleet() const;
    Source &startIfDue(const ServerAccount &account, bool refresh);
    Reading read(const ServerAccount &account, bool refresh);
    QList<ServerCredentials> credentialsOf(const QList<ServerAccount> &accounts, bool refresh, QStringList &errors);

    const CommandLimits m_limits{};
    mutable std::mutex m_mutex;
    std::function<FleetPtr()> m_fleet;
    std::map<std::pair<QString, QString>, Source> m_sources; ///< by file and command
    bool m_isChecked = false;
    QHash<InstanceKey, ServerCredentials> m_accepted;
};

} // namespace baton
