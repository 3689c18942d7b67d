#!/usr/bin/env python3
"""Invoices and credit notes as a buyer's accounting program reads them: Factur-X, checked with the schema and the
business rules (Schematron) of the package factur-x. That package would send the rules to a Saxon server, so they are run
here with Saxon's library. Usage: invoices.py USHER, the program. Needs: factur-x, saxonche, pypdf, pypdfium2.
Run by `cargo xtask test clients`. With USHER_INVOICES=FOLDER, the PDFs are kept there."""

import io
import os
import tempfile
from decimal import ROUND_HALF_UP, Decimal
from pathlib import Path

import facturx
import pypdfium2
from demo import Demo, call, expect, raw
from lxml import etree
from pypdf import PdfReader
from saxonche import PySaxonProcessor

SAXON = PySaxonProcessor(license=False)
STYLESHEET = Path(facturx.__file__).parent / "xsd_and_schematron/facturx-en16931/FACTUR-X_EN16931.xslt"
RULES = SAXON.new_xslt30_processor().compile_stylesheet(stylesheet_file=str(STYLESHEET))
FX = "urn:factur-x:pdfa:CrossIndustryDocument:invoice:1p0#"
SELLER = {"name": "Bühne GmbH", "address": "Ring 1\n10115 Berlin", "tax_id": "DE 123 456 789"}
BUYER = {"name": "Schule Süd", "address": "Gasse 2\n1010 Wien", "tax_id": "ATU12345678"}
EXEMPT = "Steuerfrei nach § 4 Nr. 20 UStG"
MARKUP = "</ram:Name>&amp; ]]> \"'<?xpacket begin endstream </rdf:RDF>"
# A name or an address with these would be refused as unprintable.
HOSTILE = MARKUP + " \u202e漢字 🎭\u200d\uffff"


def vat(basis_points, **more):
    return {"name": f"VAT {basis_points}", "kind": "vat", "basis_points": basis_points, "included": True, **more}


def broken_rules(xml):
    report = etree.fromstring(RULES.transform_to_string(xdm_node=SAXON.parse_xml(xml_text=xml.decode(), encoding="UTF-8")).encode())
    expect(True, bool(report.findall("{*}fired-rule")), "whether any rule applied")
    return [" ".join("".join(it.itertext()).split()) for it in report.iter("{*}failed-assert", "{*}successful-report")]


def check_container(pdf):
    """What Factur-X asks of the PDF around the XML."""
    reader = PdfReader(io.BytesIO(pdf), strict=True)
    for number, offset in reader.xref[0].items():
        expect(True, pdf[offset:].startswith(b"%d 0 obj" % number), f"the offset of object {number}")
    expect(b"xref", pdf[int(pdf.split()[-2]) :][:4], "what startxref points at")
    root = reader.root_object
    (attachment,) = [it.get_object() for it in root["/AF"]]
    got = (attachment["/UF"], attachment["/AFRelationship"], attachment["/EF"]["/F"]["/Subtype"])
    expect(("factur-x.xml", "/Alternative", "/text/xml"), got, "the attachment")
    (intent,) = [it.get_object() for it in root["/OutputIntents"]]
    expect(("/GTS_PDFA1", True), (intent["/S"], "/DestOutputProfile" in intent), "the output intent")
    xmp = etree.fromstring(root["/Metadata"].get_data())
    expect(["3", "B"], [xmp.findtext(f".//{{*}}{name}") for name in ("part", "conformance")], "the kind of PDF/A")
    values = {etree.QName(it).localname: it.text for it in xmp.iter(f"{{{FX}}}*")}
    wanted = {"DocumentFileName": "factur-x.xml", "DocumentType": "INVOICE", "Version": "1.0"}
    expect(wanted | {"ConformanceLevel": "EN 16931"}, values, "the Factur-X properties")
    (schema,) = [it.getparent() for it in xmp.iter("{*}namespaceURI") if it.text == FX]
    expect(list(values), [it.text for it in schema.iter("{*}name")], "the properties in the extension schema")


