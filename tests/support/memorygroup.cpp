// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "tests/support/memorygroup.h"

#include "server/store/raft/storecommands.h"
#include "server/store/raft/storeimage.h"
#include "server/store/tables/instancetable.h"
#include "tests/support/virtualtime.h"

namespace baton::test {

using namespace Qt::StringLiterals;

template<typename T>
static T surely(const Result<T> &result)
{
    if (!result.ok())
        throw std::runtime_error(result.error().message.toStdString());
    return *result;
}

static LogPosition positionOf(qsizetype index)
{
    return {1, 1, quint64(index)};
}

static QString rowOnlyIn(const QJsonValue &table, const QJsonValue &other)
{
    const QJsonArray others = other[u"rows"].toArray();
    for (const QJsonValue &row : table[u"rows"].toArray()) {
        if (!others.contains(row))
            return row.toVariant().toStringList().join(u' ');
    }
    return u"no row"_s;
}

MemoryRemains::MemoryRemains(const TempStore &original, FleetPtr known)
    : store(folder.filePath(u"left.sqlite3"_s))
    , fleet(std::move(known))
{
    const auto other = Database::open(original.file);
    const auto copy = [&]() -> Status {
        const QString log = u"-wal"_s; // with what is not in the file yet
        const bool done = QFile::copy(original.file, store)
            && (!QFile::exists(original.file + log) || QFile::copy(original.file + log, store + log));
        return done ? Status(Done{}) : Status(Error{ErrorCode::Internal, u"cannot copy"_s});
    };
    if (!other.ok() || !(*other)->transaction(copy).ok()) // no other thread writes meanwhile
        throw std::runtime_error("the store cannot be copied");
}

MemoryGroup::Leader::Leader(MemoryGroup &group, TempStore &store, const Clock &clock, Node self,
                            std::shared_ptr<const std::atomic<bool>> killed)
    : m_group(group)
    , m_store(store)
    , m_machine(store.db(), store.folder.path())
    , m_clock(clock)
    , m_self(std::move(self))
    , m_killed(std::move(killed))
{
    store.db().replicateBy(*this);
}

Outcome MemoryGroup::Leader::commit(const StoreCommand &command)
{
    if (const Duration roundTrip = m_group.roundTrip; roundTrip != Duration::zero())
        VirtualTime::pass(roundTrip);
    return propose(command);
}

Status MemoryGroup::Leader::append(const StoreCommand &command)
{
    const Outcome outcome = propose(command);
    return outcome.mayHold ? Status(Done{}) : Error{ErrorCode::Forbidden, outcome.message};
}

Outcome MemoryGroup::Leader::propose(const StoreCommand &command)
{
    const std::lock_guard lock(m_group.m_mutex);
    if (!leads())
        return {Outcome::State::Unknown, u"no raft quorum"_s, {}, false};
    QByteArrayList &entries = m_group.m_entries;
    const QByteArray entry = entryOf(command, now());
    if (command.operation != StoreOperation::Lead && command.operation != StoreOperation::ListServers
        && m_entriesLeft > 0 && --m_entriesLeft == 0) {
        m_deposed = m_clock.now();
        if (m_isLastStored)
            entries << entry;
        return {Outcome::State::Unknown, u"no majority of the raft nodes has confirmed it"_s, {}};
    }
    entries << entry;
    return surely(m_machine.apply(positionOf(entries.size()), entry));
}

LeaderState MemoryGroup::Leader::state() const
{
    LeaderState state;
    state.isRaft = true;
    if (!leads())
        state.noQuorum = u"no other node responds"_s;
    if (leads() && m_hasStoredLead) {
        state.leadsUntil = m_clock.now() + 1h;
        state.leader = m_self;
    }
    return state;
}

Status MemoryGroup::Leader::renew()
{
    m_hasStoredLead = commit(storeCommand(StoreOperation::Lead, m_self.host, m_self.token, m_clock.wall())).applied();
    const QList<InstanceKey> keys = surely(InstanceTable(m_store.db()).keys());
    const QSet<InstanceKey> known(keys.cbegin(), keys.cend());
    if (known != m_listed
        && commit(storeCommand(StoreOperation::ListServers, (known - m_listed).values(), (m_listed - known).values()))
               .applied())
        m_listed = known;
    noticeChange(m_clock.now());
    return Done{};
}

void MemoryGroup::Leader::loseQuorumAt(int entry, bool isStored)
{
    const std::lock_guard lock(m_group.m_mutex);
    m_entriesLeft = entry;
    m_isLastStored = isStored;
}

QStringList MemoryGroup::Leader::differences()
{
    const auto tablesOf = [](TempStore &store) { return surely(imageOf(store.db()))[u"tables"].toObject(); };
    const std::lock_guard lock(m_group.m_mutex);
    const QJsonObject own = tablesOf(m_store);
    QStringList differing;
    for (const std::unique_ptr<Follower> &follower : m_group.m_followers) {
        m_group.catchUp(*follower);
        const QJsonObject other = tablesOf(follower->store);
        for (const QString &table : own.keys()) {
            // Each node dates the leader's lease by its own clock; with raft no decision reads that time.
            if (table != u"active_node" && own[table] != other[table])
                differing << u"%1: %2 against %3"_s.arg(table, rowOnlyIn(own[table], other[table]),
                                                        rowOnlyIn(other[table], own[table]));
        }
    }
    return differing;
}

MemoryGroup::MemoryGroup()
{
    m_followers.push_back(std::make_unique<Follower>());
    m_followers.push_back(std::make_unique<Follower>());
}

void MemoryGroup::catchUp(Follower &follower)
{
    for (auto index = qsizetype(surely(follower.machine.weight()).index); index < m_entries.size(); ++index)
        surely(follower.machine.apply(positionOf(index + 1), m_entries.at(index)));
}

std::unique_ptr<MemoryRemains> MemoryGroup::elect(const MemoryRemains &former)
{
    const std::lock_guard lock(m_mutex);
    catchUp(*m_followers.front());
    auto next = std::make_unique<MemoryRemains>(m_followers.front()->store, former.fleet);
    m_followers.pop_front();
    m_followers.push_back(std::make_unique<Follower>(former.store));
    return next;
}

void MemoryGroup::replaceDisk()
{
    const std::lock_guard lock(m_mutex);
    catchUp(*m_followers.back());
    m_followers.front() = std::make_unique<Follower>();
    surely(
        m_followers.front()->machine.apply(positionOf(m_entries.size()), surely(m_followers.back()->machine.image())));
}

} // namespace baton::test
