#!/usr/bin/env python3
"""One node with a live Stripe account, and what may go wrong there on a real day: an account that cannot charge, refused
sessions, payments that arrive already captured, an empty balance, server errors that Stripe stores, and restores that
forget sales, disputes, failed refunds and exchanges. Then its fees and a payout are imported.
Usage: stripe_faults.py USHER. Needs: stripe; faketime. Run by `cargo xtask nightly stripe`."""

import contextlib
import json
import os
import re
import shutil
import tempfile
from datetime import datetime
from zoneinfo import ZoneInfo

from demo import call, expect, faketime_env, raw, until
from fake_stripe import GOOD_CARD, MemoryStripe
from needs import lacks
from stripe_payments import PRICE, Run, Shop

DAY_S = 86_400
# Checkout must never offer these, because their result takes days.
DELAYED = {"sepa_debit", "bacs_debit", "us_bank_account", "acss_debit", "au_becs_debit", "nz_bank_account", "sofort"}
DELAYED |= {"boleto", "oxxo", "konbini", "multibanco", "customer_balance"}


@contextlib.contextmanager
def one_node(capacity):
    """Yields a shop that is paid through the cluster's account."""
    with tempfile.TemporaryDirectory(prefix="usher-stripe-") as folder:
        fake = MemoryStripe(folder, "live")
        run = Run(folder, [fake])
        node = run.nodes[0]
        try:
            node.start()
            founded = json.loads(run.usher("cluster", "init", "--json", "--config", node.config).communicate()[0])
            run.key, run.urls[:] = founded["key"], [node.url]
            fake.connect(run.urls)
            shop = Shop(run, founded["organization"], run.key, fake)
            shop.showtimes(capacity)
            yield shop
        finally:
            fake.close()
            node.kill()
        expect([], fake.mistakes[:5], "requests and webhooks that went wrong")


def place(shop, showtime=None, email="ada@example.org", **payment):
    hold = shop.ask("POST", f"/api/v1/showtimes/{showtime or shop.usual}/holds", {"areas": [{"area": "GA", "quantity": 2}]})
    buyer = {"name": "Ada", "email": email, "language": "de-AT"}
    return shop.ask("POST", "/api/v1/orders", {"holds": [hold["id"]], "buyer": buyer, "payment": {"method": "stripe"} | payment})["id"]


def session_of(shop, order):
    return shop.order(order, "the page", lambda order: order["payments"][0].get("page"))["payments"][0]["reference"]


def wait_for(shop, order, state):
    return shop.order(order, f"the state {state}", lambda order: order["state"] == state)


def paid_order(shop, method="card"):
    order = place(shop)
    shop.fake.pay(session_of(shop, order), method=method)
    return wait_for(shop, order, "paid")


def alert(shop, name, metric, logged):
    """Waits until an alert is shown to staff, counted and logged, and returns it."""
    node = shop.run.nodes[0]
    shown = until(name, lambda: shop.ask("GET", "/api/v1/payment-alerts").get(name))
    headers = {"authorization": f"Bearer {shop.run.key}"}
    until(metric, lambda: re.search(rf"^{metric} 1$", raw("GET", node.url + "/metrics", None, headers)[2].decode(), re.M))
    expect(True, logged in open(node.log).read(), f"{logged!r} in the log")
    return shown


def doctor(shop):
    said = shop.run.usher("doctor", "--json", "--config", shop.run.nodes[0].config).communicate()[0]
    findings = json.JSONDecoder().raw_decode(said[said.index("{") :])[0]["findings"]
    return [(finding["level"], finding["seen"]) for finding in findings if finding["check"] == "payments"]


def account_cannot_charge(shop):
    shop.fake.charges_enabled = False
    place(shop)
    problem = alert(shop, "account_problem", "usher_payment_accounts_disabled", "cannot charge")
    expect([("error", problem["reason"])], doctor(shop), "the doctor")
    shop.fake.charges_enabled = True


