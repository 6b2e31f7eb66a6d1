# SPDX-FileCopyrightText: 2026 The Baton authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""The states in which an operator meets a cluster: the console says what is true, and all of it can be read."""

import os
import pathlib
import unittest

from system import servers, situations

from . import window

SCREENSHOTS = pathlib.Path(__file__).parents[2] / "build" / "console-screenshots"
LAPTOP, DESKTOP = (1366, 768), (1920, 1080)
LOOKS = (("zh_TW", "dark", LAPTOP), ("zh_CN", "light", LAPTOP), ("zh_CN", "dark", DESKTOP),
         ("en", "light", DESKTOP), ("en", "dark", LAPTOP))


class InShop(window.OnScreen, situations.Shop):
    """Four servers in two data centres, and the console on their topology."""

    nodes = 4
    options = situations.Shop.options

    def setUp(self) -> None:
        super().setUp()
        self.show("--theme", "dark", USER="ann").wait(lambda seen: seen["clusters"], 30, "the list of clusters")
        self.console.resize(*LAPTOP)
        self.console.tell("glide 0")
        self.console.tell(f"open {self.sb.master.address}")
        self.see("headline", "The cluster is healthy.")

    def name(self, server: str) -> str:
        return self.sb.node(server).address

    def see(self, item: str, *words: str) -> None:
        self.console.tell(f"watch {item}")
        self.console.wait(lambda seen: all(word in seen["watched"][item] for word in words), 60, f"{item} says {words}")

    def see_card(self, server: str, *words: str) -> None:
        self.see(f"cardState:{self.name(server)}", *words)

    def choose(self, server: str, entry: str) -> None:
        self.console.tell(f"select {self.name(server)}")
        self.press("moreButton", f"serverMenu:{entry}")


class Photographed(InShop):
    def setUp(self) -> None:
        self.faults: list[str] = []
        super().setUp()

    def tearDown(self) -> None:
        if self.faults:
            self.fail("\n".join(["text cannot be read:", *self.faults]))
        super().tearDown()

    def screenshots(self, state: str) -> None:
        """The test fails at its end for text that cannot be read, so that all pictures are there to look at."""
        SCREENSHOTS.mkdir(parents=True, exist_ok=True)
        for language, theme, size in LOOKS:
            self.console.tell(f"language {language}")
            self.console.tell(f"theme {theme}")
            self.console.resize(*size)
            self.console.await_rest()
            name = f"{state}-{language}-{theme}-{size[0]}"
            self.console.save(SCREENSHOTS / f"{name}.png")
            self.faults += [f"{name}: {fault}" for fault in self.console.ask("check", "faults")["faults"]]


