// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "server/cli/tools/hookscommand.h"

#include "model/json/wire.h"
#include "model/planning/changes/rebuilding.h"
#include "model/text/nearestword.h"
#include "server/cli/tools/doctorrecords.h"
#include "server/cli/tools/rebuildtrials.h"
#include "server/config/settings.h"
#include "server/core/clock.h"

#include <QTextStream>

namespace baton {

using namespace Qt::StringLiterals;

/// The servers that the rebuild hooks are for: those in the backend, or else the seeds.
static QList<InstanceKey> serversToRebuild(const HookRunner &hooks, const Settings &settings)
{
    const DoctorRecords records(settings, SystemClock().wall());
    QList<InstanceKey> keys;
    for (const ServerPtr &server : records.fleet().servers) {
        if (hooks.rebuilds(server->instance.version))
            keys << server->key();
    }
    for (const QString &seed : records.fleet().servers.isEmpty() ? settings.discoverySeeds : QStringList()) {
        if (const Result<InstanceKey> key = InstanceKey::parse(seed, int(settings.defaultInstancePort)))
            keys << *key;
    }
    std::sort(keys.begin(), keys.end());
    return keys;
}

static int tryHooks(const Settings &settings, const QString &list, const Streams &streams)
{
    const HookSettings configured = hookSettings(settings);
    const qsizetype count = configured.lists.value(list).size();
    if (count == 0) {
        streams.out << u"%1 has no commands.\n"_s.arg(list);
        return kExitDone;
    }
    const HookRunner hooks(configured);
    const bool checksServers = list == kRebuildHooks && hooks.hasRebuildTrial();
    const QList<InstanceKey> servers = checksServers ? serversToRebuild(hooks, settings) : QList<InstanceKey>();
    const Result<QString> user = becomeServiceUser();
    if (!user) {
        streams.err << u"The hooks are not tried: %1.\n"_s.arg(user.error().message);
        return kExitFatal;
    }
    streams.out << u"Running as %1, with sample values and BATON_TRIAL=1.\n"_s.arg(*user);
    if (checksServers && servers.isEmpty())
        streams.out << u"Baton knows no server that these hooks would rebuild, so BATON_TRIAL_SERVERS is not set.\n"_s;
    const int failed = hooks.tryOut(
        list, [&streams](const QString &line) { streams.out << line << Qt::endl; }, servers);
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
            return tryHooks(settings, list, streams);
    }
    streams.err << u"There is no list of hooks called '%1'%2; there are %3\n"_s.arg(
        asked.last(), didYouMean(asked.last(), lists), lists.join(u", "));
    return kExitUsage;
}

} // namespace baton
