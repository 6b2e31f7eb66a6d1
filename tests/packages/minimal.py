# SPDX-FileCopyrightText: 2026 The Baton authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""The build without its optional parts (preset `minimal`), installed with plain CMake; and the dev preset's compile commands."""

import json
import os
import pathlib
import subprocess
import sys
import tempfile
import unittest

from harness import Baton
from sandbox.process import HANG_LIMIT

ROOT = pathlib.Path(__file__).resolve().parents[2]


class MinimalBuild(unittest.TestCase):
    def setUp(self):
        self.directory = pathlib.Path(self.enterContext(tempfile.TemporaryDirectory()))
        self.install()
        self.binary = str(self.directory / "usr/bin/baton")

    def install(self):
        subprocess.run(["cmake", "--install", ROOT / "build/minimal"], env=os.environ | {"DESTDIR": str(self.directory)},
                       stdout=subprocess.DEVNULL, check=True)

    def test_it_serves_without_the_optional_libraries(self):
        self.assertNotRegex(subprocess.check_output(["ldd", self.binary], text=True), "libraft|libuv|libzookeeper|Qt6Quick|Qt6Gui")
        self.assertEqual(list(self.directory.rglob("baton-console*")), [])
        with Baton(binary=self.binary) as baton:
            self.assertEqual(baton.get("_ping"), "OK")

    def test_a_feature_that_was_left_out_is_refused_with_its_option(self):
        raft = {"RaftEnabled": True, "RaftDataDir": str(self.directory / "raft"), "RaftBind": "127.0.0.1", "RaftNodes": ["127.0.0.1"]}
        for settings, option in ((raft, "-DBATON_RAFT=ON"), ({"ZkAddress": "127.0.0.1"}, "-DBATON_ZOOKEEPER=ON")):
            baton = Baton(binary=self.binary, settings=settings, folder=self.directory)
            baton.write_config()
            done = subprocess.run(baton.command_line([]), capture_output=True, text=True, timeout=HANG_LIMIT, check=False)
            self.assertEqual(done.returncode, 1, done.stderr)
            self.assertIn(option, done.stderr)
            self.assertFalse(baton.store.exists())

    def test_a_second_installation_keeps_the_configuration(self):
        configuration = self.directory / "etc/baton/orchestrator.conf.json"
        configuration.write_text("edited", encoding="utf-8")
        self.install()
        self.assertEqual(configuration.read_text(encoding="utf-8"), "edited")

    def test_every_source_has_one_compile_command(self):
        commands = json.loads((ROOT / "build/dev/compile_commands.json").read_text(encoding="utf-8"))
        sources = [path for top in ("app", "model", "server", "tests") for path in (ROOT / top).rglob("*") if path.suffix in (".c", ".cpp")]
        self.assertCountEqual([pathlib.Path(command["file"]).resolve() for command in commands], sources)


if __name__ == "__main__":
    unittest.main(argv=sys.argv[:1], verbosity=2)
