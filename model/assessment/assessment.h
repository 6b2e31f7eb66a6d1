// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "model/topology/instancekey.h"

#include <QJsonArray>
#include <QJsonObject>
#include <QMap>
#include <QStringList>
#include <optional>

namespace baton {

/// The worst comes first.
enum class ClusterState { Failed, NotReady, Warning, Ok };

/// A row of the table in wording.cpp, and the values of its placeholders.
struct Wording {
    QStringView code{};
    QStringList args{};
};

/// A verb of `baton`, or a command of the client.
struct AdvisedCommand {
    QString name;
    InstanceKey server{};
    QString cluster{};
    QMap<QString, QString> options{}; ///< by their names without dashes; a switch has an empty value
};

struct ClusterProblem {
    ClusterState severity; ///< the state that it causes, together with its consequences
    Wording what;
    QList<InstanceKey> servers{};
    Wording action{};                             ///< what a person must do; no code if the commands are all
    QList<AdvisedCommand> commands{};             ///< these lose no rows
    std::optional<AdvisedCommand> riskyCommand{}; ///< the second choice
    Wording price{};                              ///< of the second choice
    QList<Wording> consequences{};                ///< these need no step of their own
};

/// The verdict on a cluster, or on one server. Clients show it, and add no judgement.
struct Assessment {
    QList<ClusterProblem> problems; ///< the most urgent first
    ClusterState state() const { return problems.isEmpty() ? ClusterState::Ok : problems.first().severity; }
};

/// `failed`, `not-ready`, `warning` or `ok`
QString toString(ClusterState state);
/// English sentences; empty without a code.
QString toText(const Wording &wording);
QString shellLine(const AdvisedCommand &command);

/// api.md describes the members.
QJsonObject toJson(const Assessment &assessment);
/// The same problems as texts, for `nextSteps`.
QJsonArray nextStepsJson(const Assessment &assessment);

} // namespace baton
