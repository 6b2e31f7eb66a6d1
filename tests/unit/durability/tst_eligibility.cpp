// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "model/durability/eligibility.h"
#include "model/planning/acknowledgersteps.h"
#include "model/topology/drainedservers.h"
#include "tests/support/testmain.h"
#include "tests/unit/durability/protectedcluster.h"

using namespace baton;
using namespace baton::test;
using namespace Qt::StringLiterals;

/// Which clusters can have a policy, and which replicas acknowledge.
class TstEligibility : public QObject
{
    Q_OBJECT

    using C = ProtectedCluster;
    using Change = std::function<void(C &)>;

    static QString whyNone(const Change &change)
    {
        C c;
        change(c);
        return whyNoPolicy(c.cluster(), c.server("m"), c.policy);
    }

    static bool isFit(const Change &change)
    {
        C c;
        change(c);
        return mayAcknowledge(c.server("b"), c.server("m"), c.record, c.policy);
    }

    /// For `m` as the new master: its record, then `+` for each replica that is enabled, and `-` for each that is disabled.
    static QString choiceAfter(const Change &change)
    {
        C c;
        c.instance("m").dataCenter = c.instance("a").dataCenter = u"east"_s;
        c.instance("b").dataCenter = u"west"_s;
        change(c);
        const AcknowledgerChoice choice =
            chooseForSuccessor(c.cluster().replicasOf(keyOf(u"m"_s)), c.server("m"), c.record, c.policy);
        QStringList words{choice.isAnyChosen ? u"chosen"_s : u"none"_s};
        for (const auto &[key, entry] : choice.record.replicas.asKeyValueRange())
            words << (entry.startedAt == 0 ? key.host + u'?' : key.host);
        for (const InstanceKey &key : choice.enabled + choice.disabled)
            words << (choice.enabled.contains(key) ? u'+' : u'-') + key.host;
        return words.join(u' ');
    }

private Q_SLOTS:
    void aClusterIsToldWhyItCannotHaveAPolicy()
    {
        QCOMPARE(whyNone([](C &) {}), QString());
        QVERIFY(whyNone([](C &c) { c.instance("m").group.name = u"g"_s; }).contains(u"Galera"));
        QVERIFY(whyNone([](C &c) { c.server("m").isCoMaster = true; }).contains(u"co-master"));
        QVERIFY(whyNone([](C &c) { c.instance("m").replication.master = keyOf(u"x"_s); }).contains(u"replicates from"));
        QVERIFY(whyNone([](C &c) { c.instance("m").gtidMode = u"OFF"_s; }).contains(u"GTID"));
        QVERIFY(whyNone([](C &c) { c.instance("m").logBin = false; }).contains(u"GTID"));
        QVERIFY(
            whyNone([](C &c) { c.instance("m").version = ServerVersion::parse(u"5.6.24"_s); }).contains(u"AFTER_SYNC"));
        QVERIFY(whyNone([](C &c) { c.instance("m").hasInnoDbBinlog = true; }).contains(u"AFTER_SYNC"));
        QVERIFY(whyNone([](C &c) { c.instance("m").semiSync.available = false; }).contains(u"plugin"));
        QVERIFY(whyNone([](C &c) { c.policy.applyPromotion = false; }).contains(u"ApplyMySQLPromotion"));
        QVERIFY(whyNone([](C &c) { c.policy.backendServer = keyOf(u"b"_s); }).contains(u"backend"));
        QVERIFY(whyNone([](C &c) {
                    c.server("a").observation.address = u"10.0.0.2"_s;
                    c.policy.backendServer = keyOf(u"10.0.0.2"_s);
                }).contains(u"backend"));
    }

    void aReplicaAcknowledgesOnlyIfAFailoverCouldUseWhatItHas()
    {
        QVERIFY(isFit([](C &) {}));
        QVERIFY(!isFit([](C &c) { c.instance("b").logBin = false; }));
        QVERIFY(!isFit([](C &c) { c.instance("b").logReplicaUpdates = false; }));
        QVERIFY(!isFit([](C &c) { c.instance("b").semiSync.available = false; }));
        QVERIFY(!isFit([](C &c) { c.instance("b").replication.gtidUse = GtidUse::None; }));
        QVERIFY(!isFit([](C &c) { c.instance("b").replication.hasFilters = true; }));
        QVERIFY(!isFit([](C &c) { c.instance("b").replication.sqlDelay = 1; }));
        QVERIFY(!isFit([](C &c) { c.policy.hasSemiSyncPriorities = true; }));
        const auto ban = [](C &c) { c.server("b").marks.promotionRule = PromotionRule::MustNot; };
        const auto diverge = [](C &c) { c.instance("b").gtidErrant = ServerBuilder::uuid(3) + u":1"_s; };
        QVERIFY(isFit(ban) && isFit(diverge));
        QVERIFY(!isFit([&](C &c) { ban(c), diverge(c); }));
    }