class Document:
    """An invoice or a credit note that has passed every check."""

    def __init__(self, house, json):
        self.json, self.number = json, json["number"]
        self.pdf = house.file(json, "application/pdf")
        if folder := os.environ.get("USHER_INVOICES"):
            Path(folder, f"{json['sequence']}.pdf").write_bytes(self.pdf)
        check_container(self.pdf)
        _, xml = facturx.get_facturx_xml_from_pdf(self.pdf, check_xsd=False, check_schematron=False)
        expect(xml, house.file(json, "application/xml"), "the XML by itself")
        facturx.xml_check_xsd(xml, flavor="factur-x", level="en16931")
        expect([], broken_rules(xml), f"rules that {self.number} breaks")
        self.source, self.xml = xml, etree.fromstring(xml)
        self.text = " ".join(" ".join(page.get_textpage().get_text_range() for page in pypdfium2.PdfDocument(self.pdf)).split())
        self.check_sums()

    def value(self, path):
        return self.xml.findtext(".//" + "/".join(f"{{*}}{step}" if step else "" for step in path.split("/")))

    def check_sums(self):
        """The rules tolerate a whole euro of VAT. An invoice must be exact, and a credit note within a cent."""
        unit = Decimal(1 if self.json["currency"] == "JPY" else "0.01")
        is_credit = self.json["kind"] == "credit_note"
        expect("381" if is_credit else "380", self.value("ExchangedDocument/TypeCode"), "the type")
        paid = Decimal(self.value("GrandTotalAmount")) + Decimal(self.value("RoundingAmount") or 0)
        expect(abs(self.json["total"]) * unit, paid, f"what is paid for {self.number}")
        for tax in self.xml.iterfind(".//{*}ApplicableHeaderTradeSettlement/{*}ApplicableTradeTax"):
            names = ("BasisAmount", "RateApplicablePercent", "CalculatedAmount")
            net, rate, amount = (Decimal(tax.findtext(f"{{*}}{name}")) for name in names)
            off = abs((net * rate / 100).quantize(unit, ROUND_HALF_UP) - amount)
            expect(True, off <= unit * is_credit, f"VAT of {amount} on {net} at {rate} %")
        for line in self.xml.iter("{*}IncludedSupplyChainTradeLineItem"):
            names = ("ChargeAmount", "BilledQuantity", "LineTotalAmount")
            price, quantity, amount = (Decimal(line.findtext(f".//{{*}}{name}")) for name in names)
            expect(amount, (price * quantity).quantize(unit), "price times quantity")

    def has(self, values=None, prints=()):
        values = values or {}
        expect(values, {path: self.value(path) for path in values}, f"the XML of {self.number}")
        expect([], [words for words in prints if words not in self.text], f"missing from {self.text}")
        return self


