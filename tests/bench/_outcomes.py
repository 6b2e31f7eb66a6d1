# SPDX-FileCopyrightText: 2026 The Baton authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""The arithmetic of `./dev bench groupreplication`: from acknowledgements to outages, and from rounds to a table. No I/O."""

import dataclasses
import itertools
import math
import statistics


@dataclasses.dataclass(frozen=True)
class Outcome:
    """One event in one round. `lost` is None where rows were not counted."""

    seconds: float
    lost: int | None = None

    @classmethod
    def not_recovered(cls) -> "Outcome":
        """It counts as longer than any other, so that leaving it out cannot improve a median."""
        return cls(math.inf)

    @property
    def is_bad(self) -> bool:
        return bool(self.lost) or math.isinf(self.seconds)

    def __str__(self) -> str:
        if math.isinf(self.seconds):
            return "NOT RECOVERED"
        return f"{milliseconds(self.seconds)} ms" + ("" if self.lost is None else f", {self.lost} rows lost")


def longest_gap(moments: list[float], began: float) -> float:
    """The longest time between two acknowledgements, from the last one before `began` on."""
    last_before = max(moment for moment in moments if moment <= began)
    return max(later - earlier for earlier, later in itertools.pairwise(sorted(one for one in moments if one >= last_before)))


def milliseconds(seconds: float) -> str:
    if math.isinf(seconds):
        return "not recovered"
    return f"{seconds * 1000:,.{2 if seconds < 0.01 else 0}f}"


def _ratio(seconds: float, reference: float) -> str:
    return f"{seconds / reference:.2f}" if math.isfinite(seconds) and math.isfinite(reference) else "-"


def table(results: dict[tuple[str, str], list[Outcome]], reference: str) -> list[list[str]]:
    """A row for each event and contender, which are the keys of `results`. Ratios are to the median of the contender `reference`."""
    rows = [["event", "contender", "rounds", "median, ms", "range, ms", f"ratio to {reference}", "lost rows", "not recovered"]]
    medians = {key: statistics.median(one.seconds for one in outcomes) for key, outcomes in results.items() if outcomes}
    for (event, contender), outcomes in results.items():
        if not outcomes:
            rows.append([event, contender, "0", *"-" * 5])
            continue
        times, counted = [one.seconds for one in outcomes], [one.lost for one in outcomes if one.lost is not None]
        median = medians[event, contender]
        rows.append([event, contender, str(len(times)), milliseconds(median), f"{milliseconds(min(times))} - {milliseconds(max(times))}",
                     _ratio(median, medians.get((event, reference), math.nan)), str(sum(counted)) if counted else "-",
                     str(sum(map(math.isinf, times)))])
    return rows
