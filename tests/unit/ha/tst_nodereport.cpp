// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "server/config/commonsettings.h"
#include "server/config/settings.h"
#include "server/ha/nodereport.h"
#include "tests/support/fleetbuilder.h"
#include "tests/support/testmain.h"

using namespace baton;
using namespace baton::test;
using namespace Qt::StringLiterals;

class TstNodeReport : public QObject
{
    Q_OBJECT

    /// Of a node that watches `m` with its replicas `a` and `b`, as another node receives it.
    static NodeReport reportOf(const QStringList &unreachable, bool knowsMaster = true,
                               const QSet<InstanceKey> &refusing = {})
    {
        FleetBuilder fleet;
        fleet.master(u"m"_s).server().everSeen = knowsMaster;
        fleet.replica(u"a"_s);
        fleet.replica(u"b"_s);
        for (const QString &name : unreachable)
            fleet.find(name).fails();
        return nodeReportFrom(toJson(NodeReport{true, serverViewOf(snapshotOf(fleet.cluster()), refusing)}));
    }
    static NodeReport blind() { return reportOf({u"m"_s, u"a"_s, u"b"_s}); }
    static NodeReport unhealthy() { return {false, reportOf({}).view}; }
    static QString nextLeader(const NodeReport &own, const NodeReports &others)
    {
        HandoverRule rule;
        rule.check(own, others, at(0s));
        return rule.check(own, others, at(HandoverRule::kPatience)).value_or(HandoverRule::Handover()).to;
    }

private Q_SLOTS:
    void aLeaderThatCannotFailOverChoosesTheBestView()
    {
        const NodeReports others{
            {u"x"_s, reportOf({u"m"_s, u"a"_s})}, {u"y"_s, reportOf({u"m"_s})}, {u"z"_s, unhealthy()}};
        for (const NodeReport &own :
             {blind(), unhealthy(), reportOf({u"m"_s}, false), reportOf({}, true, {keyOf(u"a"_s)})})
            QCOMPARE(nextLeader(own, others), u"y"_s);
    }

    void oneBlindClusterIsEnough() { QCOMPARE(nextLeader({true, {30, 0, 1}}, {{u"x"_s, {true, {33, 0, 0}}}}), u"x"_s); }

    void withoutABetterNodeItKeepsLeading()
    {
        const NodeReports others{{u"x"_s, blind()}, {u"y"_s, unhealthy()}, {u"older"_s, nodeReportFrom({})}};
        QCOMPARE(nextLeader(blind(), others), QString());
        QCOMPARE(nextLeader(unhealthy(), others), QString());
        QCOMPARE(nextLeader(reportOf({u"m"_s}), {{u"x"_s, reportOf({})}}), QString());
    }

    void aShortDifferenceIsIgnored()
    {
        HandoverRule rule;
        const NodeReports others{{u"x"_s, reportOf({})}};
        QVERIFY(!rule.check(blind(), others, at(0s)));
        QVERIFY(!rule.check(reportOf({}), others, at(2s)));
        QVERIFY(!rule.check(blind(), others, at(4s)));
        QVERIFY(rule.check(blind(), others, at(7s)));
    }

    void settingsThatDifferAreNamed()
    {
        Settings changed;
        changed.fenceMasterOnIsolation = true;
        changed.mySqlTopologyPassword = changed.listenAddress = u"other"_s;
        const NodeReport own{true, {}, commonSettingDigests(Settings())};
        const NodeReport other = nodeReportFrom(toJson(NodeReport{true, {}, commonSettingDigests(changed)}));
        const QStringList found = settingsDifferences(own, {{u"same"_s, own}, {u"x"_s, other}, {u"older"_s, {}}});
        QCOMPARE(found.size(), 1);
        QVERIFY(found.first().contains(u"node x differs in FenceMasterOnIsolation, so"));
    }
};

BATON_TEST(TstNodeReport)
#include "tst_nodereport.moc"
