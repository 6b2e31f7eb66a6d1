// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "tests/support/loglines.h"
#include "tests/support/testmain.h"
#include "tests/unit/api/servicefixture.h"

#include <QTemporaryDir>
#include <atomic>
#include <semaphore>

using namespace baton;
using namespace baton::test;
using namespace Qt::StringLiterals;

class TstPersonalLogins : public QObject
{
    Q_OBJECT

    /// Of the passwords `right` and `other`.
    static inline const QByteArray kRight = ":$2y$04$L6JYIHvc3oGd0Et/C.Ouee1t6elClUlQNVUB/sDtBLQQNH7NZz1IO\n",
                                   kOther = ":$2y$04$NcPytURXswYjtyAlQ25jc.ze9ZjYYOpEhaPWgCQZ588yztLqeFuja\n";

    struct Logins {
        QTemporaryDir folder;
        QString path = folder.filePath(u"logins"_s);

        Logins() { write("anna" + kRight + "bob" + kOther + "readonly" + kRight); }
        void write(const QByteArray &bytes) const
        {
            QFile file(path);
            QVERIFY(file.open(QIODevice::WriteOnly) && file.write(bytes) == bytes.size());
        }
    };
    struct Site {
        explicit Site(const std::function<void(AccessOptions &)> &change = [](AccessOptions &) {})
            : fixture([&](HttpOptions &options) {
                options.access = {.method = AccessMethod::Basic,
                                  .user = u"dba"_s,
                                  .password = u"s3cret"_s,
                                  .loginFile = file.path,
                                  .powerGroups = {},
                                  .allowedAddresses = {},
                                  .tokenIsValid = {},
                                  .acquireToken = {},
                                  .isInGroups = {}};
                change(options.access);
            })
        {
        }
        static QByteArray login(const QByteArray &pair) { return "Authorization: Basic " + pair.toBase64() + "\r\n"; }
        int reads(const QByteArray &pair) { return fixture.ask("GET /api/clusters", login(pair)).status; }
        /// The author of the decision, or else the status.
        QString writes(const QByteArray &pair, const QByteArray &fields = {})
        {
            const int status = fixture.ask("GET /api/disable-global-recoveries", login(pair) + fields).status;
            return status == 200 ? fixture.store.decided.last().section(u' ', 1) : QString::number(status);
        }

        Logins file;
        ServiceFixture fixture;
    };

private Q_SLOTS:
    void eachLoginHasItsPermission()
    {
        Site site;
        QCOMPARE(site.writes("anna:right"), u"anna"_s);
        QCOMPARE(site.writes("bob:other"), u"bob"_s);
        QCOMPARE(site.writes("dba:s3cret"), u"dba"_s);
        QCOMPARE(site.reads("readonly:right"), 200);
        QCOMPARE(site.writes("readonly:right"), u"500"_s);
        for (const char *pair :
             {"anna:other", "Anna:right", "anna:", "anna", "readonly:any", "eve:right", "eve:other", "dba:right"})
            QCOMPARE(site.reads(pair), 401);
    }

    void powerAuthUsersLimitsWhoWrites()
    {
        Site site([](AccessOptions &access) { access.powerUsers = {u"bob"_s, u"readonly"_s}; });
        QCOMPARE(site.reads("anna:right"), 200);
        QCOMPARE(site.writes("anna:right"), u"500"_s);
        QCOMPARE(site.writes("readonly:right"), u"500"_s);
        QCOMPARE(site.writes("bob:other"), u"bob"_s);
        QCOMPARE(site.writes("dba:s3cret"), u"dba"_s);
    }

    void withoutASharedLoginAnEmptyOneIsRefused()
    {
        Site site([](AccessOptions &access) { access.user = access.password = QString(); });
        QCOMPARE(site.reads(":"), 401);
        QCOMPARE(site.reads("anna:right"), 200);
    }

    void theAuditNamesWhoCalledSudo()
    {
        const QByteArray sudo = "X-Baton-Sudo-User: zo%C3%AB\r\n";
        Site site;
        QCOMPARE(site.writes("dba:s3cret", sudo), u"zoë via sudo as dba"_s);
        QCOMPARE(site.writes("anna:right", sudo), u"anna"_s);
        QCOMPARE(site.writes("dba:s3cret", "X-Baton-Sudo-User: bob%0A\r\n"), u"dba"_s);
        Site open([](AccessOptions &access) { access = {}; });
        QCOMPARE(open.writes({}, sudo), u"zoë via sudo"_s);
    }

    void aChangedFileCountsAtOnceAndABrokenOneOpensNothing()
    {
        const LogLines log;
        Site site;
        QCOMPARE(site.reads("anna:right"), 200);
        QCOMPARE(site.reads("anna:other"), 401);
        QCOMPARE(site.reads("bob:other"), 200);
        site.file.write("anna" + kOther + "eve:right\n");
        for (const char *pair : {"anna:right", "bob:other", "eve:right"})
            QCOMPARE(site.reads(pair), 401);
        QCOMPARE(site.reads("anna:other"), 200);
        QCOMPARE(log.with(u"htpasswd -B"_s), 1);
        QVERIFY(QFile::remove(site.file.path));
        QCOMPARE(site.reads("anna:other"), 401);
        QCOMPARE(site.reads("dba:s3cret"), 200);
        QCOMPARE(log.with(u"None of its logins works"_s), 1);
    }

    void theFeedAcceptsThem()
    {
        Site site;
        const auto handshake = [&site](const QByteArray &pair) {
            return site.fixture
                .ask("GET /api/v2/feed",
                     Site::login(pair)
                         + "Connection: Upgrade\r\nUpgrade: websocket\r\nSec-WebSocket-Version: 13\r\n"
                           "Sec-WebSocket-Key: AAAAAAAAAAAAAAAAAAAAAA==\r\n")
                .status;
        };
        QCOMPARE(handshake("readonly:right"), 101);
        QCOMPARE(handshake("readonly:other"), 401);
    }

    void wrongPasswordsAreLimited()
    {
        Site site;
        for (int i = 0; i < FailureLimit::kBurst; ++i)
            QCOMPARE(site.reads("anna:" + QByteArray::number(i)), 401);
        QCOMPARE(site.reads("anna:right"), 429);
    }

    void aHashIsComputedOnceAndHoldsUpNoKnownLogin()
    {
        const Logins file;
        std::atomic<int> computed = 0;
        std::counting_semaphore<> mayCompute(1);
        PersonalLogins logins(file.path, [&](const QByteArray &password, const QByteArray &hash) {
            ++computed;
            return mayCompute.try_acquire_for(std::chrono::milliseconds(kHangLimitMs)) && matchesHash(password, hash);
        });
        QStringList answers;
        const auto check = [&](const QString &user, const QByteArray &password) {
            logins.check(user, password, [&answers, user](const Result<bool> &isRight) {
                answers << user + (isRight.valueOr(false) ? u'+' : u'-');
            });
        };
        check(u"anna"_s, "right");
        QTRY_COMPARE(answers.size(), 1);
        check(u"bob"_s, "old");
        check(u"bob"_s, "old");
        check(u"anna"_s, "right");
        QTRY_COMPARE(answers.join(u' '), u"anna+ anna+"_s);
        mayCompute.release();
        QTRY_COMPARE(answers.size(), 4);
        check(u"bob"_s, "old");
        QTRY_COMPARE(answers.join(u' '), u"anna+ anna+ bob- bob- bob-"_s);
        QCOMPARE(computed.load(), 2);
    }
};

BATON_TEST(TstPersonalLogins)
#include "tst_personallogins.moc"
