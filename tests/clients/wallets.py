#!/usr/bin/env python3
"""Passes for Apple Wallet and Google Wallet on a three-node demo, against the stand-ins of `fake_wallets.py`. OpenSSL checks
each pass's signature, eduTAP's library reads it, and PyJWT reads Google's links. Usage: wallets.py USHER, the program.
Needs: openssl, aiosmtpd, cryptography, edutap.wallet-apple, google-api-python-client, h2, pillow, pyjwt.
Run by `cargo xtask test clients`."""

import hashlib
import io
import json
import os
import signal
import subprocess
import tempfile
import zipfile
from datetime import datetime
from pathlib import Path
from typing import Any

import jwt
from cryptography.hazmat.primitives.serialization import PrivateFormat
from demo import Demo, call, expect, kill_all, raw, until
from edutap.wallet_apple.models.passes import PkPass
from fake_wallets import ACCOUNT, ISSUER, PASS_TYPE, TEAM, Google, Identity, Json, PushService
from needs import lacks
from PIL import Image
from post import certificate, restarted

ROOT = Identity("Root")
WWDR = Identity("WWDR", ROOT, days=10_000)
CHECKS_SIGNATURES = not lacks("the signatures of Apple Wallet's passes", "openssl")


def check_signature(packed: zipfile.ZipFile) -> None:
    with tempfile.TemporaryDirectory() as unpacked:
        packed.extractall(unpacked)
        # Only the root is trusted, so the signature must bring the rest of the chain.
        Path(unpacked, "root.pem").write_text(ROOT.certificate)
        for content, is_good in [("manifest.json", True), ("pass.json", False)]:
            verify = f"openssl cms -verify -binary -inform DER -in signature -content {content} -CAfile root.pem -purpose any"
            done = subprocess.run(verify.split(), cwd=unpacked, capture_output=True, check=False)
            expect(is_good, done.returncode == 0, f"OpenSSL about {content} ({done.stderr!r})")


def validated(file: bytes) -> Json:
    """The pass in a .pkpass file, once others have found nothing wrong with it."""
    PkPass.from_zip(io.BytesIO(file))
    with zipfile.ZipFile(io.BytesIO(file)) as packed:
        hashed = set(packed.namelist()) - {"manifest.json", "signature"}
        expect({name: hashlib.sha1(packed.read(name)).hexdigest() for name in hashed}, json.loads(packed.read("manifest.json")), "the manifest")
        expect((29, 29), Image.open(io.BytesIO(packed.read("icon.png"))).size, "the icon")
        if CHECKS_SIGNATURES:
            check_signature(packed)
        return json.loads(packed.read("pass.json"))


def shown(apple: Json) -> dict[str, str]:
    return {field["key"]: field["value"] for fields in apple["eventTicket"].values() for field in fields}


class Phone:
    """Does what Wallet does with one pass."""

    def __init__(self, name: str, url: str):
        status, headers, file = raw("GET", url)
        expect((200, "application/vnd.apple.pkpass"), (status, headers["content-type"]), "the download")
        self.has, self.token, self.since = validated(file), name.encode().hex() * 20, ""
        self.device = f"{self.has['webServiceURL']}/v1/devices/{name}/registrations/{PASS_TYPE}"
        self.registration = f"{self.device}/{self.has['serialNumber']}"
        self.latest = f"{self.has['webServiceURL']}/v1/passes/{PASS_TYPE}/{self.has['serialNumber']}"
        self.headers = {"authorization": f"ApplePass {self.has['authenticationToken']}"}
        for wanted in [201, 200]:
            expect(wanted, call("POST", self.registration, {"pushToken": self.token}, self.headers)[0], "registering")
        self.follows("its registration")

    def follows(self, what: str) -> Json:
        """Waits for a notification, and fetches what has changed."""
        until(f"a notification after {what}", lambda: self.token in apns.pushed)
        apns.pushed.remove(self.token)
        expect([self.has["serialNumber"]], self.updated(), f"updated passes after {what}")
        status, headers, file = raw("GET", self.latest, headers=self.headers)
        expect((200, True), (status, "last-modified" in headers), "the latest pass")
        before, self.has = self.has, validated(file)
        expect(before["authenticationToken"], self.has["authenticationToken"], "the token")
        until("nothing more to fetch", lambda: not self.updated())
        return self.has

    def updated(self) -> list[str]:
        status, answer = call("GET", self.device + self.since)
        if status == 204:
            return []
        self.since = f"?passesUpdatedSince={answer['lastUpdated']}"
        return answer["serialNumbers"]


