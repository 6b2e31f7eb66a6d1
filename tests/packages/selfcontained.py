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

    def library(self, name: str, version: str) -> str:
        """Builds a library that needs this version of the C library, or none."""
        (self.folder / "libc.c").write_text("void needed(void) {}\n", encoding="utf-8")
        (self.folder / "libc.map").write_text(f"{version} {{ global: needed; }};\n", encoding="utf-8")
        (self.folder / "user.c").write_text("void needed(void); void unused(void) { needed(); }\n", encoding="utf-8")
        compiler = ["env", f"--chdir={self.folder}", "cc", "-shared", "-fPIC", "-nostdlib"]
        run([*compiler, "libc.c", "-Wl,-soname=libc.so.6,--version-script=libc.map", "-o", "newer.so"])
        run([*compiler, "user.c", "newer.so", "-o", name])
        return str(self.folder / name)

    def test_it_skips_a_preloaded_library_only_if_it_must_and_keeps_the_environment_for_hooks(self):
        os.mkfifo(self.folder / "pipe.json")
        for version, is_loaded in (("GLIBC_2.99", False), ("", True)):
            given = {"XDG_DATA_HOME": str(self.folder), "LD_PRELOAD": self.library("preloaded.so", version)}
            words = [self.top / "bin/baton", "-config", "pipe.json", "-c", "disable-global-recoveries"]
            self.assertEqual(self.baton(words[0], "version", **given).returncode, 0)
            with subprocess.Popen(words, env=given, cwd=self.folder, stdout=subprocess.PIPE, stderr=subprocess.STDOUT, text=True) as baton:
                with open(self.folder / "pipe.json", "w", encoding="utf-8") as config:  # Baton waits for it
                    maps, kept = (pathlib.Path(f"/proc/{baton.pid}/{name}").read_text(encoding="utf-8") for name in ("maps", "environ"))
                    config.write("{}")
                said = baton.communicate()[0]
            self.assertEqual(baton.returncode, 0, said)
            self.assertEqual(kept, "".join(f"{name}={value}\0" for name, value in given.items()))
            self.assertEqual(("preloaded.so" in maps, "cannot be preloaded" in said), (is_loaded, not is_loaded))

    @unittest.skipUnless(os.getuid() == 0, "chroot needs root")
    def test_it_starts_if_the_system_preloads_a_library_that_needs_a_newer_c_library(self):
        self.library("system.so", "GLIBC_2.99")
        (self.folder / "etc").mkdir()
        (self.folder / "etc/ld.so.preload").write_text("/system.so\n", encoding="utf-8")
        done = self.baton(pathlib.Path("/usr/sbin/chroot"), str(self.folder), f"/{self.top.name}/bin/baton", "version")
        self.assertEqual(done.returncode, 0, done.stderr)
        self.assertIn("'/system.so' from /etc/ld.so.preload cannot be preloaded", done.stderr)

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
        listed += [] if "libstdc++6" in listed else ["libstdc++"]  # Debian's C++ library, or else the compiler's
        self.assertEqual(sorted(listed), sorted(path.stem for path in licences.glob("*.copyright")))
        self.assertLessEqual({"libc6", "libcrypt1", "libmariadb3", "libqt6core6", "libraft-dev", "libssl3"},
                             {one.removesuffix("t64") for one in listed})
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
