// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "server/config/settings.h"

#include "server/config/checks/valuerules.h"
#include "server/config/reading/draft.h"
#include "server/config/reading/variables.h"

#include <QDir>
#include <QFileInfo>

namespace baton {

QStringList defaultConfigFiles()
{
    return {QStringLiteral("/etc/orchestrator.conf.json"), QStringLiteral("conf/orchestrator.conf.json"),
            QStringLiteral("orchestrator.conf.json")};
}

QString defaultSqliteFile(const QProcessEnvironment &environment)
{
    QString folder = environment.value(QStringLiteral("XDG_DATA_HOME"));
    if (!QDir::isAbsolutePath(folder)) // the specification says to ignore a relative one
        folder = environment.value(QStringLiteral("HOME"), QDir::homePath()) + QStringLiteral("/.local/share");
    return folder + QStringLiteral("/baton/baton.sqlite3");
}

Draft readSettings(const QStringList &files, const QProcessEnvironment &environment, const QString &extraFile)
{
    Draft draft;
    draft.settings.asked = files;
    draft.lastFile = QStringLiteral("built-in defaults");
    if (files.isEmpty()) {
        for (const QString &file : defaultConfigFiles()) {
            if (QFileInfo::exists(file)) // an unreadable file is an error; without it, another service would start
                readFile(draft, file);
        }
    }
    for (const QString &file : files)
        readFile(draft, file);
    readVariables(draft, environment);
    if (!extraFile.isEmpty())
        readFile(draft, extraFile);
    draft.without = draft.wrong;
    checkValues(draft);
    draft.without = draft.wrong;
    if (!draft.isIncomplete) {
        adjust(draft, environment);
        checkCompany(draft);
    }
    for (auto it = draft.origin.cbegin(); it != draft.origin.cend(); ++it)
        draft.settings.places.insert(it.key(), it->place);
    return draft;
}

Result<Settings> loadSettings(const QStringList &files, const QProcessEnvironment &environment,
                              const QString &extraFile)
{
    Draft draft = readSettings(files, environment, extraFile);
    BATON_CHECK(draft.verdict());
    fillPolicy(draft.settings);
    return draft.settings;
}

QString Settings::sentence(const QString &key, const QString &text) const
{
    const QString file = files.isEmpty() ? QStringLiteral("built-in defaults") : files.constLast();
    return QStringLiteral("%1: %2: %3").arg(places.value(key, file), key, text);
}

} // namespace baton
