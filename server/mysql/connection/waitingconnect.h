// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

struct st_mysql;

namespace baton {

class LinkBreaker;

/// While this object lives, the connection that its thread makes waits for a server that hangs as long as that server's machine answers: it
/// stays in the server's queue, and is served as soon as the server goes on. It fails after some four seconds if the machine is gone, and
/// at any time through the breaker, which otherwise works only on a connection that has been made.
class WaitingConnect
{
public:
    WaitingConnect(st_mysql *mysql, LinkBreaker &breaker);
    ~WaitingConnect();
    WaitingConnect(const WaitingConnect &) = delete;
    WaitingConnect &operator=(const WaitingConnect &) = delete;

private:
    LinkBreaker &m_breaker;
};

} // namespace baton
