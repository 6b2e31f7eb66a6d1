// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "model/gtid/mariadbgtid.h"
#include "tests/fuzz/fuzz.h"

using namespace baton;
using namespace baton::test;

static void checkPositions(const MariaDbGtidPosition &a, const MariaDbGtidPosition &b)
{
    const auto again = MariaDbGtidPosition::parse(a.toString());
    FUZZ_LAW(again.ok() && *again == a);
    FUZZ_LAW(a.isEmpty() == a.toString().isEmpty());
    FUZZ_LAW(a.covers(a) && a.merged(a) == a && a.countMissingFrom(a) == 0);
    const MariaDbGtidPosition merged = a.merged(b);
    FUZZ_LAW(merged.covers(a) && merged.covers(b));
    FUZZ_LAW(merged.countMissingFrom(a) == 0 && merged.countMissingFrom(b) == 0);
    if (a.covers(b))
        FUZZ_LAW(a.countMissingFrom(b) == 0 && a.merged(b) == a);
    // Missing together is at least what is missing of either.
    const MariaDbGtidPosition none;
    FUZZ_LAW(none.countMissingFrom(merged) >= none.countMissingFrom(a));
}

static MariaDbGtidPosition newestOf(const MariaDbBinlogState &state)
{
    MariaDbGtidPosition newest;
    for (auto it = state.last().cbegin(); it != state.last().cend(); ++it)
        newest = newest.merged(MariaDbGtidPosition({{it.key().first, {it.key().second, it.value()}}}));
    return newest;
}

static void checkStates(const MariaDbBinlogState &a, const MariaDbBinlogState &b)
{
    const MariaDbBinlogState none;
    FUZZ_LAW(a.countMissingFrom(a) == 0);
    FUZZ_LAW(a.merged(b).last() == b.merged(a).last());
    FUZZ_LAW(a.merged(b).countMissingFrom(a) == 0 && a.merged(b).countMissingFrom(b) == 0);
    // Each number up to the newest of a domain stands for a transaction, and each further writer for one more at most.
    const quint64 numbers = MariaDbGtidPosition().countMissingFrom(newestOf(a));
    FUZZ_LAW(none.countMissingFrom(a) >= numbers && none.countMissingFrom(a) - numbers <= quint64(a.last().size()));
    FUZZ_LAW(a.countMissingFrom(b) <= none.countMissingFrom(b));
}

/// One position, or binlog state, per line.
extern "C" int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
    const QStringList lines = inputLines(data, size, 2);
    const auto first = MariaDbGtidPosition::parse(lines[0]);
    const auto second = MariaDbGtidPosition::parse(lines[1]);
    FUZZ_LAW(first.ok() || !first.error().message.isEmpty());
    checkPositions(first.valueOr({}), second.valueOr({}));
    const auto state = MariaDbBinlogState::parse(lines[0]);
    // Every position is a state too: one writer in each domain.
    FUZZ_LAW(!first.ok() || state.ok());
    checkStates(state.valueOr({}), MariaDbBinlogState::parse(lines[1]).valueOr({}));
    return 0;
}
