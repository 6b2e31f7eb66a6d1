// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QObject>
#include <QSettings>
#include <QtQml/qqmlregistration.h>

class QJSEngine;
class QQmlEngine;

namespace baton {

/// How a person likes the window, kept between starts. Properties: app/README.md.
class Preferences final : public QObject
{
    Q_OBJECT
    QML_ELEMENT
    QML_SINGLETON
    Q_PROPERTY(QString theme READ theme WRITE setTheme NOTIFY themeChanged)
    Q_PROPERTY(int windowWidth READ windowWidth WRITE setWindowWidth NOTIFY windowChanged)
    Q_PROPERTY(int windowHeight READ windowHeight WRITE setWindowHeight NOTIFY windowChanged)
    Q_PROPERTY(bool maximized READ maximized WRITE setMaximized NOTIFY windowChanged)
    Q_PROPERTY(bool notifies READ notifies WRITE setNotifies NOTIFY windowChanged)
    Q_PROPERTY(QString owner READ owner WRITE setOwner NOTIFY ownerChanged)
    Q_PROPERTY(QStringList reasons READ reasons NOTIFY reasonsChanged)

public:
    /// The settings outlive it.
    explicit Preferences(QSettings &settings) : m_settings(settings) {}
    static Preferences *create(QQmlEngine *engine, QJSEngine *);

    /// `dark`, `light`, or empty: as the system has it.
    QString theme() const;
    /// Any other text means the system's theme.
    void setTheme(const QString &theme);
    /// 0 until a size was stored.
    int windowWidth() const { return m_settings.value(kWidth).toInt(); }
    int windowHeight() const { return m_settings.value(kHeight).toInt(); }
    bool maximized() const { return m_settings.value(kMaximized).toBool(); }
    void setWindowWidth(int width) { keep(kWidth, width); }
    void setWindowHeight(int height) { keep(kHeight, height); }
    void setMaximized(bool maximized) { keep(kMaximized, maximized); }
    /// Whether failures are told on the desktop while the window is in the background.
    bool notifies() const { return m_settings.value(kNotifies, true).toBool(); }
    void setNotifies(bool notifies) { keep(kNotifies, notifies); }

    /// The name under which changes are recorded; at first that of the system's user.
    QString owner() const;
    void setOwner(const QString &owner);
    /// The reasons given so far, the latest first.
    QStringList reasons() const;
    Q_INVOKABLE void noteReason(const QString &reason);

Q_SIGNALS:
    void themeChanged();
    void windowChanged();
    void ownerChanged();
    void reasonsChanged();

private:
    void keep(const QString &name, const QVariant &value);

    static inline const QString kWidth = QStringLiteral("ui/windowWidth");
    static inline const QString kHeight = QStringLiteral("ui/windowHeight");
    static inline const QString kMaximized = QStringLiteral("ui/maximized");
    static inline const QString kNotifies = QStringLiteral("ui/notifies");

    QSettings &m_settings;
};

void givePreferences(QQmlEngine &engine, Preferences &preferences);

} // namespace baton
