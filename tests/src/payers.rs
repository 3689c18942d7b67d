//! Buyers who pay online, at a provider that fails, forgets to tell and tells twice; and the reckoning afterwards: every order
//! is final, the provider's ledger says what the orders say, as many seats are sold as tickets are valid, and a voucher was
//! used no more often than it may be. Deliberately not in the history that `checker` judges: what becomes of such an order
//! is decided by the provider's word, and not by an answer to its buyer.

use std::collections::BTreeMap;
use std::net::SocketAddr;
use std::sync::Arc;
use std::sync::atomic::{AtomicBool, AtomicUsize, Ordering};
use std::time::Duration;

use serde_json::{Value, json};
use tokio::task::JoinSet;

use crate::buyers::insist;
use crate::dice::Dice;
use crate::harness::{Cluster, draw_key};
use crate::http::Call;
use crate::provider::Provider;
use crate::readback::seats;
use crate::stage::{Stage, Wanted, text};
use crate::waiting::until;

/// Seats of a row.
const ROW: usize = 20;
/// Time that an order has to be paid: short, so that it runs out here.
const PAYMENT_TIME_S: u64 = 10;
/// All is final within this after the last fault: the time for paying, pauses between tries, refunds on their way.
pub const FINAL_WITHIN: Duration = Duration::from_mins(2);
/// A voucher that more ask for than get it.
const VOUCHER: &str = "FEW";
const VOUCHER_USES: usize = 10;
/// Longest pause between two purchases of one buyer.
const PAUSE_MS: usize = 2_000;

/// What they buy, and where.
#[derive(Clone)]
pub struct Sale {
    nodes: Vec<SocketAddr>,
    pub showtime: String,
    pub places: Arc<[String]>,
}

/// What a buyer's card does: most pay; some are declined and lapse, some break their promise when it is called in.
fn card(nth: usize) -> &'static str {
    match nth % 10 {
        3 => "tok_4000000000000002",
        6 => "tok_4000000000000341",
        _ => "tok_4242424242424242",
    }
}

impl Sale {
    /// Puts so many seats on sale, and a voucher.
    pub async fn open(cluster: &mut Cluster, places: usize) -> Self {
        let wanted = Wanted { rows: places.div_ceil(ROW), row: ROW, ..Wanted::default() };
        let stage = Stage::set(cluster, wanted).await;
        let showtime = stage.showtimes[0].clone();
        let short = json!({ "payment_time_seconds": PAYMENT_TIME_S });
        cluster.staff(Call::patch(&format!("/api/v1/showtimes/{showtime}"), &short)).await.expect(200);
        let rule = json!({ "refunds": { "until_minutes_before_start": 60 } });
        cluster.staff(Call::patch(&format!("/api/v1/events/{}", stage.event), &rule)).await.expect(200);
        let discount = json!({ "basis_points": 1_000, "per": "order" });
        let voucher = json!({ "code": VOUCHER, "discount": discount, "max_uses": VOUCHER_USES });
        cluster.staff(Call::post("/api/v1/vouchers", &voucher)).await.expect(201);
        let nodes = cluster.nodes.iter().map(|node| node.http).collect();
        Self { nodes, showtime, places: stage.places.into() }
    }

    /// One purchase: a place is held, now and then with the voucher, ordered, and now and then given up. Returns the order's
    /// id; none if somebody has the place.
    pub async fn buy(&self, nth: usize) -> Option<String> {
        let ask = async |call: Call| insist(self.nodes.clone(), nth, call).await;
        let path = format!("/api/v1/showtimes/{}/holds", self.showtime);
        let place = &self.places[nth % self.places.len()];
        let mut held = None;
        if nth.is_multiple_of(3) {
            let answer =
                ask(Call::post(&path, &json!({ "places": [place], "voucher": VOUCHER })).once(&draw_key())).await;
            // It was used as often as it may be: then without it.
            held = (answer.status == 201 || answer.code() == "seats-taken").then_some(answer);
        }
        let held = match held {
            Some(held) => held,
            None => ask(Call::post(&path, &json!({ "places": [place] })).once(&draw_key())).await,
        };
        if held.code() == "seats-taken" {
            return None;
        }
        let held = held.expect(201);
        let token = text(&held, "token");
        let order = json!({ "holds": [text(&held, "id")], "buyer": { "name": "Ada", "email": "ada@example.org" },
            "payment": { "method": "mock", "token": card(nth) } });
        let order = ask(Call::post("/api/v1/orders", &order).bearer(&token).once(&draw_key())).await.expect(201);
        let id = text(&order, "id");
        if nth % 4 == 1 {
            // Before it is paid or after: both are answered, or it is being paid at this very moment.
            let cancel = Call::post(&format!("/api/v1/orders/{id}/cancel"), &json!({}));
            let answer = ask(cancel.bearer(&token).once(&draw_key())).await;
            assert!(matches!(answer.status, 200 | 409), "{}", answer.told());
        }
        Some(id)
    }

