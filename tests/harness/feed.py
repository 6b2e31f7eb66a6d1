# SPDX-FileCopyrightText: 2026 The Baton authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""A reader of Baton's WebSocket feed: keeps every message with the moment it came."""

import base64
import json
import os
import socket
import struct
import threading
import time

from sandbox import TooLate, process

from . import wire
from .api import Api, ApiError

TEXT, CLOSE, PING, PONG = 1, 8, 9, 10


class Feed:
    """Reads in a thread of its own. `messages` are (CLOCK_MONOTONIC seconds, parsed JSON), in the order they came."""

    def __init__(self, api: Api, since: str = "") -> None:
        self.messages: list[tuple[float, dict]] = []
        self._arrived = threading.Condition()
        self._socket = wire.connect(api.host, api.port, 5, api.namespace)
        self._buffer = b""
        self._upgrade(api, since)
        self._socket.settimeout(None)
        threading.Thread(target=self._read, daemon=True).start()

    def close(self) -> None:
        """Ends the connection; what came stays readable."""
        try:
            self._socket.shutdown(socket.SHUT_RDWR)
        except OSError:
            pass
        self._socket.close()

    def __enter__(self) -> "Feed":
        return self

    def __exit__(self, *_) -> None:
        self.close()

    def all(self, kind: str | None = None, after: float = 0.0) -> list[tuple[float, dict]]:
        """Changes of that kind (default: all messages) that came after the moment."""
        with self._arrived:
            found = list(self.messages)
        return [(at, message) for at, message in found
                if at >= after and (kind is None or message.get("kind") == kind)]

    def wait(self, wanted, seconds: float):
        """The first (moment, message) for which `wanted(message)` is true, old ones included; TooLate after `seconds`."""
        deadline, seen = time.monotonic() + seconds * process.PATIENCE, 0
        with self._arrived:
            while True:
                for at, message in self.messages[seen:]:
                    if wanted(message):
                        return at, message
                seen = len(self.messages)
                if not self._arrived.wait(max(0.0, deadline - time.monotonic())) and time.monotonic() >= deadline:
                    raise TooLate(f"the feed did not send the expected message within {seconds:g} s")

    # ---- the protocol ------------------------------------------------------------------------------
    def _upgrade(self, api: Api, since: str) -> None:
        key = base64.b64encode(os.urandom(16)).decode()
        query = f"?since={since}" if since else ""
        self._socket.sendall((f"GET /api/v2/feed{query} HTTP/1.1\r\nHost: {api.host}:{api.port}\r\nUpgrade: websocket\r\n"
                              f"Connection: Upgrade\r\nSec-WebSocket-Key: {key}\r\nSec-WebSocket-Version: 13\r\n\r\n").encode())
        while b"\r\n\r\n" not in self._buffer:
            more = self._socket.recv(4096)
            if not more:
                raise ApiError("the feed's connection was closed")
            self._buffer += more
        head, _, self._buffer = self._buffer.partition(b"\r\n\r\n")
        if b" 101 " not in head.split(b"\r\n")[0]:
            raise ApiError(f"no feed: {head.decode(errors='replace').splitlines()[0]}")

    def _take(self, count: int) -> bytes:
        while len(self._buffer) < count:
            more = self._socket.recv(65536)
            if not more:
                raise OSError("closed")
            self._buffer += more
        taken, self._buffer = self._buffer[:count], self._buffer[count:]
        return taken

    def _frame(self) -> tuple[bool, int, bytes]:
        first, second = self._take(2)
        length = second & 0x7F
        if length == 126:
            length = struct.unpack(">H", self._take(2))[0]
        elif length == 127:
            length = struct.unpack(">Q", self._take(8))[0]
        return bool(first & 0x80), first & 0x0F, self._take(length)

    def _read(self) -> None:
        text = b""
        try:
            while True:
                final, kind, payload = self._frame()
                if kind == CLOSE:
                    return
                if kind == PING:
                    mask = os.urandom(4)
                    masked = bytes(byte ^ mask[index % 4] for index, byte in enumerate(payload))
                    self._socket.sendall(bytes([0x80 | PONG, 0x80 | len(payload)]) + mask + masked)
                if kind not in (0, TEXT):
                    continue
                text += payload
                if final:
                    with self._arrived:
                        self.messages.append((time.monotonic(), json.loads(text)))
                        self._arrived.notify_all()
                    text = b""
        except (OSError, ValueError):
            return
