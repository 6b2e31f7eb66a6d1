# SPDX-FileCopyrightText: 2026 The Baton authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Operations in the browser, by mouse and by keyboard. The servers are asked for each result."""

from sandbox import Sandbox, process
from sandbox.flavours.base import REPLICATION_PASSWORD, REPLICATION_USER
from selenium.webdriver.common.keys import Keys
from selenium.webdriver.support.select import Select
from system import servers, stage
from system.failover import killing

from . import scenarios
from .proxy import Proxy


class Operating(scenarios.InBrowser):
    def configured(self):
        return super().configured() | {"ReplicationCredentialsQuery": f"SELECT '{REPLICATION_USER}', '{REPLICATION_PASSWORD}'"}

    def name(self, server):
        return self.baton.address(server)

    def assert_source(self, server, source):
        self.assertEqual(servers.source_of(self.sb.node(server)), self.name(source))

    def choose(self, server, entry):
        self.page.press(f"Operations on {self.name(server)}")
        self.page.press(entry)

    def carry_out(self, title, name="", result="Done"):
        self.page.see("dialog .primary", title)
        self.assertEqual(self.page.texts("dialog label"), [f"Type {name} to confirm."] if name else [])
        self.page.type(name)
        self.page.press(title)
        self.page.see("dialog .result", result)


class Dragging(Operating, killing.Failover):
    def test_a_replica_is_dragged_below_another_and_onto_the_master(self):
        page = self.page
        page.emulate(1280, "light")
        self.open("cluster/alias/shop")
        page.drag(self.name("n3"), self.name("n2"), "Relocate")
        page.see("dialog .step", f"Point {self.name('n3')} to {self.name('n2')}")
        self.assert_source("n3", "n1")
        page.double_click("dialog .primary")
        page.see("dialog .result", "Done")
        self.assert_source("n3", "n2")
        self.assertEqual([one["what"] for one in self.baton.get("v2/audit?search=relocate")["acts"]], ["relocate"])
        page.see(".tree li li li", self.name("n3"))
        self.close()
        page.screenshot("chain")

        page.drag(self.name("n2"), self.name("n3"), "replicates from")
        page.see("dialog .critical", "replicates from")
        self.assertEqual(page.texts("dialog .primary"), [])
        self.close()
        self.choose("n3", "Undo the last move")
        self.carry_out("Undo the last move")
        self.assert_source("n3", "n1")
        self.close()

        page.gone(".tree li li li")
        with self.sb.writer(rate=50) as writer:
            page.drag(self.name("n2"), self.name("n1"), "Switchover")
            page.see("dialog", "Point of no return", f"Make {self.name('n2')} writable")
            page.screenshot("switchover-plan")
            self.carry_out("Switchover", "shop")
            page.see("dialog .step", f"Make {self.name('n2')} writable", "Done")
            page.screenshot("switchover-done")
            self.assertIs(self.settled(), self.sb.node("n2"))
            page.press("Undo")
            self.carry_out("Undo the last move", "shop")
            self.assertIs(self.settled(), self.sb.master)
            self.assert_nothing_acknowledged_is_lost(writer, self.sb.master)
        self.open("audit-recovery")
        page.see("main", "shop · Switchover")
        self.assertNotIn("DeadMaster", page.texts("main")[0])


