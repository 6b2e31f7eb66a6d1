// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "app/models/storemodel.h"

namespace baton {

/// A master of `cluster` that a recovery has replaced, and that answers again without replicating. Properties: app/README.md.
class ReturnedMaster : public QObject, public QQmlParserStatus, public StoreListener
{
    Q_OBJECT
    Q_INTERFACES(QQmlParserStatus)
    QML_ELEMENT
    Q_PROPERTY(QString cluster MEMBER m_cluster NOTIFY clusterChanged)
    Q_PROPERTY(QString key MEMBER m_key NOTIFY keyChanged)
    Q_PROPERTY(bool wasSwitchover MEMBER m_wasSwitchover NOTIFY keyChanged)

public:
    ReturnedMaster()
    {
        connect(this, &ReturnedMaster::clusterChanged, this, [this] { refresh({}); });
    }
    void classBegin() override {}
    void componentComplete() override { listenTo(storeOf(this), kPauseMs); }

Q_SIGNALS:
    void clusterChanged();
    void keyChanged();

private:
    static constexpr int kPauseMs = 100;
    void refresh(const Changes &changes) override;

    QString m_cluster, m_key;
    bool m_wasSwitchover = false;
};

} // namespace baton
