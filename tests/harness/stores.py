# SPDX-FileCopyrightText: 2026 The Baton authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Real Consul, ZooKeeper and etcd, one server each, with a small client that shares no code with Baton's.

Each has `settings()` for Baton, `get(key)`, `put(key, value)`, `delete(key)`, and `master(alias)` as an application would ask.
"""

import base64
import contextlib
import http.client
import json
import pathlib
import socket
import ssl
import struct

from sandbox import programs

from .baton import free_port
from .program import LOOPBACK, Program, Unanswered

PREFIX = "mysql/master/"
SUB_KEYS = ("hostname", "port", "ipv4", "ipv6", "generation")
SECONDS = 10  # for one answer


class Store(Program):
    prefix = PREFIX

    def master(self, alias: str) -> str | None:
        return self.get(self.prefix + alias)

    def entry(self, alias: str) -> dict[str, str | None]:
        """The key's value under "", and those of its sub-keys; None for what is not there."""
        return {"": self.master(alias)} | {sub: self.get(f"{self.prefix}{alias}/{sub}") for sub in SUB_KEYS}


class HttpStore(Store):
    """certificates: a folder that support/certificates.py has filled; with it, only TLS is spoken, and only to clients with a certificate."""

    def __init__(self, parent: pathlib.Path, certificates: pathlib.Path | None = None) -> None:
        super().__init__(parent)
        self.certificates, self._tls = certificates, None
        self.url = f"{'https' if certificates else 'http'}://{self.address}"
        self.headers: dict[str, str] = {}
        if certificates:
            self._tls = ssl.create_default_context(cafile=certificates / "ca.pem")
            self._tls.load_cert_chain(certificates / "nameless.pem", certificates / "nameless.key")

    def ask(self, method: str, path: str, body: str | dict | None = None) -> str | None:
        """The body of the answer; None for 404."""
        connection = (http.client.HTTPSConnection(LOOPBACK, self.port, timeout=SECONDS, context=self._tls) if self._tls
                      else http.client.HTTPConnection(LOOPBACK, self.port, timeout=SECONDS))
        with contextlib.closing(connection):
            connection.request(method, path, json.dumps(body) if isinstance(body, dict) else body, self.headers)
            answer = connection.getresponse()
            text = answer.read().decode()
        if answer.status not in (200, 404):
            raise Unanswered(f"{self.name}: {method} {path}: {answer.status} {text}")
        return text if answer.status == 200 else None


