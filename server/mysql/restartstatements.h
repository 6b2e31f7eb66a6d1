// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "model/topology/instance.h"

#include <QStringList>

namespace baton {

/// The statements, each ending in `;`, that stop what runs of a server's replication (receiver first), do `statement` (left out
/// when empty) and start the same again (applier first), in the words of its version. Text only; nothing is run.
QStringList restartStatements(const Instance &instance, const QString &statement);

} // namespace baton
