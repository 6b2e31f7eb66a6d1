# SPDX-FileCopyrightText: 2026 The Baton authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""MySQL 5.7 of conda-forge: the statements of 8.0.20, without the options that came with 8.0."""

from .base import Flavour
from .mysql8020 import MySql8020


class MySql57(MySql8020):
    name = "mysql57"
    package = "mysql=5.7.20"
    granted = "mysql57"
    attach = Flavour.attach

    def base_options(self) -> list[str]:
        return [option for option in super().base_options() if not option.startswith("--mysqlx")]

    def small_options(self) -> list[str]:
        return [option for option in super().small_options() if not option.startswith(("--temptable", "--performance-schema-error"))]

    def replication_options(self, gtid: bool) -> list[str]:
        return [*super().replication_options(gtid), "--master-info-repository=TABLE", "--relay-log-info-repository=TABLE"]
