# SPDX-FileCopyrightText: 2026 The Baton authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""What an operator sees and does: at a phone's width, and by keyboard."""

from urllib.parse import quote

from sandbox.flavours.base import REPLICATION_PASSWORD, REPLICATION_USER
from selenium.webdriver.common.keys import Keys
from selenium.webdriver.support.select import Select
from system import stage
from system.raft import electing

from .browser import Browser
from .proxy import Proxy

HTML = '<img src=x onerror="alert(1)">/?#%1'


class InBrowser(stage.Scenario):
    nodes = 3

    def configured(self):
        return {"AuditToBackendDB": True, "InstancePollSeconds": 2, "DetectClusterAliasQuery": "SELECT 'shop'"}

    def setUp(self):
        super().setUp()
        self.page = Browser()
        self.addCleanup(self.page.driver.quit)
        self.site = self.baton.settings["ListenAddress"]

    def tearDown(self):
        self.assertEqual(self.page.errors(), [])
        super().tearDown()

    def open(self, path):
        self.page.driver.get(f"http://{self.site}/web/{path}")

    def key(self, name):
        return self.baton.address(name).replace(":", "/")

    def close(self):
        self.page.type(Keys.ESCAPE)
        self.page.gone("dialog")

    def submit(self, *keys):
        self.page.type(*keys, Keys.ENTER)
        self.page.see("dialog .result", "Done")
        self.close()

    def confirm(self, title):
        self.page.press(title)
        self.page.see("dialog .result", "Done")
        self.close()

    def choose_for_cluster(self, entry):
        self.page.press("Cluster operations")
        self.page.press(entry)

    def begin_downtime(self, reason, result="Done"):
        self.open(f"cluster/instance/{self.key('n2')}")
        self.page.press("Begin downtime")
        self.page.type(reason, Keys.TAB, "ann", Keys.ENTER)
        self.page.see(".tree .card", "In downtime")
        self.page.see(".problem", "ann", reason)
        self.page.see("dialog [role=alert]", result)
        self.close()

    def end_downtime(self):
        self.page.press("End downtime")
        self.confirm("End downtime")
        self.page.see("main button", "Begin downtime")

    def acknowledge(self):
        self.page.press("Mark as handled")
        self.submit(HTML)
        self.assertEqual(self.baton.recoveries()[0]["AcknowledgedComment"], HTML)


class Jobs(InBrowser):
    options = ("--read-only=1",)  # Baton restarts no master that starts writable

    def begin(self, **overrides):
        self.sb.master.sql("SET GLOBAL read_only = 0")
        super().begin(**overrides)

    def configured(self):
        return super().configured() | {"RestartServerProcesses": ["false"],
                                       "ReplicationCredentialsQuery": f"SELECT '{REPLICATION_USER}', '{REPLICATION_PASSWORD}'"}

    def test_a_rolling_restart_is_started_resumed_and_aborted(self):
        self.open(f"cluster/instance/{self.key('n1')}")
        self.page.see("h1", "shop")  # the alias arrives after the discovery
        self.choose_for_cluster("Rolling restart")
        self.page.see("dialog ol", f"Restart {self.baton.address('n2')}", "Switchover to")
        self.page.type("shop", Keys.ENTER)
        self.page.see("dialog", "paused", "exit code 1")
        self.close()
        self.page.see(".card", "Rolling restart 1", "paused", "exit code 1", "Switchover to")
        self.page.screenshot("job")
        self.page.press("Clusters")
        self.page.see(".clusters", "Job 1", "paused")
        self.page.press("Problems")
        for button, audited in (("Resume", "asks to resume"), ("Abort", "asks to abort")):
            self.page.press(button)
            self.confirm(button)
            self.assertIn(audited, str(self.baton.get("audit")))
            self.open("cluster/alias/shop")
        self.page.see(".card", "Rolling restart 1", "aborted")


