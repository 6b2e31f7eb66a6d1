// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "server/publishing/haproxyrelay.h"

namespace baton::test {

/// HAProxy's runtime API, with baton.lua. It refuses a command that a raft node would not pass on.
class MemoryHaProxy
{
public:
    static constexpr int kReady = 0, kMaintenance = 1, kDrain = 8;
    struct Server {
        InstanceKey address;
        int state = kReady;
        QString health = QStringLiteral("no check");
        int failedConnections = 0, weight = 1;
    };
    struct Session {
        QString server;
        InstanceKey address;
    };
    struct Worker {
        QMap<QString, Server> servers;     ///< by `backend/server`
        QMap<QString, Session> sessions{}; ///< by a hexadecimal name
        bool hangs = false;

        void connect(const QString &name, const QString &server)
        {
            sessions.insert(name, {server, servers.value(server).address});
        }
    };

    Worker current;
    QList<Worker> old;
    bool hasMasterSocket = true, hasScript = true, canSave = true, isDown = false;
    QString level = QStringLiteral("admin"), frontend = QStringLiteral("OPEN");
    QMap<QString, int> ports; ///< by section
    int pid = 50, uptime = 10;
    QMap<QString, QString> saved; ///< what a restarted process would find, by `backend/server`
    QStringList commands;
    std::function<void()> afterCommand = [] {};

    HaProxyAddress address()
    {
        return {QStringLiteral("/run/master"), {}, [this] { return std::bind_front(&MemoryHaProxy::ask, this); }};
    }
    /// The old process keeps the sessions.
    void reload()
    {
        old << current;
        current.sessions.clear();
        ++pid;
    }
    /// Of all processes.
    QString sessions() const
    {
        QStringList names = current.sessions.keys();
        for (const Worker &worker : old)
            names << worker.sessions.keys();
        names.sort();
        return names.join(u' ');
    }

private:
    static constexpr int kFirstOldPid = 20;

