//! Renewal: the import, the rollover, what a right's code opens, the swap round, e-mails and letters.

use std::sync::Arc;

use booking::Request;
use booking::command::ReportMessage;
use booking::ids::MessageId;
use booking::limits::DAY_MS;
use raft::{Clock as _, ManualClock, SystemClock};
use serde_json::{Value, json};

use super::packages::{Season, call, get, package_of};
use crate::identity::owners::notices;
use crate::messages::mailings::tick;
use crate::support::{Fixture, Node, TestResponse, id, showtime};

const NONE: &Value = &Value::Null;

/// A running season, and the package of the next, whose two dates cost 60.00.
struct House {
    node: Node,
    clock: Arc<ManualClock>,
    season: Season,
    next: String,
    dates: Vec<String>,
}

fn row(name: &str, place: &str, since: &str) -> Value {
    let details = json!({"name": name, "emails": [format!("{name}@example.org")], "postal_address": "Ring 2"});
    json!({"details": details, "place": place, "since": since})
}

fn counts(outcome: &Value) -> Value {
    json!([outcome["kept"], outcome["substituted"], outcome["moved"], outcome["impossible"]])
}

impl House {
    async fn start() -> Self {
        let clock = Arc::new(ManualClock::new(SystemClock.wall_ms()));
        let node = Node::start_at(clock.clone()).await;
        let (fixture, mut dates) = (Fixture::build(&node).await, Vec::new());
        for month in [9, 10] {
            let mut body = showtime(&fixture.plan);
            body["starts_at"] = json!(format!("2099-{month:02}-01T19:00:00Z"));
            dates.push(id(&call(&node, "POST", &format!("events/{}/showtimes", fixture.event), &body)
                .await
                .expect(201)));
        }
        let mut next = package_of(&dates, 6_000);
        (next["name"], next["on_sale_from"]) = (json!("Autumn"), json!("2099-06-01T00:00:00Z"));
        let (season, next) =
            (Season::create(&node, &fixture).await, id(&call(&node, "POST", "packages", &next).await.expect(201)));
        Self { node, clock, season, next, dates }
    }

    async fn send(&self, method: &str, resource: &str, body: &Value) -> TestResponse {
        let response = call(&self.node, method, &format!("packages/{}/{resource}", self.next), body).await;
        tick(&self.node).await;
        response
    }

    async fn import(&self, rows: &[Value]) -> Value {
        self.send("POST", "subscriber-imports", &json!({"subscribers": rows})).await.expect(200)
    }

    async fn open(&self) {
        let after = |days: u64| {
            jiff::Timestamp::from_millisecond((self.clock.wall_ms() + days * DAY_MS).cast_signed()).unwrap().to_string()
        };
        self.send("PUT", "renewal", &json!({"answer_by": after(3), "swaps_until": after(9)})).await.expect(200);
    }

    async fn wait_days(&self, days: u64) {
        for _ in 0..days {
            self.send_mail().await;
            self.clock.advance(DAY_MS);
            tick(&self.node).await;
        }
    }

    /// Acts as a mail server that knows every address but `gone@`.
    async fn send_mail(&self) {
        let state = self.node.cluster.detach();
        for message in state.state().messages_from(MessageId(0)).filter(|message| message.is_waiting()) {
            let error = message.to.starts_with("gone@").then(|| "no mailbox".into());
            self.node.cluster.propose(None, Request::from_node(ReportMessage { id: message.id, error })).await.unwrap();
        }
    }

    async fn make_continuing(&self) {
        let seller = json!({"name": "House", "address": "Ring 1", "tax_id": "DE123456789"});
        let settings = json!({"seller": seller, "prefix": "", "footer": "VAT exempt", "due_days": 14});
        call(&self.node, "PUT", "invoice-settings", &settings).await.expect(200);
        call(&self.node, "PATCH", &format!("packages/{}", self.next), &json!({"continuing": true})).await.expect(200);
    }

    /// The name, the kind and the reason of each letter to post.
    async fn to_post(&self) -> Vec<String> {
        let line = |one: &Value| ["name", "kind", "reason"].map(|key| one[key].as_str().unwrap()).join(" ");
        let mut lines: Vec<_> =
            get(&self.node, "letters").await["items"].as_array().unwrap().iter().map(line).collect();
        lines.sort();
        lines
    }

