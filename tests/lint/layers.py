# SPDX-FileCopyrightText: 2026 The Baton authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Which folders may include and link which others: includes follow the direction of the data."""

import re

from .sources import Problem, Source

# Inside the server a room may include rooms of a lower rank, never its equals.
RANKS = {"core": 0, "config": 1, "store": 2, "mysql": 2, "discovery": 3, "publishing": 3, "ha": 4, "steps": 5, "plans": 6,
         "recovery": 7, "usecases": 8, "background": 9, "api": 9, "cli": 9, "client": 8, "agents": 10, "main": 11}
# A directory of model/ may include only those before it.
MODEL_ORDER = ("base", "api", "text", "binlog", "topology", "gtid", "durability", "membership", "analysis", "planning", "json",
               "publishing", "jobs", "readiness", "doctor", "assessment", "drains")
MODEL_EXCEPTIONS = "tests/lint/modelorder.txt"
INCLUDE = re.compile(r'^\s*#\s*include\s+"([^"]+)"')
SYSTEM_INCLUDE = re.compile(r"^\s*#\s*include\s+<([^>]+)>")
# model/ is values and decisions: no objects with identity, no input or output, no clock, no thread.
NOT_IN_MODEL = re.compile(r"^(QObject|QFile|QDir|QProcess|QThread|QTimer|QTcp\w*|QUdp\w*|QNetwork\w*|QSql\w*|QSettings"
                          r"|QElapsedTimer|thread|mutex|fstream|iostream|Qt(Network|Sql|HttpServer|WebSockets|Test)/.*)$")
# Anything else at the top was put there by mistake, for example by a wrong redirection. Dot-files may be added.
TOP_LEVEL = {"app", "model", "qml", "resources", "server", "tests", "translations", "dev", "CMakeLists.txt", "CMakePresets.json",
             "README.md", "README.zh-CN.md", "CONTRIBUTING.md", "LICENSE"}
LIBRARY = re.compile(r"baton_add_library\(\s*(\w+)(.*?)\)", re.DOTALL)


def room_of(path: str) -> tuple[str, str]:
    """(area, room): ("model", ""), ("server", "store"), ("server", "main"), ("app", ""), ("tests", "")…

    server/wiring, which builds the service from its parts, is one room with main.
    """
    parts = path.split("/")
    if parts[0] == "server":
        return "server", parts[1] if len(parts) > 2 and parts[1] != "wiring" else "main"
    return parts[0], ""


def why_not(source: str, target: str) -> str:
    """Why `source` may not use `target` (both paths); empty when it may."""
    area, room = room_of(source)
    to_area, to_room = room_of(target)
    if area == "tests":
        return ""
    if to_area == "tests":
        return "only tests use tests/"
    if area == "model" and to_area != "model":
        return "model/ uses nothing but model/"
    if area == "server" and to_area not in ("model", "server"):
        return "server/ uses model/ and server/ only"
    if area == "app" and to_area not in ("model", "app"):
        return "app/ uses model/ and app/ only"
    if area == to_area == "server" and room != to_room:
        if room not in RANKS or to_room not in RANKS:
            return f"server/{room if room not in RANKS else to_room} is no module with a place in the order"
        if RANKS[to_room] >= RANKS[room]:
            return f"server/{room} stands before or beside server/{to_room}: core → config → store, mysql → discovery, publishing " \
                   "→ ha → steps → plans → recovery → usecases → background, api, cli → agents → main"
    return ""


def top_level(sources: list[Source]) -> list[Problem]:
    tops = {source.path.split("/")[0] for source in sources}
    return [Problem(top, 0, "has no place at the top level") for top in sorted(tops - TOP_LEVEL) if not top.startswith(".")]


def includes(sources: list[Source]) -> list[Problem]:
    found = []
    known = {source.path for source in sources}
    for source in sources:
        if not source.is_cpp:
            continue
        for number, line in enumerate(source.lines, 1):
            system = SYSTEM_INCLUDE.match(line)
            if system and source.path.startswith("model/") and NOT_IN_MODEL.match(system[1]):
                found.append(Problem(source.path, number, f"<{system[1]}>: model/ holds values and decisions only"))
            match = INCLUDE.match(line)
            if not match or match[1].endswith(".moc"):
                continue
            if match[1] not in known:
                found.append(Problem(source.path, number, f'"{match[1]}" is not a path from the root of the repository'))
                continue
            why = why_not(source.path, match[1])
            if why:
                found.append(Problem(source.path, number, f'includes "{match[1]}": {why}'))
    return found


