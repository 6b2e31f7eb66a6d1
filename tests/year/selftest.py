# SPDX-FileCopyrightText: 2026 The Baton authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""`python3 -m year.selftest`: how events are written and drawn, and what excuses a round, without any server."""

import contextlib
import pathlib
import sqlite3
import sys
import tempfile
import types
import unittest

from harness import Baton
from harness.raftgroup import ALIKE
from sandbox import Ack

from . import drawing
from .checks import Complaint, backends_agree, tags_are_kept
from .cluster import Outage
from .drawing import JOINTS, OF_HOSTS, SIZES, draw_events, draw_rounds, prepared_setup, setup_with_operator
from .driver import lacking, spares_the_master
from .events import NEW_ROUND, NEXT, Event, Events, shortest, split, without, written
from .exceptions import Record, assumption_for, only_lacks_replicas, went_with_its_master
from .moments import REQUESTS, step_in
from .setups import DISKS, FIREWALL, HOSTS, Setup
from .table import BY_NAME, Expected, needs_of, parse, parts_of

EVERYTHING = Setup(batons=3, policy="lossless")


class Drawing(unittest.TestCase):
    def test_a_seed_always_gives_the_same_and_fewer_events_are_the_beginning_of_more(self) -> None:
        for draw in (draw_events, draw_rounds):
            few = draw(7, 20, Setup())
            self.assertEqual(draw(7, 200, Setup())[:len(few)], few)
            self.assertNotEqual(draw(8, 20, Setup()), few)

    def test_without_raft_a_seed_keeps_its_events(self) -> None:
        self.assertEqual(written(draw_events(40, 7, Setup())),
                         "kill-baton; schedule 1; event-of-root, stop 1; restart-replica 3; kill-baton; move 3")

    def test_with_raft_commands_go_over_http(self) -> None:
        for seed in range(20):
            self.assertEqual(setup_with_operator(seed, raft=True), setup_with_operator(seed)._replace(batons=3, over_http=True))

    def test_any_24_seeds_give_every_prepared_setup(self) -> None:
        for first in (0, 7, 1001):
            self.assertEqual(len({prepared_setup(seed) for seed in range(first, first + 24)}), 24)

    def test_every_row_comes_up(self) -> None:
        drawn = [event for seed in range(30) for event in draw_events(seed, 500, EVERYTHING)]
        self.assertEqual({event.joint for event in drawn}, set(JOINTS))
        for row in BY_NAME.values():
            numbers = {event.number for event in drawn if event.name == row.name}
            self.assertEqual(numbers, (set(range(1, row.choices + 1)) or {0}) if row.often else set(), row.name)

    def test_every_fault_of_self_repair_and_every_moment_comes_up(self) -> None:
        faults = draw_rounds(1, 500, Setup())
        self.assertEqual({fault.name for fault in faults}, {*OF_HOSTS, "drop", "switchover"})
        self.assertEqual({fault.moment for fault in faults},
                         {"", "undo", *drawing.FAILOVER_STEPS, *drawing.SWITCHOVER_STEPS, *drawing.REJOIN_STEPS, *REQUESTS})

    def test_each_event_is_possible_after_those_before_it(self) -> None:
        for seed, size in ((seed, size) for seed in range(50) for size in (2, 3, 5)):
            state = Expected(size)
            for event in draw_events(seed, 100, Setup(servers=size, batons=1 + seed % 2 * 2)):
                self.assertTrue(BY_NAME[event.name].possible(state), f"{event} in {state}")
                state = BY_NAME[event.name].then(state)
                self.assertGreaterEqual(state.replicas, 0 if size == 2 else 1, f"after {event}")