    async fn post_all(&self) {
        let list = get(&self.node, "letters").await;
        // Repeating them makes the body as large as a full list's.
        let letters: Vec<_> = list["items"].as_array().unwrap().iter().map(id).cycle().take(10_000).collect();
        call(&self.node, "POST", "letters/posting", &json!({"letters": letters, "posted": true})).await.expect(204);
    }

    async fn printed_pages(&self, query: &str) -> usize {
        let file = call(&self.node, "GET", &format!("letters/pdf{query}"), NONE).await.body;
        let text = String::from_utf8_lossy(&file);
        text.split_once("/Count ").unwrap().1.split(|c: char| !c.is_ascii_digit()).next().unwrap().parse().unwrap()
    }

    async fn right(&self, name: &str) -> Value {
        let all = get(&self.node, &format!("seat-rights?package={}", self.next)).await;
        all["items"].as_array().unwrap().iter().find(|right| right["name"] == name).unwrap().clone()
    }

    async fn with_code(&self, right: &Value, method: &str, path: &str, body: &Value) -> TestResponse {
        let token = format!("urt_{}", right["code"].as_str().unwrap());
        self.node.with_token(&token, method, &format!("/api/v1/{path}"), body).await
    }

    async fn answer(&self, name: &str, body: &Value) -> TestResponse {
        let right = self.right(name).await;
        self.with_code(&right, "POST", &format!("seat-rights/{}/answer", id(&right)), body).await
    }

    async fn last_mail(&self, subject: &str) -> String {
        notices(&self.node, subject).await.pop().unwrap_or_else(|| panic!("no e-mail about {subject}")).1
    }
}

#[tokio::test]
async fn an_import_names_each_bad_row_and_its_preview_changes_nothing() {
    let house = House::start().await;
    let spelt_out =
        json!({"details": row("ada", "", "")["details"], "section": "HALL", "row": "Reihe 1", "seat": "02"});
    let rows = [
        row("ada", "1-1", "2009/10"),
        row("ben", "9-9", ""),
        row("cem", "1-1", ""),
        row("dan", "1-5", "last year"),
        json!({"details": {"name": "Eve", "emails": ["eve"]}, "place": "1-6"}),
        spelt_out,
        row("fay", "Floor", "1965-09-01"),
        row("fay", "Floor", ""),
    ];
    let results = |result: &Value| {
        let rows = result["rows"].as_array().unwrap().iter();
        rows.map(|one| one.get("reason").unwrap_or(&one["outcome"]).clone()).collect::<Value>()
    };
    let expected = |good| json!([good, "place", "right-seat-taken", "since", "/emails/0", good, good, good]);
    let preview =
        house.send("POST", "subscriber-imports", &json!({"subscribers": rows, "preview": true})).await.expect(200);
    assert_eq!((results(&preview), counts(&preview)), (expected("created"), json!([2, 0, 0, 0])));
    assert_eq!(get(&house.node, "customers").await["items"], json!([]));

    assert_eq!(results(&house.import(&rows).await), expected("created"));
    assert_eq!(results(&house.import(&rows).await), expected("unchanged"));
    let first = get(&house.node, &format!("seat-rights?package={}&limit=1", house.next)).await;
    let path = format!("seat-rights?package={}&cursor={}", house.next, first["next_cursor"].as_str().unwrap());
    let (fay, ada) = (&first["items"][0], &get(&house.node, &path).await["items"][0]);
    assert_eq!(json!([fay["name"], fay["seats"][1]["area"], ada["seats"][1]["place"]]), json!(["fay", "GA", "1-2"]));
    assert_eq!(json!([ada["since"], ada["price"]["amount"]]), json!(["2009-01-01T12:00:00.000Z", 12_000]));
}

