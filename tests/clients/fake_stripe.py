"""A stand-in for Stripe on the loopback interface. Not run by itself.

localstripe keeps the payment intents, charges and refunds. This file sits in front of it and adds what it lacks:
Checkout Sessions, idempotency keys, lists that are newest first, refunds that take time, disputes, some fields, states
and events, and failures on purpose. Every request is checked against the parameter types in Stripe's own library, which
are generated from its OpenAPI document."""

import collections
import functools
import http.client
import http.server
import json
import random
import re
import secrets
import subprocess
import sys
import threading
import time
import typing
import urllib.parse

import stripe
import typing_extensions
from demo import call, free_port, raw, until
from stripe import params
from stripe.params import checkout

GOOD_CARD, BAD_CARD = "pm_card_visa", "pm_card_chargeCustomerFail"
# localstripe's own command listens on every interface and saves its state to a fixed path. This keeps it in memory.
LOCALSTRIPE = """
import sys
from aiohttp import web
from localstripe import resources, server
resources.Store.dump_to_disk = lambda self: None
web.run_app(server.app, host="127.0.0.1", port=int(sys.argv[1]), print=None)
"""


class Refusal(Exception):
    def __init__(self, status, message, kind="invalid_request_error", **more):
        self.status, self.body = status, {"error": {"type": kind, "message": message, **more}}


def nested(form):
    """`a[b][0]=c` as {"a": {"b": {"0": "c"}}}."""
    tree = {}
    for name, value in urllib.parse.parse_qsl(form, keep_blank_values=True):
        *path, last = re.findall(r"[^\[\]]+", name)
        at = tree
        for part in path:
            at = at.setdefault(part, {})
        at[last] = value
    return tree


@functools.cache
def fields_of(kind):
    # The library imports these names only for type checkers.
    names = {"StripeContext": stripe.StripeContext, "Mapping": typing.Mapping}
    return typing_extensions.get_type_hints(kind, localns=names)


def fits(value, kind):
    """Whether a decoded form has a type of Stripe's library."""
    origin, args = typing.get_origin(kind), typing.get_args(kind)
    if typing_extensions.is_typeddict(kind):
        fields = fields_of(kind)
        known = isinstance(value, dict) and kind.__required_keys__ <= value.keys() <= fields.keys()
        return known and all(fits(value[name], fields[name]) for name in value)
    if origin in (list, dict):
        is_shaped = isinstance(value, dict) and (origin is dict or all(map(str.isdigit, value)))
        return is_shaped and all(fits(item, args[-1]) for item in value.values())
    if origin in (typing.Literal, typing_extensions.Literal):
        return value in args
    if args:
        # The library lets any text pass beside its listed values, for those of later versions.
        is_listed = any(isinstance(listed, str) and listed for one in args for listed in typing.get_args(one))
        return any(fits(value, one) for one in args if not (is_listed and one is str))
    return isinstance(value, str) and {int: value.isdigit(), bool: value in ("true", "false")}.get(kind, kind is str)


def page(url, items, form, show):
    """`items` are ids, oldest first."""
    items = list(reversed(items))
    start = items.index(form["starting_after"]) + 1 if "starting_after" in form else 0
    end = start + int(form.get("limit", 10))
    return {"object": "list", "url": url, "has_more": end < len(items), "data": [show(id) for id in items[start:end]]}


def created_since(objects, form):
    """The ids that pass the filter `created[gte]`, if there is one."""
    return [id for id, one in objects.items() if one["created"] >= int(form.get("created", {}).get("gte", 0))]


