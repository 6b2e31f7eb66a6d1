// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "server/api/auth/accessguard.h"

#include "model/api/sudouser.h"
#include "server/api/reply.h"

#include <QCryptographicHash>
#include <QRegularExpression>
#include <algorithm>
#include <utility>

namespace baton {

namespace {

constexpr qsizetype kShownName = 64;
constexpr Duration kGroupsKept = std::chrono::seconds(30);
constexpr QStringView kReader = u"readonly"; // reads only; with multi, it has any password

/// Takes the same time whatever the texts are: only digests of one length are compared, whole.
bool sameSecret(const QString &a, const QString &b)
{
    const QByteArray left = QCryptographicHash::hash(a.toUtf8(), QCryptographicHash::Sha256);
    const QByteArray right = QCryptographicHash::hash(b.toUtf8(), QCryptographicHash::Sha256);
    unsigned char difference = 0;
    for (qsizetype i = 0; i < left.size(); ++i)
        difference |= static_cast<unsigned char>(left[i] ^ right[i]);
    return difference == 0;
}

HttpReply stranger()
{
    HttpReply reply = textReply(401, "Not Authorized");
    reply.fields = {{"WWW-Authenticate", "Basic realm=\"Authorization Required\""}};
    return reply;
}

HttpReply tooOften()
{
    HttpReply reply = textReply(429, "Too many failed attempts; wait before the next one.\n");
    reply.fields = {{"Retry-After", QByteArray::number(qint64(FailureLimit::kEvery / std::chrono::seconds(1)))}};
    return reply;
}

/// The value of the request's cookie `name`; null when it was not sent.
QByteArray cookie(const RequestHead &head, QByteArrayView name)
{
    for (const QByteArray &part : head.field("cookie").split(';')) {
        const QByteArray pair = part.trimmed();
        const qsizetype equals = pair.indexOf('=');
        if (equals > 0 && QByteArrayView(pair).first(equals) == name)
            return pair.sliced(equals + 1);
    }
    return {};
}

/// A dual-stack socket shows IPv4 clients as ::ffff:a.b.c.d.
QHostAddress unmapped(const QHostAddress &peer)
{
    bool isV4 = false;
    const quint32 v4 = peer.toIPv4Address(&isV4);
    return isV4 ? QHostAddress(v4) : peer;
}

bool isAllowed(const QHostAddress &peer, const QStringList &networks)
{
    return networks.isEmpty() || std::ranges::any_of(networks, [&peer](const QString &network) {
               return peer.isInSubnet(QHostAddress::parseSubnet(network));
           });
}

/// A caller without a login of their own. The name that the client adds is only for the audit, and grants nothing.
Caller sharedCaller(const QString &user, const RequestHead &head)
{
    static const QRegularExpression name(QStringLiteral(R"(\A[\p{L}\p{N}_.@$\\-]{1,64}\z)"));
    const QString told = QString::fromUtf8(QByteArray::fromPercentEncoding(head.field(kSudoUserField)));
    return {user, false, name.match(told).hasMatch() ? told : QString()};
}

} // namespace

QString Caller::author() const
{
    if (sudoUser.isEmpty())
        return user;
    return user.isEmpty() ? QStringLiteral("%1 via sudo").arg(sudoUser)
                          : QStringLiteral("%1 via sudo as %2").arg(sudoUser, user);
}

AccessGuard::AccessGuard(AccessOptions options, const Clock &clock)
    : m_options(std::move(options))
    , m_clock(clock)
    , m_failures(clock)
    , m_log(clock)
    , m_logins(m_options.loginFile.isEmpty() ? nullptr : std::make_unique<PersonalLogins>(m_options.loginFile))
{
}

void AccessGuard::reconfigure(const AccessOptions &options)
{
    m_options.userHeader = options.userHeader;
    m_options.powerUsers = options.powerUsers;
    m_options.powerGroups = options.powerGroups;
    m_options.allowedAddresses = options.allowedAddresses;
    m_members.clear();
}

StoreWork &AccessGuard::work()
{
    if (!m_work)
        m_work = std::make_unique<StoreWork>();
    return *m_work;
}

void AccessGuard::identify(const HttpRequest &request, const Identified &answer)
{
    if (const QHostAddress peer = unmapped(request.peer); !isAllowed(peer, m_options.allowedAddresses)) {
        const QString why =
            QStringLiteral("Requests from %1 are refused: it is not in HTTPAllowedAddresses.").arg(peer.toString());
        m_log.tell(why);
        return answer(errorReply(why, 403));
    }
    switch (m_options.method) {
    case AccessMethod::Basic:
    case AccessMethod::Multi: return identifyByPassword(request, answer);
    case AccessMethod::Proxy: {
        const QByteArray name = m_options.userHeader.toLower().toLatin1();
        const auto named = std::count_if(request.head.fields.begin(), request.head.fields.end(),
                                         [&name](const RequestHead::Field &field) { return field.name == name; });
        // Two headers of that name mean that the proxy added its own to the client's instead of replacing it: neither can be
        // trusted.
        if (named == 1)
            return answer(Caller{QString::fromUtf8(request.head.field(name)), true});
        break;
    }
    case AccessMethod::Open:
    case AccessMethod::Token:
    case AccessMethod::OAuth: break;
    }
    answer(sharedCaller({}, request.head));
}

void AccessGuard::identifyByPassword(const HttpRequest &request, const Identified &answer)
{
    const QByteArray sent = request.head.field("authorization");
    if (sent.isEmpty())
        return answer(stranger());
    const bool basic = sent.size() > 6 && sent.first(6).compare("basic ", Qt::CaseInsensitive) == 0;
    const QByteArray pair = QByteArray::fromBase64Encoding(basic ? sent.sliced(6).trimmed() : QByteArray()).decoded;
    const qsizetype colon = pair.indexOf(':');
    const QString user = QString::fromUtf8(pair.first(std::max<qsizetype>(0, colon)));
    const QByteArray password = pair.sliced(colon + 1);
    if (!m_failures.allows(request.peer, user))
        return answer(tooOften());
    if (user.isEmpty()) // as HTTPAuthUser may be, beside HTTPAuthFile
        return answer(refuseLogin(request.peer, user, pair));
    // Both are always compared, so that the time does not tell which one is wrong.
    const bool sameUser = sameSecret(user, m_options.user);
    const bool samePassword = sameSecret(QString::fromUtf8(password), m_options.password);
    if ((sameUser && samePassword) || (m_options.method == AccessMethod::Multi && user == kReader))
        return answer(sharedCaller(user, request.head));
    if (!m_logins)
        return answer(refuseLogin(request.peer, user, pair));
    m_logins->check(user, password, [this, peer = request.peer, user, pair, answer](const Result<bool> &isRight) {
        if (!isRight)
            answer(textReply(503, "Too many logins are being checked; try again later.\n"));
        else if (!m_failures.allows(peer, user)) // attempts that were sent together count as if one followed the other
            answer(tooOften());
        else if (*isRight)
            answer(Caller{user, true});
        else
            answer(refuseLogin(peer, user, pair));
    });
}

HttpReply AccessGuard::refuseLogin(const QHostAddress &peer, const QString &user, const QByteArray &attempt)
{
    m_failures.failed(peer, user, attempt);
    m_log.tell(
        QStringLiteral("%1 asked as \"%2\" with a wrong name or password").arg(peer.toString(), user.left(kShownName)));
    return stranger();
}

void AccessGuard::mayWrite(const HttpRequest &request, const Caller &caller, std::function<void(Result<bool>)> answer)
{
    switch (m_options.method) {
    case AccessMethod::Open: return answer(true);
    case AccessMethod::Basic:
        if (!caller.isPersonal || caller.user == kReader)
            return answer(!caller.isPersonal);
        return askPowerUsers(caller.user, std::move(answer));
    case AccessMethod::Multi: return answer(sameSecret(caller.user, m_options.user));
    case AccessMethod::Proxy: return askPowerUsers(caller.user, std::move(answer));
    case AccessMethod::Token: return askToken(request, std::move(answer));
    case AccessMethod::OAuth: break;
    }
    answer(false);
}

void AccessGuard::askPowerUsers(const QString &user, std::function<void(Result<bool>)> answer)
{
    if (m_options.powerUsers.contains(QStringLiteral("*")))
        return answer(true);
    if (user.isEmpty())
        return answer(false);
    if (m_options.powerUsers.contains(user))
        return answer(true);
    askGroups(user, std::move(answer));
}

void AccessGuard::askGroups(const QString &user, std::function<void(Result<bool>)> answer)
{
    if (m_options.powerGroups.isEmpty() || !m_options.isInGroups)
        return answer(false);
    if (const Membership *known = m_members.object(user); known && m_clock.now() - known->asked < kGroupsKept)
        return answer(known->is);
    work().ask<bool>(
        [ask = m_options.isInGroups, user, groups = m_options.powerGroups] { return Result<bool>(ask(user, groups)); },
        [this, user, answer = std::move(answer)](const Result<bool> &is) {
            if (is)
                m_members.insert(user, new Membership{is.value(), m_clock.now()}); // the cache owns it
            answer(is);
        });
}

void AccessGuard::askToken(const HttpRequest &request, std::function<void(Result<bool>)> answer)
{
    const QByteArray pair = cookie(request.head, "access-token");
    const qsizetype colon = pair.indexOf(':');
    if (colon < 1 || !m_options.tokenIsValid)
        return answer(false);
    if (!m_failures.allows(request.peer, {}))
        return answer(false);
    work().ask<bool>([ask = m_options.tokenIsValid, open = QString::fromUtf8(pair.first(colon)),
                      secret = QString::fromUtf8(pair.sliced(colon + 1))] { return ask(open, secret); },
                     [this, peer = request.peer, pair, answer = std::move(answer)](const Result<bool> &valid) {
                         if (valid && !valid.value())
                             m_failures.failed(peer, {}, pair);
                         answer(valid);
                     });
}

} // namespace baton
