//! A random house, the actions of its customers and staff, and the laws that are checked after each.

use std::cmp::Reverse;
use std::collections::{BTreeMap, BTreeSet};

use booking::catalogue::prices::calculation::Discount;
use booking::catalogue::prices::{Fee, FeeAmount, Per, Tax};
use booking::command::rejection::Conflict;
use booking::command::{ChangeHold, ExchangeTickets, PlaceHold, RefundShowtime, ReleaseHold, Reseat, SetResale};
use booking::ids::{ExchangeId, HoldId, OrderId, TicketId};
use booking::selling::exchanges::{ExchangeRule, LowerPrice};
use booking::selling::holds::HoldState;
use booking::selling::orders::{Order, TicketPlace, Waiver};
use booking::{Actor, Added, Rejection};
use seeded::Rng;

use super::baskets::{BasketAction, paid_for_tickets};
use super::money::MoneyAction;
use super::moving_in::MovingAction;
use super::reference;
use super::reference::{Code, FIVER, FIXED_PRICE, Fair, Tariff};
use super::world::World;
use super::{ADULT, CHILD, CLUB, DATES, FREE_EXCHANGES, House, Kind, SEATED, TYPES, date_and_kind, showtime};
use crate::box_office::{CLERK, PLAN, euros};
use crate::fixture;
use crate::fixture::SHOP;
use crate::selling::exchanges::valid;
use crate::selling::order_lines::FUND;

pub(super) const CUSTOMERS: usize = 2;
const CUSTOMER_LIMIT: u32 = 5;
const CHILD_QUOTA: u32 = 3;
/// In cents. The share of a discount per order can be a cent off, and its fee and its taxes are then rounded too.
const ROUNDING: i64 = 4;

#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Action {
    Buy,
    SellToGroup,
    Reserve,
    Subscribe,
    BuyAsMember,
    RefundMembership,
    Exchange,
    ExchangeWithCode,
    ExchangeUnpaid,
    ChangeSeats,
    ChangeType,
    WaiveDifference,
    Pay,
    Refund,
    Return,
    TakeBack,
    Cancel,
    OfferChoice,
    RefundEverybody,
    Reprice,
    Wait,
    BuyWithCredit,
    ExchangeWithCredit,
    MoveOntoReturn,
    AddTicket,
    Money(MoneyAction),
    Basket(BasketAction),
    Moving(MovingAction),
}

#[derive(Default)]
pub(super) struct Booking {
    pub(super) customer: usize,
    pub(super) code: Option<Code>,
    pub(super) actions: BTreeSet<Action>,
}

/// What was true when an exchange was asked for.
struct Requested {
    tariff: Tariff,
    cancelled: BTreeMap<usize, bool>,
    code: Option<Code>,
    is_waived: bool,
    shown: i64,
    refunded_memberships: Vec<u128>,
}

pub(super) struct Story {
    pub(super) house: House,
    pub(super) world: World,
    pub(super) tariff: Tariff,
    /// The prices from which those of the package were made.
    pub(super) first_tariff: Tariff,
    /// The cancelled dates, and whether each has a choice.
    pub(super) cancelled: BTreeMap<usize, bool>,
    pub(super) bookings: BTreeMap<OrderId, Booking>,
    pub(super) tickets: BTreeMap<TicketId, Fair>,
    /// The least that has been paid for a ticket beside its own cost.
    pub(super) charges: BTreeMap<TicketId, i64>,
    requested: BTreeMap<ExchangeId, Requested>,
    /// The first breach of each law.
    pub(super) broken: BTreeMap<u8, String>,
}

fn name(code: Code) -> String {
    format!("{code:?}").to_uppercase()
}

fn random_code(rng: &mut Rng) -> Code {
    rng.choose(&[Code::Half, Code::Fiver, Code::OneFree, Code::Fixed, Code::Club])
}

pub(super) fn random_kinds(rng: &mut Rng, count: usize, code: Option<Code>) -> Vec<Kind> {
    let types: &[usize] = if code == Some(Code::Club) { &[CLUB] } else { &[ADULT, ADULT, CHILD] };
    (0..count).map(|_| (rng.index(2), rng.choose(types))).collect()
}

pub(super) fn charged(order: &Order, ticket: TicketId) -> i64 {
    order.ticket(ticket).unwrap().line(order).unwrap().unit_total()
}

