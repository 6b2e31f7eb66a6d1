# SPDX-FileCopyrightText: 2026 The Baton authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""clang-tidy on sources and headers. A clean result is cached by the content of everything that the compiler reads."""

import concurrent.futures
import functools
import hashlib
import json
import os
import pathlib
import re
import shlex
import subprocess
import tempfile

from sandbox.paths import cache_root

from .checkers import find_program, run_checker
from .newfiles import Unavailable
from .sources import ROOT, Problem, Source

CONFIGURATION = ROOT / ".clang-tidy"


def _command_for(file: pathlib.Path, commands: list[dict]) -> list[str]:
    """The compiler and its flags. A header gets those of the C++ source with the most similar path."""
    suffix = ".c" if file.suffix == ".c" else ".cpp"
    entry = max((one for one in commands if one["file"].endswith(suffix)),
                key=lambda one: len(os.path.commonprefix([one["file"], str(file)])))
    words = shlex.split(entry["command"])
    return words[:words.index("-o")] + (["-xc++", "-Wno-pragma-once-outside-header"] if file.suffix == ".h" else [])


@functools.cache
def _gcc_directory() -> pathlib.Path:
    """Where Clang finds the C++ library of the GCC on the PATH. By itself, it takes the system's."""
    return pathlib.Path(subprocess.check_output([find_program("g++"), "-print-libgcc-file-name"], text=True).strip()).parent


def _fingerprint(path: str, command: list[str], version: str, root: pathlib.Path) -> str | None:
    """The same in every clone. None if the file does not preprocess."""
    done = subprocess.run([*command, "-M", "-MG", path], cwd=root, capture_output=True, text=True, check=False)
    if done.returncode:
        return None
    digest = hashlib.sha256(" ".join([version, path, *command]).replace(str(root), "").encode() + CONFIGURATION.read_bytes())
    for name in shlex.split(done.stdout.replace("\\\n", " "))[1:]:
        if not name.endswith(".moc") and (root / name).is_file():
            digest.update((root / name).read_bytes())
    return digest.hexdigest()


def _is_only_about_phrase(output: str) -> bool:
    """A Phrase is meant to become its QString, and to hide the methods that change one. These two checks cannot leave out one type."""
    errors = re.findall(r"error: (.*)", output)
    meant = re.compile(r"slicing object from type 'Phrase' to 'QString'|'baton::Phrase::\S+' shadows method .* in class 'QString'")
    return bool(errors) and all(meant.match(error) for error in errors)


def _check(program: str, paths: list[str], command: list[str], root: pathlib.Path) -> list[Problem]:
    """Checks the files in one translation unit, because most of the time goes into Qt's headers."""
    print(f"clang-tidy {' '.join(paths)}", flush=True)
    with tempfile.TemporaryDirectory() as stubs:  # empty moc files, so that nothing has to be built first
        for path in paths:
            for name in re.findall(r'#include "(\w+\.moc)"', (root / path).read_text(encoding="utf-8")):
                pathlib.Path(stubs, name).touch()
        target = paths[0]
        if len(paths) > 1:
            unit = pathlib.Path(stubs, "UnifiedSource.cpp")  # under any other name, the analyzer skips included sources
            unit.write_text("".join(f'#include "{root / path}" // NOLINT\n' for path in paths), encoding="utf-8")
            target = str(unit)
        problems = run_checker([program, "--quiet", f"--config-file={CONFIGURATION}", f"--header-filter=/({'|'.join(paths)})$", target,
                                "--", f"-I{stubs}", f"--gcc-install-dir={_gcc_directory()}", *command[1:]], paths[0], root)
    return [problem for problem in problems if not _is_only_about_phrase(str(problem))]


def _unity_files(root: pathlib.Path) -> dict[str, str]:
    """The unity file that the build compiles each source in. The names in those of one file do not collide."""
    return {path: str(part) for part in (root / "build/dev").rglob("*_part[0-9]*.cpp")
            for path in re.findall(r'#include "(.+)"', part.read_text(encoding="utf-8"))}


def tidy(sources: list[Source], root: pathlib.Path = ROOT) -> list[Problem]:
    program = find_program("clang-tidy-22")
    database = root / "build/dev/compile_commands.json"
    if not database.is_file():
        raise Unavailable("clang-tidy needs compile commands: run cmake --preset dev first")
    entries = json.loads(database.read_text(encoding="utf-8"))
    commands = {source.path: _command_for(root / source.path, entries) for source in sources if source.is_cpp or source.suffix == ".c"}
    version = subprocess.run([program, "--version"], capture_output=True, text=True, check=True).stdout
    cache = cache_root().parent / "clang-tidy"
    cache.mkdir(parents=True, exist_ok=True)

    def check(paths: list[str]) -> list[Problem]:
        stale = {path: fingerprint for path in paths
                 if not (fingerprint := _fingerprint(path, commands[path], version, root)) or not (cache / fingerprint).exists()}
        problems = _check(program, list(stale), commands[paths[0]], root) if stale else []
        for fingerprint in () if problems else filter(None, stale.values()):
            (cache / fingerprint).touch()
        return problems

    groups: dict[str, list[str]] = {}
    unity_files = _unity_files(root)
    for path, command in commands.items():
        groups.setdefault(" ".join(command) if path.endswith(".h") else unity_files.get(path, path), []).append(path)
    with concurrent.futures.ThreadPoolExecutor(os.cpu_count()) as pool:
        return [problem for problems in pool.map(check, groups.values()) for problem in problems]
