# SPDX-FileCopyrightText: 2026 The Baton authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""A scenario that follows a page of the manual, on the cluster shop with db1, db2 and db3."""

import os
import pathlib
import re
import shlex
import subprocess

from harness.terminal import Terminal
from sandbox import TooLate, process
from sandbox.flavours.base import REPLICATION_PASSWORD, REPLICATION_USER
from system import stage

from . import examples


def blocks_of(page: str, language: str) -> list[str]:
    return re.findall(rf"^```{language}\n(.*?)^```$", (examples.DOCS / page).read_text(encoding="utf-8"), re.MULTILINE | re.DOTALL)


def realigned(table: re.Match) -> str:
    """A table in which the names of servers have become shorter."""
    rows = [re.split("  +", line) for line in table[0].splitlines()]
    widths = [max(map(len, column)) for column in zip(*rows, strict=True)]
    return "".join("  ".join(map(str.ljust, row, widths)) + "\n" for row in rows)


def shortened(output: str, omit: str) -> str:
    return re.sub(omit, "[...]\n", output, flags=re.MULTILINE | re.DOTALL) if omit else output


class Page(stage.Scenario):
    """A test sets up each situation, and calls show() for each of the page's commands in their order."""

    page = ""  # relative to resources/docs
    sections: tuple[str, ...] = ()  # the `## ` headings whose examples this test runs; none: the whole page
    later_pages: dict[str, tuple[str, ...]] = {}  # those that the test turns to, each with its sections
    nodes = 3
    semi_sync = True
    writes = False

    def configured(self) -> dict:
        """As after `baton init`."""
        account = pathlib.Path(self.sb.folder) / "baton-replication.cnf"
        account.write_text(f"[client]\nuser={REPLICATION_USER}\npassword={REPLICATION_PASSWORD}\n", encoding="utf-8")
        account.chmod(0o600)
        return {"ClusterNameToAlias": {".": "shop"}, "ReplicationCredentialsConfigFile": str(account)} | super().configured()

    def setUp(self) -> None:
        self._open_page()
        self._latest_outputs: dict[str, str] = {}  # by command, of all pages
        self.aliases: dict[str, str] = {}  # more texts of the page, and what stands for them here: paths, or a proxy's address
        super().setUp()
        self.programs = self.baton.folder / "bin"
        self.programs.mkdir()
        (self.programs / "orchestrator-client").symlink_to(self.baton.binary)
        self.add_program("sudo", '[ "$1" = -u ] && shift 2\nexec "$@"')
        self.add_program("journalctl", f"exec cat {shlex.quote(str(self.baton.log))}")
        self.add_program("baton", f'exec {shlex.join([self.baton.binary, f"--config={self.baton.config}"])} "$@"')
        if self.begins:
            self.wait(lambda: [one["ClusterAlias"] for one in self.baton.get("clusters-info")] == ["shop"], process.HANG_LIMIT,
                      "the cluster gets no alias")

    def tearDown(self) -> None:
        if self._remarks() == self._remarks_before:
            self._close_page()
        super().tearDown()

    def _open_page(self) -> None:
        self.path = (examples.DOCS / self.page).resolve()
        self.examples = examples.examples_in(self.path.read_text(encoding="utf-8"), self.sections)
        self.outputs: list[str] = []

    def _close_page(self) -> None:
        self.assertEqual([one.command for one in self.examples[len(self.outputs):]], [], "these commands were not run")
        if self.writes:
            examples.write(self.path, self.sections, self.outputs)

    def turn_to(self, page: str) -> None:
        """Goes on with one of `later_pages`, on the same servers."""
        self._close_page()
        self.page, self.sections = page, self.later_pages[page]
        self._open_page()

    def quote_in(self, page: str, omit: str = "") -> None:
        """Turns to a page that only repeats commands of the earlier ones, with their latest output."""
        self.turn_to(page)
        for example in self.examples:
            self._record(example, shortened(self._latest_outputs[example.command], omit))

    def add_program(self, name: str, script: str) -> None:
        program = self.programs / name
        program.write_text(f"#!/bin/sh\n{script}\n", encoding="utf-8")
        program.chmod(0o755)

    def set_rule(self, name: str, rule: str) -> None:
        self.baton.api(f"register-candidate/{self.sb.node(name).address.replace(':', '/')}/{rule}")
        self.wait(lambda: self.baton.instance(name)["PromotionRule"] == rule, process.HANG_LIMIT, "the rule is not shown")

    def show(self, words: str, *, has: str = "", until: str = "", code: int = 0, omit: str = "", progress: str = "",
             answers: dict[str, str] | None = None) -> str:
        """Runs the next command of the page, which contains `words`, and returns its output.

        The output must contain `has`. A command that only reads is repeated until its output contains `until`, and Baton has
        read the settings of the servers. The page gets `[...]` for the lines that match the regular expression `omit`.
        What matches `progress` is left out, because a command prints it only if the work takes long enough.
        With `answers`, the command runs on a terminal, where each is typed after its prompt.
        """
        self.assertLess(len(self.outputs), len(self.examples), f"{self.page} has no more commands")
        example = self.examples[len(self.outputs)]
        self.assertIn(words, example.command, f"the next command of {self.page} is another one")
        runs = []

        def is_done() -> bool:
            runs.append(self._run(example.command, answers))
            return not until or (until in runs[-1][1] and "settings have not been read" not in runs[-1][1])
        try:
            self.wait(is_done, process.HANG_LIMIT, f"{example.command} does not print '{until}'")
        except TooLate as error:
            if not runs:
                raise
            raise AssertionError(f"{example.command} does not print '{until}':\n{runs[-1][1]}") from error
        status, output = runs[-1]
        self.assertEqual(status, code, f"{example.command}\n{output}")
        self.assertIn(has, output)
        self._latest_outputs[example.command] = output
        self._record(example, shortened(re.sub(progress, "", output, flags=re.MULTILINE), omit))
        return output

    def _record(self, example: examples.Example, output: str) -> None:
        if not self.writes and not examples.is_equivalent(example.output, output):
            self.assertMultiLineEqual(example.output, output, f"{self.page} is out of date: run ./dev manual")
        self.outputs.append(output)

    def _names(self) -> dict[str, str]:
        names = dict(self.aliases)
        for number, node in enumerate(self.sb.nodes, 1):
            names |= {f"db{number}:3306": node.address, f"db{number}/3306": node.address.replace(":", "/")}
        return names | {"127.0.0.1:3000": self.baton.settings["ListenAddress"], "/etc/orchestrator.conf.json": str(self.baton.config)}

    def _run(self, command: str, answers: dict[str, str] | None = None) -> tuple[int, str]:
        for shown, real in self._names().items():
            command = command.replace(shown, real)
        if self.baton.alive:
            self.baton.wait_stored()
        argv = ["env", f"--chdir={self.baton.folder}", f"PATH={self.programs}:{os.environ['PATH']}", "USER=anna", "TZ=UTC",
                "LC_ALL=C.UTF-8", f"ORCHESTRATOR_API=http://{self.baton.settings['ListenAddress']}/api", "bash", "-c", command]
        if answers:
            with Terminal(argv) as terminal:
                for prompt, text in answers.items():
                    terminal.answer(prompt, text)
                return terminal.finish(), self.as_shown(terminal.screen)
        done = subprocess.run(argv, stdin=subprocess.DEVNULL, stdout=subprocess.PIPE, stderr=subprocess.STDOUT, text=True,
                              timeout=process.HANG_LIMIT, check=False)
        return done.returncode, self.as_shown(done.stdout)

    def as_shown(self, output: str) -> str:
        """With the names of the manual."""
        for shown, real in self._names().items():
            output = output.replace(real, shown)
        for number, node in enumerate(self.sb.nodes, 1):
            output = re.sub(rf'("(?:Hostname|host)":\s*"){re.escape(node.host)}(",\s*"[Pp]ort":\s*){node.port}\b',
                            rf"\g<1>db{number}\g<2>3306", output)
            output = re.sub(rf"(?:(?<=server_id: )|(?<=\[)|(?<=\b0-)){node.server_id}\b", str(number), output)
        output = re.sub(rf"\b{re.escape(os.uname().nodename)}\b", "baton1", output.replace(str(self.baton.folder), "/var/lib/baton"))
        # The manual's servers have a host each.
        output = re.sub(r"(?m)^The master shares the host 127\.0\.0\.1 .*\n", "", output)
        output, notes = re.subn(r"(?m)^  INFO failure-domain: .*\n    The master shares the host 127\.0\.0\.1 .*\n.*\n", "", output)
        output = re.sub(r"\d+(?= info\n)", lambda count: str(int(count[0]) - notes), output)
        # Which lines of progress a drain prints depends on timing.
        output = re.sub(r"(?m)^(?:shop: .*\.\n)+(?=Drain of|Done\. The drain)", "", output)
        output = re.sub(r"^(?:[A-Z-]+  +){3,}[A-Z]+\n(?:.*\S  +\S.*\n)+", realigned, output, flags=re.MULTILINE)
        self.assertNotIn(str(pathlib.Path(self.sb.folder)), output, "add this path to self.aliases")
        return "".join(line.rstrip() + "\n" for line in output.splitlines())
