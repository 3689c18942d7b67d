//! A couple with one address: who is asked, who sees a name, and what stays each person's own.

use serde_json::{Value, json};

use super::memberships::create_friends;
use super::one_link::sign_in_by_link;
use super::packages::{Season, call, get};
use crate::identity::accounts::{PASSWORD, register};
use crate::support::{Fixture, Node, TestResponse, id};

const HOME: &str = "home@example.org";
const NONE: &Value = &Value::Null;

/// Returns the scheme, and Käthe, who is a member of it.
async fn with_member(node: &Node) -> (String, String) {
    let friends = create_friends(node).await;
    let details =
        json!({"name": "Käthe Schäfer", "emails": [HOME], "number": "0017", "salutation": "Frau", "title": "Dr."});
    let her = id(&call(node, "POST", "customers", &details).await.expect(201));
    call(node, "POST", "memberships", &json!({"scheme": friends, "customer": her})).await.expect(201);
    (friends, her)
}

fn buyer(name: &str, answer: &str) -> Value {
    json!({"name": name, "email": HOME, "if_name_differs": answer})
}

async fn sell(node: &Node, mut body: Value, buyer: Value) -> TestResponse {
    (body["buyer"], body["payment"]) = (buyer, json!({"method": "box_office", "kind": "cash"}));
    call(node, "POST", "orders", &body).await
}

/// The JSON without its strings and numbers, which differ between any two orders.
fn shape(value: &Value) -> Value {
    match value {
        Value::Object(fields) => fields.iter().map(|(name, field)| (name.clone(), shape(field))).collect(),
        Value::Array(items) => items.iter().map(shape).collect(),
        Value::String(_) | Value::Number(_) => json!("some"),
        Value::Null | Value::Bool(_) => value.clone(),
    }
}

async fn periods(node: &Node, customer: &str) -> usize {
    get(node, &format!("memberships?customer={customer}")).await["items"].as_array().unwrap().len()
}

#[tokio::test]
async fn the_desk_asks_who_is_meant_and_the_husband_gets_his_own_membership() {
    let node = Node::start().await;
    let (friends, her) = with_member(&node).await;
    let joining = json!({"holds": [], "memberships": [{"scheme": friends}]});
    let asked = sell(&node, joining.clone(), buyer("Hans Schäfer", "ask")).await.problem(409, "conflict");
    assert_eq!(
        json!([asked["reason"], asked["customers"]]),
        json!(["name-differs", [{"id": her, "name": "Käthe Schäfer"}]])
    );
    let order = sell(&node, joining.clone(), buyer("Hans Schäfer", "other_person")).await.expect(201);
    let him = order["customer"].as_str().unwrap();
    assert_eq!([periods(&node, &her).await, periods(&node, him).await], [1, 1]);
    assert_eq!(get(&node, &format!("customers/{her}")).await["household_members"][0]["id"], him);
    assert_eq!(sell(&node, joining.clone(), buyer("Dr. Käthe Schäfer", "ask")).await.expect(201)["customer"], her);
    let unclear = sell(&node, joining.clone(), buyer("H. Schäfer", "same_person")).await.expect(409);
    assert_eq!(unclear["reason"], "name-needed");
    let by_default = sell(&node, joining, json!({"name": "Oma", "email": HOME})).await.expect(409);
    assert_eq!(by_default["reason"], "name-differs");
    for (text, count) in [(HOME, 2), ("17", 1)] {
        let found = get(&node, &format!("customers?q={text}")).await["items"].take();
        assert_eq!((found.as_array().unwrap().len(), &found[0]["number"]), (count, &json!("0017")));
    }
    assert_eq!(get(&node, "customer-duplicates").await["pairs"], json!([]));
}

#[tokio::test]
async fn a_subscription_is_asked_about_and_tickets_are_not_by_default_but_share_the_limit() {
    let node = Node::start().await;
    let (fixture, (_, her)) = (Fixture::build(&node).await, with_member(&node).await);
    let season = Season::create(&node, &fixture).await;
    let path = format!("packages/{}/holds", season.package);
    let seats = id(&call(&node, "POST", &path, &json!({"places": ["1-1"]})).await.expect(201));
    sell(&node, json!({"holds": [seats]}), buyer("Hans Schäfer", "ask")).await.expect(409);
    let order = sell(&node, json!({"holds": [seats]}), buyer("Hans Schäfer", "other_person")).await.expect(201);
    assert_ne!(order["customer"], her);

    let hold =
        async |place| id(&node.buyer("POST", &fixture.holds_path(), &json!({"places": [place]})).await.expect(201));
    let order =
        sell(&node, json!({"holds": [hold("1-3").await]}), json!({"name": "Oma", "email": HOME})).await.expect(201);
    assert_eq!(order["customer"], her);
    call(&node, "PATCH", &format!("showtimes/{}", fixture.showtime), &json!({"max_places_per_buyer": 2}))
        .await
        .expect(200);
    let refused = sell(&node, json!({"holds": [hold("1-4").await]}), buyer("Opa", "other_person")).await.json();
    assert_eq!(json!([refused["max"], refused["has"]]), json!([2, 2]));
}

