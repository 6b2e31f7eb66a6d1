// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "server/ha/raftroster.h"

namespace baton {
namespace {

using namespace Qt::StringLiterals;

/// The named nodes that are not this one.
QStringList othersOf(const RaftRoster &roster)
{
    QStringList others = roster.named;
    others.removeAll(roster.reached.value(roster.id));
    return others;
}

/// What keeps the node of that name from counting; empty when nothing does.
QString troubleWith(const RaftRoster &roster, const QString &name)
{
    const auto answer = roster.heard.constFind(name);
    if (answer == roster.heard.cend())
        return u"%1: %2"_s.arg(name, roster.silent.value(name, u"no response yet"_s));
    if (roster.group == 0 && answer->group == 0 && !answer->heard.isEmpty() && !roster.heardIds().isEmpty()
        && answer->heard != roster.heardIds())
        return u"%1 names other nodes in RaftNodes"_s.arg(name);
    if (roster.group != 0 && answer->group != 0 && answer->group != roster.group)
        return u"%1 belongs to another raft group"_s.arg(name);
    if (roster.group != 0 && answer->group == 0)
        return u"%1 has an empty RaftDataDir, and only a leader can take it in"_s.arg(name);
    return {};
}

} // namespace

void RaftRoster::note(const QString &name, const Result<Greeting> &answer)
{
    heard.remove(name);
    silent.remove(name);
    if (!answer.ok()) {
        silent.insert(name, answer.error().message);
        return;
    }
    heard.insert(name, *answer);
    reached.removeIf([&](const auto &one) { return one.value() == name; });
    if (named.contains(name) || !named.contains(reached.value(answer->id)))
        reached.insert(answer->id, name);
}

QStringList RaftRoster::toGreet() const
{
    QStringList names = othersOf(*this) + invited;
    for (const RaftMember &one : members) {
        if (one.id != id)
            names << nameOf(one.id);
    }
    names.removeDuplicates();
    return names;
}

QString RaftRoster::nameOf(quint64 node) const
{
    if (node == id)
        return named.contains(reached.value(id)) ? reached.value(id) : advertise;
    const RaftMember *known = member(node);
    return reached.value(node, known ? known->name : QString());
}

QStringList RaftRoster::memberNames() const
{
    QStringList names;
    for (const RaftMember &one : members)
        names << nameOf(one.id);
    names.sort();
    return names;
}

const RaftMember *RaftRoster::member(quint64 node) const
{
    const auto found =
        std::find_if(members.cbegin(), members.cend(), [node](const RaftMember &one) { return one.id == node; });
    return found == members.cend() ? nullptr : &*found;
}

QList<quint64> RaftRoster::heardIds() const
{
    QSet<quint64> ids{id};
    for (const QString &name : othersOf(*this)) {
        if (!heard.contains(name))
            return {};
        ids << heard[name].id;
    }
    QList<quint64> sorted = ids.values();
    std::sort(sorted.begin(), sorted.end());
    return sorted;
}

bool RaftRoster::founds() const
{
    if (!replaces.isEmpty())
        return group == 0;
    const QList<quint64> all = heardIds();
    const QStringList others = othersOf(*this);
    return group == 0 && !all.isEmpty() && std::all_of(others.cbegin(), others.cend(), [&](const QString &name) {
               const Greeting other = heard[name];
               return other.group == 0 && other.heard == all
                   && std::pair(other.weight, other.id) < std::pair(weight, id);
           });
}

QString RaftRoster::refusalOf(const Greeting &caller) const
{
    if (caller.streamTo != id)
        return u"another node has that name now"_s;
    if (group != 0)
        return caller.group == group ? QString() : u"it belongs to another raft group"_s;
    const bool isExpected = std::any_of(named.cbegin(), named.cend(), [&](const QString &name) {
        return caller.group != 0 && heard.value(name).group == caller.group;
    });
    return isExpected ? QString() : u"none of its RaftNodes is known to belong to this raft group"_s;
}

bool RaftRoster::knows(const QString &name) const
{
    return toGreet().contains(name) || std::any_of(heard.cbegin(), heard.cend(), [&](const Greeting &other) {
               return (group == 0 || other.group == group) && other.members.contains(name);
           });
}

std::optional<MemberChange> RaftRoster::nextChange() const
{
    using Kind = MemberChange::Kind;
    for (const QString &name : toGreet()) {
        const Greeting other = heard.value(name);
        if (other.id == 0 || other.id == id || (other.group != 0 && other.group != group))
            continue;
        if (const RaftMember *known = member(other.id)) {
            if (!known->votes)
                return MemberChange{Kind::Promote, other.id, name};
            continue;
        }
        // A node with a log that is no member was removed on purpose.
        if (other.group != 0 && !invited.contains(name))
            continue;
        for (const RaftMember &former : members) {
            if (former.name == name && former.id != id && !reached.contains(former.id))
                return MemberChange{Kind::Remove, former.id, name};
        }
        return MemberChange{Kind::Add, other.id, name};
    }
    return std::nullopt;
}

bool RaftRoster::hasEnoughVoters() const
{
    const auto voters =
        std::count_if(members.cbegin(), members.cend(), [](const RaftMember &one) { return one.votes; });
    return !replaces.isEmpty() || 2 * voters > othersOf(*this).size() + 1;
}

bool RaftRoster::hasLostMajority() const
{
    for (const QString &name : toGreet()) {
        const Greeting other = heard.value(name);
        if (other.id == 0 || other.hasLeader || (other.group != 0 && other.group != group))
            return false;
    }
    const auto voters = std::ranges::count_if(members, &RaftMember::votes);
    const auto lost = std::ranges::count_if(members, [this](const RaftMember &one) {
        return one.votes && one.id != id && heard.value(nameOf(one.id)).group == 0;
    });
    return lost > 0 && 2 * lost >= voters;
}

QString RaftRoster::whyNoQuorum() const
{
    QStringList troubles;
    for (const QString &name : toGreet()) {
        if (const QString trouble = troubleWith(*this, name); !trouble.isEmpty())
            troubles << trouble;
    }
    const bool hasGroup =
        std::any_of(heard.cbegin(), heard.cend(), [](const Greeting &other) { return other.group != 0; });
    const bool isLeftOut =
        group != 0 && std::any_of(heard.cbegin(), heard.cend(), [this](const Greeting &other) {
            return other.group == group && !other.members.isEmpty() && !other.members.contains(nameOf(id));
        });
    const QString what = group == 0 && !hasGroup ? u"a new raft group begins only when all RaftNodes respond"_s
        : group == 0        ? u"this node waits until the raft leader takes it in (RaftNodes there, or raft-add-peer)"_s
        : isLeftOut         ? u"this node is not a member of the raft group (raft-add-peer)"_s
        : members.isEmpty() ? u"this node is joining the raft group"_s
        : hasLostMajority()
        ? u"half of the members or more have lost their raft logs, so no leader can be elected. Stop the "
          "node with the longest log and run raft-force-new-group there, or set RaftReplaceLostMajority"_s
        : !hasEnoughVoters() ? u"half of RaftNodes or more are not members of the raft group"_s
                             : u"no raft leader is elected among the %1 members"_s.arg(members.size());
    return troubles.isEmpty() ? what : u"%1; %2"_s.arg(what, troubles.join(u"; "));
}

Duration agreedOffset(QList<Duration> offsets, Duration before)
{
    if (offsets.isEmpty())
        return before;
    offsets << Duration::zero();
    std::sort(offsets.begin(), offsets.end());
    return std::clamp(before, offsets.at((offsets.size() - 1) / 2), offsets.at(offsets.size() / 2));
}

} // namespace baton
