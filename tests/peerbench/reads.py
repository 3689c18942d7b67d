#!/usr/bin/env python3
"""Measures how fast one node serves the public pages, and how long requests wait for an import of 20,000 tickets.

    tests/peerbench/reads.py USHER PEERBENCH [--clients 64] [--seconds 5]

Needs wrk.
"""

import re
import subprocess
import time
from collections.abc import Callable
from concurrent.futures import Future, ThreadPoolExecutor
from typing import Any

from nodes import Node, arguments, demo, holds_placed, load

IMPORTED_TICKETS = 20_000
SECONDS_MAX = 600
PAUSE_S = 0.005


def responses_a_second(url: str, clients: int, seconds: int) -> float:
    command = ["wrk", "-t1", f"-c{clients}", f"-d{seconds}", "-H", "Accept: text/html,*/*", "-H", "Accept-Encoding: br, gzip", url]
    report = subprocess.check_output(command, text=True)
    assert "Non-2xx" not in report, report
    return float(re.findall(r"Requests/sec:\s*(\S+)", report)[0])


def waits_until(end: Future[Any], request: Callable[[], object]) -> list[float]:
    waits = []
    while not end.done():
        began = time.monotonic()
        request()
        waits.append(time.monotonic() - began)
        time.sleep(PAUSE_S)
    return waits


def measure_import(node: Node) -> None:
    """Fills the last show of the workload, which it has not reached."""
    event = node.call("events?sort=newest&limit=1")["items"][0]
    *_, other, showtime = (one["id"] for one in node.call(f"events/{event['id']}/showtimes?limit=100")["items"])
    tickets = [
        {"line": n + 1, "showtime": showtime, "place": f"s{n}", "price": "45", "code": f"OLD{n}"}
        | {"order": f"A{n // 2}", "name": f"Buyer {n // 2}", "email": f"buyer{n // 2}@example.org"}
        for n in range(IMPORTED_TICKETS)
    ]
    with ThreadPoolExecutor() as pool:
        began = time.monotonic()
        imported = pool.submit(node.call, f"organizations/{event['organization']}/imports", {"source": "old.csv", "tickets": tickets})
        reads = pool.submit(waits_until, imported, lambda: node.call(f"showtimes/{other}"))
        holds = pool.submit(waits_until, imported, lambda: node.call(f"showtimes/{other}/holds", {"best_available": {"quantity": 1}}))
        assert imported.result()["done"], imported.result()
        print(f"\nThe import took {time.monotonic() - began:.2f} s.")
        for name, waits in [("reads", reads.result()), ("holds", holds.result())]:
            print(f"The slowest of {len(waits)} {name} took {1_000 * max(waits):.0f} ms.")


def main() -> None:
    parser = arguments(__doc__)
    parser.add_argument("--seconds", type=int, default=5)
    args = parser.parse_args()
    with demo(args.usher, args.port) as nodes:
        node = nodes[0]
        paths = ["/", "/api/v1/events", f"/events/{node.call('events')['items'][0]['id']}"]
        alone = [responses_a_second(node.url + path, args.clients, args.seconds) for path in paths]
        holds_before = holds_placed(node)
        with load(args.peerbench, [node], clients=1, shows=20, seconds=SECONDS_MAX) as selling:
            while holds_placed(node) == holds_before:
                assert selling.poll() is None, "the workload has ended"
                time.sleep(PAUSE_S)
            beside = [responses_a_second(node.url + path, args.clients, args.seconds) for path in paths]
        print("| responses a second | alone | while one connection buys |\n|---|--:|--:|")
        for path, one, other in zip(paths, alone, beside):
            print(f"| `{path}` | {one:,.0f} | {other:,.0f} |")
        measure_import(node)


if __name__ == "__main__":
    main()
