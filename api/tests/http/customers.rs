//! Finding, merging, importing and erasing customers, their consent and their credit.

use booking::messages::MessageKind;
use serde_json::{Value, json};

use crate::catalogue::runs::another;
use crate::identity::accounts::register;
use crate::messages::mailings::{sell, tick};
use crate::selling::waitlist;
use crate::support::{Fixture, Node, id};

async fn get(node: &Node, path: &str) -> Value {
    node.staff("GET", &format!("/api/v1/{path}"), &Value::Null).await.expect(200)
}

async fn create(node: &Node, details: Value) -> String {
    id(&node.staff("POST", "/api/v1/customers", &details).await.expect(201))
}

async fn names(node: &Node, query: &str) -> Vec<String> {
    let page = get(node, &format!("customers?{query}")).await;
    page["items"].as_array().unwrap().iter().map(|one| one["name"].as_str().unwrap().to_owned()).collect()
}

fn customer_of(order: &Value) -> &str {
    order["customer"].as_str().unwrap()
}

#[tokio::test]
async fn one_field_finds_names_addresses_phone_numbers_and_references() {
    let node = Node::start().await;
    let order = sell(&node, &Fixture::build(&node).await, &["1-1"], "ada").await;
    let (first, second) = ("Jürgen Müller-O’Brien", "İpek Adams");
    let renamed = create(&node, json!({"name": first, "emails": ["jm57@post.example"], "phone": "07700 900317"})).await;
    create(&node, json!({"name": second, "phone": "+43 (0)1 234 5678", "notes": "Mobil: 0664/111 22 33"})).await;
    let find = async |text: &str| names(&node, &serde_urlencoded::to_string([("q", text)]).unwrap()).await;
    for text in ["mül", "MUELLER j", "muller, jurg", "obrien", "brien", "jm57@po", "+44 7700 900317", "0317", "0770"] {
        assert_eq!(find(text).await, [first], "{text}");
    }
    for text in ["ipek", "01 2345678", "0043-1-234", "5678", "+436641112233"] {
        assert_eq!(find(text).await, [second], "{text}");
    }
    assert_eq!(find("ada").await, ["ada", second]);
    assert_eq!(names(&node, &format!("q=ada&cursor={}", customer_of(&order))).await, [second]);
    assert_eq!(find(&order["booking_reference"].as_str().unwrap().to_lowercase()).await, ["ada"]);
    node.staff("PATCH", &format!("/api/v1/customers/{renamed}"), &json!({"name": "Jo"})).await.expect(200);
    assert_eq!([find("müller").await.len(), find("jo").await.len(), find("-").await.len()], [0, 1, 0]);

    let foreign = node.staff("POST", "/api/v1/organizations", &json!({"name": "Other"})).await.expect(201);
    let read = async |path: String| node.with_token(foreign["key"].as_str().unwrap(), "GET", &path, &Value::Null).await;
    read(format!("/api/v1/customers/{renamed}")).await.expect(404);
    for path in ["customers?q=ada@example.org".to_owned(), format!("orders?customer={}", customer_of(&order))] {
        assert_eq!(read(format!("/api/v1/{path}")).await.expect(200)["items"], json!([]));
    }
}

