// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "server/recovery/findingviews.h"

#include "model/analysis/analyzer.h"

#include <algorithm>

namespace baton {

bool looksTheSame(const FindingView &a, const FindingView &b)
{
    if (a.finding.code != b.finding.code || a.finding.structure != b.finding.structure
        || a.finding.otherRows != b.finding.otherRows || a.gate.gate != b.gate.gate
        || a.finding.evidence.verdict != b.finding.evidence.verdict
        || a.finding.evidence.witnesses.size() != b.finding.evidence.witnesses.size())
        return false;
    for (qsizetype i = 0; i < a.finding.evidence.witnesses.size(); ++i) {
        const Witness &one = a.finding.evidence.witnesses.at(i);
        const Witness &other = b.finding.evidence.witnesses.at(i);
        if (one.key != other.key || one.testimony != other.testimony)
            return false;
    }
    return true;
}

const FindingView *findView(const QList<FindingView> &views, const InstanceKey &key)
{
    for (const FindingView &view : views) {
        if (view.finding.key() == key)
            return &view;
    }
    return nullptr;
}

QList<FindingView> inListOrder(const QHash<QString, QList<FindingView>> &byCluster)
{
    QStringList names = byCluster.keys();
    names.sort();
    QList<FindingView> all;
    for (const QString &name : std::as_const(names))
        all.append(byCluster.value(name));
    std::stable_sort(all.begin(), all.end(),
                     [](const FindingView &a, const FindingView &b) { return isListedBefore(a.finding, b.finding); });
    return all;
}

QList<FindingView> additionalViews(const FindingView &view)
{
    QList<FindingView> views;
    for (const Finding &finding : additionalFindings(view.finding))
        views << FindingView{finding, admit(finding, {}, {}, kNever)};
    return views;
}

QList<FindingView> withAdditionalViews(const QList<FindingView> &views)
{
    QList<FindingView> all;
    for (const FindingView &view : views)
        all << view << additionalViews(view);
    return all;
}

} // namespace baton
