//! Renewal, and the theatre in which it is tested.
//!
//! - `examples`: single cases
//! - `telling`: nobody lapses or is invoiced untold; letters
//! - `leaving`: a right follows its season tickets, purchases and notices
//! - `recovering`: dates that are called off, undoing at the desk, late transfers
//! - `restores`: law 9 for renewals, swaps, households and gift memberships
//! - `random`: subscribers, staff and time act over three seasons
//! - `swaps`: the swap round against a search of all possible results

mod examples;
mod leaving;
mod random;
mod recovering;
mod restores;
mod swaps;
mod telling;

use std::sync::Arc;

use booking::catalogue::plans::attribute::WHEELCHAIR;
use booking::command::{
    AnswerRight, BlockPlaces, ChangeRenewal, CreateCustomer, CreatePackage, HoldPackage, HoldRight, ImportSubscribers,
    MoveRights, Pay, PlaceHold, PlaceOrder, RenewalChange, WaitForPackage,
};
use booking::customers::importing::RowOutcome;
use booking::customers::{CustomerDetails, CustomerProfile};
use booking::finance::books::invoices::TaxRounding;
use booking::ids::{BlockId, HoldId, MessageId, OrderId, PackageId, PlanId, RightId, ShowtimeId, VenueId};
use booking::limits::DAY_MS;
use booking::messages::MessageKind;
use booking::selling::inventory::PlaceState;
use booking::selling::orders::{Buyer, Order, TicketPlace};
use booking::selling::packages::renewal::{
    Answer, ImportedSubscriber, News, RenewalTerms, SeatMove, SeatRight, Swap, Wanted, Wish,
};
use booking::selling::packages::{PackageDetails, PackagePrice};
use booking::{Actor, Payload, Rejection, Reply, State};

use crate::box_office::{BoxOffice, CLERK};
use crate::fixture::{RowSpec, SHOP, SHOW_START_MS, empty_hold, package_details, plain_order, plan};

const HALL: PlanId = PlanId(2);
const DATES: usize = 3;
/// Row A has seats 0 to 9, and costs `FRONT` a season. Rows B and C cost `BACK`, and end with a wheelchair space.
const SEATS: u32 = 30;
const FRONT: i64 = 15_000;
const BACK: i64 = 9_000;
const SEASON_MS: u64 = 365 * DAY_MS;
const ANSWER_MS: u64 = 20 * DAY_MS;
const SWAPS_MS: u64 = 30 * DAY_MS;
const OFFER_MS: u64 = 10 * DAY_MS;

fn package(season: usize) -> PackageId {
    PackageId(season as u128 + 1)
}

fn date(season: usize, nth: usize) -> ShowtimeId {
    ShowtimeId((10 + season * DATES + nth) as u128)
}

fn price(seat: u32) -> i64 {
    if seat < 10 { FRONT } else { BACK }
}

fn email(name: &str) -> Box<str> {
    format!("{name}@example.org").into()
}

fn details(name: &str) -> CustomerDetails {
    let profile = CustomerProfile { postal_address: "Ring 2".into(), ..CustomerProfile::default() }.into();
    CustomerDetails { name: name.into(), emails: [email(name)].into(), profile, ..CustomerDetails::default() }
}

fn row(name: &str, seat: u32, since_ms: u64) -> ImportedSubscriber {
    let (place, (repeat, ticket_type, language)) = (TicketPlace::Seat(seat), Default::default());
    ImportedSubscriber {
        details: details(name),
        place,
        repeat,
        ticket_type,
        since_ms: Some(since_ms),
        language,
        replaces: booking::Added(None),
        is_by_name: booking::Added(None),
        is_paid: booking::Added(None),
    }
}

fn wish(seats: &[u32]) -> Wish {
    Wish::Seats(
        seats.iter().map(|seat| format!("{}-{}", ["A", "B", "C"][*seat as usize / 10], seat % 10 + 1).into()).collect(),
    )
}

/// A house with a package of three dates for each season. Its methods are about the one in `season`.
#[derive(Clone)]
struct Theatre {
    office: BoxOffice,
    season: usize,
    post: telling::Post,
}

impl Theatre {
    fn new(seasons: usize, edit: impl Fn(usize, &mut PackageDetails)) -> Self {
        Self::in_office(BoxOffice::with_dated_ids(), seasons, edit)
    }

