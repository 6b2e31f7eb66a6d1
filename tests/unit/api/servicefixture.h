// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "server/api/httpservice.h"
#include "server/config/settings.h"
#include "server/ha/backendlease.h"
#include "server/usecases/drainbook.h"
#include "server/usecases/jobbook.h"
#include "tests/unit/api/markstore.h"
#include "tests/unit/api/rawclient.h"
#include "tests/unit/api/twins.h"

#include <QJsonArray>
#include <QJsonDocument>
#include <QJsonObject>

namespace baton::test {

/// The whole service on stand-ins: a master db1:3301 with replicas db2:3302 and db3:3303 in cluster `main`.
struct ServiceFixture {
    explicit ServiceFixture(const std::function<void(HttpOptions &)> &change = {},
                            const std::function<void(ServiceFixture &)> &prepare = {})
    {
        fleet.put({makeServer(clock, 3301), makeServer(clock, 3302, 3301), makeServer(clock, 3303, 3301)},
                  QStringLiteral("main"));
        HttpOptions options;
        options.listenAddress = QStringLiteral("127.0.0.1:0");
        options.feed.snapshotFor = std::chrono::milliseconds(0);
        if (change)
            change(options);
        if (prepare)
            prepare(*this);
        service =
            std::make_unique<HttpService>(HttpPorts{fleet,         discovery,   history,  node,     clock,   policy,
                                                    store.marking, &leadership, &records, &servers, &names,  &metrics,
                                                    &reload,       recovering,  changing, nullptr,  nullptr, {},
                                                    &curves,       &settings,   {},       &jobs,    {},      &drains},
                                          options);
        const Status status = service->listen();
        if (!status.ok())
            qFatal("%s", qPrintable(status.error().message));
        RawClient::spin(
            [this] { return history.lists > 0; }); // the service reads it once at its start; later reads are the test's
    }
    ~ServiceFixture() { discovery.join(); }

    RawAnswer get(const QByteArray &path)
    {
        RawClient client(service->port());
        return client.get(path);
    }
    RawAnswer ask(const QByteArray &requestLine, const QByteArray &fields = {})
    {
        RawClient client(service->port());
        return client.ask(requestLine + " HTTP/1.1\r\nHost: baton:3000\r\n" + fields + "\r\n");
    }
    QJsonValue json(const QByteArray &path)
    {
        // A bare text or null is JSON too, which QJsonDocument takes only inside an array.
        return QJsonDocument::fromJson('[' + get(path).body + ']').array().at(0);
    }
    /// db1 as a stored server in pool `readers` with the tag role=etl.
    void markForEveryPath()
    {
        const InstanceKey db1{QStringLiteral("db1"), 3301};
        const QString me = QStringLiteral("me");
        store.know(fleet.snapshot->find(db1));
        const bool done = store.marking.putTag(me, db1, *Tag::parse(QStringLiteral("role=etl"))).ok()
            && store.marking.submitPool(me, QStringLiteral("readers"), db1.toString(), *fleet.snapshot).ok();
        if (!done)
            qFatal("cannot mark db1");
    }
    FindingView deadMaster() const
    {
        FindingView view;
        view.finding.facts.key = {QStringLiteral("db1"), 3301};
        view.finding.facts.clusterName = QStringLiteral("db1:3301");
        view.finding.facts.clusterAlias = QStringLiteral("main");
        view.finding.facts.countReplicas = 2;
        view.finding.code = AnalysisCode::DeadMaster;
        view.finding.row = 7;
        view.finding.actionable = true;
        view.finding.description = QStringLiteral("Master cannot be reached and none of its replicas is replicating.");
        view.finding.evidence.verdict = EvidenceVerdict::MasterDead;
        view.finding.evidence.witnesses = {
            {{QStringLiteral("db2"), 3302}, Testimony::MasterDead, QStringLiteral("Connecting, error 2003"), 120ms}};
        view.gate = {Gate::FilteredOut, QStringLiteral("RecoverMasterClusterFilters names no such cluster."),
                     QStringLiteral("Add it."), Duration::zero()};
        return view;
    }
    Recovery recovery() const
    {
        Recovery recovery;
        recovery.id = 3;
        recovery.uid = QStringLiteral("17:abc");
        recovery.code = AnalysisCode::DeadMaster;
        recovery.oldMaster = {QStringLiteral("db1"), 3301};
        recovery.clusterName = QStringLiteral("db1:3301");
        recovery.clusterAlias = QStringLiteral("main");
        recovery.start = clock.wall();
        return recovery;
    }

    static NameOptions cnames()
    {
        NameOptions options;
        options.lookup = LookupMethod::Cname;
        return options;
    }

    HandClock clock;
    FleetTwin fleet;
    DiscoveryTwin discovery;
    HistoryTwin history;
    NodeTwin node;
    Policy policy;
    MarkStore store{clock};
    BackendLease leadership{
        *store.database, clock, {node.facts.hostname, node.facts.token, {}, {}, {}, {}, {}, {}}, {}};
    Records records{*store.database, clock};
    HostnameResolver names{
        clock, cnames(), {}, [](const QString &host) { return Result<QString>(host + QStringLiteral(".example")); }};
    std::function<std::unique_ptr<Session>(const InstanceKey &)> open;
    ServerQuestions servers{names, [this](const InstanceKey &key) { return open(key); }};
    Metrics metrics;
    Curves curves;
    Settings settings;
    StoreDecisionLog jobLog{*store.database};
    AuditTable jobAudit{*store.database};
    std::atomic<bool> leads = true;
    JobBook jobs{{clock,
                  *store.database,
                  jobLog,
                  jobAudit,
                  {},
                  [this] { return fleet.fleet(); },
                  [this] { return leads.load(); }},
                 {Policy(), true}};
    DrainBook drains{{clock,
                      *store.database,
                      jobLog,
                      jobAudit,
                      {},
                      [this] { return fleet.fleet(); },
                      [this] { return leads.load(); },
                      [this] { return jobs.rules(); },
                      [] { return BatonHosts(); },
                      [](const ChangeOrder &) { return Result<Plan>(Plan()); }}};
    ReloadTwin reload;
    RecoveryByHand *recovering = nullptr; ///< set it in `prepare`
    ChangesByHand *changing = nullptr;    ///< this one, too
    std::unique_ptr<HttpService> service;
};

} // namespace baton::test
