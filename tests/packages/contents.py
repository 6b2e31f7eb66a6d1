# SPDX-FileCopyrightText: 2026 The Baton authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""What the packages hold and say of themselves, read without installing them."""

import argparse
import atexit
import functools
import itertools
import json
import os
import pathlib
import re
import subprocess
import tempfile
import unittest

OPTIONS = argparse.Namespace(folder=None)
RESOURCES = pathlib.Path(__file__).parents[2] / "resources"
FILES = {
    "baton": {
        "/etc/baton/orchestrator.conf.json": "-rw-r-----",
        "/etc/logrotate.d/baton": "-rw-r--r--",
        "/usr/bin/baton": "-rwxr-xr-x",
        "/usr/lib/systemd/system/baton.service": "-rw-r--r--",
        "/usr/share/bash-completion/completions/baton": "-rw-r--r--",
        "/usr/share/baton/fetch-from-old-master": "-rwxr-xr-x",
        "/usr/share/doc/baton/changelog.gz": "-rw-r--r--",
        "/usr/share/doc/baton/copyright": "-rw-r--r--",
        "/usr/share/doc/baton/examples/hardened.conf": "-rw-r--r--",
        "/usr/share/lintian/overrides/baton": "-rw-r--r--",
        "/usr/share/man/man1/baton.1.gz": "-rw-r--r--",
        "/usr/share/man/man1/orchestrator-client.baton.1.gz": "-rw-r--r--",
        "/usr/share/man/man1/orchestrator.baton.1.gz": "-rw-r--r--",
        "/usr/share/zsh/vendor-completions/_baton": "-rw-r--r--",
    },
    "baton-client": {
        "/usr/lib/baton-client/bin/baton": "-rwxr-xr-x",
        "/usr/lib/baton-client/check-my-cnf": "-rwxr-xr-x",
        "/usr/lib/baton-client/orchestrator-client": "lrwxrwxrwx",
        "/usr/share/bash-completion/completions/baton-client": "-rw-r--r--",
        "/usr/share/doc/baton-client/changelog.gz": "-rw-r--r--",
        "/usr/share/doc/baton-client/copyright": "-rw-r--r--",
        "/usr/share/man/man1/orchestrator-client.baton-client.1.gz": "-rw-r--r--",
        "/usr/share/zsh/vendor-completions/_baton-client": "-rw-r--r--",
    },
    "baton-console": {
        "/usr/bin/baton-console": "-rwxr-xr-x",
        "/usr/share/applications/baton-console.desktop": "-rw-r--r--",
        "/usr/share/doc/baton-console/changelog.gz": "-rw-r--r--",
        "/usr/share/doc/baton-console/copyright": "-rw-r--r--",
        "/usr/share/man/man1/baton-console.1.gz": "-rw-r--r--",
    },
}
# The dependencies that dpkg-shlibdeps has to find, and those that only the package's author can know.
DEPENDS = {
    "baton": {"adduser"},
    "baton-console": {"libqt6quick6", "libqt6websockets6", "qml6-module-qtquick-controls", "qt6-qpa-plugins"},
}


def _said(*argv: str) -> str:
    return subprocess.run(argv, capture_output=True, text=True, check=True).stdout


def _whole_folders() -> dict[str, str]:
    """What the package baton holds without anybody listing it: the manual and the samples."""
    files = {}
    for folder, place in (("docs", "/usr/share/doc/baton/manual"), ("samples", "/usr/share/baton/samples")):
        for path in (RESOURCES / folder).rglob("*"):
            if path.is_file() and path.name != "baton.1" and "__pycache__" not in path.parts:
                mode = "lrwxrwxrwx" if path.is_symlink() else "-rwxr-xr-x" if path.stat().st_mode & 0o100 else "-rw-r--r--"
                files[f"{place}/{path.relative_to(RESOURCES / folder)}"] = mode
    if (RESOURCES / "samples").is_dir():
        files["/usr/share/doc/baton/samples"] = "lrwxrwxrwx"
    return files


