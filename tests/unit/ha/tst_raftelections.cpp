// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "server/ha/raftelections.h"
#include "tests/support/testmain.h"

using namespace baton;
using namespace Qt::StringLiterals;

class TstRaftElections : public QObject
{
    Q_OBJECT

    enum class Role { Follower, Candidate, Leader };
    static RaftEngineState stateOf(Role role, quint64 term, quint64 leader = 0)
    {
        return {role == Role::Leader, role == Role::Candidate, false, term, leader, 3, 0, 0};
    }
    static inline const RaftEngineState kLeading = stateOf(Role::Leader, 4, 1),
                                        kFollowing = stateOf(Role::Follower, 4, 2);
    static constexpr Mono kNow = Mono() + 1h;

private Q_SLOTS:
    void saysWhyALeaderIsLost()
    {
        const ElectionCauses causes(1s);
        const auto explain = [&causes](const RaftEngineState &before, const RaftEngineState &after) {
            return causes.explain(before, after, u"baton2:10008"_s, kNow);
        };
        QVERIFY(explain(kLeading, stateOf(Role::Follower, 4)).contains(u"because no majority has responded"));
        QVERIFY(
            explain(kLeading, stateOf(Role::Follower, 5, 2)).contains(u"have held an election. This node was running"));
        QVERIFY(
            explain(kFollowing, stateOf(Role::Candidate, 4)).contains(u"not heard from the raft leader baton2:10008"));
        // No change, a transfer to this node, and the first election after a start.
        QCOMPARE(explain(kLeading, kLeading), QString());
        QCOMPARE(explain(kFollowing, stateOf(Role::Candidate, 5)), QString());
        QCOMPARE(explain(stateOf(Role::Follower, 4), stateOf(Role::Candidate, 4)), QString());
    }

    void namesARecentPauseOrTransfer()
    {
        ElectionCauses causes(1s);
        const auto explain = [&causes](Mono now) {
            return causes.explain(kLeading, stateOf(Role::Follower, 5), {}, now);
        };
        causes.noteRunning(kNow);
        causes.noteRunning(kNow + 100ms);
        QVERIFY(explain(kNow + 100ms).contains(u"This node was running"));
        causes.noteRunning(kNow + 2100ms);
        QVERIFY(explain(kNow + 2200ms).contains(u"This node itself did not run for "_s + toHumanText(2s)));
        causes.noteTransfer(u"baton3:10008"_s, kNow + 1min);
        QVERIFY(explain(kNow + 1min).endsWith(u"it has asked baton3:10008 to take over."));
        QVERIFY(explain(kNow + 2min).contains(u"This node was running"));
    }
};

BATON_TEST(TstRaftElections)
#include "tst_raftelections.moc"
