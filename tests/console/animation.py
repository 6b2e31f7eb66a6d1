# SPDX-FileCopyrightText: 2026 The Baton authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""`python3 -m console.animation --baton BIN --console BIN FILE`: records the README's animation from the console on real servers."""

import argparse
import io
import os
import pathlib
import sys
from collections.abc import Callable

from PIL import Image, ImageDraw
from sandbox import process
from system import stage
from system.__main__ import conclude, run

from . import OPTIONS, states, window
from .screen import Console, Point, way

SIZE = (1180, 700)
HEADER = 56  # the height of the window's top strip, which is cut off because it names this machine
SCALE = 2  # Xvfb has no multisampling, so the frames are drawn larger and scaled down
FRAME_MS = 70
GLIDE_MS = 6000  # slow motion, because taking a frame takes long
POINTER = ((0, 0), (0, 18), (5, 14), (8, 21), (11, 20), (8, 13), (14, 13))


class Film:
    """Frames of the console with a mouse pointer, and how long each is shown."""

    def __init__(self, console: Console) -> None:
        self.console = console
        self.frames: list[Image.Image] = []
        self.durations: list[int] = []
        self.pointer: Point | None = None

    def take(self, milliseconds: int = FRAME_MS) -> None:
        frame = Image.open(io.BytesIO(self.console.save(self.console.folder / "frame.bmp"))).convert("RGB")
        if self.pointer:
            corners = [((self.pointer[0] + x) * SCALE, (self.pointer[1] + y) * SCALE) for x, y in POINTER]
            ImageDraw.Draw(frame).polygon(corners, fill="black", outline="white", width=SCALE)
        self.frames.append(frame.reduce(SCALE).crop((0, HEADER, *SIZE)))
        self.durations.append(milliseconds)

    def follow(self, has_arrived: Callable[[dict], bool], hold_ms: int) -> None:
        """Takes a frame whenever the cards have moved, until the console shows that state and they stand still."""
        places = [self.console.places()]

        def is_over() -> bool:
            places.append(self.console.places())
            if places[-1] != places[-2]:
                self.take()
                return False
            return has_arrived(self.console.seen)
        process.wait_until(is_over, 90, "the console does not reach the next scene")
        self.take(hold_ms)

    def point_at(self, item: str) -> None:
        end = self.console.place_of(item)
        for place in way(self.pointer or (end[0] - 120, end[1] + 120), end, 8):
            self.pointer = place
            self.console.mouse("move", place)
            self.take()
        self.take(500)

    def save(self, file: pathlib.Path) -> None:
        first, *others = self.frames
        first.save(file, save_all=True, append_images=others, duration=self.durations, loop=0, quality=80, minimize_size=True)


class Story(states.InShop):
    """The master is killed and replaced. When it is back, it is dragged onto the new master, and rejoins."""

    netns = os.getuid() == 0  # for servers with addresses of their own
    # Baton waits a second, so that there is a frame with the dead master.
    settings = states.InShop.settings | {"FailureConfirmationMilliseconds": 1000, "PublishReaders": False}
    file: pathlib.Path

    def show(self, *arguments: str, **environment) -> Console:
        return super().show(*arguments, QT_SCALE_FACTOR=str(SCALE), **environment)

    def make_film(self) -> None:
        console, film, old = self.console, Film(self.console), self.name("n1")
        console.tell("theme light")
        console.resize(*SIZE)
        console.await_rest()
        console.tell(f"glide {GLIDE_MS}")
        film.take(2000)

        self.sb.fault("n1", "kill9")
        self.see("figure:writes", "Failing")
        film.take(1800)
        console.tell("watch figure:protection")
        film.follow(lambda seen: " took over from " in seen["takeover"] and "Protected" in seen["watched"]["figure:protection"], 2200)

        self.sb.fault("n1", "start")
        self.appears("advice:rejoin", 60)
        film.take(800)
        film.point_at(f"server:{old}")
        console.mouse("down", film.pointer)
        film.point_at(f"server:{self.settled(lost=('n1',)).address}")
        console.mouse("up", film.pointer)
        console.wait(lambda seen: seen["plan"].get("state") == window.PLAN_READY, 30, "the preview")
        film.follow(lambda seen: True, 2200)
        film.point_at("confirmPlan")
        self.start_change()
        film.pointer = None
        self.see("headline", "The cluster is healthy.")
        film.follow(lambda seen: seen["plan"]["state"] == window.PLAN_DONE, 3000)
        film.save(self.file)


def main() -> int:
    parser = argparse.ArgumentParser(prog="console.animation", description=__doc__)
    parser.add_argument("--baton", required=True)
    parser.add_argument("--console", required=True)
    parser.add_argument("file", type=pathlib.Path)
    options = parser.parse_args()
    stage.OPTIONS.baton, OPTIONS.console, Story.file = options.baton, options.console, options.file
    return conclude(run([Story("make_film")], 1))


if __name__ == "__main__":
    sys.exit(main())
