"""The Sentinel client of redis-py with its defaults. The arguments are the Sentinels, as HOST:PORT.

../driver.ts describes the lines that it reads and prints. A call has no deadline in redis-py, so a call that hangs keeps its thread.
"""
import os
import sys
from threading import Thread

from redis import RedisError, Sentinel

sentinels = [(host, int(port)) for host, port in (address.split(":") for address in sys.argv[1:])]
primary = Sentinel(sentinels).master_for("db")


def write(write_id: str) -> None:
    try:
        primary.sadd("writes", write_id)
        acknowledged = "true"
    except RedisError:
        acknowledged = "false"
    os.write(sys.stdout.fileno(), f"{write_id} {acknowledged}\n".encode())


for line in sys.stdin:
    Thread(target=write, args=(line.split()[0],), daemon=True).start()
