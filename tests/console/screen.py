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
from collections.abc import Sequence

from sandbox import TooLate, process

Point = tuple[int, int]


def way(begin: Point, end: Point, steps: int) -> list[Point]:
    """Points at equal distances on a straight line, the last of them `end`."""
    return [(begin[0] + (end[0] - begin[0]) * step // steps, begin[1] + (end[1] - begin[1]) * step // steps) for step in range(1, steps + 1)]


class ScreenError(Exception):
    """The screen or the console did not do what a test waited for."""


class Screen:
    """Xvfb on a display number of its own choice."""

    def __init__(self, folder: pathlib.Path, size: str = "2800x1600x24") -> None:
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

    def __init__(self, binary: str, screen: Screen, folder: pathlib.Path, arguments: list[str], launcher: Sequence[str] = (),
                 **environment) -> None:
        """`launcher`: the command that runs it in a network namespace."""
        self.folder = folder
        self.seen: dict = {}
        self._lines: queue.Queue = queue.Queue()
        mine = screen.environment(folder)
        folder.chmod(0o700)
        self._log = open(folder / "console.log", "ab")
        self._process = subprocess.Popen([*launcher, binary, "--trace", *arguments], env=os.environ | mine | environment, text=True,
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

    def ask(self, command: str, member: str) -> dict:
        """Returns the response to a command: the next line that has this member."""
        self.tell(command)
        deadline = time.monotonic() + 30
        while True:
            _, line = self._next(deadline, command)
            if member in line:
                return line

    def save(self, path: pathlib.Path) -> bytes:
        """Saves a picture of the window as it is, and returns the file's bytes."""
        if not self.ask(f"shot {path}", "shot")["saved"]:
            raise ScreenError(f"{path} could not be written")
        return path.read_bytes()

    def shot(self, name: str) -> bytes:
        return self.save(self.folder / f"{name}.png")

    def resize(self, width: int, height: int) -> None:
        self.tell(f"size {width} {height}")
        self.wait(lambda seen: seen["width"] == width, 30, f"the window is {width} wide")

    def place_of(self, name: str) -> Point:
        """The centre of an item in the window."""
        if not (place := self.ask(f"where {name}", "where")["place"]):
            raise ScreenError(f"there is no {name} on the screen")
        return round(place[0]), round(place[1])

    def places(self) -> list[list[float]]:
        """Where the servers are in a frame that is drawn now."""
        self.save(self.folder / "frame.bmp")
        return [self.ask(f"where server:{key}", "where")["place"] for key in self.seen["servers"]]

    def await_rest(self) -> None:
        """Waits until no server glides."""
        process.wait_until(lambda: self.places() == self.places(), 30, "the drawing keeps moving")

    def mouse(self, action: str, place: Point) -> None:
        self.tell(f"mouse {action} {place[0]} {place[1]}")

    def drag(self, server: str, onto: str) -> None:
        begin, end = self.place_of(f"server:{server}"), self.place_of(f"server:{onto}")
        self.mouse("down", begin)
        for place in way(begin, end, 10):
            self.mouse("move", place)
        self.mouse("up", end)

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
