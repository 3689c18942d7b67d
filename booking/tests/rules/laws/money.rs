//! What customers, staff, the provider and the bank do with money, apart from buying and exchanging.

use booking::command::{ChangeCustomer, CustomerChange, NewGift, PlaceHold, RefundOrder, UndoMerge};
use booking::finance::books::tenders::Method;
use booking::finance::merchants::disputes::DisputeState;
use booking::finance::refunds::RefundState;
use booking::ids::{CustomerId, GiftId, OrderId};
use booking::selling::orders::{Ticket, TicketPlace};
use booking::{Actor, Added, Rejection};
use seeded::Rng;

use super::story::{CUSTOMERS, Story};
use super::{ADULT, DATES, SEATED, buyer, showtime};
use crate::box_office::{CLERK, all_by, paying};
use crate::fixture::SHOP;
use crate::selling::exchanges::valid;

#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum MoneyAction {
    RefundAsCredit,
    AnswerRefunds,
    PayOut,
    Dispute,
    LoseDispute,
    /// Also on appeal.
    WinDispute,
    RepayChargeback,
    SellReturn,
    Merge,
    UndoMerge,
    CashUp,
}

fn any<T: Copy>(rng: &mut Rng, items: impl Iterator<Item = T>) -> Option<T> {
    let items: Vec<T> = items.collect();
    items.get(rng.index(items.len())).copied()
}

impl Story {
    /// Returns the orders that the action has concerned.
    pub(super) fn move_money(&mut self, action: MoneyAction, rng: &mut Rng) -> Vec<OrderId> {
        let all: Vec<OrderId> = self.bookings.keys().copied().collect();
        match action {
            MoneyAction::RefundAsCredit => {
                any(rng, all.into_iter()).filter(|id| self.refund_as_credit(*id, rng).is_ok()).into_iter().collect()
            }
            MoneyAction::AnswerRefunds => {
                all.into_iter().filter(|id| self.world.provider.answer_refunds(&mut self.house.office, *id)).collect()
            }
            MoneyAction::PayOut => all.into_iter().filter(|id| self.pay_out(*id)).collect(),
            MoneyAction::Dispute => self.report_dispute(DisputeState::NeedsResponse, rng).into_iter().collect(),
            MoneyAction::LoseDispute => self.report_dispute(DisputeState::Lost, rng).into_iter().collect(),
            MoneyAction::WinDispute => self.report_dispute(DisputeState::Won, rng).into_iter().collect(),
            MoneyAction::RepayChargeback => all.into_iter().filter(|id| self.repay_chargeback(*id, rng)).collect(),
            MoneyAction::SellReturn => self.sell_return(rng).into_iter().collect(),
            MoneyAction::Merge => self.merge().map_or_default(|()| all),
            MoneyAction::UndoMerge => self.undo_merge().map_or_default(|()| all),
            MoneyAction::CashUp => {
                self.world.cash_up(&mut self.house);
                all
            }
        }
    }

    /// The code of anybody's voucher that can pay for something.
    pub(super) fn some_voucher(&self, rng: &mut Rng) -> Option<Box<str>> {
        let state = self.house.state();
        let gifts =
            state.gifts_before(SHOP, GiftId(u128::MAX)).filter(|gift| state.available_gift_balance(gift.id) > 0);
        any(rng, gifts).map(|gift| gift.code.clone())
    }

    /// The returned seats at a date that are free, each with its seller's order.
    fn returned_seats(&self, date: usize) -> impl Iterator<Item = (OrderId, u32)> {
        let state = self.house.state();
        self.bookings.keys().filter_map(|id| state.order(*id)).flat_map(move |order| {
            order.tickets.iter().filter(|ticket| ticket.resale.is_some()).filter_map(move |ticket| {
                let TicketPlace::Seat(seat) = ticket.place else { return None };
                let is_at_date = order.part_of(ticket)?.showtime == showtime(date);
                (is_at_date && state.inventory(showtime(date))?.is_free(seat)).then_some((order.id, seat))
            })
        })
    }

    pub(super) fn returned_seat(&self, date: usize) -> Option<u32> {
        self.returned_seats(date).next().map(|(_, seat)| seat)
    }

    fn refund_as_credit(&mut self, id: OrderId, rng: &mut Rng) -> Result<(), Rejection> {
        let (by, mut tickets) = (rng.choose(&[CLERK, Actor::Buyer]), valid(&self.house.office.latest(id)));
        tickets.truncate(1 + rng.index(2));
        let request = self.house.refund_request(by, id, &tickets);
        let gift = NewGift { id: GiftId(request.id.0), code: format!("CREDIT{}", { request.id.0 }).into() };
        let request = RefundOrder { gift: Added(Some(gift)), ..request };
        let (shown, paid) = (self.house.state().preview_refund(&request)?, self.house.paid(id));
        let takings = self.world.till_takings(&self.house);
        self.house.apply(by, request)?;
        let (refunded, counted) = (paid - self.house.paid(id), takings - self.world.till_takings(&self.house));
        self.require(8, refunded == shown, || format!("{shown} was shown, and {refunded} refunded"));
        self.require(8, self.world.taxes_vouchers || counted == if by == CLERK { shown } else { 0 }, || {
            format!("the till has {counted} of {shown}")
        });
        Ok(())
    }

