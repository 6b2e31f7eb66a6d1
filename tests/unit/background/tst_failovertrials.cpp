// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "model/durability/serverrecord.h"
#include "server/background/checks/failovertrials.h"
#include "server/core/mailbox.h"
#include "server/steps/checks/servertrial.h"
#include "tests/support/fleetbuilder.h"
#include "tests/support/handclock.h"
#include "tests/support/scriptedsession.h"
#include "tests/support/testmain.h"

using namespace baton;
using namespace baton::test;
using namespace Qt::StringLiterals;

class TstFailoverTrials : public QObject
{
    Q_OBJECT

    static constexpr auto kRights = "GRANT SUPER, RELOAD ON *.* TO `b`@`%`";
    static ScriptedSession loggedIn(const char *rights = kRights)
    {
        ScriptedSession session;
        session.then(
            {oneRow({{u"account"_s, u"b@%"_s}}), oneRow({{u"Grants for b@%"_s, QString::fromLatin1(rights)}})});
        return session;
    }
    static std::optional<ServerTrial> tried(ScriptedSession session, const QStringList &accounts = {})
    {
        return trialOf(session, ServerVersion::parse(u"8.4.6"_s, u"Community"_s), accounts);
    }

private Q_SLOTS:
    void aServerThatDoesNotAnswerTellsNothing()
    {
        ScriptedSession session;
        QVERIFY(!tried(session.then({}, ScriptedSession::error(2003))));
    }

    void theRightsAreThoseOfTheNewConnection()
    {
        QVERIFY(tried(loggedIn())->isGood());
        QCOMPARE(tried(loggedIn("GRANT SUPER ON *.* TO `b`@`%`"))->missingRights,
                 QStringList{u"GRANT RELOAD ON *.* TO 'b'@'%'"_s});
    }

    /// A server shows how it has started only until somebody sets read_only.
    void aMasterStartsWritableUntilItsConfigurationHasReadOnly()
    {
        const auto notedFor = [](bool wasKnown, const QString &origin, const QString &persisted) {
            const auto connect = [&](const InstanceKey &) -> std::unique_ptr<Session> {
                auto session = std::make_unique<ScriptedSession>();
                session->then({ResultSet()})
                    .then({oneRow({{u"source"_s, origin}})})
                    .then({oneRow({{u"value"_s, persisted}})});
                return session;
            };
            std::atomic<bool> noted = wasKnown;
            Server master = ServerBuilder(u"m"_s, 1).server();
            master.observation.past.startsWritable = wasKnown;
            const SystemClock clock;
            Mailbox<Done> asked;
            FailoverTrials trials(
                clock,
                [&](const InstanceKey &key) {
                    asked.post({});
                    return connect(key);
                },
                {}, [&noted](const InstanceKey &, bool ServerPast::*, bool startsWritable) { noted = startsWritable; });
            trials.tryMaster(master);
            (void)asked.take();
            trials.stop();
            return noted.load();
        };
        QVERIFY(notedFor(false, u"COMPILED"_s, {}));
        QVERIFY(!notedFor(false, u"DYNAMIC"_s, {}) && !notedFor(false, u"PERSISTED"_s, {}));
        QVERIFY(notedFor(true, u"DYNAMIC"_s, {}));
        QVERIFY(!notedFor(true, u"DYNAMIC"_s, u"1"_s));
    }

    void aPersistedReadOnlyIsNoticedBeforeAnAlertCouldFire()
    {
        std::atomic<bool> isPersisted = false, startsWritable = false;
        Server master = ServerBuilder(u"m"_s, 1).server();
        master.marks.record = SharedRecord(ServerRecord{DurabilityRecord{DurabilityPolicy::Lossless}});
        const auto connect = [&isPersisted](const InstanceKey &) -> std::unique_ptr<Session> {
            auto session = std::make_unique<ScriptedSession>();
            session->then({ResultSet()})
                .then({oneRow({{u"source"_s, u"COMPILED"_s}})})
                .then({oneRow({{u"value"_s, isPersisted ? u"1"_s : QString()}})});
            return session;
        };
        HandClock clock;
        FailoverTrials trials(clock, connect, {},
                              [&](const InstanceKey &, bool ServerPast::*, bool value) { startsWritable = value; });
        trials.tryMaster(master);
        VirtualTime::pass(1s);
        QVERIFY(startsWritable);
        master.observation.past.startsWritable = isPersisted = true;
        clock.pass(3s);
        trials.tryMaster(master);
        VirtualTime::pass(1s);
        QVERIFY(!startsWritable);
    }

    void accountsThatReplicasLogInWithMustExist()
    {
        const QStringList accounts{u"repl"_s, u"other"_s};
        QCOMPARE(tried(loggedIn().then({oneRow({{u"account"_s, u"repl"_s}})}), accounts)->missingAccounts,
                 QStringList{u"other"_s});
        QVERIFY2(tried(loggedIn().then({}, ScriptedSession::error(1142)), accounts)->isGood(),
                 "an account that may not look knows nothing of them");
    }
};

BATON_TEST_IN_VIRTUAL_TIME(TstFailoverTrials)
#include "tst_failovertrials.moc"
