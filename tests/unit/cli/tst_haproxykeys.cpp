// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "server/cli/tools/haproxykeys.h"
#include "server/cli/tools/haproxyretries.h"
#include "tests/support/testmain.h"

#include <QRandomGenerator>

using namespace baton;
using namespace Qt::StringLiterals;

class TstHaProxyKeys : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void portsNeverChangeAndNoneIsGivenTwice()
    {
        QRandomGenerator random(1);
        Settings settings;
        QHash<QString, QStringList> first;
        for (int round = 0; round < 60; ++round) {
            const QString alias = u"c%1%2"_s.arg(random.bounded(10)).arg(round % 3 == 0 ? u"_readers"_s : QString());
            settings = *withHaProxyRoute(settings, alias, {{u"web"_s, 3310}});
            const QStringList own{settings.haProxyWriterPorts[alias], settings.haProxyReaderPorts[alias]};
            QCOMPARE(first.value(alias, own), own);
            first.insert(alias, own);
            QStringList used = settings.haProxyWriterPorts.values() + settings.haProxyReaderPorts.values()
                + settings.haProxyWriterServers.values() + settings.haProxyReaderBackends.values();
            used << u"3310"_s;
            QCOMPARE(used.replaceInStrings(u"/master"_s, QString()).removeDuplicates(), 0);
        }
    }

    void theConnectTimeoutIsMoreThanTwiceTheDistanceAndClientsWaitTenSeconds()
    {
        QCOMPARE(haProxyRetries(0ms), u"  retries 200\n  timeout connect 50ms\n"_s);
        QCOMPARE(haProxyRetries(24ms), u"  retries 200\n  timeout connect 50ms\n"_s);
        QCOMPARE(haProxyRetries(80ms), u"  retries 50\n  timeout connect 200ms\n"_s);
        QCOMPARE(haProxyRetries(900ms), u"  retries 10\n  timeout connect 1850ms\n"_s);
    }

    void thePortOfAnExistingRouteIsNotGuessed()
    {
        Settings settings;
        settings.haProxyRuntimeSockets = {u"/m"_s};
        settings.haProxyWriterServers = {{u"shop"_s, u"shop/master"_s}};
        for (const QString &alias : {u"shop"_s, u"blog"_s}) {
            QVERIFY(
                withHaProxyRoute(settings, alias, {}).error().message.contains(u"shows no port for the section shop"));
            QVERIFY(!withHaProxyRoute(settings, alias, {{u"shop"_s, 4000}, {u"shop"_s, 4002}}).ok());
            QCOMPARE(withHaProxyRoute(settings, alias, {{u"shop"_s, 4000}})->haProxyWriterPorts.value(u"shop"_s),
                     u"4000");
        }
        const QList<HaProxyListener> shared{{u"shop"_s, 3306}, {u"blog"_s, 3306}};
        QVERIFY(withHaProxyRoute(settings, u"blog"_s, shared).error().message.contains(u"both have port 3306"));
        settings.haProxyWriterPorts = {{u"blog"_s, u"3308"_s}};
        QVERIFY(withHaProxyRoute(settings, u"blog"_s, shared).ok());
    }
};

BATON_TEST_IN_VIRTUAL_TIME(TstHaProxyKeys)
#include "tst_haproxykeys.moc"
