// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "model/assessment/alertrules.h"
#include "server/background/publishing/alerts.h"
#include "tests/support/fleetbuilder.h"
#include "tests/support/testmain.h"

using namespace baton;
using namespace baton::test;
using namespace Qt::StringLiterals;

/// From given problems to the events that a pager gets.
class TstAlerts : public QObject
{
    Q_OBJECT

    struct Pager {
        FleetBuilder servers;
        Assessment shop{.problems = {}, .cluster = u"m:3306"_s, .alias = u"shop"_s, .master = keyOf(u"m"_s)};
        QList<Assessment> others;
        AlertTracker tracker;
        Alerts open;
        Mono now{};
        QJsonObject last;

        Pager()
        {
            servers.master(u"m"_s);
            servers.replica(u"r"_s);
        }
        /// `SECOND STATUS TYPE REASON` for each event while the cluster has these problems, and by what it was silenced.
        QString during(int seconds, const QList<ClusterProblem> &problems)
        {
            shop.problems = problems;
            const FleetSnapshot fleet = snapshotOf(servers.cluster());
            const QList<Assessment> all = QList{shop} + others;
            QStringList events;
            for (int second = 0; second < seconds; ++second) {
                now += 1s;
                tracker.notePlans(all, now);
                QList<Notice> notices = tracker.update(wantedAlerts(all, fleet, open), now, {}, open);
                explainResolutions(notices, fleet);
                for (const Notice &notice : std::as_const(notices)) {
                    last = notice.data;
                    events << u"%1 %2 %3 %4%5"_s.arg(QString::number(second), last.value(u"status").toString(),
                                                     notice.type.mid(6), last.value(u"reason").toString(),
                                                     last.contains(u"silencedUntil") ? u" silenced"_s : QString());
                }
            }
            return events.join(u", ");
        }
    };

    static ClusterProblem ofReplica(QStringView code)
    {
        return {ClusterState::Warning, {code, {u"r:3306"_s, u"It is broken."_s}}, {keyOf(u"r"_s)}};
    }
    static ClusterProblem deadMaster()
    {
        return {ClusterState::Failed, {u"analysis", {u"m:3306"_s, u"It is dead."_s, u"DeadMaster"_s}}, {keyOf(u"m"_s)}};
    }
    static ClusterProblem blocked(const QString &gate)
    {
        return {ClusterState::Failed, {u"recovery-blocked", {u"it may not"_s, gate}}, {keyOf(u"m"_s)}};
    }

private Q_SLOTS:
    void theTimeForWhichBatonStoodStillResolvesNothing()
    {
        Pager pager;
        QVERIFY(pager.during(30, {deadMaster()}).contains(u"firing"));
        QCOMPARE(pager.during(2, {}), QString());
        pager.now += 66s;
        QCOMPARE(pager.during(1, {}), QString());
        QCOMPARE(pager.during(30, {deadMaster()}), QString());
    }

    void eachProblemHasARowAndEachRowAProblem()
    {
        QFile file(u"model/base/phrasetable.cpp"_s);
        QVERIFY(file.open(QIODevice::ReadOnly));
        const QString source = QString::fromUtf8(file.readAll());
        const QString problems = source.section(u"// Problems"_s, 1).section(u"// Only in previews"_s, 0, 0);
        QSet<QString> reasonsOfDoubt{u"also-promoted"_s,  u"master-may-write"_s,  u"replica-remains"_s,
                                     u"promoted-lacks"_s, u"promotion-in-part"_s, u"failover-unproven"_s};
        for (const QRegularExpressionMatch &row :
             QRegularExpression(uR"re(\{u"([a-z-]+)",)re"_s).globalMatch(problems)) {
            const QString code = row.captured(1);
            QVERIFY2(reasonsOfDoubt.remove(code) || std::ranges::contains(alertRules(), code, &AlertRule::problem),
                     qPrintable(code));
        }
        QCOMPARE(reasonsOfDoubt, QSet<QString>());
        for (const AlertRule &rule : alertRules())
            QVERIFY2(source.contains(u"{u\"%1\","_s.arg(rule.problem)), qPrintable(rule.problem.toString()));
    }

    void anAlertStaysOpenWhileItsServerHasAnySuchProblem()
    {
        Pager pager;
        QCOMPARE(pager.during(20, {ofReplica(u"sql-error")}), u"5 firing replica not-replicating");
        QCOMPARE(pager.during(14, {}), u"");
        QCOMPARE(pager.during(20, {ofReplica(u"detached-replica")}), u"15 firing replica left-behind");
        QCOMPARE(pager.during(12, {ofReplica(u"lag")}), u"");
        QCOMPARE(pager.during(20, {}), u"15 resolved replica left-behind");
    }

    void aPlanNeitherOpensNorResolvesAnAlert()
    {
        Pager pager;
        QCOMPARE(pager.during(10, {ofReplica(u"sql-error")}), u"5 firing replica not-replicating");
        pager.shop.inPlans = {{keyOf(u"r"_s), 24h}, {keyOf(u"m"_s), 1min}};
        QCOMPARE(pager.during(50, {ofReplica(u"rebuild-running"), deadMaster()}), u"");
        pager.shop.inPlans.clear();
        QCOMPARE(pager.during(20, {ofReplica(u"unfinished-rebuild")}), u"15 firing replica left-behind");
    }

    void aSeriesOfPlansThatFailDoesNotHideAProblem()
    {
        Pager pager;
        QString events;
        for (int attempt = 0; attempt < 16; ++attempt) {
            pager.shop.inPlans.clear();
            events += pager.during(1, {deadMaster()});
            pager.shop.inPlans = {{keyOf(u"m"_s), 1min}};
            events += pager.during(3, {});
        }
        QCOMPARE(events, u"0 firing problem not-actionable");
    }

