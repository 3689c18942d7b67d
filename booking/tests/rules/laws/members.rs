//! Memberships in the stories of a house that has a scheme.

use std::cmp::Reverse;
use std::collections::BTreeMap;

use booking::catalogue::prices::calculation::Discount;
use booking::catalogue::prices::terms::Benefit;
use booking::command::{ChangeTermination, LineQuantity, NewMembership, PlaceHold, RefundOrder, TerminationChange};
use booking::finance::books::items::ItemKind;
use booking::finance::terminations::Contract;
use booking::ids::{MembershipId, OrderId, RefundId};
use booking::selling::memberships::MembershipOrigin;
use booking::selling::memberships::benefits::Beneficiary;
use booking::selling::orders::{Order, Ticket};
use booking::{Actor, Added, Rejection};
use seeded::Rng;

use super::reference::{ALLOWANCE, Code, FIVER, Fair, FairMember, MEMBERS_RATE, Perk};
use super::story::{CUSTOMERS, Story, charged};
use crate::box_office::CLERK;
use crate::fixture::SHOP;
use crate::selling::memberships::{FRIENDS, PRICE, periods};

/// Whether the product has counted a benefit for the ticket.
fn used(order: &Order, ticket: &Ticket) -> Option<Benefit> {
    order.part_of(ticket)?.places.member_terms_of(ticket.line)?.used()
}

impl Story {
    pub(super) fn add_scheme(&mut self, rng: &mut Rng) {
        let (waives_fees, has_free_companion) = (rng.one_in(2), rng.one_in(3));
        // The story's backups begin after the house has been set up.
        let log = self.house.office.fixture.log.take();
        self.house.office.set_scheme(FRIENDS, |scheme| {
            let benefits = &mut scheme.benefits;
            benefits.discount = Some(Discount::Share(u32::try_from(MEMBERS_RATE * 100).unwrap()));
            (benefits.waives_fees, benefits.has_free_companion) = (waives_fees, has_free_companion);
        });
        self.house.office.fixture.log = log;
    }

    /// Makes the hold a member's. Somebody who is none joins in the same order, and some members renew in it.
    pub(super) fn as_member(
        &mut self,
        customer: usize,
        hold: &mut PlaceHold,
        rng: &mut Rng,
    ) -> (u128, Option<NewMembership>) {
        let (id, now_ms) = (self.customer(customer), self.house.office.fixture.now_ms);
        let running = id.and_then(|id| self.house.state().running_memberships(id, now_ms).next()).map(|one| one.id);
        let new = (running.is_none() || rng.one_in(4)).then(|| NewMembership {
            id: MembershipId(self.house.office.next_id()),
            scheme: FRIENDS,
            is_gift: false,
            message: Added(None),
            starts_on_request: Added(Some(())),
        });
        *hold.beneficiary = Some(Beneficiary { customer: id, joining: new.as_ref().map(|new| new.scheme) }.into());
        (running.or(new.as_ref().map(|new| new.id)).unwrap().0, new)
    }

    /// How many of a customer's tickets for a date have a perk.
    fn uses(&self, customer: usize, date: usize, perk: Perk) -> usize {
        let own = self.bookings.iter().filter(|(_, booking)| customer == booking.customer);
        let count = |order: &Order| {
            let tickets =
                order.tickets.iter().filter(|one| one.is_paid_for()).filter_map(|one| self.tickets.get(&one.id));
            tickets.filter(|fair| fair.date == date && fair.perk() == Some(perk)).count()
        };
        own.map(|(id, _)| count(&self.house.office.latest(*id))).sum()
    }

    pub(super) fn uses_of_perks(&self, customer: usize, date: usize) -> [usize; 2] {
        [Perk::Companion, Perk::Discount].map(|perk| self.uses(customer, date, perk))
    }

