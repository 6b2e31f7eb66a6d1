// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "server/mysql/connection/link.h"
#include "tests/support/scriptedserver.h"
#include "tests/support/testmain.h"

#include <filesystem>

using namespace baton;
using namespace baton::test;
using namespace Qt::StringLiterals;

namespace {

LinkOptions patientOptions()
{
    LinkOptions options;
    options.user = u"baton"_s;
    options.readTimeoutSeconds = 20;
    return options;
}

} // namespace

/// Servers that end a connection or refuse it.
class TstBrokenAnswers : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    /// A list that ends early would look as if the rest of it did not exist.
    void aResultThatBreaksOffIsNone()
    {
        const ScriptedServer server({{1, ScriptedServer::Then::BreaksOff}});
        Link link(server.key(), patientOptions());
        const QString two = u"SELECT 1; SELECT 2"_s;
        QCOMPARE(link.ask(two).sets.size(), 2);
        QCOMPARE(link.interrupted(), 0);
        QVERIFY(link.askAhead(two));
        const Answer broken = link.ask(two);
        QVERIFY(broken.error);
        QCOMPARE(broken.sets.size(), 1);
        QVERIFY(!link.isOpen());
        QVERIFY2(link.interrupted() != 0, "its session may still run");
    }

    /// As servers do with idle ones (wait_timeout). The next question would only find that out.
    void aConnectionThatTheServerEndedIsNotUsedAfterAPause()
    {
        const ScriptedServer server({{1, ScriptedServer::Then::Leaves}, {ScriptedServer::kAll}});
        Link link(server.key(), patientOptions());
        QVERIFY(!link.ask(u"SELECT 1"_s).error);
        pollfd ended{link.socket(), POLLIN, 0};
        QCOMPARE(::poll(&ended, 1, 20000), 1);
        link.leaseAfterPause();
        QVERIFY(!link.isOpen());
        QVERIFY(!link.ask(u"SELECT 1"_s).error);
        const auto opened = link.opened();
        link.leaseAfterPause();
        QVERIFY2(link.opened() == opened, "one that is merely idle stays");
    }

    void anAnswerToAnotherQuestionComesAlongAndIsReadLater()
    {
        const ScriptedServer server({ScriptedServer::Visit{ScriptedServer::kAll}});
        Link link(server.key(), patientOptions());
        QVERIFY(link.open().ok());
        link.takeAlong(u"SELECT 3"_s, 2);
        QCOMPARE(link.ask(u"SELECT 1; SELECT 2"_s).sets.size(), 2);
        QVERIFY(link.awaitsAlong());
        const std::optional<Answer> along = link.along(20000);
        QVERIFY(along && !along->error && !link.awaitsAlong());
        QCOMPARE(along->sets.size(), 1);
        QCOMPARE(along->sets.first().first(), u"7"_s);
        QCOMPARE(link.ask(u"SELECT 1"_s).sets.size(), 1);
        QVERIFY2(!link.awaitsAlong(), "it goes along once");
        QCOMPARE(server.visits(), 1);
    }

    void anIdleConnectionTakesOneDescriptor()
    {
        const ScriptedServer server({ScriptedServer::Visit{ScriptedServer::kAll}});
        Link link(server.key(), patientOptions());
        QVERIFY(!link.ask(u"SELECT 1"_s).error);
        const std::filesystem::path files("/proc/self/fd");
        const std::filesystem::path socket = std::filesystem::read_symlink(files / std::to_string(link.socket()));
        int copies = 0;
        for (const auto &file : std::filesystem::directory_iterator(files)) {
            std::error_code closedMeanwhile;
            copies += int(std::filesystem::read_symlink(file, closedMeanwhile) == socket);
        }
        QCOMPARE(copies, 1);
    }

    void aPortWithoutAServerIsNotReachable()
    {
        ScriptedServer server({ScriptedServer::Visit{}});
        Link link(server.key(), patientOptions());
        QVERIFY(link.isReachable(20s) && link.isReachable(20s));
        server.hangUp();
        QVERIFY(!link.isReachable(20s));
    }

    /// It has taken the connection and says nothing, as a hung machine does.
    void aLoginThatHangsCanBeBrokenOff()
    {
        const int listener = ::socket(AF_INET, SOCK_STREAM | SOCK_CLOEXEC, 0);
        LinkOptions options = patientOptions();
        options.patient = true;
        Link link({u"127.0.0.1"_s, listenAnywhere(listener)}, options);
        std::atomic<bool> ended = false;
        std::thread breaker([&ended, held = link.breaker()] {
            while (!ended) {
                held->breakNow();
                std::this_thread::yield();
            }
        });
        const Status opened = link.open();
        ended = true;
        breaker.join();
        ::close(listener);
        QVERIFY(!opened.ok());
        QVERIFY(!link.isOpen());
    }

    void aLostConnectionIsMadeAnewForTheNextQuestion()
    {
        const ScriptedServer server({{1, ScriptedServer::Then::HangsUp}});
        Link link(server.key(), patientOptions());
        QVERIFY(!link.ask(u"SELECT 1"_s).error);
        const auto first = link.opened();
        QVERIFY(link.ask(u"SELECT 1"_s).error);
        QVERIFY(!link.opened());
        QVERIFY(!link.ask(u"SELECT 1"_s).error);
        QVERIFY(link.opened() > first);
        QCOMPARE(link.interrupted(), 0);
        QCOMPARE(server.users(), (QStringList{u"baton"_s, u"baton"_s}));
    }

    /// The account may be one that needs TLS. Where it is not, each attempt would be two, and the server may block this host.
    void aServerThatDeniesAccessIsTriedWithTlsOnceAMinute()
    {
        const ScriptedServer server({{0, ScriptedServer::Then::Waits, true}});
        LinkOptions options = patientOptions();
        options.tlsUse = TlsUse::WhereRequired;
        options.tls.verify = false;
        Link link(server.key(), options);
        qsizetype before = 0;
        for (const qsizetype most : {10, 1, 1}) {
            const Status opened = link.open();
            QVERIFY(!opened.ok());
            QCOMPARE(opened.error().native, 1045);
            const qsizetype visits = server.visits();
            QVERIFY2(visits - before <= most, qPrintable(QString::number(visits - before)));
            before = visits;
        }
        QVERIFY(before > 3);
    }
};

BATON_TEST(TstBrokenAnswers)
#include "tst_brokenanswers.moc"