#[tokio::test]
async fn a_new_address_or_staff_end_a_code_and_the_subscriber_gets_the_new_one() {
    let house = House::start().await;
    let (node, (_, season_ticket)) = (&house.node, house.season.sell(&house.node, &["1-1"]).await);
    let of_order = super::waitlist::newest_email(node, "ada@example.org").1;
    house.send("POST", "rollover", &json!({"from": house.season.package})).await.expect(200);
    house.open().await;
    let old = house.right("Ada").await;
    let path = format!("customers/{}?update_bookings=false", old["customer"].as_str().unwrap());
    call(node, "PATCH", &path, &json!({"emails": ["new@example.org"]})).await.expect(200);
    house.with_code(&old, "GET", "seat-rights", NONE).await.expect(401);
    let path = format!("/api/v1/season-tickets/{}", id(&season_ticket));
    assert_eq!(node.with_token(&of_order, "GET", &path, NONE).await.expect(200)["renewal"]["code"], "");

    let new = house.right("Ada").await;
    let mails = notices(node, "Renew your subscription by").await;
    assert!(
        matches!(&mails[..], [(to, text)] if to == "new@example.org" && text.contains(new["code"].as_str().unwrap()))
    );
    let phone = super::one_link::sign_in_by_link(node, "new@example.org").await;
    let records = phone.request(node, "GET", "/api/v1/account/customer-records", NONE).await.expect(200);
    assert_eq!(records["records"][0]["seat_rights"][0]["code"], new["code"]);
    house.with_code(&new, "GET", "seat-rights", NONE).await.expect(200);
    call(node, "POST", &format!("seat-rights/{}/code", id(&new)), NONE).await.expect(204);
    house.with_code(&new, "GET", "seat-rights", NONE).await.expect(401);
}

#[tokio::test]
async fn a_subscriber_is_rolled_over_invited_and_keeps_the_seats_with_only_a_code() {
    let house = House::start().await;
    let (node, (old, _)) = (&house.node, house.season.sell(&house.node, &["1-1", "1-2"]).await);
    node.block(&house.dates[1], json!({"places": ["1-1"], "reason": "Pit"})).await;
    let preview =
        house.send("POST", "rollover", &json!({"from": house.season.package, "preview": true})).await.expect(200);
    assert_eq!(
        (counts(&preview), &preview["exceptions"][0]["substitutes"][0]["showtime"]),
        (json!([0, 1, 0, 0]), &json!(house.dates[1]))
    );
    assert_eq!(house.send("GET", "renewal", NONE).await.expect(200)["counts"]["draft"]["rights"], 0);
    house.send("POST", "rollover", &json!({"from": house.season.package})).await.expect(200);
    house.import(&[row("ben", "2-9", "")]).await;
    let (ada, ben) = (house.right("Ada").await, house.right("ben").await);
    house.with_code(&ada, "GET", "seat-rights", NONE).await.expect(404);

    house.open().await;
    let (code, mails) = (ada["code"].as_str().unwrap(), notices(node, "Renew your subscription by").await);
    let text = &mails.iter().find(|(to, _)| to == "ada@example.org").unwrap().1;
    assert!(
        [&format!("/renew#{code}"), "Row 1, Seats 1 and 2", "€120.00 for 2 dates", "release", "next season"]
            .iter()
            .all(|part| text.contains(part)),
        "{text}"
    );
    assert_eq!(get(node, &format!("season-tickets?order={}", id(&old))).await["items"][0]["renewal"]["code"], code);
    let (mails, link) = (notices(node, "").await, format!("/o/{}#", id(&old)));
    let token = mails.iter().find_map(|(_, text)| text.split_once(&link)?.1.split_whitespace().next()).unwrap();
    let path = format!("/api/v1/season-tickets?order={}", id(&old));
    let forwarded = node.with_token(token, "GET", &path, NONE).await.expect(200)["items"][0]["renewal"].take();
    assert_eq!(json!([forwarded["state"], forwarded["code"]]), json!(["open", ""]));
    let typed = json!({"code": code.to_lowercase().replace('-', "").replace('0', "O")});
    let own = house.with_code(&typed, "GET", "seat-rights", NONE).await.expect(200)["items"][0].take();
    assert_eq!(
        json!([own["id"], own["customer"], own["can"]["hold"], own["can"]["keep"]]),
        json!([ada["id"], null, true, false])
    );
    let wrong = json!({"code": format!("{}{}", &code[..23], if code.ends_with('A') { 'B' } else { 'A' })});
    house.with_code(&wrong, "GET", "seat-rights", NONE).await.problem(401, "token-invalid");
    for (method, path) in [("GET", ""), ("POST", "/holds")] {
        house.with_code(&ada, method, &format!("seat-rights/{}{path}", id(&ben)), NONE).await.expect(404);
    }
    house.with_code(&ada, "GET", &format!("seat-rights?package={}", house.next), NONE).await.expect(403);
    node.buyer("POST", &format!("/api/v1/showtimes/{}/holds", house.dates[0]), &json!({"places": ["1-2"]}))
        .await
        .problem(409, "seats-taken");

    let hold = house.with_code(&ada, "POST", &format!("seat-rights/{}/holds", id(&ada)), NONE).await.expect(201);
    let body =
        json!({"holds": [id(&hold)], "buyer": {"name": "Ada"}, "payment": {"method": "box_office", "kind": "cash"}});
    let order = call(node, "POST", "orders", &body).await.expect(201);
    let kept = house.with_code(&ada, "GET", &format!("seat-rights/{}", id(&ada)), NONE).await.expect(200);
    node.with_token(kept["order"]["token"].as_str().unwrap(), "GET", &format!("/api/v1/orders/{}", id(&order)), NONE)
        .await
        .expect(200);
    let renewal = house.send("GET", "renewal", NONE).await.expect(200);
    assert_eq!(
        json!([renewal["phase"], renewal["renewed"]["amount"], renewal["map"]]),
        json!(["renewal", 12_000, "kk................u."])
    );
    assert_eq!(house.send("DELETE", "renewal", NONE).await.expect(409)["reason"], "renewal-open");
}

