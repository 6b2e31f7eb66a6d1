# SPDX-FileCopyrightText: 2026 The Baton authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""./dev demo: real servers, a dead master, a new master; or, with --drill, a drill."""

import argparse
import contextlib
import os
import signal
import sys

from harness import ApiError, Baton, BatonError, RaftGroup
from sandbox import Sandbox, SandboxError, now
from sandbox.flavours import FLAVOURS, flavour

from . import drill, keep
from .group import GroupShow
from .paper import Paper
from .show import Show

FAULTS = {"kill9": "kill -9 of the master", "hang": "the master hangs", "isolate": "the master is cut off"}


def arguments() -> argparse.Namespace:
    parser = argparse.ArgumentParser(prog="./dev demo", description="Real servers replicate, Baton watches them, the master "
                                     "fails, and you see who noticed what when, what was done, and what it cost.")
    parser.add_argument("--flavor", choices=list(FLAVOURS), default="mariadb", help="which servers (default: mariadb)")
    parser.add_argument("--fault", choices=list(FAULTS), default="kill9",
                        help="kill9: the process dies; hang: it stops responding; isolate: the network drops its packets "
                             "(needs root)")
    parser.add_argument("--drill", "--switch", action="store_true", help="baton drill behind HAProxy: two switchovers and a forced failover")
    parser.add_argument("--raft", action="store_true", help="three Batons joined by raft; their leader dies with the master")
    parser.add_argument("--nodes", type=int, default=4, metavar="N", help="how many servers (default: 4, at least 2)")
    parser.add_argument("--keep", action="store_true", help="leave everything running, and say how to look at it")
    parser.add_argument("--stop", action="store_true", help="end what an earlier --keep left running")
    parser.add_argument("--baton", default=os.environ.get("BATON_BIN"), metavar="PROGRAM", help="the baton binary")
    options = parser.parse_args()
    if options.nodes < 2:
        parser.error("a failover needs at least 2 servers")
    if options.drill and (options.keep or options.fault != "kill9"):
        parser.error("--drill goes with neither --keep nor --fault")
    if options.raft and (options.drill or options.keep or options.fault == "isolate"):
        parser.error("--raft goes with neither --drill, --keep nor --fault isolate")
    if not options.baton and not options.stop:
        parser.error("which Baton? --baton PROGRAM, or set BATON_BIN")
    return options


def play(options, paper: Paper) -> int:
    """One performance; returns the exit code."""
    kind = flavour(options.flavor)
    if options.fault == "isolate" and os.geteuid() != 0:
        raise SandboxError("cutting a server off needs network namespaces, and those need root: sudo ./dev demo --fault isolate; "
                           "--fault hang shows nearly the same without")

    def progress(text: str) -> None:
        paper.say(f"{text} …", "dim")
    paper.title(f"Baton: {'a drill' if options.drill else FAULTS[options.fault]}", f"{options.nodes} servers, {options.flavor}")
    paper.act("Real servers replicate")
    kind.fetch(progress)
    began = now()
    sandbox = Sandbox.up(keep.NAME, flavor=options.flavor, nodes=options.nodes, netns=options.fault == "isolate",
                         baton=options.baton, say=progress)
    kept = False
    try:
        if options.raft:
            with contextlib.closing(RaftGroup(sandbox, options.baton, {})) as group:
                return perform(options, paper, GroupShow(paper, sandbox, group, options.fault), now() - began)[0]
        baton = Baton(sandbox, options.baton)
        show = Show(paper, sandbox, baton, options.fault)
        try:
            if options.drill:
                show.servers(now() - began)
                return drill.play(paper, baton)
            code, kept = perform(options, paper, show, now() - began)
            return code
        finally:
            if not kept:
                baton.stop_surely()
    finally:
        if not kept:
            sandbox.down()


def perform(options, paper: Paper, show: Show, started: float) -> tuple[int, bool]:
    """The acts; (exit code, whether it is left running)."""
    show.servers(started)
    show.discovery()
    show.load()
    try:
        show.strike()
        entry = show.wait()
        show.evidence()
        if entry is None:
            paper.say("No server accepted a write within the time of this demo: no failover happened. Baton says:", "red", "bold")
            paper.block(show.baton.explain(show.sandbox.master.name)["summary"])
            return 1, False
        _, whole = show.plan(entry)
        good = show.result(entry, whole)
        good = show.come_back(entry["UID"]) and good
    finally:
        show.writer.stop()
        show.feed.close()
    successor = show.names.of(entry["SuccessorKey"])
    if options.keep:
        keep.remember(show.sandbox, show.baton)
        keep.how_to_look(paper, show.sandbox, show.baton, successor, entry["UID"])
    else:
        paper.act("What to do next")
        paper.say("Servers and Baton are being stopped, and their data removed. Run it again with --keep to look around, with "
                  "--fault hang or --fault isolate, or with --flavor mysql97 (mariadb118, mysql56). The figures of many such rounds: "
                  "./dev bench failover.")
    return (0 if good else 1), options.keep


def main() -> int:
    options, paper = arguments(), Paper()
    signal.signal(signal.SIGTERM, lambda *_: sys.exit(143))
    try:
        if options.stop:
            paper.line("The demo is stopped." if keep.stop() else "There was no demo running.")
            return 0
        try:
            Sandbox.get(keep.NAME)
        except SandboxError:
            return play(options, paper)
        raise SandboxError("a demo is still there: ./dev demo --stop ends it")
    except (SandboxError, BatonError, ApiError) as error:
        print(f"demo: {error}", file=sys.stderr)
        return getattr(error, "exit_code", 1)
    except KeyboardInterrupt:
        return 130


if __name__ == "__main__":
    sys.exit(main())
