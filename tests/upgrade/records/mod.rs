//! Settings, orders, holds, customers, exchanges, guests, subscriptions and memberships. Versions may store them
//! differently, so they are written through old and new nodes, and all nodes must return the same responses.

mod customers;
mod guests;
mod memberships;
mod subscriptions;

use std::collections::BTreeMap;

use futures_util::future::join_all;
use serde_json::{Value, json};

use tests::buyers::send_with_retries;
use tests::fixture::{FixtureSpec, SalesFixture, hold, sell, text};
use tests::harness::{Cluster, WAIT_TIMEOUT, unique_key};
use tests::http::{Call, HttpResponse};
use tests::released::compare;
use tests::waiting::until;

const POSTER: &[u8] = include_bytes!("../../../node/lab/src/demo/posters/feuer-funk.webp");
/// The lifetime of holds and unpaid orders. It is longer than the test, so that none expires between two comparisons.
const EXPIRY_S: u64 = 1_800;

/// The records of a separate organization, which the background buyers do not touch.
pub(crate) struct Records {
    key: String,
    organization: String,
    venue: String,
    image: String,
    /// Two showtimes, of which the second has a queue.
    stage: SalesFixture,
    orders: Vec<String>,
    /// The paths of further records to compare.
    paths: Vec<String>,
    reservations: Vec<String>,
    /// Holds that count against a buyer's queue allowance or against the partners' share.
    queued_holds: Vec<String>,
    /// The number of times that [`Self::write`] has run.
    round: usize,
    /// The log index of the last write.
    index: u64,
    /// The responses after the last write, by path.
    expected: BTreeMap<String, Value>,
}

impl Records {
    /// Creates the organization and a first round of records, through node 1.
    pub(crate) async fn create(cluster: &mut Cluster) -> Self {
        let created = cluster.call_as_staff(Call::post("/api/v1/organizations", &json!({ "name": "Records" }))).await;
        let created = created.expect(201);
        // The setup helpers use the cluster's key, so swap in this organization's.
        let first_key = std::mem::replace(&mut cluster.key, text(&created, "key"));
        let wanted =
            FixtureSpec { rows: 20, seats_per_row: 10, showtimes: 2, hold_ttl_s: EXPIRY_S, ..FixtureSpec::default() };
        let stage = SalesFixture::create(cluster, wanted).await;
        let plan = cluster.call_as_staff(Call::get(&format!("/api/v1/plans/{}", stage.plan))).await.expect(200);
        let upload = Call::new("POST", "/api/v1/images").header("content-type", "image/webp").bytes(POSTER.to_vec());
        let image = cluster.call_as_staff(upload).await.expect(201);
        let stripe_keys = json!({ "mode": "test", "secret_key": "sk_test_upgrade0123456789abcdef",
            "webhook_secret": "whsec_upgrade0123456789abcdef0123456789" });
        let [open, queued] = [0, 1].map(|nth| format!("/api/v1/showtimes/{}", stage.showtimes[nth]));
        for call in [
            Call::post("/api/v1/stripe/keys", &stripe_keys),
            put("/api/v1/stripe/mode", &json!({ "mode": "test" })),
            Call::patch(&open, &json!({ "payment_time_seconds": EXPIRY_S })),
            put(&format!("{queued}/queue/settings"), &json!({ "enabled": true, "pace": 600, "partners_share": 50 })),
        ] {
            cluster.call_as_staff(call).await.expect(200);
        }
        let mut records = Self {
            key: std::mem::replace(&mut cluster.key, first_key),
            organization: text(&created, "id"),
            venue: text(&plan, "venue"),
            image: text(&image, "id"),
            stage,
            orders: Vec::new(),
            paths: Vec::new(),
            reservations: Vec::new(),
            queued_holds: Vec::new(),
            round: 0,
            index: 0,
            expected: BTreeMap::new(),
        };
        records.write(cluster, 1).await;
        records
    }

