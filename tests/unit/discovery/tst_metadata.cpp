// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "server/discovery/queries/metadata.h"
#include "tests/support/fleetbuilder.h"
#include "tests/support/testmain.h"

#include <QTest>

using namespace baton;
using namespace baton::test;

class TstMetadata : public QObject
{
    Q_OBJECT

private:
    static Server named(const QString &host)
    {
        Server server;
        server.instance.key = {host, 3306};
        return server;
    }

private Q_SLOTS:
    void placesComeFromTheQueryElseFromTheName_data()
    {
        QTest::addColumn<QString>("query");
        QTest::addColumn<QString>("answer"); // "-": not answered yet
        QTest::addColumn<QString>("pattern");
        QTest::addColumn<QString>("expected");
        const auto row = [](const char *name, const char *query, const char *answer, const char *pattern,
                            const char *expected) {
            QTest::newRow(name) << QString::fromLatin1(query) << QString::fromLatin1(answer)
                                << QString::fromLatin1(pattern) << QString::fromLatin1(expected);
        };
        row("neither", "", "-", "", "");
        row("pattern", "", "-", "[.](\\w+)[.]example", "north");
        row("a pattern that does not match", "", "-", "(west)", "");
        row("nor with a query that is not answered", "SELECT", "-", "(west)", "old");
        row("query before pattern", "SELECT", "south", "[.](\\w+)[.]example", "south");
        row("pattern until the query is answered", "SELECT", "-", "[.](\\w+)[.]example", "north");
        row("what was known until the query is answered", "SELECT", "-", "", "old");
        row("a response of nothing", "SELECT", "", "", "old");
        row("an answer to a query of the past", "", "south", "", "");
    }
    void placesComeFromTheQueryElseFromTheName()
    {
        QFETCH(QString, query);
        QFETCH(QString, answer);
        QFETCH(QString, pattern);
        MetadataRules rules;
        rules.queries.dataCenter = query;
        rules.dataCenter = QRegularExpression(pattern);
        CustomQueryResults results;
        if (answer != u"-")
            results.dataCenter = answer;
        Server server = named(QStringLiteral("db1.north.example"));
        server.instance.dataCenter = QStringLiteral("old");
        applyMetadata(rules, results, nullptr, {}, {}, server);
        QTEST(server.instance.dataCenter, "expected");
    }

    void aliases_data()
    {
        QTest::addColumn<QString>("override");
        QTest::addColumn<QString>("masters");
        QTest::addColumn<QString>("query");
        QTest::addColumn<QString>("expected");
        const auto row = [](const char *name, const char *override, const char *masters, const char *query,
                            const char *expected) {
            QTest::newRow(name) << QString::fromLatin1(override) << QString::fromLatin1(masters)
                                << QString::fromLatin1(query) << QString::fromLatin1(expected);
        };
        row("a person's word", "mine", "above", "asked", "mine");
        row("the master's", "", "above", "asked", "above");
        row("the query's", "", "", "asked", "asked");
        row("the pattern's", "", "", "", "by-pattern");
    }
    void aliases()
    {
        QFETCH(QString, override);
        QFETCH(QString, masters);
        QFETCH(QString, query);
        MetadataRules rules;
        rules.queries.clusterAlias = QStringLiteral("SELECT");
        rules.clusterNameToAlias = {{QStringLiteral("^db"), QStringLiteral("by-pattern")}};
        CustomQueryResults results;
        results.clusterAlias = query;
        Server above = named(QStringLiteral("db0"));
        above.instance.suggestedClusterAlias = masters;
        Server server = named(QStringLiteral("db1"));
        applyMetadata(rules, results, std::make_shared<const Server>(above), QStringLiteral("db0:3306"), override,
                      server);
        QTEST(server.instance.suggestedClusterAlias, "expected");
    }

    void aMasterHasItsAliasFromItsFirstProbe()
    {
        MetadataRules rules;
        rules.clusterNameToAlias = {{QStringLiteral("^db1:"), QStringLiteral("shop")}};
        Server server = named(QStringLiteral("db1"));
        applyMetadata(rules, {}, nullptr, {}, {}, server);
        QCOMPARE(server.instance.suggestedClusterAlias, QStringLiteral("shop"));
    }

    void anUnknownPlaceIsATroubleWhereABanComparesIt()
    {
        MetadataRules rules;
        rules.bindsRegion = true;
        rules.queries.region = QStringLiteral("SELECT region");
        Server server = named(QStringLiteral("db1"));
        applyMetadata(rules, {}, nullptr, {}, {}, server);
        QVERIFY2(server.observation.troubles.isEmpty(), "the query has not run yet");
        CustomQueryResults results;
        results.haveRun = true;
        applyMetadata(rules, results, nullptr, {}, {}, server);
        QCOMPARE(server.observation.troubles.size(), 1);
        QVERIFY(server.observation.troubles.first().contains(u"DetectRegionQuery"));
        results.region = QStringLiteral("eu");
        applyMetadata(rules, results, nullptr, {}, {}, server);
        QVERIFY(server.observation.troubles.isEmpty());
        rules = {};
        rules.bindsDataCenter = true;
        applyMetadata(rules, results, nullptr, {}, {}, server);
        QVERIFY(server.observation.troubles.value(0).contains(u"DetectDataCenterQuery"));
    }

    void severalMastersAreATrouble()
    {
        CustomQueryResults results;
        results.troubles = {QStringLiteral("trouble")};
        Server replica = ServerBuilder(QStringLiteral("r"), 2).below(QStringLiteral("m")).server();
        replica.instance.otherChannels = {Replication{}};
        applyMetadata({}, results, nullptr, {}, {}, replica);
        QCOMPARE(replica.observation.troubles.size(), 2);
        QVERIFY(replica.observation.troubles.last().contains(u"replicates from several masters"));
    }