impl Story {
    pub(super) fn new(rules: u32, has_baskets: bool, rng: &mut Rng) -> Self {
        let tariff = Tariff::random(rng);
        let mut house = House::new(rules, |date, kind| tariff.ticket((date, kind)).list);
        house.office.is_strict = false;
        let basis_points = |rate: i64| u32::try_from(rate * 100).unwrap();
        let fees = [
            ("Service", FeeAmount::Share(basis_points(tariff.ticket_fee_rate)), Per::Ticket),
            ("Handling", FeeAmount::Share(basis_points(tariff.order_fee_rate)), Per::Order),
            ("Post", FeeAmount::Absolute(tariff.order_fee), Per::Order),
        ];
        let included = tariff.added_tax_rate == 0;
        let rate = basis_points(if included { 7 } else { tariff.added_tax_rate });
        for id in (0..DATES).map(showtime) {
            house.office.update_showtime(id, |details| details.max_places_per_buyer = Some(CUSTOMER_LIMIT));
            house.office.reprice(id, |prices| {
                prices.fees = fees.map(|(name, amount, per)| Fee { name: name.into(), amount, per }).into();
                prices.fees.retain(|fee| !matches!(fee.amount, FeeAmount::Share(0) | FeeAmount::Absolute(0)));
                prices.taxes.push(Tax {
                    name: "VAT".into(),
                    rate,
                    included,
                    on_tickets: true,
                    on_fees: true,
                    kind: Added(None),
                });
                for tier in &mut prices.tiers {
                    (tier.fees, *tier.types[CHILD].quota) = (tariff.ticket_fee, Some(CHILD_QUOTA));
                }
            });
        }
        let lower_price = rng.choose(&[LowerPrice::Refund, LowerPrice::Credit, LowerPrice::Keep]);
        house.office.change_event(|event| {
            *event.exchanges = Some(ExchangeRule { fee: rng.choose(&[0, 300]), lower_price, ..FREE_EXCHANGES });
            event.refunds.as_mut().unwrap().keeps_fees = rng.one_in(2);
        });
        let each = |discount| Some((discount, Per::Ticket));
        house.add_code("HALF", each(Discount::Share(5_000)), |code| code.scope.showtimes = [0, 1].map(showtime).into());
        house.add_code("FIVER", Some((Discount::Amount(euros(FIVER)), Per::Order)), |_| {});
        house.add_code("ONEFREE", each(Discount::Share(10_000)), |code| code.max_tickets = Some(1));
        house.add_code("FIXED", each(Discount::Fixed(euros(FIXED_PRICE))), |code| code.max_uses_per_buyer = Some(1));
        house.add_code("CLUB", None, |code| code.unlocks = true);
        let (cancelled, bookings, tickets, charges, requested, broken) = Default::default();
        let world = World::new(&mut house, has_baskets && included);
        if house.has_terms() {
            house.add_package(&tariff);
        }
        if has_baskets {
            house.office.open_bar();
        }
        house.office.fixture.log = Some(Vec::new());
        Self {
            house,
            world,
            first_tariff: tariff.clone(),
            tariff,
            cancelled,
            bookings,
            tickets,
            charges,
            requested,
            broken,
        }
    }

    pub(super) fn require(&mut self, law: u8, holds: bool, what: impl FnOnce() -> String) {
        if !holds {
            self.broken.entry(law).or_insert_with(what);
        }
    }

    /// Too little breaks law 1, and too much law 2.
    pub(super) fn compare(&mut self, actual: i64, fair: i64, tickets: usize, what: &dyn std::fmt::Debug) {
        let is_close = (actual - fair).abs() <= ROUNDING * i64::try_from(tickets).unwrap();
        self.require(if actual < fair { 1 } else { 2 }, is_close, || format!("{actual} and not {fair} for {what:?}"));
    }

