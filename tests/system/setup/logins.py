# SPDX-FileCopyrightText: 2026 The Baton authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Passwords that a server asks for in clear text, and a replication password that Baton does not have."""

import contextlib
import json
import select
import socket
import socketserver
import ssl
import subprocess
import threading

from sandbox import process
from sandbox.flavours.base import REPLICATION_PASSWORD, REPLICATION_USER
from sandbox.grants import PASSWORD
from support import certificates

from .. import servers
from ..stage import Scenario

CLIENT_SSL = 0x08  # in the second byte of the capabilities


def read_packet(peer: socket.socket) -> bytes:
    def read(size: int) -> bytes:
        data = b""
        while len(data) < size and (more := peer.recv(size - len(data))):
            data += more
        return data
    return read(int.from_bytes(read(4)[:3], "little"))


def send_packet(peer: socket.socket, number: int, body: bytes) -> None:
    peer.sendall(len(body).to_bytes(3, "little") + bytes([number]) + body)


class AsksForClearText(socketserver.BaseRequestHandler):
    """Stands before a real server, and asks for the password as a server with PAM accounts does."""

    def handle(self) -> None:
        client, front, number = self.request, self.server, 2
        with contextlib.ExitStack() as sockets, contextlib.suppress(OSError):
            real = sockets.enter_context(socket.create_connection(front.behind))
            greeting = bytearray(read_packet(real))
            if front.tls:
                greeting[greeting.index(0) + 15] |= CLIENT_SSL
            send_packet(client, 0, greeting)
            login = bytearray(read_packet(client))
            if is_secure := bool(login and login[1] & CLIENT_SSL):
                client, number = sockets.enter_context(front.tls.wrap_socket(client, server_side=True)), 3
                login = bytearray(read_packet(client))
            if not login:
                return
            login[1] &= ~CLIENT_SSL
            send_packet(real, 1, login)
            result = read_packet(real)
            send_packet(client, number, b"\xfe" + front.plugin + b"\0" + (b"\5Password: " if front.plugin == b"dialog" else b""))
            if not (password := read_packet(client)):
                return
            (front.over_tls if is_secure else front.passwords).add(password.rstrip(b"\0").decode())
            send_packet(client, number + 2, result)
            while data := (sender := select.select([client, real], [], [])[0][0]).recv(65536):
                (real if sender is client else client).sendall(data)


class Doctored(Scenario):
    def run_baton(self, *words: str, **settings) -> subprocess.CompletedProcess:
        config = self.sb.folder / "logins.json"
        config.write_text(json.dumps(json.loads(self.baton.write_config().read_bytes()) | settings))
        return subprocess.run([self.baton.binary, *words, "-config", str(config)], stdin=subprocess.DEVNULL, capture_output=True,
                              text=True, timeout=process.HANG_LIMIT, check=False)

    def results(self, address: str, **settings) -> dict[str, dict]:
        [cluster] = json.loads(self.run_baton("doctor", "-json", "-i", address, **settings).stdout)["clusters"]
        return {one["rule"]: one for one in cluster["checks"]}


