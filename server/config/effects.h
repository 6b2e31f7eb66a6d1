// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QStringList>

namespace baton {

struct Settings;

/// Whether a key does what it says. tests/config/effects.tsv names the test that shows it, or repeats the reason.
enum class Effect {
    Works,
    Later, ///< the part it belongs to is not there yet
    None,  ///< accepted so that old files load; nothing reads it, and nothing will
};

struct KeyEffect {
    Effect effect = Effect::Works;
    QString reason; ///< why it has none; a sentence without a full stop
};

/// `key` is a known key in its canonical spelling. An old name has the effect of its new one.
KeyEffect effectOf(const QString &key);
/// Keys that are on and ask for a part that is not there, on which other systems may rely; each with advice, for a warning at every
/// start.
QList<std::pair<QString, QString>> missedKeys(const Settings &settings);
bool isMissed(const QString &key, const Settings &settings);
/// Why nothing reads a key that works otherwise, `BackendDB is sqlite`; empty when something does.
QString whyUnused(const QString &key, const Settings &settings);

} // namespace baton
