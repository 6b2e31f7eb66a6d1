// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "server/agents/seeding.h"

#include "server/agents/agentclient.h"
#include "server/agents/seedrules.h"
#include "server/core/log.h"
#include "server/plans/serverclaims.h"

namespace baton {

using namespace Qt::StringLiterals;

namespace {

/// The state that tells whoever aborts the seed that the mount on the source is the seed's own.
constexpr QStringView kMountState = u"Mounting the snapshot on the source";
constexpr QStringView kReceiveState = u"Starting the receiver";

/// With the time, because each raft node numbers its seeds by itself.
QString holderOfSeed(const Seed &seed)
{
    return u"seed %1 of %2"_s.arg(QString::number(seed.id),
                                  toSqlText(std::chrono::floor<std::chrono::seconds>(seed.startedAt)));
}

/// A node that is no longer the raft leader cannot do this. The claim then stays until an operator has looked at the target.
void releaseTarget(AgentContext &context, const Seed &seed)
{
    const Status released =
        ServerClaims(context.database, context.clock).releaseAll(ClaimKind::Seed, holderOfSeed(seed));
    if (!released.ok())
        logWarning(u"%1 keeps the tag %2; remove it with untag when no transfer runs there: %3"_s.arg(
            seed.target, claimTag(ClaimKind::Seed), released.error().message));
}

/// Failures are only logged, since an unreachable agent is a common reason for the abort. The timeout is short because Baton may be
/// stopping.
void cleanUpSeed(AgentContext &context, const Seed &seed, bool unmounts)
{
    AgentClient client(context.database, context.options(), {}, 5s);
    const AgentCall abort{{u"abort-seed"_s, QString::number(seed.id)}};
    QList<std::pair<QString, AgentCall>> calls{{seed.target, abort}, {seed.source, abort}};
    if (unmounts)
        calls.append({seed.source, {{u"umount"_s}}});
    for (const auto &[host, call] : std::as_const(calls)) {
        if (const Result<QByteArray> sent = client.send(host, call); !sent.ok())
            logWarning(u"Cleaning up after seed %1: %2"_s.arg(QString::number(seed.id), sent.error().message));
    }
}

/// The steps of one seed. Each is recorded before it begins.
class SeedRun
{
public:
    SeedRun(AgentContext &context, Seed seed)
        : m_context(context)
        , m_seed(std::move(seed))
        , m_id(QString::number(m_seed.id))
        , m_table(context.database, context.clock)
        , m_client(context.database, context.options(), context.stopCheck())
    {
    }

    void run()
    {
        const Status done = copy();
        const Status allowed = checkMayContinue();
        const QString error = done.ok() ? Phrase() : (allowed.ok() ? done : allowed).error().message;
        // Whoever sees the seed's end may start the next one at once, unless a transfer has to be stopped first.
        const bool stopsTransfer = !done.ok() && m_hasTransfer;
        if (!stopsTransfer)
            releaseTarget(m_context, m_seed);
        const Result<bool> endsHere = m_table.end(m_seed.id, error);
        if (!endsHere.ok())
            logError(u"The end of seed %1 was not recorded: %2"_s.arg(m_id, endsHere.error().message));
        if (done.ok())
            return logInfo(u"Seed %1 has copied %2 to %3."_s.arg(m_id, m_seed.source, m_seed.target));
        logWarning(u"Seed %1 of %2 failed: %3"_s.arg(m_id, m_seed.target, error));
        // After an abort by someone else, a mounted snapshot may belong to the next seed. A transfer may have started since that abort.
        if (m_hasMounted)
            cleanUpSeed(m_context, m_seed, endsHere.valueOr(true));
        if (stopsTransfer)
            releaseTarget(m_context, m_seed);
    }

private:
    Status copy()
    {
        BATON_CHECK(note(u"Checking the target and the source"_s));
        BATON_TRY(port, m_client.mySqlPort(m_seed.target));
        const InstanceKey target{m_seed.target, port};
        BATON_CHECK(claimTarget(target));
        BATON_TRY(size, mountSnapshot());
        BATON_CHECK(emptyTarget(target, size));
        m_hasTransfer = true;
        BATON_CHECK(step(kReceiveState.toString(), m_seed.target, {{u"receive-mysql-seed-data"_s, m_id}}));
        m_context.pause(m_context.options().waitBeforeSend);
        BATON_CHECK(step(u"Starting the sender"_s, m_seed.source, {{u"send-mysql-seed-data"_s, m_seed.target, m_id}}));
        BATON_CHECK(awaitCopy(size));
        BATON_CHECK(step(u"Running the post-copy command"_s, m_seed.target,
                         {{u"post-copy"_s, QString()}, u"sourceHost"_s, m_seed.source}));
        // The copy is usable even if the source keeps its mount.
        if (const Status unmounted = step(u"Unmounting the snapshot"_s, m_seed.source, {{u"umount"_s}});
            !unmounted.ok())
            BATON_CHECK(m_table.note(m_seed.id, u"The snapshot stays mounted"_s, unmounted.error().message));
        BATON_CHECK(step(u"Starting MySQL on the target"_s, m_seed.target, {{u"mysql-start"_s}}));
        m_context.discover(target);
        return Done{};
    }