#[tokio::test]
async fn those_without_an_email_address_get_a_letter_and_the_desk_answers_for_them() {
    let house = House::start().await;
    let by_post = json!({"details": {"name": "Öz", "postal_address": "Ring 2"}, "place": "1-1", "language": "de"});
    house.import(&[by_post, row("ben", "1-2", "")]).await;
    house.send("GET", "letters", NONE).await.expect(409);
    house.open().await;
    house.send_mail().await;
    assert_eq!(house.send("GET", "renewal", NONE).await.expect(200)["letters"], 1);
    for (query, pages) in [("", 1), ("?all=true", 2)] {
        let file = house.send("GET", &format!("letters{query}"), NONE).await.body;
        assert!(String::from_utf8_lossy(&file).contains(&format!("/Count {pages}")), "{query}");
    }
    let path = format!("seat-rights/{}/answer", id(&house.right("Öz").await));
    assert_eq!(call(&house.node, "POST", &path, &json!({"decision": "pause"})).await.expect(200)["state"], "paused");
    assert_eq!(get(&house.node, "audit?action=right_answered").await["items"].as_array().unwrap().len(), 1);
}

#[tokio::test]
async fn the_swap_round_is_applied_as_previewed_and_lapsed_seats_go_to_the_waitlist() {
    let house = House::start().await;
    let people = [("ada", "1-1", "2001"), ("ben", "1-2", "2002"), ("cem", "1-3", "2003"), ("dan", "1-4", "2004")];
    house.import(&people.map(|(name, place, since)| row(name, place, since))).await;
    house.open().await;
    let eve = call(&house.node, "POST", "customers", &row("eve", "", "")["details"]).await.expect(201);
    house.send("POST", "waitlist", &json!({"customer": eve["id"], "quantity": 1})).await.expect(201);
    for (name, place) in [("ada", "1-2"), ("ben", "1-1"), ("cem", "1-1")] {
        house.answer(name, &json!({"decision": "move", "wishes": [{"places": [place]}]})).await.expect(200);
    }
    assert!(house.last_mail("We have your request").await.contains("You keep your own seats"));
    let early = house.send("POST", "swaps", &json!({"preview": true})).await.expect(200);
    let ring = &early["chains"][0];
    assert_eq!(
        json!([ring["kind"], ring["moves"][0]["to"][0]["place"], early["staying"][0]["name"]]),
        json!(["ring", "1-2", "cem"])
    );
    assert_eq!(house.send("POST", "swaps", &json!({})).await.expect(409)["reason"], "swaps-too-early");
    house
        .answer("cem", &json!({"decision": "move", "wishes": [{"places": ["1-1"]}, {"places": ["1-4"]}]}))
        .await
        .expect(200);

    house.wait_days(2).await;
    assert!(house.last_mail("Reminder").await.contains("Hello dan"));
    house.wait_days(2).await;
    assert!(house.last_mail("hasn’t been renewed").await.contains("Hello dan"));
    assert_eq!(
        house.send("POST", "swaps", &json!({"plan": early["plan"]})).await.expect(409)["reason"],
        "swaps-changed"
    );
    let preview = house.send("POST", "swaps", &json!({"preview": true})).await.expect(200);
    let applied = house.send("POST", "swaps", &json!({"plan": preview["plan"]})).await.expect(200);
    assert_eq!((&applied["chains"], &applied["closed"]), (&preview["chains"], &json!(true)));
    for (name, place) in [("ada", "1-2"), ("ben", "1-1"), ("cem", "1-4")] {
        assert_eq!(house.right(name).await["seats"][0]["place"], place);
    }
    assert_eq!(notices(&house.node, "Your new seats").await.len(), 3);
    assert!(house.last_mail("We have seats for you").await.contains("Hello eve"));

    let path = format!("seat-rights/{}/offer", id(&house.right("dan").await));
    assert_eq!(call(&house.node, "POST", &path, &json!({})).await.expect(409)["reason"], "right-seat-taken");
    let as_child = json!({"places": ["2-10"], "ticket_types": {"2-10": "child"}});
    assert_eq!(call(&house.node, "POST", &path, &as_child).await.expect(422)["reason"], "right-type-unknown");
    assert_eq!(call(&house.node, "POST", &path, &json!({"places": ["2-10"]})).await.expect(200)["state"], "open");
}