    pub(super) fn pay_out(&mut self, id: OrderId) -> bool {
        let order = self.house.office.latest(id);
        let open = order.refunds.iter().find(|refund| matches!(refund.state, RefundState::Due | RefundState::Failed));
        let Some(refund) = open else { return false };
        let amount = self.house.state().refund_money_amount(id, refund);
        if self.house.office.pay_out(id, refund.id, all_by(Method::Cash)).is_ok() {
            *self.world.paid_out.entry(id).or_default() += amount;
            let is_disputed = self.world.in_disputes(id, DisputeState::NeedsResponse) > 0;
            self.require(7, !is_disputed, || format!("{amount} was paid out during a dispute"));
        }
        true
    }

    fn report_dispute(&mut self, state: DisputeState, rng: &mut Rng) -> Option<OrderId> {
        let follows = |before: Option<DisputeState>| before.map_or(state != DisputeState::Won, |before| before < state);
        let cards = self.world.provider.cards.iter().filter(|(_, card)| follows(card.dispute.map(|(state, _)| state)));
        let paid = any(rng, cards.map(|(paid, _)| *paid))?;
        let card = self.world.provider.cards.get_mut(&paid)?;
        let amount = card.dispute.map_or_else(|| card.captured / rng.choose(&[1, 1, 2]), |(_, amount)| amount);
        card.dispute = Some((state, amount));
        let id = card.order;
        self.house.office.dispute(paid, amount, state);
        // After an appeal, the order's page asks staff to reverse the customer's repayment.
        while self.house.office.order_balance(id).owed_to_buyer
            > self.house.state().owed_to_buyer(&self.house.office.latest(id))
        {
            let Some((posting, amount)) = self.house.office.last_invoice_payment(id) else { break };
            self.house.office.reverse_posting(posting, None).unwrap();
            *self.world.repaid.entry(id).or_default() -= amount;
        }
        Some(id)
    }

    /// Staff ask every customer with a lost dispute, who pays all or half of what is open.
    fn repay_chargeback(&mut self, id: OrderId, rng: &mut Rng) -> bool {
        let balance = self.house.office.order_balance(id);
        let amount = balance.open_chargeback / rng.choose(&[1, 2]);
        if balance.unpaid == 0 && amount > 0 && self.house.has_terms() {
            self.house.office.pay_invoice(id, paying(&[(Method::Cash, Some(amount), "")])).unwrap();
            *self.world.repaid.entry(id).or_default() += amount;
        }
        balance.charged_back > 0
    }

    /// Somebody new buys a returned seat at the desk.
    fn sell_return(&mut self, rng: &mut Rng) -> Option<OrderId> {
        let returned = (0..DATES).flat_map(|date| self.returned_seats(date).map(move |found| (date, found)));
        let (date, (seller, seat)) = any(rng, returned)?;
        let wanted =
            PlaceHold { seats: vec![seat], types: Vec::new(), ..self.house.wanted(date, &[(SEATED, ADULT)], None) };
        let (hold, refunds) = (self.house.hold(CLERK, wanted).ok()?, self.house.office.latest(seller).refunds.len());
        let order = self.house.office.latest(seller);
        let is_returned = |one: &&Ticket| one.resale.is_some() && one.place == TicketPlace::Seat(seat);
        let mut returned = order.tickets.iter().filter(is_returned).map(|ticket| self.tickets[&ticket.id]);
        // These houses never sell out, so an evening only passes to another seat.
        let is_due = returned.any(|fair| fair.date == date && fair.share.is_none());
        let id = self.house.order(CLERK, CUSTOMERS + self.world.resold.len(), vec![hold], None).ok()?;
        self.world.resold.push(id);
        let is_repaid = self.house.office.latest(seller).refunds.len() > refunds;
        self.require(7, is_repaid == is_due, || format!("seat {seat} was sold, and its seller repaid: {is_repaid}"));
        Some(seller)
    }

    pub(super) fn customer(&self, nth: usize) -> Option<CustomerId> {
        self.house.state().customer_by_email(SHOP, &buyer(nth).email).map(|customer| customer.id)
    }

    fn merge(&mut self) -> Option<()> {
        let (id, other) = (self.customer(0)?, self.customer(1)?);
        self.house
            .apply(CLERK, ChangeCustomer { organization: SHOP, id, change: CustomerChange::Merge(other) })
            .ok()?;
        self.world.merged = Some((id, other));
        Some(())
    }

    fn undo_merge(&mut self) -> Option<()> {
        let (id, other) = self.world.merged.take()?;
        let undone = if self.house.has_terms() {
            let (moved_orders, moved_reservations) = Default::default();
            let undo = UndoMerge {
                organization: SHOP,
                id,
                other,
                moved_orders,
                moved_reservations,
                corrects_contacts: true,
                restores_credit: true,
            };
            self.house.apply(CLERK, undo)
        } else {
            self.house.apply(CLERK, ChangeCustomer { organization: SHOP, id, change: CustomerChange::Unmerge(other) })
        };
        undone.ok()
    }
}
