// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "model/api/changecommands.h"
#include "model/api/operationrows.h"

#include <algorithm>

namespace baton {

namespace {

/// The client's request for a change: `{c}` where it may name a cluster, `{d?}` where it may end before the destination.
QByteArray requestOf(const ChangeRoute &route)
{
    const auto count = [&route](std::string_view part) {
        return size_t(std::count_if(route.paths.begin(), route.paths.end(), [part](std::string_view path) {
            return path.find(part) != std::string_view::npos;
        }));
    };
    const std::string_view main = route.paths.front(); // `/api/NAME/:host/:port`
    QByteArray path = QByteArray(main.data(), qsizetype(main.size())).split('/').at(2);
    path += count(":clusterHint") > 0 ? "/{c}" : "/{i}";
    if (const size_t withDestination = count("Host/:"); withDestination > 0)
        path += withDestination == route.paths.size() ? "/{d}" : "/{d?}";
    for (const auto &[parameter, place] : {std::pair(":logFile", "/{n}"), {":seconds", "/{S}"}, {":process", "/{k}"}}) {
        if (count(parameter) > 0)
            path += place;
    }
    for (const QueryParameter &one : route.query) {
        if (one.name == "pattern" || one.name == "below")
            path += (path.contains('?') ? '&' : '?') + QByteArray(one.name == "below" ? "below={D?}" : "pattern={p?}");
    }
    return path;
}

/// What an endpoint returns, and what the client prints of that.
struct ChangeResponse {
    std::string_view shape;
    CommandSpec::Print print = CommandSpec::Print::Nothing;
    const char *differs = "";
};

ChangeResponse responseOf(const ChangeCommand &command)
{
    using enum ChangeRoute::Answer;
    using Print = CommandSpec::Print;
    const bool differs = command.printed != ChangeCommand::Printed::AsClient;
    switch (command.route.answer) {
    case Server: return {"Instance", Print::Key};
    case Place: return {"Instance", Print::BelowMaster, differs ? "prints server<master" : ""};
    case Moved: return {"[Instance]", Print::Keys, differs ? "prints the replicas without their master" : ""};
    case Destination: return {"InstanceKey", Print::Key, differs ? "prints only their new master" : ""};
    case Recovery: return {"TopologyRecovery", Print::Successor, differs ? "prints no position" : ""};
    case Promoted: return {"InstanceKey", Print::Key, "has no -dry-run"};
    case Value: return {"number", Print::Text, "takes and prints the seconds of -S"};
    }
    return {};
}

CommandSpec specOf(const ChangeCommand &command)
{
    CommandSpec spec{command.name, command.synonyms, CommandSpec::Effect::Writes, command.summary, command.details};
    spec.section = command.section;
    if (*command.section)
        spec.local = {CommandSpec::Runs::PerInstance, command.flags};
    const ChangeRoute &route = command.route;
    if (route.paths.empty())
        return spec;
    const ChangeResponse response = responseOf(command);
    if (spec.isLocal()) {
        spec.remote = {requestOf(route), response.print, response.differs};
        spec.remote.showsPlan = route.hasChangeHandler();
    }
    std::vector<QueryParameter> query{kPlan, kConfirm, kRequestId};
    query.insert(query.end(), route.query.begin(), route.query.end());
    spec.endpoints.push_back({route.id, "", Right::Write, Where::Leader, route.paths, std::move(query),
                              Packing::Response, response.shape, route.summary});
    return spec;
}

/// The row of ChangeRoute::clientSynonym.
CommandSpec underOtherName(const CommandSpec &spec, const char *name)
{
    CommandSpec other{name, "", spec.effect, spec.summary, spec.details, {}, spec.remote, {}, spec.section};
    other.remote.request.replace(spec.name, name);
    return other;
}

} // namespace

std::vector<CommandSpec> changeRows()
{
    std::vector<CommandSpec> rows;
    for (const ChangeCommand &command : changeCommands()) {
        rows.push_back(specOf(command));
        if (*command.route.clientSynonym)
            rows.push_back(underOtherName(rows.back(), command.route.clientSynonym));
    }
    return rows;
}

} // namespace baton
