# SPDX-FileCopyrightText: 2026 The Baton authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Each rule with what it must catch and what it must leave alone."""

import unittest

from harness.failures import failures

from . import effects, formatting, gotchas, layers, texts, translations
from .sources import Source

HEADER = "// " + "\n// ".join(texts.SPDX) + "\n#pragma once\n"


def files(tree: dict[str, str]) -> list[Source]:
    return [Source(path, text) for path, text in tree.items()]


class Rules(unittest.TestCase):
    def caught(self, rule, tree: dict[str, str], *words: str):
        """The rule finds exactly one problem, in words that hold `words`."""
        problems = rule(files(tree))
        self.assertEqual(len(problems), 1, f"problems: {[str(p) for p in problems]}")
        for word in words:
            self.assertIn(word, str(problems[0]))

    def clean(self, rule, tree: dict[str, str]):
        self.assertEqual([str(problem) for problem in rule(files(tree))], [])

    def test_the_top_level_is_fixed(self):
        tree = {"model/a.h": HEADER, "README.md": "", ".ci/run": "", ".gitignore": ""}
        self.clean(layers.top_level, tree)
        self.caught(layers.top_level, tree | {"20": "27177704\n"}, "20: ")
        self.caught(layers.top_level, tree | {"attic/b.h": HEADER}, "attic")

    def test_no_code_decides_by_a_message(self):
        tree = {"server/a.cpp": 'if (error.message.contains(u"rebuild"))\n'}
        self.caught(texts.message_matches, tree, "Error::reason")
        self.caught(texts.message_matches, {"resources/web/a.js": "/will wait/.test(warning)\n"}, "[1]")
        self.clean(texts.message_matches, tree | {texts.MESSAGE_EXCEPTIONS: "1 server/a.cpp\n"})

    def test_each_verdict_is_translated(self):
        tree = {translations.WORDINGS: '{u"down", u"%1 is "\n "down."},', translations.SERVICE: ""}
        self.clean(translations.verdict_words, tree | {translations.VERDICTS: "code\ndown\t%1\t%1\n"})
        for rows in ("code\n", "code\ndown\t%1\t%2\n"):
            self.caught(translations.verdict_words, tree | {translations.VERDICTS: rows}, "lacks 'down'")

    def test_the_model_has_an_order(self):
        wrong = {"model/base/a.h": '#include "model/planning/b.h"\n'}
        listed = {layers.MODEL_EXCEPTIONS: "# comment\nmodel/base/a.h model/planning/b.h\n"}
        self.clean(layers.model_order, {"model/planning/b.h": '#include "model/base/a.h"\n', "model/CMakeLists.txt": ""})
        self.clean(layers.model_order, wrong | listed)
        self.caught(layers.model_order, wrong, "comes later")
        self.caught(layers.model_order, listed, "is gone")
        self.caught(layers.model_order, {"model/loose.h": HEADER}, "none of the directories")

    def test_includes_run_one_way(self):
        tree = {"model/a.h": HEADER, "server/store/b.h": '#include "model/a.h"\n', "server/mysql/c.h": HEADER,
                "server/discovery/d.cpp": '#include "server/store/b.h"\n#include "server/discovery/d.h"\n',
                "server/discovery/d.h": HEADER, "server/main.cpp": '#include "server/discovery/d.h"\n#include "server/wiring/w.h"\n',
                "server/wiring/w.h": HEADER + '#include "server/service.h"\n', "server/service.h": HEADER,
                "tests/unit/x/t.cpp": '#include "server/discovery/d.h"\n#include "t.moc"\n', "app/e.h": HEADER}
        self.clean(layers.includes, tree)
        for path, target in (("model/a.cpp", "server/store/b.h"), ("server/store/b.cpp", "server/mysql/c.h"),
                             ("server/mysql/c.cpp", "server/discovery/d.h"), ("server/store/s.cpp", "app/e.h"),
                             ("app/e.cpp", "server/store/b.h"), ("server/store/t.cpp", "tests/unit/x/t.cpp"),
                             ("server/store/w.cpp", "server/wiring/w.h"), ("server/attic/f.cpp", "server/store/b.h")):
            with self.subTest(path=path):
                self.caught(layers.includes, tree | {path: f'#include "{target}"\n'}, path, target)

    def test_includes_are_paths_from_the_root(self):
        self.caught(layers.includes, {"model/a.h": HEADER, "model/b.h": '#include "a.h"\n'}, "model/b.h:1")

    def test_model_has_no_io(self):
        for name in ("QObject", "QFile", "QSqlQuery", "thread", "QtNetwork/QTcpSocket"):
            with self.subTest(name=name):
                self.caught(layers.includes, {"model/a.h": f"#include <{name}>\n"}, name)
        self.clean(layers.includes, {"model/a.h": "#include <QString>\n#include <memory>\n",
                                     "server/store/b.h": "#include <QSqlQuery>\n"})

    def test_links_run_one_way(self):
        tree = {"model/CMakeLists.txt": "baton_add_library(baton_model SOURCES a.cpp)",
                "server/store/CMakeLists.txt": "baton_add_library(baton_store SOURCES b.cpp LINK baton_model Qt6::Sql)",
                "server/api/CMakeLists.txt": "baton_add_library(baton_api\n  SOURCES c.cpp\n  LINK baton_store)"}
        self.clean(layers.links, tree)
        self.caught(layers.links, tree | {"server/mysql/CMakeLists.txt": "\nbaton_add_library(baton_mysql LINK baton_api)"},
                    "server/mysql/CMakeLists.txt:2", "baton_api")
        self.caught(layers.links, tree | {"server/mysql/CMakeLists.txt": "baton_add_library(baton_mysql LINK baton_x)"},
                    "baton_x")

    def test_every_file_is_built(self):
        tree = {"model/a.cpp": "", "model/analysis/b.cpp": "", "model/values.cmake": "set(X a.cpp\n  analysis/b.cpp)"}
        self.clean(layers.listed, tree)
        self.caught(layers.listed, tree | {"model/c.cpp": ""}, "model/c.cpp")
        self.caught(layers.listed, tree | {"server/core/a.cpp": ""}, "server/core/a.cpp")

    def test_sizes(self):
        self.clean(texts.sizes, {"model/a.cpp": "x\n" * 600, "README.md": "x\n" * 900})
        self.caught(texts.sizes, {"model/a.cpp": "x\n" * 601}, "601 lines")

    def test_licences(self):
        self.clean(texts.licences, {"model/a.h": HEADER, "README.md": "x\n", "dev": "#!/usr/bin/env bash\n" + HEADER})
        self.caught(texts.licences, {"model/a.h": "// " + texts.SPDX[0] + "\n"}, "SPDX-License-Identifier")
        self.assertEqual(len(texts.licences(files({"CMakeLists.txt": "project(x)\n", "dev": "#!/bin/sh\n"}))), 4)

    def test_marks(self):
        self.clean(texts.marks, {"model/a.h": "// TODO #12: widen\n", "model/b.json": "TODO"})
        for line in ("// TO" + "DO later", "// FIX" + "ME", "x(); // HA" + "CK", 'fail("not ' + 'implemented");'):
            with self.subTest(line=line):
                self.caught(texts.marks, {"model/a.cpp": "\n" + line + "\n"}, "model/a.cpp:2")

    def test_registries_and_machine_paths(self):
        self.caught(texts.registries, {"tests/sandbox/a.py": "URL = 'https://registry.npmjs." + "org/x'\n"}, ":1")
        self.caught(texts.registries, {"tests/sandbox/a.py": "URL = 'https://conda.anaconda." + "org/x'\n"}, ":1")
        self.caught(texts.registries, {"x.md": "deb http://deb.debian." + "org/debian sid main\n"}, ":1")
        self.caught(texts.machine_paths, {"x.md": "see /home/" + "me/notes\n"}, ":1")
        self.caught(texts.machine_paths, {"a.sh": "cp /root/" + ".ssh .\n".replace(".", "k")}, ":1")
        self.clean(texts.machine_paths, {"a.py": "x = root / 'root/package'\n", "b.sh": "cd $HOME/home/x\n"})

    def test_skips(self):
        self.clean(texts.skips, {"tests/unit/a.cpp": 'QSKIP("no IPv6 on this machine");\n'})
        self.caught(texts.skips, {"tests/unit/a.cpp": 'QSKIP("");\n'}, ":1")

    def test_borrowed(self):
        self.caught(texts.borrowed, {"server/a.cpp": "for (const T &one : m_watch.fleet()->servers) {\n"}, ":1")
        self.caught(texts.borrowed, {"server/a.cpp": "const Policy &policy = rules()->policy;\n"}, ":1")
        self.clean(texts.borrowed, {"server/a.cpp": "for (const T &one : fleet->servers) {\nT x = rules()->policy;\n"
                                                    "for (const T &one : f()->values())\n"})

    def test_reloads(self):
        path = "server/wiring/services.cpp"
        self.caught(texts.reloads, {path: "\n, recoverer(operationLink(settings.now(), tls))\n"}, ":2")
        self.caught(texts.reloads, {path: ", hooks(hookSettings(configured))\n"}, ":1")
        self.clean(texts.reloads, {path: ", settings(configured)\n, hooks(settings.of(hooks, hookSettings))\n"
                                         ", store(milliseconds(settings.now().flush))\n"})

    def test_waits(self):
        self.caught(texts.waits, {"tests/unit/a.cpp": "QTest::qWait(100);\n"}, ":1")
        self.clean(texts.waits, {"tests/unit/a.cpp": "QTRY_COMPARE(a, 1);\n"})

    def test_test_helpers(self):
        self.caught(texts.test_helpers, {"tests/unit/a.cpp": "QTRY_VERIFY_WITH_TIMEOUT(a, 100);\n"}, ":1")
        self.caught(texts.test_helpers, {"tests/qml/tst_a.qml": "mouseClick(item)\n"}, ":1")
        self.clean(texts.test_helpers, {"tests/unit/a.cpp": "QTRY_VERIFY(a);\n", "tests/qml/tst_a.qml": "click(item)\n"})

    def test_headers(self):
        self.clean(texts.headers, {"model/a.h": HEADER + "using namespace std::chrono_literals;\n"})
        self.caught(texts.headers, {"model/a.h": "int x;\n"}, "pragma once")
        self.caught(texts.headers, {"model/a.h": HEADER + "using namespace std;\n"}, ":4")

    def test_names(self):
        one, other = ("namespace baton {\nclass A final : public B\n", "namespace baton {\nclass A;\nstruct A {\n")
        self.caught(layers.names, {"server/a.h": one, "server/b.h": other}, "server/b.h:3")
        self.clean(layers.names, {"server/a.h": one, "server/b.h": "namespace baton::event {\nstruct A {\n"})

    def test_registered(self):
        text = "class TstA : public QObject\n{\n};\n"
        self.caught(texts.registered, {"tests/unit/a.cpp": text}, "TstA")
        self.clean(texts.registered, {"tests/unit/a.cpp": text + "BATON_TEST(TstA)\n"})

    def test_python_and_scripts(self):
        self.caught(texts.python, {"a.py": "def f(:\n"}, "a.py:1")
        self.caught(formatting.scripts, {"a.sh": "if true; then\n"}, "a.sh")
        self.caught(formatting.scripts, {"dev": "#!/usr/bin/env bash\necho $(\n"}, "dev")
        self.clean(formatting.scripts, {"a.sh": "echo x\n", "a.py": "if (\n"})

    def test_effects(self):
        tree = {"tests/unit/a.cpp": "class TstA : public QObject\n{\n    void works()\n    {\n    }\n};\n",
                "tests/compat/cases/one/command": "-c x\n", "tests/system/b.py": "class B:\n    def test_c(self):\n"}
        table = "A\tworks\tTstA::works, one, b:test_c, configuration:reload\nB\tnone\tbecause\n"
        self.clean(effects.effects, tree | {effects.TABLE: table})
        for test in ("TstA::plays", "two", "b:test_d", "configuration:gone"):
            self.caught(effects.effects, tree | {effects.TABLE: f"A\tworks\tone, {test}\n"}, ":1", test)
        self.caught(effects.effects, tree | {effects.TABLE: "A\tworks\n"}, ":1", "expected")

    def test_gotchas(self):
        tree = {"tests/unit/a.cpp": "class TstA : public QObject\n{\n    void gotcha_b()\n    void works()\n};\n"}
        self.clean(gotchas.gotchas, tree)
        self.clean(gotchas.gotchas, tree | {gotchas.TABLE: "analysis\tH\tit holds\tTstA::gotcha_b, TstA::works\n"})
        self.caught(gotchas.gotchas, tree | {gotchas.TABLE: "analysis\tH\tit holds\tTstA::gotcha_b, TstA::gone\n"}, ":1", "gone")
        self.caught(gotchas.gotchas, tree | {gotchas.TABLE: "analysis\tL\tit holds\tTstA::gotcha_b\n"} | {"tests/unit/a.cpp": ""},
                    ":1", "expected")
        both = "analysis\tH\tit holds\tTstA::gotcha_b\n"
        self.caught(gotchas.gotchas, tree | {gotchas.TABLE: both + "analysis\tM\tso does it\tTstA::works\n"}, ":2", "named")

    def test_document_links(self):
        tree = {"resources/docs/a.md": "[b](b.md) [web](https://example.org) [c](../../README.md#what)\n",
                "resources/docs/b.md": "", "README.md": "[docs](resources/docs)\n"}
        self.clean(texts.document_links, tree)
        self.caught(texts.document_links, tree | {"CONTRIBUTING.md": "\n[x](gone.md)\n"}, "CONTRIBUTING.md:2", "gone.md")

    def test_what_is_cited_is_there(self):
        tree = {"resources/docs/design.md": "[up](../../README.md), https://example.org/gone.md, all *.md, a copy on S3\n", "README.md": "",
                "model/a.h": "// See design.md, or resources/docs/design.md.\n"}
        self.clean(texts.papers, tree)
        for cited in ("DESIGN D8", "DESIGN 5", "one thread (S6)", "see D10", "S7, S8", "HOUSE.md", "sign.md", "../shared/design.md"):
            with self.subTest(cited=cited):
                self.caught(texts.papers, tree | {"model/b.h": f"\n// {cited}\n"}, "model/b.h:2", cited)

    def test_every_text_is_translated(self):
        def catalogue(*rows: str) -> str:
            return "<TS><context><name>Page</name>" + "".join(f"<message>{row}</message>" for row in rows) + "</context></TS>"
        good = "<source>Lag %1</source><translation>延迟 %1</translation>"
        page = {"qml/pages/Page.qml": 'text: qsTr("Lag %1").arg(x)'}
        both = {f"translations/baton_{language}.ts": catalogue(good) for language in translations.LANGUAGES}
        english = {"translations/baton_en.ts": catalogue()}
        self.clean(translations.translations, page | both | english)
        for bad, word in (("", "lacks"), (good.replace("<translation>", '<translation type="unfinished">'), "unfinished"),
                          (good.replace("延迟 %1", ""), "unfinished"), (good.replace("延迟 %1", "延迟"), "differ")):
            with self.subTest(word=word, bad=bad):
                self.caught(translations.translations,
                            page | both | english | {"translations/baton_zh_TW.ts": catalogue(*filter(None, [bad]))}, "zh_TW", word)
        planner = {"model/planning/a.cpp": 'stage(QStringLiteral("Its name")); say(QStringLiteral("%1 has "\n "no master"));'}
        table = "en\tzh_CN\tzh_TW\n%1 has no master\t%1 没有主库\t%1 沒有主節點\n"
        self.clean(translations.service_words, planner | {translations.SERVICE: table})
        for bad, word in ((table.replace("has", "had"), "lacks"), (table.replace("\t%1 沒", "\t沒"), "every language"),
                          (table + "it ate it\t它\t它\n", "nobody says")):
            with self.subTest(word=word):
                problems = translations.service_words(files(planner | {translations.SERVICE: bad}))
                self.assertIn(word, str(problems[0]))
        counted = {"qml/pages/Page.qml": 'text: qsTr("Lag %1") + qsTr("%n day(s)", "", n)'}
        days = "<source>%n day(s)</source><translation><numerusform>%n 天</numerusform></translation>"
        both = {path: catalogue(good, days) for path in both}
        self.caught(translations.translations, counted | both | english, "baton_en.ts", "lacks")


