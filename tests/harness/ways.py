# SPDX-FileCopyrightText: 2026 The Baton authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""All ways to find a master, side by side."""

import pathlib

from sandbox import CannotBeHad, Sandbox, programs

from .proxies import HaProxyAsking, HaProxyTold
from .proxysqlstandin import any_proxysql
from .stores import Consul, Etcd, ZooKeeper

ALIAS = "shop"
NAMED = {"DetectClusterAliasQuery": f"SELECT '{ALIAS}'"}


def fetch_all(say, names=tuple(programs.PROGRAMS)) -> dict[str, str]:
    """Fetches the programs; returns those that cannot be had, with the reason."""
    missing = {}
    for name in names:
        try:
            programs.fetch(name, say)
        except CannotBeHad as error:
            missing[name] = " ".join(str(error).split())
    return missing


def stores(folder: pathlib.Path, missing=()) -> list:
    """Not started."""
    return [kind(folder) for name, kind in (("consul", Consul), ("zookeeper", ZooKeeper), ("etcd", Etcd)) if name not in missing]


def proxies(sandbox: Sandbox, baton: str, missing=()) -> list:
    """Not started, but for the stand-in; each has to be closed."""
    real = [] if "haproxy" in missing else [HaProxyAsking(sandbox.folder, ALIAS, [node.address for node in sandbox.nodes]),
                                            HaProxyTold(sandbox.folder, ALIAS)]
    return [any_proxysql(sandbox, baton, ALIAS), *real]


def start(ways: list) -> None:
    for way in ways:
        way.spawn()
    for way in ways:
        way.await_ready()


def settings(ways: list) -> dict:
    return {key: value for way in ways for key, value in way.settings().items()}
