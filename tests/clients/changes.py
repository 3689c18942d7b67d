#!/usr/bin/env python3
"""The change feed and webhooks of a three-node demo, as another program sees them: real servers on this machine, and
the Standard Webhooks library for the signatures. Usage: changes.py USHER, the program.
Needs: aiosmtpd, cryptography, standardwebhooks. Run by `cargo xtask test clients`."""

import http.server
import os
import signal
import ssl
import sys
import tempfile
import threading
from collections.abc import Callable
from typing import Any

from demo import WITHIN_S, Demo, call, expect, kill_all, raw, until
from post import certificate, is_over, restarted
from standardwebhooks.webhooks import Webhook

Json = dict[str, Any]
SALE = ["order.placed", "order.paid", "ticket.issued", "ticket.issued"]


class Handler(http.server.BaseHTTPRequestHandler):
    protocol_version = "HTTP/1.1"
    server: "Receiver"

    def do_POST(self) -> None:
        body = self.rfile.read(int(self.headers["content-length"]))
        change = self.server.secret.verify(body, dict(self.headers))
        expect(change["id"], self.headers["webhook-id"], "webhook-id")
        self.server.asked.append(change)
        status = self.server.answer(change)
        if status == 200:
            self.server.taken.append(change)
        self.send_response(status)
        self.send_header("location", self.server.elsewhere)
        self.send_header("content-length", str(len(self.server.body)))
        self.end_headers()
        self.wfile.write(self.server.body)

    def log_message(self, *_: object) -> None:
        pass


class Receiver(http.server.ThreadingHTTPServer):
    """A server with a webhook that points to it."""

    request_queue_size = 64

    def __init__(self, demo: Demo, types: list[str], host: str = "127.0.0.1", tls: tuple[str, str] | None = None):
        super().__init__(("127.0.0.1", 0), Handler)
        if tls:
            context = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
            context.load_cert_chain(*tls)
            self.socket = context.wrap_socket(self.socket, server_side=True)
        self.demo, self.elsewhere, self.body = demo, "/", b""
        self.answer: Callable[[Json], int] = lambda _: 200
        self.asked: list[Json] = []
        self.taken: list[Json] = []
        self.url = f"{'https' if tls else 'http'}://{host}:{self.server_port}/usher"
        made = demo.staff("POST", "/api/v1/webhooks", {"url": self.url, "types": types})
        self.path, self.secret = f"/api/v1/webhooks/{made['id']}", Webhook(made["secret"])
        threading.Thread(target=self.serve_forever, kwargs={"poll_interval": 0.05}, daemon=True).start()

    def handle_error(self, *_: object) -> None:
        if not isinstance(sys.exception(), OSError):
            super().handle_error(None, ("", 0))

    def now(self) -> Json:
        return self.demo.staff("GET", f"{self.path}?consistency=linearizable")

    def of(self, order: str) -> list[str]:
        """The types that it took about an order, each change once."""
        return list({change["id"]: change["type"] for change in self.taken if change["subject"] == order}.values())

    def test(self) -> Json:
        """The attempt of a test."""
        self.demo.staff("POST", f"{self.path}/test")
        log = f"{self.path}/deliveries?consistency=linearizable"
        return until("the outcome of a test", lambda: self.demo.staff("GET", log)["items"][0]["attempts"])[0]

    def __exit__(self, *_: object) -> None:
        self.demo.staff("DELETE", self.path)
        self.shutdown()
        self.server_close()


def buy(demo: Demo) -> str:
    """Two tickets, paid by card."""
    dates = (date["id"] for event in demo.events() for date in event["showtimes"] if date["state"] == "on_sale")
    asked = (call("POST", f"{demo.url}/api/v1/showtimes/{date}/holds", {"best_available": {"quantity": 2}}) for date in dates)
    hold = next(hold for status, hold in asked if status == 201)
    buyer = {"name": "Zoë Özgür", "email": "zoe@example.org"}
    body = {"holds": [hold["id"]], "buyer": buyer, "payment": {"method": "mock", "token": "tok_4242424242424242"}}
    status, order = call("POST", f"{demo.url}/api/v1/orders", body, {"authorization": f"Bearer {hold['token']}"})
    expect(201, status, f"the order ({order})")
    return order["id"]


def a_server_that_hangs_delays_no_other(demo: Demo, tls: tuple[str, str]) -> None:
    let_go = threading.Event()
    with Receiver(demo, ["*"]) as slow, Receiver(demo, ["order.*", "ticket.*"], "localhost", tls) as quick:
        slow.answer = lambda _: 200 if let_go.wait(WITHIN_S) else 500
        orders = [buy(demo) for _ in range(10)]
        until("all sales at the quick server", lambda: all(quick.of(order) == SALE for order in orders))
        expect(([], True), (slow.taken, bool(slow.asked)), "the slow one meanwhile")
        paid = next(change["data"]["order"] for change in quick.taken if change["type"] == "order.paid")
        expect(demo.staff("GET", f"/api/v1/orders/{paid['id']}"), paid, "the order in a webhook")
        let_go.set()
        until("all sales at the slow server", lambda: all(slow.of(order) == SALE for order in orders))


