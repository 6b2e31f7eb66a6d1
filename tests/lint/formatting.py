# SPDX-FileCopyrightText: 2026 The Baton authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""clang-format and bash: what other programs know better."""

import re
import shutil
import subprocess

from .checkers import pinned_program
from .newfiles import Unavailable
from .sources import ROOT, Problem, Source

# Versions lay out the same settings differently; Debian 12's is the one the tree is formatted with.
FORMAT_VERSION = 14


def formatter() -> str:
    """clang-format of the right version."""
    def fits(name: str) -> bool:
        said = subprocess.run([name, "--version"], capture_output=True, text=True, check=False).stdout if shutil.which(name) else ""
        return bool(re.search(rf"\bversion {FORMAT_VERSION}\.", said))
    for name in (f"clang-format-{FORMAT_VERSION}", "clang-format"):
        if fits(name):
            return name
    if fits(fetched := pinned_program("clang-format", str(FORMAT_VERSION))):
        return fetched
    raise Unavailable(f"clang-format {FORMAT_VERSION} is not installed")


def formats(sources: list[Source]) -> list[Problem]:
    program = formatter()
    files = [s.path for s in sources if s.is_cpp and (ROOT / s.path).is_file()]
    if not files:
        return []
    done = subprocess.run([program, "--dry-run", "--ferror-limit=1", *files], cwd=ROOT, capture_output=True, text=True,
                          check=False)
    found = re.findall(r"^(\S+?):(\d+):\d+: (?:warning|error): code should be clang-formatted", done.stderr, re.MULTILINE)
    if done.returncode and not found:
        return [Problem(program, 0, f"ended with status {done.returncode}: {done.stderr.strip()}")]
    return [Problem(path, int(line), "is not formatted: ./dev format") for path, line in found]


def scripts(sources: list[Source]) -> list[Problem]:
    found = []
    for source in sources:
        if not source.is_shell:
            continue
        done = subprocess.run(["bash", "-n"], input=source.text, capture_output=True, text=True, check=False)
        if done.returncode:
            found.append(Problem(source.path, 0, f"bash cannot read it: {done.stderr.strip()}"))
    return found
