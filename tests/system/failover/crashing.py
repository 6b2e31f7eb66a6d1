# SPDX-FileCopyrightText: 2026 The Baton authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Baton itself ends in the middle of a recovery, at many moments, and is started again on the same store."""

import signal
import threading
import time

from sandbox import TooLate, process

from .. import servers
from .killing import Failover


class Crashing(Failover):
    """Rounds on the same servers: the dead master becomes a replica of its successor, and Baton gets a new store.

    TstFailoversInMemory kills Baton at its statements, on every kind of server. Here are real time and real processes.
    """

    nodes, same_everywhere = 3, True
    begins = False
    lasts = 60

    def test_killed_at_any_moment_and_started_again_it_finishes_or_takes_back(self):
        self.rounds(range(0, 151, 15), self.kill_after)

    def test_killed_at_any_step_it_finishes_or_takes_back(self):
        self.rounds((0, 3, 8, 14, 20, 30, 45, 70), self.kill_after_its_first_step)

    def test_stopped_with_sigterm_in_the_middle_nothing_is_half_done(self):
        self.rounds((0, 5, 15, 30, 60, 100), self.stop_after)

    # ---- ways to end it: each gets milliseconds ------------------------------------------------------
    def kill_after(self, milliseconds: int, master) -> None:
        self.sb.fault(master.name, "kill9")
        time.sleep(milliseconds / 1000)
        self.baton.kill9()

    def kill_after_its_first_step(self, milliseconds: int, master) -> None:
        self.begun(master)
        time.sleep(milliseconds / 1000)
        self.baton.kill9()

    def stop_after(self, milliseconds: int, master) -> None:
        self.begun(master)
        time.sleep(milliseconds / 1000)
        self.baton.stop()

    def begun(self, master) -> None:
        """Kills the master and returns as soon as Baton logs that it recovers it."""
        size, seen = self.baton.log.stat().st_size, threading.Event()

        def look() -> None:
            with open(self.baton.log, "rb") as log:
                log.seek(size)
                text = b""
                while not seen.is_set():
                    text += log.read()
                    if b"Recovering " in text:
                        seen.set()
                    time.sleep(0.0005)
        watcher = threading.Thread(target=look, daemon=True)
        watcher.start()
        self.sb.fault(master.name, "kill9")
        found = seen.wait(process.HANG_LIMIT)
        seen.set()
        if not found:
            raise TooLate("no recovery begins")

    # ---- a round ---------------------------------------------------------------------------------------
    def rounds(self, delays, end) -> None:
        master = self.sb.master
        for milliseconds in delays:
            try:
                master = self.round(milliseconds, master, end)
            except Exception as error:
                error.add_note(f"Baton was ended after {milliseconds} ms")
                raise

    def round(self, milliseconds: int, master, end):
        for path in self.baton.folder.glob("baton.sqlite*"):
            path.unlink()
        self.baton.start()
        self.baton.discover(master.name)
        self.baton.wait_discovered(master.name, self.nodes)
        self.baton.wait_stored()
        end(milliseconds, master)
        self.assertFalse(self.baton.alive)
        self.baton.start()
        try:
            successor = self.settled(process.HANG_LIMIT)
            self.wait(lambda: any(one["IsSuccessful"] for one in self.baton.recoveries()), process.HANG_LIMIT, "a recovery is successful")
        except TooLate as error:  # a second try would crash at another moment, and hide the fault
            raise AssertionError(f"the recovery is never completed: {error}") from error
        self.assertNotEqual(successor.name, master.name)
        self.assert_all_ended()
        self.baton.stop()
        self.sb.fault(master.name, "start")
        servers.below_again(master, successor)
        self.sb.caught_up(master.name, successor.name)
        return successor

    def assert_all_ended(self) -> None:
        """Each recovery has an end, and each of its steps too; at most one was successful."""
        for one in self.baton.recoveries():
            self.assertTrue(one["RecoveryEndTimestamp"], one)
            steps = self.baton.dossier(one["UID"])["steps"]
            self.assertEqual([step for step in steps if step["state"] in ("planned", "started")], [])
        self.assertEqual(sum(one["IsSuccessful"] for one in self.baton.recoveries()), 1)


class Stopping(Failover):
    nodes, same_everywhere = 3, True

    def test_sigterm_ends_an_idle_service_at_once(self):
        began = time.monotonic()
        self.assertTrue(process.send(self.baton.pid, f"--config={self.baton.config}", signal.SIGTERM, 10))
        self.assert_in_time(time.monotonic() - began, 5, "ending")
        self.assertIn("Stopping", self.baton.log_text())