class FakeStripe:
    """One account in one mode, with a localstripe of its own. Accounts `beside` another share its address."""

    def __init__(self, folder, mode="test", beside=None):
        self.mode, self.id, self.secret = mode, "acct_" + secrets.token_hex(8), "whsec_" + secrets.token_hex(16)
        self.hook = "/api/v1/payments/webhook"
        self.lock = threading.RLock()
        self.sessions, self.forms, self.intents, self.refunds, self.stored = {}, {}, {}, {}, {}
        self.nodes = []
        # How far the clocks of the nodes have been moved, so that they accept the signatures of webhooks.
        self.clock_offset_s = 0
        # The share of calls and webhooks that go wrong.
        self.failing = 0
        # Orders whose buyer pays just as the session is expired, with the method; that get no webhooks; whose first refund
        # stays pending.
        self.racing, self.silent, self.slow_refunds = {}, set(), set()
        self.charges_enabled, self.has_balance, self.may_read_disputes = True, True, True
        # The message with which every session is refused; a parameter that is refused, unless it is only about cards.
        self.refusing, self.invalid_parameter = None, None
        self.refused_method = None
        # By request, the next calls that end in a stored 500: for each, whether its work is done nevertheless.
        self.server_errors = {}
        # Calls a second, for "all" and for each "endpoint", and the times of recent calls.
        self.limits, self.recent = {}, collections.defaultdict(collections.deque)
        self.session_of_order, self.transactions, self.disputes = {}, {}, {}
        self.counts, self.mistakes = (beside.counts, beside.mistakes) if beside else (collections.Counter(), [])
        self.start(folder)
        self.server = beside.server if beside else Server(self.mistakes)
        self.url = f"http://127.0.0.1:{self.server.server_port}"
        self.key = self.new_key()

    def start(self, folder):
        port = free_port()
        self.local_url = f"http://127.0.0.1:{port}"
        self.child = subprocess.Popen([sys.executable, "-c", LOCALSTRIPE, str(port)], cwd=folder)

    def new_key(self):
        key = f"sk_{self.mode}_{secrets.token_hex(16)}"
        self.server.accounts[key] = self
        return key

    def replace_key(self, key):
        del self.server.accounts[self.key]
        self.key = key

    def connect(self, nodes):
        def answers():
            try:
                relay = {"url": f"{self.url}/relay/{self.secret}", "secret": self.secret}
                return raw("POST", self.local_url + "/_config/webhooks/1", relay)
            except OSError:
                return None

        self.nodes = nodes
        until("localstripe", answers)

    def close(self):
        self.nodes = []
        self.child.kill()
        self.child.wait()

    def local(self, method, path, body=None):
        status, answer = call(method, self.local_url + path, body, {"authorization": "Bearer sk_test_local"})
        if status != 200:
            raise Refusal(status, answer["error"].get("message", ""))
        return answer

    # Webhooks

    def event(self, kind, of):
        if of["metadata"].get("order") not in self.silent:
            event = {"id": "evt_" + secrets.token_hex(8), "object": "event", "type": kind, "created": int(time.time())}
            event |= {"livemode": self.mode == "live", "pending_webhooks": 1, "data": {"object": of}}
            threading.Thread(target=self.deliver, args=(json.dumps(event),), daemon=True).start()

    def deliver(self, body, signature=None):
        """Until a node takes it. Some arrive late, and so out of order, and some twice."""
        if random.random() < self.failing:
            time.sleep(random.random() * 2)
        while nodes := self.nodes:
            now = int(time.time()) + self.clock_offset_s
            headers = {"stripe-signature": signature or stripe.WebhookSignature.generate_signature_header(body, self.secret, now)}
            try:
                status, _, answer = raw("POST", random.choice(nodes) + self.hook, body.encode(), headers)
            except (OSError, http.client.HTTPException):
                status = 503
            if status == 200 and random.random() >= self.failing:
                self.counts["webhooks signed by localstripe" if signature else "webhooks signed by Stripe's library"] += 1
                return
            if status in (400, 401):
                self.mistakes.append(f"a webhook was refused: {answer} {body}")
                return
            time.sleep(0.3)

    def relay(self, body, signature):
        """An event of localstripe's. It goes on untouched, unless Usher needs the amounts or the mode that it lacks."""
        event = json.loads(body)
        intent = event["data"]["object"]
        if "flow" in intent["metadata"] or self.mode == "live":
            self.event(event["type"], self.completed(intent))
        else:
            threading.Thread(target=self.deliver, args=(body, signature), daemon=True).start()

    # Payment intents

    @staticmethod
    def completed(intent):
        """localstripe's payment intent with today's fields."""
        intent = {name: value for name, value in intent.items() if name not in ("charges", "invoice")}
        if error := intent["last_payment_error"]:
            intent["last_payment_error"] = error | {"type": "card_error"}
        return intent | {
            "latest_charge": (intent["latest_charge"] or {}).get("id"),
            "amount_capturable": intent["amount"] * (intent["status"] == "requires_capture"),
            "amount_received": intent["amount"] * (intent["status"] == "succeeded"),
            "confirmation_method": "automatic",
            "payment_method_types": ["card"],
        }

    def intent(self, id):
        return self.completed(self.local("GET", f"/v1/payment_intents/{id}"))

    def authorize(self, amount, currency, card, data, session=None):
        new = {"amount": amount, "currency": currency, "payment_method": card}
        id = self.local("POST", "/v1/payment_intents", new | {name: data[name] for name in ("capture_method", "metadata")})["id"]
        self.intents[id] = session
        try:
            self.local("POST", f"/v1/payment_intents/{id}/confirm", {})
        except Refusal as refusal:
            raise Refusal(refusal.status, "Your card was declined.", "card_error", payment_intent=self.intent(id)) from None
        intent = self.intent(id)
        if intent["status"] == "requires_capture":
            self.event("payment_intent.amount_capturable_updated", intent)
        return intent

    def create_intent(self, form):
        return self.authorize(form["amount"], form["currency"], form["payment_method"], form)

    def capture(self, form, id):
        # localstripe would capture a cancelled one.
        if self.intent(id)["status"] != "requires_capture":
            raise Refusal(400, "It cannot be captured.", code="payment_intent_unexpected_state")
        return self.completed(self.local("POST", f"/v1/payment_intents/{id}/capture", {}))

    def cancel(self, form, id):
        if self.intents[id] and self.intent(id)["status"] != "requires_capture":
            raise Refusal(400, "It belongs to a Checkout Session and is not authorized.")
        intent = self.completed(self.local("POST", f"/v1/payment_intents/{id}/cancel", {}))
        self.event("payment_intent.canceled", intent)
        return intent

    def list_intents(self, form):
        return page("/v1/payment_intents", self.intents, form, self.intent)

    # Checkout Sessions

    def session(self, form, id):
        if id not in self.sessions:
            raise Refusal(404, "No such session.", code="resource_missing")
        session = dict(self.sessions[id])
        if session["payment_intent"] and any(path.endswith("payment_intent") for path in form.get("expand", {}).values()):
            session["payment_intent"] = self.intent(session["payment_intent"])
        return session

    def open_session(self, form):
        """As on an account that has Managed Payments on by default."""
        if form.get("managed_payments") != {"enabled": "false"}:
            raise Refusal(400, "Adaptive Pricing must be enabled under Managed Payments.", param="adaptive_pricing[enabled]")
        if self.refusing:
            raise Refusal(400, self.refusing)
        if self.invalid_parameter in form and list(form[self.invalid_parameter]) != ["card"]:
            raise Refusal(400, "Invalid parameter.", param=self.invalid_parameter)
        if self.refused_method in form["payment_method_options"]:
            raise Refusal(400, "Invalid parameter.", param=f"payment_method_options[{self.refused_method}]")
        return self.create_session(form)

    def create_session(self, form, age_s=0):
        id, price = "cs_test_" + secrets.token_hex(16), form["line_items"]["0"]["price_data"]
        created = int(time.time()) - age_s
        self.forms[id] = form
        self.sessions[id] = {
            "id": id, "object": "checkout.session", "mode": "payment", "status": "open", "payment_status": "unpaid",
            "amount_total": int(price["unit_amount"]), "currency": price["currency"], "payment_intent": None,
            "created": created, "expires_at": created + 86_400, "livemode": self.mode == "live", "metadata": form["metadata"],
            "url": f"{self.url}/pay/{id}", "success_url": form.get("success_url"), "cancel_url": form.get("cancel_url"),
            "payment_method_types": ["card"], "automatic_tax": {"enabled": False}, "custom_fields": [], "custom_text": {},
            "shipping_options": [],
        }
        self.session_of_order[form["metadata"].get("order")] = id
        return dict(self.sessions[id])

    def pay(self, id, card=GOOD_CARD, method="card"):
        """The buyer on Stripe's page. Returns where they are sent, if the payment worked."""
        with self.lock:
            session = self.sessions[id]
            if session["status"] != "open":
                return None
            options = self.forms[id].get("payment_method_options", {}).get(method, {})
            data = {"capture_method": "automatic"} | self.forms[id]["payment_intent_data"] | options
            try:
                intent = self.authorize(session["amount_total"], session["currency"], card, data, id)
            except Refusal as refusal:
                session["payment_intent"] = refusal.body["error"]["payment_intent"]["id"]
                return None
            session.update(status="complete", url=None, payment_intent=intent["id"])
            session["payment_status"] = "paid" if intent["status"] == "succeeded" else "unpaid"
            self.event("checkout.session.completed", dict(session))
            return session["success_url"]

    def expire(self, form, id):
        session = self.sessions[id]
        if (method := self.racing.get(session["metadata"].get("order"))) and self.pay(id, method=method):
            self.counts["payments that beat an expiry"] += 1
        if session["status"] != "open":
            raise Refusal(400, "Only an open session can be expired.")
        session.update(status="expired", url=None)
        self.event("checkout.session.expired", dict(session))
        return dict(session)

    def list_sessions(self, form):
        return page("/v1/checkout/sessions", created_since(self.sessions, form), form, lambda id: self.session(form, id))

    # Refunds

    def create_refund(self, form):
        # Nothing stops a second refund here: the test must see it if Usher asks for one.
        refund = self.local("POST", "/v1/refunds", form)
        refund = {name: value for name, value in refund.items() if name not in ("date", "livemode")}
        if form["metadata"].get("order") in self.slow_refunds and form["metadata"]["attempt"] == "0":
            refund["status"] = "pending"
        if not self.has_balance:
            refund |= {"status": "pending", "pending_reason": "insufficient_funds"}
        self.refunds[refund["id"]] = refund
        self.event("refund.created", dict(refund))
        return dict(refund)

    def end_refund(self, id, status):
        with self.lock:
            self.refunds[id] |= {"status": status} | ({"failure_reason": "declined"} if status == "failed" else {})
            self.event("refund.failed" if status == "failed" else "refund.updated", dict(self.refunds[id]))

    def list_refunds(self, form):
        ids = [id for id in created_since(self.refunds, form) if form.get("payment_intent") in (None, self.refunds[id]["payment_intent"])]

        def show(id):
            is_expanded = "data.payment_intent" in form.get("expand", {}).values()
            return self.refunds[id] | ({"payment_intent": self.intent(self.refunds[id]["payment_intent"])} if is_expanded else {})

        return page("/v1/refunds", ids, form, show)

    # Disputes

    def open_dispute(self, intent):
        with self.lock:
            id, paid = "du_" + secrets.token_hex(8), self.intent(intent)
            self.disputes[id] = {
                "id": id, "object": "dispute", "status": "needs_response", "reason": "fraudulent", "payment_intent": intent,
                "charge": paid["latest_charge"], "amount": paid["amount"], "currency": paid["currency"], "metadata": {},
                "created": int(time.time()), "evidence_details": {"due_by": 4_000_000_000}, "livemode": self.mode == "live",
            }
            self.event("charge.dispute.created", dict(self.disputes[id]))
            return id

    def close_dispute(self, id, status):
        with self.lock:
            self.disputes[id]["status"] = status
            self.event("charge.dispute.closed", dict(self.disputes[id]))

    def list_disputes(self, form):
        if not self.may_read_disputes:
            raise Refusal(403, "The provided key does not have the required permissions for this endpoint.")

        def show(id):
            is_expanded = "data.payment_intent" in form.get("expand", {}).values()
            return self.disputes[id] | ({"payment_intent": self.intent(self.disputes[id]["payment_intent"])} if is_expanded else {})

        return page("/v1/disputes", created_since(self.disputes, form), form, show)

    # The account

    def add_transaction(self, kind, amount, fee=0, source=None):
        id, now = "txn_" + secrets.token_hex(8), int(time.time())
        self.transactions[id] = {"id": id, "object": "balance_transaction", "type": kind, "amount": amount, "fee": fee}
        self.transactions[id] |= {"net": amount - fee, "currency": "eur", "created": now, "available_on": now, "source": source}

    def list_transactions(self, form):
        self.counts["balance calls"] += 1
        period = range(int(form["created"]["gte"]), int(form["created"]["lt"]))
        ids = [id for id, transaction in self.transactions.items() if transaction["created"] in period]
        return page("/v1/balance_transactions", ids, form, self.transactions.get)

    def account(self, form):
        return {"id": self.id, "object": "account", "charges_enabled": self.charges_enabled, "default_currency": "eur"}

    ROUTES = [
        ("GET /v1/account", params.AccountRetrieveCurrentParams, account),
        ("GET /v1/balance_transactions", params.BalanceTransactionListParams, list_transactions),
        ("POST /v1/checkout/sessions", checkout.SessionCreateParams, open_session),
        ("GET /v1/checkout/sessions", checkout.SessionListParams, list_sessions),
        (r"GET /v1/checkout/sessions/(\w+)", checkout.SessionRetrieveParams, session),
        (r"POST /v1/checkout/sessions/(\w+)/expire", checkout.SessionExpireParams, expire),
        ("GET /v1/disputes", params.DisputeListParams, list_disputes),
        ("POST /v1/payment_intents", params.PaymentIntentCreateParams, create_intent),
        ("GET /v1/payment_intents", params.PaymentIntentListParams, list_intents),
        (r"GET /v1/payment_intents/(\w+)", params.PaymentIntentRetrieveParams, lambda self, form, id: self.intent(id)),
        (r"POST /v1/payment_intents/(\w+)/capture", params.PaymentIntentCaptureParams, capture),
        (r"POST /v1/payment_intents/(\w+)/cancel", params.PaymentIntentCancelParams, cancel),
        ("POST /v1/refunds", params.RefundCreateParams, create_refund),
        ("GET /v1/refunds", params.RefundListParams, list_refunds),
        (r"GET /v1/refunds/(\w+)", params.RefundRetrieveParams, lambda self, form, id: dict(self.refunds[id])),
    ]

    def carry_out(self, request, form):
        for pattern, kind, handle in self.ROUTES:
            if (match := re.fullmatch(pattern, request)) and fits(form, kind):
                try:
                    return 200, handle(self, form, *match.groups())
                except Refusal as refusal:
                    if refusal.status == 404:
                        self.mistakes.append(f"{request} went to an account that does not have it")
                    return refusal.status, refusal.body
        self.mistakes.append(f"Stripe's library does not know {request} {form}")
        return 400, Refusal(400, "Unknown request.").body

    def is_over_the_limit(self, request):
        now, names = time.monotonic(), {"all": "all", "endpoint": re.sub(r"/(cs|pi|re)_\w+", "/ID", request)}
        windows = [(self.recent[names[kind]], limit) for kind, limit in self.limits.items()]
        for window, _ in windows:
            while window and window[0] <= now - 1:
                window.popleft()
        if any(len(window) >= limit for window, limit in windows):
            return True
        for window, _ in windows:
            window.append(now)
        return False

    def answer(self, request, form, key):
        """Status, body and headers; None if the answer is lost."""
        fault = random.choice([409, 429, 500, "lost", "lost", "broken"]) if random.random() < self.failing else None
        with self.lock:
            self.counts["calls"] += 1
            self.counts["calls that failed"] += fault is not None
            error = Refusal(500, "Failed on purpose.", "invalid_request_error" if fault in (409, 429) else "api_error").body
            if self.is_over_the_limit(request):
                self.counts["calls over the limit"] += 1
                return 429, Refusal(429, "Too many requests.", code="rate_limit").body, {}
            if isinstance(fault, int):
                return fault, error, {}
            if key in self.stored:
                asked, status, body = self.stored[key]
                if asked != (request, form):
                    self.mistakes.append(f"the key {key} came with two requests")
                return None if fault else (status, body, {"idempotent-replayed": "true", "stripe-should-retry": "false"})
            if errors := self.server_errors.get(request):
                if errors.pop(0):
                    self.carry_out(request, form)
                status, body = 500, error
            else:
                status, body = self.carry_out(request, form)
            # It was done, but the answer is an error, and stays one under this key.
            if fault == "broken" and request in ("POST /v1/checkout/sessions", "POST /v1/refunds"):
                status, body, fault = 500, error, None
            if key:
                self.stored[key] = (request, form), status, body
            return None if fault else (status, body, {})


