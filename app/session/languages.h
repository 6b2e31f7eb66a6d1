// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QHash>
#include <QObject>
#include <QTranslator>
#include <QVariantList>
#include <QtQml/qqmlregistration.h>

class QJSEngine;
class QQmlEngine;
class QSettings;

namespace baton {

/// The languages of the console, and which one it speaks; changes while it runs. Properties: app/README.md.
class Languages final : public QObject
{
    Q_OBJECT
    QML_ELEMENT
    QML_SINGLETON
    Q_PROPERTY(QVariantList available READ available CONSTANT)
    Q_PROPERTY(QString current READ current WRITE setCurrent NOTIFY currentChanged)

public:
    /// The settings keep the user's choice and outlive this.
    explicit Languages(QSettings &settings);
    ~Languages() override;
    static Languages *create(QQmlEngine *engine, QJSEngine *);

    QVariantList available() const;
    QString current() const { return m_current; }
    /// Ignores codes that are not in `available`.
    void setCurrent(const QString &code);
    /// Changes the language without remembering it.
    void use(const QString &code);

    /// A fixed text of the service in the current language; any other text as it is.
    Q_INVOKABLE QString said(const QString &english) const { return m_byEnglish.value(english, english); }
    /// The text of a message's code, with its placeholders. Empty for a name that is unknown.
    Q_INVOKABLE QString pattern(const QString &code) const
    {
        return m_byName.value(code, code.contains(u'%') ? said(code) : QString());
    }
    /// The available language that fits best to those a system prefers (`zh-Hant-TW`, `en-GB`…), in order of preference.
    static QString bestOf(const QStringList &preferred);

Q_SIGNALS:
    /// All texts have to be translated again.
    void currentChanged();

private:
    QSettings &m_settings;
    QString m_current;
    QTranslator m_translator;
    QHash<QString, QString> m_byEnglish, m_byName;
};

void giveLanguages(QQmlEngine &engine, Languages &languages);

} // namespace baton
