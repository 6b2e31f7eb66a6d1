// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "model/base/result.h"

#include <QList>
#include <QMap>
#include <QString>

namespace baton {

/// The tags of one server, by name; a value may be empty.
using Tags = QMap<QString, QString>;

/// One term as people write it: `name`, `name=value`, `~name`, `!name=value`.
struct Tag {
    QString name;
    QString value;
    bool hasValue = false; ///< a `=` was there; the value may still be empty
    bool negated = false;

    /// Blanks at both ends do not count, those around `=` do; the first `=` ends the name. Every `!` becomes `~`, in the
    /// value too (upstream's rule, and how its rows are stored). InvalidArgument for an empty text or an empty name.
    static Result<Tag> parse(const QString &text);
    /// `name=value`, with the `=` also where the value is empty.
    QString toString() const { return name + u'=' + value; }

    friend bool operator==(const Tag &, const Tag &) = default;
};

/// Terms that must all hold, separated by commas.
struct TagQuery {
    QList<Tag> terms;

    /// InvalidArgument when any term is not a tag.
    static Result<TagQuery> parse(const QString &text);
    /// `name`: has the tag. `name=v`: has it with this value. `~name=v`: has it with another value. `~name`: does not have the tag, which
    /// is also true of a server without tags.
    bool matches(const Tags &tags) const;
};

} // namespace baton
