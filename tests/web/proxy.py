# SPDX-FileCopyrightText: 2026 The Baton authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""A reverse proxy in front of one Baton. It can name the user, and replace responses."""

import contextlib
import http.client
import http.server
import json
import threading


class Proxy(http.server.ThreadingHTTPServer):
    def __init__(self, upstream: str) -> None:
        super().__init__(("127.0.0.1", 0), Handler)
        self.upstream, self.address = upstream, f"127.0.0.1:{self.server_port}"
        self.user = ""
        self.replaced: dict[str, object] = {}
        self.loses_post_responses = False
        threading.Thread(target=self.serve_forever, daemon=True).start()

    def __exit__(self, *_) -> None:
        self.shutdown()
        self.server_close()


class Handler(http.server.BaseHTTPRequestHandler):
    def response(self) -> tuple[int, list, bytes]:
        if self.path in self.server.replaced:
            return 200, [], json.dumps(self.server.replaced[self.path]).encode()
        with contextlib.closing(http.client.HTTPConnection(self.server.upstream)) as connection:
            connection.request(self.command, self.path, headers=dict(self.headers) | {"X-Forwarded-User": self.server.user})
            response = connection.getresponse()
            if self.command == "POST" and self.server.loses_post_responses:
                return 504, [], b"Gateway Timeout"
            return response.status, response.getheaders(), response.read()

    def do_GET(self) -> None:
        with contextlib.suppress(ConnectionError):  # the browser has left the page, or Baton restarts
            status, headers, body = self.response()
            self.send_response_only(status)
            for header in headers:
                self.send_header(*header)
            self.end_headers()
            self.wfile.write(body)

    do_POST = do_GET
