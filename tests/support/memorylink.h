// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "server/discovery/probes/probenetwork.h"
#include "tests/support/memoryclient.h"

namespace baton::test {

/// Called before a request that changes a server is sent, and again before its response is read.
using AroundChange = std::function<void(const QString &host, const QString &request, bool isSent)>;

/// One Baton process, as its connections see it.
struct MemoryProcess {
    MemoryFleet &fleet;
    KilledFlag killed;
    AroundChange aroundChange; ///< may be empty
};

/// A Link to a server in memory: it finds the server by name or at its last address, checks its identity, and waits as its options say.
/// Each request takes a moment. Once its process is killed, nothing more is sent.
class MemoryLink final : public ProbeSession, private Dialer
{
public:
    MemoryLink(MemoryProcess process, const InstanceKey &key, LinkOptions options);

    Status open() override;
    void close() override { m_client.close(); }
    Answer ask(const QString &statements) override;
    Status execute(const QString &statement) override;
    bool answersWithin(const QString &question, std::chrono::milliseconds patience) override;
    std::optional<SteadyTime> opened() const override { return m_client.opened(); }
    bool lease() override { return false; }
    void leaseAfterPause() override { m_client.leaseAfterPause(); }
    bool isReachable(Duration patience) override;
    std::function<void()> canceller() const override { return m_client.canceller(); }
    QString lastAddress() const override { return m_lastAddress; }
    quint64 interrupted() const override { return m_interrupted; }
    const MemoryClient &client() const { return m_client; }

private:
    Result<ServerIdentity> dial(const QString &host, bool readsIdentity) override;
    void hangUp() override { close(); }
    bool mayDialAddress() const override { return true; }
    LastAddress::Reply tryLastAddress() override;
    AddressBook::Entry known() const;
    Answer askWithin(const QString &statements, Duration patience);

    const MemoryProcess m_process;
    const InstanceKey m_key;
    const LinkOptions m_options;
    MemoryClient m_client;
    QString m_dialled, m_lastAddress;
    QString m_host; ///< of the server that has responded
    quint64 m_interrupted = 0;
};

/// Such links for a real Watch.
ProbeNetwork::Make memoryNetwork(const MemoryProcess &process);

} // namespace baton::test
