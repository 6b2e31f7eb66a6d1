// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "server/cli/tools/doctorcommand.h"
#include "server/config/settings.h"
#include "tests/support/answeringservice.h"
#include "tests/support/handclock.h"
#include "tests/support/memoryfleet.h"
#include "tests/support/testmain.h"
#include "tests/support/virtualtime.h"

#include <QScopeGuard>
#include <QTemporaryDir>
#include <QTextStream>

using namespace baton;
using namespace baton::test;
using namespace Qt::StringLiterals;

namespace {

/// The chain a, b, c in memory; `vip` is another address of a.
struct Practice {
    HandClock clock;
    MemoryFleet fleet;
    QTemporaryDir folder;
    std::mutex mutex;
    QString printed, login;

    Practice()
    {
        fleet.add(u"a"_s);
        fleet.add(u"b"_s, u"a"_s);
        fleet.add(u"c"_s, u"b"_s);
    }
    int run(const QString &words)
    {
        printed.clear();
        QTextStream out(&printed);
        const auto connect = [this](const Settings &settings, const InstanceKey &key) {
            const std::lock_guard lock(mutex);
            login = settings.mySqlTopologyUser + u'/' + settings.mySqlTopologyPassword;
            return fleet.connect(key.host == u"vip" ? InstanceKey{u"a"_s, key.port} : key);
        };
        return runBaton((u"doctor "_s + words).split(u' '), {out, out}, {{}, {}, connect, clock});
    }
    QString file(const QByteArray &text) const
    {
        QFile out(folder.filePath(u"file"_s));
        return out.open(QIODevice::WriteOnly) && out.write(text) == text.size() ? out.fileName() : QString();
    }
};

} // namespace

class TstDoctorCommand : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void findsEachServerOnceFromAnyOfThem()
    {
        Practice p;
        for (const QString &seeds : {u"a"_s, u"c"_s, u"a,vip,c,c"_s}) {
            p.run(u"-user u -i "_s + seeds);
            QVERIFY2(p.printed.contains(u"Cluster a:3306 (a:3306, b:3306, c:3306)\n"), qPrintable(p.printed));
            QCOMPARE(p.printed.count(u"Cluster "), 1);
        }
        QCOMPARE(p.fleet.changes(), 0);
    }

    void whatItCannotSeeIsNeverFine()
    {
        Practice p;
        p.fleet.refuse(u"SHOW GLOBAL VARIABLES WHERE Variable_name IN ('sync_binlog'"_s, 100);
        QCOMPARE(p.run(u"-user u -i b"_s), kExitUnknown);
        p.fleet.kill(u"a"_s);
        QCOMPARE(p.run(u"-user u -i b"_s), 2);
        QVERIFY2(p.printed.contains(u"CRITICAL unreachable: a:3306\n"), qPrintable(p.printed));
        QCOMPARE(p.run(u"-user u -i a -json"_s), kExitUnknown);
        QVERIFY(p.printed.startsWith(u"{\"status\":\"unknown\""));
        const QString json = p.printed;
        QCOMPARE(p.run(u"-user u -i a --output json"_s), kExitUnknown);
        QCOMPARE(p.printed, json);
        QCOMPARE(p.run(u"-user u -i a --output yaml"_s), kExitUnknown);
        QVERIFY2(p.printed.startsWith(u"-output is text or json, not 'yaml'"), qPrintable(p.printed));
    }

    void takesTheLoginFromFlagsOrFromAnotherHostsConfiguration()
    {
        Practice p;
        p.run(u"-i a -user u -password-file "_s + p.file("\xEF\xBB\xBFp w\r\n"));
        QCOMPARE(p.login, u"u/p w"_s);
        p.run(
            u"-silence gtid -config "_s
            + p.file(
                "{\"MySQLTopologyUser\": \"o\", \"MySQLTopologyPassword\": \"x\", \"DiscoverySeeds\": [\"b\"], \"BackendDB\": \"sqlite\","
                "\"SQLite3DataFile\": \"/no/such/o.db\", \"UseSSL\": true, \"DoctorSilencedRules\": [\"version\"],"
                "\"DiscoveryIgnoreReplicaHostnameFilters\": [\"^c\"]}"));
        QVERIFY2(p.printed.contains(u"(a:3306, b:3306)") && p.printed.endsWith(u"Silenced: version, gtid\n"),
                 qPrintable(p.printed));
        QCOMPARE(p.login, u"o/x"_s);
    }

    void asksTheServiceForTheServersOfACluster()
    {
#ifdef BATON_FINDS_RACES
        QSKIP("ThreadSanitizer does not see how Qt synchronises with its HTTP thread");
#endif
        Practice p;
        p.fleet.add(u"other"_s);
        AnsweringService service;
        service.others["lb-check"] = R"("OK")";
        service.others["clusters-info"] = R"([{"ClusterName": "shop"}])";
        service.others["cluster/shop"] = R"([{"Key": {"Hostname": "b", "Port": 3306}}])";
        const auto findsShop = [&p](const QString &words) {
            p.run(u"-user u "_s + words);
            return p.printed.contains(u"Cluster a:3306 (a:3306, b:3306, c:3306)\n")
                && p.printed.count(u"Cluster ") == 1;
        };
        QVERIFY2(findsShop(u"shop --api %1 -b anna:secret"_s.arg(service.address())), qPrintable(p.printed));
        QVERIFY2(findsShop(u"--api "_s + service.address()), qPrintable(p.printed));
        qputenv("ORCHESTRATOR_API", service.address().toUtf8());
        const auto restore = qScopeGuard([] { qunsetenv("ORCHESTRATOR_API"); });
        QVERIFY2(findsShop(u"shop"_s), qPrintable(p.printed));
        service.others["cluster/b:3306"] = service.others["cluster/blog"] =
            R"({"Code": "ERROR", "Message": "no such cluster"})";
        QVERIFY2(findsShop(u"b:3306"_s), qPrintable(p.printed));
        QCOMPARE(p.run(u"-user u blog"_s), kExitUnknown);
        QVERIFY2(p.printed.endsWith(u"ORCHESTRATOR_API: no such cluster\n"), qPrintable(p.printed));
    }

    void aWrongRequestContactsNoServer()
    {
        Practice p;
        const QList<std::pair<QString, QString>> requests{
            {u"-silence sync_binlog"_s, u"did you mean sync-binlog?"_s},
            {u"-silence unreachable"_s, u"cannot be silenced"_s},
            {u"-config "_s + p.file("{\"DoctorSilencedRules\": [\"gtids\"]}"),
             u"DoctorSilencedRules: there is no rule 'gtids'"_s},
            {u"-config /no/such/file"_s, u"/no/such/file"_s},
            {u"-password-file /no/such/file"_s, u"-password-file: "_s},
            {u"-i ,"_s, u"-i is empty"_s},
            {u"-alias shop"_s, u"does not use -alias"_s},
            {u"-jsno"_s, u"no flag -jsno"_s},
            {u"db1"_s, u"no cluster 'db1'"_s},
            {u"shop -i db1"_s, u"one cluster, or servers with -i"_s},
        };
        for (const auto &[words, error] : requests) {
            QCOMPARE(p.run(u"-user u "_s + words), kExitUnknown);
            QVERIFY2(p.printed.contains(error), qPrintable(p.printed));
        }
        QCOMPARE(p.run(u"rules"_s), kExitDone);
        QVERIFY(p.printed.contains(u"\nsync-binlog "));
        QCOMPARE(p.login, QString());
    }
};

BATON_TEST(TstDoctorCommand)
#include "tst_doctorcommand.moc"
