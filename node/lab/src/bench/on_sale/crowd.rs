//! What each person does, with the requests that the pages make. They take no time to think, unless the
//! sale is lifelike.

use std::cell::{Cell, RefCell};
use std::collections::BTreeMap;
use std::time::Duration;

use anyhow::{Context, bail};
use client::{Method, items, new_idempotency_key, text};
use hdrhistogram::Histogram;
use serde::Serialize;
use serde_json::{Value, json};
use tokio::time::{Instant, sleep};

use super::proxy::{Proxy, Response};
use crate::bench::live_socket::{Frame, LiveSocket};
use crate::bench::load::Sale;
use crate::bench::orders::{CARD, number};
use crate::bench::{Random, setup, us};

pub(super) const SEATS_PER_PERSON: u32 = 2;
/// People's addresses are spread over this many mail providers.
const MAIL_DOMAINS: usize = 8;
/// How often people far back in the queue ask for their position.
const REFRESH_MS: u32 = 10_000;
const ORDER_POLL_INTERVAL: Duration = Duration::from_millis(500);
const RECONNECT_PAUSE: Duration = Duration::from_millis(500);
/// A step counts as disturbed by the loss of the leader if it is under way within this time of it.
const FAILOVER: Duration = Duration::from_secs(3);
/// In a lifelike sale, this many in a hundred are gone when their turn comes, and this many leave their basket.
const GONE_PERCENT: u32 = 15;
const LEAVING_PERCENT: u32 = 5;
/// In a lifelike sale, people take 5 to 30 s for each of these: choosing seats, their details, and their card.
const THINKING_MS: (u32, u32) = (5_000, 30_000);

#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Serialize)]
#[serde(rename_all = "snake_case")]
pub(super) enum Step {
    /// The queue's page with its scripts and styles.
    Page,
    Join,
    Position,
    /// The seats' page with the performance, the plan and the states of the seats.
    SeatMap,
    Hold,
    /// From the response to a hold until the buyer's own map shows it.
    LiveMap,
    /// Until the provider's page is known.
    Order,
    /// From entering the card until the order is seen to be paid.
    Payment,
    /// From then until the tickets are at the mail server.
    Email,
}

pub(super) struct Purchase {
    pub(super) sale: Sale,
    pub(super) email: String,
    pub(super) paid_at: Instant,
}

pub(super) type Latencies = BTreeMap<Step, Histogram<u64>>;

/// All people run on one thread.
pub(super) struct Crowd {
    pub(super) nodes: Proxy,
    pub(super) provider: Proxy,
    pub(super) showtime: String,
    pub(super) plan: String,
    /// The paths of the scripts and styles that the page names.
    pub(super) assets: Vec<String>,
    pub(super) is_lifelike: bool,
    pub(super) latencies: RefCell<Latencies>,
    /// The same without the steps that the loss of the leader has disturbed.
    pub(super) calm_latencies: RefCell<Latencies>,
    pub(super) leader_lost_at: Cell<Option<Instant>>,
    /// Set when nobody is to begin a purchase any more.
    pub(super) is_over: Cell<bool>,
    /// The purchases under way.
    pub(super) buying: Cell<usize>,
    pub(super) purchases: RefCell<Vec<Purchase>>,
    /// Holds that were refused because the seats had gone.
    pub(super) refused: Cell<u64>,
}

/// The log index and the time of a person's hold, until their map shows it.
type Unseen = Cell<Option<(u64, Instant)>>;

impl Crowd {
    pub(super) fn record(&self, step: Step, began: Instant, ended: Instant) -> anyhow::Result<()> {
        let is_calm = self.leader_lost_at.get().is_none_or(|lost_at| ended < lost_at || lost_at + FAILOVER < began);
        for latencies in std::iter::once(&self.latencies).chain(is_calm.then_some(&self.calm_latencies)) {
            let mut latencies = latencies.borrow_mut();
            let recorded = match latencies.get_mut(&step) {
                Some(recorded) => recorded,
                // This histogram has no upper bound, because e-mails can take hours.
                None => latencies.entry(step).or_insert(Histogram::new(3)?),
            };
            recorded.record(us(ended.saturating_duration_since(began)).max(1))?;
        }
        Ok(())
    }