class Contents(unittest.TestCase):
    maxDiff = None

    def test_every_file_is_where_debian_wants_it_and_belongs_to_root(self):
        for name, files in FILES.items():
            rows = [line.split() for line in _said("dpkg-deb", "--contents", str(package(name))).splitlines()]
            found = {row[5].removeprefix("."): row[0] for row in rows
                     if not row[0].startswith("d") and not re.search("/lib/baton(-console)?/|/licenses/", row[5])}
            self.assertEqual(found, files | (_whole_folders() if name == "baton" else {}))
            self.assertEqual({row[1] for row in rows}, {"root/root"}, name)

    def test_dependencies_are_named(self):
        for name, wanted in DEPENDS.items():
            said = _said("dpkg-deb", "--field", str(package(name)), "Depends")
            # Debian 13 has renamed libraries whose times have 64 bits.
            self.assertLessEqual(wanted, {one.split()[0].removesuffix("t64") for one in said.split(",")}, name)

    def test_no_package_brings_or_excludes_one_of_a_database(self):
        for name in FILES:
            said = _said("dpkg-deb", "--field", str(package(name)), "Pre-Depends", "Depends", "Recommends", "Conflicts", "Breaks")
            self.assertNotRegex(said, "mysql|maria" if name == "baton-console" else "mysql|maria|lib")

    def test_systemd_leaves_running_hooks_to_baton(self):
        self.assertIn("\nKillMode=mixed\n", (unpacked("baton") / "usr/lib/systemd/system/baton.service").read_text(encoding="utf-8"))

    def test_a_driver_with_oracles_library_stops_the_build(self):
        with tempfile.NamedTemporaryFile() as driver:
            for library, code in ((b"libmariadb.so.3\0libmysqlclient_18", 0), (b"libmysqlclient.so.21", 1)):
                pathlib.Path(driver.name).write_bytes(b"\0" + library + b"\0")
                done = subprocess.run(["cmake", f"-DBATON_MYSQL_DRIVER={driver.name}", "-P", RESOURCES / "cmake/CheckSqlDriver.cmake"],
                                      capture_output=True, text=True, check=False)
                self.assertEqual((done.returncode, "Ubuntu" in done.stderr), (code, bool(code)), done.stderr)

    def test_each_package_goes_alone_and_beside_the_others(self):
        for one, other in itertools.combinations(FILES, 2):
            self.assertFalse(FILES[one].keys() & FILES[other].keys(), (one, other))
        for name in FILES:
            said = _said("dpkg-deb", "--field", str(package(name)), "Pre-Depends", "Depends", "Recommends", "Conflicts", "Breaks")
            self.assertNotRegex(said, "baton|orchestrator")

    def test_the_maintainer_has_a_name_and_a_domain_as_lintian_asks(self):
        for name in FILES:
            maintainer = _said("dpkg-deb", "--field", str(package(name)), "Maintainer").strip()
            self.assertRegex(maintainer, r"^[^<>]+ <[^@ ]+@[\w-]+(\.[\w-]+)+>$")
            changes = _said("gzip", "-dc", str(unpacked(name) / f"usr/share/doc/{name}/changelog.gz"))
            self.assertRegex(changes, rf"\n -- {re.escape(maintainer)}  \w+, \d+ \w+ \d+ ")

    def test_samples_are_installed_with_their_execute_bits_whatever_the_umask_was(self):
        with tempfile.TemporaryDirectory() as name:
            folder = pathlib.Path(name)
            install = ("env", f"DESTDIR={folder}/root", "cmake", f"-Dsamples={folder}/samples", "-Dshare=share",
                       "-DCMAKE_INSTALL_PREFIX=/usr", "-P", str(RESOURCES / "packaging/samples.cmake"))
            _said(*install)
            self.assertFalse((folder / "root").exists(), "there were none")
            (folder / "samples/hooks").mkdir(parents=True)
            (folder / "samples/hooks/script").touch(0o700)
            (folder / "samples/hooks/data").touch(0o600)
            _said(*install)
            found = {path.name: path.stat().st_mode & 0o777 for path in (folder / "root/usr/share/doc/baton/samples/hooks").iterdir()}
        self.assertEqual(found, {"script": 0o755, "data": 0o644})

    def test_the_configuration_is_a_conffile_that_baton_finds_right(self):
        root = unpacked("baton")
        self.assertEqual((root / "DEBIAN/conffiles").read_text(encoding="utf-8").split(),
                         ["/etc/baton/orchestrator.conf.json", "/etc/logrotate.d/baton"])
        config = root / "etc/baton/orchestrator.conf.json"
        self.assertEqual(json.loads(config.read_text(encoding="utf-8"))["SQLite3DataFile"], "/var/lib/baton/baton.sqlite3")
        self.assertNotIn("warning", _said(str(root / "usr/bin/baton"), "config", "--check", str(config)))

    def test_the_manual_pages_are_what_the_commands_say(self):
        root = unpacked("baton")
        page = _said("gzip", "-dc", str(root / "usr/share/man/man1/baton.1.gz"))
        self.assertEqual(page, _said(str(root / "usr/bin/baton"), "help", "--man"))
        page = _said("gzip", "-dc", str(unpacked("baton-console") / "usr/share/man/man1/baton-console.1.gz"))
        self.assertIn(".SH SYNOPSIS\nbaton\\-console [options]\n", page)
        self.assertIn(".B \\-\\-connect <address>\n", page)

    def test_the_pages_for_orchestrators_names_have_every_command_and_flag(self):
        pages = unpacked("baton") / "usr/share/man/man1"
        page = _said("gzip", "-dc", str(pages / "orchestrator.baton.1.gz"))
        self.assertIn(".SH NAME\norchestrator \\- ", page)
        self.assertTrue(page.endswith(_said("gzip", "-dc", str(pages / "baton.1.gz")).partition(".SH DESCRIPTION\n")[2]))
        root = unpacked("baton-client")
        page = _said("gzip", "-dc", str(root / "usr/share/man/man1/orchestrator-client.baton-client.1.gz"))
        self.assertEqual(page, _said("gzip", "-dc", str(pages / "orchestrator-client.baton.1.gz")))
        lines = _said(str(root / "usr/lib/baton-client/orchestrator-client"), "-h").splitlines()
        entries = [line.split("  ")[1] for line in lines if line.startswith("  ") and "  " in line.strip()]
        self.assertIn("-c, -command", entries)
        self.assertEqual([line[3:].replace("\\-", "-") for line in page.splitlines() if line.startswith(".B ")][1:], entries)


