//! Ends the links that were e-mailed to a customer and sends new ones: when they lose an address, or when staff ask.

use super::{Customer, CustomerDetails, find, update};
use crate::command::rejection::Rejection;
use crate::command::{LinksOf, ReplaceLinks, TransferHeldTicket, text};
use crate::finance::refunds;
use crate::identity::accounts::known_devices;
use crate::identity::audit::Action;
use crate::identity::audit::drafts::{Draft, entry};
use crate::ids::{CustomerId, OrganizationId};
use crate::messages::sale_alerts;
use crate::selling::door::{self, Holder};
use crate::selling::memberships::notices;
use crate::selling::orders::{Buyer, editing, link};
use crate::selling::packages::renewal::{rights, telling};
use crate::selling::waitlist::{Entry, joining};
use crate::state::{Context, State};
use crate::store::table::Stored as _;
use crate::{limits, rules_version};

/// Transfers the tickets to come that somebody was given to their new address, which gives each a new link and code.
pub(super) fn move_tickets(
    state: &mut State,
    cx: &mut Context,
    organization: Option<OrganizationId>,
    [old, new]: [&str; 2],
    is_theirs: impl Fn(&Holder) -> bool,
) {
    let own = state.tickets_transferred_to(old).filter(|(order, ticket)| {
        organization.is_none_or(|own| own == order.organization)
            && state.showtime_of(order, ticket).is_ok_and(|showtime| showtime.details.is_upcoming(cx.now_ms))
    });
    let transfers = own.filter_map(|(_, ticket)| {
        let name = ticket.holder.as_deref().filter(|holder| is_theirs(holder))?.name.clone();
        let holder = Holder { name, email: new.into() };
        Some(TransferHeldTicket { ticket: ticket.id, generation: ticket.generation, holder })
    });
    for transfer in transfers.take(limits::ORDERS_REWRITTEN_MAX).collect::<Vec<_>>() {
        // A ticket that has been used or refunded is refused, and needs no link.
        drop(door::transfer_held(state, cx, cx.actor, &transfer));
    }
}

fn replace_codes_and_cards(state: &mut State, cx: &mut Context, id: CustomerId) {
    for right in state.rights_of_customer(id).map(|right| right.id).collect::<Vec<_>>() {
        rights::replace_code(state, cx, right);
    }
    notices::send_cards(state, cx, id);
}

/// Runs when staff have edited a customer. A member's link ends by itself, because its token covers the address.
pub(super) fn follow_addresses(state: &mut State, cx: &mut Context, before: &Customer, after: &CustomerDetails) {
    if before.details.emails.is_empty() && !after.emails.is_empty() {
        telling::offer_by_email(state, cx, before.id);
    }
    let lost: Vec<_> = before.details.emails.iter().filter(|email| !after.has_email(email)).collect();
    if lost.is_empty() || !state.follows(rules_version::ONE_LINK) {
        return;
    }
    replace_codes_and_cards(state, cx, before.id);
    // What a teacher was given or has asked for is not the school's.
    let Some(new) = after.emails.first().filter(|_| !after.is_institution) else { return };
    for old in lost {
        let is_shared = state.customer_by_email(before.organization, old).is_some();
        let is_theirs = |holder: &Holder| !is_shared || before.details.has_name(&holder.name);
        move_tickets(state, cx, Some(before.organization), [old, new], is_theirs);
        if !is_shared {
            sale_alerts::move_address(state, cx, Some(before.organization), [old, new]);
        }
    }
}

/// Whoever reads a former address could otherwise still ask for a link to the orders that have it.
fn drop_former_addresses(state: &mut State, cx: &mut Context, customer: &Customer) {
    let former = state.former_emails(customer.id);
    let email = customer.details.emails.first().cloned().unwrap_or_default();
    let exposed = state
        .orders_in_memory_of_customer(customer.id)
        .filter(|order| former.iter().any(|old| text::is_same_address(old, &order.buyer.email)));
    let corrected = exposed.map(|order| (order.id, Buyer { email: email.clone(), ..order.buyer.clone() }));
    for (id, buyer) in corrected.collect::<Vec<_>>() {
        editing::reassign(state, cx, cx.actor, id, None, Some(buyer));
    }
}

fn replace_all(state: &mut State, cx: &mut Context, customer: &Customer) {
    for id in state.records_of_customer(customer.id).into_iter().map(|record| record.id).collect::<Vec<_>>() {
        update(state, cx, id, |record| {
            *record.maintenance.link_generation =
                Some(record.maintenance.link_generation.unwrap_or(0).saturating_add(1));
        });
    }
    replace_codes_and_cards(state, cx, customer.id);
    for id in state.orders_in_memory_of_customer(customer.id).map(|order| order.id).collect::<Vec<_>>() {
        link::replace(state, cx, id, false);
    }
    let entries = Entry::scan(state).filter(|(_, entry)| {
        entry.organization == customer.organization && customer.details.has_email(&entry.buyer.email)
    });
    for id in entries.map(|(id, _)| id).collect::<Vec<_>>() {
        joining::replace_link(state, cx, id);
    }
    for email in &customer.details.emails {
        move_tickets(state, cx, Some(customer.organization), [email, email], |_| true);
        known_devices::forget_for(state, cx, customer.organization, email);
    }
}

pub(crate) fn replace(state: &mut State, cx: &mut Context, c: &ReplaceLinks) -> Result<(), Rejection> {
    match c.of {
        LinksOf::Order(id) => {
            refunds::find(state, id, Some(c.organization))?;
            link::replace(state, cx, id, false);
        }
        LinksOf::SeatRight(id) => {
            rights::find(state, id, Some(c.organization))?;
            rights::replace_code(state, cx, id);
        }
        LinksOf::Customer(id) => {
            let customer = find(state, c.organization, id)?.clone();
            if state.follows(rules_version::FORMER_ADDRESSES) {
                state.require_in_memory(state.archive_keys_of_customer(id))?;
                drop_former_addresses(state, cx, &customer);
            }
            replace_all(state, cx, &customer);
        }
    }
    Ok(())
}

pub(crate) fn audit(c: &ReplaceLinks) -> Draft {
    match c.of {
        LinksOf::Order(id) => entry(c.organization, Action::LinksReplaced, id),
        LinksOf::SeatRight(id) => entry(c.organization, Action::LinksReplaced, id),
        LinksOf::Customer(id) => entry(c.organization, Action::LinksReplaced, id),
    }
}
