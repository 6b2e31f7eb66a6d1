// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "app/demo/demomessages.h"
#include "app/demo/demomoves.h"
#include "model/drains/drain.h"
#include "model/topology/topologychange.h"

#include <QMultiMap>
#include <QUrlQuery>
#include <functional>
#include <random>

namespace baton {

/// What happens in the demonstration: lag comes and goes, and in every round the master of the stage dies, a replica
/// takes over, and the dead one comes back as its replica. Endless, and the same every time. Pure: time is passed in.
class DemoScript
{
public:
    static constexpr qint64 kRoundMs = 45000;
    static constexpr qint64 kDeathMs = 15000; ///< in each round
    static constexpr qint64 kReturnMs = kDeathMs + 20000;

    DemoScript(qint64 epoch, Wall begin);

    /// The messages for a reader that connects now.
    QList<QByteArray> opening();
    /// What happened since the last call, up to `elapsedMs` after the beginning.
    QList<QByteArray> advanceTo(qint64 elapsedMs);

    /// A recovery that has ended, in the form of the service's recovery route; empty for any other.
    QJsonObject dossier(const QString &uid) const;
    /// The answer of a route that reads something else; null for one that the demonstration does not have.
    QJsonValue insight(const QStringList &path, const QString &search) const;
    /// While this is set, a master dies only by killMaster().
    void setWaitsForUser(bool waits) { m_waitsForUser = waits; }
    /// Without assessments, its feed is that of version 0.10.0. Before opening().
    void setAssesses(bool assesses) { m_assesses = assesses; }
    /// Lets the master of the stage die next, unless a change or the last death is still being played.
    void killMaster();
    /// The answers of the service's routes for changes by hand.
    QJsonArray destinations(const InstanceKey &key, bool together) const
    {
        return demoDestinations(m_fleet, key, together);
    }
    Result<Plan> plan(const QStringList &operation) const;
    QJsonObject preview(const Plan &plan) const { return demoPreview(m_fleet, plan, m_now); }
    /// Begins at once and takes time like a real change; `ended` is called from advanceTo().
    void carryOut(const Plan &plan, std::function<void()> ended);
    /// Sets or removes a mark, as the service's route does; false when `operation` is not one on a server of this fleet.
    bool mark(const QStringList &operation);
    /// The responses of the endpoints `drain`, `undrain` and `v2/drains`.
    Result<QJsonObject> drain(const QUrlQuery &query);
    Result<QJsonObject> undrain(const QUrlQuery &query);
    QJsonArray drains() const;

private:
    struct Scene {
        qint64 atMs; ///< in the round
        void (DemoScript::*play)();
    };
    static const QList<Scene> &scenes();
    static QString text(const char *words);
    void setTime(qint64 elapsedMs);
    void breathe();
    void masterDies();
    void replicasNotice();
    void deathIsProven();
    void recoveryBegins();
    void successorTakesOver();
    void replicasFollow();
    void recoveryEnds();
    void deadOneReturns();

    QList<Server *> replicasOf(const InstanceKey &master);
    QJsonObject finding(const QString &code, const QString &sentence, const QString &verdict, const QString &gate);
    QJsonObject suspicion();
    QJsonObject deadMaster(const QString &verdict, const QString &gate);
    QJsonObject recovery(bool ended) const;
    void step(int id, const QString &kind, const InstanceKey &target, const QString &why, const QString &state);
    /// A replica that is to follow the successor.
    InstanceKey follower() const;
    qsizetype lastChangeOf(const InstanceKey &key) const;
    void tellStep(const QString &uid, const QJsonObject &planned, const QString &state);
    void apply(const Plan &plan);
    void advanceDrains();
    void chooseAcknowledgers();
    QList<Drain> storedDrains() const;
    void tellReadiness();
    QList<Assessment> assessments() const;
    void tellAssessments();
    /// `by`: empty for Baton.
    void noteAct(const QString &what, const InstanceKey &server, const QString &summary, const QString &by);
    void noteTopology(Wall at);
    qint64 inRound() const { return (m_elapsed + m_skipped) % kRoundMs; }
    bool acknowledge(const QString &uid);
    void tell(const Server &server) { m_out << m_messages.instanceChanged(server); }

    const Wall m_begin;
    DemoFleet m_fleet;
    DemoMessages m_messages;
    std::minstd_rand m_chance{7};
    QList<QByteArray> m_out;
    QList<QJsonObject> m_findings, m_recoveries;
    QMap<int, QJsonObject> m_steps; ///< of the recovery under way, by id
    QJsonArray m_audit;             ///< newest first
    QList<TopologyChange> m_past;
    qint64 m_elapsed = 0;
    qint64 m_skipped = 0; ///< of the rounds, by killMaster()
    bool m_assesses = true, m_waitsForUser = false, m_isKillRequested = false;
    Mono m_now;
    Wall m_wall, m_recoveryBegan;
    int m_round = 0;
    InstanceKey m_master, m_successor;
    QMultiMap<qint64, std::function<void()>> m_acts; ///< changes that the user asked for, by the time they happen
    QList<Plan> m_done;                              ///< changes that were made and can be undone
    int m_changes = 0;
    QList<DrainStatus> m_drains;
    QList<Assessment> m_assessments; ///< as told last
};

} // namespace baton
