# SPDX-FileCopyrightText: 2026 The Baton authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""`python3 -m year.selftest`: what a life is made of, without any server."""

import contextlib
import pathlib
import select
import socket
import sqlite3
import sys
import tempfile
import unittest

from harness import Baton
from harness.raftgroup import ALIKE
from harness.relays import Relays
from sandbox import Ack

from .acts import ACTS, BY_NAME, JOINTS, acts_of, fittings_for
from .drawing import circumstances, draw, held
from .fleet import Impossible
from .group import Decision, RaftFleet
from .groupquestions import decisions_kept, stores_alike
from .ledger import Ledger
from .living import do, left_out_of
from .shrinking import shortest
from .steps import AT_ONCE, AT_REST, BESIDE, CLOCKS, DISKS, RELAYS, Imagined, Life, Step, groups, read, without, written


class Drawing(unittest.TestCase):
    def test_the_same_seed_gives_the_same(self) -> None:
        self.assertEqual(draw(7, 200, 4), draw(7, 200, 4))
        self.assertEqual(circumstances(7, "mariadb"), circumstances(7, "mariadb"))
        self.assertNotEqual(draw(7, 200, 4), draw(8, 200, 4))

    def test_a_shorter_life_is_the_beginning_of_a_longer_one(self) -> None:
        self.assertEqual(draw(7, 50, 4), draw(7, 200, 4)[:50])

    def test_without_raft_a_seed_keeps_its_life(self) -> None:
        self.assertEqual(written(draw(40, 7, 4, acts_of(raft=False))),
                         "kill-baton; schedule 1; event-of-root, stop 1; restart-replica 3; kill-baton; move 3")

    def test_with_raft_commands_go_over_http(self) -> None:
        for seed in range(20):
            self.assertEqual(circumstances(seed, "mariadb", raft=True), circumstances(seed, "mariadb")._replace(raft=True, over_http=True))

    def test_every_row_comes_up(self) -> None:
        drawn = [step for seed in range(30) for step in draw(seed, 500, 4, acts_of(raft=True, policy="lossless"))]
        self.assertEqual({step.act for step in drawn}, set(BY_NAME))
        self.assertEqual({step.joint for step in drawn}, {joint.sign for joint in JOINTS})
        for act in BY_NAME.values():
            numbers = {step.which for step in drawn if step.act == act.name}
            self.assertEqual(numbers, set(range(1, act.choices + 1)) if act.choices else {0}, act.name)

    def test_each_act_is_possible_after_those_before_it(self) -> None:
        for seed in range(50):
            for size in (2, 3, 5):
                fleet = Imagined(size)
                for step in draw(seed, 100, size, acts_of(raft=seed % 2 == 0)):
                    self.assertTrue(BY_NAME[step.act].possible(fleet), f"{step} in {fleet}")
                    fleet = BY_NAME[step.act].then(fleet)
                    self.assertGreaterEqual(fleet.followers, 0 if size == 2 else 1, f"after {step}")

    def test_what_is_known_to_fail_is_drawn_only_when_wanted(self) -> None:
        rows = [ACTS[0], ACTS[1]._replace(not_yet="why")]
        self.assertEqual({step.act for step in draw(1, 100, 4, held(rows))}, {ACTS[0].name})


class Fittings(unittest.TestCase):
    def test_each_comes_alone_and_amid_every_plan(self) -> None:
        for word, fitting in (("isolate", RELAYS), ("mistime", CLOCKS), ("fill", DISKS)):
            for moment in ("leader", "with-master", "in-failover", "in-switch", "in-rebuild"):
                self.assertEqual(BY_NAME[f"{word}-{moment}"].needs, fitting)

    def test_nodes_get_only_what_their_life_needs(self) -> None:
        self.assertEqual(fittings_for(read("kill-with-master; wipe 1; hang-leader; return; yield 1; blackout", BY_NAME)), set())
        self.assertEqual(fittings_for(read("fill-leader; kill; isolate-in-switch 3", BY_NAME)), {DISKS, RELAYS})

    def test_what_this_machine_does_not_allow_is_named(self) -> None:
        life = read("fill-leader; isolate-leader; fill-in-switch 3; fill-leader", BY_NAME)
        fleet = RaftFleet.__new__(RaftFleet)
        fleet.lacking = {DISKS: "no right"}
        self.assertEqual(list(left_out_of(life, fleet.lacking)), ["left out: fill-in-switch, fill-leader: no right"])
        with self.assertRaisesRegex(Impossible, "fill-leader is left out: no right"):
            do(fleet, life[0])

    def test_a_cut_holds_back_what_a_node_sends_and_gets_and_nothing_else(self) -> None:
        relays, node = self.enterContext(contextlib.closing(Relays())), self.enterContext(socket.create_server(("127.0.0.1", 0)))
        own = f"127.0.0.1:{node.getsockname()[1]}"
        name = relays.before({"RaftBind": own, "ListenAddress": own})["RaftAdvertise"]
        caller = self.enterContext(socket.create_connection(("127.0.0.1", int(name.split(":")[1])), 30))
        caller.sendall(b'{"name": "caller"}\n')
        node.settimeout(30)
        called = self.enterContext(node.accept()[0])
        called.settimeout(30)
        self.assertIn(b"caller", called.recv(100))
        for cut in ("caller", name):
            with relays.cut(cut):
                caller.sendall(b"there")
                called.sendall(b"back")
                self.assertEqual(select.select([caller, called], [], [], 0.05)[0], [])
            self.assertEqual((called.recv(100), caller.recv(100)), (b"there", b"back"))
        with relays.cut("a third"):
            caller.sendall(b"there")
            self.assertEqual(called.recv(100), b"there")


