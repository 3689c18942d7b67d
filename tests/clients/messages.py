#!/usr/bin/env python3
"""Everybody in a story is told once, by each way that they chose, though the leader is killed twice: a real mail server (aiosmtpd), a
gateway for text messages, and the push service of a browser, which alone can read its notification (decrypted by another library).
Ada buys two of four seats, Ben the others; Ben's go back and are offered to Cleo, who waits, and buys them; then the date moves.
Usage: messages.py USHER, the program. Needs: aiosmtpd, cryptography. Run by `cargo xtask test clients`."""

import base64
import hashlib
import hmac
import http.server
import json
import os
import re
import signal
import ssl
import sys
import tempfile
import threading
import urllib.request
from collections import Counter

from cryptography.hazmat.primitives import hashes, serialization
from cryptography.hazmat.primitives.asymmetric import ec, utils
from cryptography.hazmat.primitives.ciphers.aead import AESGCM
from demo import Demo, call, expect, free_port, kill_all, until
from post import PostOffice, is_over, restarted, started

ADA, CLEO = "+4915100000001", "+4915100000003"
SECRET = "a key of the gateway"


def text(data):
    return base64.urlsafe_b64encode(data).decode().rstrip("=")


def data(text):
    return base64.urlsafe_b64decode(text + "=" * (-len(text) % 4))


class Server:
    """Takes what is posted, or does not."""

    def __init__(self, certificate=None):
        self.taken, self.busy, self.tried = [], False, threading.Event()
        server = self

        class Handler(http.server.BaseHTTPRequestHandler):
            def do_POST(self):
                body = self.rfile.read(int(self.headers["content-length"]))
                status, answer = server.answer({name.lower(): value for name, value in self.headers.items()}, body)
                self.send_response(status)
                self.send_header("content-length", str(len(answer)))
                self.end_headers()
                self.wfile.write(answer)

            def log_message(self, *_):
                pass

        self.port = free_port()
        self.http = http.server.ThreadingHTTPServer(("127.0.0.1", self.port), Handler)
        if certificate:
            tls = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
            tls.load_cert_chain(*certificate)
            self.http.socket = tls.wrap_socket(self.http.socket, server_side=True)
        threading.Thread(target=self.http.serve_forever, daemon=True).start()


class Gateway(Server):
    """As Vonage speaks: 200 whatever came of it."""

    refusal = None

    def answer(self, headers, body):
        expect(f"Basic {SECRET}", headers["authorization"], "who asks the gateway")
        self.tried.set()
        if self.refusal:
            return 200, json.dumps({"messages": [{**self.refusal, "to": json.loads(body)["to"][1:]}]}).encode()
        if self.busy:
            return 200, b'{"messages": [{"status": "1"}]}'
        self.taken.append(json.loads(body))
        return 200, b'{"messages": [{"status": "0"}]}'

    def to(self, number):
        return [message["text"] for message in self.taken if message["to"] == number]


class PushService(Server):
    """With one browser."""

    def __init__(self, certificate):
        super().__init__(certificate)
        self.key, self.auth = ec.generate_private_key(ec.SECP256R1()), os.urandom(16)

    def subscription(self):
        keys = {"p256dh": text(point(self.key.public_key())), "auth": text(self.auth)}
        return {"endpoint": f"https://localhost:{self.port}/browser/1", "keys": keys}

    def answer(self, headers, body):
        self.taken.append((headers, self.read(body)))
        return 201, b""

    def read(self, body):
        """RFC 8188 and 8291, from the browser's side."""
        salt, length = body[:16], body[20]
        theirs, sealed = body[21 : 21 + length], body[21 + length :]
        shared = self.key.exchange(ec.ECDH(), ec.EllipticCurvePublicKey.from_encoded_point(ec.SECP256R1(), theirs))
        keyed = lambda key, said: hmac.new(key, said, hashlib.sha256).digest()
        info = b"WebPush: info\0" + point(self.key.public_key()) + theirs + b"\1"
        secret = keyed(salt, keyed(keyed(self.auth, shared), info))
        key, nonce = (keyed(secret, b"Content-Encoding: " + what + b"\0\1") for what in [b"aes128gcm", b"nonce"])
        said = AESGCM(key[:16]).decrypt(nonce[:12], sealed, None)
        expect(2, said[-1], "the end of the record")
        return json.loads(said[:-1])


