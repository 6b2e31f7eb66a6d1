# SPDX-FileCopyrightText: 2026 The Baton authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""The soak test's checks of the roles, once more when a scenario has passed."""

from collections.abc import Iterator

import pymysql
from harness import Baton
from sandbox import Node, Sandbox, TooLate, process
from sandbox.flavours import flavour
from year.checks import all_replicate, one_writable
from year.view import View

from . import servers

RESTS_IN = 60  # seconds after the last act of a scenario; enough for a busy machine, since there is no second try


class Ending(View):
    def __init__(self, sandbox: Sandbox, baton: Baton) -> None:
        super().__init__(sandbox, baton)
        # People may have stopped any of them. Then Baton has to report it.
        self.outside = {node.name for node in sandbox.nodes}

    def complaints(self) -> list[str]:
        try:
            return list(one_writable(self)) or [*nothing_alone(self), *all_replicate(self)]
        except (pymysql.MySQLError, OSError) as error:
            return [f"a server does not respond: {error}"]

    def assert_well(self) -> None:
        """Waits until there is nothing to complain of. A state that stays wrong is a failure, not lateness: it is never repeated."""
        said: list[str] = []

        def is_well() -> bool:
            said[:] = self.complaints()
            return not said
        try:
            process.wait_until(is_well, RESTS_IN, "")
        except TooLate as error:
            raise AssertionError(f"it does not end well: {'; '.join(said)} ({self.picture()})") from error


def nothing_alone(view: View) -> Iterator[str]:
    """What a server has must be on the master, or Baton reports that server."""
    master, known = view.master(), view.reported()
    errant = view.sb.errant(master.name)
    for node in view.running:
        if node is master or node.name in known or has_other_masters(node):
            continue
        if node.name in errant:
            yield f"{node.name} has transactions that its master {master.name} has not, and Baton does not report: {errant[node.name]}"
        elif rows := servers.rows_of(node) - servers.rows_of(master):
            yield f"{len(rows)} rows are on {node.name} and not on its master {master.name}, and Baton does not report"


def has_other_masters(node: Node) -> bool:
    """What they sent need not be on this master."""
    kind = flavour(node.flavor)
    return len(node.sql("SHOW ALL SLAVES STATUS" if kind.family == "mariadb" else kind.show_replica)) > 1
