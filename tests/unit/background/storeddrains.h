// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "model/drains/drainreport.h"
#include "server/store/decisions/decisions.h"
#include "server/usecases/drainbook.h"
#include "tests/support/fleetbuilder.h"
#include "tests/support/handclock.h"
#include "tests/support/testmain.h"
#include "tests/unit/store/tempstore.h"

namespace baton::test {

/// The drains of a master `m` and its replicas `a` and `b`, in a real store.
struct StoredDrains {
    /// Fails as a backend does that goes down.
    struct Log final : DecisionLog {
        explicit Log(Database &database) : real(database) {}
        Outcome submit(const Decision &decision) override
        {
            ++writes;
            const Outcome outcome = isDown ? Outcome() : real.submit(decision);
            return isDown || losesResult ? Outcome{Outcome::State::Unknown, QStringLiteral("down"), {}} : outcome;
        }
        StoreDecisionLog real;
        std::atomic<bool> isDown = false, losesResult = false;
        std::atomic<int> writes = 0;
    };

    TempStore store;
    HandClock clock;
    Log log{store.db()};
    AuditTable audit{store.db()};
    FleetBuilder fleet;
    Published<FleetSnapshot> known{nullptr};
    JobRules rules;
    BatonHosts baton;
    bool leads = true;
    std::function<Result<Plan>(const ChangeOrder &)> previewChange = [](const ChangeOrder &) { return Plan(); };
    DrainBook book{parts()};

    StoredDrains()
    {
        const QString gtids = ServerBuilder::uuid(1) + QStringLiteral(":1-100");
        fleet.master(QStringLiteral("m")).gtids(gtids);
        fleet.replica(QStringLiteral("a")).gtids(gtids, gtids);
        fleet.replica(QStringLiteral("b")).gtids(gtids, gtids);
        look();
    }
    DrainBook::Parts parts()
    {
        return {clock,
                store.db(),
                log,
                audit,
                QStringLiteral("node"),
                [this] { return known.get(); },
                [this] { return leads; },
                [this] { return std::make_shared<const JobRules>(rules); },
                [this] { return baton; },
                [this](const ChangeOrder &order) { return previewChange(order); }};
    }
    /// Publishes `fleet` with the stored tags.
    void look()
    {
        const StandingDecisions decided = DecisionTable(store.db()).readAll(clock.wall()).value();
        Cluster cluster = fleet.cluster();
        for (ServerPtr &one : cluster.servers) {
            Server server = *one;
            server.marks.tags = decided.marks.value(server.key()).tags;
            one = std::make_shared<const Server>(server);
        }
        known.set(std::make_shared<const FleetSnapshot>(snapshotOf(cluster)));
    }
    /// `name`: of a server with its port, or of a host.
    static Drain drainOf(const QString &name)
    {
        using enum DrainSelection::Kind;
        return {0, {name.contains(u':') ? Server : Host, name}, QStringLiteral("anna"), QStringLiteral("kernel")};
    }
    /// These two give the error; empty if there is none.
    QString drain(const QString &name, bool allowsUnprotected = false, const QString &confirmed = {})
    {
        const Result<DrainStatus> done = book.submit(drainOf(name), allowsUnprotected, confirmed);
        return done ? QString() : QString(done.error().message);
    }
    QString undrain(const QString &name, bool isPreview = false)
    {
        const Result<DrainStatus> done = book.undrain(drainOf(name).selection, QStringLiteral("bob"), isPreview);
        return done ? QString() : QString(done.error().message);
    }
    /// `1 a draining, 2 b safe`, or the error.
    static QString listOf(DrainBook &drains)
    {
        const Result<QList<DrainStatus>> all = drains.list();
        QStringList parts;
        for (const DrainStatus &one : all.valueOr({}))
            parts << QStringLiteral("%1 %2 %3").arg(one.drain.id).arg(one.drain.selection.name, stateText(one));
        return all ? parts.join(u", ") : QString(all.error().message);
    }
    QString list() { return listOf(book); }
};

} // namespace baton::test
