// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "server/client/comparison.h"
#include "tests/support/testmain.h"

using namespace baton;
using namespace Qt::StringLiterals;

namespace {

QJsonObject keyJson(const QString &host)
{
    return {{u"Hostname"_s, host}, {u"Port"_s, host.isEmpty() ? 0 : 3306}};
}

/// An Instance of the cluster db1; `changes` replace its members.
QJsonObject instanceJson(const QString &host, int id, const QJsonObject &changes = {})
{
    QJsonObject json{{u"Key"_s, keyJson(host)},
                     {u"MasterKey"_s, keyJson(id == 1 ? QString() : u"db1"_s)},
                     {u"ServerID"_s, id},
                     {u"Version"_s, u"10.11.6-MariaDB"_s},
                     {u"ClusterName"_s, u"db1:3306"_s},
                     {u"IsLastCheckValid"_s, true},
                     {u"PromotionRule"_s, u"neutral"_s},
                     {u"LastSeenTimestamp"_s, u"2026-03-01 14:00:00"_s}};
    for (const QString &member : changes.keys())
        json.insert(member, changes[member]);
    return json;
}

ReportedFleet reported(const QJsonArray &instances)
{
    return *ReportedFleet::from(instances, {}, {});
}

QString summaryOf(const QJsonArray &theirs, const QJsonArray &ours)
{
    QStringList lines;
    for (const Difference &one : differencesOf(reported(theirs), reported(ours)))
        lines << u"%1 %2%3"_s.arg(one.kind, one.subject, one.isIntended ? u" intended"_s : QString());
    return lines.join(u"; ");
}

} // namespace

class TstComparison : public QObject
{
    Q_OBJECT

    const QJsonObject db1 = instanceJson(u"db1"_s, 1), db2 = instanceJson(u"db2"_s, 2);

    static QJsonObject withProblem(const QString &problem)
    {
        return instanceJson(u"db2"_s, 2, {{u"Problems"_s, QJsonArray{problem}}});
    }

    /// Of db1, that many seconds after 2026-03-01T12:00Z.
    static QJsonObject recovery(qint64 second, const QString &promoted)
    {
        return QJsonObject{{u"UID"_s, QString::number(1772366400 + second) + u"000000000:ab"_s},
                           {u"SuccessorKey"_s, keyJson(promoted)},
                           {u"RecoveryEndTimestamp"_s, u"2026-03-01 14:00:00"_s},
                           {u"AnalysisEntry"_s, QJsonObject{{u"AnalyzedInstanceKey"_s, keyJson(u"db1"_s)}}}};
    }

private Q_SLOTS:
    void lagAndTheAgeOfAProbeAreNoDifference()
    {
        QCOMPARE(summaryOf({db1, withProblem(u"replication_lag"_s)}, {db1, withProblem(u"not_recently_checked"_s)}),
                 QString());
        QCOMPARE(summaryOf({db1, withProblem(u"not_replicating"_s)}, {db1, db2}), u"problems db2:3306"_s);
    }

    void whatDecidesARecoveryIsCompared()
    {
        const QJsonObject placed{{u"DataCenter"_s, u"a"_s}, {u"Region"_s, u"b"_s}, {u"PhysicalEnvironment"_s, u"c"_s}};
        QCOMPARE(summaryOf({db1}, {instanceJson(u"db1"_s, 1, placed)}),
                 u"data-center db1:3306; region db1:3306; environment db1:3306"_s);
    }

    void aRecoveryThatOnlyTheShadowWouldMakeIsADifference()
    {
        const auto shadow = [](bool refuses) {
            const QJsonObject verdict{{u"at"_s, u"2026-03-01T12:00:00.000Z"_s},
                                      {u"refused"_s, refuses},
                                      {u"plan"_s, QJsonObject{{u"failed"_s, keyJson(u"db1"_s)}}}};
            return QJsonObject{{u"since"_s, u"2026-03-01T11:00:00Z"_s}, {u"plans"_s, QJsonArray{verdict}}};
        };
        QCOMPARE(recoveriesOnlyOfShadow({}, shadow(false)).size(), 1);
        QCOMPARE(recoveriesOnlyOfShadow({}, shadow(true)).size(), 0);
        for (const int second : {-60, -5, 500, 700})
            QCOMPARE(recoveriesOnlyOfShadow({recovery(second, u"db2"_s)}, shadow(false)).isEmpty(),
                     second == -5 || second == 500);
    }

    void intendedDifferencesAreNamed()
    {
        QCOMPARE(summaryOf({db1, db2}, {db1, withProblem(u"errant_gtid"_s)}), u"problems db2:3306 intended"_s);
        QCOMPARE(summaryOf({db1, withProblem(u"errant_gtid"_s)}, {db1, db2}), u"problems db2:3306"_s);
        QCOMPARE(summaryOf({db1, db2, instanceJson(u"10.0.0.2"_s, 2)}, {db1, db2}), u"server 10.0.0.2:3306 intended"_s);
        QCOMPARE(summaryOf({instanceJson(u"db1"_s, 1, {{u"MasterKey"_s, keyJson(u"gone"_s)}})}, {db1}),
                 u"source db1:3306 intended"_s);
    }

