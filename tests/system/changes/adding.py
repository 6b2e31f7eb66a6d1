# SPDX-FileCopyrightText: 2026 The Baton authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""`rebuild` makes a replica of an empty new server, as the manual shows: by clone, or by the sample hook with mariadb-backup."""

import concurrent.futures
import pathlib
import fcntl
import json
import os
import re
import shlex
import shutil
import subprocess
import sys

from sandbox import grants, process, template
from sandbox.flavours.base import REPLICATION_PASSWORD, REPLICATION_USER
from sandbox.paths import copy_tree

from .. import servers
from ..failover.sampling import SAMPLES
from ..stage import Scenario

TESTS = pathlib.Path(__file__).resolve().parents[2]


class NewServer(Scenario):
    """n3 is freshly initialised, and has only Baton's account."""

    nodes = 3
    begins = False

    def setUp(self) -> None:
        super().setUp()
        self.new, self.donor = self.sb.node("n3"), self.sb.node("n2")
        self.sb.fault("n3", "stop")
        shutil.rmtree(self.new.data)
        copy_tree(template.prepared(self.kind, lambda text: None) / "data", self.new.data)
        self.new.argv = [*self.new.argv, f"--{self.kind.net_timeout_variable}=4"]  # the donor's heartbeats are too rare for it
        self.sb.fault("n3", "start")
        printed = subprocess.check_output([self.baton.binary, "grants", self.kind.granted], text=True, timeout=process.HANG_LIMIT)
        account = re.sub(r"IDENTIFIED BY '.*'", f"IDENTIFIED BY '{grants.PASSWORD}'", printed)
        self.new.sql(f"SET GLOBAL read_only = 0; SET sql_log_bin = 0;\n{account}"
                     "SET sql_log_bin = 1; CREATE DATABASE only_here; SET GLOBAL read_only = 1")
        self.baton.start()
        self.baton.discover("n1")
        self.wait(lambda: len(self.baton.get("all-instances")) >= 2, process.HANG_LIMIT, "the donor is discovered")
        self.command("discover", "-i", self.new.address)

    def rebuild(self, code: int = 0) -> subprocess.CompletedProcess:
        return self.said(code, "rebuild", "-i", self.new.address, "-d", self.donor.address, "-verbose")

    def has_old_data(self) -> bool:
        return bool(self.new.sql("SHOW DATABASES LIKE 'only_here'"))

    def assert_is_replica(self) -> None:
        self.assertIs(self.settled(process.HANG_LIMIT), self.sb.master)
        self.sb.caught_up("n3", "n1", process.HANG_LIMIT)
        self.assertEqual(servers.rows_of(self.new), servers.rows_of(self.sb.master))
        self.assertFalse(self.has_old_data())
        period = (self.new.sql("SHOW STATUS LIKE 'Slave_heartbeat_period'")[0]["Value"] if self.kind.family == "mariadb" else
                  self.new.value("SELECT HEARTBEAT_INTERVAL FROM performance_schema.replication_connection_configuration"))
        self.assertEqual(float(period), 2)
        self.baton.wait_discovered("n1", self.nodes)


class AddedByClone(NewServer):
    flavors = ("mysql84", "mysql97")

    def configured(self) -> dict:
        return super().configured() | {"RebuildOldMasterProcesses": [f"{SAMPLES}/mariadb-rebuild"]}  # for the site's other clusters

    def clone(self) -> None:
        with concurrent.futures.ThreadPoolExecutor(1) as operator:
            command = operator.submit(self.rebuild)
            # A sandbox has no systemd to restart the server.
            self.wait(lambda: command.done() or self.new.state == "dead", process.HANG_LIMIT, "it ends with its new data")
            self.assertFalse(command.done(), command.done() and command.exception())
            self.sb.fault("n3", "start")
            command.result()

    def test_an_empty_server_becomes_a_replica(self):
        with self.sb.writer(rate=20) as writer:
            writer.await_ack(0, 10)
            self.clone()
        self.assert_is_replica()

    def test_an_interrupted_clone_leaves_a_tag_until_it_is_repeated(self):
        self.new.sql("INSTALL PLUGIN clone SONAME 'mysql_clone.so'; SET GLOBAL clone_max_data_bandwidth = 1")
        with concurrent.futures.ThreadPoolExecutor(1) as operator:
            command = operator.submit(self.rebuild, 1)
            copying = "SELECT 1 FROM performance_schema.clone_progress WHERE STAGE = 'FILE COPY' AND STATE = 'In Progress'"
            self.wait(lambda: self.new.sql(copying), process.HANG_LIMIT, "it copies")
            self.new.sql(f"KILL QUERY {self.new.value('SELECT PID FROM performance_schema.clone_status')}")
            self.assertIn("has lost its data", command.result().stderr)
        self.assertIn("baton-skipped=unfinished-rebuild", self.command("tags", "-i", self.new.address))
        self.new.sql("SET GLOBAL clone_max_data_bandwidth = 0")
        self.clone()
        self.assertNotIn("baton-skipped", self.command("tags", "-i", self.new.address))
        self.assert_is_replica()


