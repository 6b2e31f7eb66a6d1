// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "server/agents/agentjson.h"

#include <QJsonArray>

namespace baton {

namespace {

constexpr AgentField kAgentFields[] = {
    {"AvailableLocalSnapshots", u"available-snapshots-local", QJsonValue::Array},
    {"AvailableSnapshots", u"available-snapshots", QJsonValue::Array},
    {"LogicalVolumes", u"lvs-snapshots", QJsonValue::Array},
    {"MountPoint", u"mount", QJsonValue::Object},
    {"MySQLRunning", u"mysql-status", QJsonValue::Bool},
    {"MySQLDiskUsage", u"mysql-du", QJsonValue::Double},
    {"MySQLPort", u"mysql-port", QJsonValue::Double},
    {"MySQLDatadirDiskFree", u"mysql-datadir-available-space", QJsonValue::Double},
    {"MySQLErrorLogTail", u"mysql-error-log-tail", QJsonValue::Array},
};

void writeVolume(JsonWriter &out, const QJsonValue &volume)
{
    out.beginObject();
    for (const char *name : {"Name", "GroupName", "Path"})
        out.text(name, volume[QLatin1StringView(name)].toString());
    out.flag("IsSnapshot", volume[u"IsSnapshot"].toBool());
    out.name("SnapshotPercent");
    out.real(volume[u"SnapshotPercent"].toDouble());
    out.endObject();
}

void writeMount(JsonWriter &out, const QJsonValue &mount)
{
    out.beginObject();
    for (const char *name : {"Path", "Device", "LVPath", "FileSystem"})
        out.text(name, mount[QLatin1StringView(name)].toString());
    out.flag("IsMounted", mount[u"IsMounted"].toBool());
    out.number("DiskUsage", mount[u"DiskUsage"].toInteger());
    out.text("MySQLDataPath", mount[u"MySQLDataPath"].toString());
    out.number("MySQLDiskUsage", mount[u"MySQLDiskUsage"].toInteger());
    out.endObject();
}

void writeReported(JsonWriter &out, const AgentField &field, const QJsonValue &value)
{
    if (field.type == QJsonValue::Bool)
        return out.flag(value.toBool());
    if (field.type == QJsonValue::Double)
        return out.number(value.toInteger());
    if (field.type == QJsonValue::Object)
        return writeMount(out, value);
    if (!value.isArray())
        return out.null();
    const QJsonArray items = value.toArray();
    out.beginArray();
    for (const auto &item : items) {
        if (field.request == u"lvs-snapshots")
            writeVolume(out, item);
        else
            out.text(item.toString());
    }
    out.endArray();
}

} // namespace

std::span<const AgentField> agentFields()
{
    return kAgentFields;
}

void writeAgent(JsonWriter &out, const RegisteredAgent &agent, const QJsonObject &reported, TimeForm form)
{
    out.beginObject();
    out.text("Hostname", agent.host);
    out.number("Port", agent.port);
    out.text("Token", {});
    out.text("LastSubmitted", columnTime(agent.submittedAt, form));
    for (const AgentField &field : kAgentFields) {
        const QJsonValue value = reported[QLatin1StringView(field.name)];
        out.name(field.name);
        writeReported(out, field, value.isUndefined() && field.request == u"mysql-port" ? agent.mySqlPort : value);
    }
    out.endObject();
}

void writeSeed(JsonWriter &out, const Seed &seed, TimeForm form)
{
    constexpr Wall kNotEnded{std::chrono::days(365)}; // the column's default
    out.beginObject();
    out.number("SeedId", seed.id);
    out.text("TargetHostname", seed.target);
    out.text("SourceHostname", seed.source);
    out.text("StartTimestamp", columnTime(seed.startedAt, form));
    out.text("EndTimestamp", columnTime(std::max(seed.endedAt, kNotEnded), form));
    out.flag("IsComplete", seed.isComplete);
    out.flag("IsSuccessful", seed.isSuccessful);
    out.endObject();
}

void writeSeedState(JsonWriter &out, const SeedState &state, TimeForm form)
{
    out.beginObject();
    out.number("SeedStateId", state.id);
    out.number("SeedId", state.seedId);
    out.text("StateTimestamp", columnTime(state.at, form));
    out.text("Action", state.action);
    out.text("ErrorMessage", state.error);
    out.endObject();
}

void writeHostAttribute(JsonWriter &out, const HostAttribute &attribute, TimeForm form)
{
    out.beginObject();
    out.text("Hostname", attribute.host);
    out.text("AttributeName", attribute.name);
    out.text("AttributeValue", attribute.value);
    out.text("SubmitTimestamp", columnTime(attribute.submittedAt, form));
    out.text("ExpireTimestamp", columnTime(attribute.expiresAt, form));
    out.endObject();
}

} // namespace baton
