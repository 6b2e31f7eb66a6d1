# SPDX-FileCopyrightText: 2026 The Baton authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""The examples in a page: blocks of the language `console`, in which each line after `$ ` is a command, followed by its output."""

import dataclasses
import pathlib
import re
import threading

ROOT = pathlib.Path(__file__).parents[2]
DOCS = ROOT / "resources/docs"
BLOCK = re.compile(r"^```console\n(.*?)^```$", re.MULTILINE | re.DOTALL)
COMMAND = re.compile(r"^\$ ((?:.*\\\n)*.*)\n((?:(?!\$ ).*\n)*)", re.MULTILINE)
# What differs from run to run: times, durations, IDs, plan hashes, binlog positions and GTID sequence numbers.
VARYING = re.compile(
    r"\d{4}-\d\d-\d\d(?:[ T]\d\d:\d\d(?::\d\d)?(?:\.\d+)?Z?)?|\b\d\d:\d\d:\d\d(?:\.\d+)?"
    r"|\b\d+(?:\.\d+)? ?(?:µs|ms|s|min|h)\b(?: \d+ (?:s|min)\b)?|\b\d+(?= +0 +passed)"
    r"|\b\d{10,}(?::[0-9a-f]+)?\b|\b[0-9a-f]{12,}\b|(?<=\.\d{6}):\d+"
    r"|(?<=-[0-9a-f]{12}):\d+(?:-\d+)?\b|\b(?P<origin>\d+-\d+-)\d+\b")
_writing = threading.Lock()


@dataclasses.dataclass
class Example:
    command: str
    output: str
    span: tuple[int, int]  # of the output, in the page


def pages() -> list[pathlib.Path]:
    return sorted([*ROOT.glob("README*.md"), *DOCS.rglob("*.md")])


def examples_in(text: str, sections: tuple[str, ...] = ()) -> list[Example]:
    """Those below the named `## ` headings, or all. The part before the first heading has the name ""."""
    found = []
    for block in BLOCK.finditer(text):
        headings = re.findall(r"^## (.*)$", text[:block.start()], re.MULTILINE)
        if not sections or (headings[-1] if headings else "") in sections:
            found += [Example(one[1], one[2], one.span(2)) for one in COMMAND.finditer(text, *block.span(1))]
    return found


def is_equivalent(one: str, other: str) -> bool:
    """Whether two outputs differ only in what varies from run to run, and in the padding that depends on it."""
    def stable(text: str) -> list[list[str]]:
        # A replica that connects quickly has finished its handshake before the promotion.
        text = re.sub(r"(?s)(point-to \S+) has logged in to (.*?\n)\1 replicates from [^\n]*\n", r"\1 replicates from \2", text)
        return [line.split() for line in VARYING.sub(lambda found: (found["origin"] or "") + "#", text).splitlines()]
    return stable(one) == stable(other)


def write(page: pathlib.Path, sections: tuple[str, ...], outputs: list[str]) -> None:
    """Keeps an output that is equivalent, so that times stay the same until Baton prints something else."""
    with _writing:
        text = page.read_text(encoding="utf-8")
        for example, output in reversed(list(zip(examples_in(text, sections), outputs, strict=True))):
            if not is_equivalent(example.output, output):
                text = text[:example.span[0]] + output + text[example.span[1]:]
        page.write_text(text, encoding="utf-8")
