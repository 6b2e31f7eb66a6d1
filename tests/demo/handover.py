# SPDX-FileCopyrightText: 2026 The Baton authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""`--switch`: nothing fails. A replica is moved, and the master hands over, as an operator orders it."""

import time

from sandbox import now
from sandbox.flavours.base import REPLICATION_PASSWORD, REPLICATION_USER

from .paper import span
from .show import Show
from .story import Clock, chapters

# MariaDB keeps the replication account in a file, where SQL cannot read it, and the old master needs one.
SETTINGS = {"ReplicationCredentialsQuery": f"SELECT '{REPLICATION_USER}', '{REPLICATION_PASSWORD}'"}


class Handover(Show):
    """The acts between the first write and the account."""

    def ask(self, command: str, server: str, to: str, more: str) -> dict:
        path = "/".join(self.sandbox.node(name).address.replace(":", "/") for name in (server, to))
        return self.baton.get(f"{command}/{path}{more}", timeout=60)

    def preview(self, command: str, server: str, to: str) -> dict:
        """The plan, before anything is done."""
        plan = self.ask(command, server, to, "?plan=1")["Details"]
        self.paper.say(self.names.within(plan["summary"]), "bold")
        for warning in plan["warnings"]:
            self.paper.say(f"Note: {self.names.within(warning)}", "yellow", indent=6, hanging=6)
        return plan

    def move(self) -> None:
        paper, moved, below = self.paper, self.sandbox.nodes[-1].name, self.sandbox.nodes[1].name
        paper.act("A replica is moved")
        plan = self.preview("relocate", moved, below)
        for other in plan["otherMethods"]:
            paper.say(f"Not by {other['method']}: {self.names.within(other['why'])}", "dim", indent=6, hanging=4)
        for stage in plan["stages"]:
            for step in stage["steps"]:
                head = f"{'':6}{step['kind']} {self.names.of(step['target'])}"
                paper.columns(f"{head:<36}", step["why"], "dim")
        began = now()
        self.ask("relocate", moved, below, f"?confirm={plan['hash']}")
        paper.say(f"Confirmed, exactly as shown: done after {span((now() - began) * 1000)}, while the client goes on writing.")
        self.baton.wait_discovered("n1", len(self.sandbox.nodes))
        paper.block(self.baton.topology("n1"))

    def hand_over(self) -> dict:
        """The switch; its answer."""
        paper, master, successor = self.paper, self.sandbox.nodes[0].name, self.sandbox.nodes[1].name
        paper.act("The switchover")
        plan = self.preview("graceful-master-takeover-auto", master, successor)
        paper.say(f"Nobody will be able to write for about {span(plan['outageMicroseconds'] / 1000)}.")
        self.at = now()
        self.clock = Clock(time.time())
        done = self.ask("graceful-master-takeover-auto", master, successor, f"?confirm={plan['hash']}")
        paper.line()
        paper.line(f"{'began':>12}  {'took':>8}  step", "dim")
        for chapter in chapters(self.baton.dossier(done["Details"]["UID"]), None, self.clock, self.names):
            if chapter.no_return:
                paper.mark("from here on nothing is rolled back")
            self._chapter(chapter)
        return done

    def account(self, done: dict) -> bool:
        """True when the new master took writes and nothing was lost."""
        paper, successor = self.paper, self.sandbox.nodes[1].name
        first = self.writer.first_ack_after(self.at, 10, node=successor)
        self.writer.first_ack_after(now() + 0.5, seconds=10)
        self.writer.stop()
        acks = sorted(self.writer.acks(), key=lambda one: one.at)
        lost = self.writer.lost(successor)
        paper.act("The new topology")
        self.baton.wait_discovered(successor, len(self.sandbox.nodes))
        paper.block(self.baton.topology(successor))
        paper.act("The result")
        if first is None:
            paper.say(f"{successor} has not acknowledged a write.", "red", "bold")
            return False
        pause = max(later.at - earlier.at for earlier, later in zip(acks, acks[1:], strict=False) if later.at >= self.at)
        told = done["Message"].rsplit("Nobody could write for ", 1)[-1].rstrip(".")
        rows = [("nobody could write for, by the servers' steps", told),
                ("longest time without an acknowledged write, at 100 a second", span(pause * 1000)),
                ("transactions acknowledged to the client", f"{len(acks):,}"),
                (f"of these missing on {successor}: lost", f"{len(lost):,}")]
        for index, (label, figure) in enumerate(rows):
            style = ("green" if not lost else "red", "bold") if index in (0, 3) else ()
            paper.line(f"   {label:<62}{figure:>12}", *style)
        return not lost