class Page(InBrowser):
    def test_a_master_dies(self):
        page, old = self.page, self.baton.address("n1")
        self.open("")
        page.press("shop")
        page.see(".tree li li .ok", "0 s")
        page.see(".title", self.baton.instance("n2")["Version"][:5])
        page.see(".tree", "takes over")
        page.screenshot("healthy")
        self.baton.api("disable-global-recoveries")
        self.sb.fault("n1", "kill9")
        page.see(".headline.critical", "The master does not respond")
        page.see(".headline", "Baton does not act", "disabled")
        page.see("aside", "Other options", "Enable recoveries", "can lose")
        page.see(".figures", "Failing", "No automatic failover")
        page.see(".tree .card", old, "Does not respond")
        page.see(".tree .card", "IO thread connecting")
        for language, words in (("zh-CN", "Baton 不采取行动"), ("zh-TW", "Baton 不採取行動"), ("en", "Baton does not act")):
            Select(page.driver.find_element("id", "language")).select_by_value(language)
            page.see(".headline", words)
            page.driver.execute_script("scrollTo(0, 0)")
            page.screenshot(f"dead-{language}")
        self.baton.api("enable-global-recoveries")
        recovery = self.baton.wait_recovered("n1")
        page.see(".tree > ul > li > .card", self.settled().address, "Master", "writable")
        page.see("button", "Mark as handled")
        page.see(".tree", "takes over")
        page.emulate(1200, "light")
        page.screenshot("recovered")
        page.emulate(scheme="light")
        page.press("shop · DeadMaster")
        page.see(".step", self.settled().address, "Done")
        self.assertEqual(page.texts(".step .critical"), [])
        page.screenshot("recovery")
        self.acknowledge()
        page.see("main", "Handled by", HTML)
        self.follow_links(old, recovery)

    def test_a_hook_that_fails_after_the_promotion(self):
        self.baton.restart(PostMasterFailoverProcesses=["exit 7"], PostFailoverProcesses=["true"])
        self.open("cluster/alias/shop")
        self.page.see(".tree", "takes over")
        self.sb.fault("n1", "kill9")
        self.baton.wait_recovered("n1")
        self.page.see(".card.warning", "DeadMaster", "A hook failed (exit code 7)")
        self.page.screenshot("failed-hook")
        self.page.press("shop · DeadMaster")
        self.page.see(".step", "PostMasterFailoverProcesses", "Failed")
        self.page.see(".step", "PostFailoverProcesses", "Done")

    def follow_links(self, old, recovery):
        new = self.settled().address
        self.baton.api(f"submit-pool-instances/readers?instances={new}")
        links = (("clusters", "Clusters", "old master"), ("clusters-analysis", "Problems", "old master"),
                 (f"cluster/{old}", "shop", f"replaced by {new}"), ("cluster/alias/shop", "shop", new),
                 (f"cluster-pools/{new}", "Pools", "readers"), (f"search/{new}", "Search", "writable"),
                 ("audit", "Audit", old), (f"audit/instance/{self.key('n1')}/0", "Audit", "Done"),
                 ("audit-recovery/alias/shop", "Recoveries", new), ("audit-recovery/1", "Recoveries", "Nothing found"),
                 (f"audit-recovery/id/{recovery['Id']}", "Recovery", "Steps"), ("audit-failure-detection", "detections", "DeadMaster"),
                 ("cluster/absent", "absent", "Unable to determine"), ("discover", "Status", "Leader"))
        for number, (link, title, words) in enumerate(links):
            self.open(link)
            self.page.see("main", words)
            self.page.see("h1", title)
            self.page.screenshot(f"link-{number:02}")

    def test_a_lost_connection_shows_as_stale(self):
        self.open("cluster/alias/shop")
        self.page.see(".tree .ok")
        for lose, restore in ((self.baton.suspend, self.baton.resume), (self.baton.kill9, self.baton.start)):
            lose()
            self.page.see("#alert", "Stale", "No connection")
            self.page.gone(".ok")
            self.page.screenshot("stale")
            restore()
            self.page.gone("#alert p")
            self.page.see(".tree .ok")

    def test_html_stays_text_and_a_lost_response_is_reported(self):
        proxy = self.enterContext(Proxy(self.site))
        self.site, proxy.loses_post_responses = proxy.address, True
        self.baton.api(f"tag/{self.key('n2')}/note/{quote(HTML, safe='')}")
        self.begin_downtime(HTML, "may have been made")
        self.page.see(".details", f"note={HTML}")
        self.page.screenshot("server")
        self.assertEqual(self.page.texts("img"), [])
        proxy.loses_post_responses = False
        self.end_downtime()
        self.page.type("/", "note", Keys.ENTER)
        self.page.see("h1", "Search: note")
        self.page.see(".servers", self.baton.address("n2"))
        self.page.driver.back()
        self.page.see(".details")

    def test_2000_servers(self):
        """The proxy multiplies real responses."""
        proxy = self.enterContext(Proxy(self.site))
        self.site, replica = proxy.address, self.baton.instance("n2")
        servers = [self.baton.instance("n1")] + [replica | {"Key": {"Hostname": f"db{n}", "Port": 3306}} for n in range(1999)]
        servers[-1] |= {"Key": {"Hostname": HTML + "x" * 80, "Port": 3306}, "IsLastCheckValid": False, "ClusterName": "db499:3306"}
        clusters = [{"ClusterName": f"db{n}:3306", "ClusterAlias": f"shard{n}", "CountInstances": 4} for n in range(500)]
        self.baton.api("disable-global-recoveries")
        assessed = self.baton.get("v2/assessments")[0]
        down = {"server": f"{HTML}{'x' * 80}:3306", "state": "warning", "label": {"code": "", "args": [], "text": "Does not respond"},
                "problems": [], "roles": []}
        assessments = [assessed | {"cluster": "db499:3306"}, assessed | {"servers": [down]}]
        proxy.replaced = {"/api/cluster/alias/shop": servers, "/api/v2/assessments?cached=1": assessments,
                          "/api/clusters-info": clusters + self.baton.get("clusters-info")}
        self.open("clusters")
        self.page.see(".clusters tr:first-child", "shard499", "Not ready")
        self.page.screenshot("many-clusters")
        self.open("cluster/alias/shop")
        self.page.see(".tree li li", HTML, "Does not respond")
        self.page.screenshot("many-servers")
        self.page.driver.find_element("css selector", "[data-show-all]").send_keys(Keys.ENTER)
        self.assertEqual((len(self.page.texts(".tree .card")), self.page.texts("img")), (2000, []))
        self.page.driver.execute_script("document.querySelector('a[href*=\"/db7/\"]').focus()")
        assessments[1]["servers"].append(down | {"server": "db1500:3306"})
        self.page.see(".tree li li", "db1500:", "Does not respond")
        self.assertEqual(self.page.texts("a:focus"), ["db7:3306"])


