# SPDX-FileCopyrightText: 2026 The Baton authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""An application that knows one address or name of its master: pointed_writer.py FILE FIRST_ID TIMEOUT HOST PORT SERVERS

It keeps its connection until a write fails, and then resolves HOST and connects anew. FILE gets the lines of the sandbox's writer.
SERVERS is JSON, {server_id: address}, and only serves to say who has acknowledged. Ends when its standard input does.
"""

import itertools
import json
import os
import sys
import threading
import time

import pymysql

PAUSE = 0.02


def main() -> None:
    path, first, timeout, host, port, known = sys.argv[1:]
    ids, servers = itertools.count(int(first)), json.loads(known)
    threading.Thread(target=lambda: (sys.stdin.buffer.read(), os._exit(0)), daemon=True).start()
    with open(path, "a", buffering=1, encoding="utf-8") as journal:
        while True:
            try:
                with pymysql.connect(host=host, port=int(port), user="writer", password="writer-sandbox", database="test_baton",
                                     autocommit=True, connect_timeout=1, read_timeout=float(timeout)) as connection:
                    cursor = connection.cursor()
                    cursor.execute("SELECT @@server_id")
                    node = servers[str(cursor.fetchone()[0])]
                    for row in ids:
                        sent = time.monotonic()
                        cursor.execute("INSERT INTO acknowledged VALUES (%s, %s)", (row, time.time_ns() // 1_000_000))
                        print(json.dumps({"id": row, "sent": sent, "at": time.monotonic(), "node": node}), file=journal)
                        time.sleep(PAUSE)
            except (pymysql.MySQLError, OSError) as error:
                print(json.dumps({"at": time.monotonic(), "text": str(error)}), file=journal)
                time.sleep(PAUSE)


if __name__ == "__main__":
    main()