class Writing(unittest.TestCase):
    EVENTS = parse("switch 2; kill, return & move 1; undo")

    def test_whatever_is_drawn_or_listed_can_be_replayed(self) -> None:
        drawn = draw_events(1, 3000, EVERYTHING)
        for events in (drawn, *filter(None, map(parts_of, drawn)), *(draw_rounds(1, 500, Setup(servers=size)) for size in SIZES)):
            self.assertEqual(parse(written(events)), events)

    def test_the_parts_of_a_fault(self) -> None:
        self.assertEqual(parse("undo & cut n1+n2/target 9 at drain+0.03")[1], Event("cut", "n1+n2", 9, "drain", 0.03, "target"))

    def test_what_is_no_event_is_refused(self) -> None:
        for text in ("", "dance", "kill -9", "cut", "kill db1 5", "drop master 5", "hang master/replicas 5", "kill target 5",
                     "kill master 5 at", "fill master", "down baton", "cut others", "switch at drain", "kill baton at late-lunch"):
            self.assertRaises(ValueError, parse, text)

    def test_rounds_and_their_parts(self) -> None:
        self.assertEqual([list(map(len, split(one, NEXT))) for one in split(self.EVENTS, NEW_ROUND)], [[1], [1, 2], [1]])

    def test_a_cluster_gets_only_what_its_events_need_and_the_rest_is_named(self) -> None:
        self.assertEqual(needs_of(parse("kill-with-master; wipe 1; hang-leader; return; yield 1; blackout")), set())
        self.assertEqual(needs_of(parse("fill-leader; kill; late 1")), {DISKS, HOSTS, FIREWALL})
        self.assertEqual(lacking(Setup(), parse("fill-leader")), "fill-leader needs loop devices, as root")

    def test_only_faults_of_replicas_spare_the_master(self) -> None:
        self.assertTrue(spares_the_master(parse("drop replicas/master 15 & kill replica1 5 at 3")))
        for text in ("drop master/batons 15", "kill replicas 9 & hang baton 9", "switchover replica1", "cut master 9", "switch 1"):
            self.assertFalse(spares_the_master(parse(text)), text)

    def test_a_rollback_is_told_from_the_step_that_it_undoes(self) -> None:
        log = ("2026-01-01 10:00:00 INFO Recovery 3: Undo apply relay log db3:3306: nothing to undo\n"
               "2026-01-01 10:00:01 INFO Recovery 4: apply relay log db2:3306: everything received is applied (8.4 ms)\n")
        self.assertEqual([step_in(log, step)[1] for step in ("undo", "drain", "step-1")], ["db3:3306", "db2:3306", "db2:3306"])
        self.assertEqual([step_in(log, step) for step in ("point-to", "step-2")], [None, None])

    def test_a_round_still_begins_when_its_first_event_is_left_out(self) -> None:
        self.assertEqual([written(without(self.EVENTS, part)) for part in (range(1, 2), range(2, 3), range(4))],
                         ["switch 2; return & move 1; undo", "switch 2; kill & move 1; undo", "undo"])

    def test_shortening_keeps_only_what_is_needed(self) -> None:
        def fails(events: Events) -> bool:
            return "undo" in written(events).partition("kill")[2]
        events = parse("switch 1; move 2; kill; return; switch 3; stop 1; undo; start")
        self.assertEqual(written(shortest(events, fails, 1, lambda: 0)), "kill; undo")

    def test_shortening_ends_in_time(self) -> None:
        ticks, tried, events = iter(range(100)), [], draw_events(1, 50, Setup())
        self.assertEqual((shortest(events, tried.append, 5, lambda: next(ticks)), len(tried)), (events, 4))


def complaints(*checks: str) -> list[Complaint]:
    return [Complaint(check, "") for check in checks]


def outage(name: str, began: float, ended: float) -> Outage:
    return Outage((name,), began, ended)