    void aHiddenProblemKeepsItsAlertUntilADowntime()
    {
        Pager pager;
        QCOMPARE(pager.during(10, {ofReplica(u"not-replicating")}), u"5 firing replica not-replicating");
        pager.shop.hidden = {keyOf(u"r"_s)};
        QCOMPARE(pager.during(100, {}), u"");
        pager.servers.find(u"r"_s).downtimed();
        QCOMPARE(pager.during(20, {}), u"15 resolved replica not-replicating silenced");
        QCOMPARE(pager.during(20, {ofReplica(u"not-replicating")}), u"");
    }

    void theNextAlertOfAServerFiresBeforeTheLastIsResolved()
    {
        Pager pager;
        QCOMPARE(pager.during(20, {deadMaster()}), u"10 firing problem not-actionable");
        const ClusterProblem detached{ClusterState::Warning, {u"old-master-detached", {u"m:3306"_s}}, {keyOf(u"m"_s)}};
        QCOMPARE(pager.during(20, {detached}), u"15 firing replica left-behind, 16 resolved problem not-actionable");
    }

    void aReasonThatLastsOneRoundIsNotSent()
    {
        Pager pager;
        QCOMPARE(pager.during(10, {deadMaster(), blocked(u"recovery-in-progress"_s)}), u"");
        QCOMPARE(pager.during(10, {deadMaster(), blocked(u"filtered-out"_s)}), u"1 firing problem filtered-out");
    }

    void aProblemThatIsListedAsAConsequenceHasItsAlert()
    {
        Pager pager;
        pager.shop.effects = {{ClusterState::NotReady,
                               {u"not-protected", {u"alone (lossless)"_s, u"m commits alone"_s, u"alone"_s}},
                               {keyOf(u"m"_s)}}};
        QCOMPARE(pager.during(20, {ofReplica(u"replica-down")}),
                 u"5 firing replica unreachable, 10 firing durability alone");
        QCOMPARE(pager.last.value(u"severity").toString(), u"critical");
    }

    void wrongRoutesThatOutlastARestartAreOneAlert()
    {
        Pager pager;
        const ClusterProblem route{ClusterState::Warning, {u"wrong-route", {u"The proxy is down."_s}}};
        QCOMPARE(pager.during(30, {route}), u"");
        QCOMPARE(pager.during(1, {}), u"");
        pager.others = {{{route}, u"b:3306"_s, u"blog"_s}};
        QCOMPARE(pager.during(40, {route}), u"30 firing route wrong-route");
        QCOMPARE(pager.last.value(u"summary").toString(),
                 u"2 routes may not lead to their masters. Cluster blog: The proxy is down. Run: baton status");
        QVERIFY(!pager.last.contains(u"server") && !pager.last.contains(u"cluster"));
        QVERIFY(silenceOf(u"alert.route"_s, pager.last, {}).isEmpty());
        pager.others.clear();
        QCOMPARE(pager.during(40, {}), u"30 resolved route wrong-route");
    }

    void theAlertOfAFailureTellsWhyItLastsAndWhatEndsIt()
    {
        ClusterProblem gate = blocked(u"filtered-out"_s);
        gate.riskyCommand = AdvisedCommand{u"recover"_s, keyOf(u"m"_s)};
        Pager pager;
        QCOMPARE(pager.during(11, {deadMaster(), gate}), u"10 firing problem filtered-out");
        QStringList members;
        for (const QString &name : {u"code"_s, u"server"_s, u"cluster"_s, u"state"_s, u"command"_s})
            members << pager.last.value(name).toString();
        QCOMPARE(members.join(u'|'), u"DeadMaster|m:3306|shop|failed|baton explain shop");
        const QString summary = pager.last.value(u"summary").toString();
        QVERIFY2(summary.count(u"It is dead.") == 1 && summary.count(u"Otherwise: ") == 1
                     && summary.contains(u"it may not") && summary.contains(u"`baton recover m:3306`")
                     && !summary.contains(u"Next:"),
                 qPrintable(summary));
        QVERIFY(pager.last.value(u"title").toString().contains(u"m:3306"));
        QCOMPARE(silenceOf(u"alert.problem"_s, pager.last, {}).keys(), {u"forgotten"_s});
    }

    void aRemedyIsOfferedOnlyWithItsConditions_data()
    {
        QTest::addColumn<int>("letters");
        QTest::addColumn<QString>("command");
        QTest::newRow("the text is whole") << 10 << "baton start-replica r:3306";
        QTest::newRow("the text is cut") << 900 << "baton explain shop";
    }
    void aRemedyIsOfferedOnlyWithItsConditions()
    {
        QFETCH(int, letters);
        QFETCH(QString, command);
        ClusterProblem problem = ofReplica(u"sql-error");
        problem.action = {u"remedy", {QString(letters, u'x')}};
        problem.commands = {{u"start-replica"_s, keyOf(u"r"_s)}};
        Pager pager;
        QCOMPARE(pager.during(10, {problem}), u"5 firing replica not-replicating");
        const QString summary = pager.last.value(u"summary").toString();
        QCOMPARE(pager.last.value(u"command").toString(), command);
        QVERIFY2(summary.startsWith(u"It is broken. Next: x") && summary.endsWith(u" Run: "_s + command),
                 qPrintable(summary));
    }
};

BATON_TEST(TstAlerts)
#include "tst_alerts.moc"
