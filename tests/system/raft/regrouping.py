# SPDX-FileCopyrightText: 2026 The Baton authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""A raft group without any database server: how it begins, who joins it, and what it keeps while its nodes come and go."""

import contextlib
import http.client
import itertools
import json
import os
import pathlib
import re
import signal
import sqlite3
import ssl
import subprocess
import sys
import tempfile
import threading
import unittest

from harness import ApiError, Baton, BatonError, RaftGroup
from harness.raftgroup import name_of, stored, wipe
from sandbox import TooLate
from support import logins

from ..stage import OPTIONS

TAGS = "SELECT tag_name FROM database_instance_tags"


class Tagger:
    """Gives a server new tags through all nodes in turn, and remembers which were acknowledged."""

    def __init__(self, nodes: list[Baton]) -> None:
        self.acknowledged: list[str] = []
        self.refusals: list[str] = []
        self._nodes, self._ends = nodes, threading.Event()
        self._thread = threading.Thread(target=self._run)

    def __enter__(self) -> "Tagger":
        self._thread.start()
        return self

    def __exit__(self, *_) -> None:
        self._ends.set()
        self._thread.join()

    def _run(self) -> None:
        for number, node in enumerate(itertools.cycle(self._nodes)):
            if self._ends.wait(0.01):
                return
            try:
                node.client.call(f"tag/db1/3306/t{number}/x", timeout=3)
                self.acknowledged.append(f"t{number}")
            except ApiError as error:
                self.refusals.append(str(error))


class Trio(unittest.TestCase):
    flavors = ()
    same_everywhere = True
    size = 3

    def setUp(self) -> None:
        self.group = RaftGroup(None, OPTIONS.baton, {}, ("ctl",) * self.size)
        self.addCleanup(self.group.close)

    def tag(self, node: Baton, name: str) -> None:
        """Asks again while the group elects: a busy machine can cause an election at any time."""
        def told() -> bool:
            with contextlib.suppress(ApiError):
                return bool(node.api(f"tag/db1/3306/{name}/x"))
            return False
        self.group.wait(told, 30, f"{name_of(node)} takes no tag")

    def assert_tags(self, names) -> None:
        """All nodes that run come to have these, and hold the same."""
        wanted = {(name,) for name in names}
        self.group.assert_alike()
        self.assertLessEqual(wanted, set(stored(next(node for node in self.group.nodes if node.alive), TAGS)))

    def await_more(self, tagger: Tagger) -> None:
        count = len(tagger.acknowledged)
        self.group.wait(lambda: len(tagger.acknowledged) >= count + 10, 60, "no more tags are acknowledged")

    def await_why(self, node: Baton, words: str) -> None:
        self.group.wait(lambda: words in node.get("raft-status")["Why"], 30, f"{name_of(node)} does not say: {words}")


class Beginning(Trio):
    def test_it_begins_with_the_fullest_store_and_saves_what_that_replaces(self):
        first, second, third = self.group.nodes
        for node, names in ((second, ("a", "b", "c")), (third, ("other",))):
            node.start(RaftEnabled=False)
            for name in names:
                self.tag(node, name)
            node.stop()
        for node in (first, third):
            node.start(RaftEnabled=True)
        self.await_why(first, f"begins only when all RaftNodes respond; {name_of(second)}: Connection refused")
        second.start(RaftEnabled=True)
        self.group.whole()
        self.assert_tags("abc")
        saved = [json.loads(path.read_text()) for node in self.group.nodes for path in node.folder.glob("raft/replaced-*.json")]
        self.assertEqual(["other" in json.dumps(one["tables"]["database_instance_tags"]) for one in saved], [True])

    def test_nodes_that_name_different_nodes_begin_no_group(self):
        first, second, third = self.group.nodes
        first.settings["RaftNodes"] = [name_of(first), name_of(second)]
        third.settings["RaftNodes"] = [name_of(third), name_of(second)]
        for node in self.group.nodes:
            node.start()
        for node in self.group.nodes:
            self.await_why(node, "names other nodes in RaftNodes")
        self.assertEqual(self.group.leaders(), [])

    def test_a_node_finds_itself_in_raft_nodes_under_another_name(self):
        for node in self.group.nodes:
            node.settings["RaftNodes"] = [name.replace("127.0.0.1", "localhost") for name in node.settings["RaftNodes"]]
            node.start()
        self.tag(self.group.nodes[0], "a")
        names = sorted(self.group.nodes[0].settings["RaftNodes"])
        self.group.wait(lambda: all(node.get("raft-peers") == names for node in self.group.nodes), 30, "not all are members")
        self.assert_tags("a")

    def test_a_second_process_is_refused_the_same_folder(self):
        first, second, _ = self.group.nodes
        first.start()
        with self.assertRaisesRegex(BatonError, "is used by another Baton"):
            second.start(RaftDataDir=first.settings["RaftDataDir"])


