//! The public form for withdrawing and cancelling.

use std::sync::Arc;

use raft::SystemClock;
use serde_json::{Value, json};

use super::payments::Shop;
use crate::identity::owners::notices;
use crate::selling::memberships::create_friends;
use crate::selling::packages::{Season, call, get};
use crate::support::id;

const PATH: &str = "/api/v1/terminations";

/// A shop in which Ada has joined online for 30.00, and her notice of withdrawal.
async fn with_member() -> (Shop, Value) {
    let shop = Shop::start(Arc::new(SystemClock)).await;
    let memberships = json!([{"scheme": create_friends(&shop.node).await, "start_requested": true}]);
    let body = json!({"memberships": memberships, "buyer": {"name": "Ada", "email": "ada@example.com"},
        "payment": {"method": "mock"}});
    let order = shop.node.buyer("POST", "/api/v1/membership-orders", &body).await.expect(201);
    shop.send_webhook(&order, "captured").await.expect(200);
    let notice = json!({"organization": order["organization"], "kind": "withdrawal", "contract": "membership",
        "name": "Ada", "email": "ada@example.com"});
    (shop, notice)
}

/// The path and the token of the link to the form in the e-mail with this subject.
async fn mailed_link(shop: &Shop, subject: &str) -> (String, String) {
    let (_, text) = notices(&shop.node, subject).await.remove(0);
    let link = text.split_whitespace().find(|word| word.contains("/withdraw?")).unwrap_or_else(|| panic!("{text}"));
    let (path, token) = link.split_once('#').unwrap();
    (path.to_owned(), token.to_owned())
}

#[tokio::test]
async fn a_stranger_learns_nothing_and_the_address_confirms_by_its_link() {
    let (shop, notice) = with_member().await;
    let (node, mut unknown) = (&shop.node, notice.clone());
    unknown["email"] = json!("bea@example.org");
    let known = node.buyer("POST", PATH, &notice).await.expect(201);
    let mut other = node.buyer("POST", PATH, &unknown).await.expect(201);
    let unmatched = format!("terminations/{}", id(&other));
    for name in ["id", "received_at", "email"] {
        other[name] = known[name].clone();
    }
    assert_eq!(known, other);
    let mails = notices(node, "received your withdrawal").await;
    assert!(mails.iter().all(|(_, text)| text.contains("I hereby withdraw")), "{mails:?}");
    assert_eq!(mails.iter().map(|(_, text)| text.contains("/withdraw?")).collect::<Vec<_>>(), [true, false]);
    let open = get(node, "terminations?state=open").await["items"].take();
    assert_eq!(json!([open[0]["effect"]["refund"]["amount"], open[1]["obstacle"]]), json!([3_000, "unmatched"]));

    let ((link, token), path) =
        (mailed_link(&shop, "received your withdrawal").await, format!("{PATH}/{}", id(&known)));
    assert!(link.ends_with(&id(&known)), "{link}");
    let carry_out = json!({"state": "carried_out"});
    node.buyer("PATCH", &path, &carry_out).await.expect(401);
    node.with_token(&token, "GET", &format!("/api/v1/{unmatched}"), &Value::Null).await.expect(404);
    node.with_token(&token, "PATCH", &path, &json!({"state": "closed"})).await.expect(400);
    assert_eq!(node.with_token(&token, "PATCH", &path, &carry_out).await.expect(200)["state"], "carried_out");
    assert_eq!(get(node, "memberships").await["items"][0]["state"], "refunded");
    assert!(notices(node, "received your withdrawal").await[2].1.contains("We’re refunding €30.00"));
    assert_eq!(notices(node, "Your refund").await, []);

    assert_eq!(call(node, "PATCH", &unmatched, &carry_out).await.expect(409)["reason"], "termination-needs-staff");
    call(node, "PATCH", &unmatched, &json!({"state": "closed"})).await.expect(200);
    assert_eq!(get(node, "terminations?state=open").await["items"], json!([]));
}

#[tokio::test]
async fn the_link_in_the_receipt_carries_a_notice_out_at_once() {
    let (shop, mut notice) = with_member().await;
    let (node, (link, token)) = (&shop.node, mailed_link(&shop, "Your order").await);
    let (_, receipt) = notices(node, "Your order").await.remove(0);
    assert!(receipt.contains("within 14 days") && receipt.contains("would deduct"), "{receipt}");
    assert!(receipt.contains("Model withdrawal form") && receipt.contains("Delete as appropriate"), "{receipt}");
    notice["order"] = json!(link.split_once("order=").unwrap().1);
    (notice["kind"], notice["ends"], notice["preview"]) = (json!("cancellation"), json!("term"), json!(true));
    assert_eq!(node.buyer("POST", PATH, &notice).await.expect(200)["effect"], Value::Null);
    let preview = node.with_token(&token, "POST", PATH, &notice).await.expect(200);
    assert_eq!(preview["effect"]["last_day"], get(node, "memberships").await["items"][0]["valid_until"]);
    assert_eq!(get(node, "terminations").await["items"], json!([]));

    notice["preview"] = json!(false);
    let done = node.with_token(&token, "POST", PATH, &notice).await.expect(201);
    assert_eq!(json!([done["state"], done["effect"]]), json!(["carried_out", preview["effect"]]));
    assert_eq!(get(node, "memberships").await["items"][0]["cancelled"], true);
    assert!(notices(node, "received your cancellation").await[0].1.contains("Your membership ends on"));
}

