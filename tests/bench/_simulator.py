# SPDX-FileCopyrightText: 2026 The Baton authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Thousands of MariaDB servers in one process, each at a loopback address of its own.

The first time that a query arrives, a real master or replica runs it. From then on its result is replayed with each server's own name
and ID, and with positions that advance every second. The servers accept any login and refuse all changes.
"""

import contextlib
import multiprocessing
import re
import resource
import select
import socket
import struct
import time

import pymysql
from pymysql.constants import CLIENT

CLUSTER_SIZE = 10
POLL = 5  # InstancePollSeconds
SILENT_EVERY = 10  # of the clusters
# Each placeholder is as long as its value, so that replacing it keeps the lengths of cells and packets.
NETWORK, NUMBER, MEMBER, COUNTER, NOW = "\1network..\1", "\2num\2", "\3m\3", "\4counter\4", "\5now..........\5"
UNIX_NOW = "\6unix....\6"
MASTER_MEMBER = 100
GTID = re.compile(r"\d+-\d+-\d+")
COM_QUIT, COM_QUERY = b"\x01", b"\x03"
OK = b"\0\0\0\2\0\0\0"
GREETING = (b"\x0a5.5.5-10.11.0-MariaDB\0\1\0\0\0saltsalt\0\x09\xa2\x2d\2\0\x0f\0\x15" + bytes(10)
            + b"saltsaltsalt\0mysql_native_password\0")


def network_of(cluster):
    return f"127.{100 + cluster // 100}.{100 + cluster % 100}"


def packets(bodies, first=1):
    return b"".join(len(body).to_bytes(3, "little") + bytes([(first + index) % 256]) + body for index, body in enumerate(bodies))


def cell(value):
    if value is None:
        return b"\xfb"
    data = value if isinstance(value, bytes) else str(value).encode()
    return (bytes([len(data)]) if len(data) < 251 else b"\xfc" + struct.pack("<H", len(data))) + data


def result_set(columns, rows, more):
    def end(status):
        return b"\xfe\0\0" + struct.pack("<H", status)
    head = [cell("def") + cell("") * 3 + cell(name) + cell("") + b"\x0c\x2d\0\0\1\0\0\xfd\0\0\0\0\0" for name in columns]
    return [bytes([len(columns)]), *head, end(2), *(b"".join(map(cell, row)) for row in rows), end(10 if more else 2)]


def error(number, text):
    return b"\xff" + struct.pack("<H", number) + b"#HY000" + text.encode()


class Recorder:
    """Runs queries on a real server, and puts placeholders into the results."""

    def __init__(self, node, port):
        self.connection = pymysql.connect(unix_socket=str(node.socket), user="root", conv={}, client_flag=CLIENT.MULTI_STATEMENTS)
        host, master = f"{NETWORK}.{MEMBER}", f"{NETWORK}.{MASTER_MEMBER}"
        self.port = port
        self.values = {"server_id": NUMBER + MEMBER, "hostname": host, "report_host": host, "report_port": port, "listen_port": port,
                       "local_now": NOW, "Master_Host": master, "Master_Port": port, "Master_Server_Id": f"{NUMBER}{MASTER_MEMBER}",
                       "Read_Master_Log_Pos": COUNTER, "Exec_Master_Log_Pos": COUNTER, "Binlog_snapshot_position": COUNTER,
                       "Uptime": COUNTER, "unix_now": UNIX_NOW}
        self.responses = {}

    def response(self, query):
        if query not in self.responses:
            self.responses[query] = packets(self.record(query.decode()))
        return self.responses[query]

    def record(self, query):
        if query.startswith("SET SESSION"):
            return [OK]
        if not all(statement.startswith(("SELECT", "SHOW")) for statement in query.split("; ")):
            return [error(1290, "a simulated server cannot be changed")]
        sets, failure = [], []
        with self.connection.cursor() as cursor:
            try:
                cursor.execute(query)
                while True:
                    sets.append(([column[0] for column in cursor.description], cursor.fetchall()))
                    if not cursor.nextset():
                        break
            except pymysql.MySQLError as refusal:
                failure = [error(*refusal.args)]
        bodies = []
        for index, (columns, rows) in enumerate(sets):
            bodies += result_set(columns, self.rows(columns, rows), index + 1 < len(sets) or bool(failure))
        return bodies + failure

    def rows(self, columns, rows):
        replicas = range(MASTER_MEMBER + 1, MASTER_MEMBER + CLUSTER_SIZE) if rows else ()
        if columns == ["host_and_port"]:
            return [[f"{NETWORK}.{member}:40000"] for member in replicas]
        if columns == ["Server_id", "Host", "Port", "Master_id"]:
            return [[f"{NUMBER}{member}", f"{NETWORK}.{member}", self.port, f"{NUMBER}{MASTER_MEMBER}"] for member in replicas]
        if columns == ["Variable_name", "Value"]:
            return [[name, self.value(name, value)] for name, value in rows]
        return [[self.value(name, value) for name, value in zip(columns, row, strict=True)] for row in rows]

    def value(self, name, real):
        if isinstance(real, str) and GTID.fullmatch(real):
            return f"0-{NUMBER}{MASTER_MEMBER}-{COUNTER}"
        return self.values.get(name, real)


class Client:
    """One connection to one simulated server."""

    def __init__(self, connection):
        self.connection = connection
        self.host = connection.getsockname()[0]
        _, high, low, member = map(int, self.host.split("."))
        self.cluster = (high - 100) * 100 + low - 100
        self.is_master = member == MASTER_MEMBER
        self.names = [(NETWORK.encode(), network_of(self.cluster).encode()), (NUMBER.encode(), b"%d" % (10000 + self.cluster)),
                      (MEMBER.encode(), b"%d" % member)]
        self.received = b""
        self.logged_in = False


class Loop:
    """The simulator's process."""

    def __init__(self, listener, control, master, replica):
        self.listener, self.control = listener, control
        port = listener.getsockname()[1]
        self.recorders = {True: Recorder(master, port), False: Recorder(replica, port)}
        self.epoll = select.epoll()
        self.clients = {}
        self.last_probes = {}
        self.intervals = []
        self.is_silent = False
        self.boot_time = int(time.time() - time.monotonic())  # Baton takes a change of the time minus the uptime for a restart

    def run(self):
        self.epoll.register(self.listener, select.EPOLLIN)
        self.epoll.register(self.control, select.EPOLLIN)
        while True:
            events = self.epoll.poll()
            seconds = int(time.monotonic())
            clock = [(COUNTER.encode(), b"%d" % (10**8 + seconds)), (UNIX_NOW.encode(), b"%d" % (self.boot_time + seconds)),
                     (NOW.encode(), time.strftime("%y%m%d %H:%M:%S").encode())]
            for descriptor, _ in events:
                if descriptor == self.listener.fileno():
                    self.accept()
                elif descriptor == self.control.fileno():
                    self.control.send(getattr(self, self.control.recv())())
                elif not self.serve(self.clients[descriptor], clock):
                    self.clients.pop(descriptor).connection.close()

    def responds(self, client):
        return not self.is_silent or client.cluster % SILENT_EVERY != 0

    def accept(self):
        client = Client(self.listener.accept()[0])
        self.clients[client.connection.fileno()] = client
        self.epoll.register(client.connection, select.EPOLLIN)
        if self.responds(client):
            with contextlib.suppress(ConnectionError):
                client.connection.sendall(packets([GREETING], 0))

    def serve(self, client, clock):
        """False when the connection has ended."""
        try:
            data = client.connection.recv(65536)
            client.received += data
            while len(client.received) >= (end := 4 + int.from_bytes(client.received[:3], "little")):
                body, client.received = client.received[4:end], client.received[end:]
                if self.responds(client) and body != COM_QUIT:
                    client.connection.sendall(self.response(client, body, clock))
        except ConnectionError:
            return False
        return bool(data)

    def response(self, client, body, clock):
        if not client.logged_in:
            client.logged_in = True
            return packets([OK], 2)
        if not body.startswith(COM_QUERY):
            return packets([OK])
        if b"local_now" in body and b"SLAVES STATUS" in body:
            now = time.monotonic()
            if not client.is_master and client.host in self.last_probes:
                self.intervals.append(now - self.last_probes[client.host])
            self.last_probes[client.host] = now
        response = self.recorders[client.is_master].response(body[1:])
        for placeholder, value in client.names + clock:
            response = response.replace(placeholder, value)
        return response

    # What Simulator.ask() can call.
    def probed(self):
        return len(self.last_probes)

    def forget_probes(self):
        self.last_probes.clear()

    def take_intervals(self):
        """Seconds between two probes of a replica. The wait of one that is overdue counts too, so that a stalled Baton shows."""
        now = time.monotonic()
        waits = [now - last for host, last in self.last_probes.items() if not self.is_silent or int(host.split(".")[2]) % SILENT_EVERY]
        intervals, self.intervals = self.intervals, []
        return intervals + [wait for wait in waits if wait > POLL]

    def silence(self):
        self.is_silent = True


def _simulate(*arguments):
    _, most = resource.getrlimit(resource.RLIMIT_NOFILE)
    resource.setrlimit(resource.RLIMIT_NOFILE, (most, most))
    Loop(*arguments).run()


class Simulator:
    """`size` servers in clusters of ten, modelled on a real master and its replica."""

    def __init__(self, size, master, replica):
        with socket.socket() as listener:
            listener.setsockopt(socket.SOL_SOCKET, socket.SO_BINDTODEVICE, b"lo")
            listener.bind(("0.0.0.0", 0))
            listener.listen(4096)
            port = listener.getsockname()[1]
            self.control, theirs = multiprocessing.Pipe()
            self.process = multiprocessing.get_context("fork").Process(target=_simulate, args=(listener, theirs, master, replica))
            self.process.start()
            theirs.close()
        self.masters = [f"{network_of(cluster)}.{MASTER_MEMBER}:{port}" for cluster in range(size // CLUSTER_SIZE)]

    def __enter__(self):
        return self

    def __exit__(self, *_):
        self.process.kill()
        self.process.join()

    def ask(self, method):
        self.control.send(method)
        return self.control.recv()