class Growing(Trio):
    size = 1

    def test_one_node_becomes_three_and_one_again(self):
        first = self.group.start()
        self.tag(first, "a")
        first.stop()
        later = [self.group.add(), self.group.add()]
        self.group.name_all()
        self.group.start()
        self.tag(later[0], "b")
        self.assert_tags("ab")
        for node in self.group.nodes:
            node.stop()
        wipe(later[1], store=False)
        later[1].start(RaftEnabled=False)
        self.tag(later[1], "c")
        self.assert_tags("abc")

    def test_only_a_node_that_is_named_or_added_joins(self):
        first = self.group.start()
        self.tag(first, "a")
        second = self.group.add().start()
        self.await_why(second, "waits until the raft leader takes it in")
        self.assertEqual((first.get("raft-peers"), stored(second, TAGS)), ([name_of(first)], []))
        self.assertEqual(first.get(f"raft-add-peer/{name_of(second)}", 30), name_of(second))
        self.group.whole()
        self.assert_tags("a")
        leader = self.group.leader()
        other = self.group.others(leader)[0]
        with self.assertRaisesRegex(ApiError, "let it step down first"):
            other.get(f"raft-remove-peer/{name_of(leader)}")
        self.assertEqual(leader.get(f"raft-remove-peer/{name_of(other)}"), name_of(other))
        self.assertEqual(leader.get("raft-peers"), [name_of(leader)])
        self.await_why(other, "not a member of the raft group")

    def test_a_node_of_another_group_is_not_added(self):
        first = self.group.start()
        second = self.group.add().start(RaftNodes=[])
        self.tag(second, "theirs")
        with self.assertRaisesRegex(ApiError, "belongs to another raft group"):
            first.get(f"raft-add-peer/{name_of(second)}", 30)
        self.assertEqual((first.get("raft-peers"), stored(second, TAGS)), ([name_of(first)], [("theirs",)]))