def sessions_are_refused(shop):
    shop.fake.refusing = "No valid payment method types for this Checkout Session."
    wait_for(shop, place(shop), "failed")
    refusals = alert(shop, "refusals", "usher_payment_refusals", "refused to start a payment")
    expect((1, shop.fake.refusing), (refusals["count"], refusals["reason"]), "the refusals")
    expect([("error", f"Stripe refused to create a payment page: {shop.fake.refusing}")], doctor(shop), "the doctor")
    shop.fake.refusing = None
    paid_order(shop)
    expect(None, shop.ask("GET", "/api/v1/payment-alerts").get("refusals"), "refusals after a sale")


def page_knows_the_buyer(shop):
    form = shop.fake.forms[session_of(shop, place(shop))]
    expect(("ada@example.org", "de"), (form["customer_email"], form["locale"]), "address and language")
    allowed = set(form["allowed_payment_method_types"].values())
    expect((set(), set()), ({"card", "paypal", "ideal", "pay_by_bank"} - allowed, allowed & DELAYED), "missing and delayed methods")
    shop.fake.refused_method = "sunbit"
    form = shop.fake.forms[session_of(shop, place(shop))]
    expect({"sunbit"}, allowed - set(form["allowed_payment_method_types"].values()), "the methods that are left out")
    until("the alert", lambda: shop.ask("GET", "/api/v1/payment-alerts").get("refused_methods") == ["sunbit"])
    shop.fake.refused_method = None
    for parameter in ("customer_email", "payment_method_options"):
        shop.fake.invalid_parameter = parameter
        form = shop.fake.forms[session_of(shop, place(shop))]
        expect(parameter != "customer_email", "customer_email" in form, "the address")
    expect({"card": {"capture_method": "manual"}}, form["payment_method_options"], "the methods that are left")
    shop.fake.invalid_parameter = None


def payment_arrives_captured(shop):
    paid_order(shop, "paypal")
    paid_order(shop, "ideal")
    late = place(shop)
    session = session_of(shop, late)
    shop.fake.racing[late] = "twint"
    shop.ask("POST", f"/api/v1/orders/{late}/cancel", {})
    order = shop.order(late, "the refund", lambda order: [refund["state"] for refund in order["refunds"]] == ["done"])
    intent = shop.fake.sessions[session]["payment_intent"]
    refunded = [refund["amount"] for refund in shop.fake.refunds.values() if refund["payment_intent"] == intent]
    expect(([], [2 * PRICE]), (order["tickets"], refunded), "tickets and refunds for money that came late")


def balance_is_empty(shop):
    order = paid_order(shop)["id"]
    shop.fake.has_balance = False
    shop.ask("POST", f"/api/v1/orders/{order}/refunds", {})
    waiting = alert(shop, "refunds_awaiting_balance", "usher_refunds_awaiting_balance", "a refund waits")
    expect(([order], [{"amount": 2 * PRICE, "currency": "EUR"}]), (waiting["orders"], waiting["amounts"]), "waiting refunds")
    expect("pending", shop.ask("GET", f"/api/v1/orders/{order}")["refunds"][0]["state"], "what the buyer's page says")
    expect(["ok", "warning"], [level for level, _ in doctor(shop)], "the doctor")
    shop.fake.has_balance = True
    shop.fake.end_refund(list(shop.fake.refunds)[-1], "succeeded")
    until("the end of the alert", lambda: "refunds_awaiting_balance" not in shop.ask("GET", "/api/v1/payment-alerts"))


def refund_meets_a_stored_error(shop):
    # Whether each error comes after Stripe has done the work.
    for errors in ([False], [False, False], [True], [False, True]):
        order = paid_order(shop)
        shop.fake.server_errors["POST /v1/refunds"] = errors[:]
        refund_first_ticket(shop, order)
        made = [refund["amount"] for refund in shop.fake.refunds.values() if refund["metadata"]["order"] == order["id"]]
        expect([PRICE], made, f"refunds after the errors {errors}")


def token_meets_a_stored_error(shop):
    shop.fake.server_errors["POST /v1/payment_intents"] = [False]
    before, order = len(shop.fake.intents), place(shop, shop.hurried, token=GOOD_CARD)
    shop.order(order, "the end of the payment", lambda order: order["payments"][0]["state"] == "voided")
    expect(before, len(shop.fake.intents), "payment intents after a failed order")
    expect([], shop.all("/api/v1/tasks?"), "tasks that could charge it later")