    /// Calls the night off and has all of it refunded. Whoever carries that out is lost at once, and comes back once another has
    /// ended it.
    pub async fn call_off(&self, cluster: &mut Cluster) {
        let path = format!("/api/v1/showtimes/{}", self.showtime);
        cluster.staff(Call::patch(&path, &json!({ "state": "cancelled" }))).await.expect(200);
        let refunds = format!("{path}/refunds");
        let begun = cluster.staff(Call::post(&refunds, &json!({}))).await.expect(201);
        let leader = cluster.leader().await;
        cluster.node(leader).kill();
        assert_eq!(begun["state"], "running", "there is something left for another to do: {begun}");
        until("every order of the night had its turn", FINAL_WITHIN, async || {
            let far = cluster.staff(Call::get(&refunds)).await.expect(200);
            (far["state"] == "done").then_some(())
        })
        .await;
        cluster.restart(leader).await;
    }

    async fn orders(&self, cluster: &mut Cluster) -> Vec<Value> {
        let (mut all, mut cursor) = (Vec::new(), String::new());
        loop {
            let path = format!("/api/v1/orders?limit=100&showtime={}{cursor}", self.showtime);
            let page = cluster.staff(Call::get(&path)).await.expect(200);
            all.extend(page["items"].as_array().unwrap().iter().cloned());
            match page["next_cursor"].as_str() {
                Some(next) => cursor = format!("&cursor={next}"),
                None => return all,
            }
        }
    }

    /// Waits until nothing is left to be done, and compares everything; `placed`: the orders that were acknowledged. Returns
    /// how many ended in each state.
    pub async fn reckon(
        &self,
        cluster: &mut Cluster,
        provider: &Provider,
        mut placed: Vec<String>,
    ) -> BTreeMap<String, usize> {
        provider.misbehave(false).await;
        until("every order is final and nothing is left to be done", FINAL_WITHIN, async || {
            let pending = cluster.staff(Call::get("/api/v1/orders?state=pending")).await.expect(200);
            let tasks = cluster.staff(Call::get("/api/v1/tasks")).await.expect(200);
            let none = |page: &Value| page["items"].as_array().is_some_and(Vec::is_empty);
            (none(&pending) && none(&tasks)).then_some(())
        })
        .await;
        let (address, key_file) = (format!("http://{}", provider.address), provider.key_file.to_str().unwrap());
        let compare = ["payments", "compare", "--provider", &address, "--provider-key-file", key_file];
        let at = cluster.running()[0];
        let compared = cluster.ok(at, &compare).await;
        assert_eq!(compared["pending"], 0, "{compared}");

        let all = self.orders(cluster).await;
        let mut ids: Vec<String> = all.iter().map(|order| text(order, "id")).collect();
        ids.sort_unstable();
        placed.sort_unstable();
        assert_eq!(ids, placed, "every order that was acknowledged is there, and no other");
        let mut ended = BTreeMap::new();
        for order in &all {
            *ended.entry(text(order, "state")).or_default() += 1;
        }
        let valid =
            |order: &Value| order["tickets"].as_array().unwrap().iter().filter(|t| t["state"] == "valid").count();
        let tickets: usize = all.iter().map(valid).sum();
        assert!(tickets == 0 || compared["captured"].as_i64() > Some(0), "{compared}");
        let index = cluster.settle().await;
        let map = seats(cluster, at, &self.showtime, index).await;
        assert_eq!(map.matches('2').count(), tickets, "as many seats are sold as tickets are valid");
        assert_eq!(map.matches('1').count(), 0, "nothing stays held: {map}");
        assert_eq!(tickets, ended.get("paid").copied().unwrap_or(0), "one ticket an order");

        let vouchers = cluster.staff(Call::get(&format!("/api/v1/vouchers?code={VOUCHER}"))).await.expect(200);
        let uses = &vouchers["items"][0]["uses"];
        let with_it = |order: &&Value| order["state"] == "paid" && order["items"][0]["voucher"] == VOUCHER;
        let with_voucher = all.iter().filter(with_it).count();
        assert!(with_voucher <= VOUCHER_USES, "{with_voucher} orders used it");
        assert_eq!((&uses["ordered"], &uses["held"]), (&json!(with_voucher), &json!(0)));
        println!("{} orders paid online: {ended:?}, {with_voucher} with the voucher; {compared}", all.len());
        ended
    }
}

/// Buyers at work, until they are stopped.
pub struct Payers {
    stop: Arc<AtomicBool>,
    tasks: JoinSet<Vec<String>>,
}

impl Payers {
    /// Lets so many go at once.
    pub fn start(sale: &Sale, count: usize) -> Self {
        let (stop, next) = (Arc::new(AtomicBool::new(false)), Arc::new(AtomicUsize::new(0)));
        let mut tasks = JoinSet::new();
        for number in 0..count {
            let (sale, stop, next) = (sale.clone(), Arc::clone(&stop), Arc::clone(&next));
            let mut dice = Dice::new(0x7061_7900 + number as u64);
            tasks.spawn(async move {
                let mut placed = Vec::new();
                while !stop.load(Ordering::SeqCst) {
                    placed.extend(sale.buy(next.fetch_add(1, Ordering::SeqCst)).await);
                    tokio::time::sleep(Duration::from_millis(dice.below(PAUSE_MS) as u64)).await;
                }
                placed
            });
        }
        Self { stop, tasks }
    }

    /// Lets each finish its purchase; the orders that they placed.
    pub async fn stop(mut self) -> Vec<String> {
        self.stop.store(true, Ordering::SeqCst);
        let mut placed = Vec::new();
        while let Some(ended) = self.tasks.join_next().await {
            placed.extend(ended.expect("a buyer met what must not happen"));
        }
        placed
    }
}