class WithSampleHook(NewServer):
    """A local shell stands in for ssh and sudo, and the sandbox for systemctl."""

    flavors = ("mariadb",)

    def fault_command(self, what: str) -> str:
        return f"cd {TESTS} && {sys.executable} -m sandbox fault {self.sb.name} n3 {what}"

    def service_commands(self) -> dict:
        return {"STOP": self.fault_command("stop"), "START": self.fault_command("start")}

    def configured(self) -> dict:
        folder = self.sb.folder
        (folder / "shell").write_text(f'PATH={folder}:$PATH exec sh -c "$2"\n')
        for node in self.sb.nodes:
            (folder / f"{node.port}.cnf").write_text(f"[client]\nuser=root\nsocket={node.socket}\n")
        variables = {"SHELL": f"sh {folder}/shell", "SUDO": "", "LOGIN": f"--defaults-file={folder}/%p.cnf"} | self.service_commands()
        hook = " ".join([*(f"REBUILD_{name}={shlex.quote(value)}" for name, value in variables.items()),
                         f"{SAMPLES}/mariadb-rebuild 127.0.0.1"])
        return {"RebuildOldMasterProcesses": [hook],
                "ReplicationCredentialsQuery": f"SELECT '{REPLICATION_USER}', '{REPLICATION_PASSWORD}'"}


class AddedByBackup(WithSampleHook):
    def test_an_empty_server_becomes_a_replica(self):
        trial = subprocess.run([self.baton.binary, f"--config={self.baton.config}", "hooks", "--try", "RebuildOldMasterProcesses"],
                               capture_output=True, text=True, timeout=process.HANG_LIMIT, check=False)
        self.assertIn(f"127.0.0.1 has the programs, and the login for port {self.donor.port}", trial.stdout, trial.stderr)
        (self.new.data / "server.key").touch()
        with self.sb.writer(rate=20) as writer:
            writer.await_ack(0, 10)
            self.rebuild()
        self.assert_is_replica()
        self.assertTrue((self.new.data / "server.key").exists())
        self.assertEqual(list(self.new.data.parent.glob("*.rebuild*")), [])

    def test_a_node_that_cannot_log_in_is_reported_and_leaves_a_broken_replica_alone(self):
        def failed_trials() -> list[dict]:
            doctor = subprocess.run([self.baton.binary, "doctor", "-json", "--config", self.baton.config, "--api",
                                     f"http://{self.baton.settings['ListenAddress']}"],
                                    capture_output=True, text=True, timeout=process.HANG_LIMIT, check=False)
            return [check for cluster in json.loads(doctor.stdout)["clusters"] for check in cluster["checks"]
                    if check["rule"] == "rebuild-hook"]
        self.assertEqual(failed_trials(), [])
        self.rebuild()
        self.sb.master.sql("CREATE DATABASE dropped")
        self.sb.caught_up("n3", "n1", process.HANG_LIMIT)
        self.new.sql("SET sql_log_bin = 0; DROP DATABASE dropped; SET sql_log_bin = 1")
        self.sb.master.sql("CREATE TABLE dropped.t (id INT PRIMARY KEY)")
        self.wait(lambda: self.baton.instance("n3")["LastSQLError"], process.HANG_LIMIT, "the replica does not break")
        shell = self.sb.folder / "shell"
        shell.write_text("echo 'Permission denied (publickey).' >&2; exit 255\n")
        self.assertEqual([(one["severity"], len(one["servers"]), "publickey" in one["consequence"]) for one in failed_trials()],
                         [("warning", 3, True)])
        self.assertRegex(self.rebuild(1).stderr, "(?s)is unchanged, because the trial.*publickey")
        self.assertEqual(self.new.sql("SHOW SLAVE STATUS")[0]["Master_Host"], self.sb.master.host)
        self.assertNotIn("baton-skipped", self.command("tags", "-i", self.new.address))
        self.ends_otherwise = "n3 stays broken"

    def test_a_busy_donor_with_parallel_workers_gives_every_row_once(self):
        self.donor.sql("STOP SLAVE; SET GLOBAL slave_parallel_threads = 4; START SLAVE")
        with self.sb.writer(rate=500) as one, self.sb.writer(rate=500), self.sb.writer(rate=500):
            one.await_ack(0, 10)
            self.rebuild()
        self.assert_is_replica()

    def test_an_interrupted_copy_can_be_repeated_but_not_beside_another_one(self):
        backup = self.sb.folder / "mbstream"
        backup.write_text("#!/bin/sh\nkill -9 0\n")  # the hook's process group
        backup.chmod(0o755)
        self.rebuild(1)
        backup.unlink()
        self.assertTrue(self.new.data.with_suffix(".rebuild").exists())
        directory = os.open(self.new.data, os.O_RDONLY)
        fcntl.flock(directory, fcntl.LOCK_EX)
        refused = self.said(1, "rebuild", "-i", self.new.address, "-d", self.donor.address)
        os.close(directory)
        self.assertRegex(refused.stderr, r"(?s)The hook's output:.*another rebuild is running")
        self.rebuild()
        self.assert_is_replica()

    def test_a_failed_copy_leaves_the_data_alone(self):
        self.ends_otherwise = "n3 is not rebuilt"
        login = self.sb.folder / f"{self.new.port}.cnf"
        usual = login.read_text()
        login.write_text(usual.replace(str(self.new.socket), str(self.donor.socket)))
        self.assertIn(f"does not lead to the server on port {self.new.port}", self.rebuild(1).stderr)
        login.write_text(usual)
        with (self.sb.folder / f"{self.donor.port}.cnf").open("a") as options:
            options.write("[mariadb-backup]\nuser=nobody\n")
        self.assertIn(f"cannot copy {self.donor.address}", self.rebuild(1).stderr)
        self.assertTrue(self.has_old_data())
        self.assertFalse(self.new.data.with_suffix(".rebuild").exists())


