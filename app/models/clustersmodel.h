// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "app/models/storemodel.h"
#include "app/state/facts.h"

namespace baton {

/// One row per cluster, the worst first, then by alias. Roles: app/README.md.
class ClustersModel : public StoreModel
{
    Q_OBJECT
    QML_ELEMENT
    Q_PROPERTY(QString filter READ filter WRITE setFilter NOTIFY filterChanged)
    Q_PROPERTY(QString only READ only WRITE setOnly NOTIFY onlyChanged)
    Q_PROPERTY(int total READ total NOTIFY totalChanged)

public:
    ClustersModel();

    int rowCount(const QModelIndex &parent) const override { return parent.isValid() ? 0 : int(m_rows.size()); }
    QVariant data(const QModelIndex &index, int role) const override;

    QString filter() const { return m_filter; }
    void setFilter(const QString &filter);
    /// Once set, only the cluster with that name, or else that alias, is listed.
    QString only() const { return m_only.value_or(QString()); }
    void setOnly(const QString &cluster);
    int total() const { return int(m_all.size()); }
    /// -1 when the cluster is unknown or filtered out.
    Q_INVOKABLE int indexOf(const QString &name) const;

Q_SIGNALS:
    void filterChanged();
    void onlyChanged();
    void totalChanged();

protected:
    void refresh(const Changes &changes) override;

private:
    bool matches(const ClusterSummary &cluster) const;
    void showFiltered();

    std::optional<QString> m_only;
    QString m_filter;
    QHash<QString, ClusterSummary> m_all;
    QList<ClusterSummary> m_rows;
};

} // namespace baton
