# SPDX-FileCopyrightText: 2026 The Baton authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Builds a sandbox: from what was asked for to servers that replicate."""

import dataclasses
import os
import pathlib
from concurrent.futures import ThreadPoolExecutor
from collections.abc import Iterator

from . import admin, grants, network, shapes, template, topology
from .disk import Disk
from .errors import SandboxError
from .flavours import flavour
from .flavours.base import REPLICATION_PASSWORD, REPLICATION_USER
from .node import Node
from .paths import copy_tree, sandbox_root
from .ports import Claims

TIMEOUTS = ("shipped", "tuned")
GROUP_PORT = 33061
# The options that a server with its own my.cnf does not get, because the command line would override that file.
LEFT_TO_MY_CNF = ("--read-only", "--super-read-only", "--sync-binlog", "--innodb-flush-log", "--relay-log-recovery", "--binlog-format")


@dataclasses.dataclass(frozen=True)
class Plan:
    """What was asked for."""

    name: str
    flavor: str
    count: int
    shape: str
    gtid: bool
    semi_sync: bool
    timeouts: str
    netns: bool
    base_port: int
    bind: str | None
    folder: pathlib.Path
    options: tuple[str, ...] = ()
    distinct_ports: bool = False
    hosts: tuple[str, ...] = ()
    own_my_cnf: bool = False
    disks: bool = False

    def check(self, grants_file: str | None, baton: str | None) -> list[str]:
        """Checks that the plan is possible, before anything is made; returns the grants for Baton's account."""
        kind = flavour(self.flavor)
        admin.check()
        shapes.sources(self.shape, self.count)
        if self.timeouts not in TIMEOUTS:
            raise SandboxError(f"no such timeouts: {self.timeouts} (there are {', '.join(TIMEOUTS)})")
        if self.semi_sync:
            kind.semi_sync_options(True)
        if self.shape == "group":
            kind.group_options("", "")
            if not self.gtid:
                raise SandboxError("a group needs GTID")
        if self.netns:
            network.check(self.name)
        kind.server_argv()
        return grants.statements(flavour(self.flavor).granted, baton, grants_file)

    def settings(self) -> dict:
        """The state file without its nodes."""
        ctl = network.Network(self.name, []).namespace("ctl") if self.netns else None
        return {"name": self.name, "flavor": self.flavor, "version": flavour(self.flavor).version(),
                "shape": self.shape, "gtid": self.gtid, "semi_sync": self.semi_sync, "timeouts": self.timeouts,
                "netns": self.netns, "ctl": ctl, "hosts": list(self.hosts), "folder": str(self.folder), "schema": topology.SCHEMA,
                "accounts": {grants.ACCOUNT: grants.PASSWORD, topology.WRITER: topology.WRITER_PASSWORD,
                             REPLICATION_USER: REPLICATION_PASSWORD}}


def build(plan: Plan, rights: list[str], say) -> Iterator[list[Node]]:
    """Starts the servers and makes the topology. Yields the nodes at every stage worth recording."""
    kind, claims = flavour(plan.flavor), Claims()
    source = template.prepared(kind, say)
    nodes = _nodes(plan, claims)
    try:
        yield nodes
        if plan.netns:
            network.Network(plan.name, [*(node.name for node in nodes), *plan.hosts]).create()
        say(f"starting {plan.count} × {plan.flavor} {kind.version()}")
        with ThreadPoolExecutor(min(plan.count, 8)) as pool:
            list(pool.map(lambda node: _start(node, source, plan.disks), nodes))
            list(pool.map(Node.await_ready, nodes))
        yield nodes
        if plan.semi_sync:
            nodes[0].sql(kind.semi_sync_switch(False))
        topology.accounts(nodes[0], kind, rights)
        if plan.semi_sync:
            nodes[0].sql(kind.semi_sync_switch(True))
        if plan.shape == "group":
            # The members listen to each other only from now on: until here, the ports have to stay claimed.
            topology.found_group(nodes[:shapes.MEMBERS], kind)
    finally:
        claims.release()
    topology.replicate(nodes, kind, plan.shape, plan.gtid, plan.timeouts == "tuned")
    _verify(plan, kind, nodes)
    yield nodes


