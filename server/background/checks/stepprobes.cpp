// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "server/background/checks/stepprobes.h"

namespace baton {

void StepProbes::publish(Event event)
{
    const auto *ended = std::get_if<event::RecoveryStep>(&event);
    if (!ended || ended->step.state != StepState::Done)
        return;
    const Step &step = ended->step.step;
    if (step.kind == StepKind::SetReadOnly || step.kind == StepKind::EndWriting || step.kind == StepKind::Attach)
        m_watch.probeSoon({step.target});
}

} // namespace baton
