// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "model/gtid/gtidset.h"
#include "tests/fuzz/fuzz.h"

using namespace baton;
using namespace baton::test;

static void checkOne(const GtidSet &set)
{
    const auto again = GtidSet::parse(set.toString());
    FUZZ_LAW(again.ok() && *again == set);
    FUZZ_LAW(again->toString() == set.toString());
    FUZZ_LAW(set.isEmpty() == set.toString().isEmpty());
    FUZZ_LAW(set.isEmpty() == (set.count() == 0));
    FUZZ_LAW(set.contains(set) && set.united(set) == set && set.subtracted(set).isEmpty());
    for (const GtidSet::Origin &origin : set.origins()) {
        FUZZ_LAW(set.newest(origin) >= 1);
        FUZZ_LAW(set.onlyUuid(origin.uuid).united(set.withoutUuid(origin.uuid)) == set);
    }
}

static void checkTwo(const GtidSet &a, const GtidSet &b)
{
    const GtidSet both = a.intersected(b);
    FUZZ_LAW(a.united(b) == b.united(a));
    FUZZ_LAW(both == b.intersected(a));
    FUZZ_LAW(a.united(b).contains(a) && a.united(b).contains(b));
    FUZZ_LAW(a.contains(both) && b.contains(both));
    FUZZ_LAW(a.intersects(b) == !both.isEmpty());
    FUZZ_LAW(a.subtracted(b).united(both) == a);
    FUZZ_LAW(!a.subtracted(b).intersects(b));
    FUZZ_LAW(a.united(b).subtracted(b) == a.subtracted(b));
    FUZZ_LAW(a.contains(b) == (a.united(b) == a));
    FUZZ_LAW((a.contains(b) && b.contains(a)) == (a == b));
}

/// One set per line.
extern "C" int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
    const QStringList lines = inputLines(data, size, 3);
    QList<GtidSet> sets;
    for (const QString &line : lines.first(3)) {
        const auto set = GtidSet::parse(line);
        FUZZ_LAW(set.ok() || !set.error().message.isEmpty());
        sets.append(set.valueOr({}));
        checkOne(sets.last());
    }
    checkTwo(sets[0], sets[1]);
    const GtidSet &a = sets[0], &b = sets[1], &c = sets[2];
    FUZZ_LAW(a.united(b).united(c) == a.united(b.united(c)));
    FUZZ_LAW(a.subtracted(b).subtracted(c) == a.subtracted(b.united(c)));
    FUZZ_LAW(a.intersected(b.united(c)) == a.intersected(b).united(a.intersected(c)));
    return 0;
}
