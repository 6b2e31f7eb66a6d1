# SPDX-FileCopyrightText: 2026 The Baton authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""A network between raft nodes that can cut one of them off. It needs no rights, and servers and clients do not notice it."""

import contextlib
import json
import socket
import threading
from collections.abc import Iterator

from . import wire
from .baton import free_port


class Relays:
    """Ports that pass connections on to the nodes, which know each other by these ports only.

    What is sent to or by a node that is cut off waits, and arrives when the cut is mended. Unlike dropped packets this leaves TCP content,
    so the nodes have only their own time limits to notice it.
    """

    def __init__(self) -> None:
        self.namespace: str | None = None  # of the nodes
        self._listeners: list[socket.socket] = []
        self._cut: set[str] = set()
        self._changed = threading.Condition()

    def before(self, settings: dict) -> dict:
        """The settings with which a node is reached through relays: by raft, and by the requests that others pass on."""
        name, web = (f"127.0.0.1:{free_port()}" for _ in range(2))
        self._listen(name, settings["RaftBind"], name)
        self._listen(web, settings["ListenAddress"], name)
        return {"RaftAdvertise": name, "HTTPAdvertise": f"http://{web}"}

    @contextlib.contextmanager
    def cut(self, name: str) -> Iterator[None]:
        """The node of that raft name is cut off for as long as the block lasts."""
        self._cut.add(name)
        try:
            yield
        finally:
            with self._changed:
                self._cut.discard(name)
                self._changed.notify_all()

    def close(self) -> None:
        for listener in self._listeners:
            _end(listener)
            listener.close()

    def _listen(self, address: str, target: str, name: str) -> None:
        self._listeners.append(listener := wire.listen(*_parsed(address), self.namespace))
        threading.Thread(target=self._accept, args=(listener, target, name), daemon=True).start()

    def _accept(self, listener: socket.socket, target: str, name: str) -> None:
        with contextlib.suppress(OSError):
            while True:
                threading.Thread(target=self._serve, args=(listener.accept()[0], target, name), daemon=True).start()

    def _serve(self, caller: socket.socket, target: str, name: str) -> None:
        with caller, contextlib.suppress(OSError):
            first = b""
            while b"\n" not in first:
                if not (more := caller.recv(65536)):
                    return
                first += more
            # A raft call begins with the caller's name. A request does not, but a node that is cut off learns of no leader to pass one to.
            ends = {name, json.loads(first.partition(b"\n")[0])["name"]} if first.startswith(b"{") else {name}
            self._await_way(ends)
            with wire.connect(*_parsed(target), None, self.namespace) as called:
                for one in (caller, called):
                    one.setsockopt(socket.IPPROTO_TCP, socket.TCP_NODELAY, 1)
                called.sendall(first)
                back = threading.Thread(target=self._pass_on, args=(called, caller, ends), daemon=True)
                back.start()
                self._pass_on(caller, called, ends)
                back.join()

    def _pass_on(self, source: socket.socket, sink: socket.socket, ends: set[str]) -> None:
        with contextlib.suppress(OSError):
            while data := source.recv(65536):
                self._await_way(ends)
                sink.sendall(data)
        self._await_way(ends)  # that one side has closed does not get through either
        _end(sink)

    def _await_way(self, ends: set[str]) -> None:
        with self._changed:
            self._changed.wait_for(lambda: not ends & self._cut)


def _parsed(address: str) -> tuple[str, int]:
    host, port = address.rsplit(":", 1)
    return host, int(port)


def _end(one: socket.socket) -> None:
    """Wakes the thread that waits for it, which closing does not."""
    with contextlib.suppress(OSError):
        one.shutdown(socket.SHUT_RDWR)
