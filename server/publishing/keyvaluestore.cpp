// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "server/publishing/keyvaluestore.h"

namespace baton {

Status KeyValueStore::deliver(const QString &prefix, const PublishedMaster &entry)
{
    constexpr int kMostWrites = 3;
    BATON_CHECK(checkHasOwnKeys(entry.name));
    const QString key = prefix + entry.name;
    const std::pair guard(key + QStringLiteral("/generation"), QString::number(entry.generation));
    Pairs wanted = keysOf(key, entry);
    if (!entry.readers.isEmpty())
        wanted << std::pair(key + QStringLiteral("/readers"), readersText(entry.readers));
    wanted << guard;
    QStringList keys;
    for (const auto &pair : wanted)
        keys << pair.first;
    for (int writes = 0;; ++writes) {
        BATON_TRY(found, read(keys));
        const qint64 there = found.value(guard.first).text.toLongLong();
        if (there > entry.generation && found.value(key).text == entry.master.toString())
            return Done{};
        if (there > entry.generation)
            return Error{ErrorCode::Conflict,
                         QStringLiteral("it has %1 with generation %2, which is newer than %3. If no other Baton "
                                        "publishes this name, delete the key %4 there")
                             .arg(found.value(key).text, QString::number(there), guard.second, guard.first)};
        // Keys that are right are not written, so that programs which watch them are not woken.
        Pairs wrong;
        for (const auto &pair : wanted) {
            if (!found.contains(pair.first) || found.value(pair.first).text != pair.second)
                wrong << pair;
        }
        if (wrong.isEmpty())
            return Done{};
        if (writes == kMostWrites)
            return Error{ErrorCode::Conflict,
                         QStringLiteral("the key %1 does not keep its value; find the other program that writes it")
                             .arg(wrong.first().first)};
        if (wrong.last() != guard)
            wrong << guard;
        BATON_CHECK(write(wrong, guard.first, found));
    }
}

Status KeyValueStore::checkRoute(const QString &prefix, const PublishedMaster &entry)
{
    BATON_CHECK(checkHasOwnKeys(entry.name));
    const QString key = prefix + entry.name;
    BATON_TRY(found, read({key}));
    const QString master = found.value(key).text;
    if (master == entry.master.toString()
        || entry.masterNames.contains(InstanceKey::parse(master.toLower()).valueOr({})))
        return Done{};
    return leadsElsewhere(master, entry);
}

} // namespace baton