class FromMenus(Operating):
    def test_a_plan_that_has_become_impossible_or_outdated_and_a_lost_response(self):
        proxy = self.enterContext(Proxy(self.site))
        self.site, page = proxy.address, self.page
        self.open("cluster/alias/shop")
        self.choose("n3", "Move below another server")
        page.see("dialog button", "Switchover")
        page.screenshot("destinations")
        page.press(f"{self.name('n2')} · Relocate")
        page.see("dialog .primary", "Relocate")
        self.baton.api(f"graceful-master-takeover-auto/{self.key('n1')}/{self.key('n3')}")
        page.press("Relocate")
        page.see("dialog [role=alert] .notice")
        self.assertIs(self.settled(), self.sb.node("n3"))
        self.close()

        page.see(".tree > ul > li > .card", self.name("n3"))
        self.choose("n2", "Switchover to this server")
        page.see("dialog .primary")
        self.baton.api(f"relocate/{self.key('n1')}/{self.key('n2')}")
        page.type("shop", Keys.ENTER)
        page.see("dialog", "nothing was done. This is the new plan")
        self.assertTrue(servers.writeable(self.sb.node("n3")))
        proxy.loses_post_responses = True
        page.type("shop", Keys.ENTER)
        page.see("dialog", "No response from Baton")
        proxy.loses_post_responses = False
        self.carry_out("Repeat the request")
        self.assertIs(self.settled(), self.sb.node("n2"))
        self.assertEqual(len(self.baton.recoveries()), 2)

    def test_the_operations_on_one_server(self):
        page, replica = self.page, self.sb.node("n2")
        self.open(f"cluster/instance/{self.key('n2')}")
        page.see(".details", "ROW", "Executed GTIDs", "Applied from the master", "Semi-sync")
        self.choose("n2", "Stop replication")
        self.carry_out("Stop replication")
        self.assertEqual(replica.replica_status().sql, "No")
        page.press("Undo")
        self.carry_out("Start replication")
        self.close()
        for entry, is_writable in (("Make read-only", False), ("Make writable", True)):
            page.see(".tree > ul > li > .card", "read-only" if is_writable else "writable")
            self.choose("n1", entry)
            self.carry_out(entry, "shop")
            self.assertEqual(servers.writeable(self.sb.master), is_writable)
            self.close()
        self.choose("n2", "Begin maintenance")
        self.submit("disk", Keys.TAB, "ann")
        page.see(".tree .card", self.name("n2"), "In maintenance")
        self.choose("n2", "End maintenance")
        self.confirm("End maintenance")
        self.assertEqual(self.baton.get("maintenance"), [])
        self.choose("n2", "Set the promotion rule")
        self.confirm("Set the promotion rule")
        page.see(".tree .card", self.name("n2"), "prefer")
        self.choose("n3", "Forget")
        self.confirm("Forget")
        self.assertIn("forget", str(self.baton.get("audit")))
        self.open("clusters")
        page.press("Discover a server")
        host, port = self.name("n3").split(":")
        self.submit(host, Keys.TAB, port)
        self.assertTrue(self.baton.instance("n3")["IsLastCheckValid"])

    def test_the_dialog_in_each_language_theme_and_width(self):
        self.open("cluster/alias/shop")
        for language, scheme, width in (("zh-CN", "dark", 1280), ("zh-TW", "light", 360), ("en", "dark", 360)):
            self.page.emulate(width, scheme)
            self.page.see("[data-move]")
            Select(self.page.driver.find_element("id", "language")).select_by_value(language)
            self.page.see(f"html[lang={language}] .tree")
            self.page.driver.find_element("css selector", ".tree li li .menu").click()
            self.page.see("dialog .choices")
            self.page.screenshot(f"menu-{language}")
            self.page.driver.find_element("css selector", "dialog .danger:last-child").click()
            self.page.see("dialog .no-return")
            self.page.screenshot(f"forced-{language}")
            self.close()


