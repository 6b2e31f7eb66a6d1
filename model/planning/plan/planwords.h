// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "model/planning/plan/plan.h"

#include <array>
#include <optional>

namespace baton {

/// A value of an enumeration and its word in stored plans and in the API.
template<typename Enum>
struct PlanWord {
    Enum value;
    QStringView word;
};

inline constexpr std::array kStepKinds{
    PlanWord<StepKind>{StepKind::RunHooks, u"run-hooks"},
    PlanWord<StepKind>{StepKind::StopReceiver, u"stop-receiver"},
    PlanWord<StepKind>{StepKind::Drain, u"drain"},
    PlanWord<StepKind>{StepKind::Fetch, u"fetch"},
    PlanWord<StepKind>{StepKind::FetchFromLogs, u"fetch-from-logs"},
    PlanWord<StepKind>{StepKind::MakeReadOnly, u"fence"},
    PlanWord<StepKind>{StepKind::StopReplication, u"stop-replication"},
    PlanWord<StepKind>{StepKind::ResetReplication, u"reset-replication"},
    PlanWord<StepKind>{StepKind::EnableSemiSync, u"enable-semi-sync"},
    PlanWord<StepKind>{StepKind::SetWriteable, u"set-writeable"},
    PlanWord<StepKind>{StepKind::AwaitWriters, u"await-writers"},
    PlanWord<StepKind>{StepKind::FlushLogs, u"flush-logs"},
    PlanWord<StepKind>{StepKind::SetReadOnly, u"set-read-only"},
    PlanWord<StepKind>{StepKind::EndWriting, u"end-writing"},
    PlanWord<StepKind>{StepKind::Match, u"match"},
    PlanWord<StepKind>{StepKind::PointTo, u"point-to"},
    PlanWord<StepKind>{StepKind::Clone, u"clone"},
    PlanWord<StepKind>{StepKind::AwaitCopy, u"await-copy"},
    PlanWord<StepKind>{StepKind::Attach, u"attach"},
    PlanWord<StepKind>{StepKind::StartReplication, u"start-replication"},
    PlanWord<StepKind>{StepKind::AwaitReceived, u"await-received"},
    PlanWord<StepKind>{StepKind::Align, u"align"},
    PlanWord<StepKind>{StepKind::DetachMasterHost, u"detach-master-host"},
    PlanWord<StepKind>{StepKind::ReattachMasterHost, u"reattach-master-host"},
    PlanWord<StepKind>{StepKind::SkipTransaction, u"skip-transaction"},
    PlanWord<StepKind>{StepKind::ChangeGtidUse, u"change-gtid-use"},
    PlanWord<StepKind>{StepKind::EraseErrant, u"erase-errant"},
    PlanWord<StepKind>{StepKind::InjectEmpty, u"inject-empty"},
    PlanWord<StepKind>{StepKind::PurgeLogs, u"purge-logs"},
    PlanWord<StepKind>{StepKind::SetDelay, u"set-delay"},
    PlanWord<StepKind>{StepKind::ChangeSemiSync, u"change-semi-sync"},
    PlanWord<StepKind>{StepKind::EndStatement, u"end-statement"},
    PlanWord<StepKind>{StepKind::EndSession, u"end-session"},
    PlanWord<StepKind>{StepKind::ReleaseCommits, u"release-commits"},
    PlanWord<StepKind>{StepKind::HoldTraffic, u"hold-traffic"},
    PlanWord<StepKind>{StepKind::ReleaseTraffic, u"release-traffic"},
    PlanWord<StepKind>{StepKind::PutTag, u"put-tag"},
    PlanWord<StepKind>{StepKind::DeleteTag, u"delete-tag"},
    PlanWord<StepKind>{StepKind::BeginDowntime, u"begin-downtime"},
    PlanWord<StepKind>{StepKind::EndDowntime, u"end-downtime"},
    PlanWord<StepKind>{StepKind::RenameCluster, u"rename-cluster"},
    PlanWord<StepKind>{StepKind::RecordAcknowledgers, u"record-acknowledgers"},
    PlanWord<StepKind>{StepKind::Checkpoint, u"checkpoint"},
};
inline constexpr std::array kReplicaFates{
    PlanWord<ReplicaFate>{ReplicaFate::Promoted, u"promoted"},
    PlanWord<ReplicaFate>{ReplicaFate::Reattached, u"reattached"},
    PlanWord<ReplicaFate>{ReplicaFate::Lost, u"lost"},
    PlanWord<ReplicaFate>{ReplicaFate::Left, u"left"},
};
inline constexpr std::array kOnFailures{
    PlanWord<OnFailure>{OnFailure::Abort, u"abort"},
    PlanWord<OnFailure>{OnFailure::Continue, u"continue"},
    PlanWord<OnFailure>{OnFailure::LoseTarget, u"lose-target"},
    PlanWord<OnFailure>{OnFailure::LeaveTarget, u"leave-target"},
    PlanWord<OnFailure>{OnFailure::ChooseAnother, u"choose-another"},
};
inline constexpr std::array kMoveMethods{
    PlanWord<MoveMethod>{MoveMethod::Gtid, u"gtid"},
    PlanWord<MoveMethod>{MoveMethod::PseudoGtid, u"pseudo-gtid"},
    PlanWord<MoveMethod>{MoveMethod::Coordinates, u"coordinates"},
    PlanWord<MoveMethod>{MoveMethod::CoMaster, u"co-master"},
    PlanWord<MoveMethod>{MoveMethod::SameLog, u"same-log"},
    PlanWord<MoveMethod>{MoveMethod::TakeOver, u"take-over"},
};
inline constexpr std::array kThreads{
    PlanWord<Threads>{Threads::Both, u"both"},
    PlanWord<Threads>{Threads::Receiver, u"receiver"},
    PlanWord<Threads>{Threads::Applier, u"applier"},
    PlanWord<Threads>{Threads::None, u"none"},
};

template<typename Words, typename Enum>
QString wordFor(const Words &words, Enum value)
{
    for (const auto &row : words) {
        if (row.value == value)
            return row.word.toString();
    }
    return {};
}

template<typename Enum, size_t size>
std::optional<Enum> valueFor(const std::array<PlanWord<Enum>, size> &words, const QString &word)
{
    for (const auto &row : words) {
        if (row.word == word)
            return row.value;
    }
    return std::nullopt;
}

} // namespace baton
