#!/usr/bin/env python3
"""A buyer pays for two tickets through a stand-in for Stripe and returns one. Both sides must agree on the money,
also when the webhooks of a dispute and of a failed refund never arrive.
Usage: stripe_refund.py USHER. Needs: stripe."""

from demo import expect
from stripe_faults import intent_of, one_node, paid_order, wait_for_dispute
from stripe_payments import PRICE

with one_node(10) as shop:
    order = paid_order(shop)
    intent = shop.fake.sessions[order["payments"][0]["reference"]]["payment_intent"]
    expect(2, len(order["tickets"]), "tickets")

    shop.ask("POST", f"/api/v1/orders/{order['id']}/refunds", {"tickets": [order["tickets"][0]["id"]]})
    order = shop.order(order["id"], "the refund", lambda order: [refund["state"] for refund in order["refunds"]] == ["done"])
    expect("partly_refunded", order["state"], "the order")
    refunds = [(refund["payment_intent"], refund["amount"]) for refund in shop.fake.refunds.values()]
    expect([(intent, PRICE)], refunds, "refunds at Stripe")

    comparison = shop.run.at_stripe(shop, "compare", "--stripe")
    said = comparison.communicate()[0]
    expect((0, True), (comparison.returncode, "matches" in said), f"comparing: {said}")

    disputed = paid_order(shop)
    node = shop.run.nodes[0]
    shop.fake.event = lambda *_: None
    shop.fake.open_dispute(intent_of(shop, disputed))
    shop.fake.end_refund(next(iter(shop.fake.refunds)), "failed")
    # A new leader asks at once, and then every day.
    node.kill()
    node.start()
    wait_for_dispute(shop, disputed, "needs_response")
    shop.order(order["id"], "the failed refund", lambda order: order["refunds"][0]["state"] == "failed")
print("Usher and Stripe's stand-in agree on a payment and its refund")