def model_order(sources: list[Source]) -> list[Problem]:
    allowed = {line for source in sources if source.path == MODEL_EXCEPTIONS for line in source.lines if not line.startswith("#")}
    found, wrong = [], set()
    for source in sources:
        if not source.path.startswith("model/") or source.path == "model/CMakeLists.txt":
            continue
        directory = source.path.split("/")[1]
        if directory not in MODEL_ORDER:
            found.append(Problem(source.path, 0, "is in none of the directories of MODEL_ORDER"))
            continue
        later = tuple(f"model/{name}/" for name in MODEL_ORDER[MODEL_ORDER.index(directory) + 1:])
        for number, line in enumerate(source.lines, 1):
            if (match := INCLUDE.match(line)) and match[1].startswith(later):
                wrong.add(pair := f"{source.path} {match[1]}")
                if pair not in allowed:
                    found.append(Problem(source.path, number, f'includes "{match[1]}", which comes later in MODEL_ORDER'))
    return found + [Problem(MODEL_EXCEPTIONS, 0, f"remove '{pair}': that include is gone") for pair in sorted(allowed - wrong)]


def links(sources: list[Source]) -> list[Problem]:
    """A library's links are its permission to include, so they run the same way."""
    home = {}
    asked = []
    for source in sources:
        if source.name != "CMakeLists.txt" or source.path.startswith("tests/"):
            continue
        for match in LIBRARY.finditer(source.text):
            home[match[1]] = source.path
            line = source.text.count("\n", 0, match.start()) + 1
            linked = re.search(r"\bLINK\b(.*)", match[2], re.DOTALL)
            asked += [(source.path, line, name) for name in re.findall(r"\bbaton_\w+", linked[1] if linked else "")]
    found = []
    for path, line, name in asked:
        if name not in home:
            found.append(Problem(path, line, f"links {name}, which no module declares"))
        elif why_not(path, home[name]):
            found.append(Problem(path, line, f"links {name}: {why_not(path, home[name])}"))
    return found


def listed(sources: list[Source]) -> list[Problem]:
    """Every C++ file is named in a CMake file of its folder or one above, or by its path in another one; other files are dead."""
    cmake = {s.path: s.text for s in sources if s.name == "CMakeLists.txt" or s.suffix == ".cmake"}
    found = []
    for source in sources:
        if source.suffix != ".cpp":
            continue
        name = re.compile(r"(?<![\w.])" + re.escape(source.name) + r"(?![\w.])")
        above = source.path.rsplit("/", 1)[0] + "/"
        if not any((above.startswith(path.rpartition("/")[0]) and name.search(text)) or source.path in text
                   for path, text in cmake.items()):
            found.append(Problem(source.path, 0, "is in no CMakeLists.txt: list it, or remove it"))
    return found


NAMESPACE = re.compile(r"^(inline )?namespace ([\w:]+) \{$")
DEFINED = re.compile(r"^(?:class|struct)\s+(\w+)\b[^;]*$")


def names(sources: list[Source]) -> list[Problem]:
    """The linker treats two classes of the same name as one, and takes each function from either of them, without an error."""
    found, seen = [], {}
    for source in sources:
        top = source.path.split("/")[0]
        if source.suffix != ".h" or top == "tests":
            continue
        programs = ("app", "server") if top == "model" else (top,)  # the console and the service are two
        inside = ""
        for number, line in enumerate(source.lines, 1):
            opened, defined = NAMESPACE.match(line), DEFINED.match(line)
            inside = opened[2] if opened else inside
            if not defined:
                continue
            name = f"{inside}::{defined[1]}"
            others = {seen.setdefault((name, program), source.path) for program in programs} - {source.path}
            found += [Problem(source.path, number, f"{name} is another class in {other}") for other in sorted(others)]
    return found
