// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "model/base/result.h"

#include <QString>
#include <compare>

namespace baton {

/// A place in a binary or relay log. File names compare by prefix, then by their number as a number
/// (999999 is before 1000000), then by position.
struct Coordinates {
    QString file;
    qint64 position = 0;

    /// Parses `file:position`.
    static Result<Coordinates> parse(const QString &text);
    bool isEmpty() const { return file.isEmpty(); }
    QString toString() const;
    /// The number at the end of the file name, -1 when there is none.
    qint64 fileNumber() const;

    friend bool operator==(const Coordinates &, const Coordinates &) = default;
    friend std::weak_ordering operator<=>(const Coordinates &a, const Coordinates &b);
};

/// The name of the log `step` files after this one (before it, when negative); the number keeps its width. Empty when the name has no
/// number, or would get one below 1.
QString neighbouringLog(const QString &file, int step);

} // namespace baton