    fn in_office(mut office: BoxOffice, seasons: usize, edit: impl Fn(usize, &mut PackageDetails)) -> Self {
        let special = [(WHEELCHAIR, vec![10])];
        let row = |label, category, special| RowSpec { section: label, label, seats: 10, category, gap: None, special };
        let rows = [row("A", "front", &[]), row("B", "back", &special), row("C", "back", &special)];
        let hall = plan(HALL, SHOP, VenueId(1), &rows, &[]);
        office.is_strict = false;
        office.set_invoicing(TaxRounding::PerTicket);
        for season in 0..seasons {
            for nth in 0..DATES {
                office.fixture.open(date(season, nth).0, &hall);
                let starts_at_ms = SHOW_START_MS + season as u64 * SEASON_MS + nth as u64 * 7 * DAY_MS;
                office.update_showtime(date(season, nth), |details| details.starts_at_ms = starts_at_ms);
                office.add_vat(date(season, nth));
            }
            let price = |(tier, price): (&str, i64)| PackagePrice {
                tier: tier.into(),
                ticket_type: None,
                name: "".into(),
                price,
            };
            let prices = [("front", FRONT), ("back", BACK)].map(price).into();
            let mut details =
                PackageDetails { prices, ..package_details((0..DATES).map(|nth| date(season, nth)).collect()) };
            edit(season, &mut details);
            office.apply(CreatePackage { id: package(season), organization: SHOP, details }.into_command()).unwrap();
        }
        office.is_strict = true;
        Self { office, season: 0, post: telling::Post::default() }
    }

    fn state(&self) -> &State {
        &self.office.fixture.state
    }

    fn now_ms(&self) -> u64 {
        self.office.fixture.now_ms
    }

    /// Lets the ticks and the mail server do all that is due.
    fn wait(&mut self, ms: u64) {
        self.office.fixture.now_ms += ms;
        while self.tick() {}
        self.send_mail();
    }

    /// In steps of a day, as a leader would.
    fn wait_days(&mut self, ms: u64) {
        for _ in 0..ms / DAY_MS {
            self.wait(DAY_MS);
        }
    }

    fn apply(&mut self, command: impl Payload) -> Result<Reply, Rejection> {
        let reply = self.office.apply(command.into_command());
        self.wait(0);
        reply
    }

    fn wanted(&mut self, nth: usize, seats: &[u32]) -> PlaceHold {
        PlaceHold { seats: seats.into(), ..empty_hold(self.office.next_id() << 8, date(self.season, nth), HALL) }
    }

    fn order(&mut self, name: &str, hold: HoldId, pay: Pay) -> Result<Arc<Order>, Rejection> {
        let buyer = Buyer { name: name.into(), email: email(name), ..Buyer::default() };
        let (id, organization) = (OrderId(self.office.next_id()), pay.is_at_desk().then_some(SHOP));
        self.apply(PlaceOrder { organization, ..plain_order(id, vec![hold], buyer, pay) })?;
        Ok(self.office.latest(id))
    }

    fn subscribe(&mut self, name: &str, seats: &[u32]) -> Result<Arc<Order>, Rejection> {
        let wanted = self.wanted(0, seats);
        self.apply(HoldPackage { package: package(self.season), wanted: wanted.clone() })?;
        self.order(name, wanted.id, Pay::Cash)
    }

    fn sell_single(&mut self, nth: usize, seat: u32) -> Result<Arc<Order>, Rejection> {
        let wanted = self.wanted(nth, &[seat]);
        self.apply(wanted.clone())?;
        self.order("single", wanted.id, Pay::Cash)
    }

    fn block(&mut self, nth: usize, seats: &[u32]) -> Result<Reply, Rejection> {
        let (id, showtime, seats) = (BlockId(self.office.next_id()), date(self.season, nth), seats.into());
        self.apply(BlockPlaces {
            id,
            organization: SHOP,
            showtime,
            plan: HALL,
            seats,
            areas: Vec::new(),
            reason: "Pit".into(),
            release_minutes_before: booking::Added(None),
        })
    }

    fn change(&mut self, change: RenewalChange) -> Result<Reply, Rejection> {
        self.apply(ChangeRenewal { organization: SHOP, package: package(self.season), change })
    }

    fn roll_over(&mut self) {
        self.change(RenewalChange::RollOver(package(self.season - 1))).unwrap();
    }

