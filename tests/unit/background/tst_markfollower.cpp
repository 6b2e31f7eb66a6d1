// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "server/background/housekeeping/markfollower.h"
#include "tests/support/testmain.h"
#include "tests/unit/background/synced.h"

using namespace baton;
using namespace baton::test;
using namespace Qt::StringLiterals;

/// What a service shows as soon as a decision was made on it.
class TstMarkFollower : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    /// The caller's next question must not find it.
    void whatWasForgottenIsGoneAtOnce()
    {
        for (const bool whole : {false, true}) {
            Synced node;
            node.storePair();
            node.tick();
            MarkFollower follower(node.backendSync, node.watch, node.events);
            const Decision decision = whole ? decision::forgetCluster(u"dba"_s, node.clock.wall(), u"m:3306"_s)
                                            : decision::forget(u"dba"_s, node.clock.wall(), keyOf(u"b"_s));
            QVERIFY(node.log.submit(decision).applied());
            follower.decided(decision, {});
            QCOMPARE(node.shownHosts(), whole ? QStringList() : QStringList{u"m"_s});
        }
    }

    void consolesAreTold()
    {
        Synced node;
        MarkFollower follower(node.backendSync, node.watch, node.events);
        const Wall now = node.clock.wall();
        follower.decided(decision::ackRecovery(u"dba"_s, now, {}, u"seen"_s), {0, now, u"ack-recovery"_s, {}, {}, {}});
        QCOMPARE(node.events.of<event::RecoveriesAcknowledged>().size(), 1);
        follower.decided(decision::submitPool(u"dba"_s, now, u"reports"_s, {keyOf(u"b"_s)}), {});
        QCOMPARE(node.events.of<event::RecoveriesAcknowledged>().size(), 1);
        const QList<event::PoolChanged> pools = node.events.of<event::PoolChanged>();
        QCOMPARE(pools.size(), 1);
        QVERIFY(pools.first().members == QList{keyOf(u"b"_s)});
        const QList<event::AuditAdded> audit = node.events.of<event::AuditAdded>();
        QCOMPARE(audit.size(), 2);
        QCOMPARE(audit.first().line.type, u"ack-recovery"_s);
    }
};

BATON_TEST(TstMarkFollower)
#include "tst_markfollower.moc"
