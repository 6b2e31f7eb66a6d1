// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "server/cli/init/adminlogin.h"
#include "server/cli/init/configfiles.h"
#include "server/cli/init/dialog.h"

namespace baton::init {

/// A login that works, and where.
struct ClusterAccess {
    Credentials login;
    QList<InstanceKey> servers;
};

/// The first half of `baton init`: creates or completes Baton's account, and stores its login. It never changes a password, and
/// continues where an interrupted run has stopped.
class AccountSetup
{
public:
    AccountSetup(const Arguments &arguments, ConfigFile &config, const Dialog &dialog, const CliPorts &ports);
    Result<ClusterAccess> run();

private:
    struct Privileges {
        QStringList missing; ///< GRANT statements
        bool allowFailover = false;
    };

    Status readKnownLogin();
    Result<QList<InstanceKey>> attempt();
    Result<QList<InstanceKey>> withAdmin(const InstanceKey &server, const QString &user);
    Status withoutAdmin(const InstanceKey &server);
    Result<Privileges> logIn(const InstanceKey &server);
    Result<bool> accountExists(const AdminSession &admin) const;
    Status create(const AdminSession &admin);
    Status confirm(const AdminSession &admin, const QStringList &statements) const;
    Status execute(const AdminSession &admin, const QStringList &statements) const;
    Status storeLogin();
    bool offerUnverifiedTls(Error &error);
    /// The statements that create the account with which an old master replicates; none if it is there, or a query names one.
    /// Without `showsPassword`, for the screen.
    Result<QStringList> replicationStatements(Session &session, bool showsPassword);
    Status createReplicationAccount(const AdminSession &admin);

    const Arguments &m_arguments;
    ConfigFile &m_config; ///< its settings get what the user chooses about TLS
    const Dialog &m_dialog;
    const CliPorts &m_ports;
    Credentials m_login; ///< the password is empty until it is known
    QString m_storedIn;  ///< the file that has this login; empty for none
    QString m_server;    ///< as the user typed it last
};

} // namespace baton::init
