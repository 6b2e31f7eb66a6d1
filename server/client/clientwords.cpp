// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "server/client/clientwords.h"

#include "server/client/clientarguments.h"
#include "server/client/clientcommands.h"

#include <QRegularExpression>

namespace baton {

using namespace Qt::StringLiterals;

/// The flag for what the command is about. For a command that takes none, the client refuses the word that it then finds alone.
static QStringList operandFlag(const CommandSpec &command)
{
    const QByteArray &request = command.remote.request;
    if (request.contains("{J"))
        return {u"-job"_s};
    if (request.contains("{c") || request.contains("{a"))
        return {u"-alias"_s};
    return request.contains("{i") || request.contains("{I") ? QStringList{u"-i"_s} : QStringList();
}

/// The flags that name the service may come before the command, as before a verb.
static QStringList withCommandFirst(QStringList words)
{
    static const QRegularExpression serviceFlag(u"^--?(config|api)(=|$)"_s);
    qsizetype at = 0;
    while (at < words.size() && words.at(at).contains(serviceFlag))
        at += words.at(at).contains(u'=') ? 1 : 2;
    if (at < words.size())
        words.move(at, 0);
    return words;
}

std::optional<ClientWords> asClientWords(const QStringList &typed)
{
    const QStringList words = withCommandFirst(typed);
    static const QStringList kSwitches =
        u"dry-run switch-back quiet verbose debug stack strict h help json"_s.split(u' ');
    const QString first = words.value(0);
    const CommandSpec *command =
        findWord(first) || first == u"help" ? nullptr : findClientCommand(clientCommandName(first));
    if (!command)
        return std::nullopt;
    ClientWords result{{u"-c"_s, first}, {first}};
    QStringList operand = operandFlag(*command);
    for (qsizetype at = 1; at < words.size(); ++at) {
        const QString &word = words.at(at);
        const QString body = word.mid(word.startsWith(u"--") ? 2 : 1), name = body.section(u'=', 0, 0);
        if (!word.startsWith(u'-')) {
            result.words << std::exchange(operand, {}) << word;
            result.repeated << word;
        } else if (name == u"yes") {
            continue; // these commands ask nothing
        } else if (kSwitches.contains(name) || (!body.contains(u'=') && at + 1 == words.size())) {
            result.words << (name == u"json" ? u"-output=json"_s : word);
            if (name != u"dry-run")
                result.repeated << word;
        } else {
            const QString value = body.contains(u'=') ? body.section(u'=', 1) : words.at(++at);
            if (name != u"confirm")
                result.repeated << word.section(u'=', 0, 0) << withoutSecret(name, value);
            if (name == u"api" || name == u"U")
                result.api = value;
            if (name == u"config")
                result.config = value;
            else
                result.words << (name == u"to" ? u"-d"_s : u'-' + name) << value;
        }
    }
    return result;
}

} // namespace baton
