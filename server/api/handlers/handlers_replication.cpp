// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "model/planning/failover/deadmaster.h"
#include "server/api/handlers/handlers.h"
#include "server/mysql/restartstatements.h"

namespace baton {

namespace {

QByteArray keyJson(const InstanceKey &key)
{
    JsonWriter out;
    write(out, key);
    return out.take();
}

QByteArray textsJson(const QStringList &texts)
{
    JsonWriter out;
    writeTexts(out, texts);
    return out.take();
}

Result<ServerPtr> named(const HandlerParts &parts, const ApiRequest &request, std::string_view host,
                        std::string_view port)
{
    BATON_TRY(key, request.key(host, port));
    return parts.instances.byKey(key);
}

HttpReply canReplicate(const HandlerParts &parts, const ApiRequest &request, bool byGtid)
{
    const auto replica = named(parts, request, "host", "port");
    if (!replica)
        return errorReply(replica.error());
    const auto master = named(parts, request, "belowHost", "belowPort");
    if (!master)
        return errorReply(master.error());
    Status can = canReplicateFrom(*replica.value(), *master.value(), parts.context().policy);
    if (can.ok() && byGtid)
        can = canReplicateByGtid(*replica.value(), *master.value());
    return can.ok() ? okReply(QStringLiteral("true"), keyJson(master.value()->key())) : errorReply(can.error());
}

HttpReply restart(const HandlerParts &parts, const ApiRequest &request)
{
    const auto server = named(parts, request, "host", "port");
    if (!server)
        return errorReply(server.error());
    return okReply(QStringLiteral("Restart replication statements for: %1").arg(server.value()->key().toString()),
                   textsJson(restartStatements(server.value()->instance, request.query(QStringLiteral("q")))));
}

void locate(const HandlerParts &parts, const ApiRequest &request, const Responder &responder)
{
    const auto server = named(parts, request, "host", "port");
    if (!server)
        return responder.answer(errorReply(server.error()));
    parts.slow.ask<QStringList>(
        [servers = parts.ports.servers, known = server.value()] { return servers->errantLogs(*known); },
        [responder](const Result<QStringList> &logs) {
            responder.answer(logs ? okReply(QStringLiteral("located errant GTID"), textsJson(logs.value()))
                                  : errorReply(logs.error()));
        });
}

void lastPseudoGtid(const HandlerParts &parts, const ApiRequest &request, const Responder &responder)
{
    const auto server = named(parts, request, "host", "port");
    if (!server)
        return responder.answer(errorReply(server.error()));
    parts.slow.ask<LogEvent>(
        [servers = parts.ports.servers, known = server.value()] { return servers->lastPseudoGtid(*known); },
        [responder](const Result<LogEvent> &entry) {
            responder.answer(entry ? okReply(entry->at.toString(), textJson(entry->text)) : errorReply(entry.error()));
        });
}

void resolve(const HandlerParts &parts, const ApiRequest &request, const Responder &responder)
{
    const auto key = request.key();
    if (!key)
        return responder.answer(errorReply(key.error()));
    parts.slow.ask<InstanceKey>([servers = parts.ports.servers, key = key.value()] { return servers->resolve(key); },
                                [responder](const Result<InstanceKey> &found) {
                                    responder.answer(
                                        found ? okReply(QStringLiteral("Instance resolved"), keyJson(found.value()))
                                              : errorReply(found.error()));
                                });
}

void equivalents(const HandlerParts &parts, const ApiRequest &request, const Responder &responder)
{
    const auto key = request.key();
    if (!key)
        return responder.answer(errorReply(key.error()));
    bool isNumber = false;
    const qint64 position = request.value("logPos").toLongLong(&isNumber);
    if (!isNumber || position < 0)
        return responder.answer(errorReply(QStringLiteral("Invalid log position: %1.").arg(request.value("logPos"))));
    const BinlogPlace place{key.value(), {request.value("logFile"), position}};
    parts.work.ask<QList<BinlogPlace>>(
        [records = parts.ports.records, place] { return records->equivalents(place); },
        [responder](const Result<QList<BinlogPlace>> &found) {
            if (!found)
                return responder.answer(errorReply(found.error()));
            const auto one = [](JsonWriter &out, const BinlogPlace &each) {
                out.beginObject();
                out.name("Key");
                write(out, each.key);
                out.name("Coordinates");
                write(out, each.coordinates);
                out.endObject();
            };
            responder.answer(okReply(QStringLiteral("Found %1 equivalent coordinates").arg(found.value().size()),
                                     found.value().isEmpty() ? QByteArray() : jsonList(found.value(), one)));
        });
}

} // namespace

void bindReplicationHandlers(Api &api, const HandlerParts &parts)
{
    api.bind(OperationId::CanReplicateFrom,
             atOnce([parts](const ApiRequest &r) { return canReplicate(parts, r, false); }));
    api.bind(OperationId::CanReplicateFromGtid,
             atOnce([parts](const ApiRequest &r) { return canReplicate(parts, r, true); }));
    api.bind(OperationId::RestartReplicaStatements, atOnce([parts](const ApiRequest &r) { return restart(parts, r); }));
    if (parts.ports.servers) {
        api.bind(OperationId::LocateGtidErrant, later(parts, locate));
        api.bind(OperationId::LastPseudoGtid, later(parts, lastPseudoGtid));
        api.bind(OperationId::Resolve, later(parts, resolve));
    }
    if (parts.ports.records)
        api.bind(OperationId::MasterEquivalent, later(parts, equivalents));
}

} // namespace baton
