# SPDX-FileCopyrightText: 2026 The Baton authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""What becomes of a channel's settings when Baton gives it another master."""

from ..switchover.switching import AUTO, Switcher

SETTINGS = ("SELECT * FROM performance_schema.replication_connection_configuration "
            "JOIN performance_schema.replication_applier_configuration USING (CHANNEL_NAME)")


class ChannelSettings(Switcher):
    flavors = ("mysql84", "mysql97")

    def test_an_old_master_gets_the_settings_of_its_siblings(self):
        account = "'app''lier'@'localhost'"
        self.sb.master.sql(f"CREATE USER {account}; GRANT ALL ON *.* TO {account}")
        for node in self.sb.nodes[1:]:
            self.sb.caught_up(node.name, "n1")
            node.sql(f"STOP REPLICA; CHANGE REPLICATION SOURCE TO PRIVILEGE_CHECKS_USER={account}, REQUIRE_ROW_FORMAT=1, GTID_ONLY=1, "
                     "REQUIRE_TABLE_PRIMARY_KEY_CHECK=ON, SOURCE_TLS_CIPHERSUITES='TLS_AES_256_GCM_SHA384', "
                     "SOURCE_COMPRESSION_ALGORITHMS='zstd', SOURCE_ZSTD_COMPRESSION_LEVEL=5; START REPLICA")
        self.assert_tree()
        self.move(AUTO, "n1", "n2")
        self.assert_master("n2")
        self.assertEqual(self.sb.node("n1").sql(SETTINGS), self.sb.node("n3").sql(SETTINGS))
        self.sb.fault("n2", "kill9")
        self.baton.wait_recovered("n2")
        master = self.settled()
        self.sb.fault("n2", "start")
        self.wait(lambda: self.said(None, "rejoin", "-i", self.address("n2")).returncode == 0, 30, "n2 rejoins")
        self.assertEqual(self.sb.node("n2").sql(SETTINGS), self.sb.node("n3" if master.name == "n1" else "n1").sql(SETTINGS))