    async fn timed<T>(&self, step: Step, work: impl Future<Output = anyhow::Result<T>>) -> anyhow::Result<T> {
        let began = Instant::now();
        let result = work.await.with_context(|| format!("at the step {}", json!(step)))?;
        self.record(step, began, Instant::now())?;
        Ok(result)
    }

    fn leaves(&self, random: &mut Random, percent: u32) -> bool {
        self.is_lifelike && random.below(100) < percent
    }

    async fn think(&self, random: &mut Random) {
        if self.is_lifelike {
            sleep(Duration::from_millis((THINKING_MS.0 + random.below(THINKING_MS.1 - THINKING_MS.0)).into())).await;
        }
    }

    fn path(&self, rest: &str) -> String {
        format!("/api/v1/showtimes/{}{rest}", self.showtime)
    }

    async fn load(&self, person: usize, paths: impl Iterator<Item = &String>) -> anyhow::Result<()> {
        for path in paths {
            let response =
                self.nodes.send(person, (Method::GET, path), &[("accept-encoding", "br, gzip")], b"").await?;
            response.expect(200).with_context(|| path.clone())?;
        }
        Ok(())
    }

    async fn post(&self, person: usize, path: &str, header: &[(&str, &str)], body: Value) -> anyhow::Result<Response> {
        let key = new_idempotency_key();
        let headers = [header, &[("idempotency-key", &*key)]].concat();
        self.nodes.send(person, (Method::POST, path), &headers, body.to_string().as_bytes()).await
    }

    /// Loads the page and joins the queue. Returns the queue ticket.
    pub(super) async fn arrive(&self, person: usize) -> anyhow::Result<String> {
        let page = [format!("/q/{}", self.showtime), self.path("")];
        self.timed(Step::Page, self.load(person, page.iter().chain(&self.assets))).await?;
        let (path, visitor) = (self.path("/queue/tickets"), json!({"visitor": format!("{person:032}")}));
        let queue = self.timed(Step::Join, self.post(person, &path, &[], visitor)).await?.expect(200)?.json()?;
        Ok(text(queue.get("ticket").context("a queue ticket")?, "token"))
    }

    /// Waits in the queue, and buys if there are seats left. The pages' timers are not in step, so each person first
    /// asks at a time of their own.
    pub(super) async fn wait_and_buy(&self, person: usize, ticket: &str) -> anyhow::Result<()> {
        let mut random = Random::new(person as u64);
        sleep(Duration::from_millis(random.below(REFRESH_MS).into())).await;
        let (path, header) = (self.path("/queue"), [("x-queue-ticket", ticket)]);
        loop {
            let asking = self.nodes.send(person, (Method::GET, &path), &header, b"");
            let queue = Box::pin(self.timed(Step::Position, asking)).await?.expect(200)?.json()?;
            let is_admitted = queue.pointer("/ticket/state").is_some_and(|state| state == "admitted");
            let (state, refresh_s) = (text(&queue, "state"), number(&queue, "/refresh_seconds"));
            drop(queue);
            if state == "sold_out" || self.is_over.get() || (is_admitted && self.leaves(&mut random, GONE_PERCENT)) {
                return Ok(());
            }
            if is_admitted && state == "moving" {
                self.buying.update(|count| count + 1);
                let got_seats = Box::pin(self.buy(person, ticket, &mut random)).await?;
                self.buying.update(|count| count - 1);
                if got_seats {
                    return Ok(());
                }
            }
            sleep(Duration::from_secs(refresh_s.try_into()?)).await;
        }
    }