def refund_first_ticket(shop, order):
    shop.ask("POST", f"/api/v1/orders/{order['id']}/refunds", {"tickets": [order["tickets"][0]["id"]]})
    shop.order(order["id"], "the refund", lambda order: order["refunds"][0]["state"] == "done")


@contextlib.contextmanager
def forgotten(shop):
    """Makes a backup, and after the block restores it and opens sales."""
    node = shop.run.nodes[0]
    data, backup = node.config.removesuffix(".toml"), os.path.join(shop.run.folder, "usher.backup")

    def cluster(*arguments):
        command = shop.run.usher("cluster", *arguments)
        said = command.communicate()[0]
        expect(0, command.returncode, said)

    cluster("backup", backup)
    yield
    node.kill()
    shutil.rmtree(data)
    cluster("restore", "--from", backup, "--config", node.config)
    os.remove(backup)
    node.start()
    shop.ask("POST", "/api/v1/cluster/backup/open-sales")


def intent_of(shop, order):
    return shop.fake.sessions[shop.fake.session_of_order[order["id"]]]["payment_intent"]


def restore_forgets_a_sale(shop):
    kept, by_hand = paid_order(shop), paid_order(shop)
    with forgotten(shop):
        lost, unwanted = paid_order(shop), paid_order(shop, "ideal")
        for order in (kept, lost):
            refund_first_ticket(shop, order)
        shop.fake.create_refund({"payment_intent": intent_of(shop, by_hand), "amount": 2 * PRICE, "metadata": {}})
        refunds = len(shop.fake.refunds)
    wait_for(shop, kept["id"], "partly_refunded")
    # A refund in Stripe's Dashboard names no tickets, so it is booked as a chargeback.
    booked = wait_for_dispute(shop, by_hand, "lost")
    shown = booked["state"], booked["disputes"][0]["reason"], booked["balance"]["charged_back"]["amount"]
    expect(("paid", "dashboard_refund", 2 * PRICE), shown, "the order that was refunded in the Dashboard")
    until("the lost sales", lambda: {sale["id"] for sale in shop.all("/api/v1/lost-sales?")} == {lost["id"], unwanted["id"]})
    for order, decision, state in ((lost, "restore", "partly_refunded"), (unwanted, "refund", "refunded")):
        shop.ask("POST", f"/api/v1/lost-sales/{order['id']}/decision", {"decision": decision})
        shop.order(order["id"], state, lambda order: order["state"] == state and order["refunds"][0]["state"] == "done")
    expect([2 * PRICE], [refund["amount"] for refund in shop.fake.refunds.values()][refunds:], "refunds after the restore")


def wait_for_dispute(shop, order, state):
    def has_it(order):
        return [dispute["state"] for dispute in order.get("disputes", [])] == [state]

    return shop.order(order["id"], f"a dispute that is {state}", has_it)


def restore_forgets_disputes(shop):
    opened, decided = paid_order(shop), paid_order(shop)
    older = shop.fake.open_dispute(intent_of(shop, decided))
    shop.fake.disputes[older]["created"] -= 60 * DAY_S
    wait_for_dispute(shop, decided, "needs_response")
    with forgotten(shop):
        lost = paid_order(shop)
        for order in (opened, lost):
            shop.fake.open_dispute(intent_of(shop, order))
            wait_for_dispute(shop, order, "needs_response")
        shop.fake.close_dispute(older, "lost")
        wait_for_dispute(shop, decided, "lost")
        shop.fake.may_read_disputes = False

    def listed():
        return [(sale["id"], sale["disputed"]) for sale in shop.all("/api/v1/lost-sales?")]

    def problems():
        return [source["problem"] for source in shop.ask("GET", "/api/v1/lost-sales-search")["sources"] if source.get("problem")]

    expect(True, "disputes cannot be read" in until("the key's problem", problems)[0], "the reason")
    expect([(lost["id"], False)], listed(), "what a key finds that may not read disputes")
    shop.fake.may_read_disputes = True
    shop.ask("POST", "/api/v1/lost-sales-search")
    wait_for_dispute(shop, opened, "needs_response")
    expect(2 * PRICE, wait_for_dispute(shop, decided, "lost")["balance"]["charged_back"]["amount"], "the chargeback")
    until("the disputed sale", lambda: listed() == [(lost["id"], True)])
    shop.ask("POST", f"/api/v1/lost-sales/{lost['id']}/decision", {"decision": "restore"})
    wait_for_dispute(shop, lost, "needs_response")


