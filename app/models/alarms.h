// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "app/models/storemodel.h"

namespace baton {

/// Tells once of each critical problem that comes while the console is connected. Signals: app/README.md.
class Alarms : public QObject, public QQmlParserStatus, public StoreListener
{
    Q_OBJECT
    Q_INTERFACES(QQmlParserStatus)
    QML_ELEMENT

public:
    void classBegin() override {}
    void componentComplete() override { listenTo(storeOf(this), kPauseMs); }

Q_SIGNALS:
    /// `alarms`: `{key, title, clusterAlias, state, code, sentence}` of each, worst first.
    void raised(const QVariantList &alarms);
    /// A failover has ended, well or not.
    void recoveryEnded(const QString &failedKey, const QString &successorKey, bool hasSucceeded);

protected:
    void refresh(const Changes &changes) override;

private:
    void tellFindings(bool isNews);
    void tellRecoveries(bool isNews);

    static constexpr int kPauseMs = 500;
    bool m_hadPicture = false;
    QSet<QString> m_standing; ///< key and code of the critical problems
    QSet<QString> m_ended;    ///< the uids of the recoveries that have ended
};

} // namespace baton
