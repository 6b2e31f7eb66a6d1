// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "server/discovery/electedprimary.h"
#include "tests/support/fleetbuilder.h"
#include "tests/support/testmain.h"

using namespace baton;
using namespace baton::test;

namespace {

Server member(const QString &name, int number, const QString &role, const QString &primary)
{
    Server server = ServerBuilder(name, number).server();
    server.instance.group.name = QStringLiteral("grp");
    server.instance.group.memberState = QStringLiteral("ONLINE");
    server.instance.group.memberRole = role;
    if (!primary.isEmpty())
        server.instance.group.primary = keyOf(primary);
    return server;
}

const QString g1 = QStringLiteral("g1");
const QString g2 = QStringLiteral("g2");
const QString g3 = QStringLiteral("g3");
const QString kPrimary = QStringLiteral("PRIMARY");
const QString kSecondary = QStringLiteral("SECONDARY");

} // namespace

class TstElectedPrimary : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void isWhoSaysSoLast()
    {
        FleetState fleet;
        Server old = member(g1, 1, kPrimary, g1);
        Server elected = member(g2, 2, kPrimary, g2);
        elected.observation.lastAnswered = at(5s);
        const Server expelled = member(g3, 3, {}, {});
        fleet.put(old);
        fleet.put(elected);
        fleet.put(expelled);
        QCOMPARE(electedPrimary(fleet, expelled), keyOf(g2));
        Server other = expelled;
        other.instance.group.name = QStringLiteral("another");
        QVERIFY(!electedPrimary(fleet, other).isValid());
        QCOMPARE(electedPrimary(fleet, elected), keyOf(g1));
    }

    void severalPrimariesAreOneClusterThatKeepsItsAlias()
    {
        const auto node = [](const QString &name, int number, Contact contact = Contact::Answered) {
            Server server = member(name, number, kPrimary, name);
            server.instance.group.singlePrimary = false;
            server.observation.contact = contact;
            return server;
        };
        FleetState fleet;
        FleetMarks marks;
        marks.clusterAlias.insert(QStringLiteral("g1:3306"), QStringLiteral("shop"));
        fleet.setMarks(marks);
        fleet.put(node(g2, 2));
        for (const auto &[contact, head] :
             {std::pair(Contact::Answered, g1), {Contact::Unreachable, g2}, {Contact::Answered, g2}}) {
            fleet.put(node(g1, 1, contact));
            const FleetPtr seen = fleet.commit().fleet;
            QCOMPARE(seen->clusters.keys(), QStringList{keyOf(head).toString()});
            QVERIFY(seen->findCluster(QStringLiteral("shop")));
        }
    }

    void aNewPrimaryMovesItsSecondaries()
    {
        FleetState fleet;
        fleet.put(member(g1, 1, kPrimary, g1));
        fleet.put(member(g2, 2, kSecondary, g1));
        fleet.put(member(g3, 3, kSecondary, g1));
        QCOMPARE(fleet.commit().fleet->find(keyOf(g3))->clusterName, QStringLiteral("g1:3306"));
        fleet.put(member(g2, 2, kPrimary, g2));
        fleet.put(member(g3, 3, kSecondary, g2));
        const FleetPtr after = fleet.commit().fleet;
        QCOMPARE(after->find(keyOf(g3))->clusterName, QStringLiteral("g2:3306"));
        QCOMPARE(after->find(keyOf(g3))->depth, 1);
        QCOMPARE(after->find(keyOf(g2))->depth, 0);
    }
};

BATON_TEST(TstElectedPrimary)

#include "tst_electedprimary.moc"
