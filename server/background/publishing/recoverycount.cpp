// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "server/background/publishing/recoverycount.h"

#include "server/store/recoveries/recoverytable.h"

#include <optional>

namespace baton {

namespace {

struct Kinds {
    Counter start, success, fail;
};

std::optional<Kinds> kindsOf(AnalysisCode code)
{
    if (code == AnalysisCode::DeadCoMaster || code == AnalysisCode::DeadCoMasterAndSomeReplicas)
        return Kinds{Counter::CoMasterStart, Counter::CoMasterSuccess, Counter::CoMasterFail};
    switch (recoveryClassOf(code)) {
    case RecoveryClass::Master: return Kinds{Counter::MasterStart, Counter::MasterSuccess, Counter::MasterFail};
    case RecoveryClass::IntermediateMaster:
        return Kinds{Counter::IntermediateMasterStart, Counter::IntermediateMasterSuccess,
                     Counter::IntermediateMasterFail};
    case RecoveryClass::GroupMember:
        return Kinds{Counter::GroupMemberStart, Counter::GroupMemberSuccess, Counter::GroupMemberFail};
    default: return std::nullopt; // orchestrator has no counters for the others
    }
}

} // namespace

void RecoveryCount::publish(Event event)
{
    if (const auto *begun = std::get_if<event::RecoveryBegun>(&event)) {
        if (const auto kinds = kindsOf(begun->recovery.code))
            m_counters.count(kinds->start);
    } else if (const auto *ended = std::get_if<event::RecoveryEnded>(&event)) {
        if (const auto kinds = kindsOf(ended->recovery.code))
            m_counters.count(ended->recovery.successful ? kinds->success : kinds->fail);
    }
}

} // namespace baton