def restore_forgets_failed_refunds(shop):
    def wait_for_refund(order, state):
        shop.order(order["id"], f"a refund that is {state}", lambda order: [one["state"] for one in order["refunds"]] == [state])

    older, newer = orders = paid_order(shop), paid_order(shop)
    before = len(shop.fake.refunds)
    refund_first_ticket(shop, older)
    list(shop.fake.refunds.values())[-1]["created"] -= 20 * DAY_S
    with forgotten(shop):
        refund_first_ticket(shop, newer)
        for order, refund in zip(orders, list(shop.fake.refunds)[before:], strict=True):
            shop.fake.end_refund(refund, "failed")
            wait_for_refund(order, "failed")
    for order in orders:
        wait_for_refund(order, "failed")
    tasks = shop.all("/api/v1/tasks?state=trouble&")
    expect(sorted(order["id"] for order in orders), sorted(task["order"] for task in tasks), "the tasks for staff")
    for task in tasks:
        shop.ask("POST", f"/api/v1/tasks/{task['id']}/retry")
    for order in orders:
        wait_for_refund(order, "done")
    made = [(refund["status"], refund["amount"]) for refund in list(shop.fake.refunds.values())[before:]]
    expect(2 * [("failed", PRICE)] + 2 * [("succeeded", PRICE)], made, "the refunds at Stripe")


def restore_forgets_exchanges(shop):
    def showtime_at(price):
        usual = shop.ask("GET", f"/api/v1/showtimes/{shop.usual}")
        tier = {"id": "t", "name": "All", "price": {"amount": price, "currency": "EUR"}, "categories": ["All"]}
        date = {"plan": usual["plan"], "zone": "Europe/Vienna", "state": "on_sale", "starts_at": "2099-02-01T18:30:00Z"}
        return shop.ask("POST", f"/api/v1/events/{usual['event']}/showtimes", date | {"price_tiers": [tier]})["id"]

    def free_places(showtime):
        return shop.ask("GET", f"/api/v1/showtimes/{showtime}/availability?consistency=linearizable")["places"]["free"]

    def outcome(order):
        order = shop.order(order["id"], "the exchange", lambda one: one.get("exchanges") and all(r["state"] == "done" for r in one["refunds"]))
        valid = [ticket["showtime"] for ticket in order["tickets"] if ticket["state"] == "valid"]
        return valid, order["total"], order["balance"], [refund["amount"] for refund in order["refunds"]]

    cases = [(paid_order(shop), showtime_at(PRICE + step), 2 * step) for step in (1_000, -1_000)]
    with forgotten(shop):
        for order, showtime, difference in cases:
            hold = shop.ask("POST", f"/api/v1/showtimes/{showtime}/holds", {"areas": [{"area": "GA", "quantity": 2}]})
            body = {"tickets": [ticket["id"] for ticket in order["tickets"]], "holds": [hold["id"]], "expected_difference": difference}
            shop.ask("POST", f"/api/v1/orders/{order['id']}/exchanges", body | ({"payment": {"method": "stripe"}} if difference > 0 else {}))
            if difference > 0:
                waiting = shop.order(order["id"], "the page", lambda order: order["exchange_payment"]["payment"].get("page"))
                shop.fake.pay(waiting["exchange_payment"]["payment"]["reference"])
        expected = [(outcome(order), free_places(showtime)) for order, showtime, _ in cases]
        at_stripe = list(shop.fake.intents), list(shop.fake.refunds)

    def listed():
        sales = {sale["exchange"]["order"]: sale for sale in shop.all("/api/v1/lost-sales?") if sale["exchange"]}
        return len(sales) == len(cases) and sales

    sales = until("the lost exchanges", listed)
    for (order, showtime, difference), (before, free) in zip(cases, expected, strict=True):
        sale = sales[order["id"]]
        shown = sale["booking_reference"], sale["exchange"]["difference"]["amount"], sale["blocked"], sale["obstacle"]
        expect((order["booking_reference"], difference, True, None), shown, "the listed exchange")
        expect(free, free_places(showtime), "free places while the exchange is listed")
        shop.ask("POST", f"/api/v1/lost-sales/{sale['id']}/decision", {"decision": "restore"})
        expect((before, free), (outcome(order), free_places(showtime)), "the order and the free places after restoring")
    until("the end of all tasks", lambda: not shop.all("/api/v1/tasks?"))
    expect([], shop.all("/api/v1/lost-sales?"), "what is still listed")
    expect(at_stripe, (list(shop.fake.intents), list(shop.fake.refunds)), "payments and refunds at Stripe")


