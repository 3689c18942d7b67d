//! The e-mails to members. Each has a link that proves to the shop who its reader is.

use serde::{Deserialize, Serialize};

use super::{Membership, MembershipState, NextStep};
use crate::command::rejection::Rejection;
use crate::command::{SendMemberLink, text};
use crate::identity::accounts::check_email;
use crate::ids::{CustomerId, MembershipId, MessageId, OrganizationId, ShowtimeId};
use crate::limits;
use crate::messages::{self, Message, MessageKind};
use crate::state::{Context, State};

/// Append-only.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub enum MemberNews {
    Card,
    Reminder,
    /// Somebody has asked for the link, perhaps on the way to a showtime.
    Link(Option<ShowtimeId>),
}

#[derive(Debug, Clone, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub struct MemberMessage {
    pub organization: OrganizationId,
    pub customer: CustomerId,
    /// `None` for a link.
    pub membership: Option<MembershipId>,
    pub news: MemberNews,
    pub language: Option<Box<str>>,
}

/// Writes to `preferred` if that is one of the member's addresses, and otherwise to their first.
pub(super) fn notify(state: &mut State, cx: &mut Context, membership: &Membership, preferred: &str, news: MemberNews) {
    let Some(customer) = membership.customer.and_then(|id| state.customer(id)) else { return };
    let emails = &customer.details.emails;
    let to = emails.iter().find(|own| text::is_same_address(own, preferred)).or_else(|| emails.first());
    let to = to.cloned().unwrap_or_default();
    let message = MemberMessage {
        organization: membership.organization,
        customer: customer.id,
        membership: Some(membership.id),
        news,
        language: membership.language.clone(),
    };
    messages::enqueue(state, cx, &to, MessageKind::Member(message.into()));
}

fn member_of(message: &Message) -> Option<&MemberMessage> {
    if let MessageKind::Member(about) = &message.kind { Some(about) } else { None }
}

/// The reply does not reveal whether the address is that of a member or a subscriber.
pub(crate) fn send_link(state: &mut State, cx: &mut Context, c: &SendMemberLink) -> Result<(), Rejection> {
    check_email("email", &c.email)?;
    text::at_most("language", c.language.as_deref().unwrap_or_default(), limits::LABEL_CHARS_MAX)?;
    let is_entitled = |id: &CustomerId| {
        state.memberships_of_customer(*id).any(|one| one.state == MembershipState::Active)
            || state.season_tickets_of_customer(*id).next().is_some()
    };
    let customers = state.customers_by_email(c.organization, &c.email).map(|found| found.id);
    for customer in customers.filter(is_entitled).collect::<Vec<_>>() {
        send_link_to(state, cx, c, customer);
    }
    Ok(())
}

fn send_link_to(state: &mut State, cx: &mut Context, c: &SendMemberLink, customer: CustomerId) {
    let since_ms = cx.now_ms.saturating_sub(limits::ORDER_LOOKUP_WINDOW_MS);
    let recent = state.messages_before(None).take(limits::MEMBER_LINKS_SCANNED_MAX);
    let recent = recent.take_while(|message| message.created_at_ms > since_ms).filter_map(|message| member_of(message));
    if recent.filter(|about| about.customer == customer && about.membership.is_none()).count()
        < limits::ORDER_LOOKUPS_MAX
    {
        let (news, language) = (MemberNews::Link(c.showtime), c.language.clone());
        let message = MemberMessage { organization: c.organization, customer, membership: None, news, language };
        messages::enqueue(state, cx, &c.email, MessageKind::Member(message.into()));
    }
}

/// Sends the card of each scheme that a customer is in, which has their link.
pub(crate) fn send_cards(state: &mut State, cx: &mut Context, customer: CustomerId) {
    for membership in state.running_memberships(customer, cx.now_ms).cloned().collect::<Vec<_>>() {
        notify(state, cx, &membership, "", MemberNews::Card);
    }
}

/// Scans the outbox, which [`limits::MESSAGES_MAX`] bounds.
pub(crate) fn remove_messages(state: &mut State, cx: &mut Context, customer: CustomerId) {
    let is_theirs = |about: &MemberMessage| state.customer(about.customer).is_some_and(|found| found.id == customer);
    let theirs = state.messages_from(MessageId(0)).filter(|message| member_of(message).is_some_and(is_theirs));
    for id in theirs.map(|message| message.id).collect::<Vec<_>>() {
        messages::remove(state, cx, id);
    }
}

/// One that is cancelled runs to its end, and the member is not asked to renew.
pub(crate) fn set_cancelled(state: &mut State, cx: &mut Context, id: MembershipId, is_cancelled: bool) {
    state.memberships.all.update(&mut cx.journal, id, |one| *one.is_cancelled = is_cancelled.then_some(()));
}

/// After a restore, a membership may have been renewed without this cluster knowing it yet.
pub(crate) fn next_ms(state: &State) -> Option<u64> {
    state.memberships.all.index().due.first().map(|((due_ms, _), ())| *due_ms).filter(|_| !state.are_sales_closed())
}

/// Reminds members who could renew, and lets go of the customers whose memberships lapsed long ago.
pub(crate) fn tick(state: &mut State, cx: &mut Context) {
    for _ in 0..limits::MEMBERSHIPS_PER_TICK_MAX {
        let first = state.memberships.all.index().due.first().and_then(|((_, id), ())| state.membership(*id));
        let Some(found) = first.filter(|_| next_ms(state).is_some_and(|due_ms| due_ms <= cx.now_ms)) else { return };
        let mut membership = Membership::clone(found);
        if membership.next_step == Some(NextStep::Reminder) && !membership.is_withdrawn() {
            let can_renew = state.scheme(membership.scheme).is_some_and(|scheme| scheme.is_sold_online())
                && membership.is_cancelled.is_none();
            if can_renew && state.is_running(&membership, cx.now_ms) && !state.is_renewed(&membership) {
                notify(state, cx, &membership, "", MemberNews::Reminder);
            }
            membership.next_step = Some(NextStep::Release);
        } else {
            membership.next_step = None;
            cx.customers_left.extend(membership.customer);
        }
        membership.put(state, cx);
    }
}
