# SPDX-FileCopyrightText: 2026 The Baton authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Containers without an engine: processes in namespaces of their own, on a private network with host names."""

import contextlib
import os
import pathlib
import shlex
import signal
import subprocess
import tempfile
import unittest

from sandbox import SandboxError, process
from sandbox.network import Network

from .root import PATH


class Site:
    """A network with an address for each member, and a hosts file. Everything is removed when the test ends."""

    def __init__(self, test: unittest.TestCase, members: list[str]) -> None:
        self.test = test
        self.folder = pathlib.Path(test.enterContext(tempfile.TemporaryDirectory(prefix="baton-site-")))
        self.folder.chmod(0o755)
        self.hosts = self.folder / "hosts"
        self.hosts.touch(0o644)
        self.network = Network(f"site-{os.getpid()}", members)
        self.containers: list[Container] = []
        self._names: dict[str, str | None] = {}
        test.addCleanup(self.network.remove)
        self.network.create()

    def name(self, host: str, member: str | None) -> None:
        """Resolves the host name to that member's address; with None, not at all."""
        self._names[host] = member
        lines = ["127.0.0.1 localhost", *(f"{self.network.address(where)} {name}" for name, where in self._names.items() if where)]
        # In place and in one write, because containers have this file mounted and read it at any time.
        with open(self.hosts, "r+b", buffering=0) as file:
            file.write("\n".join([*lines, ""]).ljust(1024).encode())

    def directory(self, name: str, owner: int = 0) -> pathlib.Path:
        path = self.folder / name
        path.mkdir(exist_ok=True)
        os.chown(path, owner, owner)
        return path

    def wait_for(self, condition, what: str):
        """Polls until the condition holds; the error has the ends of the containers' logs."""
        try:
            return process.wait_until(condition, 180, what, pause=0.1)
        except SandboxError as error:
            logs = dict.fromkeys(one.log for one in self.containers)
            raise SandboxError("\n".join([str(error), *(f"--- {log.name}\n{process.tail(log)}" for log in logs)])) from None


class Container:
    """A command as process 1, with the network address of `member`. `mounts` maps paths inside to paths of this machine."""

    def __init__(self, site: Site, member: str, hostname: str, argv: list[str], *, root: pathlib.Path = pathlib.Path("/"),
                 user: tuple[int, int] = (0, 0), directory: str = "/", environment: dict[str, str] | None = None,
                 mounts: dict[str, pathlib.Path] | None = None, read_only: bool = False) -> None:
        self.log = site.folder / f"{hostname}.log"
        self._user = user
        self._environment = ["env", "-i", *(f"{name}={value}" for name, value in ({"PATH": PATH} | (environment or {})).items())]
        steps = [["hostname", hostname]]
        if root != pathlib.Path("/"):
            steps += [["mount", "--bind", root, root], ["mount", "--rbind", "/dev", root / "dev"]]
        steps.append(["mount", "-t", "proc", "proc", root / "proc"])
        for inside, source in ({"/etc/hosts": site.hosts} | (mounts or {})).items():
            target = root / inside.lstrip("/")
            if not target.exists():
                target.mkdir(parents=True) if source.is_dir() else target.touch()
            steps.append(["mount", "--bind", source, target])
        if read_only:
            steps.append(["mount", "-o", "remount,bind,ro", root])
        steps.append(["exec", "unshare", f"--root={root}", f"--wd={directory}", f"--setuid={user[0]}", f"--setgid={user[1]}",
                      *self._environment, *argv])
        script = "\n".join(shlex.join(map(str, step)) for step in steps)
        with open(self.log, "ab") as log:
            self._parent = subprocess.Popen(["ip", "netns", "exec", site.network.namespace(member), "unshare", "--mount", "--uts", "--pid",
                                             "--fork", "sh", "-ec", script], stdin=subprocess.DEVNULL, stdout=log, stderr=log)
        children = pathlib.Path(f"/proc/{self._parent.pid}/task/{self._parent.pid}/children")
        self.pid = int(process.wait_until(children.read_text, process.HANG_LIMIT, f"{hostname} starts"))
        self._handle = os.pidfd_open(self.pid)
        site.containers.append(self)
        site.test.addCleanup(os.close, self._handle)
        site.test.addCleanup(self.stop, signal.SIGKILL)

    def send(self, number: int) -> None:
        """Signals process 1."""
        with contextlib.suppress(ProcessLookupError):
            signal.pidfd_send_signal(self._handle, number)

    def stop(self, number: int = signal.SIGTERM) -> int:
        """The same, and returns its exit code."""
        self.send(number)
        return self._parent.wait(180)

    def run(self, *argv: str) -> subprocess.CompletedProcess:
        """Runs a command in the container, as `docker exec` does."""
        enter = ["nsenter", f"--target={self.pid}", "--mount", "--uts", "--net", "--pid", "--root", "--wd",
                 f"--setuid={self._user[0]}", f"--setgid={self._user[1]}"]
        return subprocess.run([*enter, *self._environment, *argv], stdin=subprocess.DEVNULL, capture_output=True, text=True, check=False)

    def output(self, *argv: str) -> str:
        """The output of a command that must succeed."""
        done = self.run(*argv)
        if done.returncode:
            raise SandboxError(f"{shlex.join(argv)}: exit code {done.returncode}\n{done.stdout}{done.stderr}")
        return done.stdout
