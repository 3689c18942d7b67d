//! The law of messages: what each holder was last told equals what they hold, and no two valid tickets for a showtime
//! read as the same seat. A message is written when it is sent, so its recipient learns what is true when it is queued.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

use booking::catalogue::changes::{Preview, PreviewRequest, ShowtimeEdit};
use booking::catalogue::plans::{Plan, attribute};
use booking::catalogue::{ShowtimeDetails, ShowtimeState};
use booking::command::{
    CancellationRefunds, ChangeHold, CreateVenue, DecideShowtimeChange, Pay, PlaceHold, PlaceOrder, RefundOrder,
    ReleaseHold, Reseat, Reserve, TransferTicket, UndoTransfer,
};
use booking::ids::{HoldId, OrderId, PlanId, RefundId, ShowtimeId, TicketId, VenueId};
use booking::limits::{DAY_MS, UNDO_MS};
use booking::messages::MessageKind;
use booking::selling::door::Holder;
use booking::selling::orders::{Buyer, Order, TicketPlace};
use booking::selling::reservations::ReservationEnd;
use booking::state::invariants;
use booking::{Added, Change, Command, RULES_VERSION, State};
use seeded::Rng;

use super::seed::{SeedGuard, seeds};
use crate::fixture::{Fixture, RowSpec, SHOP, empty_hold, place_hold, plain_order, plan, venue_details};

const SEATS: u32 = 24;
const SHOWTIMES: [ShowtimeId; 2] = [ShowtimeId(1), ShowtimeId(2)];

/// The first plan as it is, numbered from the right, with restricted views, with wheelchair spaces, in another venue,
/// and with nothing that a ticket would show.
fn plan_version(version: u32) -> Plan {
    let rows = [RowSpec { section: "stalls", label: "A", seats: SEATS, category: "all", gap: None, special: &[] }];
    let mut plan = plan(PlanId(version.into()), SHOP, VenueId(if version == 5 { 2 } else { 1 }), &rows, &[]);
    plan.hash = [version as u8; 32];
    for (nth, seat) in (0..).zip(&mut plan.seats) {
        match version {
            2 => seat.number = (SEATS - nth).to_string().into(),
            3 if nth % 2 == 0 => seat.attributes = attribute::RESTRICTED_VIEW,
            4 if nth % 3 == 0 => seat.attributes = attribute::WHEELCHAIR,
            6 => seat.attributes = attribute::AISLE,
            _ => {}
        }
    }
    plan
}

/// What a ticket or a reservation says about one seat.
#[derive(Debug, Clone, PartialEq, Eq, PartialOrd, Ord)]
struct Reading {
    showtime: ShowtimeId,
    venue: VenueId,
    seat: String,
    attributes: u8,
    /// `None` while it is postponed.
    starts_at_ms: Option<u64>,
}

/// By the recipient's address, and the id of their order or reservation.
type Readings = BTreeMap<(Box<str>, u128), BTreeSet<Reading>>;

fn read(state: &State, showtime: ShowtimeId, seat: u32) -> Option<Reading> {
    let details = &state.showtime(showtime)?.details;
    let plan = state.plan(details.plan).filter(|_| details.state != ShowtimeState::Cancelled)?;
    Some(Reading {
        showtime,
        venue: plan.venue,
        seat: plan.label(seat),
        attributes: plan.seats[seat as usize].attributes & !attribute::AISLE,
        starts_at_ms: (details.state != ShowtimeState::Postponed).then_some(details.starts_at_ms),
    })
}

fn held(state: &State) -> Readings {
    let mut all = Readings::new();
    for order in state.orders_of(SHOP, OrderId::ALL) {
        for ticket in order.tickets.iter().filter(|ticket| ticket.is_valid()) {
            let TicketPlace::Seat(seat) = ticket.place else { unreachable!() };
            let Some(reading) = read(state, order.part_of(ticket).unwrap().showtime, seat) else { continue };
            for to in ticket.holder.iter().map(|holder| &holder.email).chain([&order.buyer.email]) {
                all.entry((to.clone(), order.id.0)).or_default().insert(reading.clone());
            }
        }
    }
    for reservation in state.reservations_of(SHOP, HoldId(0)) {
        let seats = state.hold(reservation.hold).unwrap().places.seats.iter();
        let readings = seats.filter_map(|held| read(state, reservation.showtime, held.seat)).collect();
        all.insert((reservation.buyer.email.clone(), reservation.hold.0), readings);
    }
    all
}

