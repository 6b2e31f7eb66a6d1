# SPDX-FileCopyrightText: 2026 The Baton authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""The console among the programs of a desktop: a session bus of the test's own, with GNOME's keyring and the notifications of dunst."""

import contextlib
import json
import os
import pathlib
import signal
import subprocess

from .window import FAILED, LIVE, OnScreen

# Without a folder of services, the bus starts no program by itself.
BUS = """<busconfig><type>session</type><listen>unix:path={}</listen>
<policy context="default"><allow send_destination="*"/><allow receive_sender="*"/><allow own="*"/></policy></busconfig>"""
PASSWORD = "s3cret"


class Desktop(OnScreen):
    nodes = 3

    def setUp(self) -> None:
        super().setUp()
        self.environment = os.environ | self.screen.environment(self.folder)
        (self.folder / "bus.conf").write_text(BUS.format(self.folder / "bus"))
        self.launch("org.freedesktop.DBus", "dbus-daemon", "--nofork", f"--config-file={self.folder / 'bus.conf'}")

    def launch(self, name: str, *command: str, reads: bytes = b"") -> None:
        """Starts a program, and waits until it has this name on the bus."""
        with open(self.folder / "console.log", "ab") as log:
            program = subprocess.Popen(command, env=self.environment, stdin=subprocess.PIPE, stdout=log, stderr=log)
        self.addCleanup(program.wait)
        self.addCleanup(program.kill)
        program.stdin.write(reads)
        program.stdin.close()
        self.wait(lambda: "true" in self.ask("org.freedesktop.DBus", "/", "org.freedesktop.DBus.NameHasOwner", f"string:{name}"), 30, name)

    def output(self, *command: str) -> str:
        return subprocess.run(command, env=self.environment, capture_output=True, text=True, timeout=30, check=False).stdout

    def ask(self, name: str, *call: str) -> str:
        return self.output("dbus-send", "--session", "--print-reply", f"--dest={name}", *call)

    def secrets(self) -> int:
        return self.ask("org.freedesktop.secrets", "/org/freedesktop/secrets", "org.freedesktop.Secret.Service.SearchItems",
                        "dict:string:string:server,baton-console").count("object path")

    def settings_text(self) -> str:
        return "".join(path.read_text() for path in (self.folder / "settings").rglob("*.ini"))

    def launch_keyring(self) -> None:
        self.launch("org.freedesktop.secrets", "gnome-keyring-daemon", "--foreground", "--unlock", "--components=secrets", reads=b"login")

    def sign_in_and_keep(self, user: str = "ann"):
        self.baton.restart(AuthenticationMethod="basic", HTTPAuthUser=user, HTTPAuthPassword=PASSWORD)
        console = self.show("--user", user)
        console.wait(lambda seen: seen["session"] == FAILED, 30, "the question for the password")
        for step in (f"type password {PASSWORD}", "press keepPassword", "press connect"):
            console.tell(step)
        console.wait(lambda seen: seen["session"] == LIVE, 30, "the picture")
        return console

    def test_a_password_is_kept_in_the_keyring_until_its_service_is_taken_off_the_list(self):
        self.launch_keyring()
        console = self.sign_in_and_keep()
        self.wait(lambda: self.secrets() == 1 and "inKeyring" in self.settings_text(), 30, "the keyring has it")
        console.close()
        self.assertNotIn(PASSWORD, self.settings_text())

        console = self.show("--user", "ann")
        console.wait(lambda seen: seen["session"] == LIVE, 30, "the picture, without a question")
        console.tell("press leaveButton")
        forget = f"forgetSaved:{self.baton.settings['ListenAddress']}"
        self.appears(forget)
        console.shot("kept")
        console.tell(f"press {forget}")
        self.wait(lambda: self.secrets() == 0, 30, "the keyring has lost it")

    def test_signing_in_keeps_the_password_of_another_user(self):
        self.launch_keyring()
        for count, user in enumerate(("ann", "bob"), 1):
            console = self.sign_in_and_keep(user)
            self.wait(lambda: self.secrets() == count and f"{user} @" in self.settings_text(), 30, f"the keyring has {count}")
            console.close()

    def test_two_windows_keep_each_others_services(self):
        first = self.show()
        first.wait(lambda seen: seen["session"] == LIVE, 30, "the picture")
        alias = f"http://{self.baton.settings['ListenAddress']}"
        second = self.show("--connect", alias)
        second.wait(lambda seen: seen["session"] == LIVE, 30, "the second picture")
        second.close()
        self.console = first
        self.baton.stop()
        first.wait(lambda seen: seen["session"] != LIVE, 30, "the service is away")
        self.baton.start()
        first.wait(lambda seen: seen["session"] == LIVE, 60, "the service is found again")
        first.tell("press leaveButton")
        self.appears(f"saved:{alias}")

    def test_without_a_keyring_the_password_is_kept_nowhere_and_the_console_says_so(self):
        console = self.sign_in_and_keep()
        self.appears("keyringBanner")
        console.shot("unkept")
        console.close()
        self.assertNotIn("inKeyring", self.settings_text())
        self.assertFalse([path for path in self.folder.rglob("*") if path.is_file() and PASSWORD.encode() in path.read_bytes()])

    def test_a_failover_is_told_on_the_desktop(self):
        self.launch("org.freedesktop.Notifications", "dunst", "-config", os.devnull)
        self.baton.wait_stored()
        console = self.show()
        console.wait(lambda seen: seen["verdict"] == "All healthy", 30, "all is well")
        self.sb.fault("n1", "kill9")

        def told() -> list[str]:
            self.output("dunstctl", "close-all")  # its history has only those that were closed
            history = json.loads(self.output("dunstctl", "history"))["data"][0]
            return [one["body"]["data"] for one in history]
        self.wait(lambda: any(" took over from " in text for text in told()), 40, "the notification")
        self.settled()

    def test_another_window_outlives_the_first(self):
        console = self.show()
        console.wait(lambda seen: seen["session"] == LIVE, 30, "the picture")
        console.tell("press windowButton")
        self.appears("window:another")
        console.tell("press window:another")
        (other,) = self.wait(self.other_consoles, 30, "another console runs")
        self.addCleanup(os.kill, other, signal.SIGKILL)
        console.close()
        self.assertEqual(self.other_consoles(), [other])

    def other_consoles(self) -> list[int]:
        """The processes of this test's desktop that are consoles without arguments."""
        found = []
        for process in pathlib.Path("/proc").glob("[0-9]*"):
            with contextlib.suppress(OSError):
                if ((process / "cmdline").read_bytes().endswith(b"/console-driver\0")
                        and f"XDG_RUNTIME_DIR={self.folder}\0".encode() in (process / "environ").read_bytes()):
                    found.append(int(process.name))
        return found
