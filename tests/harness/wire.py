# SPDX-FileCopyrightText: 2026 The Baton authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""TCP connections out of another network namespace, without leaving one's own for longer than a system call."""

import ctypes
import os
import socket
from collections.abc import Callable
from concurrent.futures import ThreadPoolExecutor

_libc = ctypes.CDLL(None, use_errno=True)
CLONE_NEWNET = 0x40000000


def _enter(descriptor: int) -> None:
    if _libc.setns(descriptor, CLONE_NEWNET):
        number = ctypes.get_errno()
        raise OSError(number, f"cannot enter the network namespace: {os.strerror(number)}")


def connect(host: str, port: int, timeout: float | None, namespace: str | None = None) -> socket.socket:
    """A connected socket; inside `namespace` when one is named."""
    return _made_in(namespace, lambda: socket.create_connection((host, port), timeout))


def listen(host: str, port: int, namespace: str | None = None) -> socket.socket:
    return _made_in(namespace, lambda: socket.create_server((host, port)))


def _made_in(namespace: str | None, make: Callable[[], socket.socket]) -> socket.socket:
    """A socket stays in the namespace it was made in. The namespace is that of a thread, and ends with it."""
    if namespace is None:
        return make()

    def inside() -> socket.socket:
        descriptor = os.open(f"/run/netns/{namespace}", os.O_RDONLY)
        try:
            _enter(descriptor)
        finally:
            os.close(descriptor)
        return make()
    with ThreadPoolExecutor(1) as thread:
        return thread.submit(inside).result()