struct House {
    fixture: Fixture,
    rng: Rng,
    last_id: u128,
    told: Readings,
}

impl House {
    fn new(rules: u32, seed: u64) -> Self {
        let mut fixture = Fixture::with_rules(rules);
        fixture.must(Command::CreateVenue(CreateVenue {
            id: VenueId(2),
            organization: SHOP,
            details: venue_details(),
        }));
        for showtime in SHOWTIMES {
            fixture.open(showtime.0, &plan_version(1));
        }
        (2..=6).for_each(|version| drop(fixture.must(Command::ImportPlan(Arc::new(plan_version(version))))));
        Self { fixture, rng: Rng(seed), last_id: 100, told: Readings::new() }
    }

    /// Returns who has been told of changed places.
    fn apply(&mut self, command: Command) -> Vec<(Box<str>, u128)> {
        let changes = self.fixture.apply(command, None).changes;
        let (state, mut reseated) = (&self.fixture.state, Vec::new());
        let held = held(state);
        for change in changes {
            let Change::MessageQueued(id) = change else { continue };
            let message = state.message(id).unwrap();
            let about = if let MessageKind::Reservation(about) = &message.kind { Some(about.hold.0) } else { None };
            let Some(about) = about.or(message.kind.order().map(|order| order.0)) else { continue };
            let key = (message.to.clone(), about);
            self.told.insert(key.clone(), held.get(&key).cloned().unwrap_or_default());
            reseated.extend((message.kind.name() == "reseated").then_some(key));
        }
        reseated
    }

    fn buyer(&self) -> Buyer {
        Buyer { name: "Ada".into(), email: format!("{}@example.org", self.last_id).into(), ..Buyer::default() }
    }

    fn seats(&mut self) -> Vec<u32> {
        let first = self.rng.below_u32(SEATS - 1);
        (first..=first + self.rng.below_u32(2)).collect()
    }

    fn ticket(&mut self, showtime: ShowtimeId) -> Option<(Arc<Order>, TicketId)> {
        let orders = self.fixture.state.orders_of_showtime(showtime);
        let all = orders.flat_map(|order| order.valid_tickets_at(showtime).map(move |ticket| (order, ticket.id)));
        let all: Vec<_> = all.collect();
        (!all.is_empty()).then(|| self.rng.choose(&all)).map(|(order, ticket)| (order.clone(), ticket))
    }

    fn change(&mut self, id: ShowtimeId, edit: impl FnOnce(&mut ShowtimeDetails, &mut Rng)) -> Option<Command> {
        let mut details = self.fixture.state.showtime(id)?.details.clone();
        edit(&mut details, &mut self.rng);
        let edits = vec![ShowtimeEdit { id, details, include: Some(true) }];
        let request =
            PreviewRequest { organization: SHOP, edits, refunds: CancellationRefunds::Later, prices_of: None };
        let preview = Preview::new(&self.fixture.state, request, self.fixture.now_ms).ok()?;
        Some(Command::ChangeShowtimes(preview.command().into()))
    }

