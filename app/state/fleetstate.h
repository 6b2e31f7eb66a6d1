// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "app/state/knownplan.h"
#include "app/state/words.h"
#include "model/topology/fleet.h"

#include <QHash>
#include <QJsonObject>
#include <QList>
#include <QMap>
#include <QSet>
#include <QVariantList>
#include <memory>
#include <optional>

namespace baton {

/// Milliseconds since the epoch by this machine's clock. Ages and times by the service's clock are converted when they
/// are read, so that the rest of the console knows one clock only.
using LocalMs = qint64;
using MaybeMs = std::optional<LocalMs>;

/// One server, as told last.
struct KnownServer {
    Server server; ///< as far as the wire tells it
    Contact contact = Contact::Never;
    MaybeMs answered;     ///< when it last answered
    MaybeMs failingSince; ///< nothing while it answers
    int contactError = 0;
    QString contactText; ///< what went wrong when talking to it
    qint64 latencyUs = 0;
    MaybeMs downtimeEnd;
    bool isFormerMaster = false; ///< only set for the past, which has no downtimes to tell that
    bool isBrief = false;        ///< healthy, and known only from a summary: its name, its source and its lag
    QList<ui::Problem::Value> problems;

    const InstanceKey &key() const { return server.key(); }
};
using KnownServerPtr = std::shared_ptr<const KnownServer>;

struct KnownCluster {
    QString name, alias, domain;
    bool recoversMaster = false;
    bool recoversIntermediate = false;
};

/// What would happen if a cluster's master died now.
struct KnownReadiness {
    QString successorKey;
    bool ready = false;
    qint64 expectedMs = 0, worstMs = 0;
    QVariantList blockers;   ///< `{gate, why, remedy, whyPhrase, remedyPhrase}`, as told
    QVariantList checks;     ///< the doctor's `{rule, severity, servers, consequence, remedy}`, worst first
    bool isBrief = false;    ///< known only from a summary, without `checks`
    QJsonObject statement{}; ///< see clusterStatement(); a service before 0.10.0 sends none
    QString text{};          ///< the service's readiness line, which is shown if there is no statement
    bool operator==(const KnownReadiness &) const = default;
};

/// The service's verdict on a server. The default is that of a server that it does not list.
struct KnownVerdict {
    ui::Severity::Value severity = ui::Severity::Ok;
    QJsonObject label{}; ///< a message on its own worst problem; empty for none
    QStringList roles{}; ///< in the API's words
    bool operator==(const KnownVerdict &) const = default;
};

/// The service's verdict on a cluster.
struct KnownAssessment {
    QList<QJsonObject> problems; ///< as told, the most urgent first
    QStringList detached;        ///< servers that belong to the cluster, and are outside its tree
    QList<InstanceKey> servers;  ///< those that have a verdict
    QJsonObject figures{};       ///< as told
    QJsonObject advice{};        ///< the problem that says what to do about the first one
};

/// 3 for `failed`, 2 for `not-ready`, 1 for the others.
int urgencyOf(const QJsonObject &problem);

struct KnownWitness {
    QString key;
    ui::Testimony::Value testimony = ui::Testimony::Other;
    Phrase said;
    LocalMs heard = 0;
};

/// A problem of a server, the evidence for it, and whether its recovery may begin.
struct KnownFinding {
    InstanceKey key;
    QString cluster;
    QString code;  ///< `NoProblem` when only the structure is warned about
    QString codes; ///< all of them, comma-separated
    QString sentence;
    bool actionable = false;
    bool downtimed = false;
    QString why, remedy;
    MaybeMs lost, standing;
    QList<KnownWitness> witnesses;
    ui::Gate::Value gate = ui::Gate::None;
    QString gateWhy, gateRemedy;
    /// The four texts as the service codes them for translators: lists of `{code, args}`, empty where it does not.
    QVariant sentencePhrase, whyPhrase, remedyPhrase, gateWhyPhrase, gateRemedyPhrase;

    /// The code that `sentence` is about: the analysis code, else a structure code.
    QString mainCode() const;
    bool onlyStructure() const { return code.isEmpty() || code == u"NoProblem"; }
    /// No downtime excuses two servers that take writes.
    bool isInexcusable() const { return code == u"TwoWriteableMasters"; }
};

struct KnownStep {
    int id = 0;
    QString kind, target, why, state;
    MaybeMs started, ended;
    QString other{}, outcome{};
    bool isUnreachable = false; ///< as expected of a dead master

