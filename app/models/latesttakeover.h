// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "app/models/storemodel.h"

namespace baton {

/// A takeover that the user still has to be told about.
struct Takeover {
    KnownRecovery recovery;
    int others = 0; ///< of the same kind

    friend bool operator==(const Takeover &a, const Takeover &b);
};

/// The most important takeover: first unacknowledged ones, then planned
/// switches; of these the newest. Failovers are told for a day, switches for ten minutes. Pure.
std::optional<Takeover> latestTakeover(const FleetState &state, LocalMs now);

/// latestTakeover() for QML. Properties: app/README.md.
class LatestTakeover : public QObject, public QQmlParserStatus, public StoreListener
{
    Q_OBJECT
    Q_INTERFACES(QQmlParserStatus)
    QML_ELEMENT
    Q_PROPERTY(QString uid READ uid NOTIFY changed)
    Q_PROPERTY(QString failedKey READ failedKey NOTIFY changed)
    Q_PROPERTY(QString successorKey READ successorKey NOTIFY changed)
    Q_PROPERTY(QVariant endedMs READ endedMs NOTIFY changed)
    Q_PROPERTY(bool acknowledged READ acknowledged NOTIFY changed)
    Q_PROPERTY(int others READ others NOTIFY changed)

public:
    void classBegin() override {}
    void componentComplete() override { listenTo(storeOf(this), kPauseMs); }

    /// Empty while there is nothing to tell.
    QString uid() const { return m_told.recovery.uid; }
    QString failedKey() const { return m_told.recovery.failedKey; }
    QString successorKey() const { return m_told.recovery.successorKey; }
    QVariant endedMs() const;
    bool acknowledged() const { return m_told.recovery.acknowledged; }
    int others() const { return m_told.others; }

Q_SIGNALS:
    void changed();

protected:
    void refresh(const Changes &changes) override;

private:
    static constexpr int kPauseMs = 100;
    Takeover m_told;
};

} // namespace baton
