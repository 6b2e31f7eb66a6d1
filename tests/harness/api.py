# SPDX-FileCopyrightText: 2026 The Baton authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""A small client of Baton's HTTP API."""

import http.client
import json
import ssl

from . import wire


class ApiError(Exception):
    """An answer that is an error, or no answer; `status` is 0 when there was none."""

    def __init__(self, text: str, status: int = 0, details=None) -> None:
        super().__init__(text)
        self.status, self.details = status, details


class _Connection(http.client.HTTPConnection):
    def __init__(self, host: str, port: int, timeout: float, namespace: str | None, tls: ssl.SSLContext | None = None) -> None:
        super().__init__(host, port, timeout=timeout)
        self._namespace, self._tls = namespace, tls

    def connect(self) -> None:
        self.sock = wire.connect(self.host, self.port, self.timeout, self._namespace)
        if self._tls:
            self.sock = self._tls.wrap_socket(self.sock, server_hostname=self.host)


class Api:
    """Asks one node. Every request has a connection of its own, so a Baton that was killed is noticed at once."""

    def __init__(self, host: str, port: int, namespace: str | None = None) -> None:
        self.host, self.port, self.namespace = host, port, namespace
        self.tls: ssl.SSLContext | None = None

    def raw(self, path: str, method: str = "GET", timeout: float = 10.0) -> tuple[int, bytes]:
        """Status and body of whatever the answer is. Raises ApiError when there is none."""
        connection = _Connection(self.host, self.port, timeout, self.namespace, self.tls)
        try:
            connection.request(method, _full(path))
            answer = connection.getresponse()
            return answer.status, answer.read()
        except (OSError, http.client.HTTPException) as error:
            raise ApiError(f"{method} {_full(path)}: {error or type(error).__name__}") from error
        finally:
            connection.close()

    def get(self, path: str, timeout: float = 10.0):
        """The answer's JSON as it is. Raises ApiError for a status of 400 and more."""
        return self._parsed(path, "GET", timeout)

    def post(self, path: str, timeout: float = 10.0):
        return self._parsed(path, "POST", timeout)

    def call(self, path: str, method: str = "GET", timeout: float = 10.0):
        """The `Details` of an answer in upstream's wrapper {Code, Message, Details}; raises when Code is not OK."""
        answer = self._parsed(path, method, timeout)
        if not isinstance(answer, dict) or answer.get("Code") != "OK":
            raise ApiError(f"{_full(path)}: {answer}", 200, answer)
        return answer.get("Details")

    def _parsed(self, path: str, method: str, timeout: float):
        status, body = self.raw(path, method, timeout)
        try:
            parsed = json.loads(body)
        except ValueError as error:
            raise ApiError(f"{_full(path)}: {status}, no JSON: {body[:200]!r}", status) from error
        if status >= 400:
            message = parsed.get("Message", parsed) if isinstance(parsed, dict) else parsed
            raise ApiError(f"{_full(path)}: {status}: {message}", status, parsed)
        return parsed


def _full(path: str) -> str:
    """Paths may be written without their /api/."""
    return path if path.startswith("/") else f"/api/{path}"
