//! Gives upcoming orders, reservations and waitlist entries their buyer's new contact details, so that a cancellation
//! reaches them. Past orders stay as they were typed.

use std::collections::BTreeSet;
use std::sync::Arc;

use super::{Customer, CustomerDetails, editing, find, mailed_links, separating, update};
use crate::command::rejection::Rejection;
use crate::command::{Actor, EditCustomerAndBookings, text};
use crate::identity::accounts::User;
use crate::ids::CustomerId;
use crate::messages::contacts::{self, ContactId};
use crate::messages::sale_alerts;
use crate::selling::orders::{self, Buyer, Order, OrderStep};
use crate::selling::reservations::{self, Reservation};
use crate::selling::waitlist::{Entry, joining};
use crate::state::{Context, State};
use crate::store::table::Stored as _;
use crate::{limits, rules_version};

/// The bookings that change, each with its new buyer.
#[derive(Debug, Default)]
pub struct Updates {
    pub orders: Vec<(Arc<Order>, Buyer)>,
    pub reservations: Vec<(Arc<Reservation>, Buyer)>,
    pub entries: Vec<(Arc<Entry>, Buyer)>,
}

/// The address that takes the place of `email`, if it has been removed or is no longer the main one.
fn new_email<'a>(
    before: &CustomerDetails,
    after: &'a CustomerDetails,
    former: &[&str],
    email: &str,
) -> Option<&'a str> {
    let main = after.emails.first().filter(|_| after.emails != before.emails)?;
    if !after.has_email(email) && former.iter().any(|old| text::is_same_address(old, email)) {
        return Some(main);
    }
    if email.is_empty() {
        return (!before.has_email(main)).then_some(main);
    }
    let position = before.emails.iter().position(|own| text::is_same_address(own, email))?;
    if after.has_email(email) {
        // A school's addresses are those of different teachers, so their order says nothing about a booking.
        return (position == 0 && !after.is_institution && !text::is_same_address(main, email)).then_some(main);
    }
    let removed_earlier = before.emails.iter().take(position).filter(|own| !after.has_email(own)).count();
    let mut added = after.emails.iter().filter(|own| !before.has_email(own));
    Some(added.nth(removed_earlier).unwrap_or(main))
}

fn corrected(before: &CustomerDetails, after: &CustomerDetails, former: &[&str], buyer: &Buyer) -> Buyer {
    let mut buyer = buyer.clone();
    if buyer.name == before.name && !after.name.is_empty() {
        buyer.name.clone_from(&after.name);
    }
    if let Some(email) = new_email(before, after, former, &buyer.email) {
        buyer.email = email.into();
    }
    let numbers = super::phone_numbers(&before.phone);
    let typed = super::phone_numbers(buyer.phone.as_deref().unwrap_or_default());
    let was_own = typed.iter().all(|one| numbers.iter().any(|own| own.ends_with(one) || one.ends_with(own)));
    // A teacher's own number stays when that of the school changes.
    if after.phone != before.phone && (was_own || !(after.is_institution || after.phone.is_empty())) {
        buyer.phone = Some(after.phone.clone()).filter(|phone| !phone.is_empty());
    }
    buyer
}

impl State {
    /// Whether a buyer can still expect news: of a performance to come, a membership, or money that is owed either way.
    fn expects_news(&self, order: &Order, now_ms: u64) -> bool {
        let mut showtimes = order.each_showtime().filter_map(|id| self.showtime(id));
        (order.place_state().is_some() && showtimes.any(|showtime| showtime.details.is_upcoming(now_ms)))
            || (self.follows(rules_version::ONE_LINK) && self.live_memberships(order).next().is_some())
            || self.owed_to_buyer(order) > 0
            || self.unpaid(order.organization, order.id) > 0
    }

    fn updates<'a>(
        &'a self,
        orders: impl Iterator<Item = &'a Arc<Order>>,
        reservations: impl Iterator<Item = &'a Arc<Reservation>>,
        is_own: impl Fn(&Entry) -> bool,
        correct: impl Fn(&Buyer) -> Buyer,
        now_ms: u64,
    ) -> Updates {
        let changed = |buyer: &Buyer| Some(correct(buyer)).filter(|new| new != buyer);
        let orders = orders.filter(|order| self.expects_news(order, now_ms));
        let entries = Entry::scan(self).map(|(_, entry)| entry).filter(|entry| entry.state.is_open() && is_own(entry));
        // An address has only one place on a waitlist.
        let mut taken = BTreeSet::new();
        let mut is_free = |entry: &Entry, email: &str| {
            self.waitlists.of_address(entry.showtime, email).is_none_or(|other| other.id == entry.id)
                && taken.insert((entry.showtime, text::address_key(email)))
        };
        let entries = entries.filter_map(|entry| Some((entry.clone(), changed(&entry.buyer)?)));
        Updates {
            orders: orders.filter_map(|order| Some((order.clone(), changed(&order.buyer)?))).collect(),
            reservations: reservations.filter_map(|one| Some((one.clone(), changed(&one.buyer)?))).collect(),
            entries: entries.filter(|(entry, buyer)| is_free(entry, &buyer.email)).collect(),
        }
    }

    /// What changes in a customer's bookings if it gets these details.
    pub fn booking_updates(&self, customer: &Customer, after: &CustomerDetails, now_ms: u64) -> Updates {
        let (before, former) = (&customer.details, self.former_emails(customer.id));
        let is_own =
            |email: &str| before.has_email(email) || former.iter().any(|old| text::is_same_address(old, email));
        self.updates(
            self.orders_in_memory_of_customer(customer.id),
            self.reservations_of_customer(customer.id),
            |Entry { organization, buyer, .. }| {
                *organization == customer.organization
                    && is_own(&buyer.email)
                    && (before.has_name(&buyer.name) || !self.is_or_was_housemates(customer, &buyer.email))
            },
            |buyer| corrected(before, after, &former, buyer),
            now_ms,
        )
    }
}

