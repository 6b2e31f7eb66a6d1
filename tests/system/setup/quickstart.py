# SPDX-FileCopyrightText: 2026 The Baton authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Runs the code blocks of the quick start in their order. Only names, sudo and systemd are replaced."""

import re
import shlex

from harness.terminal import Terminal
from sandbox import process

from .. import servers
from .newuser import ADMIN_PASSWORD, RESOURCES, NewUser


class Reader:
    """Follows the page. `command_line` turns a command's words into what runs it on Baton's host, in `directory`."""

    def __init__(self, test, baton, directory, command_line) -> None:
        self.test, self.sb, self.baton, self.command_line = test, baton.sandbox, baton, command_line
        self.page = (RESOURCES / "docs/quickstart.md").read_text(encoding="utf-8").replace("db1:3306", self.sb.master.address)
        self.blocks = re.findall(r"^```(\w*)\n(.*?)^```", self.page, re.MULTILINE | re.DOTALL)
        self.printed: dict[str, str] = {}
        (directory / "admin.txt").write_text(ADMIN_PASSWORD + "\n", encoding="utf-8")

    def prepare_master(self) -> None:
        """The page asks for read_only in its my.cnf."""
        self.sb.master.argv.append("--read-only=1")
        self.sb.fault("n1", "stop")
        self.start_master()
        self.sb.master.sql("SET GLOBAL read_only=OFF")
        self.baton.wait_for(lambda: servers.one_master(self.sb.nodes), process.HANG_LIMIT, "the replicas do not reconnect")

    def follow(self) -> None:
        self.prepare_master()
        for language, block in self.blocks:
            for line in {"text": [], "console": re.findall(r"^\$ (.*)", block, re.MULTILINE)}.get(language, block.splitlines()):
                self.run(line)
        master = self.baton.wait_for(lambda: servers.one_master(self.sb.nodes), 30, "not all replicate from one master")
        self.test.assertNotEqual(master.name, "n1")
        self.test.assertEqual(self.sb.errant(master.name), {})
        self.test.assertEqual(self.output_of("which-cluster-master").strip(), master.address)
        self.test.assertEqual([(one["IsSuccessful"], one["Acknowledged"]) for one in self.baton.recoveries()], [(True, True)])
        self.test.assertIn("is up to date", self.output_of("-yes"))
        self.test.assertIn("SET GLOBAL sync_binlog", self.printed["sudo baton init"].replace("PERSIST", "GLOBAL"))  # the doctor
        path = re.search(r"<http://127.0.0.1:3000(.*)>", self.page)[1]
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
            for exchange in dict(self.blocks)["text"].splitlines() if line == "sudo baton init" else ():
                prompt, _, typed = exchange.partition(": ")
                terminal.answer(prompt, typed or ADMIN_PASSWORD)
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
    def test_the_page_leads_to_a_tested_failover(self):
        client = self.baton.folder / "orchestrator-client"
        client.symlink_to(self.baton.binary)
        programs = {"baton": [self.baton.binary, f"--config={self.baton.config}"], client.name: [str(client)]}

        def command_line(words: list[str]) -> list[str]:
            program, *arguments = words[1:] if words[0] == "sudo" else words
            return ["env", f"--chdir={self.baton.folder}", f"ORCHESTRATOR_API=http://127.0.0.1:{self.baton.port}",
                    *programs[program], *arguments]
        self.baton.start()  # as the package does
        Reader(self, self.baton, self.baton.folder, command_line).follow()
