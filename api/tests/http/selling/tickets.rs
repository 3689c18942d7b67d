//! Tickets over HTTP: who can see a ticket's code, the formats of a ticket, transfers, and scans at the door.

use serde_json::{Value, json};

use crate::support::{Fixture, Node, id};

struct SoldOrder {
    node: Node,
    fixture: Fixture,
    order: Value,
    /// The hold's token, which gives the buyer access to the order.
    token: String,
}

async fn sold_order() -> SoldOrder {
    let node = Node::start().await;
    let fixture = Fixture::build(&node).await;
    let hold = node.buyer("POST", &fixture.holds_path(), &json!({"places": ["1-1", "1-2"]})).await.expect(201);
    let body = json!({"holds": [id(&hold)], "payment": {"method": "box_office", "kind": "cash"},
        "buyer": {"name": "Ζωή Жанна Özgür", "email": "zoe@example.org", "language": "de"}});
    let order = node.staff("POST", "/api/v1/orders", &body).await.expect(201);
    SoldOrder { node, fixture, order, token: hold["token"].as_str().unwrap().to_owned() }
}

impl SoldOrder {
    fn ticket(&self, nth: usize) -> &str {
        self.order["tickets"][nth]["id"].as_str().unwrap()
    }

    fn path(&self, nth: usize) -> String {
        format!("/api/v1/tickets/{}", self.ticket(nth))
    }

    /// Sends a GET request with a bearer token and an `Accept` header.
    async fn get(&self, token: &str, path: &str, accept: &str) -> crate::support::TestResponse {
        let bearer = format!("Bearer {token}");
        self.node.request("GET", path, &[("authorization", &bearer), ("accept", accept)], &Value::Null).await
    }

    async fn scan(&self, body: &Value) -> Value {
        self.node.staff("POST", &format!("/api/v1/showtimes/{}/scans", self.fixture.showtime), body).await.expect(200)
    }

    async fn code(&self, token: &str, nth: usize) -> String {
        self.get(token, &self.path(nth), "application/json").await.expect(200)["code"].as_str().unwrap().to_owned()
    }
}

#[tokio::test]
async fn code_is_shown_only_to_holder_and_sellers_and_admits_once() {
    let sold = sold_order().await;
    let code = sold.code(&sold.token, 0).await;
    assert!(code.starts_with("USHER1:") && code.len() == 159, "{code}");
    assert_eq!(sold.code(&sold.node.key, 0).await, code, "staff who sell print it again");
    let listed = &sold.order["tickets"][0];
    assert!(listed.get("code").is_none(), "an order itself has none");
    let seat = json!({"section": "Hall", "row": "1", "number": "1"});
    assert_eq!((&listed["seat"], &listed["entrance"]), (&seat, &json!("North")));

    // A key that may only read orders gets the ticket without its code.
    let read_key = json!({"name": "books", "scopes": ["read"]});
    let read_key =
        sold.node.staff("POST", "/api/v1/keys", &read_key).await.expect(201)["secret"].as_str().unwrap().to_owned();
    assert!(sold.get(&read_key, &sold.path(0), "application/json").await.expect(200).get("code").is_none());
    sold.get(&read_key, &sold.path(0), "image/svg+xml").await.problem(403, "role-required");
    sold.node.buyer("GET", &sold.path(0), &Value::Null).await.problem(401, "token-missing");
    let created = sold.node.staff("POST", "/api/v1/organizations", &json!({"name": "Other"})).await.expect(201);
    let theirs = created["key"].as_str().unwrap();
    for accept in ["application/json", "image/svg+xml", "application/pdf"] {
        sold.get(theirs, &sold.path(0), accept).await.problem(404, "not-found");
    }

    let svg = sold.get(&sold.token, &sold.path(0), "image/svg+xml").await;
    assert_eq!((svg.status.as_u16(), svg.header("content-type")), (200, "image/svg+xml"));
    assert!(svg.body.starts_with(b"<svg ") && svg.body.len() < 16_000);

    assert!(sold.order["tickets"][0].get("inside_since").is_none());
    assert_eq!(sold.scan(&json!({"code": code, "gate": "north"})).await["verdict"], "admitted");
    let read = sold.get(&sold.token, &sold.path(0), "application/json").await.expect(200);
    assert!(read["inside_since"].is_string(), "{read}");
    assert_eq!(sold.scan(&json!({"code": code})).await["verdict"], "already_inside");
    for (bad, verdict) in [("", "unreadable"), ("https://example.org", "unreadable"), ("USHER1:", "unreadable")] {
        assert_eq!(sold.scan(&json!({"code": bad})).await["verdict"], verdict, "{bad}");
    }
    let last = if code.ends_with('0') { "1" } else { "0" };
    let changed = format!("{}{last}", &code[..code.len() - 1]);
    let verdict = sold.scan(&json!({"code": changed})).await["verdict"].clone();
    assert!(["forged", "unreadable"].contains(&verdict.as_str().unwrap()), "{verdict}");
    let path = format!("/api/v1/showtimes/{}/scans", sold.fixture.showtime);
    for body in [json!({}), json!({"code": code, "ticket": sold.ticket(0)})] {
        sold.node.staff("POST", &path, &body).await.problem(400, "malformed-request");
    }
    // Another organization gets 404 for the showtime, whether or not the code is valid.
    sold.node.with_token(theirs, "POST", &path, &json!({"code": "nonsense"})).await.problem(404, "not-found");
    sold.node.with_token(theirs, "POST", &path, &json!({"code": code})).await.problem(404, "not-found");
}

