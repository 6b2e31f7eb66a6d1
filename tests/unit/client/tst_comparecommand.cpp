// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "server/client/comparecommand.h"
#include "tests/support/answeringservice.h"
#include "tests/support/testmain.h"

using namespace baton;
using namespace baton::test;
using namespace Qt::StringLiterals;

/// `compare -copy` must write to nothing but a shadow with a backend of its own.
class TstCompareCommand : public QObject
{
    Q_OBJECT

    static void serve(AnsweringService &service, const QByteArray &tags)
    {
        service.on(
            u"/api/all-instances"_s,
            R"([{"Key":{"Hostname":"db1","Port":3306},"MasterKey":{"Hostname":"","Port":0},"ClusterName":"db1:3306"}])");
        service.on(u"/api/tags/db1/3306"_s, tags);
        service.answer = "[]";
    }

private Q_SLOTS:
    void copies_data()
    {
        QTest::addColumn<QByteArray>("isShadow");
        QTest::addColumn<QByteArray>("otherNode");
        QTest::addColumn<QString>("refusal");
        QTest::newRow("a shadow") << "true"_ba
                                  << "peer"_ba << QString();
        QTest::newRow("a Baton that acts") << "false"_ba
                                           << "peer"_ba << u"does not run with -noop"_s;
        QTest::newRow("the same backend") << "true"_ba
                                          << "theirs"_ba << u"uses orchestrator's backend"_s;
    }
    void copies()
    {
        QFETCH(QByteArray, isShadow);
        QFETCH(QByteArray, otherNode);
        QFETCH(QString, refusal);
        AnsweringService orchestrator;
        AnsweringService shadow;
        serve(orchestrator, R"(["role=backup"])");
        serve(shadow, "[]");
        orchestrator.on(u"/api/health"_s, R"({"Code":"OK","Details":{"Token":"theirs"}})");
        shadow.on(u"/api/v2/shadow"_s, R"({"isShadow":)" + isShadow + '}');
        shadow.on(u"/api/health"_s,
                  R"({"Code":"OK","Details":{"AvailableNodes":[{"Token":"ours"},{"Token":")" + otherNode + R"("}]}})");
        QString text;
        QTextStream out(&text);
        const int code =
            runCompare({orchestrator.address(), u"--api"_s, shadow.address(), u"-copy"_s}, {}, out, out, 0s);
        QVERIFY2(code == (refusal.isEmpty() ? 0 : 2) && text.contains(refusal), qPrintable(text));
        const auto writesTo = [](const AnsweringService &service) {
            return std::ranges::count(service.asked(), u"POST"_s, &AnsweringService::Asked::verb);
        };
        QCOMPARE(writesTo(shadow), refusal.isEmpty() ? 1 : 0);
        QCOMPARE(writesTo(orchestrator), 0);
    }
};

BATON_TEST(TstCompareCommand)
#include "tst_comparecommand.moc"
