#!/usr/bin/env python3
"""Times the large downloads of one node that has 100,000 current orders of two tickets each.

    tests/peerbench/downloads.py USHER [MORE ...] [--orders 100000] [--rounds 3]
"""

import argparse
import subprocess
import time
from pathlib import Path

from nodes import Node, created, demo


def sell(usher: Path, node: Node, orders: int) -> None:
    command = [str(usher), "bench", "--servers", node.url, "--pids", str(node.pid), "--connections", "256"]
    while node.metrics().get(created("place_order"), 0) < orders:
        subprocess.run([*command, "--seconds", "1", "--warmup", "0"], check=True, stdout=subprocess.DEVNULL)


def seconds_to_download(node: Node, path: str) -> float:
    began = time.monotonic()
    node.send(path)
    return time.monotonic() - began


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("programs", type=lambda path: Path(path).resolve(), nargs="+")
    parser.add_argument("--orders", type=int, default=100_000)
    parser.add_argument("--rounds", type=int, default=3)
    parser.add_argument("--port", type=int, default=23480)
    args = parser.parse_args()
    for program in args.programs:
        with demo(program, args.port, "--empty", "--nodes", "1") as [node]:
            sell(program, node, args.orders)
            organization = node.call("orders?limit=1")["items"][0]["organization"]
            month = f"months/{time.strftime('%Y-%m', time.gmtime())}"
            print(f"\n| {program.name}, {node.metrics()[created('place_order')]:,.0f} orders | seconds |\n|---|--:|")
            for path in [f"organizations/{organization}/export", "tickets.csv", "orders.csv", f"{month}/download", month]:
                times = [seconds_to_download(node, path) for _ in range(args.rounds)]
                print(f"| `{path.rsplit('/')[-1]}` | {min(times):.2f} to {max(times):.2f} |", flush=True)


if __name__ == "__main__":
    main()
