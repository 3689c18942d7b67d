//! People's names and e-mail addresses are normalised and validated at every entry point, before anything is sold or
//! sent.

use serde_json::{Value, json};

use crate::identity::accounts::{latest_link, register};
use crate::support::{Fixture, Node, id, showtime};

/// Input with the invisible characters and decomposed accents that pasting from a web page can bring.
const NAME: &str = "\u{a0}Zoe\u{308}\u{200b} Brun\u{ad}ner\u{202c}";
const EMAIL: &str = "\u{feff}zoe@mu\u{308}ller.example\u{a0}";
const NORMALISED: (&str, &str) = ("Zoë Brunner", "zoe@xn--mller-kva.example");

/// A fixture whose showtime is free of charge.
pub(crate) async fn free_showtime(node: &Node) -> Fixture {
    showtime_at_price(node, 0).await
}

/// A fixture whose showtime costs `amount` per place, without fees.
pub(crate) async fn showtime_at_price(node: &Node, amount: i64) -> Fixture {
    let fixture = Fixture::build(node).await;
    let mut showtime = showtime(&fixture.plan);
    showtime["price_tiers"][0]["price"]["amount"] = json!(amount);
    showtime["price_tiers"][0]["fees"]["amount"] = json!(0);
    let path = format!("/api/v1/events/{}/showtimes", fixture.event);
    Fixture { showtime: id(&node.staff("POST", &path, &showtime).await.expect(201)), ..fixture }
}

/// Holds places. Returns the hold's id and token.
pub(crate) async fn hold(node: &Node, fixture: &Fixture, places: &[&str]) -> (String, String) {
    let hold = node.buyer("POST", &fixture.holds_path(), &json!({"places": places})).await.expect(201);
    (id(&hold), hold["token"].as_str().unwrap().to_owned())
}

fn order_body(hold: &str, buyer: &Value, payment: &Value) -> Value {
    json!({"holds": [hold], "buyer": buyer, "payment": payment})
}

#[tokio::test]
async fn invisible_characters_are_stripped_everywhere() {
    let node = Node::start().await;
    let fixture = free_showtime(&node).await;
    let (typed, (name, email)) = (json!({"name": NAME, "email": EMAIL, "phone": " +43\u{a0}1\u{200b}"}), NORMALISED);
    let desk = json!({"method": "box_office", "kind": "cash"});
    let (first, token) = hold(&node, &fixture, &["1-1"]).await;
    let bought = node
        .with_token(&token, "POST", "/api/v1/orders", &order_body(&first, &typed, &json!({"method": "free"})))
        .await;
    let bought = bought.expect(201);
    let (second, _) = hold(&node, &fixture, &["1-2"]).await;
    let sold = node.staff("POST", "/api/v1/orders", &order_body(&second, &json!({}), &desk)).await.expect(201);
    let changed =
        node.staff("PATCH", &format!("/api/v1/orders/{}", id(&sold)), &json!({"buyer": typed})).await.expect(200);
    for order in [&bought, &changed] {
        let buyer = json!({"name": name, "email": email, "phone": "+43 1"});
        assert_eq!(order["buyer"], buyer, "{order}");
    }
    let path = format!("/api/v1/tickets/{}/transfer", bought["tickets"][0]["id"].as_str().unwrap());
    let transferred = node.with_token(&token, "POST", &path, &json!({"name": NAME, "email": EMAIL})).await.expect(200);
    assert_eq!(transferred["tickets"][0]["holder"], json!({"name": name, "email": email}));

    let organization = sold["organization"].as_str().unwrap();
    let path = format!("/api/v1/organizations/{organization}/invitations");
    let invited = node.staff("POST", &path, &json!({"email": EMAIL, "role": "staff"})).await.expect(201);
    assert_eq!(invited["email"], email);
    node.buyer("POST", "/api/v1/account/links", &json!({"email": EMAIL})).await.expect(202);
    let (link, _) = latest_link(&node, email).await;
    let follow = json!({"token": link, "name": NAME, "password": crate::identity::accounts::PASSWORD});
    let account = node.buyer("POST", "/api/v1/account/links/follow", &follow).await.expect(200);
    assert_eq!((&account["name"], &account["email"]), (&json!(name), &json!(email)));
    // Signing in matches the same address, however it is typed.
    let sign_in = json!({"email": "ZOE@müller.example ", "password": crate::identity::accounts::PASSWORD});
    node.buyer("POST", "/api/v1/sessions", &sign_in).await.expect(201);
}

