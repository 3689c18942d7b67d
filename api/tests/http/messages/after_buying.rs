//! What e-mails tell a buyer about refunds, credit and lost tickets, in the house's words and the buyer's language.

use booking::command::FindOrders;
use booking::{Payload, Request};
use composer::Email;
use serde_json::{Value, json};

use super::emails::newest_message;
use super::mailings::sell;
use crate::support::{Fixture, Node, id};

#[track_caller]
fn assert_says(email: &Email, parts: &[&str]) {
    for part in parts {
        assert!(email.text.contains(part), "{part} is not in {}", email.text);
    }
}

fn newest_email(node: &Node) -> Email {
    node.email(&newest_message(node)).unwrap()
}

async fn hold(node: &Node, fixture: &Fixture, place: &str) -> String {
    id(&node.buyer("POST", &fixture.holds_path(), &json!({"places": [place]})).await.expect(201))
}

async fn change_brand(node: &Node, changes: &Value) -> crate::support::TestResponse {
    let organization = node.cluster.state().organizations().next().unwrap().id;
    node.staff("PATCH", &format!("/api/v1/organizations/{organization}"), changes).await
}

async fn refund_as_credit(node: &Node, order: &Value, tickets: &[&Value]) -> String {
    let body = json!({"to_gift_voucher": true, "tickets": tickets.iter().map(|ticket| id(ticket)).collect::<Vec<_>>()});
    let refunded = node.staff("POST", &format!("/api/v1/orders/{}/refunds", id(order)), &body).await.expect(201);
    refunded["credit"][0]["code"].as_str().unwrap().to_owned()
}

/// The list of orders that earlier versions sent on request, which may still wait in the outbox.
async fn ask_for_tickets(node: &Node) -> Email {
    let find = FindOrders { email: "ada@example.org".into() }.into_command();
    node.cluster.propose_untyped(None, &Request::from_node(find)).await.unwrap().outcome.unwrap();
    newest_email(node)
}

#[tokio::test]
async fn each_show_of_an_order_has_its_own_files_and_a_refund_names_its_show() {
    let node = Node::start().await;
    let (play, opera) = (Fixture::build(&node).await, Fixture::build(&node).await);
    node.staff("PATCH", &format!("/api/v1/events/{}", opera.event), &json!({"title": "Opera"})).await.expect(200);
    let body = json!({"holds": [hold(&node, &play, "1-1").await, hold(&node, &opera, "1-1").await],
        "buyer": {"name": "Ada", "email": "ada@example.org"}, "payment": {"method": "box_office", "kind": "cash"}});
    let order = node.staff("POST", "/api/v1/orders", &body).await.expect(201);
    let get = async |file: &str, showtime: &str| {
        node.staff("GET", &format!("/api/v1/orders/{}/{file}?showtime={showtime}", id(&order)), &Value::Null).await
    };
    let tickets = get("tickets", &opera.showtime).await.expect(200);
    assert_eq!(
        (tickets["items"].as_array().unwrap().len(), &tickets["items"][0]["id"]),
        (1, &order["tickets"][1]["id"])
    );
    let calendar = String::from_utf8(get("calendar.ics", &opera.showtime).await.body).unwrap();
    assert!(calendar.contains("SUMMARY:Opera") && !calendar.contains("SUMMARY:Play"), "{calendar}");
    get("tickets", &Fixture::build(&node).await.showtime).await.expect(404);

    let code = refund_as_credit(&node, &order, &[&order["tickets"][1]]).await;
    let email = newest_email(&node);
    assert_eq!(email.subject, "Your credit: Opera");
    assert_says(&email, &["Your credit: €46.50", &format!("Code: {code}"), "doesn’t expire"]);
    assert!(!email.html.contains("Play"), "{}", email.html);
}