class Sale:
    """Two tickets, bought in German, for a showtime of their own."""

    def __init__(self) -> None:
        like = next(date for event in demo.events() for date in event["showtimes"] if date["state"] == "on_sale" and date["venue_name"] == "Theater am Ufer")
        like = demo.staff("GET", f"/api/v1/showtimes/{like['id']}")
        new = {"plan": like["plan"], "price_tiers": like["price_tiers"], "zone": "Europe/Istanbul", "starts_at": "2099-03-02T16:30:00Z", "state": "on_sale"}
        self.showtime = "/api/v1/showtimes/" + demo.staff("POST", f"/api/v1/events/{like['event']}/showtimes", new)["id"]
        self.title = demo.staff("GET", f"/api/v1/events/{like['event']}")["title"]
        hold = demo.staff("POST", f"{self.showtime}/holds", {"best_available": {"quantity": 2}})
        buyer = {"name": "Zoë Özgür", "email": "zoe@example.org", "language": "de"}
        self.order = demo.staff("POST", "/api/v1/orders", {"holds": [hold["id"]], "buyer": buyer, "payment": {"method": "box_office", "kind": "cash"}})
        self.tickets, self.token = self.order["tickets"], hold["token"]
        self.path, self.organization = f"/api/v1/tickets/{self.tickets[0]['id']}", f"/api/v1/organizations/{self.order['organization']}"

    def ask(self, wallet: str, token: str = "") -> tuple[int, Any]:
        return call("POST", f"{demo.url}{self.path}/passes", {"wallet": wallet}, {"authorization": f"Bearer {token or self.token}"})

    def link(self, wallet: str, token: str = "") -> str:
        status, answer = self.ask(wallet, token)
        expect(200, status, f"a link ({answer})")
        return answer["url"]

    def code(self) -> str:
        return demo.staff("GET", self.path)["code"]

    def offered(self) -> list[str]:
        return call("GET", f"{demo.url}{self.organization}?consistency=linearizable")[1].get("wallets", [])

    def swap_seats(self) -> Json:
        """Returns the first ticket's new seat."""
        one, other = self.tickets
        demo.staff("POST", f"{self.showtime}/reseat", {"moves": [{"ticket": one["id"], "place": other["place"]}, {"ticket": other["id"], "place": one["place"]}]})
        return other["seat"]

    def transfer(self) -> str:
        return demo.staff("POST", f"{self.path}/transfer", {"name": "Ada", "email": "ada@example.org"})["token"]

    def refund(self) -> None:
        demo.staff("POST", f"/api/v1/orders/{self.order['id']}/refunds", {})


def refused(wallet: str, body: Json, pointer: str, words: str) -> None:
    status, problem = call("PUT", f"{demo.url}/api/v1/wallets/{wallet}", body, {"authorization": f"Bearer {demo.told['key']}"})
    expect((422, pointer, True), (status, problem.get("pointer"), words in problem["detail"]), f"{words} ({problem})")


def trouble(wallet: str) -> str:
    return demo.staff("GET", "/api/v1/wallets")[wallet].get("trouble", "")


