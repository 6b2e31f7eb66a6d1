# SPDX-FileCopyrightText: 2026 The Baton authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Rules that read a file's text: sizes, licence lines, marks, paths, skips, links."""

import ast
import posixpath
import re

from .sources import ROOT, Problem, Source

LIMIT = 600
SPDX = ("SPDX-FileCopyrightText: 2026 The Baton authors", "SPDX-License-Identifier: GPL-3.0-or-later")
MARK = re.compile(r"\bTODO\b(?!\s*\(?#\d+)|\b(?:FIXME|XXX|HACK)\b|\bnot (?:yet )?implemented\b")
REGISTRY = re.compile(r"registry\.npmjs\.|\bnpmjs\.(?:com|org)|(?:deb|ftp|security|snapshot)\.debian\.org|\bpypi\.org|\banaconda\.org"
                      r"|pythonhosted\.org|\bcrates\.io|proxy\.golang\.org|repo\.mysql\.com", re.IGNORECASE)
MACHINE_PATH = re.compile(r"(?<![\w.$}~])/(?:work|root|home/\w+)/\w")
SKIP = re.compile(r"\bQSKIP\s*\(\s*(?!\"[^\"]{8,}|qPrintable|.*\.toUtf8)")
WAIT = re.compile(r"QTest::qWait\(|QThread::[mu]?sleep\(|\bsleep_for\(|\bsleep_until\(")
OWN_WAIT_OR_CLICK = re.compile(r"\b(?:QTRY_(?!VERIFY\(|COMPARE\()\w+|qWaitFor|tryVerify|tryCompare|mouseClick)\((?!\))")
# What a call returns by value is gone before the loop's first turn, and with it what it kept alive.
BORROWED = re.compile(r"\bfor \(.* : .*\)->\w+\)\s*\{?\s*$|&\s*\w+ = [^;]*\)->\w+;")
MD_LINK = re.compile(r"\]\(([^)#\s]+)(?:#[^)]*)?\)")
ADDRESS = re.compile(r"\w+://\S+")
PAGE = re.compile(r"(?<![\w./*-])[\w./-]*\w\.md\b")
# A paper by its name in capitals, or a numbered decision or section of one: `(S6)`, `see D8`.
PAPER = re.compile(r"\b(?:DESIGN|HOUSE)\b(?!\.md)|(?:(?<!\w)\(|\b[Ss]ee )[DS]\d{1,2}\b|\b[DS]\d{1,2}, [DS]\d{1,2}\b")


FIXED = re.compile(r"\w\((?:settings\.now\(\)|configured), ?|(?<!settings)\((?:settings\.now\(\)|configured)\)")


def _matches(sources, pattern, text, wanted=lambda source: True) -> list[Problem]:
    return [Problem(source.path, number, f"{text}: {line.strip()[:100]}")
            for source in sources if wanted(source) and not source.path.startswith("tests/lint/")
            for number, line in enumerate(source.lines, 1) if pattern.search(line)]


def sizes(sources: list[Source]) -> list[Problem]:
    found = []
    for source in sources:
        if source.is_code and len(source.lines) > LIMIT:
            found.append(Problem(source.path, 0, f"{len(source.lines)} lines; the limit is {LIMIT}: split it by what it does"))
    return found


def licences(sources: list[Source]) -> list[Problem]:
    return [Problem(source.path, 0, f"lacks the line '{line}'") for source in sources if source.is_code
            for line in SPDX if not any(line in top for top in source.lines[:5])]


def marks(sources: list[Source]) -> list[Problem]:
    return _matches(sources, MARK, "unfinished work names its issue (TODO #12), or is not committed",
                    lambda s: s.is_code or s.suffix == ".md")


def registries(sources: list[Source]) -> list[Problem]:
    return _matches(sources, REGISTRY, "names a package registry's host; the package tool of the machine knows it")


def machine_paths(sources: list[Source]) -> list[Problem]:
    return _matches(sources, MACHINE_PATH, "a path of one machine")


def reloads(sources: list[Source]) -> list[Problem]:
    return _matches(sources, FIXED, "made once: with settings.of(part, ...) the part hears of every reload",
                    lambda s: s.path == "server/wiring/services.cpp")


def skips(sources: list[Source]) -> list[Problem]:
    return _matches(sources, SKIP, "QSKIP says by name what is skipped and why, in a text of its own",
                    lambda s: s.suffix == ".cpp")


def borrowed(sources: list[Source]) -> list[Problem]:
    return _matches(sources, BORROWED, "a reference into what a call returned may outlive it; keep what it returned first",
                    lambda s: s.suffix in (".cpp", ".h"))