class Salvage(unittest.TestCase):
    """fetch-from-old-master: what it could not read must not seem to be nothing."""

    def test_a_reader_that_cannot_run_is_an_error(self):
        script = RESOURCES / "packaging/fetch-from-old-master"
        with tempfile.TemporaryDirectory() as name:
            folder = pathlib.Path(name)
            (folder / "binlog.000001").write_bytes(b"")
            for program, text in (("mysqlbinlog", "exec /nowhere/mysqlbinlog"), ("mysql", "exit 0")):
                (folder / program).write_text(f"#!/bin/sh\n{text}\n", encoding="utf-8")
                (folder / program).chmod(0o755)
            told = os.environ | {"PATH": f"{folder}:{os.environ['PATH']}", "ORC_FAILED_LOG_FILE": "binlog.000001",
                                 "ORC_FAILED_LOG_POSITION": "4", "ORC_SUCCESSOR_HOST": "b", "ORC_SUCCESSOR_PORT": "3306"}
            done = subprocess.run([script, name, "none.cnf"], env=told, capture_output=True, text=True, timeout=30, check=False)
        self.assertNotEqual(done.returncode, 0)
        self.assertIn("cannot be run", done.stderr)


@functools.cache
def unpacked(name: str) -> pathlib.Path:
    """The files of that package, with its scripts in DEBIAN. All tests share them."""
    folder = tempfile.TemporaryDirectory()
    atexit.register(folder.cleanup)
    _said("dpkg-deb", "--raw-extract", str(package(name)), folder.name)
    return pathlib.Path(folder.name)


def package(name: str) -> pathlib.Path:
    """The file of that package; there is one."""
    (found,) = OPTIONS.folder.glob(f"{name}_*.deb")
    return found
