// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "server/cli/arguments/checkflags.h"

#include "server/cli/output/jsonoutput.h"

#include <algorithm>

namespace baton {

using namespace Qt::StringLiterals;

namespace {

Error refused(const QString &text)
{
    return {ErrorCode::InvalidArgument, text};
}

/// Whether a flag names no server and no cluster; `-i ,` names none either.
bool isEmpty(const Arguments &arguments, const QString &flag)
{
    const QString &text = flag == u"i" ? arguments.instance
        : flag == u"alias"             ? arguments.alias
        : flag == u"d"                 ? arguments.destination
                                       : arguments.sibling;
    return splitInstances(text).isEmpty();
}

/// A command without a plan acts at once: -dry-run, -confirm and -noop would promise something else.
Status checkPlanning(const CommandSpec &spec, const Arguments &arguments)
{
    const bool confirms = arguments.given.contains(u"confirm"_s);
    if (looksAt(spec, u"dry-run"_s)) {
        if (confirms && arguments.confirm.trimmed().isEmpty())
            return refused(u"-confirm is empty: give it the hash that -dry-run printed"_s);
        return Done{};
    }
    const QString name = QString::fromLatin1(spec.name);
    if (arguments.dryRun || confirms)
        return refused(u"-dry-run and -confirm are for changes that are planned, which %1 is not"_s.arg(name));
    if (arguments.noop && spec.effect == CommandSpec::Effect::Writes)
        return refused(
            u"-noop is for changes that are planned, which %1 is not: it would be done in earnest"_s.arg(name));
    return Done{};
}

/// Without a name a command is about this host, or about everything. So a name must not get lost: in a shell variable that was
/// empty, or behind a flag that the command ignores.
Status checkNames(const CommandSpec &spec, const Arguments &arguments)
{
    for (const QString &flag : {u"d"_s, u"s"_s}) {
        if (arguments.given.contains(flag) && looksAt(spec, flag) && isEmpty(arguments, flag))
            return refused(u"-%1 is empty: it names no server"_s.arg(flag));
    }
    // Before the first server is touched: `-i 'db1 3307'` would be db1 at the default port, which was not meant.
    for (const QString &word : splitInstances(arguments.instance)) {
        if (std::all_of(word.cbegin(), word.cend(), [](QChar c) { return c.isDigit(); }))
            BATON_CHECK(InstanceKey::parse(word));
    }
    const bool isNamed = !isEmpty(arguments, u"i"_s) || (looksAt(spec, u"alias"_s) && !isEmpty(arguments, u"alias"_s));
    const bool takesHost = spec.local.runs == CommandSpec::Runs::PerInstance && looksAt(spec, u"i"_s);
    if (isNamed || (!takesHost && spec.effect != CommandSpec::Effect::Writes))
        return Done{};
    for (const QString &flag : {u"i"_s, u"alias"_s}) {
        if (takesHost && arguments.given.contains(flag) && isEmpty(arguments, flag))
            return refused(u"-%1 is empty: it names no %2"_s.arg(flag, flag == u"i" ? u"server"_s : u"cluster"_s));
    }
    for (const QString &flag : {u"d"_s, u"s"_s, u"alias"_s, u"pattern"_s}) {
        if (arguments.given.contains(flag) && !looksAt(spec, flag))
            return refused(u"%1 does not look at -%2: %3"_s.arg(
                QString::fromLatin1(spec.name), flag, takesHost ? u"name the server with -i"_s : u"leave it out"_s));
    }
    return Done{};
}

} // namespace

bool looksAt(const CommandSpec &spec, const QString &flag)
{
    const QString name = flag == u"s" ? u"-d"_s : u'-' + flag;
    return QString::fromLatin1(spec.local.flags).split(u' ').contains(name);
}

Status checkFlags(const CommandSpec &spec, const Arguments &arguments)
{
    BATON_CHECK(checkPlanning(spec, arguments));
    if (arguments.wantsJson() && !hasJsonOutput(spec, arguments))
        return noJsonOutput(QString::fromLatin1(spec.name));
    return checkNames(spec, arguments);
}

} // namespace baton
