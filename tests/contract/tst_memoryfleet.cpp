// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "server/mysql/probe/replicationreader.h"
#include "tests/contract/serverpair.h"
#include "tests/support/testmain.h"

#include <QFileInfo>

using namespace baton;
using namespace baton::test;
using namespace Qt::StringLiterals;

namespace {

/// The same done to servers in memory and to real ones, which have to answer alike. Without real ones (BATON_TEST_PAIRS) those in memory
/// have to know every statement.
class Comparison
{
public:
    explicit Comparison(const QString &pair)
        : m_memory(flavorOfPair(pair))
        , m_real(QFileInfo::exists(pair) ? std::make_unique<RealPair>(pair) : nullptr)
    {
        (void)m_memory.state(); // tells the version
        compare(u"at first"_s);
    }
    bool isMariaDb() const { return m_memory.version().isMariaDb(); }

    using Say = std::function<QString(const ReplicationWords &words, ServerPair &pair)>;
    /// Asks both the same. `column`: what Baton reads of the answer's last set.
    void ask(const QString &name, const Say &say, const QString &column = {})
    {
        const auto answer = [&](ServerPair &pair, QString &statement) {
            ReplicationWords words(m_memory.version());
            words.keepHeartbeat(u"0.500"_s); // a master notices soon that a replica has gone
            statement = say(words, pair);
            const Answer told = pair.connect(name, m_patience)->ask(statement);
            if (told.error)
                return u"error %1"_s.arg(told.error->native);
            return column.isEmpty() ? QString() : told.sets.last().cell(0, column).value_or(u"NULL"_s);
        };
        QString statement;
        const QString expected = answer(m_memory, statement);
        if (expected == u"error 1064")
            note(u"unknown: "_s + statement);
        if (!m_real)
            return;
        if (const QString told = answer(*m_real, statement); told != expected)
            note(u"%1> %2\n    says \"%3\", in memory \"%4\""_s.arg(name, statement, told, expected));
        compare(u"%1> %2"_s.arg(name, statement));
    }
    void ask(const QString &name, const QString &statement, const QString &column = {})
    {
        ask(
            name, [&statement](const ReplicationWords &, ServerPair &) { return statement; }, column);
    }
    /// A statement for whose answer it takes too long to wait.
    void askInVain(const QString &name, const Say &say)
    {
        m_patience = 2;
        ask(name, say);
        m_patience = 60;
    }
    using Deed = std::function<int(ServerPair &pair)>;
    void act(const QString &what, const Deed &deed)
    {
        const int expected = deed(m_memory);
        if (!m_real)
            return;
        if (const int came = deed(*m_real); came != expected)
            note(u"%1: %2, in memory %3"_s.arg(what).arg(came).arg(expected));
        compare(what);
    }
    void write(const QString &name, int transactions)
    {
        act(u"%1 writes"_s.arg(name), [&](ServerPair &pair) { return pair.write(name, transactions); });
    }
    int differences() const { return m_differences; }

private:
    void note(const QString &difference)
    {
        ++m_differences;
        qWarning("%s", qPrintable(difference));
    }
    /// Real servers take their time to get where those in memory are at once.
    void compare(const QString &after)
    {
        const QStringList expected = m_memory.state();
        QStringList came;
        const int patience = m_differences == 0 ? 60'000 : 1'000; // one difference brings others
        if (!m_real || QTest::qWaitFor([&] { return (came = m_real->state()) == expected; }, patience))
            return;
        for (qsizetype i = 0; i < expected.size(); ++i) {
            if (came.at(i) != expected.at(i))
                note(u"after %1\n    is        %2\n    in memory %3"_s.arg(after, came.at(i), expected.at(i)));
        }
    }

