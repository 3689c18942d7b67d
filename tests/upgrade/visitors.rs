//! People who send each request once, to one address: buyers, and a colleague who changes settings and reads reports.
//! Any answer but the expected one is recorded as a failure. The buyers who try again are `tests::buyers`.

use std::collections::BTreeMap;
use std::net::SocketAddr;
use std::sync::atomic::{AtomicBool, AtomicUsize, Ordering};
use std::sync::{Arc, Mutex, OnceLock};
use std::time::Duration;

use serde_json::{Value, json};
use tokio::task::JoinSet;
use tokio::time::{Instant, MissedTickBehavior, interval};

use tests::harness::{Cluster, PATIENCE, draw_key};
use tests::http::{Answer, Call, Client};
use tests::payers::Sale;
use tests::stage::{hold, text};
use tests::waiting::until;

const BUYERS: usize = 8;
/// Nobody begins visits more often than this.
const PACE: Duration = Duration::from_millis(250);

/// What they have been through.
#[derive(Default)]
pub(crate) struct Tally {
    pub(crate) requests: usize,
    pub(crate) slowest: Duration,
    pub(crate) failures: Vec<String>,
    /// The seats of each order that was acknowledged.
    pub(crate) orders: BTreeMap<String, Vec<String>>,
}

struct Shared {
    sale: Sale,
    /// Files that buyers load as well, once a page has named them.
    assets: OnceLock<Vec<String>>,
    /// Each visit buys the seat with its number, so no seat is contested.
    visits: AtomicUsize,
    stop: AtomicBool,
    began: Instant,
    tally: Mutex<Tally>,
}

/// Visitors at work, until they are stopped.
pub(crate) struct Visitors {
    shared: Arc<Shared>,
    tasks: JoinSet<()>,
}

/// What the colleague does again and again, also at the moment when the new rules take effect.
fn staff_calls(cluster: &Cluster, sale: &Sale) -> [Call; 3] {
    let retention = format!("/api/v1/organizations/{}/retention", cluster.organization);
    let briefing = format!("/api/v1/showtimes/{}/briefing", sale.showtime);
    [
        Call::new("PUT", &retention).json(&json!({ "months": 120 })),
        Call::new("PUT", &briefing).json(&json!({ "text": "Doors open at seven." })),
        Call::get("/api/v1/reports"),
    ]
    .map(|call| call.bearer(&cluster.key))
}

impl Visitors {
    pub(crate) fn start(at: SocketAddr, cluster: &Cluster, sale: &Sale) -> Self {
        let shared = Arc::new(Shared {
            sale: sale.clone(),
            assets: OnceLock::new(),
            visits: AtomicUsize::new(0),
            stop: AtomicBool::new(false),
            began: Instant::now(),
            tally: Mutex::default(),
        });
        let mut tasks = JoinSet::new();
        for calls in std::iter::repeat_n(None, BUYERS).chain([Some(staff_calls(cluster, sale))]) {
            let mut visitor = Visitor { client: Client::new(at), shared: Arc::clone(&shared) };
            tasks.spawn(async move {
                let mut pace = interval(PACE);
                pace.set_missed_tick_behavior(MissedTickBehavior::Delay);
                while !visitor.shared.stop.load(Ordering::SeqCst) {
                    pace.tick().await;
                    match &calls {
                        Some(calls) => visitor.work(calls).await,
                        None => drop(visitor.buy().await),
                    }
                }
            });
        }
        Self { shared, tasks }
    }

    /// From now on, each buyer also loads one of these files.
    pub(crate) fn load(&self, assets: Vec<String>) {
        self.shared.assets.set(assets).unwrap();
    }

    /// Waits until buyers have begun so many more visits.
    pub(crate) async fn visit(&self, more: usize) {
        let visits = || self.shared.visits.load(Ordering::SeqCst);
        let goal = visits() + more;
        until("buyers keep coming", PATIENCE * 2, async || (visits() >= goal).then_some(())).await;
    }

    /// Lets everybody finish their visit.
    pub(crate) async fn stop(self) -> Tally {
        self.shared.stop.store(true, Ordering::SeqCst);
        self.tasks.join_all().await;
        std::mem::take(&mut self.shared.tally.lock().unwrap())
    }
}

struct Visitor {
    client: Client,
    shared: Arc<Shared>,
}

impl Visitor {
    /// Sends a request, once. Returns the body if the answer is as expected.
    async fn ask(&mut self, call: Call, expected: impl Fn(&Answer) -> bool) -> Option<Value> {
        let sent = Instant::now();
        let answer = self.client.send(&call).await;
        let mut tally = self.shared.tally.lock().unwrap();
        tally.requests += 1;
        tally.slowest = tally.slowest.max(sent.elapsed());
        let told = match answer {
            Ok(answer) if expected(&answer) => return Some(answer.json()),
            Ok(answer) => answer.told().replace(['\r', '\n'], ""),
            Err(failure) => failure.to_string(),
        };
        tally.failures.push(format!("at {:.1?}, {} {}: {told}", sent - self.shared.began, call.method, call.path));
        None
    }

    /// Browses, holds a seat, pays by card and reads the order. Gives up at the first failure.
    async fn buy(&mut self) -> Option<()> {
        let shared = Arc::clone(&self.shared);
        let (ok, created) = (|answer: &Answer| answer.status == 200, |answer: &Answer| answer.status == 201);
        let nth = shared.visits.fetch_add(1, Ordering::SeqCst);
        let place = shared.sale.places.get(nth).expect("a seat for every visit");
        if let Some(assets) = shared.assets.get() {
            self.ask(Call::get(&assets[nth % assets.len()]), ok).await?;
        }
        self.ask(Call::get("/api/v1/search?q=evening"), ok).await?;
        let path = format!("/api/v1/showtimes/{}", shared.sale.showtime);
        let showtime = self.ask(Call::get(&path), ok).await?;
        self.ask(Call::get(&format!("/api/v1/events/{}", text(&showtime, "event"))), ok).await?;
        self.ask(Call::get(&format!("{path}/seats")), ok).await?;

        let held = self.ask(hold(&shared.sale.showtime, &[place], &draw_key()), created).await?;
        let token = text(&held, "token");
        let order = json!({ "holds": [held["id"]], "buyer": { "name": "Ada", "email": format!("ada{nth}@example.org") },
            "payment": { "method": "mock", "token": "tok_4242424242424242" } });
        let order = self.ask(Call::post("/api/v1/orders", &order).bearer(&token).once(&draw_key()), created).await?;
        let id = text(&order, "id");
        shared.tally.lock().unwrap().orders.insert(id.clone(), vec![place.clone()]);
        self.ask(Call::get(&format!("/api/v1/orders/{id}")).bearer(&token), ok).await.map(drop)
    }

    async fn work(&mut self, calls: &[Call]) {
        for call in calls {
            self.ask(call.clone().once(&draw_key()), |answer| answer.status == 200).await;
        }
    }
}
