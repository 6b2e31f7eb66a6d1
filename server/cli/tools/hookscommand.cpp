// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "server/cli/tools/hookscommand.h"

#include "model/json/wire.h"
#include "model/text/nearestword.h"
#include "server/core/systemuser.h"
#include "server/recovery/hooks.h"

#include <QTextStream>
#include <pwd.h>
#include <unistd.h>

namespace baton {

using namespace Qt::StringLiterals;

/// Root may do much that the service may not, so its trial would prove little. False when that has failed.
static bool becomeServiceUser()
{
    const passwd *user = ::geteuid() == 0 ? ::getpwnam("baton") : nullptr;
    return !user || (becomeUser(*user) && ::chdir("/") == 0);
}

static int tryHooks(const HookSettings &hooks, const QString &list, const Streams &streams)
{
    const qsizetype count = hooks.lists.value(list).size();
    if (count == 0) {
        streams.out << u"%1 has no commands.\n"_s.arg(list);
        return kExitDone;
    }
    if (!becomeServiceUser()) {
        streams.err << u"Cannot become the user baton; call this as the service's user.\n"_s;
        return kExitFatal;
    }
    const passwd *user = ::getpwuid(::geteuid());
    streams.out << u"Running as %1, with sample values and BATON_TRIAL=1.\n"_s.arg(
        user ? QString::fromLocal8Bit(user->pw_name) : QString::number(::geteuid()));
    const int failed =
        HookRunner(hooks).tryOut(list, [&streams](const QString &line) { streams.out << line << Qt::endl; });
    streams.out << u"%1 of %2 failed.\n"_s.arg(failed).arg(count);
    return failed == 0 ? kExitDone : kExitFatal;
}

static QString hooksJson(const HookSettings &hooks, const QStringList &lists)
{
    JsonWriter out;
    out.beginObject();
    for (const QString &list : lists) {
        out.anyName(list);
        writeTexts(out, hooks.lists.value(list));
    }
    out.endObject();
    return QString::fromUtf8(out.result());
}

int runHooks(const Arguments &arguments, const Settings &settings, const Streams &streams)
{
    const QStringList words = arguments.positional.mid(1);
    const HookSettings hooks = hookSettings(settings);
    QStringList lists = hooks.lists.keys();
    lists.sort();
    if (words.isEmpty() && arguments.wantsJson()) {
        streams.out << hooksJson(hooks, lists) << u'\n';
        return kExitDone;
    }
    if (words.isEmpty()) {
        for (const QString &list : std::as_const(lists)) {
            for (const QString &command : hooks.lists.value(list))
                streams.out << list << u": "_s << command << u'\n';
        }
        return kExitDone;
    }
    const QStringList asked = words.size() == 1 ? words.first().split(u'=') : words;
    if (asked.size() != 2 || (asked.first() != u"--try" && asked.first() != u"-try")) {
        streams.err << u"hooks is followed by nothing, or by --try LIST; flags such as -config come before it\n"_s;
        return kExitUsage;
    }
    for (const QString &list : std::as_const(lists)) {
        if (list.compare(asked.last(), Qt::CaseInsensitive) == 0)
            return tryHooks(hooks, list, streams);
    }
    streams.err << u"There is no list of hooks called '%1'%2; there are %3\n"_s.arg(
        asked.last(), didYouMean(asked.last(), lists), lists.join(u", "));
    return kExitUsage;
}

} // namespace baton
