# SPDX-FileCopyrightText: 2026 The Baton authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""The archive and the RPM, without installing them. portable.py tries them on other systems."""

import os
import pathlib
import re
import shutil
import subprocess
import tempfile
import unittest

from .contents import OPTIONS
from .root import run


class SelfContained(unittest.TestCase):
    @classmethod
    def setUpClass(cls) -> None:
        cls.folder = pathlib.Path(cls.enterClassContext(tempfile.TemporaryDirectory()))
        cls.top = cls.folder / "any place"
        cls.top.mkdir()
        run(["tar", "-xzf", str(next(OPTIONS.folder.glob("*.tar.gz"))), "-C", str(cls.top), "--strip-components=1"])

    def baton(self, program: pathlib.Path, *words: str, **environment: str) -> subprocess.CompletedProcess:
        return subprocess.run([program, *words], env={"XDG_DATA_HOME": str(self.folder)} | environment, cwd=self.folder,
                              capture_output=True, text=True, check=False)

    def test_it_loads_no_library_of_the_host(self):
        (self.folder / "empty.json").write_text("{}", encoding="utf-8")
        done = self.baton(self.top / "bin/baton", "-config", "empty.json", "-c", "disable-global-recoveries", LD_DEBUG="libs")
        self.assertEqual(done.returncode, 0, done.stderr[-1000:])
        loaded = re.findall(r"calling init: (.*)", done.stderr)
        self.assertIn(str(self.top / "lib/baton/plugins/sqldrivers/libqsqlite.so"), loaded)
        self.assertEqual([name for name in loaded if not name.startswith(str(self.top)) and "/libnss_" not in name], [])

    def test_a_link_from_elsewhere_works_and_its_name_chooses_the_client(self):
        link = self.folder / "orchestrator-client"
        link.symlink_to(self.top / "bin/baton")
        done = self.baton(link, "-h")
        self.assertIn("ORCHESTRATOR_API", done.stdout + done.stderr)

    def test_a_launcher_without_its_libraries_says_what_to_do(self):
        for name, remedy in (("copied", "link to bin/baton"), ("a:b", "Move Baton")):
            (self.folder / name / "bin").mkdir(parents=True)
            done = self.baton(pathlib.Path(shutil.copy(self.top / "bin/baton", self.folder / name / "bin")), "version")
            self.assertEqual(done.returncode, 127)
            self.assertIn(remedy, done.stderr)

    def test_the_licences_of_the_libraries_are_included(self):
        licences = self.top / "share/doc/baton/licenses"
        listed = [line.split()[0] for line in (licences / "README").read_text(encoding="utf-8").splitlines() if "=" in line]
        self.assertEqual(sorted(listed), sorted(path.stem for path in licences.glob("*.copyright")))
        self.assertLessEqual({"libc6", "libmariadb3", "libqt6core6", "libraft-dev", "libssl3"}, {one.removesuffix("t64") for one in listed})
        self.assertIn("LGPL-3", os.listdir(licences / "common-licenses"))

    def test_the_rpm_requires_no_library_and_has_the_version_of_the_other_packages(self):
        query = ["rpm", f"--dbpath={self.folder}/rpm", "--query", "--package", str(next(OPTIONS.folder.glob("*.rpm")))]
        required = {line for line in run([*query, "--requires"]).splitlines() if not line.startswith(("rpmlib(", "config("))}
        self.assertEqual(required, {"/bin/sh", "/usr/sbin/useradd"})
        self.assertNotIn(".so", run([*query, "--provides"]))
        version = run([*query, "--queryformat=%{VERSION}"])
        self.assertEqual([path.name for path in OPTIONS.folder.iterdir() if version not in path.name], ["SHA256SUMS"])

    def test_each_package_has_its_checksum(self):
        checked = run(["env", f"--chdir={OPTIONS.folder}", "sha256sum", "--check", "SHA256SUMS"])
        self.assertEqual(len(checked.splitlines()), len(list(OPTIONS.folder.glob("baton*"))))
