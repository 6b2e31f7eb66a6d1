# SPDX-FileCopyrightText: 2026 The Baton authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""A DNS server for the network namespaces of a sandbox. It can change and forget records, and stop responding."""

import contextlib
import json
import pathlib
import shutil
import socket
import struct
import subprocess
import sys
from collections.abc import Iterator

_TYPE_A = 1
_NO_SUCH_NAME = 3


class NameServer:
    """The server reads its records from a file for each query, so a change holds at once."""

    def __init__(self, records: pathlib.Path) -> None:
        self._file = records
        self._state: dict = {"records": {}, "hangs": False}
        self._save()

    def set(self, name: str, address: str) -> None:
        self._state["records"][name] = address
        self._save()

    def forget(self, name: str) -> None:
        del self._state["records"][name]
        self._save()

    def hang(self, hangs: bool = True) -> None:
        self._state["hangs"] = hangs
        self._save()

    def _save(self) -> None:
        fresh = self._file.with_suffix(".new")
        fresh.write_text(json.dumps(self._state), encoding="ascii")
        fresh.replace(self._file)


@contextlib.contextmanager
def running(sandbox) -> Iterator[NameServer]:
    """Serves at Baton's address. Only processes that are started afterwards use it."""
    network = sandbox.master.network
    records = pathlib.Path(sandbox.folder) / "dns.json"
    server = NameServer(records)
    with contextlib.ExitStack() as stack:
        for member in network.members:
            folder = pathlib.Path("/etc/netns") / network.namespace(member)  # `ip netns exec` mounts its files over those of /etc
            folder.mkdir(parents=True)
            stack.callback(shutil.rmtree, folder)
            (folder / "resolv.conf").write_text(f"nameserver {network.address('ctl')}\n", encoding="ascii")
        argv = [sys.executable, "-I", __file__, network.address("ctl"), str(records)]
        process = stack.enter_context(subprocess.Popen(sandbox.argv_in("ctl", argv), stdout=subprocess.PIPE))
        stack.callback(process.kill)
        assert process.stdout and process.stdout.readline(), "the name server did not start"
        yield server


def response_to(query: bytes, records: dict[str, str]) -> bytes:
    labels, at = [], 12
    while query[at]:
        labels.append(query[at + 1:at + 1 + query[at]].decode("ascii", "replace"))
        at += 1 + query[at]
    address = records.get(".".join(labels).lower())
    answer = b""
    if address and struct.unpack("!H", query[at + 1:at + 3])[0] == _TYPE_A:
        answer = struct.pack("!HHHIH", 0xC00C, _TYPE_A, 1, 0, 4) + socket.inet_aton(address)
    flags = 0x8580 | (0 if address else _NO_SUCH_NAME)
    return query[:2] + struct.pack("!HHHHH", flags, 1, int(bool(answer)), 0, 0) + query[12:at + 5] + answer


def serve(address: str, records: pathlib.Path) -> None:
    with socket.socket(socket.AF_INET, socket.SOCK_DGRAM) as listener:
        listener.bind((address, 53))
        print("ready", flush=True)
        while True:
            query, client = listener.recvfrom(512)
            state = json.loads(records.read_text(encoding="ascii"))
            if not state["hangs"]:
                listener.sendto(response_to(query, state["records"]), client)


if __name__ == "__main__":
    serve(sys.argv[1], pathlib.Path(sys.argv[2]))
