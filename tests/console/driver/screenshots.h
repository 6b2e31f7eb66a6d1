// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "app/console.h"
#include "tests/qml/longertexts.h"

#include <QQuickWindow>

namespace baton {

/// Renders every picture of Album.qml, in both themes and all languages, into a folder:
/// `NAME-THEME-LANGUAGE.png`; the language `long` is English with 40 % longer texts. The demonstration stands still meanwhile.
class Screenshots final : public QObject
{
    Q_OBJECT

public:
    /// Owned by the window. Ends the program when all are taken, with 1 when one could not be written.
    Screenshots(QQuickWindow &window, Console &console, QString folder);

private:
    struct Shot {
        QString name, theme, language;
    };
    void start();
    void prepare();
    void frameShown();
    void take();

    QQuickWindow &m_window;
    Console &m_console;
    QObject *m_album = nullptr;
    const QString m_folder;
    LongerTexts m_longer;
    QList<Shot> m_left;
    QImage m_before;
    int m_frames = 0;
    QTimer m_pace;
};

} // namespace baton