#[tokio::test]
async fn an_orders_list_of_tickets_has_the_codes_that_the_caller_may_see() {
    let sold = sold_order().await;
    let (node, path) = (&sold.node, format!("/api/v1/orders/{}/tickets", id(&sold.order)));
    let listed = async |token: &str| {
        let response = sold.get(token, &path, "application/json").await;
        let codes = [0, 1].map(|nth| response.expect(200)["items"][nth]["code"].as_str().map(str::to_owned));
        (codes, response.header("etag").to_owned())
    };
    let both = [Some(sold.code(&sold.token, 0).await), Some(sold.code(&sold.token, 1).await)];
    let (codes, tag) = listed(&sold.token).await;
    assert_eq!((&codes, &listed(&node.key).await.0), (&both, &both));
    let read_key = node.staff("POST", "/api/v1/keys", &json!({"name": "books", "scopes": ["read"]})).await.expect(201);
    let (codes, other_tag) = listed(read_key["secret"].as_str().unwrap()).await;
    assert!(codes == [None, None] && other_tag != tag, "{codes:?} {other_tag}");

    // The ETag still identifies the order's version.
    let headers = [("authorization", &*format!("Bearer {}", node.key)), ("if-match", &tag)];
    let order = format!("/api/v1/orders/{}", id(&sold.order));
    node.request("PATCH", &order, &headers, &json!({"note": "aisle"})).await.expect(200);

    let zoe = json!({"name": "Zoe", "email": "zoe@example.org"});
    node.with_token(&sold.token, "POST", &format!("{}/transfer", sold.path(0)), &zoe).await.expect(200);
    assert_eq!(listed(&sold.token).await.0, [None, both[1].clone()], "what was passed on is no longer the buyer's");
    node.staff("POST", &format!("{order}/refunds"), &json!({"tickets": [sold.ticket(1)]})).await.expect(201);
    let ([transferred, refunded], _) = listed(&node.key).await;
    assert_eq!(refunded, None);
    assert_eq!(sold.scan(&json!({"code": transferred})).await["verdict"], "admitted");
}

#[tokio::test]
async fn transferred_ticket_has_a_new_code_only_for_the_new_holder() {
    let sold = sold_order().await;
    let old = sold.code(&sold.token, 0).await;
    let transfer = format!("{}/transfer", sold.path(0));
    let zoe = json!({"name": "Zoe", "email": "zoe@example.org"});
    let transferred = sold.node.with_token(&sold.token, "POST", &transfer, &zoe).await.expect(200);
    let theirs = transferred["token"].as_str().unwrap().to_owned();
    assert_eq!(transferred["tickets"][0]["holder"]["name"], "Zoe");

    let read = sold.get(&sold.token, &sold.path(0), "application/json").await.expect(200);
    assert!(read.get("code").is_none() && read["holder"]["name"] == "Zoe", "{read}");
    for accept in ["image/svg+xml", "application/pdf"] {
        sold.get(&sold.token, &sold.path(0), accept).await.problem(409, "conflict");
    }
    let code = sold.code(&theirs, 0).await;
    assert_ne!(code, old);
    assert_eq!(sold.get(&theirs, &sold.path(0), "application/pdf").await.status, 200);
    // The new holder's token gives access to that ticket only.
    let order = format!("/api/v1/orders/{}", sold.order["id"].as_str().unwrap());
    for path in [order.clone(), format!("{order}/tickets"), sold.path(1)] {
        sold.get(&theirs, &path, "application/json").await.problem(404, "not-found");
    }
    assert_eq!(sold.scan(&json!({"code": old})).await["verdict"], "replaced");

    let careful = json!({"name": "Ann"});
    let refused = sold.node.with_token(&sold.token, "POST", &transfer, &careful).await.problem(409, "conflict");
    assert_eq!(refused["reason"], "ticket-transferred");
    sold.node.with_token(&sold.token, "POST", &format!("{}/transfer", sold.path(1)), &careful).await.expect(200);

    // After a second transfer, the previous holder's token gets 409.
    let again = json!({"name": "Ann", "email": "ann@example.org", "replace_holder": true});
    let transferred = sold.node.with_token(&sold.token, "POST", &transfer, &again).await.expect(200);
    sold.get(&theirs, &sold.path(0), "application/json").await.problem(409, "conflict");
    assert_eq!(sold.scan(&json!({"code": code})).await["verdict"], "replaced");
    let code = sold.code(transferred["token"].as_str().unwrap(), 0).await;
    assert_eq!(sold.scan(&json!({"code": code})).await["verdict"], "admitted");
    for bad in ["utt_", "utt_x", &format!("{theirs}x")] {
        sold.get(bad, &sold.path(0), "application/json").await.problem(401, "token-invalid");
    }
}

