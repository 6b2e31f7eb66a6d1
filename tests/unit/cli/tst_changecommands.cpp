// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "model/json/jsontext.h"
#include "server/mysql/probe/probescript.h"
#include "tests/support/memoryfleet.h"
#include "tests/unit/cli/commandtest.h"

#include <QRegularExpression>

using namespace baton;
using namespace baton::test;
using namespace Qt::StringLiterals;

/// Commands that change topologies, on servers in memory: `b` and `c` replicate from `a`.
class TstChangeCommands : public CommandTest
{
    Q_OBJECT

    std::unique_ptr<MemoryFleet> m_servers;

    QString run(const QString &words)
    {
        const auto connect = [this](const InstanceKey &key) { return m_servers->connect(key); };
        const auto ask = [&connect](const InstanceKey &key) -> std::optional<Server> {
            ProbeMemory memory;
            Server server;
            server.instance.key = key;
            server.instance = probe(*connect(key), memory, server.instance).instance;
            return server;
        };
        return runOn(QStringList{u"-c"_s} + words.split(u' '), ask, connect).trimmed();
    }

private Q_SLOTS:
    void init()
    {
        configure({});
        m_servers = std::make_unique<MemoryFleet>();
        m_servers->add(u"a"_s);
        for (const QString &host : {u"b"_s, u"c"_s})
            m_servers->add(host, u"a"_s);
        for (const QString &host : {u"a"_s, u"b"_s, u"c"_s})
            QCOMPARE(run(u"discover -i "_s + host), host + u":3306"_s);
    }

    void aReplicaIsMoved()
    {
        QCOMPARE(run(u"relocate -i c -d b"_s), u"c:3306<b:3306"_s);
        QCOMPARE(m_servers->picture(), u"a* b<a c<b"_s);
        QCOMPARE(run(u"which-master -i c"_s), u"b:3306"_s);
        QCOMPARE(run(u"undo -i c"_s), u"c:3306"_s);
        QCOMPARE(m_servers->picture(), u"a* b<a c<a"_s);
    }

    void onlyThePlanIsPrintedAsJson()
    {
        QCOMPARE(run(u"relocate -i c -d b -output json"_s), QString());
        QVERIFY2(m_fatal.startsWith(u"relocate has no JSON output"), qPrintable(m_fatal));
        const QString hash = jsonFrom(run(u"relocate -i c -d b -dry-run -output json"_s)).value(u"hash").toString();
        QCOMPARE(m_servers->picture(), u"a* b<a c<a"_s);
        QCOMPARE(run(u"relocate -i c -d b -confirm "_s + hash), u"c:3306<b:3306"_s);
    }

    void onlyTheChosenReplicasAreMoved()
    {
        m_servers->add(u"d"_s, u"a"_s);
        QCOMPARE(run(u"discover -i d"_s), u"d:3306"_s);
        QCOMPARE(run(u"relocate-replicas -i a -d b -pattern ^d"_s), u"d:3306"_s);
        QCOMPARE(m_servers->picture(), u"a* b<a c<a d<b"_s);
    }

    /// What was confirmed is done, and nothing else.
    void aPlanIsSeenAndConfirmed()
    {
        const QString seen = run(u"relocate -i c -d b -dry-run"_s);
        QCOMPARE(m_servers->picture(), u"a* b<a c<a"_s);
        const QString hash = QRegularExpression(u"[0-9a-f]{64}"_s).match(seen).captured();
        QVERIFY2(!hash.isEmpty(), qPrintable(seen));
        QCOMPARE(run(u"relocate -i c -d b -confirm "_s + QString(64, u'0')), QString());
        QVERIFY2(m_fatal.contains(u"the topology has changed"), qPrintable(m_fatal));
        QCOMPARE(m_servers->picture(), u"a* b<a c<a"_s);
        QCOMPARE(run(u"relocate -i c -d b -confirm "_s + hash), u"c:3306<b:3306"_s);
        QCOMPARE(m_servers->picture(), u"a* b<a c<b"_s);
    }

    void aDelayIsGivenAsATime()
    {
        QCOMPARE(run(u"delay-replication -i b -duration 10m"_s), u"b:3306"_s);
        QCOMPARE(m_servers->state(u"b"_s).link.delay, 600);
    }

    void aSwitchTellsWhereItsSuccessorStood()
    {
        m_servers->write(u"a"_s, 3);
        const QStringList said = run(u"graceful-master-takeover-auto -i a -d b"_s).split(u'\n');
        QVERIFY2(said.size() == 2 && said.first() == u"b:3306"_s, qPrintable(said.join(u'|') + m_fatal));
        QCOMPARE(said.last(), u"binlog.000001:304"_s);
        QCOMPARE(m_servers->picture(), u"a<b b* c<b"_s);
    }
};

BATON_TEST(TstChangeCommands)
#include "tst_changecommands.moc"