    /// Gives a new hold's tickets their benefits. Where two would save the same to within rounding, either may get one.
    pub(super) fn enter_member(
        &self,
        (customer, membership): (usize, u128),
        [companions, discounts]: [usize; 2],
        order: &Order,
        fair: &mut [Fair],
    ) {
        let (benefits, date) = (&self.house.state().scheme(FRIENDS).unwrap().details.benefits, fair[0].date);
        // The tickets that an unpaid exchange is going to give take uses too.
        let unpaid = |benefit| {
            let own = self.bookings.iter().filter(|(_, booking)| booking.customer == customer);
            let orders = own.filter_map(|(id, _)| self.house.state().pending_exchange_order(*id));
            let parts = orders.flat_map(|one| one.parts.iter().chain(&one.exchange_order.as_ref().unwrap().retyped));
            let terms =
                parts.filter(|part| part.showtime == super::showtime(date)).flat_map(|part| part.places.member_terms());
            terms.filter(|(terms, _)| terms.used() == Some(benefit)).map(|(_, count)| count as usize).sum::<usize>()
        };
        let member = |perk: Option<Perk>| {
            Some(FairMember { membership, waives_fees: benefits.waives_fees, perk, is_used: perk.is_some() })
        };
        let paid = fair.iter().filter(|one| one.price() > 0).count();
        for (perk, benefit, most, uses) in [
            (Perk::Companion, Benefit::Companion, usize::from(benefits.has_free_companion && paid > 1), companions),
            (Perk::Discount, Benefit::Price, ALLOWANCE, discounts),
        ] {
            let saving = |one: &Fair| one.price() - Fair { member: member(Some(perk)), ..*one }.price();
            let left = most.saturating_sub(uses + unpaid(benefit));
            let mut open: Vec<_> =
                fair.iter_mut().zip(&order.tickets).filter(|(one, _)| one.member.is_none()).collect();
            open.retain(|(one, _)| saving(one) > 0);
            open.sort_by_key(|(one, ticket)| {
                Reverse(saving(one) + 2 * i64::from(used(order, ticket) == Some(benefit)))
            });
            open.into_iter().take(left).for_each(|(one, _)| one.member = member(Some(perk)));
        }
        // An amount off the order goes to the tickets that have no better benefit.
        let others: i64 = fair.iter().filter(|one| one.member.is_none()).map(|one| one.list).sum();
        for one in fair {
            if one.code == Some(Code::Fiver) && others > 0 {
                one.part_of_fiver = if one.member.is_none() { FIVER * one.list / others } else { 0 };
            }
            one.member = one.member.or(member(None));
        }
    }

    /// The memberships that have been refunded.
    pub(super) fn refunded_memberships(&self) -> Vec<u128> {
        let orders = self.bookings.keys().map(|id| self.house.office.latest(*id));
        let refunded = |order: &Order| -> Vec<_> {
            let is_back =
                |nth| order.refunds.iter().flat_map(|refund| refund.lines.iter().flatten()).any(|one| one.line == nth);
            order.memberships().filter(|(nth, _)| is_back(*nth)).map(|(_, sold)| sold.id.0).collect()
        };
        orders.flat_map(|order| refunded(&order)).collect()
    }

    /// Laws 1 and 2: an exchange adds no benefit, and keeps one on the same date. Elsewhere the allowance decides.
    pub(super) fn hand_on_member(
        &mut self,
        (order, ticket): (&Order, &Ticket),
        old: &Fair,
        new: &mut Fair,
        refunded: &[u128],
    ) {
        new.member.take_if(|member| refunded.contains(&member.membership));
        let (is_used, before) = (used(order, ticket).is_some(), *new);
        self.require(1, !is_used || new.member.is_some_and(|member| member.perk.is_some()), || {
            format!("{before:?} has gained a benefit")
        });
        let Some(member) = &mut new.member else { return self.leave_benefit_out_of_promise(old, new) };
        member.is_used = is_used;
        let with = Fair { member: Some(FairMember { is_used: true, ..*member }), ..before };
        let saves = with.price() + 2 < Fair { member: None, ..before }.price();
        let stays = old.perk() == Some(Perk::Discount)
            && old.date == before.date
            && order.exchanges().last().unwrap().tickets.len() == 1;
        self.require(2, is_used || !stays || !saves, || format!("{old:?} has lost its discount"));
        if !is_used {
            let promised = new.cap;
            self.leave_benefit_out_of_promise(old, new);
            // If a code saves as much, the benefit is unused although it may still apply.
            let either = |(least, most)| charged(order, ticket.id).clamp(least, most);
            new.cap = if saves { new.cap } else { promised.zip(new.cap).map(either) };
        }
    }

    fn leave_benefit_out_of_promise(&self, old: &Fair, new: &mut Fair) {
        let [with, without] =
            [old.member, new.member].map(|member| self.tariff.cost(&Fair { member, cap: None, ..*old }));
        new.cap = new.cap.map(|cap| cap + (without - with).max(0));
    }

    /// The least that a membership has saved, and on how many tickets.
    fn saved(&self, membership: MembershipId) -> (i64, i64) {
        let (mut saved, mut tickets) = (0, 0);
        for order in self.bookings.keys().map(|id| self.house.office.latest(*id)) {
            for ticket in order.tickets.iter().filter(|ticket| ticket.is_paid_for()) {
                let fair = self.tickets.get(&ticket.id);
                let Some(fair) = fair.filter(|one| one.member.is_some_and(|own| own.membership == membership.0)) else {
                    continue;
                };
                let is_plain = fair.code.is_none() && fair.cap.is_none();
                saved += if is_plain { Fair { member: None, ..*fair }.price() - fair.price() } else { 0 };
                tickets += 1;
            }
            let is_waived_by_it = |ticket: &Ticket| {
                let fair = self.tickets.get(&ticket.id).filter(|one| !one.has_no_fees && one.list > 0);
                fair.and_then(|one| one.member).is_some_and(|own| own.membership == membership.0 && own.waives_fees)
            };
            if order.tickets.iter().any(Ticket::is_paid_for) && order.tickets.iter().all(is_waived_by_it) {
                saved += self.tariff.order_fee;
            }
        }
        (saved, tickets)
    }

