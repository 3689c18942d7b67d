#!/usr/bin/env python3
"""Compares builds of Usher. Runs the workload against each in turn, several times, and prints the medians and each
build's median ratio to the first.

    tests/peerbench/pairs.py BEFORE AFTER [MORE ...] [--rounds 5] [--clients 64] [--seconds 4]
"""

import argparse
import json
import os
import subprocess
import tempfile
from collections.abc import Callable
from pathlib import Path
from statistics import median
from typing import Any

Result = dict[str, Any]
FIGURES: dict[str, Callable[[Result], float]] = {
    "holds/s": lambda result: result["holds_per_s"],
    "CPU, µs a hold": lambda result: result["server_cpu_s_per_1000_holds"] * 1000,
    # The load generator does the same work every time, so this varies least on a machine whose speed changes.
    "CPU, % of the generator's": lambda result: 100 * result["server_cpu_s"] / result["client_cpu_s"],
    "p50, µs": lambda result: result["hold"]["p50_ms"] * 1000,
    "p99, µs": lambda result: result["hold"]["p99_ms"] * 1000,
}


def measure(program: Path, clients: int, seconds: int) -> Result:
    with tempfile.NamedTemporaryFile() as out:
        settings = {"CONC": str(clients), "SECS": str(seconds), "WARMUP": "1", "FEATURES": ""}
        environment = {"BACKENDS": "usher"} | os.environ | settings | {"USHER": str(program.resolve()), "OUT": out.name}
        ran = subprocess.run([Path(__file__).with_name("run.sh")], env=environment, capture_output=True, text=True)
        result: Result = json.loads(Path(out.name).read_text() or "{}")
    if not result or result["errors"] or not result["verify"]["ok"]:
        raise SystemExit(f"the run with {program} failed: {result.get('first_error') or ran.stderr}")
    return result


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("programs", type=Path, nargs="+")
    parser.add_argument("--rounds", type=int, default=5)
    parser.add_argument("--clients", type=int, default=64)
    parser.add_argument("--seconds", type=int, default=4)
    args = parser.parse_args()
    results: list[list[Result]] = [[] for _ in args.programs]
    for nth in range(args.rounds):
        # Back and forth, so that a machine that slows down favours nobody.
        for program, runs in list(zip(args.programs, results, strict=True))[:: -1 if nth % 2 else 1]:
            runs.append(measure(program, args.clients, args.seconds))
        print(f"round {nth + 1}:", *(f"{runs[-1]['holds_per_s']:.0f}" for runs in results), "holds/s", flush=True)
    print("\n| build |", " | ".join(FIGURES), "|\n|---" + "|--:" * len(FIGURES) + "|")
    for program, runs in zip(args.programs, results, strict=True):
        cells = []
        for figure in FIGURES.values():
            ratio = median(figure(run) / figure(first) for run, first in zip(runs, results[0], strict=True))
            cells.append(f"{median(map(figure, runs)):,.0f} ({ratio:.2f})")
        print(f"| {program.name} |", " | ".join(cells), "|")


if __name__ == "__main__":
    main()