#[tokio::test]
async fn a_regular_has_usual_seats_and_credit_and_is_merged_and_erased() {
    let node = Node::start().await;
    let first = Fixture::build(&node).await;
    let next = another(&node, &first, "2099-01-02T19:00:00Z").await;
    let order = sell(&node, &first, &["1-1", "1-2", "1-3"], "ada").await;
    let refund = json!({"tickets": [id(&order["tickets"][2])], "to_gift_voucher": true});
    node.staff("POST", &format!("/api/v1/orders/{}/refunds", id(&order)), &refund).await.expect(201);
    let (ada, twin) = (customer_of(&order), create(&node, json!({"name": "Ada", "phone": "01632 960204"})).await);
    let profile = get(&node, &format!("customers/{ada}")).await;
    assert_eq!(profile["language"], "en");
    let usual = &profile["usual_seats"];
    assert_eq!(json!([usual["places"], usual["offers"][0]["showtime"]]), json!([["1-1", "1-2"], next.showtime]));
    assert_eq!(
        json!([profile["totals"]["credit"][0]["amount"], profile["totals"]["spent"][0]["amount"]]),
        json!([4_650, 9_300])
    );
    let own = register(&node, "ada@example.org")
        .await
        .request(&node, "GET", "/api/v1/account/customer-records", &Value::Null)
        .await;
    assert_eq!(own.expect(200)["records"][0]["credit"], profile["credit"]);
    assert_eq!(names(&node, &format!("balance=credit&bought={}", first.event)).await, ["ada"]);
    assert_eq!(names(&node, &format!("came={}", first.event)).await, [""; 0]);

    let hold = id(&node.staff("POST", &next.holds_path(), &json!({"places": usual["places"]})).await.expect(201));
    node.staff("POST", "/api/v1/reservations", &json!({"hold": hold, "name": "Ada", "customer": twin}))
        .await
        .expect(201);
    let sale = json!({"holds": [hold], "buyer": {"name": "Ada"}, "payment": {"method": "box_office", "kind": "cash"}});
    assert_eq!(node.staff("POST", "/api/v1/orders", &sale).await.expect(201)["customer"], twin);
    assert_eq!(get(&node, "customer-duplicates").await["pairs"][0]["reason"], "name");
    let path = format!("customers/{ada}/merges/{twin}");
    assert_eq!(get(&node, &format!("{path}/preview")).await["details"]["phone"], "01632 960204");
    for (method, orders, pairs) in [("PUT", 2, 0), ("DELETE", 1, 1), ("PUT", 2, 0)] {
        node.staff(method, &format!("/api/v1/{path}"), &Value::Null).await.expect(200);
        assert_eq!(get(&node, &format!("orders?customer={ada}")).await["items"].as_array().unwrap().len(), orders);
        assert_eq!(
            get(&node, &format!("customer-duplicates?customer={ada}")).await["pairs"].as_array().unwrap().len(),
            pairs
        );
    }
    assert_eq!(get(&node, "changes?types=customer.merged").await["items"][0]["data"]["customer"]["merged_into"], ada);

    let erasures = format!("/api/v1/organizations/{}/erasures", order["organization"].as_str().unwrap());
    assert_eq!(node.staff("POST", &erasures, &json!({"customer": twin})).await.expect(200)["orders"], 2);
    assert_eq!(names(&node, "q=ada").await, [""; 0]);
    let feed = get(&node, "changes").await.to_string();
    assert!(feed.contains("customer.deleted") && !feed.contains("Ada") && !feed.contains("01632 960204"));
}

#[tokio::test]
async fn a_guest_with_a_known_address_sees_and_changes_nothing_and_consent_can_need_a_link() {
    let node = Node::start().await;
    let fixture = Fixture::build(&node).await;
    let free = json!({"price_tiers": [{"id": "t1", "name": "All", "price": {"amount": 0, "currency": "EUR"}, "categories": ["All"]}]});
    node.staff("PATCH", &format!("/api/v1/showtimes/{}", fixture.showtime), &free).await.expect(200);
    node.staff("PATCH", "/api/v1/customer-settings", &json!({"double_opt_in": true})).await.expect(200);
    let known = create(&node, json!({"name": "Margaret", "emails": ["m@example.org"]})).await;
    let hold = node.buyer("POST", &fixture.holds_path(), &json!({"places": ["1-1"]})).await.expect(201);
    let mut sale = json!({"holds": [id(&hold)], "payment": {"method": "free"}, "marketing_consent": "Send me news",
        "buyer": {"name": "Stranger", "email": "m@example.org", "phone": "123456"}, "customer": known});
    let token = hold["token"].as_str().unwrap();
    node.with_token(token, "POST", "/api/v1/orders", &sale).await.expect(404);
    sale["customer"] = Value::Null;
    let seen = node.with_token(token, "POST", "/api/v1/orders", &sale).await.expect(201).to_string();
    assert!(!seen.contains("Margaret") && !seen.contains(&known));
    let after = get(&node, &format!("customers/{known}")).await;
    assert_eq!(json!([after["name"], after["phone"], after["totals"]["orders"]]), json!(["Margaret", "", 1]));
    assert_eq!(names(&node, "consent=email").await, [""; 0]);
    let request = || {
        node.cluster.state().messages_before(None).find(|m| matches!(m.kind, MessageKind::ConfirmConsent(_))).cloned()
    };
    assert!(request().is_none(), "a stranger's tick is not Margaret's");

    let hold = node.buyer("POST", &fixture.holds_path(), &json!({"places": ["1-2"]})).await.expect(201);
    sale["holds"] = json!([id(&hold)]);
    sale["buyer"]["name"] = json!("Margaret");
    node.with_token(hold["token"].as_str().unwrap(), "POST", "/api/v1/orders", &sale).await.expect(201);
    assert_eq!(names(&node, "consent=email").await, [""; 0]);
    let text = node.email(&request().unwrap()).unwrap().text;
    let link = text.split_once("/consent#").unwrap().1.split_whitespace().next().unwrap();
    for (token, status) in [(&link[..link.len() - 2], 404), (link, 204), (link, 204)] {
        node.buyer("POST", "/api/v1/marketing-consent", &json!({"token": token, "granted": true})).await.expect(status);
    }
    let consent = &get(&node, "customers?consent=email").await["items"][0]["consents"][0];
    assert_eq!(json!([consent["source"], consent["wording"]]), json!(["link", "Send me news"]));
}