    pub(super) fn step(&mut self, action: Action, rng: &mut Rng) {
        let before: Vec<_> = self.bookings.keys().map(|id| self.house.office.latest(*id)).collect();
        let sold_before = self.sold();
        let uses_credit = matches!(action, Action::BuyWithCredit | Action::ExchangeWithCredit);
        self.house.voucher = uses_credit.then(|| self.some_voucher(rng)).flatten();
        let affected = match action {
            _ if uses_credit && self.house.voucher.is_none() => Vec::new(),
            Action::Money(action) => self.move_money(action, rng),
            Action::Moving(action) => {
                self.move_in(action, rng);
                Vec::new()
            }
            Action::Basket(action) => self.change_basket(action, rng).into_iter().collect(),
            Action::Buy | Action::SellToGroup | Action::Reserve | Action::BuyWithCredit | Action::BuyAsMember => {
                self.sell(action, rng).into_iter().collect()
            }
            Action::RefundMembership => self.refund_membership(rng).unwrap_or_default(),
            Action::AddTicket => self.add_ticket(rng).into_iter().collect(),
            Action::Subscribe => self.subscribe(rng).into_iter().collect(),
            Action::Cancel | Action::OfferChoice | Action::RefundEverybody | Action::Reprice | Action::Wait => {
                let date = self.change_date(action, rng).map(showtime);
                before
                    .iter()
                    .filter(|order| date.is_some_and(|id| order.places_at(id) > 0))
                    .map(|order| order.id)
                    .collect()
            }
            Action::Pay => {
                let unpaid =
                    self.bookings.keys().filter(|id| self.house.state().pending_exchange_order(**id).is_some());
                let unpaid: Vec<OrderId> = unpaid.copied().collect();
                for id in &unpaid {
                    self.house.pay_difference(*id);
                }
                unpaid
            }
            Action::Exchange
            | Action::ExchangeWithCode
            | Action::ExchangeWithCredit
            | Action::MoveOntoReturn
            | Action::ExchangeUnpaid
            | Action::ChangeSeats
            | Action::ChangeType
            | Action::WaiveDifference
            | Action::Refund
            | Action::Return
            | Action::TakeBack => {
                let is_possible = |order: &Order| {
                    let can_move = |id: &TicketId| self.returned_seat(self.tickets[id].date).is_some();
                    (action != Action::TakeBack || order.tickets.iter().any(|ticket| ticket.resale.is_some()))
                        && (action != Action::MoveOntoReturn || valid(order).iter().any(can_move))
                };
                let orders: Vec<_> = before.iter().filter(|order| is_possible(order)).collect();
                orders
                    .get(rng.index(orders.len()))
                    .filter(|order| self.change_order(action, order, rng).is_ok())
                    .map(|order| order.id)
                    .into_iter()
                    .collect()
            }
        };
        for id in affected {
            self.bookings.get_mut(&id).unwrap().actions.insert(action);
        }
        self.release_holds();
        self.house.lines = None;
        self.check_baskets(
            &before,
            matches!(action, Action::Basket(BasketAction::RefundLine) | Action::RefundMembership),
        );
        self.check_members();
        self.check_money(&before, sold_before);
        for old in before {
            let order = self.house.office.latest(old.id);
            if order.exchanges().iter().skip(old.exchanges().len()).any(|one| !one.tickets.is_empty()) {
                self.check_exchange(&old, &order);
            } else if order.refunds.len() > old.refunds.len() {
                self.check_refund(&old, &order);
            }
        }
        self.check_limits();
    }

    fn release_holds(&mut self) {
        let left: Vec<HoldId> = (0..DATES).flat_map(|date| self.house.state().active_holds(showtime(date))).collect();
        for id in left {
            // The first date of a package takes the others with it.
            if self.house.state().hold(id).is_some_and(|hold| hold.state == HoldState::Active) {
                self.house.apply(CLERK, ReleaseHold { id, organization: None }).unwrap();
            }
        }
    }

