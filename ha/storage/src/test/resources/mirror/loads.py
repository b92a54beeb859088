"""Times the same loads in a local directory and in a mirror, and prints medians of five rounds."""

import io
import os
import random
import sqlite3
import statistics
import subprocess
import sys
import tarfile
import time


def timed(amount, command):
    began = time.monotonic()
    subprocess.run(command, shell=True, check=True)
    return amount / (time.monotonic() - began)


def commits(directory):
    database = sqlite3.connect(f"{directory}/load.db", isolation_level=None)
    database.executescript("pragma journal_mode=wal; pragma synchronous=off; create table t(v)")
    # Until the log is reused, as in a database that has run for a while.
    for _ in range(1100):
        database.execute("insert into t values(randomblob(200))")
    database.execute("pragma synchronous=full")
    began, count = time.monotonic(), 0
    while time.monotonic() - began < 2:
        database.execute("insert into t values(randomblob(200))")
        count += 1
    database.close()
    return count / 2


LOADS = {
    "SQLite commits a second": commits,
    "small files unpacked and synced a second": lambda d: timed(
        20000, f"tar -xmf small.tar -C {d} && sync -f {d}"
    ),
    "a large write, MB/s": lambda d: timed(
        500, f"dd if=/dev/zero of={d}/big bs=1M count=500 conv=fsync status=none"
    ),
    "cached reads, MB/s": lambda d: [timed(500, f"cat {d}/big >/dev/null") for _ in range(2)][1],
}

with tarfile.open("small.tar", "w") as archive:
    for number in range(20000):
        entry = tarfile.TarInfo(f"small/{number // 100}/{number}")
        entry.size = random.randrange(500, 8000)
        archive.addfile(entry, io.BytesIO(os.urandom(entry.size)))
local, mirror = sys.argv[1:]
rates = {name: [] for name in LOADS}
for _ in range(5):
    os.sync()
    for name, load in LOADS.items():
        rates[name].append((load(local), load(mirror)))
    timed(1, f"rm -r {local}/* {mirror}/*")
for name, pairs in rates.items():
    ratio = statistics.median(mirrored / plain for plain, mirrored in pairs)
    print(f"| {name} | {statistics.median(plain for plain, _ in pairs):.0f} | {ratio:.2f} |")
