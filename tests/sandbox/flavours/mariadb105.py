# SPDX-FileCopyrightText: 2026 The Baton authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""MariaDB of Debian 11, the oldest version that Baton supports."""

from .mariadb118 import MariaDb118


class MariaDb105(MariaDb118):
    name, suite, package = "mariadb105", "bullseye", "mariadb-server-core-10.5"
    prefix = "mysql"
    scripts = ("mysql_system_tables.sql", "mysql_performance_tables.sql", "mysql_system_tables_data.sql")