def point(key):
    return key.public_bytes(serialization.Encoding.X962, serialization.PublicFormat.UncompressedPoint)


def is_signed(authorization, service):
    """RFC 8292: whoever sends has the key that the browser subscribed with."""
    token, key = re.fullmatch(r"vapid t=(\S+), k=(\S+)", authorization).groups()
    signed, signature = token.rsplit(".", 1)
    raw = data(signature)
    signature = utils.encode_dss_signature(int.from_bytes(raw[:32], "big"), int.from_bytes(raw[32:], "big"))
    public = ec.EllipticCurvePublicKey.from_encoded_point(ec.SECP256R1(), data(key))
    public.verify(signature, signed.encode(), ec.ECDSA(hashes.SHA256()))
    expect(service, json.loads(data(signed.split(".")[1]))["aud"], "for whom the signature is")
    return key


class Story:
    def __init__(self, demo, post, gateway, push):
        self.demo, self.post, self.gateway, self.push = demo, post, gateway, push
        self.children = []

    def ask(self, method, path, body=None, token=None):
        status, answer = call(method, self.demo.url + path, body, {"authorization": f"Bearer {token}"} if token else {})
        if status >= 300:
            sys.exit(f"{method} {path}: {status} {answer}")
        return answer

    def house(self):
        """Four seats in a row."""
        staff = self.demo.staff
        seat = lambda n: {"seat_guid": f"A-{n}", "seat_number": str(n), "category": "All", "position": {"x": n * 20, "y": 10}}
        row = {"row_number": "A", "seats": [seat(n) for n in range(1, 5)]}
        zones = [{"name": "Hall", "zone_id": "H", "rows": [row]}]
        plan = {"name": "Hall", "size": {"width": 200, "height": 50}, "categories": [{"name": "All", "color": "#112233"}], "zones": zones}
        venue = staff("POST", "/api/v1/venues", {"name": "Small House", "zone": "Europe/Berlin", "country": "DE"})["id"]
        plan = staff("POST", f"/api/v1/venues/{venue}/plans", plan)["id"]
        event = staff("POST", "/api/v1/events", {"title": "Kleine Nachtmusik", "state": "published"})
        # An offer that is made at night waits for the morning otherwise.
        staff("PUT", f"/api/v1/organizations/{event['organization']}/quiet-hours", {"from": "00:00", "until": "00:00"})
        tier = {"id": "t1", "name": "All", "price": {"amount": 2000, "currency": "EUR"}, "categories": ["All"]}
        details = {"plan": plan, "starts_at": "2099-01-01T19:00:00Z", "zone": "Europe/Berlin", "state": "on_sale", "price_tiers": [tier]}
        self.showtime = staff("POST", f"/api/v1/events/{event['id']}/showtimes", details)["id"]

    def pay(self, hold, token, name, phone=None):
        buyer = {"name": name, "email": f"{name.lower()}@example.org", "language": "en", **({"phone": phone} if phone else {})}
        payment = {"method": "mock", "token": "tok_4242424242424242"}
        order = {"holds": [hold], "buyer": buyer, "payment": payment, "text_messages": bool(phone)}
        return self.ask("POST", "/api/v1/orders", order, token)["id"]

    def buy(self, name, phone=None):
        hold = self.ask("POST", f"/api/v1/showtimes/{self.showtime}/holds", {"best_available": {"quantity": 2}})
        return self.pay(hold["id"], hold["token"], name, phone)

    def kill_the_leader(self):
        """While there is something to be sent that nobody takes yet; another node goes on with it."""
        status = self.demo.cluster()
        url = next(node["public_url"].rstrip("/") for node in status["nodes"] if node["id"] == status["leader"])
        dead = next(node for node in self.demo.told["nodes"] if node["url"].rstrip("/") == url)
        os.kill(dead["pid"], signal.SIGKILL)
        self.demo.url = next(node["url"].rstrip("/") for node in self.demo.told["nodes"] if node is not dead)
        until("another leader", lambda: self.demo.staff("GET", "/api/v1/cluster")["leader"] not in (None, status["leader"]))
        until("the end of the leader", lambda: is_over(dead["pid"]))
        self.children.append(started(dead, settings))

    def refuse(self, is_busy):
        self.post.mood, self.gateway.busy = "busy" if is_busy else "well", is_busy
        self.post.tried.clear()
        self.gateway.tried.clear()

    def while_nobody_takes_anything(self, happens):
        self.refuse(True)
        happens()
        until("an attempt by e-mail", self.post.tried.is_set)
        until("an attempt by text message", self.gateway.tried.is_set)
        self.kill_the_leader()
        self.refuse(True)
        until("an attempt of the next leader", self.post.tried.is_set)
        self.refuse(False)

    def play(self):
        self.house()
        self.while_nobody_takes_anything(lambda: self.buy("Ada", ADA))
        ben = self.buy("Ben")
        until("Ben's tickets", lambda: self.post.to("ben@example.org"))

        path = f"/api/v1/showtimes/{self.showtime}/waitlist"
        entry = self.demo.staff("POST", path, {"quantity": 2, "buyer": {"name": "Cleo", "email": "cleo@example.org", "language": "en"}})
        # What is over before its e-mail goes out is not told of: each is waited for.
        told = lambda n: until(f"e-mail {n} to Cleo", lambda: len(self.post.to("cleo@example.org")) == n)
        told(1)
        contact = f"/api/v1/waitlist/{entry['id']}/contact"
        self.ask("PATCH", contact, {"phone": CLEO.replace("+49", "0")}, entry["token"])
        page = re.search(r'name="usher-push" content="([^"]+)"', self.page()).group(1)
        self.ask("PATCH", contact, {"subscribe": {**self.push.subscription(), "server_key": page}}, entry["token"])

        self.demo.staff("POST", f"/api/v1/orders/{ben}/refunds", {})
        headers, said = until("the notification", lambda: self.push.taken)[0]
        expect("Seats for you: Kleine Nachtmusik", said["title"], "the notification")
        expect(page, is_signed(headers["authorization"], f"https://localhost:{self.push.port}"), "who signed it")
        told(2)
        until("the offer by text message", lambda: self.gateway.to(CLEO))
        # What it opens is Cleo's offer.
        token = said["page"].split("#")[1]
        offer = self.ask("GET", f"/api/v1/waitlist/{entry['id']}", token=token)["offer"]
        self.pay(offer["hold"], offer["token"], "Cleo", CLEO)
        until("Cleo's tickets", lambda: len(self.gateway.to(CLEO)) == 2)
        told(3)
        # The next leader would repeat a message that was delivered but not yet recorded as sent.
        self.settled()
        move = {"starts_at": "2099-01-02T19:00:00Z"}
        self.while_nobody_takes_anything(lambda: self.demo.staff("PATCH", f"/api/v1/showtimes/{self.showtime}", move))
        self.settled()

    def a_gateway_that_refuses_everything_says_why(self):
        self.house()
        self.gateway.refusal, numbers = {"status": "4", "error-text": "Bad Credentials"}, ["+4915100000004", "+4915100000005"]
        for number in numbers:
            self.buy("Dora", number)
        conditions = lambda: self.demo.staff("GET", "/api/v1/cluster/health")["conditions"]
        [detail] = until("a pause", lambda: [found["detail"] for found in conditions() if found["kind"] == "sms_paused"])
        expect((True, False), ("Bad Credentials" in detail, "1510000" in detail), detail)
        waiting = self.demo.staff("GET", "/api/v1/mails?state=waiting&to=tel")["items"]
        expect([detail] * 2, [message["why"] for message in waiting], "why the messages wait")
        self.gateway.refusal = None
        until("the kept messages", lambda: all(map(self.gateway.to, numbers)))

    def stop_is_remembered(self):
        self.house()
        self.gateway.refusal, number = {"code": 21610}, "+4915100000006"
        is_stopped = lambda order: self.demo.staff("GET", f"/api/v1/orders/{order}").get("text_messages_stopped", False)
        first = self.buy("Eve", number)
        until("the number is stopped", lambda: is_stopped(first))
        self.gateway.refusal = None
        second = self.buy("Eve", number)
        until("both e-mails", lambda: len(self.post.to("eve@example.org")) == 2)
        ways = [letter["way"] for letter in self.demo.staff("GET", f"/api/v1/orders/{second}/letters")["items"]]
        expect((["email"], True), (ways, is_stopped(second)), "a later order")
        self.demo.staff("PATCH", f"/api/v1/orders/{second}/contact", {"phone": number})
        self.demo.staff("POST", f"/api/v1/orders/{second}/letters")
        until("a text message after START", lambda: self.gateway.to(number))

    def settled(self):
        until("nothing waits", lambda: self.demo.staff("GET", "/api/v1/mails?state=waiting")["items"] == [])

    def page(self):
        request = urllib.request.Request(self.demo.url, headers={"accept": "text/html"})
        return urllib.request.urlopen(request, timeout=20).read().decode()

    def everybody_was_told_once(self):
        title = "Kleine Nachtmusik"
        tickets, moved, refund = f"Your tickets: {title}", f"New date: {title}", f"Your refund: {title}"
        for name, subjects in [
            ("ada", [tickets, moved]),
            ("ben", [tickets, refund]),
            ("cleo", [f"You’re on the waitlist: {title}", f"Seats for you: {title}", tickets, moved]),
        ]:
            # The subject of the tickets ends with the booking reference.
            got = [letter["subject"].split(" (")[0] for letter in self.post.to(f"{name}@example.org")]
            expect(sorted(subjects), sorted(got), f"e-mails to {name}")
        names = Counter(letter["message-id"] for _, letter in self.post.letters)
        names.update(message["client-ref"] for message in self.gateway.taken)
        names.update(headers["topic"] for headers, _ in self.push.taken)
        expect([], [name for name, times in names.items() if times > 1], "messages that came twice")
        for number, starts in [
            (ADA, ["Your tickets for", "New date for"]),
            (CLEO, ["Seats have come up for", "Your tickets for", "New date for"]),
        ]:
            said = self.gateway.to(number)
            expect(sorted(starts), sorted(message.split(f" {title}")[0] for message in said), f"text messages to {number}")
            expect([], [message for message in said if len(message) > 306 or "/#" in message], "messages that are too long")
        expect(1, len(self.push.taken), "notifications")
        for node in self.demo.told["nodes"]:
            log = open(node["log"]).read()
            for private in [ADA[1:], CLEO[1:], SECRET, "ada@", "/browser/1", "uht_", "uwt_"]:
                if private in log:
                    sys.exit(f"{private!r} is in {node['log']}")


