// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "server/background/repair/repairer.h"

namespace baton::test {

/// The parts of a Repairer whose plans are those of `carryOut`, and that has nothing to rebuild and no stored repair.
inline Repairer::Parts repairParts(const Clock &clock, std::function<FleetPtr()> fleet,
                                   std::function<Status(const ChangeOrder &)> carryOut)
{
    const auto no = [](const InstanceKey &) { return false; };
    const auto admitted = [carryOut = std::move(carryOut)](const ChangeOrder &order, const std::function<bool()> &) {
        return carryOut(order);
    };
    return {clock, std::move(fleet), admitted, [](const InstanceKey &) { return std::nullopt; }, no, no, no};
}

inline Policy withRejoinOldMaster(bool isOn)
{
    Policy policy;
    policy.rejoinOldMaster = isOn;
    return policy;
}

} // namespace baton::test
