//! Memberships as JSON: in full, and as the badge that the desk and the door show.

use booking::State;
use booking::ids::{CustomerId, MembershipId, OrderId, SchemeId, ShowtimeId};
use booking::limits::DAY_MS;
use booking::selling::memberships::{Membership, MembershipOrigin, MembershipState};
use booking::selling::orders::{Order, Ticket};
use jiff::Timestamp;
use jiff::civil::Date;
use jiff::tz::Offset;
use serde::Serialize;
use utoipa::ToSchema;

use crate::http::problem::Problem;
use crate::json::time::Time;

/// The last day of a period that ends at midnight in UTC.
fn last_day(ends_at_ms: u64) -> Option<String> {
    let last = Timestamp::from_millisecond(i64::try_from(ends_at_ms.checked_sub(1)?).ok()?).ok()?;
    Some(Offset::UTC.to_datetime(last).date().to_string())
}

/// The midnight in UTC that ends a day.
pub(super) fn end_of_day(text: &str) -> Result<u64, Problem> {
    let start = text.trim().parse::<Date>().ok().and_then(|day| Offset::UTC.to_timestamp(day.into()).ok());
    let start_ms = start.and_then(|start| u64::try_from(start.as_millisecond()).ok());
    let wrong = || Problem::malformed("body", "/valid_until", "expected a date such as 2027-12-31");
    start_ms.map(|ms| ms + DAY_MS).ok_or_else(wrong)
}

#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, ToSchema)]
#[serde(rename_all = "snake_case")]
#[schema(as = MembershipState)]
enum StateJson {
    Pending,
    Gift,
    Upcoming,
    Active,
    Lapsed,
    Ended,
    Refunded,
}

#[derive(Debug, Serialize, ToSchema)]
#[schema(as = MembershipUse)]
struct UseJson {
    #[schema(value_type = String)]
    showtime: ShowtimeId,
    title: String,
    starts_at: Time,
    zone: String,
    tickets: u32,
}

#[derive(Debug, Serialize, ToSchema)]
#[schema(as = CustomerMembership)]
pub(crate) struct MembershipJson {
    #[schema(value_type = String)]
    id: MembershipId,
    #[schema(value_type = String)]
    scheme: SchemeId,
    scheme_name: String,
    /// `pending` until its order is paid, `gift` until somebody activates it, and `upcoming` for a renewal that has not
    /// begun.
    state: StateJson,
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(value_type = Option<String>)]
    customer: Option<CustomerId>,
    /// Of the customer.
    name: String,
    /// On the card; empty until it has been started.
    number: String,
    #[serde(skip_serializing_if = "Option::is_none")]
    starts_at: Option<Time>,
    /// Its last day, which ends at midnight in UTC.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(format = Date)]
    valid_until: Option<String>,
    /// Whether the customer has a later one in the same scheme.
    renewed: bool,
    /// `order`, `staff` or `import`.
    origin: &'static str,
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(value_type = Option<String>)]
    order: Option<OrderId>,
    /// The tickets that have its benefits, held ones too, until their orders are archived.
    uses: Vec<UseJson>,
}

impl MembershipJson {
    pub(crate) fn new(state: &State, membership: &Membership, now_ms: u64) -> Self {
        let customer = membership.customer.and_then(|id| state.customer(id));
        let used = |(id, tickets)| {
            let showtime = state.showtime(id)?;
            let (title, details) = (state.event(showtime.event)?.details.title.to_string(), &showtime.details);
            Some(UseJson {
                showtime: id,
                title,
                starts_at: Time(details.starts_at_ms),
                zone: details.zone.to_string(),
                tickets,
            })
        };
        let (origin, order) = match membership.origin {
            MembershipOrigin::Order(order) => ("order", Some(order)),
            MembershipOrigin::Staff => ("staff", None),
            MembershipOrigin::Import => ("import", None),
        };
        Self {
            id: membership.id,
            scheme: membership.scheme,
            scheme_name: state.scheme_name(membership.scheme).to_owned(),
            state: StateJson::of(membership, now_ms),
            customer: customer.map(|customer| customer.id),
            name: customer.map(|customer| customer.details.name.to_string()).unwrap_or_default(),
            number: membership.number.to_string(),
            starts_at: (membership.ends_at_ms > 0).then_some(Time(membership.starts_at_ms)),
            valid_until: last_day(membership.ends_at_ms),
            renewed: state.is_renewed(membership),
            origin,
            order,
            uses: state.uses_of_membership(membership.id).into_iter().filter_map(used).collect(),
        }
    }
}

impl StateJson {
    const fn of(membership: &Membership, now_ms: u64) -> Self {
        match membership.state {
            MembershipState::Pending => Self::Pending,
            MembershipState::Gift => Self::Gift,
            MembershipState::Active if now_ms < membership.starts_at_ms => Self::Upcoming,
            MembershipState::Active if now_ms < membership.ends_at_ms => Self::Active,
            MembershipState::Active => Self::Lapsed,
            MembershipState::Ended(_) => Self::Ended,
            MembershipState::Refunded(_) => Self::Refunded,
        }
    }
}

/// A scheme that a customer is in now.
#[derive(Debug, Serialize, ToSchema)]
#[schema(as = MemberBadge)]
pub(crate) struct BadgeJson {
    #[schema(value_type = String)]
    scheme: SchemeId,
    name: String,
    number: String,
    /// With any renewal.
    #[schema(format = Date)]
    valid_until: String,
}

impl BadgeJson {
    pub(crate) fn of_customer(state: &State, customer: CustomerId, now_ms: u64) -> Vec<Self> {
        let badge = |running: &std::sync::Arc<Membership>| {
            let valid_until = last_day(state.last_membership(customer, running.scheme)?.ends_at_ms)?;
            let name = state.scheme_name(running.scheme).to_owned();
            Some(Self { scheme: running.scheme, name, number: running.number.to_string(), valid_until })
        };
        let mut all: Vec<_> = state.running_memberships(customer, now_ms).filter_map(badge).collect();
        all.sort_by_key(|badge| badge.scheme);
        all.dedup_by_key(|badge| badge.scheme);
        all
    }
}

/// The names of the schemes that the door shows with a ticket: the one whose terms it has and, unless it was passed on,
/// those that its buyer is in.
pub(crate) fn door_badges(state: &State, order: &Order, ticket: &Ticket) -> Vec<String> {
    let buyer = order.customer.filter(|_| ticket.holder.is_none());
    let own = buyer.into_iter().flat_map(|id| state.running_memberships(id, state.now_ms())).map(|one| one.scheme);
    let of_terms =
        order.part_of(ticket).and_then(|part| part.places.member_terms_of(ticket.line)).map(|terms| terms.scheme);
    let schemes: std::collections::BTreeSet<_> = own.chain(of_terms).collect();
    schemes.into_iter().map(|id| state.scheme_name(id).to_owned()).filter(|name| !name.is_empty()).collect()
}

/// What an order's line says about its membership.
#[derive(Debug, Serialize, ToSchema)]
#[schema(as = BoughtMembership)]
pub(crate) struct BoughtMembershipJson {
    #[schema(value_type = String)]
    pub(crate) scheme: SchemeId,
    pub(crate) months: u16,
    pub(crate) gift: bool,
    /// Only in an order.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(value_type = Option<String>)]
    pub(crate) id: Option<MembershipId>,
    /// Only for a gift in an order: whether it can be activated now.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub(crate) gift_open: Option<bool>,
    /// Until a gift has been activated: the link that does it. Staff and programs see it only with the scope `sell`.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub(crate) gift_url: Option<String>,
}
