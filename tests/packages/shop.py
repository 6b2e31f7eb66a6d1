# SPDX-FileCopyrightText: 2026 The Baton authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""The three MySQL servers of the Compose file, started by its script from the sandbox's MySQL 8.4."""

import pathlib
import shlex
import signal

from sandbox import admin
from sandbox.flavours import flavour

from .containers import Container, Site
from .root import PATH

FILES = pathlib.Path(__file__).resolve().parents[2] / "resources/container"
SERVERS = {"db1": {"SERVER_ID": "1"}, "db2": {"SERVER_ID": "2", "SOURCE": "db1"}, "db3": {"SERVER_ID": "3", "SOURCE": "db1"}}


class Shop:
    """Starts the servers on the site's members of the same names. `options` are more of mysqld's."""

    def __init__(self, site: Site, options: tuple[str, ...] = ()) -> None:
        self.site, self._options = site, options
        self.servers: dict[str, Container] = {}
        kind = flavour("mysql84")
        kind.fetch(print)
        self._programs = site.directory("programs")
        mysqld = self._programs / "mysqld"
        mysqld.write_text(f'#!/bin/sh\nexec {shlex.join(kind.server_argv())} "$@" {shlex.join(kind.base_options())}\n', encoding="utf-8")
        mysqld.chmod(0o755)
        for name in SERVERS:
            self.start(name)
        site.wait_for(lambda: all(admin.answers(self._socket(name)) for name in SERVERS), "the servers start")

    def start(self, name: str) -> None:
        self.site.name(name, name)
        self.servers[name] = Container(self.site, name, name, ["bash", str(FILES / "start-mysql"), *self._options],
                                       directory=str(self.site.directory(name)),
                                       environment=SERVERS[name] | {"PATH": f"{self._programs}:{PATH}"})

    def stop(self, name: str) -> None:
        """The name of a stopped container does not resolve. It goes first, so that replicas see only an unknown host."""
        self.site.name(name, None)
        self.servers.pop(name).stop(signal.SIGKILL)

    def sql(self, name: str, text: str) -> list[dict]:
        return admin.query(self._socket(name), text)

    def wait_master(self) -> str:
        """Waits until one running server is writable and the others replicate from it; returns its name."""
        def master() -> str | None:
            if not all(admin.answers(self._socket(name)) for name in self.servers):
                return None
            writable = [name for name in self.servers if not self.sql(name, "SELECT @@read_only AS value")[0]["value"]]
            self.site.test.assertLessEqual(len(writable), 1, "split brain")
            sources = [row["Source_Host"] for name in self.servers for row in self.sql(name, "SHOW REPLICA STATUS")
                       if row["Replica_IO_Running"] == row["Replica_SQL_Running"] == "Yes"]
            return writable[0] if writable and sources == writable * (len(self.servers) - 1) else None
        return self.site.wait_for(master, "one server is the master of the others")

    def fail_over(self, dns: Container | None = None) -> str:
        """Kills db1 after a write; returns the new master, which must have that write. `dns`: a dnsmasq that serves the site's names."""
        self.sql("db1", "CREATE TABLE shop.orders (id INT PRIMARY KEY); INSERT INTO shop.orders VALUES (1)")
        self.stop("db1")
        if dns:
            dns.send(signal.SIGHUP)
        master = self.wait_master()
        self.site.test.assertEqual(self.sql(master, "SELECT id FROM shop.orders"), [{"id": 1}])
        return master

    def _socket(self, name: str) -> pathlib.Path:
        return self.site.folder / name / "mysql.sock"
