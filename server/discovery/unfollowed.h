// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "model/base/time.h"
#include "model/topology/instancekey.h"

#include <QHash>

namespace baton {

/// Servers that are not followed for a while, although others refer to them: those that were forgotten, and strangers that did not answer.
class Unfollowed
{
public:
    void forget(const InstanceKey &key, Mono until) { m_forgotten.insert(key, until); }
    /// Takes forget() back.
    void remember(const InstanceKey &key) { m_forgotten.remove(key); }
    bool isForgotten(const InstanceKey &key, Mono now) const { return now < m_forgotten.value(key, kNever); }

    /// Unlike a forgotten server, it becomes known if it answers after all.
    void noteSilent(const InstanceKey &stranger, Mono until) { m_silent.insert(stranger, until); }
    bool has(const InstanceKey &key, Mono now) const
    {
        return isForgotten(key, now) || now < m_silent.value(key, kNever);
    }

    /// Frees the memory of what has ended.
    void tidy(Mono now)
    {
        const auto hasEnded = [now](const auto &entry) { return entry.value() <= now; };
        m_forgotten.removeIf(hasEnded);
        m_silent.removeIf(hasEnded);
    }

private:
    QHash<InstanceKey, Mono> m_forgotten; ///< until when
    QHash<InstanceKey, Mono> m_silent;
};

} // namespace baton