class AddedUnderSystemd(WithSampleHook):
    """The hook's own commands, with a systemctl whose socket unit starts the stopped server at once."""

    def service_commands(self) -> dict:
        return {}

    def imitate_systemd(self, stops_socket: bool = True, before_start: str = ":") -> pathlib.Path:
        """Returns a file that exists while the socket unit is active."""
        active, program = self.sb.folder / "socket-is-active", self.sb.folder / "systemctl"
        active.touch()
        pid_file = self.new.value("SELECT @@pid_file")  # a server that is still starting has none
        program.write_text(f"""#!/bin/sh -e
case "$*" in
show*) echo mariadb.socket ;;
*is-active*) test -e {active} ;;
"stop mariadb.socket") {f"rm -f {active}" if stops_socket else ":"} ;;
"start mariadb.socket") touch {active} ;;
"stop mariadb") {self.fault_command("stop")}; if [ -e {active} ]; then {self.fault_command("start")}; rm {pid_file}; fi ;;
"start mariadb") {before_start}; {self.fault_command("start")} ;;
esac
""")
        program.chmod(0o755)
        return active

    def test_the_socket_unit_is_stopped_and_started_with_the_server(self):
        active, mode = self.imitate_systemd(), self.new.data.stat().st_mode
        self.rebuild()
        self.assert_is_replica()
        self.assertEqual((active.exists(), self.new.data.stat().st_mode), (True, mode))
        self.assertEqual(self.new.value("SELECT @@gtid_slave_pos"), self.sb.master.value("SELECT @@gtid_binlog_pos"))

    def test_the_files_of_a_server_that_is_started_again_are_not_replaced(self):
        self.ends_otherwise = "n3 is not rebuilt"
        self.imitate_systemd(stops_socket=False)
        mode = self.new.data.stat().st_mode
        self.assertIn("something has started the server again", self.rebuild(1).stderr)
        self.assertTrue(self.has_old_data())
        self.assertEqual(self.new.data.stat().st_mode, mode)

    def test_a_server_that_starts_with_other_files_is_stopped_and_its_old_files_are_kept(self):
        self.ends_otherwise = "n3 is not rebuilt"
        old = self.new.data.with_suffix(".rebuild.old")
        self.imitate_systemd(before_start=f"rm -r {self.new.data}/*; cp -a {old}/* {self.new.data}")
        self.assertIn("has not started with the copy", self.rebuild(1).stderr)
        self.assertTrue((old / "only_here").is_dir())
        self.assertEqual(self.sb.get(self.sb.name).node("n3").state, "dead")
