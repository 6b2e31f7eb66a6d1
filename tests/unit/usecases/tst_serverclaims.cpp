// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "tests/support/testmain.h"
#include "tests/unit/usecases/town.h"

using namespace baton;
using namespace baton::test;
using namespace Qt::StringLiterals;

class TstServerClaims : public QObject
{
    Q_OBJECT

    static QString refusalOf(const Status &status) { return status.ok() ? QString() : QString(status.error().message); }
    static Claim seedOf(const char *host, const QString &holder = u"seed 1"_s)
    {
        return {key(host), ClaimKind::Seed, holder};
    }
    static Claim repairOf(const char *host) { return {key(host), ClaimKind::EventMove, u"a repair"_s}; }

private Q_SLOTS:
    void initTestCase_data() { addFlavors(); }

    void aServerHasOneHolderInAllProcesses()
    {
        Town town;
        const std::unique_ptr<Database> connection = town.store.backend.connect();
        const ServerClaims ours(town.store.db(), town.clock);
        const ServerClaims theirs(*connection, town.clock);
        VERIFY_OK(ours.take(seedOf("b")));
        VERIFY_OK(ours.take(seedOf("b")));
        town.clock.pass(24h);
        for (const Claim &other : {seedOf("b", u"seed 2"_s), repairOf("b")})
            QVERIFY(refusalOf(theirs.take(other)).startsWith(u"b:3306 is being overwritten by seed 1."));
        VERIFY_OK(theirs.take(seedOf("c", u"seed 2"_s)));
        VERIFY_OK(theirs.releaseAll(ClaimKind::Seed, u"seed 2"_s));
        QVERIFY(!ours.checkUnclaimed({key("b")}).ok());
        VERIFY_OK(theirs.releaseAll(ClaimKind::Seed, u"seed 1"_s));
        VERIFY_OK(ours.checkUnclaimed({key("b"), key("c")}));
    }

    void aPlanKeepsClaimsAwayAndARepairMayWorkOnWhatItOnlyReliesOn()
    {
        Town town;
        const ServerClaims claims(town.store.db(), town.clock);
        const Result<Plan> plan = town.changes.preview({u"relocate"_s, key("c"), key("b"), {}, u"ann"_s});
        VERIFY_OK(town.plans.savePlan(u"move"_s, *plan, town.clock.wall()));
        for (const Claim &claim : {seedOf("c"), seedOf("a"), repairOf("c")})
            QVERIFY(refusalOf(claims.take(claim)).contains(u"is needed for relocate by ann"));
        VERIFY_OK(claims.checkUnclaimed({key("a"), key("c")}));
        VERIFY_OK(claims.take(repairOf("a")));
        VERIFY_OK(claims.check(*plan));
    }

    void aClaimThatIsTakenWhileAPlanIsStoredWins()
    {
        Town town;
        town.beforePlan = [&town] {
            if (town.store.value(u"select count(*) from baton_plan where state = 'open'"_s) == u"1")
                (void)town.decisions.submit(
                    decision::putTag({}, town.clock.wall(), key("c"), claimTag(ClaimKind::Restart), u"job 1"_s));
        };
        QVERIFY(town.make(u"relocate"_s, u"c"_s, u"b"_s).startsWith(u"c:3306 is being restarted by job 1"));
        QCOMPARE(town.servers.picture(), u"a* b<a c<a"_s);
        QCOMPARE(town.store.value(u"select count(*) from baton_plan where state = 'open'"_s), u"0"_s);
    }

    void aPreviewAndAnImpossibleChangeNameTheHolder()
    {
        Town town;
        VERIFY_OK(ServerClaims(town.store.db(), town.clock).take(seedOf("b")));
        QVERIFY(town.changes.preview({u"relocate"_s, key("c"), key("b")})->warnings.join(u" ").contains(u"by seed 1"));
        town.servers.kill(u"b"_s);
        QVERIFY(town.make(u"rebuild"_s, u"b"_s, u"a"_s).contains(u"b:3306 is being overwritten by seed 1"));
    }

    void fencingNeedsNoClaim()
    {
        Town town;
        VERIFY_OK(ServerClaims(town.store.db(), town.clock).take(repairOf("a")));
        QCOMPARE(town.make(u"fence"_s, u"a"_s), QString());
        QCOMPARE(town.servers.picture(), u"a b<a c<a"_s);
    }

    void aRepairHoldsAllItsServersOrNoneAndItsClaimExpires()
    {
        Town town;
        const ServerClaims claims(town.store.db(), town.clock);
        const auto findsBothClaimed = [&]() -> Status {
            const bool areBoth = !claims.checkUnclaimed({key("a")}).ok() && !claims.checkUnclaimed({key("b")}).ok();
            return Error{ErrorCode::Refused, areBoth ? u"ran with both"_s : u"ran without"_s};
        };
        QCOMPARE(refusalOf(claims.whileHolding({repairOf("a"), repairOf("b")}, findsBothClaimed)), u"ran with both"_s);
        VERIFY_OK(claims.take(seedOf("b")));
        QVERIFY(refusalOf(claims.whileHolding({repairOf("a"), repairOf("b")}, findsBothClaimed)).contains(u"seed 1"));
        VERIFY_OK(claims.checkUnclaimed({key("a")}));
        VERIFY_OK(claims.take(repairOf("a")));
        QVERIFY(!claims.checkUnclaimed({key("a")}).ok());
        town.clock.pass(ServerClaims::kRepairLimit);
        VERIFY_OK(claims.checkUnclaimed({key("a")}));
    }
};

BATON_TEST(TstServerClaims)
#include "tst_serverclaims.moc"
