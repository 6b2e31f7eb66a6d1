// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QString>

namespace baton {

/// For a key of Percona's fork of orchestrator that has no effect here: what Baton does instead. Empty for any other key.
QString insteadOfForkKey(const QString &key);

} // namespace baton
