# SPDX-FileCopyrightText: 2026 The Baton authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""A real Baton beside a sandbox: started, asked, broken and stopped. For tests, demo and benchmarks.

    with Sandbox.up("lab") as sb, Baton(sb) as baton:
        baton.discover("n1")
        baton.wait_discovered("n1", 4)
        killed = sb.fault("n1", "kill9")
        done = baton.wait_recovered("n1")          # the entry of /api/audit-recovery
        baton.dossier(done["UID"])["steps"]
"""

from .api import Api, ApiError
from .baton import Baton, BatonError
from .blackhole import BlackHole
from .feed import Feed
from .raftgroup import RaftGroup

__all__ = ["Api", "ApiError", "Baton", "BatonError", "BlackHole", "Feed", "RaftGroup"]
