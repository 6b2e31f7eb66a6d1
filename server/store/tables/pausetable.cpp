// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "server/store/tables/pausetable.h"

#include "model/json/jsontext.h"
#include "server/store/tables/keyvaluetable.h"

namespace baton {

using namespace Qt::StringLiterals;

namespace {

/// The reverse of InstanceKey::toString(), which is also a cluster's name.
InstanceKey serverNamedBy(const QString &name)
{
    return {name.section(u':', 0, -2), name.section(u':', -1).toInt()};
}

qint64 storedTime(Wall time)
{
    return time.time_since_epoch().count();
}

Wall timeFromStored(const QJsonValue &microseconds)
{
    return Wall(Duration(microseconds.toInteger()));
}

} // namespace

Result<QHash<InstanceKey, FailoverPause>> PauseTable::pauses(Wall now)
{
    BATON_TRY(rows, KeyValueTable(m_database).valuesUnder(kPausesUnder.toString()));
    QHash<InstanceKey, FailoverPause> active;
    for (const auto &[key, text] : rows.asKeyValueRange()) {
        if (text.isEmpty())
            continue;
        const QJsonObject json = jsonFrom(text);
        const FailoverPause pause{json[u"owner"].toString(), json[u"reason"].toString(), timeFromStored(json[u"begin"]),
                                  timeFromStored(json[u"end"])};
        if (pause.end == Wall{} || now < pause.end)
            active.insert(serverNamedBy(key.mid(kPausesUnder.size())), pause);
    }
    return active;
}

KeyValue PauseTable::pauseRow(const InstanceKey &master, const std::optional<FailoverPause> &pause)
{
    const QString key = kPausesUnder.toString() + master.toString();
    if (!pause)
        return {key, {}};
    return {key,
            jsonText({{u"owner"_s, pause->owner},
                      {u"reason"_s, pause->reason},
                      {u"begin"_s, storedTime(pause->begin)},
                      {u"end"_s, storedTime(pause->end)}})};
}

Status PauseTable::movePause(const QString &from, const QString &to)
{
    BATON_TRY(all, pauses(Wall{}));
    const InstanceKey source = serverNamedBy(from);
    const InstanceKey target = serverNamedBy(to);
    if (!all.contains(source) || source == target)
        return Done{};
    const auto endOf = [&all](const InstanceKey &key) { return all[key].end == Wall{} ? Wall::max() : all[key].end; };
    const FailoverPause kept = all.value(all.contains(target) && endOf(target) > endOf(source) ? target : source);
    return KeyValueTable(m_database).put({pauseRow(source, std::nullopt), pauseRow(target, kept)}, kept.begin);
}

Status PauseTable::endPause(const QString &master, Wall now)
{
    BATON_TRY(all, pauses(Wall{}));
    const InstanceKey key = serverNamedBy(master);
    return all.contains(key) ? KeyValueTable(m_database).put({pauseRow(key, std::nullopt)}, now) : Status(Done{});
}

Result<FailoverBrake> PauseTable::brake()
{
    BATON_TRY(rows, KeyValueTable(m_database).valuesUnder(kBrakeUnder.toString()));
    const QJsonObject engaged = jsonFrom(rows.value(kEngagedKey.toString()));
    const QJsonObject released = jsonFrom(rows.value(kReleasedKey.toString()));
    FailoverBrake brake;
    brake.lastReleased = timeFromStored(released[u"at"]);
    if (timeFromStored(engaged[u"since"]) == timeFromStored(released[u"since"]))
        return brake;
    brake.since = timeFromStored(engaged[u"since"]);
    brake.failedMasters = engaged[u"masters"].toInteger();
    for (const auto &[key, text] : rows.asKeyValueRange()) {
        if (key.startsWith(kReleasedClustersUnder) && text.toLongLong() == storedTime(brake.since))
            brake.releasedClusters << key.mid(kReleasedClustersUnder.size());
    }
    brake.releasedClusters.sort();
    return brake;
}

KeyValue PauseTable::engageRow(Wall now, qint64 failedMasters)
{
    return {kEngagedKey.toString(), jsonText({{u"since"_s, storedTime(now)}, {u"masters"_s, failedMasters}})};
}

KeyValue PauseTable::releaseRow(const FailoverBrake &brake, const QString &clusterName)
{
    return {kReleasedClustersUnder.toString() + clusterName, QString::number(storedTime(brake.since))};
}

KeyValue PauseTable::releaseAllRow(const FailoverBrake &brake, Wall now)
{
    // With a clock that is behind, the failures that engaged the brake would count again.
    return {kReleasedKey.toString(),
            jsonText({{u"since"_s, storedTime(brake.since)}, {u"at"_s, storedTime(std::max(now, brake.since))}})};
}

} // namespace baton
