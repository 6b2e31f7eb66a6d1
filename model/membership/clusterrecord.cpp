// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "model/membership/clusterrecord.h"

#include <QJsonArray>
#include <array>

namespace baton {

using namespace Qt::StringLiterals;

namespace {

/// In the order of MemberStanding.
const QStringList kStandings{u"replica"_s, u"detached"_s, u"old-master"_s};

constexpr std::array<std::pair<QStringView, bool ClusterMember::*>, 5> kMemberFlags{{
    {u"replicating", &ClusterMember::wasReplicating},
    {u"writable", &ClusterMember::wasWritable},
    {u"fedMaster", &ClusterMember::wasFedMaster},
    {u"formerMaster", &ClusterMember::wasMaster},
    {u"promoted", &ClusterMember::isPromoted},
}};

qint64 microsecondsOf(Wall time)
{
    return time.time_since_epoch().count();
}

Wall timeIn(const QJsonValue &microseconds)
{
    return Wall(Duration(microseconds.toInteger()));
}

/// The reverse of InstanceKey::toString(). An empty text gives an invalid key.
InstanceKey keyIn(const QString &text)
{
    return text.isEmpty() ? InstanceKey() : InstanceKey{text.section(u':', 0, -2), text.section(u':', -1).toInt()};
}

/// Leaves out what is usual, because a cluster can have a thousand members.
QJsonObject memberJson(const ClusterMember &member, const InstanceKey &master)
{
    QJsonObject json{{u"serverId"_s, qint64(member.serverId)}};
    if (member.standing != MemberStanding::Replica)
        json.insert(u"standing", kStandings.at(int(member.standing)));
    if (!member.uuid.isEmpty())
        json.insert(u"uuid", member.uuid);
    if (member.source != master)
        json.insert(u"source", member.source.isValid() ? member.source.toString() : QString());
    if (!member.inheritedGtids.isEmpty())
        json.insert(u"inherited", member.inheritedGtids);
    if (member.readOnlyAt != Wall{})
        json.insert(u"readOnlyAt", microsecondsOf(member.readOnlyAt));
    for (const auto &[name, flag] : kMemberFlags) {
        if (member.*flag)
            json.insert(name, true);
    }
    return json;
}

ClusterMember memberFrom(const QJsonObject &json, const InstanceKey &master)
{
    ClusterMember member;
    member.standing = MemberStanding(std::max<qsizetype>(0, kStandings.indexOf(json[u"standing"].toString())));
    member.serverId = quint32(json[u"serverId"].toInteger());
    member.uuid = json[u"uuid"].toString();
    member.source = json.contains(u"source") ? keyIn(json[u"source"].toString()) : master;
    member.inheritedGtids = json[u"inherited"].toString();
    member.readOnlyAt = timeIn(json[u"readOnlyAt"]);
    for (const auto &[name, flag] : kMemberFlags)
        member.*flag = json[name].toBool();
    return member;
}

QJsonObject semiSyncJson(const SemiSyncUse &use)
{
    if (!use.isOn)
        return {};
    return {{u"on"_s, *use.isOn}, {u"since"_s, microsecondsOf(use.since)}, {u"epoch"_s, use.epoch}};
}

SemiSyncUse semiSyncFrom(const QJsonObject &json)
{
    if (json.isEmpty())
        return {};
    return {json[u"on"].toBool(), timeIn(json[u"since"]), json[u"epoch"].toInteger()};
}

} // namespace

QJsonObject toJson(const ClusterRecord &record)
{
    QJsonObject members;
    for (const auto &[key, member] : record.members.asKeyValueRange())
        members.insert(key.toString(), memberJson(member, record.master));
    return {{u"id"_s, record.id},
            {u"created"_s, microsecondsOf(record.created)},
            {u"splitFrom"_s, record.splitFrom},
            {u"master"_s, record.master.toString()},
            {u"epoch"_s, record.epoch},
            {u"masterEpoch"_s, record.masterEpoch},
            {u"changed"_s, microsecondsOf(record.changed)},
            {u"plan"_s, record.plan},
            {u"formerMasterEpoch"_s, record.formerMasterEpoch},
            {u"donor"_s, record.donor.isValid() ? record.donor.toString() : QString()},
            {u"predecessor"_s, record.predecessor.isValid() ? record.predecessor.toString() : QString()},
            {u"adopted"_s, record.isAdopted},
            {u"hasTakenWrites"_s, record.hasTakenWrites},
            {u"semiSync"_s, semiSyncJson(record.semiSync)},
            {u"gtidSources"_s, QJsonArray::fromStringList(record.gtidSources)},
            {u"members"_s, members}};
}

ClusterRecord clusterRecordFrom(const QJsonObject &json)
{
    ClusterRecord record{.id = json[u"id"].toString(),
                         .created = timeIn(json[u"created"]),
                         .splitFrom = json[u"splitFrom"].toString(),
                         .master = keyIn(json[u"master"].toString()),
                         .epoch = json[u"epoch"].toInteger(),
                         .masterEpoch = json[u"masterEpoch"].toInteger(),
                         .changed = timeIn(json[u"changed"]),
                         .plan = json[u"plan"].toString(),
                         .formerMasterEpoch = json[u"formerMasterEpoch"].toInteger(),
                         .donor = keyIn(json[u"donor"].toString()),
                         .predecessor = keyIn(json[u"predecessor"].toString()),
                         .isAdopted = json[u"adopted"].toBool(),
                         .hasTakenWrites = json[u"hasTakenWrites"].toBool(),
                         .semiSync = semiSyncFrom(json[u"semiSync"].toObject()),
                         .gtidSources = json[u"gtidSources"].toVariant().toStringList()};
    const QJsonObject members = json[u"members"].toObject();
    for (auto member = members.begin(); member != members.end(); ++member)
        record.members.insert(keyIn(member.key()), memberFrom(member.value().toObject(), record.master));
    return record;
}

ClusterRecord withMaster(ClusterRecord record, const InstanceKey &master, Wall now)
{
    ClusterMember &old = record.members[record.master];
    old = {.standing = MemberStanding::OldMaster,
           .serverId = old.serverId,
           .uuid = old.uuid,
           .inheritedGtids = old.inheritedGtids,
           .wasMaster = true};
    record.members[master].isPromoted = false;
    record.master = master;
    record.masterEpoch = ++record.epoch;
    record.changed = now;
    record.plan.clear();
    record.donor = record.predecessor = {};
    record.isAdopted = false;
    record.hasTakenWrites = true;
    return record;
}

ClusterRecord withPromotion(ClusterRecord record, const QString &uid, const InstanceKey &successor,
                            bool isOldMasterReadOnly, Wall now)
{
    const InstanceKey old = record.master;
    if (old == successor)
        return record;
    if (record.plan != uid)
        record.formerMasterEpoch = record.masterEpoch;
    // A candidate that this plan has given up still has its source, which must not look like a source that has gained a replica.
    const InstanceKey source = record.plan == uid ? record.members.value(old).source : InstanceKey();
    record = withMaster(std::move(record), successor, now);
    record.members[old].source = source;
    // It may have been attached so lately that the record does not say so yet. That link must not look like a person's promotion.
    if (InstanceKey &own = record.members[successor].source; !own.isValid())
        own = source.isValid() ? source : old;
    record.plan = uid;
    if (isOldMasterReadOnly) {
        record.members[old].readOnlyAt = now;
        record.members[old].wasReplicating = true; // it is about to, and a person could switch back to it
    }
    return record;
}

ClusterRecord withoutPromotion(ClusterRecord record, const InstanceKey &oldMaster)
{
    record.master = oldMaster;
    record.masterEpoch = record.formerMasterEpoch;
    ++record.epoch;
    record.plan.clear();
    record.donor = record.predecessor = {};
    return record;
}

std::optional<ClusterRecord> withoutMembers(ClusterRecord record, const QList<InstanceKey> &servers)
{
    for (const InstanceKey &server : servers)
        record.members.remove(server);
    return record.members.contains(record.master) ? std::optional(record) : std::nullopt;
}

const ClusterMember *memberOf(const Cluster &tree, const InstanceKey &server)
{
    if (!tree.record)
        return nullptr;
    const auto member = tree.record->members.constFind(server);
    return member == tree.record->members.cend() ? nullptr : &*member;
}

bool hasRecordedMaster(const Cluster &tree)
{
    return !tree.record || tree.find(tree.record->master);
}

bool isFormerMaster(const ClusterRecord &record, const InstanceKey &server)
{
    return server != record.master && record.members.value(server).wasMaster;
}

QString familyOf(const ClusterRecord &record)
{
    return record.splitFrom.isEmpty() ? record.id : record.splitFrom;
}

} // namespace baton
