// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "model/analysis/gate.h"

#include <functional>

namespace baton {

/// Whether a recovery may begin, and if not, the reason.
QString verdictText(const FindingView &view);
/// The same for two findings of a server that differ only in the times in their texts.
QString blockerIdentity(const FindingView &view);

/// Says in the log why a recovery is not made, once for each reason.
class ReasonKeeper
{
public:
    using Findings = std::function<QList<FindingView>()>;
    /// Whether a problem is left out of the log for now.
    using IsExpected = std::function<bool(const FindingView &)>;
    explicit ReasonKeeper(Findings findings, IsExpected isExpected = {})
        : m_findings(std::move(findings))
        , m_isExpected(std::move(isExpected))
    {
    }
    /// Every second; only the active node's word counts.
    void tick(bool leads);

private:
    const Findings m_findings;
    const IsExpected m_isExpected;
    QHash<InstanceKey, QString> m_seen; ///< the reasons of the tick before
    QHash<InstanceKey, QString> m_told; ///< those in the log
};

} // namespace baton
