//! What the box office and the accountant can do with real orders and tills.

use serde_json::{Value, json};

use crate::identity::accounts::{Browser, invite_member};
use crate::selling::exchanges::friday;
use crate::selling::memberships::create_friends;
use crate::support::{Fixture, Node, TestResponse, id};

async fn organization(node: &Node) -> String {
    id(&node.staff("GET", "/api/v1/organizations", &Value::Null).await.expect(200)["items"][0])
}

#[tokio::test]
async fn a_clerk_serves_customers_from_their_own_till_and_an_accountant_only_reads() {
    let node = Node::start().await;
    let (fixture, organization) = (Fixture::build(&node).await, organization(&node).await);
    let join =
        async |name, role| invite_member(&node, &node.key, &organization, &format!("{name}@example.org"), role).await;
    let (clerk, colleague) = (join("ben", "box_office").await, join("cy", "box_office").await);
    let (accountant, manager) = (join("dee", "accountant").await, join("eve", "staff").await);
    let post = async |who: &Browser, path: &str, body: &Value| {
        who.request(&node, "POST", &format!("/api/v1{path}"), body).await
    };
    let get =
        async |who: &Browser, path: &str| who.request(&node, "GET", &format!("/api/v1{path}"), &Value::Null).await;

    let till = post(&clerk, "/tills", &json!({"desk": "Foyer", "currency": "EUR", "float": 0})).await.expect(201);
    let till = format!("/tills/{}", id(&till));
    let hold = clerk.request(&node, "POST", &fixture.holds_path(), &json!({"places": ["1-1"]})).await.expect(201);
    let sale = json!({"holds": [id(&hold)], "buyer": {"name": "Ada", "email": "ada@example.org"},
        "payment": {"method": "box_office", "tenders": [{"method": "cash"}]}});
    post(&accountant, "/orders", &sale).await.expect(403);
    let order = format!("/orders/{}", id(&post(&clerk, "/orders", &sale).await.expect(201)));
    for (who, status, tills) in [(&clerk, 200, 1), (&colleague, 403, 0), (&accountant, 200, 1)] {
        get(who, &order).await.expect(200);
        get(who, &till).await.expect(status);
        get(who, &format!("{till}/postings")).await.expect(status);
        assert_eq!(get(who, "/tills").await.expect(200)["items"].as_array().unwrap().len(), tills);
    }
    let posting = id(&get(&clerk, &format!("{till}/postings")).await.expect(200)["items"][0]);
    for (path, body) in [
        (format!("/postings/{posting}/method-changes"), json!({"reason": "r", "tenders": [{"method": "card"}]})),
        (format!("{till}/movements"), json!({"amount": 1, "reason": "r"})),
    ] {
        post(&colleague, &path, &body).await.expect(403);
        post(&clerk, &path, &body).await.expect(201);
    }
    get(&clerk, "/reports?by=showtime").await.expect(403);
    get(&accountant, "/reports?by=showtime").await.expect(200);
    assert!(post(&accountant, &format!("{order}/refunds"), &json!({})).await.status.is_client_error());
    assert!(post(&clerk, &format!("{order}/refunds"), &json!({})).await.status.is_success());
    let (close, count) = (format!("{till}/close"), json!({"counted": [], "reason": "r"}));
    post(&colleague, &close, &count).await.expect(403);
    post(&manager, &close, &count).await.expect(200);
}

/// A node with a showtime, and somebody in this role who is signed in on the pages.
struct Office {
    node: Node,
    fixture: Fixture,
    member: Browser,
}

impl Office {
    async fn with(role: &str) -> Self {
        let node = Node::start().await;
        let fixture = Fixture::build(&node).await;
        let member = invite_member(&node, &node.key, &organization(&node).await, "ben@example.org", role).await;
        Self { node, fixture, member }
    }

    async fn on_page(&self, method: &str, path: &str, body: Value) -> TestResponse {
        self.member.request(&self.node, method, &format!("/api/v1/{path}"), &body).await
    }

    async fn by_key(&self, path: &str, body: Value) -> Value {
        self.node.staff("POST", &format!("/api/v1/{path}"), &body).await.expect(201)
    }

    /// Returns the order's path, and the order.
    async fn sell(&self, place: &str, tender: Value) -> (String, Value) {
        let hold = self.by_key(&format!("showtimes/{}/holds", self.fixture.showtime), json!({"places": [place]})).await;
        let payment = json!({"method": "box_office", "tenders": [tender]});
        let order = json!({"holds": [id(&hold)], "buyer": {"name": "Ada"}, "payment": payment});
        let order = self.by_key("orders", order).await;
        (format!("orders/{}", id(&order)), order)
    }
}

