// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "server/cli/tools/owncommands.h"

#include "model/json/jsontext.h"
#include "server/cli/init/initcommand.h"
#include "server/cli/output/help.h"
#include "server/cli/tools/backupcommands.h"
#include "server/cli/tools/doctorcommand.h"
#include "server/cli/tools/hookscommand.h"
#include "server/cli/tools/proxycommand.h"
#include "server/cli/tools/reportcommand.h"
#include "server/cli/verbs/verb.h"
#include "server/config/keys/settingstext.h"
#include "server/config/reading/slowreading.h"
#include "server/core/clock.h"
#include "server/core/log.h"
#include "server/core/randomtoken.h"
#include "server/mysql/grants.h"

#include <QJsonArray>
#include <QProcessEnvironment>
#include <QTextStream>

namespace baton {

using namespace Qt::StringLiterals;

namespace {

int usageError(const QString &text, const Streams &streams)
{
    streams.err << text << u'\n' << promptText();
    return kExitUsage;
}

int show(const Result<QString> &text, const Streams &streams)
{
    if (!text) {
        streams.err << text.error().message << u'\n';
        return kExitFatal;
    }
    streams.out << *text << (text->endsWith(u'\n') ? QString() : u"\n"_s);
    return kExitDone;
}

/// `grants FLAVOUR [-user NAME] [-host HOSTS]`.
int runGrants(const Arguments &arguments, const Streams &streams, const CliPorts &)
{
    const Result<Arguments> rest = parseArguments(arguments.positional.mid(2));
    if (!rest)
        return usageError(rest.error().message, streams);
    const Arguments &own = arguments.positional.size() > 2 ? *rest : arguments;
    // Capital letters and signs are there for servers that ask for them (validate_password).
    const QString password = u"B-"_s + randomToken().first(30);
    return show(grantText(arguments.positional.value(1), own.user, own.host, password), streams);
}

QJsonObject checkJson(const FileCheck &check)
{
    QJsonObject json{{u"good"_s, check.good}};
    for (const QString &kind : {u"error"_s, u"warning"_s, u"note"_s}) {
        QJsonArray texts;
        for (const QString &line : check.text.split(u'\n')) {
            if (line.startsWith(kind + u": "_s))
                texts << line.mid(kind.size() + 2);
        }
        json.insert(kind + u's', texts);
    }
    return json;
}

int showCheck(const FileCheck &check, bool asJson, const Streams &streams)
{
    if (asJson)
        streams.out << jsonText(checkJson(check)) << u'\n';
    else
        (check.good ? streams.out : streams.err) << check.text;
    return check.good ? kExitDone : kExitFatal;
}

/// `config --print-sample | --print-manual | --explain [KEY] | --check [FILE…]`; the dashes may be left out.
int runConfig(const Arguments &arguments, const Streams &streams, const CliPorts &ports)
{
    QString what = arguments.positional.value(1);
    while (what.startsWith(u'-'))
        what.remove(0, 1);
    const QString value = what.contains(u'=') ? what.section(u'=', 1) : arguments.positional.value(2);
    what = what.section(u'=', 0, 0);
    if (what == u"print-sample")
        return show(printSample(), streams);
    if (what == u"print-manual")
        return show(printManual(), streams);
    if (what == u"explain")
        return show(value.isEmpty() ? explainAll() : explain(value), streams);
    if (what == u"check") {
        const QStringList asked = arguments.config.isEmpty() ? QStringList{} : QStringList{arguments.config};
        QStringList named = QStringList{value} + arguments.positional.mid(3);
        if (named.size() > 1 && (value == u"-config" || value == u"--config"))
            named.removeFirst();
        const QStringList &files = value.isEmpty() ? asked : named;
        const SlowReadingNotice notice(files);
        return showCheck(checkFiles(files, QProcessEnvironment::systemEnvironment(), ports.supports),
                         arguments.wantsJson(), streams);
    }
    return usageError(u"config is followed by --print-sample, --print-manual, --explain [KEY] or --check [FILE…]"_s,
                      streams);
}

int runVersion(const Arguments &arguments, const Streams &streams, const CliPorts &)
{
    const QString version = QStringLiteral(BATON_VERSION);
    const QString commit = QStringLiteral(BATON_COMMIT);
    if (arguments.wantsJson())
        streams.out << jsonText({{u"version"_s, version}, {u"commit"_s, commit}}) << u'\n';
    else
        streams.out << version << u'\n' << commit << u'\n';
    return kExitDone;
}

int fatal(const QString &text)
{
    logLine(LogLevel::Fatal, text);
    return kExitFatal;
}

int runService(const Arguments &arguments, const Settings &settings, const Streams &, const CliPorts &ports)
{
    return ports.serve ? ports.serve(settings, arguments) : fatal(u"this program was built without the service"_s);
}

int runProxy(const Arguments &arguments, const Settings &settings, const Streams &streams, const CliPorts &ports)
{
    const Result<ProxyText> printed = proxyConfiguration(arguments, settings, ports.clock.wall());
    if (!printed)
        return show(printed.error(), streams);
    streams.out << printed->text << Qt::flush;
    streams.err << printed->notes;
    return kExitDone;
}

int runBackup(const Arguments &arguments, const Settings &settings, const Streams &streams, const CliPorts &ports)
{
    return runBackupCommand(arguments, settings, streams, ports.clock);
}

/// main() runs it if it is the first word.
int refuseCompare(const Arguments &, const Streams &, const CliPorts &)
{
    return fatal(u"compare comes first, and reads no configuration: baton compare URL --api SHADOW"_s);
}

using WithoutSettings = int (*)(const Arguments &, const Streams &, const CliPorts &);
using WithSettings = int (*)(const Arguments &, const Settings &, const Streams &, const CliPorts &);
using WordFunction = std::variant<WithoutSettings, WithSettings, verbs::Function>;

WordFunction functionOf(const CommandSpec &spec)
{
    static const QHash<QByteArray, WordFunction> functions{
        {"status", verbs::status},
        {"explain", verbs::explain},
        {"switchover", verbs::change},
        {"failover", verbs::failover},
        {"rejoin", verbs::change},
        {"rebuild", verbs::change},
        {"drain", verbs::drain},
        {"undrain", verbs::undrain},
        {"restart", verbs::restart},
        {"pause", verbs::pause},
        {"resume", verbs::resume},
        {"prepare", verbs::prepare},
        {"drill", verbs::drill},
        {"init", init::run},
        {"doctor", runDoctor},
        {"proxy", runProxy},
        {"http", runService},
        {"report", runReport},
        {"compare", refuseCompare},
        {"backup", runBackup},
        {"restore", runBackup},
        {"grants", runGrants},
        {"config", runConfig},
        {"hooks",
         +[](const Arguments &arguments, const Settings &settings, const Streams &streams, const CliPorts &) {
             return runHooks(arguments, settings, streams);
         }},
        {"version", runVersion},
    };
    return functions.value(spec.name);
}

} // namespace

std::optional<int> runOwnCommand(const Arguments &arguments, const Settings *settings, const Streams &streams,
                                 const CliPorts &ports)
{
    const CommandSpec *spec = findWord(arguments.version ? u"version"_s : arguments.positional.value(0));
    if (!spec)
        return std::nullopt;
    const WordFunction function = functionOf(*spec);
    if (const auto *verb = std::get_if<verbs::Function>(&function))
        return verbs::run(*verb, *spec, arguments, streams, ports);
    if (const auto *run = std::get_if<WithoutSettings>(&function))
        return (*run)(arguments, streams, ports);
    return settings ? std::optional(std::get<WithSettings>(function)(arguments, *settings, streams, ports))
                    : std::nullopt;
}

} // namespace baton
