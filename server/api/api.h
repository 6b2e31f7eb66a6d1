// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "model/topology/fleet.h"
#include "model/topology/instancekey.h"
#include "server/api/auth/accessguard.h"
#include "server/api/edge/http.h"
#include "server/api/router.h"

#include <QUrlQuery>
#include <functional>
#include <optional>
#include <unordered_map>

namespace baton {

class LeaderProxy;

/// A request whose operation is known.
struct ApiRequest {
    const HttpRequest &http;
    const Router::Match &match;
    const Caller &caller;
    FleetPtr fleet{}; ///< for completedKey(); null where a name is meant as it stands

    QString value(std::string_view name) const { return match.value(name); }
    bool has(std::string_view name) const { return match.has(name); }
    QString query(const QString &name) const;
    /// Who has sent it, as the audit names them; empty when the request does not say.
    QString user() const { return caller.author(); }
    /// The parameters `:host` and `:port` as a key.
    Result<InstanceKey> key() const { return key("host", "port"); }
    /// The same of other parameters.
    Result<InstanceKey> key(std::string_view hostName, std::string_view portName) const;
};

/// Answers now or later, exactly once.
using ApiHandler = std::function<void(const ApiRequest &, const Responder &)>;

/// The rules that every request is checked against before it reaches its handler.
struct ApiRules {
    bool readOnly = false;
    bool requirePostForWrites = false;
    QStringList ownNames{}; ///< see isUnderForeignName(); empty: browsers may use any
};

/// Checks requests and passes them to their handlers. Main thread.
class Api
{
public:
    /// `guard` outlives the Api.
    Api(Router router, ApiRules rules, AccessGuard &guard) : m_router(std::move(router)), m_rules(rules), m_guard(guard)
    {
    }

    void setRules(const ApiRules &rules) { m_rules = rules; }
    /// From now on operations that belong to the leader go through `proxy`.
    void routeBy(LeaderProxy &proxy) { m_proxy = &proxy; }
    void completeNamesFrom(std::function<FleetPtr()> fleet) { m_fleet = std::move(fleet); }
    void bind(OperationId id, ApiHandler handler) { m_handlers.insert_or_assign(id, std::move(handler)); }
    bool binds(OperationId id) const { return m_handlers.contains(id); }

    void handle(const HttpRequest &request, const Responder &responder);
    /// Refuses a WebSocket handshake that is not for the feed, or whose sender may not read that.
    void judgeUpgrade(const HttpRequest &request, const UpgradeVerdict &verdict);
    /// Whether the caller of this request could change something; answers at once or later.
    void mayWrite(const ApiRequest &request, std::function<void(Result<bool>)> answer);
    const Router &router() const { return m_router; }

private:
    struct Asked; ///< a request whose operation and caller are known, kept while the right to write is looked up
    std::optional<HttpReply> refusal(const HttpRequest &request, const Operation &operation,
                                     const Caller &caller) const;
    void route(const HttpRequest &request, Caller caller, const Responder &responder);
    void authorize(const Asked &asked, const Responder &responder);
    void serve(const Asked &asked, const Responder &responder) const;

    const Router m_router;
    ApiRules m_rules;
    AccessGuard &m_guard;
    LeaderProxy *m_proxy = nullptr;
    std::function<FleetPtr()> m_fleet;
    std::unordered_map<OperationId, ApiHandler> m_handlers;
};

} // namespace baton
