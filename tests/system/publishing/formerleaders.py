# SPDX-FileCopyrightText: 2026 The Baton authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""A raft leader is suspended while it checks a proxy, and resumes after the others have replaced the master."""

import contextlib

from harness import wire
from harness.proxysqlstandin import any_proxysql
from harness.slowlink import SlowLink
from harness.ways import ALIAS

from ..raft.electing import Grouped
from ..stage import OPTIONS
from .finding import LIMIT, Published, published

LEASE_SECONDS = 5


class SuspendedLeader(Published, Grouped):
    def make_ways(self) -> list:
        return [any_proxysql(self.sb, OPTIONS.baton, ALIAS)]

    def test_it_changes_no_proxysql_when_it_resumes(self):
        (proxy,) = self.ways
        host, port = proxy.address.rsplit(":", 1)
        listener = wire.listen("127.0.0.1", 0)
        link = self.enterContext(contextlib.closing(SlowLink(listener, lambda: wire.connect(host, int(port), None))))
        self.baton.settings["ProxySQLAdminAddresses"] = [f"127.0.0.1:{listener.getsockname()[1]}"]
        self.begin_published()
        self.await_delivered()
        former = self.baton
        link.delay("FROM runtime_mysql_servers", then=former.suspend)
        self.wait(link.has_delayed.is_set, LIMIT, "the leader does not check the proxy")
        self.follow_leader(self.group.others(former))
        self.sb.fault("n1", "kill9")
        master = self.successor_of(self.sb.node("n1"))
        self.await_published(master)
        self.holds_for(LEASE_SECONDS, lambda: published(proxy) == master.address, "the proxy has lost the new master")
        link.deliver()
        since = len(link.requests)
        former.resume()
        self.group.whole()
        self.holds_for(2, lambda: not [one for one in link.requests[since:] if b"SERVERS TO" in one],
                       "the former leader has changed the proxy")