#[tokio::test]
async fn invalid_addresses_and_names_are_rejected_before_any_sale_or_email() {
    let node = Node::start().await;
    let fixture = free_showtime(&node).await;
    let (first, token) = hold(&node, &fixture, &["1-1"]).await;
    let desk = json!({"method": "box_office", "kind": "cash"});
    let (second, _) = hold(&node, &fixture, &["1-2"]).await;
    let sold =
        node.staff("POST", "/api/v1/orders", &order_body(&second, &json!({"name": "Ada"}), &desk)).await.expect(201);
    let (order, organization) = (format!("/api/v1/orders/{}", id(&sold)), sold["organization"].as_str().unwrap());
    let ticket = format!("/api/v1/tickets/{}/transfer", sold["tickets"][0]["id"].as_str().unwrap());
    let ada = register(&node, "ada@example.org").await;
    let account = [("cookie", ada.cookie.as_str()), ("sec-fetch-site", "same-origin")];
    let message_count = node.cluster.state().messages_from(booking::ids::MessageId(0)).count();
    let assert_rejected = |response: crate::support::TestResponse, pointer: &str| {
        assert_eq!(response.problem(422, "rule-violated")["pointer"], pointer);
    };
    for (field, wrong) in [("email", "ada@example"), ("email", "zoë@example.org"), ("name", "Win at cheap.com")] {
        let mut buyer = json!({"name": "Ada", "email": "ada@example.org"});
        buyer[field] = json!(wrong);
        let pointer = format!("/buyer/{field}");
        let free = order_body(&first, &buyer, &json!({"method": "free"}));
        assert_rejected(node.with_token(&token, "POST", "/api/v1/orders", &free).await, &pointer);
        assert_rejected(node.staff("POST", "/api/v1/orders", &order_body(&first, &buyer, &desk)).await, &pointer);
        assert_rejected(node.staff("PATCH", &order, &json!({"buyer": {field: wrong}})).await, &pointer);
        assert_rejected(node.staff("POST", &ticket, &buyer).await, &format!("/{field}"));
        if field == "email" {
            assert_rejected(node.buyer("POST", "/api/v1/account/links", &json!({"email": wrong})).await, "/email");
            let path = format!("/api/v1/organizations/{organization}/invitations");
            assert_rejected(node.staff("POST", &path, &json!({"email": wrong, "role": "staff"})).await, "/email");
        } else {
            assert_rejected(node.request("PATCH", "/api/v1/account", &account, &json!({"name": wrong})).await, "/name");
        }
    }
    let held = node.with_token(&token, "GET", &format!("/api/v1/holds/{first}"), &Value::Null).await.expect(200);
    assert_eq!(held["state"], "active");
    assert_eq!(node.cluster.state().messages_from(booking::ids::MessageId(0)).count(), message_count);
}

#[tokio::test]
async fn buyer_search_ignores_case_and_diacritics() {
    let node = Node::start().await;
    let fixture = Fixture::build(&node).await;
    for (nth, name) in ["Işık Yılmaz", "Jörg Müller", "Eva Strauß"].into_iter().enumerate() {
        let (hold, _) = hold(&node, &fixture, &[&format!("1-{}", nth + 1)]).await;
        let buyer = json!({"name": name, "email": format!("{nth}@müller.example")});
        let order = node
            .staff(
                "POST",
                "/api/v1/orders",
                &order_body(&hold, &buyer, &json!({"method": "box_office", "kind": "cash"})),
            )
            .await;
        let path = format!("/api/v1/orders/{}", id(&order.expect(201)));
        node.staff("PATCH", &path, &json!({"note": format!("Gruß an {name}")})).await.expect(200);
    }
    for (query, expected_name) in [
        ("buyer=ISIK", "Işık Yılmaz"),
        ("buyer=yilmaz", "Işık Yılmaz"),
        ("buyer=muller%20", "Jörg Müller"),
        ("buyer=MUELLER", "Jörg Müller"),
        ("buyer=strauss", "Eva Strauß"),
        ("buyer=2%40m%C3%BCller.example", "Eva Strauß"),
        ("email=1%40M%C3%BCller.example", "Jörg Müller"),
        ("note=gruss%20an%20jorg", "Jörg Müller"),
    ] {
        let orders = node.staff("GET", &format!("/api/v1/orders?{query}"), &Value::Null).await.expect(200);
        let names: Vec<&str> =
            orders["items"].as_array().unwrap().iter().map(|o| o["buyer"]["name"].as_str().unwrap()).collect();
        assert_eq!(names, [expected_name], "{query}");
    }
}
