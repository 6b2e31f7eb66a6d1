// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "model/api/operationrows.h"

#include <algorithm>
#include <iterator>

namespace baton {

// One area per line.
static constexpr std::vector<Operation> (*kAreas[])() = {
    clusterRows,         instanceRows, recoveryRows, nodeRows, markRows,   groupMarkRows,
    acknowledgementRows, raftRows,     metricsRows,  webRows,  changeRows, jobRows,
};

std::span<const Operation> operations()
{
    static const std::vector<Operation> rows = [] {
        std::vector<Operation> all;
        for (const auto area : kAreas) {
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
