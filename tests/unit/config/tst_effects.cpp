// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "server/config/keys/effects.h"
#include "server/config/keys/settingsrows.h"
#include "server/config/keys/settingstext.h"
#include "tests/support/testmain.h"

#include <QFile>

using namespace baton;

/// tests/config/effects.tsv says what every key does; that the tests it names exist is lint's business.
class TstEffects : public QObject
{
    Q_OBJECT
private Q_SLOTS:
    void everyKeyHasALine();
    void whatHasNoEffectSaysSo();
    void theManualIsAsPrinted();
};

static QHash<QString, QStringList> lines()
{
    QFile file(QStringLiteral(BATON_TEST_DATA "/../config/effects.tsv"));
    if (!file.open(QIODevice::ReadOnly))
        qFatal("tests/config/effects.tsv cannot be read");
    QHash<QString, QStringList> result;
    for (const QString &line : QString::fromUtf8(file.readAll()).split(u'\n', Qt::SkipEmptyParts)) {
        if (!line.startsWith(u'#'))
            result.insert(line.section(u'\t', 0, 0), line.split(u'\t'));
    }
    return result;
}

void TstEffects::everyKeyHasALine()
{
    const auto told = lines();
    for (const SettingRow &row : settingRows())
        QVERIFY2(told.value(row.name()).size() == 3, qPrintable(row.name()));
    QCOMPARE(told.size(), settingRows().size());
}

void TstEffects::whatHasNoEffectSaysSo()
{
    const auto told = lines();
    for (const SettingRow &row : settingRows()) {
        const KeyEffect effect = effectOf(row.name());
        const QString word = effect.effect == Effect::Works ? QStringLiteral("works") : QStringLiteral("none");
        const QStringList line = told.value(row.name());
        QCOMPARE(row.name() + u' ' + line.value(1), row.name() + u' ' + word);
        if (effect.effect != Effect::Works)
            QCOMPARE(line.value(2), effect.reason);
        // A key that reloads ignore cannot work.
        if (row.use == SettingUse::NoEffect)
            QCOMPARE(row.name() + u' ' + word, row.name() + QStringLiteral(" none"));
    }
}

/// Mend it with: baton config --print-manual, below the mark in the page.
void TstEffects::theManualIsAsPrinted()
{
    QFile file(QStringLiteral(BATON_TEST_DATA "/../../resources/docs/reference/configuration.md"));
    QVERIFY(file.open(QIODevice::ReadOnly));
    const QString page = QString::fromUtf8(file.readAll());
    const QString mark = QStringLiteral("<!-- From here on: baton config --print-manual -->\n\n");
    QVERIFY(page.contains(mark));
    QCOMPARE(page.mid(page.indexOf(mark) + mark.size()), printManual());
}

BATON_TEST(TstEffects)
#include "tst_effects.moc"
