// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "tests/support/testmain.h"
#include "tests/unit/service/assessedsite.h"

using namespace baton;
using namespace baton::test;
using namespace Qt::StringLiterals;

/// A replica that has missed rows because of a filter has complete GTIDs all the same.
class TstFilteredReplicas : public QObject
{
    Q_OBJECT

    using Site = AssessedSite;

private Q_SLOTS:
    void initTestCase_data() { addFlavorsOfService(); }
    void init() { setLogLevel(LogLevel::Fatal); }
    void cleanup() { setLogLevel(LogLevel::Error); }

    void aReplicaWhoseFiltersAreGoneIsNotPromoted()
    {
        Site site;
        site.servers.with(u"b"_s, [](MemoryServer &b) { b.link.ignoredTable = u"shop.orders"_s; });
        QCOMPARE(site.verdict(), u"ok");
        site.start(DurabilityPolicy::Lossless);
        site.servers.with(u"b"_s, [](MemoryServer &b) { b.link.ignoredTable.clear(); });
        QCOMPARE(site.verdict(), u"warning, skipped b");
        QVERIFY(toSentence(site.last.problems.first().what).contains(u"has had replication filters"));
        site.servers.kill(u"a"_s);
        QCOMPARE(site.service->becomes(u"b<c c*"_s), u"b<c c*");
    }

    void aReplicaThatWasBelowAFilteredOneIsNotPromoted()
    {
        Site site(DurabilityPolicy::Unmanaged, u"a b c d"_s);
        QCOMPARE(site.verdict(), u"ok");
        QCOMPARE(site.service->make(u"relocate"_s, u"b"_s, u"d"_s), u"");
        site.servers.with(u"d"_s, [](MemoryServer &d) { d.link.ignoredTable = u"shop.orders"_s; });
        QCOMPARE(site.verdict(), u"ok");
        site.start(DurabilityPolicy::Unmanaged);
        QCOMPARE(site.service->make(u"relocate"_s, u"b"_s, u"a"_s), u"");
        QCOMPARE(site.verdict(), u"warning, skipped b");
        site.servers.kill(u"a"_s);
        QCOMPARE(site.service->becomes(u"b<c c* d<c"_s), u"b<c c* d<c");
    }
};

BATON_TEST(TstFilteredReplicas)
#include "tst_filteredreplicas.moc"
