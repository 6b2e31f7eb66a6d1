// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "server/core/events.h"

namespace baton {

/// Whether both look the same to a person: ages and texts do not count.
bool looksTheSame(const FindingView &a, const FindingView &b);

/// The view of one server among those of its cluster; null when there is none.
const FindingView *findView(const QList<FindingView> &views, const InstanceKey &key);

/// The findings of all clusters in the order in which they are listed; those of equal rank by the name of their cluster.
QList<FindingView> inListOrder(const QHash<QString, QList<FindingView>> &byCluster);

/// The other problems of the same server. None of them leads to a recovery.
QList<FindingView> additionalViews(const FindingView &view);

/// Each view, followed by its additional ones.
QList<FindingView> withAdditionalViews(const QList<FindingView> &views);

} // namespace baton