#[tokio::test]
async fn a_continuing_subscription_is_invoiced_and_cancelled_with_the_orders_link() {
    let house = House::start().await;
    let (node, path, continuing) = (&house.node, format!("packages/{}", house.next), json!({"continuing": true}));
    assert_eq!(call(node, "PATCH", &path, &continuing).await.expect(409)["reason"], "continuing-without-invoices");
    house.make_continuing().await;
    house.import(&[row("ada", "1-1", "")]).await;
    house.open().await;
    assert!(house.last_mail("Your subscription renews").await.contains("send you an invoice"));
    house.wait_days(13).await;
    assert_eq!(house.right("ada").await["state"], "open", "the notice period is 14 days");
    house.wait_days(1).await;
    assert!(house.last_mail("Your invoice").await.contains("€60.00"));
    assert!(house.last_mail("Your tickets").await.contains("until you cancel it"));

    let order = house.right("ada").await["order"].take();
    let own = get(node, &format!("season-tickets?order={}", id(&order))).await["items"][0].take();
    let ticket = id(&get(node, &format!("orders/{}", id(&order))).await["tickets"][0]);
    let holder = json!({"name": "Bea", "email": "bea@example.org"});
    call(node, "POST", &format!("tickets/{ticket}/transfer"), &holder).await.expect(200);
    let organization = get(node, &format!("orders/{}", id(&order))).await["organization"].take();
    let mut notice = json!({"organization": organization, "kind": "cancellation", "contract": "subscription",
        "ends": "now", "name": "A", "email": "ada@example.org", "reference": own["booking_reference"], "preview": true});
    let token = order["token"].as_str().unwrap();
    let effect = node.with_token(token, "POST", "/api/v1/terminations", &notice).await.expect(200)["effect"].take();
    assert_eq!([&effect["refund"]["amount"], &effect["set_off"]["amount"]], [6_000 - 4_650, 4_650 - 3_000]);
    assert_eq!(house.right("ada").await["state"], "kept");

    notice["preview"] = json!(false);
    assert!(node.with_token(token, "POST", "/api/v1/terminations", &notice).await.status.is_success());
    assert_eq!(house.right("ada").await["state"], "cancelled");
    let refund = get(node, &format!("orders/{}", id(&order))).await["refunds"][0].take();
    assert_eq!(refund["ended_saving"]["amount"], 4_650 - 3_000);
    let receipt = house.last_mail("received your cancellation").await;
    for sentence in ["The contract has ended", "taken €13.50 off what you owe", "deducted €16.50"] {
        assert!(receipt.contains(sentence) && !receipt.contains("Your refund is"), "{receipt}");
    }
}

