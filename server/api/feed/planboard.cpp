// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "server/api/feed/planboard.h"

#include "server/api/feed/recoveryboard.h"
#include "server/usecases/json/recordjson.h"

#include <algorithm>

namespace baton {

PlanBoard::Run *PlanBoard::find(const QString &uid)
{
    const auto found = std::ranges::find(m_runs, uid, &Run::uid);
    return found == m_runs.end() ? nullptr : &*found;
}

void PlanBoard::end(const QString &uid)
{
    if (Run *run = find(uid))
        run->hasEnded = true;
    qsizetype ended = 0;
    m_runs.removeIf([&ended](const Run &run) { return run.hasEnded && ++ended > kMaxEnded; });
}

void PlanBoard::take(const Event &event)
{
    if (const auto *change = std::get_if<event::ChangeBegun>(&event)) {
        m_runs.prepend({change->uid, change->plan.hash(), change->plan});
    } else if (const auto *recovery = std::get_if<event::RecoveryBegun>(&event)) {
        if (!find(recovery->recovery.uid))
            m_runs.prepend({recovery->recovery.uid, recovery->plan.hash(), recovery->plan});
    } else if (const auto *planned = std::get_if<event::RecoveryPlanned>(&event)) {
        if (Run *run = find(planned->uid))
            run->plan = planned->plan;
    } else if (const auto *step = std::get_if<event::RecoveryStep>(&event)) {
        if (Run *run = find(step->step.recoveryUid))
            putStep(run->steps, step->step);
    } else if (const auto *changed = std::get_if<event::ChangeEnded>(&event)) {
        end(changed->uid);
    } else if (const auto *recovered = std::get_if<event::RecoveryEnded>(&event)) {
        end(recovered->recovery.uid);
    }
}

QByteArray PlanBoard::runsOf(const QString &hash) const
{
    JsonWriter out;
    out.beginArray();
    for (const Run &run : m_runs) {
        if (run.hash != hash)
            continue;
        out.beginObject();
        out.text("uid", run.uid);
        out.flag("ended", run.hasEnded);
        out.name("plan");
        out.raw(planToJson(run.plan));
        out.name("steps");
        out.beginArray();
        for (const StepRecord &step : run.steps)
            writeStep(out, step);
        out.endArray();
        out.endObject();
    }
    out.endArray();
    return out.take();
}

} // namespace baton
