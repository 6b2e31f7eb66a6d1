// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "model/planning/changes/changes.h"
#include "model/planning/switchover/masterswitch.h"
#include "model/publishing/readers.h"
#include "model/topology/replicationfilters.h"
#include "tests/unit/decisions/planscenario.h"

using namespace baton;
using namespace baton::test;
using namespace baton::test::scenario;
using namespace Qt::StringLiterals;

class TstReplicationFilters : public QObject
{
    Q_OBJECT

    static void addFilters(Server &server)
    {
        server.instance.replication.hasFilters = true;
        server.instance.replication.filters = u"Replicate_Ignore_Table=shop.log,shop.cart"_s;
    }

    /// `a` has filters, and `b` has none.
    static void build(FleetBuilder &fleet, const std::optional<QString> &ofMaster)
    {
        fleet.master(m).gtids(upTo(100)).server().instance.configuredFilters = ofMaster;
        fleet.replica(a).gtids(upTo(100), upTo(100)).with(addFilters);
        fleet.replica(b).gtids(upTo(100), upTo(100));
    }

    static Result<Plan> switchover(const FleetBuilder &fleet, QStringView command)
    {
        return planChange(snapshotOf(fleet), {command.toString(), keyOf(m), keyOf(a)}, Policy());
    }

    static QList<InstanceKey> readersOf(const FleetBuilder &fleet)
    {
        return ReaderChoice().choose(snapshotOf(fleet), keyOf(m), {}, {10}, at(1s));
    }

private Q_SLOTS:
    void onlyAForcedSwitchoverPromotesIt()
    {
        FleetBuilder fleet;
        build(fleet, QString());
        const Result<Plan> refused = switchover(fleet, kSwitchAutoCommand);
        QVERIFY(!refused.ok() && refused.error().message.endsWith(u"`baton force-master-takeover m:3306 --to a:3306`"));
        const Result<Plan> forced = switchover(fleet, kForceTakeoverCommand);
        QVERIFY(forced.ok() && forced->warnings.contains(forced->unknownLoss.value_or(QString())));
    }

    void onlyATagMakesItAReader()
    {
        FleetBuilder fleet;
        build(fleet, QString());
        fleet.replica(c, a);
        QCOMPARE(readersOf(fleet), QList{keyOf(b)});
        fleet.find(a).server().marks.tags.insert(kFilteredReaderTag.toString(), {});
        QCOMPARE(readersOf(fleet), (QList{keyOf(a), keyOf(b)}));
    }

    void theMastersOwnFiltersChangeNothing()
    {
        FleetBuilder fleet;
        build(fleet, u"replicate_ignore_table=shop.cart,shop.log"_s);
        QVERIFY(switchover(fleet, kSwitchAutoCommand).ok());
        QCOMPARE(readersOf(fleet), (QList{keyOf(a), keyOf(b)}));
    }

    void withoutTheMastersFiltersAllReplicasMustAgree()
    {
        FleetBuilder fleet;
        build(fleet, std::nullopt);
        QVERIFY(!switchover(fleet, kSwitchAutoCommand).ok());
        fleet.find(b).with(addFilters);
        QVERIFY(switchover(fleet, kSwitchAutoCommand).ok());
    }
};

BATON_TEST(TstReplicationFilters)
#include "tst_replicationfilters.moc"
