# SPDX-FileCopyrightText: 2026 The Baton authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""The moments at which a fault can begin: a step of a plan, a hook, or a request that is on its way."""

import contextlib
import re
import shutil
from collections.abc import Callable, Iterator

from harness.laterequest import LateRequest

from .cluster import Cluster

# For `at late-NAME`: a part of the request, on MariaDB and on MySQL.
REQUESTS = {
    "late-writable": ("SET GLOBAL read_only = OFF",) * 2,
    "late-read-only": ("SET GLOBAL read_only = ON",) * 2,
    "late-stop": ("STOP SLAVE", "STOP REPLICA"),
    "late-start": ("START SLAVE", "START REPLICA"),
    "late-change": ("CHANGE MASTER TO", "CHANGE REPLICATION SOURCE TO"),
    "late-reset": ("RESET SLAVE", "RESET REPLICA"),
    "late-semi-sync": ("SET GLOBAL rpl_semi_sync_",) * 2,
}
# In a log: a step that has ended, or a hook that begins.
ANY_STEP = re.compile(r"INFO (?:Recovery \d+: )?(?:[a-z -]+ (\S+): .*s\)|\w+: running: .*)$", re.MULTILINE)

# Returns the names of the Baton node and of the server, or None while the moment has not come.
Watch = Callable[[], tuple[str, str] | None]


def step_in(text: str, step: str) -> re.Match[str] | None:
    """The first line of a log that reports that step. Its group is the step's server."""
    if count := re.fullmatch(r"step-(\d+)", step):
        return next(iter(list(ANY_STEP.finditer(text))[int(count[1]) - 1:]), None)
    if step == "rejoin":
        return re.search(r'asks for "rejoin -i (\S+:\d+)\b.*\n', text)
    name = {"undo": "Undo [a-z -]+", "drain": "apply relay log"}.get(step, re.escape(step))
    return re.search(rf"^\S+ \S+ [A-Z]+ (?:Recovery \d+: )?{name} (\S+:\d+): .*\n", text, re.MULTILINE)


@contextlib.contextmanager
def watching(cluster: Cluster, moment: str) -> Iterator[Watch]:
    """A late request arrives, and a hook goes on, at the latest when the block ends."""
    if moment in REQUESTS:
        hosts = {node.site: name for name, node in cluster.batons.items()}
        text = REQUESTS[moment][cluster.kind.family != "mariadb"]
        with LateRequest(cluster.sb.network, list(hosts), [node.name for node in cluster.sb.nodes], text) as request:
            yield lambda: (found := request.catch()) and (hosts[found[0]], found[1])
    elif moment == "hook":
        cluster.gate.mkdir(exist_ok=True)
        try:
            yield lambda: _in_hook(cluster)
        finally:
            release_hook(cluster)
    else:
        yield _watch_logs(cluster, moment)


def release_hook(cluster: Cluster) -> None:
    shutil.rmtree(cluster.gate, ignore_errors=True)


def _in_hook(cluster: Cluster) -> tuple[str, str] | None:
    """The server is the candidate of the newest recovery, if there is one."""
    if not (cluster.gate / "hook").exists():
        return None
    plans = [(cluster.ask(f"v2/recovery/{one['UID']}") or {}).get("plan") or {} for one in (cluster.ask("audit-recovery") or [])[:1]]
    chosen = next((plan["successor"] for plan in plans if plan.get("successor")), None)
    return cluster.name_of(cluster.active()), cluster.named(f"{chosen['host']}:{chosen['port']}") if chosen else ""


def _watch_logs(cluster: Cluster, step: str) -> Watch:
    starts = {name: node.log.stat().st_size for name, node in cluster.batons.items()}
    sizes = dict(starts)

    def look() -> tuple[str, str] | None:
        for name, node in cluster.batons.items():
            if (size := node.log.stat().st_size) > sizes[name]:
                sizes[name] = size
                if found := step_in(node.log_text(starts[name]), step):
                    return name, cluster.named(found[1] or "")
        return None
    return look
