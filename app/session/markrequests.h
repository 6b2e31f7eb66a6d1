// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "app/session/serverrequests.h"

namespace baton {

/// Sets marks of servers other than downtimes and tags. Properties: app/README.md.
class MarkRequests : public baton::ServerRequests
{
    Q_OBJECT
    QML_ELEMENT
    Q_PROPERTY(QString promotionRule READ promotionRule NOTIFY refreshed)
    Q_PROPERTY(int lockedCount READ lockedCount NOTIFY refreshed)

public:
    /// The rule that all of the servers have; empty when they differ.
    QString promotionRule() const { return m_promotionRule; }
    /// How many of the servers are in maintenance.
    int lockedCount() const { return int(m_locked.size()); }

    /// `prefer`, `neutral`, `prefer_not` or `must_not`.
    Q_INVOKABLE void setPromotionRule(const QString &rule);
    Q_INVOKABLE void beginMaintenance(const QString &owner, const QString &reason);
    /// Ends it on those of the servers that are in maintenance.
    Q_INVOKABLE void endMaintenance();
    Q_INVOKABLE void forget();
    /// Allows the next recovery of its cluster. `keys` holds the failed server, to name it when the request is refused.
    Q_INVOKABLE void acknowledge(const QString &uid, const QString &reason);
    /// Switches the automatic recoveries of all clusters on or off; `keys` is not used.
    Q_INVOKABLE void switchRecoveries(bool on);
    /// An empty alias withdraws the one that an operator gave. `keys` do not matter.
    Q_INVOKABLE void setAlias(const QString &cluster, const QString &alias);
    /// Any request that is about no single server; `path` follows `/api/`.
    Q_INVOKABLE void request(const QStringList &path, const QVariantMap &query);

Q_SIGNALS:
    void refreshed();

protected:
    void refresh(const Changes &changes) override;

private:
    QString m_promotionRule;
    QList<InstanceKey> m_locked;
};

} // namespace baton