#[tokio::test]
async fn an_import_does_what_its_preview_says_and_a_segment_is_exported() {
    let node = Node::start().await;
    let rows = json!([
        {"details": {"name": "=Ada", "emails": ["ada@example.org"]}, "consents": [{"channel": "post", "granted": false}]},
        {"details": {"name": "Ben", "emails": ["ben at example"]}},
        {"details": {"name": "Other", "emails": ["ADA@example.org"], "tags": ["Friend"]}},
        {"details": {"name": "Cy", "postal_address": "1 High Street"}},
        {"details": {"name": "Dee"}},
    ]);
    let first = ["created", "refused", "completed", "created", "refused"];
    let again = ["unchanged", "refused", "unchanged", "unchanged", "refused"];
    for (preview, expected, count) in [(true, first, 0), (false, first, 2), (false, again, 2)] {
        let result = node
            .staff("POST", "/api/v1/customer-imports", &json!({"customers": rows, "preview": preview}))
            .await
            .expect(200);
        assert_eq!([0, 1, 2, 3, 4].map(|nth| result["rows"][nth]["outcome"].clone()), expected);
        assert_eq!(get(&node, "customer-counts").await["customers"], count);
    }
    for (filter, status) in [("tga=friend", 400), ("tag=friend", 200)] {
        node.staff("PATCH", "/api/v1/customer-settings", &json!({"segments": {"Friends": filter}}))
            .await
            .expect(status);
    }
    let filter = get(&node, "customer-settings").await["segments"]["Friends"].as_str().unwrap().to_owned();
    let file = node.staff("GET", &format!("/api/v1/customer-export?{filter}"), &Value::Null).await;
    let text = String::from_utf8(file.body).unwrap().replace(['"', '\u{feff}'], "");
    let columns = "Customer ID,Name,E-mail,Other e-mails,Phone,Postal address,Tags,Visits,Last visit,\
        Marketing by e-mail,Marketing by post,Marketing by phone,Marketing by text message";
    assert!(text.starts_with(columns) && text.lines().count() == 2, "{text}");
    assert!(text.contains(",'=Ada,ada@example.org,,,,Friend,0,,,no,,"), "{text}");
}

#[tokio::test]
async fn an_import_counts_the_answers_and_keeps_the_refusal_of_a_row_that_it_cannot_read() {
    let node = Node::start().await;
    let row = |emails: &[&str], granted| json!({"details": {"name": "A", "emails": emails}, "consents": [{"channel": "email", "granted": granted, "wording": "News?"}]});
    let rows = [
        row(&["a@example.org", "not an address"], false),
        row(&["nor this"], true),
        row(&["a@example.org"], true),
        row(&["b@example.org"], true),
        row(&["B@example.org"], true),
        row(&["c@example.org"], true),
        row(&["c@example.org"], false),
    ];
    for preview in [true, false] {
        let body = json!({"customers": rows, "preview": preview});
        let result = node.staff("POST", "/api/v1/customer-imports", &body).await.expect(200);
        let outcomes: Vec<_> = result["rows"].as_array().unwrap().iter().map(|row| &row["outcome"]).collect();
        assert_eq!(outcomes, ["refused", "refused", "created", "created", "unchanged", "created", "completed"]);
        assert_eq!(result["rows"][0]["reason"], "/emails/1");
        assert_eq!(result["consents"][0], json!({"channel": "email", "granted": 1, "refused": 2, "overruled": 2}));
    }
    assert_eq!(get(&node, "customers?consent=email").await["items"][0]["emails"], json!(["b@example.org"]));
}

