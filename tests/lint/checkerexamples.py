# SPDX-FileCopyrightText: 2026 The Baton authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Each external linter accepts a clean new file and refuses one with a defect."""

import contextlib
import io
import json
import os
import pathlib
import tempfile
import unittest
from unittest import mock

from . import checkers, javascript, newfiles, tidy
from .sources import Source, repository


class Checkers(unittest.TestCase):
    def setUp(self):
        self.root = pathlib.Path(self.enterContext(tempfile.TemporaryDirectory()))
        self.output = self.enterContext(contextlib.redirect_stdout(io.StringIO()))
        (self.root / "build/dev/qml_modules").mkdir(parents=True)
        commands = [{"file": str(self.root / "a.cpp"), "command": "c++ -std=c++23 -o a.o -c a.cpp"}]
        self.write("build/dev/compile_commands.json", json.dumps(commands))

    def write(self, path, text):
        (self.root / path).parent.mkdir(parents=True, exist_ok=True)
        (self.root / path).write_text(text, encoding="utf-8")
        return Source(path, text)

    def problems(self, checker, path, text):
        try:
            return "".join(map(str, checker([self.write(path, text)], self.root)))
        except newfiles.Unavailable as error:
            if os.environ.get("CI"):
                raise
            raise unittest.SkipTest(str(error)) from error

    def environment(self, **values):
        self.enterContext(mock.patch.dict(os.environ, values))

    def test_ruff(self):
        self.assertEqual(self.problems(checkers.ruff, "a.py", "print(1)\n"), "")
        self.assertIn("F821", self.problems(checkers.ruff, "a.py", "print(unknown)\n"))

    def test_shellcheck(self):
        self.assertEqual(self.problems(checkers.shellcheck, "hook", '#!/bin/sh\nls "$1"\n'), "")
        self.assertIn("SC2086", self.problems(checkers.shellcheck, "hook", "#!/bin/sh\nls $1\n"))

    def test_actionlint(self):
        workflow = "on: push\njobs:\n  test:\n    runs-on: ubuntu-24.04\n    steps: [{run: ./dev test}]\n"
        self.assertEqual(self.problems(checkers.actionlint, ".github/workflows/a.yml", workflow), "")
        self.assertIn("stepz", self.problems(checkers.actionlint, ".github/workflows/a.yml", workflow.replace("steps", "stepz")))

    def test_eslint(self):
        self.assertEqual(self.problems(javascript.eslint, "a.js", "document.body.textContent = 'a';\n"), "")
        self.assertIn("no-restricted-properties", self.problems(javascript.eslint, "a.js", "document.body.innerHTML = 'a';\n"))

    def test_tsc(self):
        self.assertEqual(self.problems(javascript.tsc, "a.js", "/** @param {number} a */\nexport const f = a => a;\n"), "")
        self.assertIn("TS7006", self.problems(javascript.tsc, "a.js", "export const f = a => a;\n"))

    def test_qmllint(self):
        self.assertEqual(self.problems(checkers.qmllint, "A.qml", "import QtQuick\nItem { width: 1 }\n"), "")
        self.assertIn("widht", self.problems(checkers.qmllint, "A.qml", "import QtQuick\nItem { widht: 1 }\n"))

    def test_clang_tidy(self):
        self.environment(BATON_CACHE=str(self.root))
        for path in ("a.cpp", "a.h"):
            self.assertEqual(self.problems(tidy.tidy, path, "inline int *f() { return nullptr; }\n"), "")
            for _ in range(2):  # a refusal is not cached
                self.assertIn("modernize-use-nullptr", self.problems(tidy.tidy, path, "inline int *f() { return 0; }\n"))
        self.assertIn("not found", self.problems(tidy.tidy, "a.cpp", '#include "absent.h"\n'))

    def test_clang_tidy_checks_headers_together(self):
        first = self.write("first.h", "inline int *g() { return nullptr; }\n")
        found = self.problems(lambda sources, root: tidy.tidy([first, *sources], root), "second.h", "inline int *f() { return 0; }\n")
        self.assertRegex(found, "second.h.*modernize-use-nullptr")
        self.assertEqual(self.output.getvalue(), "clang-tidy first.h second.h\n")

    def test_clang_tidy_analyzes_the_sources_of_a_unity_file_together(self):
        self.environment(BATON_CACHE=str(self.root))
        self.write("build/dev/a_part0.cpp", '#include "a.cpp"\n#include "b.cpp"\n')
        first = self.write("a.cpp", "int g() { return 1; }\n")

        def both(sources, root):
            return tidy.tidy([first, *sources], root)

        found = self.problems(both, "b.cpp", "int f() { int *p = 0; return *p; }\n")
        self.assertRegex(found, "b.cpp.*modernize-use-nullptr")
        self.assertRegex(found, "b.cpp.*clang-analyzer-core.NullDereference")
        self.assertEqual(self.problems(both, "b.cpp", "int f() { return 2; }\n"), "")
        self.assertEqual(self.output.getvalue(), "clang-tidy a.cpp b.cpp\n" * 2)

    def test_clang_tidy_runs_again_only_when_an_input_changes(self):
        self.environment(BATON_CACHE=str(self.root))
        text = '#include "old.h"\nType f() { return 0; }\n#include "a.moc"\n'
        self.write("old.h", "using Type = int;\ninline int *exempt() { return 0; }\n")
        self.assertEqual([self.problems(tidy.tidy, "a.cpp", text) for _ in range(2)], ["", ""])
        self.assertEqual(self.output.getvalue(), "clang-tidy a.cpp\n")
        self.write("old.h", "using Type = int *;\n")
        self.assertIn("modernize-use-nullptr", self.problems(tidy.tidy, "a.cpp", text))

    def test_a_checker_that_aborts_in_silence_fails(self):
        self.assertIn("status -9", str(checkers.run_checker(["sh", "-c", "kill -9 $$"], "a.sh", self.root)[0]))

    def test_a_missing_checker_fails_in_ci_and_is_named_elsewhere(self):
        from .__main__ import outcome_of
        for ci, outcome in (("true", "failed"), ("", "skipped")):
            self.environment(PATH=str(self.root), CI=ci)
            self.assertEqual(outcome_of("shellcheck", "", checkers.shellcheck, []), outcome)
        self.assertEqual(self.output.getvalue().count("shellcheck is not installed"), 2)

    def test_a_source_archive_knows_its_new_files(self):
        for directory in ("tests/lint", "objects"):
            (self.root / directory).mkdir(parents=True)
        for path in ("old.py", "new.py", "objects/CMakeCache.txt", "objects/generated.py"):
            self.write(path, "")
        self.write(newfiles.EXEMPT_LIST, "# comment\nold.py\n")
        found = repository(self.root)
        self.assertEqual([source.path for source in newfiles.new_files(found)], ["new.py", newfiles.EXEMPT_LIST])
        self.assertEqual(newfiles.exemptions(found), [])

    def test_an_exemption_without_its_file_is_refused(self):
        (problem,) = newfiles.exemptions([Source(newfiles.EXEMPT_LIST, "moved.py\n")])
        self.assertIn("moved.py does not exist", str(problem))