    fn sell(&mut self, action: Action, rng: &mut Rng) -> Result<OrderId, Rejection> {
        let (customer, code) = (rng.index(CUSTOMERS), rng.percent(70).then(|| random_code(rng)));
        let is_online =
            action == Action::Buy || (matches!(action, Action::BuyWithCredit | Action::BuyAsMember) && rng.one_in(2));
        let by = if is_online { Actor::Buyer } else { CLERK };
        let has_waiver = matches!(action, Action::SellToGroup | Action::Reserve);
        let waiver = Waiver { reason: "School".into(), free_places: rng.below_u32(2), waives_fees: rng.one_in(2) };
        let (count, date) = (2 + rng.index(2), rng.index(DATES));
        let kinds = random_kinds(rng, count, code);
        let mut first = self.house.wanted(date, &kinds, code.map(name).as_deref());
        // While two people are one customer, they share their memberships. The hidden type gets no member's discount.
        let is_member = action == Action::BuyAsMember && self.world.merged.is_none() && code != Some(Code::Club);
        let member = is_member.then(|| self.as_member(customer, &mut first, rng));
        // The sale may take a member's own returned seat, whose perk still counts while they choose.
        let uses = self.uses_of_perks(customer, date);
        let mut holds = vec![self.house.hold(by, first)?];
        self.house.lines = self.house.state().fund(FUND).is_some().then(|| self.house.random_lines(date, rng));
        self.house.lines.iter_mut().for_each(|lines| lines.memberships.extend(member.clone().and_then(|(_, new)| new)));
        if action == Action::Reserve {
            self.house.apply(CLERK, self.house.reservation(holds[0], Some(waiver.clone())))?;
            if rng.one_in(2) && self.house.has_terms() {
                // The same codes are valid on both dates.
                let other = self.house.wanted(date ^ 1, &kinds, None);
                let old = std::mem::replace(&mut holds[0], self.house.hold(by, other)?);
                let mut moved = self.house.reservation(holds[0], None);
                *moved.moves = Some(old);
                self.house.apply(CLERK, moved)?;
            } else {
                let wanted = PlaceHold { id: holds[0], ..self.house.wanted(date, &kinds[1..], None) };
                self.house.apply(CLERK, ChangeHold { organization: Some(SHOP), wanted })?;
            }
        } else if rng.one_in(2) {
            let second = self.house.wanted(rng.index(DATES), &random_kinds(rng, 1, None), None);
            holds.push(self.house.hold(by, second)?);
        }
        let id = self.house.order(by, customer, holds, (action == Action::SellToGroup).then(|| waiver.clone()))?;

        let order = self.house.office.latest(id);
        let mut fair: Vec<_> = order.tickets.iter().map(|one| self.tariff.ticket(date_and_kind(&order, one))).collect();
        if let Some(code) = code {
            reference::enter(code, &mut fair[..order.parts[0].places.count() as usize]);
        }
        if let Some((membership, _)) = member {
            self.enter_member(
                (customer, membership),
                uses,
                &order,
                &mut fair[..order.parts[0].places.count() as usize],
            );
        }
        // Of tickets that are equally dear, any may be the free one.
        let mut dearest_first: Vec<_> = fair.iter_mut().zip(&order.tickets).filter(|_| has_waiver).collect();
        dearest_first.sort_by_key(|(fair, ticket)| (Reverse(fair.price()), charged(&order, ticket.id)));
        for (nth, (fair, _)) in (0..).zip(dearest_first) {
            (fair.is_free, fair.has_no_fees) = (nth < waiver.free_places, waiver.waives_fees);
        }
        let mut total =
            if fair.iter().all(Fair::waives_fees) { 0 } else { self.tariff.with_tax(self.tariff.order_fee) };
        for (ticket, fair) in order.tickets.iter().zip(&fair) {
            total += self.tariff.cost(fair) + self.tariff.order_fee_for(fair);
            self.tickets.insert(ticket.id, *fair);
            self.charges.insert(ticket.id, self.tariff.order_fee_for(fair));
        }
        self.compare(paid_for_tickets(&order), total, fair.len(), &fair);
        if rng.one_in(3) {
            // An order that costs nothing gets no invoice.
            self.house.office.invoice(id, "Firm").ok();
        }
        self.bookings.insert(id, Booking { customer, code, ..Booking::default() });
        Ok(id)
    }

    /// Returns the date, unless nothing has happened.
    fn change_date(&mut self, action: Action, rng: &mut Rng) -> Option<usize> {
        let date = rng.index(DATES);
        if action == Action::Wait {
            self.house.office.advance(11 * 60_000);
        } else if self.cancelled.contains_key(&date) != (action == Action::RefundEverybody) {
            return None;
        } else if action == Action::RefundEverybody {
            let all =
                RefundShowtime { organization: SHOP, showtime: showtime(date), keeps_fees: false, reason: "".into() };
            self.house.apply(CLERK, all).ok()?;
            self.cancelled.insert(date, false);
            self.house.office.advance(1_000);
        } else if action == Action::Reprice {
            let list = Tariff::random(rng).list[0];
            self.tariff.list[date] = list;
            self.house.office.reprice(showtime(date), |prices| {
                for (found, price) in prices.tiers.iter_mut().flat_map(|tier| &mut tier.types).zip(list.concat()) {
                    found.price = price;
                }
            });
        } else if self.cancelled.len() < 2 {
            self.house.cancel(date, action == Action::OfferChoice);
            self.cancelled.insert(date, action == Action::OfferChoice);
        } else {
            return None;
        }
        Some(date)
    }

