# SPDX-FileCopyrightText: 2026 The Baton authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""What a new user has: the package's configuration, and servers with an administrator but no account for Baton."""

import pathlib

from harness import Baton
from harness.baton import free_port

from ..stage import OPTIONS, Scenario

RESOURCES = pathlib.Path(__file__).parents[3] / "resources"
ADMIN_PASSWORD = " a'd\"m\\i#n;%1 ${HOME} 密 "


def quoted(text: str) -> str:
    return "'" + text.replace("\\", "\\\\").replace("'", "''") + "'"


def prepare_servers(sandbox) -> None:
    sandbox.master.sql(f"DROP USER baton; CREATE USER admin IDENTIFIED BY {quoted(ADMIN_PASSWORD)}; "
                       "GRANT ALL ON *.* TO admin WITH GRANT OPTION")
    for node in sandbox.nodes[1:]:
        sandbox.caught_up(node.name, node.source)


class InstalledBaton(Baton):
    """Starts with the package's file, which only `baton init` changes."""

    def __init__(self, sandbox) -> None:
        super().__init__(sandbox, OPTIONS.baton)
        self.store, self.port = self.folder / "baton.sqlite3", free_port()
        shipped = (RESOURCES / "packaging/orchestrator.conf.json.in").read_text(encoding="utf-8")
        target = self.folder / "orchestrator.conf.json"
        target.write_text(shipped.replace("@state@", str(self.folder)).replace(":3000", f":{self.port}"), encoding="utf-8")
        target.chmod(0o640)
        self.config.symlink_to(target.name)

    def write_config(self) -> pathlib.Path:
        return self.config


class NewUser(Scenario):
    nodes = 3
    begins = False
    ends_otherwise = "Baton's account is not the sandbox's"

    def setUp(self) -> None:
        super().setUp()
        prepare_servers(self.sb)
        self.baton = InstalledBaton(self.sb)
        self.addCleanup(self.baton.stop_surely)
