// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "model/api/operationrows.h"

#include <algorithm>
#include <iterator>

namespace baton {

std::span<const Operation> operations()
{
    static const std::vector<Operation> rows = [] {
        std::vector<Operation> all;
        for (const CommandSpec &command : commandSpecs()) {
            for (Operation endpoint : command.endpoints) {
                endpoint.name = endpoint.name.empty() ? command.name : endpoint.name;
                endpoint.summary = endpoint.summary.empty() ? command.summary : endpoint.summary;
                all.push_back(std::move(endpoint));
            }
        }
        for (const auto area : {clusterRows, recoveryRows, nodeRows, raftRows, metricsRows, webRows}) {
            auto part = area();
            all.insert(all.end(), std::make_move_iterator(part.begin()), std::make_move_iterator(part.end()));
        }
        return all;
    }();
    return rows;
}

const Operation &operation(OperationId id)
{
    const auto rows = operations();
    return *std::find_if(rows.begin(), rows.end(), [id](const Operation &row) { return row.id == id; });
}

} // namespace baton