class Lasting(Trio):
    lasts = 30

    def test_no_acknowledged_decision_is_lost_when_the_leader_or_all_are_killed(self):
        self.group.start()
        with Tagger(self.group.nodes) as tagger:
            for victims in (lambda: [self.group.leader()], lambda: self.group.nodes) * 2:
                self.await_more(tagger)
                for node in victims():
                    node.kill9()
                self.group.start()
            self.await_more(tagger)
        self.assert_tags(tagger.acknowledged)

    def test_a_leader_that_is_stopped_hands_over_and_leaves_no_write_in_doubt(self):
        self.group.start()
        for _ in range(3):
            leader = self.group.whole()
            with Tagger(self.group.others(leader)) as tagger:
                self.await_more(tagger)
                leader.stop()
                self.await_more(tagger)
            # One write may meet the handover, and is refused. More, or one in doubt, takes an election that a busy machine caused.
            if "is not transferred" in leader.log_text() or tagger.refusals[1:] or "ask again" in "".join(tagger.refusals):
                raise TooLate(f"the handover was not smooth: {tagger.refusals}\n{self.group.logs(10)}")
            leader.start()
            self.assert_tags(tagger.acknowledged)

    def test_a_node_that_has_lost_its_log_or_its_store_is_brought_up_to_date(self):
        leader = self.group.start()
        self.tag(leader, "before")
        for node in self.group.nodes:
            self.group.wait(lambda node=node: node.client.raw("raft-snapshot", timeout=60)[0] == 200, 60, "no snapshot")
        for log, store in ((True, True), (True, False), (False, True)):
            node = self.group.others(self.group.whole())[0]
            node.kill9()
            wipe(node, log, store)
            self.tag(self.group.leader(), f"while-{log}-{store}")
            self.group.start()
            self.assert_tags(["before", f"while-{log}-{store}"])
        self.assertEqual(leader.get("raft-peers"), sorted(map(name_of, self.group.nodes)))

    def test_two_new_disks_do_not_outvote_the_third_node_and_its_store_begins_the_next_group(self):
        survivor = self.group.start()
        self.tag(survivor, "kept")
        self.assert_tags(["kept"])
        for node in self.group.nodes:
            node.kill9()
        for node in self.group.others(survivor):
            wipe(node)
            node.start()
        self.await_why(self.group.others(survivor)[0], "begins only when all RaftNodes respond")
        survivor.start()
        self.await_why(survivor, "has an empty RaftDataDir")
        self.assertEqual(self.group.leaders(), [])
        survivor.stop()
        wipe(survivor, store=False)
        self.group.start()
        self.assert_tags(["kept"])

    def test_a_leader_whose_backend_takes_no_writes_hands_over(self):
        leader = self.group.start()
        with contextlib.closing(sqlite3.connect(leader.store, timeout=30, isolation_level=None)) as lock:
            lock.execute("BEGIN IMMEDIATE")
            self.tag(self.group.leader(self.group.others(leader), 60), "meanwhile")
            self.group.wait(lambda: leader.client.raw("raft-health")[0] == 500, 30, "it calls itself healthy")
        self.group.whole()
        self.assert_tags(["meanwhile"])

    def test_a_leader_whose_disk_is_full_is_replaced_and_catches_up(self):
        first = self.group.nodes[0]
        disk = first.folder / "disk"
        disk.mkdir()
        if subprocess.run(["mount", "-t", "tmpfs", "-o", "size=64m", "baton-test", disk], capture_output=True, check=False).returncode:
            self.skipTest("no file system can be mounted here")
        self.addCleanup(subprocess.run, ["umount", "--lazy", disk], check=False)
        first.store = disk / "baton.sqlite"
        first.settings |= {"RaftDataDir": str(disk / "raft"), "SQLite3DataFile": str(first.store)}
        self.group.start()
        self.group.lead_by(first)
        with contextlib.suppress(OSError), open(disk / "filler", "wb", buffering=0) as filler:
            while True:
                filler.write(bytes(4096))
        with Tagger(self.group.others(first)) as tagger:
            self.group.leader(self.group.others(first), 60)
            self.await_more(tagger)
        (disk / "filler").unlink()
        self.group.whole(60)
        self.assert_tags(tagger.acknowledged)


