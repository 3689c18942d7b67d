#!/usr/bin/env python3
"""Letters as a mail server of another language gets them (aiosmtpd, by STARTTLS with a password): a buyer's tickets are one link
away, calendars and both texts are read by others' libraries, and each letter comes once, though the leader is killed and the
server hangs, refuses for a while or for good, or is not there. No address is in any log.
Usage: letters.py USHER, the program. Needs: aiosmtpd, cryptography, icalendar. Run by `cargo xtask test clients`."""

import html.parser
import json
import os
import re
import signal
import socket
import subprocess
import sys
import tempfile
import time
from collections import Counter

from demo import Demo, call, expect, kill_all, until
from icalendar import Calendar
from post import PASSWORD, PostOffice, restarted


class Links(html.parser.HTMLParser):
    """Where a page leads to, and where its pictures come from."""

    def __init__(self, text):
        super().__init__()
        self.found, self.pictures = [], []
        self.feed(text)

    def handle_starttag(self, tag, attributes):
        self.found += [value for name, value in attributes if tag == "a" and name == "href"]
        if tag == "img":
            self.pictures.append(dict(attributes)["src"])
        if tag in ("script", "link"):
            sys.exit("the letter fetches something")


def texts(letter):
    return [letter.get_body((kind,)).get_content() for kind in ("plain", "html")]


def opened(text):
    """The order behind the letter's link, read with nothing but the link."""
    url, order, token = re.search(r"(http\S+)/o/(ord_\w+)#(uht_[\w-]+)", text).groups()
    status, answer = call("GET", f"{url}/api/v1/orders/{order}", headers={"authorization": f"Bearer {token}"})
    expect(200, status, "the order behind the link")
    return answer


