// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "model/api/operation.h"
#include "model/base/result.h"
#include "server/api/auth/failurelimit.h"
#include "server/api/auth/personallogins.h"
#include "server/api/edge/http.h"
#include "server/api/limitedlog.h"
#include "server/usecases/storework.h"

#include <QCache>
#include <QStringList>
#include <functional>
#include <memory>
#include <variant>

namespace baton {

enum class AccessMethod { Open, Basic, Multi, Proxy, Token, OAuth };
/// `text` is a value of AuthenticationMethod, in any case; an unknown one is InvalidArgument.
Result<AccessMethod> parseAccessMethod(const QString &text);

/// The settings of authentication.
struct AccessOptions {
    AccessMethod method = AccessMethod::Open;
    QString user;                                            ///< HTTPAuthUser
    QString password;                                        ///< HTTPAuthPassword
    QString loginFile;                                       ///< HTTPAuthFile
    QString userHeader = QStringLiteral("X-Forwarded-User"); ///< AuthUserHeader
    QStringList powerUsers = {QStringLiteral("*")};          ///< PowerAuthUsers
    QStringList powerGroups;                                 ///< PowerAuthGroups
    QStringList allowedAddresses;                            ///< HTTPAllowedAddresses
    /// Whether a public and a secret token belong together and have not expired. Blocking: called on a thread of the guard's.
    std::function<Result<bool>(const QString &publicToken, const QString &secretToken)> tokenIsValid;
    /// The secret that belongs to a public token, once. Blocking, on any thread.
    std::function<Result<QString>(const QString &publicToken)> acquireToken;
    /// AccessTokenExpiryMinutes as it is now.
    std::function<Duration()> tokenLifetime = [] { return Duration(std::chrono::minutes(1440)); };
    /// Whether the operating system has the user in one of the groups. Blocking, as above.
    std::function<bool(const QString &user, const QStringList &groups)> isInGroups;
};

/// An error, as a sentence, when the settings do not make sense together; then nothing may be served.
Status checkAccess(const AccessOptions &options);
/// Warnings for the start: what authentication by a proxy does not protect with these settings. `isRestricted`: a Unix socket or client
/// certificates keep others than the proxy out.
QStringList proxyWarnings(const AccessOptions &options, bool isRestricted);
/// Whether the operating system has `user` in one of `groups`, which are names.
bool isInSystemGroups(const QString &user, const QStringList &groups);

/// The sender of a request.
struct Caller {
    QString user;            ///< empty: the request gives no user
    bool isPersonal = false; ///< a login of HTTPAuthFile, or the user that a proxy has named
    QString sudoUser{};      ///< who has called the client with sudo, as the client says; never beside a personal login

    /// For the audit: the user, `anna via sudo`, or with a shared login `anna via sudo as dba`.
    QString author() const;
};

/// Decides whether a caller may read and write. Lives in the main thread and never blocks it.
class AccessGuard
{
public:
    AccessGuard(AccessOptions options, const Clock &clock);

    /// The caller, or the answer to send instead: 401 for a wrong name or password, 429 after too many of them,
    /// 403 for an address that is not allowed.
    using Identified = std::function<void(std::variant<Caller, HttpReply>)>;
    /// Answers at once or later in this thread.
    void identify(const HttpRequest &request, const Identified &answer);
    /// Whether the caller may write: answers at once or later in this thread. An error when that could not be found out.
    void mayWrite(const HttpRequest &request, const Caller &caller, std::function<void(Result<bool>)> answer);
    /// Takes over AuthUserHeader, PowerAuthUsers, PowerAuthGroups and HTTPAllowedAddresses; the rest holds until a restart.
    void reconfigure(const AccessOptions &options);
    bool authenticates() const { return m_options.method != AccessMethod::Open; }

private:
    void identifyByPassword(const HttpRequest &request, const Identified &answer);
    HttpReply refuseLogin(const QHostAddress &peer, const QString &user, const QByteArray &attempt);
    void askPowerUsers(const QString &user, std::function<void(Result<bool>)> answer);
    void askGroups(const QString &user, std::function<void(Result<bool>)> answer);
    void askToken(const HttpRequest &request, std::function<void(Result<bool>)> answer);
    StoreWork &work();

    struct Membership {
        bool is = false;
        Mono asked = kNever;
    };
    AccessOptions m_options;
    const Clock &m_clock;
    FailureLimit m_failures;
    LimitedLog m_log;
    QCache<QString, Membership> m_members{1000}; ///< what the system said of a user's groups, for a short while
    std::unique_ptr<StoreWork> m_work;           ///< made when first needed
    std::unique_ptr<PersonalLogins> m_logins;    ///< null without HTTPAuthFile
};

} // namespace baton
