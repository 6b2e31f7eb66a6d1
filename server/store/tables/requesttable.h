// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "model/planning/recovery.h"
#include "server/store/recoveries/plantable.h"

namespace baton {

/// A request for a change, as it is recognised when it comes again.
struct ChangeRequest {
    QString text{}; ///< what is asked, as it came; empty: it is never recognised
    QString id{};   ///< made by the client for this request alone; empty where the client makes none
};

/// What a request has led to.
struct RequestedChange {
    PlanState state = PlanState::Open;
    // Only of one that has ended:
    Plan plan{};
    Recovery recovery{}; ///< default-constructed where no master was replaced
    QStringList errors{};
    bool isForGood = false; ///< it did something that cannot be taken back, however it ended
};

/// Which plan a request was answered with, in `baton_command`, where every node on the backend finds it. Any thread; each function is one
/// transaction.
class RequestTable
{
public:
    /// Without an id the same text is the same request until so long after its change has ended, unless another change by hand has
    /// touched the same servers since.
    static constexpr Duration kRepeatedWithin = std::chrono::seconds(15);

    explicit RequestTable(Database &database) : m_database(database) {}

    /// The uid of its plan; nothing for a new request. InvalidArgument when its id was given to another one.
    Result<std::optional<QString>> planOf(const ChangeRequest &request);
    /// Runs `save`, which records the plan `uid`, unless the request has a plan already: Conflict then.
    Status begin(const ChangeRequest &request, const QString &uid, const std::function<Status()> &save);
    /// The first half of begin().
    Status note(const ChangeRequest &request, const QString &uid);
    /// The change has ended just now.
    Status end(const ChangeRequest &request);
    /// The plan `uid` came to nothing, and the request may have another one.
    Status release(const ChangeRequest &request, const QString &uid);

    /// The recovery that is replacing a master, or has done so and ended at `since` or later; nothing when there is none.
    Result<std::optional<QString>> takeoverFrom(const InstanceKey &master, Wall since);
    /// NotFound for a plan that is not recorded (any more).
    Result<RequestedChange> changeOf(const QString &uid);

private:
    Result<bool> isOvertaken(const QString &uid);

    Database &m_database;
    std::mutex m_beginning;
};

} // namespace baton