class House:
    def __init__(self, demo):
        self.demo, self.headers = demo, {"authorization": f"Bearer {demo.told['key']}"}
        venue = self.post("/venues", {"name": "Hall", "zone": "UTC"})
        area = {"area_id": "GA", "name": "Floor", "capacity": 200, "category": "All", "shape": "rectangle"}
        zones = [{"name": "Hall", "zone_id": "H", "rows": [], "areas": [area]}]
        plan = {"name": "Hall", "size": {"width": 9, "height": 9}, "categories": [{"name": "All"}], "zones": zones}
        self.plan = self.post(f"/venues/{venue['id']}/plans", plan)["id"]

    def post(self, path, body):
        return self.demo.staff("POST", f"/api/v1{path}", body)

    def file(self, document, media_type, status=200):
        url = f"{self.demo.url}/api/v1/invoices/{document['sequence']}"
        got, _, body = raw("GET", url, headers=self.headers | {"accept": media_type})
        expect(status, got, f"{document['number']} as {media_type}")
        return body

    def settings(self, seller, **more):
        settings = {"seller": seller, "prefix": "R-", "footer": "", "due_days": 14}
        self.demo.staff("PUT", "/api/v1/invoice-settings", settings | more)

    def bank_account(self, iban):
        account = {"offered": False, "holder": "Bühne GmbH", "iban": iban, "bic": "PBNKDEFF", "currency": "EUR"}
        self.demo.staff("PUT", "/api/v1/bank-account", account | {"days": 7, "grace_days": 3, "share": 25})

    def hold(self, quantity, price, taxes, currency="EUR", title="Faust", voucher=None, **more):
        event = self.post("/events", {"title": title, "state": "published"})
        tier = {"id": "t", "name": "All", "price": {"amount": price, "currency": currency}, "categories": ["All"]}
        date = {"plan": self.plan, "zone": "UTC", "state": "on_sale", "starts_at": "2099-02-05T18:30:00Z"}
        date |= {"price_tiers": [tier], "taxes": taxes, **more}
        showtime = self.post(f"/events/{event['id']}/showtimes", date)
        wanted = {"areas": [{"area": "GA", "quantity": quantity}], "overrides": ["group"]}
        return self.post(f"/showtimes/{showtime['id']}/holds", wanted | ({"voucher": voucher} if voucher else {}))["id"]

    def sell(self, *holds, tenders=({"method": "invoice"},)):
        return self.post("/orders", {"holds": holds, "payment": {"method": "box_office", "tenders": tenders}})

    def invoice(self, order, buyer=BUYER, **more):
        body = {"buyer": buyer, **more}
        preview = self.post(f"/orders/{order['id']}/invoices/preview", body)
        invoice = self.post(f"/orders/{order['id']}/invoices", body)
        times = dict.fromkeys(("issued_at", "due_at"))
        # Only an invoice that has been issued is open or paid.
        document = {name: value for name, value in invoice.items() if name not in ("state", "unpaid")}
        expect((document | times, []), (preview["invoice"] | times, preview["missing"]), "the preview")
        return Document(self, invoice)

    def documents(self, order):
        return self.demo.staff("GET", f"/api/v1/orders/{order['id']}/invoices")["items"]

    def refund(self, order, tickets):
        self.post(f"/orders/{order['id']}/refunds", {"tickets": [ticket["id"] for ticket in tickets]})
        return Document(self, self.documents(order)[-1])


def incomplete(house):
    house.settings({"name": "Bühne"})
    path, body = f"/orders/{house.sell(house.hold(6, 5200, []))['id']}/invoices", {"buyer": {"name": "Firm"}}
    missing = ["seller.address", "seller.country", "seller.tax_id", "buyer.address", "exemption_reason"]
    status, problem = call("POST", f"{house.demo.url}/api/v1{path}", body, house.headers)
    expect((409, "invoice-incomplete", missing), (status, problem["reason"], problem["missing"]), "the refusal")
    expect(missing, house.post(f"{path}/preview", body)["missing"], "what the preview lacks")


