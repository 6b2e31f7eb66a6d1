// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "server/core/tlsfiles.h"
#include "server/publishing/destination.h"

#include <QUrl>

namespace baton {

struct EtcdOptions {
    QList<QUrl> members;    ///< at least one
    QString user, password; ///< empty without authentication
    TlsFiles tls;
};

/// etcd 3.4 or later, by the JSON gateway of its API v3.
DestinationSpec etcdDestination(const EtcdOptions &options);

} // namespace baton
