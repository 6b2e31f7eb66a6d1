// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "server/cli/help.h"

#include "model/api/commandspec.h"
#include "model/text/nearestword.h"
#include "server/cli/manual.h"
#include "server/mysql/grants.h"

#include <unistd.h>

namespace baton {

using namespace Qt::StringLiterals;

QString usageText()
{
    return u"Usage of baton:\n"_s + flagsText();
}

QString promptText()
{
    return u"Usage:\n"
           "  baton init                          set up Baton for a cluster\n"
           "  baton [-config FILE] http           run the service\n"
           "  baton [-config FILE] -c COMMAND ... run one command on the backend\n"
           "  baton --api URL -c COMMAND ...      ask the service, as for rolling-restart; -h lists its commands\n"
           "  baton help [COMMAND]                list the commands, or explain one\n"
           "  baton doctor [-i HOST:PORT]         check what a failover would lose\n"
           "  baton proxy KIND CLUSTER            print the configuration for haproxy or proxysql\n"
           "  baton report -alias CLUSTER         describe a cluster for a bug report or a post-mortem\n"
           "  baton compare URL --api SHADOW      compare a shadow with the running orchestrator\n"
           "  baton backup FILE                   copy Baton's data\n"
           "  baton restore FILE                  load such a copy into an empty backend\n"
           "  baton grants FLAVOUR                the privileges Baton's own account needs\n"
           "  baton config --print-sample | --explain [KEY] | --check [FILE...]\n"
           "  baton [-config FILE] hooks [--try LIST]\n"
           "  baton version\n"_s;
}

QString commandListing()
{
    QString text = u"Commands (baton -c COMMAND ...):\n"_s;
    QByteArrayView section;
    for (const CommandSpec &spec : commandSpecs()) {
        if (!spec.isLocal())
            continue;
        if (std::exchange(section, spec.section) != spec.section)
            text += QString::fromLatin1(section) + u":\n"_s;
        text += u"\t%1%2\n"_s.arg(QString::fromLatin1(spec.name), -40).arg(QString::fromLatin1(spec.summary));
    }
    return text;
}

/// The program's own words, which are not commands of `-c`.
static QString ownTopic(const QString &topic)
{
    if (topic == u"http" || topic == u"serve")
        return u"  Runs the service: discovery, analysis, recovery, the HTTP API. Flags come before the word:\n"
               "  baton -config /etc/baton.conf.json http\n"_s;
    if (topic == u"init")
        return u"  Creates Baton's accounts on a cluster's master, adds the cluster to the configuration, and runs doctor.\n"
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
               "  Example: baton init -i db1:3306 -admin-user admin -alias shop\n"_s;
    if (topic == u"grants")
        return u"  Prints the SQL that creates Baton's own account with its privileges, each with its reason.\n"
               "  baton grants FLAVOUR [-user NAME] [-host HOSTS], FLAVOUR one of %1\n"_s.arg(
                   grantFlavors().join(u", "_s));
    if (topic == u"doctor")
        return u"  Checks what a cluster would lose in a failover, and prints the remedies. Read-only; needs no service or backend.\n"
               "  baton doctor [-i HOST:PORT] [-config FILE] [-user NAME] [-password-file FILE] [-silence RULE,...] [-output json]\n"
               "  Exit code 0 ok, 1 warning, 2 critical, 3 unknown. `baton doctor rules` lists the rules.\n"
               "  `baton doctor remedies`, with the same flags, prints one my.cnf fragment, the SQL and the restarts in their order.\n"_s;
    if (topic == u"version")
        return u"  Prints the version and the commit.\n"_s;
    if (topic == u"compare")
        return u"  Lists where Baton sees the fleet differently from a running orchestrator. It only reads from orchestrator.\n"
               "  Exit code 0: no differences, or only intended ones; 1: differences; 2: an error.\n"
               "  --api URL         Baton's address\n"
               "  -copy             first copy downtimes, promotion rules and tags to Baton, which must run with -noop\n"
               "  -b USER:PASSWORD  the login for both; -e HEADER and ORCHESTRATOR_SSL_... work as with orchestrator-client\n"
               "  -output json\n"
               "  Example: baton compare http://localhost:3000 --api http://localhost:3001\n"_s;
    if (topic == u"report")
        return u"  Prints the topology, doctor's results, the recoveries and the settings as Markdown, without secrets.\n"
               "  -alias CLUSTER, -i SERVER  a cluster with its latest 20 recoveries\n"
               "  -recovery ID               one recovery, by its ID or UID\n"
               "  -anonymize                 replace host names and IP addresses\n"
               "  Example: baton report -alias shop > shop-report.txt\n"_s;
    if (topic == u"proxy")
        return u"  Prints a cluster's sections for HAProxy or statements for ProxySQL, with Baton's keys. It changes nothing.\n"
               "  baton proxy haproxy|proxysql CLUSTER [-config FILE]\n"_s;
    if (topic == u"backup")
        return u"  Writes a consistent copy of Baton's data to a new file, also while the service runs.\n"
               "  baton backup FILE [-config FILE]\n"_s;
    if (topic == u"restore")
        return u"  Loads such a copy into an empty backend of any kind. Stop the service first, and run this as its user.\n"
               "  baton restore FILE [-config FILE]\n"_s;
    if (topic == u"hooks")
        return u"  Lists the configured hooks. With --try LIST it really runs the commands of that list, with sample values\n"
               "  and BATON_TRIAL=1; root runs them as the user baton. Exit code 1 when one fails.\n"_s;
    if (topic == u"config")
        return u"  --print-sample: every key at its default; --explain [KEY]; --check [FILE...]: reads them as the service would.\n"_s;
    return {};
}

static QString dailyCommands()
{
    return u"Commands for daily use:\n"
           "  baton init                                          set up Baton for a cluster\n"
           "  baton doctor                                        check what a failover would lose\n"
           "  baton -c topology -alias shop                       show a cluster\n"
           "  baton -c readiness -alias shop                      show which replica would be promoted\n"
           "  baton -c explain -alias shop                        say why a dead master is not replaced\n"
           "  baton -c graceful-master-takeover-auto -alias shop  make a switchover\n"
           "  baton -c recover -i db1                             fail over from a dead master\n"
           "  baton -c rejoin -i db1                              make an old master a replica\n"
           "  baton -c begin-downtime -i db3 -reason upgrade      ignore a server's failures for a while\n"
           "  baton -c rolling-restart -alias shop                restart all servers, one at a time\n\n"
           "`baton help COMMAND` explains a command, and `baton help all` lists all. With raft, use orchestrator-client for -c.\n"_s;
}

/// The command's flags with their meanings, and an example.
static QString flagsOf(const CommandSpec &spec)
{
    static const QHash<QString, QString> samples{{u"-i"_s, u"db3:3306"_s},
                                                 {u"-alias"_s, u"shop"_s},
                                                 {u"-d"_s, u"db2:3306"_s},
                                                 {u"-reason"_s, u"upgrade"_s},
                                                 {u"-duration"_s, u"1h"_s},
                                                 {u"-tag"_s, u"role=backup"_s},
                                                 {u"-pool"_s, u"reports"_s},
                                                 {u"-binlog"_s, u"binlog.000042"_s},
                                                 {u"-hostname"_s, u"db3"_s},
                                                 {u"-session"_s, u"42"_s},
                                                 {u"-promotion-rule"_s, u"prefer"_s},
                                                 {u"-job"_s, u"1"_s},
                                                 {u"-statement"_s, u"'SELECT 1'"_s},
                                                 {u"-pattern"_s, u"db"_s}};
    const QStringList flags = QString::fromLatin1(spec.local.flags).split(u' ', Qt::SkipEmptyParts);
    QString text, example = u"baton -c "_s + QString::fromLatin1(spec.name);
    for (const QString &flag : flags) {
        const auto known = std::ranges::find_if(
            flagSpecs(), [&flag](const FlagSpec &one) { return flag.mid(1) == QLatin1StringView(one.name); });
        text += u"  %1  %2"_s.arg(flag, -16)
                    .arg(known == flagSpecs().cend() ? QString() : QString::fromLatin1(known->meaning))
                    .trimmed()
                    .prepend(u"  ")
            + u'\n';
        const bool isNeedless =
            (flag == u"-i" && flags.contains(u"-alias")) || (flag == u"-pattern" && flags.contains(u"-i"));
        if (samples.contains(flag) && !isNeedless)
            example += u' ' + flag + u' ' + samples.value(flag);
    }
    return text + u"  Example: "_s + example + u'\n';
}

QStringList ownWords()
{
    return {u"http"_s, u"serve"_s,  u"grants"_s,  u"config"_s,  u"hooks"_s,  u"version"_s, u"doctor"_s,
            u"init"_s, u"backup"_s, u"restore"_s, u"compare"_s, u"report"_s, u"proxy"_s};
}

bool hasHelp(const QString &topic)
{
    return ownWords().contains(topic) || findCommand(topic) || !commandHint(topic).isEmpty();
}

int runHelp(const QString &topic, const Streams &streams)
{
    if (topic.isEmpty() || topic == u"all") {
        streams.out << dailyCommands();
        if (topic == u"all" || ::isatty(STDOUT_FILENO) == 0) // scripts read the listing
            streams.out << u'\n' << commandListing();
        return kExitDone;
    }
    if (topic == u"--markdown" || topic == u"--man") {
        streams.out << (topic == u"--man" ? manualPage() : manualMarkdown());
        return kExitDone;
    }
    const QString own = ownTopic(topic);
    streams.out << topic << u":\n"_s << own;
    const CommandSpec *spec = findCommand(topic);
    if (const QString hint = commandHint(topic); !hint.isEmpty())
        streams.out << u"  "_s << hint << u'\n';
    if (!hasHelp(topic))
        streams.err << u"There is no command '%1'%2 (`baton help all` lists all)\n"_s.arg(
            topic, didYouMean(topic, ownWords() + commandNames()));
    if (spec) {
        streams.out << u"  "_s << QString::fromLatin1(spec->summary) << u".\n"_s;
        if (*spec->details)
            streams.out << u"  "_s << QString::fromLatin1(spec->details) << u'\n';
        if (spec->local.runs == CommandSpec::Runs::InService)
            streams.out << u"  Asks the running service, at --api URL; `baton --api URL -h` explains the flags.\n"_s;
        streams.out << flagsOf(*spec);
        if (*spec->synonyms)
            streams.out << u"  Also called: "_s << QString::fromLatin1(spec->synonyms) << u'\n';
    }
    return kExitDone;
}

} // namespace baton
