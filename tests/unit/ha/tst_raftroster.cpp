// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "server/ha/raftroster.h"
#include "tests/support/testmain.h"

#include <QRandomGenerator>

using namespace baton;
using namespace Qt::StringLiterals;

namespace {

using Kind = MemberChange::Kind;
const Error kSilent{ErrorCode::Unreachable, u"Connection refused"_s};

Greeting greetingOf(quint64 id, quint64 group, const QList<quint64> &heard = {1, 2, 3}, qint64 rows = 0)
{
    Greeting greeting;
    greeting.id = id;
    greeting.group = group;
    greeting.heard = heard;
    greeting.weight.rows = rows;
    return greeting;
}

/// Node 3, called `c`, which names `a` and `b`.
RaftRoster pristine()
{
    RaftRoster roster;
    roster.id = 3;
    roster.advertise = u"c"_s;
    roster.named = {u"a"_s, u"b"_s};
    return roster;
}

/// The same in group 3, with both as members that answer.
RaftRoster whole()
{
    RaftRoster roster = pristine();
    roster.group = 3;
    roster.members = {{1, u"a"_s}, {2, u"b"_s}, {3, u"c"_s}};
    roster.note(u"a"_s, greetingOf(1, 3));
    roster.note(u"b"_s, greetingOf(2, 3));
    return roster;
}

} // namespace

