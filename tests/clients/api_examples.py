#!/usr/bin/env python3
"""The examples in docs/api work as printed, and do what their pages say. They are read from the pages, and an example
that is not run fails the script. Usage: api_examples.py USHER. Needs: aiohttp, standardwebhooks, bash, curl and jq."""

import asyncio
import http.server
import json
import os
import re
import shlex
import subprocess
import sys
import tempfile
import textwrap
from collections import defaultdict
from datetime import datetime
from pathlib import Path
from typing import Any

import aiohttp
from demo import USHER, WITHIN_S, Demo, expect, raw, until
from needs import lacks
from standardwebhooks.webhooks import WebhookVerificationError

Json = dict[str, Any]
ROOT = Path(__file__).resolve().parents[2]
MARKDOWN = re.compile(
    r"""^\#+\ (?P<heading>[^\n]+)
      | ^\ *```(?P<language>\w*)[^\n]*\n(?P<fenced>.*?)^\ *```$
      | (?<=\n\n)(?P<indented>(?:\ {4}[^\n]*\n)+)""",
    re.DOTALL | re.MULTILINE | re.VERBOSE,
)
# Such as `sht_…`, `ord_01kd3…` or `USHER1:…`. The group is what the real value starts with.
PLACEHOLDER = re.compile(r"([A-Za-z0-9]+[_:])[a-z0-9]*…")
# The pages can only give an instance of these fields, so only their types are compared.
VARYING = {"index", "timestamp", "epoch", "from", "to"}
CASH = {"method": "box_office", "kind": "cash"}


def read_examples() -> dict[tuple[str, str, str], list[str]]:
    """The code blocks of all pages, by page, heading and language. An indented block has the language `indented`."""
    examples = defaultdict(list)
    for file in sorted(ROOT.glob("docs/api/**/*.md")):
        heading = ""
        for found in MARKDOWN.finditer(file.read_text()):
            if found["heading"]:
                heading = found["heading"]
            else:
                place = (str(file.relative_to(ROOT)), heading, found["language"] or "indented")
                examples[place].append(textwrap.dedent(found["fenced"] or found["indented"]))
    return examples


NOT_RUN = read_examples()


def take(page: str, heading: str, language: str, *values: str) -> str:
    """The next example under a heading, with each placeholder replaced by the value that starts like it.
    Callers spell out the page's path, because that is how a changed page selects this script."""
    examples = NOT_RUN[page, heading, language]
    if not examples:
        sys.exit(f"{page}, {heading}: an example ({language}) is missing")

    def fill(placeholder: re.Match[str]) -> str:
        fitting = [value for value in values if value.startswith(placeholder[1])]
        expect(1, len(fitting), f"{page}, {heading}: values for {placeholder[0]} among {values}")
        return fitting[0]

    return PLACEHOLDER.sub(fill, examples.pop(0))


def replace(example: str, old: str, new: str) -> str:
    """Fails if the text is not there, so that an example is never sent to the address on its page."""
    expect(True, old in example, f"{old} in {example}")
    return example.replace(old, new)


def expect_shown(shown: Any, got: Any, what: str) -> None:
    """Everything that is shown must be there. An object may have more fields."""
    if isinstance(shown, dict):
        for name, value in shown.items():
            expect(True, name in got, f"{what}: the field {name} in {got}")
            if name in VARYING:
                expect(type(value), type(got[name]), f"{what}.{name}")
            elif name.endswith("_at"):
                expect(datetime.fromisoformat(value), datetime.fromisoformat(got[name]), f"{what}.{name}")
            else:
                expect_shown(value, got[name], f"{what}.{name}")
    elif isinstance(shown, list):
        expect(len(shown), len(got), f"{what}: the length of {got}")
        for position, value in enumerate(shown):
            expect_shown(value, got[position], f"{what}[{position}]")
    else:
        expect(shown, got, what)


def parse(example: str) -> tuple[str, str, Any]:
    """The method, path and body of an HTTP example."""
    line, _, body = example.partition("\n")
    method, path = line.split()
    return method, replace(path, "/api/v1", ""), json.loads(body or "null")


