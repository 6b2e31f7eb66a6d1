# SPDX-FileCopyrightText: 2026 The Baton authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""What a flavour must be able to tell: where its server is, its options, and its words for replication."""

import contextlib
import dataclasses
import os
import pathlib
import subprocess

from ..errors import SandboxError, TooLate
from ..process import wait_until

# 1 or 0. MariaDB 12 returns a word for the variable itself.
IS_READ_ONLY = "CONCAT(@@read_only) NOT IN ('0', 'OFF')"

REPLICATION_USER = "repl"
REPLICATION_PASSWORD = "repl-sandbox"


@dataclasses.dataclass(frozen=True)
class ReplicaStatus:
    """One replica's own view. `io` and `sql` are 'Yes', 'No' or 'Connecting'; (file, pos) is what it executed."""

    io: str
    sql: str
    io_errno: int
    io_error: str
    sql_error: str
    file: str
    pos: int
    source_port: int


class Flavour:
    """A kind of server. Subclasses are stateless: everything can be asked again at any time."""

    name = ""
    family = "mysql"  # or "mariadb": what its GTIDs and grants look like
    semi_sync = True
    channels = True  # whether a replica may read from several sources
    groups = False  # whether there is group replication here
    default_net_timeout = 60
    # The flavour's words.
    show_replica = "SHOW SLAVE STATUS"
    show_source = "SHOW MASTER STATUS"
    show_replicas = "SHOW SLAVE HOSTS"
    source_word, replica_word = "MASTER", "SLAVE"
    change_source = "CHANGE MASTER TO"
    net_timeout_variable = "slave_net_timeout"
    read_only_options: tuple[str, ...] = ("--read-only=1",)

    @property
    def granted(self) -> str:
        """The name by which `baton grants` knows it."""
        return self.name

    # ---- where it is -------------------------------------------------------------------------------
    def fetch(self, say, refresh: bool = False) -> None:
        """Makes the flavour available; says what it does. Raises CannotBeHad when the package is not to be had."""
        raise NotImplementedError

    def installed(self) -> bool:
        raise NotImplementedError

    def server_argv(self) -> list[str]:
        """The command that runs the server, without any option."""
        raise NotImplementedError

    def version(self) -> str:
        """The version by numbers, as the server tells it."""
        done = subprocess.run([*self.server_argv(), "--no-defaults", "--version"], capture_output=True, text=True,
                              check=False)
        words = done.stdout.split()
        if done.returncode or "Ver" not in words:
            raise SandboxError(f"{self.name} does not run here: {(done.stderr or done.stdout).strip()}")
        return words[words.index("Ver") + 1].split("-")[0]

    # ---- options -----------------------------------------------------------------------------------
    def base_options(self) -> list[str]:
        """Options every start needs, whatever the topology."""
        return (["--user=root"] if os.getuid() == 0 else []) + ["--skip-name-resolve", "--skip-external-locking"]

    def layout_options(self) -> list[str]:
        """Options that shape the files of a data directory; part of its identity as a template."""
        return []

    def template_options(self) -> list[str]:
        """Options for the one start in which the template is tidied up."""
        return ["--skip-log-bin"]

    def template_sql(self) -> list[str]:
        return []

    def small_options(self) -> list[str]:
        """Small and quick: what is lost when a process dies is nothing, when the machine dies something."""
        return ["--innodb-buffer-pool-size=24M", "--innodb-log-buffer-size=2M", "--innodb-flush-log-at-trx-commit=2", "--sync-binlog=0",
                "--table-open-cache=200", "--key-buffer-size=1M"]

    def replication_options(self, gtid: bool) -> list[str]:
        return ["--log-bin=binlog", "--binlog-format=ROW", "--relay-log=relay", "--relay-log-recovery=1"]

    def tuned_options(self) -> list[str]:
        return [f"--{self.net_timeout_variable.replace('_', '-')}=4"]

    def semi_sync_options(self, source: bool) -> list[str]:
        """Options of a semi-synchronous source, or of one that acknowledges."""
        raise SandboxError(f"{self.name} has no semi-synchronous replication here")

    def semi_sync_switch(self, on: bool) -> str:
        """SQL that switches the source's side."""
        raise SandboxError(f"{self.name} has no semi-synchronous replication here")

    def semi_sync_clients(self) -> str:
        """SQL whose one row's `Value` is the number of replicas that acknowledge."""
        raise SandboxError(f"{self.name} has no semi-synchronous replication here")

    def group_options(self, address: str, seeds: str) -> list[str]:
        """Options of a member of a replication group. `address`: where it talks to the others; `seeds`: where all of them do."""
        raise SandboxError(f"{self.name} has no group replication here")

    def join_group(self, first: bool) -> list[str]:
        """The statements that make a server a member of its group; the first one founds it."""
        raise SandboxError(f"{self.name} has no group replication here")

    # ---- data directory ----------------------------------------------------------------------------
    def initialise(self, data: pathlib.Path, log: pathlib.Path) -> None:
        """Makes the data directory `data`, with root@localhost and an empty password."""
        raise NotImplementedError

    def run_initialiser(self, argv: list[str], log: pathlib.Path, script: bytes = b"") -> None:
        with open(log, "ab") as output:
            done = subprocess.run(argv, input=script, stdout=output, stderr=output, check=False)
        if done.returncode:
            last = "\n".join(log.read_text(encoding="utf-8", errors="replace").splitlines()[-15:])
            raise SandboxError(f"{argv[0]} failed ({done.returncode}):\n{last}")

    # ---- replication -------------------------------------------------------------------------------
    def create_user(self, name: str, password: str) -> str:
        return f"CREATE USER '{name}'@'%' IDENTIFIED BY '{password}'"

    def position_clause(self, gtid: bool, file: str, pos: int) -> str:
        """The part of CHANGE MASTER that says where to begin."""
        if gtid:
            return f"{self.source_word}_AUTO_POSITION=1"
        return f"{self.source_word}_LOG_FILE='{file}', {self.source_word}_LOG_POS={pos}"

    def attach(self, host: str, port: int, gtid: bool, tuned: bool, file: str, pos: int) -> list[str]:
        """The statements that make a fresh server a running replica."""
        word = self.source_word
        parts = [f"{word}_HOST='{host}'", f"{word}_PORT={port}", f"{word}_USER='{REPLICATION_USER}'",
                 f"{word}_PASSWORD='{REPLICATION_PASSWORD}'", self.position_clause(gtid, file, pos)]
        if tuned:
            parts += [f"{word}_CONNECT_RETRY=1", f"{word}_HEARTBEAT_PERIOD=1"]
        return [f"{self.change_source} {', '.join(parts)}", f"START {self.replica_word}"]

    def attach_channel(self, channel: str, source) -> list[str]:
        """The statements that make a replica read from one more source by GTID, beginning with what that source writes
        from now on."""
        change, start = self.attach(source.host, source.port, True, True, "", 0)
        return [f"SET GLOBAL gtid_purged='+{source.gtid_executed()}'", f"{change} FOR CHANNEL '{channel}'",
                f"{start} FOR CHANNEL '{channel}'"]

    def show_channel(self, channel: str) -> str:
        """SQL whose one row is the status of that channel."""
        return f"{self.show_replica} FOR CHANNEL '{channel}'"

    def replica_status(self, row: dict) -> ReplicaStatus:
        """Reads a row of `show_replica`."""
        new = self.replica_word == "REPLICA"
        replica, source = ("Replica", "Source") if new else ("Slave", "Master")
        return ReplicaStatus(io=row[f"{replica}_IO_Running"], sql=row[f"{replica}_SQL_Running"],
                             io_errno=int(row["Last_IO_Errno"]), io_error=row["Last_IO_Error"],
                             sql_error=row["Last_SQL_Error"], file=row[f"Relay_{source}_Log_File"],
                             pos=int(row[f"Exec_{source}_Log_Pos"]), source_port=int(row[f"{source}_Port"]))

    gtid_executed_sql = "SELECT @@GLOBAL.gtid_executed AS gtid"

    def errant(self, replica, master) -> str:
        """The GTIDs that the replica has and the master has not ('' for none). Writes may go on meanwhile."""
        theirs = replica.gtid_executed()  # the replica is asked first: what it has by then the master has written

        def missing() -> str:
            return str(master.value(f"SELECT GTID_SUBTRACT('{theirs}', @@GLOBAL.gtid_executed)") or "").replace("\n", "")

        # A master sends a transaction before it counts it as executed, and a replica may be the faster one.
        with contextlib.suppress(TooLate):
            wait_until(lambda: not missing(), 1, "")
        return missing()
