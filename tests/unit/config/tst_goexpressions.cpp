// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "server/config/checks/goexpressions.h"
#include "tests/support/testmain.h"
#include "tests/unit/config/configfiles.h"

using namespace baton;
using namespace baton::test;

/// Patterns that never matched in orchestrator, and that do here.
class TstGoExpressions : public QObject
{
    Q_OBJECT
private Q_SLOTS:
    void unknownParts_data();
    void unknownParts();
    void clustersThatAreRecoveredFromNowOn();
    void everyKeyWithPatterns_data();
    void everyKeyWithPatterns();
};

void TstGoExpressions::unknownParts_data()
{
    QTest::addColumn<QString>("pattern");
    QTest::addColumn<QString>("part");
    const auto row = [](const char *pattern, const char *part) {
        QTest::newRow(pattern) << QString::fromLatin1(pattern) << QString::fromLatin1(part);
    };
    row("^(?!staging)", "a lookahead");
    row("db(?=1)", "a lookahead");
    row("(?<=db)1", "a lookbehind");
    row("(?<!db)1", "a lookbehind");
    row("(?>a)", "an atomic group");
    row("(a)\\1", "a backreference");
    row("(?<x>a)\\k<x>", "a backreference");
    row("a++", "a possessive quantifier");
    row("\\d{2,}+", "a possessive quantifier");
    for (const char *same : {"^db-[0-9]+[.]example[.]com:3306$", "\\(\\?=", "[(?=]", "[?+*+]", "(?i)a", "(?:a+)+",
                             "a+?", "\\\\1", "\\++", "(?P<dc>x)", "[\\]?+]", "x{2}"})
        row(same, "");
}

void TstGoExpressions::unknownParts()
{
    QFETCH(QString, pattern);
    QFETCH(QString, part);
    QCOMPARE(unknownToGo(pattern), part);
}

void TstGoExpressions::clustersThatAreRecoveredFromNowOn()
{
    for (const char *filter : {"^(?!staging)", "alias~=^(?!staging)"}) {
        const Settings s = Files().good("{\"RecoverMasterClusterFilters\": [\"" + QByteArray(filter) + "\"]}");
        QCOMPARE(s.warnings.size(), 1);
        QVERIFY2(s.warnings.first().endsWith(
                     u"has a lookahead, which orchestrator does not know: there it never matched, here it does, and "
                     u"clusters that were never recovered automatically now are"),
                 qPrintable(s.warnings.first()));
    }
    QVERIFY(Files().good("{\"RecoverMasterClusterFilters\": [\"alias=(?!a)\"]}").warnings.isEmpty());
}

void TstGoExpressions::everyKeyWithPatterns_data()
{
    QTest::addColumn<QByteArray>("entry");
    for (const char *entry :
         {"\"DiscoveryIgnoreHostnameFilters\": [\"(?!a)\"]", "\"RecoveryIgnoreHostnameFilters\": [\"(?!a)\"]",
          "\"RejectHostnameResolvePattern\": \"(?!a)\"", "\"DataCenterPattern\": \"(?!a)(b)\"",
          "\"PseudoGTIDPattern\": \"(?!a)\"", "\"ClusterNameToAlias\": {\"(?!a)\": \"b\"}"})
        QTest::newRow(entry) << QByteArray(entry);
}

void TstGoExpressions::everyKeyWithPatterns()
{
    QFETCH(QByteArray, entry);
    const Settings s = Files().good("{" + entry + "}");
    QCOMPARE(s.warnings.size(), 1);
    QVERIFY2(s.warnings.first().endsWith(u"there it never matched, here it does"), qPrintable(s.warnings.first()));
}

BATON_TEST(TstGoExpressions)
#include "tst_goexpressions.moc"