    Result<QString> ask(const QString &line, quint64 /*term*/)
    {
        if (isDown)
            return Error{ErrorCode::Unreachable, QStringLiteral("down")};
        if (!isRelayedCommand(line, {QStringLiteral("shop"), QStringLiteral("shop_readers")}))
            return Error{ErrorCode::Refused, QStringLiteral("not relayed: ") + line};
        QString output;
        for (const QString &whole : line.split(QStringLiteral("; "))) {
            const bool hasPrefix = whole.startsWith(u'@');
            const QString command = whole.section(u' ', hasPrefix ? 1 : 0);
            Worker &worker =
                whole.startsWith(u"@!") ? old[whole.section(u' ', 0, 0).mid(2).toInt() - kFirstOldPid] : current;
            if (worker.hangs)
                return Error{ErrorCode::Timeout, QStringLiteral("hangs")};
            commands << command;
            if (command == u"show proc" && hasMasterSocket)
                output += processes();
            else
                output += hasPrefix == hasMasterSocket ? run(worker, command) : QStringLiteral("Unknown command\n");
            afterCommand();
        }
        return output.trimmed();
    }
    QString processes() const
    {
        QString table =
            QStringLiteral("#<PID>  <type>  <reloads>\n9  master  0\n# workers\n%1  worker  0\n# old workers\n")
                .arg(pid);
        for (qsizetype index = 0; index < old.size(); ++index)
            table += QStringLiteral("%1  worker  1\n").arg(kFirstOldPid + index);
        return table + QStringLiteral("# programs\n");
    }
    QString run(Worker &worker, const QString &command)
    {
        const QStringList words = command.split(u' ');
        if (words.first() == u"show")
            return show(worker, words);
        if (words.first() == u"baton-save")
            return hasScript ? save(words.value(1)) : QStringLiteral("Unknown command\n");
        if (level != u"admin")
            return QStringLiteral("Permission denied\n");
        if (words.at(1) == u"session") {
            worker.sessions.remove(words.at(2).mid(2));
        } else if (&worker != &current) {
            return QStringLiteral("Proxy is disabled.\n");
        } else if (words.at(1) == u"sessions") {
            worker.sessions.removeIf([&words](const auto &one) { return one.value().server == words.at(3); });
        } else if (words.at(3) == u"addr") {
            worker.servers[words.at(2)].address = {words.at(4), words.at(6).toInt()};
        } else {
            worker.servers[words.at(2)].state = words.at(4) == u"drain" ? kDrain : kReady;
        }
        return {};
    }
    QString save(const QString &name)
    {
        if (!canSave)
            return QStringLiteral("not saved in /state: Read-only file system\n");
        for (const auto &[title, server] : current.servers.asKeyValueRange()) {
            if (title == name && server.address.port != 1)
                saved.insert(title, server.address.toString());
            else if (title.section(u'/', 0, 0) == name)
                saved.insert(title, server.state == kDrain ? QStringLiteral("drain") : QStringLiteral("ready"));
        }
        return QStringLiteral("saved\n");
    }
    QString show(const Worker &worker, const QStringList &words) const
    {
        const QString &topic = words.at(1);
        if (topic == u"servers")
            return states(worker, words.at(3));
        if (topic == u"sess")
            return listed(worker, words.size() > 2);
        if (topic == u"stat")
            return stats(words.at(2));
        if (topic == u"cli")
            return level;
        if (topic == u"info")
            return QStringLiteral("Name: HAProxy\nPid: %1\nUptime_sec: %2\n").arg(pid).arg(uptime);
        if (topic != u"fd")
            return QStringLiteral("Unknown command\n");
        QString descriptors;
        for (const auto &[section, port] : ports.asKeyValueRange())
            descriptors += QStringLiteral(" 5 : l.st=RDY fe=%1 fam=ipv4 lport=%2\n").arg(section).arg(port);
        return descriptors;
    }
    static QString states(const Worker &worker, const QString &backend)
    {
        QString rows;
        for (const auto &[title, server] : worker.servers.asKeyValueRange()) {
            if (title.section(u'/', 0, 0) == backend)
                rows += QStringLiteral("%1 %2 %3 %4 %5 %6 %7\n")
                            .arg(backend, title.section(u'/', 1), server.address.host)
                            .arg(server.state)
                            .arg(server.address.port)
                            .arg(server.health == u"DOWN" ? 0 : 2)
                            .arg(server.weight);
        }
        return rows.isEmpty()
            ? QStringLiteral("Can't find backend.\n")
            : QStringLiteral("1\n# be_name srv_name srv_addr srv_admin_state srv_port srv_op_state srv_uweight\n")
                + rows;
    }
    static QString listed(const Worker &worker, bool withDetails)
    {
        const QString pattern = withDetails
            ? QStringLiteral("0x%1: proto=tcpv4 source=%1\n  backend=%2 (id=2)\n  server=%3 (id=1) addr=%4\n\n")
            : QStringLiteral("0x%1: proto=tcpv4 fe=%2 be=%2 srv=%3 ts=00 src=%4\n");
        QString dump;
        for (const auto &[name, one] : worker.sessions.asKeyValueRange())
            dump +=
                pattern.arg(name, one.server.section(u'/', 0, 0), one.server.section(u'/', 1), one.address.toString());
        return dump;
    }
    QString stats(const QString &section) const
    {
        QString csv =
            QStringLiteral("# pxname,svname,type,status,weight,econ,addr\n%1,FRONTEND,0,%2\n%1,BACKEND,1,UP,1\n")
                .arg(section, frontend);
        for (const auto &[title, server] : current.servers.asKeyValueRange()) {
            const QString backend = title.section(u'/', 0, 0);
            if (section == backend || section == u"-1")
                csv += QStringLiteral("%1,%2,2,%3,1,%4,%5\n")
                           .arg(backend, title.section(u'/', 1),
                                server.state == kDrain ? QStringLiteral("DRAIN") : server.health,
                                QString::number(server.failedConnections), server.address.toString());
        }
        return csv;
    }
};

/// The server 10.0.0.`number`.
inline InstanceKey dbAt(int number, int port = 3306)
{
    return {QStringLiteral("10.0.0.%1").arg(number), port};
}

} // namespace baton::test
