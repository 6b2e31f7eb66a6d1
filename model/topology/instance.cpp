// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "model/topology/instance.h"

#include <array>

namespace baton {

bool Instance::isReplica() const
{
    const InstanceKey &master = replication.master;
    return !master.host.isEmpty() && master.host != u"_" && master.port != 0
        && (!replication.read.isEmpty() || usesGtid());
}

bool Instance::isMaster() const
{
    return !isReplica() && (!group.isMember() || group.memberRole == u"PRIMARY");
}

TopologyKind Instance::topologyKind() const
{
    if (group.id().isEmpty())
        return TopologyKind::Asynchronous;
    return group.isGalera ? TopologyKind::Galera : TopologyKind::GroupReplication;
}

bool Instance::replicaRunning() const
{
    return isReplica() && replication.ioThread == ThreadState::Running && replication.sqlThread == ThreadState::Running;
}

bool Instance::threadsExist() const
{
    return replication.ioThread != ThreadState::None && replication.sqlThread != ThreadState::None;
}

struct RuleName {
    PromotionRule rule;
    QStringView name;
};
constexpr std::array kRuleNames{
    RuleName{PromotionRule::Must, u"must"},        RuleName{PromotionRule::Prefer, u"prefer"},
    RuleName{PromotionRule::Neutral, u"neutral"},  RuleName{PromotionRule::PreferNot, u"prefer_not"},
    RuleName{PromotionRule::MustNot, u"must_not"},
};

QString toString(PromotionRule rule)
{
    for (const RuleName &row : kRuleNames) {
        if (row.rule == rule)
            return row.name.toString();
    }
    return QStringLiteral("neutral");
}

Result<PromotionRule> parsePromotionRule(const QString &text)
{
    for (const RuleName &row : kRuleNames) {
        if (row.name == text)
            return row.rule;
    }
    return Error{
        ErrorCode::InvalidArgument,
        QStringLiteral("\"%1\" is not a promotion rule; use prefer, neutral, prefer_not or must_not").arg(text)};
}

} // namespace baton