#[tokio::test]
async fn the_shop_reveals_a_customer_only_to_who_has_proved_the_address() {
    let shop = crate::finance::payments::Shop::start(std::sync::Arc::new(raft::SystemClock)).await;
    let (node, (friends, her)) = (&shop.node, with_member(&shop.node).await);
    let body = json!({"memberships": [{"scheme": friends}], "buyer": buyer("Hans Schäfer", "ask"), "payment": {"method": "mock"}});
    let other = sign_in_by_link(node, "stranger@example.org").await;
    let housemate = json!({"name": "Otto", "emails": [HOME], "household": her});
    call(node, "POST", "customers", &housemate).await.expect(201);
    for answer in ["ask", "same_person", "other_person"] {
        let mut known = body.clone();
        known["buyer"]["if_name_differs"] = json!(answer);
        let mut unknown = known.clone();
        unknown["buyer"]["email"] = json!(format!("{answer}@example.org"));
        let expected = shape(&node.buyer("POST", "/api/v1/membership-orders", &unknown).await.expect(201));
        assert_eq!(shape(&node.buyer("POST", "/api/v1/membership-orders", &known).await.expect(201)), expected);
        assert_eq!(
            shape(&other.request(node, "POST", "/api/v1/membership-orders", &known).await.expect(201)),
            expected
        );
    }
    let home = sign_in_by_link(node, HOME).await;
    assert_eq!(
        home.request(node, "POST", "/api/v1/membership-orders", &body).await.expect(409)["customers"][0]["id"],
        her
    );
    let path = format!("/api/v1/showtimes/{}/benefits?customer={her}", shop.fixture.showtime);
    home.request(node, "GET", &path, NONE).await.expect(200);
    other.request(node, "GET", &path, NONE).await.expect(401);
}

#[tokio::test]
async fn a_mailing_reaches_the_address_once_and_not_at_all_after_a_refusal() {
    let node = Node::start().await;
    let (_, her) = with_member(&node).await;
    let mut details = json!({"name": "Hans Schäfer", "emails": [HOME]});
    call(&node, "POST", "customers", &details).await.expect(409);
    details["household"] = json!(her);
    let him = id(&call(&node, "POST", "customers", &details).await.expect(201));
    let answer = async |id: &str, granted| {
        let body = json!({"channel": "email", "granted": granted, "wording": "News?"});
        call(&node, "POST", &format!("customers/{id}/consents"), &body).await.expect(200)
    };
    let listed = async || {
        let file = call(&node, "GET", "customer-export?consent=email", NONE).await;
        String::from_utf8_lossy(&file.body).matches(HOME).count()
    };
    answer(&her, true).await;
    answer(&him, true).await;
    assert_eq!(listed().await, 1);
    answer(&her, false).await;
    assert_eq!(answer(&him, true).await["consents"][0]["refused_by"], her);
    assert_eq!(listed().await, 0);
}

#[tokio::test]
async fn an_import_of_members_names_the_line_that_shares_an_address() {
    let node = Node::start().await;
    let (friends, her) = with_member(&node).await;
    let row = json!({"details": {"name": "Hans Schäfer", "emails": [HOME]}, "valid_until": "2030-01-31"});
    let (path, body) = (format!("membership-schemes/{friends}/imports"), json!({"members": [row], "households": true}));
    let first = call(&node, "POST", &path, &body).await.expect(200)["rows"][0].take();
    assert_eq!(json!([first["outcome"], first["household"]]), json!(["created", true]));
    assert_eq!(call(&node, "POST", &path, &body).await.expect(200)["rows"][0]["outcome"], "unchanged");
    assert_eq!(periods(&node, &her).await, 1);
}

#[tokio::test]
async fn deleting_an_account_ends_a_membership_only_once_that_is_confirmed() {
    let node = Node::start().await;
    let (_, her) = with_member(&node).await;
    let account = register(&node, HOME).await;
    let delete = async |body: Value| account.request(&node, "POST", "/api/v1/account/delete", &body).await;
    assert_eq!(delete(json!({"password": PASSWORD})).await.problem(409, "conflict")["reason"], "contract-running");
    assert_eq!(periods(&node, &her).await, 1);
    delete(json!({"password": PASSWORD, "end_contracts": true})).await.expect(204);
}

