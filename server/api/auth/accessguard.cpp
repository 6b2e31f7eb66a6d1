// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "server/api/auth/accessguard.h"

#include "server/api/reply.h"

#include <QCryptographicHash>
#include <algorithm>
#include <utility>

namespace baton {

namespace {

constexpr qsizetype kShownName = 64;
constexpr Duration kGroupsKept = std::chrono::seconds(30);
constexpr QStringView kReader = u"readonly"; // multi's second user: any password, reads only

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

} // namespace

AccessGuard::AccessGuard(AccessOptions options, const Clock &clock)
    : m_options(std::move(options))
    , m_clock(clock)
    , m_failures(clock)
    , m_log(clock)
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

std::variant<Caller, HttpReply> AccessGuard::identify(const HttpRequest &request)
{
    if (const QHostAddress peer = unmapped(request.peer); !isAllowed(peer, m_options.allowedAddresses)) {
        const QString why =
            QStringLiteral("Requests from %1 are refused: it is not in HTTPAllowedAddresses.").arg(peer.toString());
        m_log.tell(why);
        return errorReply(why, 403);
    }
    switch (m_options.method) {
    case AccessMethod::Basic:
    case AccessMethod::Multi: return identifyByPassword(request);
    case AccessMethod::Proxy: {
        const QByteArray name = m_options.userHeader.toLower().toLatin1();
        const auto named = std::count_if(request.head.fields.begin(), request.head.fields.end(),
                                         [&name](const RequestHead::Field &field) { return field.name == name; });
        // Two headers of that name mean that the proxy added its own to the client's instead of replacing it: neither can be
        // trusted.
        return Caller{named == 1 ? QString::fromUtf8(request.head.field(name)) : QString()};
    }
    case AccessMethod::Open:
    case AccessMethod::Token:
    case AccessMethod::OAuth: break;
    }
    return Caller{};
}

std::variant<Caller, HttpReply> AccessGuard::identifyByPassword(const HttpRequest &request)
{
    const QByteArray sent = request.head.field("authorization");
    if (sent.isEmpty())
        return stranger();
    const bool basic = sent.size() > 6 && sent.first(6).compare("basic ", Qt::CaseInsensitive) == 0;
    const auto decoded = QByteArray::fromBase64Encoding(basic ? sent.sliced(6).trimmed() : QByteArray());
    const qsizetype colon = decoded.decoded.indexOf(':');
    const QString user = QString::fromUtf8(decoded.decoded.first(std::max<qsizetype>(0, colon)));
    const QString password = QString::fromUtf8(decoded.decoded.sliced(colon + 1));
    if (!m_failures.allows(request.peer, user))
        return tooOften();
    // Both are always compared, so that the time does not tell which one is wrong.
    const bool sameUser = sameSecret(user, m_options.user);
    const bool samePassword = sameSecret(password, m_options.password);
    const bool known = colon >= 0 && sameUser && samePassword;
    const bool reader = m_options.method == AccessMethod::Multi && colon >= 0 && user == kReader;
    if (known || reader)
        return Caller{user};
    m_failures.failed(request.peer, user, decoded.decoded);
    m_log.tell(QStringLiteral("%1 asked as \"%2\" with a wrong name or password")
                   .arg(request.peer.toString(), user.left(kShownName)));
    return stranger();
}

void AccessGuard::mayWrite(const HttpRequest &request, const Caller &caller, std::function<void(Result<bool>)> answer)
{
    switch (m_options.method) {
    case AccessMethod::Open:
    case AccessMethod::Basic: return answer(true);
    case AccessMethod::Multi: return answer(sameSecret(caller.user, m_options.user));
    case AccessMethod::Proxy:
        if (m_options.powerUsers.contains(QStringLiteral("*")))
            return answer(true);
        if (caller.user.isEmpty())
            return answer(false);
        if (m_options.powerUsers.contains(caller.user))
            return answer(true);
        return askGroups(caller.user, std::move(answer));
    case AccessMethod::Token: return askToken(request, std::move(answer));
    case AccessMethod::OAuth: break;
    }
    answer(false);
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
