// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "server/background/publishing/fleetchangepublisher.h"
#include "tests/support/eventlog.h"
#include "tests/support/fleetbuilder.h"
#include "tests/support/testmain.h"
#include "tests/unit/store/tempstore.h"

using namespace baton;
using namespace baton::test;

namespace {

/// A publisher for a fleet that begins with m and its replica r; keeps the events.
struct Told {
    TempStore store;
    WriteBehind writer{store.db(), 1h}; // nothing is written unless the test asks
    EventLog events;
    FleetChangePublisher changePublisher{writer, events};
    FleetState state;

    Told()
    {
        put(ServerBuilder(QStringLiteral("m"), 1));
        put(ServerBuilder(QStringLiteral("r"), 2).below(QStringLiteral("m")));
    }
    void put(const ServerBuilder &builder) { state.put(builder.server()); }
    void alter(const char *name, void (*change)(Server &))
    {
        Server server = *state.find(keyOf(QString::fromLatin1(name)));
        change(server);
        state.put(server);
    }
    /// The events of one commit, sorted: their order within a commit does not matter.
    QStringList tell()
    {
        const FleetState::Commit commit = state.commit();
        changePublisher.fleetChanged(commit.fleet, commit.changedClusters, commit.news, kNever, test::at(1s));
        QStringList lines = events.takeLines();
        lines.sort();
        return lines;
    }
    /// Servers observed and not written yet.
    int pending() const { return int(writer.state().pending); }
};

QStringList lines(const char *text)
{
    return QString::fromLatin1(text).split(u'|');
}

} // namespace

class TstFleetChangePublisher : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void everythingIsNewAtFirst()
    {
        Told told;
        QCOMPARE(told.tell(), lines("changed m:3306|changed r:3306|cluster m:3306 (m:3306) of 2"));
    }

    void anAnswerThatSaysNothingNewIsStoredAndNotTold()
    {
        Told told;
        told.tell();
        told.writer.drop({keyOf(QStringLiteral("m")), keyOf(QStringLiteral("r"))});
        QCOMPARE(told.pending(), 0);
        told.alter("r", [](Server &s) { s.observation.lastSeenWall = Wall(9s); });
        QCOMPARE(told.tell(), QStringList());
        QCOMPARE(told.pending(), 1);
    }

    void whatIsKnownAlreadyIsNotWrittenAgain()
    {
        Told told;
        told.tell();
        told.writer.drop({keyOf(QStringLiteral("m")), keyOf(QStringLiteral("r"))});
        FleetMarks marks;
        marks.marks[keyOf(QStringLiteral("r"))].inMaintenance = true;
        told.state.setMarks(marks);
        QVERIFY(!told.tell().isEmpty());
        QCOMPARE(told.pending(), 0);
    }

    void whatOthersObservedIsToldAndNotWritten()
    {
        Told told;
        FleetChangePublisher reader(told.writer, told.events, false);
        const FleetState::Commit commit = told.state.commit();
        reader.fleetChanged(commit.fleet, commit.changedClusters, commit.news, kNever, test::at(1s));
        QCOMPARE(told.events.takeLines().size(), 3);
        QCOMPARE(told.pending(), 0);
    }

    void aVisibleChangeIsTold()
    {
        Told told;
        told.tell();
        told.alter("r", [](Server &s) { s.instance.readOnly = false; });
        QCOMPARE(told.tell(), lines("changed r:3306"));
    }

    void aNewMemberChangesItsCluster()
    {
        Told told;
        told.tell();
        told.put(ServerBuilder(QStringLiteral("s"), 3).below(QStringLiteral("m")));
        QCOMPARE(told.tell(), lines("changed s:3306|cluster m:3306 (m:3306) of 3"));
    }

    void aForgottenServerIsRemoved()
    {
        Told told;
        told.tell();
        told.state.remove(keyOf(QStringLiteral("r")));
        QCOMPARE(told.tell(), lines("cluster m:3306 (m:3306) of 1|removed r:3306 of m:3306"));
    }

    void aForgottenClusterIsGone()
    {
        Told told;
        told.tell();
        told.state.remove(keyOf(QStringLiteral("m")));
        told.state.remove(keyOf(QStringLiteral("r")));
        QCOMPARE(told.tell(), lines("cluster gone m:3306|removed m:3306 of m:3306|removed r:3306 of m:3306"));
    }

    void aServerThatMovesIsNotRemoved()
    {
        Told told;
        told.put(ServerBuilder(QStringLiteral("n"), 3));
        told.tell();
        told.alter("r", [](Server &s) { s.instance.replication.master = keyOf(QStringLiteral("n")); });
        QCOMPARE(told.tell(), lines("changed r:3306|cluster m:3306 (m:3306) of 1|cluster n:3306 (n:3306) of 2"));
    }

    void aNewAliasChangesTheCluster()
    {
        Told told;
        told.tell();
        FleetMarks marks;
        marks.clusterAlias.insert(QStringLiteral("m:3306"), QStringLiteral("shop"));
        told.state.setMarks(marks);
        QCOMPARE(told.tell(), lines("cluster m:3306 (shop) of 2"));
        marks.clusterDomain.insert(QStringLiteral("m:3306"), QStringLiteral("shop.example"));
        told.state.setMarks(marks);
        QCOMPARE(told.tell(), lines("cluster m:3306 (shop) of 2"));
        told.state.setMarks(marks);
        QCOMPARE(told.tell(), QStringList());
    }

    void marksAreTold()
    {
        Told told;
        told.tell();
        FleetMarks marks;
        marks.marks[keyOf(QStringLiteral("r"))].downtime = Downtime{};
        told.state.setMarks(marks);
        QCOMPARE(told.tell(), lines("changed r:3306|downtime r:3306|marks r:3306"));
    }
};

BATON_TEST_IN_VIRTUAL_TIME(TstFleetChangePublisher)

#include "tst_fleetchangepublisher.moc"
