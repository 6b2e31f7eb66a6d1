// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "app/models/storemodel.h"

namespace baton {

/// The newest change that another operator has made, or is making, as far as the feed has told. Properties: app/README.md.
class ForeignChange : public QObject, public QQmlParserStatus, public StoreListener
{
    Q_OBJECT
    Q_INTERFACES(QQmlParserStatus)
    QML_ELEMENT
    Q_PROPERTY(QStringList own MEMBER m_own NOTIFY ownChanged)
    Q_PROPERTY(QVariant latest MEMBER m_latest NOTIFY latestChanged)

public:
    void classBegin() override {}
    void componentComplete() override { listenTo(storeOf(this)); }

Q_SIGNALS:
    void ownChanged();
    void latestChanged();

private:
    void refresh(const Changes &changes) override;

    QStringList m_own; ///< the hash of each plan that was confirmed here
    QVariant m_latest = QVariant::fromValue(nullptr);
};

} // namespace baton
