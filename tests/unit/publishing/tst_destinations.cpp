// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "server/config/proxysettings.h"
#include "server/publishing/destinations.h"
#include "server/publishing/jsonendpoint.h"
#include "tests/support/memorykeyvalues.h"
#include "tests/support/testmain.h"

using namespace baton;
using namespace baton::test;
using namespace Qt::StringLiterals;

class TstDestinations : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void eachConfiguredOneHasAName()
    {
        Settings settings;
        QVERIFY(destinationsOf(settings).isEmpty());
        settings.consulAddress = u"https://user:secret@consul:8501/"_s;
        settings.zkAddress = u"zk1, zk2:2182,[fd00::1]"_s;
        settings.etcdAddress = u"e1:2379,https://e2:2379"_s;
        settings.proxySqlAdminAddresses = {u"p1"_s, u"p2:6000"_s};
        settings.haProxyRuntimeSockets = {u"/run/haproxy.sock"_s};
        QStringList names;
        for (const DestinationSpec &spec : destinationsOf(settings))
            names << spec.name;
        QCOMPARE(names,
                 (QStringList{u"Consul at consul:8501"_s, u"ZooKeeper at zk1:2181,zk2:2182,[fd00::1]:2181"_s,
                              u"etcd at e1:2379,e2:2379"_s, u"ProxySQL at p1:6032"_s, u"ProxySQL at p2:6000"_s,
                              u"HAProxy at /run/haproxy.sock"_s}));
        settings.policy.noop = true;
        QVERIFY(destinationsOf(settings).isEmpty());
    }

    void aClusterWithItsOwnProxiesIsInNoOther()
    {
        Settings settings;
        settings.proxySqlAdminAddresses = {u"shared"_s};
        settings.proxySqlWriterHostgroups = {{u"shop"_s, u"10"_s}, {u"blog"_s, u"10"_s}, {u"wiki"_s, u"30"_s}};
        settings.proxySqlClusterAddresses = {{u"shop"_s, u"own"_s}, {u"wiki"_s, u"own:6032, shared"_s}};
        QCOMPARE(proxySqlTargets(settings),
                 (ProxyTargets{{u"own:6032"_s, {{u"shop"_s, u"10"_s}, {u"wiki"_s, u"30"_s}}},
                               {u"shared:6032"_s, {{u"blog"_s, u"10"_s}, {u"wiki"_s, u"30"_s}}}}));
        settings.haProxyWriterServers = {{u"shop"_s, u"a/b"_s}, {u"blog"_s, u"a/b"_s}};
        settings.haProxyClusterSockets = {{u"shop"_s, u"/one"_s}, {u"blog"_s, u"/two"_s}};
        QCOMPARE(haProxyTargets(settings),
                 (ProxyTargets{{u"/one"_s, {{u"shop"_s, u"a/b"_s}}}, {u"/two"_s, {{u"blog"_s, u"a/b"_s}}}}));
        QCOMPARE(destinationsOf(settings).size(), 4);
    }

    void theSchemeOfAnAddressWins()
    {
        QCOMPARE(endpointUrl(u" consul:8500"_s, u"https"_s), QUrl(u"https://consul:8500"_s));
        QCOMPARE(endpointUrl(u"http://consul/behind/"_s, u"https"_s), QUrl(u"http://consul/behind"_s));
    }

    void oneThatFailsIsNamedAndTheOthersAreServed()
    {
        MemoryKeyValues home, away, branch;
        away.isAway = true;
        home.branches = {branch.destination()};
        const Status done = deliverOnce({away.destination(u"the first"_s), home.destination()}, u"m/"_s,
                                        {{u"shop"_s, {u"a"_s, 3306}, 1}, {u"blog"_s, {u"b"_s, 3306}, 1}});
        QVERIFY(!done.ok());
        QCOMPARE(done.error().message, u"the first did not take shop: connection refused"_s);
        QCOMPARE(home.value(u"m/blog"_s), u"b:3306"_s);
        QCOMPARE(branch.value(u"m/shop"_s), u"a:3306"_s);
    }
};

BATON_TEST(TstDestinations)
#include "tst_destinations.moc"
