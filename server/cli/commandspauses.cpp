// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "server/cli/climarks.h"
#include "server/cli/jsonoutput.h"
#include "server/usecases/pausing.h"

#include <QJsonDocument>

namespace baton {

namespace {

Status printText(const CommandContext &context, const QJsonValue &shown)
{
    const QJsonArray all = shown.isArray() ? shown.toArray() : QJsonArray{shown};
    if (context.json)
        return printJson(
            context,
            (shown.isArray() ? QJsonDocument(all) : QJsonDocument(shown.toObject())).toJson(QJsonDocument::Compact));
    for (const auto &one : all)
        context.out << one.toObject().value(u"text").toString() << u'\n';
    return Done{};
}

Status pauseFailover(const CommandContext &context)
{
    BATON_TRY(cluster, neededCluster(context));
    BATON_TRY(duration, givenDuration(context));
    BATON_TRY(pause,
              CliMarks(context)->pauseFailover(context.originator, *cluster, context.originator,
                                               context.arguments.reason, duration));
    return printText(context, pauseJson(*cluster, pause));
}

Status resumeFailover(const CommandContext &context)
{
    BATON_TRY(cluster, neededCluster(context));
    BATON_CHECK(CliMarks(context)->resumeFailover(context.originator, *cluster));
    return printText(context, pauseJson(*cluster, std::nullopt));
}

Status listFailoverPauses(const CommandContext &context)
{
    return printText(context, pausesJson(context.fleet()));
}

Status showFailoverBrake(const CommandContext &context)
{
    BATON_TRY(brake, CliMarks(context).book().failoverBrake());
    return printText(context, brakeJson(brake, context.fleet()));
}

Status releaseFailoverBrake(const CommandContext &context)
{
    BATON_TRY(brake,
              CliMarks(context)->releaseFailoverBrake(context.originator, context.arguments.alias, context.fleet()));
    return printText(context, brakeJson(brake, context.fleet()));
}

} // namespace

QList<CommandSpec> pauseCommands()
{
    constexpr const char *kRecovery = "Recovery";
    return {
        {"pause-failover", "", kRecovery, "-alias -i -reason -owner -duration",
         "Pause automatic recovery for one cluster", Runs::PerInstance, pauseFailover, "", Effect::Writes},
        {"resume-failover", "", kRecovery, "-alias -i -owner", "End the pause", Runs::PerInstance, resumeFailover, "",
         Effect::Writes},
        {"failover-pauses", "", kRecovery, "", "The paused clusters", Runs::Once, listFailoverPauses},
        {"failover-brake", "", kRecovery, "", "Whether the failover brake is engaged", Runs::Once, showFailoverBrake},
        {"release-failover-brake", "", kRecovery, "-alias -owner", "Release it for some clusters, or with '*' for all",
         Runs::Once, releaseFailoverBrake, "", Effect::Writes},
    };
}

} // namespace baton
