// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "server/client/clientjson.h"

#include "server/client/clientprinters.h"

#include <QJsonArray>
#include <algorithm>

namespace baton {

namespace {

/// Which part of the response a command prints as JSON.
enum class JsonForm {
    Whole,
    List,      ///< the entries that the text lists; `[]` for null
    Lines,     ///< the lines of the text, as a list
    Line,      ///< the only line of the text, or null
    YesOrNo,   ///< whether there is any text
    MasterKey, ///< of an instance; null for a master
};

struct JsonRow {
    const char *command;
    JsonForm form;
};

constexpr JsonRow kJsonRows[] = {
    {"all-clusters-masters", JsonForm::List},
    {"all-instances", JsonForm::List},
    {"api", JsonForm::Whole},
    {"bulk-instances", JsonForm::List},
    {"bulk-promotion-rules", JsonForm::List},
    {"can-replicate-from", JsonForm::YesOrNo},
    {"can-replicate-from-gtid", JsonForm::YesOrNo},
    {"check-global-recoveries", JsonForm::Whole},
    {"clusters", JsonForm::Lines},
    {"clusters-alias", JsonForm::List},
    {"dominant-dc", JsonForm::Line},
    {"downtimed", JsonForm::List},
    {"explain", JsonForm::Whole},
    {"failover-brake", JsonForm::Whole},
    {"failover-pauses", JsonForm::List},
    {"find", JsonForm::List},
    {"history", JsonForm::List},
    {"in-maintenance", JsonForm::YesOrNo},
    {"instance", JsonForm::Whole},
    {"instance-status", JsonForm::Whole},
    {"is-replicating", JsonForm::YesOrNo},
    {"is-replication-stopped", JsonForm::YesOrNo},
    {"job", JsonForm::Whole},
    {"jobs", JsonForm::List},
    {"last-pseudo-gtid", JsonForm::Whole},
    {"locate-gtid-errant", JsonForm::List},
    {"raft-health", JsonForm::Whole},
    {"raft-leader", JsonForm::Whole},
    {"raft-leader-hostname", JsonForm::Line},
    {"readiness", JsonForm::List},
    {"replication-analysis", JsonForm::List},
    {"resolve", JsonForm::Whole},
    {"restart-replica-statements", JsonForm::Whole},
    {"search", JsonForm::List},
    {"tag-value", JsonForm::Whole},
    {"tagged", JsonForm::List},
    {"tags", JsonForm::List},
    {"topology", JsonForm::Whole},
    {"topology-tabulated", JsonForm::Whole},
    {"topology-tags", JsonForm::Whole},
    {"which-api", JsonForm::Line},
    {"which-broken-replicas", JsonForm::List},
    {"which-cluster", JsonForm::Whole},
    {"which-cluster-alias", JsonForm::Whole},
    {"which-cluster-domain", JsonForm::Whole},
    {"which-cluster-instances", JsonForm::List},
    {"which-cluster-master", JsonForm::Whole},
    {"which-cluster-osc-replicas", JsonForm::List},
    {"which-cluster-osc-running-replicas", JsonForm::List},
    {"which-downtimed-instances", JsonForm::List},
    {"which-gtid-errant", JsonForm::Line},
    {"which-heuristic-cluster-pool-instances", JsonForm::List},
    {"which-instance", JsonForm::Whole},
    {"which-lost-in-recovery", JsonForm::List},
    {"which-master", JsonForm::MasterKey},
    {"which-replicas", JsonForm::List},
};

const JsonRow *findJsonRow(const ClientCommand &command)
{
    const auto *row = std::find_if(std::begin(kJsonRows), std::end(kJsonRows),
                                   [&command](const JsonRow &one) { return qstrcmp(one.command, command.name) == 0; });
    return row == std::end(kJsonRows) ? nullptr : row;
}

QJsonArray listedEntries(const ClientCommand &command, const QJsonValue &payload, const ClientArguments &arguments)
{
    QJsonArray listed;
    for (const QJsonValue entry : payload.toArray()) {
        if (!command.print(QJsonArray{entry}, arguments).valueOr({}).isEmpty())
            listed.append(entry);
    }
    return listed;
}

} // namespace

bool hasJsonOutput(const ClientCommand &command)
{
    return findJsonRow(command) != nullptr;
}

Result<QStringList> printAsJson(const ClientCommand &command, const QJsonValue &payload,
                                const ClientArguments &arguments)
{
    BATON_TRY(lines, command.print(payload, arguments));
    QJsonValue value;
    switch (findJsonRow(command)->form) {
    case JsonForm::Whole: value = payload; break;
    case JsonForm::List: value = listedEntries(command, payload, arguments); break;
    case JsonForm::Lines: value = QJsonArray::fromStringList(lines); break;
    case JsonForm::Line: value = lines.isEmpty() ? QJsonValue() : QJsonValue(lines.first()); break;
    case JsonForm::YesOrNo: value = !lines.isEmpty(); break;
    case JsonForm::MasterKey: value = lines.isEmpty() ? QJsonValue() : payload[u"MasterKey"]; break;
    }
    return clientprint::json(value, arguments);
}

} // namespace baton
