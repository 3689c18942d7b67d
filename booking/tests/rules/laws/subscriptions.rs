//! The house's continuing package of all dates: its sale, its renewal and its cancellation.

use std::sync::Arc;

use booking::command::rejection::Resource;
use booking::command::{
    Access, CancelSubscription, ChangeRenewal, CreatePackage, HoldPackage, HoldRight, ImportSubscribers, Overrides,
    PlaceHold, RenewalChange, TransferTicket, UndoTransfer,
};
use booking::customers::CustomerDetails;
use booking::ids::{HoldId, OrderId, PackageId, RefundId, SeasonTicketId, TicketId};
use booking::limits::DAY_MS;
use booking::selling::door::Holder;
use booking::selling::orders::{Order, TicketPlace};
use booking::selling::packages::renewal::{ImportedSubscriber, RenewalTerms, RightState, SeatRight};
use booking::selling::packages::{PackageDetails, PackagePrice};
use booking::{Actor, Added, Rejection};
use seeded::Rng;

use super::baskets::paid_for_tickets;
use super::reference::{Fair, Tariff};
use super::story::{Booking, CUSTOMERS, Story, charged, random_kinds};
use super::{ADULT, CHILD, DATES, House, SEATED, STANDING, TYPES, buyer, date_and_kind, showtime};
use crate::box_office::{CLERK, PLAN};
use crate::fixture;
use crate::fixture::SHOP;

pub(super) const PACKAGE: PackageId = PackageId(1);

impl House {
    pub(super) fn add_package(&mut self, tariff: &Tariff) {
        let tiers = &self.state().showtime(showtime(0)).unwrap().details.prices.tiers;
        let price = |kind @ (band, ticket_type): (usize, usize)| PackagePrice {
            tier: tiers[band].id.clone(),
            ticket_type: Some(TYPES[ticket_type].into()),
            name: "".into(),
            price: tariff.package_price(kind),
        };
        let prices = [(SEATED, ADULT), (SEATED, CHILD), (STANDING, ADULT), (STANDING, CHILD)].map(price).into();
        let details = PackageDetails {
            prices,
            is_continuing: true,
            ..fixture::package_details((0..DATES).map(showtime).collect())
        };
        self.apply(CLERK, CreatePackage { id: PACKAGE, organization: SHOP, details }).unwrap();
        let answer_by_ms = self.office.fixture.now_ms + 90 * DAY_MS;
        let change =
            RenewalChange::Terms(RenewalTerms { answer_by_ms, swaps_until_ms: answer_by_ms, offer_ms: 2 * DAY_MS });
        self.apply(CLERK, ChangeRenewal { organization: SHOP, package: PACKAGE, change }).unwrap();
    }

    /// Gives the customer a right to the wanted seats.
    fn import(&mut self, customer: usize, wanted: &PlaceHold, is_paid: bool) -> Result<Arc<SeatRight>, Rejection> {
        let (buyer, since_ms) = (buyer(customer), Some(u64::from(self.next_seat)));
        let details = CustomerDetails { name: buyer.name, emails: [buyer.email].into(), ..CustomerDetails::default() };
        let row = |seat: &u32| {
            let (place, ticket_type) = (TicketPlace::Seat(*seat), TYPES[ADULT].into());
            ImportedSubscriber {
                details: details.clone(),
                place,
                repeat: 0,
                ticket_type,
                since_ms,
                language: None,
                replaces: Added(None),
                is_by_name: Added(None),
                is_paid: Added(is_paid.then_some(())),
            }
        };
        let rows = wanted.seats.iter().map(row).collect();
        self.apply(CLERK, ImportSubscribers { organization: SHOP, package: PACKAGE, plan: PLAN, rows, is_last: true })?;
        self.office.advance(0);
        let right = self.state().rights_in(PACKAGE).find(|right| Some(right.since_ms) == since_ms);
        right.cloned().ok_or(Rejection::NotFound(Resource::SeatRight))
    }
}

