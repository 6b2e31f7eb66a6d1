# SPDX-FileCopyrightText: 2026 The Baton authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""The scenarios of `./dev test`: Baton's main job on real servers. `./dev test --full` runs all others."""

# Each is the beginning of module.Class.method, and must match at least one scenario.
ON_EVERY_SERVER = (
    "discovery.Tree.",
    "killing.Killing.",
    "hanging.Hanging.",
    "choosing.Draining.",
    "mistaking.Mistaking.test_a_master_that_resets",
    "switching.Switching.test_a_master_hands_over",
    "moving.Moving.test_a_move_is_seen",
    "returning.Alone.",
    "policies.FailingServers.test_a_switchover_and_a_move",
)
ON_MARIADB = (
    "judging.",
    "discovery.Discovery.test_the_command_line",
    "asking.Asking.test_the_client_says",
    "killing.KillingTree.",
    "killing.KillingAsynchronous.test_a_successor",
    "killing.KillingAsynchronous.test_without_semi_sync",
    "relaying.Intermediate.",
    "choosing.Fetching.",
    "hooks.Veto.",
    "gates.Gates.test_a_master_in_downtime",
    "mistaking.Mistaking.test_a_master_without_free",
    "mistaking.MistakingStoppedReceivers.",
    "switching.Switching.test_a_command",
    "switching.Refusing.",
    "forcing.Forcing.test_one_that_is_dead",
    "moving.StoredSeldom.",
    "returning.ByHand.",
    "returning.Diverged.",
    "backing.OnServer.test_a_failover",
    "electing.Electing.test_a_leader_that_dies",
    "electing.Electing.test_without_a_quorum",
    "verbs.Verbs.test_a_switchover",
    "verbs.FollowingAdvice.test_a_failover",
    "drilling.Drills.test_it_passes_twice",
    "values.Values.test_a_switchover",
    "cutover.CutOver.test_a_replaced_master",
    "finding.Finding.",
    "policies.FailingServers.test_a_master_without_replicas",
)
IN_THE_CONSOLE = (
    "window.Window.test_a_master_that_dies_right_after",
    "window.Window.test_a_replica_is_dragged",
    "window.Window.test_a_replica_dropped",
)


def chosen(tests: list, names: tuple[str, ...]) -> list:
    """The tests with these names. A name without a test is an error, so that renaming a scenario cannot drop it."""
    found = []
    for name in names:
        matching = [test for test in tests if f".{name}" in test.id()]
        if not matching:
            raise LookupError(f"tests/system/core.py names {name}, but there is no such scenario")
        found += matching
    return found
