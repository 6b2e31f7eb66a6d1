// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "server/discovery/names/hostnameresolver.h"

#include "server/core/log.h"

#include <algorithm>

namespace baton {

namespace {

constexpr int kLookups = 8;
/// The most names that wait for the resolver at once; others are asked for when they are met again.
constexpr int kMostWaiting = 2000;

using Later = QList<std::function<void()>>;

void tell(const Later &waiting)
{
    for (const auto &one : waiting)
        one();
}

} // namespace

ServerNaming parseServerNaming(const QString &text)
{
    const QString word = text.toLower();
    if (word == u"default" || word == u"hostname" || word == u"@@hostname")
        return ServerNaming::Hostname;
    if (word == u"report_host" || word == u"@@report_host")
        return ServerNaming::ReportHost;
    return ServerNaming::Given;
}

QString chosenName(ServerNaming naming, const Instance &server)
{
    switch (naming) {
    case ServerNaming::Given: break;
    case ServerNaming::Hostname: return server.reportedHost;
    case ServerNaming::ReportHost: return server.reportHost;
    }
    return {};
}

HostnameResolver::HostnameResolver(const Clock &clock, NameOptions options, Comparison compare, NameLookUp names,
                                   AddressLookUp addresses)
    : m_clock(clock)
    , m_compare(std::move(compare))
    , m_names(std::move(names))
    , m_addresses(addresses ? std::move(addresses) : lookUpAddresses)
    , m_options(std::move(options))
    , m_reject(m_options.rejectPattern)
    , m_pool(kLookups)
{
}

HostnameResolver::~HostnameResolver()
{
    stop();
}

void HostnameResolver::stop()
{
    m_pool.stop();
}

/// Called without the lock, because it may take long.
Result<QString> HostnameResolver::ask(const QString &host)
{
    if (m_names)
        return m_names(host);
    LookupMethod method;
    {
        const std::lock_guard lock(m_mutex);
        method = m_options.lookup;
    }
    return lookUpName(method, host);
}

HostnameResolver::Found HostnameResolver::resolve(const InstanceKey &key, const std::function<void()> &later)
{
    if (!key.isValid())
        return {key, true};
    const std::lock_guard lock(m_mutex);
    if (const auto led = m_led.find(key); led != m_led.end()) {
        const Mono now = m_clock.now();
        const bool due = now >= led->due;
        if (due)
            led->due = now + kAskAgain;
        return {led->key, true, due};
    }
    bool settled = true;
    const QString host = lookedUp(key.host, later, settled);
    return {{host, key.port}, settled};
}

Result<InstanceKey> HostnameResolver::resolveNow(const InstanceKey &key)
{
    if (key.host.trimmed().isEmpty() || key.host.contains(u','))
        return Error{ErrorCode::InvalidArgument, QStringLiteral("\"%1\" is not a host name").arg(key.host)};
    if (!key.isValid())
        return key;
    const Found found = resolve(key);
    if (found.settled)
        return found.key;
    const Result<QString> name = ask(key.host);
    {
        const std::lock_guard lock(m_mutex);
        keep(key.host, name);
    }
    if (!name.ok())
        return name.error();
    return resolve(key).key;
}

/// The resolver's name for a host; the old one while a new one is asked for. Guarded by m_mutex.
QString HostnameResolver::lookedUp(const QString &host, const std::function<void()> &later, bool &settled)
{
    if (m_options.lookup == LookupMethod::None || m_options.lookup == LookupMethod::Default)
        return host; // cached names may come from the store, and need not hold for each port of the host
    const auto it = m_cache.constFind(host);
    const bool known = it != m_cache.cend();
    if (known && m_clock.now() < it->until)
        return it->resolved;
    settled = known;
    const bool running = m_lookingUp.contains(host);
    if (!running && m_lookingUp.size() >= kMostWaiting)
        return known ? it->resolved : host;
    Later &waiting = m_lookingUp[host];
    if (later && !known)
        waiting.append(later);
    if (!running)
        m_pool.post([this, host, resets = m_resets] { lookUp(host, resets); });
    return known ? it->resolved : host;
}

/// `resets`: how many there had been when it was asked for.
void HostnameResolver::lookUp(const QString &host, int resets)
{
    const Result<QString> name = ask(host);
    Later waiting;
    {
        const std::lock_guard lock(m_mutex);
        if (resets == m_resets)
            keep(host, name);
        waiting = m_lookingUp.take(host);
    }
    tell(waiting);
}

/// Guarded by m_mutex.
void HostnameResolver::keep(const QString &host, const Result<QString> &result)
{
    const auto before = m_cache.constFind(host);
    const QString old = before == m_cache.cend() ? host : before->resolved;
    const bool usable = result.ok() && !result->isEmpty() && !isRejected(*result);
    if (!result.ok())
        logWarning(QStringLiteral("Resolving %1 failed: %2. It goes on being called %3.")
                       .arg(host, result.error().message, old));
    const Wall wall = m_clock.wall();
    if (!usable) {
        m_cache.insert(host, {old, m_clock.now() + m_options.retryFailed, wall});
        return;
    }
    m_cache.insert(host, {*result, m_clock.now() + m_options.expiry, wall});
    m_unsaved.insert(host, {host, *result, wall});
}

bool HostnameResolver::isRejected(const QString &name) const
{
    return !m_options.rejectPattern.isEmpty() && m_reject.match(name).hasMatch();
}

void HostnameResolver::lookAfterAddresses(const QStringList &hosts)
{
    constexpr Duration kEvery = std::chrono::minutes(10);
    const std::lock_guard lock(m_mutex);
    const Mono now = m_clock.now();
    for (const QString &host : hosts) {
        if (now < m_addressesDue.value(host, kNever))
            continue;
        m_addressesDue.insert(host, now + kEvery);
        m_pool.post([this, host] {
            const auto found = m_addresses(host);
            const std::lock_guard inner(m_mutex);
            if (found.ok())
                m_newAddresses.insert(host, *found);
        });
    }
}

QList<HostAddresses> HostnameResolver::takeAddresses()
{
    const std::lock_guard lock(m_mutex);
    return std::exchange(m_newAddresses, {}).values();
}

// What is remembered: shown, loaded, handed to the store, and given up.

void HostnameResolver::reconfigure(NameOptions options)
{
    const std::lock_guard lock(m_mutex);
    // Names that were learned in another way would be mixed with the new ones.
    if (options.lookup != m_options.lookup || options.rejectPattern != m_options.rejectPattern)
        m_cache.clear();
    if (options.naming != m_options.naming || options.rejectPattern != m_options.rejectPattern) {
        m_checks.clear();
        m_led.clear();
        m_shared.reset();
    }
    m_reject.setPattern(options.rejectPattern);
    m_options = std::move(options);
}

QList<HostnameResolver::Cached> HostnameResolver::cache() const
{
    const std::lock_guard lock(m_mutex);
    QHash<QString, Cached> all;
    const Mono now = m_clock.now();
    const Wall wall = m_clock.wall();
    for (auto it = m_cache.cbegin(); it != m_cache.cend(); ++it)
        all.insert(it.key(), {it.key(), it->resolved, wall + (it->until - now)});
    for (auto it = m_led.cbegin(); it != m_led.cend(); ++it) {
        const ResolvedName row = ledName(it.key(), it->key, it->at);
        const bool byHost = it.key().port == it->key.port;
        const QString host = byHost ? it.key().host : row.host;
        all.insert(host, {host, byHost ? it->key.host : row.resolved, it->at + m_options.expiry});
    }
    QList<Cached> list = all.values();
    std::sort(list.begin(), list.end(), [](const Cached &a, const Cached &b) { return a.host < b.host; });
    return list;
}

void HostnameResolver::reset()
{
    const std::lock_guard lock(m_mutex);
    ++m_resets;
    m_cache.clear();
    m_checks.clear();
    m_unsaved.clear();
    for (Led &led : m_led) { // kept until they are asked anew, or masters would lose their replicas
        led.due = kNever;
        led.at = Wall{};
    }
}

void HostnameResolver::load(const QList<ResolvedName> &names)
{
    const std::lock_guard lock(m_mutex);
    const Wall wall = m_clock.wall();
    for (const ResolvedName &name : names) {
        if (const auto led = ledBy(name)) {
            m_led.insert(led->first, {led->second, kNever, name.at});
            m_shared.reset();
            continue;
        }
        const Duration left = name.at + m_options.expiry - wall;
        if (m_options.lookup != LookupMethod::None && left > Duration::zero() && !m_cache.contains(name.host))
            m_cache.insert(name.host, {name.resolved, m_clock.now() + left, name.at});
    }
}

QList<ResolvedName> HostnameResolver::takeLearned()
{
    const std::lock_guard lock(m_mutex);
    return std::exchange(m_unsaved, {}).values();
}

// What servers call themselves, and which addresses lead to them.

QString HostnameResolver::chosenName(const Instance &answer) const
{
    const std::lock_guard lock(m_mutex);
    return baton::chosenName(m_options.naming, answer);
}

HostnameResolver::OwnName HostnameResolver::ownName(const InstanceKey &asked, const Instance &answer,
                                                    const std::function<void()> &later)
{
    const QString name = chosenName(answer);
    const std::lock_guard lock(m_mutex);
    if (m_options.naming == ServerNaming::Given)
        return {Adoption::Same, asked, {}};
    if (name.isEmpty()) {
        const bool byReport = m_options.naming == ServerNaming::ReportHost;
        return {Adoption::Refused, asked,
                QStringLiteral("%1 has no @@%2, which MySQLHostnameResolveMethod asks for; it stays %1")
                    .arg(asked.toString(), byReport ? QStringLiteral("report_host") : QStringLiteral("hostname"))};
    }
    if (name == asked.host || isRejected(name))
        return {Adoption::Same, asked, {}};
    const InstanceKey key{name, asked.port};
    const Check *check = checked({asked, key}, later);
    if (!check)
        return {Adoption::Asking, asked, {}};
    if (!check->believed)
        return {Adoption::Refused, asked,
                QStringLiteral("%1 calls itself %2, but %3; it stays %1")
                    .arg(asked.toString(), key.toString(), check->why)};
    leadTo(asked, key);
    return {Adoption::Yes, key, {}};
}

HostnameResolver::Sameness HostnameResolver::compare(const InstanceKey &address, const InstanceKey &other,
                                                     const std::function<void()> &later)
{
    const std::lock_guard lock(m_mutex);
    const Check *check = checked({address, other}, later);
    if (!check)
        return Sameness::Asking;
    return check->believed ? Sameness::Same : Sameness::Different;
}

/// The last result for this pair, also while it is checked anew; null while there is none. Guarded by m_mutex.
const HostnameResolver::Check *HostnameResolver::checked(const Addresses &pair, const std::function<void()> &later)
{
    const auto known = m_checks.constFind(pair);
    if (known == m_checks.cend() || m_clock.now() >= known->until) {
        const bool running = m_checking.contains(pair);
        m_checking[pair].append(later ? later : [] {});
        if (!running)
            m_pool.post([this, pair] { check(pair); });
    }
    return known == m_checks.cend() ? nullptr : &*known;
}

/// Blocks.
Status HostnameResolver::leadToOne(const Addresses &pair) const
{
    if (!isIpAddress(pair.second.host))
        BATON_CHECK(m_addresses(pair.second.host));
    if (!m_compare)
        return Done{};
    const Result<bool> same = m_compare(pair.first, pair.second);
    if (!same)
        return Error{same.error().code, QStringLiteral("it does not respond there (%1)").arg(same.error().message),
                     same.error().native};
    if (!*same)
        return Error{ErrorCode::Conflict, QStringLiteral("another server responds there"), 0};
    return Done{};
}

void HostnameResolver::check(const Addresses &pair)
{
    const Status same = leadToOne(pair);
    QList<std::function<void()>> waiting;
    {
        const std::lock_guard lock(m_mutex);
        const Duration keep = same ? m_options.expiry : m_options.retryFailed;
        m_checks.insert(pair, {same.ok(), same ? Phrase() : same.error().message, m_clock.now() + keep});
        waiting = m_checking.take(pair);
    }
    for (const auto &one : std::as_const(waiting))
        one();
}

/// Guarded by m_mutex.
void HostnameResolver::leadTo(const InstanceKey &address, const InstanceKey &key)
{
    if (address == key)
        return;
    const Wall wall = m_clock.wall();
    const Mono due = m_clock.now() + kAskAgain;
    m_led.remove(key);
    for (auto other = m_led.begin(); other != m_led.end(); ++other) { // what led to `address` leads to `key` now
        if (other->key != address)
            continue;
        other->key = key;
        const ResolvedName row = ledName(other.key(), key, wall);
        m_unsaved.insert(row.host, row);
    }
    const Led before = m_led.value(address);
    const bool isNews = before.key != key || before.at < wall - m_options.expiry / 2;
    m_led.insert(address, {key, due, isNews ? wall : before.at});
    if (!isNews)
        return;
    m_shared.reset();
    const ResolvedName row = ledName(address, key, wall);
    m_unsaved.insert(row.host, row);
    if (address.port == key.port)
        m_unsaved.insert(address.host, {address.host, key.host, wall});
}

void HostnameResolver::lead(const InstanceKey &address, const InstanceKey &key)
{
    const std::lock_guard lock(m_mutex);
    leadTo(address, key);
}

void HostnameResolver::mislead(const InstanceKey &address)
{
    const std::lock_guard lock(m_mutex);
    m_led.remove(address);
    m_checks.removeIf([&address](const auto &entry) { return entry.key().first == address; });
    m_shared.reset();
}

QHash<InstanceKey, InstanceKey> HostnameResolver::led() const
{
    const std::lock_guard lock(m_mutex);
    if (!m_shared) {
        m_shared.emplace();
        for (auto it = m_led.cbegin(); it != m_led.cend(); ++it)
            m_shared->insert(it.key(), it->key);
    }
    return *m_shared;
}

} // namespace baton