class Access(InBrowser):
    def assert_writes(self, site):
        self.site = f"{site}/ha/db"
        self.begin_downtime("disk")
        self.end_downtime()

    def assert_reads_only(self, site):
        self.site = f"{site}/ha/db"
        self.open(f"cluster/instance/{self.key('n2')}")
        self.page.see("footer", "read-only access")
        self.page.see(".details", "Replica")
        self.assertEqual(self.page.texts("button, [data-move]"), [])
        self.assertEqual(self.page.driver.execute_async_script(
            "fetch(arguments[0], {method: 'POST'}).then(response => response.json()).then(arguments[1])",
            f"http://{site.split('@')[-1]}/ha/db/api/stop-replica/{self.key('n2')}")["Message"][:12], "Unauthorized")

    def test_every_authentication_method_below_a_prefix(self):
        direct = self.site
        self.baton.restart(URLPrefix="/ha/db", RequirePostForWrites=True, ReadOnly=True)
        self.assert_reads_only(direct)
        self.baton.restart(ReadOnly=False, AuthenticationMethod="token")
        self.assert_reads_only(direct)
        self.waits_for_store = False
        self.open(f"access-token?publicToken={self.command('access-token', '--owner', 'ann').strip()}")
        self.page.see(".clusters", "shop")
        self.assert_writes(direct)
        self.baton.restart(AuthenticationMethod="proxy", AuthUserHeader="X-Forwarded-User", PowerAuthUsers=["ann"])
        proxy = self.enterContext(Proxy(direct))
        proxy.user = "bob"
        self.assert_reads_only(proxy.address)
        proxy.user = "ann"
        self.assert_writes(proxy.address)
        self.page.driver.get("about:blank")
        self.baton.restart(AuthenticationMethod="basic", HTTPAuthUser="ann", HTTPAuthPassword="secret")
        self.assert_writes(f"ann:secret@{direct}")
        self.baton.restart(AuthenticationMethod="multi")
        self.assert_writes(direct)
        self.assert_reads_only(f"readonly:any@{proxy.address}")  # a browser keeps one login for each address
        self.baton.restart(URLPrefix=None, RequirePostForWrites=None, AuthenticationMethod=None, HTTPAuthUser=None, HTTPAuthPassword=None)


class Raft(InBrowser, electing.Grouped):
    def test_a_follower_shows_the_failover_and_a_lost_quorum(self):
        follower = self.group.others(self.baton)[0]
        self.site = follower.settings["ListenAddress"]
        self.begin_downtime("disk")
        self.end_downtime()
        self.sb.fault("n1", "kill9")
        self.baton.wait_recovered("n1")
        self.page.see(".tree > ul > li > .card", self.settled().address, "Master", "writable")
        self.acknowledge()
        self.page.see(".tree .ok")
        for node in self.group.others(follower):
            node.kill9()
        self.page.see("#notices", "no leader")
        self.assertEqual(self.page.texts(".ok"), [])
        self.page.screenshot("no-quorum")
        self.baton = self.group.start()
        self.page.see(".tree .ok")