    fn change_order(&mut self, action: Action, order: &Order, rng: &mut Rng) -> Result<(), Rejection> {
        let mut ids = valid(order);
        ids.retain(|_| rng.percent(70));
        if action == Action::TakeBack {
            ids = order.tickets.iter().filter(|ticket| ticket.resale.is_some()).map(|ticket| ticket.id).collect();
        } else if action == Action::MoveOntoReturn {
            ids.retain(|id| self.tickets[id].kind.0 == SEATED && self.returned_seat(self.tickets[id].date).is_some());
            ids.truncate(1);
        }
        let ticket = *ids.first().ok_or(Conflict::NothingToRefund)?;
        if matches!(action, Action::Return | Action::TakeBack) {
            let more_tickets = Added(self.house.has_terms().then(|| ids.iter().skip(1).take(1).copied().collect()));
            let is_returned = action == Action::Return;
            return self.house.apply(CLERK, SetResale { organization: Some(SHOP), ticket, is_returned, more_tickets });
        } else if action == Action::MoveOntoReturn && rng.one_in(2) {
            let date = self.tickets[&ticket].date;
            let moves = vec![(ticket, TicketPlace::Seat(self.returned_seat(date).unwrap()))];
            let reseat =
                Reseat { organization: SHOP, showtime: showtime(date), plan: PLAN, moves, allow_blocked: false };
            return self.house.apply(CLERK, reseat);
        } else if let Some(seat) = order.season_seats().first().filter(|_| action == Action::Refund && rng.one_in(2)) {
            return self.cancel_subscription(order, seat.id, rng.one_in(2).then_some(ticket));
        } else if action == Action::Refund {
            let refund = self.house.refund_request(Actor::Buyer, order.id, &ids[..ids.len().min(2)]);
            return self.house.apply(Actor::Buyer, refund);
        }
        let own_code = self.bookings[&order.id].code;
        let code = (action == Action::ExchangeWithCode).then(|| own_code.unwrap_or_else(|| random_code(rng)));
        let (is_waived, mut date) = (action == Action::WaiveDifference, rng.index(DATES));
        let keeps_date = matches!(action, Action::ChangeSeats | Action::MoveOntoReturn);
        if keeps_date {
            date = self.tickets[&ticket].date;
            ids.retain(|id| self.tickets[id].date == date);
        }
        if self.tickets[&ticket].share.is_some() && action != Action::WaiveDifference {
            // Subscribers exchange one evening of each seat at a time.
            let mut seats = BTreeSet::new();
            ids.retain(|id| order.season_ticket_of(order.ticket(*id).unwrap()).is_none_or(|seat| seats.insert(seat)));
        }
        let mut kinds = random_kinds(rng, ids.len(), code);
        for (kind, id) in kinds.iter_mut().zip(&ids).filter(|_| keeps_date || rng.one_in(2)) {
            *kind = self.tickets[id].kind;
        }
        let (by, mut twin) = (if is_waived { CLERK } else { Actor::Buyer }, self.house.clone());
        let request = if action == Action::ChangeType {
            let (ticket_types, pay) = (vec![(ticket, TYPES[rng.index(2)].into())], self.house.office.pay_online());
            Ok(ExchangeTickets {
                ticket_types,
                pay,
                ..fixture::exchange(self.house.office.next_id(), order.id, vec![], vec![])
            })
        } else {
            let mut wanted = self.house.wanted(date, &kinds, code.map(name).as_deref());
            if let Some(seat) = self.returned_seat(date).filter(|_| action == Action::MoveOntoReturn) {
                (wanted.seats[0], wanted.types[0].seat) = (seat, seat);
            }
            self.house.request(by, order.id, &ids, wanted)
        };
        let quoted = request.and_then(|mut request| {
            request.staff.iter_mut().for_each(|staff| staff.waives_difference = true);
            Ok((self.house.state().quote_exchange(&request, by, self.house.office.fixture.now_ms)?, request))
        });
        if action == Action::ChangeSeats && !self.cancelled.contains_key(&date) && order.exchanges().len() < 10 {
            self.require(6, quoted.is_ok(), || format!("other seats of the same kind are refused: {quoted:?}"));
        }
        let (quote, request) = quoted?;
        let (tariff, cancelled, shown) =
            (self.tariff.clone(), self.cancelled.clone(), quote.exchange.amounts.difference());
        let refunded_memberships = self.refunded_memberships();
        self.requested
            .insert(request.id, Requested { tariff, cancelled, code, is_waived, shown, refunded_memberships });
        self.house.apply(by, request)?;
        if action != Action::ExchangeUnpaid {
            self.house.pay_difference(order.id);
            // A new code's tickets and a waived difference are chosen for the exchange as a whole.
            // So are the tickets that get the rest of a member's allowance.
            if !is_waived && !order.has_member_terms() && ids.len() > 1 && (code.is_none() || own_code.is_some()) {
                self.check_one_by_one(&mut twin, order.id, code).ok();
            }
        }
        Ok(())
    }