impl Story {
    /// Cancels at once. The subscriber may keep a ticket, by passing it on for that moment.
    pub(super) fn cancel_subscription(
        &mut self,
        order: &Order,
        season_ticket: SeasonTicketId,
        kept: Option<TicketId>,
    ) -> Result<(), Rejection> {
        let kept =
            kept.filter(|id| self.tickets[id].share.is_some() && !self.cancelled.contains_key(&self.tickets[id].date));
        if let Some(ticket) = kept {
            let holder = Holder { name: "Bea".into(), email: "bea@example.org".into() };
            let transfer = TransferTicket { organization: None, ticket, holder, unless_transferred: Added(None) };
            self.house.apply(Actor::Buyer, transfer)?;
        }
        let refund = Some(RefundId(self.house.office.next_id()));
        let cancelled =
            self.house.apply(Actor::Buyer, CancelSubscription { season_ticket, organization: None, refund });
        let Some(ticket) = kept else { return cancelled };
        self.house.apply(Actor::Buyer, UndoTransfer { organization: None, ticket }).unwrap();
        cancelled?;
        let (fair, after) = (self.tickets[&ticket], self.house.office.latest(order.id));
        let given_up = after.refunds[order.refunds.len()..].iter().flat_map(|refund| &refund.tickets);
        let given_up = given_up.filter(|id| !self.cancelled.contains_key(&self.tickets[*id].date));
        let most: i64 = given_up.map(|id| charged(order, *id)).sum();
        if fair.cap.is_none() && !fair.is_free {
            let list = fair.list.max(fair.share.map_or(0, |(share, _)| share));
            let single = self.tariff.cost(&Fair { list, share: None, has_no_fees: false, ..fair });
            let saving = (single - charged(order, ticket)).min(most);
            let back = paid_for_tickets(order) - paid_for_tickets(&after);
            let is_called_off =
                order.tickets.iter().any(|one| self.cancelled.contains_key(&self.tickets[&one.id].date));
            if !is_called_off {
                self.compare(most - back, saving, 1, &"an evening that stays");
            }
            *self.charges.get_mut(&ticket).unwrap() += saving;
        }
        Ok(())
    }

    /// Sells, renews or imports one or two season tickets, online or at the desk, sometimes with a single ticket.
    pub(super) fn subscribe(&mut self, rng: &mut Rng) -> Result<OrderId, Rejection> {
        let (customer, by, seats) = (rng.index(CUSTOMERS), rng.choose(&[Actor::Buyer, CLERK]), 1 + rng.index(2));
        self.house.voucher = rng.one_in(4).then(|| self.some_voucher(rng)).flatten();
        let is_renewal = rng.one_in(3);
        let kinds = if is_renewal { vec![(SEATED, ADULT); seats] } else { random_kinds(rng, seats, None) };
        let wanted = self.house.wanted(0, &kinds, None);
        // The ids of the other dates' holds differ from this one in their lowest bits.
        let mut wanted = PlaceHold { id: HoldId(wanted.id.0 << 32), ..wanted };
        if by == CLERK {
            wanted = wanted.with_access(Access::Staff { organization: SHOP, overrides: Overrides::default() });
        }
        let mut holds = vec![wanted.id];
        let is_paid = is_renewal && rng.one_in(4);
        let right = is_renewal.then(|| self.house.import(customer, &wanted, is_paid)).transpose()?;
        let imported =
            right.as_ref().and_then(|right| if let RightState::Kept(id) = right.state { Some(id) } else { None });
        if imported.is_some() {
            self.house.voucher = None;
        } else if let Some(right) = right {
            self.house
                .apply(by, HoldRight { id: wanted.id, right: right.id, organization: (by == CLERK).then_some(SHOP) })?;
        } else {
            self.house.apply(by, HoldPackage { package: PACKAGE, wanted })?;
        }
        if imported.is_none() && rng.one_in(3) {
            let single = self.house.wanted(rng.index(DATES), &random_kinds(rng, 1, None), None);
            holds.push(self.house.hold(by, single)?);
        }
        let singles = holds.len() - 1;
        let id = imported.map_or_else(|| self.house.order(by, customer, holds, None), Ok)?;

        let (order, evenings) = (self.house.office.latest(id), seats * (DATES - self.cancelled.len()));
        let count = order.tickets.len();
        self.require(2, count == evenings + singles, || format!("{count} tickets for {evenings} evenings"));
        let mut total = if singles == 0 { 0 } else { self.tariff.with_tax(self.tariff.order_fee) };
        for (nth, ticket) in order.tickets.iter().enumerate() {
            let (date, kind) = date_and_kind(&order, ticket);
            let price = self.first_tariff.package_price(kind);
            let fair = if nth < evenings {
                self.tariff.evening((date, kind), price)
            } else {
                self.tariff.ticket((date, kind))
            };
            self.compare(charged(&order, ticket.id), self.tariff.cost(&fair), 1, &fair);
            total += self.tariff.cost(&fair) + self.tariff.order_fee_for(&fair);
            self.tickets.insert(ticket.id, fair);
            self.charges.insert(ticket.id, self.tariff.order_fee_for(&fair));
        }
        self.compare(self.house.paid(id), total, count, &"a subscription");
        if self.cancelled.is_empty() && self.tariff.added_tax_rate == 0 && singles == 0 {
            let first_date = order.tickets.iter().take(seats).map(|one| date_and_kind(&order, one).1);
            let (paid, price) =
                (self.house.paid(id), first_date.map(|kind| self.first_tariff.package_price(kind)).sum::<i64>());
            self.require(2, paid == price, || format!("shares of {paid} for a package of {price}"));
        }
        if rng.one_in(3) {
            self.house.office.invoice(id, "Firm").ok();
        }
        self.bookings.insert(id, Booking { customer, ..Booking::default() });
        Ok(id)
    }
}
