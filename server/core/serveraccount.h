// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QStringList>

namespace baton {

/// An entry of mysqlTopologyCredentials. One without a host and a cluster is for all servers that no other entry names.
struct ServerAccount {
    QString host; ///< `*` matches any text
    int port = 0; ///< 0: any
    QString user, password;
    QString cluster{}; ///< an alias
    QString passwordFile{}, passwordCommand{};
    QStringList hiddenVariables{}; ///< HookHiddenVariables, for the command
    friend bool operator==(const ServerAccount &, const ServerAccount &) = default;
};

} // namespace baton