    MemoryPair m_memory;
    std::unique_ptr<RealPair> m_real;
    int m_patience = 60; ///< for an answer, in seconds
    int m_differences = 0;
};

Comparison::Say said(QString (ReplicationWords::*statement)() const)
{
    return [statement](const ReplicationWords &words, ServerPair &) { return (words.*statement)(); };
}

/// Makes `a` read-only if it is the server `name`, as a replaced master is closed when it comes back.
void closeIfItIs(const QString &name, Comparison &servers)
{
    servers.ask(kA, [name](const ReplicationWords &, ServerPair &pair) {
        const Answer id = pair.connect(name, 60)->ask(u"SELECT @@GLOBAL.server_id AS server_id"_s);
        return u"SET GLOBAL read_only = IF(@@GLOBAL.server_id = %1, 'ON', 'OFF')"_s.arg(
            id.sets.first().number(u"server_id"));
    });
}

/// Makes `name` a replica of `master` that goes on after everything that it has.
void attach(Comparison &servers, const QString &name, const QString &master)
{
    if (servers.isMariaDb())
        servers.ask(name, [&](const ReplicationWords &, ServerPair &pair) {
            const Answer position =
                pair.connect(name, 60)->ask(u"SELECT @@GLOBAL.gtid_current_pos AS gtid_current_pos"_s);
            return u"SET GLOBAL gtid_slave_pos = %1"_s.arg(
                sqlQuoted(position.sets.first().first().value_or(QString())));
        });
    servers.ask(name, [&](const ReplicationWords &words, ServerPair &pair) {
        LinkSettings settings = usualSettings(true);
        settings << LinkSetting{u"%1_USER"_s, u"'repl'"_s} << LinkSetting{u"%1_PASSWORD"_s, u"'repl-sandbox'"_s};
        return words.attach(pair.keyOf(master), {}, settings);
    });
    servers.ask(name, said(&ReplicationWords::startReplication));
}

} // namespace

/// The servers in memory (tests/support/memoryfleet.h) answer as real ones do.
class TstMemoryFleetContract : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    /// In the order in which a switch and then failovers do it, because the real servers are the same all along.
    void serversInMemoryAnswerAsRealOnes_data()
    {
        QTest::addColumn<QString>("pair");
        QStringList pairs = qEnvironmentVariable("BATON_TEST_PAIRS").split(u' ', Qt::SkipEmptyParts);
        if (pairs.isEmpty())
            pairs = {u"mariadb"_s, u"mysql97"_s};
        for (const QString &pair : std::as_const(pairs))
            QTest::newRow(flavorOfPair(pair) == Flavor::MySQL ? "MySQL" : "MariaDB") << pair;
    }
    void serversInMemoryAnswerAsRealOnes()
    {
        QFETCH(QString, pair);
        Comparison servers(pair);
        servers.ask(kA, u"SELECT 1"_s, u"1"_s); // how the watch asks whether a server lives
        refuseWhatIsNotPossible(servers);
        applyWhatWasReceived(servers);
        switchOver(servers);
        failOver(servers);
        loseTransactions(servers);
        QCOMPARE(servers.differences(), 0); // each is told above
    }

