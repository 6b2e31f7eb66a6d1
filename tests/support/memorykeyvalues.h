// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "server/publishing/keyvaluestore.h"

#include <atomic>
#include <mutex>

namespace baton::test {

/// A key-value store in memory. Any thread; it outlives what uses its destination.
class MemoryKeyValues
{
public:
    DestinationSpec destination(const QString &name = QStringLiteral("memory"), Duration recheck = 1h)
    {
        return {name, recheck, [this] { return std::make_unique<Client>(*this); }};
    }
    QString value(const QString &key) const
    {
        const std::lock_guard lock(m_mutex);
        return m_keys.value(key).text;
    }
    void put(const QString &key, const QString &text)
    {
        const std::lock_guard lock(m_mutex);
        m_keys.insert(key, {text, ++m_version});
    }
    /// `key=text` for each key that a client has written, in order.
    QStringList written() const
    {
        const std::lock_guard lock(m_mutex);
        return m_written;
    }

    std::atomic<bool> isAway = false;
    /// Both are set before the first client is made.
    std::function<void()> beforeWrite;
    QList<DestinationSpec> branches;

private:
    class Client final : public KeyValueStore
    {
    public:
        explicit Client(MemoryKeyValues &store) : m_store(store) {}
        Result<QList<DestinationSpec>> branches() override { return m_store.branches; }

    private:
        Result<Reading> read(const QStringList &) override
        {
            if (m_store.isAway)
                return Error{ErrorCode::Unreachable, QStringLiteral("connection refused")};
            const std::lock_guard lock(m_store.m_mutex);
            return m_store.m_keys;
        }
        Result<bool> write(const Pairs &pairs, const QString &guard, const Reading &before) override
        {
            if (m_store.beforeWrite)
                m_store.beforeWrite();
            const std::lock_guard lock(m_store.m_mutex);
            if (m_store.m_keys.value(guard).version != before.value(guard).version)
                return false;
            for (const auto &[key, text] : pairs) {
                m_store.m_keys.insert(key, {text, ++m_store.m_version});
                m_store.m_written << key + u'=' + text;
            }
            return true;
        }
        MemoryKeyValues &m_store;
    };

    mutable std::mutex m_mutex;
    KeyValueStore::Reading m_keys;
    QStringList m_written;
    qint64 m_version = 0;
};

} // namespace baton::test