def apple_is_set_up(sale: Sale) -> None:
    expect(([], 409), (sale.offered(), sale.ask("apple")[0]), "before it is set up")
    own, expired, stranger = Identity(PASS_TYPE, WWDR), Identity(PASS_TYPE, WWDR, days=-1), Identity("WWDR", ROOT)
    good = {"certificate": own.certificate, "intermediate": WWDR.certificate, "private_key": own.pem(PrivateFormat.TraditionalOpenSSL)}
    for member, value, words in [
        ("certificate", "nonsense", "PEM"),
        ("certificate", expired.certificate, f"expired at {expired.until:%Y-%m-%d}"),
        ("certificate", WWDR.certificate, "not a Pass Type ID certificate"),
        ("intermediate", stranger.certificate, "not the certificate that issued yours"),
        ("private_key", stranger.pem(), "does not belong"),
        ("private_key", own.pem(password=b"secret"), "password"),
    ]:
        refused("apple", {**good, member: value}, f"/{member}", words)
    saved = demo.staff("PUT", "/api/v1/wallets/apple", good)["apple"]
    expect({"issuer", "account", "expires_at", "saved_at"}, saved.keys(), "what is returned")
    expect((PASS_TYPE, TEAM, own.until), (saved["issuer"], saved["account"], datetime.fromisoformat(saved["expires_at"])), "the certificate")
    expect((["apple"], 409), (sale.offered(), sale.ask("google")[0]), "what is offered")
    other = {"authorization": "Bearer " + demo.staff("POST", "/api/v1/organizations", {"name": "Other"})["key"]}
    expect((200, {}), call("GET", f"{demo.url}/api/v1/wallets", headers=other), "another organization's settings")
    expect(404, sale.ask("apple", other["authorization"].split()[1])[0], "another organization's pass")


def apple_passes_follow(sale: Sale) -> None:
    link = sale.link("apple")
    expect(401, raw("GET", link.replace("until=", "until=9"))[0], "a link made to last longer")
    phone = Phone("buyer", link)
    expect((sale.code(), "2099-03-02T19:30:00+03:00"), (phone.has["barcodes"][0]["message"], phone.has["relevantDate"]), "code and date")
    fields, seat = shown(phone.has), "{section}, Reihe {row}, Platz {number}".format
    expect((sale.title, "Montag, 2. März 2099, 19:30", seat(**sale.tickets[0]["seat"])), (fields["event"], fields["date"], fields["place"]), "the front")
    expect((sale.tickets[0].get("entrance"), True), (fields.get("entrance"), fields["venue"].startswith("Theater am Ufer")), "entrance and venue")
    expect(200, call("POST", f"{phone.has['webServiceURL']}/v1/log", {"logs": ["Something failed"]})[0], "the log")
    expect(400, call("POST", phone.registration, {"pushToken": "../x"}, phone.headers)[0], "a malformed push token")
    for method, url in [("GET", phone.latest), ("POST", phone.registration), ("DELETE", phone.registration)]:
        expect(401, raw(method, url, headers={"authorization": "ApplePass wrong"})[0], f"{method} with a wrong token")

    expect(seat(**sale.swap_seats()), shown(phone.follows("a new seat"))["place"], "the new seat")
    expect(1, apns.connections, "connections to the push service")
    apns.refusals[phone.token] = 503, "ServiceUnavailable"
    demo.staff("PATCH", sale.showtime, {"starts_at": "2099-03-03T17:00:00Z"})
    until("the failure in the settings", lambda: "503 ServiceUnavailable" in trouble("apple"))
    apns.refusals.clear()
    expect(("Dienstag, 3. März 2099, 20:00", ""), (shown(phone.follows("a new time"))["date"], trouble("apple")), "the new time")
    old = sale.code()
    demo.staff("POST", f"{sale.organization}/ticket-keys")
    expect((True, sale.code()), (old != sale.code(), phone.follows("a new key")["barcodes"][0]["message"]), "the new code")
    renewed = Identity(PASS_TYPE, WWDR)
    demo.staff("PUT", "/api/v1/wallets/apple", {"certificate": renewed.certificate, "intermediate": WWDR.certificate, "private_key": renewed.pem()})
    phone.follows("a new certificate")

    theirs = sale.transfer()
    for void in [phone.follows("a transfer"), validated(raw("GET", link)[2])]:
        expect((True, False), (void["voided"], sale.code() in json.dumps(void) or "barcodes" in void), "the former holder's pass")
    expect(409, sale.ask("apple")[0], "a new pass for the former holder")
    holder = Phone("holder", sale.link("apple", theirs))
    expect(sale.code(), holder.has["barcodes"][0]["message"], "the new holder's code")
    expect(401, raw("GET", holder.latest, headers=phone.headers)[0], "the new pass with the former holder's token")
    expect((200, 204), (call("DELETE", phone.registration, headers=phone.headers)[0], call("GET", phone.device)[0]), "unregistering")

    lost = Phone("lost", sale.link("apple", theirs))
    apns.refusals[lost.token] = 410, "Unregistered"
    demo.staff("PATCH", sale.showtime, {"state": "postponed"})
    postponed = holder.follows("a postponement")
    expect((True, False), ("verschoben" in shown(postponed)["date"], "relevantDate" in postponed), "a postponed date")
    until("a lost device to be forgotten", lambda: call("GET", lost.device)[0] == 204)
    sale.refund()
    expect(True, holder.follows("a refund")["voided"], "a refunded ticket")
    expect(({}, [], []), (demo.staff("DELETE", "/api/v1/wallets/apple"), sale.offered(), apns.pushed), "in the end")