class Client:
    """A caller of the API that sees its own changes, in the way that the page on conventions describes."""

    def __init__(self, url: str, key: str, folder: Path) -> None:
        self.url = url
        self.key = key
        self.folder = folder
        self.index = 0

    def call(self, method: str, path: str, body: Any = None, status: int = 200, headers: Json | None = None) -> Any:
        """Sends the key, unless there are `headers` to send instead."""
        if headers is None:
            headers = {"authorization": f"Bearer {self.key}"}
        headers = headers | {"x-min-log-index": str(self.index)}
        got, answer_headers, answer = raw(method, f"{self.url}/api/v1{path}", body, headers)
        expect(status, got, f"{method} {path} {body} ({answer.decode()})")
        self.index = max(self.index, int(answer_headers["x-log-index"]))
        return json.loads(answer or b"null")

    def send(self, example: str, status: int = 200, headers: Json | None = None) -> Any:
        return self.call(*parse(example), status, headers)

    def get(self, path: str) -> Any:
        return self.call("GET", path)

    def create(self, path: str, body: Json) -> Any:
        return self.call("POST", path, body, 201)

    def hold(self, showtime: str, *places: str) -> str:
        return str(self.create(f"/showtimes/{showtime}/holds", {"places": places})["id"])

    def sell(self, showtime: str, *places: str, payment: Json = CASH) -> Any:
        buyer = {"name": "Grace Hopper", "email": "grace@example.org"}
        return self.create("/orders", {"holds": [self.hold(showtime, *places)], "buyer": buyer, "payment": payment})

    def seat(self, showtime: str, place: str) -> str:
        plan = self.get(f"/showtimes/{showtime}")["plan"]
        places = [one["id"] for one in self.get(f"/plans/{plan}/geometry")["places"]]
        digit = self.get(f"/showtimes/{showtime}/seats")["states"][places.index(place)]
        return ["free", "held", "sold", "blocked"][int(digit)]

    def shell(self, script: str) -> str:
        """What the commands print. All of them must succeed, and curl fails on a refusal."""
        (self.folder / ".curlrc").write_text("fail-with-body\nnoproxy = *\n")
        env = {"PATH": os.environ["PATH"], "CURL_HOME": str(self.folder), "USHER_SERVER": self.url, "USHER_KEY": self.key}
        args = ["bash", "-euo", "pipefail", "-c", script]
        done = subprocess.run(args, cwd=self.folder, env=env, capture_output=True, text=True, timeout=WITHIN_S, check=False)
        expect(0, done.returncode, f"the exit code of\n{script}\n{done.stdout}{done.stderr}")
        return done.stdout


def pay(page: str) -> None:
    """Pays on the mock provider's page, with the card that the manual names."""
    form = {"content-type": "application/x-www-form-urlencoded"}
    expect(200, raw("POST", page, b"number=4242+4242+4242+4242", form)[0], f"paying at {page}")


def quick_start(api: Client) -> None:
    page = "docs/api/quick-start.md"
    expect("usher demo --empty\n", take(page, "Get a cluster and a key", "indented"), "the demo that this script starts")
    key = api.create("/keys", {"name": "Quick start", "scopes": ["catalogue", "sell", "read", "scan"]})["secret"]
    script = replace(take(page, "Get a cluster and a key", "sh", key), "http://127.0.0.1:8080", api.url)
    script += "".join(take(page, "Put an event on sale", "sh") for _ in range(3))
    script += take(page, "Sell a ticket", "sh")
    scan = take(page, "Sell a ticket", "sh")
    printed = api.shell(script + scan + scan).splitlines()

    verdicts = [json.loads(line)["verdict"] for line in printed[-2:]]
    expect(["admitted", "already_inside"], verdicts, "the verdicts of the quick start")
    order = json.loads((api.folder / "order.json").read_text())
    expect_shown({"state": "paid", "total": {"amount": 2500, "currency": "GBP"}}, order, "the quick start's order")
    status, _, html = raw("GET", next(line for line in printed if line.startswith(api.url)))
    expect((200, True), (status, b"Twelfth Night" in html), "the event's page")

    # generated.py runs these.
    for language in ("yaml", "python", "sh"):
        take(page, "Python", language)
    for language in ("ts", "sh"):
        take(page, "TypeScript", language)