class Consul(HttpStore):
    """guarded: with ACLs that deny everything to those without a token. joins: a server of another data centre."""

    name = "Consul"
    _ROOT_TOKEN = "0b5e55ed-0000-4000-8000-000000000001"

    def __init__(self, parent: pathlib.Path, certificates: pathlib.Path | None = None, guarded: bool = False, centre: str = "east",
                 joins: "Consul | None" = None) -> None:
        super().__init__(parent, certificates)
        self.centre, self.wan_port = centre, free_port()
        ports = {"http": -1, "https": -1, "dns": -1, "grpc": -1, "server": free_port(), "serf_lan": free_port(), "serf_wan": self.wan_port}
        self._config = {"server": True, "bootstrap": True, "datacenter": centre, "node_name": centre, "data_dir": str(self.folder / "data"),
                        "bind_addr": LOOPBACK, "client_addr": LOOPBACK, "ports": ports | {"https" if certificates else "http": self.port},
                        "disable_update_check": True, "disable_anonymous_signature": True, "performance": {"raft_multiplier": 1}}
        if joins:
            self._config |= {"retry_join_wan": [f"{LOOPBACK}:{joins.wan_port}"], "retry_interval_wan": "200ms"}
        if certificates:
            self._config |= {"verify_incoming_https": True, "ca_file": str(certificates / "ca.pem"),
                             "cert_file": str(certificates / "server.pem"), "key_file": str(certificates / "server.key")}
        if guarded:
            self._config["acl"] = {"enabled": True, "default_policy": "deny", "tokens": {"master": self._ROOT_TOKEN, "agent": self._ROOT_TOKEN}}
            self.headers["X-Consul-Token"] = self._ROOT_TOKEN

    def command_line(self) -> list[str]:
        (self.folder / "consul.json").write_text(json.dumps(self._config, indent=1), encoding="utf-8")
        return [*programs.argv("consul"), "agent", f"-config-file={self.folder}/consul.json"]

    def ready(self) -> bool:
        return self.ask("GET", "/v1/status/leader").strip() != '""' and self.ask("PUT", "/v1/kv/ready", "yes") is not None

    def settings(self) -> dict:
        return {"ConsulAddress": self.address}

    def get(self, key: str) -> str | None:
        return self.ask("GET", f"/v1/kv/{key}?raw")

    def put(self, key: str, value: str) -> None:
        self.ask("PUT", f"/v1/kv/{key}", value)

    def delete(self, key: str) -> None:
        self.ask("DELETE", f"/v1/kv/{key}")

    def listen_on_socket(self) -> str:
        """Before the start. Returns the address of a Unix socket that it serves as well."""
        address = f"unix://{self.folder}/s"
        self._config["addresses"] = {"http": f"{LOOPBACK} {address}"}
        return address

    def centres(self) -> list[str]:
        return json.loads(self.ask("GET", "/v1/catalog/datacenters"))

    def new_token(self) -> str:
        """A token that may write below the prefix, and nothing else."""
        self.ask("PUT", "/v1/acl/policy", {"Name": "masters", "Rules": f'key_prefix "{self.prefix}" {{ policy = "write" }}'})
        return json.loads(self.ask("PUT", "/v1/acl/token", {"Policies": [{"Name": "masters"}]}))["SecretID"]


def _coded(text: str) -> str:
    return base64.b64encode(text.encode()).decode()


class Etcd(HttpStore):
    name = "etcd"

    def __init__(self, parent: pathlib.Path, certificates: pathlib.Path | None = None) -> None:
        super().__init__(parent, certificates)
        self._peer = f"http://{LOOPBACK}:{free_port()}"
        self.asks_for_certificates = False  # with users, its gateway then refuses one that has a common name

    def command_line(self) -> list[str]:
        tls = [f"--cert-file={self.certificates}/server.pem", f"--key-file={self.certificates}/server.key"] if self.certificates else []
        if self.asks_for_certificates:
            tls += ["--client-cert-auth", f"--trusted-ca-file={self.certificates}/ca.pem"]
        return [*programs.argv("etcd"), "--name=only", f"--listen-client-urls={self.url}", f"--advertise-client-urls={self.url}",
                f"--listen-peer-urls={self._peer}", f"--initial-advertise-peer-urls={self._peer}", f"--initial-cluster=only={self._peer}",
                "--heartbeat-interval=50", "--election-timeout=500", "--bcrypt-cost=4", *tls, f"--data-dir={self.folder}/data"]

    def ready(self) -> bool:
        return json.loads(self.ask("GET", "/health") or "{}").get("health") == "true"

    def settings(self) -> dict:
        return {"EtcdAddress": self.address}

    def _call(self, path: str, **body) -> dict:
        return json.loads(self.ask("POST", f"/v3/{path}", body) or "{}")

    def get(self, key: str) -> str | None:
        found = self._call("kv/range", key=_coded(key)).get("kvs")
        return base64.b64decode(found[0].get("value", "")).decode() if found else None

    def put(self, key: str, value: str) -> None:
        self._call("kv/put", key=_coded(key), value=_coded(value))

    def delete(self, key: str) -> None:
        self._call("kv/deleterange", key=_coded(key))

    def admit_only(self, user: str, password: str) -> None:
        """From now on only this client is served, and that user, who may read and write below the prefix."""
        for name, secret in (("root", "root-sandbox"), (user, password)):
            self._call("auth/user/add", name=name, password=secret)
            self._call("auth/role/add", name=name)
            self._call("auth/user/grant", user=name, role=name)
        beyond = self.prefix[:-1] + chr(ord(self.prefix[-1]) + 1)
        self._call("auth/role/grant", name=user, perm={"permType": "READWRITE", "key": _coded(self.prefix), "range_end": _coded(beyond)})
        self._call("auth/enable")
        self.log_in()

    def log_in(self) -> None:
        """Needed again after each start: etcd forgets the tokens that it gave."""
        self.headers.clear()
        self.headers["Authorization"] = self._call("auth/authenticate", name="root", password="root-sandbox")["token"]