def waits(sources: list[Source]) -> list[Problem]:
    return _matches(sources, WAIT, "waits for time to pass; wait for the condition",
                    lambda s: s.suffix == ".cpp" and s.path.startswith("tests/"))


def test_helpers(sources: list[Source]) -> list[Problem]:
    return _matches(sources, OWN_WAIT_OR_CLICK, "use QTRY_VERIFY, QTRY_COMPARE, waitUntil(), waitForValue() or click()",
                    lambda s: s.path.startswith(("tests/unit/", "tests/qml/tst_")))


def headers(sources: list[Source]) -> list[Problem]:
    found = []
    for source in sources:
        if source.suffix != ".h":
            continue
        if "#pragma once" not in source.lines[:6]:
            found.append(Problem(source.path, 0, "a header begins with #pragma once, after the licence lines"))
        for number, line in enumerate(source.lines, 1):
            if line.startswith("using namespace") and "std::chrono_literals" not in line:
                found.append(Problem(source.path, number, "a header opens no namespace for those who include it"))
    return found


def registered(sources: list[Source]) -> list[Problem]:
    """A Qt Test class that does not register itself never runs."""
    found = []
    for source in sources:
        if source.suffix != ".cpp" or not source.path.startswith("tests/"):
            continue
        for name in re.findall(r"^class (Tst\w+)\b.*: public QObject", source.text, re.MULTILINE):
            if not re.search(rf"BATON_TEST(_IN_VIRTUAL_TIME)?\({name}\)", source.text):
                found.append(Problem(source.path, 0, f"{name} is never registered: add BATON_TEST({name})"))
    return found


def python(sources: list[Source]) -> list[Problem]:
    found = []
    for source in sources:
        if source.suffix == ".py":
            try:
                ast.parse(source.text, source.path, feature_version=(3, 11))
            except SyntaxError as error:
                found.append(Problem(source.path, error.lineno or 0, f"does not parse: {error.msg}"))
    return found


def document_links(sources: list[Source]) -> list[Problem]:
    """Relative links in documents lead to files that exist."""
    known = {source.path for source in sources} | {"LICENSE"}
    folders = {posixpath.dirname(path) for path in known}
    found = []
    for source in sources:
        if source.suffix != ".md":
            continue
        for number, line in enumerate(source.lines, 1):
            for target in MD_LINK.findall(line):
                path = posixpath.normpath(posixpath.join(posixpath.dirname(source.path), target))
                if "://" not in target and path not in known and path not in folders and not (ROOT / path).is_file():
                    found.append(Problem(source.path, number, f"links to {target}, which is not there"))
    return found


def papers(sources: list[Source]) -> list[Problem]:
    """Comments and documents cite only what a reader of the repository has. A page may be named by the end of its path."""
    pages = [f"/{source.path}" for source in sources if source.suffix == ".md"]

    def exists(name: str) -> bool:
        return any(page.endswith("/" + name.lstrip("./")) for page in pages)

    found = []
    for source in sources:
        if not (source.is_code or source.suffix == ".md") or source.path in ("tests/lint/texts.py", "tests/lint/examples.py"):
            continue
        for number, line in enumerate(source.lines, 1):
            named = PAGE.findall(ADDRESS.sub("", line)) if ".md" in line else []
            if PAPER.search(line) or not all(map(exists, named)):
                found.append(Problem(source.path, number, f"cites what is not in the repository; say it in place: {line.strip()[:100]}"))
    return found


MESSAGE_EXCEPTIONS = "tests/lint/messagematches.txt"
_MESSAGE = r"\b(?:m_)?(?:message|why|whyNot|warnings?|summary|remedy|[a-z]+\.outcome|sentence|description)"
MATCHES_MESSAGE = re.compile(_MESSAGE + r"\.(?:contains|includes|startsWith|endsWith|indexOf|section|filter)\((?!u'|\w+ =>)"
                             + r"|\.(?:test|exec|match)\([\w.]*" + _MESSAGE + r"\)")


def message_matches(sources: list[Source]) -> list[Problem]:
    """It goes by the names of variables, so it finds the usual cases and not all."""
    allowed = {line.split()[1]: int(line.split()[0]) for source in sources if source.path == MESSAGE_EXCEPTIONS
               for line in source.lines if line[:1].isdigit()}
    found = []
    for source in sources:
        if source.path.startswith(("model/", "server/", "app/", "qml/", "resources/web/")) and source.suffix != ".md":
            lines = [number for number, line in enumerate(source.lines, 1) if MATCHES_MESSAGE.search(line)]
            if len(lines) != allowed.get(source.path, 0):
                found.append(Problem(source.path, 0, f"matches a message in lines {lines}, and {MESSAGE_EXCEPTIONS} has "
                                                     f"{allowed.get(source.path, 0)}: decide by Error::reason"))
    return found
