# SPDX-FileCopyrightText: 2026 The Baton authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""The README, the overview, and the pages that set Baton and the servers up."""

import json
import pathlib
import re
import shlex
import subprocess
import sys

from sandbox import process, topology

from ..page import Page, blocks_of


class Prepared(Page):
    """The servers start with the my.cnf of preparing-servers.md, and are then treated as that page says."""

    semi_sync = False  # my.cnf has it
    timeouts = "tuned"
    settings = {"RecoverNonWriteableMaster": True}

    @property
    def options(self) -> tuple[str, ...]:
        mariadb, mysql = blocks_of("preparing-servers.md", "ini")
        lines = (mariadb if self.kind.family == "mariadb" else mysql).splitlines()
        return tuple("--" + line.replace(" = ", "=") for line in lines if not line.startswith(("[", "server_id", "report_host")))

    def begin(self, **overrides) -> None:
        statements, = blocks_of("preparing-servers.md", "sql")
        self.sb.master.sql(statements if self.kind.family == "mariadb" else statements.replace("_master_", "_source_"))
        self.await_semi_sync()
        super().begin(**overrides)

    def await_semi_sync(self) -> None:
        process.wait_until(lambda: topology.semi_sync_clients(self.sb.master, self.kind) == 2, process.HANG_LIMIT, "no acknowledgements")

    def await_topology(self, master: str, *replicas: str) -> None:
        """Until Baton has seen that exactly these replicas acknowledge, and has no lag to show."""
        def is_shown() -> bool:
            lines = self._run("orchestrator-client -c topology -alias shop")[1].splitlines()
            wanted = [rf"{master}:3306 +\[0s,ok,.*,rw,.*,semi:master]", *(rf"\+ {one}:3306 \[0s,ok,.*,semi:replica]" for one in replicas)]
            return len(lines) == len(wanted) and all(map(re.fullmatch, wanted, lines))
        self.wait(is_shown, process.HANG_LIMIT, f"{replicas} are not shown below {master}")

    def show_topology(self, master: str, *replicas: str) -> None:
        self.await_topology(master, *replicas)
        self.show("topology -alias shop")

    def show_readiness(self) -> None:
        def is_ready() -> bool:
            output = self._run("orchestrator-client -c readiness -alias shop")[1]
            ends = ("only a single failure.\n", "another one acknowledges.\n")
            return output.startswith("shop: db2:3306 would take over") and output.endswith(ends)
        self.wait(is_ready, process.HANG_LIMIT, "shop is not ready for a lossless failover to db2")
        self.show("readiness")

    def fail_over(self, fault: str) -> None:
        self.sb.fault("n1", fault)
        self.baton.wait_recovered("n1")
        self.await_topology("db2", "db3")

    def start_old_master(self) -> None:
        self.sb.fault("n1", "start")
        self.wait(lambda: "is back: made read-only" in self.baton.log_text(), process.HANG_LIMIT, "db1 is not fenced")


class Readme(Prepared):
    page = "../../README.md"

    def test_a_failover(self):
        self.show_readiness()
        self.fail_over("kill9")
        self.show("journalctl", until="db2:3306 took over")
        self.show_topology("db2", "db3")


class ReadmeInChinese(Readme):
    page = "../../README.zh-CN.md"


class HowItWorks(Prepared):
    page = "how-it-works.md"

    def test_one_failover(self):
        self.show_topology("db1", "db2", "db3")
        self.show_readiness()
        self.fail_over("kill9")
        self.assertRegex(self.show("journalctl", until="db2:3306 took over"), "(?s)drain db2.*set-writeable db2.*point-to db3")
        self.show_topology("db2", "db3")
        self.start_old_master()
        self.show("topology -i db1", until="[0s,ok", has=",ro,ROW,>>,downtimed]")
        self.show("rejoin", has="db1:3306<db2:3306")
        self.show_topology("db2", "db1", "db3")


