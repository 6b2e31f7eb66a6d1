// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "server/background/checks/writewatch.h"
#include "tests/support/admitting.h"
#include "tests/support/scriptedsession.h"
#include "tests/support/testmain.h"
#include "tests/unit/background/masterstage.h"

using namespace baton;
using namespace baton::test;
using namespace Qt::StringLiterals;

namespace {

/// What befalls the writes of a server.
struct Hindrance {
    std::mutex mutex;
    bool isFull = false;           ///< its disk
    bool writesTakeLonger = false; ///< than questions
    bool isGone = false;           ///< it ends each connection
    int looks = 0;                 ///< questions answered
    QSet<QString> lookedAt{};
    std::condition_variable looked;
    bool lacksTable = false; ///< the one that Baton writes to
    QString waiting;         ///< the state of a client's session
    QStringList writtenTo{}; ///< by Baton
    bool isLogged = false;   ///< one of these writes, so that it replicates
    QString user = u"app"_s; ///< of the waiting session
    bool commits = false;
    bool lacksTemporarySpace = false;
    int wholeLists = 0, filteredLists = 0;

    /// For a write that is under way at the end.
    void letGo()
    {
        const std::lock_guard lock(mutex);
        writesTakeLonger = false;
        looked.notify_all();
    }
    Answer answer(const QString &host, const QString &statements)
    {
        std::unique_lock lock(mutex);
        if (!statements.contains(u"SHOW ") && statements.startsWith(u"SELECT ")) // for the holders of a lock
            return {{ResultSet()}, {}};
        if (!statements.contains(u"SHOW ")) {
            if (writesTakeLonger) // the second question is asked when the first one has been judged
                looked.wait_for(lock, 1s, [this, first = looks] { return !writesTakeLonger || looks >= first + 2; });
            if (statements.contains(u"CREATE TABLE"))
                lacksTable = false;
            else if (lacksTable)
                return Answer{{}, Error{ErrorCode::Refused, u"Table '_baton_.written' doesn't exist"_s, 1146}};
            writtenTo << host;
            isLogged = isLogged || !statements.startsWith(u"SET SESSION sql_log_bin = 0; ");
            return isFull ? Answer{{}, Error{ErrorCode::Refused, u"No space left on device (28)"_s, 1026}}
                          : Answer{{{}}, {}};
        }
        const bool listsSessions = statements.contains(u"PROCESSLIST");
        looks += !listsSessions;
        lookedAt << host;
        looked.notify_all();
        if (isGone)
            return {{}, ScriptedSession::error(2013)};
        const ResultSet counters =
            oneRow({{u"Variable_name"_s, u"Binlog_cache_use"_s}, {u"Value"_s, QString::number(commits ? looks : 7)}});
        if (!listsSessions)
            return {{counters}, {}};
        const bool isWhole = statements.startsWith(u"SHOW PROCESSLIST");
        ++(isWhole ? wholeLists : filteredLists);
        if (!isWhole && lacksTemporarySpace)
            return {{}, ScriptedSession::error(1021)};
        const ResultSet sessions = waiting.isEmpty()
            ? ResultSet()
            : oneRow({{u"User"_s, user}, {u"State"_s, waiting}, {u"Command"_s, u"Query"_s}});
        return {{sessions, counters}, {}};
    }
};

class HinderedSession final : public Session
{
public:
    HinderedSession(Hindrance &hindrance, QString host) : m_hindrance(hindrance), m_host(std::move(host)) {}
    Answer ask(const QString &statements) override { return m_hindrance.answer(m_host, statements); }
    Status execute(const QString &statement) override
    {
        const Answer answer = ask(statement);
        return answer.error ? Status(*answer.error) : Status(Done{});
    }
    std::optional<std::chrono::steady_clock::time_point> opened() const override { return {}; }

private:
    Hindrance &m_hindrance;
    const QString m_host;
};

} // namespace

/// What is told of a master that answers and cannot write.
class TstWriteWatch : public QObject
{
    Q_OBJECT

