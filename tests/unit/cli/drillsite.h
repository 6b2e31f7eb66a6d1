// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "server/core/serverconnection.h"
#include "tests/support/answeringservice.h"
#include "tests/support/fleetbuilder.h"
#include "tests/support/scriptedsession.h"
#include "tests/unit/cli/unattendedverb.h"

#include <QScopeGuard>
#include <condition_variable>

namespace baton::test {

/// Lets the drill and its client's thread take turns: the client writes while the drill sleeps, and only then.
class DrillTurns
{
public:
    explicit DrillTurns(HandClock &clock) : m_clock(clock) {}

    void sleep(Duration time, const std::stop_token &stop)
    {
        std::unique_lock lock(m_mutex);
        if (stop.stop_possible()) {
            m_clock.pass(time);
            m_left -= time;
            if (m_left <= 0s)
                m_changed.notify_all();
            m_changed.wait(lock, stop, [this] { return m_left > 0s; });
        } else if (hasClient) {
            m_left = time;
            m_changed.notify_all();
            m_changed.wait(lock, [this] { return m_left <= 0s; });
        } else {
            m_clock.pass(time);
        }
    }
    void awaitClientsTurn()
    {
        std::unique_lock lock(m_mutex);
        m_changed.wait(lock, [this] { return m_left > 0s; });
    }
    bool hasClient = false;

private:
    HandClock &m_clock;
    std::mutex m_mutex;
    std::condition_variable_any m_changed;
    Duration m_left{}; ///< of the client's turn
};

/// The cluster shop with the master a and the replicas b and c, its service, and its proxy. All works until a test says otherwise.
class DrillSite : public UnattendedVerb
{
public:
    DrillSite()
    {
        configure(R"("DrillClusters": ["shop"])");
        m_service.respond = [this](const AnsweringService::Asked &asked) {
            return QJsonDocument(QJsonArray{respond(asked.path.mid(QStringLiteral("/api/").size()))})
                .toJson(QJsonDocument::Compact)
                .mid(1)
                .chopped(1);
        };
    }

    int run(const QString &words = QStringLiteral("--yes"))
    {
        const auto connect = [this](const Settings &, const InstanceKey &key) -> std::unique_ptr<Session> {
            auto session = std::make_unique<ScriptedSession>();
            if (!hidesLocks)
                session->then({oneRow(
                    {{QStringLiteral("free"), key.host == route ? QStringLiteral("0") : QStringLiteral("1")}})});
            return session;
        };
        CliPorts ports{
            {}, [this](const Settings &, const InstanceKey &key) { return probe(key.host); }, connect, clock};
        ports.sleep = [this](Duration time, const std::stop_token &stop) { m_turns.sleep(time, stop); };
        ports.askAsClient = [this](ServerConnection &, const ServerLogin &login, const ServerTls &,
                                   const QStringList &statements) {
            return login.user == u"app" && login.password == u"secret"
                ? ask(statements)
                : Error{ErrorCode::Refused, QStringLiteral("denied")};
        };
        // Reading the CAs that the environment may name takes longer than a whole drill.
        const auto restore = qScopeGuard(
            [named = qgetenv(kCaVariable)] { named.isNull() ? qunsetenv(kCaVariable) : qputenv(kCaVariable, named); });
        qputenv(kCaVariable, "");
        // Hooks run in real time.
        const QString timeout = keys.contains(u"DrillFailProcesses") ? QStringLiteral("60s") : QStringLiteral("2s");
        return runWith(
            QStringLiteral("drill shop --api %1 --timeout %2 %3 %4").arg(m_service.address(), timeout, client, words),
            ports);
    }

