#!/usr/bin/env python3
"""One request must not end a node. Sends the largest body of every route that takes one to a node that has 2 GiB of memory, in
the shapes that cost the most (see `costly_bodies.py`). Fails if the node ends, answers 5xx, stops selling, or takes more memory
for a request than the budget allows. Prints the most expensive requests.

Usage: largest_bodies.py USHER [WORD…]. With words, only the routes that contain one of them are tried.
Needs Linux. Run by `cargo xtask nightly bodies`."""

import contextlib
import http.client
import json
import os
import re
import resource
import sys
import tempfile
import time
from collections.abc import Iterator
from concurrent.futures import ThreadPoolExecutor
from dataclasses import dataclass, replace
from pathlib import Path

import needs
from costly_bodies import HAND_MADE, JSON, Body, Ids, Schema, Schemas, forms, from_schema
from demo import Demo, expect, raw

MIB = 1 << 20
NODE_MEMORY = 2048 * MIB
# By how much one request may raise the node's peak memory. Four such requests leave a quarter of the memory for the node's data.
REQUEST_BUDGET = 384 * MIB
# A request within the budget is printed at once if it takes more than this.
NOTABLE_MEMORY = 150 * MIB
NOTABLE_S = 5
AT_ONCE = 4
# For how many routes the most expensive request is also sent `AT_ONCE` times at once.
ROUTES_AT_ONCE = 4
ANSWER_WITHIN_S = 90
DEFAULT_BODY_LIMIT = 64 * 1024
# jemalloc must give freed memory back at once. Otherwise a request would reuse the pages of the one before it and seem to cost
# nothing, and address space that is only kept for later would count towards the limit.
ALLOCATOR_SETTINGS = "dirty_decay_ms:0,muzzy_decay_ms:0,retain:false"
# These routes change the cluster or the caller's access, or make the node call another host. Their bodies get a stray byte at the
# end, so that the node parses them completely and then refuses them.
NEVER_CARRIED_OUT = re.compile(r"/api/v1/(account|clients|cluster|keys|stripe|wallets|webhooks)\b|.*/(members/|sites|erasures)")
# The demo may have no record of these kinds. A made-up id with the right prefix is enough to have the body parsed.
ID_PREFIXES = {
    "change": "lch",
    "credit": "crd",
    "gift": "gft",
    "other": "cus",
    "task": "tsk",
    "ticket": "tkt",
    "till": "til",
    "user": "usr",
}


@dataclass(frozen=True)
class Route:
    method: str
    # As in the OpenAPI document, with names in braces.
    path: str

    def __str__(self) -> str:
        return f"{self.method} {self.path.removeprefix('/api/v1')}"


@dataclass(frozen=True)
class Answer:
    # None if the connection broke or the node took too long.
    status: int | None
    text: str


@dataclass(frozen=True)
class Trial:
    """One body that was sent, and what it cost."""

    route: Route
    shape: str
    body_bytes: int
    copies: int
    answers: list[Answer]
    memory_bytes: int
    seconds: float
    has_ended_node: bool

    def fault(self) -> str | None:
        if self.has_ended_node:
            return "the node ended"
        for answer in self.answers:
            if answer.status is None or answer.status >= 500:
                return f"{answer.status or 'no answer'}: {answer.text[:200]}"
            if answer.status < 400 and NEVER_CARRIED_OUT.match(self.route.path):
                return "the node accepted a body that is not JSON"
        if self.memory_bytes > REQUEST_BUDGET * self.copies:
            return f"more than the budget of {REQUEST_BUDGET * self.copies // MIB} MiB"
        return None

    def __str__(self) -> str:
        memory = "?" if self.has_ended_node else self.memory_bytes // MIB
        statuses = " ".join(str(answer.status or "none") for answer in self.answers)
        size = f"{self.copies} × {self.body_bytes:,} bytes"
        return f"{memory:>5} MiB {self.seconds:5.1f} s  {self.route}  {self.shape} ({size}; answer {statuses})"