    struct Room {
        Hindrance hindrance; ///< before the stage, whose pool may still run an abandoned job
        MasterStage stage;
        std::function<void(Server &)> change{}; ///< of `a`
        int otherServers = 0;                   ///< in the fleet, outside the cluster
        std::mutex mutex;
        QString told{}; ///< last
        WriteWatch watch{stage.clock,
                         stage.pool,
                         [this] { return fleet(); },
                         [this](const InstanceKey &server, const WriteTrouble &trouble) {
                             const std::lock_guard lock(mutex);
                             told = server.host + u": "_s + (trouble ? QString(trouble.text) : u"well"_s);
                         },
                         {true, {}, [this](const InstanceKey &key, const LinkOptions &) {
                              return std::make_unique<HinderedSession>(hindrance, key.host);
                          }}};

        FleetPtr fleet()
        {
            FleetSnapshot fleet = *stage.fleet(u"a"_s, {}, change);
            const ServerPtr any = fleet.find(keyOf(u"b"_s));
            for (int port = 1; port <= otherServers; ++port)
                fleet.servers.insert({u"other"_s, port}, any);
            return std::make_shared<const FleetSnapshot>(std::move(fleet));
        }
        /// Lets it look so many times more; time passes meanwhile.
        bool looksAgain(int times)
        {
            const auto looks = [this] {
                const std::lock_guard lock(hindrance.mutex);
                return hindrance.looks;
            };
            return test::waitUntil([&, enough = looks() + times] {
                stage.clock.pass(1s);
                watch.tick(admitAll);
                return looks() >= enough;
            });
        }
        /// Whether that is told in the end; time passes meanwhile.
        bool becomes(const QString &text)
        {
            return test::waitUntil([&] {
                stage.clock.pass(200ms);
                watch.tick(admitAll);
                const std::lock_guard lock(mutex);
                return told == text;
            });
        }
        void set(bool isFull, const QString &waiting = {})
        {
            const std::lock_guard lock(hindrance.mutex);
            hindrance.isFull = isFull;
            hindrance.waiting = waiting;
        }
    };

private Q_SLOTS:
    void initTestCase_data() { addFlavors(); }

    void aFullDiskIsToldAndItsEnd()
    {
        Room room;
        room.set(true);
        const Mono since = room.stage.clock.now();
        QVERIFY(room.becomes(u"a: its disk is full"_s));
        QVERIFY2(room.stage.clock.now() - since >= HangingWrites::kTold, "it may have been for a moment");
        room.set(false);
        QVERIFY(room.becomes(u"a: well"_s));
        room.watch.stop();
        QVERIFY2(!room.hindrance.writtenTo.contains(u"b"_s), "a replica");
        QVERIFY2(!room.hindrance.isLogged, "a replica without the table would stop");
    }

    void aHealthyMasterNeverSendsAllItsSessions()
    {
        for (const bool commits : {false, true}) {
            Room room;
            room.hindrance.commits = commits;
            QVERIFY(room.looksAgain(5));
            room.watch.stop();
            QCOMPARE(room.hindrance.wholeLists, 0);
            QCOMPARE(room.hindrance.filteredLists == 0, commits);
        }
    }

    void hangingCommitsAreFoundWithoutTemporarySpace()
    {
        Room room;
        room.hindrance.lacksTemporarySpace = true;
        room.set(false, u"Waiting for someone to free space"_s);
        QVERIFY(room.becomes(u"a: its disk is full (state: waiting for someone to free space)"_s));
        room.set(false);
        QVERIFY(room.becomes(u"a: well"_s));
    }

    void inALargeFleetABusyMasterIsCheckedLessOftenButStillChecked()
    {
        int position = 4;
        Room room;
        room.otherServers = 1000;
        room.change = [&position](Server &master) { master.instance.binlog.position = ++position; };
        room.hindrance.commits = true;
        const Mono since = room.stage.clock.now();
        QVERIFY(room.looksAgain(4));
        QVERIFY(room.stage.clock.now() - since >= 30s);
        room.set(true);
        QVERIFY(room.becomes(u"a: its disk is full"_s));
    }

    void systemThreadsCountOnCandidatesOnly()
    {
        Room room;
        room.hindrance.user = u"system user"_s;
        room.set(false, u"waiting for handler commit"_s);
        const auto told = [&room] {
            const std::lock_guard lock(room.mutex);
            return room.told;
        };
        QVERIFY(room.looksAgain(10));
        QCOMPARE(told(), QString());
        room.change = [](Server &server) {
            server.observation.writeTrouble = {WriteHindrance::Storage, at(0s), u"its disk is full"_s};
        };
        QTRY_VERIFY(room.looksAgain(1) && told().contains(u"commits do not end"));
        QVERIFY(!told().startsWith(u"a:"));
    }