#[tokio::test]
async fn an_accountant_records_and_corrects_transfers_but_handles_no_cash() {
    let office = Office::with("accountant").await;
    let (path, _) = office.sell("1-1", json!({"method": "invoice"})).await;
    let payments = format!("{path}/payments");
    let part = |method| json!({"tenders": [{"method": method, "amount": 1_000}]});
    office.on_page("POST", &payments, part("cash")).await.problem(403, "role-required");
    office.by_key(&payments, part("cash")).await;
    assert_eq!(office.on_page("POST", &payments, part("transfer")).await.expect(201)["unpaid"]["amount"], 2_650);
    let recorded = office.on_page("GET", &payments, Value::Null).await.expect(200);
    for (nth, status) in [(1, 403), (2, 201)] {
        let reversal = format!("postings/{}/reversal", id(&recorded["items"][nth]));
        office.on_page("POST", &reversal, json!({"reason": "Wrong order"})).await.expect(status);
    }
    office.by_key(&payments, json!({"tenders": [{"method": "transfer"}]})).await;
    let refund = id(&office.by_key(&format!("{path}/refunds"), json!({})).await["refunds"][0]);
    for (method, status) in [("cash", 403), ("gift", 403), ("transfer", 201)] {
        let payout = json!({"refund": refund, "tenders": [{"method": method}]});
        office.on_page("POST", &format!("{path}/payouts"), payout).await.expect(status);
    }
}

#[tokio::test]
async fn whoever_cannot_sell_sees_only_the_end_of_a_voucher_code() {
    let office = Office::with("accountant").await;
    let code = "PRESENT-7KQ2";
    let sale = json!({"gift": {"amount": 9_000, "code": code}, "payment": {"method": "box_office", "kind": "cash"}});
    office.by_key("orders", sale).await;
    let gift = id(&office.node.staff("GET", "/api/v1/gift-vouchers", &Value::Null).await.expect(200)["items"][0]);
    let (order, _) = office.sell("1-1", json!({"method": "gift", "reference": code})).await;
    office.by_key(&format!("{order}/refunds"), json!({})).await;
    let paths = ["gift-vouchers", &format!("gift-vouchers/{gift}"), "orders", &order, &format!("{order}/payments")];
    let reader = office.by_key("keys", json!({"name": "Reports", "scopes": ["read"]})).await;
    let bearer = format!("Bearer {}", reader["secret"].as_str().unwrap());
    let by_key = [("authorization", bearer.as_str())];
    for path in paths.map(|path| format!("/api/v1/{path}")) {
        for headers in [[("cookie", office.member.cookie())], by_key] {
            let shown = office.node.request("GET", &path, &headers, &Value::Null).await.expect(200).to_string();
            assert!(!shown.contains(code) && shown.contains("…7KQ2"), "{path}: {shown}");
        }
        assert!(office.node.staff("GET", &path, &Value::Null).await.expect(200).to_string().contains(code), "{path}");
    }
    let showtime = format!("/api/v1/showtimes/{}", office.fixture.showtime);
    let unmasked = office.node.request("GET", &showtime, &by_key, &Value::Null).await;
    assert!(unmasked.headers.contains_key("etag"), "conditional requests need it");
    for path in ["ledger", "orders.csv", "changes"] {
        let response = office.on_page("GET", path, Value::Null).await;
        assert!(response.status == 200 && !String::from_utf8_lossy(&response.body).contains(code), "{path}");
    }
}

#[tokio::test]
async fn a_clerk_blocks_and_releases_seats_of_one_performance() {
    let office = Office::with("box_office").await;
    let (tonight, friday) = (&office.fixture.showtime, friday(&office.node, &office.fixture, 4_500).await);
    let seats = |showtimes: Value, release| json!({"showtimes": showtimes, "places": ["1-1", "1-2"], "reason": "House", "release": release});
    office.on_page("POST", "blocks", seats(json!([tonight, friday]), false)).await.problem(403, "role-required");
    for (release, blocked) in [(false, 2), (true, 0)] {
        office.on_page("POST", "blocks", seats(json!([tonight]), release)).await.expect(200);
        let counts = office.on_page("GET", &format!("showtimes/{tonight}/availability"), Value::Null).await;
        assert_eq!(counts.expect(200)["places"]["blocked"], blocked);
    }
}

