# SPDX-FileCopyrightText: 2026 The Baton authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""The programs in which masters are published, unpacked from Debian's packages into the cache and never installed."""

import os
import pathlib

from . import fetch_debian
from .paths import cache_root, locked

# Release and packages of each. Debian 11 is the last one with Consul.
PROGRAMS = {"consul": ("bullseye", ["consul"]),
            "zookeeper": ("bookworm", ["libzookeeper-java", "openjdk-17-jre-headless"]),
            "etcd": ("bookworm", ["etcd-server"]),
            "haproxy": ("bookworm", ["haproxy"]),
            "haproxy-sid": ("sid", ["haproxy"])}
_JARS = ("zookeeper", "zookeeper-jute", "slf4j-api", "slf4j-simple", "metrics-core", "snappy-java", "commons-io")


def fetch(name: str, say) -> None:
    """Makes the program available; raises CannotBeHad."""
    fetch_debian.fetch(cache_root() / name, *PROGRAMS[name], say)
    if name == "zookeeper":
        with locked(cache_root() / f"{name}.lock"):
            _link_within(_root(name), _root(name) / "usr/lib/jvm")


def argv(name: str) -> list[str]:
    """The beginning of the command line of a program that has been fetched. ZooKeeper's is that of Java with its class path."""
    root = _root(name)
    if name == "zookeeper":
        java = next((root / "usr/lib/jvm").glob("java-17-*/bin/java"))
        return [str(java), "-cp", ":".join(f"{root}/usr/share/java/{jar}.jar" for jar in _JARS)]
    if name.startswith("haproxy"):
        loader = [*root.glob("lib/*/ld-linux*.so*"), *root.glob("usr/lib/*/ld-linux*.so*")][0]
        return [str(loader), "--library-path", f"{loader.parent}:{root}/usr/lib/{loader.parent.name}", f"{root}/usr/sbin/haproxy"]
    return [f"{root}/usr/bin/{name}"]


def version(name: str) -> str:
    """The packages of a program that has been fetched, with their versions."""
    return (cache_root() / name / "VERSION").read_text(encoding="ascii").strip()


def _root(name: str) -> pathlib.Path:
    return cache_root() / name / "root"


def _link_within(root: pathlib.Path, folder: pathlib.Path) -> None:
    """Java finds its configuration by links to /etc, which have to lead to the unpacked one."""
    for link in [path for path in folder.rglob("*") if path.is_symlink() and path.readlink().is_absolute()]:
        target = os.path.relpath(root / link.readlink().relative_to("/"), link.parent)
        link.unlink()
        link.symlink_to(target)
