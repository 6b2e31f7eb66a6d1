// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "tests/support/testmain.h"
#include "tests/unit/api/servicefixture.h"

#include <QDir>

using namespace baton;
using namespace baton::test;

class TstWebPage : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void hasThePrefixAndAStrictPolicy()
    {
        ServiceFixture fixture([](HttpOptions &options) { options.urlPrefix = QStringLiteral("a&b"); });
        const RawAnswer page = fixture.get("/a&b/web/clusters");
        QCOMPARE(page.field("Content-Type"), "text/html; charset=utf-8");
        QVERIFY(page.body.contains(R"(<base href="/a&amp;b/web/">)"));
        const QByteArray policy = page.field("Content-Security-Policy");
        QVERIFY(policy.startsWith("default-src 'none'; script-src 'self';"));
        QVERIFY(policy.contains("frame-ancestors 'none'") && !policy.contains("unsafe"));
        QCOMPARE(fixture.get("/a&b/web/search/%3Cb%3E").body, page.body);
    }

    void servesEveryModule()
    {
        ServiceFixture fixture;
        const auto modules = QDir(QStringLiteral("resources/web")).entryInfoList({QStringLiteral("*.js")});
        QVERIFY(!modules.isEmpty());
        for (const QFileInfo &source : modules) {
            const RawAnswer answer = fixture.get("/web/static/" + source.fileName().toUtf8());
            QCOMPARE(answer.body.size(), source.size());
            QCOMPARE(answer.field("Content-Type"), "text/javascript; charset=utf-8");
            QCOMPARE(answer.field("X-Content-Type-Options"), "nosniff");
            QCOMPARE(answer.field("Cache-Control"), "no-cache");
        }
    }

    void aWideSearchFindsAnyCaseDataCentresAndTags()
    {
        ServiceFixture fixture;
        Server replica = *makeServer(fixture.clock, 3302, 3301);
        replica.instance.dataCenter = QStringLiteral("East");
        replica.marks.tags.insert(QStringLiteral("role"), QStringLiteral("backup"));
        fixture.fleet.put({makeServer(fixture.clock, 3301), std::make_shared<const Server>(replica)},
                          QStringLiteral("main"));
        for (const QByteArray text : {"DB2", "east", "BACK", "role%3Dbackup"}) {
            QCOMPARE(fixture.json("/api/search?wide=1&s=" + text).toArray().size(), 1);
            QCOMPARE(fixture.get("/api/search?s=" + text).body, "[]");
        }
    }

    void listsTheLagOfClustersOnRequest()
    {
        ServiceFixture fixture;
        Server replica = *makeServer(fixture.clock, 3302, 3301);
        const auto lagAt = [&](const QByteArray &path) {
            fixture.fleet.put({makeServer(fixture.clock, 3301), std::make_shared<const Server>(replica)},
                              QStringLiteral("main"));
            return fixture.json(path)[0][u"MaxLagSeconds"].toInt(-1);
        };
        replica.instance.lagSeconds = 67;
        replica.instance.replication.sqlDelay = 60;
        QCOMPARE(lagAt("/api/clusters-info?lag=1"), 7);
        QCOMPARE(lagAt("/api/clusters-info"), -1);
        replica.observation.contact = Contact::Unreachable;
        QCOMPARE(lagAt("/api/clusters-info?lag=1"), 0); // that of db3
    }

    void servesOnlyItsOwnFiles()
    {
        ServiceFixture fixture;
        for (const QByteArray name : {"style.css", "icon.svg", "web.tsv", "service.tsv", "baton_zh_CN.ts",
                                      "baton_zh_TW.ts", "verdicts.tsv", "Plans.qml"})
            QCOMPARE(fixture.get("/web/static/" + name).status, 200);
        for (const QByteArray name : {"absent.js", "..", "..%2Fweb%2Fmain.js", "index.html"})
            QCOMPARE(fixture.get("/web/static/" + name).status, 404);
    }
};

BATON_TEST(TstWebPage)
#include "tst_webpage.moc"