    /// Returns whether the person got seats.
    async fn buy(&self, person: usize, ticket: &str, random: &mut Random) -> anyhow::Result<bool> {
        let (seen, unseen) = (Cell::new(0), Unseen::default());
        let buying = async {
            let geometry = format!("/api/v1/plans/{}/geometry", self.plan);
            let map = [format!("/s/{}", self.showtime), self.path(""), geometry, self.path("/seats")];
            self.timed(Step::SeatMap, self.load(person, map.iter())).await?;
            self.think(random).await;
            let (path, header) = (self.path("/holds"), [("x-queue-ticket", ticket)]);
            let wanted = json!({"best_available": {"quantity": SEATS_PER_PERSON}});
            let hold = self.timed(Step::Hold, self.post(person, &path, &header, wanted)).await?;
            if hold.status == 409 {
                self.refused.set(self.refused.get() + 1);
                return Ok(false);
            }
            let held_at = Instant::now();
            if seen.get() >= hold.log_index {
                self.record(Step::LiveMap, held_at, held_at)?;
            } else {
                unseen.set(Some((hold.log_index, held_at)));
            }
            let hold = hold.expect(201)?.json()?;
            self.think(random).await;
            if !self.leaves(random, LEAVING_PERCENT) {
                self.pay(person, &hold, random).await?;
            }
            // A map that never showed the hold counts with all the time that it had.
            unseen.take().map_or(Ok(()), |(_, since)| self.record(Step::LiveMap, since, Instant::now()))?;
            Ok(true)
        };
        tokio::select! {
            biased;
            error = self.watch(person, &seen, &unseen) => error,
            result = buying => result,
        }
    }

    /// Follows the live map, and reconnects like the page. `seen` is the last log index that the map has shown.
    async fn watch(&self, person: usize, seen: &Cell<u64>, unseen: &Unseen) -> anyhow::Result<bool> {
        loop {
            if let Ok(mut socket) = LiveSocket::subscribe(self.nodes.address(person)?, &self.showtime).await {
                while let Ok(frame) = socket.next().await {
                    let Frame::Changes { to, .. } = frame else { continue };
                    seen.set(to);
                    if let Some((_, since)) = unseen.get().filter(|(index, _)| *index <= to) {
                        unseen.set(None);
                        self.record(Step::LiveMap, since, Instant::now())?;
                    }
                }
            }
            sleep(RECONNECT_PAUSE).await;
        }
    }

    async fn pay(&self, person: usize, hold: &Value, random: &mut Random) -> anyhow::Result<()> {
        let (token, email) = (text(hold, "token"), format!("buyer{person}@mail{}.example", person % MAIL_DOMAINS));
        let buyer = json!({"name": format!("Buyer {person}"), "email": email});
        let body = json!({"holds": [text(hold, "id")], "buyer": buyer, "payment": {"method": "mock"}});
        let ordering = async {
            let placed = self.post(person, "/api/v1/orders", &[("x-hold-token", &token)], body).await?;
            let has_page = |order: &Value| order.pointer("/payments/0/page").is_some_and(Value::is_string);
            self.poll(person, placed.expect(201)?.json()?, &token, has_page).await
        };
        let order = self.timed(Step::Order, ordering).await?;
        let page = order.pointer("/payments/0/page").and_then(Value::as_str).unwrap_or_default();
        let page = page.find("/pay/").and_then(|at| page.get(at..)).context("the provider's page")?.to_owned();
        self.think(random).await;
        let paying = async {
            let (form, card) = ([("content-type", "application/x-www-form-urlencoded")], format!("number={CARD}"));
            self.provider.send(person, (Method::POST, &page), &form, card.as_bytes()).await?.expect(303)?;
            self.poll(person, order, &token, |order| text(order, "state") == "paid").await
        };
        let order = self.timed(Step::Payment, paying).await?;
        let seats = items(hold, "places").iter().filter_map(|place| setup::seat_of(&text(place, "id"))).collect();
        let sale = Sale { order: text(&order, "id"), showtime: 0, seats };
        self.purchases.borrow_mut().push(Purchase { sale, email, paid_at: Instant::now() });
        Ok(())
    }

    async fn poll(
        &self,
        person: usize,
        mut order: Value,
        token: &str,
        is_done: fn(&Value) -> bool,
    ) -> anyhow::Result<Value> {
        let path = format!("/api/v1/orders/{}", text(&order, "id"));
        while !is_done(&order) {
            if text(&order, "state") != "pending" {
                bail!("an order has ended without being paid: {order}");
            }
            sleep(ORDER_POLL_INTERVAL).await;
            order = self
                .nodes
                .send(person, (Method::GET, &path), &[("x-hold-token", token)], b"")
                .await?
                .expect(200)?
                .json()?;
        }
        Ok(order)
    }
}