def authentication(api: Client) -> None:
    printed = api.shell(take("docs/api/authentication.md", "API keys", "indented"))
    expect(["paid"], [order["state"] for order in json.loads(printed)["items"]], "the orders after the quick start")


def catalogue(api: Client) -> tuple[str, str]:
    """Sets up the event and the performance that the other pages sell."""
    page = "docs/api/catalogue.md"
    venue = api.create("/venues", {"name": "City Theatre", "zone": "Europe/London"})
    plan = api.send(take(page, "Seating plans", "http", venue["id"]), 201)
    expect_shown({"seats": 120, "areas": 1, "places": 160}, plan, "the plan")

    example = take(page, "The event", "http")
    event = api.send(example, 201)
    expect_shown(parse(example)[2] | {"state": "draft"}, event, "the event")

    example = take(page, "Performances and prices", "http", event["id"], plan["id"])
    showtime = api.send(example, 201)
    expect_shown(parse(example)[2], showtime, "the performance")

    api.call("GET", f"/events/{event['id']}", status=404, headers={})
    api.send(take(page, "Publish it", "http", event["id"]))
    expect("published", api.call("GET", f"/events/{event['id']}", headers={})["state"], "the event without a key")
    return event["id"], showtime["id"]


async def live_seats(api: Client, showtime: str) -> None:
    page, heading = "docs/api/live-seats.md", "Follow seats live"
    plan = api.get(f"/showtimes/{showtime}")["plan"]
    places = api.get(f"/plans/{plan}/geometry")["places"]
    async with aiohttp.ClientSession() as session, session.ws_connect(f"{api.url}/api/v1/live") as socket:
        await socket.send_str(take(page, heading, "json", showtime))

        async def receive(field: str) -> Any:
            # Heartbeats can come at any time.
            while field not in (message := await socket.receive_json()):
                expect(["heartbeat"], list(message), f"a message before `{field}` ({message})")
            return message

        api.index = max(api.index, (await receive("subscribed"))["subscribed"]["index"])
        seats = api.get(f"/showtimes/{showtime}/seats")
        shown = json.loads(take(page, heading, "json", showtime))
        hold = api.hold(showtime, *(places[number]["id"] for number, _ in shown["changes"]))
        frame = await receive("changes")
    expect_shown(shown, frame, "the frame")
    expect(seats["epoch"], frame["epoch"], "the frame's epoch")
    expect(True, frame["from"] <= seats["index"] < frame["to"], f"{frame} follows the index {seats['index']}")
    api.call("DELETE", f"/holds/{hold}")


