// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "server/cli/commands/climarks.h"
#include "server/cli/output/jsonoutput.h"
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

QList<CommandFunction> pauseCommands()
{
    return {
        {"pause-failover", pauseFailover},
        {"resume-failover", resumeFailover},
        {"failover-pauses", listFailoverPauses},
        {"failover-brake", showFailoverBrake},
        {"release-failover-brake", releaseFailoverBrake},
    };
}

} // namespace baton
