# SPDX-FileCopyrightText: 2026 The Baton authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""A screen without a monitor, and the console on it, steered through its standard input and read from its output."""

import json
import os
import pathlib
import queue
import subprocess
import threading
import time

from sandbox import TooLate


class ScreenError(Exception):
    """The screen or the console did not do what a test waited for."""


class Screen:
    """Xvfb on a display number of its own choice."""

    def __init__(self, folder: pathlib.Path, size: str = "1600x1000x24") -> None:
        reading, writing = os.pipe()
        with open(folder / "xvfb.log", "ab") as log:
            self._process = subprocess.Popen(
                ["Xvfb", "-displayfd", str(writing), "-screen", "0", size, "-nolisten", "tcp", "-ac"],
                stdout=log, stderr=log, pass_fds=(writing,))
        os.close(writing)
        with os.fdopen(reading) as told:  # ends when Xvfb ends
            number = told.readline().strip()
        if not number:
            raise ScreenError(f"Xvfb did not start: {(folder / 'xvfb.log').read_text(errors='replace')}")
        self.display = f":{number}"

    def environment(self, folder: pathlib.Path) -> dict[str, str]:
        """For a program on this screen. Its home and its session bus, if there is one, are in `folder`: no real desktop is touched."""
        return {"DISPLAY": self.display, "HOME": str(folder), "XDG_CONFIG_HOME": str(folder / "settings"),
                "XDG_DATA_HOME": str(folder / "data"), "XDG_RUNTIME_DIR": str(folder),
                "DBUS_SESSION_BUS_ADDRESS": f"unix:path={folder / 'bus'}", "WAYLAND_DISPLAY": "", "XDG_CURRENT_DESKTOP": "",
                "LIBGL_ALWAYS_SOFTWARE": "1", "QT_QPA_PLATFORM": "xcb", "LC_ALL": "C.UTF-8"}

    def close(self) -> None:
        """Repeats SIGTERM: Xvfb misses one that comes just before it begins to wait for clients, and would then run for ever."""
        for _ in range(10):
            self._process.terminate()
            try:
                self._process.wait(1)
                return
            except subprocess.TimeoutExpired:
                continue
        self._process.kill()
        self._process.wait(10)


class Console:
    """A running console-driver with `--trace`. `seen` is what the newest line says is on the screen."""

    def __init__(self, binary: str, screen: Screen, folder: pathlib.Path, arguments: list[str], **environment) -> None:
        self.folder = folder
        self.seen: dict = {}
        self._lines: queue.Queue = queue.Queue()
        mine = screen.environment(folder)
        folder.chmod(0o700)
        self._log = open(folder / "console.log", "ab")
        self._process = subprocess.Popen([binary, "--trace", *arguments], env=os.environ | mine | environment, text=True,
                                         stdin=subprocess.PIPE, stdout=subprocess.PIPE, stderr=self._log)
        threading.Thread(target=self._read, daemon=True).start()

    def _read(self) -> None:
        for line in self._process.stdout:
            self._lines.put((time.monotonic(), json.loads(line)))
        self._lines.put((time.monotonic(), None))

    def _next(self, deadline: float, what: str) -> tuple[float, dict]:
        try:
            at, line = self._lines.get(timeout=max(0.0, deadline - time.monotonic()))
        except queue.Empty:
            raise TooLate(f"{what}: not within the time; what is seen is {json.dumps(self.seen)}") from None
        if line is None:
            raise ScreenError(f"{what}: the console ended: {(self.folder / 'console.log').read_text(errors='replace')}")
        if "session" in line:
            self.seen = line
        return at, line

    def wait(self, condition, seconds: float, what: str) -> float:
        """Waits until what is on the screen satisfies the condition; returns when the console reported that (time.monotonic).
        A server that the condition asks for and that is not drawn, as an old master between two masters, does not satisfy it."""
        def holds() -> bool:
            try:
                return bool(self.seen and condition(self.seen))
            except KeyError:
                return False

        deadline, at = time.monotonic() + seconds, time.monotonic()
        while not holds():
            at, _ = self._next(deadline, what)
        return at

    def tell(self, command: str) -> None:
        self._process.stdin.write(command + "\n")
        self._process.stdin.flush()

    def shot(self, name: str, seconds: float = 20) -> bytes:
        """A picture of the window as it is, kept as NAME.png in the folder; returns the file's bytes."""
        path = self.folder / f"{name}.png"
        self.tell(f"shot {path}")
        deadline = time.monotonic() + seconds
        while True:
            _, line = self._next(deadline, f"the picture {name}")
            if line.get("shot") == str(path):
                if not line["saved"]:
                    raise ScreenError(f"{path} could not be written")
                return path.read_bytes()

    def close(self) -> None:
        if self._process.poll() is None:
            self._process.stdin.close()  # the console quits when its standard input ends
            try:
                self._process.wait(10)
            except subprocess.TimeoutExpired:
                self._process.kill()
                self._process.wait(10)
        self._log.close()

    @property
    def code(self) -> int | None:
        return self._process.poll()