    /// Law 3: repeats the order's last exchange in `twin`, backwards and for one ticket at a time.
    fn check_one_by_one(&mut self, twin: &mut House, id: OrderId, code: Option<Code>) -> Result<(), Rejection> {
        let order = self.house.office.latest(id);
        let exchange = order.exchanges().last().unwrap();
        let pairs: Vec<_> = exchange.new_tickets(&order).zip(&exchange.replaces).collect();
        for (new, old) in pairs.into_iter().rev() {
            let (date, kind) = date_and_kind(&order, new);
            let wanted = twin.wanted(date, &[kind], code.map(name).as_deref());
            let request = twin.request(Actor::Buyer, id, old.as_slice(), wanted)?;
            twin.apply(Actor::Buyer, request)?;
            twin.pay_difference(id);
            let alone = twin.office.latest(id).exchanges().last().unwrap().amounts.new_value;
            let together = charged(&order, new.id);
            self.require(3, (alone - together).abs() <= 1, || format!("{alone} alone, but {together} together"));
        }
        Ok(())
    }

    /// Laws 1, 2 and 5.
    fn check_exchange(&mut self, before: &Order, order: &Order) {
        let exchange = order.exchanges().last().unwrap();
        let Requested { tariff, cancelled, code, is_waived, shown, refunded_memberships } =
            self.requested.remove(&exchange.id).unwrap();
        let pairs: Vec<_> = exchange.new_tickets(order).zip(exchange.replaces.iter().flatten().copied()).collect();
        let inherit = |&(ticket, old_id)| {
            let (old, new): (Fair, _) = (self.tickets[&old_id], tariff.ticket(date_and_kind(order, ticket)));
            let is_promised = old.date == new.date || cancelled.get(&old.date) == Some(&true);
            let is_same_band = old.is_of_same_event(&new) && old.kind.0 == new.kind.0;
            let cap = (is_promised && is_same_band && old.kind == new.kind).then(|| charged(order, old_id));
            // Nobody loses money on a cheaper seat for a cancelled evening.
            let is_cheaper = |(share, _): (i64, i64)| cancelled.contains_key(&old.date) && new.list < share;
            let share = old.share.map(|share| if is_cheaper(share) { (new.list, new.list) } else { share });
            let is_free = old.is_free && is_same_band;
            Fair { date: new.date, kind: new.kind, list: new.list, is_free, cap, share, ..old }
        };
        let mut fair: Vec<Fair> = pairs.iter().map(inherit).collect();
        let own_code = &mut self.bookings.get_mut(&order.id).unwrap().code;
        match code {
            Some(code) if own_code.replace(code).is_none() => reference::enter(code, &mut fair),
            Some(Code::OneFree) | None => {}
            Some(_) => fair.iter_mut().for_each(|ticket| ticket.code = code),
        }
        for (&(ticket, old), new) in pairs.iter().zip(&mut fair) {
            self.hand_on_member((order, ticket), &self.tickets[&old].clone(), new, &refunded_memberships);
        }
        let (amounts, sum) = (exchange.amounts, fair.iter().map(|ticket| tariff.cost(ticket)).sum::<i64>());
        self.compare(amounts.new_value, if is_waived { sum.min(amounts.old_value) } else { sum }, fair.len(), &fair);
        let paid = paid_for_tickets(order) - paid_for_tickets(before);
        self.require(2, paid == shown, || format!("{shown} was shown, and {paid} paid"));
        if pairs.iter().all(|(_, old)| cancelled.contains_key(&self.tickets[old].date)) {
            self.require(5, amounts.fee == 0 && amounts.kept <= 3 * ROUNDING, || {
                format!("{amounts:?} for a cancelled date")
            });
        }
        for (&(ticket, old), mut fair) in pairs.iter().zip(fair) {
            let (actual, was) = (charged(order, ticket.id), charged(order, old));
            if is_waived && actual < tariff.cost(&fair) {
                // A gift only takes off what its own ticket has become dearer.
                (fair.cap, fair.is_free) = (Some(actual.max(was)), self.tickets[&old].is_free && actual == 0);
            }
            let own_charges = if pairs.len() == 1 { amounts.fee + amounts.kept } else { 0 };
            self.charges.insert(ticket.id, self.charges[&old] + own_charges);
            self.tickets.insert(ticket.id, fair);
        }
        for id in valid(order) {
            self.check_value(order, id);
        }
    }

