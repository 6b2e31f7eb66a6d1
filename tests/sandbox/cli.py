# SPDX-FileCopyrightText: 2026 The Baton authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""The command line of the sandbox."""

import argparse
import json
import os
import signal
import sys

from .backends import run_beside
from .build import TIMEOUTS
from .errors import SandboxError
from .flavours import FLAVOURS, flavour
from .flavours.base import IS_READ_ONLY
from .node import FAULTS, Node
from .sandbox import Sandbox
from .shapes import SHAPES


def main(arguments: list[str]) -> int:
    """Runs one command; returns its exit code. Raises SandboxError."""
    signal.signal(signal.SIGTERM, lambda *_: sys.exit(143))
    options = _parser().parse_args(arguments)
    try:
        return options.run(options) or 0
    except KeyboardInterrupt:
        return 130
    except BrokenPipeError:
        return 0


def _parser() -> argparse.ArgumentParser:
    parser = argparse.ArgumentParser(prog="sandbox", description="Replication topologies of real servers.")
    commands = parser.add_subparsers(required=True, metavar="COMMAND")

    def command(name: str, run, text: str, *positional: str) -> argparse.ArgumentParser:
        added = commands.add_parser(name, help=text, description=text)
        added.set_defaults(run=run)
        for argument in positional:
            added.add_argument(argument, metavar=argument.upper())
        return added

    fetch = command("fetch", _fetch, "Make flavours available (69: one cannot be had).")
    fetch.add_argument("flavors", nargs="+", metavar="FLAVOR", choices=list(FLAVOURS))
    fetch.add_argument("--refresh", action="store_true", help="fetch again although it is there")
    up = command("up", _up, "Start servers.", "name")
    up.add_argument("--flavor", choices=list(FLAVOURS), default="mariadb")
    up.add_argument("--nodes", type=int, default=4)
    up.add_argument("--shape", choices=SHAPES, default="star")
    up.add_argument("--gtid", choices=("on", "off"), default="on")
    up.add_argument("--semi-sync", action="store_true")
    up.add_argument("--timeouts", choices=TIMEOUTS, default="shipped")
    up.add_argument("--netns", action="store_true", help="a network namespace for every node (root only)")
    up.add_argument("--base-port", type=int, default=22001)
    up.add_argument("--bind", help="listen on another address than 127.0.0.1")
    up.add_argument("--replace", action="store_true", help="end a sandbox of that name first")
    up.add_argument("--baton", help="the baton binary, asked for its grants (default: $BATON_BIN)")
    up.add_argument("--grants", help="a file with those grants instead (default: $BATON_GRANTS)")
    up.add_argument("--option", action="append", default=[], metavar="OPTION",
                    help="one more of every server's, as --option=--ssl-ca=FILE; may be given again")
    up.add_argument("--json", action="store_true", help="print the state as JSON")
    command("down", _down, "End servers and remove their data.").add_argument("names", nargs="+", metavar="NAME")
    command("list", _list, "List sandboxes.")
    command("status", _status, "Show a sandbox.", "name").add_argument("--json", action="store_true")
    fault = command("fault", _fault, "Do something to a server.", "name", "node")
    fault.add_argument("what", choices=FAULTS)
    sql = command("sql", _sql, "Run SQL as root over the unix socket.", "name", "node", "text")
    sql.add_argument("--json", action="store_true")
    command("cut", _cut, "Drop packets between two members (a node, ctl, all).", "name", "one", "other")
    command("mend", _mend, "Undo cut.", "name", "one", "other")
    beside = command("beside", _beside, "Run a command beside a server of each backend engine (BATON_TEST_BACKENDS).")
    beside.add_argument("--baton", help="the baton binary, asked for its grants (default: $BATON_BIN)")
    beside.add_argument("argv", nargs=argparse.REMAINDER, metavar="-- CMD ...")
    execute = command("exec", _exec, "Run a command where a node or Baton (ctl) lives.", "name", "member")
    execute.add_argument("argv", nargs=argparse.REMAINDER, metavar="-- CMD ...")
    return parser


def _say(text: str) -> None:
    print(f"sandbox: {text}", file=sys.stderr, flush=True)


