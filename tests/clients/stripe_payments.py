#!/usr/bin/env python3
"""Three nodes take payments through a stand-in for Stripe (fake_stripe.py) while a fifth of the calls fail or lose
their answer and the leader is killed. One organization uses the cluster's account and two have their own: one of them
goes live in the middle, and the other replaces its key. Afterwards every order must be final, and every account must
agree with Usher on the money.
Usage: stripe_payments.py USHER [ORDERS]. Needs: localstripe, stripe. Run by `cargo xtask nightly stripe`."""

import collections
import concurrent.futures
import contextlib
import http.client
import json
import os
import random
import re
import secrets
import subprocess
import sys
import tempfile
import time

import stripe
from demo import USHER, call, expect, free_port, raw, until
from fake_stripe import BAD_CARD, GOOD_CARD, FakeStripe

ORDERS = int(sys.argv[2]) if len(sys.argv) > 2 else 27
PRICE = 1_999
# Without a webhook, Usher asks about a payment whenever the order's age has doubled, and a busy machine makes orders old.
ASKED_WITHIN_S = 180
# What buyers do, in turn, and how their orders must end.
ENDS = {
    "abandons": "failed",
    "pays": "paid",
    "pays_at_the_second_try": "paid",
    "returns_a_ticket": "partly_refunded",
    "cancels": "cancelled",
    "pays_while_cancelling": "cancelled",
    "pays_by_token": "paid",
    "has_a_token_declined": "cancelled",
    "has_a_refund_fail": "refunded",
}


def private(folder, name, text):
    path = os.path.join(folder, name)
    with open(os.open(path, os.O_WRONLY | os.O_CREAT, 0o600), "w") as file:
        file.write(text + "\n")
    return path


class Node:
    """Not one of the demo's, which takes longer to fill than this whole test."""

    def __init__(self, folder, port, shared):
        self.url, self.log = f"http://127.0.0.1:{port}", os.path.join(folder, f"{port}.log")
        own = f"""
            node.data_dir = "{folder}/{port}"
            http.listen = "127.0.0.1:{port}"
            peers.listen = "127.0.0.1:{port + 100}"
        """
        self.config = private(folder, f"{port}.toml", own + shared)
        self.child = None

    def start(self, env=None):
        def answers():
            expect(None, self.child.poll(), f"the exit code of a node that logged {open(self.log).read()}")
            try:
                return raw("GET", self.url + "/healthz")
            except OSError:
                return None

        with open(self.log, "a") as log:
            self.child = subprocess.Popen([USHER, "node", "--config", self.config], stderr=log, env=env)
        until("a node", answers)

    def kill(self):
        if self.child:
            self.child.kill()
            self.child.wait()


