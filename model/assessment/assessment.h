// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "model/base/phrasejson.h"
#include "model/base/time.h"
#include "model/topology/instancekey.h"

#include <QJsonArray>
#include <QJsonObject>
#include <QMap>
#include <QSet>
#include <QStringList>
#include <functional>
#include <optional>

namespace baton {

/// The worst comes first.
enum class ClusterState { Failed, NotReady, Warning, Ok };

/// A verb of `baton`, or a command of the client.
struct AdvisedCommand {
    QString name;
    InstanceKey server{};
    QString cluster{};
    QMap<QString, QString> options{}; ///< by their names without dashes; a switch has an empty value
    bool operator==(const AdvisedCommand &) const = default;
};

struct ClusterProblem {
    ClusterState severity; ///< the state that it causes, together with its consequences
    Phrase what;
    QList<InstanceKey> servers{};
    Phrase action{};                              ///< what a person must do; no code if the commands are all
    QList<AdvisedCommand> commands{};             ///< these lose no rows
    std::optional<AdvisedCommand> riskyCommand{}; ///< the second choice
    Phrase price{};                               ///< of the second choice, or why there is none yet
    Phrases consequences{};                       ///< these need no step of their own
    bool isTolerated = false;                     ///< a downtime or the configuration allows it, so it pages nobody
    bool operator==(const ClusterProblem &) const = default;
};

/// What a client shows on a server's card. A server without a verdict works, and has no part but to replicate.
struct ServerVerdict {
    /// That of its own worst problem. No value for a server that does not work, if that is no problem or follows from another server's.
    std::optional<ClusterState> state = ClusterState::Ok;
    Phrase label{};              ///< a few words on that problem
    QList<qsizetype> problems{}; ///< the places of all problems that name it
    QList<QStringView> roles{};  ///< api.md lists them
    bool operator==(const ServerVerdict &) const = default;
};

/// A few words on one aspect of a cluster.
struct Figure {
    std::optional<ClusterState> state{}; ///< no value if it is neither good nor a problem
    Phrase what{};
    bool operator==(const Figure &) const = default;
};

/// The verdict on a cluster, or on one server. Clients show it, and add no judgement.
struct Assessment {
    /// A server that belongs to the cluster, and is outside its tree.
    struct Detached {
        InstanceKey server;
        QStringView role; ///< `old-master`, `lost-replica` or `detached-replica`
        bool operator==(const Detached &) const = default;
    };
    QList<ClusterProblem> problems; ///< the most urgent first
    QString cluster{}, alias{};
    QList<Detached> detached{};
    /// The servers that a plan is changing, and how long that plan may take in all. No alert is sent about them meanwhile.
    QMap<InstanceKey, Duration> inPlans{};
    InstanceKey master{};
    /// The problems that are listed only as consequences of others.
    QList<ClusterProblem> effects{};
    /// The servers that may have further problems, which a graver one hides. Their alerts are not resolved meanwhile.
    QSet<InstanceKey> hidden{};
    /// These two only for a cluster as a whole.
    QMap<InstanceKey, ServerVerdict> servers{};
    QMap<QStringView, Figure> figures{}; ///< `writes`, `protection`, `lag` and `nextMaster`

    bool operator==(const Assessment &) const = default;
    /// The place of the problem that says what to do about the first one. For a dead master, that is why Baton does not act.
    qsizetype adviceAt() const;
    ClusterState state() const { return problems.isEmpty() ? ClusterState::Ok : problems.first().severity; }
};

/// `failed`, `not-ready`, `warning` or `ok`
QString toString(ClusterState state);
QString shellLine(const AdvisedCommand &command);

/// api.md describes the members.
QJsonObject toJson(const Assessment &assessment);
/// The worst first.
QJsonArray toJson(QList<Assessment> assessments);
/// The same problems as texts, for `nextSteps`.
QJsonArray nextStepsJson(const Assessment &assessment);

/// One of those for a terminal. `complete` can add flags to each command.
QStringList nextStepLines(const QJsonValue &step,
                          const std::function<QString(const QString &)> &complete = std::identity());

} // namespace baton
