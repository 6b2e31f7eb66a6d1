// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "server/client/clientcommands.h"

#include "model/text/simpleduration.h"
#include "model/topology/instancekey.h"

#include <QDateTime>
#include <QRegularExpression>
#include <QUrl>

namespace baton {

using namespace Qt::StringLiterals;

namespace {

QString encoded(const QString &text)
{
    return QString::fromLatin1(QUrl::toPercentEncoding(text));
}

Result<QString> instancePath(const QString &text, const QString &flag, const ClientArguments &arguments)
{
    if (text.isEmpty())
        return Error{ErrorCode::InvalidArgument, u"%1 is missing: an instance, host[:port]"_s.arg(flag)};
    BATON_TRY(key, InstanceKey::parse(text, arguments.defaultPort.toInt()));
    return encoded(key.host) + u'/' + QString::number(key.port);
}

/// Seconds: -S, or as on the backend -duration, each as a number or as 2h.
Result<QString> delayOf(const ClientArguments &arguments)
{
    const bool fromDuration = arguments.seconds.isEmpty() && arguments.durationIsTyped;
    const QString &typed = fromDuration ? arguments.duration : arguments.seconds;
    if (typed.isEmpty())
        return Error{ErrorCode::InvalidArgument, u"-S is missing: the delay, in seconds or as 2h"_s};
    bool isNumber = false;
    typed.toULongLong(&isNumber);
    if (isNumber)
        return typed;
    const Result<Duration> delay = parseSimpleDuration(typed);
    if (!delay)
        return Error{ErrorCode::InvalidArgument, u"-S is a delay, in seconds or as 2h, not \"%1\""_s.arg(typed)};
    return QString::number(std::chrono::duration_cast<std::chrono::seconds>(*delay).count());
}

/// The service does not know this machine's time zone.
QString withTimeZone(const QString &typed)
{
    const QDateTime time = QDateTime::fromString(typed, Qt::ISODate);
    return time.isValid() && typed.contains(u':') ? time.toUTC().toString(Qt::ISODate) : typed;
}

QString valueOf(QChar letter, const ClientArguments &arguments)
{
    switch (letter.unicode()) {
    case 'I': return arguments.instance;
    case 'o': return arguments.owner;
    case 'r': return arguments.reason;
    case 'u': return arguments.duration;
    case 'U': return arguments.durationIsTyped ? arguments.duration : QString();
    case 'R': return arguments.promotionRule.isEmpty() ? u"prefer"_s : arguments.promotionRule;
    case 'q': return arguments.query;
    case 'n': return arguments.binlog;
    case 't': return arguments.tag;
    case 'l': return arguments.pool;
    case 'H': return arguments.hostname;
    case 'c': return arguments.alias.isEmpty() ? arguments.instance : arguments.alias;
    case 'a': return arguments.alias;
    case 'p': return arguments.pattern;
    case 'k': return arguments.session;
    case 'J': return arguments.job;
    case 'T': return withTimeZone(arguments.at);
    case 'W': return arguments.window;
    case 'X': return arguments.except;
    case 'V': return arguments.expectedVersion;
    case 'B': return arguments.switchesBack ? u"1"_s : QString();
    default: return {};
    }
}

/// The flag that a place stands for.
QString flagOf(QChar letter)
{
    switch (letter.unicode()) {
    case 'c': return u"-a or -i"_s;
    case 'I': return u"-i"_s;
    case 'p': return u"-pattern"_s;
    case 'k': return u"-session"_s;
    case 'J': return u"-job"_s;
    case 'T': return u"-at"_s;
    default: return u'-' + QString(letter);
    }
}

/// Whether a part of a path is sent at all: Qt leaves `.` out, and with `..` the part before it, however they are encoded.
bool arrives(const QString &part)
{
    const QUrl url(u"http://host/before/%1/behind"_s.arg(part), QUrl::StrictMode);
    return url.toEncoded() == url.toEncoded(QUrl::NormalizePathSegments);
}

Result<QString> placeValue(const QString &place, const ClientArguments &arguments)
{
    const bool optional = place.endsWith(u'?');
    const QChar letter = place.at(0);
    if (letter == u'i' && !(optional && arguments.instance.isEmpty()))
        return instancePath(arguments.instance, u"-i"_s, arguments);
    if (letter == u'd' && !(optional && arguments.destination.isEmpty()))
        return instancePath(arguments.destination, u"-d"_s, arguments);
    if (letter == u'D' && !arguments.destination.isEmpty()) {
        BATON_TRY(key, InstanceKey::parse(arguments.destination, arguments.defaultPort.toInt()));
        return encoded(key.toString());
    }
    if (letter == u'S')
        return delayOf(arguments);
    const QString value = valueOf(letter, arguments);
    if (value.isEmpty() && !optional) {
        return Error{ErrorCode::InvalidArgument,
                     u"%1 is missing%2"_s.arg(flagOf(letter), letter == u'c' ? u": a cluster"_s : QString())};
    }
    return encoded(value);
}

Result<QString> filled(const QString &pattern, const ClientArguments &arguments)
{
    static const QRegularExpression places(uR"((/|[?&][\w-]+=|)\{(\w[?]?)\})"_s);
    QString path;
    qsizetype done = 0;
    for (auto it = places.globalMatch(pattern); it.hasNext();) {
        const QRegularExpressionMatch match = it.next();
        BATON_TRY(value, placeValue(match.captured(2), arguments));
        if (match.captured(1) == u"/" && !arrives(value)) {
            return Error{ErrorCode::InvalidArgument,
                         u"%1 cannot be \"%2\": addresses leave that out. Write a longer text"_s.arg(
                             flagOf(match.captured(2).at(0)), QUrl::fromPercentEncoding(value.toLatin1()))};
        }
        path += pattern.mid(done, match.capturedStart() - done);
        QString before = match.captured(1);
        if (before.startsWith(u'&') && !path.contains(u'?')) // what would have stood first is missing
            before.front() = u'?';
        if (!value.isEmpty())
            path += before + value;
        done = match.capturedEnd();
    }
    return path + pattern.mid(done);
}

} // namespace

Result<QString> clientPath(const QString &pattern, const ClientArguments &arguments)
{
    Result<QString> path = Error{ErrorCode::Internal, u"a command has no path"_s};
    for (const QString &each : pattern.split(u'|')) {
        path = filled(each, arguments);
        if (path)
            break;
    }
    return path;
}

} // namespace baton