    /// Hooks that look like the sample. The shell runs the scripts `fail` and `restore`.
    void useHooks()
    {
        QVERIFY(QDir().mkpath(QStringLiteral("samples/hooks"))
                && QFile::link(QStringLiteral("/bin/sh"), QStringLiteral("samples/hooks/drill-server")));
        for (const QString &name : {QStringLiteral("fail"), QStringLiteral("restore")})
            write(name, "echo ${BATON_TRIAL:+try} $0 $ORC_SERVER_HOST >>hooks");
        configure(R"("DrillFailProcesses": ["./samples/hooks/drill-server fail mysql"],
                     "DrillRestoreProcesses": ["./samples/hooks/drill-server restore mysql"])");
    }
    void setProtection(const QString &state)
    {
        readiness.insert(u"protection",
                         QJsonObject{{QStringLiteral("state"), state},
                                     {QStringLiteral("why"), QStringLiteral("no replica acknowledges")}});
    }
    /// Requests whose path begins like that are refused.
    void refuse(const QString &path, const QString &reason = QStringLiteral("no")) { m_refusals.insert(path, reason); }
    void addRecovery(const QString &successor, bool isSuccessful)
    {
        const qsizetype id = m_recoveries.size() + 1;
        m_recoveries.prepend(QJsonObject{{QStringLiteral("Id"), id},
                                         {QStringLiteral("UID"), QStringLiteral("u%1").arg(id)},
                                         {QStringLiteral("IsSuccessful"), isSuccessful},
                                         {QStringLiteral("SuccessorKey"), keyJson(successor)}});
    }

    QString client = QStringLiteral("--address proxy.invalid:3306 --user app --password-file password");
    QString master = QStringLiteral("a"),
            route = QStringLiteral("a"); ///< according to the service, and where the proxy leads
    QSet<QString> writable{QStringLiteral("a")}, replicating{QStringLiteral("b"), QStringLiteral("c")}, down;
    QSet<QString> rows;
    Mono writesResume = kNever;
    QString version = QStringLiteral("8.4.3"),
            grants = QStringLiteral("GRANT ALL PRIVILEGES ON `baton_drill`.* TO app");
    bool hasOtherWriters = false, hidesLocks = false, promotes = true, deletesUnsaved = false;
    QJsonObject readiness{
        {QStringLiteral("alias"), QStringLiteral("shop")},
        {QStringLiteral("ready"), true},
        {QStringLiteral("protection"), QJsonObject{{QStringLiteral("state"), QStringLiteral("protected")}}}};
    QMap<QString, QStringList> steps;           ///< the log of each recovery, by its UID
    QMap<QString, std::function<void()>> after; ///< happens once, after the entry of `done` that begins like that

private:
    static constexpr auto kCaVariable = "ORCHESTRATOR_SSL_CA_FILE";

    static QJsonObject keyJson(const QString &host)
    {
        return {{QStringLiteral("Hostname"), host}, {QStringLiteral("Port"), 3306}};
    }

