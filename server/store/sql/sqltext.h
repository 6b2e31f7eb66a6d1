// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "model/base/result.h"
#include "server/store/sql/connection.h"
#include "server/store/sql/row.h"

#include <QByteArray>

namespace baton {

/// What a statement does, for error texts: its first words.
QString sqlSummary(const QString &sql);

/// `value` as a literal of MySQL's: NULL, a number, or a quoted text. Right for a connection in utf8mb4 whose sql_mode lacks
/// NO_BACKSLASH_ESCAPES and ANSI_QUOTES.
QByteArray mysqlLiteral(const QVariant &value);

/// `sql` in UTF-8 with each `?` outside quotes replaced by the literal of the bind of that number. Internal error when there
/// are more or fewer binds than marks.
Result<QByteArray> withLiterals(const QString &sql, const Binds &binds);

/// An expression: seconds since 1970, in microseconds, by the backend's own clock, which all its processes share.
QString microsecondsNow(Engine engine);

} // namespace baton