#[tokio::test]
async fn only_the_buyer_and_staff_who_sell_get_the_link_of_a_gift_membership() {
    let office = Office::with("accountant").await;
    let node = &office.node;
    let hold = node.buyer("POST", &office.fixture.holds_path(), &json!({"places": ["1-1"]})).await.expect(201);
    let sale = json!({"holds": [id(&hold)], "memberships": [{"scheme": create_friends(node).await, "gift": true}],
        "buyer": {"name": "Ada", "email": "ada@example.org"}, "payment": {"method": "box_office", "kind": "cash"}});
    let order = format!("orders/{}", id(&office.by_key("orders", sale).await));
    let reader = office.by_key("keys", json!({"name": "Reports", "scopes": ["read"]})).await;
    let get = async |token: &Value, path: &str| {
        node.with_token(token.as_str().unwrap(), "GET", &format!("/api/v1/{path}"), &Value::Null).await
    };
    let has_link = |response: TestResponse| {
        let text = response.expect(200).to_string();
        assert!(text.contains("\"gift_open\":true"), "{text}");
        text.contains("ugm_")
    };
    assert!(has_link(get(&hold["token"], &order).await));
    for path in [&order, "orders", "changes", "changes/snapshot"] {
        assert!(has_link(get(&json!(node.key), path).await), "{path}");
        assert!(!has_link(get(&reader["secret"], path).await), "{path}");
        assert!(!has_link(office.on_page("GET", path, Value::Null).await), "{path}");
        let script = [("cookie", office.member.cookie())];
        assert!(!has_link(node.request("GET", &format!("/api/v1/{path}"), &script, &Value::Null).await), "{path}");
    }
    assert!(!get(&reader["secret"], "mails").await.expect(200).to_string().contains("ugm_"));
}

#[tokio::test]
async fn an_unusual_refund_needs_a_reason_and_is_listed() {
    let office = Office::with("box_office").await;
    let (path, order) = office.sell("1-1", json!({"method": "card"})).await;
    let scans = format!("showtimes/{}/scans", office.fixture.showtime);
    office.on_page("POST", &scans, json!({"ticket": order["tickets"][0]["id"]})).await.expect(200);
    let preview = office.on_page("POST", &format!("{path}/refunds/preview"), json!({})).await.expect(200);
    assert_eq!(preview["unusual"], json!(["admitted"]));
    for route in ["refunds", "cancel"] {
        let refused = office.on_page("POST", &format!("{path}/{route}"), json!({"reason": " "})).await.expect(422);
        assert_eq!((&refused["reason"], &refused["unusual"]), (&json!("reason-required"), &json!(["admitted"])));
        let by_key = office.node.staff("POST", &format!("/api/v1/{path}/{route}"), &json!({})).await;
        assert_eq!(by_key.expect(422)["reason"], "reason-required");
    }
    let refunded = office.on_page("POST", &format!("{path}/refunds"), json!({"reason": "Taken ill"})).await.expect(201);
    let mut payout = json!({"refund": refunded["refunds"][0]["id"], "tenders": [{"method": "cash"}]});
    let payouts = format!("{path}/payouts");
    assert_eq!(office.on_page("POST", &payouts, payout.clone()).await.expect(422)["unusual"], json!(["other_method"]));
    payout["reason"] = json!("Terminal down");
    office.on_page("POST", &payouts, payout).await.expect(201);

    let (path, order) = office.sell("1-2", json!({"method": "card"})).await;
    let cheaper = friday(&office.node, &office.fixture, 3_500).await;
    let hold = office.by_key(&format!("showtimes/{cheaper}/holds"), json!({"places": ["1-2"]})).await;
    let mut exchange = json!({"tickets": [order["tickets"][0]["id"]], "holds": [id(&hold)], "lower_price": "refund",
        "payment": {"method": "box_office", "tenders": [{"method": "cash"}]}});
    let exchanges = format!("{path}/exchanges");
    assert_eq!(office.on_page("POST", &exchanges, exchange.clone()).await.expect(422)["reason"], "reason-required");
    exchange["reason"] = json!("No card");
    office.by_key(&exchanges, exchange).await;

    let placed_on: jiff::civil::Date = order["placed_at"].as_str().unwrap()[..10].parse().unwrap();
    let list = format!("/api/v1/unusual-refunds?from={placed_on}&until={}", placed_on.tomorrow().unwrap());
    office.member.request(&office.node, "GET", &list, &Value::Null).await.expect(403);
    let listed = office.node.staff("GET", &list, &Value::Null).await.expect(200);
    let row = |item: &Value| json!([item["unusual"][0], item["amount"]["amount"], item["reason"]]);
    let expected = json!([
        ["other_method", 1_000, "No card"],
        ["other_method", 4_650, "Terminal down"],
        ["admitted", 4_650, "Taken ill"]
    ]);
    assert_eq!(listed["items"].as_array().unwrap().iter().map(row).collect::<Value>(), expected);
    assert_eq!(listed["items"][1]["by_name"], "Ada");
}

#[tokio::test]
async fn an_owner_enters_the_password_before_a_program_gets_access() {
    let office = Office::with("owner").await;
    let key = json!({"name": "Website", "scopes": ["read"]});
    for path in ["keys", "clients"] {
        assert_eq!(office.on_page("POST", path, key.clone()).await.expect(403)["reason"], "password-required");
    }
    let (cookie, confirmation) = (("cookie", office.member.cookie()), office.member.confirm(&office.node).await);
    office.node.request("POST", "/api/v1/keys", &[cookie], &key).await.expect(403);
    office.node.request("POST", "/api/v1/keys", &[cookie, ("x-confirmation", &confirmation)], &key).await.expect(201);
}
