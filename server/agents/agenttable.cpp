// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "server/agents/agenttable.h"

namespace baton {

using namespace Qt::StringLiterals;

Status AgentTable::submit(const RegisteredAgent &agent)
{
    const QString sql = m_database.upsertSql(u"host_agent"_s, {u"hostname"_s},
                                             {u"hostname"_s, u"port"_s, u"token"_s, u"last_submitted"_s,
                                              u"last_checked"_s, u"last_seen"_s, u"count_mysql_snapshots"_s});
    BATON_CHECK(m_database.write(
        sql, {agent.host, agent.port, agent.token, sqlTime(agent.submittedAt), sqlTime({}), sqlTime({}), 0}));
    return Done{};
}

Result<QList<RegisteredAgent>> AgentTable::select(const QString &condition, const Binds &binds)
{
    QList<RegisteredAgent> agents;
    BATON_CHECK(m_database.read(
        u"select hostname, port, token, last_submitted, mysql_port, last_seen from host_agent %1 order by hostname"_s
            .arg(condition),
        binds, [&agents](const Row &row) {
            agents.append(
                {row.text(0), int(row.number(1)), row.text(2), row.time(3), int(row.number(4)), !row.isNull(5)});
        }));
    return agents;
}

Result<RegisteredAgent> AgentTable::find(const QString &host)
{
    BATON_TRY(agents, select(u"where hostname = ?"_s, {host}));
    if (agents.isEmpty())
        return Error{ErrorCode::NotFound,
                     u"No agent is registered for %1. Start its agent, or see /api/agents for the names."_s.arg(host)};
    return agents.first();
}

Result<QList<RegisteredAgent>> AgentTable::all()
{
    return select({}, {});
}

Result<QList<RegisteredAgent>> AgentTable::uncheckedSince(Wall time)
{
    return select(u"where last_checked is null or last_checked < ?"_s, {sqlTime(time)});
}

Status AgentTable::notePoll(const RegisteredAgent &agent, Wall at, int mySqlPort, qsizetype snapshots)
{
    if (mySqlPort == 0) {
        BATON_CHECK(m_database.write(u"update host_agent set last_checked = ? where hostname = ? and token = ?"_s,
                                     {sqlTime(at), agent.host, agent.token}));
        return Done{};
    }
    BATON_CHECK(m_database.write(u"update host_agent set last_checked = ?, last_seen = ?, mysql_port = ?, "
                                 "count_mysql_snapshots = ? where hostname = ? and token = ?"_s,
                                 {sqlTime(at), sqlTime(at), mySqlPort, int(snapshots), agent.host, agent.token}));
    return Done{};
}

Status AgentTable::forgetSubmittedBefore(Wall time)
{
    BATON_CHECK(m_database.write(u"delete from host_agent where last_submitted < ?"_s, {sqlTime(time)}));
    return Done{};
}

} // namespace baton
