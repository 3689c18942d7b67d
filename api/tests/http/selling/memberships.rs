//! Memberships and presales: who can prove what, and what members, the desk and the door see.

use std::sync::Arc;

use booking::command::SendMemberLink;
use booking::{Payload, Request};
use documents::qr::QrMatrix;
use jiff::Timestamp;
use jiff::civil::Date;
use jiff::tz::TimeZone;
use raft::SystemClock;
use serde_json::{Value, json};

use super::packages::{call, get};
use crate::finance::payments::{Shop, provider_order_body};
use crate::identity::accounts::register;
use crate::identity::owners::notices;
use crate::support::{Node, TestResponse, id};

/// Creates a scheme that takes a fifth off two tickets, and returns its id.
pub(crate) async fn create_friends(node: &Node) -> String {
    let price = json!({"amount": 3_000, "currency": "EUR"});
    let friends = json!({"name": "Friends", "price": price, "vat_rate": 0, "discount": {"basis_points": 2_000}});
    id(&call(node, "POST", "membership-schemes", &friends).await.expect(201))
}

/// The token after the `#` of the member's link in the newest e-mail with this subject.
pub(super) async fn mailed_token(node: &Node, subject: &str) -> String {
    let (_, text) = notices(node, subject).await.into_iter().next().unwrap_or_else(|| panic!("no {subject}"));
    let link = text.split_whitespace().find(|word| word.contains("/member")).unwrap_or_else(|| panic!("{text}"));
    link.split_once('#').unwrap().1.to_owned()
}

/// Grants a membership, and returns the customer's id.
pub(super) async fn grant(node: &Node, scheme: &str, email: &str) -> String {
    let customer = id(&call(node, "POST", "customers", &json!({"name": "Bea", "emails": [email]})).await.expect(201));
    call(node, "POST", "memberships", &json!({"scheme": scheme, "customer": customer})).await.expect(201);
    customer
}

/// A shop that is in its presale for Friends. A ticket costs 45.00, with a fee of 1.50.
async fn in_presale() -> (Shop, String) {
    let shop = Shop::start(Arc::new(SystemClock)).await;
    let friends = create_friends(&shop.node).await;
    let presales = json!([{"scheme": friends, "from": "2020-01-01T09:00:00Z"}]);
    let patch = json!({"on_sale_from": "2098-01-01T09:00:00Z", "presales": presales});
    call(&shop.node, "PATCH", &format!("showtimes/{}", shop.fixture.showtime), &patch).await.expect(200);
    (shop, friends)
}

async fn hold(shop: &Shop, headers: &[(&str, &str)], body: Value) -> TestResponse {
    shop.node.request("POST", &shop.fixture.holds_path(), headers, &body).await
}

#[tokio::test]
async fn somebody_joins_books_in_the_presale_and_is_known_at_the_door() {
    let (shop, friends) = in_presale().await;
    let (node, path) = (&shop.node, format!("/api/v1/showtimes/{}", shop.fixture.showtime));
    assert_eq!(node.buyer("GET", &path, &Value::Null).await.expect(200)["presales"][0]["name"], "Friends");
    node.staff("PATCH", &path, &json!({"max_places_per_order": 8})).await.expect(200);
    hold(&shop, &[], json!({"places": ["1-2"]})).await.problem(409, "not-on-sale");
    let held = hold(&shop, &[], json!({"places": ["1-2"], "joining": friends})).await.expect(201);
    assert_eq!(
        json!([
            held["total"]["amount"],
            held["receipt"]["reductions"][0]["reason"],
            held["places"][0]["member_benefit"]
        ]),
        json!([3_750, "membership", "price"])
    );
    let (token, mut body) = (held["token"].as_str().unwrap(), provider_order_body(&held));
    let without = json!({"places": ["1-2"], "joining": ""});
    node.with_token(token, "PATCH", &format!("/api/v1/holds/{}", id(&held)), &without)
        .await
        .problem(409, "not-on-sale");
    node.with_token(token, "POST", "/api/v1/orders", &body).await.problem(422, "rule-violated");
    body["memberships"] = json!([{"scheme": friends}]);
    let order = node.with_token(token, "POST", "/api/v1/orders", &body).await.expect(201);
    assert_eq!(order["total"]["amount"], 6_750);
    shop.send_webhook(&order, "captured").await.expect(200);
    let (_, text) = notices(node, "Play").await.pop().unwrap();
    assert!(["Membership: Friends", "saving (Friends)", "€67.50"].iter().all(|words| text.contains(words)), "{text}");

    let mailed = mailed_token(node, "Your membership card").await;
    let proof = [("x-member-token", mailed.as_str())];
    let member = node.request("GET", "/api/v1/member", &proof, &Value::Null).await.expect(200);
    let membership = &member["memberships"][0];
    assert_eq!(
        json!([member["email"], membership["state"], membership["uses"][0]["tickets"]]),
        json!(["ada@example.com", "active", 1])
    );
    let benefits = node.request("GET", &format!("{path}/benefits"), &proof, &Value::Null).await.expect(200);
    assert_eq!(benefits["memberships"][0]["tickets_left"], 1);
    assert_eq!(
        hold(&shop, &proof, json!({"places": ["1-4", "1-5"]})).await.expect(201)["total"]["amount"],
        3_750 + 4_650
    );

    let ticket = get(node, &format!("orders/{}", id(&order))).await["tickets"][0]["id"].take();
    let scan = node.staff("POST", &format!("{path}/scans"), &json!({"ticket": ticket})).await.expect(200);
    assert_eq!(scan["memberships"], json!(["Friends"]));
    let number = membership["number"].as_str().unwrap();
    assert_eq!(membership["qr_svg"], QrMatrix::encode(number).unwrap().svg());
    for (query, count) in [
        (format!("scheme={friends}"), 1),
        (format!("q={number}"), 1),
        ("lapsing_days=30".into(), 0),
        ("lapsing_days=400".into(), 1),
    ] {
        let found = get(node, &format!("customers?{query}")).await["items"].take();
        assert_eq!(
            found.as_array().unwrap().iter().filter(|one| one["memberships"][0]["number"] == number).count(),
            count,
            "{query}"
        );
    }
    assert_eq!(get(node, &format!("memberships?code={number}")).await["items"][0]["order"], order["id"]);
}