private:
    static void refuseWhatIsNotPossible(Comparison &servers)
    {
        servers.ask(kA, said(&ReplicationWords::startReplication));
        servers.ask(kA, said(&ReplicationWords::stopReplication));
        servers.ask(kA, said(&ReplicationWords::resetReplication));
        servers.ask(kB, said(&ReplicationWords::resetReplication));
        const auto change = [&](const QString &name) {
            servers.ask(name, [](const ReplicationWords &words, ServerPair &pair) {
                return words.pointTo(pair.keyOf(kA), {});
            });
            servers.ask(name, [](const ReplicationWords &words, ServerPair &pair) {
                return words.changeHost(pair.keyOf(kA).host);
            });
            servers.ask(name, [](const ReplicationWords &words, ServerPair &) { return words.setDelay(0); });
        };
        change(kB);
        servers.ask(kB, said(&ReplicationWords::stopReceiver));
        change(kB);
        servers.ask(kB, said(&ReplicationWords::startReceiver));
        servers.ask(kB, said(&ReplicationWords::stopApplier));
        change(kB);
        servers.write(kA, 1); // received, and thrown away by the next change
        servers.ask(kB, said(&ReplicationWords::stopReceiver));
        change(kB);
        servers.ask(kB, said(&ReplicationWords::startReceiver));
        servers.ask(kB, u"SET GLOBAL no_such_variable = 1"_s);
        servers.write(kB, 1);
    }

    /// Of a replica whose threads both stand: without losing its relay log, see ReplicationWords::keepRelayLog().
    static void applyWhatWasReceived(Comparison &servers)
    {
        servers.ask(kB, said(&ReplicationWords::stopApplier));
        servers.write(kA, 2);
        servers.ask(kB, said(&ReplicationWords::stopReplication));
        const auto linkOf = [](ServerPair &pair) {
            Instance replica;
            const Answer status =
                pair.connect(kB, 60)->ask(QString::fromLatin1(dialectFor(pair.version()).replicaStatus));
            readReplication(status.sets.first(), {}, replica);
            return replica.replication;
        };
        servers.ask(kB, [&](const ReplicationWords &words, ServerPair &pair) {
            return words.keepRelayLog(linkOf(pair).relayLog, 0);
        });
        servers.ask(kB, said(&ReplicationWords::startApplier));
        servers.ask(kB, said(&ReplicationWords::startReceiver));
        servers.write(kA, 1);
        servers.ask(kB, said(&ReplicationWords::stopApplier));
        servers.write(kA, 1);
        std::map<ServerPair *, Coordinates> places;
        servers.act(u"a place of a is noted"_s, [&](ServerPair &pair) {
            places[&pair] = pair.endOfLog(kA);
            return 0;
        });
        servers.write(kA, 1);
        servers.ask(kB,
                    [&](const ReplicationWords &words, ServerPair &pair) { return words.startUntil(places[&pair]); });
        servers.ask(kB, said(&ReplicationWords::stopReplication));
        servers.ask(kB, [&](const ReplicationWords &words, ServerPair &pair) {
            Replication link = linkOf(pair);
            link.gtidUse = pair.version().isMariaDb() ? GtidUse::MariaDb : GtidUse::MySql;
            return words.restoreLink(link);
        });
        servers.ask(kB, said(&ReplicationWords::startReplication));
    }

    static void switchOver(Comparison &servers)
    {
        const auto wait = [&] {
            const auto place = [](const ReplicationWords &words, ServerPair &) {
                return words.waitFor({u"binlog.000001"_s, 4});
            };
            servers.ask(kB, place, u"waited"_s);
        };
        servers.ask(kB, said(&ReplicationWords::askHeartbeat), u"Value"_s);
        servers.ask(kB, said(&ReplicationWords::stopApplier));
        servers.write(kA, 2); // received, and not applied
        wait();
        servers.ask(kB, said(&ReplicationWords::startApplier));
        wait();
        closeIfItIs(kB, servers);
        closeIfItIs(kA, servers);
        servers.ask(kA, [](const ReplicationWords &words, ServerPair &) { return words.setReadOnly(true); });
        servers.write(kA, 1);
        servers.ask(kB, said(&ReplicationWords::setWriteable));
        servers.write(kB, 2);
        attach(servers, kA, kB);
        servers.ask(kB, said(&ReplicationWords::stopReplication));
        servers.ask(kB, said(&ReplicationWords::resetReplication));
        servers.write(kB, 1);
        const bool source = !servers.isMariaDb();
        servers.ask(kA, ReplicationWords::setSemiSyncMaster(source, false));
        servers.ask(kA, ReplicationWords::setSemiSyncReplica(source, true));
        servers.ask(kA, said(&ReplicationWords::stopReceiverSoon));
        servers.ask(kA, said(&ReplicationWords::startReceiverBriefly));
        servers.ask(kB, ReplicationWords::setSemiSyncMaster(source, true));
        servers.write(kB, 1);
    }

    /// `b` dies, `a` takes over, and `b` comes back.
    static void failOver(Comparison &servers)
    {
        servers.act(u"b dies"_s, [](ServerPair &pair) { return pair.kill(kB), 0; });
        servers.ask(kA, said(&ReplicationWords::stopReceiverSoon));
        servers.ask(kA, said(&ReplicationWords::startReceiverBriefly));
        servers.ask(kA, said(&ReplicationWords::stopReplicationSoon));
        servers.ask(kA, said(&ReplicationWords::resetReplication));
        servers.ask(kA, said(&ReplicationWords::setWriteable));
        servers.write(kA, 2);
        servers.act(u"b returns"_s, [](ServerPair &pair) { return pair.start(kB), 0; });
        attach(servers, kB, kA);
        servers.write(kA, 1);
    }

    /// `a` dies with a transaction that `b` never received, `b` takes over, and `a` comes back below it. Then `b` deletes logs that `a`
    /// still needs.
    static void loseTransactions(Comparison &servers)
    {
        servers.ask(kB, said(&ReplicationWords::stopReceiver));
        servers.write(kA, 1);
        servers.act(u"a dies"_s, [](ServerPair &pair) { return pair.kill(kA), 0; });
        servers.ask(kB, said(&ReplicationWords::stopReplication));
        servers.ask(kB, said(&ReplicationWords::resetReplication));
        servers.ask(kB, said(&ReplicationWords::setWriteable));
        servers.write(kB, 2);
        servers.act(u"a returns"_s, [](ServerPair &pair) { return pair.start(kA), 0; });
        attach(servers, kA, kB);
        servers.askInVain(kA, said(&ReplicationWords::stopReplication)); // its applier waits for acknowledgements
        servers.ask(kA, ReplicationWords::setSemiSyncMaster(!servers.isMariaDb(), false));
        servers.write(kB, 1);
        servers.act(u"b deletes its logs"_s, [](ServerPair &pair) { return pair.purge(kB), 0; });
        servers.ask(kA, said(&ReplicationWords::startReplication));
    }
};

BATON_TEST(TstMemoryFleetContract)
#include "tst_memoryfleet.moc"
