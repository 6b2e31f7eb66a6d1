// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "server/api/feed/recoveryboard.h"

#include <algorithm>

namespace baton {

void putStep(QList<StepRecord> &steps, const StepRecord &record)
{
    const auto at = std::ranges::find_if(steps, [&step = record.step](const StepRecord &each) {
        return each.step.id == step.id && each.step.kind == step.kind && each.step.target == step.target;
    });
    if (at == steps.end())
        steps.append(record);
    else
        *at = record;
}

RecoveryDossier *RecoveryBoard::find(const QString &uid)
{
    const auto found = std::find_if(m_list.begin(), m_list.end(),
                                    [&uid](const RecoveryDossier &each) { return each.recovery.uid == uid; });
    return found == m_list.end() ? nullptr : &*found;
}

void RecoveryBoard::seed(const QList<Recovery> &recorded)
{
    for (const Recovery &recovery : recorded) {
        if (find(recovery.uid) == nullptr)
            m_list.append({recovery, std::nullopt, {}, {}});
    }
    trim();
}

void RecoveryBoard::take(const Event &event)
{
    if (const auto *begun = std::get_if<event::RecoveryBegun>(&event)) {
        if (RecoveryDossier *known = find(begun->recovery.uid))
            *known = {begun->recovery, begun->plan, known->steps, {}};
        else
            m_list.prepend({begun->recovery, begun->plan, {}, {}});
    } else if (const auto *planned = std::get_if<event::RecoveryPlanned>(&event)) {
        if (RecoveryDossier *known = find(planned->uid))
            known->plan = planned->plan;
    } else if (const auto *step = std::get_if<event::RecoveryStep>(&event)) {
        if (RecoveryDossier *known = find(step->step.recoveryUid))
            putStep(known->steps, step->step);
    } else if (const auto *changed = std::get_if<event::RecoveryChanged>(&event)) {
        if (RecoveryDossier *known = find(changed->recovery.uid))
            known->recovery = changed->recovery;
        else
            m_list.prepend({changed->recovery, std::nullopt, {}, {}});
        trim();
    } else if (const auto *ended = std::get_if<event::RecoveryEnded>(&event)) {
        if (RecoveryDossier *known = find(ended->recovery.uid))
            known->recovery = ended->recovery;
        else
            m_list.prepend({ended->recovery, std::nullopt, {}, {}});
        trim();
    }
}

QList<Recovery> RecoveryBoard::changed(const QList<Recovery> &recorded, const QString &ownToken) const
{
    QList<Recovery> list;
    for (const Recovery &recovery : recorded) {
        const auto shown = std::find_if(m_list.begin(), m_list.end(), [&recovery](const RecoveryDossier &each) {
            return each.recovery.uid == recovery.uid;
        });
        if (shown == m_list.end()) {
            if (recovery.end != Wall{}
                || recovery.nodeToken != ownToken) // in front, because the record has the newest first
                list.prepend(recovery);
            continue;
        }
        const Recovery &was = shown->recovery;
        if (was.end != Wall{} && recovery.end == Wall{})
            continue; // the record was read before the end was stored
        if (was.acknowledged != recovery.acknowledged || was.end != recovery.end || was.active != recovery.active)
            list.append(recovery);
    }
    return list;
}

void RecoveryBoard::trim()
{
    qsizetype ended = 0;
    m_list.removeIf(
        [&ended](const RecoveryDossier &each) { return each.recovery.end != Wall{} && ++ended > kMaxEnded; });
}

} // namespace baton
