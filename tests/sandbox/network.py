# SPDX-FileCopyrightText: 2026 The Baton authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""A sandbox's own network: every node and Baton ('ctl') in a namespace, joined by a bridge in one more.

All neighbours' hardware addresses are permanent entries, so that none is ever asked for. When packets are dropped, they
vanish silently, as on a network that fails: no reset, no ICMP, no "no route to host". Connections hang, and go on if
the cut is mended in time.

- isolate/heal: the node's port of the bridge is disabled.
- cut/mend: on both sides the other's hardware address is replaced by an unused one.
- drop/carry: the same on the sender's side only.
"""

import os
import pathlib
import shutil
import subprocess
import zlib

from .errors import SandboxError

CTL = "ctl"
PREFIX = "baton-"
_NOBODY = "02:ba:00:ff:ff:ff"


def check(name: str) -> None:
    """Refuses where namespaces cannot be made, or where another sandbox uses this name."""
    if os.getuid() != 0:
        raise SandboxError("network namespaces need root: run it with sudo, or leave out --netns")
    for tool in ("ip", "bridge", "ss"):
        if not shutil.which(tool):
            raise SandboxError(f"{tool} is missing: apt-get install iproute2")
    if taken := sorted(path.name for path in pathlib.Path("/run/netns").glob(f"{PREFIX}{name}-sw")):
        raise SandboxError(f"there is a network of a sandbox {name} already (namespace {taken[0]}), of another folder "
                           "or left behind: choose another name, or remove it with ip netns delete")


class Network:
    """The network of one sandbox; names, addresses and ids follow from its name and its nodes."""

    def __init__(self, name: str, nodes: list[str]) -> None:
        self.name = name
        self.members = [CTL, *nodes]
        self._subnet = zlib.crc32(name.encode()) % 250 + 1

    def namespace(self, member: str) -> str:
        return f"{PREFIX}{self.name}-{member}"

    def address(self, member: str) -> str:
        return f"10.77.{self._subnet}.{self._number(member)}"

    def server_id(self, member: str) -> int:
        return self._subnet * 1000 + self._number(member)

    def _number(self, member: str) -> int:
        if member not in self.members:
            raise SandboxError(f"no member {member} (there are {', '.join(self.members)})")
        index = self.members.index(member)
        return 10 + index if index else 1

    def _hardware(self, member: str) -> str:
        return f"02:ba:00:00:{self._subnet:02x}:{self._number(member):02x}"

    # ---- coming and going --------------------------------------------------------------------------
    def create(self) -> None:
        """Makes the namespaces and joins them."""
        switch = self.namespace("sw")
        _batch(None, [f"netns add {self.namespace(member)}" for member in ["sw", *self.members]])
        wires = ["link add br0 type bridge stp_state 0 mcast_snooping 0", "link set br0 up addrgenmode none"]
        for member in self.members:
            wires += [f"link add {member} type veth peer name eth0 address {self._hardware(member)} "
                      f"netns {self.namespace(member)}", f"link set {member} addrgenmode none",
                      f"link set {member} master br0 up"]
        _batch(switch, wires)
        for member in self.members:
            others = [other for other in self.members if other != member]
            _batch(self.namespace(member),
                   ["link set lo up", "link set eth0 addrgenmode none", f"addr add {self.address(member)}/24 dev eth0",
                    "link set eth0 up"] + [self._neighbour(other, self._hardware(other)) for other in others])

    def remove(self) -> None:
        """Removes all of it. Fine when there is nothing; what else runs in a namespace is left alone."""
        for path in pathlib.Path("/run/netns").glob(f"{PREFIX}{self.name}-*"):
            if path.name in map(self.namespace, ["sw", *self.members]):
                subprocess.run(["ip", "netns", "delete", path.name], capture_output=True, check=False)

    # ---- faults ------------------------------------------------------------------------------------
    def isolate(self, member: str) -> None:
        """Cuts a member off everything."""
        self._port(member, 0)

    def heal(self, member: str) -> None:
        """Undoes isolate (what was cut pair by pair stays cut)."""
        self._port(member, 3)

    def cut(self, one: str, other: str) -> None:
        """Drops every packet between two members; 'all' for one of them means all others."""
        for left, right in self._pairs(one, other):
            _batch(self.namespace(left), [self._neighbour(right, _NOBODY)])

    def mend(self, one: str, other: str) -> None:
        """Undoes cut."""
        for left, right in self._pairs(one, other):
            _batch(self.namespace(left), [self._neighbour(right, self._hardware(right))])

    def drop(self, sender: str, receivers: list[str]) -> None:
        """Drops the packets from one member to others. Those in the other direction still arrive."""
        _batch(self.namespace(sender), [self._neighbour(one, _NOBODY) for one in receivers])

    def carry(self, sender: str, receivers: list[str]) -> None:
        """Undoes drop."""
        _batch(self.namespace(sender), [self._neighbour(one, self._hardware(one)) for one in receivers])

    def forget_connections(self, member: str) -> None:
        """Destroys the TCP connections of an isolated member, as a power failure does.

        Otherwise the kernel would go on closing those of a killed process, and tell their peers after `heal`.
        """
        _run(["ss", "--net", self.namespace(member), "--kill", "--tcp", "state", "connected"])

    def _pairs(self, one: str, other: str) -> list[tuple[str, str]]:
        if one == "all":
            one, other = other, one
        self._number(one)
        others = [member for member in self.members if member != one] if other == "all" else [other]
        if one == other:
            raise SandboxError("a member cannot be cut off from itself")
        return [pair for right in others for pair in ((one, right), (right, one))]

    def _neighbour(self, member: str, hardware: str) -> str:
        return f"neigh replace {self.address(member)} lladdr {hardware} dev eth0 nud permanent"

    def _port(self, member: str, state: int) -> None:
        self._number(member)
        _run(["bridge", "-n", self.namespace("sw"), "link", "set", "dev", member, "state", str(state)])


def _batch(namespace: str | None, commands: list[str]) -> None:
    inside = ["-n", namespace] if namespace else []
    _run(["ip", *inside, "-batch", "-"], "\n".join(commands) + "\n")


def _run(argv: list[str], text: str = "") -> None:
    done = subprocess.run(argv, input=text, capture_output=True, text=True, check=False)
    if done.returncode:
        raise SandboxError(f"{' '.join(argv)}: {done.stderr.strip() or 'failed'}")