class States(Photographed):
    def test_a_healthy_cluster_previews_a_switchover_and_gets_a_duplicate_key(self) -> None:
        self.see("figure:protection", "Protected")
        self.see_card("n1", "master", "writable")
        self.see_card("n2", "acknowledges")
        self.screenshots("healthy")

        self.choose("n2", "switch")
        self.see_card("n2", "becomes the master")
        self.see_card("n1", "gets a new source")
        self.screenshots("switchover-preview")
        self.console.tell(f"type planSentence {'W' * 40}")  # shows that the check finds a fault here, too
        self.assertIn("planSheet, wraps inside a word", str(self.console.ask("check", "faults")))
        self.press("closePlan")

        self.cause_duplicate_key("n4")
        self.see("headline", self.name("n4"), "Duplicate entry")
        self.console.tell("select")
        self.screenshots("duplicate-key")
        self.console.tell(f"select {self.name('n4')}")
        self.see("serverError", "Duplicate entry")
        self.screenshots("duplicate-key-server")

    def test_a_pause_blocks_a_drain_until_it_is_resumed(self) -> None:
        self.baton.get("pause-failover/shop?owner=ann&reason=audit")
        self.see("headline", "paused")
        self.see("figure:nextMaster", "No automatic failover")
        self.screenshots("pause")

        self.choose("n1", "drain")
        self.see("worstConsequence", "Writes will be interrupted")
        self.screenshots("drain-preview")
        self.start_change()
        self.see("drainResult", "Blocked: not safe to switch off")
        self.screenshots("drain-blocked")
        self.press("advice:resume", "pauseSure")
        self.see("drainResult", "Safe to switch off")
        self.see_card("n1", "drained", "safe to switch off")
        self.assertIsNot(self.settled(), self.sb.master)
        self.screenshots("drain-safe")

        self.press("closePlan")
        self.baton.kill9()
        self.see("headline", "The present state is unknown.")
        self.console.tell("watch cardState:")
        self.screenshots("service-down")
        self.assertNotRegex(str(self.console.seen["watched"]), "(?i)safe to switch off|takes over|protected")
        self.baton.start()

    def test_a_master_alone_is_replaced_only_by_hand_and_returns_as_a_second_master(self) -> None:
        self.leave_master_alone()
        self.see("figure:protection", "Commits alone")
        self.see_card("n1", "commits alone")
        self.screenshots("alone")

        self.lose_lone_master()
        self.see("figure:writes", "Failing")
        self.see("advice:failover", "Fail over and accept the loss")
        self.screenshots("refused")
        self.press("advice:failover")
        self.see("worstConsequence", "los")
        self.screenshots("failover-preview")
        self.confirm()

        self.sb.fault("n1", "start")
        self.see_card("n1", "errant transactions")
        self.see("headline", "cannot rejoin", "1 transaction")
        self.screenshots("errant")

        self.make_old_master_writable()
        self.see("figure:writes", "On two masters")
        self.console.tell("select")
        self.screenshots("split-brain")
        self.press("advice:set-read-only")
        self.confirm()
        self.assertFalse(servers.writeable(self.sb.node("n1")))

    def test_the_headline_unblocks_a_failover_that_anti_flapping_holds(self) -> None:
        self.baton.restart(RecoveryPeriodBlockSeconds=3600)
        self.sb.fault("n1", "kill9")
        master = self.settled()
        self.await_set(master.name, *(node.name for node in self.sb.nodes[1:] if node is not master))
        self.sb.fault(master.name, "kill9")
        self.see("advice:ack-cluster-recoveries", "Unblock the failover")
        self.screenshots("anti-flapping")
        self.press("advice:ack-cluster-recoveries")
        self.see("dialogTitle", "Mark the recoveries of shop as handled")
        self.console.tell("type acknowledgeReason checked")
        self.screenshots("unblock")
        self.press("acknowledgeSure")
        self.settled()


@unittest.skipUnless(os.getuid() == 0, "a host for each server needs network namespaces, and so root")
class Hosts(Photographed):
    netns = True

    def drains(self) -> list[tuple[str, str]]:
        return [(one["kind"], one["name"]) for one in self.baton.get("v2/drains") if one["state"] != "ended"]

    def test_a_host_and_a_data_centre_are_drained_and_undrained_from_the_graph(self) -> None:
        self.choose("n3", "drainHost")
        self.start_change()
        self.see("drainResult", "Safe to switch off")
        self.assertEqual(self.drains(), [("host", self.sb.node("n3").host)])
        self.press("closePlan")
        self.see_card("n3", "drained")
        self.choose("n3", "undrain")
        self.confirm()
        self.assertEqual(self.drains(), [])

        self.baton.stop()
        self.console.wait(lambda seen: seen["session"] == window.STALE, 30, "the service is down")
        self.keep_drains_running()
        self.see("headline", "The cluster is healthy.")
        self.press("band:west", "bandMenu:drain")
        self.start_change()
        self.see("drainResult", "Draining: not safe to switch off yet")
        for server in ("n2", "n4"):
            self.see_card(server, "draining")
        self.assertEqual(self.drains(), [("data-center", "west")])
        self.screenshots("drain-running")
        self.press("closePlan", "band:west")
        self.see("bandMenu:drain", "Undrain")
        self.press("bandMenu:drain")
        self.confirm()
        self.assertEqual(self.drains(), [])
