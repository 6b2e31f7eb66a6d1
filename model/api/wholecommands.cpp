// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "model/api/wholecommands.h"

#include "model/api/commandspec.h"

#include <QRegularExpression>

namespace baton {

using namespace Qt::StringLiterals;

QString withWholeCommands(QString text)
{
    static const QRegularExpression verb(uR"((?<![\w-])(?<!-c )(rejoin|rebuild|explain) -i (\S++)(?! -))"_s);
    text.replace(verb, uR"(baton \1 \2)"_s);
    static const QRegularExpression command(
        uR"((?<![\w-])(?<!-c )(?<!baton )([a-z]+(?:-[a-z]+)*) -(?:i|job|alias) )"_s);
    for (QRegularExpressionMatch found = command.match(text); found.hasMatch();) {
        const QString program = findCommand(found.captured(1)) ? u"orchestrator-client -c "_s : QString();
        const qsizetype next = found.capturedEnd() + program.size();
        found = command.match(text.insert(found.capturedStart(), program), next);
    }
    return text;
}

} // namespace baton