    fn open(&mut self) {
        let (answer_by_ms, swaps_until_ms) = (self.now_ms() + ANSWER_MS, self.now_ms() + SWAPS_MS);
        self.change(RenewalChange::Terms(RenewalTerms { answer_by_ms, swaps_until_ms, offer_ms: OFFER_MS })).unwrap();
    }

    fn import(&mut self, rows: Vec<ImportedSubscriber>) -> Vec<RowOutcome> {
        let import =
            ImportSubscribers { organization: SHOP, package: package(self.season), plan: HALL, rows, is_last: true };
        let Ok(Reply::ImportedCustomers(outcomes)) = self.apply(import) else { panic!() };
        outcomes.into()
    }

    fn rights(&self) -> Vec<Arc<SeatRight>> {
        self.state().rights_in(package(self.season)).cloned().collect()
    }

    fn right(&self, name: &str) -> Arc<SeatRight> {
        let customer = self.state().customer_by_email(SHOP, &email(name)).unwrap().id;
        self.state().rights_of_customer(customer).find(|right| right.package == package(self.season)).unwrap().clone()
    }

    fn seats(&self, right: &SeatRight) -> Vec<u32> {
        right.seats.iter().map(|seat| self.state().plan(HALL).unwrap().seat_number(&seat.place).unwrap()).collect()
    }

    fn on_each_date(&self, seat: u32) -> [PlaceState; DATES] {
        std::array::from_fn(|nth| self.state().inventory(date(self.season, nth)).unwrap().seat(seat).unwrap().state())
    }

    /// With the right's link.
    fn answer(&mut self, right: RightId, answer: Answer) -> Result<(), Rejection> {
        self.office.clerk = Actor::Buyer;
        let reply = self.office.apply(AnswerRight { right, organization: None, answer }.into_command());
        self.office.clerk = CLERK;
        if reply.is_ok() {
            self.reach(right, 0);
        }
        self.wait(0);
        reply.map(drop)
    }

    fn hold(&mut self, right: RightId) -> Result<HoldId, Rejection> {
        let id = HoldId(self.office.next_id() << 8);
        self.apply(HoldRight { id, right, organization: None })
            .map(|reply| if let Reply::Hold(hold) = reply { hold.id } else { panic!() })
    }

    fn keep(&mut self, name: &str, right: RightId) -> Result<Arc<Order>, Rejection> {
        let hold = self.hold(right)?;
        self.order(name, hold, Pay::Cash)
    }

    fn offer(&mut self, right: &SeatRight, seats: &[u32]) -> Result<(), Rejection> {
        let places = seats.iter().copied().map(TicketPlace::Seat).collect();
        let moves = vec![SeatMove::new(right, places)];
        self.apply(MoveRights { organization: SHOP, package: right.package, plan: HALL, moves }).map(drop)
    }

    fn join_waitlist(&mut self, name: &str, quantity: u32) {
        self.apply(CreateCustomer { organization: SHOP, details: details(name) }).unwrap();
        let customer = self.state().customer_by_email(SHOP, &email(name)).unwrap().id;
        let wanted = Wanted { quantity, spaces: 0, tier: None };
        self.apply(WaitForPackage {
            organization: SHOP,
            package: package(self.season),
            customer,
            wanted,
            language: None,
        })
        .unwrap();
    }

    /// Returns the result of each chain, the last first.
    fn run_swaps(&mut self) -> Vec<Result<Reply, Rejection>> {
        let id = package(self.season);
        let chains = self.state().plan_swaps(self.state().package(id).unwrap(), self.now_ms()).unwrap();
        let apply = |chain: Vec<Swap>| {
            let moves = chain.into_iter().map(|swap| swap.seat_move).collect();
            self.apply(MoveRights { organization: SHOP, package: id, plan: HALL, moves })
        };
        let results = chains.into_iter().rev().map(apply).collect();
        self.change(RenewalChange::CloseSwaps).unwrap();
        results
    }

    fn news(&self, right: RightId) -> Vec<News> {
        let mut all: Vec<_> = self.state().messages_from(MessageId(0)).collect();
        all.sort_by_key(|message| message.created_at_ms);
        let about = all
            .into_iter()
            .filter_map(|one| if let MessageKind::SeatRight(about) = &one.kind { Some(about) } else { None });
        about.filter(|about| about.right == right).map(|about| about.news).collect()
    }
}
