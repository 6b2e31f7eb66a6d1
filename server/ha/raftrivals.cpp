// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "server/ha/raftrivals.h"

namespace baton {
namespace {

using namespace Qt::StringLiterals;

bool countsAsMember(const Greeting &node, const Greeting &other)
{
    return node.members.contains(other.name) || node.members.contains(node.called);
}

/// A name in RaftNodes or in raft-add-peer is not enough: a typing error must not stop an unrelated group.
bool areRivals(const Greeting &own, const Greeting &other)
{
    if (own.group == 0 || other.group == 0 || own.group == other.group)
        return false;
    const QList<quint64> lineage = own.replaces + QList{own.group};
    return countsAsMember(own, other) || countsAsMember(other, own)
        || std::any_of(lineage.cbegin(), lineage.cend(),
                       [&](quint64 group) { return group == other.group || other.replaces.contains(group); });
}

bool yieldsTo(const Greeting &own, const Greeting &other)
{
    if (!areRivals(own, other) || own.replaces.contains(other.group))
        return false;
    // A single node yields to a group. Of two groups, the one that has lost a member to the other yields: all its nodes call that
    // member, so all of them know.
    const auto rank = [](const Greeting &node, const Greeting &rival) {
        return std::tuple(node.members.size() > 1, !countsAsMember(node, rival), node.group);
    };
    return other.replaces.contains(own.group) || (other.hasLeader && rank(own, other) < rank(other, own));
}

} // namespace

void RaftRivals::note(const Greeting &own, const Greeting &other)
{
    if (!areRivals(own, other))
        return void(m_rivals.remove(other.name));
    // A group that is between two leaders still counts.
    Greeting &known = m_rivals[other.name];
    const bool hadLeader = known.group == other.group && known.hasLeader;
    known = other;
    known.hasLeader = other.hasLeader || hadLeader;
}

void RaftRivals::noteSilence(const Greeting &own, const QString &name)
{
    if (!yieldsTo(own, m_rivals.value(name)))
        m_rivals.remove(name);
}

QString RaftRivals::winner(const Greeting &own) const
{
    for (const Greeting &other : m_rivals) {
        if (yieldsTo(own, other))
            return other.name;
    }
    return {};
}

QStringList RaftRivals::warnings(const Greeting &own) const
{
    QStringList sentences;
    for (const Greeting &other : m_rivals) {
        if (areRivals(own, other) && !yieldsTo(own, other))
            sentences
                << u"Split brain: %1 is in another raft group for the same servers. To make it join this one, stop "
                   "it, remove baton-raft in its RaftDataDir, and start it with all nodes in RaftNodes"_s.arg(
                       other.name);
    }
    return sentences;
}

} // namespace baton
