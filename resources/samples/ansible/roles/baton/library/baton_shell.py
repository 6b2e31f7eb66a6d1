# SPDX-FileCopyrightText: 2026 The Baton authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Runs a shell command in a directory with secret files, which exists only for that time.

A task at the end of the role could not remove the files after an error, an interrupt or a lost connection.
"""

import json
import os
import pathlib
import shutil
import signal
import sys

from ansible.module_utils.basic import AnsibleModule

DIRECTORY = pathlib.Path("/run/baton-ansible")  # baton_work_path


def main() -> None:
    # `files` is a JSON object of names and contents. As a dict, each short content would be masked in the command's output.
    module = AnsibleModule({"cmd": {"required": True}, "files": {"required": True, "no_log": True}})
    for number in (signal.SIGHUP, signal.SIGTERM):
        signal.signal(number, lambda *_: sys.exit(1))
    os.umask(0o077)
    shutil.rmtree(DIRECTORY, ignore_errors=True)
    try:
        DIRECTORY.mkdir()
        for name, content in json.loads(module.params["files"]).items():
            (DIRECTORY / name).write_text(content, encoding="utf-8")
        code, output, errors = module.run_command(["/bin/sh", "-ec", module.params["cmd"]], cwd=str(DIRECTORY),
                                                  expand_user_and_vars=False)
    finally:
        shutil.rmtree(DIRECTORY, ignore_errors=True)
    module.exit_json(rc=code, stdout=output, stderr=errors, failed=code != 0)


if __name__ == "__main__":
    main()
