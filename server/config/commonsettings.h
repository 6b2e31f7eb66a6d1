// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QMap>
#include <QString>

namespace baton {

struct Settings;

/// A digest of each setting that must be equal on all nodes, by key. Passwords and hooks are left out: digests are sent to other
/// nodes, and would let a listener guess a secret.
QMap<QString, QString> commonSettingDigests(const Settings &settings);

} // namespace baton
