// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "server/api/auth/accessguard.h"

#include <grp.h>
#include <pwd.h>
#include <unistd.h>
#include <vector>

namespace baton {

Result<AccessMethod> parseAccessMethod(const QString &text)
{
    const QString word = text.trimmed().toLower();
    const std::pair<QStringView, AccessMethod> words[] = {
        {u"", AccessMethod::Open},       {u"none", AccessMethod::Open},   {u"basic", AccessMethod::Basic},
        {u"multi", AccessMethod::Multi}, {u"proxy", AccessMethod::Proxy}, {u"token", AccessMethod::Token},
        {u"oauth", AccessMethod::OAuth}};
    for (const auto &[known, method] : words) {
        if (word == known)
            return method;
    }
    return Error{
        ErrorCode::InvalidArgument,
        QStringLiteral("AuthenticationMethod is \"%1\", which is none of basic, multi, proxy and token. Leave it "
                       "empty to let everybody in.")
            .arg(text)};
}

Status checkAccess(const AccessOptions &options)
{
    const bool byPassword = options.method == AccessMethod::Basic || options.method == AccessMethod::Multi;
    if (options.method == AccessMethod::OAuth) {
        return Error{
            ErrorCode::InvalidArgument,
            QStringLiteral("AuthenticationMethod is oauth, which lets nobody write and everybody read. Set it to "
                           "basic, multi, proxy or token, or to \"\" together with ReadOnly for the same.")};
    }
    if (byPassword && options.user.isEmpty() && options.loginFile.isEmpty()) {
        return Error{ErrorCode::InvalidArgument,
                     QStringLiteral("AuthenticationMethod needs a user: set HTTPAuthUser and HTTPAuthPassword.")};
    }
    if (byPassword && options.user.contains(u':')) {
        return Error{ErrorCode::InvalidArgument,
                     QStringLiteral("HTTPAuthUser contains a colon, which no client can send in a user name.")};
    }
    if (options.method == AccessMethod::Proxy && options.userHeader.trimmed().isEmpty()) {
        return Error{
            ErrorCode::InvalidArgument,
            QStringLiteral("AuthenticationMethod proxy needs AuthUserHeader, the header that names the user.")};
    }
    return Done{};
}

QStringList proxyWarnings(const AccessOptions &options, bool isRestricted)
{
    QStringList warnings;
    if (options.method != AccessMethod::Proxy)
        return warnings;
    if (options.powerUsers.contains(QStringLiteral("*")))
        warnings
            << QStringLiteral(
                   "AuthenticationMethod is proxy and PowerAuthUsers has \"*\": every request may write, even without the %1 header. List the users in PowerAuthUsers.")
                   .arg(options.userHeader);
    if (!isRestricted && options.allowedAddresses.isEmpty())
        warnings
            << QStringLiteral(
                   "AuthenticationMethod is proxy: anyone who reaches the port directly can name any user in %1. List the proxy in HTTPAllowedAddresses, or use ListenSocket.")
                   .arg(options.userHeader);
    return warnings;
}

bool isInSystemGroups(const QString &user, const QStringList &groups)
{
    std::vector<char> room(64 << 10);
    passwd entry{};
    passwd *found = nullptr;
    if (::getpwnam_r(user.toLocal8Bit().constData(), &entry, room.data(), room.size(), &found) != 0 || found == nullptr)
        return false;
    int count = 256;
    std::vector<gid_t> ids(size_t(count), 0);
    if (::getgrouplist(entry.pw_name, entry.pw_gid, ids.data(), &count) < 0) {
        ids.resize(size_t(count));
        if (::getgrouplist(entry.pw_name, entry.pw_gid, ids.data(), &count) < 0)
            return false;
    }
    ids.resize(size_t(count));
    for (const gid_t id : ids) {
        std::vector<char> groupRoom(256 << 10);
        group groupEntry{};
        group *known = nullptr;
        if (::getgrgid_r(id, &groupEntry, groupRoom.data(), groupRoom.size(), &known) == 0 && known != nullptr
            && groups.contains(QString::fromLocal8Bit(known->gr_name)))
            return true;
    }
    return false;
}

} // namespace baton