    void writesThatHangAreToldAndTheirEnd()
    {
        Room room;
        room.set(false, u"Waiting for global read lock"_s);
        const QString locked = u"a: a session has locked all tables (state: waiting for global read lock)"_s;
        QVERIFY(room.becomes(locked));
        const auto writes = [&room] {
            const std::lock_guard lock(room.hindrance.mutex);
            return room.hindrance.writtenTo.size();
        };
        const qsizetype before = writes();
        QVERIFY(room.looksAgain(8));
        QVERIFY2(writes() <= before + 1, "it would only wait with the others"); // one may have been under way
        const auto go = [&room](bool is) {
            const std::lock_guard lock(room.hindrance.mutex);
            room.hindrance.isGone = is;
        };
        go(true); // which the probes tell
        QVERIFY(room.looksAgain(3));
        {
            const std::lock_guard lock(room.mutex);
            QCOMPARE(room.told, locked);
        }
        go(false);
        room.set(false);
        QVERIFY(room.becomes(u"a: well"_s));
    }

    /// While Baton tries again, it is not known yet whether there is room.
    void aFullDiskIsToldWhereAWriteTakesLongerThanAQuestion()
    {
        Room room;
        room.hindrance.writesTakeLonger = true;
        room.set(true);
        const bool isTold = room.becomes(u"a: its disk is full"_s);
        room.hindrance.letGo();
        QVERIFY(isTold);
    }

    /// It is asked no more, so that what was wrong with it would never end.
    void whoIsOutOfOfficeHasNoTrouble()
    {
        Room room;
        room.set(true);
        QVERIFY(room.becomes(u"a: its disk is full"_s));
        room.change = [](Server &server) { server.instance.readOnly = true; };
        QVERIFY(room.becomes(u"a: well"_s));
    }

    /// One of them may have to take over.
    void theReplicasOfAMasterThatCannotWriteAreLookedAt()
    {
        Room room;
        const auto isLookedAt = [&room](const QString &host) {
            const std::lock_guard lock(room.hindrance.mutex);
            return room.hindrance.lookedAt.contains(host);
        };
        QVERIFY(room.looksAgain(3));
        QVERIFY(isLookedAt(u"a"_s) && !isLookedAt(u"b"_s));
        room.change = [](Server &server) {
            server.observation.writeTrouble = {WriteHindrance::Storage, at(0s), u"its disk is full"_s};
        };
        QTRY_VERIFY(room.looksAgain(1) && isLookedAt(u"b"_s));
    }

    /// A full disk would not show on a server that is new.
    void itsTableIsMadeWhereItIsMissing()
    {
        Room room;
        room.hindrance.lacksTable = true;
        const auto isWritten = [&room] {
            const bool looked = room.looksAgain(1);
            const std::lock_guard lock(room.hindrance.mutex);
            return looked && room.hindrance.writtenTo.size() > 1; // the table, and a row
        };
        QTRY_VERIFY(isWritten());
        QVERIFY(!room.hindrance.lacksTable);
    }

    void aReloadEndsItsWrites()
    {
        Room room;
        room.watch.reconfigure({false, {}, [&room](const InstanceKey &key, const LinkOptions &) {
                                    return std::make_unique<HinderedSession>(room.hindrance, key.host);
                                }});
        QVERIFY(room.looksAgain(8));
        room.watch.stop();
        QCOMPARE(room.hindrance.writtenTo, QStringList());
    }

    /// Another node writes, or the server refuses all writes.
    void itWritesOnlyWhereItMay()
    {
        Room room;
        for (int second = 0; second < 20; ++second) {
            room.stage.clock.pass(1s);
            room.watch.tick(refusing(AutoAction::TestWrite));
        }
        room.change = [](Server &server) { server.instance.superReadOnly = true; };
        for (int second = 0; second < 20; ++second) {
            room.stage.clock.pass(1s);
            room.watch.tick(admitAll);
        }
        room.watch.stop();
        QCOMPARE(room.hindrance.writtenTo, QStringList());
    }
};

BATON_TEST_IN_VIRTUAL_TIME(TstWriteWatch)
#include "tst_writewatch.moc"
