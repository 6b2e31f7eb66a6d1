// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "server/mysql/logs/logorder.h"

#include <algorithm>

namespace baton {

using namespace Qt::StringLiterals;

namespace {

bool isAmong(const QList<LogOrder> &chain, const Instance &server)
{
    return std::any_of(chain.cbegin(), chain.cend(), [&server](const LogOrder &one) {
        return one.server.key == server.key
            || (!server.serverUuid.isEmpty() && one.server.serverUuid == server.serverUuid);
    });
}

/// A server and its ancestors, nearest first.
QList<LogOrder> chainFrom(const LogOrder &first, const AskLogOrder &ask)
{
    QList<LogOrder> chain{first};
    while (chain.last().server.replication.master.isValid()) {
        const Result<LogOrder> above = ask(chain.last().server.replication.master);
        if (!above.ok() || isAmong(chain, above->server))
            break;
        chain << *above;
    }
    return chain;
}

Status checkKeepsOrder(const LogOrder &one)
{
    if (one.reordering.isEmpty())
        return Done{};
    return Error{ErrorCode::Conflict,
                 u"%1 has %2, so its binlog may be in another order than its master's, and Pseudo-GTID could "
                 "skip transactions. Preserve the commit order there, or use GTID"_s.arg(one.server.key.toString(),
                                                                                         one.reordering)};
}

Status checkBelowCommonAncestor(const QList<LogOrder> &chain, const QList<LogOrder> &other)
{
    for (const LogOrder &one : chain) {
        // Co-masters are each other's ancestors, but the read-only one has applied what it logs.
        const bool isPassiveCoMaster = one.server.readOnly && chain.last().server.replication.master == one.server.key;
        if (isAmong(other, one.server) && !isPassiveCoMaster)
            break;
        BATON_CHECK(checkKeepsOrder(one));
    }
    return Done{};
}

} // namespace

Result<QString> reorderingSetting(Session &session, const ServerVersion &version)
{
    // MariaDB keeps the order within a domain, and its events always show their GTIDs.
    if (!version.isMySqlFamily())
        return QString();
    const QString side = version.isAtLeast(8, 0, 26) ? u"replica"_s : u"slave"_s;
    const QString workers = side + u"_parallel_workers"_s;
    const QString preserve = side + u"_preserve_commit_order"_s;
    const Answer answer =
        session.ask(u"SHOW GLOBAL VARIABLES WHERE Variable_name IN ('%1', '%2')"_s.arg(workers, preserve));
    if (answer.error)
        return *answer.error;
    const ResultSet variables = answer.sets.value(0);
    const qint64 count = variables.named(workers.toLatin1()).value_or(QByteArrayView()).toLongLong();
    const auto preserves = variables.named(preserve.toLatin1()); // not on 5.6
    if (count <= 1 || (preserves && isOn(*preserves)))
        return QString();
    return preserves ? preserve + u"=OFF"_s : u"%1=%2"_s.arg(workers).arg(count);
}

Status checkSameOrder(const LogOrder &replica, const LogOrder &master, const AskLogOrder &ask)
{
    if (replica.server.version.isMariaDb() || replica.server.replication.master == master.server.replication.master)
        return checkKeepsOrder(master);
    const QList<LogOrder> sources = chainFrom(replica, ask).mid(1);
    const QList<LogOrder> masters = chainFrom(master, ask);
    BATON_CHECK(checkBelowCommonAncestor(masters, sources));
    return checkBelowCommonAncestor(sources, masters);
}

} // namespace baton
