# SPDX-FileCopyrightText: 2026 The Baton authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Both forms of `baton init` in the quick start lead to a cluster that fails over. manual.pages.path follows the pages after it."""

import re
import shlex

from harness.terminal import Terminal
from sandbox import process

from .. import servers
from .newuser import ADMIN_PASSWORD, RESOURCES, NewUser

FAILOVER = ("sudo systemctl restart baton", "orchestrator-client -c topology -alias shop", "orchestrator-client -c readiness -alias shop",
            "sudo systemctl stop mariadb", "orchestrator-client -c which-cluster-master -alias shop",
            "orchestrator-client -c explain -alias shop", "sudo systemctl start mariadb", "orchestrator-client -c rejoin -i {old_master}",
            "orchestrator-client -c ack-cluster-recoveries -alias shop -reason 'failover test'")


def init_answers(server: str) -> dict[str, str]:
    """What the user types, by prompt."""
    return {"Any server": server, "Administrator": "admin", "Password of admin": ADMIN_PASSWORD, "Run them": "yes", "Cluster name": "shop",
            "Fail over automatically": "yes", "Durability (": "lossless", "Write them": "yes"}


class Reader:
    """Runs `init`, and then FAILOVER. `command_line` turns a command's words into what runs it on Baton's host, in `directory`."""

    def __init__(self, test, baton, directory, command_line) -> None:
        self.test, self.sb, self.baton, self.command_line = test, baton.sandbox, baton, command_line
        self.page = (RESOURCES / "docs/quickstart.md").read_text(encoding="utf-8").replace("db1:3306", self.sb.master.address)
        self.printed: dict[str, str] = {}
        (directory / "admin.txt").write_text(ADMIN_PASSWORD + "\n", encoding="utf-8")

    def prepare_master(self) -> None:
        """A policy does not replace a master that starts writable."""
        self.sb.master.argv.append("--read-only=1")
        self.sb.fault("n1", "stop")
        self.start_master()
        self.sb.master.sql("SET GLOBAL read_only=OFF")
        self.baton.wait_for(lambda: servers.one_master(self.sb.nodes), process.HANG_LIMIT, "the replicas do not reconnect")

    def follow(self) -> None:
        self.prepare_master()
        for line in ("sudo baton init", *FAILOVER, re.search(r"^sudo baton init -.*", self.page, re.MULTILINE)[0]):
            self.run(line.format(old_master=self.sb.master.address))
        master = self.baton.wait_for(lambda: servers.one_master(self.sb.nodes), 30, "not all replicate from one master")
        self.test.assertNotEqual(master.name, "n1")
        self.test.assertEqual(self.sb.errant(master.name), {})
        self.test.assertEqual(self.output_of("which-cluster-master").strip(), master.address)
        self.test.assertEqual([(one["IsSuccessful"], one["Acknowledged"]) for one in self.baton.recoveries()], [(True, True)])
        self.test.assertIn("is up to date", self.output_of("-yes"))
        self.test.assertIn("SET GLOBAL sync_binlog", self.printed["sudo baton init"].replace("PERSIST", "GLOBAL"))  # the doctor
        path = re.search(r"http://127.0.0.1:3000(\S+)", self.page)[1]
        self.test.assertTrue(self.printed["sudo baton init"].endswith(f"http://{self.baton.settings['ListenAddress']}{path}\n"))
        self.test.assertEqual(self.baton.client.raw(path)[0], 200)

    def output_of(self, word: str) -> str:
        return next(text for line, text in self.printed.items() if word in line)

    def run(self, line: str) -> None:
        if line.startswith("sudo systemctl "):
            units = {"restart baton": self.restart_baton, "stop mariadb": self.stop_master, "start mariadb": self.start_master}
            units[line.removeprefix("sudo systemctl ")]()
            return
        with Terminal(self.command_line(shlex.split(line))) as terminal:
            for prompt, typed in init_answers(self.sb.master.address).items() if line == "sudo baton init" else ():
                terminal.answer(prompt, typed)
            self.test.assertEqual(terminal.finish(), 0, f"{line}\n{terminal.screen}")
        self.test.assertNotIn(ADMIN_PASSWORD.strip(), terminal.screen)
        self.printed[line] = terminal.screen

    def restart_baton(self) -> None:
        self.baton.restart()
        self.baton.wait_discovered("n1", len(self.sb.nodes))
        self.baton.wait_for(lambda: [one["ClusterAlias"] for one in self.baton.get("clusters-info")] == ["shop"],
                            process.HANG_LIMIT, "the cluster gets no name")
        # The sandbox does not sync its binlogs, and MySQL lacks the semi-sync plugins there. Neither blocks a failover.
        reasons = (["not-durable"], ["unsupported"])
        self.baton.wait_for(lambda: [one["protection"]["reason"] for one in self.baton.get("v2/readiness")] in reasons,
                            process.HANG_LIMIT, "the durability policy does not begin")
        self.baton.wait_rounds("jobs", 2)

    def stop_master(self) -> None:
        self.sb.fault("n1", "stop")
        self.baton.wait_recovered("n1")
        self.baton.wait_rounds("jobs", 2)

    def start_master(self) -> None:
        self.sb.fault("n1", "start")


class QuickStart(NewUser):
    def test_init_leads_to_a_tested_failover(self):
        client = self.baton.folder / "orchestrator-client"
        client.symlink_to(self.baton.binary)
        programs = {"baton": [self.baton.binary, f"--config={self.baton.config}"], client.name: [str(client)]}

        def command_line(words: list[str]) -> list[str]:
            program, *arguments = words[1:] if words[0] == "sudo" else words
            return ["env", f"--chdir={self.baton.folder}", f"ORCHESTRATOR_API=http://127.0.0.1:{self.baton.port}",
                    *programs[program], *arguments]
        self.baton.start()  # as the package does
        Reader(self, self.baton, self.baton.folder, command_line).follow()
