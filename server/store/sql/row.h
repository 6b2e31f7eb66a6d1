// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "model/base/time.h"

#include <QString>
#include <QVariant>
#include <functional>
#include <optional>

namespace baton {

/// One row of an answer, by column number from 0. Valid only while the callback that received it runs.
class Row
{
public:
    virtual bool isNull(int column) const = 0;
    /// Empty for NULL.
    virtual QString text(int column) const = 0;
    /// 0 for NULL and for anything but a whole number; an unsigned number beyond the signed range comes as its bits.
    virtual qint64 number(int column) const = 0;
    bool flag(int column) const { return number(column) != 0; }
    std::optional<qint64> numberOrNull(int column) const;
    /// A UTC text; Wall{} for NULL, an empty text, and upstream's "never" (1971-01-01).
    Wall time(int column) const;

protected:
    Row() = default;
    ~Row() = default;
    Row(const Row &) = default;
    Row &operator=(const Row &) = default;
};

using RowReader = std::function<void(const Row &)>;
using Binds = QVariantList;

/// What a statement changed.
struct Written {
    int rows = 0;      ///< inserted, deleted, or matched by an update, changed or not
    qint64 lastId = 0; ///< of the newest insert
};

/// `text` for a column that must not be NULL: a null QString would be bound as NULL.
QVariant sqlText(const QString &text);
/// `time` as the backend stores it: UTC text, or NULL for Wall{}.
QVariant sqlTime(Wall time);
/// The same for columns that must not be NULL: upstream's "never" for Wall{}.
QVariant sqlTimeNotNull(Wall time);
/// Microseconds since 1970, for tables of our own.
qint64 toMicroseconds(Wall time);
Wall fromMicroseconds(qint64 time);

} // namespace baton
