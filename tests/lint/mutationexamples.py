# SPDX-FileCopyrightText: 2026 The Baton authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Where `./dev mutate` puts faults, and where it must not. Needs no build."""

import re
import unittest

from mutation.faults import SWITCHES, with_faults


def changed(body):
    text, _ = with_faults("a.cpp", f"void f() {{ {body} }}")
    text = re.sub(r"::baton::mutation::(\w+)<\d+U>", r"\1", text.removeprefix(SWITCHES + "void f() { ").removesuffix(" }"))
    return text.replace("static_cast<bool>", "")


class Faults(unittest.TestCase):
    def test_only_the_condition_of_an_if_is_switched(self):
        self.assertEqual(changed("if (a && b(c)) return;"), "if (condition((a && b(c)))) return;")
        self.assertEqual(changed("if (auto x = g(); x >= 1) return;"), "if (auto x = g(); condition((x >= 1))) return;")
        self.assertEqual(changed("if (auto x = g()) return;"), "if (auto x = g(); condition((x))) return;")

    def test_a_call_is_switched_as_one_statement(self):
        self.assertEqual(changed("for (;;) (void)a.b()->c(1);"), "for (;;) { if (!isOn()) (void)a.b()->c(1); }")
        self.assertEqual(changed("g([] { h(); });"), "{ if (!isOn()) g([] { { if (!isOn()) h(); } }); }")

    def test_other_statements_and_texts_stay(self):
        for body in ("return g();", "x = y ? g() : h();", "Lock lock(m);", "std::lock_guard lock(m);", "BATON_CHECK(g());",
                     "if constexpr (a) return;", 'x = u"; g(); if (a)"_s;', 'x = R"(" if (a) g();)";', "x = 1'000; /* g(); */"):
            self.assertEqual(changed(body), body)

    def test_a_fault_keeps_its_number_when_other_lines_change(self):
        _, before = with_faults("a.cpp", "void f() {\n g();\n g();\n}")
        _, after = with_faults("a.cpp", "void f() {\n if (a)\n g();\n g();\n}")
        self.assertEqual(len({fault.number for fault in after}), 4)
        self.assertEqual([fault.number for fault in after[2:]], [fault.number for fault in before])
        self.assertEqual([fault.line for fault in after], [2, 2, 3, 4])
