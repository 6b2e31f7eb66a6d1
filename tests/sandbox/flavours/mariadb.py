# SPDX-FileCopyrightText: 2026 The Baton authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""MariaDB as Debian packages it, run straight from the installed package (never its system service)."""

import os
import pathlib
import shutil

from ..errors import SandboxError
from .base import Flavour

_PATH = os.environ.get("PATH", "") + ":/usr/sbin:/usr/local/sbin:/sbin"


class MariaDb(Flavour):
    name = family = "mariadb"

    def installed(self) -> bool:
        return bool(shutil.which("mariadbd", path=_PATH) and shutil.which("mariadb-install-db", path=_PATH))

    def fetch(self, say, refresh: bool = False) -> None:
        if not self.installed():
            raise SandboxError("MariaDB is not installed: apt-get install mariadb-server")
        say(f"mariadb: {self.version()}, installed ({self.server_argv()[0]})")

    def server_argv(self) -> list[str]:
        found = shutil.which("mariadbd", path=_PATH)
        if not found:
            raise SandboxError("MariaDB is not installed: apt-get install mariadb-server")
        return [found]

    def base_options(self) -> list[str]:
        return [*super().base_options(), "--innodb-use-native-aio=0"]

    def layout_options(self) -> list[str]:
        return ["--innodb-log-file-size=8M", "--innodb-data-file-path=ibdata1:12M:autoextend"]

    def template_options(self) -> list[str]:
        # Another size makes each server begin a new redo log. With this one, MariaDB 11.8.9 fails its crash recovery in /dev/shm.
        return [*super().template_options(), "--innodb-log-file-size=4M"]

    def small_options(self) -> list[str]:
        return [*super().small_options(), "--aria-pagecache-buffer-size=1M", "--performance-schema=0"]

    def replication_options(self, gtid: bool) -> list[str]:
        return [*super().replication_options(gtid), "--log-slave-updates=1"]

    def semi_sync_options(self, source: bool) -> list[str]:
        if source:
            return ["--rpl-semi-sync-master-enabled=1", "--rpl-semi-sync-master-timeout=3600000",
                    "--rpl-semi-sync-master-wait-point=AFTER_SYNC"]
        return ["--rpl-semi-sync-slave-enabled=1", "--rpl-semi-sync-master-timeout=3600000",
                "--rpl-semi-sync-master-wait-point=AFTER_SYNC"]

    def semi_sync_switch(self, on: bool) -> str:
        return f"SET GLOBAL rpl_semi_sync_master_enabled={int(on)}"

    def semi_sync_clients(self) -> str:
        return "SHOW STATUS LIKE 'Rpl_semi_sync_master_clients'"

    def initialise(self, data: pathlib.Path, log: pathlib.Path) -> None:
        argv = [shutil.which("mariadb-install-db", path=_PATH), "--no-defaults", f"--datadir={data}", "--skip-test-db",
                "--auth-root-authentication-method=normal", *self.layout_options()]
        self.run_initialiser(argv + (["--user=root"] if os.getuid() == 0 else []), log)

    def position_clause(self, gtid: bool, file: str, pos: int) -> str:
        if gtid:
            return "MASTER_USE_GTID=slave_pos"
        return super().position_clause(gtid, file, pos) + ", MASTER_USE_GTID=no"

    def attach(self, host: str, port: int, gtid: bool, tuned: bool, file: str, pos: int) -> list[str]:
        # A master that becomes its co-master's replica has all of its own transactions, which gtid_slave_pos has to say first.
        own = ["SET GLOBAL gtid_slave_pos=@@GLOBAL.gtid_binlog_pos"] if gtid else []
        return own + super().attach(host, port, gtid, tuned, file, pos)

    def attach_channel(self, channel: str, source) -> list[str]:
        # All connections share one position, which can be set only while none of them runs.
        change, start = super().attach(source.host, source.port, True, True, "", 0)
        return ["STOP SLAVE", f"SET GLOBAL gtid_slave_pos=CONCAT(@@GLOBAL.gtid_slave_pos, ',{source.gtid_executed()}')", "START SLAVE",
                change.replace("CHANGE MASTER TO", f"CHANGE MASTER '{channel}' TO"), f"{start} '{channel}'"]

    def show_channel(self, channel: str) -> str:
        return f"SHOW SLAVE '{channel}' STATUS"

    gtid_executed_sql = "SELECT @@GLOBAL.gtid_binlog_pos AS gtid"

    def errant(self, replica, master) -> str:
        # The last sequence number of every domain and server that ever wrote into the binary log.
        theirs, ours = ([gtid.split("-") for gtid in (node.value("SELECT @@GLOBAL.gtid_binlog_state") or "").split(",")
                         if gtid] for node in (replica, master))
        # A master that was seeded from a dump has the dump's position only in gtid_slave_pos.
        ours += [gtid.split("-") for gtid in (master.value("SELECT @@GLOBAL.gtid_slave_pos") or "").split(",") if gtid]
        known = {(domain, server): int(number) for domain, server, number in sorted(ours, key=lambda gtid: int(gtid[2]))}
        return ",".join("-".join(gtid) for gtid in theirs if int(gtid[2]) > known.get((gtid[0], gtid[1]), 0))
