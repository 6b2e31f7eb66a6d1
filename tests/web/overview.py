# SPDX-FileCopyrightText: 2026 The Baton authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""What an operator sees at a glance on a laptop, and the problems that a button ends."""

from selenium.webdriver.common.keys import Keys
from system import servers
from system.failover import policies

from . import operating

WIDTH, HEIGHT = 1366, 650  # what a browser leaves of a screen of 1366 x 768
LOOKS = {"zh-CN": ((1366, "dark", 768), (1920, "light", 1080)), "zh-TW": ((1366, "light", 768),),
         "en": ((1920, "dark", 1080), (1366, "light", 768))}


class OnLaptop(operating.Operating):
    def configured(self):
        return super().configured() | {"DetectDataCenterQuery": "SELECT IF(@@port % 2, 'east', 'west')", "PublishReaders": True}

    def setUp(self):
        super().setUp()
        self.page.emulate(WIDTH, "light", HEIGHT)

    def screenshots(self, name, languages=LOOKS):
        """Fails for text that cannot be read, in any language or size."""
        faults = []
        for language in languages:
            self.page.choose_language(language)
            for width, scheme, height in LOOKS[language]:
                self.page.emulate(width, scheme, height)
                self.page.driver.execute_script("scrollTo(0, 0)")
                self.page.screenshot(f"{name}-{language}-{width}")
                faults += [f"{name}, {language}, {width}: {fault}" for fault in self.page.layout_faults()]
        self.page.emulate(WIDTH, "light", HEIGHT)
        self.assertEqual(faults, [])

    def see_count(self, count):
        self.page.wait(lambda: self.page.driver.title.startswith(f"({count}) ") and self.page.texts("nav .badge") == [str(count)],
                       f"the count of problems is not {count}")

    def filter(self, text):
        self.page.see(".filter")
        self.page.driver.find_element("css selector", ".filter").send_keys(text)


class TwelveServers(OnLaptop):
    nodes = 12
    options = ("--read-only=1",)  # a cluster whose master starts writable has a warning

    def begin(self, **overrides) -> None:
        self.sb.master.sql("SET GLOBAL read_only = 0")
        super().begin(**overrides)

    def test_four_levels_fit_and_cards_and_focus_stay(self):
        """Nine leaves are the most that such a tree can have."""
        page = self.page
        for replica, source in (("n3", "n2"), ("n4", "n3"), ("n5", "n3"), ("n6", "n2")):
            self.baton.api(f"relocate/{self.key(replica)}/{self.key(source)}")
        self.open("cluster/alias/shop")
        page.wait(lambda: len(page.texts(".tree .card.ok")) == 12, "not all servers are OK")
        page.see(".tree li li li li", self.name("n5"))
        page.see(".headline", "takes over")
        boxes = page.boxes(".tree .card")
        self.assertLessEqual(max(box["right"] for box in boxes), page.boxes(".tree")[0]["right"])
        self.assertLessEqual(max(box["bottom"] for box in boxes), HEIGHT)
        self.screenshots("twelve")

        order, menu = page.texts(".tree a"), f"Operations on {self.name('n8')}"
        page.press(menu)
        self.baton.api(f"stop-replica/{self.key('n12')}")
        page.see(".tree .card", self.name("n12"), "Not replicating")
        self.assertEqual(page.texts(".tree a"), order)
        self.assertEqual({box["height"] for box in page.boxes(".tree .card")}, {boxes[0]["height"]})
        self.baton.api(f"relocate/{self.key('n7')}/{self.key('n2')}")
        page.see(".tree li li li", self.name("n7"))
        self.close()
        self.assertEqual(page.focused(), menu)
        self.baton.api(f"relocate/{self.key('n8')}/{self.key('n2')}")
        page.see(".tree li li li", self.name("n8"))
        self.assertEqual(page.focused(), menu)
        page.press("Start replication")
        self.carry_out("Start replication")
        self.close()
        self.choose("n4", "Swap with its master")
        self.carry_out("Swap with its master")
        self.assert_source("n3", "n4")
        self.close()
        page.driver.find_element("css selector", ".doctor summary").click()
        page.driver.execute_script("document.querySelector('.doctor').scrollIntoView()")
        page.screenshot("doctor")
        rules = page.texts(".doctor[open] strong")
        self.assertCountEqual(rules, set(rules))


