# SPDX-FileCopyrightText: 2026 The Baton authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""A rolling restart behind a real HAProxy, which clients that never retry do not notice."""

from harness.clients import Clients
from harness.proxies import HaProxyReading
from harness.restarter import Restarter
from harness.ways import ALIAS

from ..raft.electing import Grouped
from ..switchover.restarting import LIMIT, WithJobs
from .finding import Published


class Rolling(WithJobs, Published, Grouped):
    nodes, needs = 5, ("haproxy",)

    def make_ways(self) -> list:
        self.haproxy = HaProxyReading(self.sb.folder, [node.address for node in self.sb.nodes])
        return [self.haproxy]

    def test_five_servers_restart_under_load_while_the_raft_leader_is_killed(self):
        restarter = self.enterContext(Restarter(self.sb))
        self.baton.settings |= {"RestartServerProcesses": [restarter.hook], "RollingRestartDrainSeconds": 2}
        self.begin_published()
        with Clients(self.haproxy, pause=0.05, reads=True) as clients:
            self.baton.api(f"rolling-restart/{ALIAS}")
            self.wait(lambda: len(restarter.restarted) >= 2, LIMIT, "two servers are not restarted")
            self.baton.kill9()
            self.follow_leader()
            self.await_job(1, "done")
            clients.await_writes()
        self.assertEqual(clients.errors, [])
        self.assertEqual(clients.lost(self.settled()), set())
        self.assertEqual((sorted(restarter.restarted), restarter.restarted[-1]), (["n1", "n2", "n3", "n4", "n5"], "n1"))
        self.assertGreaterEqual(len(clients.read_from), 4)
        self.await_no_downtime()
