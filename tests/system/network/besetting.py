# SPDX-FileCopyrightText: 2026 The Baton authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Whatever befalls the leader of three or five raft nodes, at rest and amid a plan, under writes. Needs network namespaces."""

import concurrent.futures
import contextlib
import itertools
import os
import unittest
from collections.abc import Callable, Iterator

from harness import ApiError, Baton, smalldisk
from harness.raftgroup import stored
from harness.wrongclock import TOLD, mistime
from sandbox import TooLate

from .. import servers
from ..raft.electing import Interrupted
from ..raft.regrouping import TAGS, Tagger

# The leader is at `ctl`, where no server is.
SITES = {3: ("ctl", "n1", "n2"), 5: ("ctl", "n1", "n2", "n3", "n3")}
SHORT = {(5, "isolated", "a switch")}


@unittest.skipIf(os.getuid() != 0, "network namespaces need root")
class Besetting(Interrupted):
    """Each cell of the table is a test of its own. A hook holds the plan until the fault has had its effect."""

    flavor = "mariadb"
    netns = True
    timeouts = "tuned"
    lasts = 30
    fault: str
    moment: str

    def backend_of(self, node: Baton, number: int) -> dict:
        if number == 0 and self.fault == "with a wrong clock":
            mistime(node, 600)
        if number == 0 and self.fault == "with a full disk":
            self.disk = self.small_disk(64)
            smalldisk.keep_on(self.disk, node)
        return super().backend_of(node, number)

    # ---- what befalls the leader, for as long as the block lasts -----------------------------------
    @contextlib.contextmanager
    def killed(self, leader: Baton) -> Iterator[None]:
        leader.kill9()
        yield
        leader.start()

    @contextlib.contextmanager
    def hung(self, leader: Baton) -> Iterator[None]:
        leader.suspend()
        try:
            yield
        finally:
            leader.resume()

    @contextlib.contextmanager
    def isolated(self, _: Baton) -> Iterator[None]:
        self.sb.cut("ctl", "all")
        yield
        self.sb.mend("ctl", "all")

    @contextlib.contextmanager
    def with_a_wrong_clock(self, leader: Baton) -> Iterator[None]:
        """It has led with that clock, and the next leader has to go on from what it has recorded."""
        self.group.wait(lambda: TOLD in leader.log_text(), 30, "it does not report its clock")
        with self.killed(leader):
            yield

    def with_a_full_disk(self, _: Baton) -> contextlib.AbstractContextManager[None]:
        return smalldisk.filled(self.disk)

    @contextlib.contextmanager
    def killed_with_all(self, leader: Baton) -> Iterator[None]:
        for node in self.group.nodes:
            node.suspend()
        for node in self.group.nodes:
            node.kill9()
        for node in self.group.others(leader):
            node.start()
        yield
        leader.start()

    # ---- what the leader is doing ------------------------------------------------------------------
    def deed(self) -> Callable[[], object] | None:
        if self.moment == "a failover":
            return lambda: self.sb.fault("n1", "kill9")
        if self.moment == "a switch":
            return lambda: self.ask(f"graceful-master-takeover-auto/{self.sb.master.address}/{self.url('n2')}")
        if self.moment == "a rebuild":
            self.baton.api(f"reset-replica/{self.url('n3')}")
            return lambda: self.ask(f"rebuild/{self.url('n3')}/{self.url('n1')}")
        return None

    def ask(self, path: str) -> None:
        """Through a follower. What became of it is asked of the servers."""
        with contextlib.suppress(ApiError):
            self.group.others(self.baton)[0].client.call(path, timeout=60)

    def endures(self) -> None:
        leader = self.baton = self.group.lead_by(self.group.nodes[0])
        others, deed = self.group.others(leader), self.deed()
        with self.sb.writer(rate=50, home="n2") as writer, Tagger(others) as tagger, concurrent.futures.ThreadPoolExecutor(1) as people:
            if deed:
                doing = people.submit(deed)
                self.group.wait(self.began.exists, 30, "the plan does not begin")
            if self.group.leaders() != [leader]:
                raise TooLate("the nodes have elected anew")
            with getattr(self, self.fault.replace(" ", "_"))(leader):
                self.baton = self.group.leader(others, 60)
                since, decided = leader.log.stat().st_size, len(tagger.acknowledged)
                self.goes.touch()
                self.group.wait(lambda: len(tagger.acknowledged) > decided, 60, "the others decide nothing")
                self.group.wait(lambda: not self.open_plans(), 60, "the plan stays open")
                writer.await_ack(writer.acks()[-1].at, 60)
            self.baton = self.group.whole(60)
            if deed:
                doing.result()
            if self.moment == "a rebuild":  # the manual says to begin anew
                self.group.wait(lambda: servers.source_of(self.sb.node("n3")) or deed(), 60, "the rebuild does not succeed")
            master = self.settled(60)
        self.assert_nothing_acknowledged_is_lost(writer, master)
        self.assertEqual(master.name == "n1", self.moment != "a failover")
        self.assertLessEqual(len(list(itertools.groupby(ack.node for ack in writer.acks()))), 2, "the writes went back and forth")
        self.assertNotRegex(leader.log_text(since), "accepts writes|writable again", "the former leader has gone on")
        self.group.assert_alike()
        self.assertLessEqual({(name,) for name in tagger.acknowledged}, set(stored(leader, TAGS)))


def cells(long: bool) -> list[unittest.TestCase]:
    """A test for each size of the group, fault and moment; without `long` only those of SHORT."""
    faults = ("killed", "hung", "isolated", "with a wrong clock", "with a full disk", "killed with all")
    tests = []
    for size, fault, moment in itertools.product(SITES, faults, ("rest", "a failover", "a switch", "a rebuild")):
        if long or (size, fault, moment) in SHORT:
            method = f"test_the leader of {size} {fault} during {moment}".replace(" ", "_")
            hooks = "RebuildOldMasterProcesses" if moment == "a rebuild" else "PreFailoverProcesses"
            made = type("Besetting", (Besetting,), {"sites": SITES[size], "fault": fault, "moment": moment, "hooks": hooks,
                                                    method: Besetting.endures})
            tests.append(made(method))
    return tests