class Run:
    def __init__(self, demo, post):
        self.demo, self.post = demo, post
        found = demo.events()
        self.showtimes = [showtime["id"] for event in found for showtime in event["showtimes"] if showtime["state"] == "on_sale"]

    def buy(self, address, language="de"):
        for showtime in self.showtimes:
            path = f"{self.demo.url}/api/v1/showtimes/{showtime}/holds"
            status, hold = call("POST", path, {"best_available": {"quantity": 2}})
            if status == 201:
                break
        else:
            sys.exit("the demo sells nothing")
        order = {
            "holds": [hold["id"]],
            "buyer": {"name": "Zoë Özgür", "email": address, "language": language},
            "payment": {"method": "mock", "token": "tok_4242424242424242"},
        }
        status, order = call("POST", f"{self.demo.url}/api/v1/orders", order, {"authorization": f"Bearer {hold['token']}"})
        expect(201, status, f"the order ({order})")
        return order["id"], showtime

    def tickets(self):
        """What a buyer gets."""
        order, showtime = self.buy("zoe@example.org")
        letter = until("the tickets", lambda: self.post.to("zoe@example.org"))[0]
        event = self.demo.staff("GET", f"/api/v1/showtimes/{showtime}")["event"]
        title = self.demo.staff("GET", f"/api/v1/events/{event}")["title"]
        expect("auto-generated", letter["auto-submitted"], "who wrote it")
        plain, page = texts(letter)
        paid = opened(plain)
        expect((order, "paid"), (paid["id"], paid["state"]), "the order behind the link")
        expect(f"Ihre Tickets: {title} ({paid['booking_reference']})", letter["subject"], "the subject")
        link = re.search(r"http\S+/o/\S+", plain).group()
        expect(link, Links(page).found[0], "the first link of the page")
        embedded = [f"cid:{part['content-id'].strip('<>')}" for part in letter.walk() if part["content-id"]]
        expect(sorted(embedded), sorted(Links(page).pictures), "the pictures of the page")
        expect(2, sum(name.startswith("cid:code-") for name in embedded), "QR codes")
        total = f"{paid['total']['amount'] // 100},{paid['total']['amount'] % 100:02}\u00a0€"
        seats = [re.sub(r" (\w+)-(\w+)$", r", Reihe \1, Platz \2", ticket["label"]) for ticket in paid["tickets"]]
        for wanted in [title, total, *seats]:
            if wanted not in plain:
                sys.exit(f"{wanted!r} is not in the letter: {plain}")
        pdf, calendar = letter.iter_attachments()
        expect(b"%PDF", pdf.get_content()[:4], "the attached tickets")
        expect("text/calendar", calendar.get_content_type(), "what is attached")
        entries = Calendar.from_ical(calendar.get_content()).walk("VEVENT")
        expect([title], [str(entry["summary"]) for entry in entries], "the calendar")
        return order

    def again(self, order):
        """Staff send it again."""
        self.settled()
        self.demo.staff("POST", f"/api/v1/orders/{order}/letters")
        until("the tickets sent anew", lambda: self.post.to("zoe@example.org")[1:])
        expect(2, len({letter["message-id"] for letter in self.post.to("zoe@example.org")}), "names of two letters")
        sent = self.demo.staff("GET", f"/api/v1/orders/{order}/letters")["items"]
        expect(["tickets", "tickets"], [letter["about"] for letter in sent], "what staff see")

    def killed(self):
        """The server wants them later; the leader dies meanwhile."""
        self.post.mood = "busy"
        self.post.tried.clear()
        addresses = [f"buyer{n}@example.org" for n in range(12)]
        for address in addresses:
            self.buy(address)
        until("an attempt", self.post.tried.is_set)
        status = self.demo.cluster()
        leader = next(node["public_url"].rstrip("/") for node in status["nodes"] if node["id"] == status["leader"])
        nodes = {node["url"].rstrip("/"): node["pid"] for node in self.demo.told["nodes"]}
        os.kill(nodes[leader], signal.SIGKILL)
        self.demo.url = next(url for url in nodes if url != leader)
        # What the dead leader had under way came to nothing before the server takes letters again: no server can tell that from
        # a letter whose sender is there to hear of it.
        until("another leader", lambda: self.demo.staff("GET", "/api/v1/cluster")["leader"] not in (None, status["leader"]))
        self.post.tried.clear()
        until("an attempt of the next leader", self.post.tried.is_set)
        self.post.mood = "well"
        until("all letters", lambda: all(self.post.to(address) for address in addresses))
        self.settled()
        counts = Counter(letter["message-id"] for _, letter in self.post.letters)
        expect([], [name for name, n in counts.items() if n > 1], "letters that came twice")
        expect([1] * len(addresses), [len(self.post.to(address)) for address in addresses], "letters to each")

    def settled(self):
        waiting = lambda: self.demo.staff("GET", "/api/v1/mails?state=waiting")["items"] == []
        until("nothing waits", waiting)

    def refused(self):
        """An address that is none: told to staff, and right again once it is corrected."""
        order, _ = self.buy("gone@example.org")
        # The demo's invitations were followed before there was a mail server: they are told, too.
        of = lambda mails: [mail for mail in mails if mail["to"] == "gone@example.org"]
        failed = until("the refusal", lambda: of(self.demo.staff("GET", "/api/v1/mails?state=failed&to=gone@")["items"]))
        expect(1, len(failed), "letters that were refused")
        if "no mailbox" not in failed[0]["why"]:
            sys.exit(f"not told why: {failed}")
        told = self.usher("mails", "--failed", "--json")
        expect([failed[0]["id"]], [mail["id"] for mail in of(told)], "what the command line shows")
        self.demo.staff("PATCH", f"/api/v1/orders/{order}", {"buyer": {"email": "there@example.org"}})
        self.demo.staff("POST", f"/api/v1/orders/{order}/letters")
        until("the letter to the right address", lambda: self.post.to("there@example.org"))

    def silent(self):
        """A server that is not there, then one that takes calls and says nothing: sales go on, and letters come afterwards."""
        self.post.close()
        self.buy("patient@example.org")
        with socket.create_server(("127.0.0.1", self.post.port)):
            began = time.monotonic()
            self.buy("patient@example.org")
            if time.monotonic() - began > 5:
                sys.exit("a sale waited for the mail server")
            # One letter is tried, and kept waiting.
            time.sleep(1)
        self.post.open()
        until("both letters", lambda: len(self.post.to("patient@example.org")) == 2)
        self.settled()

    def usher(self, *args, **settings):
        env = {**os.environ, **settings, "USHER_SERVER": self.demo.url, "USHER_KEY": self.demo.told["key"]}
        return json.loads(subprocess.run([sys.argv[1], *args], env=env, stdout=subprocess.PIPE, check=True).stdout)

    def logs(self):
        for node in self.demo.told["nodes"]:
            log = open(node["log"]).read()
            for secret in ["zoe@", "buyer0@", "gone@", "patient@", PASSWORD, "uht_"]:
                if secret in log:
                    sys.exit(f"{secret!r} is in {node['log']}")


with tempfile.TemporaryDirectory(prefix="usher-letters-") as folder:
    office = PostOffice(folder)
    settings = office.settings
    settings["USHER_LOG__LEVEL"] = "info,usher=debug,effects=debug,api=debug"
    with Demo(os.path.join(folder, "demo"), nodes=3) as running:
        nodes = [restarted(node, settings) for node in running.told["nodes"]]
        try:
            run = Run(running, office)
            looked = run.usher("doctor", "--json", "--config", running.told["nodes"][0]["config"], **settings)["findings"]
            expect(["ok"], [finding["level"] for finding in looked if finding["check"] == "mail server"], "what the doctor says")
            run.again(run.tickets())
            run.refused()
            run.silent()
            run.killed()
            run.logs()
        finally:
            kill_all(nodes)
    office.close()
print("letters came once each, with links that open their orders, whatever the mail server and the leader did")
