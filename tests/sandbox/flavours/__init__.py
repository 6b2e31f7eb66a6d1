# SPDX-FileCopyrightText: 2026 The Baton authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""The kinds of server a sandbox can be made of."""

from ..errors import SandboxError
from .base import Flavour, ReplicaStatus
from .mariadb import MariaDb
from .mariadb105 import MariaDb105
from .mariadb118 import MariaDb118
from .mysql56 import MySql56
from .mysql57 import MySql57
from .mysql80 import MySql80
from .mysql8020 import MySql8020
from .mysql84 import MySql84
from .mysql97 import MySql97

FLAVOURS: dict[str, Flavour] = {kind.name: kind for kind in (MariaDb(), MariaDb118(), MySql97(), MySql84(), MySql80(), MySql8020(),
                                                             MySql57(), MySql56(), MariaDb105())}

# One of each way of speaking: what benchmarks and long runs take.
USUAL = ("mariadb", "mariadb118", "mysql97", "mysql8020")


def flavour(name: str) -> Flavour:
    """The flavour of that name; raises when there is none."""
    if name not in FLAVOURS:
        raise SandboxError(f"no such flavour: {name} (there are {', '.join(FLAVOURS)})")
    return FLAVOURS[name]


__all__ = ["FLAVOURS", "USUAL", "Flavour", "ReplicaStatus", "flavour"]
