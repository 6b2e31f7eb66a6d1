# SPDX-FileCopyrightText: 2026 The Baton authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""TCP connections out of another network namespace."""

import contextlib
import ctypes
import os
import socket
from collections.abc import Callable

_libc = ctypes.CDLL(None, use_errno=True)
CLONE_NEWNET = 0x40000000


def _enter(descriptor: int) -> None:
    if _libc.setns(descriptor, CLONE_NEWNET):
        number = ctypes.get_errno()
        raise OSError(number, f"cannot enter the network namespace: {os.strerror(number)}")


@contextlib.contextmanager
def entered(namespace: str):
    """Moves this thread into the namespace. Threads and processes that it starts meanwhile stay there."""
    with open("/proc/thread-self/ns/net", "rb") as home, open(f"/run/netns/{namespace}", "rb") as other:
        _enter(other.fileno())
        try:
            yield
        finally:
            _enter(home.fileno())


def connect(host: str, port: int, timeout: float | None, namespace: str | None = None) -> socket.socket:
    """A connected socket; inside `namespace` when one is named."""
    return _made_in(namespace, lambda: socket.create_connection((host, port), timeout))


def listen(host: str, port: int, namespace: str | None = None) -> socket.socket:
    return _made_in(namespace, lambda: socket.create_server((host, port)))


def _made_in(namespace: str | None, make: Callable[[], socket.socket]) -> socket.socket:
    """A socket stays in the namespace it was made in."""
    if namespace is None:
        return make()
    with entered(namespace):
        return make()
