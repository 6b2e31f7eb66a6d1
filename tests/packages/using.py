# SPDX-FileCopyrightText: 2026 The Baton authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""What the packages bring for other programs, given to the real ones in a scratch folder: bash, zsh, logrotate, update-alternatives."""

import grp
import gzip
import json
import os
import pathlib
import pty
import pwd
import re
import select
import shutil
import subprocess
import tempfile
import unittest

from .contents import unpacked

PATH = f"{os.environ['PATH']}:/usr/sbin"
# What is typed before Tab, and what Tab adds.
TYPED = {
    "baton gra": "nts",
    "baton switcho": "ver",
    "baton failover shop --accept": "-loss",
    "baton init -admin-u": "ser",
    "baton grants mar": "iadb",
    "baton grants mariadb -us": "er",
    "baton config --print-s": "ample",
    "baton config --check only": "-file.json",
    "baton -config only": "-file.json",
    "baton -config help -quiet ht": "tp",
    "baton help relocate-r": "eplicas",
    "baton -c redeploy-i": "nternal-db",
    "baton -c=redeploy-i": "nternal-db",
    "baton -c relocate -i db1:3306 --dry": "-run",
    "baton -c register-candidate -promotion-rule mu": "st_not",
    "baton -c clusters --output j": "son",
    "orchestrator-client -c clusters --output j": "son",
    "baton -reason gra": "",
    "baton -c which-ap": "",
    "baton --api http://b:3000 -c which-ap": "i",
    "orchestrator -c redeploy-i": "nternal-db",
    "orchestrator-client -c which-ap": "i",
    "orchestrator-client --command which-ap": "i",
    "orchestrator-client -c redeploy-i": "",
    "orchestrator-client -dry-run -default-p": "ort",
    "orchestrator-client -R mu": "st_not",
}


class Scratch(unittest.TestCase):
    maxDiff = None

    def setUp(self) -> None:
        scratch = tempfile.TemporaryDirectory()
        self.addCleanup(scratch.cleanup)
        self.folder = pathlib.Path(scratch.name)

    def said(self, *argv, path: str = PATH) -> str:
        done = subprocess.run(argv, env={"PATH": path, "LC_ALL": "C.UTF-8"}, cwd=self.folder, stdout=subprocess.PIPE,
                              stderr=subprocess.STDOUT, text=True, check=False)
        self.assertEqual(done.returncode, 0, done.stdout)
        return done.stdout


class Completion(Scratch):
    def test_bash_completes(self):
        self.completes(["bash", "--norc", "--noprofile", "-i"], "source {share}/bash-completion/completions/{name}")

    def test_zsh_completes(self):
        self.completes(["zsh", "-f", "-i"], "fpath=({share}/zsh/vendor-completions $fpath); autoload compinit; compinit -u -D")

    def test_every_command_and_flag_of_the_help_is_offered(self):
        root = unpacked("baton")
        (self.folder / "empty.json").write_text("{}", encoding="utf-8")

        def offered(*words: str) -> set[str]:
            said = self.said("bash", "-c", 'source "$0"; _baton_offers "$@"', root / "usr/share/bash-completion/completions/baton", *words)
            return {line.split()[0] for line in said.splitlines()}

        def named(pattern: str, *words: str) -> set[str]:
            return set(re.findall(pattern, self.said(root / "usr/bin/baton", *words), re.MULTILINE))

        self.assertEqual(offered("", "baton", "-c"), named(r"^\t(\S+)", "-config", "empty.json", "help"))
        self.assertEqual(offered("-", "baton"), named(r"^  (-\S+)", "-h") | {"-api"})
        self.assertEqual(offered("", "orchestrator-client", "-c"), named(r"^  ([a-z]\S*)", "--api", "none", "-h"))
        self.assertEqual(offered("-", "orchestrator-client"), named(r"(?:^  |, )(-[\w-]+)", "--api", "none", "-h"))

    def completes(self, shell: list[str], loading: str) -> None:
        (self.folder / "only-file.json").touch()
        for name, program in (("baton", ""), ("baton-client", "orchestrator-client")):
            wanted = {typed: typed + added for typed, added in TYPED.items() if typed.startswith(program)}
            # Functions stand for the programs, and write down the line that the shell has made.
            lines = [f'{one}() {{ echo "{one} $*" >> {name}.lines; }}' for one in ("baton", "orchestrator", "orchestrator-client")]
            self.types(shell, [loading.format(share=unpacked(name) / "usr/share", name=name), *lines, *(f"{one}\t" for one in wanted)])
            made = (self.folder / f"{name}.lines").read_text(encoding="utf-8").splitlines()
            self.assertEqual(dict(zip(wanted, made)), wanted)

    def types(self, shell: list[str], lines: list[str]) -> None:
        """Types each line at a terminal, once the shell has run the one before."""
        ours, theirs = pty.openpty()
        self.addCleanup(os.close, ours)
        told = {"PATH": PATH, "HOME": str(self.folder), "TERM": "vt100", "INPUTRC": os.devnull, "LC_ALL": "C.UTF-8"}
        with subprocess.Popen(shell, stdin=theirs, stdout=theirs, stderr=theirs, cwd=self.folder, env=told, start_new_session=True) as child:
            os.close(theirs)
            try:
                for number, line in enumerate(lines):
                    os.write(ours, f"{line}\necho done-$(({number}))-\n".encode())
                    seen = b""
                    while f"done-{number}-".encode() not in seen:
                        self.assertTrue(select.select([ours], [], [], 120)[0], f"the shell hangs at {line!r}: {seen!r}")
                        seen += os.read(ours, 65536)
            finally:
                child.kill()


