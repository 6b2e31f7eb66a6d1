# SPDX-FileCopyrightText: 2026 The Baton authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""The roles of a sandbox's servers, as they say themselves, and what their Baton reports. It starts and changes nothing."""

import contextlib
from collections.abc import Callable
from typing import Any

import pymysql
from harness import ApiError, Baton
from sandbox import Node, Sandbox, TooLate, process
from sandbox.flavours import flavour
from system import servers

ALIAS = "shop"


class Impossible(Exception):
    """There is nothing that the event could be done to, for example because the events before it were left out."""


class View:
    def __init__(self, sandbox: Sandbox, baton: Baton | None) -> None:
        self.sb, self.baton, self.kind = sandbox, baton, flavour(sandbox.settings["flavor"])
        self.stopped: set[str] = set()  # replicas whose threads an operator has stopped
        self.outside: set[str] = set()  # servers that need not replicate until an operator brings them back

    @property
    def running(self) -> list[Node]:
        return [node for node in self.sb.nodes if node.state == "running"]

    def writable(self) -> list[Node]:
        return [node for node in self.running if _is_writable(node)]

    def master(self) -> Node:
        """Raises Impossible unless exactly one server is writable."""
        found = self.writable()
        if len(found) != 1:
            raise Impossible(f"{len(found)} servers are writable")
        return found[0]

    def replicas(self, master: Node) -> list[Node]:
        """Those directly below it whose threads run."""
        return [node for node in self.running if node is not master and servers.follows(node, master)]

    def replica(self, number: int) -> Node:
        """Raises Impossible when the master has none."""
        found = self.replicas(self.master())
        if not found:
            raise Impossible("the master has no running replica")
        return found[(number - 1) % len(found)]

    def source(self, node: Node) -> Node | None:
        address = servers.source_of(node)
        return next((one for one in self.sb.nodes if one.address == address), None)

    def below(self, source: Node) -> list[Node]:
        """Those directly below it, also with stopped threads."""
        return [node for node in self.running if self.source(node) is source]

    def belongs(self, node: Node, master: Node, strictly: bool = False) -> bool:
        """Whether it replicates from the master, perhaps through others. Threads that an operator has stopped matter only `strictly`."""
        seen: set[str] = set()
        while node is not master:
            source = self.source(node)
            if source is None or node.name in seen or source.state != "running":
                return False
            if (strictly or node.name not in self.stopped) and not servers.follows(node, source):
                return False
            seen.add(node.name)
            node = source
        return True

    def members(self, master: Node) -> list[Node]:
        """The other servers that get its rows."""
        return [node for node in self.running if node is not master and self.belongs(node, master, strictly=True)]

    def picture(self) -> str:
        """The source of each server. `*` marks a writable one, and `?` one that does not respond."""
        said = []
        for node in self.running:
            try:
                source = self.source(node)
                said.append(f"{node.name}{'*' if _is_writable(node) else ''}{f'<{source.name}' if source else ''}")
            except pymysql.OperationalError:
                said.append(f"{node.name}?")
        return " ".join(said)

    def named(self, text: str) -> str:
        """With the names of the servers instead of their addresses."""
        for node in self.sb.nodes:
            text = text.replace(node.address, node.name)
        return text

    def active(self) -> Baton:
        """The node to ask. It may be dead."""
        return self.baton

    def ask(self, path: str) -> Any:
        """A response of Baton's API, or None."""
        with contextlib.suppress(ApiError):
            return client.get(path, 5 * process.PATIENCE) if (client := self.active().client) else None
        return None

    def reported(self) -> dict[str, str]:
        """What Baton reports about each server, by its name."""
        said = [(one["analysis"]["AnalyzedInstanceKey"], f"{one['codes']}: {one['evidence']['why']} {one['evidence']['remedy']}")
                for one in self.ask("v2/findings") or []]
        said += [(one["Key"], f"problems {one.get('Problems')}") for one in self.ask("problems") or []]
        said += [(one["Key"], f"downtime: {one.get('DowntimeReason')}") for one in self.ask("downtimed") or []]
        return {self.named(address_of(key)): "; ".join(text for other, text in said if other == key) for key, _ in said}


def address_of(key: dict[str, Any]) -> str:
    return f"{key['Hostname']}:{key['Port']}"


def within(condition: Callable[[], Any], seconds: float) -> Any:
    """Its first true result in that time, or None. A server that does not respond makes nothing true."""
    def checked() -> Any:
        with contextlib.suppress(Impossible, pymysql.MySQLError, OSError):
            return condition()
        return None
    with contextlib.suppress(TooLate):
        return process.wait_until(checked, seconds, "", 0.05)
    return None


def _is_writable(node: Node) -> bool:
    """A server that is ending, or whose clients are being disconnected, is not."""
    try:
        return servers.writeable(node)
    except (pymysql.MySQLError, OSError):
        return False
