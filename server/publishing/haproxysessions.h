// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "server/publishing/destination.h"

namespace baton {

struct HaProxySession {
    QString id;         ///< for `shutdown session`
    InstanceKey server; ///< the address that it is connected or connecting to; invalid while there is none
    ProxySession session;
};

/// The sessions of `backend/server` in the output of `show sess all`.
QList<HaProxySession> haProxySessionsIn(const QString &dump, const QString &server);

} // namespace baton
