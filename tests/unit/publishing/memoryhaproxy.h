// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "server/publishing/haproxyrelay.h"

namespace baton::test {

using namespace Qt::StringLiterals;

/// HAProxy's runtime API, with baton.lua. It refuses a command that a raft node would not pass on.
class MemoryHaProxy
{
public:
    static constexpr int kReady = 0, kMaintenance = 1, kDrain = 8;
    struct Server {
        InstanceKey address;
        int state = kReady;
        QString health = u"no check"_s;
        int failedConnections = 0;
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
    QString level = u"admin"_s, frontend = u"OPEN"_s;
    QMap<QString, int> ports; ///< by section
    int pid = 50, uptime = 10;
    QMap<QString, QString> saved; ///< what a restarted process would find, by `backend/server`
    QStringList commands;
    std::function<void()> afterCommand = [] {};

    HaProxyAddress address()
    {
        return {u"/run/master"_s, {}, [this] { return std::bind_front(&MemoryHaProxy::ask, this); }};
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

    Result<QString> ask(const QString &line)
    {
        if (isDown)
            return Error{ErrorCode::Unreachable, u"down"_s};
        if (!isRelayedCommand(line, {u"shop"_s, u"shop_readers"_s}))
            return Error{ErrorCode::Refused, u"not relayed: "_s + line};
        QString output;
        for (const QString &whole : line.split(u"; "_s)) {
            const bool hasPrefix = whole.startsWith(u'@');
            const QString command = whole.section(u' ', hasPrefix ? 1 : 0);
            Worker &worker =
                whole.startsWith(u"@!") ? old[whole.section(u' ', 0, 0).mid(2).toInt() - kFirstOldPid] : current;
            if (worker.hangs)
                return Error{ErrorCode::Timeout, u"hangs"_s};
            commands << command;
            if (command == u"show proc" && hasMasterSocket)
                output += processes();
            else
                output += hasPrefix == hasMasterSocket ? run(worker, command) : u"Unknown command\n"_s;
            afterCommand();
        }
        return output.trimmed();
    }
    QString processes() const
    {
        QString table =
            u"#<PID>  <type>  <reloads>\n9  master  0\n# workers\n%1  worker  0\n# old workers\n"_s.arg(pid);
        for (qsizetype index = 0; index < old.size(); ++index)
            table += u"%1  worker  1\n"_s.arg(kFirstOldPid + index);
        return table + u"# programs\n"_s;
    }
    QString run(Worker &worker, const QString &command)
    {
        const QStringList words = command.split(u' ');
        if (words.first() == u"show")
            return show(worker, words);
        if (words.first() == u"baton-save")
            return hasScript ? save(words.value(1)) : u"Unknown command\n"_s;
        if (level != u"admin")
            return u"Permission denied\n"_s;
        if (words.at(1) == u"session") {
            worker.sessions.remove(words.at(2).mid(2));
        } else if (&worker != &current) {
            return u"Proxy is disabled.\n"_s;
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
            return u"not saved in /state: Read-only file system\n"_s;
        for (const auto &[title, server] : current.servers.asKeyValueRange()) {
            if (title == name && server.address.port != 1)
                saved.insert(title, server.address.toString());
            else if (title.section(u'/', 0, 0) == name)
                saved.insert(title, server.state == kDrain ? u"drain"_s : u"ready"_s);
        }
        return u"saved\n"_s;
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
            return u"Name: HAProxy\nPid: %1\nUptime_sec: %2\n"_s.arg(pid).arg(uptime);
        if (topic != u"fd")
            return u"Unknown command\n"_s;
        QString descriptors;
        for (const auto &[section, port] : ports.asKeyValueRange())
            descriptors += u" 5 : l.st=RDY fe=%1 fam=ipv4 lport=%2\n"_s.arg(section).arg(port);
        return descriptors;
    }
    static QString states(const Worker &worker, const QString &backend)
    {
        QString rows;
        for (const auto &[title, server] : worker.servers.asKeyValueRange()) {
            if (title.section(u'/', 0, 0) == backend)
                rows += u"%1 %2 %3 %4 %5\n"_s.arg(backend, title.section(u'/', 1), server.address.host)
                            .arg(server.state)
                            .arg(server.address.port);
        }
        return rows.isEmpty() ? u"Can't find backend.\n"_s
                              : u"1\n# be_name srv_name srv_addr srv_admin_state srv_port\n"_s + rows;
    }
    static QString listed(const Worker &worker, bool withDetails)
    {
        const QString pattern = withDetails
            ? u"0x%1: proto=tcpv4 source=%1\n  backend=%2 (id=2)\n  server=%3 (id=1) addr=%4\n\n"_s
            : u"0x%1: proto=tcpv4 fe=%2 be=%2 srv=%3 ts=00 src=%4\n"_s;
        QString dump;
        for (const auto &[name, one] : worker.sessions.asKeyValueRange())
            dump +=
                pattern.arg(name, one.server.section(u'/', 0, 0), one.server.section(u'/', 1), one.address.toString());
        return dump;
    }
    QString stats(const QString &section) const
    {
        QString csv = u"# pxname,svname,type,status,weight,econ,addr\n%1,FRONTEND,0,%2\n%1,BACKEND,1,UP,1\n"_s.arg(
            section, frontend);
        for (const auto &[title, server] : current.servers.asKeyValueRange()) {
            const QString backend = title.section(u'/', 0, 0);
            if (section == backend || section == u"-1")
                csv +=
                    u"%1,%2,2,%3,1,%4,%5\n"_s.arg(backend, title.section(u'/', 1), server.health,
                                                  QString::number(server.failedConnections), server.address.toString());
        }
        return csv;
    }
};

/// The server 10.0.0.`number`.
inline InstanceKey dbAt(int number, int port = 3306)
{
    return {u"10.0.0.%1"_s.arg(number), port};
}

} // namespace baton::test