#[tokio::test]
async fn an_import_with_too_many_rows_is_refused_without_reading_them_all() {
    let node = Node::start().await;
    let mut rows = vec![json!({"details": {}}); 20_001];
    rows.push(json!("not a row"));
    let body = json!({"customers": rows, "preview": true});
    let problem = node.staff("POST", "/api/v1/customer-imports", &body).await.expect(400);
    assert!(problem["detail"].as_str().unwrap().contains("expected 1 to 20000 customers"), "{problem}");
}

#[tokio::test]
async fn each_of_two_numbers_in_the_phone_field_is_found() {
    let node = Node::start().await;
    create(&node, json!({"name": "Bea Noll", "phone": "030 23125010 / 0171 3920099"})).await;
    for number in ["030+23125010", "0171+3920099", "%2B49+30+23125010"] {
        assert_eq!(names(&node, &format!("q={number}")).await, ["Bea Noll"], "{number}");
    }
}

#[tokio::test]
async fn a_cancellation_goes_to_the_new_address_only_if_the_bookings_were_updated() {
    let node = Node::start().await;
    let (fixture, mut ids) = (Fixture::build(&node).await, Vec::new());
    for (name, place) in [("ada", "1-1"), ("ben", "1-2")] {
        ids.push(customer_of(&sell(&node, &fixture, &[place], name).await).to_owned());
    }
    let hold = id(&node.staff("POST", &fixture.holds_path(), &json!({"places": ["1-3"]})).await.expect(201));
    let reservation = json!({"hold": hold, "name": "ada", "email": "ada@example.org"});
    node.staff("POST", "/api/v1/reservations", &reservation).await.expect(201);
    let full = another(&node, &fixture, "2099-01-02T19:00:00Z").await;
    waitlist::sell_out(&node, &full).await;
    let joined = node.staff("POST", &waitlist::waitlist_path(&full), &waitlist::join_body("ada", 1)).await;
    assert!(joined.status.is_success());

    let [ada, ben] = [0, 1].map(|nth| format!("/api/v1/customers/{}", ids[nth]));
    let preview = async |patch: &Value| node.staff("POST", &format!("{ada}/bookings/preview"), patch).await.expect(200);
    let patch = json!({"emails": ["ada@example.com"], "phone": "01632 960204"});
    assert_eq!(
        preview(&json!({"notes": "Rang"})).await,
        json!({"orders": 0, "reservations": 0, "waitlist_entries": 0})
    );
    assert_eq!(preview(&patch).await, json!({"orders": 1, "reservations": 1, "waitlist_entries": 1}));
    node.staff("PATCH", &ada, &patch).await.expect(200);
    node.staff("PATCH", &format!("{ben}?update_bookings=false"), &json!({"emails": ["ben@example.com"]}))
        .await
        .expect(200);
    assert_eq!(get(&node, "reservations").await["items"][0]["phone"], "01632 960204");
    let entries = get(&node, &format!("showtimes/{}/waitlist/entries", full.showtime)).await;
    assert_eq!(entries["items"][0]["buyer"]["email"], "ada@example.com");

    let sent = node.cluster.state().messages_before(None).count();
    node.staff("PATCH", &format!("/api/v1/showtimes/{}", fixture.showtime), &json!({"state": "cancelled"}))
        .await
        .expect(200);
    tick(&node).await;
    let state = node.cluster.state();
    let mut to: Vec<_> = state.messages_before(None).map(|message| &*message.to).collect();
    to.truncate(to.len() - sent);
    to.sort_unstable();
    assert_eq!(to, ["ada@example.com", "ada@example.com", "ben@example.org"]);
}

#[tokio::test]
async fn the_list_to_ring_has_each_phone_number_of_a_shared_address() {
    let node = Node::start().await;
    let fixture = Fixture::build(&node).await;
    for (place, phone) in [("1-1", "01632 960001"), ("1-2", "01632 960002"), ("1-3", "")] {
        let order = format!("/api/v1/orders/{}", id(&sell(&node, &fixture, &[place], "school").await));
        node.staff("PATCH", &order, &json!({"buyer": {"phone": phone}})).await.expect(200);
    }
    let cancellation = json!({"showtimes": [{"id": fixture.showtime, "patch": {"state": "cancelled"}}]});
    let preview = node.staff("POST", "/api/v1/showtime-changes/preview", &cancellation).await.expect(200);
    let phones: Vec<_> = preview["customers"]["to_phone"].as_array().unwrap().iter().map(|one| &one["phone"]).collect();
    assert_eq!(
        (json!(phones), &preview["customers"]["by_email"]),
        (json!(["01632 960001", "01632 960002"]), &json!(1))
    );
}