    void anotherNameOfTheMasterIsOneDifference()
    {
        const QJsonObject renamed{{u"ClusterName"_s, u"db1.example:3306"_s}};
        QJsonObject replica = instanceJson(u"db2"_s, 2, renamed);
        replica.insert(u"MasterKey"_s, keyJson(u"db1.example"_s));
        QCOMPARE(summaryOf({db1, db2}, {instanceJson(u"db1.example"_s, 1, renamed), replica}), u"server db1:3306"_s);
        QCOMPARE(summaryOf({db1, db2}, {db1, instanceJson(u"db3"_s, 3)}), u"server db2:3306; server db3:3306"_s);
    }

    void aDowntimeIsMeasuredByTheBackendsOwnClock()
    {
        const QJsonObject downtime{{u"IsDowntimed"_s, true},
                                   {u"DowntimeEndTimestamp"_s, u"2026-03-01 15:00:02"_s},
                                   {u"LastSeenTimestamp"_s, u"2026-03-01T14:00:00Z"_s},
                                   {u"SecondsSinceLastSeen"_s, QJsonObject{{u"Int64"_s, 2}}}};
        QCOMPARE(reported({instanceJson(u"db2"_s, 2, downtime)}).downtimeLeft({u"db2"_s, 3306}), Duration(1h));
    }

    void aRecoveryIsComparedWithThePlanOfItsTime()
    {
        const QJsonObject plan{{u"failed"_s, keyJson(u"db1"_s)}, {u"successor"_s, keyJson(u"db2"_s)}};
        const QJsonObject shadow{
            {u"since"_s, u"2026-03-01T12:00:00.000Z"_s},
            {u"plans"_s, QJsonArray{QJsonObject{{u"at"_s, u"2026-03-01T12:01:00.000Z"_s}, {u"plan"_s, plan}}}}};
        const auto compared = compareRecoveries(
            {recovery(3600, u"db3"_s), recovery(240, u"db3"_s), recovery(61, u"db2"_s), recovery(-5, u"db3"_s)},
            shadow);
        QCOMPARE(compared.size(), 3);
        QVERIFY(compared[0].planned && !compared[0].differs());
        QVERIFY2(!compared[1].planned, "the plan was for the failure before");
        QVERIFY(!compared[2].planned && !compared[2].differs());
        QVERIFY(compareRecoveries({recovery(240, u"db3"_s)}, shadow).first().differs());
    }

    void aRefusalDiffersFromAPromotion()
    {
        const QJsonObject plan{{u"failed"_s, keyJson(u"db1"_s)}, {u"summary"_s, u"no replica can take over"_s}};
        const QJsonObject refusal{{u"at"_s, u"2026-03-01T12:01:00.400Z"_s}, {u"refused"_s, true}, {u"plan"_s, plan}};
        const QJsonObject shadow{{u"since"_s, u"2026-03-01T12:00:00.000Z"_s}, {u"plans"_s, QJsonArray{refusal}}};
        const auto compared = [&](qint64 second, const QString &promoted) {
            return compareRecoveries({recovery(second, promoted)}, shadow).first();
        };
        QVERIFY(compared(61, u"db2"_s).differs());
        QCOMPARE(compared(61, u"db2"_s).reason,
                 u"The shadow refused at 2026-03-01T12:01:00.400Z: no replica can take over"_s);
        QVERIFY2(compared(61, {}).isRefused && !compared(61, {}).differs(), "neither promoted a server");
        QVERIFY2(!compared(60, u"db2"_s).isRefused && !compared(60, u"db2"_s).differs(), "orchestrator had begun");
    }

    void eachFailureOfAFlappingMasterHasItsOwnPlan()
    {
        const auto verdict = [](const QString &second, const QString &successor) {
            return QJsonObject{
                {u"at"_s, u"2026-03-01T12:00:%1Z"_s.arg(second)},
                {u"plan"_s, QJsonObject{{u"failed"_s, keyJson(u"db1"_s)}, {u"successor"_s, keyJson(successor)}}}};
        };
        const QJsonObject shadow{
            {u"since"_s, u"2026-03-01T12:00:00.000Z"_s},
            {u"plans"_s, QJsonArray{verdict(u"29.900"_s, u"db3"_s), verdict(u"10.100"_s, u"db2"_s)}}};
        const auto compared =
            compareRecoveries({recovery(30, u"db3"_s), recovery(10, u"db2"_s), recovery(5, {})}, shadow);
        QCOMPARE(compared.size(), 3);
        QVERIFY2(!compared[0].planned, "both plans are nearer to later recoveries");
        QVERIFY(compared[1].planned && !compared[1].differs());
        QVERIFY(compared[2].planned && !compared[2].differs());
    }
};

BATON_TEST(TstComparison)
#include "tst_comparison.moc"
