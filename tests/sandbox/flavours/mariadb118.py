# SPDX-FileCopyrightText: 2026 The Baton authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""MariaDB of Debian 13, unpacked into the cache beside its own libc and never installed."""

import pathlib

from support import certificates

from .. import fetch_debian
from ..errors import SandboxError
from ..paths import cache_root, locked, made_whole
from .mariadb import MariaDb

# What mariadb-install-db feeds to the server. That script cannot run here: it starts the server without its own libc.
_SYSTEM_TABLES = ("mariadb_system_tables.sql", "mariadb_performance_tables.sql", "mariadb_system_tables_data.sql",
                  "maria_add_gis_sp_bootstrap.sql", "mariadb_sys_schema.sql")


def _with_own_libraries(root: pathlib.Path, program: str) -> list[str]:
    folders = [*root.glob("usr/lib/*-linux-gnu"), *root.glob("lib/*-linux-gnu")]
    loader = next(one for folder in folders for one in folder.glob("ld-linux*.so*"))
    return [str(loader), "--library-path", ":".join(map(str, folders)), f"{root}/{program}"]


class MariaDb118(MariaDb):
    name, suite, package = "mariadb118", "trixie", "mariadb-server-core"
    prefix, scripts = "mariadb", _SYSTEM_TABLES  # the folder in /usr/share, and the files there

    @property
    def _root(self) -> pathlib.Path:
        return cache_root() / self.name / "root"

    def installed(self) -> bool:
        return (self._root / "usr/sbin/mariadbd").exists()

    def fetch(self, say, refresh: bool = False) -> None:
        fetch_debian.fetch(cache_root() / self.name, self.suite, [self.package], say, refresh)
        say(f"{self.name}: {self.version()}")

    def server_argv(self) -> list[str]:
        if not self.installed():
            raise SandboxError(f"{self.name} is not there yet: sandbox fetch {self.name}")
        return _with_own_libraries(self._root, "usr/sbin/mariadbd")

    def binlog_program_argv(self) -> list[str]:
        """The system's mariadb-binlog refuses a server of a later major version."""
        folder = cache_root() / f"{self.name}-client"
        fetch_debian.fetch(folder, self.suite, ["mariadb-client"], lambda _: None)
        return _with_own_libraries(folder / "root", "usr/bin/mariadb-binlog")

    def base_options(self) -> list[str]:
        usr = self._root / "usr"
        return [*super().base_options(), f"--basedir={usr}", f"--lc-messages-dir={usr}/share/{self.prefix}",
                f"--plugin-dir={usr}/lib/mysql/plugin"]

    def small_options(self) -> list[str]:
        # Without a certificate the server makes one at every start, which takes up to two seconds of processor time.
        shown = self._certificate()
        return [*super().small_options(), f"--ssl-cert={shown / 'old.pem'}", f"--ssl-key={shown / 'old.key'}"]

    def _certificate(self) -> pathlib.Path:
        """The folder of a self-signed certificate, like the one that the server would make."""
        folder = cache_root() / self.name / "certificates"
        with locked(folder.with_name("certificates.lock")):
            if not folder.exists():
                with made_whole(folder) as new:
                    certificates.make(new)
        return folder

    def layout_options(self) -> list[str]:
        return [*super().layout_options(), "--innodb-undo-tablespaces=0"]

    def initialise(self, data: pathlib.Path, log: pathlib.Path) -> None:
        data.mkdir()
        argv = [*self.server_argv(), "--no-defaults", "--bootstrap", f"--datadir={data}", *self.base_options(),
                *self.layout_options(), "--log-warnings=0", "--enforce-storage-engine=", "--max-allowed-packet=8M"]
        share = self._root / "usr/share" / self.prefix
        script = b"CREATE DATABASE mysql;\nUSE mysql;\nSET @auth_root_socket=NULL;\n"
        script += b"".join((share / name).read_bytes() for name in self.scripts)
        self.run_initialiser(argv, log, script)
