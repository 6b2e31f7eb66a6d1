// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "server/cli/owncommands.h"

#include "model/json/jsontext.h"
#include "server/cli/doctorcommand.h"
#include "server/cli/help.h"
#include "server/cli/init/initcommand.h"
#include "server/config/keys/settingstext.h"
#include "server/config/reading/slowreading.h"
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
int runGrants(const Arguments &arguments, const Streams &streams)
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
        const QStringList named = QStringList{value} + arguments.positional.mid(3);
        const QStringList &files = value.isEmpty() ? asked : named;
        const SlowReadingNotice notice(files);
        return showCheck(checkFiles(files, QProcessEnvironment::systemEnvironment(), ports.supports),
                         arguments.wantsJson(), streams);
    }
    return usageError(u"config is followed by --print-sample, --print-manual, --explain [KEY] or --check [FILE…]"_s,
                      streams);
}

} // namespace

std::optional<int> runOwnCommand(const Arguments &arguments, const Streams &streams, const CliPorts &ports)
{
    const QString word = arguments.positional.value(0);
    if (arguments.version || word == u"version") {
        const QString version = QStringLiteral(BATON_VERSION);
        const QString commit = QStringLiteral(BATON_COMMIT);
        if (arguments.wantsJson())
            streams.out << jsonText({{u"version"_s, version}, {u"commit"_s, commit}}) << u'\n';
        else
            streams.out << version << u'\n' << commit << u'\n';
        return kExitDone;
    }
    if (word == u"init")
        return init::run(arguments, streams, ports);
    if (word == u"grants")
        return runGrants(arguments, streams);
    if (word == u"doctor")
        return runDoctor(arguments, streams, ports);
    if (word == u"config")
        return runConfig(arguments, streams, ports);
    return std::nullopt;
}

} // namespace baton
