# SPDX-FileCopyrightText: 2026 The Baton authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""What `baton drill` needs beside a sandbox."""

from sandbox import Sandbox
from sandbox.topology import WRITER, WRITER_PASSWORD


def freezing(sandbox: Sandbox) -> dict:
    """Settings whose hooks freeze n1, and let it go on."""
    pid = sandbox.master.pid
    return {"DrillClusters": ["shop"], "DrillFailProcesses": [f"kill -STOP {pid}"], "DrillRestoreProcesses": [f"kill -CONT {pid}"]}


def drill_flags(sandbox: Sandbox, address: str) -> list[str]:
    """Lets the sandbox's ordinary account write, and returns the flags with it."""
    sandbox.master.sql(f"CREATE DATABASE IF NOT EXISTS baton_drill; GRANT CREATE, SELECT, INSERT, DELETE ON baton_drill.* TO {WRITER}")
    password = sandbox.folder / "drill.txt"
    password.write_text(WRITER_PASSWORD + "\n", encoding="utf-8")
    return ["--address", address, "--user", WRITER, "--password-file", str(password)]
