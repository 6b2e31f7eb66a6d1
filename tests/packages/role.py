# SPDX-FileCopyrightText: 2026 The Baton authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""What the Ansible role computes. The suite `production` runs the role itself."""

import json
import pathlib
import random
import re
import runpy
import types
import unittest

RESOURCES = pathlib.Path(__file__).resolve().parents[2] / "resources"
ROLE = types.SimpleNamespace(**runpy.run_path(str(RESOURCES / "samples/ansible/roles/baton/filter_plugins/baton.py")))
PRINTED = re.search("(?s)# On the proxy's host.*?(?=```)", (RESOURCES / "docs/routing-applications.md").read_text(encoding="utf-8"))[0]
SHOP = {"name": "shop", "writer_port": 3306, "reader_port": 3307}


class Role(unittest.TestCase):
    def test_comments_are_removed_but_not_from_values(self):
        dice = random.Random(1)
        for _ in range(500):
            value = "".join(dice.choices(['"', "\\", "#", "//", "/*", "*/", ",]", ",}", "é"], k=6))
            self.assertEqual(ROLE.baton_read(f'\ufeff{{ # a"\r\n"a": /* " */ [{json.dumps(value)}, // c\n],}}'), {"a": [value]})

    def test_no_port_changes_its_cluster(self):
        installed, blog = ROLE.baton_cluster_keys([SHOP]), SHOP | {"name": "blog"}
        self.assertEqual(ROLE.baton_inventory_problems([SHOP], installed, []), [])
        for clusters, removed, problem in (([SHOP, blog], [], "3306 is used twice"), ([blog], [], "lacks shop"),
                                           ([blog], ["shop"], "still leads to shop"), ([SHOP | {"writer_port": 1}], [], "Keep that port"),
                                           ([blog | {"writer_port": 1, "reader_port": 2}], ["shop"], "remove clusters in another")):
            self.assertIn(problem, " ".join(ROLE.baton_inventory_problems(clusters, installed, removed)))

    def test_only_a_name_close_to_an_option_is_a_misspelling(self):
        files = RESOURCES / "samples/ansible/roles/baton"
        options = re.findall(r"(baton_\w+):", (files / "meta/argument_specs.yml").read_text(encoding="utf-8"))
        texts = [(files / name).read_text(encoding="utf-8") for name in ("vars/main.yml", "tasks/read.yml")]
        own = re.findall(r"(baton_\w+):", "".join(texts))
        self.assertEqual(ROLE.baton_misspellings([*options, *own, "baton_setting"], options),
                         ["The role has no variable baton_setting. Did you mean baton_settings?"])

    def test_a_password_that_would_not_arrive_whole_is_refused(self):
        self.assertEqual(ROLE.baton_password_problems(1234, "a$b{", "x" * 32), [])
        for passwords in (("", "a", "b"), ("a", "x${HOME}", "b"), ("a", "b", "${HOME}"), ("a", "b", "x" * 33)):
            self.assertEqual(len(ROLE.baton_password_problems(*passwords)), 1)

    def test_logins_have_hashes_and_names_of_their_own(self):
        logins = {"readonly": "$2y$05$a./b", "anna@example": "$6$rounds=9000$a$b"}
        self.assertEqual(ROLE.baton_login_problems(logins, "dba"), [])
        self.assertEqual(ROLE.baton_htpasswd(logins), "anna@example:$6$rounds=9000$a$b\nreadonly:$2y$05$a./b\n")
        for name, hashed in (("anna", "secret"), ("anna", "$apr1$secret"), ("anna", "$6$secret\nben:x"), ("a:b", "$6$a"), ("dba", "$6$a")):
            (problem,) = ROLE.baton_login_problems({name: hashed}, "dba")
            self.assertNotIn("secret", problem)

    def test_only_what_a_reload_cannot_apply_needs_a_restart(self):
        manual = (RESOURCES / "docs/reference/configuration.md").read_text(encoding="utf-8")
        old = {"Durability": "lossless", "RaftNodes": ["a"]}

        def reasons(wanted: dict, installed: dict = old) -> list[str]:
            return ROLE.baton_changes_at_start(ROLE.baton_digests(wanted), ROLE.baton_digests(old), installed, manual)
        self.assertEqual(reasons(old | {"Durability": "strict", "postfailoverprocesses": ["x"]}), [])
        self.assertEqual(reasons({"Webhooks": [], "the package": "1"}), ["RaftNodes", "Webhooks", "the package"])
        self.assertEqual(reasons(old, installed=old | {"UseSSL": False}), ["UseSSL"])
        self.assertEqual(ROLE.baton_changes_at_start({}, {}, old, manual), ["the first run of this role"])

    def test_the_leader_goes_last_unless_its_routes_would_fail(self):
        old = {"RaftNodes": ["a"], "HAProxyWriterServers": {"shop": ""}}
        more = {"HAProxyWriterServers": {"shop": "", "blog": ""}}
        changes = ({}, more, more | {"RaftNodes": ["b"]}, {"RaftNodes": ["b"]}, {"HAProxyWriterServers": {}})
        self.assertEqual([ROLE.baton_has_other_routes(old, old | change) for change in changes], [False, False, False, True, True])

    def test_only_the_proxy_of_a_host_that_is_down_may_fail(self):
        routes = {"HAProxy at /s on a": "", "HAProxy at /s on b": "unreachable"}
        published = {"masters": [{"name": "shop", "master": {"host": "db1"}, "routes": routes}]}
        self.assertEqual([ROLE.baton_unrouted(published, [SHOP], down) for down in ([], ["a"], ["b"])], [["shop"], ["shop"], []])

    def test_a_removed_server_is_no_seed_and_names_no_cluster(self):
        found = {"ClusterNameToAlias": {"^a:1$": "shop", "^b:1$": "shop", "^c:1$": "blog"}, "DiscoverySeeds": ["a:1", "b:1", "c:1"]}
        self.assertEqual(ROLE.baton_known_servers([found, {}], ["blog"], ["b:1"]),
                         {"ClusterNameToAlias": {"^a:1$": "shop"}, "DiscoverySeeds": ["a:1"]})

    def test_keys_that_were_set_by_hand_are_not_lost(self):
        config = {"#": "the role's"} | ROLE.baton_cluster_keys([SHOP])
        installed = {"Durability": {"alias=shop": "strict"}, "PostFailoverProcesses": ["x"], "haproxywriterports": {"shop": 3306}}
        self.assertEqual(ROLE.baton_lost_keys(installed, config, {}), ["Durability", "PostFailoverProcesses"])
        self.assertEqual(ROLE.baton_lost_keys(installed, config, {"Durability": "lossless"}), ["PostFailoverProcesses"])

    def test_appended_sections_are_replaced_and_others_stay(self):
        other = "listen shop2\n  bind :3307\n"
        once = ROLE.baton_haproxy_config(f"defaults\n{PRINTED}{other}", PRINTED, [])
        self.assertEqual((once.count("listen shop\n"), once.count("server db2"), once.count(other)), (1, 1, 1))
        self.assertEqual(ROLE.baton_haproxy_config(once, re.sub("  server db1.*\n", "", PRINTED), [once]), once)
        self.assertEqual(ROLE.baton_shared_ports(once, [SHOP]), ["3307"])

    def test_a_new_host_gets_the_line_of_an_old_master_that_has_not_rejoined(self):
        of_another_node = ROLE.baton_haproxy_config("defaults\n", PRINTED, [])
        printed = re.sub("  server db1.*\n", "", PRINTED)
        self.assertEqual(ROLE.baton_haproxy_config("defaults\n", printed, ["defaults\n", of_another_node]), of_another_node)
