//! The laws of prices and money in `docs/internals/orders-and-money.md`, and the house in which they are tested.
//!
//! - `reference`: what a ticket should cost, worked out without the product's code
//! - `story`, `random`: customers, staff and time act, and the laws are checked after each step
//! - `subscriptions`: the house's package, with its sale, renewal and cancellation
//! - `baskets`: extras, donations and gift vouchers, in the houses that sell them
//! - `members`: joining, booking as a member, and refunding the membership
//! - `money`, `provider`, `world`: the actions that only move money, and what everybody really has
//! - `moving_in`: unpaid orders and gift vouchers from another system
//! - `restore`: the story goes back to a backup, and staff work through the lost sales
//! - `limited`: price steps and visit cards, whose prices depend on what has been sold before
//! - `examples`: single cases with their fair amounts

mod adding;
mod baskets;
mod examples;
mod limited;
mod members;
mod money;
mod moving_in;
mod provider;
mod random;
mod reference;
mod restore;
mod story;
mod subscriptions;
mod world;

use std::collections::BTreeMap;
use std::sync::Arc;

use booking::catalogue::ShowtimeState;
use booking::catalogue::prices::calculation::Discount;
use booking::catalogue::prices::{Per, TicketType};
use booking::command::{
    Access, AreaTickets, CreateEvent, CreateShowtime, CreateVouchers, ExchangeTickets, OfferChoice, Overrides, Pay,
    PlaceHold, PlaceOrder, RefundOrder, Replaced, Reserve, SeatType,
};
use booking::finance::books::tenders::Method;
use booking::finance::lost_sales::sources::CapturedPayment;
use booking::finance::refunds::choice::{BuyerChoice, ChoiceDefault};
use booking::ids::{EventId, HoldId, OrderId, RefundId, ShowtimeId, TicketId, VenueId, VoucherId};
use booking::selling::exchanges::ExchangeRule;
use booking::selling::orders::{Buyer, Order, Ticket, Waiver};
use booking::selling::promo_codes::VoucherDetails;
use booking::selling::reservations::ReservationEnd;
use booking::{Actor, Added, Payload, Rejection, State, limits, rules_version};

use crate::box_office::{BoxOffice, CLERK, PLAN, paying};
use crate::fixture;
use crate::fixture::{AreaSpec, EXCHANGE_RULE, Fixture, RowSpec, SHOP, empty_hold, plain_order};

/// The last is of another event.
const DATES: usize = 4;
const SEATED: usize = 0;
const STANDING: usize = 1;
const TYPES: [&str; 3] = ["adult", "child", "club"];
const ADULT: usize = 0;
const CHILD: usize = 1;
/// A hidden type.
const CLUB: usize = 2;
const FREE_EXCHANGES: ExchangeRule = ExchangeRule { allows_any_event: true, max: 10, fee: 0, ..EXCHANGE_RULE };

/// A band and a ticket type.
type Kind = (usize, usize);

fn showtime(date: usize) -> ShowtimeId {
    ShowtimeId(date as u128 + 1)
}

fn buyer(customer: usize) -> Buyer {
    Buyer { name: "Ada".into(), email: format!("{customer}@example.org").into(), ..Buyer::default() }
}

fn date_and_kind(order: &Order, ticket: &Ticket) -> (usize, Kind) {
    let line = ticket.line(order).unwrap();
    (order.part_of(ticket).unwrap().showtime.0 as usize - 1, (line.tier.into(), line.ticket_type.into()))
}

#[derive(Clone)]
struct House {
    office: BoxOffice,
    /// No seat is used twice, so a returned one is sold only on purpose.
    next_seat: u32,
    /// The code of a gift voucher that pays as much as it can of every order and exchange.
    voucher: Option<Box<str>>,
    /// What the next order buys beside its holds.
    lines: Option<booking::command::NewLines>,
    /// What the provider has stored with the payments.
    payments: Vec<Arc<CapturedPayment>>,
}

