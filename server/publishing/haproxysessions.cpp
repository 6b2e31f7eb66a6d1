// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "server/publishing/haproxysessions.h"

#include <QHostAddress>
#include <QRegularExpression>

namespace baton {

using namespace Qt::StringLiterals;

namespace {

/// What follows `name=`, up to a space or a closing parenthesis.
QString sessionField(const QString &line, QStringView name)
{
    const qsizetype start = line.indexOf(name);
    return start < 0 ? QString() : line.mid(start + name.size()).section(u' ', 0, 0).section(u')', 0, 0);
}

/// HAProxy prints IPv6 addresses without brackets.
InstanceKey sessionAddress(const QString &line)
{
    const QString address = sessionField(line, u" addr=");
    return {QHostAddress(address.section(u':', 0, -2)).toString(), address.section(u':', -1).toInt()};
}

} // namespace

QList<HaProxySession> haProxySessionsIn(const QString &dump, const QString &server)
{
    static const QRegularExpression start(u"^(?=0x[0-9a-f]+: )"_s, QRegularExpression::MultilineOption);
    QList<HaProxySession> sessions;
    for (const QString &block : dump.split(start, Qt::SkipEmptyParts)) {
        const QStringList lines = block.split(u'\n');
        const auto lineWith = [&lines](QStringView prefix) {
            const auto found = std::find_if(lines.cbegin(), lines.cend(),
                                            [prefix](const QString &line) { return line.startsWith(prefix); });
            return found == lines.cend() ? QString() : *found;
        };
        const QString backendLine = lineWith(u"  backend=");
        const QString serverLine = lineWith(u"  server=");
        if (sessionField(backendLine, u"backend=") + u'/' + sessionField(serverLine, u"server=") != server)
            continue;
        // The age is a difference of whole seconds, so "1s" may be a millisecond.
        const QString age = sessionField(lineWith(u"  task="), u"age=");
        const bool isLongLived = !age.isEmpty() && age != u"0s" && age != u"1s";
        sessions << HaProxySession{
            lines.first().section(u':', 0, 0),
            sessionAddress(serverLine),
            {sessionField(lines.first(), u"source="), sessionAddress(backendLine), isLongLived, true}};
    }
    return sessions;
}

} // namespace baton