    /// Gives every setting a new value and adds records of each kind, through one node. Then compares all nodes.
    pub(crate) async fn write(&mut self, cluster: &Cluster, through: usize) {
        self.round += 1;
        for (method, path, body, _) in self.settings() {
            self.send_as_staff(cluster, through, Call::new(method, &path).json(&body)).await.expect(200);
        }
        self.add_orders(cluster, through).await;
        self.add_holds(cluster, through).await;
        self.add_customer(cluster, through).await;
        self.add_guest(cluster, through).await;
        self.add_member(cluster, through).await;
        self.add_subscriber(cluster, through).await;
        self.expected = self.read_all(cluster, oldest_node(cluster)).await;
        let mut differences = Vec::new();
        for (_, path, body, _) in self.settings() {
            compare(&path, &body, &self.expected[&path], &mut differences);
        }
        assert!(
            differences.is_empty(),
            "what was written through node {through} is not shown:\n{}",
            differences.join("\n")
        );
        self.assert_unchanged(cluster).await;
    }

    /// Empties every setting and releases the oldest holds, through one node. Then compares all nodes: an emptied value
    /// must give the same digest whether a version removes its record or keeps it.
    pub(crate) async fn clear(&mut self, cluster: &Cluster, through: usize) {
        for (method, path, _, empty) in self.settings() {
            self.send_as_staff(cluster, through, Call::new(method, &path).json(&empty)).await.expect(200);
        }
        for hold in [self.reservations.remove(0), self.queued_holds.remove(0)] {
            self.send_as_staff(cluster, through, Call::delete(&format!("/api/v1/holds/{hold}"))).await.expect(200);
        }
        self.expected = self.read_all(cluster, oldest_node(cluster)).await;
        self.assert_unchanged(cluster).await;
    }

    /// Asserts that every node returns the expected responses, and that all have the same digest.
    pub(crate) async fn assert_unchanged(&self, cluster: &Cluster) {
        let mut differences = Vec::new();
        for node in &cluster.nodes {
            for (path, response) in self.read_all(cluster, node.number).await {
                compare(&format!("node {}, {path}", node.number), &self.expected[&path], &response, &mut differences);
            }
        }
        assert!(differences.is_empty(), "after round {}:\n{}", self.round, differences.join("\n"));
        // Sample digests from the commit index, not from the last write, because the rules version may have been raised
        // since.
        assert_equal_digests(cluster, cluster.await_status(1).await["committed"].as_u64().unwrap()).await;
    }

