// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "model/base/result.h"

#include <QMap>
#include <QString>
#include <QVector>

namespace baton {

/// A MySQL GTID set: `uuid[:tag]:first-last:…`, comma-separated; tags since 8.3. Kept normalised: lower-case UUIDs
/// and tags, ordered, intervals merged. (MySQL 9.7 manual, "GTID Sets".)
class GtidSet
{
public:
    /// Inclusive, `first <= last`, `first >= 1`.
    struct Interval {
        qint64 first = 1;
        qint64 last = 1;
        friend bool operator==(const Interval &, const Interval &) = default;
    };
    /// Where transactions were written: source UUID and tag (empty for untagged).
    struct Origin {
        QString uuid;
        QString tag;
        friend bool operator==(const Origin &, const Origin &) = default;
        friend auto operator<=>(const Origin &a, const Origin &b)
        {
            const int byUuid = a.uuid.compare(b.uuid);
            return byUuid != 0 ? byUuid <=> 0 : a.tag.compare(b.tag) <=> 0;
        }
    };

    GtidSet() = default;
    /// Accepts what servers print, line breaks and blanks included. InvalidArgument names the part that is wrong.
    static Result<GtidSet> parse(const QString &text);

    bool isEmpty() const { return m_parts.isEmpty(); }
    /// Canonical text as servers print it, without line breaks.
    QString toString() const;
    /// How many transactions.
    qint64 count() const;
    /// Each transaction by itself, as a value for gtid_next.
    QStringList each() const;
    bool contains(const GtidSet &other) const;
    bool intersects(const GtidSet &other) const;
    GtidSet united(const GtidSet &other) const;
    GtidSet subtracted(const GtidSet &other) const;
    GtidSet intersected(const GtidSet &other) const;
    /// Only the transactions that were written on the server with this UUID, or all others.
    GtidSet onlyUuid(const QString &uuid) const;
    GtidSet withoutUuid(const QString &uuid) const;
    void add(const Origin &origin, Interval interval);
    QList<Origin> origins() const { return m_parts.keys(); }
    /// The lowest and the highest number this origin has here; 0 for none.
    qint64 oldest(const Origin &origin) const;
    qint64 newest(const Origin &origin) const;

    friend bool operator==(const GtidSet &, const GtidSet &) = default;

private:
    QMap<Origin, QVector<Interval>> m_parts;
};

} // namespace baton
