// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "server/config/settings.h"
#include "server/mysql/probe/probescript.h"
#include "tests/support/memoryfleet.h"
#include "tests/unit/cli/unattendedverb.h"

namespace baton::test {

/// The cluster shop in memory, with the master a and the replicas b and c. It lacks nothing until a test says so.
/// Beyond what MemoryFleet knows, its servers respond to the doctor's queries and carry out its remedies.
class PrepareSite : public UnattendedVerb
{
public:
    explicit PrepareSite(Flavor flavor = Flavor::MySQL) : fleet(flavor, &clock)
    {
        add(QStringLiteral("a"));
        add(QStringLiteral("b"), QStringLiteral("a"));
        add(QStringLiteral("c"), QStringLiteral("a"));
        configure(R"("MySQLTopologyUser": "baton", "DiscoverySeeds": ["a"], "ClusterNameToAlias": {"^[abc]:": "shop"},
                     "Durability": {"alias=shop": "lossless"})");
        replies[QStringLiteral("SELECT User, Host")] = {{{ResultSet({QStringLiteral("User"), QStringLiteral("Host")},
                                                                    {{QStringLiteral("repl"), QStringLiteral("%")}})},
                                                         {}}};
        reply(QStringLiteral("AS who"), QStringLiteral("who"), {QStringLiteral("baton@%")});
        reply(QStringLiteral("'Rpl_status'"), QStringLiteral("Value"), {QStringLiteral("AUTH_MASTER")});
        reply(QStringLiteral("'Ongoing_anonymous"), QStringLiteral("Value"), {QStringLiteral("0")});
        reply(QStringLiteral("SUM_ERROR_RAISED"), QStringLiteral("raised"), {QStringLiteral("0")});
    }

    int run(const QString &words = QStringLiteral("--yes"))
    {
        const auto connect = [this](const Settings &settings, const InstanceKey &key) -> std::unique_ptr<Session> {
            return std::make_unique<Connection>(*this, key,
                                                settings.mySqlTopologyUser + u'/' + settings.mySqlTopologyPassword);
        };
        const auto probeOnce = [&connect](const Settings &settings, const InstanceKey &key) -> Result<Server> {
            Server server;
            server.instance.key = key;
            ProbeMemory memory;
            const ProbeResult result = probe(*connect(settings, key), memory, server.instance);
            server.instance = result.instance;
            return result.error ? Result<Server>(*result.error) : server;
        };
        CliPorts ports{{}, probeOnce, connect, clock};
        ports.sleep = [this](Duration time, const std::stop_token &) {
            clock.pass(time);
            happen(QStringLiteral("sleep"));
        };
        return runWith(
            QStringLiteral("prepare --admin-user admin --admin-password-file password --observe 3s ") + words, ports);
    }

    void add(const QString &host, const QString &source = {})
    {
        fleet.add(host, source);
        fleet.with(host, [](MemoryServer &server) {
            server.variables.insert({{QStringLiteral("sync_binlog"), QStringLiteral("1")},
                                     {QStringLiteral("innodb_flush_log_at_trx_commit"), QStringLiteral("1")},
                                     {QStringLiteral("relay_log_recovery"), QStringLiteral("ON")},
                                     {QStringLiteral("slave_net_timeout"), QStringLiteral("4")}});
            server.configured = server.variables;
            server.configured[QStringLiteral("read_only")] = QStringLiteral("ON");
        });
    }
    /// As if the servers had been started with that value.
    void set(const QString &hosts, const QString &name, const QString &value)
    {
        for (const QString &host : hosts.split(u' '))
            fleet.with(host, [&](MemoryServer &server) { server.variables[name] = server.configured[name] = value; });
    }
    void moveBelow(const QString &host, const QString &source)
    {
        fleet.with(host, [&source](MemoryServer &server) {
            server.link.source = {source, 3306};
            server.startReplication(true, true);
        });
    }
    void switchGtidOff()
    {
        for (const QString &host : {QStringLiteral("a"), QStringLiteral("b"), QStringLiteral("c")})
            fleet.with(host, [](MemoryServer &server) {
                server.says[QStringLiteral("gtid_mode")] = QStringLiteral("OFF");
                server.link.usesGtid = false;
            });
    }
    /// Queries with that text get these values in turn, and the last one for ever.
    void reply(const QString &text, const QString &column, const QStringList &values)
    {
        replies[text].clear();
        for (const QString &value : values)
            replies[text] << Answer{{ResultSet({QStringLiteral("Variable_name"), column}, {{text, value}})}, {}};
    }
    void refuse(const QString &text) { replies[text] = {{{}, errorOf(1227, QStringLiteral("Access denied."))}}; }