class MemoryStripe(FakeStripe):
    """Without localstripe, which is too slow for a rush. It declines no card."""

    def start(self, folder):
        self.objects = {}

    def connect(self, nodes):
        self.nodes = nodes

    def close(self):
        self.nodes = []

    def local(self, method, path, body=None):
        _, _, kind, id, verb = [*path.split("/"), None, None][:5]
        if not id:
            id = f"{'re' if kind == 'refunds' else 'pi'}_{secrets.token_hex(8)}"
            fields = {"id": id, "amount": int(body["amount"]), "status": "succeeded", "created": int(time.time())}
            self.objects[id] = {"currency": "eur"} | body | fields | {"last_payment_error": None, "latest_charge": None}
        found = self.objects[id]
        if verb:
            confirmed = "requires_capture" if found["capture_method"] == "manual" else "succeeded"
            found["status"] = {"confirm": confirmed, "capture": "succeeded", "cancel": "canceled"}[verb]
        return dict(found)


class Server(http.server.ThreadingHTTPServer):
    request_queue_size = 256

    def __init__(self, mistakes):
        super().__init__(("127.0.0.1", 0), Handler)
        # By their keys.
        self.accounts, self.mistakes = {}, mistakes
        threading.Thread(target=self.serve_forever, daemon=True).start()

    def handle_error(self, *_):
        # A node that is killed leaves its connections broken.
        if not isinstance(sys.exc_info()[1], OSError):
            self.mistakes.append(repr(sys.exc_info()[1]))