def _start(node: Node, source: pathlib.Path, has_disk: bool) -> None:
    pathlib.Path(node.folder).mkdir()
    copy_tree(source / "data", node.data)
    if has_disk:
        Disk(node.data).__enter__()  # until the sandbox is removed
    (pathlib.Path(node.folder) / "tmp").mkdir()
    node.my_cnf.touch()
    node.spawn()


def _nodes(plan: Plan, claims: Claims) -> list[Node]:
    names = [f"n{index + 1}" for index in range(plan.count)]
    parents, roles = shapes.sources(plan.shape, plan.count), shapes.roles(plan.shape, plan.count)
    if plan.netns:
        wires = network.Network(plan.name, names)
        addresses = [(wires.address(name), plan.base_port + number if plan.distinct_ports else 3306) for number, name in enumerate(names)]
        talk = [f"{wires.address(name)}:{GROUP_PORT}" for name in names[:shapes.MEMBERS]]
    else:
        members = shapes.MEMBERS if plan.shape == "group" else 0
        ports = claims.take(plan.count + members, plan.base_port, plan.bind or "127.0.0.1", sandbox_root())
        ports, talk = ports[:plan.count], [f"127.0.0.1:{port}" for port in ports[plan.count:]]
        addresses = [("127.0.0.1", port) for port in ports]
    nodes = []
    for index, (name, (host, port)) in enumerate(zip(names, addresses)):
        parent = parents[index]
        node = Node(name=name, flavor=plan.flavor, host=host, port=port, role=roles[index],
                    source=None if parent is None else names[parent], folder=str(plan.folder / name),
                    server_id=wires.server_id(name) if plan.netns else port,
                    namespace=wires.namespace(name) if plan.netns else None)
        node.argv = _argv(plan, node)
        if plan.shape == "group" and index < shapes.MEMBERS:
            node.argv += flavour(plan.flavor).group_options(talk[index], ",".join(talk))
        node.argv += plan.options  # last, so that they override the others
        nodes.append(node)
    return nodes


def _argv(plan: Plan, node: Node) -> list[str]:
    """The command line of a server. Everything it must keep over a restart is on it."""
    kind = flavour(plan.flavor)
    bind = plan.bind or ("0.0.0.0" if plan.netns else "127.0.0.1")
    argv = [*kind.server_argv(), "--no-defaults", *kind.base_options(), *kind.layout_options(),
            *kind.small_options(), f"--datadir={node.data}", f"--socket={node.socket}", f"--tmpdir={node.folder}/tmp",
            f"--pid-file={node.folder}/server.pid", f"--bind-address={bind}", f"--port={node.port}",
            f"--server-id={node.server_id}", f"--report-host={node.host}", f"--report-port={node.port}",
            *kind.replication_options(plan.gtid)]
    if plan.timeouts == "tuned":
        argv += kind.tuned_options()
    if plan.semi_sync:
        argv += kind.semi_sync_options(node.role == "master")
    if node.role != "master":
        argv += kind.read_only_options
    if plan.own_my_cnf:
        argv = [word.replace("--no-defaults", f"--defaults-file={node.my_cnf}") for word in argv if not word.startswith(LEFT_TO_MY_CNF)]
    return argv


def _verify(plan: Plan, kind, nodes: list[Node]) -> None:
    """The last look before the sandbox is handed over."""
    if plan.gtid and (errant := topology.errant(nodes, nodes[0], kind)):
        raise SandboxError(f"errant GTIDs after set-up: {errant}")
    wanted = sum(node.source == nodes[0].name for node in nodes)
    if plan.semi_sync and (found := topology.semi_sync_clients(nodes[0], kind)) != wanted:
        raise SandboxError(f"{found} of {wanted} replicas acknowledge semi-synchronously")
