// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "model/topology/instance.h"
#include "server/core/workerpool.h"
#include "server/discovery/names/namelookup.h"

#include <QHash>
#include <QMap>
#include <QRegularExpression>
#include <QSet>
#include <functional>
#include <mutex>

namespace baton {

/// MySQLHostnameResolveMethod: which of a server's own names it is known by.
enum class ServerNaming { Given, Hostname, ReportHost };
/// `none` and what is not known: as given; `default`, `hostname`, `@@hostname`; `report_host`, `@@report_host`.
ServerNaming parseServerNaming(const QString &text);
/// Empty if the server keeps the name that it was found under.
QString chosenName(ServerNaming naming, const Instance &server);

struct NameOptions {
    LookupMethod lookup = LookupMethod::Default;
    ServerNaming naming = ServerNaming::Given;
    QString rejectPattern;                          ///< RejectHostnameResolvePattern; empty rejects nothing
    Duration expiry = std::chrono::minutes(60);     ///< ExpiryHostnameResolvesMinutes
    Duration retryFailed = std::chrono::minutes(1); ///< how long a failure is remembered
};

/// Knows which addresses lead to which server, and by what name each server is known. Lookups run on threads of its own, and an expired
/// name is used until the new one is known, so that only resolveNow() waits for them. A lookup that fails, or whose result
/// RejectHostnameResolvePattern matches, renames no server. A server's own name is believed only when the server answers there. Any thread.
class HostnameResolver
{
public:
    using NameLookUp = std::function<Result<QString>(const QString &host)>;
    using AddressLookUp = std::function<Result<HostAddresses>(const QString &host)>;
    /// Whether one running server answers at both addresses; blocks.
    using Comparison = std::function<Result<bool>(const InstanceKey &one, const InstanceKey &other)>;

    /// Without `names` and `addresses` the machine's resolver is asked; tests give their own. Without `compare` every name that can be
    /// resolved is believed.
    HostnameResolver(const Clock &clock, NameOptions options, Comparison compare = {}, NameLookUp names = {},
                     AddressLookUp addresses = {});
    ~HostnameResolver();
    HostnameResolver(const HostnameResolver &) = delete;
    HostnameResolver &operator=(const HostnameResolver &) = delete;

    /// From the next question on. What was learned in a way that is not configured any more is forgotten.
    void reconfigure(NameOptions options);

    struct Found {
        InstanceKey key;     ///< by its name as far as it is known; the given one otherwise
        bool settled = true; ///< false: a lookup runs
        /// The address should be probed again, to see whether that server still answers there. True once a minute.
        bool due = false;
    };
    /// Never waits. When it is not settled `later` is called once, on another thread, after the lookup. Detached hosts are
    /// returned as they are.
    Found resolve(const InstanceKey &key, const std::function<void()> &later = {});
    /// Waits for the resolver: for the command line and the API. InvalidArgument for an empty name or one with a comma; an
    /// unknown name is Unreachable.
    Result<InstanceKey> resolveNow(const InstanceKey &key);

    enum class Adoption {
        Same,    ///< it is known by that name already
        Yes,     ///< it is to be known by the name it calls itself from now on
        Asking,  ///< whether that name leads anywhere is being asked; `later` tells
        Refused, ///< that name means nothing here: it keeps the one it was found by
    };
    /// A server answered as `asked` and says what it calls itself. On Yes the address leads to that name from then on.
    struct OwnName {
        Adoption adoption = Adoption::Same;
        InstanceKey key; ///< what it is to be called
        QString trouble; ///< why it cannot be called so, for the instance's errors
    };
    OwnName ownName(const InstanceKey &asked, const Instance &answer, const std::function<void()> &later = {});
    enum class Sameness { Same, Different, Asking };
    /// Whether two addresses that seem to lead to one server really do. Never waits; while they are being checked it returns Asking, and
    /// calls `later` when that is done.
    Sameness compare(const InstanceKey &address, const InstanceKey &other, const std::function<void()> &later);
    /// The name that a server gives itself, as MySQLHostnameResolveMethod asks for it; empty for none.
    QString chosenName(const Instance &answer) const;

    /// The server that answers at `address` is known as `key`.
    void lead(const InstanceKey &address, const InstanceKey &key);
    /// Forgets where `address` leads: another server answers there now.
    void mislead(const InstanceKey &address);
    /// Every address that leads to a server of another name.
    QHash<InstanceKey, InstanceKey> led() const;

    /// The cache as hostname-resolve-cache shows it, by host.
    struct Cached {
        QString host;
        QString resolved;
        Wall expires;
    };
    QList<Cached> cache() const;
    /// Forgets everything (reset-hostname-resolve-cache; the table is NameTable::clearResolves()).
    void reset();
    /// Takes names that the store has, which spares the lookups at start.
    void load(const QList<ResolvedName> &names);
    /// What was learned since the last call, for hostname_resolve.
    QList<ResolvedName> takeLearned();

    /// Looks up the addresses of hosts that were not looked up for ten minutes; takeAddresses() returns them.
    void lookAfterAddresses(const QStringList &hosts);
    QList<HostAddresses> takeAddresses();

    /// Ends the lookups; those that run are waited for.
    void stop();

private:
    /// How long an address is trusted to lead to the same server: a virtual one may be given to another.
    static constexpr Duration kAskAgain = std::chrono::minutes(1);
    struct Entry {
        QString resolved;
        Mono until = kNever;
        Wall at;
    };
    struct Led {
        InstanceKey key;
        Mono due = kNever; ///< when to ask there again
        Wall at;
    };
    struct Check {
        bool believed = false;
        QString why;
        Mono until = kNever;
    };
    QString lookedUp(const QString &host, const std::function<void()> &later, bool &settled);
    void lookUp(const QString &host, int resets);
    Result<QString> ask(const QString &host);
    void keep(const QString &host, const Result<QString> &result);
    using Addresses = std::pair<InstanceKey, InstanceKey>;
    const Check *checked(const Addresses &pair, const std::function<void()> &later);
    void check(const Addresses &pair);
    Status leadToOne(const Addresses &pair) const;
    void leadTo(const InstanceKey &address, const InstanceKey &key);
    bool isRejected(const QString &name) const;

    const Clock &m_clock;
    const Comparison m_compare;
    const NameLookUp m_names; ///< empty: the machine's resolver, as configured
    const AddressLookUp m_addresses;
    mutable std::mutex m_mutex; ///< guards all that follows but the pool
    NameOptions m_options;
    QRegularExpression m_reject;
    QHash<QString, Entry> m_cache; ///< host → what the resolver said
    int m_resets = 0;              ///< what was asked for before the last one is out of date
    QHash<InstanceKey, Led> m_led; ///< by address
    mutable std::optional<QHash<InstanceKey, InstanceKey>> m_shared; ///< the same for led(), until something changes
    QHash<Addresses, Check> m_checks;                                ///< whether one server answers at both
    QHash<QString, QList<std::function<void()>>> m_lookingUp;
    QHash<Addresses, QList<std::function<void()>>> m_checking;
    QHash<QString, ResolvedName> m_unsaved;
    QHash<QString, Mono> m_addressesDue;
    QHash<QString, HostAddresses> m_newAddresses;
    WorkerPool m_pool;
};

} // namespace baton
