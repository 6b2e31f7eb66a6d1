# SPDX-FileCopyrightText: 2026 The Baton authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Transactions that only a dead master has are in its binary logs, which hooks read before a replica takes over."""

import os
import pathlib
import shlex
import unittest

from .. import servers
from .killing import Failover
from ..switchover.switching import Switcher

SCRIPT = pathlib.Path(__file__).parents[3] / "resources/packaging/fetch-from-old-master"


class Salvaging(Switcher, Failover):
    nodes = 4
    semi_sync = False
    flavors = ("mariadb", "mariadb118", "mysql97")  # the others' packages lack mysqlbinlog

    def configured(self) -> dict:
        folder = pathlib.Path(self.sb.folder)
        account = folder / "replay.cnf"
        account.write_text("[client]\nuser=replay\npassword=replay\n", encoding="utf-8")
        self.sb.master.sql("CREATE USER replay@'%' IDENTIFIED BY 'replay'; GRANT ALL ON *.* TO replay@'%'")
        path = ""
        if self.kind.family == "mysql":
            *loader, server = self.kind.server_argv()
            reader = folder / "bin/mysqlbinlog"
            reader.parent.mkdir()
            reader.write_text(f'#!/bin/sh\nexec {shlex.join([*loader, str(pathlib.Path(server).parents[1] / "bin/mysqlbinlog")])} "$@"\n',
                              encoding="utf-8")
            reader.chmod(0o755)
            path = f"PATH={reader.parent}:$PATH "
        return super().configured() | {"FetchFromOldMasterProcesses": [f"{path}{SCRIPT} {self.sb.master.data} {account}"],
                                       "RejoinOldMaster": True}

    def assert_nobody_lost_anything(self, writer, successor) -> None:
        writer.pause()
        self.assert_nothing_acknowledged_is_lost(writer, successor)
        self.sb.fault("n1", "start")
        old = self.sb.master
        self.wait(lambda: servers.follows(old, successor), 30, "it follows its successor")
        self.wait(lambda: all(servers.rows_of(node) == servers.rows_of(successor) for node in self.sb.nodes), 10, "all have the same rows")
        self.assertFalse(servers.waits_for_replicas(successor))


class Killed(Salvaging):
    def test_nothing_is_lost_without_semi_sync_either(self):
        with self.sb.writer(rate=500) as writer:
            writer.await_ack(0, 10)
            recovery, successor = self.failed_over(self.sb.fault("n1", "kill9"), writer)
            self.assertIn("fetch-from-logs", " ".join(self.log_lines(recovery["UID"])))
            self.assert_nobody_lost_anything(writer, successor)
            self.move_back(successor)

    def move_back(self, successor) -> None:
        """Transactions that were copied from the logs do not keep servers from replicating."""
        self.command("graceful-master-takeover-auto", "-i", successor.address, "-d", self.sb.master.address)
        self.wait(lambda: servers.follows(successor, self.sb.master), 20, "it follows its former master again")


@unittest.skipIf(os.getuid() != 0, "network namespaces need root")
class Unheard(Salvaging):
    """Replication had stopped before the master died: an operator has to decide, unless the logs can be read."""

    flavors = ("mariadb", "mysql97")
    netns = True

    def test_what_nobody_had_received_is_fetched(self):
        master = self.sb.master
        with self.sb.writer(rate=20) as writer:
            writer.await_ack(0, 10)
            writer.pause()
            for node in self.sb.nodes[1:]:
                self.sb.cut("n1", node.name)
            for number in range(20):
                master.sql(f"CREATE DATABASE unheard_{number}")
            self.holds_for(8, lambda: not self.baton.recoveries(), "a master that only its replicas cannot reach is replaced")
            began = self.sb.fault("n1", "kill9")
            for node in self.sb.nodes[1:]:
                self.sb.mend("n1", node.name)
            writer.resume()
            recovery, successor = self.failed_over(began, writer, 40)
            self.assertEqual(len(successor.sql("SHOW DATABASES LIKE 'unheard%'")), 20)
            # What the dead process had sent may still be on its way, and reach the successor first.
            self.assertRegex(" ".join(self.log_lines(recovery["UID"])), r"fetched \d+ transaction|the logs gave nothing that \S+ had not")
            self.assert_nobody_lost_anything(writer, successor)
