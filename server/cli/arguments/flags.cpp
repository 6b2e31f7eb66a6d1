// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "server/cli/arguments/arguments.h"

namespace baton {

using namespace Qt::StringLiterals;

const QList<FlagSpec> &flagSpecs()
{
    using A = Arguments;
    static const QList<FlagSpec> specs{
        {"config", &A::config, "configuration file; when given it is the only one read"},
        {"c", &A::command,
         "command, see `help`; a path or a name that ends in .json is taken as -config, and alone runs the service"},
        {"http", &A::http, "run the service at this port, or host:port, in place of ListenAddress"},
        {"i", &A::instance, "instance, host[:port]; commas or spaces separate several"},
        {"s", &A::sibling, "sibling instance, host[:port]; a synonym of -d"},
        {"d", &A::destination, "destination instance, host[:port]; a synonym of -s"},
        {"alias", &A::alias, "cluster name or alias"},
        {"pattern", &A::pattern, "text or regular expression to search for"},
        {"owner", &A::owner, "who performs the operation; the system user when not given"},
        {"reason", &A::reason, "reason for the operation"},
        {"duration", &A::duration, "length of downtime, maintenance or delay: a number and s, m, h, d or w"},
        {"promotion-rule", &A::promotionRule, "prefer, neutral, prefer_not or must_not"},
        {"pool", &A::pool, "pool name"},
        {"hostname", &A::hostname, "host name, for commands that ask for one"},
        {"tag", &A::tag, "tag to add, or tags to search for: name, name=value, comma-separated"},
        {"binlog", &A::binlog, "binary log file, or file:position"},
        {"session", &A::session, "a session's ID in the process list (kill-query, kill-session)"},
        {"statement", &A::statement, "statement for restart-replica-statements"},
        {"discovery", &A::discovery, "probe the servers (http); with false, only show what the backend holds"},
        {"dry-run", &A::dryRun, "print the plan and change nothing"},
        {"confirm", &A::confirm, "hash that -dry-run printed: carry out exactly that plan"},
        {"noop", &A::noop, "shadow mode (http); with -c, planned changes are only printed"},
        {"grab-election", &A::grabElection, "become the leader at start (http)"},
        {"strict", &A::strict, "has no effect; accepted for orchestrator's scripts"},
        {"skip-binlog-search", &A::skipBinlogSearch, "match Pseudo-GTID in relay logs only"},
        {"skip-unresolve", &A::skipUnresolve, "do not translate to virtual host names"},
        {"skip-unresolve-check", &A::skipUnresolveCheck, "trust virtual host names without resolving them"},
        {"skip-continuous-registration", &A::skipContinuousRegistration, "do not register this run in node_health"},
        {"enable-database-update", &A::enableDatabaseUpdate,
         "migrate the backend's schema whatever the configuration says"},
        {"ignore-raft-setup", &A::ignoreRaftSetup, "run a command on the backend although RaftEnabled is set"},
        {"user", &A::user, "account that `grants` prints the SQL for, or that `doctor` logs in with"},
        {"password-file", &A::passwordFile, "file whose first line is the password of -user"},
        {"silence", &A::silence, "rules that `doctor` skips, comma-separated"},
        {"json", &A::json, "print the results of `doctor` as JSON"},
        {"host", &A::host, "hosts from which the account in -user may connect (`grants`)"},
        {"admin-user", &A::adminUser, "administrator who creates Baton's account (`init`)"},
        {"admin-password-file", &A::adminPasswordFile, "file with that administrator's password (`init`)"},
        {"auto-failover", &A::autoFailover, "yes or no: whether the cluster fails over automatically (`init`)"},
        {"durability", &A::durability, "unmanaged, lossless or strict: the cluster's durability policy (`init`)"},
        {"yes", &A::yes, "create the account and write the configuration without asking (`init`)"},
        {"recovery", &A::recovery, "ID or UID of the recovery to describe (`report`)"},
        {"anonymize", &A::anonymize, "replace host names and IP addresses (`report`)"},
        {"output", &A::output, "text or json"},
        {"quiet", &A::quiet, "log errors only"},
        {"verbose", &A::verbose, "log what happens"},
        {"debug", &A::debug, "a synonym of -verbose"},
        {"stack", &A::stack, "has no effect; accepted for orchestrator's scripts"},
        {"version", &A::version, "print the version and exit"},
    };
    return specs;
}

QString flagsText()
{
    QString text;
    for (const FlagSpec &spec : flagSpecs()) {
        const bool isText = std::holds_alternative<QString Arguments::*>(spec.member);
        const QString name = u"-%1%2"_s.arg(QString::fromLatin1(spec.name), isText ? u" text"_s : QString());
        text += u"  %1  %2\n"_s.arg(name, -30).arg(QString::fromLatin1(spec.meaning));
    }
    return text;
}

const QList<FlagSpec> &verbFlagSpecs()
{
    using A = Arguments;
    static const QList<FlagSpec> specs{
        {"to", &A::destination, "the new master, or the server to replicate from; by default Baton chooses"},
        {"from", &A::destination, "the server to copy; by default Baton chooses"},
        {"accept-loss", &A::acceptsLoss, "go on although rows may be lost, or a second master is possible"},
        {"force", &A::force, "go on even if deleted transactions cannot be saved, or tables arrive empty"},
        {"watch", &A::watch, "show each change, until Ctrl+C"},
        {"evidence", &A::evidence, "add the evidence, all preconditions and the history"},
        {"switch-back", &A::switchesBack, "end with a switchover to the original master"},
        {"except", &A::except, "servers to leave out, comma-separated, or master"},
        {"expect-version", &A::expectedVersion, "pause if a restarted server runs another version: 8.4 or 8.4.2"},
        {"at", &A::at, "start later: 2027-01-31T02:00, or +2h"},
        {"allow-unprotected", &A::allowsUnprotected,
         "go on although a cluster loses its protection or its last candidate"},
        {"host", &A::drainedHost, "all servers on this host, and Baton's node there"},
        {"data-center", &A::dataCenter, "everything in this data centre"},
        {"expect", &A::expected, "warn when it has lasted longer: 30m, 2h (1d)"},
        {"parallel", &A::parallel, "how many clusters move at once (1)"},
        {"reason", &A::reason, "why; others see it in baton status"},
        {"owner", &A::owner, "whose drain it is; by default yours"},
        {"duration", &A::duration, "how long: 30m, 2h, 1d"},
        {"admin-user", &A::adminUser, "an administrator of all servers (root)"},
        {"admin-password-file", &A::adminPasswordFile,
         "file with that password, which is not stored; a terminal asks instead"},
        {"proxy", &A::proxy, "haproxy: also write the keys that baton proxy prints"},
        {"observe", &A::observe, "how long to watch for statements that GTID forbids (60s)"},
        {"address", &A::address, "host:port at which applications reach the master"},
        {"user", &A::user, "an ordinary account, with which the drill writes"},
        {"password-file", &A::passwordFile, "file with its password; a terminal asks instead"},
        {"database", &A::database, "where that account may create the table baton_drill (baton_drill)"},
        {"allow-writers", &A::allowsWriters, "go on although other clients write"},
        {"timeout", &A::timeout, "how long to wait for each result (120s)"},
        {"yes", &A::yes, "do not ask"},
        {"dry-run", &A::dryRun, "show the whole plan, and change nothing"},
        {"json", &A::json, "print the result as JSON, and all other text to standard error"},
        {"config", &A::config, "Baton's configuration file"},
        {"api", &A::api, "the service's URL; by default from --config, ORCHESTRATOR_API or the usual file"},
        {"auth", &A::auth, "USER:PASSWORD for the service; also -b"},
        {"headers-auth", &A::authHeader, "a header that authenticates, Name:value; also -e"},
    };
    return specs;
}

} // namespace baton
