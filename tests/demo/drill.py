# SPDX-FileCopyrightText: 2026 The Baton authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""`--drill`: `baton drill` on a cluster behind HAProxy."""

import contextlib
import subprocess

from harness import Baton
from harness.drilling import drill_flags
from harness.proxies import HaProxyHolding
from sandbox import process, programs
from sandbox.flavours.base import REPLICATION_PASSWORD, REPLICATION_USER

from .paper import Paper

SETTINGS = {"ReplicationCredentialsQuery": f"SELECT '{REPLICATION_USER}', '{REPLICATION_PASSWORD}'", "ClusterNameToAlias": {".": "shop"},
            "DrillClusters": ["shop"]}


def play(paper: Paper, baton: Baton) -> int:
    """Returns the drill's exit code."""
    def show(*words: str) -> int:
        paper.act(f"baton {words[0]} shop")
        return subprocess.run([baton.binary, *words, "shop", "--config", baton.config], cwd=baton.folder, check=False).returncode

    sandbox = baton.sandbox
    programs.fetch("haproxy", paper.say)
    with contextlib.closing(HaProxyHolding(sandbox.folder)) as proxy:
        proxy.spawn()
        proxy.await_ready()
        baton.start(**SETTINGS, **proxy.settings()).discover("n1")
        baton.wait_for(lambda: proxy.master("shop") == sandbox.master.address, process.HANG_LIMIT, "HAProxy does not lead to the master")
        show("status")
        return show("drill", "--yes", *drill_flags(sandbox, proxy.address))