class Rotation(Scratch):
    def test_logrotate_loses_no_line_of_the_audit(self):
        root = unpacked("baton")
        self.assertIn("\nLogsDirectory=baton\n", (root / "usr/lib/systemd/system/baton.service").read_text(encoding="utf-8"))
        rules = (root / "etc/logrotate.d/baton").read_text(encoding="utf-8").replace("/var/log/baton", str(self.folder))
        rules = rules.replace("baton baton", f"{pwd.getpwuid(os.getuid()).pw_name} {grp.getgrgid(os.getgid()).gr_name}")
        (self.folder / "rules").touch(0o644)
        (self.folder / "rules").write_text(rules, encoding="utf-8")
        audit = self.folder / "audit.log"
        settings = {"BackendDB": "sqlite", "SQLite3DataFile": str(self.folder / "baton.sqlite3"), "AuditLogFile": str(audit)}
        (self.folder / "baton.json").write_text(json.dumps(settings), encoding="utf-8")
        rotate = ("logrotate", "--force", "--state", "state", "rules")
        self.said(*rotate)  # there is no file yet
        for reason in ("first", "second"):
            self.said(root / "usr/bin/baton", "-config", "baton.json", "-c", "ack-all-recoveries", "-reason", reason)
            self.said(*rotate)
        self.assertIn(b"first", gzip.decompress((self.folder / "audit.log.2.gz").read_bytes()))
        self.assertIn(b"second", (self.folder / "audit.log.1").read_bytes())
        self.assertEqual((audit.stat().st_size, audit.stat().st_mode & 0o777), (0, 0o640))


class Names(Scratch):
    """The paragraphs of the packages' scripts that link orchestrator's names, with the scratch folder as their root."""

    def setUp(self) -> None:
        super().setUp()
        for name in ("baton", "baton-client"):
            shutil.copytree(unpacked(name) / "usr", self.folder / "usr", symlinks=True, dirs_exist_ok=True)
        for name in ("etc/alternatives", "var/lib/dpkg/alternatives", "var/log", "tools"):
            (self.folder / name).mkdir(parents=True)
        self.tool("update-alternatives", f'exec {shutil.which("update-alternatives", path=PATH)} --root {self.folder} "$@"')
        self.tool("dpkg-query", "exit 1")

    def tool(self, name: str, text: str) -> None:
        (self.folder / "tools" / name).write_text(f"#!/bin/sh\n{text}\n", encoding="utf-8")
        (self.folder / "tools" / name).chmod(0o755)

    def runs(self, name: str, script: str) -> None:
        paragraphs = (unpacked(name) / "DEBIAN" / script).read_text(encoding="utf-8").split("\n\n")
        (linking,) = (one for one in paragraphs if "update-alternatives" in one)
        self.said("/bin/sh", "-ec", linking, path=str(self.folder / "tools"))

    def links(self, name: str) -> list[str]:
        """Where the program, the manual page and the completion of that name lead."""
        places = (f"usr/bin/{name}", f"usr/share/man/man1/{name}.1.gz", f"usr/share/bash-completion/completions/{name}")
        steps = [os.readlink(self.folder / place) for place in places if (self.folder / place).is_symlink()]
        return [os.path.basename(os.readlink(f"{self.folder}{step}")) for step in steps]

    def test_the_client_has_its_name_before_and_after_the_service(self):
        alone = ["orchestrator-client", "orchestrator-client.baton-client.1.gz", "baton-client"]
        self.runs("baton-client", "postinst")
        self.assertEqual((self.links("orchestrator-client"), self.links("orchestrator")), (alone, []))
        self.runs("baton", "postinst")
        self.assertEqual(self.links("orchestrator-client"), ["baton", "orchestrator-client.baton.1.gz", "baton"])
        self.runs("baton", "prerm")
        self.assertEqual((self.links("orchestrator-client"), self.links("orchestrator")), (alone, []))
        self.runs("baton-client", "prerm")
        self.assertEqual(self.links("orchestrator-client"), [])

    def test_an_upgrade_adds_pages_and_completion_to_names_that_had_none(self):
        self.said("tools/update-alternatives", "--install", "/usr/bin/orchestrator", "orchestrator", "/usr/bin/baton", "50")
        self.runs("baton", "postinst")
        self.assertEqual(self.links("orchestrator"), ["baton", "orchestrator.baton.1.gz", "baton"])

    def test_a_system_without_manual_pages_gets_the_names(self):
        shutil.rmtree(self.folder / "usr/share/man")
        self.runs("baton-client", "postinst")
        self.runs("baton", "postinst")
        self.assertEqual(self.links("orchestrator-client"), ["baton", "baton"])

    def test_names_that_another_package_has_are_left_alone(self):
        self.tool("dpkg-query", "exit 0")
        for name in ("baton", "baton-client"):
            self.runs(name, "postinst")
            self.assertEqual(self.links("orchestrator-client"), [])
            self.runs(name, "prerm")
