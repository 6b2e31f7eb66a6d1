# SPDX-FileCopyrightText: 2026 The Baton authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Brings real servers into the states in which an operator meets a cluster. The tests of the page and of the console share it."""

from .failover import policies


class Shop(policies.Managed):
    """The cluster shop, whose servers alternate between two data centres."""

    settings = policies.Managed.settings | {
        "DetectClusterAliasQuery": "SELECT 'shop'", "DetectDataCenterQuery": "SELECT IF(@@server_id % 2, 'east', 'west')",
        "PublishReaders": True, "RejoinOldMaster": False, "RollingRestartDrainSeconds": 1}

    def keep_drains_running(self) -> None:
        self.baton.restart(RollingRestartDrainSeconds=3600)

    def cause_duplicate_key(self, replica: str) -> None:
        row = "INSERT INTO shop.orders VALUES (1)"
        self.sb.master.sql("CREATE DATABASE shop; CREATE TABLE shop.orders (id INT PRIMARY KEY)")
        self.wait(lambda: self.sb.node(replica).sql("SELECT 1 FROM information_schema.TABLES WHERE TABLE_NAME = 'orders'"), 30, "the table")
        self.sb.node(replica).sql(f"SET sql_log_bin = 0; {row}; SET sql_log_bin = 1")
        self.sb.master.sql(row)

    def leave_master_alone(self) -> None:
        for node in self.sb.nodes[1:]:
            self.sb.fault(node.name, "kill9")
        self.await_phase("n1", "alone")

    def lose_lone_master(self) -> None:
        """It dies with a transaction that no replica has, so Baton refuses the failover."""
        self.ends_otherwise = "the old master has errant transactions"
        self.sb.master.sql("CREATE DATABASE only_here")
        self.sb.fault("n1", "kill9")
        for node in self.sb.nodes[1:]:
            self.sb.fault(node.name, "start")
        self.await_refusal("commits alone")

    def make_old_master_writable(self) -> None:
        self.baton.api("disable-global-recoveries")  # or Baton would end the split brain at once
        self.sb.node("n1").sql("SET GLOBAL read_only = 0")
