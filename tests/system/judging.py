# SPDX-FileCopyrightText: 2026 The Baton authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""When a scenario is asked how it ends. Needs no server."""

import unittest

from sandbox import TooLate

from . import stage


class Judging(unittest.TestCase):
    flavors = ()
    same_everywhere = True

    @staticmethod
    def outcome_of(test) -> list[str]:
        """The last line of each error and failure of a scenario that has no fleet to ask about its end."""
        class Fleetless(stage.Scenario):
            test_it = test

            def setUp(self) -> None:
                pass
        result = unittest.TestResult()
        Fleetless("test_it").run(result)
        return [text.splitlines()[-1] for _, text in result.errors + result.failures]

    def test_a_scenario_that_has_passed_is_asked(self):
        self.assertEqual(self.outcome_of(lambda _: None), ["AttributeError: 'Fleetless' object has no attribute 'sb'"])

    def test_a_scenario_that_came_too_late_is_only_late(self):
        def gives_up(_) -> None:
            raise TooLate("gave up")
        self.assertEqual(self.outcome_of(gives_up), ["sandbox.errors.TooLate: gave up"])

    def test_a_scenario_that_was_skipped_is_not_asked(self):
        self.assertEqual(self.outcome_of(lambda scenario: scenario.skipTest("not here")), [])