def google_is_set_up(sale: Sale) -> None:
    def key_file(identity: Identity) -> str:
        return json.dumps({"type": "service_account", "client_email": ACCOUNT, "private_key": identity.pem()})

    good = {"issuer_id": ISSUER, "service_account_key": key_file(google.account)}
    refused("google", {**good, "issuer_id": "BCR2DN4T"}, "/issuer_id", "is a number")
    refused("google", {**good, "issuer_id": "7"}, "/service_account_key", "check the issuer ID")
    refused("google", {**good, "service_account_key": "{}"}, "/service_account_key", "JSON key file")
    refused("google", {**good, "service_account_key": key_file(ROOT)}, "/service_account_key", "Invalid JWT Signature")
    saved = demo.staff("PUT", "/api/v1/wallets/google", good)["google"]
    expect(({"issuer": ISSUER, "account": ACCOUNT, "saved_at": saved["saved_at"]}, ["google"]), (saved, sale.offered()), "what is saved")


def saved_by(link: str) -> str:
    """The id of the object that a link saves."""
    page, token = link.rsplit("/", 1)
    claims = jwt.decode(token, google.account.key.public_key(), ["RS256"], audience="google", issuer=ACCOUNT)
    expect((f"{google.url}/save", "savetowallet", True), (page, claims["typ"], len(link) < 1_800), "the link")
    return claims["payload"]["eventTicketObjects"][0]["id"]


def google_passes_follow(sale: Sale) -> None:
    stored, first = google.stored, saved_by(sale.link("google"))
    showtime = stored[first]["classId"]
    expect(("ACTIVE", sale.code()), (stored[first]["state"], stored[first]["barcode"]["value"]), "the object")
    expect(sale.tickets[0]["number"], stored[first]["ticketNumber"], "the ticket number")
    expect({"language": "de", "value": sale.title}, stored[showtime]["eventName"]["defaultValue"], "the event")
    expect("2099-03-02T19:30:00+03:00", stored[showtime]["dateTime"]["start"], "the date")
    expect(sale.tickets[0].get("entrance"), stored[first]["seatInfo"].get("gate", {}).get("defaultValue", {}).get("value"), "the entrance")
    number = sale.swap_seats()["number"]
    until("the new seat", lambda: stored[first]["seatInfo"]["seat"]["defaultValue"]["value"] == number)

    second = saved_by(sale.link("google", sale.transfer()))
    expect(["NOTIFY_ON_UPDATE"] * 2, [stored[name]["notifyPreference"] for name in (first, showtime)], "notices of changes")
    until("the former holder's pass to end", lambda: stored[first]["state"] == "INACTIVE")
    expect((False, sale.code()), ("barcode" in stored[first], stored[second]["barcode"]["value"]), "the codes after a transfer")

    google.is_down = True
    demo.staff("PATCH", sale.showtime, {"starts_at": "2099-03-03T17:00:00Z"})
    until("the failure in the settings", lambda: "503: Try again later." in trouble("google"))
    status, pids = demo.cluster(), {node["url"].rstrip("/"): node["pid"] for node in demo.told["nodes"]}
    leader = next(node["public_url"].rstrip("/") for node in status["nodes"] if node["id"] == status["leader"])
    os.kill(pids.pop(leader), signal.SIGKILL)
    demo.url, google.is_down = next(iter(pids)), False
    until("the new time from the next leader", lambda: stored[showtime]["dateTime"]["start"] == "2099-03-03T20:00:00+03:00")
    sale.refund()
    until("the refunded pass to end", lambda: stored[second]["state"] == "INACTIVE")