def unpaid_and_corrected(house):
    house.settings(SELLER, footer="Amtsgericht Berlin HRB 1")
    house.bank_account("DE02100100100006820101")
    order = house.sell(house.hold(90, 4300, [vat(1300)]))
    first = house.invoice(order, language="de", purchase_order="PO-4711")
    values = {"TaxBasisTotalAmount": "3424.78", "TaxTotalAmount": "445.22", "DuePayableAmount": "3870.00"}
    values |= {"IBANID": "DE02100100100006820101", "PaymentReference": first.json["payment_reference"]}
    values |= {"BuyerOrderReferencedDocument/IssuerAssignedID": "PO-4711", "SellerTradeParty//CityName": "Berlin"}
    values |= {"SellerTradeParty//ID": "DE123456789", "BuyerTradeParty//CountryID": "AT"}
    due = ".".join(reversed(first.json["due_at"][:10].split("-")))
    printed = ["IBAN: DE02 1001 0010 0006 8201 01", first.json["payment_reference"][:4], f"Zu zahlen bis {due}"]
    printed += ["Ihre Bestellnummer: PO-4711", "USt-IdNr. DE 123", "05.02.2099, 18:30", "(brutto)", "(netto)"]
    printed += ["Berlin Deutschland", "Wien Österreich", f"Buchungsnummer: {order['booking_reference']}"]
    values |= {"SellerOrderReferencedDocument/IssuerAssignedID": order["booking_reference"]}
    first.has(values, [*printed, "USt. 13% auf 3.424,78 445,22", "Gesamtbetrag brutto (EUR) 3.870,00"])
    house.bank_account("DE02120300000000202051")
    expect(True, first.pdf == house.file(first.json, "application/pdf"), "the same file after a change of bank")
    second = house.invoice(order, BUYER | {"address": "Allee 3\n1010 Wien"}, language="de-CH")
    second.has({"BuyerTradeParty//LineOne": "Allee 3", "IBANID": "DE02120300000000202051"}, ["3’870.00"])
    cancelled = {"InvoiceReferencedDocument/IssuerAssignedID": first.number, "TaxTotalAmount": "445.22"}
    Document(house, house.documents(order)[1]).has(cancelled, ["-3.870,00", f"Zur Rechnung: {first.number}"])
    wrong = first.source.replace(b">3870.00</ram:GrandTotal", b">3871.00</ram:GrandTotal")
    expect(True, any("BR-CO-15" in rule for rule in broken_rules(wrong)), "whether the rules notice a wrong total")


def several_rates_part_paid_and_refunded(house):
    house.settings(SELLER | {"tax_id": "27/123/45678", "country": "DE"}, exemption_reason=EXEMPT)
    house.post("/vouchers", {"code": "INVOICE15", "discount": {"basis_points": 1500}})
    fees = [{"name": "Fee", "amount": {"amount": 153, "currency": "EUR"}}, {"name": "Post", "basis_points": 250, "per": "order"}]
    taxes = [vat(700, on=["tickets"]), vat(1900, on=["fees"])]
    holds = [house.hold(3, 1999, taxes, fees=fees, voucher="INVOICE15"), house.hold(1, 1250, [])]
    holds += [house.hold(2, 3333, [vat(810, included=False)]), house.hold(1, 0, [vat(550)])]
    order = house.sell(*holds, tenders=[{"method": "card", "amount": 2000}, {"method": "invoice"}])
    values = {"TotalPrepaidAmount": "20.00", "ExemptionReason": EXEMPT, "SellerTradeParty/ID": "27/123/45678"}
    house.invoice(order, language="en").has(values, ["Tax number 27/123/45678", EXEMPT, "Already paid 20.00", "5 February 2099"])
    for ticket in order["tickets"]:
        house.refund(order, [ticket])
    sums = [tax for document in house.documents(order) for tax in document["taxes"]]
    expect([0, 0], [sum(tax[name] for tax in sums) for name in ("gross", "tax")], "what is left after all refunds")


def extras_at_another_rate(house):
    house.settings(SELLER)
    hold = house.hold(2, 4500, [vat(700)])
    showtime = house.demo.staff("GET", f"/api/v1/holds/{hold}")["showtime"]
    event = house.demo.staff("GET", f"/api/v1/showtimes/{showtime}")["event"]
    price = {"amount": 595, "currency": "EUR"}
    wine = house.post("/extras", {"name": "Wine", "price": price, "vat_rate": 1900, "events": [event]})
    basket = {"holds": [hold], "extras": [{"id": wine["id"], "quantity": 3}]}
    basket |= {"donations": [{"fund": house.post("/funds", {"name": "Roof"})["id"], "amount": 500}]}
    order = house.post("/orders", basket | {"payment": {"method": "box_office", "kind": "cash"}})
    invoice = house.invoice(order).has({"TaxBasisTotalAmount": "99.11", "TaxTotalAmount": "8.74"}, ["Wine"])
    expect((10785, False), (invoice.json["total"], "Roof" in invoice.text), "an invoice without the donation")
    house.post(f"/orders/{order['id']}/refunds", {"lines": [{"line": 0, "quantity": 1}]})
    Document(house, house.documents(order)[-1]).has({"TaxBasisTotalAmount": "5.00", "TaxTotalAmount": "0.95"})