class Protected(OnLaptop, policies.Managed):
    def configured(self):
        return super().configured() | self.settings

    def test_the_figures_the_lag_and_the_filters(self):
        page = self.page
        self.open("cluster/alias/shop")
        page.see(".headline.ok", "No problems.", "takes over")
        page.see(".figures", f"On {self.name('n1')}", "Protected (lossless)", "0 s")
        page.see(".tree .master", self.name("n1"), "Master")
        page.see(".tree .card", self.name("n2"), "acknowledges", "reader", self.baton.instance("n2")["DataCenter"])
        self.see_count(0)
        self.screenshots("protected")
        page.press("Switchover")
        page.see("dialog .afterwards", "no new problem", "protected")
        self.screenshots("switchover")
        self.assertLess(page.boxes("dialog .final")[0]["bottom"], page.boxes("dialog .body")[0]["bottom"])
        self.close()

        page.press("Clusters")
        self.filter("SHOP")
        page.see(".clusters", "0 s", "Protected (lossless)")
        self.filter("x")
        page.see("main", "Nothing found")
        self.baton.api(f"tag/{self.key('n2')}/role/backup")
        self.baton.api(f"tag/{self.key('n3')}/role/reports")
        for text in ("BACKUP", self.baton.instance("n2")["DataCenter"].upper()):
            self.open(f"search?s={text}")
            page.see(".servers", self.name("n2"))
        page.screenshot("search")
        page.press("Audit")
        self.filter("BACKUP")
        page.wait(lambda: len(page.texts(".audit .card")) == 1, "the audit is not filtered")
        page.see(".audit", "role=backup")

        self.open("cluster/alias/shop")
        self.sb.master.sql("CREATE DATABASE sales")
        with servers.root_session(self.sb.node("n3")) as session:
            session("FLUSH TABLES WITH READ LOCK")
            self.sb.master.sql("DROP DATABASE sales")
            page.see(".chart", self.name("n2"), self.name("n3"))
            page.see(".chart .time-axis", ":")

    def test_buttons_end_a_second_writer_a_duplicate_key_and_a_long_downtime(self):
        page, replica = self.page, self.sb.node("n3")
        self.open("cluster/alias/shop")
        self.choose("n3", "Make writable")
        page.see("dialog .warning", "accepts writes as well")
        page.see("dialog .primary.danger")
        page.screenshot("second-writer")
        self.carry_out("Make writable", "shop")
        self.close()
        self.sb.master.sql("CREATE DATABASE sales")
        self.sb.master.sql("CREATE TABLE sales.orders (id INT PRIMARY KEY)")
        page.wait(lambda: servers.asked(replica, "SELECT 1 FROM information_schema.tables WHERE table_name = 'orders'"), "no table")
        with servers.root_session(replica) as session:
            session("SET sql_log_bin=0")
            session("INSERT INTO sales.orders VALUES (1)")
        self.sb.master.sql("INSERT INTO sales.orders VALUES (1)")
        page.see(".headline, .problem", "writable", "Make read-only")
        page.see(".headline, .problem", "Duplicate entry")
        self.screenshots("broken")
        self.open(f"cluster/instance/{self.key('n3')}")
        page.see(".details > :first-child", "Duplicate entry")
        self.screenshots("details")
        for view, selector in (("Audit", ".audit"), ("Clusters", ".clusters"), ("Problems", ".problem")):
            page.press(view)
            page.see(selector)
            self.see_count(2)
            self.screenshots(view.lower())
        page.wait(lambda: self.baton.get("v2/readiness")[0]["protection"]["acknowledgers"] == [self.name("n2")], "n3 acknowledges")
        page.press("Make read-only")
        self.carry_out("Make read-only")
        self.close()
        self.open("cluster/alias/shop")
        self.choose("n3", "Skip the transaction")
        self.carry_out("Skip the transaction", "shop", "Transactions may be lost")
        self.close()
        page.see(".headline", f"{replica.address} has skipped a transaction")
        self.baton.get(f"untag/{replica.host}/{replica.port}/baton-skipped")
        self.see_count(0)
        self.assertEqual((servers.writeable(replica), replica.replica_status().sql), (False, "Yes"))

        self.open("cluster/alias/shop")
        self.choose("n1", "Begin downtime")
        page.type("move", Keys.TAB, "ann", Keys.TAB, "30")
        self.confirm("Begin downtime")
        self.assertEqual(self.store("SELECT round(julianday(end_timestamp) - julianday('now')) FROM database_instance_downtime"), [(30,)])
        page.see(".headline", "would not fail over", "End downtime")
        page.screenshot("blocked")
        page.press("End downtime")
        self.confirm("End downtime")
        page.see(".headline.ok")
