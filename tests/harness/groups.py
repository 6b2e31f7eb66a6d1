# SPDX-FileCopyrightText: 2026 The Baton authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Makes a Galera cluster of MariaDB sandbox servers. For Group Replication, start a MySQL 8 sandbox with the shape "group"."""
import pathlib
import unittest

from sandbox import Sandbox, process
from sandbox.node import Node
from sandbox.paths import sandbox_root
from sandbox.ports import Claims

PROVIDER = pathlib.Path("/usr/lib/galera/libgalera_smm.so")


def wsrep_status(node: Node, name: str) -> str:
    return node.sql(f"SHOW GLOBAL STATUS LIKE 'wsrep_{name}'")[0]["Value"]


def form_galera(sandbox: Sandbox, members: list[Node], *, shared_gtids: bool = True) -> None:
    """Restarts the servers as one writable cluster. They have the same data already, so no state is transferred."""
    if not PROVIDER.exists():
        raise unittest.SkipTest("Galera is not installed: apt-get install galera-4")
    for node in reversed(members):
        node.sql("STOP SLAVE")
        node.sql("RESET SLAVE ALL")
        node.fault("stop")
    claims = Claims()
    try:
        ports = claims.take(2 * len(members), 24001, "127.0.0.1", sandbox_root())
        seeds = ",".join(f"127.0.0.1:{port}" for port in ports[::2])
        for node, port, transfer_port in zip(members, ports[::2], ports[1::2], strict=True):
            node.argv += _options(node, seeds, port, transfer_port)
            node.argv += ["--wsrep-gtid-mode=ON"] if shared_gtids else []
            _join(node, members[0])
    finally:
        claims.release()
        sandbox.save()


def _options(node: Node, seeds: str, port: int, transfer_port: int) -> list[str]:
    provider = f"gmcast.listen_addr=tcp://127.0.0.1:{port};ist.recv_addr=127.0.0.1:{transfer_port};gcache.size=16M"
    return ["--read-only=0", "--binlog-format=ROW", "--innodb-autoinc-lock-mode=2", "--wsrep-on=ON", f"--wsrep-provider={PROVIDER}",
            f"--wsrep-cluster-address=gcomm://{seeds}", f"--wsrep-node-name={node.name}", f"--wsrep-node-address=127.0.0.1:{port}",
            f"--wsrep-node-incoming-address={node.address}", f"--wsrep-provider-options={provider}", "--wsrep-sst-method=skip"]


def _join(node: Node, first: Node) -> None:
    usual = node.argv
    if node is first:
        node.argv = [*usual, "--wsrep-new-cluster"]
    else:
        position = f"{wsrep_status(first, 'cluster_state_uuid')}:{wsrep_status(first, 'last_committed')}"
        uuid, number = position.split(":")
        (node.data / "grastate.dat").write_text(f"version: 2.1\nuuid: {uuid}\nseqno: {number}\nsafe_to_bootstrap: 0\n", encoding="ascii")
        node.argv = [*usual, f"--wsrep-start-position={position}"]
    node.fault("start")
    node.argv = usual
    process.wait_until(lambda: wsrep_status(node, "local_state_comment") == "Synced", process.HANG_LIMIT, f"{node.name} does not join")
