// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "model/topology/policy.h"
#include "tests/support/testmain.h"

using namespace baton;

class TstPolicy : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void clusters_data()
    {
        QTest::addColumn<QString>("filter");
        QTest::addColumn<bool>("matches");
        // Against the cluster db1.shop:3306 with the alias shop.
        const auto row = [](const char *filter, bool matches) {
            QTest::newRow(filter[0] ? filter : "empty") << QString::fromLatin1(filter) << matches;
        };
        row("db1.shop:3306", true);
        row("shop", true);
        row("alias=shop", true);
        row("alias=sho", false);
        row("alias=", false);
        row("alias=db1.shop:3306", false);
        row("alias~=^sh", true);
        row("alias~=^op", false);
        row("alias~=db1", false);
        row("alias~=(", false);
        row("*", true);
        row("", false);
        row("db[12]", true);
        row("^db1[.]shop:3306$", true);
        row("^shop", false);
        row("db2", false);
        row("(", false);
        row("**", false);
        row(".", true);
    }

    void clusters()
    {
        QFETCH(QString, filter);
        QTEST(clusterMatches({filter}, QStringLiteral("db1.shop:3306"), QStringLiteral("shop")), "matches");
    }

    void oneOfSeveralIsEnough()
    {
        const QString name = QStringLiteral("db1:3306");
        QVERIFY(!clusterMatches({}, name, name));
        QVERIFY(clusterMatches({QStringLiteral("("), QStringLiteral("db2"), QStringLiteral("db1")}, name, name));
        QVERIFY(!clusterMatches({QStringLiteral("db2"), QString()}, name, QString()));
        QVERIFY2(clusterMatches({QStringLiteral("db2:3306")}, name, name, {QStringLiteral("db2:3306")}),
                 "a filter follows the new master");
    }

    void hosts()
    {
        const auto filters = [](const char *expression) {
            return QList<QRegularExpression>{QRegularExpression(QString::fromLatin1(expression))};
        };
        const InstanceKey host{QStringLiteral("db1.shop"), 3306};
        QVERIFY(hostMatches(filters("shop"), host));
        QVERIFY(hostMatches(filters(":3306$"), host));
        QVERIFY(!hostMatches(filters("^shop"), host));
        QVERIFY(!hostMatches(filters("("), host));
        QVERIFY(!hostMatches({}, host));
        QVERIFY(hostMatches(filters("x") + filters("db1"), host));
    }
};

BATON_TEST(TstPolicy)
#include "tst_policy.moc"