def responses_are_judged(demo: Demo, tls: tuple[str, str]) -> None:
    with Receiver(demo, ["order.paid"]) as server, Receiver(demo, ["scan.*"], "127.0.0.1", tls) as other:
        expect(True, "cannot trust" in other.test()["error"], "a certificate for another name")
        server.body = bytes(1 << 20)
        expect(200, server.test()["status"], "a response with a large body")
        server.answer, server.elsewhere, server.body = lambda _: 307, server.url, b""
        expect((307, 2), (server.test()["status"], len(server.asked)), "a redirect, which is not followed")
        server.answer = lambda _: 410
        order = buy(demo)
        until("the end of the webhook", lambda: server.now().get("disabled_reason") == "gone")
        expect(True, b"\nusher_webhooks_broken 1\n" in raw("GET", f"{demo.url}/metrics")[2], "the metric")
        server.answer = lambda _: 200
        server.secret = Webhook(demo.staff("POST", f"{server.path}/secret")["secret"])
        demo.staff("PATCH", server.path, {"enabled": True})
        demo.staff("POST", f"{server.path}/resend", {})
        until("what had failed", lambda: server.of(order) == ["order.paid"] and server.now()["failed"] == 0)


def nothing_is_lost_with_the_leader(demo: Demo) -> None:
    """One order's changes wait for a retry, in order, while the others pass. A reader of the feed goes from node to node."""
    after, read = demo.staff("GET", "/api/v1/changes/snapshot?limit=1")["after"], []
    with Receiver(demo, ["order.*", "ticket.*"]) as server:
        server.answer = lambda change: 500 if change["subject"] == server.asked[0]["subject"] else 200
        stuck = buy(demo)
        until("the first attempt", lambda: server.asked)
        orders = [buy(demo)]
        until("the other order", lambda: server.of(orders[0]) == SALE)
        status = demo.cluster()
        leader = next(node["public_url"].rstrip("/") for node in status["nodes"] if node["id"] == status["leader"])
        nodes = {node["url"].rstrip("/"): node["pid"] for node in demo.told["nodes"]}
        demo.url = leader
        first = demo.staff("GET", f"/api/v1/changes?after={after}&limit=3&types=order.*,ticket.*")
        after, read = first["next"], first["items"]
        os.kill(nodes.pop(leader), signal.SIGKILL)
        demo.url = next(iter(nodes))
        until("another leader", lambda: demo.cluster()["leader"] != status["leader"])
        expect({"order.placed"}, {one["type"] for one in server.asked if one["subject"] == stuck}, "what was tried of the first order")
        server.answer = lambda _: 200
        orders += [stuck, buy(demo)]
        until("every sale", lambda: all(server.of(order) == SALE for order in orders))
        for url in list(nodes) * 2:
            demo.url = url
            page = demo.staff("GET", f"/api/v1/changes?after={after}&limit=3&types=order.*,ticket.*&wait=5")
            after, read = page["next"], read + page["items"]
            if not page["more"]:
                break
        expect(sorted({change["id"] for change in server.taken}), [change["id"] for change in read], "the feed and the webhook")


def private_addresses_are_refused(demo: Demo, tls: tuple[str, str]) -> None:
    """Also when a name, or an unusual way to write an address, leads there."""
    for host in ["localhost", "127.1", "2130706433"]:
        with Receiver(demo, ["*"], host, tls) as server:
            expect((True, []), ("private address" in server.test()["error"], server.asked), host)


with tempfile.TemporaryDirectory(prefix="usher-changes-") as folder, Demo(os.path.join(folder, "demo"), nodes=3) as running:
    files = certificate(folder)
    children = [restarted(node, {"SSL_CERT_FILE": files[0]}) for node in running.told["nodes"]]
    try:
        a_server_that_hangs_delays_no_other(running, files)
        responses_are_judged(running, files)
        nothing_is_lost_with_the_leader(running)
        # The dead one first, or there would be no majority.
        for node in sorted(running.told["nodes"], key=lambda node: not is_over(node["pid"])):
            children.append(restarted(node, {"USHER_WEBHOOKS__ALLOWED_NETWORKS": "[]"}))
        private_addresses_are_refused(running, files)
        print("webhooks arrived signed, in order and complete, and the feed had the same changes")
    finally:
        kill_all(children)
