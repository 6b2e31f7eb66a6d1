// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "server/recovery/traffichold.h"

#include "model/planning/switchover/heldtraffic.h"
#include "server/steps/sessions/clientsessions.h"

namespace baton {

using namespace Qt::StringLiterals;

namespace {

/// A session that has not ended by then is taken for a pooled connection.
constexpr Duration kShortSession = 1s;
/// What a client that connects for one transaction needs in addition.
constexpr int kSessionRoundTrips = 6;
constexpr Duration kRollbackTime = 1s;

QString namesOf(const QList<ProxySession> &sessions)
{
    QStringList names;
    for (const ProxySession &session : sessions)
        names << (session.client.isEmpty() ? u"an unknown client"_s : session.client);
    return nameSessions(names);
}

} // namespace

TrafficHold::TrafficHold(TrafficControl &control, ServerJobs &jobs, InstanceKey master, Note note)
    : m_control(control)
    , m_jobs(jobs)
    , m_master(std::move(master))
    , m_note(std::move(note))
{
}

TrafficHold::~TrafficHold()
{
    m_released.close();
    if (m_watchdog.joinable())
        m_watchdog.join();
}

StepOutcome TrafficHold::hold(const Step &step)
{
    m_proxies = m_control.proxiesOf(m_master);
    m_began = m_jobs.clock().now();
    m_control.setHeld(m_master, true);
    m_watchdog = std::thread([this] {
        m_released.take(std::chrono::steady_clock::now() + kLongestHold + kRollbackTime);
        m_control.setHeld(m_master, false);
    });
    const QMap<QString, QString> failures = m_control.awaitProxies(m_master);
    for (const auto &[name, why] : failures.asKeyValueRange())
        m_note(m_remarks.emplaceBack(u"%1 does not hold traffic, so its clients may get errors: %2"_s.arg(name, why)));
    if (const auto refused = refusal(step))
        return *refused;
    m_proxies.removeIf([&failures](const HoldingProxy &proxy) { return failures.contains(proxy.name); });
    if (!m_proxies.isEmpty())
        return drain(step);
    // No time limit applies. The hold stays, because a slow proxy may still apply it.
    m_began.reset();
    return {Done{}, u"no proxy holds traffic"_s};
}

/// Fails the step if a proxy has failed, and clients are to see no error.
std::optional<StepOutcome> TrafficHold::refusal(const Step &step)
{
    if (m_remarks.isEmpty() || step.text == kKillsSessions)
        return std::nullopt;
    const QString text =
        std::exchange(m_remarks, {}).join(u"; ") + u". Fix that proxy, or set HoldTrafficTimeoutAction to kill"_s;
    return StepOutcome{Error{ErrorCode::Conflict, text}, text};
}

StepOutcome TrafficHold::drain(const Step &step)
{
    constexpr Duration kPause = 3ms;
    constexpr Duration kLongLivedAge = 2s; // at least
    const Clock &clock = m_jobs.clock();
    const Duration forDistance = kSessionRoundTrips * m_jobs.roundTripTo(m_master);
    const Duration budget = step.budget + forDistance;
    const Mono began = clock.now();
    Mono nextKill = began + kTransactionListPause; // the step before has just read that list
    for (QList<ProxySession> open = openSessions(false); !open.isEmpty(); open = openSessions(false)) {
        const Mono now = clock.now();
        if (now - began >= budget)
            break;
        open.removeIf([&](const ProxySession &one) {
            const Duration age = now - began + (one.isLongLived ? kLongLivedAge : Duration::zero());
            return !one.needsEnding || age < kShortSession + forDistance;
        });
        if (!open.isEmpty() && now >= nextKill) {
            kill(open, SessionsToKill::BetweenTransactions);
            nextKill = clock.now() + kTransactionListPause;
        }
        std::this_thread::sleep_for(kPause);
    }
    const QString done = m_killed.isEmpty()
        ? u"traffic is held"_s
        : u"traffic is held; pooled connections ended between transactions: %1"_s.arg(m_killed.size());
    const QList<ProxySession> left = clock.now() - began >= budget ? openSessions(true) : QList<ProxySession>();
    if (left.isEmpty())
        return refusal(step).value_or(StepOutcome{Done{}, done});
    const QString stillOpen = u"still open after %1: %2"_s.arg(toHumanText(budget), namesOf(left));
    if (step.text != kKillsSessions) {
        const QString text = stillOpen + u". End these sessions, or set HoldTrafficTimeoutAction to kill"_s;
        return {Error{ErrorCode::Conflict, text}, text};
    }
    kill(left, SessionsToKill::All); // the proxies end those that the master does not show, when they get the new one
    m_remarks << u"Sessions were killed that were "_s + stillOpen;
    return {Done{}, u"%1; killed, because %2"_s.arg(done, stillOpen)};
}

QList<ProxySession> TrafficHold::openSessions(bool withDetails)
{
    QList<ProxySession> open;
    for (qsizetype index = m_proxies.size() - 1; index >= 0; --index) {
        const Result<QList<ProxySession>> sessions = m_proxies.at(index).sessions(withDetails);
        if (sessions.ok())
            open << *sessions;
        else
            m_note(m_remarks.emplaceBack(u"Not waiting for the sessions of %1: %2"_s.arg(m_proxies.takeAt(index).name,
                                                                                         sessions.error().message)));
    }
    open.removeIf([this](const ProxySession &one) { return m_killed.contains(one.origin); });
    return open;
}

void TrafficHold::kill(const QList<ProxySession> &sessions, SessionsToKill which)
{
    constexpr Duration kBudget = 1s;
    QList<InstanceKey> origins;
    for (const ProxySession &session : sessions)
        origins << session.origin;
    const auto killed = m_jobs.with<QList<InstanceKey>>(
        m_master, kBudget, [origins, which](ServerJob &job) { return killProxiedSessions(job.link, origins, which); });
    if (killed.ok())
        m_killed << *killed;
    else
        m_note(u"Sessions on %1 could not be killed: %2"_s.arg(m_master.toString(), killed.error().message));
}

StepOutcome TrafficHold::release(const InstanceKey &master)
{
    const Mono began = std::exchange(m_began, std::nullopt).value_or(m_jobs.clock().now());
    m_released.close();
    m_control.setHeld(m_master, false);
    const QMap<QString, QString> failures = m_control.awaitProxies(master);
    QStringList texts{u"traffic was held for %1"_s.arg(toHumanText(m_jobs.clock().now() - began))};
    for (const auto &[name, why] : failures.asKeyValueRange())
        texts << u"Baton keeps trying to release it at %1: %2"_s.arg(name, why);
    const QString text = texts.join(u"; ");
    return {failures.isEmpty() ? Status(Done{}) : Error{ErrorCode::Unreachable, text}, text};
}

std::optional<Duration> TrafficHold::timeLeft() const
{
    if (!m_began)
        return std::nullopt;
    return std::max<Duration>(kLongestHold - (m_jobs.clock().now() - *m_began), Duration::zero());
}

QStringList trafficWarnings(const TrafficControl &control, const InstanceKey &master)
{
    QStringList warnings;
    for (const HoldingProxy &proxy : control.proxiesOf(master)) {
        if (const std::optional<ProxyFacts> facts = proxy.facts ? proxy.facts() : std::nullopt)
            warnings << drainWarnings(*facts);
    }
    return warnings;
}

} // namespace baton
