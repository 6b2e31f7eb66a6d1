# SPDX-FileCopyrightText: 2026 The Baton authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""ruff, shellcheck, actionlint, ansible-lint and qmllint. The exit code decides, so a checker that aborts is a failure."""

import pathlib
import re
import shutil
import subprocess

from sandbox import CannotBeHad, fetch_conda
from sandbox.paths import cache_root

from .newfiles import Unavailable
from .sources import ROOT, Problem, Source

RUFF_VERSION = "0.16.9"
ACTIONLINT_VERSION = "1.7.12"


def find_program(*names: str) -> str:
    for name in names:
        if path := shutil.which(name):
            return path
    raise Unavailable(f"{pathlib.Path(names[-1]).name} is not installed")


def run_checker(argv: list[str], path: str, root: pathlib.Path) -> list[Problem]:
    done = subprocess.run(argv, cwd=root, stdout=subprocess.PIPE, stderr=subprocess.STDOUT, text=True, errors="replace", check=False)
    if not done.returncode:
        return []
    return [Problem(path, 0, f"{pathlib.Path(argv[0]).name} ended with status {done.returncode}:\n{done.stdout.strip()}")]


def _check_each(argv: list[str], sources: list[Source], root: pathlib.Path) -> list[Problem]:
    return [problem for source in sources for problem in run_checker([*argv, source.path], source.path, root)]


def pinned_program(name: str, version: str) -> str:
    """For a program that Debian lacks. Takes that version from conda-forge, or else the program on the PATH."""
    target = cache_root() / f"{name}-{version}"
    try:
        fetch_conda.fetch(target, f"{name}={version}", lambda _: None)
    except CannotBeHad as error:
        if not shutil.which(name):
            raise Unavailable(f"{name} is not installed, and {error}") from error
    return find_program(str(target / "root/bin" / name), name)


def ruff(sources: list[Source], root: pathlib.Path = ROOT) -> list[Problem]:
    argv = [pinned_program("ruff", RUFF_VERSION), "check", "--no-cache", "--output-format=concise", f"--config={ROOT / '.ruff.toml'}"]
    return _check_each(argv, [source for source in sources if source.suffix == ".py" or re.match(r"#!.*python", source.text)], root)


def shellcheck(sources: list[Source], root: pathlib.Path = ROOT) -> list[Problem]:
    return _check_each([find_program("shellcheck"), "--format=gcc"], [source for source in sources if source.is_shell], root)


def actionlint(sources: list[Source], root: pathlib.Path = ROOT) -> list[Problem]:
    workflows = [source for source in sources if source.path.startswith(".github/workflows/")]
    return _check_each([pinned_program("actionlint", ACTIONLINT_VERSION)], workflows, root)


def ansible_lint(_sources: list[Source], root: pathlib.Path = ROOT) -> list[Problem]:
    folder = "resources/samples/ansible"
    argv = ["env", "LC_ALL=C.UTF-8", find_program("ansible-lint"), "--offline", "--nocolor", "--strict", "--project-dir=.",
            "site.yml", "patch.yml"]
    return run_checker(argv, folder, root / folder)


def qmllint(sources: list[Source], root: pathlib.Path = ROOT) -> list[Problem]:
    """Takes the console's types from the dev build. Tests are left out: they get their fixtures as context properties."""
    program = find_program("/usr/lib/qt6/bin/qmllint", "/usr/lib64/qt6/bin/qmllint", "qmllint")
    chosen = [source for source in sources if source.suffix == ".qml" and not source.path.startswith("tests/")]
    modules = root / "build/dev/qml_modules"
    if chosen and not modules.is_dir():
        raise Unavailable("qmllint needs the console's types: run ./dev build first")
    argv = [program, "-I", str(modules)]
    for resource in root.glob("build/dev/qml/**/*.qrc"):
        argv += ["--resource", str(resource)]
    # Since Qt 6.8, warnings change the exit code only with this option.
    if "--max-warnings" in subprocess.run([program, "--help"], capture_output=True, text=True, check=False).stdout:
        argv += ["--max-warnings", "0"]
    return _check_each(argv, chosen, root)
