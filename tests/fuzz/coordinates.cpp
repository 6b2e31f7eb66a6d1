// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "model/binlog/coordinates.h"
#include "model/topology/instancekey.h"
#include "tests/fuzz/fuzz.h"

using namespace baton;
using namespace baton::test;

static void checkOne(const Coordinates &at)
{
    const auto again = Coordinates::parse(at.toString());
    FUZZ_LAW(again.ok() && *again == at);
    FUZZ_LAW(at.fileNumber() >= -1);
    for (const int step : {1, -1, 1000000}) {
        const QString neighbour = neighbouringLog(at.file, step);
        if (neighbour.isEmpty())
            continue;
        const Coordinates there{neighbour, at.position};
        FUZZ_LAW(there.fileNumber() == at.fileNumber() + step);
        FUZZ_LAW(step > 0 ? there > at : there < at);
        const QString back = neighbouringLog(neighbour, -step); // none to a log with the number 0
        FUZZ_LAW(back.isEmpty() ? at.fileNumber() == 0 : (Coordinates{back, at.position} <=> at) == 0);
    }
}

static void checkOrder(const Coordinates &a, const Coordinates &b, const Coordinates &c)
{
    FUZZ_LAW((a <=> a) == 0);
    FUZZ_LAW((a < b) == (b > a));
    FUZZ_LAW(int(a < b) + int(b < a) + int((a <=> b) == 0) == 1);
    if (a <= b && b <= c)
        FUZZ_LAW(a <= c);
    if (a == b)
        FUZZ_LAW((a <=> b) == 0);
}

static void checkKey(const QString &text)
{
    const auto key = InstanceKey::parse(text);
    if (!key.ok())
        return FUZZ_LAW(!key.error().message.isEmpty());
    FUZZ_LAW(!key->host.isEmpty() && key->port >= 1 && key->port <= 65535);
    const auto again = InstanceKey::parse(key->toString());
    // Without brackets an IPv6 address and its port cannot be told apart: what is printed is for people.
    FUZZ_LAW(key->host.contains(u':') || (again.ok() && *again == *key));
}

/// One place, or server, per line.
extern "C" int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
    const QStringList lines = inputLines(data, size, 3);
    QList<Coordinates> places;
    for (const QString &line : lines.first(3)) {
        const auto at = Coordinates::parse(line);
        checkKey(line);
        if (!at.ok()) {
            FUZZ_LAW(!at.error().message.isEmpty());
            return 0;
        }
        checkOne(*at);
        places.append(*at);
    }
    checkOrder(places[0], places[1], places[2]);
    checkOrder(places[2], places[0], places[1]);
    return 0;
}