def orders(api: Client, showtime: str) -> None:
    """The page says that a sale needs no key."""
    page = "docs/api/orders.md"
    best = api.send(take(page, "Hold places", "http", showtime), 201, headers={})
    expect(["held", "held"], [api.seat(showtime, place["id"]) for place in best["places"]], "the best seats")
    api.call("DELETE", f"/holds/{best['id']}", headers={"authorization": f"Bearer {best['token']}"})

    api.create("/vouchers", {"code": "SPRING", "discount": {"basis_points": 1000}})
    example = take(page, "Hold places", "http", showtime)
    hold = api.send(example, 201, headers={})
    expect_shown([{"ticket_type": "adult"}, {"ticket_type": "child"}], hold["places"], "the named seats")
    expect((3000 + 1500 + 1800) * 9 // 10 + 150, hold["total"]["amount"], "the price with the promo code and the fee")
    expect(True, "expires_at" in hold, "the hold's deadline")
    expect("seats-taken", api.send(example, 409, headers={})["code"], "the same seats again")

    order = api.send(take(page, "Place the order", "http", hold["id"]), 201, {"authorization": f"Bearer {hold['token']}"})
    expect_shown({"state": "pending", "total": hold["total"]}, order, "the order")
    path = f"/orders/{order['id']}"
    pay(until("the payment page", lambda: api.get(path)["payments"][0].get("page")))
    until("the paid order", lambda: api.get(path)["state"] == "paid")
    expect(3, len(api.get(f"{path}/tickets")["items"]), "the order's tickets")


def payments(api: Client, showtime: str) -> None:
    page = "docs/api/payments.md"
    order = api.send(take(page, "Sales at the desk", "http", api.hold(showtime, "Stalls-B-1")), 201)
    expect("paid", order["state"], "an order at the desk")
    card = {"kind": "card", "amount": {"amount": 2000}, "reference": "4711"}
    cash = {"kind": "cash", "amount": {"amount": order["total"]["amount"] - 2000}}
    expect_shown([card, cash], order["payments"], "the tenders")

    account = {"holder": "City Theatre", "iban": "GB33BUKB20201555555555", "bic": "", "currency": "GBP"}
    api.call("PUT", "/bank-account", account | {"offered": True, "days": 7, "grace_days": 3, "share": 100})
    order = api.sell(showtime, "Stalls-B-2", payment={"method": "transfer"})
    expect("pending", order["state"], "an order that awaits a transfer")
    (api.folder / "statement.xml").write_text(f"""<Document><BkToCstmrStmt><Stmt>
        <Acct><Id><IBAN>{account["iban"]}</IBAN></Id></Acct>
        <Ntry>
          <Amt Ccy="GBP">{order["transfer"]["amount"]["amount"] / 100:.2f}</Amt>
          <CdtDbtInd>CRDT</CdtDbtInd>
          <BookgDt><Dt>{order["placed_at"][:10]}</Dt></BookgDt>
          <NtryDtls><TxDtls><RmtInf><Ustrd>{order["transfer"]["reference"]}</Ustrd></RmtInf></TxDtls></NtryDtls>
        </Ntry>
        </Stmt></BkToCstmrStmt></Document>""")
    api.shell(take(page, "Bank transfers", "indented"))
    until("the order that the statement pays", lambda: api.get(f"/orders/{order['id']}")["state"] == "paid")


def refunds(api: Client, showtime: str) -> None:
    page = "docs/api/refunds.md"
    order = api.sell(showtime, "Stalls-C-1", "Stalls-C-2")
    ticket = order["tickets"][0]
    order = api.send(take(page, "Refund tickets", "http", order["id"], ticket["id"]), 201)
    expect(["void", "valid"], [one["state"] for one in order["tickets"]], "the tickets after a refund")
    expect("free", api.seat(showtime, ticket["place"]), "the refunded seat")
    expect([order["id"]], [one["id"] for one in api.get("/payouts")["items"]], "the orders that wait for a payout")

    order = api.send(take(page, "Refund tickets", "http", order["id"], order["refunds"][0]["id"]), 201)
    expect_shown([{"method": "cash", "amount": 3000}], order["refunds"][0]["paid_out"], "the payout")
    expect([], api.get("/payouts")["items"], "the orders that still wait for a payout")


def exchanges(api: Client, event: str, showtime: str) -> None:
    page = "docs/api/refunds.md"
    order = api.sell(showtime, "Stalls-D-1")
    path = f"/orders/{order['id']}"
    hold = api.hold(showtime, "Stalls-C-12")
    order = api.send(take(page, "Exchange tickets", "http", order["id"], order["tickets"][0]["id"], hold), 201)
    expect_shown({"exchange_payment": {"state": "pending"}, "tickets": [{"state": "valid"}]}, order, "an unpaid exchange")
    pay(until("the exchange's payment page", lambda: api.get(path)["exchange_payment"]["payment"].get("page")))
    until("the new ticket", lambda: len(api.get(path)["tickets"]) == 2)
    tickets = [{"state": "void"}, {"state": "valid", "place": "Stalls-C-12"}]
    expect_shown({"tickets": tickets, "total": {"amount": order["total"]["amount"] + 1200}}, api.get(path), "an exchange")

    example = take(page, "Let customers do it themselves", "http", event)
    expect_shown(parse(example)[2], api.send(example), "the event's rules")
    hold_of_customer = api.call("POST", f"/showtimes/{showtime}/holds", {"places": ["Stalls-D-12"]}, 201, headers={})
    order = api.create("/orders", {"holds": [hold_of_customer["id"]], "payment": CASH})
    customer = {"authorization": f"Bearer {hold_of_customer['token']}"}
    options = api.call("GET", f"/orders/{order['id']}/options", headers=customer)
    # Resale is not among them, because it is offered only once the price band is sold out.
    allowed = {"refund": {"keep_fees": True}, "exchange": {"lower_price": "credit"}}
    expect_shown([allowed], options["tickets"], "what the customer may do")


def scanning(api: Client, showtime: str) -> None:
    page = "docs/api/tickets-and-scanning.md"
    scanner = {"authorization": "Bearer " + api.create("/keys", {"name": "Door", "scopes": ["scan"]})["secret"]}
    order = api.sell(showtime, "Stalls-E-1", "Stalls-E-2")
    first, second = api.get(f"/orders/{order['id']}/tickets")["items"]

    example = take(page, "Scan online", "http", showtime, first["code"])
    expect_shown({"ok": True, "verdict": "admitted"}, api.send(example, headers=scanner), "a scan")
    expect_shown({"ok": False, "verdict": "already_inside"}, api.send(example, headers=scanner), "a second scan")

    example = take(page, "Scan offline", "http", showtime, second["id"])
    admitted = {"conflicts": 0, "refused": 0, "scans": [{"verdict": "admitted"}]}
    expect_shown(admitted, api.send(example, headers=scanner), "an upload")
    expect(0, api.send(example, headers=scanner)["conflicts"], "conflicts when an upload is repeated")
    scan = api.call("POST", f"/showtimes/{showtime}/scans", {"code": second["code"]}, headers=scanner)
    expect("already_inside", scan["verdict"], "a scan after the upload")


def attendees(api: Client, event: str, showtime: str) -> None:
    page, heading = "docs/api/tickets-and-scanning.md", "List attendees"
    for values, count in [((), len(api.get("/orders?limit=100")["items"])), ((event,), 2)]:
        example = take(page, heading, "http", *values)
        expect([], api.send(example)["items"], "the items of a day that is still to come")
        since_long_ago = parse(replace(example, "2030-05-31", "2020-05-31"))[1]
        expect(count, len(api.get(f"{since_long_ago}&limit=100")["items"]), since_long_ago)
    added = api.send(take(page, "Add guests", "http", showtime))
    expect_shown([{"outcome": "added", "tickets": 2}] * 2, added["lines"], "the guest list")


def changes(api: Client, showtime: str) -> None:
    page = "docs/api/change-feed-and-webhooks.md"
    deliveries = []

    class Receiver(http.server.BaseHTTPRequestHandler):
        def do_POST(self) -> None:
            deliveries.append((self.rfile.read(int(self.headers["content-length"])), dict(self.headers)))
            self.send_response(204)
            self.end_headers()

        def log_message(self, *_: object) -> None:
            pass

    with http.server.HTTPServer(("127.0.0.1", 0), Receiver) as server:
        webhook = api.create("/webhooks", {"url": f"http://127.0.0.1:{server.server_port}/", "types": ["order.paid"]})
        order = api.sell(showtime, "Stalls-F-1")
        server.timeout = WITHIN_S
        server.handle_request()
    api.call("DELETE", f"/webhooks/{webhook['id']}", status=204)
    expect(1, len(deliveries), "deliveries of the webhook")

    body, headers = deliveries[0]
    program = take(page, "Webhooks", "python", webhook["secret"])
    names = {"request_body": body, "request_headers": headers}
    exec(program, names)
    change: Any = names["change"]
    try:
        exec(program, {"request_body": body + b" ", "request_headers": headers})
        sys.exit("the example accepts a forged webhook")
    except WebhookVerificationError:
        pass

    ids = (change["id"], order["organization"], order["id"], order["tickets"][0]["id"])
    expect_shown(json.loads(take(page, "Change events", "json", *ids)), change, "the change event")

    feed = api.send(take(page, "The change feed", "http"))
    expect({"order", "scan"}, {item["type"].split(".")[0] for item in feed["items"]}, "the types in the feed")
    expect(change, feed["items"][-1], "the newest change in the feed")
    expect([], api.get(f"/changes?types=order.*,scan.*&after={feed['next']}")["items"], "the feed after `next`")


def cancellation(api: Client, showtime: str) -> None:
    example = take("docs/api/catalogue.md", "Change with a preview", "http", showtime)
    preview = api.send(example)
    expect(True, preview["customers"]["refunds"][0]["total"]["amount"] > 0, "refunds in the preview")
    expect(True, "Illness" in preview["email"]["text"], "the reason in the preview's e-mail")

    holds, seat = f"/showtimes/{showtime}/holds", {"best_available": {"quantity": 1}}
    pending = api.call("POST", "/showtime-changes", parse(example)[2] | {"fingerprint": preview["fingerprint"]})["pending"]
    expect("not-on-sale", api.call("POST", holds, seat, 409)["code"], "a hold after the cancellation")
    api.call("POST", f"/showtime-changes/{pending['id']}/undo", status=204)
    api.create(holds, seat)


def queue(api: Client, showtime: str) -> None:
    page, path = "docs/api/queue.md", f"/showtimes/{showtime}"
    # The bot check is off, because draw.py solves it.
    api.call("PUT", f"{path}/queue/settings", {"enabled": True, "proof": "off"})
    seat = {"best_available": {"quantity": 1}}
    expect("queue-required", api.call("POST", f"{path}/holds", seat, 429, headers={})["code"], "a hold without a turn")
    joined = api.send(take(page, "Join it", "http", showtime), headers={})
    token = joined["ticket"]["token"]
    turn = {"x-queue-ticket": token}
    until("the turn", lambda: api.call("GET", f"{path}/queue", headers=turn)["ticket"]["state"] == "admitted")
    api.call("POST", f"{path}/holds", seat, 201, headers=turn)

    command = take(page, "Check the draw", "indented")
    values = {
        "https://tickets.example.org": api.url,
        "SHOWTIME": showtime,
        "HASH": joined["draw"]["seed_hash"],
        "TICKET": shlex.quote(f"{api.url}/q/{showtime}#{token}"),
    }
    for name, value in values.items():
        command = replace(command, name, value)
    api.shell(f'usher() {{ {shlex.quote(os.path.abspath(USHER))} "$@"; }}\n{command}')


def widget(api: Client, event: str) -> None:
    """Only the addresses are checked here. The scenarios in ui/browser/widget.mjs use the widget and its policy."""
    page = "docs/api/embedding-the-widget.md"
    html = replace(take(page, "Embed the widget", "html", event), "https://tickets.theatre.example", api.url)
    script, link = (raw("GET", url) for url in re.findall(rf'"({re.escape(api.url)}/.*?)"', html))
    element = re.findall(r"<(\w+-\w+) ", html)[0]
    expect((200, True), (script[0], element.encode() in script[2]), f"the script that defines <{element}>")
    expect((200, True), (link[0], b"Twelfth Night" in link[2]), "the widget's link")
    programme = take(page, "List the programme", "html")
    expect([element], re.findall(r"<(\w+-\w+) ", programme), "the element that lists the programme")
    take(page, "Content security policy", "indented")


def main() -> None:
    if lacks("the examples in docs/api", "bash", "curl", "jq"):
        return
    with tempfile.TemporaryDirectory(prefix="usher-examples-") as folder:
        demo = Demo(os.path.join(folder, "demo"))
        demo.empty = True
        with demo:
            api = Client(demo.url, demo.told["key"], Path(folder))
            quick_start(api)
            authentication(api)
            event, showtime = catalogue(api)
            asyncio.run(asyncio.wait_for(live_seats(api, showtime), WITHIN_S))
            orders(api, showtime)
            payments(api, showtime)
            refunds(api, showtime)
            exchanges(api, event, showtime)
            scanning(api, showtime)
            attendees(api, event, showtime)
            changes(api, showtime)
            cancellation(api, showtime)
            queue(api, showtime)
            widget(api, event)
    expect({}, {place: left for place, left in NOT_RUN.items() if left}, "examples that this script does not run")
    print("the examples in the API's pages work as printed")


if __name__ == "__main__":
    main()