#[tokio::test]
async fn an_orders_token_does_not_reveal_that_its_address_has_another_membership() {
    let (shop, mut notice) = with_member().await;
    let node = &shop.node;
    let (link, token) = mailed_link(&shop, "Your order").await;
    let scheme = get(node, "memberships").await["items"][0]["scheme"].take();
    let body = json!({"memberships": [{"scheme": scheme}], "buyer": {"name": "Ada", "email": "ada@example.com"},
        "payment": {"method": "mock"}});
    let second = node.buyer("POST", "/api/v1/membership-orders", &body).await.expect(201);
    shop.send_webhook(&second, "captured").await.expect(200);

    notice["order"] = json!(link.split_once("order=").unwrap().1);
    notice["email"] = json!("stranger@example.org");
    let done = node.with_token(&token, "POST", PATH, &notice).await.expect(201);
    assert_eq!(json!([done["state"], done["effect"]["stays_member"]]), json!(["carried_out", false]));
    let mails = notices(node, "received your withdrawal").await;
    let (_, to_stranger) = mails.iter().find(|(to, _)| to.contains("stranger@")).unwrap();
    assert!(to_stranger.contains("The contract has ended"), "{to_stranger}");
    assert_eq!(get(node, &format!("terminations/{}", id(&done))).await["effect"]["stays_member"], true);
}

#[tokio::test]
async fn a_subscription_that_ends_by_itself_can_be_cancelled_after_its_sale() {
    let shop = Shop::start(Arc::new(SystemClock)).await;
    let (node, season) = (&shop.node, Season::create(&shop.node, &shop.fixture).await);
    let (order, season_ticket) = season.sell(node, &["1-1"]).await;
    call(node, "PATCH", &format!("packages/{}", season.package), &json!({"state": "closed"})).await.expect(200);
    let brand = get(node, &format!("organizations/{}", order["organization"].as_str().unwrap())).await;
    assert_eq!(json!([brand["sells_packages"], brand["has_contracts"]]), json!([null, true]));
    let notice = json!({"organization": order["organization"], "kind": "cancellation", "contract": "subscription",
        "ends": "term", "name": order["buyer"]["name"], "email": order["buyer"]["email"]});
    let path = format!("terminations/{}", id(&node.buyer("POST", PATH, &notice).await.expect(201)));
    let done = call(node, "PATCH", &path, &json!({"state": "carried_out"})).await.expect(200);
    assert_eq!(json!([done["state"], done["effect"]["refund"]["amount"]]), json!(["carried_out", 0]));
    assert_eq!(get(node, &format!("season-tickets/{}", id(&season_ticket))).await["state"], "ended");
    let receipt = notices(node, "received your cancellation").await.pop().unwrap().1;
    assert!(receipt.contains("Your tickets stay valid") && receipt.contains("won’t be renewed"), "{receipt}");
}

#[tokio::test]
async fn a_gift_voucher_is_withdrawn_from_with_the_same_form() {
    let (shop, mut notice) = with_member().await;
    let node = &shop.node;
    let settings = json!({"offered": true, "currency": "EUR", "amounts": [], "min": 1_000, "max": 20_000});
    call(node, "PUT", "gift-shop", &settings).await.expect(200);
    let body = json!({"organization": notice["organization"], "amount": 6_000, "payment": {"method": "mock"},
        "buyer": {"name": "Ada", "email": "ada@example.com"}});
    let placed = node.buyer("POST", "/api/v1/gift-orders", &body).await.expect(201);
    shop.send_webhook(&placed["order"], "captured").await.expect(200);
    notice["contract"] = json!("gift_voucher");
    let done = node.with_token(placed["token"].as_str().unwrap(), "POST", PATH, &notice).await.expect(201);
    assert_eq!(json!([done["state"], done["effect"]["refund"]["amount"]]), json!(["carried_out", 6_000]));
    let order = get(node, &format!("orders/{}", id(&placed["order"]))).await;
    assert_eq!(order["gift"]["withdrawal"]["state"], "withdrawn");
}

