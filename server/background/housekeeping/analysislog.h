// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "server/core/events.h"
#include "server/store/recoveries/analysistable.h"
#include "server/store/writebehind.h"

#include <QHash>
#include <atomic>
#include <mutex>

namespace baton {

/// Records how the analysis of each server with replicas changes. That is written on the store's thread: publish() does not wait for it.
class AnalysisLog final : public EventSink
{
public:
    /// Entries older than `keep` are deleted now and then (UnseenInstanceForgetHours).
    AnalysisLog(Database &database, WriteBehind &store, const Clock &clock, Duration keep)
        : m_table(database)
        , m_store(store)
        , m_clock(clock)
        , m_keep(keep)
    {
    }
    void publish(Event event) override;
    /// Every second: deletes old entries. On the active node it also
    /// records the end of problems that a former process left open and this one does not find.
    void tick(bool leads);
    /// A new `keep`, from the next deletion on. Any thread.
    void reconfigure(Duration keep) { m_keep = keep; }

private:
    void note(const InstanceKey &key, AnalysisCode code);
    void write(const InstanceKey &key, AnalysisCode code, Wall at);
    Status endLeft();

    AnalysisTable m_table;
    WriteBehind &m_store;
    const Clock &m_clock;
    std::atomic<Duration> m_keep;
    std::mutex m_mutex;
    QHash<InstanceKey, AnalysisCode> m_noted; ///< what was passed on last; guarded by m_mutex
    const Mono m_started = m_clock.now();
    // Used by tick() alone.
    Mono m_nextPurge = kNever;
    bool m_endedLeft = false;
};

} // namespace baton