#[tokio::test]
async fn the_old_id_of_a_merged_customer_joins_the_waitlist_and_finds_the_entry() {
    let house = House::start().await;
    let create =
        async |name| id(&call(&house.node, "POST", "customers", &row(name, "", "")["details"]).await.expect(201));
    let (kept, merged) = (create("eve").await, create("eva").await);
    call(&house.node, "PUT", &format!("customers/{kept}/merges/{merged}"), NONE).await.expect(200);
    let entry = house.send("POST", "waitlist", &json!({"customer": merged, "quantity": 1})).await.expect(201);
    assert_eq!(entry["customer"], kept);
    for customer in [kept, merged] {
        assert_eq!(get(&house.node, &format!("seat-rights?customer={customer}")).await["items"][0]["id"], entry["id"]);
    }
}

#[tokio::test]
async fn a_couple_somebody_without_email_and_a_refused_address_renew_by_post_over_a_postponed_date() {
    let house = House::start().await;
    let node = &house.node;
    house.make_continuing().await;
    let by_post = |name: &str, address: &str| json!({"name": name, "postal_address": address});
    let kate = call(node, "POST", "customers", &by_post("Kate Shaw", "Lane 1\nYork")).await.expect(201);
    let mut hans = by_post("Hans Shaw", "Lane 1\nYork");
    hans["household"] = kate["id"].clone();
    call(node, "POST", "customers", &hans).await.expect(201);
    let rows = [
        json!({"details": by_post("Kate Shaw", "Lane 1\nYork"), "place": "1-1"}),
        json!({"details": by_post("Hans Shaw", "Lane 1\nYork"), "place": "1-2"}),
        json!({"details": {"name": "Olga", "phone": "+49 30 123456"}, "place": "1-3"}),
        row("gone", "1-4", ""),
        row("gone", "1-6", ""),
        row("ada", "1-5", ""),
    ];
    house.import(&rows).await;
    call(node, "PATCH", &format!("showtimes/{}", house.dates[1]), &json!({"state": "postponed"})).await.expect(200);
    house.open().await;
    assert!(house.last_mail("Your subscription renews").await.contains("Date to be announced"));
    let price = get(node, &format!("packages/{}", house.next)).await["prices"][0].take();
    assert_eq!(json!([price["current_price"]["amount"], price["renewal_price"]["amount"]]), json!([3_000, 6_000]));
    house.wait_days(15).await;
    assert_eq!(
        house.to_post().await,
        ["Hans Shaw renewal no_email", "Kate Shaw renewal no_email", "gone renewal email_failed"]
    );
    let renewal = get(node, "renewals").await["items"][0].take();
    assert_eq!(
        json!([renewal["untold"], renewal["untold_overdue"], renewal["counts"]["kept"]["rights"]]),
        json!([4, 4, 1])
    );
    assert_eq!(
        get(node, "letters?counts_only=true").await,
        json!({"counts": {"letters": 3, "envelopes": 2}, "items": []})
    );
    assert_eq!([house.printed_pages("").await, house.printed_pages(&format!("?customer={}", id(&kate))).await], [3, 2]);
    let other = call(node, "POST", "organizations", &json!({"name": "Other"})).await.expect(201);
    let other = other["key"].as_str().unwrap();
    assert_eq!(node.with_token(other, "GET", "/api/v1/letters", NONE).await.expect(200)["items"], json!([]));
    let foreign = json!({"letters": [get(node, "letters").await["items"][0]["id"]], "posted": true});
    node.with_token(other, "POST", "/api/v1/letters/posting", &foreign).await.expect(204);
    assert_eq!(house.to_post().await.len(), 3);

    house.post_all().await;
    assert_eq!(call(node, "GET", "letters/pdf", NONE).await.expect(409)["reason"], "no-letters");
    assert_eq!(get(node, "letters?posted=true").await["counts"]["letters"], 3);
    let path = format!("seat-rights/{}/answer", id(&house.right("Olga").await));
    assert_eq!(call(node, "POST", &path, &json!({"decision": "told"})).await.expect(200).get("untold"), None);
    house.wait_days(13).await;
    assert_eq!(house.to_post().await.len(), 3, "the reminders");
    house.wait_days(4).await;
    assert_eq!(house.to_post().await.len(), 0, "they would come too late");
    house.wait_days(2).await;
    house.send_mail().await;
    let papers = house.to_post().await;
    assert!(
        papers.len() == 6 && papers[..2] == ["Hans Shaw card no_email", "Hans Shaw invoice no_email"],
        "{papers:?}"
    );
    assert_eq!(house.printed_pages("").await, 10, "a letter and an invoice for each party, and a card for each seat");
    assert_eq!(house.right("Kate Shaw").await["price"]["amount"], 6_000);

    house.post_all().await;
    let new_date = json!({"state": "on_sale", "starts_at": "2099-11-01T19:00:00Z"});
    call(node, "PATCH", &format!("showtimes/{}", house.dates[1]), &new_date).await.expect(200);
    tick(node).await;
    house.send_mail().await;
    assert_eq!(
        house.to_post().await,
        ["Hans Shaw change no_email", "Kate Shaw change no_email", "gone change email_failed"]
    );
    let holds = format!("/api/v1/showtimes/{}/holds", house.dates[1]);
    node.buyer("POST", &holds, &json!({"places": ["1-1"]})).await.problem(409, "seats-taken");
}

