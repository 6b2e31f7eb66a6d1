// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "model/drains/drain.h"

// What is said about drains. Clients show it, and add no judgement.

namespace baton {

/// `draining`, `blocked`, `safe`, `returning` or `ended`
QString stateText(const DrainStatus &status);
/// One line: what is drained, by whom, and its state.
QString drainLine(const DrainStatus &status);

/// api.md describes the members.
QJsonObject toJson(const DrainStatus &status, Wall now);
/// The same for what previewDrain() has returned. `lackingConsent`: see clustersLackingConsent().
QJsonObject drainPreviewJson(const DrainStatus &preview, const QStringList &lackingConsent);

/// For the assessment, by the cluster's name. That is empty for a drain without servers, such as of a host that has only a Baton node.
QHash<QString, QList<ClusterProblem>> drainProblems(const QList<DrainStatus> &drains, Wall now);

} // namespace baton