class TstRaftRoster : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void aNodeThatNamesNoOtherFoundsAtOnce()
    {
        RaftRoster roster = pristine();
        roster.named.clear();
        QVERIFY(roster.founds());
    }

    void aGroupBeginsOnlyWhenAllAnswerAndNoneHasALog()
    {
        RaftRoster roster = pristine();
        roster.note(u"a"_s, greetingOf(1, 0));
        roster.note(u"b"_s, kSilent);
        QVERIFY(!roster.founds());
        QCOMPARE(roster.whyNoQuorum(),
                 u"a new raft group begins only when all RaftNodes respond; b: Connection refused"_s);
        roster.note(u"b"_s, greetingOf(2, 7));
        QVERIFY(!roster.founds());
        roster.note(u"b"_s, greetingOf(2, 0, {2, 3}));
        QVERIFY(!roster.founds());
        roster.note(u"b"_s, greetingOf(2, 0));
        QVERIFY(roster.founds());
    }

    void ofNodesThatSeeEachOtherExactlyTheFullestFounds()
    {
        QRandomGenerator random(20261225);
        for (int round = 0; round < 500; ++round) {
            QList<quint64> ids;
            QList<StoreWeight> weights;
            for (int count = random.bounded(1, 6); count > 0; --count) {
                ids << quint64(ids.size() + 1);
                weights.append({random.bounded(2u), random.bounded(3)});
            }
            QList<StoreWeight> founders;
            for (const quint64 own : std::as_const(ids)) {
                RaftRoster roster;
                roster.id = own;
                roster.weight = weights.at(qsizetype(own - 1));
                for (const quint64 other : std::as_const(ids)) {
                    Greeting greeting = greetingOf(other, 0, ids);
                    greeting.weight = weights.at(qsizetype(other - 1));
                    roster.named << QString::number(other);
                    roster.note(roster.named.last(), greeting);
                }
                if (roster.founds())
                    founders << roster.weight;
            }
            QVERIFY(founders == QList{*std::max_element(weights.cbegin(), weights.cend())});
        }
    }

    void aWholeGroupAndOneWithASilentMemberAreLeftAlone()
    {
        RaftRoster roster = whole();
        QVERIFY(!roster.nextChange());
        roster.note(u"a"_s, kSilent);
        QVERIFY(!roster.nextChange());
    }

    void aMemberWithANewDiskIsRemovedAddedAndPromoted()
    {
        RaftRoster roster = whole();
        roster.note(u"a"_s, greetingOf(9, 0));
        QVERIFY(roster.nextChange() == (MemberChange{Kind::Remove, 1, u"a"_s}));
        roster.members.removeFirst();
        QVERIFY(roster.nextChange() == (MemberChange{Kind::Add, 9, u"a"_s}));
        roster.members.append({9, u"a"_s, false});
        QVERIFY(roster.nextChange() == (MemberChange{Kind::Promote, 9, u"a"_s}));
    }

    void theMajorityIsLostOnlyWhenAllRespondAndMostHaveNoLog()
    {
        RaftRoster roster = whole();
        roster.note(u"a"_s, greetingOf(4, 0));
        QVERIFY(!roster.hasLostMajority());
        roster.note(u"b"_s, kSilent);
        QVERIFY(!roster.hasLostMajority());
        roster.note(u"b"_s, greetingOf(5, 5));
        QVERIFY(!roster.hasLostMajority());
        roster.note(u"b"_s, greetingOf(5, 0));
        QVERIFY(roster.hasLostMajority());
        QVERIFY(roster.whyNoQuorum().contains(u"raft-force-new-group"));
        roster.named << u"d"_s;
        QVERIFY(!roster.hasLostMajority());
    }

    void aNodeThatWasRemovedReturnsOnlyWhenItIsInvited()
    {
        RaftRoster roster = whole();
        roster.members.removeFirst();
        QVERIFY(!roster.nextChange());
        roster.invited << u"a"_s;
        QVERIFY(roster.nextChange() == (MemberChange{Kind::Add, 1, u"a"_s}));
        roster.note(u"a"_s, greetingOf(1, 8));
        QVERIFY2(!roster.nextChange(), "it is of another group");
    }

    void aMemberThatHasMovedIsReachedByItsNewName()
    {
        RaftRoster roster = whole();
        roster.named = {u"moved"_s, u"b"_s};
        roster.note(u"a"_s, kSilent);
        roster.note(u"moved"_s, greetingOf(1, 3));
        QCOMPARE(roster.toGreet(), (QStringList{u"moved"_s, u"b"_s}));
        QCOMPARE(roster.memberNames(), (QStringList{u"b"_s, u"c"_s, u"moved"_s}));
        QVERIFY(!roster.nextChange());
    }

    void membersThatHaveSwappedTheirAddressesStay()
    {
        RaftRoster roster = whole();
        roster.note(u"a"_s, greetingOf(2, 3));
        roster.note(u"b"_s, greetingOf(1, 3));
        QVERIFY(!roster.nextChange());
        QCOMPARE(roster.nameOf(1), u"b"_s);
        QCOMPARE(roster.nameOf(2), u"a"_s);
    }

    void messagesAreTakenOnlyForThisIdFromThisGroup()
    {
        Greeting caller = greetingOf(1, 3);
        caller.streamTo = 3;
        QCOMPARE(whole().refusalOf(caller), QString());
        caller.group = 8;
        QVERIFY(!whole().refusalOf(caller).isEmpty());
        RaftRoster joining = pristine();
        QVERIFY2(!joining.refusalOf(caller).isEmpty(), "no named node has told of that group");
        joining.note(u"b"_s, greetingOf(2, 8));
        QCOMPARE(joining.refusalOf(caller), QString());
        caller.streamTo = 4;
        QVERIFY2(!joining.refusalOf(caller).isEmpty(), "they are for the node that had this name before");
    }

    void aFounderDoesNotLeadBeforeAMajorityHasJoined()
    {
        RaftRoster roster = whole();
        roster.members = {{3, u"c"_s}, {1, u"a"_s, false}};
        QVERIFY(!roster.hasEnoughVoters());
        roster.members.last().votes = true;
        QVERIFY(roster.hasEnoughVoters());
    }

    void theMajorityTellsTheTime()
    {
        QVERIFY(agreedOffset({-10min, -10min}, 0s) == -10min);
        QVERIFY(agreedOffset({10min, 0s}, 0s) == 0s);
        QVERIFY2(agreedOffset({10min}, 0s) == 0s && agreedOffset({-10min}, -10min) == -10min,
                 "two keep what three agreed on");
        QVERIFY(agreedOffset({}, -10min) == -10min);
        QVERIFY2(agreedOffset({0s}, -10min) == 0s, "this machine's clock was set right");
    }
};

BATON_TEST(TstRaftRoster)
#include "tst_raftroster.moc"
