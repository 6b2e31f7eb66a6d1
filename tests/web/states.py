# SPDX-FileCopyrightText: 2026 The Baton authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""The states in which an operator meets a cluster: the page says what is true, and all of it can be read."""

from selenium.webdriver.common.keys import Keys
from system import servers, situations

from . import overview
from .browser import LAYOUT_FAULTS

PROMISES = {"zh-CN": ("可以安全关闭", "下一个接替", "已排空"), "en": ("safe to switch off", "takes over", "drained")}


class States(overview.OnLaptop, situations.Shop):
    def configured(self):
        return super().configured() | self.settings

    def setUp(self):
        super().setUp()
        self.open("cluster/alias/shop")
        self.page.see(".headline.ok")

    def see_card(self, server, *words):
        self.page.see(".tree .card", self.name(server), *words)

    def test_the_check_of_the_layout_finds_each_fault(self):
        for selector, style, fault in ((".figures dd", "width: 2em", "wraps inside a word"),
                                       (".headline p", "width: 2em; white-space: nowrap; overflow: hidden", "is cut off"),
                                       (".figures dd", "margin-top: -1.2em", "overlaps")):
            restyle = f"document.querySelector('{selector}').style.cssText = '{style}';"
            self.assertIn(fault, str(self.page.driver.execute_script(restyle + LAYOUT_FAULTS)))

    def test_a_pause_blocks_a_drain_until_it_is_resumed(self):
        page = self.page
        self.choose_for_cluster("Pause failover")
        self.submit("audit", Keys.TAB, "ann")
        page.see("main .headline.critical", "paused", "Resume failover")
        page.see(".figures", "Protected", "No automatic failover")
        self.screenshots("pause")
        self.choose("n1", "Drain")
        page.see("dialog", "Writes will be interrupted", "Failover is paused", "Switch over")
        self.screenshots("drain-preview")
        page.type("kernel", Keys.TAB, "ann", Keys.TAB, self.name("n1"), Keys.ENTER)
        page.see("dialog .result", "blocked, not safe")
        self.screenshots("drain-blocked-panel")
        self.close()
        page.see(".problem", "not safe to switch off")
        self.screenshots("drain-blocked")
        page.press("Repeat the drain")
        page.see("dialog label", "Type")
        page.type(self.name("n1"), Keys.ENTER)
        page.see("dialog .result", "blocked, not safe")
        self.close()
        self.assertEqual([(one["owner"], one["reason"]) for one in self.baton.get("v2/drains")], [("ann", "kernel")])
        page.press("Resume failover")
        page.see("dialog", "can start a switchover")
        self.screenshots("resume")
        self.confirm("Resume failover")
        page.see("aside .badge.ok", "safe to switch off")
        self.see_card("n1", "drained")
        self.assertIsNot(self.settled(), self.sb.master)
        self.assertNotIn("allow-unprotected", str(self.baton.get("audit")))
        self.screenshots("drain-safe")

        for language, promises in PROMISES.items():
            page.choose_language(language)  # the service has the translations
            page.see("main", *promises)
            self.baton.kill9()
            page.wait(lambda words=promises: not any(one in page.texts("main")[0] for one in words), "the page still promises something")
            self.screenshots("service-down", [language])
            self.baton.start()
        page.see("main", "safe to switch off")
        page.press("Undrain")
        page.see("dialog", f"This ends the drain of {self.name('n1')} by ann")
        page.press("Undrain")
        page.see("dialog .result", "The drain has ended")
        self.screenshots("undrained")
        self.assertEqual(self.baton.get("v2/drains")[0]["state"], "ended")

    def test_a_drain_gives_up_the_protection_only_if_the_user_accepts_that(self):
        page = self.page
        self.keep_drains_running()
        self.sb.fault("n3", "kill9")
        self.await_set("n1", "n2")
        self.choose("n2", "Drain")
        page.see("dialog", "no longer be protected", "Accept that shop")
        self.screenshots("drain-unprotected")
        page.type("disk", Keys.TAB, "ann", Keys.TAB, Keys.TAB, self.name("n2"), Keys.ENTER)
        page.see("dialog", "Tick the box")
        self.assertEqual(self.baton.get("v2/drains"), [])
        page.driver.find_element("css selector", ".consent").click()
        page.press("Drain")
        page.see("dialog", "draining, not safe", "RollingRestartDrainSeconds")
        self.screenshots("drain-running-panel")
        self.close()
        self.see_card("n2", "draining")
        self.screenshots("drain-running")
        self.assertIn("allow-unprotected", str(self.baton.get("audit")))
        self.choose("n2", "Undrain")
        page.press("Undrain")
        page.see("dialog .result", "The drain has ended")

    def test_a_master_alone_is_replaced_only_by_hand_and_returns_as_a_second_master(self):
        page, old = self.page, self.sb.master
        self.leave_master_alone()
        page.see(".figures", "Commits alone")
        self.see_card("n1", "commits alone")
        self.screenshots("alone")
        self.lose_lone_master()
        page.see(".figures", "Failing", "No automatic failover")
        page.see("aside", "Fail over and accept the loss")
        self.screenshots("refused")
        page.press("Fail over and accept the loss")
        page.see("dialog .headline.critical", "lose")
        self.assertNotIn("no new problem", page.texts("dialog")[0])
        self.screenshots("failover-preview")
        self.carry_out("Fail over and accept the loss", "shop", "Transactions may be lost")
        self.screenshots("failover-result")
        self.close()
        self.sb.fault("n1", "start")
        self.see_card("n1", "needs a rebuild")
        self.screenshots("errant")

        self.make_old_master_writable()
        page.see(".figures", "On two masters")
        self.screenshots("split-brain")
        page.press("Make read-only")
        page.see("dialog .primary")
        self.screenshots("split-brain-remedy")
        self.assertNotIn("obody can write", page.texts("dialog")[0])
        self.carry_out("Make read-only")
        self.assertFalse(servers.writeable(old))
