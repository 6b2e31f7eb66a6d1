// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "model/drains/drainround.h"
#include "model/drains/draintags.h"
#include "model/durability/serverrecord.h"
#include "model/topology/drainedservers.h"
#include "tests/support/recordedsnapshot.h"
#include "tests/unit/decisions/planscenario.h"

namespace baton::test::scenario {

/// The cluster `main` with the master `m` and its replicas `a` and `b`, and a drain of the host `a`.
struct DrainedShop {
    static constexpr qint64 kStarted = 1000;
    FleetBuilder fleet, wiki;
    QStringList formerNames;
    std::optional<DurabilityRecord> record;
    JobRules rules;
    FleetSnapshot snapshot;
    bool hasStray = false;
    DrainView view{snapshot, rules, Wall(1'800'000'000s)};
    DrainStatus status{
        {2, {DrainSelection::Kind::Host, a}, QStringLiteral("anna"), QStringLiteral("kernel"), view.now}};
    Drain &drain = status.drain;
    QList<Drain> others;

    DrainedShop()
    {
        fleet.master(m).gtids(upTo(100));
        add(a, m);
        add(b, m);
    }
    ~DrainedShop() = default;
    Q_DISABLE_COPY_MOVE(DrainedShop)

    /// The servers on port 3307 are those of `wiki`.
    Server &server(const QString &name) { return (name.endsWith(u":3307") ? wiki : fleet).find(name).server(); }
    Instance &is(const QString &name) { return server(name).instance; }
    ServerBuilder &add(const QString &name, const QString &source)
    {
        return fleet.replica(name, source).gtids(upTo(100), upTo(100));
    }
    /// A second cluster on the same hosts.
    void addWiki(const QString &master)
    {
        wiki.master(master + QStringLiteral(":3307")).gtids(upTo(100));
        for (const QString &host : {m, a, b}) {
            if (host != master)
                wiki.replica(host + QStringLiteral(":3307")).gtids(upTo(100), upTo(100));
        }
    }
    /// A server of `main` that replicates from nothing, and that Baton has yet to repair.
    void addStray(const QString &host)
    {
        Server &stray = wiki.master(host + QStringLiteral(":3307")).server();
        stray.instance.readOnly = true;
        stray.observation.formerCluster = keyOf(m).toString();
        hasStray = true;
    }
    void tag(const QString &name, QStringView tag, const QString &value)
    {
        server(name).marks.tags.insert(tag.toString(), value);
    }
    void tag(const QString &name, DrainPhase phase) { tag(name, kDrainTag, toString(phase)); }
    void addDrain(qint64 id, const QString &host) { others.append({id, {DrainSelection::Kind::Host, host}}); }
    /// Drains the data centre `east` with these servers. The others of `main` are in `west`.
    void selectEast(const QStringList &names)
    {
        drain.selection = {DrainSelection::Kind::DataCenter, QStringLiteral("east")};
        const Cluster cluster = fleet.cluster();
        for (const ServerPtr &one : cluster.servers)
            is(one->key().toString()).dataCenter = QStringLiteral("west");
        for (const QString &name : names)
            is(name).dataCenter = drain.selection.name;
    }
    void pause() { server(m).marks.failoverPause = FailoverPause(); }
    void acknowledges(const QString &name, bool does)
    {
        is(name).semiSync.replicaEnabled = is(name).semiSync.replicaStatus = does;
    }
    /// `a` and `b` acknowledge.
    void useSemiSync()
    {
        for (const QString &name : {m, a, b}) {
            SemiSync &semiSync = is(name).semiSync;
            semiSync.available = semiSync.waitsAfterSync = true;
            semiSync.masterEnabled = semiSync.masterStatus = name == m;
            semiSync.masterTimeoutMs = kPolicySemiSync.timeoutMs;
            acknowledges(name, name != m);
            is(name).startedAt = kStarted;
        }
    }
    void protect(DurabilityPolicy policy = DurabilityPolicy::Lossless)
    {
        useSemiSync();
        record = DurabilityRecord{.policy = policy, .phase = DurabilityPhase::Protected};
        for (const QString &name : {a, b})
            record->replicas.insert(keyOf(name), {is(name).serverId, kStarted});
    }
    /// Brings `snapshot` and `view` up to date.
    const DrainView &look()
    {
        server(m).marks.record = SharedRecord({record});
        Cluster first = fleet.cluster(), second = wiki.cluster();
        first.formerNames = formerNames;
        second.alias = hasStray ? second.name : QStringLiteral("wiki");
        snapshot = test::snapshotOf(first);
        if (!second.servers.isEmpty()) {
            const FleetSnapshot more = test::snapshotOf(second);
            snapshot.servers.insert(more.servers);
            snapshot.clusters.insert(more.clusters);
        }
        if (hasStray)
            snapshot = withRecords(snapshot);
        view.drains = others + QList{drain};
        return view;
    }
};

/// `drain-strict m`
inline QString codeAndArguments(const Phrase &wording)
{
    return (QStringList{wording.code()} + QStringList(wording.args())).join(u' ').remove(QStringLiteral(":3306"));
}

struct DrainCase {
    const char *name;
    const char *expected;
    void (*arrange)(DrainedShop &);
};

template<size_t Count>
void addDrainCases(const std::array<DrainCase, Count> &cases)
{
    QTest::addColumn<size_t>("row");
    for (size_t row = 0; row < Count; ++row)
        QTest::newRow(cases.at(row).name) << row;
}

/// `describe` gives the parts of the outcome, of which empty ones are left out.
template<size_t Count>
void checkDrainCase(const std::array<DrainCase, Count> &cases, QStringList (*describe)(DrainedShop &),
                    void (*prepare)(DrainedShop &) = nullptr)
{
    QFETCH(size_t, row);
    DrainedShop shop;
    if (prepare)
        prepare(shop);
    cases.at(row).arrange(shop);
    QStringList parts = describe(shop);
    parts.removeAll(QString());
    QCOMPARE(parts.join(u"; "), QString::fromUtf8(cases.at(row).expected));
}

} // namespace baton::test::scenario
