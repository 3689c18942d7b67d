#!/usr/bin/env python3
"""Sells until a cluster has a million orders of two seats each, and prints what a hold costs as the data grows.

    tests/peerbench/growth.py USHER PEERBENCH [--orders 1000000] [--steps 10] [--clients 64]

The three nodes need about 15 GB of memory together.
"""

import os
import time
from collections import Counter
from dataclasses import dataclass
from pathlib import Path

from nodes import Node, arguments, created, demo, load

# The workload goes on to the next show when a quarter of 20,000 seats is sold.
ORDERS_OF_A_SHOW = 2_500
ORDERS_A_SECOND_MAX = 5_000
SECONDS_MAX = 3_600
TIMES = "usher_http_request_seconds"
HOLDS = 'route="place_hold"'


def cpu_seconds(pid: int) -> float:
    user, system = Path(f"/proc/{pid}/stat").read_text().rpartition(")")[2].split()[11:13]
    return (int(user) + int(system)) / os.sysconf("SC_CLK_TCK")


def resident_bytes(pid: int) -> int:
    return int(Path(f"/proc/{pid}/statm").read_text().split()[1]) * os.sysconf("SC_PAGE_SIZE")


@dataclass(frozen=True)
class Reading:
    """Totals of all nodes since they started."""

    at: float
    metrics: Counter[str]
    cpu: float
    generator_cpu: float

    @staticmethod
    def of(nodes: list[Node], generator: int) -> "Reading":
        metrics: Counter[str] = Counter()
        for node in nodes:
            metrics.update(node.metrics())
        return Reading(time.monotonic(), metrics, sum(cpu_seconds(node.pid) for node in nodes), cpu_seconds(generator))


def row(before: Reading, after: Reading) -> list[str]:
    added = after.metrics - before.metrics
    holds, cpu, answers = added[created("place_hold")], after.cpu - before.cpu, added[f"{TIMES}_count{{{HOLDS}}}"]
    slow = answers - added[f'{TIMES}_bucket{{{HOLDS},le="0.025"}}']
    return [
        f"{after.metrics[created('place_order')]:,.0f}",
        f"{holds / (after.at - before.at):,.0f}",
        f"{1e6 * cpu / holds:.0f} µs",
        f"{cpu / (after.generator_cpu - before.generator_cpu):.2f}",
        f"{1e3 * added[f'{TIMES}_sum{{{HOLDS}}}'] / answers:.1f} ms",
        f"{100 * slow / answers:.2f} %",
        f"{added['usher_snapshots_made_total']:.0f}",
    ]


def main() -> None:
    parser = arguments(__doc__)
    parser.add_argument("--orders", type=int, default=1_000_000)
    parser.add_argument("--steps", type=int, default=10)
    args = parser.parse_args()
    shows = args.orders // ORDERS_OF_A_SHOW + 10
    with demo(args.usher, args.port) as nodes, load(args.peerbench, nodes, args.clients, shows, SECONDS_MAX) as generator:

        def reading_at(orders: int) -> Reading:
            while (reading := Reading.of(nodes, generator.pid)).metrics[created("place_order")] < orders:
                if generator.poll() is not None:
                    raise SystemExit("the load has ended early")
                # Not more often than needed: reading the metrics takes the nodes' time too.
                time.sleep(min(10, max(0.5, (orders - reading.metrics[created("place_order")]) / ORDERS_A_SECOND_MAX)))
            return reading

        # The generator does the same work all the time, so the ratio to it holds on a machine whose speed changes.
        names = [
            "orders", "holds/s", "CPU for a hold", "CPU, times the generator's", "mean time of a hold", "over 25 ms",
            "snapshots finished, all nodes", "a node's memory",
        ]
        print("|", " | ".join(names), "|\n" + "|--:" * len(names) + "|")
        before = reading_at(1)
        for step in range(1, args.steps + 1):
            after = reading_at(args.orders * step // args.steps)
            memory = max(resident_bytes(node.pid) for node in nodes)
            print("|", " | ".join([*row(before, after), f"{memory / 1e9:.1f} GB"]), "|", flush=True)
            before = after


if __name__ == "__main__":
    main()