#[tokio::test]
async fn only_an_account_a_link_or_staff_can_name_a_member() {
    let (shop, friends) = in_presale().await;
    let (node, customer) = (&shop.node, grant(&shop.node, &friends, "bea@example.org").await);
    let named = json!({"places": ["1-1"], "customer": customer});
    hold(&shop, &[], named.clone()).await.expect(401);
    assert_eq!(node.staff("POST", &shop.fixture.holds_path(), &named).await.expect(201)["total"]["amount"], 3_750);
    for (email, place, status) in [("cy@example.org", "2-1", 409), ("bea@example.org", "2-2", 201)] {
        let browser = register(node, email).await;
        browser.request(node, "POST", &shop.fixture.holds_path(), &json!({"places": [place]})).await.expect(status);
    }

    let organization = get(node, &format!("membership-schemes/{friends}")).await["organization"].take();
    // Earlier versions sent such links, which members still have.
    let organization = organization.as_str().unwrap().parse().unwrap();
    let link = SendMemberLink { organization, email: "bea@example.org".into(), language: None, showtime: None };
    node.cluster.propose_untyped(None, &Request::from_node(link.into_command())).await.unwrap().outcome.unwrap();
    let token = mailed_token(node, "Your link for booking").await;
    hold(&shop, &[("x-member-token", &token)], json!({"places": ["2-3"]})).await.expect(201);
    hold(&shop, &[("x-member-token", &token[..token.len() - 1])], json!({"places": ["2-4"]}))
        .await
        .problem(401, "token-invalid");
    call(node, "PATCH", &format!("customers/{customer}"), &json!({"emails": ["new@example.org"]})).await.expect(200);
    hold(&shop, &[("x-member-token", &token)], json!({"places": ["2-4"]})).await.problem(401, "token-invalid");
}

#[tokio::test]
async fn a_gift_is_bought_without_tickets_and_activated_by_its_link() {
    let (shop, friends) = in_presale().await;
    let (node, memberships) = (&shop.node, json!([{"scheme": friends, "gift": true, "message": " For you "}]));
    let options = node.buyer("POST", "/api/v1/payment-options", &json!({"memberships": memberships})).await.expect(200);
    assert_eq!(options["total"]["amount"], 3_000);
    let body = json!({"memberships": memberships, "buyer": {"name": "Ada", "email": "ada@example.com"}, "payment": {"method": "mock"}});
    let order = node.buyer("POST", "/api/v1/membership-orders", &body).await.expect(201);
    assert_eq!(order["lines"][0]["membership"]["gift_url"], Value::Null, "it is not paid yet");
    shop.send_webhook(&order, "captured").await.expect(200);
    let token = mailed_token(node, "Gift membership: Friends").await;
    let url = get(node, &format!("orders/{}", id(&order))).await["lines"][0]["membership"]["gift_url"].take();
    assert!(url.as_str().unwrap().ends_with(&token));

    let activate = async |body: Value| node.buyer("POST", "/api/v1/gift-membership-activations", &body).await;
    let gift = activate(json!({"token": token})).await.expect(200);
    assert_eq!(json!([gift["open"], gift["message"]]), json!([true, "For you"]));
    assert_eq!(gift["qr_svg"], QrMatrix::encode(url.as_str().unwrap()).unwrap().svg());
    let own = json!({"memberships": [{"scheme": friends, "message": "For me"}]});
    node.buyer("POST", "/api/v1/payment-options", &own).await.expect(400);
    let member = json!({"token": token, "member": {"name": "Cy", "email": "cy@example.org", "language": "de"}});
    assert_eq!(activate(member.clone()).await.expect(200)["open"], false);
    assert_eq!(activate(member).await.problem(409, "conflict")["reason"], "gift-membership-used");
    assert_eq!(notices(node, "Mitgliedsausweis").await[0].0, "cy@example.org");
}

