// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QMap>
#include <QSet>
#include <QString>
#include <mutex>
#include <optional>

namespace baton {

/// The open plans that this process runs, which the search for abandoned plans leaves alone. Any thread.
class PlanClaims
{
public:
    /// False when this process runs it already. release() ends the claim.
    bool claim(const QString &uid)
    {
        const std::lock_guard lock(m_mutex);
        if (m_claimed.contains(uid))
            return false;
        m_claimed.insert(uid);
        return true;
    }
    void release(const QString &uid)
    {
        const std::lock_guard lock(m_mutex);
        m_claimed.remove(uid);
    }

    /// For NodeReport::rebuildHooks. Without a value, the plan is taken off that list.
    void noteRebuildHooks(const QString &uid, std::optional<bool> haveSucceeded)
    {
        const std::lock_guard lock(m_mutex);
        if (haveSucceeded)
            m_rebuildHooks.insert(uid, *haveSucceeded);
        else
            m_rebuildHooks.remove(uid);
    }
    QMap<QString, bool> rebuildHooks()
    {
        const std::lock_guard lock(m_mutex);
        return m_rebuildHooks;
    }

private:
    std::mutex m_mutex; ///< guards the rest
    QSet<QString> m_claimed;
    QMap<QString, bool> m_rebuildHooks;
};

/// Claims a plan for as long as it lives.
class PlanClaim
{
public:
    PlanClaim(PlanClaims &claims, const QString &uid) : m_claims(claims), m_uid(uid) { m_claims.claim(uid); }
    ~PlanClaim() { release(); }
    PlanClaim(const PlanClaim &) = delete;
    PlanClaim &operator=(const PlanClaim &) = delete;

    /// Lets go early; a later claim of the same plan is not touched.
    void release()
    {
        if (std::exchange(m_isHeld, false))
            m_claims.release(m_uid);
    }

private:
    PlanClaims &m_claims;
    const QString m_uid;
    bool m_isHeld = true;
};

} // namespace baton
