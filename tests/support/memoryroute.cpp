// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "tests/support/memoryroute.h"

namespace baton::test {

MemoryRoute::MemoryRoute(MemoryFleet &fleet, InstanceKey key, LinkOptions options)
    : m_fleet(fleet)
    , m_key(std::move(key))
    , m_options(std::move(options))
{
}

AddressBook::Entry MemoryRoute::known() const
{
    return m_options.addressBook ? m_options.addressBook->find(m_key) : AddressBook::Entry();
}

Status MemoryRoute::open()
{
    if (m_server)
        return Done{};
    const AddressBook::Entry entry = known();
    if (!entry.address.isEmpty())
        m_lastAddress = entry.address;
    BATON_CHECK(openRoute(*this, m_key, entry, m_options));
    m_lastAddress = m_dialled;
    return Done{};
}

Answer MemoryRoute::ask(const QString &statements)
{
    if (const Status connected = open(); !connected.ok())
        return {{}, connected.error()};
    Answer answer = m_server->ask(statements);
    if (answer.error && answer.error->code == ErrorCode::Unreachable)
        close();
    return answer;
}

Status MemoryRoute::execute(const QString &statement)
{
    const Answer answer = ask(statement);
    return answer.error ? Status(*answer.error) : Status(Done{});
}

bool MemoryRoute::isReachable(Duration /*patience*/)
{
    const QString address = known().address;
    return m_fleet.serverAt(address.isEmpty() ? m_fleet.lookUp(m_key).valueOr({}) : address).ok();
}

Result<ServerIdentity> MemoryRoute::dial(const QString &host, bool /*readsIdentity*/)
{
    BATON_TRY(address, isIpAddress(host) ? Result<QString>(host) : m_fleet.lookUp(m_key));
    BATON_TRY(found, m_fleet.serverAt(address));
    m_dialled = address;
    m_server = m_fleet.connect({found.hostname, found.port});
    return found;
}

LastAddress::Reply MemoryRoute::tryLastAddress()
{
    using enum LastAddress::Reply;
    if (m_lastAddress.isEmpty())
        return Unknown;
    return m_fleet.serverAt(m_lastAddress).ok() ? Accepts : Refuses;
}

} // namespace baton::test