#[tokio::test]
async fn staff_import_members_with_a_preview_and_change_them() {
    let node = &Node::start().await;
    let path = format!("membership-schemes/{}/imports", create_friends(node).await);
    let row = |day: &str| json!({"details": {"name": "Ada", "emails": ["ada@example.org"]}, "valid_until": day, "number": "F-17"});
    for (preview, count) in [(true, 0), (false, 1)] {
        let body = json!({"members": [row("soon"), row("2099-06-30")], "preview": preview});
        let rows = call(node, "POST", &path, &body).await.expect(200)["rows"].take();
        assert_eq!(json!([rows[0]["reason"], rows[1]["outcome"]]), json!(["valid_until", "created"]));
        assert_eq!(get(node, "memberships").await["items"].as_array().unwrap().len(), count);
    }
    let path = format!("memberships/{}", id(&get(node, "memberships?code=f17").await["items"][0]));
    for (change, state, day) in [
        (json!({"ended": true}), "ended", "2099-06-30"),
        (json!({"ended": false}), "active", "2099-06-30"),
        (json!({"valid_until": "2098-02-28"}), "active", "2098-02-28"),
    ] {
        let changed = call(node, "PATCH", &path, &change).await.expect(200);
        assert_eq!(json!([changed["state"], changed["valid_until"]]), json!([state, day]));
    }
    call(node, "POST", &format!("{path}/emails"), &Value::Null).await.expect(200);
    let (_, text) = notices(node, "Your membership card").await.pop().unwrap();
    assert!(["F-17", "28 Feb 2098", "20% off"].iter().all(|words| text.contains(words)), "{text}");
}

#[tokio::test]
async fn days_are_counted_at_the_house_and_a_merge_shows_the_periods_that_move() {
    let node = &Node::start().await;
    let mut settings = get(node, "accounting-settings").await;
    let hour = Timestamp::now().to_zoned_datetime(TimeZone::UTC).hour();
    // The house's date then differs from that in UTC, and does not change during the test.
    settings["time_zone"] = json!(if hour < 10 { "Pacific/Pago_Pago" } else { "Pacific/Kiritimati" });
    call(node, "PUT", "accounting-settings", &settings).await.expect(200);
    let friends = create_friends(node).await;
    let (ida, voss) = (grant(node, &friends, "ida@example.org").await, grant(node, &friends, "voss@example.org").await);
    let first = get(node, &format!("memberships?customer={ida}")).await["items"][0].take();
    let started: Timestamp = first["starts_at"].as_str().unwrap().parse().unwrap();
    assert!(Timestamp::now().duration_since(started).abs().as_secs() < 600, "{started}");
    let today = started.in_tz(settings["time_zone"].as_str().unwrap()).unwrap().date();
    assert_eq!(json!([first["state"], first["valid_from"]]), json!(["active", today.to_string()]));

    let merge = format!("customers/{ida}/merges/{voss}");
    let moved = get(node, &format!("{merge}/preview")).await["moved_memberships"].take();
    let next_day = first["valid_until"].as_str().unwrap().parse::<Date>().unwrap().tomorrow().unwrap();
    assert_eq!(json!([moved[0]["valid_from"], moved[1]]), json!([next_day.to_string(), null]));
    call(node, "PUT", &merge, &Value::Null).await.expect(200);
    let second = get(node, &format!("memberships/{}", id(&moved[0]))).await;
    assert_eq!(json!([second["state"], second["valid_until"]]), json!(["upcoming", moved[0]["valid_until"]]));
}

#[tokio::test]
async fn a_fund_has_a_total_and_a_list_of_donors() {
    let shop = Shop::start(Arc::new(SystemClock)).await;
    let node = &shop.node;
    let fund = id(&call(node, "POST", "funds", &json!({"name": "Roof"})).await.expect(201));
    let bea = json!({"name": "Bea", "emails": ["bea@example.org"], "postal_address": "1 High Street"});
    for customer in [bea, json!({"name": "Cy", "emails": ["cy@example.org"]})] {
        call(node, "POST", "customers", &customer).await.expect(201);
    }
    for (email, amount, is_paid) in [("bea", 500, true), ("bea", 2_000, true), ("cy", 700, false)] {
        let body = json!({"donations": [{"fund": fund, "amount": amount}], "payment": {"method": "mock"},
            "buyer": {"name": "Bea", "email": format!("{email}@example.org")}});
        let order = node.buyer("POST", "/api/v1/donation-orders", &body).await.expect(201);
        if is_paid {
            shop.send_webhook(&order, "captured").await.expect(200);
        }
    }
    let donated = json!([{"amount": 2_500, "currency": "EUR"}]);
    assert_eq!(get(node, "fund-totals").await["items"], json!([{"fund": fund, "donated": donated, "donors": 1}]));
    let file = call(node, "GET", &format!("customer-export?fund={fund}"), &Value::Null).await;
    let file = String::from_utf8_lossy(&file.body);
    let [headings, row] = file.lines().collect::<Vec<_>>()[..] else { panic!("{file}") };
    assert!(headings.ends_with("Donated") && row.contains("1 High Street") && row.ends_with("25.00"), "{file}");
}