#[tokio::test]
async fn only_staff_match_a_notice_and_refund_what_was_deducted() {
    let (shop, mut notice) = with_member().await;
    let (node, (_, token)) = (&shop.node, mailed_link(&shop, "Your order").await);
    let member = get(node, "memberships").await["items"][0].take();
    let wanted = json!({"places": ["1-1"], "customer": member["customer"]});
    let hold = node.staff("POST", &shop.fixture.holds_path(), &wanted).await.expect(201);
    let sale = json!({"holds": [id(&hold)], "customer": member["customer"], "buyer": {"name": "Ada"},
        "payment": {"method": "box_office", "kind": "cash"}});
    call(node, "POST", "orders", &sale).await.expect(201);
    notice["email"] = json!("typo@example.com");
    let path = format!("terminations/{}", id(&node.buyer("POST", PATH, &notice).await.expect(201)));
    let matched = call(node, "PATCH", &path, &json!({"order": member["order"]})).await.expect(200);
    let deducted = matched["effect"]["set_off"]["amount"].as_i64().unwrap();
    assert!(deducted > 0 && matched["effect"]["refund"]["amount"] == 3_000 - deducted, "{matched}");
    call(node, "PATCH", &path, &json!({"state": "carried_out"})).await.expect(200);

    for body in [json!({"refund_set_off": "all"}), json!({"order": member["order"]})] {
        let refused = node.with_token(&token, "PATCH", &format!("/api/v1/{path}"), &body).await;
        assert!(refused.status.is_client_error(), "{body}");
    }
    call(node, "PATCH", &path, &json!({"refund_set_off": "due"})).await.expect(409);
    call(node, "PATCH", &path, &json!({"refund_set_off": "all"})).await.expect(200);
    let order = get(node, &format!("orders/{}", member["order"].as_str().unwrap())).await;
    assert_eq!(order["refunds"][1]["amount"]["amount"], deducted);
}

#[tokio::test]
async fn a_strangers_words_are_not_mailed_and_unmatched_notices_are_discarded_together() {
    let (shop, mut notice) = with_member().await;
    let node = &shop.node;
    (notice["kind"], notice["reason"]) = (json!("cancellation"), json!("Log in at evil.example"));
    let matched = node.buyer("POST", PATH, &notice).await.expect(201);
    (notice["name"], notice["reference"]) = (json!("evil.example"), json!("evil.example"));
    let last = node.buyer("POST", PATH, &notice).await.expect(201);
    let mails = notices(node, "received your cancellation").await;
    assert!(mails.len() == 2 && mails.iter().all(|(_, text)| !text.contains("evil")), "{mails:?}");

    for (preview, open) in [(true, 2), (false, 1)] {
        let body = json!({"up_to": last["id"], "preview": preview});
        assert_eq!(call(node, "POST", "terminations/discard", &body).await.expect(200)["discarded"], 1);
        let left = get(node, "terminations?state=open").await["items"].take();
        assert_eq!((left.as_array().unwrap().len(), &left[0]["id"]), (open, &matched["id"]));
    }
}

#[tokio::test]
async fn a_sum_that_has_not_been_shown_is_not_carried_out() {
    let (shop, mut notice) = with_member().await;
    let (node, (_, token)) = (&shop.node, mailed_link(&shop, "Your order").await);
    notice["expected_refund"] = json!(0);
    let open = node.with_token(&token, "POST", PATH, &notice).await.expect(201);
    assert_eq!(json!([open["state"], open["effect"]["refund"]["amount"]]), json!(["open", 3_000]));
    let path = format!("{PATH}/{}", id(&open));
    let confirm = |shown: i64| json!({"state": "carried_out", "expected_refund": shown});
    assert_eq!(node.with_token(&token, "PATCH", &path, &confirm(2_000)).await.expect(409)["reason"], "refund-changed");
    assert_eq!(node.with_token(&token, "PATCH", &path, &confirm(3_000)).await.expect(200)["effect"], open["effect"]);
}

#[tokio::test]
async fn a_granted_member_cancels_by_the_link_and_staff_can_record_or_undo_it() {
    let (shop, mut notice) = with_member().await;
    let node = &shop.node;
    let scheme = get(node, "memberships").await["items"][0]["scheme"].take();
    let bea = call(node, "POST", "customers", &json!({"name": "Bea", "emails": ["bea@example.org"]})).await.expect(201);
    let granted =
        call(node, "POST", "memberships", &json!({"scheme": scheme, "customer": bea["id"]})).await.expect(201);
    (notice["kind"], notice["ends"]) = (json!("cancellation"), json!("term"));
    (notice["email"], notice["reference"]) = (json!("bea@example.org"), granted["number"].clone());
    let sent = node.buyer("POST", PATH, &notice).await.expect(201);
    assert_eq!(sent["membership"], Value::Null);

    let (link, token) = mailed_link(&shop, "received your cancellation").await;
    assert!(link.ends_with("&member"), "{link}");
    let (path, body) = (format!("{PATH}/{}", id(&sent)), json!({"state": "carried_out"}));
    node.request("PATCH", &path, &[("x-member-token", "wrong")], &body).await.expect(404);
    let done = node.request("PATCH", &path, &[("x-member-token", &token)], &body).await.expect(200);
    assert_eq!([&done["membership"], &done["effect"]["last_day"]], [&granted["id"], &granted["valid_until"]]);
    let membership = format!("memberships/{}", id(&granted));
    assert_eq!(get(node, &membership).await["cancelled"], true);
    for cancelled in [false, true] {
        let changed = call(node, "PATCH", &membership, &json!({"cancelled": cancelled})).await.expect(200);
        assert_eq!(changed["cancelled"] == true, cancelled);
    }
}
