# SPDX-FileCopyrightText: 2026 The Baton authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""A scenario whose Baton keeps its store on a server of its own, of the lane's flavour: `class X(Kept, Scenario)`."""

from sandbox import backends

from ..stage import OPTIONS

DATABASE = "orchestrator"


class Kept:
    """`self.keeper` is the backend's server, `self.kept(SQL)` asks it."""

    promised_only = False  # whether a flavour that is no promised backend is replaced by one that is

    def configured(self) -> dict:
        replaced = self.promised_only and OPTIONS.flavor not in backends.FLAVORS
        keeper = backends.backend(backends.FLAVORS[0] if replaced else OPTIONS.flavor, DATABASE, OPTIONS.baton)
        self.keeper = keeper.__enter__()
        self.addCleanup(keeper.__exit__, None, None, None)
        return dict(self.settings) | self.on_keeper()

    def on_keeper(self) -> dict:
        """The settings that name the backend."""
        return {"BackendDB": "mysql", "SQLite3DataFile": None, "MySQLOrchestratorHost": "127.0.0.1",
                "MySQLOrchestratorPort": self.keeper.port, "MySQLOrchestratorDatabase": DATABASE,
                "MySQLOrchestratorUser": backends.USER, "MySQLOrchestratorPassword": backends.PASSWORD,
                "MySQLOrchestratorReadTimeoutSeconds": 10}

    def kept(self, sql: str) -> list[tuple]:
        """The rows of SQL that names its tables without their database."""
        return [tuple(row.values()) for row in self.keeper.sql(f"USE {DATABASE}; {sql}")]

    def open_plans(self) -> list[tuple]:
        return self.kept("SELECT recovery_uid, json FROM baton_plan WHERE state = 'open'")