    /// Law 4. The last ticket, and one for a cancelled date, also get charges back.
    fn check_value(&mut self, order: &Order, id: TicketId) {
        let fair = self.tickets[&id];
        if valid(order).len() > 1 && !self.cancelled.contains_key(&fair.date) {
            let request = self.house.refund_request(CLERK, order.id, &[id]);
            let (all, lines) = self.house.state().preview_refund_lines(&request).unwrap();
            let (refund, cost) = (all - lines.iter().map(|line| line.amount).sum::<i64>(), self.tariff.cost(&fair));
            self.require(4, (refund - cost).abs() <= ROUNDING.min(cost), || {
                format!("{refund} and not {cost} for {fair:?}")
            });
        }
    }

    /// Laws 4 and 5.
    fn check_refund(&mut self, before: &Order, order: &Order) {
        let (new, amount) =
            (&order.refunds[before.refunds.len()..], paid_for_tickets(before) - paid_for_tickets(order));
        let (mut least, mut most) = (0, 0);
        for id in new.iter().flat_map(|refund| &refund.tickets) {
            let fair = &self.tickets[id];
            most += self.tariff.cost(fair) + ROUNDING;
            if self.cancelled.contains_key(&fair.date) {
                (least, most) =
                    (least + charged(order, *id) + (self.charges[id] - ROUNDING).max(0), i64::from(i32::MAX));
            }
        }
        self.require(5, amount >= least, || format!("{amount} and not {least} for a cancelled date"));
        let staying: Vec<_> = order.tickets.iter().filter(|ticket| ticket.is_paid_for()).collect();
        self.require(4, amount <= most || staying.is_empty(), || format!("{amount} for tickets that cost {most}"));
        let (left, worth) = (paid_for_tickets(order), staying.iter().map(|one| charged(order, one.id)).sum::<i64>());
        self.require(1, left >= worth, || format!("{left} is left for tickets that cost {worth}"));
        if staying.is_empty() && order.refunds.iter().all(|refund| !refund.keeps_fees) {
            self.require(4, left == 0, || format!("{left} is left of an order without tickets"));
        }
    }

    /// Law 6.
    fn check_limits(&mut self) {
        let mut counts: BTreeMap<(&str, u32, usize, usize), u32> = BTreeMap::new();
        for (id, Booking { customer, code, .. }) in &self.bookings {
            let order = self.house.office.latest(*id);
            let has_code = *code == Some(Code::Fixed) && order.place_state().is_some();
            *counts.entry(("uses of a code", 1, *customer, 0)).or_default() += u32::from(has_code);
            for ticket in order.tickets.iter().filter(|ticket| ticket.is_paid_for()) {
                let (date, (_, ticket_type)) = date_and_kind(&order, ticket);
                // The limit cannot undo what another system has sold.
                let is_imported = matches!(order.payment, booking::selling::orders::Payment::Imported(_));
                *counts.entry(("tickets of a customer", CUSTOMER_LIMIT, *customer, date)).or_default() +=
                    u32::from(!is_imported);
                *counts.entry(("children", CHILD_QUOTA, 0, date)).or_default() += u32::from(ticket_type == CHILD);
            }
        }
        for ((what, limit, ..), count) in counts {
            self.require(6, count <= limit, || format!("{count} {what}"));
        }
    }
}