class Node:
    """The only node of a running demo, limited to `NODE_MEMORY`."""

    def __init__(self, demo: Demo) -> None:
        self.demo = demo
        self.limit_memory()
        self.key = {"authorization": f"Bearer {demo.told['key']}"}
        status, headers, _ = raw("POST", f"{demo.url}/api/v1/sessions", demo.told["clerk"])
        expect(201, status, "signing in")
        self.session = {"cookie": "; ".join(cookie.split(";")[0] for cookie in headers.get_all("set-cookie"))}

    def limit_memory(self) -> None:
        pid = self.demo.told["nodes"][0]["pid"]
        self.process = Path(f"/proc/{pid}")
        resource.prlimit(pid, resource.RLIMIT_DATA, (NODE_MEMORY, NODE_MEMORY))
        resource.prlimit(pid, resource.RLIMIT_CORE, (0, 0))

    def restart(self) -> None:
        self.demo.__exit__(None)
        self.demo.__enter__()
        self.limit_memory()

    def peak_memory(self) -> int | None:
        """None if the process has ended."""
        with contextlib.suppress(FileNotFoundError, ProcessLookupError):
            if found := re.search(r"VmHWM:\s*(\d+) kB", (self.process / "status").read_text()):
                return int(found[1]) * 1024
        return None

    def send(self, method: str, path: str, body: Body, headers: dict[str, str]) -> Answer:
        connection = http.client.HTTPConnection("127.0.0.1", self.demo.port, timeout=ANSWER_WITHIN_S)
        with contextlib.closing(connection):
            # The node may answer and close the connection before it has the whole body.
            with contextlib.suppress(ConnectionError):
                connection.request(method, path + body.query, body.content, {"content-type": body.media_type, **headers})
            try:
                response = connection.getresponse()
                return Answer(response.status, response.read()[:1000].decode(errors="replace"))
            except (OSError, http.client.HTTPException) as error:
                return Answer(None, repr(error))


class Sender:
    """Sends bodies to one route, with the demo's ids in its path."""

    def __init__(self, node: Node, route: Route, ids: Ids) -> None:
        self.node = node
        self.route = route
        self.path = re.sub(r"\{(\w+)\}", lambda name: ids.get(name[1], "1"), route.path)
        self.credentials = node.key
        if self.send_broken_json().status in (401, 403):
            self.credentials = node.session

    def send(self, body: Body) -> Answer:
        # With an idempotency key, the node parses a small body once more to find its fingerprint.
        headers = {**self.credentials, "idempotency-key": os.urandom(16).hex()}
        answer = self.node.send(self.route.method, self.path, body, headers)
        if body.then_fetch and answer.status == 200:
            return self.node.send("GET", self.path + body.then_fetch, Body("empty", b""), self.credentials)
        return answer

    def send_broken_json(self) -> Answer:
        return self.send(Body("broken", b"{"))

    def parses_json(self) -> bool:
        answer = self.send_broken_json()
        return answer.status == 400 and "EOF" in answer.text

    def size_limit(self) -> int:
        """Announces a body that is too large for any route, and reads the limit from the refusal."""
        headers = {**self.credentials, "content-length": str(1 << 30)}
        answer = self.node.send(self.route.method, self.path, Body("announced", b""), headers)
        if answer.status == 413 and (found := re.search(r"at most (\d+) bytes", answer.text)):
            return int(found[1])
        if answer.status is None:
            sys.exit(f"{self.route} does not refuse a body of 1 GiB: {answer.text}")
        return DEFAULT_BODY_LIMIT

    def measure(self, body: Body, copies: int = 1) -> Trial:
        if NEVER_CARRIED_OUT.match(self.route.path):
            body = replace(body, content=body.content + b"!")
        # This resets the peak to the memory that is in use now.
        (self.node.process / "clear_refs").write_text("5")
        before = self.node.peak_memory() or 0
        began = time.monotonic()
        with ThreadPoolExecutor(copies) as pool:
            answers = list(pool.map(self.send, [body] * copies))
        seconds = time.monotonic() - began
        is_unanswered = any(answer.status is None for answer in answers)
        if is_unanswered:
            # A process that ends closes its connections before it is gone.
            time.sleep(1)
        peak = self.node.peak_memory()
        memory_bytes = max(0, (peak or 0) - before)
        trial = Trial(self.route, body.shape, len(body.content), copies, answers, memory_bytes, seconds, peak is None)
        if fault := trial.fault():
            print(f"FAILED: {trial}: {fault}", flush=True)
        elif memory_bytes > NOTABLE_MEMORY or seconds > NOTABLE_S:
            print(f"costly: {trial}", flush=True)
        if is_unanswered or trial.has_ended_node:
            self.node.restart()
        return trial


def hold_a_place(demo: Demo, showtime: str) -> str:
    return demo.staff("POST", f"/api/v1/showtimes/{showtime}/holds", {"best_available": {"quantity": 1}})["id"]


def sell_a_ticket(demo: Demo, showtime: str) -> None:
    order = {"holds": [hold_a_place(demo, showtime)], "payment": {"method": "box_office", "kind": "comp"}}
    expect(1, len(demo.staff("POST", "/api/v1/orders", order)["tickets"]), "tickets sold")


