// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/session/languages.h"

#include <QCoreApplication>
#include <QFile>
#include <QLocale>
#include <QQmlEngine>
#include <QSettings>

namespace baton {

namespace {

struct Language {
    QStringView code;
    QStringView name; ///< in itself
};
constexpr Language kLanguages[] = {
    {u"en", u"English"},
    {u"zh_CN", u"简体中文"},
    {u"zh_TW", u"繁體中文"},
};
constexpr const char *kLanguagesProperty = "batonLanguages";

QString settingName()
{
    return QStringLiteral("ui/language");
}

bool isOurs(const QString &code)
{
    return std::any_of(std::begin(kLanguages), std::end(kLanguages),
                       [&](const Language &language) { return language.code == code; });
}

/// By the first column. Empty for a language without a column.
QHash<QString, QString> readColumn(const QString &table, const QString &language)
{
    QFile file(table);
    const QStringList lines =
        file.open(QIODevice::ReadOnly) ? QString::fromUtf8(file.readAll()).split(u'\n') : QStringList();
    const qsizetype column = lines.value(0).split(u'\t').indexOf(language);
    QHash<QString, QString> texts;
    for (const QString &line : column > 0 ? lines.mid(1) : QStringList())
        texts.insert(line.section(u'\t', 0, 0), line.section(u'\t', column, column));
    return texts;
}

} // namespace

void giveLanguages(QQmlEngine &engine, Languages &languages)
{
    engine.setProperty(kLanguagesProperty, QVariant::fromValue(&languages));
    QObject::connect(&languages, &Languages::currentChanged, &engine, &QQmlEngine::retranslate);
}

Languages *Languages::create(QQmlEngine *engine, QJSEngine *)
{
    auto *languages = engine->property(kLanguagesProperty).value<Languages *>();
    if (languages)
        QJSEngine::setObjectOwnership(languages, QJSEngine::CppOwnership);
    return languages;
}

Languages::Languages(QSettings &settings) : m_settings(settings)
{
    const QString chosen = settings.value(settingName()).toString();
    use(isOurs(chosen) ? chosen : bestOf(QLocale::system().uiLanguages()));
}

Languages::~Languages()
{
    QCoreApplication::removeTranslator(&m_translator);
}

QVariantList Languages::available() const
{
    QVariantList list;
    for (const Language &language : kLanguages) {
        list << QVariantMap{{QStringLiteral("code"), language.code.toString()},
                            {QStringLiteral("name"), language.name.toString()}};
    }
    return list;
}

void Languages::setCurrent(const QString &code)
{
    if (code == m_current || !isOurs(code))
        return;
    m_settings.setValue(settingName(), code);
    use(code);
}

void Languages::use(const QString &code)
{
    if (!isOurs(code))
        return;
    QCoreApplication::removeTranslator(&m_translator);
    m_byEnglish = readColumn(QStringLiteral(":/i18n/service.tsv"), code);
    m_byName = readColumn(QStringLiteral(":/i18n/verdicts.tsv"), code);
    // English needs a file for its plurals only; without one the texts in the sources are shown.
    if (m_translator.load(QStringLiteral(":/i18n/baton_%1.qm").arg(code)))
        QCoreApplication::installTranslator(&m_translator);
    m_current = code;
    QLocale::setDefault(QLocale(code));
    Q_EMIT currentChanged();
}

QString Languages::bestOf(const QStringList &preferred)
{
    for (QString language : preferred) {
        language.replace(u'_', u'-');
        if (language.startsWith(u"en"))
            return QStringLiteral("en");
        if (!language.startsWith(u"zh"))
            continue;
        const bool traditional = language.contains(u"Hant") || language.contains(u"-TW") || language.contains(u"-HK")
            || language.contains(u"-MO");
        return traditional ? QStringLiteral("zh_TW") : QStringLiteral("zh_CN");
    }
    return QStringLiteral("en");
}

} // namespace baton