#[tokio::test]
async fn a_rollover_names_those_who_have_not_answered_for_the_season_before() {
    let house = House::start().await;
    let path = format!("packages/{}/subscriber-imports", house.season.package);
    call(&house.node, "POST", &path, &json!({"subscribers": [row("ben", "1-2", "")]})).await.expect(200);
    tick(&house.node).await;
    let outcome =
        house.send("POST", "rollover", &json!({"from": house.season.package, "preview": true})).await.expect(200);
    let party = &outcome["left_out_parties"][0];
    assert_eq!(json!([outcome["left_out"], party["name"], party["reason"]]), json!([1, "ben", "undecided"]));
}

#[tokio::test]
async fn a_cancellation_that_waits_is_shown_and_keeps_the_day_on_which_it_came() {
    let house = House::start().await;
    let node = &house.node;
    house.make_continuing().await;
    call(node, "PATCH", &format!("packages/{}", house.season.package), &json!({"continuing": true})).await.expect(200);
    let (order, _) = house.season.sell(node, &["1-1"]).await;
    house.send("POST", "rollover", &json!({"from": house.season.package})).await.expect(200);
    house.open().await;
    let notice = json!({"organization": order["organization"], "kind": "cancellation", "contract": "subscription",
        "ends": "term", "name": "Ada", "email": "ada@example.org"});
    let notice = node.buyer("POST", "/api/v1/terminations", &notice).await.expect(201);
    house.wait_days(15).await;
    let ada = house.right("Ada").await;
    assert_eq!(json!([ada["state"], ada["cancelling"]]), json!(["open", true]));

    call(node, "PATCH", &format!("terminations/{}", id(&notice)), &json!({"state": "carried_out"})).await.expect(200);
    let received = notice["received_at"].as_str().unwrap().parse::<jiff::Timestamp>().unwrap();
    let day = received.in_tz("Europe/Berlin").unwrap().strftime("%A, %-d %B %Y").to_string();
    let receipt = house.last_mail("received your cancellation").await;
    assert!(receipt.contains(&day) && receipt.contains("won’t be renewed"), "{day}: {receipt}");
}