def find_ids(demo: Demo, openapi: Schema, showtime_id: str) -> Ids:
    """Finds a value for each name in a path. For `/orders/{order}`, it is the id of the first item of `/orders`."""
    showtime = demo.staff("GET", f"/api/v1/showtimes/{showtime_id}")
    tier = showtime["price_tiers"][0]
    ids = {name: showtime[name] for name in ("event", "plan", "venue")}
    ids["organization"] = demo.told["organization"]
    ids |= {"showtime": showtime_id, "hold": hold_a_place(demo, showtime_id), "currency": tier["price"]["currency"]}
    ids |= {"category": tier["categories"][0], "occasion": "tickets", "language": "en", "month": "2020-01"}
    for path in openapi["paths"]:
        found = re.match(r"([^{]*)/\{(\w+)\}", path)
        if not found or found[2] in ids or "get" not in openapi["paths"].get(found[1], {}):
            continue
        status, _, content = raw("GET", demo.url + found[1], headers={"authorization": f"Bearer {demo.told['key']}"})
        items = json.loads(content).get("items") if status == 200 else None
        if items and "id" in items[0]:
            ids[found[2]] = str(items[0]["id"])
    made_up = {name: f"{prefix}_{showtime_id.partition('_')[2]}" for name, prefix in ID_PREFIXES.items()}
    return made_up | ids


def bodies(route: Route, content: Schema, schemas: Schemas, limit: int) -> Iterator[Body]:
    """`content` has the route's schemas by media type."""
    # One byte is left for the stray byte of `NEVER_CARRIED_OUT`.
    size = limit - 1
    if JSON in content:
        yield from from_schema(schemas, content[JSON].get("schema", {}), route.method == "PATCH", size)
    elif "application/x-www-form-urlencoded" in content:
        yield from forms(size)
    elif route.path not in HAND_MADE:
        sys.exit(f"{route} takes {', '.join(content)}: add its worst cases to HAND_MADE in costly_bodies.py")
    if route.path in HAND_MADE:
        yield from HAND_MADE[route.path](schemas.ids, size)


@dataclass(frozen=True)
class WorstCase:
    """The body that took the most memory on its route without failing."""

    sender: Sender
    body: Body
    memory_bytes: int


def try_routes(node: Node, showtime: str, words: list[str]) -> list[Trial]:
    openapi = node.demo.staff("GET", "/api/v1/openapi.json")
    expect(set(), HAND_MADE.keys() - openapi["paths"].keys(), "paths in HAND_MADE that the API does not have")
    schemas = Schemas(openapi, find_ids(node.demo, openapi, showtime))
    trials: list[Trial] = []
    worst_cases: dict[Route, WorstCase] = {}
    unparsed: list[str] = []
    for path, operations in openapi["paths"].items():
        for method, operation in operations.items():
            route = Route(method.upper(), path)
            if "requestBody" not in operation or (words and not any(word in str(route) for word in words)):
                continue
            content = operation["requestBody"]["content"]
            sender = Sender(node, route, schemas.ids)
            if JSON in content and path not in HAND_MADE and not sender.parses_json():
                unparsed.append(str(route))
            for body in bodies(route, content, schemas, sender.size_limit()):
                trial = sender.measure(body)
                trials.append(trial)
                is_worst = route not in worst_cases or trial.memory_bytes > worst_cases[route].memory_bytes
                if is_worst and not trial.fault():
                    worst_cases[route] = WorstCase(sender, body, trial.memory_bytes)
    for case in sorted(worst_cases.values(), key=lambda case: -case.memory_bytes)[:ROUTES_AT_ONCE]:
        trials.append(case.sender.measure(case.body, AT_ONCE))
    if unparsed:
        print(f"These routes refused the caller or an id before they parsed the body: {', '.join(unparsed)}")
    return trials


def main() -> None:
    if not Path("/proc/self/clear_refs").exists():
        return needs.skip("the largest bodies", "this system has no /proc/self/clear_refs")
    os.environ["_RJEM_MALLOC_CONF"] = ALLOCATOR_SETTINGS
    # The OAuth routes repeat a form in the `Location` header, which is then longer than Python accepts.
    http.client._MAXLINE = MIB
    with tempfile.TemporaryDirectory(prefix="usher-bodies-") as folder, Demo(folder) as demo:
        node = Node(demo)
        # The bodies may change their showtime and its event, so the ticket is sold for another event.
        on_sale = [[one["id"] for one in event["showtimes"] if one["state"] == "on_sale"] for event in demo.events()]
        changed_showtime, sold_showtime, *_ = [showtimes[-1] for showtimes in on_sale if showtimes]
        sell_a_ticket(demo, sold_showtime)
        trials = try_routes(node, changed_showtime, sys.argv[2:])
        print(f"Sent {len(trials):,} bodies to {len({trial.route for trial in trials})} routes. The most expensive:")
        for trial in sorted(trials, key=lambda trial: (trial.has_ended_node, trial.memory_bytes), reverse=True)[:10]:
            print(trial)
        sell_a_ticket(demo, sold_showtime)
    expect(0, sum(1 for trial in trials if trial.fault()), "requests that failed")
    print("no request ended the node or exceeded the budget, and the node still sells")


if __name__ == "__main__":
    main()
