# SPDX-FileCopyrightText: 2026 The Baton authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Server processes: started, recognised, signalled and awaited without ever touching a stranger's pid."""

import os
import pathlib
import select
import signal
import subprocess
import time

from .errors import TooLate

# The factor for all timeouts: sanitizers slow a program down. Every wait is measured here.
PATIENCE = float(os.environ.get("BATON_PATIENCE", "1"))
# Seconds for a wait whose limit only ends a test that hangs.
HANG_LIMIT = 60

# Lets servers use large pages, where the kernel gives them on request: half of the page faults at their start.
LARGE_PAGES = {"GLIBC_TUNABLES": "glibc.malloc.hugetlb=1"}


def spawn(argv: list[str], log: pathlib.Path, environment: dict[str, str] | None = None) -> int:
    """Starts a program in a session of its own, with more in its environment, its output appended to `log`; returns its pid."""
    with open(log, "ab") as output, open(os.devnull, "rb") as nothing:
        child = subprocess.Popen(argv, stdin=nothing, stdout=output, stderr=output, cwd="/",
                                 env=os.environ | (environment or {}), start_new_session=True, close_fds=True)
    _children[child.pid] = child
    return child.pid


_children: dict[int, subprocess.Popen] = {}


def state(pid: int | None, mark: str) -> str:
    """'running', 'stopped' (SIGSTOP) or 'dead'. A pid whose command line lacks the argument `mark` counts as dead."""
    if not pid:
        return "dead"
    if pid in _children and _children[pid].poll() is not None:
        del _children[pid]
        return "dead"
    arguments, letter = _look(pid)
    if mark.encode() not in arguments or letter in "ZX":
        return "dead"
    return "stopped" if letter in "Tt" else "running"


def _look(pid: int) -> tuple[list[bytes], str]:
    """A process's arguments and the letter of its state; ([], 'X') when there is none."""
    for _ in range(200):
        try:
            text = pathlib.Path(f"/proc/{pid}/cmdline").read_bytes()
            stat = pathlib.Path(f"/proc/{pid}/stat").read_text(encoding="ascii", errors="replace")
        except OSError:
            break
        letter = stat.rsplit(")", 1)[1].split()[0]
        if text or letter in "ZX":
            return text.split(b"\0"), letter
        time.sleep(0.001)  # in the middle of exec a process has no arguments
    return [], "X"


def send(pid: int | None, mark: str, number: int, await_end: float | None = None) -> bool:
    """Signals the process if it is still ours, and waits up to `await_end` seconds for its end.

    Returns False when it was dead already. The pid cannot be recycled in between: the check and the signal
    go through one pidfd.
    """
    if not pid:
        return False
    try:
        handle = os.pidfd_open(pid)
    except ProcessLookupError:
        return False
    try:
        if state(pid, mark) == "dead":
            return False
        signal.pidfd_send_signal(handle, number)
        if number == signal.SIGSTOP:  # it takes effect only when the process next gets a processor
            wait_until(lambda: state(pid, mark) != "running", 30, f"process {pid} stops", pause=0.001)
        if await_end is not None and not _ended(handle, await_end):
            raise TooLate(f"process {pid} did not end within {await_end:.0f} s")
        if await_end is not None:
            state(pid, mark)  # reaps it when it is our child
        return True
    except ProcessLookupError:
        return False
    finally:
        os.close(handle)


def _ended(handle: int, seconds: float) -> bool:
    poll = select.poll()
    poll.register(handle, select.POLLIN)
    return bool(poll.poll(seconds * PATIENCE * 1000))


def tail(log: pathlib.Path, lines: int = 15) -> str:
    """The last lines of a log, for an error message."""
    try:
        return "\n".join(log.read_text(encoding="utf-8", errors="replace").splitlines()[-lines:])
    except OSError:
        return "(no log)"


def wait_until(condition, seconds: float, what: str, pause: float = 0.02):
    """Polls `condition` until it returns something true, and returns that; raises after `seconds`.

    The longer the wait, the longer the pauses, up to a tenth of a second: many scenarios wait beside each other.
    """
    begun = time.monotonic()
    while True:
        result = condition()
        if result:
            return result
        waited = time.monotonic() - begun
        if waited > seconds * PATIENCE:
            raise TooLate(f"gave up after {seconds:.0f} s: {what}")
        time.sleep(max(pause, min(waited / 20, 0.1)))