    MemoryFleet fleet;
    QMap<QString, QList<Answer>> replies;        ///< by a part of `host: statement`
    QMap<QString, std::function<void()>> before; ///< happens once, before such a statement or a `sleep`
    QSet<QString> knowAdmin;                     ///< the hosts that got the administrator's password
    QString deniesAdmin;                         ///< a host

private:
    struct Connection final : Session {
        Connection(PrepareSite &to, InstanceKey server, const QString &login)
            : site(to)
            , key(std::move(server))
            , isAdmin(login == u"admin/secret")
        {
        }
        Answer ask(const QString &statements) override { return site.ask(key, isAdmin, statements); }
        Status execute(const QString &statement) override
        {
            const Answer answer = ask(statement);
            return answer.error ? Status(*answer.error) : Status(Done{});
        }
        Status open() override
        {
            return isAdmin && key.host == site.deniesAdmin
                ? errorOf(1045, key.host + QStringLiteral(" denies the login."))
                : Status(Done{});
        }
        std::optional<std::chrono::steady_clock::time_point> opened() const override { return {}; }

        PrepareSite &site;
        const InstanceKey key;
        const bool isAdmin;
    };

    void happen(const QString &event)
    {
        for (const QString &text : before.keys()) {
            if (event.contains(text))
                before.take(text)();
        }
    }
    Answer ask(const InstanceKey &key, bool isAdmin, const QString &statements)
    {
        const std::lock_guard lock(m_mutex);
        if (isAdmin)
            knowAdmin << key.host;
        if (!statements.startsWith(u"SELECT ") && !statements.startsWith(u"SHOW "))
            done << key.host + (isAdmin ? QStringLiteral(": ") : QStringLiteral(" as Baton: ")) + statements;
        Answer all;
        for (const QString &statement : statementsIn(statements)) {
            const Answer one = answer(key, statement);
            all = {all.sets + one.sets, one.error};
            if (all.error)
                break;
        }
        return all;
    }
    Answer answer(const InstanceKey &key, const QString &statement)
    {
        const QString event = key.host + QStringLiteral(": ") + statement;
        happen(event);
        for (auto reply = replies.begin(); reply != replies.end(); ++reply) {
            if (event.contains(reply.key()))
                return reply->size() > 1 ? reply->takeFirst() : reply->first();
        }
        if (statement.contains(u"_name IN ('sync_binlog'", Qt::CaseInsensitive))
            return {{variablesOf(fleet.state(key.host))}, {}};
        if (statement.startsWith(u"SET ")) {
            fleet.with(key.host, [&statement](MemoryServer &server) { assign(server, statement); });
            return {};
        }
        return statement.startsWith(u"INSTALL ") || statement.startsWith(u"GRANT ")
            ? Answer()
            : fleet.connect(key)->ask(statement);
    }
    /// For both the present values and those after a restart.
    static ResultSet variablesOf(MemoryServer server)
    {
        QList<ResultSet::Row> rows;
        for (const auto &[name, value] : server.variables) {
            const bool isPersisted = name == u"read_only" || name == u"relay_log_recovery";
            rows << ResultSet::Row{name, value, name,
                                   value == server.configured[name] ? QStringLiteral("GLOBAL")
                                                                    : QStringLiteral("DYNAMIC"),
                                   isPersisted ? std::optional(server.configured[name]) : std::nullopt};
        }
        return ResultSet({QStringLiteral("Variable_name"), QStringLiteral("Value"), QStringLiteral("name"),
                          QStringLiteral("origin"), QStringLiteral("persisted")},
                         rows);
    }
    static void assign(MemoryServer &server, const QString &statement)
    {
        const QString scope = statement.section(u' ', 1, 1), assignment = statement.section(u' ', 2);
        const QString name = assignment.section(u'=', 0, 0), value = assignment.section(u'=', 1);
        if (scope != u"GLOBAL")
            server.configured[name] = value;
        if (scope != u"PERSIST_ONLY")
            (name == u"gtid_mode" ? server.says : server.variables)[name] = value;
    }

    std::mutex m_mutex; ///< the doctor asks several servers at once
};

} // namespace baton::test