with tempfile.TemporaryDirectory(prefix="usher-messages-") as folder:
    office = PostOffice(folder)
    gateway, push = Gateway(), PushService(office.certificate)
    secret = os.path.join(folder, "secret")
    open(secret, "w").write(SECRET)
    os.chmod(secret, 0o600)
    settings = {
        **office.settings,
        "SSL_CERT_FILE": office.certificate[0],
        "USHER_SMS__URL": f"http://127.0.0.1:{gateway.port}/sms/json",
        "USHER_SMS__HEADERS": '["authorization: Basic {secret}"]',
        "USHER_SMS__SECRET_FILE": secret,
        "USHER_SMS__BODY": '{"to": "{number}", "from": "{sender}", "text": "{text}", "client-ref": "{id}"}',
        "USHER_SMS__COUNTRIES": '["+49"]',
        "USHER_SMS__SENDER": "Playhouse",
        "USHER_SMS__TAKEN": '"status":"0"',
        "USHER_SMS__REFUSED": '[\'"status":"7"\']',
        "USHER_SMS__MESSAGES_PER_SECOND": "100",
        "USHER_PUSH__CONTACT": "mailto:admin@usher.example",
        "USHER_PUSH__SERVICES": f'["localhost:{push.port}"]',
        "USHER_LOG__LEVEL": "info,usher=debug,effects=debug,api=debug",
    }
    with Demo(os.path.join(folder, "demo"), nodes=3) as running:
        story = Story(running, office, gateway, push)
        try:
            story.children += [restarted(node, settings) for node in running.told["nodes"]]
            story.play()
            story.everybody_was_told_once()
            story.stop_is_remembered()
            story.a_gateway_that_refuses_everything_says_why()
        finally:
            kill_all(story.children)
    office.close()
print("everybody was told once by each way that they chose, though two leaders were killed")
