// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "server/core/workerpool.h"
#include "server/usecases/changerequests.h"
#include "tests/support/loglines.h"
#include "tests/support/testmain.h"
#include "tests/unit/usecases/town.h"

using namespace baton;
using namespace baton::test;
using namespace Qt::StringLiterals;

namespace {

/// Keeps what reaches it.
struct HeardChanges final : ChangesByHand {
    QString confirmed;
    QString refused;
    Result<Plan> preview(const ChangeOrder &) override { return Plan(); }
    ChangeEnd carryOut(const ChangeOrder &, const QString &hash, const ChangeRequest &) override
    {
        confirmed = hash;
        return {};
    }
    ChangeEnd toldAgain(const ChangeRequest &, const Error &why) override
    {
        refused = why.message;
        return {why};
    }
    Result<InstanceKey> successorOf(const InstanceKey &, const Error &why) override { return why; }
};

} // namespace

/// What is recorded of a change, and what other processes and later ones make of it.
class TstChangeRecords : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void initTestCase_data() { addFlavors(); }

    void aChangeIsInTheAuditWithWhoMadeIt()
    {
        Town town;
        ChangeOrder order{u"relocate"_s, {u"c"_s, 3306}, {u"b"_s, 3306}};
        order.by = u"ann"_s;
        bool isClaimed = false;
        town.events.onEvent = [&](const Event &event) {
            if (const auto *begun = std::get_if<event::ChangeBegun>(&event))
                isClaimed = !town.claims.claim(begun->uid);
        };
        QVERIFY(town.changes.carryOut(order).status.ok());
        QVERIFY2(isClaimed, "the service would take it for one that was left");
        town.servers.with(u"c"_s, [](MemoryServer &c) { c.isForbidden = true; });
        order.destination = {u"a"_s, 3306};
        QVERIFY(!town.changes.carryOut(order).status.ok());
        const QList<event::ChangeEnded> ends = town.events.of<event::ChangeEnded>();
        QCOMPARE(ends.size(), 2);
        QVERIFY(ends.first().successful && !ends.last().successful);
        const QList<AuditEntry> audit = town.audit.list(0).valueOr({});
        QCOMPARE(audit.size(), 2);
        for (const AuditEntry &entry : audit) {
            QCOMPARE(entry.type, u"relocate"_s);
            QVERIFY2(entry.message.endsWith(u"By ann"), qPrintable(entry.message));
        }
        QCOMPARE(audit.first().message.startsWith(u"not done") + audit.last().message.startsWith(u"not done"), 1);
    }

    /// An open plan would be taken back by the node that leads.
    void theEndIsRecordedOnceTheBackendIsBack()
    {
        Town town;
        BATON_ONLY_IF(town.store.backend.isSqlite(), "the statements are SQLite's");
        VERIFY_OK(town.store.db().write(u"create trigger busy before update of state on baton_plan when new.state = "
                                        "'done' begin select raise(abort, 'busy'); end"_s));
        setLogSink([&town](LogLevel, const QString &text) {
            if (text.startsWith(u"Cannot record the end"))
                (void)town.store.db().write(u"drop trigger busy"_s);
        });
        const QString wrong = town.make(u"relocate"_s, u"c"_s, u"b"_s);
        setLogSink({});
        QCOMPARE(wrong, QString());
        QCOMPARE(town.store.value(u"select state from baton_plan"_s), u"done"_s);
    }

    /// This process was silent for a moment, and the other one has taken over its plan.
    void aNodeThatGoesOnWithAChangeTellsItsEnd()
    {
        Town town(PlanOwner{u"node1"_s, u"token1"_s});
        PlanTable other(town.store.db(), PlanOwner{u"node2"_s, u"token2"_s});
        const LogLines log(LogLevel::Error);
        QString meanwhile;
        town.events.onEvent = [&](const Event &event) {
            if (const auto *begun = std::get_if<event::ChangeBegun>(&event)) {
                (void)town.store.db().write(u"update baton_plan_owner set heartbeat = 0"_s);
                (void)other.claimPlan(begun->uid);
            } else if (const auto *ended = std::get_if<event::ChangeEnded>(&event)) {
                meanwhile = town.store.value(u"select state from baton_plan"_s);
                (void)other.closePlan(ended->uid, PlanState::Done, town.clock.wall());
            }
        };
        QCOMPARE(town.make(u"relocate"_s, u"c"_s, u"b"_s), QString());
        QCOMPARE(meanwhile, u"open"_s);
        QCOMPARE(log.with(u"Cannot record"_s), 0);
    }

    void aServiceThatStopsBeginsNothing()
    {
        Town town;
        town.changes.stop();
        const QString wrong = town.make(u"relocate"_s, u"c"_s, u"b"_s);
        QVERIFY2(wrong.contains(u"being stopped"), qPrintable(wrong));
        QCOMPARE(town.servers.picture(), u"a* b<a c<a"_s);
    }

    /// Another tool has moved `d`, and `b` is up again: neither has been seen yet.
    void aPlanGoesByTheServersAsTheyAre()
    {
        Town town;
        town.add(u"d"_s, u"b"_s);
        town.servers.with(u"d"_s, [](MemoryServer &d) { d.link.source = {u"c"_s, 3306}; });
        QCOMPARE(town.make(u"relocate-replicas"_s, u"c"_s, u"b"_s), QString());
        QCOMPARE(town.servers.picture(), u"a* b<a c<a d<b"_s);
        town.servers.kill(u"b"_s);
        town.lookAround();
        town.servers.start(u"b"_s);
        QCOMPARE(town.make(u"relocate"_s, u"c"_s, u"b"_s), QString());
        QCOMPARE(town.servers.picture(), u"a* b<a c<b d<b"_s);
    }

    /// Over HTTP, too, only what was confirmed is done. An order that makes no sense may be one that was carried out before.
    void requestsAreHandedOnWhole()
    {
        HeardChanges changes;
        ChangeRequests requests(&changes);
        int answers = 0;
        const auto count = [&answers](const ChangeEnd &) { ++answers; };
        requests.carryOut(ChangeOrder{u"relocate"_s, {u"c"_s, 3306}}, u"hash"_s, {}, count);
        QTRY_COMPARE(answers, 1);
        requests.carryOut(Error{ErrorCode::NotFound, u"no such server"_s, 0}, {}, {}, count);
        QTRY_COMPARE(answers, 2);
        QCOMPARE(changes.confirmed, u"hash"_s);
        QCOMPARE(changes.refused, u"no such server"_s);
    }
};

BATON_TEST_IN_VIRTUAL_TIME(TstChangeRecords)
#include "tst_changerecords.moc"
