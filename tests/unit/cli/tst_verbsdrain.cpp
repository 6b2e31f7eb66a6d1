// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "model/drains/drainreport.h"
#include "tests/support/timejumps.h"
#include "tests/unit/cli/verbsharness.h"

using namespace baton;
using namespace baton::test;
using namespace Qt::StringLiterals;

/// `baton drain` and `baton undrain`.
class TstVerbsDrain : public QObject
{
    Q_OBJECT

    /// `state` is one of the API's, or `waiting` (draining, for one more reason), `stuck` (undrained and blocked) or `unfinished` (ended).
    static DrainStatus drainIn(const QString &state, qint64 id = 7)
    {
        const auto isOneOf = [&state](const char *words) {
            return QString::fromUtf8(words).split(u' ').contains(state);
        };
        DrainStatus status{{id, {DrainSelection::Kind::Server, u"db1:3306"_s}, u"anna"_s, u"kernel"_s}};
        status.clusters = {{u"db1:3306"_s, u"shop"_s, {keyOf(u"db1"_s)}}};
        if (isOneOf("draining waiting"))
            status.why = {u"drain-busy"};
        if (isOneOf("waiting"))
            status.clusters.first().why = {u"drain-awaits-protection"};
        if (isOneOf("blocked stuck")) {
            status.state = DrainState::Blocked;
            status.why = {u"drain-job", {u"3"_s}};
        }
        if (isOneOf("safe"))
            status.state = DrainState::Done;
        if (isOneOf("returning stuck ended unfinished"))
            status.drain.undrained = Wall(1s);
        if (isOneOf("ended unfinished"))
            status.drain.ended = Wall(2s);
        if (isOneOf("unfinished"))
            status.drain.leftUndone = u"db1:3306 does not replicate."_s;
        return status;
    }
    static QJsonObject jsonIn(const QString &state, qint64 id = 7) { return toJson(drainIn(state, id), {}); }
    static QJsonObject preview(const QStringList &unprotected = {})
    {
        QJsonObject json = drainPreviewJson(drainIn({}), unprotected);
        json[u"hash"] = u"shown"_s;
        return json;
    }

    /// A service that responds to the order with the first of these states, and to each later request with the next. It always has
    /// another drain, which is safe. `gone` leaves out the user's, and `error` is a failure.
    struct Shop : VerbSite {
        QJsonObject plan = preview();

        explicit Shop(const QString &course)
        {
            knows("db1");
            const QStringList states = course.split(u' ');
            onRequest = [this, first = jsonIn(states.first())](const QString &path) {
                service.answer = success(path.endsWith(u"plan=1") ? plan : first);
            };
            for (const QString &state : states.mid(1)) {
                const QJsonArray drains{jsonIn(u"safe"_s, 6), jsonIn(state, state == u"gone" ? 8 : 7)};
                on("v2/drains", state == u"error" ? refusal("No leader.") : bytes(drains));
            }
        }
    };

private Q_SLOTS:
    void initTestCase() { BATON_NEEDS_TIME_JUMPS(); }

    void anOrderIsSentOnlyWithConsent_data()
    {
        QTest::addColumn<QString>("change");
        QTest::newRow("drain db1") << "drain?server=db1:3306&owner=anna&confirm=shown";
        QTest::newRow("drain --host db1 --reason a&b --expect 2h")
            << "drain?host=db1&owner=anna&reason=a%26b&expect=2h&confirm=shown";
        QTest::newRow("drain --data-center east --parallel 3")
            << "drain?data-center=east&owner=anna&parallel=3&confirm=shown";
        QTest::newRow("drain db1 --owner bob") << "drain?server=db1:3306&owner=bob&confirm=shown";
        QTest::newRow("undrain db1 --owner bob") << "undrain?server=db1:3306&owner=anna&drained-by=bob";
        QTest::newRow("undrain db1") << "undrain?server=db1:3306&owner=anna";
        QTest::newRow("undrain --host db1") << "undrain?host=db1&owner=anna";
    }
    void anOrderIsSentOnlyWithConsent()
    {
        const QString command = QString::fromUtf8(QTest::currentDataTag());
        const bool isDrain = command.startsWith(u"drain");
        const QString end = isDrain ? u"safe"_s : u"ended"_s;
        Shop site(end);
        const VerbResult unconfirmed = site.run(command);
        QCOMPARE(unconfirmed.out,
                 isDrain ? u"Plan for a drain of db1:3306\nshop: db1:3306\n  No master and no replica has to move.\n"_s
                         : u"This ends the drain of db1:3306 (kernel).\n"
                           "Its servers will serve again once they have caught up. No master moves back.\n"_s);
        QCOMPARE(unconfirmed.exit, 4);
        QCOMPARE(site.run(command + u" --dry-run --yes"_s).exit, 0);
        QCOMPARE(site.changes(), u"");
        QCOMPARE(site.run(command + u" --yes --json"_s).json(),
                 QJsonObject({{u"plan"_s, preview()}, {u"result"_s, jsonIn(end)}, {u"exitCode"_s, 0}}));
        QTEST(site.changes(), "change");
    }