def _sized(data: bytes) -> bytes:
    return struct.pack(">i", len(data)) + data


class ZooKeeper(Store):
    name = "ZooKeeper"
    _CREATE, _DELETE, _GET, _SET, _CLOSE = 1, 2, 4, 5, -11
    _NO_NODE, _EXISTS = -101, -110
    _ANY_VERSION = struct.pack(">i", -1)
    _OPEN_AND_LASTING = struct.pack(">ii", 1, 31) + _sized(b"world") + _sized(b"anyone") + struct.pack(">i", 0)

    def command_line(self) -> list[str]:
        lines = [f"dataDir={self.folder}/data", f"clientPortAddress={LOOPBACK}", f"clientPort={self.port}", "tickTime=2000", "maxClientCnxns=0",
                 "admin.enableServer=false", "forceSync=no", "preAllocSize=1024"]
        (self.folder / "zoo.cfg").write_text("\n".join(lines) + "\n", encoding="utf-8")
        # With a file of hosts Java asks no name server.
        (self.folder / "hosts").write_text(f"{LOOPBACK} localhost {socket.gethostname()}\n", encoding="utf-8")
        return [*programs.argv("zookeeper"), "-Xmx128m", "-XX:+UseSerialGC", "-XX:TieredStopAtLevel=1", "-XX:-UsePerfData",
                f"-Djdk.net.hosts.file={self.folder}/hosts", "-Dzookeeper.jmx.log4j.disable=true",
                "org.apache.zookeeper.server.ZooKeeperServerMain", str(self.folder / "zoo.cfg")]

    def ready(self) -> bool:
        # A server that is still starting may leave a session's first request unanswered for good; this word it always answers.
        with socket.create_connection((LOOPBACK, self.port), 1) as line:
            line.sendall(b"srvr")
            return b"Mode: standalone" in line.makefile("rb").read()

    def settings(self) -> dict:
        return {"ZkAddress": self.address}

    def _call(self, operation: int, key: str, rest: bytes, fine: int = 0) -> bytes | None:
        """One request in a session of its own; None when it ends with the error `fine`."""
        with socket.create_connection((LOOPBACK, self.port), SECONDS) as line, line.makefile("rb") as answers:
            def exchange(request: bytes) -> bytes:
                line.sendall(_sized(request))
                answer = answers.read(int.from_bytes(answers.read(4), "big"))
                if len(answer) < 16:
                    raise Unanswered("ZooKeeper closed the connection")
                return answer
            exchange(struct.pack(">iqiq", 0, 0, 30_000, 0) + _sized(bytes(16)))
            answer = exchange(struct.pack(">ii", 1, operation) + _sized(f"/{key}".encode()) + rest)
            exchange(struct.pack(">ii", 2, self._CLOSE))
        error = struct.unpack_from(">i", answer, 12)[0]
        if error not in (0, fine):
            raise Unanswered(f"ZooKeeper: error {error} for /{key}")
        return None if error else answer[16:]

    def get(self, key: str) -> str | None:
        answer = self._call(self._GET, key, b"\0", self._NO_NODE)
        return None if answer is None else answer[4:4 + max(0, struct.unpack_from(">i", answer)[0])].decode()

    def put(self, key: str, value: str) -> None:
        parts = key.split("/")
        for count in range(1, len(parts) + 1):
            self._call(self._CREATE, "/".join(parts[:count]), _sized(b"") + self._OPEN_AND_LASTING, self._EXISTS)
        self._call(self._SET, key, _sized(value.encode()) + self._ANY_VERSION)

    def delete(self, key: str) -> None:
        """Only a key without sub-keys can be deleted."""
        self._call(self._DELETE, key, self._ANY_VERSION, self._NO_NODE)