    /// Method, path, this round's value and the empty value of each setting.
    fn settings(&self) -> [(&'static str, String, Value, Value); 9] {
        let (round, label) = (self.round, format!("Round {}", self.round));
        let organization = |setting: &str| format!("/api/v1/organizations/{}/{setting}", self.organization);
        let venue = |setting: &str| format!("/api/v1/venues/{}/{setting}", self.venue);
        let event = format!("/api/v1/events/{}", self.stage.event);
        let showtime = format!("/api/v1/showtimes/{}", self.stage.showtimes[0]);
        let briefing = format!("{showtime}/briefing");
        let taxes =
            json!({ "taxes": [{ "name": "VAT", "kind": "vat", "basis_points": 700 + round, "included": true }] });
        let image = format!("/api/v1/images/{}", self.image);
        let views = json!({ "views": [{ "section": "Stalls", "picture": { "image": self.image, "alt": label } }] });
        let sites = json!({ "origins": [format!("https://site-{round}.example")] });
        let quiet = |from: &str, until: &str| json!({ "from": from, "until": until });
        let focus = |x: usize| json!({ "focus": { "x": x, "y": 50 } });
        [
            ("PUT", venue("notes"), json!({ "entrance": label, "travel": "By tram" }), json!({})),
            ("PUT", venue("views"), views, json!({ "views": [] })),
            ("PATCH", event, json!({ "intervals": round % 3 }), json!({ "intervals": null })),
            ("PATCH", showtime, taxes, json!({ "taxes": [] })),
            ("PUT", briefing, json!({ "text": label }), json!({ "text": "" })),
            ("PATCH", image, focus(round), focus(50)),
            ("PUT", organization("retention"), json!({ "months": 24 + round }), json!({ "months": null })),
            ("PUT", organization("sites"), sites, json!({ "origins": [] })),
            ("PUT", organization("quiet-hours"), quiet(&format!("22:{round:02}"), "07:00"), quiet("00:00", "00:00")),
        ]
    }

    /// Adds a box office order, an order with the organization's Stripe account, and an imported order. Then edits all
    /// orders so far, which changes their `updated_at`.
    async fn add_orders(&mut self, cluster: &Cluster, through: usize) {
        let showtime = self.stage.showtimes[0].clone();
        let held = self.send_as_staff(cluster, through, self.hold(0, 0)).await.expect(201);
        let at_desk = sell(&[&text(&held, "id")], &self.key, &text(&held, "token"), &unique_key());
        let at_desk = self.send(cluster, through, at_desk).await.expect(201);

        let held = self.send(cluster, through, self.hold(0, 1)).await.expect(201);
        let online = json!({ "holds": [held["id"]], "buyer": { "name": "Ada", "email": "ada@example.org" },
            "payment": { "method": "stripe" } });
        let online = Call::post("/api/v1/orders", &online).bearer(&text(&held, "token")).idempotency_key(&unique_key());
        let online = self.send(cluster, through, online).await.expect(201);
        assert_eq!(online["payments"][0]["method"], "stripe", "{online}");

        let number = format!("OLD-{}", self.round);
        let ticket = json!({ "showtime": showtime, "order": number, "name": number, "email": "old@example.org",
            "place": self.place(2), "price": "42.50", "code": number });
        let import = json!({ "source": "old.csv", "tickets": [ticket] });
        let path = format!("/api/v1/organizations/{}/imports", self.organization);
        self.send_as_staff(cluster, through, Call::post(&path, &import)).await.expect(200);
        let listed = Call::get(&format!("/api/v1/orders?showtime={showtime}&limit=100"));
        let listed = self.send_as_staff(cluster, through, listed).await.expect(200);
        let is_imported = |order: &&Value| order["payments"][0]["reference"] == number.as_str();
        let imported = listed["items"].as_array().unwrap().iter().find(is_imported).expect("the imported order");

        self.orders.extend([&at_desk, &online, imported].map(|order| text(order, "id")));
        for order in self.orders.clone() {
            let note = json!({ "note": format!("Round {}", self.round) });
            self.send_as_staff(cluster, through, Call::patch(&format!("/api/v1/orders/{order}"), &note))
                .await
                .expect(200);
        }
    }

    /// Adds a reservation, a partner's hold that bypasses the queue, and a hold by a buyer admitted from the queue.
    async fn add_holds(&mut self, cluster: &Cluster, through: usize) {
        let held = self.send_as_staff(cluster, through, self.hold(0, 3)).await.expect(201);
        let reservation = json!({ "hold": held["id"], "name": "Zoë", "note": format!("Round {}", self.round) });
        self.send_as_staff(cluster, through, Call::post("/api/v1/reservations", &reservation)).await.expect(201);
        self.reservations.push(text(&held, "id"));

        let partner_hold = self.send_as_staff(cluster, through, self.hold(1, 0)).await.expect(201);
        let visitor = json!({ "visitor": format!("the visitor of round {}", self.round) });
        let join = Call::post(&format!("/api/v1/showtimes/{}/queue/tickets", self.stage.showtimes[1]), &visitor);
        let ticket = text(&self.send(cluster, through, join).await.expect(200)["ticket"], "token");
        // The request is retried while the status is 429, that is, until the buyer is admitted.
        let buyer_hold = self.hold(1, 1).header("x-queue-ticket", ticket);
        let buyer_hold = self.send(cluster, through, buyer_hold).await.expect(201);
        self.queued_holds.extend([&partner_hold, &buyer_hold].map(|hold| text(hold, "id")));
    }

    /// One of the ten seats that a round has in each showtime.
    fn place(&self, nth: usize) -> &str {
        &self.stage.places[self.round * 10 + nth]
    }

    fn hold(&self, showtime: usize, place: usize) -> Call {
        hold(&self.stage.showtimes[showtime], &[self.place(place)], &unique_key())
    }

    /// A node's responses for all the records, once it has applied the last write.
    async fn read_all(&self, cluster: &Cluster, number: usize) -> BTreeMap<String, Value> {
        let mut paths: Vec<String> = self.settings().into_iter().map(|(_, path, ..)| path).collect();
        paths.extend(self.orders.iter().map(|order| format!("/api/v1/orders/{order}")));
        paths.extend(self.reservations.iter().chain(&self.queued_holds).map(|hold| format!("/api/v1/holds/{hold}")));
        paths.push(format!("/api/v1/venues/{}", self.venue));
        paths.push(format!("/api/v1/organizations/{}/imports", self.organization));
        paths.extend(self.paths.iter().cloned());
        paths.extend(["/api/v1/reservations", "/api/v1/gift-vouchers", "/api/v1/reports"].map(str::to_owned));
        let read = async |path: &str| {
            let call = Call::get(path).bearer(&self.key).header("x-min-log-index", self.index);
            send_with_retries(vec![cluster.nodes[number - 1].http], 0, call).await.expect(200)
        };
        let mut responses = BTreeMap::new();
        for path in paths {
            let response = read(&path).await;
            responses.insert(path, response);
        }
        // Compare only this field, since the queue's other figures change over time.
        let queue = format!("/api/v1/showtimes/{}/queue/settings", self.stage.showtimes[1]);
        let partners_places = read(&queue).await["partners_places"].take();
        responses.insert(queue, partners_places);
        responses
    }

    /// Sends a request with the organization's API key.
    async fn send_as_staff(&mut self, cluster: &Cluster, through: usize, call: Call) -> HttpResponse {
        let has_key = call.headers.iter().any(|(name, _)| name == "idempotency-key");
        let call = if has_key || call.method == "GET" { call } else { call.idempotency_key(&unique_key()) };
        self.send(cluster, through, call.bearer(&self.key)).await
    }

    async fn send(&mut self, cluster: &Cluster, through: usize, call: Call) -> HttpResponse {
        let call = call.header("x-min-log-index", self.index);
        let response = send_with_retries(vec![cluster.nodes[through - 1].http], 0, call).await;
        self.index = self.index.max(response.index());
        response
    }
}

/// The number of a node that still runs the old version, or 1 if there is none. Expected responses are read from this
/// node, because new nodes may return additional fields.
fn oldest_node(cluster: &Cluster) -> usize {
    cluster.nodes.iter().find(|node| node.binary_override.is_some()).map_or(1, |node| node.number)
}

fn euros(cents: i64) -> Value {
    json!({ "amount": cents, "currency": "EUR" })
}

/// The body of an order that sells a hold for cash, to a customer whose address is made from the name.
fn cash_sale(held: &Value, name: &str) -> Value {
    let buyer = json!({ "name": name, "email": format!("{name}@example.org") });
    json!({ "holds": [held["id"]], "buyer": buyer, "payment": { "method": "box_office", "kind": "cash" } })
}

fn put(path: &str, body: &Value) -> Call {
    Call::new("PUT", path).json(body)
}

/// Asserts that all nodes have the same digest. Under load they are seldom at the same log index, so this samples their
/// digests from index `from` on, until each node has a sample at an index where node 1 has one too.
pub(crate) async fn assert_equal_digests(cluster: &Cluster, from: u64) {
    let call = Call::get("/api/v1/cluster/digest").bearer(&cluster.key).header("x-min-log-index", from);
    let mut samples = vec![BTreeMap::new(); cluster.nodes.len()];
    until("each node's digest is compared with that of node 1", WAIT_TIMEOUT, async || {
        let responses = join_all(cluster.nodes.iter().map(|node| node.call(&call))).await;
        for (node_samples, response) in samples.iter_mut().zip(responses) {
            let sample = response.ok().filter(|response| response.status == 200)?.json();
            node_samples.insert(sample["index"].as_u64().unwrap(), text(&sample, "digest"));
        }
        for (node, node_samples) in cluster.nodes.iter().zip(&samples) {
            let (index, digest) = node_samples.iter().find(|(index, _)| samples[0].contains_key(*index))?;
            assert_eq!(*digest, samples[0][index], "the digests of nodes {} and 1 at {index}", node.number);
        }
        Some(())
    })
    .await;
}