class Asked(Trio):
    def client(self, *arguments: str, nodes: list[Baton]) -> subprocess.CompletedProcess:
        urls = " ".join(f"http://{node.settings['ListenAddress']}/api" for node in nodes)
        link = nodes[0].folder / "orchestrator-client"
        if not link.exists():
            link.symlink_to(nodes[0].binary)
        return subprocess.run([link, *arguments], env=os.environ | {"ORCHESTRATOR_API": urls},
                              capture_output=True, text=True, timeout=60, check=False)

    def test_routes_and_client_tell_the_same_of_the_group(self):
        leader = self.group.start()
        follower = self.group.others(leader)[0]
        with self.group.unless_elected_anew():
            self.assertEqual([node.get("raft-state") for node in (leader, follower)], ["Leader", "Follower"])
            self.assertEqual([node.client.raw("leader-check")[0] for node in (leader, follower)], [200, 404])
            self.assertEqual(follower.get("routed-leader-check"), "OK")
            health = follower.api("health")
            self.assertEqual((health["RaftLeader"], health["RaftLeaderURI"], health["IsRaftLeader"], health["RaftHealthyMembers"]),
                             (name_of(leader), f"http://{leader.settings['ListenAddress']}", False, None))
            with self.assertRaisesRegex(ApiError, "raft-yield"):
                follower.api("grab-election")
            self.assertEqual(self.client("-c", "raft-leader", nodes=self.group.nodes).stdout, f"{name_of(leader)}\n")
            self.assertEqual(self.client("-c", "raft-leader-hostname", nodes=self.group.nodes).stdout, f"{health['Hostname']}\n")
        self.assertEqual(self.client("-c", "raft-elect-leader", "-H", name_of(follower), nodes=self.group.nodes).returncode, 0)
        self.group.wait(lambda: self.group.leaders() == [follower], 30, "the node that was named does not lead")
        for node in self.group.others(leader):
            node.kill9()
        self.group.wait(lambda: "no raft quorum" in self.client("-c", "raft-health", nodes=[leader]).stderr, 30, "it is not told")
        self.assertEqual(self.client("-c", "raft-health", nodes=[leader]).returncode, 1)

    def test_a_follower_passes_the_login_on_and_refuses_other_sites_itself(self):
        self.group.start()
        for node in self.group.nodes:
            node.restart(AuthenticationMethod="multi", HTTPAuthUser="dba", HTTPAuthPassword="sesame")

        def status(node: Baton, login: bytes, **fields: str) -> int:
            with contextlib.closing(http.client.HTTPConnection("127.0.0.1", node.client.port, timeout=30)) as connection:
                connection.request("GET", "/api/tag/db1/3306/a/x", headers={"Authorization": b"Basic " + login, **fields})
                return connection.getresponse().status
        dba, reader, wrong = b"ZGJhOnNlc2FtZQ==", b"cmVhZG9ubHk6eA==", b"ZGJhOng="
        for node in self.group.nodes:
            own = f"http://127.0.0.1:{node.client.port}"
            self.group.wait(lambda node=node, own=own: status(node, dba, Origin=own) == 200, 30, "the dba may not write")
            self.assertEqual([status(node, reader), status(node, wrong), status(node, dba, Origin="http://elsewhere.example")],
                             [500, 401, 403])
        self.assertEqual(stored(self.group.nodes[0], "SELECT DISTINCT originator FROM baton_command"), [("dba",)])

    def test_a_token_that_was_made_on_the_leader_holds_when_another_node_leads(self):
        for node in self.group.nodes:
            node.settings["AuthenticationMethod"] = "token"
        leader = self.group.start()

        def answer(node: Baton, path: str, **fields: str) -> http.client.HTTPResponse:
            with contextlib.closing(http.client.HTTPConnection("127.0.0.1", node.client.port, timeout=30)) as connection:
                connection.request("GET", path, headers=fields)
                return connection.getresponse()
        with self.group.unless_elected_anew():
            token = subprocess.run([leader.binary, f"--config={leader.config}", "-c", "access-token", "-owner", "ann"],
                                   capture_output=True, text=True, timeout=60, check=True).stdout.strip()
            cookies = [answer(node, f"/web/access-token?publicToken={token}").getheader("Set-Cookie")
                       for node in self.group.others(leader)]
            self.assertEqual([cookie is not None for cookie in cookies], [True, False])
        leader.kill9()
        for node in self.group.others(leader):
            self.group.wait(lambda node=node: answer(node, "/api/tag/db1/3306/a/x", Cookie=cookies[0].split(";")[0]).status == 200, 30,
                            "the token's owner may not write")
            self.assertEqual(answer(node, "/api/tag/db1/3306/b/x").status, 500)

    def test_a_node_without_discovery_takes_no_writes_after_a_reload_either(self):
        node = self.group.nodes[0].start(arguments=["-discovery=false"])
        os.kill(node.pid, signal.SIGHUP)
        node.wait_for(lambda: "was read again" in node.log_text(), 30, "it reloads")
        with self.assertRaisesRegex(ApiError, "Unauthorized|ReadOnly"):
            node.api("tag/db1/3306/a/x")
        self.assertEqual(stored(node, TAGS), [])


class TlsBaton(Baton):
    """Answers over HTTPS alone, so the harness's client cannot ask it."""

    def _answers(self) -> bool:
        return True