    /// A plan that is made again numbers its steps again, so the number alone names none.
    template<typename AnyStep>
    bool is(const AnyStep &step) const
    {
        return id == step.id && kind == step.kind && target == step.target;
    }
};

struct KnownRecovery {
    QString uid;
    qint64 id = 0;
    QString code, cluster, clusterAlias;
    QString failedKey, successorKey;
    ui::RecoveryState::Value state = ui::RecoveryState::Running;
    MaybeMs started, ended; ///< records have whole seconds; the feed and the steps are more precise
    QStringList lostReplicas, errors;
    bool acknowledged = false;
    QString acknowledgedBy;
    bool planned = false; ///< an operator asked for this switch; it is acknowledged as soon as it has ended
    QString summary;      ///< of its plan
    QString plannedSuccessor;
    int plannedSteps = 0; ///< of its plan
    QList<KnownStep> steps;
};

/// A change that an operator asked for, while it runs and afterwards.
struct KnownOperation {
    QString uid, by;
    KnownPlan plan;         ///< the newest revision: a checkpoint makes the plan again
    QString askedFor;       ///< the hash of the first revision
    QList<KnownStep> steps; ///< steps that have begun
    bool ended = false, successful = false;
    bool undone = false; ///< failed, and everything is as it was
    QStringList errors;
    LocalMs begun = 0;
};
constexpr qsizetype kMostOperations = 50;

struct KnownNode {
    bool healthy = false;
    QString why, hostname, leader, version;
    bool isLeader = false;
    bool recoveriesDisabled = false;
};

/// Everything the console knows: a snapshot and the numbered changes after it. A value.
struct FleetState {
    bool complete = false; ///< a snapshot was read
    qint64 epoch = 0;
    quint64 sequence = 0;
    LocalMs clockAhead = 0; ///< this machine's clock minus the service's, to within the travel time of a message
    QHash<InstanceKey, KnownServerPtr> servers;
    QHash<QString, QSet<InstanceKey>> members; ///< by cluster; never an empty set
    QHash<InstanceKey, QString> folded;        ///< servers that are shown with another cluster than the service names
    QHash<QString, KnownCluster> clusters;
    QHash<QString, KnownReadiness> readiness; ///< by cluster; older services tell none
    /// False for a service of version 0.10.0 or older, and for the past. Only then does the console grade the findings itself.
    bool isAssessed = false;
    QHash<QString, KnownAssessment> assessments; ///< by cluster
    /// By server, and then by the cluster whose assessment lists it.
    QHash<InstanceKey, QMap<QString, KnownVerdict>> verdicts;
    QMultiHash<InstanceKey, KnownFinding> findings;
    QList<KnownRecovery> recoveries;  ///< newest first
    QList<KnownOperation> operations; ///< seen since the last snapshot, newest first; at most kMostOperations
    KnownNode node;

    /// `epoch:n`, to resume from; empty before the first snapshot.
    QString sequenceText() const;
    KnownServerPtr find(const InstanceKey &key) const { return servers.value(key); }
    /// The server of a `host:port` text; null when unknown.
    KnownServerPtr find(const QString &key) const;
    /// The cluster it is shown with.
    QString clusterOf(const KnownServer &known) const;
    /// The alias, else the name.
    QString aliasOf(const QString &cluster) const;
    /// The service's problems of the servers that are shown with the cluster, the most urgent first.
    QList<QJsonObject> problemsOf(const QString &cluster) const;
    /// If several assessments list the server, the worst verdict, and else that of the cluster it is shown with.
    KnownVerdict verdictOf(const KnownServer &known) const;
    /// Whether a running switchover changes this server.
    bool isInSwitchover(const InstanceKey &key) const;
    /// Worst first. Without "no server takes writes" during a switchover, whose remedy would make a second master.
    QList<KnownFinding> findingsOf(const InstanceKey &key) const;
};

/// The differences between two states: what models have to read again.
struct Changes {
    bool everything = false;
    QSet<InstanceKey> servers;
    QSet<QString> clusters; ///< whose members, findings or description changed
    bool findings = false;
    bool recoveries = false;
    bool operations = false;
    bool node = false;

    bool any() const;
    void merge(const Changes &other);
    bool touches(const QString &cluster) const { return everything || clusters.contains(cluster); }
};

} // namespace baton
