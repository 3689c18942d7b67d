#!/usr/bin/env python3
"""The books as an accountant's programs read them: reports and the journal as Excel and CSV files, and invoices as PDF.
Usage: books.py USHER, the program. Needs: openpyxl, pypdf. Run by `cargo xtask test clients`."""

import csv
import io
import tempfile
from collections import Counter
from datetime import datetime
from decimal import Decimal

from demo import Demo, expect, raw
from openpyxl import load_workbook
from pypdf import PdfReader

TITLE = "=Zoë’s “Quartet”; Ζωή"
DATES = 20


def fetch(demo, path, accept="*/*"):
    headers = {"authorization": f"Bearer {demo.told['key']}", "accept": accept}
    status, _, body = raw("GET", f"{demo.url}/api/v1{path}", headers=headers)
    expect(200, status, path)
    return body


def sheet(demo, path):
    """The rows of an Excel file by their column names; no cell may be a formula."""
    head, *rows = load_workbook(io.BytesIO(fetch(demo, path))).active.iter_rows()
    expect([], [cell.coordinate for row in rows for cell in row if cell.data_type == "f"], f"formulas in {path}")
    return [{name.value: cell.value for name, cell in zip(head, row)} for row in rows]


def cents(number):
    return int(Decimal(str(number or 0).replace(",", ".")) * 100)


def season(demo):
    """An event with many dates, and a hold of two places for each."""
    venue = demo.staff("POST", "/api/v1/venues", {"name": "Hall", "zone": "Europe/Vienna"})
    area = {"area_id": "GA", "name": "Floor", "capacity": 50, "category": "All", "shape": "rectangle"}
    zones = [{"name": "Hall", "zone_id": "H", "rows": [], "areas": [area]}]
    plan = {"name": "Hall", "size": {"width": 9, "height": 9}, "categories": [{"name": "All"}], "zones": zones}
    plan = demo.staff("POST", f"/api/v1/venues/{venue['id']}/plans", plan)
    event = demo.staff("POST", "/api/v1/events", {"title": TITLE, "state": "published"})
    tier = {"id": "t", "name": "All", "price": {"amount": 1999, "currency": "EUR"}, "categories": ["All"]}
    date = {"plan": plan["id"], "zone": "Europe/Vienna", "state": "on_sale", "price_tiers": [tier]}
    date["taxes"] = [{"name": "VAT", "kind": "vat", "basis_points": 1300, "included": True}]
    holds = []
    for day in range(1, DATES + 1):
        starts = {"starts_at": f"2099-01-{day:02}T18:30:00Z"}
        showtime = demo.staff("POST", f"/api/v1/events/{event['id']}/showtimes", date | starts)
        wanted = {"areas": [{"area": "GA", "quantity": 2}]}
        holds.append(demo.staff("POST", f"/api/v1/showtimes/{showtime['id']}/holds", wanted)["id"])
    return event["id"], holds


def invoices(demo, order):
    seller = {"name": "Théâtre Ltd", "address": "1 Tallow Lane\nVienna", "tax_id": "ATU12345678"}
    settings = {"seller": seller, "prefix": "R-", "footer": "IBAN AT00 1234", "due_days": 14}
    demo.staff("PUT", "/api/v1/invoice-settings", settings)
    buyer = {"name": "Schule Süd", "address": "Ring 2"}
    invoice = demo.staff("POST", f"/api/v1/orders/{order['id']}/invoices", {"buyer": buyer, "language": "de"})
    demo.staff("POST", f"/api/v1/orders/{order['id']}/refunds", {"tickets": [order["tickets"][0]["id"]]})
    note = demo.staff("GET", f"/api/v1/orders/{order['id']}/invoices")["items"][1]
    both = ["Théâtre Ltd", "ATU12345678", "Schule Süd", TITLE, "01.01.2099, 19:30", "IBAN AT00 1234", invoice["number"]]
    for document, pages, wanted in [
        (invoice, 2, ["799,60", "707,61", "91,99", "Zu zahlen bis", "20.01.2099, 19:30"]),
        (note, 1, ["Rechnungskorrektur", note["number"], "-19,99"]),
    ]:
        pdf = PdfReader(io.BytesIO(fetch(demo, f"/invoices/{document['sequence']}", "application/pdf")))
        text = " ".join(" ".join(page.extract_text() for page in pdf.pages).split())
        expect(pages, len(pdf.pages), f"pages of {document['number']}")
        expect([], [words for words in both + wanted if words not in text], f"missing from {text}")


def reports(demo, event):
    report = demo.staff("GET", f"/api/v1/reports?by=showtime&event={event}")
    query = f"/reports?by=showtime&event={event}&index={report['index']}"
    (section,) = report["sections"]
    wanted = [row["figures"]["takings"] for row in section["rows"]] + [(2 * DATES - 1) * 1999]
    rows = sheet(demo, f"{query}&format=xlsx")
    expect(wanted, [cents(row["Takings"]) for row in rows], "takings in the Excel file")
    expect((TITLE, datetime(2099, 1, 1, 19, 30)), (rows[0]["Performance"], rows[0]["Date"]), "its first row")
    german = csv.DictReader(io.StringIO(fetch(demo, f"{query}&format=csv&language=de").decode("utf-8-sig")), delimiter=";")
    expect(wanted, [cents(row["Einnahmen"]) for row in german], "takings in the German CSV file")


def journal(demo):
    report = demo.staff("GET", "/api/v1/reports")
    entries, sold = Counter(), Counter()
    for row in sheet(demo, f"/ledger?format=xlsx&index={report['index']}"):
        amount = cents(row["Credit"]) - cents(row["Debit"])
        entries[row["Entry"]] += amount
        if row["Account"] in ("Tickets", "Fees", "Extras", "Memberships"):
            sold[row["Currency"]] += amount
    expect([], [entry for entry, rest in entries.items() if rest], "entries whose debits and credits differ")
    takings = {section["currency"]: section["total"]["takings"] for section in report["sections"]}
    expect(takings, dict(sold), "takings in the journal")


with tempfile.TemporaryDirectory() as folder, Demo(folder) as demo:
    event, holds = season(demo)
    payment = {"method": "box_office", "tenders": [{"method": "invoice"}]}
    invoices(demo, demo.staff("POST", "/api/v1/orders", {"holds": holds, "payment": payment}))
    reports(demo, event)
    journal(demo)
print("reports, the journal and invoices are read by other programs")
