// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "server/mysql/session.h"

namespace baton {

/// A session that stays open from probe to probe, and helps to tell a dead server from one that keeps a question waiting.
class ProbeSession : public Session
{
public:
    /// Closes a connection that is too old: by LinkOptions::lifetimeSeconds, or because it was refused something for want of rights,
    /// and a new one may have them. True in the second case. To be called when nothing is under way.
    virtual bool lease() = 0;
    /// The server's id of the connection that broke during the newest question; 0 when none did.
    virtual quint64 interrupted() const = 0;
    /// The IP address at which the server was last reached; empty when that is not known.
    virtual QString lastAddress() const = 0;
    /// Whether the server answers without an error, in time, and over the connection that is open. That is closed if not. Never connects.
    virtual bool answersWithin(const QString &question, std::chrono::milliseconds patience) = 0;
};

} // namespace baton
