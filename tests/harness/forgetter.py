# SPDX-FileCopyrightText: 2026 The Baton authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""A network that loses an answer: the service has done what it was asked for, and the client does not know."""

import contextlib
import socket
import threading


class Forgetter:
    """Passes connections on to a port, and closes the first one whose request has `word` in it when its answer comes.

        with Forgetter(port, "graceful-master-takeover") as lossy: ... http://127.0.0.1:{lossy.port}
    """

    def __init__(self, port: int, word: str, host: str = "127.0.0.1") -> None:
        self._to, self._word = (host, port), word.encode()
        self.lost = threading.Event()
        self._listener = socket.create_server(("127.0.0.1", 0))
        self.port: int = self._listener.getsockname()[1]

    def __enter__(self) -> "Forgetter":
        threading.Thread(target=self._accept, daemon=True).start()
        return self

    def __exit__(self, *_: object) -> None:
        self._listener.close()

    def _accept(self) -> None:
        with contextlib.suppress(OSError):
            while True:
                client, _ = self._listener.accept()
                threading.Thread(target=self._serve, args=(client,), daemon=True).start()

    def _serve(self, client: socket.socket) -> None:
        with client, contextlib.suppress(OSError), socket.create_connection(self._to) as service:
            asked = bytearray()
            threading.Thread(target=self._pass_on, args=(client, service, asked), daemon=True).start()
            while answer := service.recv(65536):
                if self._word in asked and not self.lost.is_set():
                    self.lost.set()
                    break
                client.sendall(answer)
            client.shutdown(socket.SHUT_RDWR)  # closing alone says nothing while the other thread reads

    def _pass_on(self, client: socket.socket, service: socket.socket, asked: bytearray) -> None:
        with contextlib.suppress(OSError):
            while request := client.recv(65536):
                asked += request
                service.sendall(request)
            service.shutdown(socket.SHUT_WR)
