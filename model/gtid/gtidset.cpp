// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "model/gtid/gtidset.h"

#include <QStringList>
#include <algorithm>
#include <limits>

namespace baton {

namespace {

using Interval = GtidSet::Interval;
using Intervals = QVector<Interval>;

/// The largest sequence number a server gives (2^63 - 2); one more still fits the type.
constexpr qint64 kLargest = std::numeric_limits<qint64>::max() - 1;
constexpr int kLongestTag = 32;

Error badPart(const QString &part, const QString &why)
{
    return {ErrorCode::InvalidArgument,
            QStringLiteral("\"%1\" is not a GTID set: %2; the form is uuid[:tag]:first-last").arg(part, why)};
}

bool isUuid(const QString &text)
{
    if (text.size() != 36)
        return false;
    for (qsizetype i = 0; i < text.size(); ++i) {
        const QChar c = text.at(i);
        const bool dash = i == 8 || i == 13 || i == 18 || i == 23;
        const bool hex = (c >= u'0' && c <= u'9') || (c >= u'a' && c <= u'f');
        if (dash ? c != u'-' : !hex)
            return false;
    }
    return true;
}

bool isTag(const QString &text)
{
    if (text.isEmpty() || text.size() > kLongestTag || text.at(0).isDigit())
        return false;
    return std::all_of(text.cbegin(), text.cend(),
                       [](QChar c) { return (c >= u'a' && c <= u'z') || (c >= u'0' && c <= u'9') || c == u'_'; });
}

/// A sequence number; 0 when the text is not one.
qint64 sequence(QStringView text)
{
    const QStringView trimmed = text.trimmed();
    if (trimmed.isEmpty() || !trimmed.front().isDigit())
        return 0;
    bool isNumber = false;
    const qint64 number = trimmed.toLongLong(&isNumber);
    return isNumber && number <= kLargest ? number : 0;
}

Result<Interval> parseInterval(const QString &text, const QString &part)
{
    const qsizetype dash = text.indexOf(u'-');
    const qint64 first = sequence(QStringView(text).left(dash < 0 ? text.size() : dash));
    const qint64 last = dash < 0 ? first : sequence(QStringView(text).mid(dash + 1));
    if (first < 1 || last < first)
        return badPart(part, QStringLiteral("\"%1\" is not a range of transactions").arg(text));
    return Interval{first, last};
}

/// Adds one interval to ordered, separate ones.
void addTo(Intervals &intervals, Interval added)
{
    // An interval that ends right before `added` is adjacent and merges as well.
    const auto begin = std::lower_bound(intervals.begin(), intervals.end(), added.first,
                                        [](const Interval &i, qint64 first) { return i.last < first - 1; });
    auto end = begin;
    for (; end != intervals.end() && end->first <= added.last + 1; ++end) {
        added.first = std::min(added.first, end->first);
        added.last = std::max(added.last, end->last);
    }
    const qsizetype at = begin - intervals.begin();
    intervals.erase(begin, end);
    intervals.insert(at, added);
}

Intervals intersection(const Intervals &a, const Intervals &b)
{
    Intervals result;
    for (auto i = a.cbegin(), j = b.cbegin(); i != a.cend() && j != b.cend();) {
        const Interval common{std::max(i->first, j->first), std::min(i->last, j->last)};
        if (common.first <= common.last)
            result << common;
        i->last < j->last ? ++i : ++j;
    }
    return result;
}

Intervals difference(const Intervals &from, const Intervals &taken)
{
    Intervals result;
    auto cut = taken.cbegin();
    for (Interval rest : from) {
        while (cut != taken.cend() && cut->last < rest.first)
            ++cut;
        for (auto it = cut; it != taken.cend() && it->first <= rest.last; ++it) {
            if (rest.first < it->first)
                result << Interval{rest.first, it->first - 1};
            rest.first = it->last + 1;
        }
        if (rest.first <= rest.last)
            result << rest;
    }
    return result;
}

} // namespace

Result<GtidSet> GtidSet::parse(const QString &text)
{
    GtidSet set;
    for (const QString &raw : text.split(u',')) {
        const QString part = raw.trimmed();
        if (part.isEmpty())
            continue;
        const QStringList fields = part.split(u':');
        Origin origin{fields.first().trimmed().toLower(), {}};
        if (!isUuid(origin.uuid))
            return badPart(part, QStringLiteral("it does not begin with a UUID"));
        bool needsInterval = true;
        for (const QString &rawField : fields.mid(1)) {
            const QString field = rawField.trimmed().toLower();
            if (isTag(field)) {
                if (needsInterval && !origin.tag.isEmpty())
                    return badPart(part, QStringLiteral("tag \"%1\" has no transactions").arg(origin.tag));
                origin.tag = field;
                needsInterval = true;
                continue;
            }
            BATON_TRY(interval, parseInterval(field, part));
            set.add(origin, interval);
            needsInterval = false;
        }
        if (needsInterval)
            return badPart(part, QStringLiteral("it has no transactions"));
    }
    return set;
}

QString GtidSet::toString() const
{
    QString text;
    const Origin *previous = nullptr;
    for (auto it = m_parts.cbegin(); it != m_parts.cend(); ++it) {
        // Tags of one UUID follow each other without repeating it, untagged transactions first.
        if (!previous || previous->uuid != it.key().uuid)
            text += (previous ? QStringLiteral(",") : QString()) + it.key().uuid;
        previous = &it.key();
        if (!it.key().tag.isEmpty())
            text += u':' + it.key().tag;
        for (const Interval &interval : it.value()) {
            text += u':' + QString::number(interval.first);
            if (interval.last != interval.first)
                text += u'-' + QString::number(interval.last);
        }
    }
    return text;
}

QStringList GtidSet::each() const
{
    QStringList gtids;
    for (auto it = m_parts.cbegin(); it != m_parts.cend(); ++it) {
        const QString origin = it.key().tag.isEmpty() ? it.key().uuid : it.key().uuid + u':' + it.key().tag;
        for (const Interval &interval : it.value()) {
            for (qint64 number = interval.first; number <= interval.last; ++number)
                gtids << origin + u':' + QString::number(number);
        }
    }
    return gtids;
}

qint64 GtidSet::count() const
{
    qint64 count = 0;
    for (const Intervals &intervals : m_parts) {
        for (const Interval &interval : intervals) {
            const qint64 more = interval.last - interval.first + 1;
            count =
                more > std::numeric_limits<qint64>::max() - count ? std::numeric_limits<qint64>::max() : count + more;
        }
    }
    return count;
}

bool GtidSet::contains(const GtidSet &other) const
{
    return other.subtracted(*this).isEmpty();
}

bool GtidSet::intersects(const GtidSet &other) const
{
    return !intersected(other).isEmpty();
}

GtidSet GtidSet::united(const GtidSet &other) const
{
    GtidSet result = *this;
    for (auto it = other.m_parts.cbegin(); it != other.m_parts.cend(); ++it) {
        for (const Interval &interval : it.value())
            addTo(result.m_parts[it.key()], interval);
    }
    return result;
}

GtidSet GtidSet::subtracted(const GtidSet &other) const
{
    GtidSet result;
    for (auto it = m_parts.cbegin(); it != m_parts.cend(); ++it) {
        const Intervals rest = difference(it.value(), other.m_parts.value(it.key()));
        if (!rest.isEmpty())
            result.m_parts.insert(it.key(), rest);
    }
    return result;
}

GtidSet GtidSet::intersected(const GtidSet &other) const
{
    GtidSet result;
    for (auto it = m_parts.cbegin(); it != m_parts.cend(); ++it) {
        const Intervals common = intersection(it.value(), other.m_parts.value(it.key()));
        if (!common.isEmpty())
            result.m_parts.insert(it.key(), common);
    }
    return result;
}

GtidSet GtidSet::onlyUuid(const QString &uuid) const
{
    GtidSet result;
    for (auto it = m_parts.cbegin(); it != m_parts.cend(); ++it) {
        if (it.key().uuid.compare(uuid, Qt::CaseInsensitive) == 0)
            result.m_parts.insert(it.key(), it.value());
    }
    return result;
}

GtidSet GtidSet::withoutUuid(const QString &uuid) const
{
    GtidSet result = *this;
    result.m_parts.removeIf([&](const auto &part) { return part.key().uuid.compare(uuid, Qt::CaseInsensitive) == 0; });
    return result;
}

qint64 GtidSet::oldest(const Origin &origin) const
{
    const auto part = m_parts.constFind(origin);
    return part == m_parts.cend() || part->isEmpty() ? 0 : part->first().first;
}

qint64 GtidSet::newest(const Origin &origin) const
{
    const auto part = m_parts.constFind(origin);
    return part == m_parts.cend() || part->isEmpty() ? 0 : part->last().last;
}

void GtidSet::add(const Origin &origin, Interval interval)
{
    Q_ASSERT(interval.first >= 1 && interval.first <= interval.last && interval.last <= kLargest);
    addTo(m_parts[Origin{origin.uuid.toLower(), origin.tag.toLower()}], interval);
}

} // namespace baton
