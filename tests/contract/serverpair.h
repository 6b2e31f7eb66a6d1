// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "server/mysql/connection/link.h"
#include "server/mysql/dialect.h"
#include "server/mysql/probe/probescript.h"
#include "tests/support/memoryfleet.h"

#include <QJsonObject>
#include <future>

namespace baton::test {

inline const QString kA = QStringLiteral("a");
inline const QString kB = QStringLiteral("b");

/// `pair`: a flavour, or the state file in the folder of a sandbox that is named after it.
Flavor flavorOfPair(const QString &pair);

/// A master `a` and its replica `b`, with semi-sync: in memory or real.
class ServerPair
{
public:
    virtual ~ServerPair() = default;
    virtual InstanceKey keyOf(const QString &name) const = 0;
    /// Transactions of an application; how many were acknowledged.
    virtual int write(const QString &name, int transactions) = 0;
    /// One that may have to wait, and then whether it got OK.
    virtual void beginWrite(const QString &name) = 0;
    virtual bool endWrite() = 0;
    virtual void kill(const QString &name) = 0;
    virtual void start(const QString &name) = 0;
    /// Deletes the binary logs in which its transactions are.
    virtual void purge(const QString &name) = 0;

    /// `patience`: how long it waits for an answer, in seconds.
    virtual std::unique_ptr<Session> connect(const QString &name, int patience) = 0;
    /// What Baton reads of both, without times, positions and addresses. Transactions are numbered from the first call on.
    QStringList state();
    ServerVersion version() const { return m_version; }
    /// As state() saw it last.
    Coordinates endOfLog(const QString &name) const { return m_seen.at(name).instance.binlog; }

private:
    struct Seen {
        std::unique_ptr<Session> session;
        ProbeMemory memory;
        Instance instance;
    };
    QString stateOf(const QString &name);
    QString nameOf(const InstanceKey &key) const;
    QString numbered(const QString &gtids) const;

    std::map<QString, Seen> m_seen;
    ServerVersion m_version;
    QMap<QString, QString> m_writers; ///< by UUID, or server_id on MariaDB
    QString m_before;                 ///< the GTIDs that there were at the first call
};

class MemoryPair final : public ServerPair
{
public:
    explicit MemoryPair(Flavor flavor);
    InstanceKey keyOf(const QString &name) const override { return {name, 3306}; }
    int write(const QString &name, int transactions) override { return m_fleet.write(name, transactions); }
    void beginWrite(const QString &name) override;
    bool endWrite() override { return m_gotOk; }
    void kill(const QString &name) override { m_fleet.kill(name); }
    void start(const QString &name) override { m_fleet.start(name); }
    void purge(const QString &name) override;
    std::unique_ptr<Session> connect(const QString &name, int patience) override;

private:
    MemoryFleet m_fleet;
    bool m_gotOk = false;
};

/// A sandbox of two servers (tests/sandbox); `file` is its state file.
class RealPair final : public ServerPair
{
public:
    explicit RealPair(const QString &file);
    InstanceKey keyOf(const QString &name) const override;
    int write(const QString &name, int transactions) override;
    void beginWrite(const QString &name) override;
    bool endWrite() override { return m_write.get() == 1; }
    void kill(const QString &name) override { fault(name, QStringLiteral("kill9")); }
    void start(const QString &name) override { fault(name, QStringLiteral("start")); }
    void purge(const QString &name) override;
    std::unique_ptr<Session> connect(const QString &name, int patience) override;

private:
    LinkOptions accountOf(const QString &user, int patience) const;
    void fault(const QString &name, const QString &what);

    QJsonObject m_sandbox;
    std::future<int> m_write;
};

} // namespace baton::test