#[tokio::test]
async fn erasing_one_or_deleting_their_account_leaves_the_other() {
    for by_account in [false, true] {
        let node = Node::start().await;
        let (fixture, (_, her)) = (Fixture::build(&node).await, with_member(&node).await);
        let mut orders = Vec::new();
        for (name, place) in [("Käthe Schäfer", "1-1"), ("Ada", "1-2")] {
            let hold = id(&node.buyer("POST", &fixture.holds_path(), &json!({"places": [place]})).await.expect(201));
            orders.push(sell(&node, json!({"holds": [hold]}), buyer(name, "other_person")).await.expect(201));
        }
        if by_account {
            let ada = register(&node, HOME).await;
            ada.request(&node, "POST", "/api/v1/account/delete", &json!({"password": PASSWORD})).await.expect(204);
        } else {
            let path = format!("organizations/{}/erasures", orders[0]["organization"].as_str().unwrap());
            assert_eq!(
                call(&node, "POST", &path, &json!({"email": HOME})).await.expect(409)["reason"],
                "shared-address"
            );
            let erased = call(&node, "POST", &path, &json!({"customer": orders[1]["customer"]})).await.expect(200);
            assert_eq!(json!([erased["orders"], erased["emails"]]), json!([1, []]));
        }
        for (order, name) in orders.iter().zip(["Käthe Schäfer", ""]) {
            assert_eq!(get(&node, &format!("orders/{}", id(order))).await["buyer"]["name"], name);
        }
        let left = get(&node, "customers").await["items"].take();
        assert_eq!(
            (left.as_array().unwrap().len(), &left[0]["emails"], periods(&node, &her).await),
            (1, &json!([HOME]), 1)
        );
    }
}

#[tokio::test]
async fn a_download_has_nothing_of_the_partners_membership() {
    let node = &Node::start().await;
    let friends = create_friends(node).await;
    let her = super::memberships::grant(node, &friends, "home@example.org").await;
    let otto = json!({"name": "Otto", "emails": ["home@example.org"], "household": her});
    let him = id(&call(node, "POST", "customers", &otto).await.expect(201));
    call(node, "POST", "memberships", &json!({"scheme": friends, "customer": him})).await.expect(201);
    let hers = get(node, &format!("memberships?customer={her}")).await["items"][0]["number"].take();
    let file = get(node, &format!("customers/{him}/data")).await;
    assert_eq!(file["messages"].as_array().unwrap().len(), 1);
    assert!(!file.to_string().contains(hers.as_str().unwrap()), "{file}");
}

#[tokio::test]
async fn a_partners_phone_number_and_consent_never_go_on_the_other_record() {
    let node = &Node::start().await;
    let (fixture, (_, her)) = (Fixture::build(node).await, with_member(node).await);
    let hold =
        async |place| id(&node.staff("POST", &fixture.holds_path(), &json!({"places": [place]})).await.expect(201));
    let before = get(node, &format!("customers/{her}")).await;
    let mut hans = json!({"name": "Hans Schäfer", "email": HOME, "phone": "0172 4444444"});
    sell(node, json!({"holds": [hold("1-1").await], "marketing_consent": "News?"}), hans.clone()).await.expect(201);
    let mut reservation = hans.clone();
    reservation["hold"] = json!(hold("1-2").await);
    call(node, "POST", "reservations", &reservation).await.expect(201);

    hans["if_name_differs"] = json!("ask");
    assert_eq!(sell(node, json!({"holds": [hold("1-3").await]}), hans).await.expect(409)["reason"], "name-differs");
    reservation["if_name_differs"] = json!("ask");
    call(node, "POST", "reservations", &reservation).await.expect(201);
    reservation["hold"] = json!(hold("1-4").await);
    assert_eq!(call(node, "POST", "reservations", &reservation).await.expect(409)["customers"][0]["id"], her);
    reservation["if_name_differs"] = json!("other_person");
    let him = call(node, "POST", "reservations", &reservation).await.expect(201)["customer"].take();
    assert_eq!(get(node, &format!("customers/{}", him.as_str().unwrap())).await["phone"], "0172 4444444");
    let after = get(node, &format!("customers/{her}")).await;
    assert_eq!([&after["phone"], &after["consents"]], [&before["phone"], &before["consents"]]);
}

