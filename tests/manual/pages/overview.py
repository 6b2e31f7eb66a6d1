# SPDX-FileCopyrightText: 2026 The Baton authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""The overview, the servers' settings, doctor and the demo."""

import pathlib
import re
import shlex
import sys

from sandbox import process, topology

from ..page import Page, blocks_of


class Prepared(Page):
    """The servers start with the my.cnf of preparing-servers.md, and are then treated as that page says for a cluster without a policy."""

    page = "preparing-servers.md"
    semi_sync = False  # my.cnf has it
    timeouts = "tuned"
    settings = {"RecoverNonWriteableMaster": True}

    @property
    def options(self) -> tuple[str, ...]:
        mysql, mariadb = blocks_of("preparing-servers.md", "ini")
        lines = (mariadb if self.kind.family == "mariadb" else mysql).splitlines()
        lines[-1] = lines[-1].replace("OFF", "ON")
        return tuple("--" + line.replace(" = ", "=") for line in lines if not line.startswith(("[", "server_id", "report_host")))

    def begin(self, **overrides) -> None:
        statements = blocks_of("preparing-servers.md", "sql")[0]
        self.sb.master.sql(statements.replace("_source_", "_master_") if self.kind.family == "mariadb" else statements)
        self.await_semi_sync()
        super().begin(**overrides)

    def await_semi_sync(self) -> None:
        process.wait_until(lambda: topology.semi_sync_clients(self.sb.master, self.kind) == 2, process.HANG_LIMIT, "no acknowledgements")

    def assert_doctor_is_content(self) -> None:
        status, output = self._run("baton doctor -i db1:3306")
        self.assertEqual(status, 0, output)


class SettingsOfMariaDb(Prepared):
    def test_doctor_accepts_the_my_cnf(self):
        self.assert_doctor_is_content()


class SettingsOfMySql(Prepared):
    flavor = "mysql84"
    later_pages = {"how-it-works.md": (), "doctor.md": ()}

    def test_doctor_accepts_the_my_cnf_and_its_own_remedy(self):
        self.assert_doctor_is_content()
        self.turn_to("how-it-works.md")
        self.wait(lambda: len(re.findall(r"\[0s,ok,.*semi:", self._run(self.examples[0].command)[1])) == self.nodes, process.HANG_LIMIT,
                  "the replicas are not shown as healthy")
        self.show("topology")
        self.turn_to("doctor.md")
        for node in self.sb.nodes[1:]:
            node.sql("SET GLOBAL sync_binlog=0")
        output = self.show("doctor", has="WARNING sync-binlog: db2:3306, db3:3306", code=1, omit=r"^  INFO.*?^$\n")
        for node in self.sb.nodes[1:]:
            node.sql(re.search(r"Remedy: (SET .*?);", output)[1])
        self.assert_doctor_is_content()


class Demo(Page):
    page = "demo.md"
    nodes = 2
    begins = False
    ends_otherwise = "Baton's service does not run"

    def test_its_times(self):
        tests = pathlib.Path(__file__).parents[2]
        command = shlex.join(["env", f"--chdir={tests}", sys.executable, "-m", "demo", "--baton", self.baton.binary])
        self.add_program("dev", f"exec {command}")  # what ./dev runs once it has built Baton
        (self.baton.folder / "dev").symlink_to(self.programs / "dev")
        self.show("./dev demo", has="fault to the first write")
