// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "model/topology/clusternaming.h"
#include "tests/support/testmain.h"
#include "tests/unit/model/healthyservers.h"

using namespace baton;
using namespace baton::test;

namespace {

/// A server of cluster `cluster` that suggests `alias`.
Server voice(const char *host, const char *clusterName, const char *alias)
{
    Server one = server(host);
    one.clusterName = QString::fromLatin1(clusterName);
    one.instance.suggestedClusterAlias = QString::fromLatin1(alias);
    return one;
}

QHash<QString, QString> aliases(const QList<Server> &servers)
{
    FleetSnapshot fleet;
    fleet.servers = byKey(servers);
    for (const Server &one : servers)
        fleet.clusters.insert(one.clusterName, std::make_shared<const Cluster>());
    return suggestedAliases(fleet);
}

using Aliases = QHash<QString, QString>;

} // namespace

class TstClusterNaming : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void theFirstPatternThatMatchesGivesTheAlias()
    {
        const QMap<QString, QString> patterns{{QStringLiteral("^a"), QStringLiteral("first")},
                                              {QStringLiteral("("), QStringLiteral("broken")},
                                              {QStringLiteral("db"), QStringLiteral("second")}};
        QCOMPARE(aliasByPattern(patterns, QStringLiteral("adb:1")), QStringLiteral("first"));
        QCOMPARE(aliasByPattern(patterns, QStringLiteral("xdb:1")), QStringLiteral("second"));
        QCOMPARE(aliasByPattern(patterns, QStringLiteral("x:1")), QString());
    }

    void aClusterWithoutASuggestionIsCalledByItsName()
    {
        QCOMPARE(
            aliases({voice("a", "a:1", "shop"), voice("b", "b:1", "")}),
            (Aliases{{QStringLiteral("a:1"), QStringLiteral("shop")}, {QStringLiteral("b:1"), QStringLiteral("b:1")}}));
    }

    void whoAnswersIsWriteableAndHasReplicasIsHeard_data()
    {
        QTest::addColumn<QString>("loser"); // the disadvantage of `b`
        QTest::newRow("does not respond") << QStringLiteral("invalid");
        QTest::newRow("is read-only") << QStringLiteral("read-only");
        QTest::newRow("has fewer replicas") << QStringLiteral("lonely");
        QTest::newRow("is lost in a recovery") << QStringLiteral("lost");
    }
    void whoAnswersIsWriteableAndHasReplicasIsHeard()
    {
        QFETCH(QString, loser);
        Server a = voice("a", "c:1", "good");
        Server b = voice("b", "c:1", "bad");
        a.instance.replicas = {key("r1")};
        b.instance.replicas = {key("r1")};
        if (loser == u"invalid")
            b.observation.contact = Contact::Unreachable;
        if (loser == u"read-only")
            b.instance.readOnly = true;
        if (loser == u"lonely")
            b.instance.replicas.clear();
        if (loser == u"lost")
            b.marks.downtime = Downtime{{}, kLostInRecovery.toString(), {}, {}};
        QCOMPARE(aliases({a, b}).value(QStringLiteral("c:1")), QStringLiteral("good"));
    }

    /// ClusterNameToAlias names the old master, whose downtime an operator has ended.
    void whoWasReplacedDoesNotTakeTheAliasBack()
    {
        Server old = voice("old", "old:1", "billing");
        Cluster successor;
        successor.alias = QStringLiteral("billing");
        successor.formerNames = {QStringLiteral("old:1")};
        FleetSnapshot fleet;
        fleet.servers = byKey({old, voice("new", "new:1", "")});
        fleet.clusters = {{QStringLiteral("old:1"), std::make_shared<const Cluster>()},
                          {QStringLiteral("new:1"), std::make_shared<const Cluster>(successor)}};
        QCOMPARE(suggestedAliases(fleet).value(QStringLiteral("old:1")), QStringLiteral("old:1"));
        old.instance.suggestedClusterAlias = QStringLiteral("archive");
        fleet.servers = byKey({old});
        QCOMPARE(suggestedAliases(fleet).value(QStringLiteral("old:1")), QStringLiteral("archive"));
    }

    void anAliasIsOneClustersOnly()
    {
        Server dead = voice("old", "old:1", "shop");
        dead.observation.contact = Contact::Unreachable;
        QCOMPARE(aliases({dead, voice("new", "new:1", "shop")}),
                 (Aliases{{QStringLiteral("new:1"), QStringLiteral("shop")},
                          {QStringLiteral("old:1"), QStringLiteral("old:1")}}));
    }
};

BATON_TEST(TstClusterNaming)
#include "tst_clusternaming.moc"
