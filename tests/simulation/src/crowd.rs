//! The queue of an on-sale: people join before and after the opening, ask again, and try to hold seats in and out of turn.
//! Whatever leaders and clocks do, a person keeps their number, and is drawn exactly if they were answered before the opening.

use std::collections::BTreeMap;
use std::sync::Arc;
use std::time::Duration;

use booking::Added;
use booking::catalogue::ShowtimeDetails;
use booking::command::{Access, CreateShowtime, JoinQueue, Joiner, MoveQueue, PlaceHold, SetQueue};
use booking::ids::{EventId, HoldId, ShowtimeId};
use booking::queues::{Entrance, Joined, Line, Settings};
use booking::rejection::Conflict;
use booking::{Actor, Command, Reply};
use raft::Answer;

use crate::buyers::Market;
use crate::draw::Draw;
use crate::house::{PLAN, SEATS, SHOP, SHOWTIMES, once};

/// Keys of theirs are like nobody else's.
const KEYS: u128 = 70 << 64;
const SHOWTIME: ShowtimeId = ShowtimeId(KEYS);
const OPENS_IN_MS: u64 = 6_000;
const PEOPLE: u64 = 400;
const EVERY_MS: u64 = 100;

/// See the module.
pub(crate) struct Crowd {
    market: Arc<Market>,
    draw: Draw,
    asked: u128,
    /// Each person's number, and when they were first told it, in ms.
    numbers: BTreeMap<u64, (u32, u64)>,
    /// Whether somebody may have a number without having been told.
    is_unsure: bool,
    /// The highest place that got a hold.
    served: u32,
}

impl Crowd {
    pub(crate) fn new(market: &Arc<Market>, draw: Draw) -> Self {
        Self { market: Arc::clone(market), draw, asked: 0, numbers: BTreeMap::new(), is_unsure: false, served: 0 }
    }

    async fn ask(&mut self, command: Command) -> Option<Answer> {
        self.asked += 1;
        let request = once(Actor::Buyer, KEYS | self.asked, command);
        let answer = self.market.ask(&mut self.draw, &request).await;
        // A repeated answer has the time of the repeat.
        self.is_unsure |= answer.as_ref().is_none_or(|answer| answer.replayed);
        answer
    }

    /// Returns the queue's serial number, and the opening in ms.
    async fn announce(&mut self) -> Option<(u64, u64)> {
        let machines = Arc::clone(&self.market.machines);
        let opens_ms = self.ask(Command::Tick).await?.at_ms + OPENS_IN_MS;
        let details = machines.know(|state| state.showtime(SHOWTIMES[0]).map(|found| found.details.clone()))?;
        let details = ShowtimeDetails { on_sale_from_ms: Some(opens_ms), ..details };
        let create = CreateShowtime { id: SHOWTIME, organization: SHOP, event: EventId(1), details, plan: None };
        self.ask(Command::CreateShowtime(Box::new(create))).await?.outcome.ok()?;
        let settings = Settings { is_on: true, pace: 300, turn_ms: 10_000, ..Settings::default() };
        let set = SetQueue { organization: SHOP, showtime: SHOWTIME, settings, seed: [7; 32] };
        self.ask(Command::SetQueue(Box::new(set))).await?.outcome.ok()?;
        Some((machines.know(|state| state.queue(SHOWTIME).map(|queue| queue.serial))?, opens_ms))
    }

    async fn join(&mut self, serial: u64) -> Option<()> {
        let all: Vec<u64> = (0..=self.draw.below(5)).map(|_| self.draw.below(PEOPLE)).collect();
        let joiner = |who: &u64| Joiner { who: *who, site: 0, line: Line::Public, replaces: None, effort: None };
        let join = JoinQueue { showtime: SHOWTIME, serial, people: all.iter().map(joiner).collect() };
        let answer = self.ask(Command::JoinQueue(join)).await?;
        let Ok(Reply::Joined(outcomes)) = &answer.outcome else { return None };
        for (who, outcome) in all.into_iter().zip(outcomes) {
            let Joined::As(number) = outcome else { continue };
            let is_shared = self.numbers.iter().any(|(other, (nth, _))| *other != who && *nth == number.nth);
            let (first, _) = *self.numbers.entry(who).or_insert((number.nth, answer.at_ms));
            if is_shared || first != number.nth {
                self.market.machines.trace.wrong(format!("{who} had number {first} and was told {number:?}"));
            }
        }
        Some(())
    }

    async fn hold(&mut self, serial: u64) -> Option<()> {
        let machines = Arc::clone(&self.market.machines);
        let admitted = machines.know(|state| state.queue(SHOWTIME).map(|queue| queue.public.admitted))?;
        let place = (admitted + 5).saturating_sub(self.draw.below(15) as u32).max(1);
        let (id, seats) = (HoldId(KEYS | self.asked), vec![self.draw.below(SEATS.into()) as u32]);
        let (areas, types) = (Vec::new(), Vec::new());
        let hold = PlaceHold {
            id,
            showtime: SHOWTIME,
            plan: PLAN,
            seats,
            best: None,
            areas,
            types,
            voucher: None,
            access: Added(None),
        };
        let entrance = Entrance { serial, line: Line::Public, place };
        match self.ask(Command::PlaceHold(hold.with_access(Access::Queue(entrance)))).await?.outcome {
            Ok(_) => {
                self.served = self.served.max(place);
                machines.trace.count("holds in a turn");
            }
            Err(why) if why == Conflict::QueueRequired.into() => machines.trace.count("holds out of turn refused"),
            Err(_) => {}
        }
        Some(())
    }

    async fn move_on(&mut self) -> Option<Answer> {
        self.ask(Command::MoveQueue(MoveQueue { showtime: SHOWTIME, health: 100, seed: [8; 32] })).await
    }

    /// Compares what people were told with a state that has all of it.
    async fn reckon(&mut self, opens_ms: u64) -> Option<()> {
        let (index, machines) = (self.move_on().await?.index, &self.market.machines);
        let queue = machines.know_since(index, |state| state.queue(SHOWTIME).cloned())??;
        if queue.seed != [7; 32] || self.served > queue.public.admitted {
            machines.trace.wrong(format!("place {} held seats in {queue:?}", self.served));
        }
        for (nth, at_ms) in self.numbers.values().filter(|_| queue.drawn_at_ms.is_some()) {
            let is_drawn = *nth <= queue.public.drawn;
            if is_drawn != (*at_ms < opens_ms) && !(is_drawn && self.is_unsure) {
                machines.trace.wrong(format!("number {nth} joined at {at_ms} for an opening at {opens_ms}: {queue:?}"));
            }
            machines.trace.count(if is_drawn { "people drawn" } else { "people late for the draw" });
        }
        Some(())
    }

    /// Goes on until the market closes.
    pub(crate) async fn run(mut self) {
        let market = Arc::clone(&self.market);
        market.enter();
        if let Some((serial, opens_ms)) = self.announce().await {
            while !market.is_closed() {
                // Refused, or not answered: there is more.
                let _ = match self.draw.below(4) {
                    0 => self.move_on().await.map(drop),
                    1 => self.hold(serial).await,
                    _ => self.join(serial).await,
                };
                tokio::time::sleep(Duration::from_millis(EVERY_MS + self.draw.below(EVERY_MS))).await;
            }
            self.reckon(opens_ms).await;
        }
        market.leave();
    }
}