def _fetch(options) -> int:
    code = 0
    for name in options.flavors:
        try:
            flavour(name).fetch(_say, options.refresh)
        except SandboxError as error:
            _say(f"{name}: {error}")
            code = max(code, error.exit_code) if code in (0, 69) and error.exit_code == 69 else 1
    return code


def _up(options) -> None:
    sandbox = Sandbox.up(options.name, flavor=options.flavor, nodes=options.nodes, shape=options.shape,
                         gtid=options.gtid == "on", semi_sync=options.semi_sync, timeouts=options.timeouts,
                         netns=options.netns, base_port=options.base_port, grants=options.grants,
                         baton=options.baton, bind=options.bind, replace=options.replace,
                         options=tuple(options.option), say=_say)
    _show(sandbox, options.json)


def _show(sandbox: Sandbox, as_json: bool) -> None:
    if as_json:
        print(json.dumps(sandbox.state(), indent=1))
        return
    kept = sandbox.settings
    words = [kept.get("flavor", "?"), kept.get("version", "?"), kept.get("shape", "?"),
             "GTID" if kept.get("gtid") else "file and position", f"timeouts {kept.get('timeouts', '?')}"]
    print(f"{sandbox.name}: {', '.join(words + (['semi-sync'] if kept.get('semi_sync') else []))}")
    rows = [("name", "address", "began as", "source", "pid", "process", "now")]
    for node in sandbox.nodes:
        rows.append((node.name, node.address, node.role, node.source or "-", str(node.pid or "-"), node.state, _now(node)))
    widths = [max(len(row[column]) for row in rows) for column in range(len(rows[0]))]
    for row in rows:
        print("  " + "  ".join(cell.ljust(width) for cell, width in zip(row, widths)).rstrip())
    if kept.get("ctl"):
        print(f"  Baton and the writer live in the namespace {kept['ctl']}")
    print(f"  state: {sandbox.folder / 'state.json'}")


def _now(node: Node) -> str:
    """What the server says of itself, in a few words."""
    if node.state != "running":
        return "-"
    try:
        writable = "read-only" if node.value(f"SELECT {IS_READ_ONLY}", 5) else "writable"
        status = node.replica_status()
    except Exception as error:  # whatever it is, it belongs into the table
        return f"? {error}"
    if status is None:
        return writable
    failed = f" ({status.io_errno})" if status.io_errno else ""
    return f"{writable}, from port {status.source_port}: IO {status.io}{failed}, SQL {status.sql}"


def _down(options) -> None:
    for name in options.names:
        Sandbox.get(name).down()


def _list(_) -> None:
    for sandbox in Sandbox.all():
        states = [node.state for node in sandbox.nodes]
        print(f"{sandbox.name}\t{sandbox.settings.get('flavor', '?')}\t{len(states)} nodes, "
              f"{states.count('running')} running\t{sandbox.folder}")


def _status(options) -> None:
    _show(Sandbox.get(options.name), options.json)


def _fault(options) -> None:
    Sandbox.get(options.name).fault(options.node, options.what)


def _cut(options) -> None:
    Sandbox.get(options.name).cut(options.one, options.other)


def _mend(options) -> None:
    Sandbox.get(options.name).mend(options.one, options.other)


def _sql(options) -> None:
    rows = Sandbox.get(options.name).node(options.node).sql(options.text)
    if options.json:
        print(json.dumps(rows, default=str))
        return
    if rows:
        print("\t".join(rows[0]))
    for row in rows:
        print("\t".join("NULL" if value is None else str(value) for value in row.values()))


def _beside(options) -> int:
    argv = options.argv[1:] if options.argv[:1] == ["--"] else options.argv
    if not argv:
        raise SandboxError("beside: which command? sandbox beside -- CMD …")
    return run_beside(argv, options.baton)


def _exec(options) -> None:
    argv = options.argv[1:] if options.argv[:1] == ["--"] else options.argv
    if not argv:
        raise SandboxError("exec: which command? sandbox exec NAME ctl -- CMD …")
    argv = Sandbox.get(options.name).argv_in(options.member, argv)
    try:
        os.execvp(argv[0], argv)
    except OSError as error:
        raise SandboxError(f"cannot run {argv[0]}: {error}") from error