    void aStoppedSqlThreadKeepsUpUntilItHasFailedOrIsFarBehind()
    {
        C c;
        Replication &link = c.instance("b").replication;
        link.sqlThread = ThreadState::Stopped;
        link.retrievedGtid = C::upTo(1010);
        QVERIFY(keepsUp(c.server("b"), 10));
        link.retrievedGtid = C::upTo(1011);
        QVERIFY(!keepsUp(c.server("b"), 10));
        link.retrievedGtid = C::upTo(10);
        link.lastSqlErrno = 1062;
        QVERIFY(!keepsUp(c.server("b"), 10));
    }

    void anUnknownDataCenterIsNotRemote()
    {
        C c;
        for (const auto &[own, masters, isSo] :
             {std::tuple("e", "w", true), {"e", "e", false}, {"", "w", false}, {"e", "", false}}) {
            c.instance("b").dataCenter = QString::fromLatin1(own);
            c.instance("m").dataCenter = QString::fromLatin1(masters);
            QCOMPARE(isRemote(c.server("b"), c.server("m")), isSo);
        }
    }

    void replicasAreRankedByLeavingPlaceAndHealth()
    {
        // From the least important to the most important.
        const QList<std::function<void(Server &, const Server &)>> drawbacks{
            [](Server &one, const Server &) { one.instance.lagSeconds = 1000; },
            [](Server &one, const Server &master) { one.observation.address = master.observation.address; },
            [](Server &one, const Server &master) {
                one.instance.physicalEnvironment = master.instance.physicalEnvironment;
            },
            [](Server &one, const Server &) { one.marks.tags.insert(kDrainTag.toString(), u"draining"_s); }};
        const auto rankWith = [&drawbacks](int which, FailureDomain domain) {
            C c;
            c.record.failureDomain = domain;
            c.server("m").observation.address = u"10.0.0.1"_s;
            c.instance("m").physicalEnvironment = u"rack1"_s;
            c.instance("a").physicalEnvironment = u"rack2"_s;
            for (int bit = 0; bit < drawbacks.size(); ++bit) {
                if ((which >> bit & 1) != 0)
                    drawbacks.at(bit)(c.server("a"), c.server("m"));
            }
            return acknowledgerRank(c.server("a"), c.server("m"), c.record, c.policy);
        };
        for (int which = 1; which < 1 << drawbacks.size(); ++which)
            QVERIFY(rankWith(which - 1, FailureDomain::Environment) < rankWith(which, FailureDomain::Environment));
        QVERIFY(rankWith(0b0110, FailureDomain::Server) == rankWith(0, FailureDomain::Server));
        QVERIFY(rankWith(0b0100, FailureDomain::Host) == rankWith(0, FailureDomain::Host)
                && rankWith(0b0010, FailureDomain::Host) > rankWith(0b0001, FailureDomain::Host));
        const AcknowledgerRank local{.sharesDataCenter = true};
        QVERIFY(rankWith(0b0111, FailureDomain::Environment) < local
                && local < rankWith(0b1000, FailureDomain::Environment));
    }

    void aFilterThatNamesTheClusterGivesItsFailureDomain()
    {
        C c;
        QVERIFY(!configuredDurability(c.cluster(), c.policy).failureDomain);
        c.policy.durability.failureDomains = {{u"*"_s, FailureDomain::Environment}};
        QVERIFY(configuredDurability(c.cluster(), c.policy).failureDomain == FailureDomain::Environment);
        c.policy.durability.failureDomains.insert(u"m:3306"_s, FailureDomain::Host);
        QVERIFY(configuredDurability(c.cluster(), c.policy).failureDomain == FailureDomain::Host);
    }

    void everyReplicaThatCanAcknowledgeForANewMasterIsRecordedOrDisabled()
    {
        const auto disable = [](C &c, const char *name) { c.instance(name).semiSync.replicaEnabled = false; };
        QCOMPARE(choiceAfter([](C &) {}), u"chosen a b");
        QCOMPARE(choiceAfter([&](C &c) { disable(c, "a"); }), u"chosen b");
        QCOMPARE(choiceAfter([&](C &c) { disable(c, "a"), disable(c, "b"); }), u"chosen a b +a +b");
        QCOMPARE(choiceAfter([](C &c) { c.lose("b"); }), u"chosen a b?");
        QCOMPARE(choiceAfter([](C &c) { c.instance("a").replication.sqlDelay = 9; }), u"chosen b -a");
        QCOMPARE(choiceAfter([](C &c) { c.record.acrossDataCenters = true; }), u"chosen b -a");
        QCOMPARE(choiceAfter([](C &c) { c.record.acrossDataCenters = true, c.lose("b"); }), u"chosen a b?");
        QCOMPARE(choiceAfter([](C &c) {
                     c.record.acrossDataCenters = true;
                     c.record.policy = DurabilityPolicy::Strict;
                     c.instance("b").dataCenter = u"east"_s;
                 }),
                 u"none -a -b");
    }
};

BATON_TEST(TstEligibility)
#include "tst_eligibility.moc"
