# SPDX-FileCopyrightText: 2026 The Baton authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""A scenario on the soak test's cluster, with its faults and its checks."""

import contextlib
import os
from collections.abc import Iterator

from sandbox import TooLate
from sandbox.flavours import flavour
from year import driver, faults
from year.cluster import Cluster, Outage
from year.setups import HOSTS, Setup
from year.table import parse

from ..stage import OPTIONS, Scenario


class Driven(Scenario):
    """When a test has passed, its faults end, and the cluster must pass the checks. They count the rows of each `self.cluster.writer`."""

    netns = True
    batons = 1
    sites: tuple[str, ...] = ()  # the host of each Baton node; by default it has one of its own
    events = ""  # the cluster gets what these need

    def setUp(self) -> None:
        self.kind, self.feed = flavour(self.flavor or OPTIONS.flavor), None
        self.acknowledging = self.kind.semi_sync if self.semi_sync is None else self.semi_sync
        setup = Setup(self.kind.name, self.nodes, len(self.sites) or self.batons, self.acknowledging, self.settings.get("Durability", ""),
                      timeouts=self.timeouts, options=self.options, sites=self.sites, needs=frozenset([HOSTS] if self.netns else []))
        events = parse(self.events) if self.events else ()
        setup = driver.equipped(setup, events)
        if self.netns and os.getuid() != 0:
            self.skipTest("network namespaces need root")
        if lacking := driver.lacking(setup, events):
            self.skipTest(lacking)
        self.cluster = self.enterContext(Cluster(setup, OPTIONS.baton))
        self.sb, self.lasting = self.cluster.sb, self.enterContext(contextlib.ExitStack())
        self.cluster.create_batons(self.configured())
        self.baton, self.group = self.cluster.baton, self.cluster.group
        if self.begins:
            self.begin()

    def begin(self) -> None:
        self.cluster.start()
        self.baton = self.cluster.leader()
        self.follow()

    def tearDown(self) -> None:
        if self._remarks() == self._remarks_before and not self.ends_otherwise:
            self.lasting.close()
            if self.baton.settings.get("Durability") == "unmanaged":
                self.cluster.setup = self.cluster.setup._replace(policy="")
            self.cluster.write()
            driver.judge(self.cluster, result := driver.Result(self.cluster.setup, ()), [])
            self.assert_passed(result)

    def assert_passed(self, result: driver.Result) -> None:
        if result.failed or result.outcome == driver.SKIPPED:
            error = TooLate if result.outcome == driver.LATE else AssertionError
            raise error("\n".join([f"{result.outcome}: {'; '.join(map(str, result.complaints or result.excuses))}", *self.cluster.lines]))

    @contextlib.contextmanager
    def fault(self, text: str) -> Iterator[Outage]:
        """A fault such as `cut baton/n1`, for as long as the block lasts."""
        event, = parse(text)
        names, others = (faults.resolve(self.cluster, side) for side in (event.who, event.other))
        if not self.baton.settings.get("RejoinOldMaster"):
            self.cluster.outside |= {node.name for node in self.sb.nodes if node.name in names}
        with faults.lasting(self.cluster, event.name, names, others) as outage:
            yield outage

    def inflict(self, text: str) -> float:
        """A fault that lasts until the test's end, or `self.lasting.close()`. Returns when it began."""
        return self.lasting.enter_context(self.fault(text)).began
