// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "server/cli/help.h"

#include "model/api/commandspec.h"
#include "model/text/nearestword.h"
#include "server/cli/manual.h"
#include "server/mysql/grants.h"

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
               "  -config FILE               the file to create or extend (the service's)\n"
               "  -yes                       make the changes without asking\n"_s;
    if (topic == u"grants")
        return u"  Prints the SQL that creates Baton's own account with its privileges, each with its reason.\n"
               "  baton grants FLAVOUR [-user NAME] [-host HOSTS], FLAVOUR one of %1\n"_s.arg(
                   grantFlavors().join(u", "_s));
    if (topic == u"doctor")
        return u"  Checks what a cluster would lose in a failover, and prints the remedies. Read-only; needs no service or backend.\n"
               "  baton doctor [-i HOST:PORT] [-config FILE] [-user NAME] [-password-file FILE] [-silence RULE,...] [-output json]\n"
               "  Exit code 0 ok, 1 warning, 2 critical, 3 unknown. `baton doctor rules` lists the rules.\n"
               "  `baton doctor remedies`, with the same flags, prints one my.cnf fragment, the SQL and the restarts in their order.\n"_s;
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

int runHelp(const QString &topic, const Streams &streams)
{
    if (topic.isEmpty()) {
        streams.out << commandListing();
        return kExitDone;
    }
    if (topic == u"--markdown" || topic == u"--man") {
        streams.out << (topic == u"--man" ? manualPage() : manualMarkdown());
        return kExitDone;
    }
    const QString own = ownTopic(topic);
    streams.out << topic << u":\n"_s << own;
    const CommandSpec *spec = findCommand(topic);
    if (!spec && own.isEmpty()) {
        const QStringList topics = QStringList{u"http"_s,   u"serve"_s, u"grants"_s, u"config"_s, u"hooks"_s,
                                               u"doctor"_s, u"init"_s,  u"backup"_s, u"restore"_s}
            + commandNames();
        streams.err << u"There is no command '%1'%2 (`baton help` lists all)\n"_s.arg(topic, didYouMean(topic, topics));
    }
    if (spec) {
        streams.out << u"  "_s << QString::fromLatin1(spec->summary) << u".\n"_s;
        if (*spec->details)
            streams.out << u"  "_s << QString::fromLatin1(spec->details) << u'\n';
        if (spec->local.runs == CommandSpec::Runs::InService)
            streams.out << u"  Asks the running service, at --api URL; `baton --api URL -h` explains the flags.\n"_s;
        if (*spec->local.flags)
            streams.out << u"  Flags: "_s << QString::fromLatin1(spec->local.flags) << u'\n';
        if (*spec->synonyms)
            streams.out << u"  Also called: "_s << QString::fromLatin1(spec->synonyms) << u'\n';
    }
    return kExitDone;
}

} // namespace baton
