// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "server/mysql/probe/groupreader.h"
#include "server/mysql/probe/probescript.h"
#include "tests/support/memoryfleet.h"
#include "tests/support/testmain.h"

using namespace baton;
using namespace baton::test;
using namespace Qt::StringLiterals;

/// A server's variables are listed at first, and asked for by name from then on.
class TstVariables : public QObject
{
    Q_OBJECT

    static ResultSet listed(const QList<std::pair<QString, QString>> &variables)
    {
        QList<ResultSet::Row> rows;
        for (const auto &[name, value] : variables)
            rows << ResultSet::Row{name, value};
        return ResultSet({u"Variable_name"_s, u"Value"_s}, rows);
    }

private Q_SLOTS:
    void onlyThoseThatThereAreAreAskedFor()
    {
        QCOMPARE(variablesByName(listed({{u"rpl_semi_sync_master_trace_level"_s, u"32"_s}})), u"SELECT NULL"_s);
        QCOMPARE(variablesByName(listed({{u"rpl_semi_sync_slave_enabled"_s, u"ON"_s},
                                         {u"rpl_semi_sync_master_enabled"_s, u"OFF"_s},
                                         {u"group_replication_group_name"_s, u""_s}})),
                 u"SELECT @@global.rpl_semi_sync_master_enabled AS rpl_semi_sync_master_enabled, "
                 "@@global.rpl_semi_sync_slave_enabled AS rpl_semi_sync_slave_enabled, "
                 "@@global.group_replication_group_name AS group_replication_group_name"_s);
    }

    /// The second probe asks by name, and both say the same. Then the plugin is uninstalled.
    void askedByNameTheySayTheSame()
    {
        MemoryFleet fleet(Flavor::MySQL);
        fleet.add(u"a"_s);
        fleet.with(u"a"_s, [](MemoryServer &a) { a.awaitReplicas(); });
        const std::unique_ptr<Session> session = fleet.connect({u"a"_s, 3306});
        ProbeMemory memory;
        Instance first;
        first.key = {u"a"_s, 3306};
        first = probe(*session, memory, first).instance;
        QVERIFY(composeScript(memory).text.contains(u"@@global.rpl_semi_sync_source_enabled"));
        const ProbeResult second = probe(*session, memory, first);
        QVERIFY(second.complete && second.instance.semiSync.masterEnabled);
        QVERIFY(second.instance.semiSync == first.semiSync);
        fleet.with(u"a"_s, [](MemoryServer &a) {
            std::erase_if(a.variables, [](const auto &one) { return one.first.startsWith(u"rpl_semi_sync"); });
        });
        const ProbeResult without = probe(*session, memory, second.instance);
        QVERIFY(without.complete && !without.instance.semiSync.available);
        QCOMPARE(without.instance.refused, QStringList());
    }

    /// Its status variables show it, so the next probe lists the variables again.
    void anInstalledPluginShowsAtOnce()
    {
        MemoryFleet fleet(Flavor::MySQL);
        fleet.add(u"a"_s);
        std::map<QString, QString> plugin;
        const auto isPlugins = [](const auto &one) { return one.first.startsWith(u"rpl_semi_sync"); };
        fleet.with(u"a"_s, [&](MemoryServer &a) {
            a.awaitReplicas();
            std::ranges::copy_if(a.variables, std::inserter(plugin, plugin.end()), isPlugins);
            std::erase_if(a.variables, isPlugins);
        });
        const std::unique_ptr<Session> session = fleet.connect({u"a"_s, 3306});
        ProbeMemory memory;
        Instance a;
        a.key = {u"a"_s, 3306};
        for (int round = 0; round < 2; ++round)
            a = probe(*session, memory, a).instance;
        QVERIFY(!a.semiSync.available);
        QVERIFY(!composeScript(memory).text.contains(u"SHOW GLOBAL VARIABLES"));
        fleet.with(u"a"_s, [&](MemoryServer &server) { server.variables.insert(plugin.begin(), plugin.end()); });
        a = probe(*session, memory, a).instance;
        QVERIFY(a.semiSync.available && a.semiSync.masterEnabled);
    }

