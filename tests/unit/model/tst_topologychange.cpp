// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "model/topology/topologychange.h"
#include "tests/support/fleetbuilder.h"
#include "tests/support/testmain.h"

#include <random>

using namespace baton;
using namespace baton::test;
using namespace Qt::StringLiterals;

class TstTopologyChange : public QObject
{
    Q_OBJECT

    static Wall second(qint64 number) { return Wall(std::chrono::seconds(1'700'000'000 + number)); }
    static QString words(const QList<TopologyChange> &changes)
    {
        QStringList all;
        for (const TopologyChange &one : changes)
            all << u"%1<%2 %3"_s.arg(one.key.host, one.master.host, toString(one.state));
        all.sort();
        return all.join(u", ");
    }

private Q_SLOTS:
    void onlyWhatDiffersIsAChange()
    {
        FleetBuilder fleet;
        fleet.master(u"m"_s);
        for (const QString &name : {u"a"_s, u"b"_s, u"c"_s, u"d"_s})
            fleet.replica(name);
        const QList<TopologyChange> first = changesSince({}, snapshotOf(fleet.cluster()), second(0));
        QCOMPARE(words(first), u"a<m ok, b<m ok, c<m ok, d<m ok, m< ok"_s);
        PastTopology recorded = topologyAt(first, second(0));
        QCOMPARE(words(changesSince(recorded, snapshotOf(fleet.cluster()), second(1))), QString());

        fleet.find(u"m"_s).fails();
        fleet.find(u"a"_s).threads(ThreadState::Other, ThreadState::Running);
        fleet.find(u"b"_s).threads(ThreadState::Running, ThreadState::Stopped);
        fleet.find(u"c"_s).server().observation.contact = Contact::Never; // as after a start
        FleetSnapshot now = snapshotOf(fleet.cluster());
        now.servers.remove(keyOf(u"d"_s));
        const QList<TopologyChange> then = changesSince(recorded, now, second(2));
        QCOMPARE(words(then), u"a<m connecting, b<m stopped, d< gone, m< silent"_s);
        for (const TopologyChange &change : then)
            recorded.insert(change.key, change);
        QCOMPARE(words(changesSince(recorded, now, second(3))), QString());
        QCOMPARE(words(topologyAt(first + then, second(1)).values()), words(first));
        QCOMPARE(words(topologyAt(first + then, second(2)).values()),
                 u"a<m connecting, b<m stopped, c<m ok, m< silent"_s);
    }

    void whatIsLeftOfALongPastTellsTheSameTopologies()
    {
        std::minstd_rand chance(28);
        QList<TopologyChange> all;
        for (qint64 number = 0; number < 200; ++number)
            all << TopologyChange{keyOf(QString::number(chance() % 7)),
                                  second(number / 3),
                                  keyOf(QString::number(chance() % 7)),
                                  {},
                                  PastState(chance() % 5)};
        for (const qsizetype most : {0, 1, 50, 199, 200}) {
            const QList<TopologyChange> kept = newestChanges(all, most);
            QVERIFY(kept.size() <= most + 7);
            for (const TopologyChange &change : kept)
                QCOMPARE(words(topologyAt(kept, change.since).values()), words(topologyAt(all, change.since).values()));
        }
    }

    void whatIsWrittenIsRead()
    {
        const TopologyChange change{{u"::1"_s, 3307}, second(5) + 250ms, keyOf(u"m"_s), {}, PastState::Stopped, true};
        const TopologyChange read = topologyChangeFrom(toJson(change));
        QVERIFY(read.key == change.key && read.since == change.since && read.says(change));
        QVERIFY(!topologyChangeFrom({{u"server"_s, u"a:1"_s}, {u"at"_s, u"yesterday"_s}}).key.isValid());
    }
};

BATON_TEST(TstTopologyChange)
#include "tst_topologychange.moc"
