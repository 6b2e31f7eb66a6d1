// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/desktop/desktop.h"

#include <QCoreApplication>
#include <QDBusConnection>
#include <QDBusMessage>
#include <QDBusPendingCallWatcher>
#include <QDBusPendingReply>
#include <QProcess>
#include <QWindow>

namespace baton {

using namespace Qt::StringLiterals;

static const QString kNotifications = u"org.freedesktop.Notifications"_s;
static const QString kNotificationsPath = u"/org/freedesktop/Notifications"_s;

Desktop::Desktop(QWindow &window) : m_window(window)
{
    connect(&window, SIGNAL(noticed(QString, QString, QString, bool)), this,
            SLOT(notify(QString, QString, QString, bool)));
    connect(&window, SIGNAL(anotherWindowAsked()), this, SLOT(startAnotherConsole()));
}

void Desktop::notify(const QString &topic, const QString &title, const QString &text, bool isUrgent)
{
    QDBusConnection bus = QDBusConnection::sessionBus();
    if (!m_hearsClicks)
        m_hearsClicks = bus.connect(kNotifications, kNotificationsPath, kNotifications, u"ActionInvoked"_s, this,
                                    SLOT(openNotified(uint)));
    // A critical one stays until it is dismissed.
    const QVariantMap hints{{u"urgency"_s, QVariant::fromValue(uchar(isUrgent ? 2 : 1))},
                            {u"desktop-entry"_s, u"baton-console"_s}};
    const QStringList actions{u"default"_s, u"Baton"_s};
    constexpr int kDesktopsTimeout = -1;
    QDBusMessage call = QDBusMessage::createMethodCall(kNotifications, kNotificationsPath, kNotifications, u"Notify"_s);
    call.setArguments(
        {u"Baton"_s, m_ids.value(topic), QString(), title, text.toHtmlEscaped(), actions, hints, kDesktopsTimeout});
    auto *watcher = new QDBusPendingCallWatcher(bus.asyncCall(call), this);
    connect(watcher, &QDBusPendingCallWatcher::finished, this, [this, watcher, topic] {
        if (const QDBusPendingReply<uint> reply = *watcher; reply.isValid())
            m_ids.insert(topic, reply.value());
        watcher->deleteLater();
    });
}

void Desktop::openNotified(uint id)
{
    const QStringList topics = m_ids.keys(id);
    if (!topics.isEmpty())
        QMetaObject::invokeMethod(&m_window, "openNotice", Q_ARG(QVariant, topics.first()));
}

void Desktop::startAnotherConsole()
{
    QProcess console;
    console.setProgram(QCoreApplication::applicationFilePath());
    console.setStandardInputFile(QProcess::nullDevice());
    console.setStandardOutputFile(QProcess::nullDevice());
    if (!console.startDetached())
        qWarning("baton-console: cannot start %s: %s", qPrintable(console.program()),
                 qPrintable(console.errorString()));
}

} // namespace baton
