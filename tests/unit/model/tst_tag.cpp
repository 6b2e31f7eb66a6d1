// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "model/topology/tag.h"
#include "tests/support/testmain.h"

using namespace baton;

class TstTag : public QObject
{
    Q_OBJECT
private Q_SLOTS:
    void reads_data()
    {
        QTest::addColumn<QString>("text");
        QTest::addColumn<QString>("name");
        QTest::addColumn<QString>("value");
        QTest::addColumn<bool>("hasValue");
        QTest::addColumn<bool>("negated");
        const auto row = [](const char *text, const char *name, const char *value, bool hasValue, bool negated) {
            QTest::newRow(text) << QString::fromUtf8(text) << QString::fromUtf8(name) << QString::fromUtf8(value)
                                << hasValue << negated;
        };
        row("role", "role", "", false, false);
        row("role=", "role", "", true, false);
        row("role=etl", "role", "etl", true, false);
        row("role=a=b", "role", "a=b", true, false);
        row("  role = x y ", "role ", " x y", true, false);
        row("~role", "role", "", false, true);
        row("!role=etl", "role", "etl", true, true);
        row("role=a!b", "role", "a~b", true, false);
        row("~~role", "~role", "", false, true);
        row("größe=höher", "größe", "höher", true, false);
    }
    void reads()
    {
        QFETCH(QString, text);
        const auto tag = Tag::parse(text);
        QVERIFY(tag.ok());
        QTEST(tag->name, "name");
        QTEST(tag->value, "value");
        QTEST(tag->hasValue, "hasValue");
        QTEST(tag->negated, "negated");
    }

    void refuses_data()
    {
        QTest::addColumn<QString>("text");
        for (const char *text : {"", "   ", "=v", "~", "~=v", "!"})
            QTest::newRow(text) << QString::fromLatin1(text);
    }
    void refuses()
    {
        QFETCH(QString, text);
        const auto tag = Tag::parse(text);
        QVERIFY(!tag.ok());
        QCOMPARE(tag.error().code, ErrorCode::InvalidArgument);
        QCOMPARE(tag.error().message,
                 QStringLiteral("Unable to parse tag: \"%1\" has no name; write name or name=value").arg(text));
        QVERIFY(!TagQuery::parse(QStringLiteral("a,%1").arg(text)).ok());
    }

    /// Against a server with `role=etl` and `backup=`.
    void matches_data()
    {
        QTest::addColumn<QString>("query");
        QTest::addColumn<bool>("matches");
        const auto row = [](const char *query, bool matches) {
            QTest::newRow(query) << QString::fromLatin1(query) << matches;
        };
        row("role", true);
        row("rol", false);
        row("role=etl", true);
        row("role=ETL", false);
        row("role=", false);
        row("backup", true);
        row("backup=", true);
        row("~role", false);
        row("~nothing", true);
        row("~role=etl", false);
        row("~role=app", true);
        row("~nothing=app", false);
        row("~backup=x", true);
        row("role,backup", true);
        row("role,~backup", false);
        row("role=etl, !nothing", true);
        row("role,role=app", false);
    }
    void matches()
    {
        QFETCH(QString, query);
        const Tags tags = {{QStringLiteral("role"), QStringLiteral("etl")}, {QStringLiteral("backup"), QString()}};
        QTEST(TagQuery::parse(query)->matches(tags), "matches");
    }

    void withoutTagsOnlyNegatedNamesHold()
    {
        QVERIFY(TagQuery::parse(QStringLiteral("~a"))->matches({}));
        QVERIFY(!TagQuery::parse(QStringLiteral("a"))->matches({}));
        QVERIFY(!TagQuery::parse(QStringLiteral("~a=b"))->matches({}));
    }
};

BATON_TEST(TstTag)
#include "tst_tag.moc"
