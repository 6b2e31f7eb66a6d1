// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "model/base/phrasejson.h"

#include <QJsonValue>
#include <QStringList>
#include <optional>

namespace baton {

struct PlannedStep {
    int id = 0;
    QString kind;          ///< the wire's word, `point-to`
    QString target, other; ///< keys; empty for none
    Phrase why;
    qint64 budgetMs = 0;

    /// Whether both steps do the same thing to the same servers.
    bool does(const PlannedStep &step) const
    {
        return kind == step.kind && target == step.target && other == step.other;
    }
};

struct PlannedStage {
    bool pointOfNoReturn = false; ///< from here on nothing can be undone
    bool forecast = false;        ///< will be planned again from fresh observations
    QList<PlannedStep> steps;
};

/// A method that would be possible, and that the plan does not use.
struct OtherMethod {
    QString method;
    Phrase why;
};

/// A replica that could take over, or the reason why it cannot.
struct PlannedCandidate {
    QString key;
    int rank = 0; ///< from 1; 0 when it cannot
    Phrase why;
    bool isChosen = false;
};

/// A plan as told by the service, with the parts that are shown.
struct KnownPlan {
    QString cluster, hash;
    Phrase summary;
    QString command;                   ///< the `baton -c` command line that does the same; empty where there is none
    QString verb, serverKey, otherKey; ///< what was asked for; empty for a recovery
    bool isSwitch = false;             ///< a successor takes over from a master that lives
    QString oldMaster;                 ///< the one that is replaced; empty for none
    QString method;
    QList<OtherMethod> otherMethods;
    std::optional<qint64>
        outageMs; ///< how long writes are refused; -1: until an operator ends it; empty when writes go on
    QList<PlannedCandidate> candidates; ///< of a master's replacement, best first
    qint64 knownLoss = 0;               ///< transactions
    std::optional<Phrase> unknownLoss;  ///< see Plan
    Phrases warnings;
    bool moves = false; ///< a server gets another master, which can be undone
    QList<PlannedStage> stages;
    QJsonValue afterwards,
        danger = QJsonValue::Undefined; ///< of a preview, as told; a service of version 0.10.0 tells neither

    QList<PlannedStep> steps() const;
};

/// Lenient, like all reading of the service's messages: what is missing becomes the empty value.
KnownPlan readPlan(const QJsonValue &json);

/// What `Phrases.said()` takes: the text, or `{text, textPhrase}`.
QVariant textForQml(const Phrase &phrase);

} // namespace baton
