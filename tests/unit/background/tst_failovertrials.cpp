// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "server/background/checks/failovertrials.h"
#include "server/steps/servertrial.h"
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

    void accountsThatReplicasLogInWithMustExist()
    {
        const QStringList accounts{u"repl"_s, u"other"_s};
        QCOMPARE(tried(loggedIn().then({oneRow({{u"account"_s, u"repl"_s}})}), accounts)->missingAccounts,
                 QStringList{u"other"_s});
        QVERIFY2(tried(loggedIn().then({}, ScriptedSession::error(1142)), accounts)->isGood(),
                 "an account that may not look knows nothing of them");
    }
};

BATON_TEST(TstFailoverTrials)
#include "tst_failovertrials.moc"