class DeadMaster(Operating):
    def test_a_paused_cluster_is_recovered_by_hand_and_the_old_master_rejoins(self):
        page = self.page
        self.open("cluster/alias/shop")
        self.choose_for_cluster("Pause failover")
        self.submit("audit", Keys.TAB, "ann")
        page.see(".headline", "paused", "ann", "audit")
        self.sb.fault("n1", "kill9")
        page.see(".headline", "Baton does not act", "paused")
        page.see(".headline", "does not respond")
        page.screenshot("paused")
        self.choose("n1", "Force failover")
        self.carry_out("Force failover", "shop", "Transactions may be lost")
        page.see("dialog .step", "writable", "Done")
        master = self.settled()
        self.close()
        self.sb.fault("n1", "start")
        page.see(".tree .card", self.name("n1"), "Detached")
        page.see(".headline, .problem", "does not replicate yet", "Rejoin")
        page.screenshot("old-master")
        page.press("Rejoin")
        self.carry_out("Rejoin")
        self.assert_source("n1", master.name)
        self.close()
        page.press("Resume failover")
        self.confirm("Resume failover")
        self.assertEqual(self.baton.get("v2/failover-pauses"), [])

    def test_a_forced_failover_asks_for_the_name_while_recoveries_are_disabled(self):
        page = self.page
        self.open("clusters")
        page.press("Disable all recoveries")
        self.confirm("Disable all recoveries")
        self.sb.fault("n1", "kill9")
        page.press("shop")
        self.choose("n1", "Force failover")
        page.see("dialog label", "Type shop")
        page.type("sho", Keys.ENTER)
        page.see("dialog .warning", "Type shop")
        self.assertEqual(self.baton.recoveries(), [])
        page.type("p", Keys.ENTER)
        page.see("dialog .result", "Transactions may be lost")
        self.assertIsNot(self.settled(), self.sb.master)
        self.close()
        page.press("Enable recoveries")
        self.confirm("Enable recoveries")
        self.assertEqual(self.baton.get("check-global-recoveries")["Details"], "enabled")


class Brake(Operating):
    nodes = 2

    def configured(self):
        return {"FailoverBrakeMasters": 1, "FailoverBrakeWindowSeconds": 3600}

    def test_the_brake_is_released_for_one_cluster(self):
        other = self.enterContext(Sandbox.up(stage.sandbox_name(), nodes=2, baton=stage.OPTIONS.baton))
        self.baton.discover(other.master.address)
        self.baton.wait_discovered(other.master.address, 2)
        self.sb.fault("n1", "kill9")
        self.baton.wait_recovered("n1")
        other.fault("n1", "kill9")
        self.open("clusters")
        self.page.see("#notices", "The failover brake is engaged")
        self.page.screenshot("brake")
        self.assertFalse(servers.writeable(other.node("n2")))
        self.page.press(f"Release {other.master.address}")
        self.page.see("dialog .body", other.master.address, "Baton does not act", "brake")
        self.page.see("dialog .headline", "can lose")
        self.page.screenshot("brake-dialog")
        self.page.type(other.master.address)
        self.confirm("Release the brake")
        self.page.wait(lambda: servers.writeable(other.node("n2")), "the cluster is not recovered")


class Guards(Operating):
    def test_stale_data_allow_no_action(self):
        proxy = self.enterContext(Proxy(self.site))
        self.site = proxy.address
        self.open("cluster/alias/shop")
        self.choose("n2", "Stop replication")
        self.page.see("dialog .primary")
        proxy.replaced = {"/api/cluster/alias/shop": {"Code": "ERROR", "Message": "down"}}
        self.page.see("dialog", "The data are stale")
        self.page.driver.find_element("css selector", "dialog .primary").click()
        self.close()
        self.assertEqual(self.page.texts("[data-move], [data-action][aria-disabled=false]"), [])
        self.assertEqual(self.baton.get("v2/audit?search=stop-replica")["acts"], [])

    def test_another_site_changes_nothing(self):
        other = self.enterContext(Proxy(self.site))
        other.replaced = {"/": "another site"}
        self.page.driver.set_script_timeout(process.HANG_LIMIT)

        def ask_from(site):
            self.page.driver.get(site)
            for method in ("GET", "POST"):
                self.page.driver.execute_async_script("fetch(arguments[0], {method: arguments[1], mode: 'no-cors'}).finally(arguments[2])",
                                                      f"http://{self.site}/api/set-read-only/{self.key('n1')}", method)
        ask_from(f"http://{other.address}/")
        self.assertTrue(servers.writeable(self.sb.master))
        ask_from(f"http://{self.site}/web/clusters")
        self.assertFalse(servers.writeable(self.sb.master), "the same requests work from Baton's own page")
        self.baton.api(f"set-writeable/{self.key('n1')}")
