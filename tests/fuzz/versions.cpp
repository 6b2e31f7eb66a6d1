// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "model/topology/serverversion.h"
#include "server/mysql/dialect.h"
#include "tests/fuzz/fuzz.h"

using namespace baton;
using namespace baton::test;

static bool atLeast(const ServerVersion &a, const ServerVersion &b)
{
    return a.isAtLeast(b.major(), b.minor(), b.patch());
}

static void checkOne(const ServerVersion &version)
{
    FUZZ_LAW(version.major() >= 0 && version.minor() >= 0 && version.patch() >= 0);
    FUZZ_LAW(version.flavor() != Flavor::Unknown || version.majorText() == u"0.0");
    FUZZ_LAW(atLeast(version, version) && version.isAtLeast(0));
    // What it is called says the same again.
    const ServerVersion again =
        ServerVersion::parse(QStringLiteral("%1.%2.%3").arg(version.major()).arg(version.minor()).arg(version.patch()));
    FUZZ_LAW(ServerVersion::compareMajor(version, again) == 0 && again.patch() == version.patch());
    const Dialect &dialect = dialectFor(version);
    FUZZ_LAW(!version.isMariaDb() || dialect.family == Flavor::MariaDB);
    const bool own = dialect.family == Flavor::Percona && version.flavor() == Flavor::Percona;
    FUZZ_LAW(!version.isMySqlFamily() || dialect.family == Flavor::MySQL || own);
}

static void checkOrder(const ServerVersion &a, const ServerVersion &b, const ServerVersion &c)
{
    FUZZ_LAW(atLeast(a, b) || atLeast(b, a));
    if (atLeast(a, b) && atLeast(b, c))
        FUZZ_LAW(atLeast(a, c));
    const auto order = ServerVersion::compareMajor(a, b);
    FUZZ_LAW((order < 0) == (ServerVersion::compareMajor(b, a) > 0));
    if (order > 0)
        FUZZ_LAW(atLeast(a, b) && !atLeast(b, a));
}

/// Three versions, each with its comment in the line below.
extern "C" int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
    const QStringList lines = inputLines(data, size, 6);
    QList<ServerVersion> versions;
    for (qsizetype i = 0; i < 6; i += 2) {
        versions.append(ServerVersion::parse(lines[i], lines[i + 1]));
        checkOne(versions.last());
    }
    checkOrder(versions[0], versions[1], versions[2]);
    checkOrder(versions[2], versions[0], versions[1]);
    return 0;
}
