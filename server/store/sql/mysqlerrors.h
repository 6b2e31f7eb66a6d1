// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "model/base/result.h"

namespace baton {

struct BackendAddress;

/// The error `number` of the backend (the server's or the connector's) in words, with its remedy. Storage; InvalidArgument
/// where a value does not fit its column.
Error backendError(const BackendAddress &backend, const QString &doing, int number, const QString &text);

/// Another transaction was in the way and this one was taken back: deadlock, lock wait, certification in Galera or Group Replication.
bool isBackendConflict(int number);
/// The connection is of no more use.
bool isBackendLost(int number);
/// The server has no locks to give: Percona XtraDB Cluster, and some releases of Galera.
bool isLockRefused(int number);
/// Another process has just made that table, column, index or row.
bool isMadeAlready(int number);
/// The server answers and does not take writes.
bool isBackendReadOnly(int number);

namespace mysqlerror {
constexpr int kUnknownDatabase = 1049;
constexpr int kNoSuchTable = 1146;
} // namespace mysqlerror

} // namespace baton
