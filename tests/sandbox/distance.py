# SPDX-FileCopyrightText: 2026 The Baton authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""A delay between all members of a sandbox's network, as between data centres.

Not every kernel has netem, so Debian's `wirefilter` delays the packets. Each member gets a bridge of its own, which is joined to the
common one by two tap devices with the filter between them.
"""

import contextlib
import math
import pathlib
import shutil
import subprocess
from collections.abc import Iterator

from .errors import SandboxError
from .network import Network
from .process import HANG_LIMIT, wait_until
from .sandbox import Sandbox


def _filtering(round_trip_ms: int, unsteady: bool) -> list[str]:
    """A round trip passes two filters in both directions, and a filter counts whole milliseconds."""
    jitter, loss = (f"+{round_trip_ms // 20}", ["-l", "0.5"]) if unsteady else ("", [])
    return ["-d", f"LR{math.ceil(round_trip_ms / 4)}{jitter}", "-d", f"RL{round_trip_ms // 4}{jitter}", *loss]


@contextlib.contextmanager
def _running(network: Network, argv: list[str]) -> Iterator[None]:
    """Both programs have a console, and end with its input."""
    with subprocess.Popen(["ip", "netns", "exec", network.namespace("sw"), *argv], stdin=subprocess.PIPE, stdout=subprocess.DEVNULL,
                          stderr=subprocess.DEVNULL) as child:
        try:
            yield
        finally:
            child.kill()


def _ip(network: Network, *commands: str) -> bool:
    return subprocess.run(["ip", "-n", network.namespace("sw"), "-batch", "-"], input="\n".join(commands) + "\n", text=True,
                          capture_output=True, check=False).returncode == 0


@contextlib.contextmanager
def _delayed(network: Network, member: str, folder: pathlib.Path, options: list[str]) -> Iterator[None]:
    site, near, far, hub = f"{member}-site", f"{member}-near", f"{member}-far", folder / f"{member}-hub"
    with _running(network, ["vde_switch", "--hub", "--tap", near, "--sock", str(hub)]):
        wait_until((hub / "ctl").exists, HANG_LIMIT, "vde_switch does not start")
        with _running(network, ["wirefilter", "-v", f"{hub}:tap://{far}", *options]):
            wait_until(lambda: _ip(network, f"link show {near}", f"link show {far}"), HANG_LIMIT, "wirefilter does not start")
            if not _ip(network, f"link add {site} type bridge stp_state 0 mcast_snooping 0",
                       *(f"link set {device} addrgenmode none" for device in (site, near, far)), f"link set {site} up",
                       f"link set {near} master {site} up", f"link set {far} master br0 up", f"link set {member} master {site}"):
                raise SandboxError(f"cannot put a delay in front of {member}")
            try:
                yield
            finally:
                _ip(network, f"link set {member} master br0", f"link delete {site}")


@contextlib.contextmanager
def apart(sandbox: Sandbox, round_trip_ms: int, unsteady: bool = False) -> Iterator[None]:
    """Within, any two members are that far apart. Connections stay open. If `unsteady`, that varies by 20 %, and 1 % of packets is lost."""
    if sandbox.network is None:
        raise SandboxError("a delay needs a sandbox with network namespaces")
    if not (shutil.which("vde_switch") and shutil.which("wirefilter")):
        raise SandboxError("a delay needs vde_switch and wirefilter: apt-get install vde-switch vde-wirefilter")
    with contextlib.ExitStack() as wires:
        options = _filtering(round_trip_ms, unsteady)
        for member in sandbox.network.members:
            wires.enter_context(_delayed(sandbox.network, member, pathlib.Path(sandbox.folder), options))
        yield