def memberships_have_their_period(house):
    house.settings(SELLER)
    price = {"amount": 5950, "currency": "EUR"}
    scheme = house.post("/membership-schemes", {"name": "Patrons", "price": price, "vat_rate": 1900})["id"]
    basket = {"holds": [], "memberships": [{"scheme": scheme}, {"scheme": scheme, "gift": True}]}
    basket |= {"buyer": {"name": "Ada", "email": "patron@example.org"}}
    order = house.post("/orders", basket | {"payment": {"method": "box_office", "kind": "cash"}})
    own = house.demo.staff("GET", f"/api/v1/memberships/{order['lines'][0]['membership']['id']}")
    first, last = (own[name].replace("-", "") for name in ("valid_from", "valid_until"))
    days = {"StartDateTime/DateTimeString": first, "EndDateTime/DateTimeString": last}
    words = ["Membership · Patrons", "Gift membership · Patrons", "Length in months: 12", last[:4]]
    house.invoice(order, language="en").has(days | {"OccurrenceDateTime/DateTimeString": last}, words)
    house.post(f"/orders/{order['id']}/refunds", {"lines": [{"line": 0}]})
    Document(house, house.documents(order)[-1]).has(days | {"TaxTotalAmount": "9.50"})


def paid_and_rounded(house):
    house.settings(SELLER)
    order = house.sell(house.hold(1, 999, [vat(1900)]), tenders=[{"method": "card"}])
    values = {"RoundingAmount": "0.01", "GrandTotalAmount": "9.98", "DuePayableAmount": "0.00", "IBANID": None}
    house.invoice(order, {"name": "Ada"}, language="fr").has(values, ["Arrondi 0,01", "Total TTC (EUR) 9,99", "acquittée"])
    house.refund(order, order["tickets"]).has({"RoundingAmount": "0.01", "DuePayableAmount": "9.99"})


def other_currencies(house):
    house.settings({"name": "Gekijo", "address": "1-1 Ginza, Tokyo", "tax_id": "T1234567890123", "country": "JP"})
    order = house.sell(house.hold(7, 3333, [vat(1000)], "JPY"))
    house.invoice(order, language="tr").has({"DuePayableAmount": "23331", "IBANID": None}, ["23.331"])
    house.refund(order, order["tickets"][:2])
    order = house.sell(house.hold(1, 1234, [vat(500)], "KWD"))
    invoice = house.post(f"/orders/{order['id']}/invoices", {"buyer": BUYER})
    expect((False, b"%PDF"), (invoice["electronic"], house.file(invoice, "application/pdf")[:4]), "three decimals")
    house.file(invoice, "application/xml", 404)


def hostile_text(house):
    party = {"name": MARKUP * 3, "address": "\n".join([MARKUP] * 7), "tax_id": "<&>"}
    house.settings(party | {"country": "DE"}, prefix="<&>", footer="\n".join([HOSTILE] * 14), exemption_reason=HOSTILE)
    order = house.sell(house.hold(2, 30000, [], title="<b>&amp;]]></b>"))
    invoice = house.invoice(order, party, purchase_order="]]><x/>&")
    values = {"BuyerOrderReferencedDocument/IssuerAssignedID": "]]><x/>&", "ExchangedDocument/ID": invoice.number}
    invoice.has(values | {"SpecifiedTradeProduct/Name": "<b>&amp;]]></b> · All"}, ["</ram:Name>&amp;"])
    house.refund(order, order["tickets"])


with tempfile.TemporaryDirectory() as data, Demo(data) as demo:
    house = House(demo)
    cases = (incomplete, unpaid_and_corrected, several_rates_part_paid_and_refunded, extras_at_another_rate)
    for case in (*cases, memberships_have_their_period, paid_and_rounded, other_currencies, hostile_text):
        case(house)
print("invoices and credit notes are valid Factur-X")
