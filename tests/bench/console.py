# SPDX-FileCopyrightText: 2026 The Baton authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""What a large cluster costs the console: first drawing, panning, a new layout, a change told by the feed, memory.

Drawn off the screen by Qt's software renderer in a window of 1280 x 800. Each figure is the median of several runs.
"""

import argparse
import os
import statistics
import sys

from ._drawing import DENSITIES, figures, load, table


def main() -> int:
    parser = argparse.ArgumentParser(prog="./dev bench console", description=__doc__,
                                     formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("--servers", default="200,2000,5000", help="how many, comma-separated (default: %(default)s)")
    parser.add_argument("-n", dest="runs", type=int, default=3, help="runs for each size (default: %(default)s)")
    parser.add_argument("--baton", help="a program of the build whose bench_drawing is run")
    options = parser.parse_args()
    sizes = [int(word) for word in options.servers.split(",")]
    before = load()
    runs = {size: [figures(options.baton, "console", size) for _ in range(options.runs)] for size in sizes}

    def medians(key: str) -> list[float]:
        return [statistics.median(run[f"{key}.{size}"] for run in runs[size]) for size in sizes]
    rows = [("first drawing, ms", medians("first"), "at most 1000")]
    rows += [(f"panning, {name}, frames a second", [1000 / ms for ms in medians(f"pan{density}")], "at least 30")
             for density, name in DENSITIES]
    rows += [(f"new layout to screen, {name}, ms", medians(f"relayout{density}"), "at most 50") for density, name in DENSITIES]
    rows += [(f"feed to screen, {name}, {part}, ms", medians(f"{part}.{density}"), "at most 100")
             for density, name in DENSITIES for part in ("p50", "p99")]
    rows.append(("most resident memory, MB", medians("resident"), ""))
    table(["", *[f"{size} servers" for size in sizes], "budget at 2000"],
          [[title, *[f"{value:.0f}" for value in values], budget] for title, values, budget in rows])
    print(f"\n{os.cpu_count()} cores, load before {before}, after {load()}")
    return 0


if __name__ == "__main__":
    sys.exit(main())