    Status checkMayContinue() const
    {
        if (m_context.stopCheck()())
            return Error{ErrorCode::Conflict, u"Baton was stopped. Start the seed again."_s};
        // The new leader does not know this seed, so nobody could follow or abort it there.
        if (m_context.isRaftFollower())
            return Error{ErrorCode::Conflict, u"This node is no longer the raft leader. Start the seed again."_s};
        return Done{};
    }

    Status note(const QString &action)
    {
        BATON_CHECK(checkMayContinue());
        return m_table.note(m_seed.id, action);
    }

    Status step(const QString &action, const QString &host, const AgentCall &call)
    {
        BATON_CHECK(note(action));
        BATON_CHECK(m_client.send(host, call));
        return Done{};
    }

    /// Claims the target, and fails unless it may be overwritten.
    Status claimTarget(const InstanceKey &target)
    {
        const Claim claim{m_context.fleet.fleet()->keyOf(target), ClaimKind::Seed, holderOfSeed(m_seed)};
        BATON_CHECK(ServerClaims(m_context.database, m_context.clock).take(claim));
        const Result<bool> isRunning = m_client.flag(target.host, {u"mysql-status"_s});
        return checkSeedTarget(target, isRunning, *m_context.fleet.fleet());
    }

    /// Returns the bytes to copy.
    Result<qint64> mountSnapshot()
    {
        BATON_TRY(volumes, m_client.read(m_seed.source, {u"lvs-snapshots"_s}, QJsonValue::Array));
        BATON_TRY(before, m_client.read(m_seed.source, {u"mount"_s}, QJsonValue::Object));
        BATON_TRY(volume, chooseSeedVolume(m_seed.source, volumes, before));
        BATON_CHECK(note(kMountState.toString()));
        m_hasMounted = true;
        BATON_CHECK(m_client.send(m_seed.source, {{u"mountlv"_s}, u"lv"_s, volume}));
        BATON_TRY(after, m_client.read(m_seed.source, {u"mount"_s}, QJsonValue::Object));
        return seedSize(m_seed.source, after);
    }

    /// Deletes the target's data, unless it is clear beforehand that the copy will not fit.
    Status emptyTarget(const InstanceKey &target, qint64 size)
    {
        const QString space = u"mysql-datadir-available-space"_s;
        const qint64 used = m_client.number(target.host, u"mysql-du"_s).valueOr(0);
        BATON_TRY(before, m_client.number(target.host, space));
        BATON_CHECK(checkSeedSpace(target.host, size, before + used));
        BATON_CHECK(claimTarget(target)); // again, because mounting takes time
        BATON_CHECK(step(u"Deleting the target's data directory"_s, target.host, {{u"delete-mysql-datadir"_s}}));
        BATON_TRY(after, m_client.number(target.host, space));
        return checkSeedSpace(target.host, size, after);
    }

