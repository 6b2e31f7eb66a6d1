// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "model/topology/policy.h"
#include "tests/support/fleetbuilder.h"

#include <random>

namespace baton::test {

/// The same numbers for the same seed, on every machine.
class Dice
{
public:
    explicit Dice(unsigned seed) : m_engine(seed), m_tidiness(1 + below(6)) {}
    int below(int end) { return int(m_engine() % unsigned(end)); }
    bool oneIn(int times) { return below(times) == 0; }
    /// The same for what makes a fleet untidy: some have much of it, and some next to nothing.
    bool rarely(int times) { return below(times * m_tidiness) == 0; }

private:
    std::mt19937 m_engine;
    int m_tidiness;
};

/// A master `a` with two to five replicas, some of them below others. Each server differs from a tidy one in a few ways: settings, marks,
/// threads, positions, further masters.
Cluster untidyCluster(Dice &dice);
/// The same after the death of that server: its replicas cannot connect.
Cluster afterDeathOf(const Cluster &cluster, const InstanceKey &dead);
/// That cluster, and sometimes its former master `z`, which is back and stands alone, or leads a replica that was left behind.
FleetSnapshot untidyFleet(const Cluster &cluster, Dice &dice);
/// The shipped settings, but for a few.
Policy anyPolicy(Dice &dice);

} // namespace baton::test
