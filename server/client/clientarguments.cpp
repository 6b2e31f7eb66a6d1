// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "server/client/clientarguments.h"

#include "model/text/nearestword.h"
#include "server/client/clientcommands.h"
#include "server/core/systemuser.h"

#include <QDateTime>
#include <QFileInfo>
#include <QHash>
#include <QRegularExpression>
#include <QUrl>

namespace baton {

using namespace Qt::StringLiterals;

namespace {

struct ClientFlag {
    const char *names; ///< separated by blanks, the first is shown
    QString ClientArguments::*member;
    const char *meaning;
};

const QList<ClientFlag> &clientFlags()
{
    using A = ClientArguments;
    static const QList<ClientFlag> flags{
        {"c command", &A::command, "command, see below"},
        {"i instance", &A::instance, "instance, host[:port]; of `search` the text ($ORCHESTRATOR_INSTANCE)"},
        {"d s destination", &A::destination, "destination instance"},
        {"a alias", &A::alias, "cluster name or alias"},
        {"pattern", &A::pattern, "of the replicas of -i only those whose host:port it matches; the text of `search`"},
        {"o owner", &A::owner, "who does it; the system's user when not given"},
        {"r reason", &A::reason, "the reason for the operation"},
        {"u duration", &A::duration, "of downtime, 10m when not given"},
        {"R promotion-rule", &A::promotionRule, "prefer, neutral, prefer_not or must_not"},
        {"P path", &A::path, "of the command `api`"},
        {"q query statement", &A::query, "a statement"},
        {"n binlog", &A::binlog, "binary log file"},
        {"S seconds", &A::seconds, "delay of delay-replication: seconds, or 2h"},
        {"t tag", &A::tag, "name, name=value, or a list to search for"},
        {"l pool", &A::pool, "pool name"},
        {"session", &A::session, "number of a server's session, of kill-query and kill-session"},
        {"H hostname", &A::hostname, "host name, for commands that ask for one"},
        {"job", &A::job, "number of a rolling restart or scheduled switchover"},
        {"at", &A::at, "schedules a switchover or rolling restart: 2027-01-31T02:00 (local time), with a zone, or +2h"},
        {"window", &A::window, "how much later than -at it may start, 30m when not given"},
        {"except", &A::except, "servers that a rolling restart leaves out, comma-separated: host:port, or master"},
        {"expect-version", &A::expectedVersion,
         "a rolling restart pauses if a restarted server runs another one: 8.4 or 8.4.2"},
        {"confirm", &A::confirm, "a plan's hash, as -dry-run shows it: exactly that plan is carried out, or nothing"},
        {"output", &A::output, "text or json"},
        {"D default-port", &A::defaultPort, "port of an instance without one, 3306"},
        {"e headers-auth", &A::authHeader, "a header that authenticates, Name:value ($ORCHESTRATOR_AUTH_USER_HEADER)"},
    };
    return flags;
}

/// `baton`'s own flags that mean nothing to the client, with a value or without.
const QStringList &ignoredSwitches()
{
    static const QStringList names{u"quiet"_s, u"verbose"_s, u"debug"_s, u"stack"_s, u"strict"_s};
    return names;
}

QStringList endpointsOf(const QString &text)
{
    static const QRegularExpression blanks(u"[\\s,]+"_s);
    QStringList endpoints;
    for (QString endpoint : text.split(blanks, Qt::SkipEmptyParts)) {
        while (endpoint.endsWith(u'/'))
            endpoint.chop(1);
        if (!endpoint.contains(u"://"))
            endpoint.prepend(u"http://"_s);
        endpoints << (endpoint.endsWith(u"/api") ? endpoint : endpoint + u"/api"_s);
    }
    return endpoints;
}

ClientArguments fromEnvironment(const QProcessEnvironment &environment)
{
    ClientArguments arguments;
    arguments.instance = environment.value(u"ORCHESTRATOR_INSTANCE"_s);
    arguments.authUser = environment.value(u"ORCHESTRATOR_AUTH_USER"_s);
    arguments.authPassword = environment.value(u"ORCHESTRATOR_AUTH_PASSWORD"_s);
    arguments.authHeader = environment.value(u"ORCHESTRATOR_AUTH_USER_HEADER"_s);
    arguments.sudoUser = environment.value(u"SUDO_USER"_s);
    // The last one that is set wins. The first two are those that curl, and so upstream's script, looks at.
    for (const QString &variable : {u"SSL_CERT_FILE"_s, u"CURL_CA_BUNDLE"_s, u"ORCHESTRATOR_SSL_CA_FILE"_s}) {
        if (environment.contains(variable))
            arguments.caVariable = variable;
    }
    arguments.caFile = environment.value(arguments.caVariable);
    arguments.certificateFile = environment.value(u"ORCHESTRATOR_SSL_CERT_FILE"_s);
    arguments.keyFile = environment.value(u"ORCHESTRATOR_SSL_PRIVATE_KEY_FILE"_s);
    arguments.owner = environment.value(u"USER"_s, systemUser());
    arguments.endpoints = endpointsOf(environment.value(u"ORCHESTRATOR_API"_s));
    return arguments;
}

bool occursTwice(const QString &typed)
{
    const QDateTime time = QDateTime::fromString(typed, Qt::ISODate);
    const auto readsTheSame = [&time](int seconds) {
        return QDateTime::fromSecsSinceEpoch(time.toSecsSinceEpoch() + seconds).time() == time.time();
    };
    constexpr int kHour = 3600;
    return time.isValid() && time.timeSpec() == Qt::LocalTime && (readsTheSame(kHour) || readsTheSame(-kHour));
}

/// Refuses values with which something else would happen than was meant.
Status checkValue(const ClientArguments &before, const QString &name, const QString &value)
{
    // `-confirm "$HASH"` with an unset variable: without a hash, any plan that is possible now would be carried out.
    if (name == u"confirm" && value.isEmpty())
        return Error{ErrorCode::InvalidArgument, u"-confirm is empty: it takes the hash that -dry-run prints"_s};
    if (name == u"output" && value != u"text" && value != u"json")
        return Error{ErrorCode::InvalidArgument, u"-output is text or json, not '%1'"_s.arg(value)};
    if (name == u"at" && value.trimmed().isEmpty())
        return Error{ErrorCode::InvalidArgument, u"-at is empty: leave it out to start now"_s};
    if ((name == u"except" || name == u"expect-version") && value.trimmed().isEmpty())
        return Error{ErrorCode::InvalidArgument, u"-%1 is empty"_s.arg(name)};
    if (name == u"at" && occursTwice(value))
        return Error{ErrorCode::InvalidArgument,
                     u"%1 occurs twice, because summer time ends; add the zone, such as +01:00"_s.arg(value)};
    if ((name == u"d" || name == u"s" || name == u"destination") && !before.destination.isEmpty()
        && before.destination != value) {
        return Error{
            ErrorCode::InvalidArgument,
            u"-d and -s are the same flag, and name two destinations: %1 and %2"_s.arg(before.destination, value)};
    }
    if ((name == u"D" || name == u"default-port") && !value.isEmpty() && value.toUShort() == 0)
        return Error{ErrorCode::InvalidArgument, u"-%1 is a port, not \"%2\""_s.arg(name, value)};
    return Done{};
}

/// Null when there is none of this name.
const ClientFlag *findFlag(const QString &name)
{
    for (const ClientFlag &flag : clientFlags()) {
        if (QString::fromLatin1(flag.names).split(u' ').contains(name))
            return &flag;
    }
    return nullptr;
}

/// -api and -auth are not stored as typed, but taken apart.
bool isEndpoint(const QString &name)
{
    return name == u"U" || name == u"api";
}
bool isIdentity(const QString &name)
{
    return name == u"b" || name == u"auth";
}

Error noSuchFlag(const QString &name)
{
    QStringList names{u"-api"_s, u"-auth"_s, u"-help"_s, u"-dry-run"_s, u"-switch-back"_s};
    for (const ClientFlag &flag : clientFlags()) {
        for (const QString &one : QString::fromLatin1(flag.names).split(u' ')) {
            if (one.size() > 1) // any two letters are similar
                names << u'-' + one;
        }
    }
    if (name == u"config")
        return {ErrorCode::NotFound, u"this command asks the running service: give -api URL instead of -config"_s};
    const QString meant =
        name == u"noop" ? u"; -dry-run prints what a change would do"_s : didYouMean(u'-' + name, names);
    return {ErrorCode::NotFound, u"there is no flag -%1%2"_s.arg(name, meant)};
}

void storeFlag(ClientArguments &into, const QString &name, const QString &value)
{
    if (isEndpoint(name)) {
        if (const QStringList endpoints = endpointsOf(value); !endpoints.isEmpty())
            into.endpoints = endpoints;
    } else if (isIdentity(name)) {
        into.authUser = value.section(u':', 0, 0);
        into.authPassword = value.section(u':', 1);
    } else if (const ClientFlag *flag = findFlag(name)) {
        into.*(flag->member) = value;
        into.instanceIsTyped |= flag->member == &ClientArguments::instance;
        into.durationIsTyped |= flag->member == &ClientArguments::duration;
    }
}

/// Whether a character of the password ends the login early. The rest would be taken for the host or the path, and be printed.
bool hasUnencodedPassword(const QString &endpoint)
{
    const QUrl url(endpoint);
    return endpoint.contains(u'@')
        && (!url.isValid() || url.hasQuery() || url.hasFragment()
            || (!url.userInfo().isEmpty() && url.path().contains(u'@')));
}

Status checkEndpoints(const QStringList &endpoints)
{
    for (const QString &endpoint : endpoints) {
        if (hasUnencodedPassword(endpoint))
            return Error{
                ErrorCode::InvalidArgument,
                u"a login in an address has special characters: percent-encode them, or give -b USER:PASSWORD"_s};
        const QString scheme = endpoint.section(u':', 0, 0).toLower();
        if (scheme != u"http" && scheme != u"https") {
            return Error{
                ErrorCode::InvalidArgument,
                u"%1 is no endpoint: it begins with http:// or https://"_s.arg(withoutSecret(u"api"_s, endpoint))};
        }
    }
    return Done{};
}

} // namespace

Result<ClientArguments> parseClientArguments(const QStringList &words, const QProcessEnvironment &environment)
{
    ClientArguments arguments = fromEnvironment(environment);
    for (qsizetype at = 0; at < words.size(); ++at) {
        const QString &word = words.at(at);
        if (!word.startsWith(u'-') || word.size() < 2)
            return Error{ErrorCode::InvalidArgument, u"\"%1\" belongs to no flag"_s.arg(word)};
        const QString body = word.mid(word.startsWith(u"--") ? 2 : 1);
        const QString name = body.section(u'=', 0, 0);
        if (name == u"h" || name == u"help") {
            arguments.help = true;
            return arguments;
        }
        if (ignoredSwitches().contains(name))
            continue;
        if (name == u"dry-run") {
            arguments.dryRun = body != u"dry-run=false";
            continue;
        }
        if (name == u"switch-back") {
            arguments.switchesBack = body != u"switch-back=false";
            arguments.typed << word;
            continue;
        }
        if (!isEndpoint(name) && !isIdentity(name) && !findFlag(name))
            return noSuchFlag(name);
        const bool hasValue = body.contains(u'=');
        if (!hasValue && at + 1 == words.size())
            return Error{ErrorCode::InvalidArgument, u"flag needs a value: -%1"_s.arg(name)};
        const QString value = hasValue ? body.section(u'=', 1) : words.at(++at);
        BATON_CHECK(checkValue(arguments, name, value));
        storeFlag(arguments, name, value);
        if (name != u"confirm")
            arguments.typed << u'-' + name << withoutSecret(name, value);
    }
    arguments.command = clientCommandName(arguments.command);
    for (const CommandSpec &spec : commandSpecs()) {
        if (!arguments.at.isEmpty() && *spec.remote.schedules
            && arguments.command == QLatin1StringView(spec.remote.schedules))
            arguments.command = QString::fromLatin1(spec.name);
    }
    if (arguments.endpoints.isEmpty())
        arguments.endpoints = endpointsOf(u"http://localhost:3000"_s);
    BATON_CHECK(checkEndpoints(arguments.endpoints));
    return arguments;
}

QProcessEnvironment withProfile(QProcessEnvironment environment, const QString &profile)
{
    static const QRegularExpression assignment(
        u"^\\s*(?:export\\s+)?(ORCHESTRATOR_\\w+)=(?:\"([^\"$`\\\\]*)\"|'([^']*)'|([^\\s\"'$`\\\\;#]*))\\s*(?:[;#].*)?$"_s);
    for (const QString &line : profile.split(u'\n')) {
        const QRegularExpressionMatch match = assignment.match(line);
        if (match.hasMatch())
            environment.insert(match.captured(1), match.captured(2) + match.captured(3) + match.captured(4));
    }
    return environment;
}

QProcessEnvironment clientEnvironment()
{
    QFile profile(kClientProfile.toString());
    const QString text = profile.open(QIODevice::ReadOnly) ? QString::fromUtf8(profile.readAll()) : QString();
    return withProfile(QProcessEnvironment::systemEnvironment(), text);
}

bool asksForClient(const QString &calledAs, const QStringList &words)
{
    if (QFileInfo(calledAs).fileName() == u"orchestrator-client")
        return true;
    for (qsizetype at = 0; at < words.size(); ++at) {
        const QString &word = words.at(at);
        if (!word.startsWith(u'-')) // a value, or a word of baton's own
            continue;
        const QString name = word.mid(word.startsWith(u"--") ? 2 : 1).section(u'=', 0, 0);
        const QString value = word.contains(u'=') ? word.section(u'=', 1) : words.value(at + 1);
        const CommandSpec *spec = name == u"c" ? findCommand(value) : nullptr;
        if (name == u"api" || name == u"at" || (spec && spec->local.runs == CommandSpec::Runs::InService))
            return true;
    }
    return false;
}

QString clientHelp()
{
    QString text = u"Usage: orchestrator-client -c COMMAND [FLAGS], or baton --api URL... -c COMMAND [FLAGS]\n"
                   "Flags, with one dash or two:\n"
                   "  -U, -api URL...  endpoints; of several the leader is found ($ORCHESTRATOR_API, "
                   "http://localhost:3000)\n"
                   "  -b, -auth USER:PASSWORD  ($ORCHESTRATOR_AUTH_USER, $ORCHESTRATOR_AUTH_PASSWORD)\n"_s;
    text += u"  -dry-run  of a change: print its plan, and change nothing\n"
            "  -switch-back  end a rolling restart with a switchover to the original master\n"_s;
    for (const ClientFlag &flag : clientFlags()) {
        const QString names = u"-"_s + QString::fromLatin1(flag.names).replace(u' ', u", -"_s);
        text += u"  %1  %2\n"_s.arg(names, QString::fromLatin1(flag.meaning));
    }
    text += u"For https: $ORCHESTRATOR_SSL_CA_FILE (else $CURL_CA_BUNDLE, $SSL_CERT_FILE) names whom to trust,\n"
            "  $ORCHESTRATOR_SSL_CERT_FILE and $ORCHESTRATOR_SSL_PRIVATE_KEY_FILE what to show; all in PEM\n"_s;
    text += u"Commands:\n"_s;
    QByteArrayView section;
    for (const CommandSpec &spec : commandSpecs()) {
        if (!spec.isRemote())
            continue;
        if (std::exchange(section, spec.section) != spec.section)
            text += QString::fromLatin1(section) + u":\n"_s;
        text += u"  %1%2"_s.arg(QString::fromLatin1(spec.name), -42).arg(QString::fromLatin1(spec.summary));
        text += *spec.remote.differs ? u" (%1)\n"_s.arg(QString::fromLatin1(spec.remote.differs)) : u"\n"_s;
    }
    return text;
}

} // namespace baton
