// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
//
// The console with what only development needs. Its own flag comes first, and the rest are those of baton-console:
//   console-driver [--trace | --screenshots DIRECTORY] [FLAGS]
#include "app/program.h"
#include "tests/console/driver/screenshots.h"
#include "tests/console/driver/trace.h"

using namespace baton;

int main(int argc, char **argv)
{
    const QByteArrayView flag = argc > 1 ? argv[1] : "";
    const bool traces = flag == "--trace";
    const bool takesScreenshots = flag == "--screenshots" && argc > 2;
    const QString directory = takesScreenshots ? QString::fromLocal8Bit(argv[2]) : QString();
    const int taken = takesScreenshots ? 2 : int(traces);
    argv[taken] = argv[0];
    return runConsole(argc - taken, argv + taken, [&](QQuickWindow &window, Console &console) {
        if (traces)
            new Trace(window, console);
        if (takesScreenshots)
            new Screenshots(window, console, directory);
    }); // NOLINT(clang-analyzer-cplusplus.NewDeleteLeaks): the window owns both
}
