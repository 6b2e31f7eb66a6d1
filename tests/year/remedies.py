# SPDX-FileCopyrightText: 2026 The Baton authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""What an operator does when a durability policy keeps Baton from going on."""

from sandbox import Node

from .fleet import Fleet


def follow_remedy(fleet: Fleet) -> None:
    """Starts the master if Baton refuses the failover, and restarts an old one that Baton cannot fence."""
    refusals = " ".join(one["evidence"]["gate"]["why"] for one in fleet.ask("v2/findings") or [])
    for node in fleet.sb.nodes:
        if f"Bring {node.address} back" in refusals and node.state == "dead":
            fleet.typed(f"(Baton says: {fleet.named(refusals)})")
            fleet.fault(node, "start")
        if node.state == "running" and f"{node.address} was replaced: Baton makes it read-only" in refusals and _holds_root(node):
            fleet.typed(f"(Baton may not end the sessions of root on {node.name}, whose commits wait)")
            fleet.fault(node, "kill9")
            fleet.fault(node, "start")


def _holds_root(node: Node) -> bool:
    """A commit of a scheduled event keeps MySQL from becoming read-only."""
    return bool(node.value("SELECT COUNT(*) FROM information_schema.PROCESSLIST WHERE USER = 'root' AND INFO LIKE 'INSERT%' AND TIME >= 5"))
