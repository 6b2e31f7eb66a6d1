// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "tests/console/driver/screenshots.h"

#include <QCoreApplication>
#include <QCursor>
#include <QDir>
#include <QQmlComponent>
#include <QQmlEngine>
#include <QScreen>
#include <cstdio>

namespace baton {

namespace {

constexpr int kPaceMs = 60;
/// A page that is shown for the first time is laid out in its second frame.
constexpr int kLeastLooks = 3;
/// A picture that still changes after this many looks is taken as it is: it may contain a running clock.
constexpr int kMostLooks = 40;
const QString kLong = QStringLiteral("long");

} // namespace

Screenshots::Screenshots(QQuickWindow &window, Console &console, QString folder)
    : QObject(&window)
    , m_window(window)
    , m_console(console)
    , m_folder(std::move(folder))
{
    m_pace.setInterval(kPaceMs);
    connect(&m_pace, &QTimer::timeout, this, &Screenshots::frameShown);
    QTimer::singleShot(0, this, &Screenshots::start);
}

void Screenshots::start()
{
    if (!QDir().mkpath(m_folder)) {
        std::fprintf(stderr, "console-driver: cannot create the directory %s\n", qPrintable(m_folder));
        QCoreApplication::exit(1);
        return;
    }
    QQmlComponent album(qmlEngine(&m_window), QUrl(QStringLiteral("qrc:/Album.qml")));
    m_album = album.createWithInitialProperties({{QStringLiteral("window"), QVariant::fromValue(&m_window)}});
    if (!m_album) {
        std::fprintf(stderr, "console-driver: %s", qPrintable(album.errorString()));
        QCoreApplication::exit(1);
        return;
    }
    m_album->setParent(this);
    // The pointer must not hover over anything.
    QCursor::setPos(m_window.screen()->geometry().bottomRight());
    const QStringList chosen = qEnvironmentVariable("BATON_ALBUM").split(u',', Qt::SkipEmptyParts);
    const QStringList names = chosen.isEmpty() ? m_album->property("names").toStringList() : chosen;
    for (const QVariant &language : m_console.languages.available()) {
        for (const char *theme : {"dark", "light"}) {
            for (const QString &name : names)
                m_left << Shot{name, QString::fromLatin1(theme), language.toMap()[QStringLiteral("code")].toString()};
        }
    }
    for (const QString &name : names)
        m_left << Shot{name, QStringLiteral("light"), kLong};
    prepare();
}

void Screenshots::prepare()
{
    if (m_left.isEmpty()) {
        QCoreApplication::exit(0);
        return;
    }
    const Shot &shot = m_left.constFirst();
    if (shot.language != kLong) {
        if (m_console.languages.current() != shot.language)
            m_console.languages.use(shot.language);
    } else if (m_console.languages.current() != u"en") {
        QCoreApplication::installTranslator(&m_longer);
        m_console.languages.use(QStringLiteral("en"));
    }
    m_window.setProperty("theme", shot.theme);
    QMetaObject::invokeMethod(m_album, "show", Q_ARG(QVariant, shot.name));
    m_before = {};
    m_frames = 0;
    m_pace.start();
}

/// A picture is finished when two successive looks at it are equal.
void Screenshots::frameShown()
{
    const QImage now = m_window.grabWindow();
    const bool settled = !m_before.isNull() && now == m_before;
    m_before = now;
    ++m_frames;
    if ((settled && m_frames >= kLeastLooks) || m_frames >= kMostLooks)
        take();
}

void Screenshots::take()
{
    m_pace.stop();
    const Shot shot = m_left.takeFirst();
    const QString file =
        QDir(m_folder).filePath(QStringLiteral("%1-%2-%3.png").arg(shot.name, shot.theme, shot.language));
    if (!m_before.save(file)) {
        std::fprintf(stderr, "console-driver: cannot write %s\n", qPrintable(file));
        QCoreApplication::exit(1);
        return;
    }
    std::printf("%s\n", qPrintable(file));
    prepare();
}

} // namespace baton
