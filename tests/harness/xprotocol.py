# SPDX-FileCopyrightText: 2026 The Baton authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Runs one statement over MySQL's X Protocol. Debian has no client library for it."""

import pathlib
import socket
import struct
from typing import BinaryIO

AUTHENTICATE_START, STATEMENT_EXECUTE = 4, 12
ERROR, AUTHENTICATE_OK, STATEMENT_OK = 1, 4, 17


def _request(stream: BinaryIO, kind: int, fields: list[bytes], success: int) -> bool:
    """Sends a message whose fields are strings of less than 128 bytes, and reads up to its result."""
    body = b"".join(bytes([number << 3 | 2, len(field)]) + field for number, field in enumerate(fields, 1))
    stream.write(struct.pack("<IB", len(body) + 1, kind) + body)
    stream.flush()
    while len(header := stream.read(5)) == 5:
        length, reply = struct.unpack("<IB", header)
        stream.read(length - 1)
        if reply in (ERROR, success):
            return reply == success
    return False


def succeeds(path: pathlib.Path, user: str, password: str, statement: str) -> bool:
    """Whether that user is told through this Unix socket that the statement has succeeded. Waits for as long as the server does."""
    with socket.socket(socket.AF_UNIX) as connection:
        connection.connect(str(path))
        with connection.makefile("rwb") as stream:
            if not _request(stream, AUTHENTICATE_START, [b"PLAIN", f"\0{user}\0{password}".encode()], AUTHENTICATE_OK):
                raise ConnectionError(f"{user} cannot log in through {path}")
            try:
                return _request(stream, STATEMENT_EXECUTE, [statement.encode()], STATEMENT_OK)
            except ConnectionError:
                return False
