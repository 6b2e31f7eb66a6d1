# SPDX-FileCopyrightText: 2026 The Baton authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""The acts of the demo, in the order they are played."""

import time

from harness import Baton
from sandbox import Sandbox, now
from sandbox.flavours.base import IS_READ_ONLY

from .paper import Paper, count, span, stamp
from .story import Clock, Moment, Names, chapters, testimonies

FAULT_WORDS = {
    "kill9": "kill -9 {pid}: the process of {name} is gone, its connections are closed",
    "hang": "kill -STOP {pid}: {name} hangs; its connections stay open and nothing responds",
    "isolate": "{name} is cut off: packets to and from it vanish, no connection is reset",
}
COME_BACK_WORDS = {
    "kill9": "is started again, knows nothing of the new master, and would accept writes",
    "hang": "resumes, and still believes that it is the master",
    "isolate": "is on the network again, and still believes that it is the master",
}
LONGEST_WAIT = 120


class Show:
    """What one run has learned so far."""

    def __init__(self, paper: Paper, sandbox: Sandbox, baton: Baton, fault: str) -> None:
        self.paper, self.sandbox, self.baton, self.fault = paper, sandbox, baton, fault
        self.names = Names(sandbox.nodes)
        self.feed = None
        self.writer = sandbox.writer(rate=100)
        self.clock: Clock | None = None
        self.at = 0.0

    # ---- before ------------------------------------------------------------------------------------
    def servers(self, took: float) -> None:
        settings = self.sandbox.settings
        rows = [f"{node.name}  {node.address:<21} {'master, writable' if node.role == 'master' else 'replica of ' + node.source}"
                for node in self.sandbox.nodes]
        self.paper.block("\n".join(rows))
        self.paper.say(f"{count(len(rows), 'real server')} of {settings['flavor']} {settings['version']} started and "
                       f"replicating after {took:.1f} s: asynchronously, with GTID, all timeouts as shipped.")

    def discovery(self) -> None:
        paper, seed = self.paper, self.sandbox.nodes[-1]
        paper.act("Baton discovers them")
        began = now()
        self.baton.start()
        paper.say(f"{self.baton.binary} http: embedded SQLite, nothing else to set up; responds after {span((now() - began) * 1000)}.")
        began = now()
        self.baton.discover(seed.name)
        self.baton.wait_discovered("n1", len(self.sandbox.nodes))
        paper.say(f"Told of {seed.name} alone, it knows all {len(self.sandbox.nodes)} after {span((now() - began) * 1000)}. "
                  "As it draws them (GET /api/topology/…):")
        paper.block(self.baton.topology("n1"))
        self.feed = self.baton.feed()
        self.feed.wait(lambda message: message["type"] == "snapshot", 60)

    def load(self) -> None:
        self.paper.act("A client writes")
        self.writer.start()
        self.writer.first_ack_after(now() + 1.5, seconds=10)
        self.paper.say(f"A client inserts 100 rows a second, each its own transaction; {len(self.writer.acks())} acknowledged "
                       f"by {self.sandbox.master.name} so far.")

    # ---- the fault and what came of it -------------------------------------------------------------
    def strike(self) -> None:
        master = self.sandbox.master
        self.paper.act("The master fails")
        pid = master.pid
        offset = time.time() - time.monotonic()
        self.at = self.sandbox.fault(master.name, self.fault)
        self.clock = Clock(self.at + offset)
        self.paper.at(0, master.name, FAULT_WORDS[self.fault].format(pid=pid, name=master.name), "red", "bold")

    def wait(self) -> dict | None:
        """The entry of the recovery, or None when there was none."""
        first = self.writer.first_ack_after(self.at, LONGEST_WAIT, other_than=self.sandbox.master.name)
        if first is None:
            return None
        return self.baton.wait_recovered(self.sandbox.master.name, 60)

    def evidence(self) -> None:
        host, port = self.sandbox.master.address.rsplit(":", 1)
        said = testimonies([message for _, message in self.feed.all()], {"Hostname": host, "Port": int(port)},
                           self.clock, self.names)
        self.paper.act("What Baton and the replicas saw")
        failure = next((error for error in self.writer.errors() if error["at"] >= self.at), None)
        if failure:
            said.append(Moment((failure["at"] - self.at) * 1000, "client", f"its write fails: {self.names.within(failure['text'])}"))
        for moment in sorted(said, key=lambda one: one.ms):
            self.paper.at(moment.ms, moment.who, moment.text, *filter(None, [moment.tone]))

    def plan(self, entry: dict) -> tuple[dict, float]:
        """Draws the plan as it was executed; returns the dossier and when the last replica followed."""
        paper, dossier = self.paper, self.baton.dossier(entry["UID"])
        begun = self.feed.wait(lambda message: message.get("kind") == "recovery-begun", 60)
        done = chapters(dossier, begun[1]["plan"], self.clock, self.names)
        paper.act("The plan, as it was carried out")
        paper.say(self.names.within(dossier["plan"]["summary"]), "bold")
        for replica in dossier["plan"]["replicas"]:
            paper.say(f"{self.names.of(replica['key'])}: {replica['fate']}; {self.names.within(replica['why'])}", indent=6, hanging=4)
        for warning in dossier["plan"]["warnings"]:
            paper.say(f"Warning: {self.names.within(warning)}", "yellow", indent=6, hanging=9)
        paper.line()
        paper.line(f"{'began':>12}  {'took':>8}  step", "dim")
        for chapter in done:
            if chapter.no_return:
                paper.mark("from here on nothing is rolled back")
            self._chapter(chapter)
        moved = [step.began + step.took for chapter in done for step in chapter.steps if step.kind == "point-to"]
        return dossier, max(moved, default=0.0)

    def _chapter(self, chapter) -> None:
        self.paper.line(f"{'':24}{chapter.title}", "bold")
        reasons = list(dict.fromkeys(step.why for step in chapter.steps))
        for why in reasons:
            for step in (one for one in chapter.steps if one.why == why):
                text = f"{step.kind} {step.target}".strip()
                outcome = step.outcome if step.state == "done" else f"{step.state}: {step.outcome}"
                if outcome.startswith(step.target + " "):
                    outcome = outcome[len(step.target) + 1:]
                head = f"{stamp(step.began):>12}  {span(step.took):>8}  {text:<26}"
                self.paper.columns(head, outcome, *(() if step.state == "done" else ("yellow",)))
            self.paper.line(f"{'':24}  {why}", "dim")

    # ---- after -------------------------------------------------------------------------------------
    def result(self, entry: dict, whole: float) -> bool:
        """The account. True when a write was accepted by the successor and everything could be counted."""
        paper, successor = self.paper, self.names.of(entry["SuccessorKey"])
        first = self.writer.first_ack_after(self.at, node=successor)
        self.writer.first_ack_after(now() + 0.5, seconds=10)
        self.writer.stop()
        lost = self.writer.lost(successor)
        paper.act("The new topology")
        self.baton.wait_discovered(successor, len(self.sandbox.nodes) - 1, 60)
        paper.block(self.baton.topology(successor))
        paper.act("The result")
        if first is None or not entry["IsSuccessful"]:
            paper.say(f"The recovery failed: {'; '.join(filter(None, entry['AllErrors']))}", "red", "bold")
            return False
        rows = [("fault to the first write accepted by the new master", span((first.at - self.at) * 1000)),
                ("fault to every replica repointed", span(whole) if whole else "no replica left"),
                ("transactions acknowledged to the client", f"{len(self.writer.acks()):,}"),
                (f"of these missing on {successor}: lost", f"{len(lost):,}")]
        for index, (label, figure) in enumerate(rows):
            style = ("green" if not lost else "red", "bold") if index in (0, 3) else ()
            paper.line(f"   {label:<57}{figure:>15}", *style)
        if lost:
            paper.say(f"Asynchronous replication: {count(len(lost), 'row')} had been acknowledged by {self.sandbox.master.name} and had "
                      "reached no replica when it failed. With semi-synchronous replication there are none.", "yellow")
        return True

    def come_back(self, uid: str) -> bool:
        """The old master answers again: is it fenced?"""
        master = self.sandbox.master
        undo = {"kill9": "start", "hang": "resume", "isolate": "heal"}[self.fault]
        self.paper.act("The old master comes back")
        began = self.sandbox.fault(master.name, undo)
        self.paper.at(0, master.name, COME_BACK_WORDS[self.fault], "yellow")
        if self.fault == "kill9":
            self.paper.at((now() - began) * 1000, master.name, "has started and responds", "yellow")
        try:
            self.baton.wait_for(lambda: int(master.value(f"SELECT {IS_READ_ONLY}", 5)), 30, f"{master.name} is not fenced")
        except Exception as error:
            self.paper.say(f"It was not made read-only: {error}", "red", "bold")
            return False
        self.paper.at((now() - began) * 1000, "Baton", f"{master.name} is read-only: fenced at first contact", "green", "bold")
        told = self.baton.wait_for(lambda: [line["Message"] for line in self.baton.dossier(uid)["audit"]
                                            if "demoted master" in line["Message"]], 10, "the fencing is not recorded")
        self.paper.say(f"On record: {self.names.within(told[0])}.", indent=20, hanging=0)
        return True
