# SPDX-FileCopyrightText: 2026 The Baton authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Runs single test functions of the copy: once to learn which faults they reach, and then with one of those switched on."""

import hashlib
import json
import os
import re
import signal
import subprocess
import sys
import tempfile
import time
from concurrent.futures import ThreadPoolExecutor
from dataclasses import asdict, dataclass
from pathlib import Path

from mutation.faults import Fault
from mutation.sources import COPY

MODULES = ["api", "background", "cli", "decisions", "discovery", "durability", "model", "plans", "publishing", "recovery", "service",
           "simulation", "steps", "usecases", "wiring"]
BIN = COPY / "build/dev/bin"
MEASURED = COPY / "build/reached"
HANG_SECONDS = 300
LONG_TABLES = {"livesThatHaveFoundAFaultEndWell"}  # each of their rows counts as a test, because no time limit would cover all
MEMORY_LIMIT = 16 << 30  # of address space; a fault can make a list grow without end


@dataclass
class Test:
    module: str
    name: str  # of the class
    function: str
    seconds: float
    reaches: list[int]

    def __str__(self) -> str:
        return f"{self.name}::{self.function}"


def command_of(module: str) -> list[str]:
    return ["prlimit", f"--as={MEMORY_LIMIT}", "--core=0", str(BIN / f"tst_unit_{module}")]


def environment_of(name: str) -> dict[str, str]:
    return os.environ | {"BATON_TEST_CLASS": name, "BATON_BIN": str(BIN / "baton"), "QTEST_DISABLE_STACK_DUMP": "1"}


def passes(test: Test, limit: float, **variables: str) -> bool | None:
    """None if it has not ended within the limit."""
    with tempfile.TemporaryDirectory(prefix="baton-mutation-") as directory:
        environment = environment_of(test.name) | variables | {"TMPDIR": directory}
        with subprocess.Popen([*command_of(test.module), test.function], cwd=COPY, env=environment, stdin=subprocess.DEVNULL,
                              stdout=subprocess.DEVNULL, stderr=subprocess.DEVNULL, start_new_session=True) as process:
            try:
                return process.wait(limit) == 0
            except subprocess.TimeoutExpired:
                os.killpg(process.pid, signal.SIGKILL)
                return None


def measure(test: Test) -> bool:
    """Fills in the duration and the faults, and returns whether the test passes without a fault."""
    with tempfile.NamedTemporaryFile("r") as reached:
        began = time.monotonic()
        passed = passes(test, HANG_SECONDS, BATON_FAULTS_REACHED=reached.name)
        test.seconds, test.reaches = time.monotonic() - began, sorted({int(line) for line in reached})
    return bool(passed)


def rows_of(module: str, name: str, function: str) -> list[str]:
    """As Qt Test's command line names them."""
    listed = subprocess.check_output([*command_of(module), "-datatags"], cwd=COPY, env=environment_of(name), text=True)
    return [f"{function}:{flavor}:{row}" for row, flavor in re.findall(rf"^{name} {function} (.+) __global__ (.+)$", listed, re.MULTILINE)]


def tests_of(source: Path, name: str) -> list[Test]:
    """The functions of a class. They are measured again when its source has changed."""
    module = source.parent.name
    kept = MEASURED / f"{module}-{name}-{hashlib.sha256(source.read_bytes()).hexdigest()[:12]}.json"
    if kept.exists():
        return [Test(**fields) for fields in json.loads(kept.read_text())]
    listed = subprocess.check_output([*command_of(module), "-functions"], cwd=COPY, env=environment_of(name), text=True)
    tests = [Test(module, name, part, 0, []) for function in re.findall(r"^(\w+)\(\)$", listed, re.MULTILINE)
             for part in (rows_of(module, name, function) if function in LONG_TABLES else [function])]
    if failing := [str(test) for test in tests if not measure(test)]:
        print(f"left out, because they FAIL alone without a fault: {', '.join(failing)}", file=sys.stderr)
        return [test for test in tests if str(test) not in failing]
    MEASURED.mkdir(exist_ok=True)
    kept.write_text(json.dumps([asdict(test) for test in tests]))
    print(f"measured {name}: {sum(test.seconds for test in tests):.1f} s", file=sys.stderr)
    return tests


def tests_by_fault(modules: list[str], jobs: int) -> dict[int, list[Test]]:
    """For each fault, the tests that reach it, the quickest first."""
    classes = [(source, name) for module in modules for source in sorted((COPY / "tests/unit" / module).glob("tst_*.cpp"))
               for name in re.findall(r"^BATON_TEST(?:_IN_VIRTUAL_TIME)?\((\w+)\)", source.read_text(), re.MULTILINE)]
    with ThreadPoolExecutor(jobs) as pool:
        tests = [test for of_class in pool.map(lambda pair: tests_of(*pair), classes) for test in of_class]
    reaching: dict[int, list[Test]] = {}
    for test in sorted(tests, key=lambda test: test.seconds):
        for number in test.reaches:
            reaching.setdefault(number, []).append(test)
    return reaching


def first_to_notice(fault: Fault, tests: list[Test], seconds: float) -> Test | None:
    """A test notices a fault if it fails or hangs with it, and then passes without it. Gives up after about that many seconds."""
    for test in tests:
        if seconds <= 0:
            break
        hang_limit = 10 + 5 * test.seconds
        is_cut_short = test.seconds > seconds
        result = passes(test, seconds if is_cut_short else hang_limit, BATON_FAULT=str(fault.number), QTEST_FATAL_FAIL="1")
        if result is None and is_cut_short:
            break
        if not result and passes(test, hang_limit):
            return test
        seconds -= test.seconds
    return None
