// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "model/assessment/preview.h"
#include "tests/support/loglines.h"
#include "tests/support/testmain.h"
#include "tests/unit/service/policysite.h"

#include <QJsonDocument>

using namespace baton;
using namespace baton::test;
using namespace Qt::StringLiterals;

/// What the clients show of a cluster at a glance, and of a change before it is made.
class TstFigures : public QObject
{
    Q_OBJECT

    struct Site : PolicySite {
        using PolicySite::PolicySite;

        QJsonObject assessmentOf(const QString &master) const
        {
            VirtualTime::pass(20s);
            for (const Assessment &one : service->real.assessments.all()) {
                if (one.master.host == master)
                    return toJson(one);
            }
            return {};
        }

        QString figures(const QString &master = u"a"_s) const
        {
            const QJsonValue all = assessmentOf(master).value(u"figures");
            QStringList words;
            for (const QStringView name : {u"writes", u"protection", u"nextMaster"}) // these servers report no lag
                words << all[name][u"state"].toString() + u' ' + all[name][u"text"].toString();
            return words.join(u" | ");
        }

        /// Its state, its label and its roles.
        QString card(const QString &host, const QString &master = u"a"_s) const
        {
            for (const QJsonValue one : assessmentOf(master).value(u"servers").toArray()) {
                if (one[u"server"].toString() == host + u":3306"_s)
                    return (QStringList{one[u"state"].toString(), one[u"label"][u"code"].toString()}
                            + one[u"roles"].toVariant().toStringList())
                        .join(u' ')
                        .simplified();
            }
            return {};
        }

        QJsonObject preview(const ChangeOrder &order) const
        {
            const Result<Plan> plan = service->changes.preview(order);
            return plan ? previewJson(*plan, *service->watch.fleet(), policy, world.clock.now())
                        : QJsonObject{{u"error"_s, plan.error().message}};
        }
    };

    static InstanceKey key(const char *host) { return {QString::fromLatin1(host), 3306}; }

    static QString afterwards(const QJsonObject &preview)
    {
        QStringList codes{preview[u"error"].toString(), preview[u"afterwards"][u"allClear"][u"code"].toString()};
        for (const QJsonValue problem : preview[u"afterwards"][u"problems"].toArray())
            codes << problem[u"code"].toString();
        return codes.join(u' ').simplified();
    }

private Q_SLOTS:
    void initTestCase_data() { addFlavorsOfService(); }
    void init() { setLogLevel(LogLevel::Fatal); }
    void cleanup() { setLogLevel(LogLevel::Error); }

    void theyFollowTheLossOfEachServer()
    {
        Site site;
        QCOMPARE(site.figures(), u"ok On a:3306 | ok Protected (lossless) | ok b:3306");
        QCOMPARE(site.card(u"a"_s), u"ok master writable");
        QCOMPARE(site.card(u"b"_s), u"ok acknowledges next-master");
        site.servers.with(u"b"_s, [](MemoryServer &b) { b.stopReplication(true, true); });
        QCOMPARE(site.card(u"b"_s), u"warning is-not-replicating");
        site.servers.kill(u"c"_s);
        QCOMPARE(site.figures(), u"ok On a:3306 | not-ready Commits alone | not-ready No automatic failover");
        QCOMPARE(site.card(u"a"_s), u"ok master writable commits-alone");
        QCOMPARE(site.card(u"c"_s), u"not-ready is-down");
        site.servers.kill(u"a"_s);
        QCOMPARE(site.figures(), u"failed Failing | notice Unknown | not-ready No automatic failover");
        QCOMPARE(site.card(u"a"_s), u"failed is-down master");
    }

    void aServerInADowntimeIsNeitherWellNorAProblem()
    {
        Site site;
        QVERIFY(site.service->real.marking.beginDowntime(u"dba"_s, key("c"), u"dba"_s, u"work"_s, 1h).ok());
        site.servers.kill(u"c"_s);
        QCOMPARE(site.card(u"c"_s), u"notice");
    }

    void bothMastersOfASplitBrainAreFailedAndItsRemedyStopsNoWrites()
    {
        Site site(DurabilityPolicy::Unmanaged);
        QCOMPARE(site.figures(), u"ok On a:3306 | notice No policy | ok b:3306");
        site.servers.with(u"c"_s, [](MemoryServer &c) {
            c.link = {};
            c.variables[u"read_only"_s] = c.variables[u"super_read_only"_s] = u"OFF"_s;
        });
        site.servers.write(u"c"_s);
        QVERIFY(site.figures().startsWith(u"failed On two masters"));
        QVERIFY2(site.card(u"c"_s).startsWith(u"failed "), qPrintable(site.card(u"c"_s)));
        const QJsonObject remedy = site.preview({u"set-read-only"_s, key("c")});
        QCOMPARE(afterwards(remedy), u"");
        QVERIFY(remedy[u"danger"].isNull());
        QCOMPARE(remedy[u"warnings"].toVariant().toStringList(),
                 QStringList{u"applications can then write only to a:3306"_s});
    }

    void aPreviewNamesAMoveBelowADrainedServer()
    {
        Site site(DurabilityPolicy::Lossless, u"a b c d"_s);
        QVERIFY(site.figures().startsWith(u"ok"));
        QCOMPARE(afterwards(site.preview({u"relocate"_s, key("d"), key("c")})), u"no-new-problem");
        const Drain drain{
            .selection = {DrainSelection::Kind::Server, u"c:3306"_s}, .owner = u"dba"_s, .reason = u"work"_s};
        QVERIFY(site.service->real.drainBook.submit(drain, false, {}).ok());
        QCOMPARE(site.card(u"c"_s), u"ok drained");
        QCOMPARE(afterwards(site.preview({u"relocate"_s, key("d"), key("c")})), u"below-drained");
    }

    void aPreviewNamesTheLossWhichOutlastsASwitchoverFromTheSameServer()
    {
        Site site(DurabilityPolicy::Unmanaged);
        site.servers.write(u"a"_s);
        QVERIFY(site.figures().startsWith(u"ok"));
        QVERIFY(site.service->real.marking.disableGlobalRecoveries(u"dba"_s).ok());
        site.set(u"b"_s, &MemoryServer::isCutOff, true);
        site.set(u"c"_s, &MemoryServer::isCutOff, true);
        site.servers.write(u"a"_s, 79);
        VirtualTime::pass(10s);
        site.servers.kill(u"a"_s);
        VirtualTime::pass(10s);
        const QString said = afterwards(site.preview({u"force-master-failover"_s, key("a")}));
        QVERIFY2(said.startsWith(u"transactions-lost"), qPrintable(said));

        site.set(u"b"_s, &MemoryServer::isCutOff, false);
        site.set(u"c"_s, &MemoryServer::isCutOff, false);
        (void)site.service->make(u"force-master-failover"_s, u"a"_s);
        Recovery switchover;
        switchover.uid = u"later"_s;
        switchover.oldMaster = key("a");
        switchover.start = site.world.clock.wall();
        RegistrationRules rules;
        rules.forced = true;
        QVERIFY(site.service->real.recoveries.registerRecovery(switchover, rules)->registered);
        QVERIFY(QJsonDocument(site.assessmentOf(u"b"_s)).toJson().contains("lost-transactions"));
    }
};

BATON_TEST(TstFigures)
#include "tst_figures.moc"
