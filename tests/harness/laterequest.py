# SPDX-FileCopyrightText: 2026 The Baton authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""A request that stays on its way: the network holds it back, and delivers it when its sender may long have given it up.

Needs root, iptables, and connections without TLS.
"""

import contextlib
import socket
import struct
import subprocess

from sandbox import SandboxError
from sandbox.network import Network

from . import wire

_ALL_PROTOCOLS = 3
_IP = 14  # the length of an Ethernet header


class LateRequest:
    """Catches the first packet with that text from one of the senders to one of the servers. Both are members of the network.

    Its server gets nothing more of that connection, not even a reset, until the `with` block ends. Then it gets the packet.
    """

    def __init__(self, network: Network, senders: list[str], servers: list[str], text: str) -> None:
        self._network, self._text = network, text
        self._senders, self._servers = ({socket.inet_aton(network.address(one)): one for one in side} for side in (senders, servers))
        self._catching, self._holding = contextlib.ExitStack(), contextlib.ExitStack()

    def __enter__(self) -> "LateRequest":
        self._taps = {}
        for sender in self._senders.values():
            with wire.entered(self._network.namespace(sender)):
                tap = self._taps[sender] = self._holding.enter_context(socket.socket(socket.AF_PACKET, socket.SOCK_RAW))
                tap.bind(("eth0", _ALL_PROTOCOLS))
                tap.setblocking(False)
        sources = ",".join(map(socket.inet_ntoa, self._senders))
        for server in self._servers.values():
            self._drop(self._catching, server, "-s", sources, "-m", "string", "--algo", "kmp", "--string", self._text)
        return self

    def __exit__(self, *_: object) -> None:
        self._catching.close()
        self._holding.close()

    def catch(self) -> tuple[str, str] | None:
        """The sender and the server of the request, once it has been sent. Call it often until then: the taps have small buffers."""
        for sender, tap in self._taps.items():
            with contextlib.suppress(BlockingIOError):
                while frame := tap.recv(65536):
                    source, server = frame[_IP + 12:_IP + 16], self._servers.get(frame[_IP + 16:_IP + 20])
                    if self._text.encode() in frame and self._senders.get(source) == sender and server:
                        self._holding.callback(tap.send, _with_checksum(frame))
                        port, = struct.unpack_from("!H", frame, _tcp_offset(frame))
                        self._drop(self._holding, server, "-s", socket.inet_ntoa(source), "--sport", str(port))
                        self._catching.close()
                        return sender, server
        return None

    def _drop(self, until: contextlib.ExitStack, server: str, *match: str) -> None:
        def change(verb: str) -> None:
            argv = ["ip", "netns", "exec", self._network.namespace(server), "iptables", "-w", verb, "INPUT", "-p", "tcp", *match]
            done = subprocess.run([*argv, "-j", "DROP"], capture_output=True, text=True, check=False)
            if done.returncode:
                raise SandboxError(f"iptables cannot hold a request back: {done.stderr.strip()}")
        change("-A")
        until.callback(change, "-D")


def _tcp_offset(frame: bytes) -> int:
    return _IP + 4 * (frame[_IP] & 15)


def _with_checksum(frame: bytes) -> bytes:
    """The sender's kernel leaves TCP's checksum to the device, so a tapped frame lacks it."""
    field = _tcp_offset(frame) + 16
    segment = frame[_tcp_offset(frame):field] + b"\0\0" + frame[field + 2:]
    covered = frame[_IP + 12:_IP + 20] + struct.pack("!HH", socket.IPPROTO_TCP, len(segment)) + segment + b"\0" * (len(segment) % 2)
    return frame[:field] + struct.pack("!H", -int.from_bytes(covered, "big") % 0xFFFF) + frame[field + 2:]
