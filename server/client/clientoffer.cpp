// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "model/text/quotedtext.h"
#include "server/client/clientarguments.h"

#include <QRegularExpression>

namespace baton {

using namespace Qt::StringLiterals;

QString withoutSecret(const QString &flag, const QString &value)
{
    static const QRegularExpression inAddress(uR"(((?:^|[\s,])(?:\w+://)?[^:/\s,]*):[^\s,]*@)"_s);
    const bool isIdentity = flag == u"b" || flag == u"auth" || flag == u"e" || flag == u"headers-auth";
    if (isIdentity)
        return value.section(u':', 0, 0) + u":***"_s;
    return flag == u"U" || flag == u"api" ? QString(value).replace(inAddress, u"\\1:***@"_s) : value;
}

QString confirmingCommand(const QString &program, const ClientArguments &arguments, const QString &hash)
{
    QStringList words;
    for (const QString &word : QStringList{program} + arguments.typed + QStringList{u"-confirm"_s, hash})
        words << shellWord(word);
    return words.join(u' ');
}

} // namespace baton
