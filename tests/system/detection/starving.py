# SPDX-FileCopyrightText: 2026 The Baton authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Baton's own machine runs short of something. Servers must not look dead then, and a real death is recovered all the same."""

import contextlib
import os
import pathlib
import socket

from ..failover.killing import Failover

# Baton itself has about 36 files open here. The rest is for clients, and a quarter of the limit is spare.
LIMIT = 96


class Starving(Failover):
    same_everywhere = True
    settings = {"MySQLConnectionLifetimeSeconds": 2}
    begins = False

    def setUp(self) -> None:
        super().setUp()
        limited = pathlib.Path(self.baton.folder, "limited")
        limited.write_text(f'#!/bin/sh\nulimit -n {LIMIT}\nexec "{self.baton.binary}" "$@"\n', encoding="utf-8")
        limited.chmod(0o755)
        self.baton.binary = str(limited)
        self.begin()

    def clients(self, count: int) -> contextlib.ExitStack:
        """Clients that have asked the API once and stay connected. They never get the last files, not for a moment."""
        stack = contextlib.ExitStack()
        host, port = self.baton.settings["ListenAddress"].rsplit(":", 1)
        for _ in range(count):
            client = stack.enter_context(socket.create_connection((host, int(port)), timeout=5))
            client.sendall(b"GET /api/_ping HTTP/1.1\r\nHost: baton\r\n\r\n")
            with contextlib.suppress(OSError):
                client.recv(1000)
            self.assertLess(len(os.listdir(f"/proc/{self.baton.pid}/fd")), LIMIT - 2, "the clients have taken the spare files")
        return stack

    def test_idle_clients_take_no_files_from_watching_and_recovering(self):
        with self.clients(LIMIT):
            self.holds_for(6, lambda: not self.baton.findings(), "somebody is told dead")
            detected = self.store("SELECT COUNT(*) FROM topology_failure_detection")
            self.assertEqual(detected, [(0,)])
            with self.sb.writer(rate=50) as writer:
                self.failed_over(self.sb.fault("n1", "kill9"), writer)