class Certified(Trio):
    def setUp(self) -> None:
        super().setUp()
        folder = tempfile.TemporaryDirectory()
        self.addCleanup(folder.cleanup)
        self.files = pathlib.Path(folder.name)
        subprocess.run([sys.executable, pathlib.Path(__file__).parents[2] / "support/certificates.py", self.files], check=True)
        for node in self.group.nodes:
            node.__class__ = TlsBaton
            node.settings |= {"UseSSL": True, "SSLCAFile": str(self.files / "ca.pem"),
                              "SSLCertFile": str(self.files / "server.pem"), "SSLPrivateKeyFile": str(self.files / "server.key")}

    def ask(self, node: Baton, path: str):
        context = ssl.create_default_context(cafile=self.files / "ca.pem")
        with contextlib.closing(http.client.HTTPSConnection("127.0.0.1", node.client.port, timeout=30, context=context)) as connection:
            connection.request("GET", f"/api/{path}")
            return json.load(connection.getresponse())

    def test_nodes_speak_tls_and_one_with_a_foreign_certificate_does_not_join(self):
        first, second, third = self.group.nodes
        for node in self.group.nodes:
            node.start()
        for number, node in enumerate(self.group.nodes):
            self.group.wait(lambda node=node, number=number: self.ask(node, f"tag/db1/3306/t{number}/x")["Code"] == "OK", 60,
                            "a write is not taken")
        self.assert_tags(["t0", "t1", "t2"])
        for certificate, key, words in (("elsewhere.pem", "server.key", "waits until the raft leader takes it in"),
                                        ("old.pem", "old.key", "begins only when all RaftNodes respond")):
            third.stop()
            wipe(third)
            size = third.log.stat().st_size
            third.start(SSLCertFile=str(self.files / certificate), SSLPrivateKeyFile=str(self.files / key))
            self.group.wait(lambda size=size, words=words: words in third.log_text(size), 60, f"with {certificate} it is let in")
            self.assertEqual(stored(third, TAGS), [])
        self.assertEqual(self.ask(second, "raft-peers"), self.ask(first, "raft-peers"))

    def test_a_follower_passes_on_who_has_asked_and_a_suspended_leader_says_why_it_was_replaced(self):
        logins.write(self.files / "logins", {"anna": "hers", "readonly": "its"})
        for node in self.group.nodes:
            node.start(AuthenticationMethod="basic", HTTPAuthUser="dba", HTTPAuthPassword="shared",
                       HTTPAuthFile=str(self.files / "logins"), AuditLogFile=str(self.files / "audit"))

        def run(node: Baton, *words: str, **variables: str) -> subprocess.CompletedProcess:
            kept = {name: value for name, value in os.environ.items() if name.endswith("SAN_OPTIONS") or name == "PATH"}
            return subprocess.run([node.binary, *words], capture_output=True, text=True, timeout=60, check=False,
                                  env=kept | {"ORCHESTRATOR_SSL_CA_FILE": str(self.files / "ca.pem"), "LANG": "C.UTF-8"} | variables)

        def as_login(node: Baton, login: str, *words: str) -> subprocess.CompletedProcess:
            return run(node, *words, "--api", f"https://{node.settings['ListenAddress']}", "-b", login)
        for number, node in enumerate(self.group.nodes):
            order = ("tag", "db1:3306", "-t", f"t{number}")
            self.group.wait(lambda node=node, order=order: as_login(node, "anna:hers", *order).returncode == 0, 60, "no tag is taken")
            self.assertIn("Unauthorized", as_login(node, "readonly:its", *order).stderr)
            untagged = run(node, "untag", *order[1:], "--config", str(node.config), SUDO_USER="bob")
            self.assertEqual(untagged.returncode, 0, untagged.stderr)
        for pattern in ("put-instance-tag.*by: anna", "delete-instance-tag.*by: bob via sudo as dba"):
            self.group.wait(lambda pattern=pattern: len(re.findall(pattern, (self.files / "audit").read_text())) >= 3, 30,
                            f"the audit lacks {pattern}")

        name = as_login(self.group.nodes[0], "readonly:its", "raft-leader").stdout.strip()
        leader = next(node for node in self.group.nodes if name_of(node) == name)
        sizes = {node: node.log.stat().st_size for node in self.group.nodes}
        leader.suspend()
        self.group.wait(lambda: any(f"not heard from the raft leader {name}" in node.log_text(sizes[node])
                                    and "This node is the raft leader" in node.log_text(sizes[node]) for node in self.group.others(leader)),
                        60, "no follower says why it has taken over")
        leader.resume()
        self.group.wait(lambda: re.search("no longer the raft leader.*itself did not run for", leader.log_text(sizes[leader])), 60,
                        "the old leader does not say why it was replaced")

    def test_nodes_that_do_not_verify_take_any_certificate(self):
        for node in self.group.nodes:
            node.start(SSLSkipVerify=True, SSLCertFile=str(self.files / "old.pem"), SSLPrivateKeyFile=str(self.files / "old.key"))
        self.group.wait(lambda: all(" is the raft leader." in node.log_text() for node in self.group.nodes), 60, "no group begins")
