# SPDX-FileCopyrightText: 2026 The Baton authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Sets a sandbox up as a new user does: `baton init`, `baton prepare`, and the lines for my.cnf that it asks for."""

import json
import subprocess
from typing import Any

from harness import BatonError
from sandbox import Sandbox, process, topology
from system.setup.newuser import ADMIN_PASSWORD, RESOURCES, prepare_servers

from .view import ALIAS

START_LIMIT = 180  # seconds
STEPS_ARE_LEFT = 5  # the exit code of `baton prepare`


def prepare(sandbox: Sandbox, program: str, policy: str, host: str) -> dict[str, Any]:
    """Returns the configuration that was written."""
    config, password = sandbox.folder / "orchestrator.conf.json", sandbox.folder / "admin.txt"

    def as_administrator(*words: str) -> str:
        argv = [program, *words, "-admin-user", "admin", "-admin-password-file", str(password), "-yes", "-config", str(config)]
        done = sandbox.run_in(host, argv, stdin=subprocess.DEVNULL, capture_output=True, text=True, timeout=START_LIMIT * process.PATIENCE)
        if done.returncode not in (0, STEPS_ARE_LEFT):
            raise BatonError(f"baton {words[0]} exits with {done.returncode}:\n{done.stdout}{done.stderr}")
        return done.stdout
    prepare_servers(sandbox)
    shipped = (RESOURCES / "packaging/orchestrator.conf.json.in").read_text(encoding="utf-8")
    config.write_text(shipped.replace("@state@", str(sandbox.folder)), encoding="utf-8")
    password.write_text(ADMIN_PASSWORD + "\n", encoding="utf-8")
    as_administrator("init", "-i", sandbox.master.address, "-alias", ALIAS, "-auto-failover", "yes", "-durability", policy)
    left = json.loads(as_administrator("prepare", "--json"))["left"]
    for step in left:
        if step["action"] not in ("my.cnf", "restart", "switchover"):
            raise BatonError(f"baton prepare leaves a step that this test does not know: {step}")
        for node in map(sandbox.node, step["servers"] if step["action"] == "my.cnf" else ()):
            with node.my_cnf.open("a", encoding="utf-8") as file:
                file.write("\n".join(step["lines"]) + "\n")
    if any(step["action"] == "restart" for step in left):
        _restart_servers(sandbox)
    return json.loads(config.read_text(encoding="utf-8"))


def _restart_servers(sandbox: Sandbox) -> None:
    """No application writes yet, so the master needs no switchover for that."""
    for node in reversed(sandbox.nodes):
        node.fault("stop")
    for node in sandbox.nodes:
        node.fault("start")
    sandbox.master.sql("SET GLOBAL read_only = OFF")
    for node in sandbox.nodes[1:]:
        topology.caught_up(node, sandbox.master, START_LIMIT)