#[tokio::test]
async fn somebody_joins_a_household_in_the_shop_only_by_paying_and_the_address_is_told() {
    let shop = crate::finance::payments::Shop::start(std::sync::Arc::new(raft::SystemClock)).await;
    let (node, (friends, her)) = (&shop.node, with_member(&shop.node).await);
    let mut orders = Vec::new();
    for (name, answer) in [("Mallory", "other_person"), ("Hans Schäfer", "ask")] {
        let body = json!({"memberships": [{"scheme": friends}], "buyer": buyer(name, answer),
            "payment": {"method": "mock"}});
        orders.push(node.buyer("POST", "/api/v1/membership-orders", &body).await.expect(201));
    }
    crate::messages::mailings::tick(node).await;
    assert_eq!(get(node, "customers").await["items"].as_array().unwrap().len(), 1);
    for fact in ["created", "authorised", "captured"] {
        shop.send_webhook(&orders[1], fact).await.expect(200);
    }
    let housemates = get(node, &format!("customers/{her}")).await["household_members"].take();
    assert_eq!((housemates.as_array().unwrap().len(), &housemates[0]["name"]), (1, &json!("Hans Schäfer")));
    assert_eq!([periods(node, &her).await, periods(node, &id(&housemates[0])).await], [1, 1]);
    let mails = get(node, &format!("mails?to={HOME}")).await.to_string();
    assert!(mails.contains("Hans Schäfer now shares your e-mail address") && !mails.contains("Mallory"), "{mails}");

    let tiers = json!([{"id": "t1", "name": "All", "price": {"amount": 0, "currency": "EUR"}, "categories": ["All"]}]);
    call(node, "PATCH", &format!("showtimes/{}", shop.fixture.showtime), &json!({"price_tiers": tiers}))
        .await
        .expect(200);
    let hold = node.buyer("POST", &shop.fixture.holds_path(), &json!({"places": ["1-1"]})).await.expect(201);
    let free = json!({"holds": [id(&hold)], "buyer": buyer("Mallory", "other_person"), "payment": {"method": "free"}});
    let order = node.with_token(hold["token"].as_str().unwrap(), "POST", "/api/v1/orders", &free).await.expect(201);
    assert_eq!(get(node, &format!("orders/{}", id(&order))).await["customer"], her);
    assert_eq!(get(node, "customers").await["items"].as_array().unwrap().len(), 2);
}

#[tokio::test]
async fn a_shared_address_opens_nobodys_own_phone_address_or_access_needs() {
    let node = &Node::start().await;
    let (friends, her) = with_member(node).await;
    let private = ["otto@example.org", "0172 4444444", "Second Home 1", "Uses a wheelchair"];
    let otto = json!({"name": "Otto", "emails": [private[0], HOME], "phone": private[1], "postal_address": private[2],
        "access_needs": private[3], "household": her});
    let him = id(&call(node, "POST", "customers", &otto).await.expect(201));
    call(node, "POST", "memberships", &json!({"scheme": friends, "customer": him})).await.expect(201);
    let hold = node.staff("POST", &Fixture::build(node).await.holds_path(), &json!({"places": ["1-1"]})).await;
    let paid = json!({"holds": [id(&hold.expect(201))], "customer": him});
    let order = sell(node, paid, json!({"name": "Otto", "email": HOME, "phone": private[1]})).await.expect(201);
    assert_eq!(order["buyer"]["phone"], private[1], "staff see it");
    let orders = sign_in_by_link(node, HOME).await.request(node, "GET", "/api/v1/account/orders", NONE).await;
    let orders = orders.expect(200).to_string();
    assert!(orders.contains(&id(&order)) && !orders.contains(private[1]), "{orders}");
    for (email, is_shown) in [(HOME, false), (private[0], true)] {
        let device = sign_in_by_link(node, email).await;
        for path in ["/api/v1/account/customer-records", "/api/v1/account/data"] {
            let all = device.request(node, "GET", path, NONE).await.expect(200).to_string();
            assert!(all.contains("Otto") && private.iter().all(|text| all.contains(text) == is_shown), "{all}");
        }
    }
}

#[tokio::test]
async fn a_phone_number_without_a_name_goes_on_nobodys_record() {
    let node = &Node::start().await;
    let (fixture, (_, her)) = (Fixture::build(node).await, with_member(node).await);
    let hold = node.staff("POST", &fixture.holds_path(), &json!({"places": ["1-1"]})).await.expect(201);
    let (sale, mut unnamed) = (json!({"holds": [id(&hold)]}), json!({"email": HOME, "phone": "0171 2345680"}));
    unnamed["if_name_differs"] = json!("ask");
    let asked = sell(node, sale.clone(), unnamed.clone()).await.problem(409, "conflict");
    assert_eq!(json!([asked["reason"], asked["customers"][0]["id"]]), json!(["name-differs", her]));
    unnamed["if_name_differs"] = Value::Null;
    sell(node, sale, unnamed).await.expect(201);
    assert_eq!(get(node, &format!("customers/{her}")).await["phone"], "");
}
