// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "model/base/result.h"

#include <QProcessEnvironment>
#include <QString>

namespace baton {

struct Settings;

/// `baton config --print-sample`: a configuration file with every key but the old names at its default, each under its
/// explanation (as repeated "#" keys, which every reader of these files ignores). It loads as it is printed.
QString printSample();
/// `baton config --explain KEY`: type, default, what is allowed, when it is read, its effect. NotFound names the nearest.
Result<QString> explain(const QString &key);
/// `baton config --explain`: all keys, one per line.
QString explainAll();
/// The manual's lists of keys, in Markdown.
QString printManual();

struct SettingInForce {
    QString key, value, help; ///< the value as JSON, without secrets
    bool isDefault = true;
    bool needsRestart = false; ///< a reload does not change it
    QString whyUnused;         ///< empty when it counts
};
/// Every key but the old names.
QList<SettingInForce> settingsInForce(const Settings &settings);

struct FileCheck {
    bool good = false; ///< a service would start with it
    QString text;      ///< lines `error: …`, `warning: …`, `note: …`, and a summary of a good file
};
/// What only the service itself can tell of a configuration that was read; see CliPorts.
using SupportCheck = std::function<Status(const Settings &)>;
/// `baton config --check FILE…`: reads the files as the service would, one after another; without any those that it finds by itself.
FileCheck checkFiles(const QStringList &files, const QProcessEnvironment &environment,
                     const SupportCheck &supports = {});

} // namespace baton
