# SPDX-FileCopyrightText: 2026 The Baton authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""An application at each proxy, and a chat and a pager that receive alerts."""

import http.server
import json
import threading
import uuid

import pymysql

from .hosts import sql


class Application:
    """Connects for each row, and never repeats one."""

    def __init__(self, proxies: list[str], port: int) -> None:
        self.rows = {proxy: [] for proxy in proxies}
        self.errors = []
        self._stopped = threading.Event()
        self._threads = [threading.Thread(target=self._write, args=(proxy, port)) for proxy in proxies]

    def __enter__(self) -> "Application":
        for thread in self._threads:
            thread.start()
        return self

    def __exit__(self, *_details) -> None:
        self._stopped.set()
        for thread in self._threads:
            thread.join()

    def _write(self, proxy: str, port: int) -> None:
        while not self._stopped.wait(0.1):
            row = uuid.uuid4().hex
            try:
                sql(proxy, f"INSERT INTO baton_drill.orders VALUES ('{row}')", "app", "app", port)
                self.rows[proxy].append(row)
            except pymysql.Error as error:
                self.errors.append((proxy, error))

    def missing_on(self, server: str) -> set[str]:
        return {row for rows in self.rows.values() for row in rows} - {row for (row,) in sql(server, "SELECT id FROM baton_drill.orders")}


class Receiver(http.server.BaseHTTPRequestHandler):
    """The chat, and the pager of both Baton and Prometheus. A page is an alert that begins, as its name and its text."""

    URL = "http://10.78.0.254:8080"
    messages = []
    pages = []
    unresolved = set()  # of Baton's alerts
    _begun = set()

    def _page(self, identity: tuple, text: str) -> None:
        """Both senders repeat an alert that is open."""
        if identity not in self._begun:
            self._begun.add(identity)
            self.pages.append((identity[0], text))

    def do_POST(self) -> None:
        body = self.rfile.read(int(self.headers["Content-Length"])).decode()
        if self.path == "/pager":
            event = json.loads(body)
            data = event["data"]
            identity = (event["type"], data.get("server"), data["since"])
            if data["status"] == "firing":
                self._page(identity, data["summary"])
                self.unresolved.add(identity)
            else:
                self.unresolved.discard(identity)
        elif self.path == "/api/v2/alerts":
            for alert in json.loads(body):
                if (labels := alert["labels"])["severity"] != "info":
                    self._page((labels["alertname"], alert["startsAt"], *sorted(labels.items())), alert["annotations"]["summary"])
        else:
            self.messages.append(body)
        self.send_response_only(200)
        self.end_headers()

    @classmethod
    def listen(cls) -> None:
        threading.Thread(target=http.server.ThreadingHTTPServer(("10.78.0.254", 8080), cls).serve_forever, daemon=True).start()
