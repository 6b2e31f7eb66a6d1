// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "server/config/settings.h"

namespace baton::init {

/// The configuration file that `baton init` works on, as it was found.
struct ConfigFile {
    QString path; ///< absolute, with links resolved
    bool exists = false;
    QByteArray content; ///< for a new file, the keys that it starts with
    Settings settings;

    bool hasLogin() const { return !settings.mySqlTopologyUser.isEmpty(); }
    /// Where a new login is stored.
    QString credentialsPath() const;
    QString replicationPath() const; ///< of the replication account
};

/// Reads the named file, or else the one that the service reads. Fails if it is invalid or could not be replaced.
Result<ConfigFile> openConfig(const QString &named);

/// Creates the credentials file, whole or not at all, readable only by the service. Never replaces one.
Status saveCredentials(const ConfigFile &config, const QString &path, const QString &text);

/// Writes the file atomically. An existing one keeps owner and mode; the result is the path of its backup.
Result<QString> saveConfig(const ConfigFile &config, const QString &text);

/// A file's first line.
Result<QString> readPassword(const QString &path, const QString &flag);

} // namespace baton::init