#[tokio::test]
async fn an_exchange_is_about_its_own_show_and_a_cancelled_show_keeps_its_date() {
    let node = Node::start().await;
    let (play, opera) = (Fixture::build(&node).await, Fixture::build(&node).await);
    node.staff("PATCH", &format!("/api/v1/events/{}", opera.event), &json!({"title": "Opera"})).await.expect(200);
    let holds = [hold(&node, &play, "1-1").await, hold(&node, &play, "1-2").await, hold(&node, &opera, "1-1").await];
    let body = json!({"holds": holds, "buyer": {"name": "Ada", "email": "ada@example.org"},
        "payment": {"method": "box_office", "kind": "cash"}});
    let order = node.staff("POST", "/api/v1/orders", &body).await.expect(201);
    refund_as_credit(&node, &order, &[&order["tickets"][0]]).await;
    let exchange = json!({"tickets": [id(&order["tickets"][2])], "holds": [hold(&node, &opera, "2-5").await]});
    node.staff("POST", &format!("/api/v1/orders/{}/exchanges", id(&order)), &exchange).await.expect(201);
    let email = newest_email(&node);
    assert_eq!((&*email.subject, email.codes.len()), ("Your new tickets: Opera", 1));
    assert_says(&email, &["Row 2, Seat 5", "Total: €139.50", "Of which refunded: €46.50"]);

    let cancelled = json!({"state": "cancelled"});
    node.staff("PATCH", &format!("/api/v1/showtimes/{}", play.showtime), &cancelled).await.expect(200);
    refund_as_credit(&node, &order, &[&order["tickets"][1]]).await;
    assert_says(&newest_email(&node), &["1 January 2099, 20:00\nThis date was cancelled."]);
}

#[tokio::test]
async fn credit_is_sent_on_request_and_an_order_says_what_is_left_of_it() {
    let node = Node::start().await;
    let play = Fixture::build(&node).await;
    change_brand(&node, &json!({"email": "box@example.org", "phone": "01632 960418"})).await.expect(200);
    let first = sell(&node, &play, &["1-1", "1-2", "1-3"], "ada").await;
    let code = refund_as_credit(&node, &first, &[]).await;
    let email = ask_for_tickets(&node).await;
    assert_eq!((&*email.subject, &*email.from), ("Your credit", "House"));
    assert_says(&email, &["Your credit: €139.50", &code]);

    let held = node.buyer("POST", &play.holds_path(), &json!({"places": ["2-5"]})).await.expect(201);
    let body = json!({"holds": [id(&held)], "buyer": {"name": "Ada", "email": "ada@example.org"}, 
        "payment": {"method": "free", "gift_vouchers": [code]}});
    let order = node.with_token(held["token"].as_str().unwrap(), "POST", "/api/v1/orders", &body).await.expect(201);
    assert_says(&newest_email(&node), &["Paid with credit …", "Credit left to spend: €93.00"]);

    let email = ask_for_tickets(&node).await;
    assert_eq!((&*email.subject, email.reply_to.as_deref()), ("Your orders", Some("box@example.org")));
    assert_says(&email, &[order["booking_reference"].as_str().unwrap(), "Your credit: €93.00", "01632 960418"]);
    assert!(email.html.contains(">Show my tickets</a>") && !email.html.contains(">http://"), "{}", email.html);
}

#[tokio::test]
async fn the_outbox_omits_other_organizations_orders_from_the_lost_tickets_email() {
    let node = Node::start().await;
    let mut sales = Vec::new();
    for name in ["North", "South"] {
        let created = node.staff("POST", "/api/v1/organizations", &json!({"name": name})).await.expect(201);
        let key = created["key"].as_str().unwrap().to_owned();
        let fixture = Fixture::build_with(&node, &key).await;
        let body = json!({"holds": [hold(&node, &fixture, "1-1").await],
            "buyer": {"name": "Ada", "email": "ada@example.org"}, "payment": {"method": "box_office", "kind": "cash"}});
        let order = node.with_token(&key, "POST", "/api/v1/orders", &body).await.expect(201);
        let order = node.cluster.state().order(id(&order).parse().unwrap()).unwrap().clone();
        sales.push((order.organization, key, order.booking_reference().to_string()));
    }
    let email = ask_for_tickets(&node).await;
    assert_says(&email, &[&sales[0].2, &sales[1].2]);

    let sender = newest_message(&node).organization;
    let (_, key, _) = sales.iter().find(|(organization, ..)| Some(*organization) == sender).unwrap();
    let outbox = node.with_token(key, "GET", "/api/v1/mails?sort=newest", &Value::Null).await.expect(200);
    let shown = &outbox["items"][0];
    assert_eq!(shown["subject"], email.subject);
    for (organization, _, reference) in &sales {
        assert_eq!(shown.to_string().contains(reference), Some(*organization) == sender, "{reference} in {shown}");
    }
}