class Failures(unittest.TestCase):
    """Every kind of lane says in its own way which tests failed."""

    def test_each_kind_is_named(self):
        for log, names in (
                ("12: PASS   : TstA::works()\n12: FAIL!  : TstA::breaks(one (of) two) 'x' returned FALSE. ()\n12: XPASS  : TstA::heals() y\n"
                 "The following tests FAILED:\n\t 12 - unit/a/0 (Failed)\n", ["TstA::breaks(one (of) two)", "TstA::heals()"]),
                ("3: PASS   : TstA::works()\n12: FAIL!  : TstB::breaks() x\n\t  3 - unit/a/0 (SEGFAULT)\n\t 12 - unit/b (Failed)\n",
                 ["TstB::breaks()", "unit/a/0 (SEGFAULT)"]),
                ("7: case topology: passed\n7: case topology-deep: FAILED\n7:   stdout wanted\n", ["topology-deep"]),
                ("case golden/star/a b: FAILED\n1 passed, 1 failed\n", ["golden/star/a b"]),
                ("server/a.cpp:3: 601 lines  [sizes: no file above 600 lines]\n", ["rule sizes"]),
                ("ok      Killing: a master dies (2.1 s)\nFAILED  Killing: it returns (61.0 s)\nTraceback\n", ["Killing: it returns"]),
                ("FAILED  Killing: it returns (9.0 s): ApiError: a is asleep\nTraceback\n", ["Killing: it returns: ApiError: a is asleep"]),
                ("FAILED  Killing: it returns (61.0 s): TooLate: it sleeps\nTraceback\nrepeated, alone: Killing: it returns\n"
                 "ok      Killing: it returns (9.0 s)\n", []),
                ("test_a (sandbox.selftest.Up.test_a) ... FAIL\nFAIL: test_a (sandbox.selftest.Up.test_a)\n"
                 "ERROR: setUpClass (sandbox.selftest.Up)\n", ["sandbox.selftest.Up.test_a", "sandbox.selftest.Up.setUpClass"])):
            with self.subTest(names=names):
                self.assertEqual(failures(log), names)
