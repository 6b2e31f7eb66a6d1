// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "model/topology/drainedservers.h"
#include "server/api/format/prometheustext.h"
#include "tests/support/fleetbuilder.h"
#include "tests/support/testmain.h"

using namespace baton;
using namespace baton::test;
using namespace Qt::StringLiterals;

class TstPrometheusText : public QObject
{
    Q_OBJECT

    static Scrape scrape()
    {
        FleetBuilder servers;
        servers.master(u"m"_s);
        servers.replica(u"dead"_s).fails();
        servers.replica(u"late"_s).with([](Server &server) {
            server.instance.lagSeconds = 70;
            server.instance.replication.sqlDelay = 60;
        });
        Scrape all;
        all.node.isLeader = all.node.isRaft = true;
        all.fleet = std::make_shared<const FleetSnapshot>(snapshotOf(servers.cluster()));
        all.measures = {{u"recover.dead_master.start"_s, 3, true}, {u"recover.dead_master.fail"_s, 2, true}};
        FindingView &view = all.findings.emplaceBack();
        view.finding.code = AnalysisCode::DeadMaster;
        view.finding.facts.key = keyOf(u"m"_s);
        view.finding.facts.clusterName = u"m:3306"_s;
        Readiness &readiness = all.readiness.emplaceBack();
        readiness.clusterName = u"m:3306"_s;
        readiness.master = keyOf(u"m"_s);
        readiness.protection = {DurabilityPolicy::Lossless, DurabilityPolicy::Lossless, ProtectionState::Alone,
                                u"alone"_s};
        all.publishing.doubts.insert(u"a \"b\""_s, u"why"_s);
        all.publishing.destinations << DestinationState{u"etcd"_s, 4, u"away"_s};
        all.rounds.insert(u"analysis"_s, 7);
        return all;
    }

private Q_SLOTS:
    void has_data()
    {
        QTest::addColumn<QByteArray>("line");
        for (
            const char *line :
            {"baton_node_leader 1", "baton_node_healthy 0", "baton_raft_quorum 1",
             "baton_rounds_total{loop=\"analysis\"} 7", "baton_server_up{cluster=\"main\",server=\"dead:3306\"} 0",
             "baton_server_read_only{cluster=\"main\",server=\"m:3306\"} 0",
             "baton_replica_running{cluster=\"main\",server=\"late:3306\"} 1",
             "baton_replica_lag_seconds{cluster=\"main\",server=\"late:3306\"} 10",
             "baton_finding{cluster=\"main\",server=\"m:3306\",code=\"DeadMaster\",gate=\"open\"} 1",
             "baton_cluster_ready{cluster=\"main\",server=\"m:3306\"} 1", "# TYPE baton_recoveries_total counter",
             "baton_cluster_protected{cluster=\"main\",server=\"m:3306\",policy=\"lossless\",state=\"alone\",reason=\"alone\"} 0",
             "baton_recoveries_total{kind=\"dead_master\",result=\"fail\"} 2",
             "baton_published_master_in_doubt{cluster=\"a \\\"b\\\"\"} 1",
             "baton_destination_up{destination=\"etcd\"} 0", "baton_destination_pending{destination=\"etcd\"} 4"})
            QTest::newRow(line) << QByteArray(line);
    }
    void has()
    {
        QFETCH(QByteArray, line);
        const QByteArray text = prometheusText(scrape());
        QVERIFY2(text.split('\n').contains(line), text.constData());
    }

    void aDeadServerShowsNoOldValues()
    {
        const QString text = QString::fromUtf8(prometheusText(scrape()));
        QCOMPARE(text.split(u'\n').filter(u"dead:3306"_s).size(), 2); // up and downtimed
    }

    void theAlertsLearnWhatADrainExcuses()
    {
        const auto excuses = [](QStringView tag, const QString &value) {
            FleetBuilder servers;
            servers.master(u"m"_s);
            servers.replica(u"a"_s).server().marks.tags.insert(tag.toString(), value);
            Scrape all = scrape();
            all.fleet = std::make_shared<const FleetSnapshot>(snapshotOf(servers.cluster()));
            const QStringList lines = QString::fromUtf8(prometheusText(all)).split(u'\n');
            return (lines.filter(u"_drained{"_s) + lines.filter(u"_allowed{"_s)).join(u'\n');
        };
        QCOMPARE(excuses(kDrainTag, u"draining"_s), QString());
        QCOMPARE(excuses(kDrainTag, u"safe"_s), uR"(baton_server_drained{cluster="main",server="a:3306"} 1)");
        QCOMPARE(excuses(kUnprotectedTag, u"drain"_s),
                 uR"(baton_cluster_unprotected_allowed{cluster="main",server="m:3306"} 1)");
    }
};

BATON_TEST(TstPrometheusText)
#include "tst_prometheustext.moc"