impl House {
    /// A house without fees and taxes, in which customers exchange tickets for nothing.
    fn new(rules: u32, price: impl Fn(usize, Kind) -> i64) -> Self {
        let mut office = BoxOffice { fixture: Fixture::with_rules(rules), clerk: CLERK, last_id: 100, is_strict: true };
        let row = RowSpec { section: "s", label: "A", seats: 400, category: "seated", gap: None, special: &[] };
        let plan =
            fixture::plan(PLAN, SHOP, VenueId(1), &[row], &[AreaSpec { id: "pit", category: "pit", capacity: 400 }]);
        office.change_event(|event| *event.exchanges = Some(FREE_EXCHANGES));
        let details = office.fixture.state.event(EventId(1)).unwrap().details.clone();
        office
            .fixture
            .must(CreateEvent { id: EventId(2), organization: SHOP, details, intervals: Added(None) }.into_command());
        office.fixture.must(booking::Command::ImportPlan(plan.clone().into()));
        for date in 0..DATES {
            let mut details = fixture::showtime_details(&plan);
            for (band, tier) in Arc::make_mut(&mut details.prices).tiers.iter_mut().enumerate() {
                let named = |(nth, id): (usize, &str)| TicketType {
                    id: id.into(),
                    name: id.into(),
                    hidden: nth == CLUB,
                    ..TicketType::unnamed(price(date, (band, nth)))
                };
                (tier.fees, tier.types) = (0, TYPES.into_iter().enumerate().map(named).collect());
            }
            let (id, event) = (showtime(date), EventId(if date == DATES - 1 { 2 } else { 1 }));
            office.fixture.must(CreateShowtime { id, organization: SHOP, event, details, plan: None }.into_command());
        }
        Self { office, next_seat: 0, voucher: None, lines: None, payments: Vec::new() }
    }

    fn state(&self) -> &State {
        &self.office.fixture.state
    }

    fn has_terms(&self) -> bool {
        self.state().follows(rules_version::TERMS)
    }

    fn apply(&mut self, by: Actor, command: impl Payload) -> Result<(), Rejection> {
        self.office.clerk = by;
        let result = self.office.apply(command.into_command());
        self.office.clerk = CLERK;
        result.map(drop)
    }

    fn add_code(
        &mut self,
        code: &str,
        discount: Option<(Discount, Per)>,
        edit: impl FnOnce(&mut VoucherDetails),
    ) -> VoucherId {
        let mut details =
            Box::new(VoucherDetails { discount, ..*crate::catalogue::prices::voucher(Discount::Share(1)) });
        edit(&mut details);
        let first = VoucherId(self.office.next_id());
        self.apply(CLERK, CreateVouchers { first, organization: SHOP, codes: vec![code.into()], details }).unwrap();
        first
    }

    fn wanted(&mut self, date: usize, kinds: &[Kind], code: Option<&str>) -> PlaceHold {
        let mut hold =
            PlaceHold { voucher: code.map(Box::from), ..empty_hold(self.office.next_id(), showtime(date), PLAN) };
        let mut standing: BTreeMap<usize, u32> = BTreeMap::new();
        for &(band, ticket_type) in kinds {
            if band == STANDING {
                *standing.entry(ticket_type).or_default() += 1;
            } else {
                self.next_seat += 1;
                hold.seats.push(self.next_seat);
                hold.types.push(SeatType { seat: self.next_seat, ticket_type: TYPES[ticket_type].into() });
            }
        }
        let area =
            |(nth, quantity): (usize, u32)| AreaTickets { area: 0, quantity, ticket_type: Some(TYPES[nth].into()) };
        PlaceHold { areas: standing.into_iter().map(area).collect(), ..hold }
    }

    fn hold(&mut self, by: Actor, mut wanted: PlaceHold) -> Result<HoldId, Rejection> {
        if by == CLERK {
            wanted = wanted.with_access(Access::Staff {
                organization: SHOP,
                overrides: Overrides { group: true, ..Overrides::default() },
            });
        }
        let id = wanted.id;
        self.apply(by, wanted).map(|()| id)
    }

