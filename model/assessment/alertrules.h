// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "model/assessment/assessment.h"

#include <span>

// The table that maps the problems of the assessment to alerts.

namespace baton {

struct AlertKind {
    /// What one alert of this kind is about.
    enum class Scope { Server, Cluster, Fleet };

    QStringView type; ///< of its events
    Scope scope;
    Duration resolvesAfter;    ///< how long it must have had no problem
    QStringView title;         ///< `%1` is the server or the cluster, and `%2` the analysis code
    QStringView titleOfMany{}; ///< for several problems of the fleet; `%1` is their number
    QStringView command{};     ///< shows the details for the fleet
};

/// Null for the types that do not come from the assessment.
const AlertKind *alertKindOf(QStringView type);

struct AlertRule {
    enum class When { Always, Failed, AtMaster };
    enum class Severity { Warning, Critical };
    /// What an operator can do to silence it.
    enum class Silence {
        Nothing,
        Downtime, ///< a downtime or a drain of its server
        Consent,  ///< the same, or --allow-unprotected
    };
    struct Alert {
        const AlertKind *kind = nullptr; ///< null for a problem that pages nobody
        Duration delay{};                ///< how long the problem must last
        Severity severity = Severity::Warning;
        QStringView
            name{}; ///< the `code` of an alert.problem, or the `reason` of another; if empty, the problem's last argument
        Silence silence = Silence::Downtime;
        QStringView title{}; ///< if that of the kind does not fit
    };

    QStringView problem;
    Alert alert{};
    When when = When::Always;
    QStringView detail{}; ///< if not empty, the problem's last argument must be this
};

/// The first row that matches counts. If several problems lead to the same alert, the one with the earliest row describes it.
std::span<const AlertRule> alertRules();
/// Null for a problem that pages nobody.
const AlertRule *alertRuleOf(const ClusterProblem &problem, const Assessment &assessment);

} // namespace baton
