# SPDX-FileCopyrightText: 2026 The Baton authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""What an untidy replica does to a failover: one cell for each state it can be in, and for what stands beside it.

n2 is the untidy one, and registered as `prefer`, so that it is taken if possible. Rows are written in three parts: `A`
before it is untidy, `B` while it is, `C` when only n2 still hears the master. A cell says which server must be
promoted, and with which parts.
"""

import contextlib
import pathlib
import subprocess
import unittest
from typing import NamedTuple

from sandbox.flavours import FLAVOURS
from sandbox.flavours.base import REPLICATION_USER

from .. import servers
from .choosing import Marked
from ..stage import NOT_OLD
from .untidy import STATES, received, status

PARTS = {"A": range(1, 21), "B": range(101, 121), "C": range(201, 221)}
NOBODY, ITSELF, OTHER = "nobody", "n2", "another"


class Cell(NamedTuple):
    """The required result for one state of n2, together with certain other replicas."""

    state: str
    company: str  # "alone", "beside" (n3 and n4 are healthy), "most" (only n2 has received part C)
    promoted: str
    parts: str = ""  # that the new master has
    says: str = ""  # in the gate when no replica is promoted, else in the plan about n2
    follows: bool = True  # whether n2 is below the new master in the end
    ci: bool = True  # False: only with --whole
    flavors: tuple[str, ...] = ()

    @property
    def title(self) -> str:
        return f"{STATES[self.state].title}, {self.company}"


ACKNOWLEDGING = tuple(name for name, kind in FLAVOURS.items() if kind.semi_sync)
CELLS = (
    Cell("applier-stopped", "alone", ITSELF, "AB"),
    Cell("applier-stopped", "beside", OTHER, "AB", "somebody had stopped"),
    Cell("applier-stopped", "most", OTHER, "ABC"),
    Cell("receiver-stopped", "alone", NOBODY, says="cannot", ci=False),
    Cell("receiver-stopped", "beside", OTHER, "AB", "somebody had stopped"),
    Cell("both-stopped", "alone", NOBODY, says="cannot", ci=False),
    Cell("both-stopped", "beside", OTHER, "AB", "somebody had stopped", ci=False),
    Cell("refused", "alone", NOBODY, says="lacks 20 transactions"),
    Cell("refused", "beside", ITSELF, "AB", ci=False),
    Cell("purged", "alone", NOBODY, says="cannot tell whether", ci=False),
    Cell("purged", "beside", ITSELF, "AB", ci=False),
    Cell("duplicate-key", "alone", NOBODY, says="its SQL thread stopped by error"),
    Cell("duplicate-key", "beside", OTHER, "AB", ci=False),
    Cell("duplicate-key", "most", OTHER, "AB", "has received 20 transactions that", follows=False, ci=False),
    Cell("delayed", "alone", ITSELF, "AB"),
    Cell("delayed", "beside", OTHER, "AB"),
    Cell("delayed", "most", OTHER, "ABC"),
    Cell("by-coordinates", "beside", ITSELF, "AB", flavors=("mariadb", "mariadb118")),
    Cell("by-coordinates", "most", ITSELF, "ABC", flavors=("mariadb", "mariadb118")),
    Cell("written-to", "alone", ITSELF, "AB", flavors=("mariadb", "mariadb118")),
    Cell("written-to", "beside", OTHER, "AB", ci=False, flavors=("mariadb", "mariadb118")),
    Cell("written-to", "most", ITSELF, "ABC", flavors=("mariadb", "mariadb118")),
    Cell("long-transaction", "alone", ITSELF, "AB"),
    Cell("long-transaction", "beside", ITSELF, "AB", ci=False),
    Cell("locked", "alone", ITSELF, "AB"),
    Cell("locked", "beside", ITSELF, "AB"),
    Cell("far-behind", "alone", ITSELF, "AB", ci=False),
    Cell("far-behind", "beside", OTHER, "AB", ci=False),
    Cell("filtered", "alone", NOBODY, says="filters out part of the data"),
    Cell("filtered", "beside", OTHER, "AB", "filters out part of the data"),
    Cell("filtered", "most", OTHER, "AB", "has received 20 transactions that", follows=False, ci=False),
    Cell("no-log", "alone", NOBODY, says="does not log what it replicates", ci=False, flavors=NOT_OLD),
    Cell("no-log", "beside", OTHER, "AB", "does not log what it replicates", ci=False, flavors=NOT_OLD),
    Cell("no-log", "most", OTHER, "AB", "has received 20 transactions that", follows=False, ci=False, flavors=NOT_OLD),
    Cell("logs-in-part", "alone", NOBODY, says="filters out part of the data", ci=False),
    Cell("logs-in-part", "beside", OTHER, "AB", "filters out part of the data", ci=False),
    Cell("named-channel", "alone", ITSELF, "AB", flavors=NOT_OLD),
    Cell("named-channel", "beside", ITSELF, "AB", flavors=NOT_OLD),
    Cell("named-channel", "most", ITSELF, "ABC", ci=False, flavors=NOT_OLD),
    Cell("misnamed", "alone", ITSELF, "AB", ci=False),
    Cell("misnamed", "beside", ITSELF, "AB", ci=False),
    Cell("waits-for-acknowledgements", "alone", ITSELF, "AB", flavors=ACKNOWLEDGING),
    Cell("waits-for-acknowledgements", "beside", ITSELF, "AB", ci=False, flavors=ACKNOWLEDGING),
    Cell("restored", "alone", NOBODY, says="no recovery", follows=False, ci=False),
    Cell("restored", "beside", OTHER, "AB", follows=False, ci=False),
    Cell("away", "alone", NOBODY, says="no recovery", follows=False, ci=False),
    Cell("away", "beside", OTHER, "AB", "does not respond", follows=False, ci=False),
)


def table() -> str:
    """The cells as the manual has them."""
    companies = {"alone": "Only replica", "beside": "Beside healthy ones", "most": "Most advanced"}
    lines = ["| Replica state | " + " | ".join(companies.values()) + " |", "|---|" + "---|" * len(companies)]
    for name, state in STATES.items():
        said = {cell.company: outcome(cell) for cell in CELLS if cell.state == name}
        lines.append(f"| {state.title} | " + " | ".join(said.get(company, "–") for company in companies) + " |")
    return "\n".join(lines)


def outcome(cell: Cell) -> str:
    if cell.promoted == NOBODY:
        return "no failover"
    text = "db2" if cell.promoted == ITSELF else "another replica"
    if cell.company == "most":
        text += ", no loss" if "C" in cell.parts else ", loss reported"
    return text


class Fleet(Marked):
    """Each cell is a test of its own."""

    timeouts = "tuned"
    settings = {"InstanceBulkOperationsWaitTimeoutSeconds": 5}
    cell: Cell

    def holds(self) -> None:
        untidy, master = self.sb.node("n2"), self.sb.master
        self.register("n2", "prefer")
        self.write("A")
        state = STATES[self.cell.state]
        with contextlib.ExitStack() as until_death:
            state.prepare(self, untidy, until_death)
            self.write("B")
            if self.cell.company == "most":
                self.only_hears("n2")
                self.write("C")
            self.wait(lambda: state.is_ready(untidy), 20, f"n2 is not yet as it should be: {state.title}")
            if state.receives:
                self.wait(lambda: received(untidy) == master.binlog_position(), 20, "n2 has received everything")
            if state.told:
                self.wait_finding("n2", lambda one: one["analysis"]["Analysis"] == state.told, state.told, 10)
            if state.lasts:  # long enough to be no matter of moments
                self.holds_for(state.lasts, lambda: master.state == "running", "the master lives")
            self.sb.fault("n1", "kill9")
        getattr(self, "check_" + ("refusal" if self.cell.promoted == NOBODY else "promotion"))()

    def write(self, part: str) -> None:
        """Writes a part on the master, and waits until every healthy replica has it."""
        with servers.root_session(self.sb.master) as session:
            for row in PARTS[part]:
                session(f"INSERT INTO test_baton.acknowledged (id, at_ms) VALUES ({row}, 0)")
        healthy = [node for node in self.sb.nodes[2:] if part != "C"]
        self.wait(lambda: all(PARTS[part][-1] in servers.rows_of(node) for node in healthy), 20, f"part {part} is replicated")
        if part == "A":
            self.wait(lambda: PARTS["A"][-1] in servers.rows_of(self.sb.node("n2")), 20, "n2 has part A")

    def only_hears(self, name: str) -> None:
        """Cuts all other replicas off the master; their receivers go on trying."""
        self.wait(lambda: status(self.sb.node(name))["Slave_IO_Running"] == "Yes", 20, f"{name} is connected")
        with servers.root_session(self.sb.master) as session:
            session("SET sql_log_bin=0")
            session(f"DROP USER '{REPLICATION_USER}'@'%'")
        for node in self.sb.nodes[1:]:
            if node.name != name:
                for word in ("STOP", "START"):
                    node.sql(f"{word} {self.kind.replica_word} IO_THREAD")

    def check_refusal(self) -> None:
        def refused(finding: dict) -> bool:
            gate = finding["evidence"]["gate"]
            return gate["gate"] != "open" and self.cell.says in gate["why"]
        self.wait_finding("n1", refused, self.cell.says, 30)
        self.assertFalse(any(servers.writeable(node) for node in self.sb.nodes[1:] if node.state == "running"))
        if self.cell.says.startswith("lacks"):
            self.check_insisting()

    def check_insisting(self) -> None:
        """An operator may accept the loss: then the best replica takes over, and the record says what is missing."""
        api = f"http://127.0.0.1:{self.baton.client.port}/api"
        done = subprocess.run([self.baton.binary, "--api", api, "-c", "recover", "-i", self.sb.master.address],
                              capture_output=True, text=True, timeout=60, check=False)
        self.assertEqual((done.returncode, done.stdout), (0, f"{self.sb.node('n2').address}\n"), done.stderr)
        recovery = self.wait(lambda: self.successful("n1"), 10, "the recovery is recorded")
        self.assertEqual(self.baton.dossier(recovery["UID"])["plan"]["knownLoss"], len(PARTS["B"]))

    def check_promotion(self) -> None:
        recovery = self.wait(lambda: self.successful("n1"), 40, "no recovery of n1 was successful")
        successor = self.sb.node(f"127.0.0.1:{recovery['SuccessorKey']['Port']}")
        self.assertEqual(successor.name == "n2", self.cell.promoted == ITSELF, f"{successor.name} was promoted")
        wanted = {row for part in self.cell.parts for row in PARTS[part]}
        self.assertEqual(wanted - servers.rows_of(successor), set(), "rows that a replica had received are lost")
        accounts = {one["key"]["port"]: one for one in self.baton.dossier(recovery["UID"])["plan"]["replicas"]}
        if self.cell.says:
            self.assertIn(self.cell.says, accounts[self.sb.node("n2").port]["why"])
        for node in self.sb.nodes[1:]:
            if node is not successor and node.state == "running" and (node.name != "n2" or self.cell.follows):
                self.wait(lambda one=node: self.source(one) == successor.address, 20, f"{node.name} follows {successor.name}")
        self.check_rest(successor)

    def source(self, node) -> str | None:
        """The server that it replicates from, by any channel."""
        rows = node.sql("SHOW ALL SLAVES STATUS" if self.kind.family == "mariadb" else self.kind.show_replica)
        word = "Source" if rows and "Source_Host" in rows[0] else "Master"
        return f"{rows[0][word + '_Host']}:{rows[0][word + '_Port']}" if rows else None

    def check_rest(self, successor) -> None:
        """Healthy replicas replicate; n2 is as its state wants it."""
        with servers.root_session(successor) as session:
            session("SET SESSION sql_log_bin=1")
        for node in self.sb.nodes[2:]:
            if node is not successor:
                self.wait(lambda one=node: servers.follows(one, successor), 20, f"{node.name} replicates")
        state = STATES[self.cell.state]
        if successor.name != "n2" and state.afterwards:
            self.wait(lambda: state.afterwards(self.sb.node("n2")), 20, f"n2 is not left as it was: {state.title}")


class Manual(unittest.TestCase):
    """What a DBA reads is what these scenarios show."""

    def test_the_page_about_untidy_replicas_has_this_table(self) -> None:
        page = pathlib.Path(__file__).parents[3] / "resources/docs/reference/failover.md"
        self.assertIn(table(), page.read_text(encoding="utf-8"), f"the table is now:\n{table()}")


def cells(whole: bool, flavor: str) -> list[unittest.TestCase]:
    """The tests of the lane: a spread of the table, or all of it."""
    tests: list[unittest.TestCase] = [Manual("test_the_page_about_untidy_replicas_has_this_table")]
    for cell in CELLS:
        if (whole or cell.ci) and flavor in (cell.flavors or (flavor,)):
            count = 2 if cell.company == "alone" else 4
            method = f"test_{cell.title.replace(' ', '_')}"  # what the report calls it
            ends = "no replica may take over" if cell.promoted == NOBODY else STATES[cell.state].stays_apart
            kind = type("Fleet", (Fleet,), {"nodes": count, "cell": cell, "lasts": STATES[cell.state].lasts, "ends_otherwise": ends,
                                            method: Fleet.holds})
            tests.append(kind(method))
    return tests
