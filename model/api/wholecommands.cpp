// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "model/api/wholecommands.h"

#include "model/api/commandspec.h"

#include <QRegularExpression>

namespace baton {

using namespace Qt::StringLiterals;

/// What is typed before a command of the client. A verb of the same name has other flags.
static QString programFor(const QString &command)
{
    return !findCommand(command) ? QString() : findWord(command) ? u"orchestrator-client -c "_s : u"baton "_s;
}

QString withWholeCommands(QString text)
{
    static const QRegularExpression verb(uR"((?<![\w-])(?<!-c )(rejoin|rebuild|explain) -i (\S++)(?! -))"_s);
    text.replace(verb, uR"(baton \1 \2)"_s);
    static const QRegularExpression command(
        uR"((?<![\w-])(?<!-c )(?<!baton )([a-z]+(?:-[a-z]+)*) -(?:i|job|alias) )"_s);
    for (QRegularExpressionMatch found = command.match(text); found.hasMatch();) {
        const QString program = programFor(found.captured(1));
        const qsizetype next = found.capturedEnd() + program.size();
        found = command.match(text.insert(found.capturedStart(), program), next);
    }
    return text;
}

} // namespace baton
