# SPDX-FileCopyrightText: 2026 The Baton authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""How long the console and the web page take to list a fleet, and then to show one of its clusters."""

import contextlib
import pathlib
import tempfile
import time

from console.screen import Console, Screen
from sandbox import process
from web.browser import Browser

from ._simulator import CLUSTER_SIZE

PATIENCE = 60


def seconds_of(start, is_done):
    began = time.monotonic()
    start()
    process.wait_until(is_done, PATIENCE, "the page is incomplete", pause=0.02)
    return time.monotonic() - began


@contextlib.contextmanager
def console_starter(baton, binary):
    """Gives a function that starts a console for `baton`, as a context manager."""
    with tempfile.TemporaryDirectory() as name, contextlib.closing(Screen(pathlib.Path(name))) as screen:
        yield lambda: contextlib.closing(Console(binary, screen, pathlib.Path(name), ["--connect", baton.settings["ListenAddress"]]))


def console_seconds(start_console, masters):
    began = time.monotonic()
    with start_console() as console:
        listed = console.wait(lambda seen: len(seen["clusters"]) >= len(masters), PATIENCE, "the list of clusters")
        console.tell(f"open {masters[-1]}")
        drawn = console.wait(lambda seen: len(seen["servers"]) == CLUSTER_SIZE, PATIENCE, "the drawing of a cluster")
    return {"console": listed - began, "console_cluster": drawn - listed}


def web_seconds(baton, masters):
    page, site = Browser(), f"http://{baton.settings['ListenAddress']}/web"
    try:
        return {"web": seconds_of(lambda: page.driver.get(f"{site}/clusters"), lambda: page.texts(".clusters .card")),
                "web_cluster": seconds_of(lambda: page.driver.get(f"{site}/cluster/{masters[-1]}"),
                                          lambda: len(page.texts(".tree .card")) == CLUSTER_SIZE)}
    finally:
        page.driver.quit()