    /// What takes longest is left out, and stays as it was.
    void aBriefProbeKeepsWhatItDoesNotAsk()
    {
        MemoryFleet fleet(Flavor::MySQL);
        fleet.add(u"a"_s);
        fleet.add(u"b"_s, u"a"_s);
        const std::unique_ptr<Session> session = fleet.connect({u"a"_s, 3306});
        ProbeMemory memory;
        memory.extent = Extent::Brief;
        Instance a;
        a.key = {u"a"_s, 3306};
        a = probe(*session, memory, a).instance;
        QCOMPARE(a.replicas.size(), 1);
        QVERIFY(!composeScript(memory).sections.contains(Section::Dumpers));
        const ProbeResult again = probe(*session, memory, a);
        QVERIFY(again.complete);
        QCOMPARE(again.instance.replicas, a.replicas);
    }

    /// All of it is known already but what changes all the time, and is kept.
    void anAnswerAboutLinksKeepsTheRest()
    {
        MemoryFleet fleet(Flavor::MySQL);
        fleet.add(u"a"_s);
        fleet.add(u"b"_s, u"a"_s);
        fleet.add(u"c"_s, u"b"_s);
        const std::unique_ptr<Session> session = fleet.connect({u"b"_s, 3306});
        ProbeMemory memory;
        Instance whole;
        whole.key = {u"b"_s, 3306};
        whole = probe(*session, memory, whole).instance;
        fleet.with(u"b"_s, [](MemoryServer &b) { b.variables[u"read_only"_s] = u"OFF"_s; });
        fleet.kill(u"a"_s);
        memory.extent = Extent::Links;
        QCOMPARE(composeScript(memory).sections, QList({Section::Vital, Section::ReplicaStatus}));
        const int untilSlowFacts = memory.untilSlowFacts;
        ProbeResult links = probe(*session, memory, whole);
        QVERIFY(links.complete && !links.instance.readOnly);
        QVERIFY(links.instance.replication.ioThread != ThreadState::Running);
        QCOMPARE(memory.untilSlowFacts, untilSlowFacts);
        links.instance.readOnly = whole.readOnly;
        links.instance.superReadOnly = whole.superReadOnly;
        links.instance.replication = whole.replication;
        QVERIFY(links.instance == whole);
    }

    /// What is known of a server holds for all connections to it.
    void anotherConnectionTakesOneQuestion()
    {
        MemoryFleet fleet(Flavor::MySQL);
        fleet.add(u"a"_s);
        const InstanceKey key{u"a"_s, 3306};
        ProbeMemory memory;
        Instance first;
        first.key = key;
        const std::unique_ptr<Session> session = fleet.connect(key);
        first = probe(*session, memory, first).instance;

        ProbeMemory recalled = forAnotherConnection(memory);
        recalled.extent = Extent::Brief;
        const ProbeScript script = composeScript(recalled);
        QVERIFY(script.text.contains(u"@@global.version") && !script.text.contains(u"SHOW GLOBAL VARIABLES"));
        QVERIFY(!script.sections.contains(Section::Dumpers) && !script.sections.contains(Section::Credentials));
        const std::unique_ptr<Session> another = fleet.connect(key);
        int statements = 0;
        fleet.interrupt(int(script.sections.size()) + 1, [&](MemoryServer &) -> std::optional<Error> {
            ++statements;
            return std::nullopt;
        });
        Instance anew;
        anew.key = key;
        QVERIFY(probe(*another, recalled, anew).complete);
        QCOMPARE(statements, 0);
        QVERIFY(recalled.introduced && !recalled.isRecalled);
        QVERIFY(forAnotherConnection(ProbeMemory()).isRecalled == false);
    }
};

BATON_TEST(TstVariables)
#include "tst_variables.moc"
