# SPDX-FileCopyrightText: 2026 The Baton authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Files for HTTPAuthFile."""

import pathlib
import subprocess


def write(path: pathlib.Path, passwords: dict[str, str]) -> None:
    path.touch()
    for name, password in passwords.items():
        subprocess.run(["htpasswd", "-B", "-i", path, name], input=password, text=True, capture_output=True, timeout=60, check=True)
