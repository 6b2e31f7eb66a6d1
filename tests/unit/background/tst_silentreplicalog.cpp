// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "server/background/checks/silentreplicalog.h"
#include "tests/support/fleetbuilder.h"
#include "tests/support/loglines.h"
#include "tests/support/testmain.h"

using namespace baton;
using namespace baton::test;
using namespace Qt::StringLiterals;

class TstSilentReplicaLog : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void aDeadLeafIsToldOnceAndSoIsItsReturn()
    {
        const LogLines log;
        FleetBuilder servers;
        servers.master(u"m"_s).fails();
        servers.replica(u"between"_s).fails();
        servers.replica(u"planned"_s).fails().downtimed();
        ServerBuilder &leaf = servers.replica(u"leaf"_s, u"between"_s).fails();
        SilentReplicaLog replicas;
        replicas.tick(snapshotOf(servers.cluster()), at(2s));
        QCOMPARE(log.all(), QStringList());
        for (const Duration later : {6s, 7s})
            replicas.tick(snapshotOf(servers.cluster()), at(later));
        leaf.server().observation.contact = Contact::Answered;
        replicas.tick(snapshotOf(servers.cluster()), at(7s));
        QCOMPARE(log.all().size(), 1); // it has not responded since
        leaf.server().observation.lastAnswered = at(8s);
        for (const Duration later : {8s, 9s})
            replicas.tick(snapshotOf(servers.cluster()), at(later));
        QCOMPARE(log.all(),
                 (QStringList{u"The replica leaf:3306 is unreachable: error 2003"_s,
                              u"The replica leaf:3306 is reachable again."_s}));
    }
};

BATON_TEST(TstSilentReplicaLog)
#include "tst_silentreplicalog.moc"