    void exactlyOneThingIsNamed()
    {
        Shop site(u"safe"_s);
        for (const QString &line :
             {u"drain"_s, u"drain db1 --host db1"_s, u"undrain --host db1 --data-center east"_s}) {
            const VerbResult result = site.run(line + u" --yes"_s);
            QVERIFY(result.err.contains(u"SERVER | --host HOST | --data-center NAME"));
            QCOMPARE(result.exit, 2);
        }
        QCOMPARE(site.changes(), u"");
    }

    void protectionIsGivenUpOnlyWithItsFlag()
    {
        Shop site(u"safe"_s);
        site.plan = preview({u"shop"_s, u"blog"_s});
        const QString advice = u"To accept that for shop, blog, add --allow-unprotected.\n"_s;
        const VerbResult refused = site.run(u"drain db1 --yes"_s);
        QCOMPARE(refused.err, u"Nothing was changed. "_s + advice);
        QCOMPARE(refused.exit, 4);
        const VerbResult dry = site.run(u"drain db1 --dry-run"_s);
        QCOMPARE(dry.out, refused.out + advice);
        QCOMPARE(dry.exit, 0);
        QCOMPARE(site.changes(), u"");
        QCOMPARE(site.run(u"drain db1 --yes --allow-unprotected"_s).exit, 0);
        QCOMPARE(site.changes(), u"drain?server=db1:3306&owner=anna&allow-unprotected=1&confirm=shown");
    }

    void theExitCodeIsZeroOnlyAtAGoodEnd_data()
    {
        QTest::addColumn<QString>("verb");
        QTest::addColumn<QString>("course");
        QTest::addColumn<QString>("progress");
        QTest::addColumn<QString>("err");
        const auto add = [](const char *name, const char *verb, const QString &course, const QString &progress,
                            const QString &err = {}) { QTest::newRow(name) << verb << course << progress << err; };
        const QString line = u"Drain of db1:3306 by anna (kernel): "_s, safe = line + u"safe to switch off.\n"_s;
        const QString busy = u"A change is running.\n"_s,
                      job = u"  Job 3 is active in this cluster. Wait for it, or abort it.\n"_s;
        const QString unreadable = u"Its progress cannot be read; see baton drains: "_s,
                      errors = u" error"_s.repeated(29);
        add("each reason once", "drain", u"draining draining waiting waiting safe"_s,
            busy + u"shop: The cluster is not protected yet.\n"_s + safe);
        add("blocked for moments", "drain", u"draining blocked blocked draining blocked blocked safe"_s, busy + safe);
        add("blocked", "drain", u"draining blocked blocked blocked"_s, {},
            line + u"not safe, blocked.\n"_s + job
                + u"The drain stays in force, and goes on if it can. baton undrain ends it.\n"_s);
        add("undrained meanwhile", "drain", u"draining returning"_s, {},
            u"Somebody has undrained it, so it is not safe to switch off.\n"_s);
        add("replaced", "drain", u"draining gone"_s, {},
            unreadable + u"Somebody has ordered another drain in its place.\n"_s);
        add("errors that pass", "drain", u"draining%1 draining%1 safe"_s.arg(errors), busy + safe);
        add("errors that stay", "drain", u"draining%1 error"_s.arg(errors), {}, unreadable + u"No leader.\n"_s);
        add("back in service", "undrain", u"returning returning ended"_s, u"Done. The drain has ended.\n"_s);
        add("not back", "undrain", u"returning stuck stuck stuck"_s, {},
            line + u"undrained, but not back in service.\n"_s + job);
        add("back in part", "undrain", u"returning unfinished"_s, {},
            line + u"ended.\n  db1:3306 does not replicate.\n"_s);
    }
    void theExitCodeIsZeroOnlyAtAGoodEnd()
    {
        QFETCH(QString, verb);
        QFETCH(QString, course);
        QFETCH(QString, err);
        Shop site(course);
        const QString plan = site.run(verb + u" db1 --dry-run"_s).out;
        const VerbResult result = site.run(verb + u" db1 --yes"_s);
        QTEST(result.out.mid(plan.size()), "progress");
        QCOMPARE(result.err, err);
        QCOMPARE(result.exit, err.isEmpty() ? 0 : 1);
        QCOMPARE(result.seconds, course.count(u' ')); // it asks once a second
    }

    void aDrainIsFollowedAtTheNextLeader()
    {
        Shop site(u"draining draining"_s);
        site.on("leader-check", R"("OK")");
        site.service.on(u"/api/leader-check"_s, {}, 404);
        site.otherNode.answer = VerbSite::bytes(QJsonArray{jsonIn(u"safe"_s)});
        QCOMPARE(site.run(u"drain db1 --yes --api %1,%2"_s.arg(site.service.address(), site.otherNode.address())).exit,
                 0);
    }
};

BATON_TEST(TstVerbsDrain)
#include "tst_verbsdrain.moc"
