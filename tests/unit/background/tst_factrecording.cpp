// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "server/background/housekeeping/factrecording.h"
#include "server/discovery/fleetstate.h"
#include "tests/support/fleetbuilder.h"
#include "tests/support/testmain.h"
#include "tests/unit/store/serverrecords.h"

using namespace baton;
using namespace baton::test;
using namespace Qt::StringLiterals;

class TstFactRecording : public QObject
{
    Q_OBJECT

    /// A node that watches the replica `a`.
    struct Watcher {
        explicit Watcher(TempStore &store) : database(store.db())
        {
            state.put(ServerBuilder(u"a"_s, 2).below(u"m"_s).server());
        }
        Observation seen() const { return state.find(key("a"))->observation; }
        void observe(const ServerPast &past, const QString &discarded = {})
        {
            Server server = *state.find(key("a"));
            server.observation.past = past;
            server.observation.discardedGtids = discarded;
            state.put(server);
        }
        void readRecord()
        {
            FleetMarks marks;
            marks.marks[key("a")].record = SharedRecord(recordIn(database, key("a")).value_or(ServerRecord()));
            state.setMarks(marks);
        }
        /// Returns the stored facts.
        LastingFacts lead(bool mayBegin = true)
        {
            StoreDecisionLog log(database);
            (void)FactRecording{database, log, u"node"_s}.record(*state.commit().fleet, mayBegin, at(0));
            return recordIn(database, key("a")).value_or(ServerRecord()).facts;
        }

        Database &database;
        FleetState state;
    };

    static ServerPast past() { return fullRecord().facts.past; }

private Q_SLOTS:
    void nothingIsStoredWithoutAnEventOrBesideAnEarlierVersion()
    {
        TempStore store;
        Watcher node(store);
        node.lead();
        node.observe(past());
        node.lead(false);
        QCOMPARE(store.value(u"select count(*) from kv_store"_s), u"0"_s);
    }

    void theNextLeaderKnowsWhatItHasNotSeen()
    {
        TempStore store;
        Watcher first(store), next(store);
        first.observe(past(), u"0-1-9"_s);
        const LastingFacts facts{past(), u"0-1-9"_s, key("m")};
        QVERIFY(first.lead() == facts);
        next.observe({.serverIds = {}, .wasWiped = true});
        QVERIFY2(next.lead() == facts, "it has not read the record yet");
        next.readRecord();
        QVERIFY(next.seen().past == past() && next.seen().discardedGtids == facts.discardedGtids);
        next.observe(past(), u"0-1-10"_s);
        QVERIFY2(next.lead() == facts, "fetching again is no event");

        first.readRecord();
        next.observe({});
        QVERIFY(next.lead(false) == LastingFacts());
        first.readRecord();
        QVERIFY(first.seen().past == ServerPast());
    }

    void aServerThatIsFoundLaterGetsItsFacts()
    {
        TempStore store;
        VERIFY_OK(storeRecord(store.db(), key("a"), fullRecord()));
        Watcher node(store);
        node.state.remove(key("a"));
        node.readRecord();
        node.state.put(ServerBuilder(u"a"_s, 2).below(u"m"_s).server());
        QVERIFY(node.seen().past == past());
        QVERIFY2(node.seen().discardedGtids.isEmpty(), "they came from another source");
        node.lead();
        QVERIFY(recordIn(store.db(), key("a")) == (ServerRecord{fullRecord().durability, {past()}}));
    }

    void anEventThatIsNewerThanTheRecordStays()
    {
        TempStore store;
        Watcher node(store);
        node.observe({.serverIds = {}, .startsWritable = true});
        node.lead();
        const ServerPast later{.serverIds = {}, .startsWritable = true, .lostGtids = u"0-1-600"_s};
        node.observe(later);
        node.readRecord();
        QVERIFY(node.lead().past == later);
    }
};

BATON_TEST(TstFactRecording)
#include "tst_factrecording.moc"
