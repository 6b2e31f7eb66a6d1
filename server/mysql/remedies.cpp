// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "server/mysql/remedies.h"

#include "server/mysql/dialect.h"

#include <array>

namespace baton {

namespace {

/// The right that a section needs in each family. `baton grants` prints the same rights (a test compares them).
struct SectionRight {
    Section section;
    const char *mariaDb;
    const char *mySql5;
    const char *mySql8;
};
constexpr auto kClient = "REPLICATION CLIENT ON *.*";
constexpr auto kPerformanceSchema = "SELECT ON performance_schema.*";
constexpr auto kMasterInfo = "SELECT ON mysql.slave_master_info";
constexpr std::array kRights{
    SectionRight{Section::ReplicaStatus, "SLAVE MONITOR ON *.*", kClient, kClient},
    SectionRight{Section::BinlogStatus, kClient, kClient, kClient},
    SectionRight{Section::GroupMembers, "", kPerformanceSchema, kPerformanceSchema},
    SectionRight{Section::Heartbeats, "", kPerformanceSchema, kPerformanceSchema},
    SectionRight{Section::Dumpers, "PROCESS ON *.*", "PROCESS ON *.*", kPerformanceSchema},
    SectionRight{Section::Replicas, "REPLICATION MASTER ADMIN ON *.*", "REPLICATION SLAVE ON *.*",
                 "REPLICATION SLAVE ON *.*"},
    SectionRight{Section::Credentials, "", kMasterInfo, kMasterInfo},
};

struct Remedy {
    int number;
    const char *text;
};
// Numbers: MySQL 9.7 and MariaDB 10.11 error references.
constexpr std::array kRemedies{
    Remedy{1040,
           "all connections are in use: raise max_connections, or grant Baton's account CONNECTION ADMIN "
           "(CONNECTION_ADMIN, SUPER) so that it may use the reserved one"},
    Remedy{1045,
           "check MySQLTopologyUser and MySQLTopologyPassword (or their credentials file) and that this account may "
           "connect from here; 'baton grants FLAVOUR' prints what it needs"},
    Remedy{1129,
           "the server has blocked this host after failed connections: run FLUSH HOSTS there (TRUNCATE TABLE "
           "performance_schema.host_cache on MySQL 8.0 and later)"},
    Remedy{1130, "this host may not connect: create Baton's account for this address, CREATE USER 'user'@'address'"},
    Remedy{1203, "this account has all the connections it may have: raise max_user_connections"},
    Remedy{1226, "this account has used up its limit: raise its resource limits"},
    Remedy{1251,
           "the account uses an authentication that is not supported here: ALTER USER … IDENTIFIED WITH "
           "caching_sha2_password (mysql_native_password on MariaDB and before MySQL 8.0)"},
    Remedy{1275, "the account has a password of before MySQL 4.1: set it again, SET PASSWORD with old_passwords=0"},
    Remedy{1524,
           "the account's authentication plugin is not loaded on the server: ALTER USER … IDENTIFIED WITH another"},
    Remedy{1698,
           "this account may log in through the server's own socket only: give it a password, ALTER USER … "
           "IDENTIFIED BY"},
    Remedy{1820, "the account's password must be changed first: ALTER USER … IDENTIFIED BY"},
    Remedy{1862, "the account's password has expired: ALTER USER … IDENTIFIED BY, or PASSWORD EXPIRE NEVER"},
    Remedy{2002,
           "nothing responds there: is the server running, are host and port right, does a firewall or bind_address "
           "keep this machine out?"},
    Remedy{2003,
           "nothing responds there: is the server running, are host and port right, does a firewall or bind_address "
           "keep this machine out?"},
    Remedy{2005, "the host name is not known here: check its spelling, DNS and /etc/hosts"},
    Remedy{2026,
           "the TLS handshake failed: check MySQLTopologySSLCAFile, MySQLTopologySSLCertFile and "
           "MySQLTopologySSLPrivateKeyFile against the server's certificate, its names and its dates"},
    Remedy{2049, "the account has a password of before MySQL 4.1: set it again, SET PASSWORD with old_passwords=0"},
    Remedy{2059,
           "the account's authentication plugin cannot be loaded here: ALTER USER … IDENTIFIED WITH "
           "caching_sha2_password (mysql_native_password on MariaDB and before MySQL 8.0)"},
    Remedy{3118, "the account is locked: ALTER USER … ACCOUNT UNLOCK"},
    Remedy{3159,
           "the server wants a secure connection (require_secure_transport): set MySQLTopologyUseMixedTLS or "
           "MySQLTopologyUseMutualTLS"},
    Remedy{4151, "the account is locked: ALTER USER … ACCOUNT UNLOCK"},
    Remedy{5010,
           "set MySQLTopologySSLCAFile and not MySQLTopologySSLSkipVerify, or use an account with another "
           "authentication plugin; see MySQLTopologyForbidClearTextPassword"},
};

/// `user@host` as SQL; the user may itself have an `@`.
QString quotedAccount(const QString &account)
{
    const qsizetype at = account.lastIndexOf(u'@');
    if (at < 0)
        return QStringLiteral("<Baton's account>");
    return sqlQuoted(account.left(at)) + u'@' + sqlQuoted(account.mid(at + 1));
}

} // namespace

bool isMissingPrivilege(int number)
{
    switch (number) {
    case 1044:
    case 1142:
    case 1143:
    case 1227:
    case 1370: return true;
    default: return false;
    }
}

QString privilegeFor(Section section, const ServerVersion &version)
{
    for (const SectionRight &row : kRights) {
        if (row.section != section)
            continue;
        switch (dialectFor(version).rights) {
        case RightsFamily::MariaDb: return QString::fromLatin1(row.mariaDb);
        case RightsFamily::MySql5: return QString::fromLatin1(row.mySql5);
        case RightsFamily::MySql8: return QString::fromLatin1(row.mySql8);
        }
    }
    return {};
}

QString grantStatement(const QString &privilege, const QString &account)
{
    return QStringLiteral("GRANT %1 TO %2").arg(privilege, quotedAccount(account));
}

QString grantFor(Section section, const ServerVersion &version, const QString &account)
{
    const QString privilege = privilegeFor(section, version);
    return privilege.isEmpty() ? QString() : grantStatement(privilege, account);
}

QString remedyFor(int number)
{
    for (const Remedy &row : kRemedies) {
        if (row.number == number)
            return QString::fromUtf8(row.text);
    }
    return {};
}

} // namespace baton