class Exceptions(unittest.TestCase):
    """In the records, n3 has left that of n1, which is cut off from 11 to 40 s, and replaced at 20 s."""

    records = [Record(0, "n1", frozenset({"n2", "n3"})), Record(5, "n1", frozenset({"n2"})), Record(20, "n2", frozenset({"n4"}))]
    of_master = outage("n1", 11, 40)

    def test_an_old_master_excuses_nothing_else(self) -> None:
        self.assertTrue(only_lacks_replicas(complaints("replication"), 3, "strict"))
        for wrong in ("commits", "protection", "master", "new rows"):
            self.assertFalse(only_lacks_replicas(complaints("replication", wrong), 3, "strict"), wrong)

    def test_without_any_replica_commits_flow_under_lossless_and_wait_under_strict(self) -> None:
        for flow in (True, False):
            found = complaints("replication", "protection", *([] if flow else ["commits"]))
            self.assertEqual([only_lacks_replicas(found, 2, policy) for policy in ("lossless", "strict")], [flow, not flow])

    def test_without_semi_sync_only_the_last_moment_of_a_failing_master_may_be_lost(self) -> None:
        acks = [Ack(1, 0, 1.0, "n1"), Ack(2, 0, 10.5, "n1"), Ack(3, 0, 10.6, "n2")]
        self.assertEqual([ack.id for ack in acks if went_with_its_master(ack, [self.of_master])], [2])

    def test_a_replica_that_returns_and_fails_again_with_the_master(self) -> None:
        lost, outages = Ack(1, 10.5, 10.5, "n1"), [outage("n3", 1, 10), self.of_master, outage("n3", 11, 30)]
        self.assertIn("assumption 6", assumption_for(lost, ["n1"], outages, self.records))
        for index in range(len(outages)):
            self.assertEqual(assumption_for(lost, ["n1"], outages[:index] + outages[index + 1:], self.records), "")
        for record in (Record(10.7, "n1", frozenset({"n2", "n3"})), Record(9, "n1", frozenset())):  # it is recorded, or n1 is alone
            self.assertEqual(assumption_for(lost, ["n1"], outages, sorted([*self.records, record])), "")

    def test_a_replica_that_returns_to_the_replaced_master_has_the_row(self) -> None:
        lost, outages = Ack(1, 26, 26, "n1"), [outage("n3", 1, 25), self.of_master]
        self.assertIn("assumption 7", assumption_for(lost, ["n1", "n3"], outages, self.records))
        self.assertEqual(assumption_for(lost, ["n1"], outages, self.records), "")


class Backends(unittest.TestCase):
    """Of three nodes that never run."""

    def setUp(self) -> None:
        folder = pathlib.Path(self.enterContext(tempfile.TemporaryDirectory()))
        batons = {name: Baton(binary=sys.executable, folder=folder / name) for name in ("b1", "b2", "b3")}
        self.cluster = types.SimpleNamespace(batons=batons, tags={"one": "b2"})
        for name in batons:
            self.write(name, *(f"CREATE TABLE {table} (tag_name, hostname, port)" for table in (*ALIKE, "database_instance")))

    def write(self, name: str, *statements: str) -> None:
        with contextlib.closing(sqlite3.connect(self.cluster.batons[name].store)) as connection:
            connection.executescript(f"BEGIN; {'; '.join(statements)}; COMMIT")

    def test_a_row_that_one_node_has_alone_is_noticed(self) -> None:
        self.assertEqual(list(backends_agree(self.cluster)), [])
        self.write("b3", "INSERT INTO baton_step (port) VALUES (1)")
        self.assertRegex("".join(backends_agree(self.cluster)), "^b1 and b3 differ in 1 rows of .* baton_step")

    def test_a_tag_is_missed_until_every_node_has_it(self) -> None:
        for count, name in zip((3, 2, 1), self.cluster.batons, strict=True):
            self.assertEqual(len(list(tags_are_kept(self.cluster))), count)
            self.write(name, "INSERT INTO database_instance_tags (tag_name) VALUES ('one')")
        self.assertEqual(list(tags_are_kept(self.cluster)), [])


if __name__ == "__main__":
    unittest.main(argv=sys.argv[:1], verbosity=2)  # a suite also says which Baton: no test here needs one
