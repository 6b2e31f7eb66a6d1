# SPDX-FileCopyrightText: 2026 The Baton authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Configuration files like those that orchestrator's manual and its users publish: new users of Baton bring such a file.

`config --check` says of published/NAME.json what NAME.expected holds, each line `error:LINE: …` or `warning:LINE: …` (a regular
expression); without that file it has nothing to say. Then the service runs on a copy that has the files which the sample names,
a backend of its own, and no address outside this machine.
"""

import base64
import functools
import importlib.util
import json
import os
import pathlib
import re
import socket
import ssl
import subprocess
import tempfile

from service import PATIENCE, Service, environment, status

HERE = pathlib.Path(__file__).resolve().parent
SECRETS = {"ORC_BACKEND_PASSWORD": "backend-pass", "ORC_TOPOLOGY_PASSWORD": "watch-pass"}
ADDRESSES = ("MySQLOrchestratorHost", "GraphiteAddr", "ConsulAddress", "ZkAddress")
# Ends of keys and the file, made by the test, that each of them gets.
FILES = {"CredentialsConfigFile": "account.cnf", "SSLCAFile": "ca.pem", "SSLCertFile": "server.pem",
         "SSLPrivateKeyFile": "server.key"}


@functools.cache
def listener() -> socket.socket:
    """Stands for every other service that a sample names: accepts connections and says nothing."""
    return socket.create_server(("127.0.0.1", 0))


def make_certificates(folder: pathlib.Path) -> None:
    spec = importlib.util.spec_from_file_location("certificates", HERE.parent / "support/certificates.py")
    assert spec and spec.loader
    certificates = importlib.util.module_from_spec(spec)
    spec.loader.exec_module(certificates)
    certificates.make(folder)


def at_home(settings: dict) -> dict:
    """The same settings for this machine alone."""
    home = settings | {"ListenAddress": "127.0.0.1:0", "BackendDB": "sqlite", "SQLite3DataFile": "store.sqlite3"}
    home |= {key: f"127.0.0.1:{listener().getsockname()[1]}" for key in ADDRESSES if settings.get(key)}
    if settings.get("ServeAgentsHttp"):
        home["AgentsServerPort"] = "127.0.0.1:0"
    if settings.get("RaftEnabled"):  # a group of one, on a loopback address of this process's own
        host = f"127.77.{os.getpid() >> 8 & 255}.{os.getpid() & 255}"
        home |= {"RaftDataDir": "raft", "RaftBind": host, "RaftAdvertise": host, "RaftNodes": [host]}
    for end, file in FILES.items():
        home |= {key: file for key, value in settings.items() if key.endswith(end) and value}
    return home


def checked(file: pathlib.Path, baton: str) -> list[str]:
    done = subprocess.run([baton, "config", "--check", file.name], capture_output=True, text=True, cwd=file.parent,
                          env=environment("/nowhere") | SECRETS, stdin=subprocess.DEVNULL, timeout=PATIENCE, check=False)
    found = [line.replace(f": {file.name}", "", 1) for line in (done.stderr + done.stdout).splitlines()
             if line.startswith(("error: ", "warning: "))]
    expected = file.with_suffix(".expected")
    patterns = expected.read_text(encoding="utf-8").splitlines() if expected.exists() else []
    code = int(any(pattern.startswith("error:") for pattern in patterns))
    good = len(found) == len(patterns) and all(map(re.match, patterns, found)) and done.returncode == code
    return [] if good else [f"exit code {done.returncode}, wanted {code} and:", *patterns, "found:", done.stderr, done.stdout]


def started(settings: dict, baton: str) -> list[str]:
    with tempfile.TemporaryDirectory(prefix="baton-config-") as name:
        folder = pathlib.Path(name)
        home = at_home(settings)
        (folder / "account.cnf").write_text("[client]\nuser = watcher\npassword = watch-pass\n", encoding="utf-8")
        if "server.pem" in home.values():
            make_certificates(folder)
        config = folder / "orchestrator.conf.json"
        config.write_text(json.dumps(home), encoding="utf-8")
        tls = None
        if home.get("UseSSL"):
            tls = ssl.create_default_context(cafile=str(folder / "ca.pem"))
            tls.load_cert_chain(folder / "dba.pem", folder / "dba.key")
        user = f"{home.get('HTTPAuthUser', '')}:{home.get('HTTPAuthPassword', '')}"
        path = f"{home.get('URLPrefix', '')}/api/clusters".lstrip("/")
        service = Service(baton, config, SECRETS)
        try:
            answer = status(service.port(), path, base64.b64encode(user.encode()).decode(), tls)
        finally:
            code = service.stop()
        complaints = [line for line in service.lines if re.search(r" (ERROR|FATAL) |not a known key", line)]
        good = (code, answer, complaints) == (0, 200, [])
        return [] if good else [f"exit code {code}, {path} is answered {answer}", *service.lines]


def published(file: pathlib.Path, baton: str) -> list[str]:
    settings = json.loads(file.read_text(encoding="utf-8"))
    return checked(file, baton) + started(settings, baton)