#[tokio::test]
async fn a_refund_that_goes_two_ways_names_its_sum() {
    let node = Node::start().await;
    let play = Fixture::build(&node).await;
    let code = refund_as_credit(&node, &sell(&node, &play, &["1-1"], "ada").await, &[]).await;
    let tenders = json!([{"method": "gift", "amount": 2_000, "reference": code}, {"method": "cash"}]);
    let body = json!({"holds": [hold(&node, &play, "1-2").await], "buyer": {"name": "Ada", "email": "ada@example.org"},
        "payment": {"method": "box_office", "tenders": tenders}});
    let order = node.staff("POST", "/api/v1/orders", &body).await.expect(201);
    node.staff("POST", &format!("/api/v1/orders/{}/refunds", id(&order)), &json!({})).await.expect(201);
    let email = newest_email(&node);
    assert_eq!(email.subject, "Your refund: Play");
    assert_says(&email, &["comes to €46.50 in all", "€20.00 to your credit", "€26.50"]);
}

#[tokio::test]
async fn a_slots_email_has_the_postcode_translated_names_and_no_seats() {
    let node = Node::start().await;
    let slot = Fixture::build(&node).await;
    let translations = json!({"translations": {"DE": {"All": "Eintritt für alle", "Child": " "}, "tr": {}}});
    assert_eq!(
        change_brand(&node, &translations).await.expect(200)["translations"],
        json!({"de": {"All": "Eintritt für alle"}})
    );
    for (path, changes) in [
        (
            format!("venues/{}", slot.venue),
            json!({"address": "Am Markt 1", "postcode": "07743", "city": "Jena", "country": "DE"}),
        ),
        (format!("events/{}", slot.event), json!({"timed_entry": true})),
        (format!("showtimes/{}", slot.showtime), json!({"ends_at": "2099-01-01T20:30:00Z"})),
    ] {
        node.staff("PATCH", &format!("/api/v1/{path}"), &changes).await.expect(200);
    }
    let held =
        node.buyer("POST", &slot.holds_path(), &json!({"areas": [{"area": "GA", "quantity": 2}]})).await.expect(201);
    let body = json!({"holds": [id(&held)], "buyer": {"name": "Ada", "email": "ada@example.org", "language": "de-AT"},
        "payment": {"method": "box_office", "kind": "cash"}});
    node.staff("POST", "/api/v1/orders", &body).await.expect(201);
    let email = newest_email(&node);
    assert_says(&email, &["House, Am Markt 1, 07743 Jena", "2 × Eintritt für alle", "Ihr Besuch endet gegen 21:30."]);
    assert!(!email.html.contains("Vorstellung") && !email.html.contains("Plätze"), "{}", email.html);
    assert!(email.calendar.unwrap().contains("LOCATION:House\\, Am Markt 1\\, 07743 Jena"));
}

#[tokio::test]
async fn links_lead_only_to_websites() {
    let node = Node::start().await;
    let link = |url: &str| json!({"label": "Your visit", "url": url});
    let saved = change_brand(&node, &json!({"links": [link(" https://example.org/visit")]})).await.expect(200);
    assert_eq!(saved["links"], json!([link("https://example.org/visit")]));
    for url in ["javascript:alert(1)", "https://", "example.org", "https://a b"] {
        assert_eq!(
            change_brand(&node, &json!({"links": [link(url)]})).await.expect(422)["reason"],
            "not-a-web-address"
        );
    }
    change_brand(&node, &json!({"links": vec![link("https://example.org"); 7]})).await.expect(422);
    assert_eq!(change_brand(&node, &json!({"links": null})).await.expect(200).get("links"), None);
}
