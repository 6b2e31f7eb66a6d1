# SPDX-FileCopyrightText: 2026 The Baton authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Baton on other platforms, from a source archive. Each has a bare Debian in the cache, which keeps its packages and its build.

`python3 -m packages.platforms debian13|arm64` only builds.
"""

import filecmp
import os
import pathlib
import shlex
import shutil
import subprocess
import sys
import unittest

from lint import sources
from sandbox.paths import cache_root, made_whole

from .root import PATH, Root

REPOSITORY = pathlib.Path(__file__).parents[2]
# How this machine reaches package registries.
FETCHING = ("etc/hosts", "etc/resolv.conf", "usr/local/share/ca-certificates")


class Platform:
    def __init__(self, name: str, release: str) -> None:
        self.folder = cache_root().parent / "platforms" / name
        if not self.folder.exists():
            self.folder.parent.mkdir(parents=True, exist_ok=True)
            with made_whole(self.folder) as scratch:
                Root(scratch, [], release, ["ca-certificates"])
        for path in (pathlib.Path("/", name) for name in FETCHING):
            if path.exists():
                (shutil.copytree(path, self._inside(path), dirs_exist_ok=True) if path.is_dir() else shutil.copy(path, self._inside(path)))
        if micromamba := shutil.which("micromamba"):
            shutil.copy(micromamba, self.folder / "usr/bin")
        self._copy_sources()
        self.run("update-ca-certificates >/dev/null")

    def _inside(self, path: pathlib.Path) -> pathlib.Path:
        return self.folder / path.relative_to("/")

    def _copy_sources(self) -> None:
        """Without .git. Only changed files are written, so that only they are compiled again."""
        target = self.folder / "src"
        target.mkdir(exist_ok=True)
        names = {name for name in sources.paths(REPOSITORY) if os.path.lexists(REPOSITORY / name)}
        for name in set(sources.paths(target)) - names:
            (target / name).unlink()
        for name in names:
            if (target / name).exists() and filecmp.cmp(REPOSITORY / name, target / name, shallow=False):
                continue
            (target / name).parent.mkdir(parents=True, exist_ok=True)
            (target / name).unlink(missing_ok=True)
            shutil.copy(REPOSITORY / name, target / name, follow_symlinks=False)

    def run(self, script: str) -> None:
        """Runs it as root in the sources, and prints what it prints. Its mounts and processes end with it."""
        mounts = f"mount --bind . . && cd {shlex.quote(str(self.folder))} && " \
                 "mount --rbind /dev dev && mount -t proc proc proc && mount --rbind /sys sys"
        inside = ["chroot", ".", "env", "-i", "--chdir=/src", f"PATH={PATH}", "HOME=/root", "LANG=C.UTF-8",
                  "NODE_EXTRA_CA_CERTS=/etc/ssl/certs/ca-certificates.crt", "bash", "-ec", script]
        subprocess.run(["unshare", "--mount", "--pid", "--fork", "--kill-child", "sh", "-ec", f"{mounts} && {shlex.join(inside)}"],
                       cwd=self.folder, stdin=subprocess.DEVNULL, check=True)


class Debian13(unittest.TestCase):
    def test_the_tests_and_the_demo_pass(self):
        Platform("debian13", "trixie").run("./dev test; ./dev demo")


class Arm64(unittest.TestCase):
    def test_the_server_builds_and_passes_its_unit_tests_and_a_failover_under_qemu(self):
        Platform("arm64", "trixie").run("resources/dev/arm64.sh")


if __name__ == "__main__":
    Platform(sys.argv[1], "trixie").run({"debian13": "./dev build", "arm64": "resources/dev/arm64.sh --only-build"}[sys.argv[1]])