#[tokio::test]
async fn a_paid_import_names_taken_evenings_and_books_nobody_twice() {
    let house = House::start().await;
    let node = &house.node;
    for (place, name) in [("1-1", "ada"), ("1-2", "Tina")] {
        let path = format!("showtimes/{}/holds", house.dates[0]);
        let hold = id(&call(node, "POST", &path, &json!({"places": [place]})).await.expect(201));
        let order =
            json!({"holds": [hold], "buyer": {"name": name}, "payment": {"method": "box_office", "kind": "cash"}});
        call(node, "POST", "orders", &order).await.expect(201);
    }
    let mut body =
        json!({"paid": true, "preview": true, "subscribers": [row("ada", "1-1", ""), row("ben", "1-2", "")]});
    let preview = house.send("POST", "subscriber-imports", &body).await.expect(200);
    let seen = |row: &Value| json!([row["outcome"], row["reason"], row["taken"][0]["buyer"]]);
    assert_eq!(seen(&preview["rows"][0]), json!(["refused", "own-ticket", "ada"]));
    assert_eq!(seen(&preview["rows"][1]), json!(["created", null, "Tina"]));
    assert_eq!(preview["booked"]["amount"], 6_000);

    body["preview"] = json!(false);
    let ticking = async {
        while !node.cluster.state().is_renewal_busy(house.next.parse().unwrap()) {
            tokio::task::yield_now().await;
        }
        tick(node).await;
    };
    let done = tokio::join!(house.send("POST", "subscriber-imports", &body), ticking).0.expect(200);
    assert_eq!([&done["booked"]["amount"], &done["issuing"], &done["not_issued"]], [6_000, 0, 0]);
    house.send("DELETE", "renewal", NONE).await.expect(204);
    (body["preview"], body["subscribers"][1]["ticket_type"]) = (json!(true), json!("Child"));
    let again = house.send("POST", "subscriber-imports", &body).await.expect(200);
    assert_eq!(json!([again["rows"][1]["outcome"], again["booked"]["amount"]]), json!(["unchanged", 0]));
    assert!(again["rows"][1]["kept_type"].is_string(), "{again}");
}

#[tokio::test]
async fn a_paid_import_replaces_the_subscribers_own_imported_tickets() {
    let house = House::start().await;
    let organization = get(&house.node, &format!("packages/{}", house.next)).await["organization"].take();
    let ticket = |line: u32, name: &str| json!({"line": line, "showtime": house.dates[0], "place": format!("1-{line}"), "name": name, "price": "20", "code": format!("OLD{line}")});
    let tickets =
        json!({"source": "old.csv", "tickets": [ticket(1, "Jung, Dr. Ida"), ticket(2, ""), ticket(3, "Tina Vale")]});
    let path = format!("organizations/{}/imports", organization.as_str().unwrap());
    call(&house.node, "POST", &path, &tickets).await.expect(200);
    assert_eq!(get(&house.node, &path).await["tickets"], 3);
    let person = |name: &str, place| json!({"details": {"name": name, "postal_address": place}, "place": place});
    let rows = [person("Ida Jung", "1-1"), person("Ben Roth", "1-2"), person("Cem Vale", "1-3")];
    for (unnamed, expected) in [(false, [true, false, false]), (true, [true, true, false])] {
        let body = json!({"paid": true, "preview": true, "replace_unnamed": unnamed, "subscribers": rows});
        let preview = house.send("POST", "subscriber-imports", &body).await.expect(200);
        let replaced: Value =
            preview["rows"].as_array().unwrap().iter().map(|row| row["taken"][0]["replaced"].clone()).collect();
        assert_eq!((replaced, &preview["booked"]["amount"]), (json!(expected), &json!(18_000)), "{preview}");
    }
    house
        .send("POST", "subscriber-imports", &json!({"paid": true, "more": true, "subscribers": [rows[0]]}))
        .await
        .expect(200);
    let scan = json!({"code": "OLD1"});
    let scanned = call(&house.node, "POST", &format!("showtimes/{}/scans", house.dates[0]), &scan).await.expect(200);
    assert_eq!(json!([scanned["verdict"], scanned["subscriber"]]), json!(["void", true]));
}

#[tokio::test]
async fn the_deadlines_come_before_the_first_performance() {
    let house = House::start().await;
    let (before, after) = ("2099-08-31T00:00:00Z", "2099-09-02T00:00:00Z");
    for (answer_by, swaps_until) in [(after, after), (before, after)] {
        let late = house.send("PUT", "renewal", &json!({"answer_by": answer_by, "swaps_until": swaps_until})).await;
        assert_eq!(late.expect(422)["reason"], "deadline-after-start");
    }
    house.send("PUT", "renewal", &json!({"answer_by": before, "swaps_until": before})).await.expect(200);
}
