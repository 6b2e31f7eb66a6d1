# SPDX-FileCopyrightText: 2026 The Baton authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""eslint and tsc on all JavaScript. npm installs locked versions of both."""

import hashlib
import pathlib
import shutil
import tempfile

from sandbox.paths import cache_root

from .checkers import find_program, run_checker
from .newfiles import Unavailable
from .sources import ROOT, Problem, Source

TOOLS = "tests/lint/npm"


def _installed_tools() -> pathlib.Path:
    """A copy of TOOLS in the cache, with its packages."""
    files = sorted((ROOT / TOOLS).glob("*.js*"))
    target = cache_root() / f"eslint-{hashlib.sha256(b''.join(file.read_bytes() for file in files)).hexdigest()[:16]}"
    if target.is_dir():
        return target
    target.parent.mkdir(parents=True, exist_ok=True)
    with tempfile.TemporaryDirectory(dir=target.parent) as staging:
        copy = shutil.copytree(ROOT / TOOLS, pathlib.Path(staging) / "tools")
        if problems := run_checker([find_program("npm"), "ci", "--ignore-scripts", "--no-audit", "--no-fund"], TOOLS, copy):
            raise Unavailable(f"eslint and tsc cannot be installed: {problems[0]}")
        if not target.is_dir():  # another run may have been faster
            copy.rename(target)
    return target


def eslint(sources: list[Source], root: pathlib.Path = ROOT) -> list[Problem]:
    tools = _installed_tools()
    argv = [str(tools / "node_modules/.bin/eslint"), "--max-warnings=0", f"--config={tools / 'eslint.config.js'}"]
    return run_checker([*argv, *(source.path for source in sources if source.suffix == ".js")], "JavaScript", root)


def tsc(sources: list[Source], root: pathlib.Path = ROOT) -> list[Problem]:
    modules = _installed_tools() / "node_modules"
    argv = [str(modules / ".bin/tsc"), "--noEmit", "--allowJs", "--checkJs", "--strict", "--target", "es2022", "--module", "nodenext",
            "--skipLibCheck", "--typeRoots", str(modules / "@types"), "--types", "node"]
    paths = [source.path for source in sources if source.path.endswith((".js", ".d.ts")) and not source.path.startswith(TOOLS)]
    return run_checker([*argv, *paths], "JavaScript", root)
