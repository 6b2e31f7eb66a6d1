// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "server/api/handlers/handlers.h"
#include "server/ha/raftleadership.h"

namespace baton {
namespace {

using namespace Qt::StringLiterals;

QString roleText(RaftStatus::Role role)
{
    switch (role) {
    case RaftStatus::Role::Leader: return u"Leader"_s;
    case RaftStatus::Role::Candidate: return u"Candidate"_s;
    case RaftStatus::Role::Follower: break;
    }
    return u"Follower"_s;
}

/// Why this node cannot take part in decisions; empty when it can.
QString whyUnhealthy(const RaftLeadership &raft)
{
    const auto status = raft.status();
    if (!status->noQuorum.isEmpty())
        return u"no raft quorum: "_s + status->noQuorum;
    if (const QString unfit = raft.state().unfit; !unfit.isEmpty() && raft.trouble().isEmpty())
        return unfit;
    return status->voters.contains(status->name) ? raft.trouble() : u"this node is catching up, and has no vote yet"_s;
}

HttpReply raftHealth(const RaftLeadership &raft)
{
    const QString why = whyUnhealthy(raft);
    return why.isEmpty() ? jsonReply("\"healthy\"") : errorReply(u"unhealthy: "_s + why);
}

HttpReply raftPeers(const RaftLeadership &raft)
{
    JsonWriter out;
    writeTexts(out, raft.status()->members);
    return jsonReply(out.take());
}

/// All members. Of one that does not respond, only the name is known.
void writeMembers(JsonWriter &out, const RaftStatus &status)
{
    out.beginArray();
    for (const QString &name : status.members) {
        const auto member = std::find_if(status.answering.cbegin(), status.answering.cend(),
                                         [&name](const Greeting &one) { return one.name == name; });
        const bool responds = member != status.answering.cend();
        out.beginObject();
        out.text("Name", name);
        out.flag("Reachable", responds);
        out.flag("Healthy", responds && member->isWell);
        if (responds) {
            out.number("LogIndex", qint64(member->logIndex));
            out.number("CommitIndex", qint64(member->commitIndex));
            out.number("ReachableServers", member->report.view.reachable);
        }
        out.endObject();
    }
    out.endArray();
}

HttpReply raftStatus(const RaftLeadership &raft)
{
    const auto status = raft.status();
    const QString why = whyUnhealthy(raft);
    JsonWriter out;
    out.beginObject();
    out.text("RaftBind", raft.options().bind.toString());
    out.text("RaftAdvertise", status->name);
    out.text("State", roleText(status->role));
    out.flag("Healthy", why.isEmpty());
    out.flag("IsPartOfQuorum", status->noQuorum.isEmpty());
    out.text("Leader", status->leader);
    out.text("LeaderURI", status->leaderUrl);
    out.name("Peers");
    writeTexts(out, status->members);
    out.text("Why", why);
    out.name("Members");
    writeMembers(out, *status);
    out.name("Warnings");
    writeTexts(out, raft.warnings());
    out.endObject();
    return jsonReply(out.take());
}

/// Binds an operation that waits for the group; `act` gets the path's parameter of that name, and returns the reply.
void bindWaiting(Api &api, const HandlerParts &parts, OperationId id, std::string_view parameter,
                 Result<HttpReply> (*act)(RaftLeadership &, const QString &))
{
    api.bind(id, [parts, id, parameter, act](const ApiRequest &request, const Responder &responder) {
        parts.slow.ask<HttpReply>(
            [act, raft = parts.ports.raft, value = request.value(parameter)] { return act(*raft, value); },
            [responder, id](const Result<HttpReply> &reply) {
                responder.answer(reply.ok()
                                     ? *reply
                                     : errorReply(reply.error().within(QString::fromUtf8(operation(id).name.data()))));
            });
    });
}

Result<HttpReply> addPeer(RaftLeadership &raft, const QString &name)
{
    BATON_TRY(added, raft.addPeer(name));
    return jsonReply(textJson(added));
}

Result<HttpReply> removePeer(RaftLeadership &raft, const QString &name)
{
    BATON_TRY(removed, raft.removePeer(name));
    return jsonReply(textJson(removed));
}

Result<HttpReply> yieldToNode(RaftLeadership &raft, const QString &name)
{
    BATON_CHECK(raft.yieldTo(name));
    return okReply(u"%1 is the raft leader"_s.arg(raft.status()->leader));
}

Result<HttpReply> yieldByHint(RaftLeadership &raft, const QString &hint)
{
    BATON_CHECK(raft.yieldByHint(hint));
    return okReply(u"%1 is the raft leader"_s.arg(raft.status()->leader), textJson(hint));
}

Result<HttpReply> raftSnapshot(RaftLeadership &raft, const QString &)
{
    BATON_CHECK(raft.takeSnapshot());
    return jsonReply("\"snapshot created\"");
}

} // namespace

void bindRaftHandlers(Api &api, const HandlerParts &parts)
{
    for (const OperationId id :
         {OperationId::RaftAddPeer, OperationId::RaftRemovePeer, OperationId::RaftYield, OperationId::RaftYieldHint,
          OperationId::RaftPeers, OperationId::RaftState, OperationId::RaftLeader, OperationId::RaftHealth,
          OperationId::RaftStatus, OperationId::RaftSnapshot, OperationId::RaftFollowerHealthReport})
        api.bind(id, atOnce([id](const ApiRequest &) {
                     return errorReply(
                         u"%1: not running with raft setup"_s.arg(QString::fromUtf8(operation(id).name.data())));
                 }));
    const RaftLeadership *raft = parts.ports.raft;
    if (!raft)
        return;
    api.bind(OperationId::RaftState,
             atOnce([raft](const ApiRequest &) { return jsonReply(textJson(roleText(raft->status()->role))); }));
    api.bind(OperationId::RaftLeader,
             atOnce([raft](const ApiRequest &) { return jsonReply(textJson(raft->status()->leader)); }));
    api.bind(OperationId::RaftPeers, atOnce([raft](const ApiRequest &) { return raftPeers(*raft); }));
    api.bind(OperationId::RaftHealth, atOnce([raft](const ApiRequest &) { return raftHealth(*raft); }));
    api.bind(OperationId::RaftStatus, atOnce([raft](const ApiRequest &) { return raftStatus(*raft); }));
    api.bind(OperationId::RaftFollowerHealthReport, atOnce([](const ApiRequest &) {
                 return errorReply(u"raft-follower-health-report: Baton's nodes report over their raft port. Is a node "
                                   "of orchestrator still running?"_s);
             }));
    bindWaiting(api, parts, OperationId::RaftAddPeer, "addr", addPeer);
    bindWaiting(api, parts, OperationId::RaftRemovePeer, "addr", removePeer);
    bindWaiting(api, parts, OperationId::RaftYield, "node", yieldToNode);
    bindWaiting(api, parts, OperationId::RaftYieldHint, "hint", yieldByHint);
    bindWaiting(api, parts, OperationId::RaftSnapshot, {}, raftSnapshot);
}

} // namespace baton
