# SPDX-FileCopyrightText: 2026 The Baton authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""./dev bench compare: how long `baton compare` takes for simulated servers. A second Baton stands in for orchestrator."""

import subprocess
import sys
import time

from sandbox import Sandbox

from ._report import load, machine, parsed, parser, table
from ._simulator import Simulator
from .scale import PATIENCE, baton_for


def main():
    made = parser("compare", __doc__)
    made.add_argument("--size", type=int, default=1000, help="number of simulated servers (1000)")
    options, before, rows = parsed(made), load(), [["", "s (goal: 10)"]]
    with (Sandbox.up("bench-compare", nodes=2, baton=options.baton, replace=True) as models,
          Simulator(options.size, *models.nodes) as simulator, baton_for(simulator, models, options.baton) as other,
          baton_for(simulator, models, options.baton).start(arguments=["-noop"]) as shadow):
        for baton in (other, shadow):
            baton.wait_for(lambda one=baton: len(one.get("all-instances")) >= options.size, PATIENCE, "not all servers are discovered")

        def measure(title, *flags):
            began = time.monotonic()
            done = subprocess.run([options.baton, "compare", other.settings["ListenAddress"], "--api", shadow.settings["ListenAddress"],
                                   *flags], capture_output=True, check=False)
            rows.append([f"{title} (exit code {done.returncode})", f"{time.monotonic() - began:.1f}"])
        measure("no difference")
        other.api(f"register-candidate/{simulator.masters[0].replace(':', '/')}/prefer")
        measure("one difference")
        measure("-copy", "-copy")
    print(machine(before))
    table(rows)
    return 0


if __name__ == "__main__":
    sys.exit(main())