class Handler(http.server.BaseHTTPRequestHandler):
    protocol_version = "HTTP/1.1"
    disable_nagle_algorithm = True

    def serve(self):
        path, _, query = self.path.partition("?")
        fake = self.server.accounts.get((self.headers["authorization"] or "").removeprefix("Bearer "))
        length = int(self.headers["content-length"] or 0)
        body = self.rfile.read(length).decode()
        if len(body) < length:
            answer = None
        elif path.startswith("/relay/"):
            fake = next(fake for fake in list(self.server.accounts.values()) if path.endswith(fake.secret))
            fake.relay(body, self.headers["stripe-signature"])
            answer = 200, {}, {}
        elif not fake:
            answer = 401, Refusal(401, "Invalid API Key provided.").body, {}
        else:
            sent = [self.headers[name] for name in ("stripe-version", "content-type")]
            if sent != [stripe.api_version, "application/x-www-form-urlencoded"]:
                fake.mistakes.append(f"wrong headers: {sent}")
            answer = fake.answer(f"{self.command} {path}", nested(body or query), self.headers["idempotency-key"])
        if answer is None:
            self.close_connection = True
            return
        status, body, headers = answer
        body = json.dumps(body).encode()
        self.send_response(status)
        for name, value in {"content-type": "application/json", "content-length": len(body), **headers}.items():
            self.send_header(name, value)
        self.end_headers()
        self.wfile.write(body)

    do_GET = do_POST = serve

    def log_message(self, *_):
        pass
