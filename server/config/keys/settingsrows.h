// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "server/config/settings.h"

#include <QList>
#include <variant>

namespace baton {

/// Where a key's value lives; the kind of the member is the type of the key.
using SettingMember = std::variant<bool Settings::*, qint64 Settings::*, QString Settings::*, QStringList Settings::*,
                                   QMap<QString, QString> Settings::*, QJsonArray Settings::*>;

enum class SettingUse {
    Live,     ///< a reload takes it over
    AtStart,  ///< read once at start; a reload is noted and takes effect at the next start
    Commands, ///< read by commands alone; a service has no use for it
    NoEffect, ///< accepted for old files' sake
    OldName,  ///< an old spelling of `other`
};

constexpr qint64 kAnyNumber = std::numeric_limits<qint64>::min();

/// A key of the configuration: the one place that knows its name, type, range, synonym and meaning. Loader,
/// sample file, manual and `--explain` read these rows; the default is the member's initialiser.
struct SettingRow {
    const char16_t *key;
    SettingMember member;
    const char16_t *help; ///< a sentence without a full stop
    SettingUse use = SettingUse::Live;
    qint64 least = kAnyNumber;       ///< numbers only
    const char16_t *other = nullptr; ///< OldName: the key to use instead
    bool secret = false;             ///< never printed
    bool isByCluster =
        false; ///< a map or list of cluster filters, for which one value, or `true`, stands for the filter `*`

    QString name() const { return QString::fromUtf16(key); }
};

/// All rows in the order of the sample file.
const QList<SettingRow> &settingRows();
/// Case-insensitive; null when there is none.
const SettingRow *findSetting(const QString &key);
/// The known key with which a longer text begins, such as a key that lost its quote; null when there is none.
const SettingRow *settingInFront(const QString &text);
/// The known key that `key` most likely means; empty when none is near.
QString nearestSetting(const QString &key);
/// Keys that upstream once had, and comment keys: silently ignored.
bool isIgnoredKey(const QString &key);
/// `boolean`, `whole number`, `whole number, 0 or more`, `string`, `array of strings`, `object of strings`, `array of objects`.
QString typeText(const SettingRow &row);
/// The value as JSON; a secret that is set prints as "***".
QString valueText(const SettingRow &row, const Settings &settings);

} // namespace baton
