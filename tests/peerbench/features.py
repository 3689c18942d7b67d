#!/usr/bin/env python3
"""Times what staff do with a whole house, at 2,000 seats and at ten times that, on one node.

    tests/peerbench/features.py USHER [--seats 2000 20000]
"""

import argparse
import json
import time
from collections import defaultdict
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path
from typing import Any

from nodes import Node, demo

SEATS_PER_ROW = 100


def euros(cents: int) -> dict[str, object]:
    return {"amount": cents, "currency": "EUR"}


def plan(seats: int, section: str) -> dict[str, object]:
    def seat(n: int) -> dict[str, object]:
        number = n % SEATS_PER_ROW
        return {"seat_guid": f"s{n}", "seat_number": str(number + 1), "category": "All", "position": {"x": number * 20, "y": 0}}

    def row(nth: int) -> dict[str, object]:
        numbers = range(nth * SEATS_PER_ROW, (nth + 1) * SEATS_PER_ROW)
        return {"row_number": str(nth + 1), "position": {"x": 0, "y": nth * 20}, "seats": [seat(n) for n in numbers]}

    rows = [row(nth) for nth in range(seats // SEATS_PER_ROW)]
    zone = {"name": section, "zone_id": "H", "position": {"x": 0, "y": 0}, "rows": rows, "areas": []}
    return {"name": section, "size": {"width": 2000, "height": len(rows) * 20}, "categories": [{"name": "All"}], "zones": [zone]}


class House:
    """An event with four performances, and the seconds that each request about it took."""

    def __init__(self, node: Node, seats: int) -> None:
        self.node = node
        self.seats = seats
        self.seconds: dict[str, float] = {}
        self.venue = node.call("venues", {"name": "Hall", "zone": "Europe/Berlin"})["id"]
        first_plan = node.call(f"venues/{self.venue}/plans", plan(seats, "Stalls"))["id"]
        self.event = node.call("events", {"title": "Gala", "state": "published"})
        steps = [{"tickets": seats // 2, "price": euros(3000)}]
        tiers = [{"id": "all", "name": "All", "categories": ["All"], "price": euros(4500), "early_prices": steps}]
        showtime = {"plan": first_plan, "state": "on_sale", "price_tiers": tiers}
        path = f"events/{self.event['id']}/showtimes"
        self.full, *self.empty = (node.call(path, showtime | {"starts_at": f"2099-06-0{day}T18:00:00Z"})["id"] for day in range(1, 5))

    def timed(self, name: str, path: str, body: object = None) -> Any:
        began = time.monotonic()
        response = self.node.send(path, body)
        self.seconds[name] = time.monotonic() - began
        return json.loads(response) if response.startswith(b"{") else response

    def move_in(self) -> None:
        def tickets(name: str) -> list[dict[str, object]]:
            sold = {"showtime": self.full, "price": "45"}
            return [sold | {"line": n + 1, "place": f"s{n}", "name": f"{name} {n // 2}", "email": f"b{n // 2}@example.org"} for n in range(self.seats)]

        path = f"organizations/{self.event['organization']}/imports"
        self.timed("preview an import of its tickets", path, {"tickets": tickets("Buyer"), "preview": True})
        assert self.timed("import them", path, {"tickets": tickets("Buyer")})["tickets"] == self.seats
        corrected = self.timed("preview the file again, with other names", path, {"tickets": tickets("Mx"), "preview": True})
        assert corrected["tickets"] == 0, corrected
        vouchers = [{"balance": euros(500 + n), "customer": {"name": f"Buyer {n}", "emails": [f"b{n}@example.org"]}} for n in range(self.seats)]
        self.timed("import as many balances of credit", "gift-voucher-imports", {"vouchers": vouchers})

    def import_subscribers(self) -> None:
        package = {"name": "Season", "pass": False, "showtimes": self.empty[1:], "prices": [{"tier": "all", "price": euros(8000)}]}
        path = f"packages/{self.node.call('packages', package)['id']}/subscriber-imports"
        subscribers = [{"details": {"name": f"Subscriber {n}"}, "place": f"s{n}"} for n in range(self.seats // 2)]
        self.timed("preview subscribers for half the seats, by name", path, {"subscribers": subscribers, "preview": True})

    def keep_the_books(self) -> None:
        seller = {"name": "The Hall", "address": "1 High Street", "country": "GB", "tax_id": "GB123456789"}
        self.node.send("invoice-settings", {"seller": seller, "prefix": "R", "due_days": 14, "footer": ""}, "PUT")
        link = json.loads(self.node.send(f"events/{self.event['id']}/promoter-link", {}, "PUT"))["url"]
        self.timed("open the promoter's statement", f"event-figures?token={link.split('#')[1]}")

        def sell_on_invoice(n: int) -> None:
            hold = self.node.call(f"showtimes/{self.empty[0]}/holds", {"places": [f"s{n}"]})
            payment = {"method": "box_office", "tenders": [{"method": "invoice"}]}
            order = self.node.call("orders", {"holds": [hold["id"]], "buyer": {"name": f"School {n}"}, "payment": payment})
            buyer = {"name": f"School {n}", "address": "2 Low Street", "country": "GB"}
            self.node.call(f"orders/{order['id']}/invoices", {"buyer": buyer, "exemption_reason": "Exempt"})

        with ThreadPoolExecutor(8) as pool:
            list(pool.map(sell_on_invoice, range(self.seats // 4)))
        self.timed("search the invoices for a quarter of the seats", "invoices?q=school+1+nobody&state=open")

    def run_the_door(self) -> None:
        attendees = f"attendees?showtime={self.full}"
        self.timed("open the attendee list", attendees)
        self.timed("search it", f"{attendees}&q=buyer+77")
        self.timed("download it for Excel", f"{attendees}&format=xlsx")
        self.timed("load the door list", f"showtimes/{self.full}/door-list")
        self.timed("open front of house", f"showtimes/{self.full}/front-of-house")
        guests = "\n".join(f"Guest {n}" for n in range(self.seats // 40))
        self.timed("add a guest for every fortieth seat", f"showtimes/{self.empty[0]}/guest-list", {"text": guests, "reason": "Press"})
        self.timed("hold two seats at a price step", f"showtimes/{self.empty[0]}/holds", {"best_available": {"quantity": 2}})

    def change(self) -> None:
        renamed = self.node.call(f"venues/{self.venue}/plans", plan(self.seats, "Circle"))["id"]
        self.timed("preview a plan that renames every seat", f"showtimes/{self.full}/plan", {"plan": renamed, "dry_run": True})
        self.timed("change to that plan", f"showtimes/{self.full}/plan", {"plan": renamed})
        later = {"showtimes": [{"id": self.full, "patch": {"starts_at": "2099-06-01T19:00:00Z"}, "include": True}]}
        preview = self.timed("preview a new time", "showtime-changes/preview", later)
        self.timed("change the time", "showtime-changes", later | {"fingerprint": preview["fingerprint"]})


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("usher", type=lambda path: Path(path).resolve())
    parser.add_argument("--seats", type=int, nargs="+", default=[2_000, 20_000])
    parser.add_argument("--port", type=int, default=23480)
    args = parser.parse_args()
    rows = defaultdict(list)
    for seats in args.seats:
        with demo(args.usher, args.port, "--empty", "--nodes", "1") as [node]:
            house = House(node, seats)
            house.move_in()
            house.import_subscribers()
            house.keep_the_books()
            house.run_the_door()
            house.change()
            for name, seconds in house.seconds.items():
                rows[name].append(f"{1_000 * seconds:,.0f}")
    print("| ms |", " | ".join(f"{seats:,} seats" for seats in args.seats), "|\n|---|" + "--:|" * len(args.seats))
    for name, cells in rows.items():
        print(f"| {name} |", " | ".join(cells), "|")


if __name__ == "__main__":
    main()