#[tokio::test]
async fn a_holder_transfers_the_ticket_and_sees_nothing_of_the_order() {
    let sold = sold_order().await;
    let transfer = format!("{}/transfer", sold.path(0));
    let to = |name: &str| json!({"name": name, "email": format!("{name}@example.org")});
    let transferred = sold.node.with_token(&sold.token, "POST", &transfer, &to("ben")).await.expect(200);
    let bens = transferred["token"].as_str().unwrap();
    let other = format!("/api/v1/tickets/{}/transfer", sold.ticket(1));
    sold.node.with_token(bens, "POST", &other, &to("cleo")).await.problem(404, "not-found");

    // A retry with the same idempotency key gets the same response, although Ben no longer holds the ticket.
    let bearer = format!("Bearer {bens}");
    let headers = [("authorization", bearer.as_str()), ("idempotency-key", "0123456789abcdef")];
    let cleo = to("cleo");
    let first = sold.node.request("POST", &transfer, &headers, &cleo).await.expect(200);
    assert_eq!(sold.node.request("POST", &transfer, &headers, &cleo).await.expect(200), first);
    assert_eq!(first.as_object().unwrap().keys().collect::<Vec<_>>(), ["token"], "{first}");
    let cleos = first["token"].as_str().unwrap();
    assert_eq!(sold.scan(&json!({"code": sold.code(cleos, 0).await})).await["verdict"], "admitted");

    for accept in ["application/json", "image/svg+xml", "application/pdf"] {
        let problem = sold.get(bens, &sold.path(0), accept).await.problem(409, "conflict");
        assert!(problem["detail"].as_str().unwrap().contains("transferred to somebody else"), "{problem}");
    }
    sold.node.with_token(bens, "POST", &transfer, &to("dan")).await.problem(409, "conflict");

    // A buyer who also holds the ticket takes it from nobody.
    let own = sold.node.with_token(&sold.token, "POST", &other, &to("ada")).await.expect(200);
    let bearer = format!("Bearer {}", own["token"].as_str().unwrap());
    let both = [("authorization", bearer.as_str()), ("x-hold-token", &sold.token)];
    assert_eq!(sold.node.request("POST", &other, &both, &to("dan")).await.status, 200);
}

#[tokio::test]
async fn refunded_ticket_has_no_code() {
    let sold = sold_order().await;
    let code = sold.code(&sold.token, 0).await;
    let refunds = format!("/api/v1/orders/{}/refunds", sold.order["id"].as_str().unwrap());
    sold.node.staff("POST", &refunds, &json!({"tickets": [sold.ticket(0)]})).await.expect(201);
    sold.get(&sold.token, &sold.path(0), "image/svg+xml").await.problem(409, "conflict");
    assert_eq!(sold.scan(&json!({"code": code})).await["verdict"], "void");
    // The PDF is available as long as one valid ticket remains.
    let tickets = format!("/api/v1/orders/{}/tickets", sold.order["id"].as_str().unwrap());
    assert_eq!(sold.get(&sold.token, &tickets, "application/pdf").await.status, 200);
    sold.node.staff("POST", &refunds, &json!({})).await.expect(201);
    sold.get(&sold.token, &tickets, "application/pdf").await.problem(409, "conflict");
}

