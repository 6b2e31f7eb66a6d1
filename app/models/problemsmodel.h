// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "app/models/findingsmodel.h"

namespace baton {

/// Every problem and every server in downtime, by urgency, with filters. Properties: app/README.md.
class ProblemsModel : public FindingsModel
{
    Q_OBJECT
    QML_ELEMENT
    Q_PROPERTY(QString alias MEMBER m_alias NOTIFY filterChanged)
    Q_PROPERTY(QString dataCenter MEMBER m_dataCenter NOTIFY filterChanged)
    Q_PROPERTY(QString owner MEMBER m_owner NOTIFY filterChanged)
    Q_PROPERTY(QStringList aliases MEMBER m_aliases NOTIFY choicesChanged)
    Q_PROPERTY(QStringList dataCenters MEMBER m_dataCenters NOTIFY choicesChanged)
    Q_PROPERTY(QStringList owners MEMBER m_owners NOTIFY choicesChanged)

public:
    ProblemsModel() { connect(this, &ProblemsModel::filterChanged, this, &ProblemsModel::reread); }

Q_SIGNALS:
    void filterChanged();
    void choicesChanged();

private:
    QList<Trouble> shown() override;

    QString m_alias, m_dataCenter, m_owner;
    QStringList m_aliases, m_dataCenters, m_owners;
};

} // namespace baton
