// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QString>
#include <compare>

namespace baton {

enum class Flavor { Unknown, MySQL, Percona, MariaDB, MaxScale };

/// `MySQL`, `MariaDB`, `Percona`, `MaxScale` or `unknown`: the FlavorName of the wire.
QString toString(Flavor flavor);

/// A server's version, compared numerically: 10.11 is above 10.6, 9.7 below 10.
class ServerVersion
{
public:
    ServerVersion() = default;
    /// From `@@version` and `@@version_comment`; anything unreadable becomes 0.0.0 of flavour Unknown. A MariaDB that
    /// hides behind the replication prefix `5.5.5-` is seen through.
    static ServerVersion parse(const QString &version, const QString &comment = {});

    Flavor flavor() const { return m_flavor; }
    bool isMariaDb() const { return m_flavor == Flavor::MariaDB; }
    /// MySQL or Percona Server: one family with the same statements and GTIDs.
    bool isMySqlFamily() const { return m_flavor == Flavor::MySQL || m_flavor == Flavor::Percona; }
    /// True from `major.minor.patch` on, whatever the flavour.
    bool isAtLeast(int major, int minor = 0, int patch = 0) const;
    int major() const { return m_major; }
    int minor() const { return m_minor; }
    int patch() const { return m_patch; }
    /// `major.minor`, upstream's major version text; `0.0` when unknown.
    QString majorText() const;
    /// The full text as the server gave it.
    const QString &text() const { return m_text; }

    /// Orders by major and minor only: what "X's major version" means for replication compatibility.
    static std::strong_ordering compareMajor(const ServerVersion &a, const ServerVersion &b);
    friend bool operator==(const ServerVersion &, const ServerVersion &) = default;

private:
    Flavor m_flavor = Flavor::Unknown;
    int m_major = 0;
    int m_minor = 0;
    int m_patch = 0;
    QString m_text;
};

} // namespace baton