class Shop:
    """An organization, its buyers, and the account that its next order is paid to."""

    def __init__(self, run, id, key, fake):
        self.run, self.id, self.key, self.fake = run, id, key, fake
        # While the owner is switching, an order may go to either account.
        self.next = fake
        # For each order, how it must end and the account that it is paid to.
        self.expected = {}

    def ask(self, method, path, body=None):
        return self.run.ask(method, path, body, self.key)

    def connect(self, fake):
        settings = self.ask("POST", "/api/v1/stripe/keys", {"mode": fake.mode, "secret_key": fake.key, "webhook_secret": fake.secret})
        fake.hook = settings["webhook_url"].removeprefix(self.run.home)
        fake.connect(self.run.urls)

    def switch_to(self, fake):
        self.next = fake
        self.ask("PUT", "/api/v1/stripe/mode", {"mode": fake.mode})
        self.fake = fake

    def replace_key(self):
        key = self.fake.new_key()
        self.ask("POST", "/api/v1/stripe/keys", {"mode": self.fake.mode, "secret_key": key})
        self.fake.replace_key(key)

    def showtimes(self, capacity=2 * ORDERS + 20):
        venue = self.ask("POST", "/api/v1/venues", {"name": "Hall", "zone": "Europe/Vienna"})
        area = {"area_id": "GA", "name": "Floor", "capacity": capacity, "category": "All", "shape": "rectangle"}
        zones = [{"name": "Hall", "zone_id": "H", "rows": [], "areas": [area]}]
        plan = {"name": "Hall", "size": {"width": 9, "height": 9}, "categories": [{"name": "All"}], "zones": zones}
        plan = self.ask("POST", f"/api/v1/venues/{venue['id']}/plans", plan)
        event = self.ask("POST", "/api/v1/events", {"title": "Romeo & Julia = Θέατρο", "state": "published"})
        tier = {"id": "t", "name": "All", "price": {"amount": PRICE, "currency": "EUR"}, "categories": ["All"]}
        date = {"plan": plan["id"], "zone": "Europe/Vienna", "state": "on_sale", "price_tiers": [tier]}
        path = f"/api/v1/events/{event['id']}/showtimes"
        self.usual = self.ask("POST", path, date | {"starts_at": "2099-01-01T18:30:00Z"})["id"]
        self.hurried = self.ask("POST", path, date | {"starts_at": "2099-01-02T18:30:00Z", "payment_time_seconds": 10})["id"]

    def order(self, id, what, ready):
        def look():
            order = self.ask("GET", f"/api/v1/orders/{id}")
            return order if ready(order) else time.sleep(0.2)

        try:
            return until(f"{what} of {id}", look, ASKED_WITHIN_S)
        except SystemExit:
            print(self.ask("GET", f"/api/v1/orders/{id}"), self.all("/api/v1/tasks?"), file=sys.stderr)
            raise

    def buy(self, how, silent=False):
        showtime = self.hurried if how == "abandons" else self.usual
        hold = self.ask("POST", f"/api/v1/showtimes/{showtime}/holds", {"areas": [{"area": "GA", "quantity": 2}]})
        payment = {"method": "stripe"} | {
            "pays": {"return_url": f"{self.run.home}/c/{hold['id']}"},
            "pays_by_token": {"token": GOOD_CARD},
            "has_a_token_declined": {"token": BAD_CARD},
        }.get(how, {})
        buyer, before = {"name": "Ada", "email": f"{hold['id']}@example.org"}, self.fake
        order = self.ask("POST", "/api/v1/orders", {"holds": [hold["id"]], "buyer": buyer, "payment": payment})
        id, fake = order["id"], self.next if order.get("stripe_account") == self.next.id else before
        self.expected[id] = ENDS[how], fake
        if how in ("abandons", "pays_by_token"):
            return id
        if silent:
            fake.silent.add(id)
        shown = "declined" if how == "has_a_token_declined" else "page"
        session = self.order(id, f"the {shown}", lambda order: order["payments"][0].get(shown))["payments"][0]["reference"]
        if how == "pays_while_cancelling":
            fake.racing[id] = "card"
        if ENDS[how] == "cancelled":
            self.ask("POST", f"/api/v1/orders/{id}/cancel", {})
            return id
        if how == "pays_at_the_second_try":
            expect(None, fake.pay(session, BAD_CARD), "a declined card")
        back = payment.get("return_url", self.run.home + "/")
        expect(back + "?redirect_status=succeeded", fake.pay(session), "where the buyer returns")
        if ENDS[how] != "paid":
            self.refund(id, how)
        return id

    def refund(self, id, how):
        order, fake = self.order(id, "the tickets", lambda order: order["state"] == "paid"), self.expected[id][1]
        self.expected[id] = ENDS[how], fake
        if how == "returns_a_ticket":
            self.ask("POST", f"/api/v1/orders/{id}/refunds", {"tickets": [order["tickets"][0]["id"]]})
            return
        fake.slow_refunds.add(id)
        self.ask("POST", f"/api/v1/orders/{id}/refunds", {})

        def wait_for(state):
            self.order(id, f"a refund that is {state}", lambda order: [r["state"] for r in order["refunds"]] == [state])

        wait_for("sent")
        refund = next(refund["id"] for refund in list(fake.refunds.values()) if refund["metadata"]["order"] == id)
        fake.end_refund(refund, "succeeded")
        wait_for("done")
        fake.end_refund(refund, "failed")
        wait_for("failed")
        task = until("the task for staff", lambda: [t for t in self.all("/api/v1/tasks?state=trouble&") if t["order"] == id])
        self.ask("POST", f"/api/v1/tasks/{task[0]['id']}/retry")

    def all(self, path):
        items, cursor = [], ""
        while True:
            page = self.ask("GET", f"{path}limit=100&consistency=linearizable{cursor}")
            items += page["items"]
            if not page.get("next_cursor"):
                return items
            cursor = f"&cursor={page['next_cursor']}"

    def wait_for_the_end(self):
        for id in self.expected:
            self.order(id, "the end", lambda order: order["state"] != "pending")
        until("the end of all tasks", lambda: not self.all("/api/v1/tasks?"), ASKED_WITHIN_S)

    def compare(self):
        """Returns a paid order and its payment intent."""
        fake = self.fake
        paid = self.buy("pays")
        session = self.order(paid, "the tickets", lambda order: order["state"] == "paid")["payments"][0]["reference"]
        agreed = self.run.at_stripe(self, "compare", "--stripe")
        said = agreed.communicate()[0]
        expect((0, True), (agreed.returncode, "matches" in said), f"comparing: {said}")
        intent = fake.sessions[session]["payment_intent"]
        fake.create_refund({"payment_intent": intent, "amount": 100, "metadata": {}})
        self.order(paid, "a refund made in Stripe's Dashboard", lambda order: order["balance"]["charged_back"]["amount"] == 100)
        expect(True, paid in [one["order"] for one in self.all("/api/v1/disputes?state=to_do&")], "the order is to do")
        expect(0, self.run.at_stripe(self, "compare", "--stripe").wait(), "comparing after it is booked")
        return paid, intent

    def dispute(self, order, intent):
        dispute = {"id": "du_1", "object": "dispute", "payment_intent": intent, "amount": PRICE, "currency": "eur", "metadata": {}}
        dispute |= {"reason": "fraudulent", "created": int(time.time()), "evidence_details": {"due_by": 4_000_000_000}}
        for kind, status, listed in [("created", "needs_response", [order]), ("closed", "lost", [])]:
            self.fake.event(f"charge.dispute.{kind}", dispute | {"status": status})
            self.order(order, f"a dispute that is {status}", lambda order: order["disputes"][0]["state"] == status and len(order["disputes"]) == 2)
            expect(listed, [one["order"] for one in self.all("/api/v1/disputes?state=open&")], "open disputes")


