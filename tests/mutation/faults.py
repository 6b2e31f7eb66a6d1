# SPDX-FileCopyrightText: 2026 The Baton authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Finds the conditions and calls of a C++ source, and puts a fault for each behind a switch. Expects clang-format's layout."""

import re
import zlib
from collections import Counter
from collections.abc import Iterator
from dataclasses import dataclass

TOKEN = re.compile(r"""
    (?P<skip> \s+ | //[^\n]* | /\*.*?\*/ | \#(?:\\\n|[^\n])* )
  | (?:u8|[uUL])?R"(?P<fence>\w*)\(.*?\)(?P=fence)"
  | "(?:\\.|[^"\\])*" | '(?:\\.|[^'\\])*' | \d[\w.']* | \w+ | :: | -> | [=!<>]= | .
""", re.VERBOSE | re.DOTALL)
KEYWORDS = {"return", "if", "for", "while", "switch", "throw", "delete", "static_assert", "using", "else"}
WITHOUT_EFFECT = {"reserve"}
SWITCHES = '#include "tests/mutation/switches.h"\n#line 1\n'


@dataclass(frozen=True)
class Fault:
    number: int  # stays the same when other lines change
    path: str
    line: int
    kind: str
    code: str

    def __str__(self) -> str:
        return f"{self.path}:{self.line}: {self.kind}: {self.code}  [{self.number}]"


class Source:
    """The tokens of a file, and which brackets belong together."""

    def __init__(self, text: str) -> None:
        self.text = text
        self.tokens = [match for match in TOKEN.finditer(text) if not match["skip"]]
        self.words = [match[0] for match in self.tokens] + [""]
        self.partner: dict[int, int] = {}
        self.inside: list[str] = []
        opened: list[int] = []
        for at, word in enumerate(self.words):
            self.inside.append(self.words[opened[-1]] if opened else "")
            if word in ("(", "[", "{"):
                opened.append(at)
            elif word in (")", "]", "}"):
                self.partner[at] = opened.pop()
                self.partner[self.partner[at]] = at

    def top_level(self, first: int, end: int, word: str) -> list[int]:
        """Where the word stands between these tokens, outside of brackets."""
        found = []
        while first < end:
            if self.words[first] == word:
                found.append(first)
            first = max(first, self.partner.get(first, first)) + 1
        return found

    def conditions(self) -> Iterator[tuple[int, int]]:
        """The first and last token of the condition of each `if`."""
        for at, word in enumerate(self.words):
            if word == "if" and self.words[at + 1] == "(":
                end = self.partner[at + 1]
                yield max([at + 1, *self.top_level(at + 2, end, ";")]) + 1, end - 1

    def begins_statement(self, at: int) -> bool:
        before = self.words[at - 1]
        if self.inside[at] != "{":
            return False
        if before == ")":
            return self.words[self.partner[at - 1] - 1] in ("if", "for", "while")
        if before == ":":  # of a label; that of `?:` never ends a line
            return "\n" in self.text[self.tokens[at - 1].end():self.tokens[at].start()]
        return before in (";", "{", "}", "else")

    def end_of_call(self, at: int) -> int | None:
        """The semicolon, if the statement consists of a call. Macros and constructors begin with a capital, and do not count."""
        words = self.words
        at += 3 if words[at:at + 3] == ["(", "void", ")"] else 1 if words[at] == "Q_EMIT" else 0
        name = words[at]
        if not name.isidentifier() or name in KEYWORDS:
            return None
        at += 1
        while words[at] in ("(", "[", ".", "->", "::"):
            if words[at] in ("(", "["):
                at = self.partner[at] + 1
            else:
                name, at = words[at + 1], at + 2
        return at if words[at - 1:at + 1] == [")", ";"] and name not in WITHOUT_EFFECT and not name[0].isupper() else None

    def calls(self) -> Iterator[tuple[int, int]]:
        """The first and last token of each call whose result is not used."""
        for at in range(1, len(self.tokens)):
            if self.begins_statement(at) and (end := self.end_of_call(at)):
                yield at, end


def with_faults(path: str, text: str) -> tuple[str, list[Fault]]:
    """The source with all of its faults behind switches, on the same lines; and those faults."""
    source = Source(text)
    faults: list[Fault] = []
    insertions: list[tuple[int, str]] = []
    seen: Counter[str] = Counter()

    def add(first: int, last: int, kinds: list[str]) -> tuple[int, int, int]:
        begin, end = source.tokens[first].start(), source.tokens[last].end()
        code = " ".join(text[begin:end].split())
        seen[code] += 1
        number = zlib.crc32(f"{path} {seen[code]} {code}".encode()) & ~1
        faults.extend(Fault(number + i, path, text.count("\n", 0, begin) + 1, kind, code[:100]) for i, kind in enumerate(kinds))
        return number, begin, end

    for first, last in source.conditions():
        number, begin, end = add(first, last, ["never true", "always true"])
        switch = f"::baton::mutation::condition<{number}U>(static_cast<bool>("
        if declared := source.top_level(first, last, "="):
            insertions.append((end, f"; {switch}{source.words[declared[0] - 1]}))"))
        else:
            insertions += [(begin, switch), (end, "))")]
    for first, last in source.calls():
        number, begin, end = add(first, last, ["not called"])
        insertions += [(begin, f"{{ if (!::baton::mutation::isOn<{number}U>()) "), (end, " }")]
    changed = text
    for at, inserted in sorted(insertions, reverse=True):
        changed = changed[:at] + inserted + changed[at:]
    return SWITCHES + changed, sorted(faults, key=lambda fault: fault.line)
