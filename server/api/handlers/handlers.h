// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "model/json/jsonlist.h"
#include "model/json/wire.h"
#include "server/api/api.h"
#include "server/api/format/fleettext.h"
#include "server/api/httpservice.h"
#include "server/api/reply.h"
#include "server/usecases/changerequests.h"
#include "server/usecases/clusters.h"
#include "server/usecases/discovering.h"
#include "server/usecases/explain/analysing.h"
#include "server/usecases/history/recoveries.h"
#include "server/usecases/instances.h"
#include "server/usecases/marking.h"
#include "server/usecases/recovering.h"

namespace baton {

/// What handlers work with, by reference; outlives them.
struct HandlerParts {
    const Clusters &clusters;
    const Instances &instances;
    const Analysing &analysing;
    Discovering &discovering;
    Recovering &recovering;
    ChangeRequests &changing;
    Recoveries &recoveries;
    const FleetView &fleet;
    const NodeView &node;
    Fragments &fragments;
    FleetText &fleetText;
    std::function<const WireContext &()> context; ///< with the present time; valid until the next call
    Marking &marking;
    StoreWork &work; ///< for questions to the backend
    StoreWork &slow; ///< for questions to servers and name servers
    const HttpPorts &ports;
    const HttpOptions &options;
    QString prefix; ///< URLPrefix, normalised
};

// One per area; each binds the operations of its rows.
void bindClusterHandlers(Api &api, const HandlerParts &parts);
void bindInstanceHandlers(Api &api, const HandlerParts &parts);
void bindRecoveryHandlers(Api &api, const HandlerParts &parts);
void bindMarkHandlers(Api &api, const HandlerParts &parts);
void bindGroupMarkHandlers(Api &api, const HandlerParts &parts);
void bindAcknowledgementHandlers(Api &api, const HandlerParts &parts);
void bindChangeHandlers(Api &api, const HandlerParts &parts);
void bindInsightHandlers(Api &api, const HandlerParts &parts);
void bindJobHandlers(Api &api, const HandlerParts &parts);
void bindDrainHandlers(Api &api, const HandlerParts &parts);
void bindPauseHandlers(Api &api, const HandlerParts &parts);
void bindNodeHandlers(Api &api, const HandlerParts &parts);
void bindRaftHandlers(Api &api, const HandlerParts &parts);
void bindReplicationHandlers(Api &api, const HandlerParts &parts);
void bindRecordHandlers(Api &api, const HandlerParts &parts);
void bindServiceHandlers(Api &api, const HandlerParts &parts);
void bindMetricsHandlers(Api &api, const HandlerParts &parts);
void bindWebHandlers(Api &api, const HandlerParts &parts);

/// The main key of the server that the path names by any of its addresses.
Result<InstanceKey> serverNamed(const HandlerParts &parts, const ApiRequest &request);

/// Whether a request for a change only wants to see its plan (`plan=1`), and the answer to that.
bool wantsPlan(const ApiRequest &request);
HttpReply planReply(const HandlerParts &parts, const Result<Plan> &plan);
/// Whether it has `allow-unprotected=1`.
bool allowsUnprotected(const ApiRequest &request);
/// The plan, with its danger and the state after it.
QByteArray previewOf(const HandlerParts &parts, const Plan &plan);

/// `[TopologyRecovery]` as recorded, or the error.
HttpReply recoveriesReply(const Result<QList<Recovery>> &found, const WireContext &context);

/// A number in a path; 0 for anything that is not a number, as upstream reads it.
qint64 numberOf(const ApiRequest &request, std::string_view name);

/// A handler that answers at once.
template<typename Function>
ApiHandler atOnce(Function function)
{
    return [function = std::move(function)](const ApiRequest &request, const Responder &responder) {
        responder.answer(function(request));
    };
}

/// A handler that gets the responder, and answers now or later.
inline ApiHandler later(const HandlerParts &parts,
                        void (*function)(const HandlerParts &, const ApiRequest &, const Responder &))
{
    return [parts, function](const ApiRequest &request, const Responder &responder) {
        function(parts, request, responder);
    };
}

/// A JSON text.
inline QByteArray textJson(const QString &text)
{
    JsonWriter out;
    out.text(text);
    return out.take();
}

} // namespace baton
