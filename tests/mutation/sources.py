# SPDX-FileCopyrightText: 2026 The Baton authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""The code that gets faults, and the copy of the repository that has them."""

import re
import subprocess
from fnmatch import fnmatch
from pathlib import Path

from mutation.faults import Fault, with_faults

ROOT = Path(__file__).resolve().parents[2]
COPY = ROOT / "build/mutation"

# What decides or acts: patterns for paths, without `.cpp`.
AREAS = {
    "guarantee": ["model/durability/*", "model/planning/acknowledgersteps", "model/planning/changes/lastacknowledger",
                  "model/planning/failover/losschecks", "server/background/repair/durability*", "server/plans/durabilityrecords",
                  "server/plans/handshakes", "server/plans/managedplans", "server/plans/recordsteps"],
    "members": ["model/membership/*", "model/planning/singlemaster", "server/background/housekeeping/clusterkeeper",
                "server/background/repair/formermasters", "server/plans/clusterrecords", "server/plans/doubtfulpromotion",
                "server/recovery/demotedmasterwork", "server/recovery/failedcluster", "server/recovery/resuming"],
    "assessment": ["model/assessment/*"],
    "steps": ["server/steps/checks/*", "server/steps/serverjobs", "server/steps/sessions/changelock", "server/steps/undosteps",
              "server/steps/writes/*"],
    "repairs": ["model/planning/repair/*", "server/background/repair/attempts", "server/background/repair/repairer",
                "server/plans/repairrecords"],
    "drain": ["model/drains/*", "server/background/jobs/drainrunner", "server/usecases/drainbook"],
    "proxies": ["model/publishing/publishedmaster", "model/publishing/readers", "server/publishing/applicationroute",
                "server/publishing/haproxy*", "server/publishing/proxysql*", "server/background/publishing/masterpublisher",
                "server/background/publishing/readerkeeper", "server/background/publishing/trafficholding", "server/recovery/traffichold"],
    "prepare": ["server/cli/verbs/prepare", "server/cli/verbs/remedyrunner"],
    "drill": ["server/cli/verbs/drill*"],
    "verbs": ["server/cli/verbs/*"],
}


def area_of(path: str) -> str | None:
    """The first area that has the file."""
    return next((area for area, patterns in AREAS.items() if any(fnmatch(path, f"{pattern}.cpp") for pattern in patterns)), None)


def files() -> list[str]:
    listed = subprocess.check_output(["git", "ls-files", "-z", "--cached", "--others", "--exclude-standard"], cwd=ROOT, text=True)
    return sorted(path for path in set(listed.split("\0")) if (ROOT / path).is_file())


def lines_changed_since(commit: str, path: str) -> set[int]:
    hunks = subprocess.check_output(["git", "diff", "--unified=0", commit, "--", path], cwd=ROOT, text=True)
    return {line for first, count in re.findall(r"^@@ \S+ \+(\d+)(?:,(\d+))? @@", hunks, re.MULTILINE)
            for line in range(int(first), int(first) + int(count or 1))}


def update_copy() -> list[Fault]:
    """Writes only the files that differ, so that the build stays incremental. Returns all faults."""
    faults: list[Fault] = []
    for path in files():
        content = (ROOT / path).read_bytes()
        if area_of(path):
            text, found = with_faults(path, content.decode())
            content = text.encode()
            faults += found
        target = COPY / path
        if not target.exists() or target.read_bytes() != content:
            target.parent.mkdir(parents=True, exist_ok=True)
            target.write_bytes(content)
            target.chmod((ROOT / path).stat().st_mode)
    return faults
