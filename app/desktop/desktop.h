// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QHash>
#include <QObject>

class QWindow;

namespace baton {

/// Does on the desktop what the window asks for by its signals: notifications (org.freedesktop.Notifications), and another console.
/// Only the program has one, so that tests of the window leave the desktop alone.
class Desktop final : public QObject
{
    Q_OBJECT

public:
    /// `window` is Main.qml, and outlives this.
    explicit Desktop(QWindow &window);

private Q_SLOTS:
    /// Replaces the notification of the same topic. Without a notification service nothing happens.
    void notify(const QString &topic, const QString &title, const QString &text, bool isUrgent);
    void openNotified(uint id);
    /// A process of its own: each service has its own state, shortcuts and language, and outlives the other windows.
    void startAnotherConsole();

private:
    QWindow &m_window;
    QHash<QString, uint> m_ids; ///< of the latest notification, by topic
    bool m_hearsClicks = false;
};

} // namespace baton
