//! A membership as a line of an order. Its record follows that order, and stays in memory when the order is archived.

use std::sync::Arc;

use itertools::Itertools as _;
use serde::{Deserialize, Serialize};

use super::notices::{self, MemberNews};
use super::periods::Phase;
use super::uses::Allowances;
use super::{Membership, MembershipOrigin, MembershipState, benefits, schemes};
use crate::catalogue::prices::terms::MemberTerms;
use crate::command::rejection::{Conflict, Rejection, Resource, Violation};
use crate::command::{ActivateMembership, NewMembership, text};
use crate::customers::linking::{self, EnteredBy};
use crate::finance::money::Currency;
use crate::ids::{CustomerId, MembershipId, OrganizationId, SchemeId};
use crate::selling::holds::Hold;
use crate::selling::orders::draft::OrderDraft;
use crate::selling::orders::lines::{OrderLine, Product};
use crate::selling::orders::{Buyer, Order, OrderPart, OrderState, OrderStep, placing};
use crate::state::{Context, State};
use crate::{Added, limits, rules_version};

#[derive(Debug, Clone, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub struct SoldMembership {
    pub id: MembershipId,
    pub scheme: SchemeId,
    pub months: u16,
    /// It names nobody. The buyer passes on a link, with which the recipient activates it.
    pub is_gift: bool,
    /// The buyer's greeting to the recipient of a gift.
    pub message: Added<Box<str>, 12>,
    /// The buyer has asked for the benefits to start at once, knowing that a withdrawal sets off what they save.
    pub starts_on_request: Added<(), 12>,
}

pub(crate) fn lines(
    state: &State,
    (organization, currency): (OrganizationId, Currency),
    wanted: &[NewMembership],
    is_staff: bool,
) -> Result<Vec<OrderLine>, Rejection> {
    if !wanted.iter().filter(|one| !one.is_gift).map(|one| one.scheme).all_unique()
        || !wanted.iter().map(|one| one.id).all_unique()
    {
        return Err(Violation::MembershipTwice.into());
    }
    let line = |&NewMembership { id, scheme, is_gift, ref message, starts_on_request }: &NewMembership| {
        text::at_most("message", message.as_deref().unwrap_or_default(), limits::REASON_CHARS_MAX)?;
        let found = schemes::find(state, organization, scheme)?;
        let (price, details) = (found.price_for(is_staff)?, &found.details);
        if price.currency != currency {
            return Err(Violation::MixedCurrencies.into());
        } else if state.membership(id).is_some() {
            return Err(Conflict::MembershipIdTaken.into());
        }
        let product = Product::Membership(SoldMembership {
            id,
            scheme,
            months: details.months,
            is_gift,
            message: message.clone(),
            starts_on_request,
        });
        Ok(OrderLine {
            product,
            name: details.name.clone(),
            quantity: 1,
            price: price.amount,
            vat_rate: details.vat_rate,
        })
    };
    wanted.iter().map(line).collect()
}

/// Checks that an order buys the memberships that its holds are joining, and names them in the terms of its parts.
/// `buyer` is missing in a preview.
pub(crate) fn join(
    state: &State,
    (holds, lines): (&[Arc<Hold>], &[OrderLine]),
    buyer: Option<(OrganizationId, &Buyer, Option<CustomerId>)>,
    parts: &mut [OrderPart],
) -> Result<(), Rejection> {
    let own = || lines.iter().filter_map(OrderLine::membership).filter(|sold| !sold.is_gift);
    if !holds.iter().filter_map(|hold| hold.beneficiary().joining).all(|scheme| own().any(|sold| sold.scheme == scheme))
    {
        return Err(Violation::JoiningWithoutMembership.into());
    } else if own().next().is_none() {
        return Ok(());
    } else if buyer.is_some_and(|(_, buyer, named)| named.is_none() && !linking::is_identifiable(buyer)) {
        return Err(Violation::MemberWithoutContact.into());
    }
    for part in parts.iter_mut().filter(|part| part.places.has_member_terms()) {
        own().for_each(|sold| benefits::name_membership(&mut part.places, sold.scheme, sold.id));
    }
    let customer =
        buyer.and_then(|(organization, buyer, named)| named.or_else(|| linking::known(state, organization, buyer)));
    Allowances::new(state, customer).take(parts, |terms| own().any(|sold| terms.membership == Some(sold.id)))
}

