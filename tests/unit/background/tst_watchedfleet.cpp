// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "server/background/watchedfleet.h"
#include "tests/support/latch.h"
#include "tests/support/scriptedserver.h"
#include "tests/support/scriptedsession.h"
#include "tests/support/testmain.h"
#include "tests/unit/recovery/monitoredcluster.h"
#include "tests/unit/store/tempstore.h"

using namespace baton;
using namespace baton::test;
using namespace Qt::StringLiterals;

namespace {

/// A real watch and store, and one server to be discovered. Findings and readiness are those of another cluster, `m`.
struct Discovering {
    ScriptedServer server;
    SystemClock clock;
    HostnameResolver names{clock, {}};
    Metrics metrics;
    TempStore store;
    InstanceTable instances{store.db()};
    WriteBehind writer{store.db()};
    Watch watch{clock, {}, names, metrics};
    MonitoredCluster cluster;
    FailoverTrials trials{clock, [](const InstanceKey &) { return std::make_unique<ScriptedSession>(); }, {}};
    ReadinessKeeper keeper{
        store.db(),     cluster.clock, {[this] { return cluster.fleet(); }, [] { return NodeFacts(); }}, trials, {},
        cluster.events, metrics};
    AssessmentKeeper assessments{store.db(), clock, {}, cluster.events};
    struct NoDestinations final : PublishingView {
        PublishingState publishing() const override { return {}; }
    } publisher;
    WatchedFleet watched{watch, cluster.monitor, keeper, assessments, publisher, {}, {}, writer, instances};
    Latch answered;
    Result<ServerPtr> answer = Error{};
    QList<InstanceKey> stored; ///< at the moment of the answer

    explicit Discovering(ScriptedServer::Visit visit = {ScriptedServer::kAll}) : server({visit}, standsAlone)
    {
        watch.start({});
    }
    ~Discovering()
    {
        watch.stop();
        writer.stop();
    }
    static ScriptedServer::Row standsAlone(const QByteArray &statement)
    {
        if (statement.contains("version_comment"))
            return {{"version", "8.4.6"}, {"version_comment", "Community"}, {"server_id", "7"}};
        return {};
    }
    /// Whether an answer came.
    bool discover()
    {
        watched.discover(server.key(), [this](const Result<ServerPtr> &found) {
            answer = found;
            stored = instances.keys().valueOr({});
            answered.open();
        });
        return answered.wait();
    }
};

} // namespace

class TstWatchedFleet : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void aDiscoveredServerIsStoredBeforeItIsReported()
    {
        Discovering d;
        QVERIFY(d.discover());
        VERIFY_OK(d.answer);
        QCOMPARE(d.answer.value()->key(), d.server.key());
        QCOMPARE(d.stored, QList{d.server.key()});
        QVERIFY(d.watched.fleet()->find(d.server.key()));
    }

    void aServerThatRefusesIsNotStored()
    {
        Discovering d({.isDenied = true});
        QVERIFY(d.discover());
        QVERIFY(!d.answer.ok());
        QVERIFY(d.stored.isEmpty());
    }

    void whatCannotBeStoredIsNoSuccess()
    {
        Discovering d;
        VERIFY_OK(d.store.db().write(u"drop table database_instance"_s));
        QVERIFY(d.discover());
        QVERIFY(!d.answer.ok());
        QVERIFY2(d.answer.error().message.contains(u"database_instance"), qPrintable(d.answer.error().message));
    }

    void theCallerIsAnsweredWhileBatonStops()
    {
        Discovering d;
        d.writer.stop();
        QVERIFY(d.discover());
        QVERIFY(!d.answer.ok());
        QCOMPARE(d.answer.error().message, u"Baton is being stopped"_s);
    }

    void findingsAndReadinessAreShown()
    {
        Discovering d;
        d.keeper.tick(false);
        QCOMPARE(d.watched.readiness().size(), 1);
        d.cluster.masterDies();
        d.cluster.changed();
        QVERIFY(!d.watched.findings(MonitoredCluster::kCluster).isEmpty());
        QVERIFY(d.watched.findings(u"other:3306"_s).isEmpty());
    }
};

BATON_TEST(TstWatchedFleet)
#include "tst_watchedfleet.moc"