    /// Staff refund all that a withdrawal has set off, if there is one.
    fn refund_set_off(&mut self) -> Result<Option<OrderId>, Rejection> {
        let state = self.house.state();
        let found = state.terminations_of(SHOP).find(|one| state.set_off(one).is_some());
        let Some((id, order)) = found.and_then(|one| Some((one.id, one.order?))) else { return Ok(None) };
        let change = TerminationChange::RefundSetOff { refund: RefundId(self.house.office.next_id()), is_all: true };
        self.house
            .apply(CLERK, ChangeTermination { id, organization: Some(SHOP), change, expected_refund: Added(None) })?;
        let kept = self.house.office.latest(order).kept_for(ItemKind::Membership);
        self.require(4, kept == 0, || format!("{kept} of a membership is still kept"));
        Ok(Some(order))
    }

    /// Staff refund a membership, or its buyer withdraws from it.
    pub(super) fn refund_membership(&mut self, rng: &mut Rng) -> Result<Vec<OrderId>, Rejection> {
        if let Some(affected) = self.refund_set_off()? {
            return Ok(vec![affected]);
        }
        let running: Vec<_> = self
            .house
            .state()
            .memberships_of(SHOP, MembershipId(0))
            .filter(|one| !one.is_withdrawn())
            .cloned()
            .collect();
        let Some(membership) = running.get(rng.index(running.len())) else { return Ok(Vec::new()) };
        let MembershipOrigin::Order(id) = membership.origin else { panic!("{membership:?}") };
        let before = self.house.office.latest(id);
        let (line, _) = before.memberships().next().unwrap();
        let is_withdrawal = rng.one_in(2);
        if is_withdrawal {
            let notice = self.house.office.notice(id, Contract::Membership, None);
            self.house.apply(Actor::Buyer, notice)?;
        } else {
            let lines = Added(Some([LineQuantity { line, quantity: None }].into()));
            let request = RefundOrder { lines, ..self.house.refund_request(CLERK, id, &[]) };
            self.house.apply(CLERK, request)?;
        }
        let after = self.house.office.latest(id);
        if is_withdrawal && after.refunds.len() == before.refunds.len() {
            return Ok(Vec::new());
        }
        let (back, (saved, tickets)) = (after.refunded_amount() - before.refunded_amount(), self.saved(membership.id));
        let fair = (PRICE - if is_withdrawal { saved } else { 0 }).max(0);
        let is_fair =
            if is_withdrawal && tickets > 0 { (0..=fair + 4 * tickets).contains(&back) } else { back == fair };
        self.require(4, is_fair, || format!("{back} and not {fair} for a membership"));
        let has_ended = self.house.state().membership(membership.id).unwrap().is_withdrawn();
        self.require(7, has_ended, || "a refunded membership goes on".into());
        // It concerns all that the customer has booked.
        let customer = self.bookings[&id].customer;
        Ok(self.bookings.iter().filter(|(_, one)| one.customer == customer).map(|(id, _)| *id).collect())
    }

    pub(super) fn check_members(&mut self) {
        self.check_allowances();
        self.check_periods();
    }

    /// Law 2: members get the days that they have paid for.
    fn check_periods(&mut self) {
        for id in (0..CUSTOMERS).filter_map(|nth| self.customer(nth)).collect::<Vec<_>>() {
            let breach = periods::breach(self.house.state(), id, self.house.office.fixture.now_ms, &BTreeMap::new());
            self.require(2, breach.is_none(), || format!("{breach:?}"));
        }
    }

    /// Law 6.
    fn check_allowances(&mut self) {
        let mut counts = BTreeMap::<_, usize>::new();
        for (id, booking) in &self.bookings {
            let order = self.house.office.latest(*id);
            for ticket in order.tickets.iter().filter(|ticket| ticket.is_paid_for()) {
                let date = order.part_of(ticket).unwrap().showtime;
                used(&order, ticket)
                    .inspect(|benefit| *counts.entry((booking.customer, date, *benefit)).or_default() += 1);
            }
        }
        for ((.., benefit), count) in counts {
            let most = if benefit == Benefit::Price { ALLOWANCE } else { 1 };
            self.require(6, count <= most, || format!("{count} uses of {benefit:?}"));
        }
    }
}
