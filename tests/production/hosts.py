# SPDX-FileCopyrightText: 2026 The Baton authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Debian hosts on a private bridge, and two clusters on them."""

import ctypes
import os
import pathlib
import shlex
import shutil
import subprocess

import pymysql
from packages.root import run
from sandbox.flavours import flavour
from sandbox.paths import cache_root

CLUSTERS = {"shop": ("db1", "db2", "db3"), "blog": ("db4", "db5", "db6")}
NAMES = ("baton1", "baton2", "baton3", "baton4", *CLUSTERS["shop"], *CLUSTERS["blog"], "monitor")
ADMIN_PASSWORD = "secret-of-admin"
ACCOUNTS = f"""CREATE USER admin IDENTIFIED BY '{ADMIN_PASSWORD}'; GRANT ALL ON *.* TO admin WITH GRANT OPTION;
CREATE USER repl IDENTIFIED BY 'repl'; GRANT REPLICATION SLAVE ON *.* TO repl;
CREATE DATABASE baton_drill; CREATE TABLE baton_drill.orders (id CHAR(32) PRIMARY KEY);
CREATE USER app IDENTIFIED BY 'app'; GRANT CREATE, SELECT, INSERT, DELETE ON baton_drill.* TO app;
"""
MYSQL_UNIT = """[Service]
User=mysql
ExecStart=/opt/mysql/bin/mysqld
ExecStartPost=/bin/bash -c 'until : </dev/tcp/127.0.0.1/3306; do sleep 0.2; done 2>/dev/null'
Environment=MYSQLD_PARENT_PID=1
Restart=on-failure
[Install]
WantedBy=multi-user.target
"""


def address(name: str) -> str:
    return f"10.78.0.{NAMES.index(name) + 1}"


def sql(host: str, statement: str, user: str = "admin", password: str = ADMIN_PASSWORD, port: int = 3306) -> tuple:
    with pymysql.connect(host=address(host), port=port, user=user, password=password, autocommit=True, read_timeout=60) as session:
        cursor = session.cursor()
        cursor.execute(statement)
        return cursor.fetchall()


class Hosts:
    def __init__(self, folder: pathlib.Path) -> None:
        self.folder, self.key = folder, folder / "key"

    def argv(self, *words: str) -> list[str]:
        return ["env", f"HOSTS={self.folder}", str(pathlib.Path(__file__).with_name("host.sh")), *words]

    def make_root(self) -> None:
        flavour("mysql84").fetch(print)
        run(self.argv("root", "haproxy", "logrotate", "openssl", "mariadb-server", "mariadb-backup", "prometheus"))
        run(["ssh-keygen", "-t", "ed25519", "-N", "", "-f", str(self.key)])

    def start(self, name: str) -> None:
        run(self.argv("start", name, str(NAMES.index(name) + 1)))
        self.write(name, "/root/.ssh/authorized_keys", self.key.with_suffix(".pub").read_text())
        self.on(name, "touch /var/lib/apt/lists")  # the hosts reach no mirror

    def cut_power(self, name: str) -> None:
        if (self.folder / name).exists():
            run(self.argv("stop", name))

    def destroy(self, name: str) -> None:
        self.cut_power(name)
        shutil.rmtree(self.folder / name, ignore_errors=True)

    def join_network(self) -> None:
        """From now on, this process and its children reach the hosts, and nothing else."""
        with open(f"/proc/{(self.folder / 'bridge').read_text().strip()}/ns/net", "rb") as namespace:
            if ctypes.CDLL(None, use_errno=True).setns(namespace.fileno(), 0):
                raise OSError(os.strerror(ctypes.get_errno()))
        run(["ip", "link", "set", "hosts0", "address", "02:00:00:00:00:fe"])
        run(["ip", "address", "replace", "10.78.0.254/24", "dev", "hosts0"])

    def attempt(self, name: str, command: str, given: bytes = b"") -> tuple[int, str]:
        done = subprocess.run(self.argv("enter", name, "bash", "-ec", command), input=given, stdout=subprocess.PIPE,
                              stderr=subprocess.STDOUT, check=False, timeout=1200)
        return done.returncode, done.stdout.decode(errors="replace")

    def on(self, name: str, command: str, given: bytes = b"") -> str:
        code, output = self.attempt(name, command, given)
        if code:
            raise AssertionError(f"{name}: {command}: exit code {code}\n{output}")
        return output

    def write(self, name: str, path: str, text: str) -> None:
        self.on(name, f"install -D -m 644 /dev/stdin {path}", text.encode())

    def allow_ssh(self, name: str) -> None:
        """For the hooks of a drill, which run as root."""
        self.on(name, "install -m 600 /dev/stdin /root/.ssh/id_ed25519; echo StrictHostKeyChecking accept-new >/root/.ssh/config",
                self.key.read_bytes())

    def _multiply(self, names: tuple[str, ...], option_file: str) -> None:
        """Boots copies of the first host. That also activates mariadb.socket."""
        self.cut_power(names[0])
        for name in names[1:]:
            (self.folder / name).mkdir()
            run(["cp", "-a", str(self.folder / names[0] / "disk"), str(self.folder / name)])
        for name in names:
            with (self.folder / name / "disk" / option_file).open("a") as options:
                options.write(f"server_id={NAMES.index(name)}\nreport_host={name}\n")
            self.start(name)

    def start_mariadb(self) -> None:
        """With the lines that `baton prepare` would leave to a person."""
        self.start("db1")
        self.on("db1", "DEBIAN_FRONTEND=noninteractive apt-get install -y --no-install-recommends mariadb-server mariadb-backup; "
                       f"mariadb -e {shlex.quote(ACCOUNTS)}; systemctl stop mariadb")
        options = "etc/mysql/mariadb.conf.d/90-site.cnf"
        self.write("db1", f"/{options}", "[mysqld]\nbind_address=0.0.0.0\nlog_bin=bin\nrelay_log=relay\nlog_slave_updates=ON\n"
                                         "read_only=ON\nrpl_semi_sync_slave_enabled=OFF\nsync_binlog=1\n")
        self._multiply(CLUSTERS["shop"], options)
        sql("db1", "SET GLOBAL read_only = OFF")
        for name in CLUSTERS["shop"][1:]:
            sql(name, "CHANGE MASTER TO MASTER_HOST = 'db1', MASTER_USER = 'repl', MASTER_PASSWORD = 'repl'")
            sql(name, "START SLAVE")

    def start_mysql(self) -> None:
        shutil.copytree(cache_root() / "mysql84/root", self.folder / "db4/disk/opt/mysql", symlinks=True)
        self.start("db4")
        self.write("db4", "/etc/systemd/system/mysql.service", MYSQL_UNIT)
        self.write("db4", "/etc/my.cnf", "[mysqld]\nbasedir=/opt/mysql\ndatadir=/var/lib/mysql\n")
        self.write("db4", "/tmp/accounts.sql", ACCOUNTS.replace("; ", ";\n"))
        self.on("db4", "useradd --system mysql; /opt/mysql/bin/mysqld --initialize-insecure --user=mysql --init-file=/tmp/accounts.sql; "
                       "rm /var/lib/mysql/auto.cnf; systemctl enable mysql")
        self._multiply(CLUSTERS["blog"], "etc/my.cnf")
        for name in CLUSTERS["blog"][1:]:
            sql(name, "CHANGE REPLICATION SOURCE TO SOURCE_HOST = 'db4', SOURCE_USER = 'repl', SOURCE_PASSWORD = 'repl', SOURCE_SSL = 1")
            sql(name, "START REPLICA")
