// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "server/cli/frontdoor.h"

#include "model/text/nearestword.h"
#include "server/cli/commands/runcommand.h"
#include "server/cli/output/help.h"
#include "server/cli/output/jsonoutput.h"
#include "server/cli/tools/doctorcommand.h"
#include "server/cli/tools/owncommands.h"
#include "server/config/reading/slowreading.h"
#include "server/config/settings.h"
#include "server/core/listenaddress.h"
#include "server/core/log.h"
#include "server/core/systemlog.h"

#include <QProcessEnvironment>
#include <QTextStream>
#include <optional>

namespace baton {

using namespace Qt::StringLiterals;

namespace {

/// One line for each problem.
int fatal(const QString &text)
{
    for (const QString &line : text.split(u'\n'))
        logLine(LogLevel::Fatal, line);
    return kExitFatal;
}

/// What is wrong with the arguments as a whole, whatever the command.
Status checkArguments(const Arguments &arguments)
{
    if (!arguments.sibling.isEmpty() && !arguments.destination.isEmpty())
        return Error{ErrorCode::InvalidArgument, u"-s and -d are synonyms, yet both were given: leave one out"_s};
    static const QStringList rules{u"prefer"_s, u"neutral"_s, u"prefer_not"_s, u"must_not"_s};
    if (!rules.contains(arguments.promotionRule)) {
        return Error{ErrorCode::InvalidArgument,
                     u"-promotion-rule is one of %1, not '%2'"_s.arg(rules.join(u", "_s), arguments.promotionRule)};
    }
    return Done{};
}

/// The service logs what it does unless told to be quiet, because a failover at night has to be traceable; commands log errors
/// only.
void setLevel(const Arguments &arguments, bool debugInSettings)
{
    const QString word = arguments.positional.value(0);
    const bool serves = word == u"http" || word == u"serve" || arguments.command == u"continuous";
    LogLevel level = serves ? LogLevel::Info : LogLevel::Error;
    if (arguments.verbose || arguments.debug || debugInSettings)
        level = LogLevel::Info;
    if (arguments.quiet)
        level = LogLevel::Error;
    setLogLevel(level);
}

Result<Settings> settingsFor(const Arguments &arguments)
{
    const QStringList files = arguments.config.isEmpty() ? QStringList{} : QStringList{arguments.config};
    const SlowReadingNotice notice(files);
    BATON_TRY(settings, loadSettings(files, QProcessEnvironment::systemEnvironment()));
    if (arguments.enableDatabaseUpdate)
        settings.skipOrchestratorDatabaseUpdate = false;
    if (arguments.given.contains(u"http")) {
        // A port alone keeps the host, so that a service on loopback stays there.
        const QString host = settings.listenAddress.left(settings.listenAddress.lastIndexOf(u':'));
        settings.listenAddress = arguments.http.contains(u':') ? arguments.http : host + u':' + arguments.http;
        settings.listenSocket.clear();
        if (const auto place = ListenAddress::parse(settings.listenAddress); !place.ok())
            return Error{ErrorCode::InvalidArgument, u"-http is a port or host:port, not '%1'"_s.arg(arguments.http)};
    }
    settings.policy.noop = settings.policy.noop || arguments.noop;
    if (arguments.skipUnresolve || arguments.skipUnresolveCheck)
        settings.policy.virtualNames = arguments.skipUnresolve ? VirtualNames::Ignored : VirtualNames::Trusted;
    return settings;
}

/// Refuses `-output json` for the program's own words that print no JSON. checkFlags() does it for commands.
Status checkOutput(const Arguments &arguments)
{
    const QString word = arguments.positional.value(0);
    const bool isCommand = word.isEmpty() || word == u"cli";
    const bool hasJson = arguments.version || (findWord(word) && findWord(word)->effect == CommandSpec::Effect::Reads)
        || arguments.positional == QStringList{u"hooks"_s}
        || (word == u"config" && arguments.positional.value(1).section(u'=', 0, 0).endsWith(u"check"))
        || (isCommand && !arguments.command.isEmpty() && arguments.command != u"help");
    if (hasJson || !arguments.wantsJson())
        return Done{};
    return noJsonOutput(isCommand ? u"help"_s : word == u"hooks" ? u"hooks --try"_s : word);
}

/// Refuses surplus and unknown words, which would otherwise start something else than was meant.
Status checkWords(const Arguments &arguments)
{
    const QStringList &words = arguments.positional;
    const QString first = words.value(0);
    if ((first == u"http" || first == u"serve" || first == u"cli") && words.size() > 1)
        return Error{ErrorCode::InvalidArgument, u"%1 is followed by flags, not by '%2'"_s.arg(first, words.at(1))};
    const QStringList known = ownWords() << u"cli"_s << u"help"_s;
    if (first.isEmpty() || known.contains(first))
        return checkOutput(arguments);
    if (!arguments.command.isEmpty())
        return Error{ErrorCode::InvalidArgument, u"'%1' belongs to no flag of -c %2"_s.arg(first, arguments.command)};
    if (findCommand(first))
        return Error{ErrorCode::InvalidArgument, u"%1 must be the first word, or follow -c: baton -c %1"_s.arg(first)};
    return Error{ErrorCode::InvalidArgument, u"There is nothing called '%1'%2"_s.arg(first, didYouMean(first, known))};
}

/// `baton COMMAND` for a command that the client lacks, because it needs no service: it stands for `baton -c COMMAND`.
QStringList withCommandFlag(QStringList words)
{
    const qsizetype at = firstWordAt(words);
    const CommandSpec *spec = at < 0 || findWord(words.at(at)) ? nullptr : findCommand(words.at(at));
    if (spec && !spec->isRemote() && parseArguments(words.first(at)).valueOr({}).command.isEmpty())
        words.insert(at, u"-c"_s);
    return words;
}

/// `cli` and `http` are words that upstream knows; the command may also be given without any.
int dispatch(const Arguments &arguments, const Settings &settings, const Streams &streams, const CliPorts &ports)
{
    if (const std::optional<int> done = runOwnCommand(arguments, &settings, streams, ports))
        return *done;
    if (arguments.command.isEmpty()) {
        streams.out << promptText();
        return kExitDone;
    }
    if (arguments.command == u"help")
        return runHelp({}, streams);
    return runCommand(arguments, settings, streams, ports);
}

} // namespace

int runBaton(const QStringList &words, const Streams &streams, const CliPorts &ports)
{
    const Result<Arguments> parsed = parseArguments(withCommandFlag(words));
    if (!parsed) {
        streams.err << parsed.error().message
                    << u"\nbaton %1-h lists the flags\n"_s.arg(findVerb(firstWord(words)) ? firstWord(words) + u' '
                                                                                          : QString());
        // Monitoring would take kExitUsage from the doctor for "critical".
        return words.contains(u"doctor") && !words.contains(u"-c") ? kExitUnknown : kExitUsage;
    }
    const Arguments &arguments = *parsed;
    const auto broken = std::find_if(words.begin(), words.end(),
                                     [](const QString &word) { return word.contains(QChar::ReplacementCharacter); });
    if (broken != words.end()) {
        streams.err << u"'%1' is not UTF-8; set the terminal, or the script's file, to UTF-8"_s.arg(*broken) << u'\n';
        return kExitUsage;
    }
    if (arguments.help || arguments.positional.contains(u"--help") || arguments.positional.contains(u"-h")) {
        const QString topic = arguments.command.isEmpty() ? arguments.positional.value(0) : arguments.command;
        if (hasHelp(topic))
            return runHelp(topic, streams);
        streams.err << usageText();
        return kExitDone;
    }
    if (const Status understood = checkWords(arguments); !understood) {
        streams.err << understood.error().message << u'\n' << promptText();
        return kExitUsage;
    }
    if (const Status checked = checkArguments(arguments); !checked)
        return fatal(checked.error().message);
    setLevel(arguments, false);
    if (const std::optional<int> done = runOwnCommand(arguments, nullptr, streams, ports))
        return *done;
    // Also for users who may not read the configuration.
    if (arguments.positional.value(0) == u"help")
        return runHelp(arguments.command.isEmpty() ? arguments.positional.value(1) : arguments.command, streams);
    if (words.isEmpty()) {
        streams.out << promptText();
        return kExitDone;
    }
    const Result<Settings> settings = settingsFor(arguments);
    if (!settings)
        return fatal(settings.error().message);
    setLevel(arguments, settings->debug);
    if (settings->enableSyslog) {
        // Shared, because std::function copies what it holds.
        setLogCopy(
            [log = std::make_shared<SystemLog>()](LogLevel level, const QString &text) { log->send(level, text); });
    }
    for (const QString &warning : settings->warnings)
        logWarning(warning);
    return dispatch(arguments, *settings, streams, ports);
}

} // namespace baton
