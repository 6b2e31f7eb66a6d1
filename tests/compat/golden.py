# SPDX-FileCopyrightText: 2026 The Baton authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Asks the real service for every JSON answer it has, and compares each with the one that is stored.

golden/ has a folder for each way the service is started. Of its files, `backend.json` fills the backend (see backend.py),
`service.json` has `config` (further keys), `arguments` (flags) and `ready` (paths to ask until they answer 200 with
something); every other file is a case:

- `get`: the path, where `{port}` is the service's own; `headers`: to send with it; `before`: paths to ask first,
- `shape`: what it answers, see shapes.py; `APIResponse:T` is the wrapper with T as Details,
- `status` and `type` where they are not 200 and the usual type,
- `answer`: the JSON, see comparing.py.

The same answers hold on every engine. Every reading route that answers JSON must have a case, whether it is listed in
tests/data/api/routes.tsv or in the program's own catalogue, and every shape an answer that shows it.
"""

import contextlib
import datetime
import difflib
import http.client
import json
import pathlib
import re
import socket
import sys
import tempfile
import time

HERE = pathlib.Path(__file__).resolve().parent
sys.path.insert(0, str(HERE.parent))

import backend  # noqa: E402  the path is set above
import comparing  # noqa: E402
import shapes  # noqa: E402
from harness import Baton  # noqa: E402

FOLDER, ROUTES = HERE / "golden", HERE.parent / "data" / "api" / "routes.tsv"
USUAL_TYPE = "application/json; charset=UTF-8"
# Routes that read and answer something else than JSON, or do not exist in Baton (resources/docs/reference/differences.md).
NOT_JSON = re.compile(r"/web(/|$)|/$|/debug/pprof|/health/|/metrics")
# Baton's own shapes, which orchestrator does not have: tests/unit/api has them.
OWN = re.compile(r"/api/v2/|/api/openapi\.json")


def read(path: pathlib.Path, otherwise=None):
    return json.loads(path.read_text(encoding="utf-8")) if path.is_file() else otherwise


def services(names: list[str]) -> dict[str, list[str]]:
    """The chosen cases of each service: `golden/SERVICE/CASE`, all when no name is given."""
    chosen = {}
    for folder in sorted(path for path in FOLDER.iterdir() if path.is_dir()):
        cases = sorted(path.stem for path in folder.glob("*.json") if path.stem not in ("backend", "service"))
        chosen[folder.name] = [case for case in cases if not names or f"golden/{folder.name}/{case}" in names]
    return chosen


class Service:
    """One service of golden/, running on a filled backend."""

    def __init__(self, name: str, baton: Baton, store, filled: datetime.datetime, version: str) -> None:
        self._folder, self._baton = FOLDER / name, baton
        sqlite = store.settings["BackendDB"] == "sqlite"
        where = (store.settings["SQLite3DataFile"] if sqlite
                 else "{MySQLOrchestratorHost}:{MySQLOrchestratorPort}".format(**store.settings))
        facts = {"host": socket.gethostname(), "version": version, "backend": where}
        self._comparing = comparing.Comparing(sqlite, filled, facts, lambda case: self._case(case)["answer"])
        self._checker = shapes.Checker(sqlite)

    @property
    def met(self) -> set[str]:
        return self._checker.met

    def _case(self, name: str) -> dict:
        return read(self._folder / f"{name}.json")

    def prepare(self, description: dict) -> None:
        for path in description.get("ready", []):
            deadline = time.monotonic() + 20
            while (answer := self._ask(path, {}))[0] != 200 or answer[2] == b"null":
                if time.monotonic() > deadline:
                    raise TimeoutError(f"{path} answers {answer}")
                time.sleep(0.02)

    def _ask(self, path: str, headers: dict) -> tuple[int, str, bytes]:
        connection = http.client.HTTPConnection(self._baton.client.host, self._baton.client.port, timeout=20)
        with contextlib.closing(connection):
            connection.request("GET", path, headers=headers)
            answer = connection.getresponse()
            return answer.status, answer.getheader("Content-Type", ""), answer.read()

    def reading_paths(self) -> set[str]:
        """What the program says it has to read, in the words of routes.tsv."""
        catalogue = json.loads(self._ask("/api/openapi.json", {})[2])["paths"]
        return {re.sub(r"\{(\w+)\}", r":\1", path) for path, item in catalogue.items()
                if item.get("get", {}).get("x-right") == "read" and not OWN.match(path)}

    def run(self, name: str) -> list[str]:
        """What is wrong; empty when the case passes."""
        case = self._case(name)
        for path in case.get("before", []):
            self._ask(path, {})
        path = case["get"].replace("{port}", str(self._baton.client.port))
        status, kind, body = self._ask(path, case.get("headers", {}))
        wrong = [f"{what} wanted {wanted}, found {found}"
                 for what, wanted, found in (("status", case.get("status", 200), status),
                                             ("type", case.get("type", USUAL_TYPE), kind)) if wanted != found]
        if re.search(rb"[<>&\n]", body):
            wrong.append("the answer has an unescaped <, > or &, or a new line")
        found = json.loads(body)
        shape, _, details = case["shape"].partition(":")
        wrong += self._checker.check(shape, found)
        if details and isinstance(found, dict):
            wrong += self._checker.check(details, found.get("Details"), "Details")
        return wrong + self._differences(case["answer"], found)

    def _differences(self, stored, found) -> list[str]:
        wanted = self._comparing.expanded(stored)
        return list(difflib.unified_diff(comparing.lines(wanted), comparing.lines(self._comparing.masked(wanted, found)),
                                         "wanted", "found", lineterm=""))


@contextlib.contextmanager
def started(name: str, binary: str, engine, common: dict, version: str):
    description = read(FOLDER / name / "service.json", {})
    filled = datetime.datetime.now(datetime.timezone.utc).replace(microsecond=0)
    with tempfile.TemporaryDirectory(prefix="baton-golden-") as folder, engine.backend() as store:
        backend.fill(store, backend.describe(FOLDER / name / "backend.json"), filled)
        settings = common | store.settings | description.get("config", {})
        baton = Baton(binary=binary, settings=settings, folder=folder)
        try:
            baton.start(arguments=description.get("arguments"))
            service = Service(name, baton, store, filled, version)
            service.prepare(description)
            yield service
        finally:
            baton.stop_surely()


def outcomes(binary: str, engine, common: dict, version: str, names: list[str]):
    """(name, what is wrong) of each chosen case."""
    met: set[str] = set()
    reading: set[str] = set()
    for name, cases in services(names).items():
        if not cases:
            continue
        try:
            with started(name, binary, engine, common, version) as service:
                for case in cases:
                    yield f"golden/{name}/{case}", guarded(service, case)
                met |= service.met
                reading |= service.reading_paths()
        except Exception as error:  # a service that cannot be had fails all that is left of it
            yield f"golden/{name}", [f"{type(error).__name__}: {error}"]
    if not names:
        yield "golden/every-route", routes_without_case(reading)
        yield "golden/every-shape", [f"no answer shows {shape}" for shape in sorted(set(shapes.SHAPES) - met)]


def guarded(service: Service, case: str) -> list[str]:
    try:
        return service.run(case)
    except Exception as error:  # one case that cannot be run is one failure
        return [f"{type(error).__name__}: {error}"]


def routes_without_case(reading: set[str]) -> list[str]:
    """Reading routes that answer JSON and that no case asks for."""
    routes = [line.split("\t") for line in ROUTES.read_text(encoding="utf-8").splitlines() if not line.startswith("#")]
    listed = {path: right for method, path, _, right in routes if method == "GET"}
    wanted = reading | {path for path, right in listed.items() if right == "read"}
    patterns = [(path, pattern(path)) for path in [*listed, *sorted(reading - set(listed))]]
    asked = set()
    for service, cases in services([]).items():
        for case in cases:
            path = read(FOLDER / service / f"{case}.json")["get"].partition("?")[0]
            asked.add(next((route for route, form in patterns if form.fullmatch(path)), None))
    return [f"{path} has no case" for path in sorted(wanted - asked) if not NOT_JSON.match(path)]


def pattern(route: str) -> re.Pattern:
    """A route's path as a regular expression; the first route that matches answers."""
    return re.compile(re.sub(r":\w+", "[^/]+", route.replace("{StatusEndpoint}", "/golden-status")) + "/?")