    fn action(&mut self) -> Option<Command> {
        self.last_id += 1;
        let (id, showtime, organization) = (self.last_id, self.rng.choose(&SHOWTIMES), Some(SHOP));
        let plan = self.fixture.state.showtime(showtime)?.details.plan;
        let reserved = self.fixture.state.reservations_at(showtime, HoldId(0)).last().map(|found| found.hold);
        let (seats, action) = (self.seats(), self.rng.below(14));
        if action < 4 {
            self.apply(place_hold(id, showtime, plan, &seats));
        }
        Some(match action {
            0..=2 => {
                let order = plain_order(OrderId(id), vec![HoldId(id)], self.buyer(), Pay::Cash);
                Command::PlaceOrder(PlaceOrder { organization, ..order }.into())
            }
            3 => Command::Reserve(Box::new(Reserve {
                organization: SHOP,
                hold: HoldId(id),
                buyer: self.buyer(),
                note: "".into(),
                until: ReservationEnd::BeforeStart(30),
                customer: Added(None),
                more_holds: Added(None),
                waiver: Added(None),
                moves: Added(None),
            })),
            4 => {
                let wanted = PlaceHold { seats, ..empty_hold(reserved?.0, showtime, plan) };
                Command::ChangeHold(ChangeHold { organization, wanted }.into())
            }
            5 => Command::ReleaseHold(ReleaseHold { id: reserved?, organization }),
            6 => {
                let moves = vec![(self.ticket(showtime)?.1, TicketPlace::Seat(seats[0]))];
                Command::Reseat(Reseat { organization: SHOP, showtime, plan, moves, allow_blocked: false }.into())
            }
            7 => {
                let (ticket, holder) =
                    (self.ticket(showtime)?.1, Holder { name: "Sam".into(), email: self.buyer().email });
                Command::TransferTicket(
                    TransferTicket { organization, ticket, holder, unless_transferred: Added(None) }.into(),
                )
            }
            8 => Command::UndoTransfer(UndoTransfer { organization, ticket: self.ticket(showtime)?.1 }),
            9 => {
                let (order, ticket) = self.ticket(showtime)?;
                let (gift, lines, donate_to) = (Added(None), Added(None), Added(None));
                let (id, order, tickets, reason) = (RefundId(id), order.id, vec![ticket], "".into());
                let refund =
                    RefundOrder { id, order, organization, tickets, keeps_fees: false, reason, gift, lines, donate_to };
                Command::RefundOrder(refund.into())
            }
            10 | 11 => self.change(showtime, |details, rng| details.plan = PlanId((1 + rng.below(6)).into()))?,
            12 if self.rng.one_in(3) => self.change(showtime, |details, _| details.state = ShowtimeState::Postponed)?,
            12 => self.change(showtime, |details, _| {
                details.state = ShowtimeState::OnSale;
                details.starts_at_ms += DAY_MS;
            })?,
            _ => {
                let change = self.fixture.state.pending_changes().next()?.1.change;
                Command::DecideShowtimeChange(DecideShowtimeChange { organization: SHOP, change, is_undone: true })
            }
        })
    }

    /// Lets everything that waits take effect, and returns how the law is broken.
    fn settle(&mut self) -> Option<String> {
        self.fixture.now_ms += UNDO_MS;
        self.apply(Command::Tick);
        while self.fixture.state.next_due_ms().is_some_and(|due_ms| due_ms <= self.fixture.state.now_ms()) {
            self.apply(Command::Tick);
        }
        assert_eq!(invariants::check(&self.fixture.state), Vec::<String>::new());
        let mut held = held(&self.fixture.state);
        for all in [&mut held, &mut self.told] {
            all.retain(|_, readings| !readings.is_empty());
        }
        let keys = held.keys().chain(self.told.keys());
        if let Some(key) = keys.into_iter().find(|key| held.get(key) != self.told.get(key)) {
            return Some(format!("{key:?} holds {:?}, and was told {:?}", held.get(key), self.told.get(key)));
        }
        let mut owners = BTreeMap::new();
        let all = self.told.iter().flat_map(|((_, about), readings)| readings.iter().map(move |one| (one, about)));
        let mut all = all.map(|(one, about)| ((one.showtime, &one.seat), about));
        all.find(|(seat, about)| *owners.entry(*seat).or_insert(*about) != *about).map(|twice| format!("{twice:?}"))
    }

    fn first_fault(mut self) -> Option<String> {
        for _ in 0..300 {
            if let Some(command) = self.action() {
                let reseated = self.apply(command);
                assert_eq!(reseated.iter().collect::<BTreeSet<_>>().len(), reseated.len(), "somebody got two");
            }
            if self.rng.one_in(4)
                && let Some(fault) = self.settle()
            {
                return Some(fault);
            }
        }
        self.settle()
    }
}

#[test]
fn every_holder_was_last_told_what_they_hold() {
    for seed in seeds(20, &[]) {
        let _seed = SeedGuard(seed);
        assert_eq!(House::new(RULES_VERSION, seed).first_fault(), None);
    }
}

#[test]
fn the_law_finds_what_rules_12_leave_untold() {
    for version in 2..=5 {
        let mut house = House::new(12, 1);
        house.apply(place_hold(1, SHOWTIMES[0], PlanId(1), &[0]));
        let order = plain_order(OrderId(1), vec![HoldId(1)], house.buyer(), Pay::Cash);
        house.apply(Command::PlaceOrder(PlaceOrder { organization: Some(SHOP), ..order }.into()));
        assert_eq!(house.settle(), None);
        let change = house.change(SHOWTIMES[0], |details, _| details.plan = PlanId(version)).unwrap();
        house.apply(change);
        assert!(house.settle().is_some(), "plan {version}");
    }
    assert!((1..=20).all(|seed| House::new(12, seed).first_fault().is_some()));
}
