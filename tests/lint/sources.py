# SPDX-FileCopyrightText: 2026 The Baton authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""The files that are looked at, and what a rule says about them."""

import dataclasses
import os
import pathlib
import re
import subprocess

ROOT = pathlib.Path(__file__).resolve().parents[2]
TEXT_SUFFIXES = {".c", ".cpp", ".h", ".py", ".sh", ".cmake", ".txt", ".md", ".json", ".qml", ".js", ".tsv", ".sql", ".supp", ".ts", ".yml", ""}
CODE_SUFFIXES = {".cpp", ".h", ".py", ".sh", ".cmake", ".qml", ".js"}


@dataclasses.dataclass(frozen=True)
class Source:
    """A text file: its path from the root of the repository, with slashes, and its lines."""
    path: str
    text: str

    @property
    def lines(self) -> list[str]:
        return self.text.splitlines()

    @property
    def suffix(self) -> str:
        return pathlib.PurePosixPath(self.path).suffix

    @property
    def name(self) -> str:
        return pathlib.PurePosixPath(self.path).name

    @property
    def is_cpp(self) -> bool:
        return self.suffix in (".cpp", ".h")

    @property
    def is_shell(self) -> bool:
        return self.suffix == ".sh" or bool(re.match(r"#!.*\b(?:ba)?sh\b", self.text))

    @property
    def is_code(self) -> bool:
        return self.suffix in CODE_SUFFIXES or self.name == "CMakeLists.txt" or self.text.startswith("#!")


@dataclasses.dataclass(frozen=True)
class Problem:
    """One thing that is wrong; line 0 speaks of the whole file."""
    path: str
    line: int
    text: str

    def __str__(self) -> str:
        return f"{self.path}:{self.line}: {self.text}" if self.line else f"{self.path}: {self.text}"


def paths(root: pathlib.Path) -> list[str]:
    """The files that git knows or would take. In a source archive, all files outside build directories and caches."""
    if (root / ".git").exists():
        # The clone may belong to another user than the one that runs this (a container, sudo).
        listed = subprocess.run(["git", "-c", "safe.directory=*", "ls-files", "-z", "--cached", "--others",
                                 "--exclude-standard"], cwd=root, capture_output=True, text=True, check=True).stdout
        return [name for name in listed.split("\0") if name]
    found = []
    for directory, children, names in os.walk(root):
        here = pathlib.Path(directory)
        children[:] = [child for child in children if here / child != root / "build" and child not in ("__pycache__", ".ccache")
                       and not (here / child / "CMakeCache.txt").exists()]
        found += [(here / name).relative_to(root).as_posix() for name in names]
    return found


def repository(root: pathlib.Path = ROOT) -> list[Source]:
    """Every text file of the project."""
    found = []
    for name in sorted(paths(root)):
        path = root / name
        if path.suffix not in TEXT_SUFFIXES or not path.is_file() or path.is_symlink() or path.name == "LICENSE":
            continue
        try:
            found.append(Source(name, path.read_text(encoding="utf-8")))
        except UnicodeDecodeError:
            continue
    return found
