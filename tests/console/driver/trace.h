// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "app/console.h"

#include <QJsonObject>
#include <QSocketNotifier>

class QQuickItem;
class QQuickWindow;

namespace baton {

/// Lets tests see and steer the console (`--trace`): after every frame that differs from the one before, one JSON line
/// on standard output says what is on the screen, read from the drawn items, not from the models.
/// Lines on standard input are commands: `page NAME`, `open CLUSTER`, `select KEY`, `theme NAME`, `language CODE`,
/// `type ITEM TEXT`, `press ITEM`, `mouse down|move|up X Y`, `size WIDTH HEIGHT`, `glide MILLISECONDS`, `watch PREFIX`, `quit`.
/// `shot FILE`, `where ITEM` and `check` each get a line in response, with the member `shot`, `where` or `faults`.
class Trace final : public QObject
{
    Q_OBJECT

public:
    /// Owned by the window.
    Trace(QQuickWindow &window, Console &console);

private:
    void look();
    QJsonObject drawn() const;
    struct Seen {
        QJsonObject servers;
        QJsonArray clusters, errors;
        QJsonObject plan;
        QJsonObject watched; ///< the text of each item whose name begins as a `watch` command said
        bool held = false;   ///< automatic recoveries are shown as switched off
        QString dialog;      ///< the title of the one that is open
        QString verdict;     ///< the fleet's summary in the strip on top
        QString takeover;    ///< the text of the banner; empty without one
        QString node;        ///< the text of the banner about the node; empty without one
    };
    void collect(const QQuickItem &item, Seen &seen) const;
    void touch(const QString &command, const QString &name, const QString &text);
    void locate(const QString &name);
    void mouse(const QString &action, const QPointF &at);
    void checkTexts();
    void readCommands();
    void obey(const QString &command, const QString &argument);
    void print(const QJsonObject &line);

    QQuickWindow &m_window;
    Console &m_console;
    QObject &m_navigation, &m_theme;
    QSocketNotifier m_input;
    QByteArray m_unread, m_last;
    QStringList m_watched;
    Qt::MouseButton m_held = Qt::NoButton;
};

} // namespace baton