class QuickStartOutput(Prepared):
    """system.setup.quickstart runs all of the page's commands, on servers that are not prepared."""

    page = "quickstart.md"
    settings = {"Durability": "lossless"}

    def test_a_tested_failover(self):
        self.show_topology("db1", "db2", "db3")
        self.show_readiness()
        self.fail_over("stop")
        self.show("which-cluster-master", has="db2:3306")
        self.show_topology("db2", "db3")
        self.start_old_master()
        self.show("rejoin", has="db1:3306<db2:3306")
        self.show("ack-cluster-recoveries")
        self.show_topology("db2", "db1", "db3")


class QuickStartInChinese(QuickStartOutput):
    page = "quickstart.zh-CN.md"

    def setUp(self) -> None:
        self.assertEqual(blocks_of(self.page, "(?:sh|text)"), blocks_of(QuickStartOutput.page, "(?:sh|text)"))
        super().setUp()


class PreparingMariaDb(Prepared):
    page = "preparing-servers.md"

    def test_doctor_accepts_the_my_cnf(self):
        self.show("grants", has="GRANT PROCESS")
        self.show("doctor", until="OK: 0 critical, 0 warning, 0 unknown, 1 info")


class PreparingMySql(Prepared):
    page = "preparing-servers.md"
    sections = ("Settings",)
    flavor = "mysql84"

    def test_doctor_accepts_the_my_cnf(self):
        status, output = self._run("baton doctor -i db1:3306")
        self.assertEqual(status, 0, output)


class Doctor(Prepared):
    page = "doctor.md"

    def test_the_remedies_end_the_warnings(self):
        self.sb.master.sql(self.kind.semi_sync_switch(False))
        for node in self.sb.nodes[1:]:
            node.sql("SET GLOBAL sync_binlog=0")
        self.assertIn("WARNING semi-sync: db1", self.show("doctor", has="WARNING sync-binlog: db2:3306, db3:3306", code=1))
        self.show("remedies", has="my.cnf", code=1)
        cluster, = json.loads(self._run("baton doctor remedies -i db1:3306 -json")[1])["clusters"]
        for step in cluster["steps"]:
            for server in step["servers"] if step["action"] == "sql" else ():
                self.sb.nodes[int(server.removeprefix("db").removesuffix(":3306")) - 1].sql("\n".join(step["lines"]))
        self.baton.settings |= json.loads("{" + "".join(cluster["steps"][-1]["lines"]).rstrip(",") + "}")
        self.baton.write_config()
        self.baton.api("reload-configuration")
        self.show("doctor", until="OK: 0 critical, 0 warning, 0 unknown, 0 info")


class WithoutService(Page):
    nodes = 2
    begins = False
    ends_otherwise = "Baton's service does not run"


class DoctorRules(WithoutService):
    page = "reference/doctor-rules.md"

    def test_the_list(self):
        self.baton.write_config()
        self.show("doctor rules", has="no-candidate")


class ProductionConfiguration(WithoutService):
    page = "installation.md"

    def test_it_passes_the_check(self):
        folder = self.baton.folder
        text, = blocks_of(self.page, "jsonc")
        self.baton.config.write_text(re.sub(r"/(?:etc|var/lib|var/log)/baton(?=/)", str(folder), text), encoding="utf-8")
        self.baton.config.chmod(0o640)
        for name in ("baton-topology.cnf", "baton-replication.cnf"):
            (folder / name).write_text("[client]\nuser=baton\npassword=secret\n", encoding="utf-8")
            (folder / name).chmod(0o640)
        subprocess.run(["openssl", "req", "-x509", "-newkey", "rsa:2048", "-nodes", "-days", "365", "-subj", "/CN=baton1",
                        "-keyout", "baton.key", "-out", "baton.crt"], cwd=folder, capture_output=True, check=True)
        self.assertNotIn("warning:", self.show("config --check").lower())


class Demo(WithoutService):
    page = "demo.md"

    def test_its_outline(self):
        tests = pathlib.Path(__file__).parents[2]
        command = shlex.join(["env", f"--chdir={tests}", sys.executable, "-m", "demo", "--baton", self.baton.binary])
        self.add_program("dev", f"exec {command}")  # what ./dev runs once it has built Baton
        (self.baton.folder / "dev").symlink_to(self.programs / "dev")
        self.show("./dev demo", has="fault to the first write")