def going_live(shop):
    own = MemoryStripe(None, "live", shop.fake)
    keys = {"mode": "live", "secret_key": own.key, "webhook_secret": own.secret}

    def save():
        return call("POST", shop.run.urls[0] + "/api/v1/stripe/keys", keys, {"authorization": f"Bearer {shop.key}"})[0]

    own.charges_enabled = False
    expect(422, save(), "an account that is not activated")
    own.charges_enabled, own.refusing = True, "No."
    expect(422, save(), "an account that refuses sessions")
    own.refusing = None
    expect((200, ["expired"]), (save(), [session["status"] for session in own.sessions.values()]), "an account that works")
    # Without webhooks, each later payment would wait up to 20 s for Usher to ask about it.
    shop.connect(own)
    shop.switch_to(own)
    expect({"own_account": True}, shop.ask("GET", "/api/v1/payment-alerts"), "alerts about the earlier account")


def fees_and_payouts_are_imported(shop):
    if lacks("the import of Stripe's fees and payouts", "faketime"):
        return
    place(shop)
    # The books count days and months in the venue's time zone.
    today = datetime.now(ZoneInfo(shop.ask("GET", "/api/v1/accounting-settings")["time_zone"])).date()
    month = f"{today:%Y-%m}"
    for _ in range(120):
        shop.fake.add_transaction("charge", 2 * PRICE, 85)
    shop.fake.add_transaction("payout", -30_000, source="po_1")
    node = shop.run.nodes[0]
    # The second start must not post anything twice.
    for hours in (2, 4):
        node.kill()
        shop.fake.clock_offset_s = shop.run.fake.clock_offset_s = hours * 3600
        calls = shop.fake.counts["balance calls"]
        node.start(os.environ | faketime_env(f"+{hours}h"))
        until("the import", lambda: shop.fake.counts["balance calls"] > calls and provider_figures(shop, month)["fees"])
    statement = f"Date,Amount,Currency,Payer,Reference\n{today},300.00,EUR,Stripe Payments Europe,STRIPE\n".encode()
    headers = {"authorization": f"Bearer {shop.key}", "content-type": "text/csv"}
    summary = json.loads(raw("POST", node.url + "/api/v1/bank-statements?outgoing=none", statement, headers)[2])
    expect((1, 0), (summary["payouts"], summary["unmatched"]), "the credits on the statement")
    figures = provider_figures(shop, month)
    payouts = [(payout["reference"], payout["amount"], bool(payout["received_at"])) for payout in figures["payouts"]]
    expect((-120 * 85, [("po_1", 30_000, True)]), (figures["fees"], payouts), "fees and payouts at the month end")


def provider_figures(shop, month):
    return shop.ask("GET", f"/api/v1/months/{month}")["sections"][0]["provider"]


if __name__ == "__main__":
    with one_node(100) as shop:
        for check in (
            account_cannot_charge,
            sessions_are_refused,
            page_knows_the_buyer,
            payment_arrives_captured,
            balance_is_empty,
            refund_meets_a_stored_error,
            token_meets_a_stored_error,
            going_live,
            restore_forgets_a_sale,
            fees_and_payouts_are_imported,
        ):
            check(shop)
            print("ok", check.__name__, flush=True)
    # The node above has lost sales already, and its clock is hours ahead.
    with one_node(100) as shop:
        for check in (restore_forgets_disputes, restore_forgets_failed_refunds, restore_forgets_exchanges):
            check(shop)
            print("ok", check.__name__, flush=True)
