// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "server/ha/raftrivals.h"
#include "tests/support/testmain.h"

using namespace baton;
using namespace Qt::StringLiterals;

class TstRaftRivals : public QObject
{
    Q_OBJECT

    /// Of the first of the members, each of which is one letter.
    static Greeting node(quint64 group, const QString &members, const QList<quint64> &replaces = {})
    {
        Greeting greeting;
        greeting.group = group;
        greeting.members = members.split(QString(), Qt::SkipEmptyParts);
        greeting.name = members.left(1);
        greeting.hasLeader = true;
        greeting.replaces = replaces;
        return greeting;
    }
    /// The names of those that go on recovering.
    static QString recovering(const Greeting &one, const Greeting &other)
    {
        const auto unlessYielding = [](const Greeting &own, const Greeting &rival) {
            RaftRivals rivals;
            rivals.note(own, rival);
            return rivals.winner(own).isEmpty() ? own.name : QString();
        };
        return unlessYielding(one, other) + unlessYielding(other, one);
    }

private Q_SLOTS:
    void exactlyOneOfTwoRivalsRecovers()
    {
        for (const quint64 group : {4, 6}) {
            QCOMPARE(recovering(node(5, u"abc"_s), node(group, u"c"_s)), u"a"_s);
            QCOMPARE(recovering(node(5, u"abc"_s), node(group, u"cde"_s)), u"c"_s);
            QCOMPARE(recovering(node(5, u"abc"_s), node(group, u"c"_s, {5})), u"c"_s);
            QCOMPARE(recovering(node(5, u"abc"_s), node(group, u"c"_s, {5, 9})), u"c"_s);
            QCOMPARE(recovering(node(5, u"a"_s, {1}), node(group, u"c"_s, {1})).size(), 1);
        }
    }

    void unrelatedGroupsBothRecover() { QCOMPARE(recovering(node(1, u"abc"_s), node(2, u"x"_s)), u"ax"_s); }

    void aLoneNodeYieldsFromTheGroupsElectionUntilTheGroupIsWiped()
    {
        const Greeting lone = node(2, u"x"_s);
        Greeting caller = node(1, u"abc"_s);
        caller.called = u"c"_s;
        RaftRivals rivals;
        const auto winnerAfter = [&](bool hasLeader) {
            caller.hasLeader = hasLeader;
            rivals.note(lone, caller);
            return rivals.winner(lone);
        };
        QCOMPARE(winnerAfter(false), QString());
        QCOMPARE(rivals.warnings(lone).size(), 1);
        QCOMPARE(winnerAfter(true), u"a"_s);
        rivals.noteSilence(lone, u"a"_s);
        QCOMPARE(winnerAfter(false), u"a"_s);
        caller.group = 0;
        QCOMPARE(winnerAfter(false), QString());
    }
};

BATON_TEST(TstRaftRivals)
#include "tst_raftrivals.moc"
