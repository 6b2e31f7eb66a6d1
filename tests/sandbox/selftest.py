# SPDX-FileCopyrightText: 2026 The Baton authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""`python3 -m sandbox.selftest [--flavor FLAVOR] [--baton PATH | --grants FILE]`: the sandbox tests itself.

Every test that needs servers starts its own; what is left over at the end is a failure.
"""

import argparse
import os
import pathlib
import sys
import tempfile
import unittest
from unittest import mock

from . import grants, ports, shapes
from harness import Baton, BatonError

from .disk import CannotMount, Disk
from .errors import SandboxError
from .flavours import flavour
from .flavours.base import IS_READ_ONLY
from .network import Network
from .paths import locked, made_whole, sandbox_root
from .process import wait_until
from .sandbox import Sandbox
from .writer import now

OPTIONS = argparse.Namespace(flavor="mariadb", baton=None, grants=None)
NAME = f"selftest-{os.getpid()}"


def up(**more) -> Sandbox:
    return Sandbox.up(NAME, **({"flavor": OPTIONS.flavor, "baton": OPTIONS.baton, "grants": OPTIONS.grants} | more))


def gone_wrong(node) -> bool:
    status = node.replica_status()
    return status.io != "Yes" and status.io_errno in (2003, 2013)


class Parts(unittest.TestCase):
    """What needs no server."""

    def test_shapes(self):
        self.assertEqual(shapes.sources("star", 4), [None, 0, 0, 0])
        self.assertEqual(shapes.sources("chain", 4), [None, 0, 1, 2])
        self.assertEqual(shapes.sources("tree", 5), [None, 0, 0, 1, 1])
        self.assertEqual(shapes.sources("co-masters", 4), [1, 0, 0, 0])
        self.assertEqual(shapes.roles("tree", 4), ["master", "intermediate", "replica", "replica"])
        self.assertEqual(shapes.top_down("co-masters", 3), [1, 2, 0])
        self.assertEqual(shapes.sources("group", 4), [None, None, None, 0])
        self.assertEqual(shapes.roles("group", 4), ["master", "member", "member", "replica"])
        self.assertEqual(shapes.top_down("group", 5), [3, 4])
        for shape, count in (("star", 0), ("tree", 2), ("co-masters", 1), ("ring", 3), ("group", 2)):
            self.assertRaises(SandboxError, shapes.sources, shape, count)

    def test_a_disk_without_power_keeps_only_what_was_synced(self):
        directory = pathlib.Path(self.enterContext(tempfile.TemporaryDirectory())) / "disk"
        directory.mkdir()
        (directory / "earlier").write_text("kept")
        try:
            disk = self.enterContext(Disk(directory))
        except CannotMount as error:
            self.skipTest(str(error))
        for text in ("first", "second"):
            with open(directory / "file", "a", encoding="ascii") as file:
                print(text, file=file, flush=True)
                os.fsync(file.fileno())
                print("not synced", file=file)
            disk.cut_power()
            disk.restore_power()
        self.assertEqual({path.name: path.read_text() for path in directory.iterdir()}, {"earlier": "kept", "file": "first\nsecond\n"})

    def test_ports_are_claimed_once(self):
        with tempfile.TemporaryDirectory() as folder:
            first, second = ports.Claims(), ports.Claims()
            one = first.take(3, 24001, "127.0.0.1", pathlib.Path(folder))
            two = second.take(3, 24001, "127.0.0.1", pathlib.Path(folder))
            first.release()
            second.release()
            self.assertFalse(set(one) & set(two))

    def test_grants_are_grants(self):
        self.assertEqual(grants.parse("-- why\nCREATE USER x IDENTIFIED BY 'y';\nGRANT A ON *.*\n TO x;\nGRANT B ON c.* TO x;\n", "here"),
                         ["GRANT A ON *.*\n TO x", "GRANT B ON c.* TO x"])
        self.assertRaises(SandboxError, grants.parse, "DROP TABLE t;", "here")
        self.assertRaises(SandboxError, grants.parse, "-- nothing", "here")

    def test_names_and_paths(self):
        for bad in ("", "Up", "../x", "a b", "-x", "x" * 60):
            self.assertRaises(SandboxError, Sandbox.get, bad)
        with tempfile.TemporaryDirectory() as folder:
            target = pathlib.Path(folder) / "t"
            with self.assertRaises(KeyError), locked(target.with_name("l")), made_whole(target):
                raise KeyError
            self.assertEqual([path.name for path in pathlib.Path(folder).iterdir()], ["l"])

    def test_a_transaction_its_master_is_about_to_count_is_not_errant(self):
        for answers, found in ((["u:50", "u:50", ""], ""), (["u:50"], "u:50")):
            replica, master = mock.Mock(), mock.Mock()
            master.value.side_effect = lambda _, left=answers: left.pop(0) if len(left) > 1 else left[0]
            self.assertEqual(flavour("mysql97").errant(replica, master), found)

    def test_network_names(self):
        wires = Network("x", ["n1", "n2"])
        self.assertEqual(len({wires.address(member) for member in wires.members}), 3)
        self.assertEqual(len(wires._pairs("all", "n1")), 4)
        self.assertRaises(SandboxError, wires.cut, "n1", "n9")


class Sanitizers(unittest.TestCase):
    """What stands on the sandbox notices that a service says more than it should."""

    def said(self, line: str) -> None:
        with tempfile.TemporaryDirectory() as folder:
            baton = Baton(binary="/bin/true", folder=folder)
            baton.log.write_text(f"serves on port 1\n{line}\nmore\n", encoding="utf-8")
            baton.stop_surely()

    def test_reports_are_noticed(self):
        for line in ("==7==ERROR: AddressSanitizer: heap-use-after-free on address 0x1", "==7==ERROR: LeakSanitizer: detected memory leaks",
                     "WARNING: ThreadSanitizer: data race (pid=7)", "model/x.cpp:4:5: runtime error: signed integer overflow"):
            with self.assertRaisesRegex(BatonError, "sanitizer has found something"):
                self.said(line)

    def test_other_words_are_none(self):
        self.said("an ERROR that a server told: AddressSanitizer is a word; runtime error: too")


class Servers(unittest.TestCase):
    """What needs some."""

    def tearDown(self):
        self.assertFalse((sandbox_root() / NAME).exists(), "a sandbox was left behind")

    def test_failover_by_hand_loses_nothing(self):
        kind = flavour(OPTIONS.flavor)
        with up(nodes=3) as sandbox, sandbox.writer() as writer:
            self.assertEqual(sandbox.errant(), {})
            old, new, other = sandbox.nodes
            self.assertRaises(SandboxError, up)
            writer.await_ack(now(), 5, node="n1")
            before = list(writer.acks())
            wait_until(lambda: not writer.lost("n2", before), 10, "n2 receives what n1 acknowledged")
            moment = sandbox.fault("n1", "kill9")
            wait_until(lambda: gone_wrong(new) and gone_wrong(other), 5, "replicas notice a killed master")
            new.sql(f"STOP {kind.replica_word}; SET GLOBAL read_only=0")
            first = writer.await_ack(moment, 10)
            self.assertEqual(first.node, new.address)
            self.assertEqual(writer.lost("n2", before), [])
            self.assertGreater(first.at, writer.last_ack_before(moment).at)
            self.assertTrue(all(error["node"] == old.address for error in writer.errors()))
            sandbox.fault("n1", "start")
            self.assertEqual(old.value(f"SELECT {IS_READ_ONLY}"), 0)
            writer.stop()
            rows = new.value("SELECT COUNT(*) FROM test_baton.acknowledged")
            self.assertGreaterEqual(rows, len(before))
            self.assertEqual(sorted(sandbox.errant()), ["n2"], "n2 has writes of its own now")

    def test_faults(self):
        with up(nodes=2, timeouts="tuned") as sandbox:
            master, replica = sandbox.nodes
            kind = flavour(OPTIONS.flavor)
            self.assertEqual(replica.value(f"SELECT @@GLOBAL.{kind.net_timeout_variable}"), 4)
            sandbox.fault("n1", "hang")
            self.assertEqual(Sandbox.get(NAME).node("n1").state, "stopped")
            wait_until(lambda: replica.replica_status().io == "Connecting", 10, "a tuned replica notices silence")
            sandbox.fault("n1", "resume")
            sandbox.caught_up("n2", "n1")
            sandbox.fault("n2", "stop")
            self.assertEqual((replica.state, master.state), ("dead", "running"))
            self.assertRaises(SandboxError, sandbox.fault, "n2", "hang")
            sandbox.fault("n2", "start")
            sandbox.caught_up("n2", "n1")
            self.assertEqual(replica.value(f"SELECT {IS_READ_ONLY}"), 1)
            self.assertRaises(SandboxError, sandbox.fault, "n2", "start")
            self.assertRaises(SandboxError, sandbox.fault, "n2", "isolate")

    def test_a_failed_start_leaves_nothing(self):
        with tempfile.NamedTemporaryFile("w", suffix=".sql") as file:
            file.write("GRANT NONSENSE ON *.* TO 'baton'@'%';\n")
            file.flush()
            self.assertRaisesRegex(SandboxError, "GRANT NONSENSE", up, nodes=2, baton=None, grants=file.name)

    def test_co_masters_by_position(self):
        with up(nodes=3, shape="co-masters", gtid=False) as sandbox:
            sandbox.master.sql("INSERT INTO test_baton.acknowledged VALUES (1, 1)")
            sandbox.caught_up("n2", "n1")
            sandbox.caught_up("n3", "n1")
            self.assertEqual(sandbox.master.replica_status().source_port, sandbox.node("n2").port)

    def test_semi_sync_waits(self):
        if not flavour(OPTIONS.flavor).semi_sync:
            self.assertRaises(SandboxError, up, semi_sync=True)
            return
        with up(nodes=2, semi_sync=True) as sandbox, sandbox.writer() as writer:
            sandbox.fault("n2", "hang")
            wait_until(writer.errors, 10, "nobody acknowledges, so the writer is not answered")
            resumed = sandbox.fault("n2", "resume")
            writer.await_ack(resumed, 10)
            sandbox.fault("n1", "kill9")
            wait_until(lambda: not writer.lost("n2"), 10, "n2 executes all that was acknowledged")

    def test_partition(self):
        if os.getuid() != 0:
            self.skipTest("network namespaces need root")
        with up(nodes=2, netns=True) as sandbox, sandbox.writer() as writer:
            sandbox.cut("ctl", "n1")
            cut = now()
            sent = sandbox.master.sql("SELECT MAX(id) AS id FROM test_baton.acknowledged")[0]["id"]
            self.assertIsNone(writer.first_ack_after(cut, 0.5))
            self.assertEqual(writer.errors(), [], "a cut must be silent")
            sandbox.mend("ctl", "n1")
            wait_until(lambda: max(writer.acknowledged()) > sent, 10, "the connection goes on")
            self.assertEqual(writer.errors(), [], "and it is the same one")
            sandbox.fault("n1", "isolate")
            wait_until(writer.errors, 5, "the isolated master answers nobody")
            self.assertEqual(sandbox.node("n2").replica_status().io, "Yes")
            healed = sandbox.fault("n1", "heal")
            writer.await_ack(healed, 10)

    def test_packets_are_dropped_in_one_direction(self):
        if os.getuid() != 0:
            self.skipTest("network namespaces need root")
        with up(nodes=2, netns=True) as sandbox:
            sandbox.network.drop("n2", ["n1"])
            sandbox.master.sql("INSERT INTO test_baton.acknowledged VALUES (1, 1)")
            sandbox.caught_up("n2", "n1")
            sandbox.network.carry("n2", ["n1"])
            sandbox.network.drop("n1", ["n2"])
            sandbox.master.sql("INSERT INTO test_baton.acknowledged VALUES (2, 2)")
            self.assertRaises(SandboxError, sandbox.caught_up, "n2", "n1", 1)
            sandbox.network.carry("n1", ["n2"])
            sandbox.caught_up("n2", "n1")

    def test_a_power_failure_leaves_no_connection_to_close(self):
        if os.getuid() != 0:
            self.skipTest("network namespaces need root")
        with up(nodes=2, netns=True, hosts=("spare",)) as sandbox:
            def connections(member: str) -> str:
                return sandbox.run_in(member, ["ss", "-Htn", "state", "connected"], capture_output=True, text=True, check=True).stdout
            sandbox.fault("n1", "isolate")
            sandbox.fault("n1", "kill9")
            self.assertIn(sandbox.node("n2").host, connections("n1"))
            sandbox.network.forget_connections("n1")
            sandbox.fault("n1", "heal")
            self.assertEqual((connections("n1"), connections("spare")), ("", ""))
            self.assertEqual(sandbox.node("n2").replica_status().io, "Yes")


def main() -> None:
    parser = argparse.ArgumentParser(prog="sandbox.selftest", description=__doc__)
    parser.add_argument("--flavor", default="mariadb")
    parser.add_argument("--baton")
    parser.add_argument("--grants")
    OPTIONS.__dict__.update(vars(parser.parse_args()))
    unittest.main(module=sys.modules[__name__], argv=["selftest"], verbosity=2)


if __name__ == "__main__":
    main()
