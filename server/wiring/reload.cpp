// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "server/config/reload.h"

#include "server/core/log.h"
#include "server/wiring/services.h"

namespace baton {

namespace {

Error keptRunning(const Error &error)
{
    for (const QString &problem : error.message.split(u'\n'))
        logError(problem);
    logError(QStringLiteral("The configuration was not applied; the running one stays."));
    return error;
}

} // namespace

void Services::reload(const QString &extraFile, std::function<void(const Result<QStringList> &)> done)
{
    configurationReader.read(
        settings.now().asked, extraFile, listenerFiles(settings.now()),
        [this, done = std::move(done)](const ConfigurationReading &reading) { done(applyReading(reading)); });
}

Result<QStringList> Services::applyReading(const ConfigurationReading &reading)
{
    if (!reading.settings.ok())
        return keptRunning(reading.settings.error());
    for (const QString &warning : reading.warnings)
        logWarning(warning);
    Reloaded taken = mergeReloaded(settings.now(), *reading.settings);
    settings.replace(std::move(taken.settings));
    if (reading.listener)
        http.renewCertificate(*reading.listener);
    if (raft && reading.listener && reading.listener->good())
        raft->renewCertificate(reading.listener->configuration);
    for (const QString &warning : settings.now().warnings)
        logWarning(warning);
    logInfo(QStringLiteral("The configuration was read again (%1): %2.")
                .arg(settings.now().files.join(QStringLiteral(", ")),
                     taken.changed.isEmpty() ? QStringLiteral("nothing has changed")
                                             : QStringLiteral("changed %1").arg(taken.changed.join(u", "))));
    if (!taken.needRestart.isEmpty())
        logWarning(QStringLiteral("Changed in the files, but in force only after a restart: %1.")
                       .arg(taken.needRestart.join(QStringLiteral(", "))));
    return settings.now().files;
}

} // namespace baton
