// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "model/topology/tag.h"

#include <algorithm>

namespace baton {

Result<Tag> Tag::parse(const QString &text)
{
    QString rest = text.trimmed();
    rest.replace(u'!', u'~');
    Tag tag;
    tag.negated = rest.startsWith(u'~');
    if (tag.negated)
        rest.remove(0, 1);
    const qsizetype equals = rest.indexOf(u'=');
    tag.hasValue = equals >= 0;
    tag.name = tag.hasValue ? rest.left(equals) : rest;
    tag.value = tag.hasValue ? rest.mid(equals + 1) : QString();
    if (tag.name.isEmpty())
        return Error{ErrorCode::InvalidArgument,
                     QStringLiteral("Unable to parse tag: \"%1\" has no name; write name or name=value").arg(text)};
    return tag;
}

Result<TagQuery> TagQuery::parse(const QString &text)
{
    TagQuery query;
    for (const QString &term : text.split(u',')) {
        BATON_TRY(tag, Tag::parse(term));
        query.terms.append(tag);
    }
    return query;
}

static bool holds(const Tag &term, const Tags &tags)
{
    const auto found = tags.find(term.name);
    if (!term.hasValue)
        return (found != tags.end()) != term.negated;
    return found != tags.end() && (found.value() == term.value) != term.negated;
}

bool TagQuery::matches(const Tags &tags) const
{
    return std::all_of(terms.begin(), terms.end(), [&tags](const Tag &term) { return holds(term, tags); });
}

} // namespace baton