    /// Whether the host's transfer command succeeded. Nothing while it runs, or if the agent does not say.
    std::optional<bool> transferResult(const QString &host)
    {
        if (!m_client.flag(host, {u"seed-command-completed"_s, m_id}).valueOr(false))
            return std::nullopt;
        const Result<bool> succeeded = m_client.flag(host, {u"seed-command-succeeded"_s, m_id});
        return succeeded.ok() ? std::optional(*succeeded) : std::nullopt;
    }

    Status awaitCopy(qint64 size)
    {
        constexpr Duration kLongestPause = 30s;
        qint64 copied = 0;
        Mono grewAt = m_context.clock.now();
        for (Duration pause = 250ms;; pause = std::min(2 * pause, kLongestPause)) {
            const Result<qint64> now = m_client.number(m_seed.target, u"mysql-du"_s);
            if (now.valueOr(0) > copied) {
                copied = *now;
                grewAt = m_context.clock.now();
            }
            // A short outage of the backend must not end a copy that takes hours.
            const Status noted = note(u"Copied %1 of %2 bytes"_s.arg(copied).arg(size));
            if (!noted.ok() && noted.error().code != ErrorCode::Storage)
                return noted.error();
            BATON_TRY(done,
                      isCopied({transferResult(m_seed.target), transferResult(m_seed.source),
                                m_context.clock.now() - grewAt, now.ok() ? Phrase() : now.error().message}));
            if (done)
                return Done{};
            m_context.pause(pause);
        }
    }

    AgentContext &m_context;
    const Seed m_seed;
    const QString m_id;
    SeedTable m_table;
    AgentClient m_client;
    bool m_hasMounted = false;
    bool m_hasTransfer = false;
};

} // namespace

Result<qint64> beginSeed(AgentContext &context, const QString &target, const QString &source)
{
    BATON_TRY(receiver, AgentTable(context.database).find(target));
    BATON_TRY(sender, AgentTable(context.database).find(source));
    if (target.compare(source, Qt::CaseInsensitive) == 0)
        return Error{ErrorCode::InvalidArgument, u"Cannot seed %1 from itself. Name another source."_s.arg(target)};
    SeedTable table(context.database, context.clock);
    BATON_CHECK(table.checkIsIdle(receiver.host)); // first, because this error tells how to abort the seed
    // The seed asks the agent for the port and takes the claim; this only refuses it early if the port is known.
    const InstanceKey server = context.fleet.fleet()->keyOf({receiver.host, receiver.mySqlPort});
    BATON_CHECK(ServerClaims(context.database, context.clock).check(Claim{server, ClaimKind::Seed, {}}));
    BATON_TRY(seed, table.begin(receiver.host, sender.host));
    context.startSeed([&context, seed] { SeedRun(context, seed).run(); });
    return seed.id;
}

Status checkIsNotSeeded(const AgentContext &context, const RegisteredAgent &agent)
{
    const InstanceKey server = context.fleet.fleet()->keyOf({agent.host, agent.mySqlPort});
    return ServerClaims(context.database, context.clock).refuseIf([&server](const Claim &claim) {
        return claim.server == server && claim.kind == ClaimKind::Seed;
    });
}

Status abortSeed(AgentContext &context, const Seed &seed, const QString &reason)
{
    SeedTable table(context.database, context.clock);
    const QList<SeedState> states = table.states(seed.id).valueOr({});
    // An agent kills only the shell of its transfer command, and does not report what that has started.
    const bool hasTransfer =
        std::ranges::any_of(states, [](const SeedState &state) { return state.action == kReceiveState; });
    const QString outcome = hasTransfer ? reason
            + u" The transfer may still run on both hosts, and keep the snapshot mounted: end it before the next seed."_s
                                        : reason;
    BATON_TRY(endsHere, table.end(seed.id, outcome));
    if (!endsHere)
        return Done{};
    logWarning(u"Seed %1 of %2 failed: %3"_s.arg(QString::number(seed.id), seed.target, outcome));
    if (context.isRaftFollower()) // the leader may be running another seed on these hosts
        return Done{};
    cleanUpSeed(context, seed,
                std::ranges::any_of(states, [](const SeedState &state) { return state.action == kMountState; }));
    releaseTarget(context, seed);
    return Done{};
}

} // namespace baton