/// Whether an order that joins would take from the allowance of somebody who is a member already. Anybody can type a
/// member's address, so only a hold for that customer shows that they are the buyer.
pub(crate) fn takes_from_member(state: &State, draft: &OrderDraft<'_>) -> bool {
    let Some(customer) = linking::known(state, draft.organization, draft.buyer) else { return false };
    let is_shared = |terms: MemberTerms| {
        terms.used().is_some()
            && state.running_memberships(customer, state.now_ms()).any(|one| one.scheme == terms.scheme)
    };
    let holds = draft.parts.iter().filter_map(|part| state.hold(part.hold));
    let unproven = holds.filter(|hold| hold.beneficiary().joining.is_some() && hold.beneficiary().customer.is_none());
    unproven.flat_map(|hold| hold.places.member_terms()).any(|(terms, _)| is_shared(terms))
}

/// Brings the memberships of an order into line with it. `former` is the customer that it has just been taken from.
pub(crate) fn follow_order(state: &mut State, cx: &mut Context, order: &Order, former: Option<CustomerId>) {
    let origin = MembershipOrigin::Order(order.id);
    for (nth, sold) in order.memberships() {
        let old = state.membership(sold.id).cloned();
        let customer = order.customer.filter(|_| !sold.is_gift);
        let mut new = old.as_deref().cloned().unwrap_or_else(|| Membership {
            customer,
            months: sold.months,
            visits: Added(state.scheme(sold.scheme).and_then(|scheme| *scheme.details.benefits.tickets_in_all)),
            language: order.buyer.language.clone(),
            ..Membership::new(sold.id, (order.organization, sold.scheme), origin)
        });
        // A restored order comes from the provider, whose account's owner could have named any membership.
        if new.origin != origin {
            continue;
        }
        // A buyer who joins a household becomes a customer only by paying.
        let has_joined = new.state == MembershipState::Pending && order.buyer.is_by_name.is_some();
        if customer.is_some() && (new.customer.is_some() || has_joined) && new.customer == former {
            new.customer = customer;
        }
        let is_restored = order.was_restored() && state.follows(rules_version::NAMED_LOSSES);
        let is_paid = order.state != OrderState::Pending;
        match (new.state, order.left_of_line(nth) > 0) {
            (MembershipState::Pending, false) => {
                state.memberships.all.remove(&mut cx.journal, sold.id);
                continue;
            }
            (MembershipState::Pending, true) if is_paid => match new.customer {
                Some(customer) => {
                    // A restored membership keeps its period.
                    let paid = order.history.iter().find(|(.., step)| is_restored && *step == OrderStep::Paid);
                    new.start(state, customer, paid.map_or(cx.now_ms, |(at_ms, ..)| *at_ms));
                    notices::notify(state, cx, &new, &order.buyer.email, MemberNews::Card);
                }
                None if !sold.is_gift && is_restored && order.is_buyer_erased() => {
                    new.state = MembershipState::Ended(cx.now_ms);
                }
                None => new.state = MembershipState::Gift,
            },
            (MembershipState::Refunded(_), _) | (_, true) => {}
            (_, false) => new.state = MembershipState::Refunded(cx.now_ms),
        }
        if old.as_deref() != Some(&new) {
            new.store(state, cx);
        }
    }
}

/// Starts a gift for the person who has been given its link.
pub(crate) fn activate(state: &mut State, cx: &mut Context, c: &ActivateMembership) -> Result<(), Rejection> {
    let found = state.membership(c.id).ok_or(Rejection::NotFound(Resource::Membership))?;
    let mut membership = Membership::clone(found);
    if membership.state != MembershipState::Gift {
        return Err(Conflict::GiftMembershipUsed.into());
    }
    placing::check_buyer(&c.member)?;
    placing::check_remote(&c.member, &crate::command::PayRest::Nothing)?;
    linking::check_room(state, membership.organization, &c.member)?;
    let customer = linking::link(state, cx, membership.organization, &c.member, EnteredBy::Guest);
    membership.start(state, customer.ok_or(Violation::MemberWithoutContact)?, cx.decided_ms());
    membership.language.clone_from(&c.member.language);
    notices::notify(state, cx, &membership, &c.member.email, MemberNews::Card);
    membership.store(state, cx);
    Ok(())
}

impl State {
    /// The memberships that an order has bought and that are not over.
    pub(crate) fn live_memberships<'a>(&'a self, order: &'a Order) -> impl Iterator<Item = (u16, &'a Arc<Membership>)> {
        let own = order.memberships().filter_map(|(line, sold)| Some((line, self.membership(sold.id)?)));
        own.filter(|(_, one)| match one.state {
            MembershipState::Active => self.phase(one, self.now_ms()) != Phase::Lapsed,
            MembershipState::Pending | MembershipState::Gift => true,
            MembershipState::Ended(_) | MembershipState::Refunded(_) => false,
        })
    }

    pub fn gift_message(&self, membership: &Membership) -> Option<&str> {
        let (_, sold) = self.order(membership.order()?)?.memberships().find(|(_, sold)| sold.id == membership.id)?;
        sold.message.as_deref()
    }
}
