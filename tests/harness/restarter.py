# SPDX-FileCopyrightText: 2026 The Baton authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Restarts the servers of a sandbox when Baton's hook asks for it, or when one ends by itself."""

import threading
from collections.abc import Callable


class Restarter:
    """`restarted` has the names in order. `between` is called with each server while it is down, and may block."""

    def __init__(self, sandbox, supervises: bool = False) -> None:
        self.restarted: list[str] = []
        self.between: Callable = lambda _node: None
        self._sandbox, self._supervises = sandbox, supervises
        self._ended = threading.Event()
        self._thread = threading.Thread(target=self._run, daemon=True)
        request = f"{sandbox.folder}/restart-"
        self.hook = f"touch {request}{{serverPort}}; while [ -e {request}$ORC_SERVER_PORT ]; do sleep 0.1; done"

    def __enter__(self) -> "Restarter":
        self._thread.start()
        return self

    def __exit__(self, *_) -> None:
        self._ended.set()
        self._thread.join()

    def _run(self) -> None:
        while not self._ended.wait(0.05):
            for node in self._sandbox.nodes:
                request = self._sandbox.folder / f"restart-{node.port}"
                if request.exists():
                    if node.alive:
                        node.fault("stop")
                elif not self._supervises or node.alive:
                    continue
                self.restarted.append(node.name)
                self.between(node)
                node.fault("start")
                request.unlink(missing_ok=True)
