//! Extras, donations and gift vouchers in the stories of a house that sells them.

use booking::command::{CollectExtras, ExtraQuantity, LineQuantity, NewDonation, NewLines, PlaceOrder, RefundOrder};
use booking::finance::books::items::ItemKind;
use booking::ids::{ExtraId, OrderId};
use booking::selling::orders::Order;
use booking::selling::orders::lines::Product;
use booking::{Actor, Added, Rejection};
use seeded::Rng;

use super::story::{Booking, Story};
use super::{DATES, House, buyer, showtime};
use crate::box_office::CLERK;
use crate::fixture::{SHOP, plain_order};
use crate::selling::exchanges::valid;
use crate::selling::order_lines::{FUND, PARKING, PARKING_PRICE, PARKING_STOCK, WINE, WINE_PRICE};

#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum BasketAction {
    AddExtras,
    Collect,
    RefundLine,
    DonateRefund,
}

/// What an order's lines of a kind are still worth, from the house's price list.
pub(super) fn worth(order: &Order, kind: ItemKind) -> i64 {
    let mut sum = 0;
    for (nth, line) in (0..).zip(order.stored_lines()).filter(|(_, line)| line.kind() == kind) {
        let refunds = order.refunds.iter().flat_map(|refund| refund.lines.iter().flatten());
        let (back, amount) =
            refunds.filter(|one| one.line == nth).fold((0, 0), |sum, one| (sum.0 + one.quantity, sum.1 + one.amount));
        sum += match &line.product {
            Product::Extra(extra) => {
                i64::from(line.quantity - back) * if extra.id == WINE { WINE_PRICE } else { PARKING_PRICE }
            }
            Product::Donation { .. } => line.price * i64::from(1 - back),
            // What has been spent or saved stays paid.
            Product::GiftVoucher(_) | Product::Membership(_) => line.price - amount,
        };
    }
    sum
}

/// What the customer has paid for tickets and their fees, and has not got back or given away.
pub(super) fn paid_for_tickets(order: &Order) -> i64 {
    order.received() - order.refunded_amount() - ItemKind::ALL.into_iter().map(|kind| worth(order, kind)).sum::<i64>()
}

impl House {
    /// Each is there or not at random. The last date's event has no extras.
    pub(super) fn random_lines(&mut self, date: usize, rng: &mut Rng) -> NewLines {
        let is_left = self.state().extra_taken(PARKING, showtime(date)) < PARKING_STOCK;
        let extras = [(WINE, 1 + rng.below_u32(3), rng.one_in(2)), (PARKING, 1, is_left && rng.one_in(2))];
        let extras = extras.into_iter().filter(|(.., is_wanted)| *is_wanted && date < DATES - 1);
        let extra =
            |(id, quantity, _): (ExtraId, u32, bool)| (showtime(date), ExtraQuantity { id, variant: None, quantity });
        let donations = Vec::from_iter(rng.one_in(2).then_some(NewDonation { fund: FUND, amount: 250 }));
        let gift = (rng.one_in(3) && self.voucher.is_none()).then(|| self.office.new_gift(2_000));
        NewLines { extras: extras.map(extra).collect(), donations, gift, ..NewLines::default() }
    }
}

impl Story {
    /// Returns the order that the action has concerned.
    pub(super) fn change_basket(&mut self, action: BasketAction, rng: &mut Rng) -> Result<OrderId, Rejection> {
        let ids: Vec<OrderId> = self.bookings.keys().copied().collect();
        let nothing = Rejection::NotFound(booking::Resource::Order);
        let order = self.house.office.latest(*ids.get(rng.index(ids.len())).ok_or(nothing.clone())?);
        let (tickets, by) = (valid(&order), rng.choose(&[CLERK, Actor::Buyer]));
        let ticket = tickets.get(rng.index(tickets.len())).copied();
        match action {
            BasketAction::AddExtras => {
                let date = self.tickets[&ticket.ok_or(nothing)?].date;
                let lines = NewLines { adds_to: Some(order.id), gift: None, ..self.house.random_lines(date, rng) };
                let (id, customer) = (OrderId(self.house.office.next_id()), self.bookings[&order.id].customer);
                let pay = if by == CLERK { booking::command::Pay::Cash } else { self.house.pay_online() };
                let (organization, lines) = ((by == CLERK).then_some(SHOP), Added(Some(lines.into())));
                self.house
                    .place(by, PlaceOrder { organization, lines, ..plain_order(id, vec![], buyer(customer), pay) })?;
                let more = paid_for_tickets(&self.house.office.latest(id));
                self.require(2, more == 0, || format!("{more} was charged beyond the extras"));
                self.bookings.insert(id, Booking { customer, ..Booking::default() });
            }
            BasketAction::Collect => {
                let (ticket, lines) = (ticket.ok_or(nothing)?, Vec::new());
                let collect = CollectExtras { organization: SHOP, ticket, generation: None, lines, is_undo: false };
                self.house.apply(CLERK, collect.clone())?;
                let again = self.house.apply(CLERK, collect);
                self.require(6, again.is_err(), || "extras were handed out twice".into());
            }
            BasketAction::RefundLine | BasketAction::DonateRefund => {
                let request = if action == BasketAction::RefundLine {
                    let line = LineQuantity { line: rng.index(order.stored_lines().len()) as u16, quantity: Some(1) };
                    RefundOrder { lines: Added(Some([line].into())), ..self.house.refund_request(CLERK, order.id, &[]) }
                } else {
                    let request = self.house.refund_request(by, order.id, &[ticket.ok_or(nothing)?]);
                    RefundOrder { donate_to: Added(Some(FUND)), ..request }
                };
                let shown = self.house.state().preview_refund(&request)?;
                self.house.apply(if request.organization.is_some() { CLERK } else { by }, request)?;
                let after = self.house.office.latest(order.id);
                let back = after.refunded_amount() - order.refunded_amount();
                let given = worth(&after, ItemKind::Donation) - worth(&order, ItemKind::Donation);
                let is_as_shown =
                    if action == BasketAction::RefundLine { back == shown } else { (back, given) == (0, shown) };
                self.require(8, is_as_shown, || format!("{shown} was shown, {back} refunded and {given} donated"));
            }
        }
        Ok(order.id)
    }

    /// Laws 4 to 6 for lines.
    pub(super) fn check_baskets(&mut self, before: &[std::sync::Arc<Order>], may_name_lines: bool) {
        let mut parked = [0; DATES];
        for order in self.bookings.keys().map(|id| self.house.office.latest(*id)).collect::<Vec<_>>() {
            let with_tickets = self.house.office.latest(order.ticket_order());
            for (nth, _, extra) in order.extras().filter(|(nth, ..)| order.left_of_line(*nth) > 0) {
                parked[extra.showtime.0 as usize - 1] += u32::from(extra.id == PARKING) * order.left_of_line(nth);
                let is_of_use = extra.collected.is_some() || with_tickets.has_paid_ticket_at(extra.showtime);
                self.require(5, is_of_use, || format!("{extra:?} is paid for, but has no ticket"));
            }
        }
        self.require(6, parked.iter().all(|count| *count <= PARKING_STOCK), || format!("{parked:?} cars"));
        for old in before.iter().filter(|old| !may_name_lines && !old.parts.is_empty()) {
            let order = self.house.office.latest(old.id);
            let stays = [ItemKind::Donation, ItemKind::GiftVoucher, ItemKind::Membership]
                .map(|kind| worth(&order, kind) >= worth(old, kind));
            self.require(4, stays == [true; 3], || {
                "a donation, a gift voucher or a membership went back with tickets".into()
            });
        }
    }
}
