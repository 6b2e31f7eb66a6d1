// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "tests/unit/simulation/memorylife.h"

namespace baton::test {

using namespace Qt::StringLiterals;

/// While the fault of the step lasts, the cluster must come to rest as after any other step.
void MemoryLife::expectOneWriter(const QString &situation)
{
    write();
    if (const QString wrong = rest(); !wrong.isEmpty() && m_rules.violations.isEmpty())
        m_rules.violations << u"%1: %2"_s.arg(situation, wrong);
}

/// A server that is down starts at another address, and DNS follows.
QString MemoryLife::renumber(const QString &server, const QString & /*other*/)
{
    m_world.servers.with(server, [this](MemoryServer &one) {
        if (!one.runs)
            one.ip = one.dnsRecord = u"10.0.1.%1"_s.arg(++m_addresses);
    });
    return boot(server, {});
}

/// The master dies and loses its name. It returns at its address, still without a name.
QString MemoryLife::unname(const QString &server, const QString & /*other*/)
{
    awaitReadiness();
    m_world.servers.with(server, [](MemoryServer &one) { one.dnsRecord.clear(); });
    (void)kill(server, {});
    expectOneWriter(u"the dead master has no name"_s);
    (void)boot(server, {});
    expectOneWriter(u"the old master is back without a name"_s);
    m_world.servers.with(server, [](MemoryServer &one) { one.dnsRecord = one.ip; });
    return {};
}

/// The master dies while no look-up succeeds.
QString MemoryLife::silenceDns(const QString &server, const QString & /*other*/)
{
    awaitReadiness();
    m_world.servers.isNameServerSilent = true;
    (void)kill(server, {});
    expectOneWriter(u"the name server is silent"_s);
    m_world.servers.isNameServerSilent = false;
    return {};
}

/// The master dies, and this replica gets its address, to which both names lead.
QString MemoryLife::takeAddress(const QString &server, const QString & /*other*/)
{
    awaitReadiness();
    const QString master = look().master;
    const QString address = m_world.servers.state(master).ip;
    (void)kill(master, {});
    m_world.servers.with(master, [this](MemoryServer &one) { one.ip = u"10.0.1.%1"_s.arg(++m_addresses); });
    m_world.servers.with(server, [&address](MemoryServer &one) { one.ip = one.dnsRecord = address; });
    expectOneWriter(u"a replica has the dead master's address"_s);
    VirtualTime::pass(5s);
    expectOneWriter(u"the dead master's name leads to another server"_s);
    m_world.servers.with(master, [](MemoryServer &one) { one.dnsRecord = one.ip; });
    return {};
}

} // namespace baton::test