    void note(const QString &event)
    {
        done << event;
        for (const QString &beginning : after.keys()) {
            if (event.startsWith(beginning))
                after.take(beginning)();
        }
    }
    void promote(const QString &host, Duration outage)
    {
        addRecovery(host, promotes);
        if (!promotes)
            return;
        master = route = host;
        writable = {host};
        replicating.remove(host);
        writesResume = clock.now() + outage;
    }
    /// Lets happen what the hooks have written down since the last call.
    void noticeHooks()
    {
        const QStringList lines = read(QStringLiteral("hooks")).split(u'\n', Qt::SkipEmptyParts);
        QFile::remove(QStringLiteral("hooks"));
        for (const QString &line : lines) {
            if (line == u"fail a") {
                down << QStringLiteral("a");
                promote(QStringLiteral("b"), 900ms);
            } else if (line == u"restore a") {
                down.clear();
            }
            note(line);
        }
    }
    Result<Server> probe(const QString &host)
    {
        noticeHooks();
        if (down.contains(host))
            return Error{ErrorCode::Unreachable, host + QStringLiteral(" is down")};
        Server server = replicating.contains(host) ? ServerBuilder(host, 1).below(master).server()
                                                   : ServerBuilder(host, 1).server();
        server.instance.readOnly = !writable.contains(host);
        server.instance.version = ServerVersion::parse(version);
        server.instance.binlog.position += hasOtherWriters ? clock.now().time_since_epoch() / 1s : 0;
        return server;
    }
    Result<QStringList> ask(const QStringList &statements)
    {
        const QString &last = statements.last();
        if (last.startsWith(u"INSERT")) {
            m_turns.awaitClientsTurn();
            if (clock.now() < writesResume)
                return Error{ErrorCode::Refused, QStringLiteral("read-only")};
            rows << last.section(u'(', 1).chopped(1);
            return QStringList();
        }
        if (!last.contains(u"FROM baton_drill"))
            return QStringList{last == u"SHOW GRANTS" ? grants : route + QStringLiteral(":3306")};
        QStringList found = rows.values();
        if (statements.first().startsWith(u"CREATE TABLE")) {
            m_turns.hasClient = true;
            note(QStringLiteral("create table"));
        } else {
            m_turns.sleep(100ms, {}); // the client writes on while the rows are on their way
        }
        return found;
    }
    QJsonValue respond(const QString &path)
    {
        static const QRegularExpression unsteady(QStringLiteral("&id=.*|/3306"));
        const QString request = QUrl::fromPercentEncoding(path.toUtf8()).remove(unsteady);
        noticeHooks();
        for (auto refusal = m_refusals.cbegin(); refusal != m_refusals.cend(); ++refusal) {
            if (request.startsWith(refusal.key()))
                return QJsonObject{{QStringLiteral("Code"), QStringLiteral("ERROR")},
                                   {QStringLiteral("Message"), refusal.key() + QStringLiteral(" is refused")},
                                   {QStringLiteral("Reason"), QJsonObject{{QStringLiteral("code"), *refusal}}}};
        }
        if (request.endsWith(u"?plan=1"))
            return QJsonObject{{QStringLiteral("Details"),
                                QJsonObject{{QStringLiteral("hash"), QStringLiteral("h")},
                                            {QStringLiteral("summary"), QStringLiteral("Copy b to a.")},
                                            {QStringLiteral("deletesUnsaved"), deletesUnsaved}}}};
        if (QJsonValue found = lookUp(request); !found.isNull())
            return found;
        if (request.startsWith(u"graceful-master-takeover-auto/")) {
            replicating << master;
            promote(request.endsWith(u"/a") ? QStringLiteral("a") : QStringLiteral("b"),
                    request.endsWith(u"/a") ? 100ms : 300ms);
        } else if (request.startsWith(u"force-master-failover/")) {
            promote(QStringLiteral("b"), 500ms);
        } else if (request.startsWith(u"rejoin/a") || request.startsWith(u"rebuild/a")) {
            replicating << QStringLiteral("a");
        }
        note(request);
        return QJsonObject{{QStringLiteral("Code"), QStringLiteral("OK")}};
    }
    /// Null for a request that changes something.
    QJsonValue lookUp(const QString &request)
    {
        readiness.insert(u"master", keyJson(master));
        QJsonArray list;
        if (request == u"cluster/shop") {
            for (const QString &host : {QStringLiteral("a"), QStringLiteral("b"), QStringLiteral("c")})
                list << QJsonObject{{QStringLiteral("Key"), keyJson(host)}};
            return list;
        }
        if (request.startsWith(u"audit-recovery-steps/")) {
            for (const QString &line : steps.value(request.section(u'/', 1)))
                list << QJsonObject{{QStringLiteral("Message"), line}};
            return list;
        }
        const QJsonObject fixed{{QStringLiteral("lb-check"), QStringLiteral("OK")},
                                {QStringLiteral("v2/readiness/shop"), QJsonArray{readiness}},
                                {QStringLiteral("v2/explain/shop"),
                                 QJsonObject{{QStringLiteral("summary"), QStringLiteral("failover is paused")}}},
                                {QStringLiteral("audit-recovery/alias/shop"), m_recoveries}};
        return fixed.contains(request) ? fixed[request] : QJsonValue();
    }

    AnsweringService m_service;
    DrillTurns m_turns{clock};
    QMap<QString, QString> m_refusals;
    QJsonArray m_recoveries; ///< newest first
};

} // namespace baton::test
