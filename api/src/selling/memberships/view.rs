//! Memberships as JSON: in full, and as the badge that the desk and the door show.

use booking::State;
use booking::ids::{CustomerId, MembershipId, OrderId, SchemeId, ShowtimeId};
use booking::limits::DAY_MS;
use booking::selling::memberships::periods::Phase;
use booking::selling::memberships::{Membership, MembershipOrigin, MembershipState};
use booking::selling::orders::{Order, Ticket};
use documents::qr::QrMatrix;
use documents::time;
use jiff::civil::Date;
use jiff::tz::{Offset, TimeZone};
use serde::Serialize;
use utoipa::ToSchema;

use crate::finance::books::accounting::zone_of;
use crate::http::problem::Problem;
use crate::json::time::Time;

fn day(house_ms: u64) -> String {
    time::date_of(house_ms, &TimeZone::UTC).to_string()
}

/// When a membership begins, in Unix ms.
fn starts_at_ms(state: &State, membership: &Membership) -> u64 {
    let in_zone = || {
        let at_house = Offset::UTC.to_datetime(time::timestamp(membership.starts_at_ms));
        u64::try_from(zone_of(state, membership.organization).to_timestamp(at_house).ok()?.as_millisecond()).ok()
    };
    membership.period.and_then(|_| in_zone()).unwrap_or(membership.starts_at_ms)
}

/// The midnight that ends a day, in house time.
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
    /// Its first day. A period moves when an earlier one in the same scheme is refunded, ended, changed or merged.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(format = Date)]
    valid_from: Option<String>,
    /// Its last day, which ends at midnight in the time zone of the accounting settings.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(format = Date)]
    valid_until: Option<String>,
    /// Whether the customer has a later one in the same scheme.
    renewed: bool,
    /// Whether the member has given notice for its end, and has not joined again.
    cancelled: bool,
    /// `order`, `staff` or `import`.
    origin: &'static str,
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(value_type = Option<String>)]
    order: Option<OrderId>,
    /// The tickets that have its benefits, held ones too, until their orders are archived.
    uses: Vec<UseJson>,
    /// Only for a visit card: its tickets in all, and those that are neither held nor sold.
    #[serde(skip_serializing_if = "Option::is_none")]
    visits: Option<u32>,
    #[serde(skip_serializing_if = "Option::is_none")]
    visits_left: Option<u32>,
    /// The number as a QR code, in SVG. Not in lists, apart from a member's own.
    #[serde(skip_serializing_if = "Option::is_none")]
    qr_svg: Option<String>,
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
            state: StateJson::of(membership.state, state.phase(membership, now_ms)),
            customer: customer.map(|customer| customer.id),
            name: customer.map_or_default(|customer| customer.details.name.to_string()),
            number: membership.number.to_string(),
            starts_at: (membership.ends_at_ms > 0).then(|| Time(starts_at_ms(state, membership))),
            valid_from: membership.days_ms().map(|[first_ms, _]| day(first_ms)),
            valid_until: membership.days_ms().map(|[_, last_ms]| day(last_ms)),
            renewed: state.is_renewed(membership),
            cancelled: membership.is_cancelled.is_some() && !state.is_renewed(membership),
            origin,
            order,
            uses: state.uses_of_membership(membership.id).into_iter().filter_map(used).collect(),
            visits: *membership.visits,
            visits_left: state.visits_left(membership),
            qr_svg: None,
        }
    }

    pub(super) fn with_qr_svg(self) -> Self {
        let code = Some(self.number.as_str()).filter(|number| !number.is_empty()).and_then(QrMatrix::encode);
        Self { qr_svg: code.map(|matrix| matrix.svg()), ..self }
    }
}

impl StateJson {
    const fn of(state: MembershipState, phase: Phase) -> Self {
        match (state, phase) {
            (MembershipState::Pending, _) => Self::Pending,
            (MembershipState::Gift, _) => Self::Gift,
            (MembershipState::Active, Phase::Upcoming) => Self::Upcoming,
            (MembershipState::Active, Phase::Running) => Self::Active,
            (MembershipState::Active, Phase::Lapsed) => Self::Lapsed,
            (MembershipState::Ended(_), _) => Self::Ended,
            (MembershipState::Refunded(_), _) => Self::Refunded,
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
    /// Only for visit cards: what is left of all that are running.
    #[serde(skip_serializing_if = "Option::is_none")]
    visits_left: Option<u32>,
}

impl BadgeJson {
    pub(crate) fn of_customer(state: &State, customer: CustomerId, now_ms: u64) -> Vec<Self> {
        let badge = |running: &std::sync::Arc<Membership>| {
            let [_, valid_until] = state.last_membership(customer, running.scheme)?.days_ms()?.map(day);
            let name = state.scheme_name(running.scheme).to_owned();
            let cards = state.running_memberships(customer, now_ms).filter(|one| one.scheme == running.scheme);
            let visits_left = cards.map(|card| state.visits_left(card)).sum();
            Some(Self { scheme: running.scheme, name, number: running.number.to_string(), valid_until, visits_left })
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
    /// The buyer's greeting to the recipient of a gift.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub(crate) message: Option<String>,
}
