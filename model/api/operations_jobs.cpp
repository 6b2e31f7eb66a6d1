// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "model/api/operationrows.h"

namespace baton {

// Rows read as a table.
// clang-format off
std::vector<Operation> jobRows()
{
    static constexpr QueryParameter kAt{"at", "when to start: RFC 3339 with a time zone, or +2h"};
    static constexpr QueryParameter kWindow{"window", "how much later it may start; 30m when not given"};
    static constexpr QueryParameter kSwitchBack{"switch-back", "1: end with a switchover to the original master"};
    static constexpr QueryParameter kConfirmJob{"confirm", "hash of the plan that was seen: another one is refused"};
    return {
        {OperationId::RollingRestart, "rolling-restart", Right::Write, Where::Leader,
         {"/api/rolling-restart/:clusterHint", "/api/rolling-restart/:clusterHint/:designatedHost/:designatedPort"},
         {kPlan, kConfirmJob, kRequestId, kAt, kWindow, kSwitchBack}, Packing::Response, "Job",
         "Start or schedule the restart of all servers of a cluster, one at a time"},
        {OperationId::ScheduleSwitchover, "schedule-switchover", Right::Write, Where::Leader,
         {"/api/schedule-switchover/:clusterHint", "/api/schedule-switchover/:clusterHint/:designatedHost/:designatedPort"},
         {kPlan, kConfirmJob, kRequestId, kAt, kWindow}, Packing::Response, "Job", "Schedule a switchover"},
        {OperationId::Jobs, "jobs", Right::Read, Where::Leader, {"/api/v2/jobs", "/api/v2/jobs/:clusterHint"}, {},
         Packing::Bare, "[Job]", "Rolling restarts and scheduled switchovers, newest first"},
        {OperationId::Job, "job", Right::Read, Where::Leader, {"/api/v2/job/:jobId"}, {}, Packing::Bare, "Job", "One of them"},
        {OperationId::PauseJob, "pause-job", Right::Write, Where::Leader, {"/api/pause-job/:jobId"}, {},
         Packing::Response, "Job", "Pause a rolling restart when the current server is back"},
        {OperationId::ResumeJob, "resume-job", Right::Write, Where::Leader, {"/api/resume-job/:jobId"}, {},
         Packing::Response, "Job", "Resume a paused rolling restart"},
        {OperationId::AbortJob, "abort-job", Right::Write, Where::Leader, {"/api/abort-job/:jobId"}, {},
         Packing::Response, "Job", "Cancel a scheduled job, or end a rolling restart when the current server is back"},
    };
}
// clang-format on

} // namespace baton
