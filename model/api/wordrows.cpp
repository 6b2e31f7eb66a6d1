// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "model/api/operationrows.h"

namespace baton {

// The words of the program itself, in the order of its usage. server/cli/tools/owncommands.cpp binds a function to each name.
// clang-format off
std::vector<CommandSpec> wordRows() // NOLINT(readability-function-size): one table
{
    using enum CommandSpec::Effect;
    using enum CommandSpec::Word::Kind;
    const auto word = [](const char *name, CommandSpec::Effect effect, CommandSpec::Word form, const char *summary,
                         const char *help, const char *synonyms = "") {
        return CommandSpec{name, synonyms, effect, summary, help, {}, {}, {}, "", form};
    };
    return {
        word("status", Reads, {Verb, "[CLUSTER]", "watch", "topology"}, "show all clusters, or the servers of one",
         "  Exit code 1 if there is a problem.\n"),
        word("explain", Reads, {Verb, "CLUSTER|SERVER", "evidence", "explain"}, "say what is wrong, and what to do next",
         "  Exit code 1 if there is a problem.\n"),
        word("switchover", Writes, {Verb, "CLUSTER", "to allow-unprotected", "graceful-master-takeover-auto"}, "make a replica the master, without losing a write",
         "  The old master becomes a replica. Example: baton switchover shop --to db2\n"),
        word("failover", Writes, {Verb, "CLUSTER", "to accept-loss", "recover"}, "replace a dead master",
         "  If rows may be lost or a second master is possible, it also needs --accept-loss.\n"),
        word("rejoin", Writes, {Verb, "SERVER", "to", "rejoin"}, "make an old master a replica",
         "  It is refused if the server has transactions that the new master lacks.\n"),
        word("rebuild", Writes, {Verb, "SERVER", "from force", "rebuild"}, "replace a server's data with a copy, and rejoin it",
         "  Transactions that only this server has are deleted.\n"),
        word("drain", StartsJob, {Verb, "[SERVER]", "host data-center reason owner expect parallel allow-unprotected", "drains"},
         "make it safe to switch off a server, a host or a data centre",
         "  Exit code 0 once that is safe, and 1 if something blocks. The drain stays in force until baton undrain.\n"),
        word("undrain", StartsJob, {Verb, "[SERVER]", "host data-center owner", "drains"}, "end a drain",
         "  It waits until the servers have caught up and serve again, and moves no master back.\n"),
        word("restart", StartsJob, {Verb, "CLUSTER", "to switch-back except expect-version at allow-unprotected", "rolling-restart"}, "restart all servers, one at a time",
         "  The master is restarted last, after a switchover. Ctrl+C ends only the display of the progress.\n"),
        word("pause", Writes, {Verb, "CLUSTER", "reason duration", "pause-failover"}, "pause automatic failover",
         "  Without --duration, the pause lasts until baton resume.\n"),
        word("resume", Writes, {Verb, "CLUSTER", "", "resume-failover"}, "end that pause",
         "  If the master is dead, Baton then replaces it.\n"),
        word("prepare", Writes, {Verb, "[CLUSTER]", "admin-user admin-password-file proxy observe", ""}, "carry out the remedies of doctor",
         "  It needs no service, restarts no server, and can be run again. Exit code 5 if steps are left for you.\n"),
        word("drill", Writes, {Verb, "CLUSTER", "address user password-file database allow-writers timeout", "readiness"}, "rehearse switchovers and a failover",
         "  Only for the clusters in DrillClusters. Exit code 1 if a check fails.\n"),
        word("init", Acts, {TakesFlags, ""}, "set up Baton for a cluster",
         "  Creates Baton's accounts on a cluster's master, adds the cluster to the configuration, and runs doctor.\n"
         "  On a terminal it asks. Exit code 0: set up, whatever doctor finds; 1: not set up; 2: wrong flags.\n"
         "  -i SERVER                  any server of the cluster: host[:port], or the path of a socket\n"
         "  -admin-user NAME           not needed if Baton's account exists\n"
         "  -admin-password-file FILE  the administrator's password, which is not stored\n"
         "  -user NAME                 Baton's account (baton)\n"
         "  -host PATTERN              where that account may connect from (%)\n"
         "  -password-file FILE        its password (a random one)\n"
         "  -alias NAME                the cluster's name (main)\n"
         "  -auto-failover yes|no      automatic failover (as configured, at first no)\n"
         "  -durability POLICY         lossless, strict or unmanaged (as configured; a terminal suggests lossless)\n"
         "  -config FILE               the file to create or extend (the service's)\n"
         "  -yes                       make the changes without asking\n"
         "  Example: baton init -i db1:3306 -admin-user admin -alias shop\n"),
        word("doctor", Reads, {TakesFlags, "[CLUSTER]", "api auth headers-auth"}, "check what a failover would lose",
         "  Checks what a cluster would lose in a failover, and prints the remedies. Read-only; needs no service or backend.\n"
         "  baton doctor [CLUSTER | -i HOST:PORT] [-config FILE] [-user NAME] [-password-file FILE] [-silence RULE,...] [-output json]\n"
         "  With --api URL or ORCHESTRATOR_API, that service says which servers CLUSTER has.\n"
         "  Exit code 0 ok, 1 warning, 2 critical, 3 unknown. `baton doctor rules` lists the rules.\n"
         "  `baton doctor remedies`, with the same flags, prints one my.cnf fragment, the SQL and the restarts in their order.\n"),
        word("proxy", Acts, {TakesFlags, "KIND CLUSTER"}, "print the configuration for haproxy or proxysql",
         "  Prints a cluster's sections for HAProxy or statements for ProxySQL, with Baton's keys. It changes nothing.\n"
         "  baton proxy haproxy|proxysql CLUSTER [-config FILE]\n"
         "  Without a cluster, `baton proxy haproxy` prints one file for all that use HAProxyRuntimeSockets.\n"),
        word("http", Acts, {TakesFlags, ""}, "run the service",
         "  Runs the service: discovery, analysis, recovery, the HTTP API. Flags come before the word:\n"
         "  baton -config /etc/baton.conf.json http\n", "serve"),
        word("report", Acts, {TakesFlags, "CLUSTER"}, "describe a cluster for a bug report or a post-mortem",
         "  Prints the topology, doctor's results, the recoveries and the settings as Markdown, without secrets.\n"
         "  CLUSTER, or -i SERVER      a cluster with its latest 20 recoveries\n"
         "  -recovery ID               one recovery, by its ID or UID\n"
         "  -anonymize                 replace host names and IP addresses\n"
         "  Example: baton report shop > shop-report.txt\n"),
        word("compare", Acts, {ReadsRest, "URL --api SHADOW"}, "compare a shadow with the running orchestrator",
         "  Lists where Baton sees the fleet differently from a running orchestrator. It only reads from orchestrator.\n"
         "  Exit code 0: no differences, or only intended ones; 1: differences; 2: an error.\n"
         "  --api URL         Baton's address\n"
         "  -copy             first copy downtimes, promotion rules and tags to Baton, which must run with -noop\n"
         "  -b USER:PASSWORD  the login for both; -e HEADER and ORCHESTRATOR_SSL_... work as with orchestrator-client\n"
         "  -output json\n"
         "  Example: baton compare http://localhost:3000 --api http://localhost:3001\n"),
        word("backup", Acts, {TakesFlags, "FILE"}, "copy Baton's data",
         "  Writes a consistent copy of Baton's data to a new file, also while the service runs.\n"
         "  baton backup FILE [-config FILE]\n"),
        word("restore", Acts, {TakesFlags, "FILE"}, "load such a copy into an empty backend",
         "  Loads such a copy into an empty backend of any kind. Stop the service first, and run this as its user.\n"
         "  baton restore FILE [-config FILE]\n"),
        word("grants", Acts, {ReadsRest, "FLAVOUR"}, "the privileges Baton's own account needs",
         "  Prints the SQL that creates Baton's own account with its privileges, each with its reason.\n"
         "  baton grants FLAVOUR [-user NAME] [-host HOSTS], FLAVOUR one of %1\n"),
        word("config", Acts, {ReadsRest, "--print-sample | --explain [KEY] | --check [FILE...]"}, "show or check settings",
         "  --print-sample: every key at its default; --explain [KEY]; --check [FILE...]: reads them as the service would.\n"),
        word("hooks", Acts, {ReadsRest, "[--try LIST]"}, "list or try the hooks",
         "  Lists the configured hooks. With --try LIST it really runs the commands of that list, with sample values\n"
         "  and BATON_TRIAL=1; root runs them as the user baton. Exit code 1 when one fails.\n"
         "  A rebuild hook that offers a trial checks the real servers.\n"),
        word("version", Reads, {ReadsRest, ""}, "print the version",
         "  Prints the version and the commit.\n"),
    };
}
// clang-format on

} // namespace baton