#[tokio::test]
async fn codes_of_the_last_sixteen_signing_keys_stay_valid() {
    let sold = sold_order().await;
    let organization = sold.order["organization"].as_str().unwrap();
    let path = format!("/api/v1/organizations/{organization}/ticket-keys");
    let first = sold.code(&sold.token, 0).await;
    let keys = sold.node.buyer("GET", &path, &Value::Null).await.expect(200);
    // The key is listed twice: under its number, and under the id that it keeps after the cluster's secret is rotated.
    assert_eq!(keys["keys"].as_array().unwrap().len(), 2);
    assert_eq!(keys["keys"][0]["x"], keys["keys"][1]["x"]);
    assert_eq!((&keys["keys"][0]["kid"], &keys["keys"][0]["crv"]), (&json!("0"), &json!("Ed25519")));

    sold.node.buyer("POST", &path, &json!({})).await.problem(401, "token-missing");
    sold.node.with_token(&sold.token, "POST", &path, &json!({})).await.problem(403, "role-required");
    let created = sold.node.staff("POST", "/api/v1/organizations", &json!({"name": "Other"})).await.expect(201);
    sold.node.with_token(created["key"].as_str().unwrap(), "POST", &path, &json!({})).await.problem(404, "not-found");

    for n in 1..=15 {
        let keys = sold.node.staff("POST", &path, &json!({})).await.expect(201);
        assert_eq!(keys["keys"][0]["kid"], n.to_string());
    }
    assert_ne!(sold.code(&sold.token, 0).await, first, "signed with the newest");
    assert_eq!(sold.scan(&json!({"code": first})).await["verdict"], "admitted");
    let keys = sold.node.staff("POST", &path, &json!({})).await.expect(201);
    assert_eq!(keys["keys"].as_array().unwrap().len(), 2 * 16);
    assert_eq!(sold.scan(&json!({"code": first, "way": "out"})).await["verdict"], "forged");
    let code = sold.code(&sold.token, 0).await;
    assert_eq!(sold.scan(&json!({"code": code, "way": "out"})).await["verdict"], "left");
    let unknown_path = path.replace(organization, &organization.replace(|c: char| c.is_ascii_digit(), "7"));
    sold.node.buyer("GET", &unknown_path, &Value::Null).await.problem(404, "not-found");
}

#[tokio::test]
async fn order_is_available_as_pdf_and_calendar_entry() {
    let sold = sold_order().await;
    let order = format!("/api/v1/orders/{}", sold.order["id"].as_str().unwrap());
    let pdf = sold.get(&sold.token, &format!("{order}/tickets"), "application/pdf").await;
    assert_eq!((pdf.status.as_u16(), pdf.header("content-type")), (200, "application/pdf"));
    assert!(pdf.body.starts_with(b"%PDF-"));
    assert!(!pdf.header("etag").is_empty());
    let list = sold.get(&sold.token, &format!("{order}/tickets"), "*/*").await.expect(200);
    assert_eq!(list["items"].as_array().unwrap().len(), 2);

    let calendar = sold.get(&sold.token, &format!("{order}/calendar.ics"), "text/calendar").await;
    assert_eq!((calendar.status.as_u16(), calendar.header("content-type")), (200, "text/calendar; charset=utf-8"));
    let text = String::from_utf8(calendar.body).unwrap();
    for line in ["BEGIN:VCALENDAR\r\n", "STATUS:CONFIRMED\r\n", "END:VCALENDAR\r\n"] {
        assert!(text.contains(line), "{text}");
    }
    let sequence: u32 = text.lines().find_map(|line| line.strip_prefix("SEQUENCE:")).unwrap().parse().unwrap();
    assert!(sequence > 200_000_000, "by the time, for a restored cluster counts its log anew: {sequence}");
    sold.node.buyer("GET", &format!("{order}/calendar.ics"), &Value::Null).await.problem(401, "token-missing");
    sold.node.staff("POST", &format!("{order}/refunds"), &json!({})).await.expect(201);
    let calendar = sold.get(&sold.token, &format!("{order}/calendar.ics"), "text/calendar").await;
    assert!(String::from_utf8(calendar.body).unwrap().contains("STATUS:CANCELLED\r\n"), "given back");
}

#[tokio::test]
async fn a_holder_reads_that_the_ticket_was_taken_back() {
    let sold = sold_order().await;
    let transfer = format!("{}/transfer", sold.path(0));
    let to_ben = json!({"name": "Ben", "email": "ben@example.org"});
    sold.node.with_token(&sold.token, "POST", &transfer, &to_ben).await.expect(200);
    sold.node.with_token(&sold.token, "DELETE", &transfer, &Value::Null).await.expect(200);
    let [(to, text)] = &crate::identity::owners::notices(&sold.node, "storniert").await[..] else { panic!() };
    assert_eq!(to, "ben@example.org");
    assert!(text.contains("Einlass") && !text.contains("/t/"), "{text}");
}
