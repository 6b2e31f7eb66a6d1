// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "model/base/time.h"

#include <QProcessEnvironment>
#include <QTextStream>

namespace baton {

/// `baton compare URL [flags]`; `words` are those after `compare`. Differences count only if they are still there after `settling`,
/// in which both services have probed their servers again. Exit code: 0 no difference but intended ones, 1 differences, 2 an error.
int runCompare(QStringList words, const QProcessEnvironment &environment, QTextStream &out, QTextStream &err,
               Duration settling = std::chrono::seconds(6));

} // namespace baton
