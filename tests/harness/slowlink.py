# SPDX-FileCopyrightText: 2026 The Baton authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""A link that can keep one chosen request on its way for as long as a test wants."""

import contextlib
import socket
import subprocess
import threading
from collections.abc import Callable

from . import wire


class SlowLink:
    """Passes connections on. A delayed request stays in the network: the server does not notice when its sender gives up."""

    def __init__(self, listener: socket.socket, connect: Callable[[], socket.socket]) -> None:
        self.requests: list[bytes] = []  # all that were passed on
        self.has_delayed = threading.Event()
        self.was_reset = threading.Event()  # the sender of the delayed request has reset its connection
        self._listener, self._connect = listener, connect
        self._marker: bytes | None = None
        self._then: Callable[[], None] = lambda: None
        self._lock = threading.Lock()
        self._is_up, self._may_arrive, self._has_ended = threading.Event(), threading.Event(), threading.Event()
        self._is_up.set()
        threading.Thread(target=self._accept, daemon=True).start()

    @classmethod
    def to_server(cls, sandbox, name: str) -> "SlowLink":
        """Takes the place of the link from Baton's namespace to that server."""
        node, baton = sandbox.node(name), sandbox.network.namespace("ctl")
        subprocess.run(["ip", "-n", baton, "addr", "add", f"{node.host}/32", "dev", "lo"], check=True)
        return cls(wire.listen(node.host, node.port, baton),
                   lambda: wire.connect(node.host, node.port, None, sandbox.network.namespace(name)))

    def delay(self, marker: str, then: Callable[[], None] = lambda: None) -> None:
        """Delays the next request that contains the text, and calls `then` at that moment."""
        self._then, self._marker = then, marker.encode()

    def deliver(self, seconds: float = 30) -> None:
        """Lets that request arrive, and waits until the server has responded or has closed that session."""
        self._may_arrive.set()
        if not self._has_ended.wait(seconds):
            raise TimeoutError("the server has not responded to the delayed request")

    def cut(self) -> None:
        """Other requests wait until `mend`."""
        self._is_up.clear()

    def mend(self) -> None:
        self._is_up.set()

    def close(self) -> None:
        self._may_arrive.set()
        self.mend()
        _end(self._listener)
        self._listener.close()

    def _accept(self) -> None:
        with contextlib.suppress(OSError):
            while True:
                threading.Thread(target=self._serve, args=(self._listener.accept()[0],), daemon=True).start()

    def _serve(self, client: socket.socket) -> None:
        self._is_up.wait()
        with client, contextlib.suppress(OSError), self._connect() as server:
            for one in (client, server):
                one.setsockopt(socket.IPPROTO_TCP, socket.TCP_NODELAY, 1)
            is_delayed = threading.Event()
            back = threading.Thread(target=self._respond, args=(server, client, is_delayed), daemon=True)
            back.start()
            with contextlib.suppress(OSError):
                while request := client.recv(65536):
                    if self._is_chosen(request):
                        is_delayed.set()
                        self._hold(client)
                    self._is_up.wait()
                    self.requests.append(request)
                    server.sendall(request)
            with contextlib.suppress(OSError):
                server.shutdown(socket.SHUT_WR)
            back.join()

    def _is_chosen(self, request: bytes) -> bool:
        with self._lock:
            if self._marker is None or self._marker not in request:
                return False
            self._marker = None
        return True

    def _hold(self, client: socket.socket) -> None:
        self._then()
        self.has_delayed.set()
        while not self._may_arrive.wait(0.02):
            if client.getsockopt(socket.SOL_SOCKET, socket.SO_ERROR):
                self.was_reset.set()

    def _respond(self, server: socket.socket, client: socket.socket, is_delayed: threading.Event) -> None:
        with contextlib.suppress(OSError):
            while response := server.recv(65536):
                if is_delayed.is_set():
                    self._has_ended.set()
                client.sendall(response)
        if is_delayed.is_set():
            self._has_ended.set()
        _end(client)


def _end(one: socket.socket) -> None:
    """Wakes the thread that waits for it, which closing does not."""
    with contextlib.suppress(OSError):
        one.shutdown(socket.SHUT_RDWR)
