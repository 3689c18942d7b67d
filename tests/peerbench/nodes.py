"""What the scripts in this folder share: a demo cluster, the workload against it, and its metrics. Not run by itself."""

import argparse
import json
import os
import re
import subprocess
import tempfile
import urllib.request
from collections.abc import Iterator, Sequence
from contextlib import contextmanager
from dataclasses import dataclass
from itertools import takewhile
from pathlib import Path
from typing import Any


@dataclass(frozen=True)
class Node:
    url: str
    pid: int

    def send(self, path: str, body: object = None, method: str | None = None) -> bytes:
        """Reads from the API as staff, or sends the body, by default with POST."""
        headers = {"authorization": f"Bearer {os.environ['USHER_KEY']}", "content-type": "application/json"}
        data = None if body is None else json.dumps(body).encode()
        request = urllib.request.Request(f"{self.url}/api/v1/{path}", data, headers, method=method)
        with urllib.request.urlopen(request, timeout=300) as response:
            return bytes(response.read())

    def call(self, path: str, body: object = None) -> Any:
        return json.loads(self.send(path, body))

    def metrics(self) -> dict[str, float]:
        """By name and labels, as the page has them."""
        headers = {"authorization": f"Bearer {os.environ['USHER_KEY']}"}
        with urllib.request.urlopen(urllib.request.Request(f"{self.url}/metrics", headers=headers), timeout=30) as page:
            return {name: float(value) for name, value in re.findall(r"^(\w\S*) (\S+)$", page.read().decode(), re.MULTILINE)}


def arguments(description: str | None) -> argparse.ArgumentParser:
    """A parser for what `demo` and `load` need."""
    parser = argparse.ArgumentParser(description=description, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("usher", type=lambda path: Path(path).resolve())
    parser.add_argument("peerbench", type=Path)
    parser.add_argument("--clients", type=int, default=64)
    parser.add_argument("--port", type=int, default=23480)
    return parser


def created(route: str) -> str:
    """The metric that counts what a class of requests has created."""
    return f'usher_http_requests_total{{route="{route}",status="201"}}'


def holds_placed(node: Node) -> float:
    return node.metrics().get(created("place_hold"), 0)


@contextmanager
def demo(usher: Path, port: int, *options: str) -> Iterator[list[Node]]:
    """The nodes of a new demo, with the leader last. Sets `USHER_KEY`."""
    with tempfile.TemporaryDirectory() as folder:
        start = [str(usher), "--json", "demo", "--port", str(port), "--data", f"{folder}/demo", *options]
        with subprocess.Popen(start, stdout=subprocess.PIPE, text=True) as process:
            try:
                assert process.stdout
                started = json.loads("".join(takewhile(lambda line: line != "}\n", process.stdout)) + "}")
                os.environ["USHER_KEY"] = started["key"]
                nodes = [Node(node["url"].rstrip("/"), int(node["pid"])) for node in started["nodes"]]
                cluster = json.loads(subprocess.check_output([usher, "--json", "--server", nodes[0].url, "cluster", "status"]))
                leads = next(node["public_url"] for node in cluster["nodes"] if node["id"] == cluster["leader"])
                yield sorted(nodes, key=lambda node: leads.startswith(node.url))
            finally:
                process.terminate()


@contextmanager
def load(peerbench: Path, nodes: Sequence[Node], clients: int, shows: int, seconds: int) -> Iterator[subprocess.Popen[bytes]]:
    """The workload against these nodes, for so many seconds at most."""
    endpoints = ",".join(node.url.removeprefix("http://") for node in nodes)
    command = [str(peerbench), "run", "--backend", "usher", "--endpoints", endpoints]
    command += ["--shows", str(shows), "--clients", str(clients), "--secs", str(seconds)]
    with subprocess.Popen(command, stdout=subprocess.DEVNULL) as process:
        try:
            yield process
        finally:
            process.terminate()
