// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "server/mysql/connection/link.h"

namespace baton {

/// How the watch reaches servers, and learns that one has ended a connection. Its sessions may outlive it. Any thread.
class ProbeNetwork
{
public:
    /// Told of a server that has ended its watched connection, once for each watch(). Called on any thread, and must not wait.
    using Lost = std::function<void(const InstanceKey &)>;
    using Make = std::function<std::unique_ptr<ProbeNetwork>(Lost)>;

    virtual ~ProbeNetwork() = default;
    /// Never waits: the session connects with its first question.
    virtual std::unique_ptr<ProbeSession> session(const InstanceKey &key, const LinkOptions &options) = 0;
    /// Watches the connection that a session of this network has open now, if any, instead of the server's former one.
    virtual void watch(const InstanceKey &key, const ProbeSession &session) = 0;
    virtual void unwatch(const InstanceKey &key) = 0;
};

/// The real one: each session is a Link.
std::unique_ptr<ProbeNetwork> socketNetwork(ProbeNetwork::Lost lost);

} // namespace baton