    fn order(
        &mut self,
        by: Actor,
        customer: usize,
        holds: Vec<HoldId>,
        waiver: Option<Waiver>,
    ) -> Result<OrderId, Rejection> {
        let (id, organization) = (OrderId(self.office.next_id()), (by == CLERK).then_some(SHOP));
        let pay = if by == CLERK { self.pay_at_desk(&holds, waiver.as_ref())? } else { self.pay_online() };
        let (waiver, lines) = (Added(waiver.map(Box::new)), Added(self.lines.take().map(Box::new)));
        self.place(by, PlaceOrder { organization, waiver, lines, ..plain_order(id, holds, buyer(customer), pay) })
    }

    /// Places an order and pays for it.
    fn place(&mut self, by: Actor, order: PlaceOrder) -> Result<OrderId, Rejection> {
        let id = order.id;
        self.apply(by, order)?;
        if self.office.latest(id).online().is_some() {
            self.payments.push(self.office.captured(&self.office.latest(id)).into());
        }
        Ok(id)
    }

    fn pay_online(&mut self) -> Pay {
        match self.voucher.clone() {
            Some(code) => Pay::Remote { gifts: vec![code], rest: self.office.by_card() },
            None => self.office.pay_online(),
        }
    }

    fn pay_at_desk(&self, holds: &[HoldId], waiver: Option<&Waiver>) -> Result<Pay, Rejection> {
        let Some(code) = &self.voucher else { return Ok(Pay::Cash) };
        let total = self.state().quote(holds, Some(SHOP), None, waiver)?.total.amount;
        let part = total.min(self.office.left_on(code).unwrap().1);
        Ok(Pay::Desk(paying(&[(Method::Gift, Some(part), code), (Method::Cash, None, "")]).into()))
    }

    fn reservation(&self, hold: HoldId, waiver: Option<Waiver>) -> Reserve {
        let ((note, customer, more_holds, moves), until) = (Default::default(), ReservationEnd::BeforeStart(60));
        let waiver = Added(waiver.filter(|_| self.has_terms()));
        Reserve { organization: SHOP, hold, buyer: buyer(0), note, until, customer, more_holds, waiver, moves }
    }

    /// Holds the new places, and returns the request to exchange the tickets for them.
    fn request(
        &mut self,
        by: Actor,
        order: OrderId,
        tickets: &[TicketId],
        mut wanted: PlaceHold,
    ) -> Result<ExchangeTickets, Rejection> {
        *wanted.replaces = self.has_terms().then(|| Replaced { order, tickets: tickets.into() }.into());
        let (holds, staff) = (vec![self.hold(by, wanted)?], (by == CLERK).then(fixture::staff_terms));
        let pay = self.pay_online();
        Ok(ExchangeTickets { staff, pay, ..fixture::exchange(self.office.next_id(), order, tickets.into(), holds) })
    }

    fn pay_difference(&mut self, order: OrderId) {
        if let Some(unpaid) = self.state().pending_exchange_order(order).cloned() {
            self.payments.push(self.office.captured(&unpaid).into());
        }
    }

    fn refund_request(&mut self, by: Actor, order: OrderId, tickets: &[TicketId]) -> RefundOrder {
        let (id, organization, (reason, gift)) =
            (RefundId(self.office.next_id()), (by == CLERK).then_some(SHOP), Default::default());
        RefundOrder {
            id,
            order,
            organization,
            tickets: tickets.into(),
            keeps_fees: false,
            reason,
            gift,
            lines: Added(None),
            donate_to: Added(None),
        }
    }

    fn cancel(&mut self, date: usize, has_choice: bool) {
        self.office.update_showtime(showtime(date), |details| details.state = ShowtimeState::Cancelled);
        if has_choice {
            let choice = BuyerChoice {
                until_ms: self.office.fixture.now_ms + limits::DAY_MS,
                default: ChoiceDefault::Refund,
                secret: 7,
            };
            self.apply(CLERK, OfferChoice { organization: SHOP, showtime: showtime(date), choice }).unwrap();
        }
    }

    /// What the customer has paid and not got back.
    fn paid(&self, order: OrderId) -> i64 {
        let order = self.office.latest(order);
        order.received() - order.refunded_amount()
    }
}
