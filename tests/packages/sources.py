# SPDX-FileCopyrightText: 2026 The Baton authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""The licences and the sources of the bundled libraries."""

import os
import pathlib
import re
import subprocess
import tempfile
import unittest

from .contents import OPTIONS
from .platforms import REPOSITORY
from .root import run

# Debian's source packages, by the main licence of the library that is bundled from them.
LICENCES = {
    "GPL-3.0-only": "qt6-httpserver",
    "GPL-3.0-or-later WITH GCC-exception-3.1": "gcc-12",
    "LGPL-2.0-or-later": "keyutils",
    "LGPL-2.1-or-later": "glib2.0 glibc libproxy libxcrypt mariadb",
    "LGPL-3.0-only": "qt6-base qt6-websockets",
    "LGPL-3.0-only WITH LGPL-3.0-linking-exception": "raft",
    "Apache-2.0": "openssl zookeeper",
    "BSD-2-Clause": "lz4",
    "BSD-3-Clause": "double-conversion libzstd pcre2",
    "CC0-1.0": "libb2",
    "MIT": "brotli e2fsprogs krb5 libuv1 prometheus-cpp",
    "Unicode-DFS-2016": "icu",
    "Zlib": "zlib",
    "blessing": "sqlite3",
}


class Sources(unittest.TestCase):
    def setUp(self) -> None:
        self.folder = pathlib.Path(self.enterContext(tempfile.TemporaryDirectory()))
        self.output = self.folder / "sources.tar"
        self.archive = next(OPTIONS.folder.glob("*.tar.gz"))
        self.readme = run(["tar", "-xzOf", str(self.archive), "--wildcards", "*/licenses/README"])
        self.bundled = set(re.findall(r"(\S+)=(\S+)", self.readme))

    def pack(self, offered: set[tuple[str, str]], *files: pathlib.Path) -> subprocess.CompletedProcess:
        """Runs sources.sh with the real apt, and a directory as its mirror."""
        mirror = self.folder / "debian"
        index = mirror / "dists/any/main/source"
        index.mkdir(parents=True)
        entries = []
        for name, version in offered:
            file = mirror / f"{name}_{version}.dsc"
            file.write_bytes(b"x")
            checksum = run(["sha256sum", str(file)]).split()[0]
            entries.append(f"Package: {name}\nVersion: {version}\nDirectory: .\nChecksums-Sha256:\n {checksum} 1 {file.name}\n")
        (index / "Sources").write_text("\n".join(entries), encoding="utf-8")
        (mirror / "sources.list").write_text(f"deb copy:{mirror} any main\n", encoding="utf-8")
        (mirror / "apt.conf").write_text(
            f'Dir::Etc "{mirror}"; Acquire::AllowInsecureRepositories "true"; APT::Get::AllowUnauthenticated "true";\n', encoding="utf-8")
        return subprocess.run([REPOSITORY / "resources/packaging/sources.sh", self.output, *files], capture_output=True, text=True,
                              env=os.environ | {"APT_CONFIG": str(mirror / "apt.conf")}, check=False)

    def test_they_have_exactly_the_versions_of_each_build(self):
        (self.folder / "README").write_text("libc6 glibc=1.0\n", encoding="utf-8")
        wanted = self.bundled | {("glibc", "1.0")}
        done = self.pack(wanted | {("glibc", "99")}, self.archive, self.folder / "README")
        self.assertEqual(done.returncode, 0, done.stderr)
        self.assertEqual(set(re.findall(r"/(.+)_(.+)\.dsc", run(["tar", "-tf", str(self.output)]))), wanted)
        self.assertIn("baton-library-sources-", self.readme)

    def test_a_version_that_the_mirror_has_replaced_is_named_and_nothing_is_written(self):
        done = self.pack({(name, version + "+1" * (name == "glibc")) for name, version in self.bundled}, self.archive)
        self.assertEqual(done.returncode, 1)
        self.assertIn(f"does not have the source of: glibc={dict(self.bundled)['glibc']}\n", done.stderr)
        self.assertFalse(self.output.exists())

    def test_the_rpm_names_the_licence_of_each_library(self):
        rpm = next(OPTIONS.folder.glob("*.rpm"))
        named = run(["rpm", f"--dbpath={self.folder}/rpm", "--query", "--queryformat=%{LICENSE}", "--package", str(rpm)])
        self.assertEqual(named.split(" AND "), ["GPL-3.0-or-later", *LICENCES])
        if "gcc-12" in dict(self.bundled):  # the RPM of a release is built on Debian 12
            self.assertEqual(set(dict(self.bundled)), set(" ".join(LICENCES.values()).split()))