class Run:
    def __init__(self, folder, fakes):
        self.folder, self.fakes, self.fake, self.key = folder, fakes, fakes[0], ""
        port = free_port((1, 2, 100, 101, 102))
        self.home = f"http://127.0.0.1:{port}"
        shared = f"""
            http.public_urls = ["{self.home}"]
            cluster.secret_file = "{private(folder, "cluster.secret", secrets.token_hex(32))}"
            cluster.election_min_ms = 1000
            cluster.election_max_ms = 2000
            rates = {{ address = [0, 1], holds = [0, 1], look_ups = [0, 1], caller = [0, 1], organization = [0, 1] }}
            [payments]
            provider = "stripe"
            provider_key_file = "{private(folder, "key", self.fake.key)}"
            webhook_secret_file = "{private(folder, "webhook.secret", self.fake.secret)}"
            own_accounts = true
            stripe_url = "{self.fake.url}"
        """
        self.nodes = [Node(folder, port + n, shared) for n in range(3)]
        self.urls = [node.url for node in self.nodes]

    def start(self):
        first, *others = self.nodes
        for node in self.nodes:
            node.start()
        founded = json.loads(self.usher("cluster", "init", "--json", "--config", first.config).communicate()[0])
        self.key, urls = founded["key"], self.urls[:]
        self.urls[:] = [first.url]
        self.fake.connect(self.urls)
        self.shops = [Shop(self, founded["organization"], self.key, self.fake)]
        _, testing, live, other = self.fakes
        for own in [[testing, live], [other]]:
            made = self.ask("POST", "/api/v1/organizations", {"name": "Theatre"})
            shop = Shop(self, made["id"], made["key"], self.fake)
            for fake in own:
                shop.connect(fake)
            shop.switch_to(own[-1])
            self.shops.append(shop)
        # A node looks for strays when it becomes the leader.
        strays = [plant_strays(shop.fake, shop.id) for shop in self.shops[:2]]
        first.kill()
        first.start()
        until("the end of stray payments", lambda: all(are_ended() for are_ended in strays))
        for node in others:
            joined = self.usher("cluster", "join", "--config", node.config)
            said = joined.communicate()[0]
            expect(0, joined.returncode, f"joining: {said}")
        self.urls[:] = urls
        doctor = self.usher("doctor", "--config", first.config).communicate()[0]
        expect(True, "Stripe in test mode" in doctor, f"what the doctor says: {doctor}")
        for shop in self.shops:
            shop.showtimes()

    def ask(self, method, path, body=None, key=None):
        """Asks any node that is alive until one answers, as staff."""
        headers = {"authorization": f"Bearer {key or self.key}"}
        if method == "POST":
            headers["idempotency-key"] = secrets.token_hex(16)

        def attempt():
            try:
                status, answer = call(method, random.choice(self.urls) + path, body, headers)
            except (OSError, http.client.HTTPException):
                return None
            if status >= 500 or status == 429 or (status == 404 and method == "GET"):
                return None
            expect(True, status < 300, f"{method} {path}: {status} {answer}")
            return [answer]

        return until(f"{method} {path}", attempt)[0]

    def usher(self, *args, key=None):
        env = {**os.environ, "USHER_SERVER": self.urls[0], "USHER_KEY": key or self.key}
        return subprocess.Popen([USHER, *args], env=env, stdout=subprocess.PIPE, stderr=subprocess.STDOUT, text=True)

    def at_stripe(self, shop, command, *args):
        key_file = private(self.folder, f"{shop.fake.id}.key", shop.fake.key)
        return self.usher("payments", command, "--provider", shop.fake.url, "--provider-key-file", key_file, *args, key=shop.key)

    def kill_the_leader(self):
        def leader():
            status = self.ask("GET", "/api/v1/cluster")
            return next((node["public_url"].rstrip("/") for node in status["nodes"] if node["id"] == status["leader"]), None)

        url = until("a leader", leader)
        next(node for node in self.nodes if node.url == url).kill()
        self.urls.remove(url)

    def sell(self):
        _, switching, rotating = self.shops
        earlier = [(shop, shop.buy("pays")) for shop in (switching, rotating)]
        for fake in self.fakes:
            fake.failing = 0.2
        with concurrent.futures.ThreadPoolExecutor(12) as buyers:
            # Each way to buy comes to each shop.
            turns = [(self.shops[(n + n // len(ENDS)) % 3], list(ENDS)[n % len(ENDS)]) for n in range(ORDERS)]
            bought = [buyers.submit(shop.buy, how) for shop, how in turns]
            try:
                for buyer in bought[: ORDERS // 3]:
                    buyer.result()
                switching.switch_to(self.fakes[1])
                rotating.replace_key()
                self.kill_the_leader()
                for shop in self.shops:
                    # No webhook tells of this payment: the new leader has to ask.
                    shop.buy("pays", silent=True)
                for shop, id in earlier:
                    shop.refund(id, "has_a_refund_fail")
                for buyer in bought:
                    buyer.result()
            finally:
                buyers.shutdown(cancel_futures=True)
        for fake in self.fakes:
            fake.failing = 0
        for shop in self.shops:
            shop.wait_for_the_end()

    def check_both_sides(self):
        """By localstripe's own records, without Usher's code for comparing."""
        captured, refunded = collections.defaultdict(list), collections.Counter()
        for fake in self.fakes:
            for id in list(fake.intents):
                intent = fake.intent(id)
                expect(False, intent["status"] == "requires_capture", f"money that is still blocked in {id}")
                if intent["status"] == "succeeded":
                    captured[intent["metadata"]["order"], fake.id].append(intent["amount"])
            for refund in fake.refunds.values():
                refunded[refund["metadata"]["order"], fake.id] += refund["amount"] * (refund["status"] != "failed")
        for shop in self.shops:
            orders = {order["id"]: order for order in shop.all("/api/v1/orders?")}
            for id, (state, fake) in shop.expected.items():
                order = orders[id]
                valid = sum(ticket["state"] == "valid" for ticket in order["tickets"])
                charges = [] if state in ("failed", "cancelled") else [2 * PRICE]
                expect((state, charges), (order["state"], captured.pop((id, fake.id), [])), f"state and charges of {id}")
                expect(valid * PRICE, sum(charges) - refunded[id, fake.id], f"the money kept for {id}")
                session = fake.sessions.get(order["payments"][0].get("reference"), {})
                expect(False, session.get("status") == "open", f"a page that still takes money for {id}")
        expect({}, dict(captured), "charges without an order, or at another account than the order's")

    def signatures(self):
        def send(fake, body, header):
            return call("POST", self.urls[0] + fake.hook, body.encode(), {"stripe-signature": header})

        body, sign = json.dumps({"type": "ping"}), stripe.WebhookSignature.generate_signature_header
        for fake, other in [(self.fake, self.fakes[1]), (self.fakes[1], self.fakes[3])]:
            for what, status, header in [
                ("a good signature after a bad one", 200, sign(body, fake.secret).replace(",", f",v1={'0' * 64},")),
                ("another account's secret", 401, sign(body, other.secret)),
                ("another body", 401, sign(body + " ", fake.secret)),
                ("six minutes old", 401, sign(body, fake.secret, int(time.time()) - 360)),
                ("no signature", 401, ""),
            ]:
                expect(status, send(fake, body, header)[0], what)
        # Every account properly signs an event about an order of one of them.
        shop = self.shops[1]
        session = shop.fake.sessions[shop.order(shop.buy("pays"), "the tickets", lambda order: order["tickets"])["payments"][0]["reference"]]
        for fake in self.fakes:
            body = json.dumps({"type": "checkout.session.completed", "livemode": fake.mode == "live", "data": {"object": session}})
            expect((200, {"known": fake is shop.fake}), send(fake, body, sign(body, fake.secret)), "whose webhook counts")

    def secrets_stay_secret(self):
        logs = "".join(open(node.log).read() for node in self.nodes)
        expect(True, "Stripe in test mode" in logs, "the warning in the log")
        for folder, _, names in os.walk(self.folder):
            for path in (os.path.join(folder, name) for name in names if folder != self.folder or name.endswith(".log")):
                with contextlib.suppress(FileNotFoundError), open(path, "rb") as file:
                    expect(None, re.search(rb"(sk_test|sk_live|whsec)_[0-9a-f]{32}", file.read()), f"a secret in {path}")

    def owners_trial(self):
        trial, said = self.at_stripe(self.shops[0], "try-stripe"), ""
        for line in trial.stdout:
            said += line
            if line.startswith(self.fake.url):
                self.fake.pay(line.strip().rsplit("/", 1)[1])
        expect((0, 6), (trial.wait(), said.count("ok  ")), f"try-stripe: {said}")
        steps = self.shops[1].ask("POST", "/api/v1/stripe/test-payment", {"amount": {"amount": 1_000, "currency": "EUR"}})["steps"]
        expect([{"step": step} for step in ("page", "release", "decline", "refund", "methods")], steps, "the test payment")

    def going_live(self):
        shop = self.shops[1]
        expect(True, shop.ask("GET", "/api/v1/stripe")["test_sales"] > 0, "the test sales that would be voided")
        shop.switch_to(self.fakes[2])

        def valid_tickets():
            orders = [order for order in shop.all("/api/v1/orders?") if order.get("test")]
            return [ticket for order in orders for ticket in order["tickets"] if ticket["state"] == "valid"]

        until("the end of the test sales", lambda: not valid_tickets())


def plant_strays(fake, organization):
    """Payments of orders that a restored backup lacks, behind more than a page of another shop's."""

    def session(metadata):
        price = {"price_data": {"unit_amount": 500, "currency": "eur"}}
        data = {"capture_method": "manual", "metadata": metadata}
        return fake.create_session({"line_items": {"0": price}, "metadata": metadata, "payment_intent_data": data}, 3_600)["id"]

    unknown = {"organization": organization, "order": "ord_" + organization.split("_")[1]}
    unpaid, authorized, foreign = session(unknown), session(unknown), [session({}) for _ in range(120)]
    fake.silent.add(unknown["order"])
    fake.pay(authorized)

    def are_ended():
        blocked = fake.intent(fake.sessions[authorized]["payment_intent"])
        expect({"open"}, {fake.sessions[id]["status"] for id in foreign}, "another shop's sessions")
        return (fake.sessions[unpaid]["status"], blocked["status"]) == ("expired", "canceled")

    return are_ended


def main(folder):
    shared = FakeStripe(folder)
    fakes = [shared, *(FakeStripe(folder, mode, shared) for mode in ("test", "live", "live"))]
    run = Run(folder, fakes)
    try:
        run.start()
        run.sell()
        run.check_both_sides()
        for shop in run.shops:
            shop.dispute(*shop.compare())
        run.signatures()
        run.owners_trial()
        run.going_live()
        run.secrets_stay_secret()
    finally:
        for node in run.nodes:
            node.kill()
        for fake in fakes:
            fake.close()
        for mistake in shared.mistakes[:5]:
            print(mistake, file=sys.stderr)
    expect(0, len(shared.mistakes), "requests and webhooks that went wrong")
    ends = collections.Counter(state for shop in run.shops for state, _ in shop.expected.values())
    print(f"Usher and Stripe's stand-in agree on {ends.total()} orders: {dict(ends)}; {dict(shared.counts)}")


if __name__ == "__main__":
    with tempfile.TemporaryDirectory(prefix="usher-stripe-") as folder:
        main(folder)