class ClearText(Doctored):
    nodes, begins, flavors = 1, False, ("mariadb",)
    ends_otherwise = "no service runs"

    def setUp(self) -> None:
        super().setUp()
        self.front = self.enterContext(socketserver.ThreadingTCPServer(("127.0.0.1", 0), AsksForClearText))
        self.front.behind, self.front.passwords = (self.sb.master.host, self.sb.master.port), set()
        self.front.plugin, self.front.tls, self.front.over_tls = b"mysql_clear_password", None, set()
        self.address = f"127.0.0.1:{self.front.server_address[1]}"
        threading.Thread(target=self.front.serve_forever).start()
        self.addCleanup(self.front.shutdown)

    def test_the_key_keeps_the_password_from_a_server_without_verified_tls(self):
        for plugin in (b"mysql_clear_password", b"dialog"):
            self.front.plugin, self.front.passwords = plugin, set()
            refused = self.results(self.address, MySQLTopologyForbidClearTextPassword=True)["unreachable"]
            self.assertIn("MySQLTopologyForbidClearTextPassword", refused["remedy"])
            self.assertEqual(self.front.passwords, set())
            self.assertEqual(self.results(self.address)["clear-text-password"]["severity"], "critical")
            self.assertEqual(self.front.passwords, {PASSWORD})
        self.assertNotIn("clear-text-password", self.results(self.sb.master.address))

    def test_with_the_key_only_verified_tls_carries_it(self):
        folder = self.sb.folder / "tls"
        folder.mkdir()
        certificates.make(folder)
        self.front.tls = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
        self.front.tls.load_cert_chain(folder / "server.pem", folder / "server.key")
        key = {"MySQLTopologyForbidClearTextPassword": True}
        self.assertIn("unreachable", self.results(self.address, **key, MySQLTopologySSLSkipVerify=True))
        self.assertEqual(self.front.over_tls, set())
        self.assertNotIn("unreachable", self.results(self.address, **key, MySQLTopologySSLCAFile=str(folder / "ca.pem")))
        self.assertEqual((self.front.passwords, self.front.over_tls), (set(), {PASSWORD}))

    def test_the_password_of_an_administrator_is_never_sent(self):
        secret = self.sb.folder / "admin"
        secret.write_text("of-the-administrator\n")
        admin = ("-admin-user", "admin", "-admin-password-file", str(secret), "-yes")
        named = {"DiscoverySeeds": [self.address], "ClusterNameToAlias": {".*": "shop"}, "MySQLTopologyForbidClearTextPassword": False}
        unused = named | {"MySQLTopologyUser": "", "MySQLTopologyPassword": ""}
        for words, settings in ((("prepare", *admin), named), (("init", "-i", self.address, *admin), unused)):
            done = self.run_baton(*words, **settings)
            self.assertIn("asks for the password in clear text", done.stdout + done.stderr)
        self.assertNotIn("of-the-administrator", self.front.passwords)


class ReplicationPassword(Doctored):
    nodes, flavors = 2, ("mariadb", "mysql84", "mysql97")

    def configured(self) -> dict:
        self.file = self.sb.folder / "replication.cnf"
        self.store_password(REPLICATION_PASSWORD)
        return super().configured() | {"ReplicationCredentialsConfigFile": str(self.file)}

    def store_password(self, password: str) -> None:
        self.file.write_text(f"[client]\nuser={REPLICATION_USER}\npassword={password}\n")
        self.file.chmod(0o600)

    def on_all(self, sql: str) -> None:
        self.sb.master.sql(sql)
        self.sb.caught_up("n2", "n1")

    def replicate_with(self, password: str) -> None:
        replica = self.sb.node("n2")
        replica.sql(f"STOP SLAVE; CHANGE MASTER TO MASTER_PASSWORD='{password}'; START SLAVE" if self.kind.family == "mariadb" else
                    f"STOP REPLICA IO_THREAD; CHANGE REPLICATION SOURCE TO SOURCE_PASSWORD='{password}'; START REPLICA IO_THREAD")
        self.wait(lambda: servers.follows(replica, self.sb.master), 20, "it replicates again")

    def test_the_doctor_and_the_preview_try_the_login(self):
        old, new = self.sb.nodes
        switchover = ("graceful-master-takeover-auto", "-i", old.address, "-d", new.address)
        self.assertNotIn("old-master-account", self.results(old.address))
        self.on_all(f"ALTER USER '{REPLICATION_USER}'@'%' IDENTIFIED BY 'changed'")
        self.replicate_with("changed")
        self.assertIn("denies the password", self.results(old.address)["old-master-account"]["consequence"])
        preview = self.command(*switchover, "-dry-run")
        self.assertIn(f"{old.address} will not be able to replicate: {new.address} denies the password", preview)
        self.assertNotIn(REPLICATION_PASSWORD, preview)

        # The login from Baton's host says nothing about an account for other hosts.
        self.store_password("changed")
        self.baton.restart()
        self.on_all(f"RENAME USER '{REPLICATION_USER}'@'%' TO '{REPLICATION_USER}'@'192.0.2.%'")
        self.assertNotIn("denies the password", self.command(*switchover, "-dry-run"))
        self.on_all(f"RENAME USER '{REPLICATION_USER}'@'192.0.2.%' TO '{REPLICATION_USER}'@'%'")

        self.assertNotIn("old-master-account", self.results(old.address))
        self.assertNotIn("denies the password", self.command(*switchover, "-dry-run"))
        self.command(*switchover)
        self.wait(lambda: servers.follows(old, new), 20, "the old master replicates")
