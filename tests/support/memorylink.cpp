// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "tests/support/memorylink.h"

#include "server/mysql/servererror.h"
#include "tests/support/virtualtime.h"

namespace baton::test {

using namespace Qt::StringLiterals;

namespace {

class MemoryNetwork final : public ProbeNetwork
{
public:
    MemoryNetwork(MemoryProcess process, Lost lost) : m_process(std::move(process)), m_lost(std::move(lost)) {}
    ~MemoryNetwork() override
    {
        for (const auto &stop : std::as_const(m_watches))
            stop();
    }
    Q_DISABLE_COPY_MOVE(MemoryNetwork)

    std::unique_ptr<ProbeSession> session(const InstanceKey &key, const LinkOptions &options) override
    {
        return std::make_unique<MemoryLink>(m_process, key, options);
    }
    void watch(const InstanceKey &key, const ProbeSession &session) override
    {
        unwatch(key);
        const std::lock_guard lock(m_mutex);
        m_watches.insert(key, dynamic_cast<const MemoryLink &>(session).client().watch([this, key] { m_lost(key); }));
    }
    void unwatch(const InstanceKey &key) override
    {
        const std::lock_guard lock(m_mutex);
        if (const std::function<void()> stop = m_watches.take(key))
            stop();
    }

private:
    const MemoryProcess m_process;
    const Lost m_lost;
    std::mutex m_mutex;
    QHash<InstanceKey, std::function<void()>> m_watches; ///< each ends its watch
};

} // namespace

ProbeNetwork::Make memoryNetwork(const MemoryProcess &process)
{
    return [process](ProbeNetwork::Lost lost) { return std::make_unique<MemoryNetwork>(process, std::move(lost)); };
}

MemoryLink::MemoryLink(MemoryProcess process, const InstanceKey &key, LinkOptions options)
    : m_process(std::move(process))
    , m_key(key)
    , m_options(std::move(options))
    , m_client(m_process.fleet, key, {.killed = m_process.killed},
               std::chrono::seconds(m_options.connectTimeoutSeconds))
{
}

AddressBook::Entry MemoryLink::known() const
{
    return m_options.addressBook ? m_options.addressBook->find(m_key) : AddressBook::Entry();
}

Status MemoryLink::open()
{
    if (opened())
        return Done{};
    const AddressBook::Entry entry = known();
    if (!entry.address.isEmpty())
        m_lastAddress = entry.address;
    BATON_CHECK(openRoute(*this, m_key, entry, m_options));
    m_lastAddress = m_dialled;
    return Done{};
}

Answer MemoryLink::askWithin(const QString &statements, Duration patience)
{
    const auto isGone = [this] { return m_process.killed->load(); };
    const Error gone{ErrorCode::LocalFault, u"the process was killed"_s, 0};
    m_interrupted = 0;
    const Status connected = isGone() ? Status(gone) : open();
    const bool changes = connected.ok() && m_process.aroundChange && m_process.fleet.changesServer(statements);
    if (changes)
        m_process.aroundChange(m_host, statements, false);
    VirtualTime::pass(200us);
    if (!connected.ok() || isGone())
        return {{}, connected.ok() ? gone : connected.error()};
    const qint64 id = m_client.id();
    m_client.send(statements);
    if (changes) {
        m_process.aroundChange(m_host, statements, true);
        VirtualTime::pass({}); // the process may be suspended now
    }
    Answer answer = m_client.receive(patience);
    m_interrupted = opened() ? 0 : quint64(id);
    return isGone() ? Answer{{}, gone} : answer;
}

Answer MemoryLink::ask(const QString &statements)
{
    return askWithin(statements, std::chrono::seconds(m_options.readTimeoutSeconds));
}

Status MemoryLink::execute(const QString &statement)
{
    const Answer answer = ask(statement);
    return answer.error ? Status(*answer.error) : Status(Done{});
}

bool MemoryLink::answersWithin(const QString &question, std::chrono::milliseconds patience)
{
    if (opened() && askWithin(question, patience).error)
        close();
    return opened().has_value();
}

/// Servers in memory come back without a moment in which they only listen, so there is no hurry.
bool MemoryLink::isReachable(Duration /*patience*/)
{
    MemoryFleet &fleet = m_process.fleet;
    const QString address = known().address;
    const bool is =
        !*m_process.killed && fleet.serverAt(address.isEmpty() ? fleet.lookUp(m_key).valueOr({}) : address).ok();
    if (!is)
        VirtualTime::pass(250ms);
    return is;
}

Result<ServerIdentity> MemoryLink::dial(const QString &host, bool /*readsIdentity*/)
{
    BATON_TRY(address, isIpAddress(host) ? Result<QString>(host) : m_process.fleet.lookUp(m_key));
    BATON_TRY(found, m_process.fleet.serverAt(address));
    m_dialled = address;
    m_host = found.hostname;
    m_client.leadTo({found.hostname, found.port});
    BATON_CHECK(m_client.open());
    return found;
}

LastAddress::Reply MemoryLink::tryLastAddress()
{
    using enum LastAddress::Reply;
    if (m_lastAddress.isEmpty())
        return Unknown;
    return m_process.fleet.serverAt(m_lastAddress).ok() ? Accepts : Refuses;
}

} // namespace baton::test