def a_card_shows_the_next_evening(wallet: str) -> None:
    package = demo.staff("GET", "/api/v1/packages")["items"][0]
    hold = demo.staff("POST", f"/api/v1/packages/{package['id']}/holds", {"best_available": {"quantity": 1}})
    order = demo.staff("POST", "/api/v1/orders", {"holds": [hold["id"]], "buyer": {"name": "Ada"}, "payment": {"method": "box_office", "kind": "cash"}})
    own = demo.staff("GET", f"/api/v1/season-tickets?order={order['id']}")["items"][0]
    path, (first, second, *_) = f"/api/v1/season-tickets/{own['id']}", own["evenings"]
    link = demo.staff("POST", f"{path}/passes", {"wallet": wallet})["url"]
    phone, name = (Phone("card", link), "") if wallet == "apple" else (None, saved_by(link))

    def seen() -> tuple[str, str] | None:
        if phone:
            return None if phone.has.get("voided") else (phone.has["barcodes"][0]["message"], shown(phone.has)["event"])
        saved = google.stored[name]
        return (saved["barcode"]["value"], saved["textModulesData"][0]["header"]) if saved["state"] == "ACTIVE" else None

    expect((own["card"]["code"], first["title"]), seen(), "the card")
    # Without any update, the card must stay in view until its last evening.
    starts = [datetime.fromisoformat(evening["starts_at"]) for evening in own["evenings"]]
    if phone:
        dates = [datetime.fromisoformat(one["date"]) for one in phone.has["relevantDates"]]
        expect((starts, False), (dates, "relevantDate" in phone.has), "the card's dates")
    else:
        saved = google.stored[name]
        ends = datetime.fromisoformat(saved["validTimeInterval"]["end"]["date"])
        expect((True, False), (ends > starts[-1], "dateTime" in google.stored[saved["classId"]]), "the card's end")
    for what, change, wanted in [
        ("an evening that is passed on", (f"/api/v1/tickets/{first['ticket']}/transfer", {"name": "Zoe", "email": "zoe@example.org"}), (own["card"]["code"], second["title"])),
        ("a new card", (f"{path}/card",), None),
    ]:
        demo.staff("POST", *change)
        if phone:
            phone.follows(what)
        until(f"the card after {what}", lambda wanted=wanted: seen() == wanted)
    if phone:
        call("DELETE", phone.registration, headers=phone.headers)


with tempfile.TemporaryDirectory(prefix="usher-wallets-") as folder, Demo(os.path.join(folder, "demo"), nodes=3) as demo:
    tls = certificate(folder)
    apns, google = PushService(tls, ROOT), Google()
    urls = {"APPLE_PUSH": apns.url, "GOOGLE_API": google.url, "GOOGLE_TOKEN": f"{google.url}/token", "GOOGLE_SAVE": f"{google.url}/save"}
    settings = {"SSL_CERT_FILE": tls[0], **{f"USHER_WALLETS__{name}_URL": url for name, url in urls.items()}}
    children = []
    try:
        children.extend(restarted(node, settings) for node in demo.told["nodes"])
        for wallet, set_up, follow in [("apple", apple_is_set_up, apple_passes_follow), ("google", google_is_set_up, google_passes_follow)]:
            sold = Sale()
            set_up(sold)
            a_card_shows_the_next_evening(wallet)
            follow(sold)
        print("passes for Apple Wallet and Google Wallet were valid, and followed their tickets")
    finally:
        kill_all(children)