fn apply(state: &mut State, cx: &mut Context, updates: Updates, actor: Actor) {
    for (order, buyer) in updates.orders {
        orders::change(state, cx, order.id, |order, now_ms| {
            order.buyer = buyer;
            orders::add_step(order, now_ms, actor, OrderStep::BuyerChanged);
        });
        orders::link::follow_address(state, cx, &order);
    }
    for (reservation, buyer) in updates.reservations {
        reservations::reassign(state, cx, reservation.hold, None, Some(buyer));
    }
    for (entry, buyer) in updates.entries {
        let has_moved = !text::is_same_address(&entry.buyer.email, &buyer.email);
        joining::change(state, cx, entry.id, |entry| entry.buyer = buyer);
        if has_moved && state.follows(rules_version::ONE_LINK) {
            joining::replace_link(state, cx, entry.id);
        }
    }
}

impl Updates {
    /// The orders and waitlist entries that get another phone number.
    pub fn with_new_phone(&self) -> impl Iterator<Item = ContactId> {
        let orders = self.orders.iter().filter(|(order, buyer)| order.buyer.phone != buyer.phone);
        let entries = self.entries.iter().filter(|(entry, buyer)| entry.buyer.phone != buyer.phone);
        orders.map(|(order, _)| ContactId::Order(order.id)).chain(entries.map(|(entry, _)| ContactId::Entry(entry.id)))
    }
}

pub(crate) fn edit(
    state: &mut State,
    cx: &mut Context,
    actor: Actor,
    c: &EditCustomerAndBookings,
) -> Result<(), Rejection> {
    let customer = find(state, c.organization, c.id)?.clone();
    c.sms_phones.iter().try_for_each(|(_, phone)| contacts::updates::check_phone(phone))?;
    let updates = state.booking_updates(&customer, &c.details, cx.now_ms);
    editing::edit(state, cx, &customer, c.expected, &c.details)?;
    for id in updates.with_new_phone() {
        let phone = c.sms_phones.iter().find(|(of, _)| *of == id).map_or("", |(_, phone)| phone);
        contacts::updates::redirect(state, cx, id, phone)?;
    }
    apply(state, cx, updates, actor);
    for id in state.records_of_customer(c.id).into_iter().skip(1).map(|record| record.id).collect::<Vec<_>>() {
        update(state, cx, id, |record| {
            if let Some(merge) = &mut record.maintenance.merged {
                *merge.has_updated_bookings = Some(());
            }
        });
    }
    Ok(())
}

/// Takes the other person's details off the bookings that each of two had before their merge, which has been undone.
/// Staff decide about later ones (see `separating`).
pub(super) fn separate(state: &mut State, cx: &mut Context, ids: [CustomerId; 2], merged_at_ms: u64) {
    let [Some(first), Some(second)] = ids.map(|id| state.customer_record(id).cloned()) else { return };
    for (own, other) in [(&first, &second), (&second, &first)] {
        let right =
            |buyer: &Buyer| Some(separating::corrected(buyer, &own.details, &other.details)).filter(|new| new != buyer);
        let was_changed = |order: &&Arc<Order>| {
            let mut steps = order.history.iter().filter(|(at_ms, ..)| *at_ms >= merged_at_ms);
            order.placed_at_ms < merged_at_ms && steps.any(|(.., step)| *step == OrderStep::BuyerChanged)
        };
        let changed = state.orders_in_memory_of_customer(own.id).filter(was_changed);
        for (id, buyer) in changed.filter_map(|order| Some((order.id, right(&order.buyer)?))).collect::<Vec<_>>() {
            orders::editing::reassign(state, cx, cx.actor, id, None, Some(buyer));
        }
        let earlier = state.reservations_of_customer(own.id).filter(|one| one.created_at_ms < merged_at_ms);
        for (hold, buyer) in earlier.filter_map(|one| Some((one.hold, right(&one.buyer)?))).collect::<Vec<_>>() {
            reservations::reassign(state, cx, hold, None, Some(buyer));
        }
    }
}

/// Runs when the owner of an account has confirmed a new address. `user` still has the old one. Changes a bounded
/// number of orders, and returns false if some are left.
pub(crate) fn follow_account(state: &mut State, cx: &mut Context, user: &User, email: &str) -> bool {
    if !state.follows(rules_version::UPDATED_BOOKINGS) {
        return true;
    }
    let is_old = |buyer: &Buyer| text::is_same_address(&buyer.email, &user.email);
    let mut updates = state.updates(
        state.orders_of_user(user).filter(|order| is_old(&order.buyer)),
        Reservation::scan(state).map(|(_, reservation)| reservation).filter(|one| is_old(&one.buyer)),
        |entry| is_old(&entry.buyer),
        |buyer| Buyer { email: email.into(), ..buyer.clone() },
        cx.now_ms,
    );
    let is_all = updates.orders.len() <= limits::ORDERS_REWRITTEN_MAX;
    updates.orders.truncate(limits::ORDERS_REWRITTEN_MAX);
    apply(state, cx, updates, Actor::User(user.id));
    if is_all && state.follows(rules_version::ONE_LINK) {
        mailed_links::move_tickets(state, cx, None, [&user.email, email], |_| true);
        sale_alerts::move_address(state, cx, None, [&user.email, email]);
    }
    is_all
}
