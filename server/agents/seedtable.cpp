// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "server/agents/seedtable.h"

namespace baton {

using namespace Qt::StringLiterals;

Result<Seed> SeedTable::begin(const QString &target, const QString &source)
{
    Seed seed{0, target, source, m_clock.wall()};
    const Status begun = m_database.transaction([&]() -> Status {
        BATON_CHECK(checkIsIdle(target));
        BATON_CHECK(checkIsIdle(source));
        BATON_TRY(written,
                  m_database.write(
                      u"insert into agent_seed (target_hostname, source_hostname, start_timestamp) values (?, ?, ?)"_s,
                      {target, source, sqlTime(seed.startedAt)}));
        seed.id = written.lastId;
        return Done{};
    });
    if (!begun.ok())
        return begun.error();
    return seed;
}

Status SeedTable::checkIsIdle(const QString &host)
{
    BATON_TRY(running, ofHost(host, false));
    if (running.isEmpty())
        return Done{};
    return Error{ErrorCode::Conflict,
                 u"%1 takes part in seed %2. Wait for it, or end it: /api/agent-abort-seed/%2"_s.arg(
                     host, QString::number(running.first().id))};
}

Status SeedTable::note(qint64 id, const QString &action, const QString &error)
{
    constexpr qsizetype kActionColumn = 127;
    constexpr qsizetype kErrorColumn = 255;
    const auto fitted = [this](const QString &text, qsizetype width) {
        return sqlText(m_database.asciiText(text).toString().left(width));
    };
    BATON_TRY(
        written,
        m_database.write(u"insert into agent_seed_state (agent_seed_id, state_timestamp, state_action, error_message) "
                         "select agent_seed_id, ?, ?, ? from agent_seed where agent_seed_id = ? and is_complete = 0"_s,
                         {sqlTime(m_clock.wall()), fitted(action, kActionColumn), fitted(error, kErrorColumn), id}));
    if (written.rows == 0)
        return Error{ErrorCode::Conflict, u"Seed %1 has ended."_s.arg(id)};
    return Done{};
}

Result<bool> SeedTable::end(qint64 id, const QString &error)
{
    const Status ended = m_database.transaction([&]() -> Status {
        BATON_CHECK(note(id, error.isEmpty() ? u"Done"_s : u"Failed"_s, error));
        BATON_CHECK(m_database.write(
            u"update agent_seed set end_timestamp = ?, is_complete = 1, is_successful = ? where agent_seed_id = ?"_s,
            {sqlTime(m_clock.wall()), int(error.isEmpty()), id}));
        return Done{};
    });
    if (!ended.ok() && ended.error().code != ErrorCode::Conflict)
        return ended.error();
    return ended.ok();
}

Result<QList<Seed>> SeedTable::select(const QString &condition, const Binds &binds)
{
    QList<Seed> seeds;
    BATON_CHECK(m_database.read(
        u"select agent_seed_id, target_hostname, source_hostname, start_timestamp, end_timestamp, is_complete, "
        "is_successful from agent_seed %1 order by agent_seed_id desc limit 100"_s.arg(condition),
        binds, [&seeds](const Row &row) {
            seeds.append({row.number(0), row.text(1), row.text(2), row.time(3), row.time(4), row.flag(5), row.flag(6)});
        }));
    return seeds;
}

Result<QList<Seed>> SeedTable::withId(qint64 id)
{
    return select(u"where agent_seed_id = ?"_s, {id});
}

Result<QList<Seed>> SeedTable::ofHost(const QString &host, bool complete)
{
    return select(u"where is_complete = ? and (target_hostname = ? or source_hostname = ?)"_s,
                  {int(complete), host, host});
}

Result<QList<Seed>> SeedTable::recent()
{
    return select({}, {});
}

Result<QList<Seed>> SeedTable::silentSince(Wall time)
{
    return select(u"where is_complete = 0 and start_timestamp < ? and not exists (select 1 from agent_seed_state s "
                  "where s.agent_seed_id = agent_seed.agent_seed_id and s.state_timestamp >= ?)"_s,
                  {sqlTime(time), sqlTime(time)});
}

Result<QList<SeedState>> SeedTable::states(qint64 id)
{
    QList<SeedState> states;
    BATON_CHECK(m_database.read(
        u"select agent_seed_state_id, state_timestamp, state_action, error_message from agent_seed_state "
        "where agent_seed_id = ? order by agent_seed_state_id desc"_s,
        {id}, [&](const Row &row) {
            states.append({row.number(0), id, row.time(1), row.text(2), row.text(3)});
        }));
    return states;
}

} // namespace baton
