# SPDX-FileCopyrightText: 2026 The Baton authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Every text of the console is there in every language, finished, with its placeholders."""

import ast
import pathlib
import re
import xml.etree.ElementTree as ElementTree

from .sources import Problem, Source

LANGUAGES = ("zh_CN", "zh_TW")
TEXT = re.compile(r'\bqsTr\(\s*("(?:[^"\\]|\\.)*")\s*(,\s*""\s*,)?')
PLACE = re.compile(r"%(?:\d|n)")


SERVICE = "translations/service.tsv"
VERDICTS = "translations/verdicts.tsv"
WORDINGS = "model/base/phrasetable.cpp"
WORDING = re.compile(r'\{u"([\w-]+)", u((?:".*?"\s*)+)\},')
LITERAL = re.compile(r'QStringLiteral\(\s*((?:"(?:[^"\\]|\\.)*"\s*)+)\)')
PHRASE = re.compile(r'\bPhrase\(\s*u((?:"(?:[^"\\]|\\.)*"\s*u?)+)\)')
VIEW = re.compile(r'(?<=[\s({])(?<!Phrase\()(u(?:u?"(?:[^\n"\\]|\\.)*"\s*)+)')
# The names of stages appear only in logs; the console shows steps.
STAGE = re.compile(r"(?:stage\(|only\(change,)\s*$")
# Arguments of the semi-sync step, not texts.
SWITCHES = ("master off", "replica on", "replica off")
WORD = re.compile(r"[A-Za-z]{2}")


def sentences(text: str, form: re.Pattern[str] = LITERAL) -> list[str]:
    """The texts in a planner's source, as they stand in the table."""
    found = []
    for literal in form.finditer(text):
        said = "".join(ast.literal_eval(part) for part in re.findall(r'"(?:[^"\\]|\\.)*"', literal[1]))
        said = said if form is PHRASE else said.strip(" ;,")
        if " " in said and WORD.search(said) and said not in SWITCHES and not STAGE.search(text[max(0, literal.start() - 40):literal.start()]):
            found.append(said)
    return found


def service_words(sources: list[Source]) -> list[Problem]:
    """service.tsv has every Phrase and every text of the planners and the analysis in every language, and none that the service lacks."""
    planners = [source for source in sources if source.path.startswith(("model/planning/", "model/gtid/transactions.", "model/doctor/"))
                and source.suffix == ".cpp" and source.name not in ("planjson.cpp", "changetext.cpp", "recovery.cpp")]
    wanted = {said for source in planners for said in sentences(source.text)}
    wanted |= {said for source in sources if source.path == "model/analysis/codes.cpp"
               for said in sentences(source.text) + sentences(source.text, VIEW)}
    service = [source for source in sources if source.path.startswith(("model/", "server/"))]
    wanted |= {said for source in service for said in sentences(source.text, PHRASE)}
    table = next((source.lines for source in sources if source.path == SERVICE), ["\t".join(("en", *LANGUAGES))])
    rows = [line.split("\t") for line in table]
    # Outside model/, only a Phrase keeps its arguments, so only fixed texts can be translated.
    known = wanted | {said for source in service for said in sentences(source.text) + sentences(source.text, VIEW)
                      if source.path.startswith("model/") or not PLACE.search(said)}
    found = [Problem(SERVICE, 0, f"lacks '{one}'") for one in sorted(wanted - {row[0] for row in rows})]
    if rows[0] != ["en", *LANGUAGES]:
        found.append(Problem(SERVICE, 1, "does not begin with its languages"))
    for number, row in enumerate(rows[1:], 2):
        places = {tuple(sorted(set(PLACE.findall(cell)))) for cell in row}
        if len(row) != len(rows[0]) or not all(row) or len(places) != 1:
            found.append(Problem(SERVICE, number, "is not the same in every language"))
        elif WORD.search(row[0]) and row[0].strip(" ;,") not in known and row[0] not in known:
            found.append(Problem(SERVICE, number, f"nobody says '{row[0]}'"))
    return found


def verdict_words(sources: list[Source]) -> list[Problem]:
    """Each row of phrasetable.cpp is translated by its code in verdicts.tsv."""
    by_path = {source.path: source for source in sources}
    texts = {code: "".join(re.findall(r'"(.*?)"', text)) for code, text in WORDING.findall(by_path[WORDINGS].text)}
    rows = {cells[0]: cells[1:] for cells in (line.split("\t") for line in by_path[VERDICTS].lines[1:])}
    found = [Problem(VERDICTS, 0, f"nobody says '{code}'") for code in rows if code not in texts]
    for code, text in texts.items():
        places = [set(PLACE.findall(cell)) for cell in rows.get(code, [])]
        if len(places) != len(LANGUAGES) or not all(one >= set(PLACE.findall(text)) for one in places):
            found.append(Problem(VERDICTS, 0, f"lacks '{code}' with its placeholders in every language"))
    return found


def messages(text: str) -> dict[tuple[str, str], ElementTree.Element]:
    """The messages of one catalogue by (context, source)."""
    found = {}
    for context in ElementTree.fromstring(text).iter("context"):
        for message in context.iter("message"):
            found[context.findtext("name", ""), message.findtext("source", "")] = message
    return found


def forms(message: ElementTree.Element) -> list[str]:
    translation = message.find("translation")
    if translation is None:
        return [""]
    several = [form.text or "" for form in translation.iter("numerusform")]
    return several or [translation.text or ""]


def check(path: str, catalogue: dict, wanted: set[tuple[str, str]]) -> list[Problem]:
    found = [Problem(path, 0, f"lacks {context}: '{source}'") for context, source in sorted(wanted - set(catalogue))]
    for (context, source), message in catalogue.items():
        translation = message.find("translation")
        if translation is None or translation.get("type") or not all(forms(message)):
            found.append(Problem(path, 0, f"unfinished {context}: '{source}'"))
            continue
        for form in forms(message):
            lost = set(PLACE.findall(source)) ^ set(PLACE.findall(form))
            if lost:
                found.append(Problem(path, 0, f"{context}: '{source}' and its translation differ in {', '.join(sorted(lost))}"))
    return found


def used(sources: list[Source]) -> tuple[set[tuple[str, str]], set[tuple[str, str]]]:
    """(all texts, those with plurals) that QML asks for, by (context, source)."""
    every, plural = set(), set()
    for source in sources:
        if source.suffix != ".qml" or not source.path.startswith("qml/"):
            continue
        for text, counted in TEXT.findall(source.text):
            key = pathlib.PurePosixPath(source.path).stem, ast.literal_eval(text)
            every.add(key)
            if counted:
                plural.add(key)
    return every, plural


def translations(sources: list[Source]) -> list[Problem]:
    every, plural = used(sources)
    catalogues = {source.path: source.text for source in sources if source.suffix == ".ts"}
    found = []
    for language, wanted in [(language, every) for language in LANGUAGES] + [("en", plural)]:
        path = f"translations/baton_{language}.ts"
        if path in catalogues:
            found += check(path, messages(catalogues[path]), wanted)
        elif wanted:
            found.append(Problem(path, 0, "is not there"))
    return found
