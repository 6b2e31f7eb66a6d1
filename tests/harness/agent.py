# SPDX-FileCopyrightText: 2026 The Baton authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""A stand-in for orchestrator's agent, on loopback. It keeps a state and records requests; it copies nothing."""

import http.server
import json
import secrets
import socket
import ssl
import threading
import urllib.parse

VOLUME = "/dev/vg/snap+1"
SNAPSHOT_BYTES = 5_000_000_000


class _Handler(http.server.BaseHTTPRequestHandler):
    def do_GET(self) -> None:
        url = urllib.parse.urlsplit(self.path)
        path = [urllib.parse.unquote(part) for part in url.path.split("/")[2:]]
        status, body = self.server.agent.respond(path, dict(urllib.parse.parse_qsl(url.query)))
        self.send_response(status)
        self.send_header("Content-Length", str(len(body)))
        self.end_headers()
        self.wfile.write(body)

    def log_message(self, *_) -> None:
        pass


class StandInAgent:
    """`values` are its responses by request name. Requests in `failing` get status 500, with the token in the text.

    While `responds` is cleared, requests are recorded and then hang.
    """

    def __init__(self, host: str, tls: ssl.SSLContext | None = None) -> None:
        self.host = host
        self.token = secrets.token_hex(8) + "&+"
        self.requests: list[tuple[list[str], dict[str, str]]] = []
        self.failing: set[str] = set()
        self.responds = threading.Event()
        self.responds.set()
        self._mysql = socket.socket()  # refuses connections, and no other program can take its port
        self._mysql.bind((host, 0))
        self.values = {
            "available-snapshots-local": [host], "available-snapshots": None, "mysql-error-log-tail": ["ready"],
            "lvs-snapshots": [{"Name": "snap", "GroupName": "vg", "Path": VOLUME, "IsSnapshot": True, "SnapshotPercent": 1.5}],
            "mount": {"IsMounted": False}, "mysql-status": False, "mysql-port": self._mysql.getsockname()[1], "mysql-du": 100,
            "mysql-datadir-available-space": 2 * SNAPSHOT_BYTES, "seed-command-completed": True, "seed-command-succeeded": True}
        self._server = http.server.ThreadingHTTPServer((host, 0), _Handler)
        self._server.agent = self
        if tls:
            self._server.socket = tls.wrap_socket(self._server.socket, server_side=True)
        self.port = self._server.server_address[1]

    def __enter__(self) -> "StandInAgent":
        threading.Thread(target=self._server.serve_forever, args=(0.02,), daemon=True).start()
        return self

    def __exit__(self, *_) -> None:
        self.responds.set()
        self._server.shutdown()
        self._server.server_close()
        self._mysql.close()

    @property
    def registration(self) -> str:
        return f"submit-agent/{self.host}/{self.port}/{urllib.parse.quote(self.token, safe='')}"

    def commands(self) -> list[str]:
        """The paths of the requests that would change something, in order."""
        return ["/".join(path) for path, _ in self.requests if path[0] not in self.values]

    def respond(self, path: list[str], query: dict[str, str]) -> tuple[int, bytes]:
        if query.pop("token", None) != self.token:
            return 500, b"Invalid token"
        name = path[0]
        self.requests.append((path, query))
        self.responds.wait()
        if name in self.failing:
            return 500, f"cannot do that for {self.token}".encode()
        if name == "custom-commands":
            return 200, f"ran {path[1]}".encode()
        if name == "mountlv":
            self.values["mount"] = {"IsMounted": True, "LVPath": query["lv"], "MySQLDataPath": "/mnt", "MySQLDiskUsage": SNAPSHOT_BYTES}
        elif name == "umount":
            self.values["mount"] = {"IsMounted": False}
        elif name in ("mysql-start", "mysql-stop"):
            self.values["mysql-status"] = name == "mysql-start"
        return 200, json.dumps(self.values.get(name, True)).encode()
