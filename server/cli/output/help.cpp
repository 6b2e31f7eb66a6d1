// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "server/cli/output/help.h"

#include "model/api/commandspec.h"
#include "model/text/nearestword.h"
#include "server/cli/output/manual.h"
#include "server/client/clientcommands.h"
#include "server/mysql/grants.h"

#include <unistd.h>

namespace baton {

using namespace Qt::StringLiterals;

QString usageText()
{
    return promptText() + u"\nFlags:\n"_s + flagsText();
}

static QString usageLine(const CommandSpec &spec)
{
    return u"  baton %1  %2\n"_s
        .arg(QString::fromLatin1(spec.name) + u' ' + QString::fromLatin1(spec.word.operands), -28)
        .arg(QString::fromLatin1(spec.summary));
}

static QString usageLines()
{
    QString text;
    for (const CommandSpec &spec : commandSpecs()) {
        if (spec.word.kind != CommandSpec::Word::Kind::None)
            text += usageLine(spec);
    }
    return text;
}

QString promptText()
{
    return u"Usage:\n"_s + usageLines()
        + u"  baton COMMAND [SERVER|CLUSTER] ...  run any other command through the service\n"
          "  baton help [COMMAND]                list the commands, or explain one\n"
          "  baton [-config FILE] -c COMMAND ... run one command on the backend\n"
          "  baton --api URL -c COMMAND ...      ask the service; -h lists its commands\n"_s;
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

QString wordHelp(const CommandSpec &spec)
{
    const QString name = QString::fromLatin1(spec.name);
    QString text = QString::fromLatin1(spec.details).replace(u"%1"_s, grantFlavors().join(u", "_s));
    if (!findVerb(name))
        return text;
    text.prepend(usageLine(spec));
    for (const QString &flag : verbFlags(spec)) {
        const auto known = std::ranges::find_if(
            verbFlagSpecs(), [&flag](const FlagSpec &one) { return flag == QLatin1StringView(one.name); });
        const bool hasValue = std::holds_alternative<QString Arguments::*>(known->member);
        text += u"  --%1  %2\n"_s.arg(flag + (hasValue ? u" TEXT"_s : QString()), -24)
                    .arg(QString::fromLatin1(known->meaning));
    }
    return text;
}

static QString dailyCommands()
{
    return u"Commands for daily use:\n"_s + usageLines()
        + u"\n`baton help COMMAND` explains a command, and `baton help all` lists all. With raft, leave out -c.\n"_s;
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
    QStringList words;
    for (const CommandSpec &spec : commandSpecs()) {
        if (spec.word.kind != CommandSpec::Word::Kind::None)
            words << spec.names();
    }
    return words;
}

bool hasHelp(const QString &topic)
{
    return ownWords().contains(topic) || findCommand(topic) || findClientCommand(topic);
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
    const QString own = findWord(topic) ? wordHelp(*findWord(topic)) : QString();
    streams.out << topic << u":\n"_s << own;
    const CommandSpec *spec = findCommand(topic);
    if (spec && !own.isEmpty())
        streams.out << u"-c "_s << topic << u":\n"_s;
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
    } else if (const CommandSpec *remote = findClientCommand(topic)) {
        streams.out << u"  %1.\n  Asks the running service; `baton --api URL -h` explains the flags.\n"_s.arg(
            QString::fromLatin1(remote->summary));
    }
    return kExitDone;
}

} // namespace baton
