#!/usr/bin/env python3
"""Counts what one hold costs on each node, including the sale or release and the refusals that go with it.

    sudo tests/peerbench/costs.py USHER PEERBENCH [--clients 64] [--seconds 3]

All clients talk to one follower, the entry node. The kernel does the counting, so the program needs no special build,
only its symbols. Needs root, and a kernel with tracepoints and uprobes.
"""

import argparse
import ctypes
import os
import platform
import re
import struct
import subprocess
import time
from contextlib import suppress
from dataclasses import dataclass
from pathlib import Path

from nodes import Node, arguments, demo, holds_placed, load

LIBC = ctypes.CDLL(None, use_errno=True)
PERF_EVENT_OPEN = {"x86_64": 298, "aarch64": 241}
# From linux/perf_event.h.
SOFTWARE, TRACEPOINT = 1, 2
TASK_CLOCK, PAGE_FAULTS = 1, 2
ATTRIBUTE_BYTES = 72
ALLOCATING = r"_rjem_(malloc|calloc|realloc|mallocx|rallocx)"
HASHING = r"sha2::sha256::compress256"
LOAD_WITHIN_S = 60
SHOWS = 200


@dataclass(frozen=True)
class Event:
    """Something that the kernel can count. A probe counts the calls of the function at an offset in a file."""

    kind: int
    config: int = 0
    file: Path | None = None
    offset: int = 0

    def open(self, thread: int) -> int:
        name = ctypes.create_string_buffer(bytes(self.file or Path()))
        attributes = struct.pack("IIQ", self.kind, ATTRIBUTE_BYTES, self.config).ljust(56, b"\0")
        attributes += struct.pack("QQ", ctypes.addressof(name) if self.file else 0, self.offset)
        counter: int = LIBC.syscall(PERF_EVENT_OPEN[platform.machine()], attributes, thread, -1, -1, 0)
        if counter < 0:
            raise OSError(ctypes.get_errno(), f"cannot count {self}")
        return counter

    def open_all(self, threads: list[int]) -> list[int]:
        counters = []
        for thread in threads:
            # A node starts threads for short jobs, which may have ended by now.
            with suppress(ProcessLookupError):
                counters.append(self.open(thread))
        return counters


def tracepoint(name: str) -> Event:
    return Event(TRACEPOINT, int(Path(f"/sys/kernel/tracing/events/{name}/id").read_text()))


def probe(file: Path, offset: int) -> Event:
    return Event(int(Path("/sys/bus/event_source/devices/uprobe/type").read_text()), file=file, offset=offset)


def functions(program: Path, pattern: str) -> list[Event]:
    """Probes on the program's functions whose names match."""
    segments = subprocess.check_output(["readelf", "--wide", "--segments", program], text=True)
    ((offset, address),) = re.findall(r"LOAD +(\w+) +(\w+) .* R E ", segments)
    symbols = subprocess.check_output(["nm", "--demangle", "--defined-only", program], text=True)
    found = {int(match[1], 16) for match in re.finditer(rf"^(\w+) [tT] {pattern}$", symbols, re.MULTILINE)}
    return [probe(program, at - int(address, 16) + int(offset, 16)) for at in found]


def copying(program: Path) -> list[Event]:
    """Probes on memcpy and memmove. The C library picks one version of them for this processor."""
    if in_static_program := functions(program, r"__memmove_\w+"):
        return in_static_program
    at = ctypes.cast(LIBC.memmove, ctypes.c_void_p).value or 0
    mappings = re.findall(r"^(\w+)-(\w+) r-xp (\w+) \S+ \d+ +(/.*)$", Path("/proc/self/maps").read_text(), re.MULTILINE)
    start, _, offset, file = next(one for one in mappings if int(one[0], 16) <= at < int(one[1], 16))
    return [probe(Path(file), at - int(start, 16) + int(offset, 16))]


def count(rows: dict[str, list[Event]], nodes: list[Node], seconds: int) -> dict[str, list[float]]:
    """How often each row's events happen for one hold, on each node. Holds are placed at the first."""
    threads = [[int(thread.name) for thread in Path(f"/proc/{node.pid}/task").iterdir()] for node in nodes]
    counters = {name: [[c for e in events for c in e.open_all(of)] for of in threads] for name, events in rows.items()}

    def read() -> tuple[float, dict[str, list[int]]]:
        def total(of: list[int]) -> int:
            return sum(struct.unpack("Q", os.read(counter, 8))[0] for counter in of)

        return holds_placed(nodes[0]), {name: [total(of) for of in row] for name, row in counters.items()}

    holds_before, before = read()
    time.sleep(seconds)
    holds, after = read()
    for counter in (counter for row in counters.values() for of in row for counter in of):
        os.close(counter)
    return {name: [(a - b) / (holds - holds_before) for a, b in zip(after[name], before[name])] for name in rows}


def measure(args: argparse.Namespace, nodes: list[Node]) -> dict[str, list[float]]:
    unhindered = {
        "CPU, µs": [Event(SOFTWARE, TASK_CLOCK)],
        "system calls": [tracepoint("raw_syscalls/sys_enter")],
        "wake-ups of threads": [tracepoint("sched/sched_waking")],
        "page faults": [Event(SOFTWARE, PAGE_FAULTS)],
    }
    # Probes slow the nodes down, so they get a round of their own.
    probed = {
        "allocations": functions(args.usher, ALLOCATING),
        "calls that copy memory": copying(args.usher),
        "calls that hash with SHA-256": functions(args.usher, HASHING),
    }
    if missing := [name for name, events in probed.items() if not events]:
        raise SystemExit(f"{args.usher} lacks the symbols to count {' and '.join(missing)}")
    before, deadline = holds_placed(nodes[0]), time.monotonic() + LOAD_WITHIN_S
    with load(args.peerbench, nodes[:1], args.clients, SHOWS, LOAD_WITHIN_S + 2 * args.seconds) as clients:
        while holds_placed(nodes[0]) < before + 1000:
            if clients.poll() is not None or time.monotonic() > deadline:
                raise SystemExit("the load did not start")
            time.sleep(0.2)
        rows = count(unhindered, nodes, args.seconds) | count(probed, nodes, args.seconds)
    return rows | {"CPU, µs": [ns / 1000 for ns in rows["CPU, µs"]]}


def main() -> None:
    parser = arguments(__doc__)
    parser.add_argument("--seconds", type=int, default=3)
    args = parser.parse_args()
    with demo(args.usher, args.port) as (entry, other, leader):
        rows = measure(args, [entry, leader, other])
    print("| for one hold | entry node | leader | other follower |\n|---|--:|--:|--:|")
    for name, counts in rows.items():
        print(f"| {name} |", " | ".join(f"{one:.2f}" if one < 10 else f"{one:.0f}" for one in counts), "|")


if __name__ == "__main__":
    main()
