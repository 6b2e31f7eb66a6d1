// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "app/state/digest.h"
#include "app/state/reducer.h"

#include <QJsonObject>
#include <QObject>
#include <QTimer>
#include <functional>

namespace baton {

/// The console's one state. Tells the models about changes at most once per frame, however many messages came. Main thread.
class Store final : public QObject
{
    Q_OBJECT

public:
    using WallMs = std::function<LocalMs()>;
    static constexpr int kFrameMs = 16;

    /// `now` is this machine's wall clock.
    explicit Store(WallMs now);

    const FleetState &state() const { return m_state; }
    LocalMs now() const { return m_now(); }

    /// The summary of a cluster; the reference holds until the state changes.
    const ClusterDigest &digest(const QString &cluster) { return m_digests.of(m_state, cluster); }

    /// Applies a message; models hear of it within a frame.
    Applied take(const QByteArray &message);
    /// Completes a cluster that is known from a summary.
    void takeDetails(const QJsonObject &details);
    /// Puts another state in its place, and tells the models at once.
    void replace(FleetState state);
    /// Forgets everything.
    void clear();
    /// Tells the models at once; for tests and pictures.
    void flush();

Q_SIGNALS:
    void changed(const baton::Changes &changes);

private:
    void note(const Changes &changes);

    const WallMs m_now;
    FleetState m_state;
    Digests m_digests;
    Changes m_pending;
    QTimer m_frame;
};

} // namespace baton
