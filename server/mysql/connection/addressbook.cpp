// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "server/mysql/connection/addressbook.h"

namespace baton {

AddressBook::Entry AddressBook::find(const InstanceKey &key) const
{
    const std::lock_guard lock(m_mutex);
    return m_entries.value(key);
}

bool AddressBook::isKnownElsewhere(const InstanceKey &key, const ServerIdentity &identity) const
{
    const std::lock_guard lock(m_mutex);
    return identity.isKnown()
        && std::any_of(m_entries.constKeyValueBegin(), m_entries.constKeyValueEnd(),
                       [&](const auto &one) { return one.first != key && one.second.identity.isSameAs(identity); });
}

void AddressBook::note(const InstanceKey &key, const QString &address, const ServerIdentity &identity)
{
    const std::lock_guard lock(m_mutex);
    Entry &entry = m_entries[key];
    entry.address = address;
    entry.identity = identity;
}

void AddressBook::noteStaleName(const InstanceKey &key)
{
    constexpr Duration kLongerThanTtl = 5min;
    const std::lock_guard lock(m_mutex);
    m_entries[key].nameIsStale = QDeadlineTimer(kLongerThanTtl);
}

void AddressBook::noteRoundTrip(const InstanceKey &key, Duration roundTrip)
{
    const std::lock_guard lock(m_mutex);
    m_entries[key].roundTrip = roundTrip - roundTrip % kRoundTripUnit;
}

void AddressBook::remove(const InstanceKey &key)
{
    const std::lock_guard lock(m_mutex);
    m_entries.remove(key);
}

} // namespace baton
