// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QStringList>

namespace baton {

struct Settings;

/// Whether a key does what it says. tests/config/effects.tsv names the test that shows it, or repeats the reason.
enum class Effect {
    Works,
    None, ///< accepted so that old files load; nothing reads it, and nothing will
};

struct KeyEffect {
    Effect effect = Effect::Works;
    QString reason; ///< why it has none; a sentence without a full stop
};

/// `key` is a known key in its canonical spelling. An old name has the effect of its new one.
KeyEffect effectOf(const QString &key);
/// Why nothing reads a key that works otherwise, `BackendDB is sqlite`; empty when something does.
QString whyUnused(const QString &key, const Settings &settings);

/// Whether Durability gives any cluster a policy.
bool hasDurabilityPolicy(const Settings &settings);

/// How a durability policy overrides this key; empty if it does not.
QString overriddenByDurability(const QString &key);

} // namespace baton
