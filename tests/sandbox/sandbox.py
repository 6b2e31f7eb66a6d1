# SPDX-FileCopyrightText: 2026 The Baton authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""A sandbox: some real servers, their topology, and everything needed to end them again."""

import contextlib
import json
import os
import pathlib
import re
import shutil
import subprocess

from . import topology
from .build import Plan, build
from .disk import Disk
from .errors import SandboxError
from .flavours import flavour as flavour_of
from .network import Network
from .node import Node
from .paths import sandbox_root, write_whole
from .writer import Writer


class Sandbox:
    """A running sandbox. Ends with `down()`, or with the `with` block it is used in."""

    def __init__(self, name: str, settings: dict, nodes: list[Node]) -> None:
        self.name, self.settings, self.nodes = name, settings, nodes
        self.folder = folder_of(name)
        self.network = Network(name, [*(node.name for node in nodes), *settings.get("hosts", ())]) if settings["netns"] else None
        for node in nodes:
            node.network = self.network

    # ---- coming and going --------------------------------------------------------------------------
    @classmethod
    def up(cls, name: str, flavor: str = "mariadb", nodes: int = 4, shape: str = "star", gtid: bool = True,
           semi_sync: bool = False, timeouts: str = "shipped", netns: bool = False, base_port: int = 22001,
           grants: str | None = None, baton: str | None = None, bind: str | None = None, replace: bool = False,
           options: tuple[str, ...] = (), distinct_ports: bool = False, hosts: tuple[str, ...] = (), own_my_cnf: bool = False,
           disks: bool = False, say=lambda text: None) -> "Sandbox":
        """Starts servers and returns when all of them replicate. On an error nothing is left behind.

        grants/baton: where Baton's rights are taken from (see grants.py). bind: another address to listen on than
        127.0.0.1. replace: end a sandbox of this name first. options: more of every server's, to encrypt for example. say: is told what happens.
        distinct_ports: also with netns, where each server otherwise has 3306. hosts: with netns, more members without a server.
        own_my_cnf: each server reads its `my_cnf`, which is empty, and has its built-in defaults for read_only and for syncing and recovery.
        disks: each data directory is a `Disk`, whose power can be cut.
        """
        plan = Plan(name=name, flavor=flavor, count=nodes, shape=shape, gtid=gtid, semi_sync=semi_sync,
                    timeouts=timeouts, netns=netns, base_port=base_port, bind=bind, folder=folder_of(name), options=tuple(options),
                    distinct_ports=distinct_ports, hosts=hosts, own_my_cnf=own_my_cnf, disks=disks)
        if replace and plan.folder.exists():
            cls.get(name).down()
        rights = plan.check(grants, baton)
        sandbox_root().mkdir(parents=True, exist_ok=True)
        if sandbox_root().stat().st_uid != os.getuid():
            raise SandboxError(f"{sandbox_root()} belongs to somebody else: set BATON_SANDBOX_DIR")
        try:
            plan.folder.mkdir(mode=0o755)
        except FileExistsError:
            raise SandboxError(f"there is a sandbox {name} already: sandbox down {name}") from None
        sandbox = None
        try:
            sandbox = cls(name, plan.settings(), [])
            for stage in build(plan, rights, say):
                sandbox = cls(name, plan.settings(), stage)
                sandbox.save()
            return sandbox
        except BaseException:
            (sandbox or cls(name, plan.settings(), [])).down()
            raise

    @classmethod
    def get(cls, name: str) -> "Sandbox":
        """The sandbox of that name, started earlier, perhaps by another process."""
        folder = folder_of(name)
        if not folder.is_dir():
            raise SandboxError(f"there is no sandbox {name}")
        settings, nodes = {"netns": False}, []
        with contextlib.suppress(OSError, ValueError):
            settings = json.loads((folder / "state.json").read_text(encoding="utf-8"))
            for record in settings.pop("nodes"):
                nodes.append(Node(**{key: record[key] for key in Node.__dataclass_fields__ if key in record}))
        return cls(name, settings, nodes)

    @classmethod
    def all(cls) -> list["Sandbox"]:
        """Every sandbox of this user."""
        return [cls.get(path.name) for path in sorted(sandbox_root().glob("*/")) if not path.name.startswith(".")]

    def down(self) -> None:
        """Ends every server that was started here and removes data and namespaces. Fine when all is gone."""
        for node in self.nodes:
            node.end()
        if self.network:
            self.network.remove()
        for image in self.folder.glob("*/*.ext4"):
            Disk(image.with_suffix("")).__exit__()
        shutil.rmtree(self.folder, ignore_errors=True)

    def __enter__(self) -> "Sandbox":
        return self

    def __exit__(self, *_) -> None:
        self.down()

    # ---- looking -----------------------------------------------------------------------------------
    @property
    def master(self) -> Node:
        """The node that began as the writable master."""
        return self.nodes[0]

    def node(self, name: str) -> Node:
        for node in self.nodes:
            if name in (node.name, node.address):
                return node
        raise SandboxError(f"{self.name} has no node {name} (it has {', '.join(node.name for node in self.nodes)})")

    def state(self) -> dict:
        """All there is to know, as the state file has it."""
        return self.settings | {"nodes": [node.record() for node in self.nodes]}

    def save(self) -> None:
        write_whole(self.folder / "state.json", json.dumps(self.state(), indent=1) + "\n")

    def errant(self, master: str = "n1") -> dict[str, str]:
        """Running nodes with GTIDs that the master has not, and those GTIDs."""
        return topology.errant(self.nodes, self.node(master), flavour_of(self.settings["flavor"]))

    def caught_up(self, replica: str, source: str, seconds: float = 30) -> None:
        """Waits until `replica` runs and has everything that `source` has."""
        topology.caught_up(self.node(replica), self.node(source), seconds)

    # ---- doing -------------------------------------------------------------------------------------
    def fault(self, node: str, what: str) -> float:
        """See Node.fault; the state file is brought up to date."""
        moment = self.node(node).fault(what)
        self.save()
        return moment

    def cut(self, one: str, other: str) -> None:
        """Makes packets between two members ('all': all others) vanish silently. Members are nodes and 'ctl'."""
        self._wired("cut").cut(one, other)

    def mend(self, one: str, other: str) -> None:
        """Undoes `cut`."""
        self._wired("mend").mend(one, other)

    def _wired(self, what: str) -> Network:
        if self.network is None:
            raise SandboxError(f"{what} needs a sandbox with network namespaces: sandbox up … --netns")
        return self.network

    def argv_in(self, member: str, argv: list[str]) -> list[str]:
        """The command line that runs `argv` where a node or Baton ('ctl') lives."""
        if member not in ("ctl", *self.settings.get("hosts", ())):
            self.node(member)
        return ["ip", "netns", "exec", self.network.namespace(member), *argv] if self.network else list(argv)

    def run_in(self, member: str, argv: list[str], **options) -> subprocess.CompletedProcess:
        """Like subprocess.run, inside a member's namespace."""
        return subprocess.run(self.argv_in(member, argv), check=options.pop("check", False), **options)

    def writer(self, rate: float = 100.0, **options) -> Writer:
        """A writer (not started) that inserts rows and records what was acknowledged; runs where Baton runs."""
        return Writer(self, rate=rate, **options)


def folder_of(name: str) -> pathlib.Path:
    """The folder of a sandbox; refuses names that do not fit a path or a namespace."""
    if not re.fullmatch(r"[a-z0-9][a-z0-9-]{0,39}", name):
        raise SandboxError(f"not a sandbox's name: {name!r} (small letters, digits and hyphens, at most 40)")
    folder = sandbox_root() / name
    if len(str(folder / "n99" / "s")) > 100:
        raise SandboxError(f"{folder} is too long for a unix socket: set BATON_SANDBOX_DIR to something shorter")
    return folder