    void theLagOfTheQueryCountsForReplicas()
    {
        MetadataRules rules;
        rules.queries.lag = QStringLiteral("SELECT lag");
        CustomQueryResults results;
        results.lagSeconds = 7;
        results.troubles = {QStringLiteral("trouble")};
        Server replica = ServerBuilder(QStringLiteral("r"), 2).below(QStringLiteral("m")).server();
        replica.instance.replication.secondsBehindMaster = 3;
        applyMetadata(rules, results, nullptr, {}, {}, replica);
        QCOMPARE(replica.instance.lagSeconds, 7);
        QCOMPARE(replica.observation.troubles, results.troubles);
        applyMetadata(rules, {}, nullptr, {}, {}, replica);
        QCOMPARE(replica.instance.lagSeconds, 3);
        QVERIFY(replica.observation.troubles.isEmpty());
        applyMetadata({}, results, nullptr, {}, {}, replica);
        QCOMPARE(replica.instance.lagSeconds, 3); // the query is no longer configured
    }

    /// Each query's answer has its place, and no two are alike. Once it is no longer configured it counts no more.
    void everyAnswerCountsWhileItsQueryIsConfigured()
    {
        MetadataRules rules;
        CustomQueries &queries = rules.queries;
        for (QString *query :
             {&queries.lag, &queries.clusterDomain, &queries.instanceAlias, &queries.promotionRule, &queries.dataCenter,
              &queries.region, &queries.physicalEnvironment, &queries.semiSyncEnforced, &queries.pseudoGtid})
            *query = QStringLiteral("SELECT");
        CustomQueryResults results;
        results.lagSeconds = 7;
        results.clusterDomain = QStringLiteral("shop.example");
        results.instanceAlias = QStringLiteral("first");
        results.promotionRule = QStringLiteral("prefer");
        results.dataCenter = QStringLiteral("north");
        results.region = QStringLiteral("eu");
        results.physicalEnvironment = QStringLiteral("prod");
        results.semiSyncPriority = 5;
        results.pseudoGtid = true;
        Server replica = ServerBuilder(QStringLiteral("r"), 2).below(QStringLiteral("m")).server();
        replica.instance.replication.secondsBehindMaster = replica.instance.lagSeconds = 3;
        const Instance before = replica.instance;
        Instance told = before;
        told.lagSeconds = 7;
        told.clusterDomain = QStringLiteral("shop.example");
        told.alias = QStringLiteral("first");
        told.detectedPromotionRule = QStringLiteral("prefer");
        told.dataCenter = QStringLiteral("north");
        told.region = QStringLiteral("eu");
        told.physicalEnvironment = QStringLiteral("prod");
        told.semiSync.priority = 5;
        told.usingPseudoGtid = true;
        applyMetadata(rules, results, nullptr, {}, {}, replica);
        QVERIFY(replica.instance == told);
        replica.instance.lagSeconds.reset();
        applyMetadata({}, {}, nullptr, {}, {}, replica);
        QVERIFY(replica.instance == before);
    }

    void patternsFindPlacesInHostNames()
    {
        MetadataRules rules;
        rules.dataCenter = QRegularExpression(QStringLiteral("^db\\d[.](\\w+)"));
        rules.region = QRegularExpression(QStringLiteral("[.](eu|us)[.]"));
        rules.physicalEnvironment = QRegularExpression(QStringLiteral("[.](\\w+)$"));
        Server server = named(QStringLiteral("db1.north.eu.prod"));
        applyMetadata(rules, {}, nullptr, {}, {}, server);
        QCOMPARE(server.instance.dataCenter, QStringLiteral("north"));
        QCOMPARE(server.instance.region, QStringLiteral("eu"));
        QCOMPARE(server.instance.physicalEnvironment, QStringLiteral("prod"));
    }

    void aMasterHasNoLagWhateverTheQuerySays()
    {
        MetadataRules rules;
        rules.queries.lag = QStringLiteral("SELECT lag");
        CustomQueryResults results;
        results.lagSeconds = 900;
        Server master = named(QStringLiteral("db1"));
        applyMetadata(rules, results, nullptr, {}, {}, master);
        QVERIFY(!master.instance.lagSeconds);
    }

    /// After a restart of Baton the query has not been answered yet: alerts would go out under another name.
    void aClusterKeepsItsAliasUntilTheQueryIsAnswered()
    {
        MetadataRules rules;
        Server server = named(QStringLiteral("db1"));
        const auto alias = [&] {
            server.instance.suggestedClusterAlias = QStringLiteral("shop");
            applyMetadata(rules, {}, nullptr, QStringLiteral("db1:3306"), {}, server);
            return server.instance.suggestedClusterAlias;
        };
        QCOMPARE(alias(), QString());
        rules.queries.clusterAlias = QStringLiteral("SELECT");
        QCOMPARE(alias(), QStringLiteral("shop"));
    }

    void aCredentialsQueryMakesCredentialsAvailable()
    {
        MetadataRules rules;
        Server server = named(QStringLiteral("db1"));
        applyMetadata(rules, {}, nullptr, {}, {}, server);
        QVERIFY(!server.instance.replicationCredentialsAvailable);
        rules.hasCredentialsQuery = true;
        applyMetadata(rules, {}, nullptr, {}, {}, server);
        QVERIFY(server.instance.replicationCredentialsAvailable);
    }
};

BATON_TEST(TstMetadata)
#include "tst_metadata.moc"
