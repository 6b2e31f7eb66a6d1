# SPDX-FileCopyrightText: 2026 The Baton authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""The backend's server has no GET_LOCK, as Percona XtraDB Cluster and some releases of Galera."""

import socket
import socketserver
import threading

from harness import Baton

from .keeping import Kept
from ..stage import OPTIONS, Scenario

TEXT = b"#42000This version doesn't yet support 'GET_LOCK in cluster'"
REFUSAL = b"\xff" + (1235).to_bytes(2, "little") + TEXT
COM_QUERY = 3


class Relay(socketserver.ThreadingTCPServer):
    """Passes connections on to a server, and answers GET_LOCK itself, with a refusal."""

    daemon_threads = True
    allow_reuse_address = True

    def __init__(self, port: int) -> None:
        super().__init__(("127.0.0.1", 0), Conversation)
        self.behind = port
        self.refused = 0
        threading.Thread(target=self.serve_forever, daemon=True).start()


class Conversation(socketserver.BaseRequestHandler):
    server: Relay

    def handle(self) -> None:
        with socket.create_connection(("127.0.0.1", self.server.behind)) as behind, self.request.makefile("rb") as asked:
            back = threading.Thread(target=self.copy_back, args=(behind,), daemon=True)
            back.start()
            while len(head := asked.read(4)) == 4:
                body = asked.read(int.from_bytes(head[:3], "little"))
                if body[:1] == bytes([COM_QUERY]) and b"get_lock(" in body:
                    self.server.refused += 1
                    self.request.sendall(len(REFUSAL).to_bytes(3, "little") + bytes([head[3] + 1]) + REFUSAL)
                else:
                    behind.sendall(head + body)
            behind.shutdown(socket.SHUT_WR)
            back.join()

    def copy_back(self, behind: socket.socket) -> None:
        while data := behind.recv(65536):
            self.request.sendall(data)


class WithoutLocks(Kept, Scenario):
    """Several services make the schema at the same time."""

    nodes = 1
    same_everywhere = True
    promised_only = True
    begins = False

    def test_the_schema_is_made_without_locks(self):
        with Relay(self.keeper.port) as relay:
            relay_port = relay.server_address[1]
            settings = dict(self.baton.settings) | {"MySQLOrchestratorPort": relay_port}
            services = [Baton(self.sb, OPTIONS.baton, settings) for _ in range(3)]
            for service in services:
                self.addCleanup(service.stop_surely)
            starts = [threading.Thread(target=service.start, args=(60,)) for service in services]
            for start in starts:
                start.start()
            for start in starts:
                start.join()
            self.assertEqual([service.alive for service in services], [True] * len(services))
            self.assertGreater(relay.refused, 0)
            versions = [int(row[0]) for row in self.kept("SELECT version FROM baton_schema ORDER BY version")]
            self.assertEqual(versions, list(range(1, len(versions) + 1)))
            for service in services:
                service.stop_surely()
            relay.shutdown()
