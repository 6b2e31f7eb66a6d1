// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "server/discovery/probes/observing.h"
#include "tests/support/fleetbuilder.h"
#include "tests/support/testmain.h"

using namespace baton;
using namespace baton::test;
using namespace Qt::StringLiterals;

/// What a series of probes shows of commits that wait, and of relay logs that were discarded.
class TstObservedCommits : public QObject
{
    Q_OBJECT

    static void probeAgain(Server &server, Duration time, const std::function<void(Instance &)> &change)
    {
        ProbeResult result;
        result.answered = result.complete = true;
        result.instance = server.instance;
        change(result.instance);
        server = afterProbe(server, result, {at(time), at(time), kNever, Wall(time)});
    }

    static QString upTo(int last) { return u"%1:1-%2"_s.arg(ServerBuilder::uuid(1)).arg(last); }

private Q_SLOTS:
    void commitsAreStalledSinceTheLastAcknowledgement()
    {
        Server master = ServerBuilder(u"m"_s, 1).server();
        master.instance.semiSync.masterEnabled = true;
        master.instance.semiSync.clients = 1;
        const auto stalledSince = [&master](Duration time, const std::function<void(Instance &)> &change) {
            probeAgain(master, time, change);
            return master.observation.unacknowledgedSince;
        };
        QCOMPARE(stalledSince(1s, [](Instance &) {}), kNever);
        QCOMPARE(stalledSince(2s, [](Instance &one) { one.commits.waiting = 1; }), at(2s));
        QCOMPARE(stalledSince(3s, [](Instance &) {}), at(2s));
        QCOMPARE(stalledSince(4s, [](Instance &one) { ++one.commits.acknowledged; }), at(4s));
        QCOMPARE(stalledSince(5s, [](Instance &one) { one.commits.waiting = one.semiSync.clients = 0; }), at(4s));
        QCOMPARE(stalledSince(6s, [](Instance &one) { one.readOnly = true; }), kNever);
        QCOMPARE(stalledSince(7s, [](Instance &one) { one.readOnly = one.semiSync.masterEnabled = false; }), kNever);
    }

    void aRelayLogCountsAsDiscardedUntilItIsReceivedAgain()
    {
        Server replica = ServerBuilder(u"a"_s, 2).below(u"m"_s).gtids(upTo(5), upTo(9)).server();
        replica.instance.replication.masterGiven = keyOf(u"m"_s);
        const auto discardedWith = [&replica](const QString &retrieved) {
            probeAgain(replica, 1s, [&retrieved](Instance &one) { one.replication.retrievedGtid = retrieved; });
            return replica.observation.discardedGtids;
        };
        QCOMPARE(discardedWith({}), upTo(9));
        QCOMPARE(discardedWith(upTo(8)), upTo(9));
        QCOMPARE(discardedWith(upTo(9)), QString());
        QCOMPARE(discardedWith({}), upTo(9));
        probeAgain(replica, 2s, [](Instance &one) { one.replication.masterGiven = keyOf(u"b"_s); });
        QCOMPARE(replica.observation.discardedGtids, QString());
    }
};

BATON_TEST(TstObservedCommits)
#include "tst_observedcommits.moc"
