# SPDX-FileCopyrightText: 2026 The Baton authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""The directory from which an operator runs the playbook, as production.md describes it."""

import os
import pathlib
import re
import shutil
import subprocess

import yaml
from packages.root import run

from .clients import Receiver
from .hosts import ADMIN_PASSWORD, NAMES, Hosts, address

RESOURCES = pathlib.Path(__file__).resolve().parents[2] / "resources"
PASSWORDS = {"anna": "secret-of-anna", "ben": "secret-of-ben", "readonly": "secret-of-monitoring"}


def blocks(page: str, language: str) -> list[str]:
    return re.findall(f"(?s)```{language}\n(.*?)```", (RESOURCES / "docs" / page).read_text(encoding="utf-8"))


class Control:
    """Each secret begins with `secret-of`, so that one search finds any that has leaked."""

    def __init__(self, hosts: Hosts, package: pathlib.Path) -> None:
        self.folder, self.key = hosts.folder / "control", hosts.key
        shutil.copytree(RESOURCES / "samples/ansible", self.folder)
        shutil.copy(package, self.folder / "baton.deb")
        (self.folder / "group_vars").mkdir()
        (self.folder / "vault-password").write_text("vault")
        self._write_ssh()
        inventory, self.secrets, self.for_rebuilds, (self.new_cluster,) = map(yaml.safe_load, blocks("production.md", "yaml"))
        self.nodes, self.variables = list(inventory["baton"]["hosts"]), inventory["baton"]["vars"]
        self.secrets |= {"slack_url": f"{Receiver.URL}/secret-of-chat", "baton_api_password": "secret-of-api",
                         "baton_admin_password": ADMIN_PASSWORD, "baton_mysql_password": "secret-of-baton",
                         "baton_replication_password": "secret-of-replication"}
        self.shell(blocks("production.md", "sh")[0].replace("baton3", "baton3 baton4") + "ansible-vault encrypt tls/*.key")
        self.variables["baton_webhooks"].append({"Name": "pager", "URL": f"{Receiver.URL}/pager", "Events": ["alert.*"]})
        self.variables["baton_logins"] = {name: self.hash_of(name) for name in self.variables["baton_logins"]}

    def _write_ssh(self) -> None:
        """The operator's `ssh HOST`, although this machine does not resolve the hosts' names."""
        config, program = self.folder / "ssh_config", self.folder / "bin/ssh"
        config.write_text(f"User root\nIdentityFile {self.key}\nStrictHostKeyChecking no\nUserKnownHostsFile /dev/null\n"
                          "LogLevel ERROR\nServerAliveInterval 2\n" + "".join(f"Host {name}\nHostName {address(name)}\n" for name in NAMES))
        program.parent.mkdir()
        program.write_text(f'#!/bin/sh\nexec /usr/bin/ssh -F {config} "$@"\n')
        program.chmod(0o755)

    def hash_of(self, login: str) -> str:
        return self.shell(f"echo {PASSWORDS[login]} | openssl passwd -6 -stdin").stdout.strip()

    def allow_rebuilds(self) -> None:
        self.shell(blocks("production.md", "sh")[1] + "ansible-vault encrypt ssh/key")
        self.variables |= self.for_rebuilds

    def shell(self, commands: str, check: bool = True) -> subprocess.CompletedProcess:
        settings = {"VAULT_PASSWORD_FILE": "vault-password", "PIPELINING": "yes", "HOME": self.folder,
                    "SSH_COMMON_ARGS": f"-F {self.folder}/ssh_config", "SSH_CONTROL_PATH_DIR": self.folder}
        environment = {"PATH": f"{self.folder}/bin:{os.defpath}", "LC_ALL": "C.UTF-8"}
        environment |= {f"ANSIBLE_{name}": str(value) for name, value in settings.items()}
        return subprocess.run(["bash", "-ec", commands], cwd=self.folder, env=environment, stdin=subprocess.DEVNULL,
                              stdout=subprocess.PIPE, stderr=subprocess.STDOUT, text=True, check=check, timeout=1800)

    def play(self, flags: str = "", succeeds: bool = True) -> str:
        """Returns the first error, or else the summary."""
        inventory = {"baton": {"hosts": dict.fromkeys(self.nodes), "vars": self.variables}}
        (self.folder / "inventory.yml").write_text(yaml.safe_dump(inventory))
        (self.folder / "group_vars/baton.yml").write_text(yaml.safe_dump(self.secrets))
        done = self.shell(f"ansible-vault encrypt group_vars/*; ansible-playbook -i inventory.yml -vvv --diff {flags} site.yml", False)
        (self.folder / "log").write_text(done.stdout)
        result = re.search(r"(?ms)^(fatal(?!\S* \S* UNREACHABLE)|failed|ERROR|PLAY RECAP).{,4000}|\Z", done.stdout)[0]
        if (done.returncode == 0) != succeeds:
            raise AssertionError(result)
        if leaked := re.search(r"(?m)^.*(secret-of|PRIVATE KEY|\$6\$)", done.stdout):
            raise AssertionError(f"the output has a secret: {leaked[0]}")
        return result

    def raise_version(self) -> None:
        package, files = str(self.folder / "baton.deb"), str(self.folder / "package")
        run(["dpkg-deb", "--raw-extract", package, files])
        run(["sed", "-i", "/^Version:/s/$/.next/", f"{files}/DEBIAN/control"])
        run(["dpkg-deb", "-Znone", "--build", files, package])