class Steps(unittest.TestCase):
    LIFE = (Step("switch", 2), Step("kill"), Step("return", 0, AT_ONCE), Step("move", 1, BESIDE), Step("undo"))

    def test_what_is_written_can_be_read(self) -> None:
        self.assertEqual(written(self.LIFE), "switch 2; kill, return & move 1; undo")
        self.assertEqual(read(written(self.LIFE), BY_NAME), self.LIFE)
        for seed in range(20):
            life = draw(seed, 100, 4)
            self.assertEqual(read(written(life), BY_NAME), life)

    def test_what_is_no_life_is_named(self) -> None:
        for text, part in (("switch 2; dance", "dance"), ("kill -9", "kill -9")):
            with self.assertRaisesRegex(ValueError, f"'{part}' is no act"):
                read(text, BY_NAME)

    def test_steps_between_two_rests_belong_together(self) -> None:
        self.assertEqual([len(group) for group in groups(self.LIFE)], [1, 3, 1])

    def test_what_follows_a_step_that_is_left_out_begins_when_it_began(self) -> None:
        self.assertEqual(written(without(self.LIFE, range(1, 2))), "switch 2; return & move 1; undo")
        self.assertEqual(written(without(self.LIFE, range(2, 3))), "switch 2; kill & move 1; undo")
        self.assertEqual(written(without(self.LIFE, range(0, 4))), "undo")


class Shrinking(unittest.TestCase):
    def test_only_what_is_needed_stays(self) -> None:
        def goes_wrong(life: Life) -> bool:
            acts = [step.act for step in life]
            return "kill" in acts and "undo" in acts[acts.index("kill"):]
        life = read("switch 1; move 2; kill; return; switch 3; stop 1; undo; start", BY_NAME)
        self.assertEqual(written(shortest(life, goes_wrong, 1, lambda: 0)), "kill; undo")

    def test_it_ends_in_time(self) -> None:
        ticks = iter(range(100))
        tried: list[Life] = []

        def goes_wrong(life: Life) -> bool:
            tried.append(life)
            return False
        life = draw(1, 50, 4)
        self.assertEqual(shortest(life, goes_wrong, 5, lambda: next(ticks)), life)
        self.assertEqual(len(tried), 4)


class Server:
    """The rows of one."""

    def __init__(self, rows: set[int]) -> None:
        self.rows = rows

    def value(self, text: str) -> int:
        return sum(row <= int(text.split("<= ")[1]) for row in self.rows)

    def sql(self, text: str) -> list[dict[str, int]]:
        return [{"id": row} for row in self.rows if row > int(text.split("> ")[1])]


class Rows(unittest.TestCase):
    def test_a_row_that_vanishes_later_is_noticed(self) -> None:
        acks = [Ack(number, number, number, "n1") for number in range(1, 6)]
        ledger, server = Ledger(), Server({1, 2, 3})
        self.assertEqual(ledger.missing(server, acks[:3]), [])
        ledger.close(server, acks[:3])
        server.rows |= {4, 5}
        self.assertEqual(ledger.missing(server, acks), [])
        server.rows -= {2, 5}
        self.assertEqual([ack.id for ack in ledger.missing(server, acks)], [2, 5])

    def test_only_the_last_moment_of_a_master_that_goes_is_forgiven(self) -> None:
        acks = [Ack(1, 0, 1.0, "n1"), Ack(2, 0, 9.5, "n1"), Ack(3, 0, 9.6, "n2")]
        self.assertEqual([ack.id for ack in Ledger().forgive(acks, [(10.0, "n1")])], [1, 3])


class Stores(RaftFleet):
    """Three nodes that never run, with nothing but their stores."""

    def __init__(self, folder: pathlib.Path) -> None:
        self.batons = [Baton(binary=sys.executable, folder=folder / name) for name in "abc"]
        self.decided = []
        for node in self.batons:
            self.write(node, *(f"CREATE TABLE {table} (tag_name, hostname, port)" for table in (*ALIKE, "database_instance")))

    def write(self, node: Baton, *statements: str) -> None:
        with contextlib.closing(sqlite3.connect(node.store)) as connection:
            connection.executescript(f"BEGIN; {'; '.join(statements)}; COMMIT")


class Group(unittest.TestCase):
    def setUp(self) -> None:
        self.fleet = Stores(pathlib.Path(self.enterContext(tempfile.TemporaryDirectory())))

    def test_a_row_that_one_node_has_alone_is_noticed(self) -> None:
        self.assertEqual(list(stores_alike(self.fleet, [])), [])
        self.fleet.write(self.fleet.batons[2], "INSERT INTO baton_step (port) VALUES (1)")
        self.assertRegex("".join(stores_alike(self.fleet, [])), "^b1 and b3 differ in 1 rows of .* baton_step")

    def test_a_decision_is_missed_until_every_node_has_it(self) -> None:
        self.fleet.decided.append(Decision("one", self.fleet.batons[1]))
        for lacking, node in zip((3, 2, 1), self.fleet.batons):
            self.assertEqual(len(list(decisions_kept(self.fleet, []))), lacking)
            self.fleet.write(node, "INSERT INTO database_instance_tags (tag_name) VALUES ('one')")
        self.assertEqual(list(decisions_kept(self.fleet, [])), [])


if __name__ == "__main__":
    unittest.main(argv=sys.argv[:1], verbosity=2)  # a lane also says which Baton: no test here needs one
