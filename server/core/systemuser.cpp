// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "server/core/systemuser.h"

#include <array>
#include <grp.h>
#include <pwd.h>
#include <unistd.h>

namespace baton {

QString systemUser()
{
    if (const QString told = qEnvironmentVariable("USER"); !told.isEmpty())
        return told;
    passwd entry{};
    passwd *found = nullptr;
    std::array<char, 4096> texts{};
    if (::getpwuid_r(::geteuid(), &entry, texts.data(), texts.size(), &found) == 0 && found)
        return QString::fromLocal8Bit(found->pw_name);
    return QString::number(::geteuid());
}

bool becomeUser(const passwd &user)
{
    const QByteArray name = user.pw_name;
    const gid_t group = user.pw_gid;
    const uid_t id = user.pw_uid;
    qputenv("HOME", user.pw_dir);
    qputenv("USER", name);
    qputenv("LOGNAME", name);
    qunsetenv("XDG_DATA_HOME");
    return ::initgroups(name.constData(), group) == 0 && ::setgid(group) == 0 && ::setuid(id) == 0;
}

} // namespace baton
