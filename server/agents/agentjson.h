// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "model/json/wire.h"
#include "server/agents/agenttable.h"
#include "server/agents/seedtable.h"
#include "server/store/tables/attributetable.h"

#include <QJsonObject>
#include <span>

namespace baton {

/// A field of the API's Agent that the agent itself reports.
struct AgentField {
    const char *name;
    QStringView request; ///< the agent's endpoint
    QJsonValue::Type type;
};

std::span<const AgentField> agentFields();

/// `reported` has the values of agentFields() by name; missing ones are written as empty. The token is never written.
void writeAgent(JsonWriter &out, const RegisteredAgent &agent, const QJsonObject &reported, TimeForm form);
void writeSeed(JsonWriter &out, const Seed &seed, TimeForm form);
void writeSeedState(JsonWriter &out, const SeedState &state, TimeForm form);
void writeHostAttribute(JsonWriter &out, const HostAttribute &attribute, TimeForm form);

} // namespace baton
