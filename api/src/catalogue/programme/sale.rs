//! Whether a visitor can book a showtime, and what they would need otherwise. The shop, the widget, the pre-rendered
//! pages and schema.org only put this into words.

use booking::State;
use booking::catalogue::prices::{PriceTier, TicketType};
use booking::catalogue::{EventState, Showtime, ShowtimeState};
use booking::ids::SchemeId;
use booking::limits::DAY_MS;
use booking::selling::inventory::PlaceState;
use serde::Serialize;
use utoipa::ToSchema;

use super::tickets::{TicketsLeft, TicketsStatus};
use crate::app::App;
use crate::finance::merchants::method;
use crate::json::time::Time;
use crate::selling::availability::tier_counts;

/// Places can be held while it is `open`, `few` (less than a tenth is left) or `box_office` (tickets cannot be paid for
/// online, except with a gift voucher). Sales open later if it is `not_yet`, or `presale`, which is open for others.
/// With `members_only` and `code_only`, every ticket type is hidden. With `holders_only`, the visitor is not among the
/// showtime's `only_for`. `paused` is for all showtimes, after a restore or while the date is in doubt. `closed`
/// becomes `over` when the showtime has ended too.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, ToSchema)]
#[serde(rename_all = "snake_case")]
pub(crate) enum SaleStatus {
    Open,
    Few,
    BoxOffice,
    MembersOnly,
    CodeOnly,
    Presale,
    NotYet,
    Paused,
    SoldOut,
    Closed,
    Postponed,
    Cancelled,
    Over,
    HoldersOnly,
}

impl SaleStatus {
    /// Whether sales are open, or will be.
    pub(crate) const fn has_sale(self) -> bool {
        !matches!(self, Self::Closed | Self::Postponed | Self::Cancelled | Self::Over)
    }

    /// The date with the lowest rank is advertised for its event, as in `ui/src/domain/showtimes/sale-status.ts`.
    const fn rank(self) -> u8 {
        match self {
            Self::Open | Self::Few => 0,
            Self::BoxOffice => 1,
            Self::MembersOnly | Self::HoldersOnly | Self::CodeOnly | Self::Presale | Self::NotYet | Self::Paused => 2,
            Self::SoldOut => 3,
            Self::Closed | Self::Postponed | Self::Cancelled | Self::Over => 4,
        }
    }
}

#[derive(Debug, Clone, Copy, Serialize, ToSchema)]
pub(crate) struct SaleChange {
    at: Time,
    status: SaleStatus,
}

/// Whether a visitor can book. For a draft event, it is as if the event were published.
#[derive(Debug, Clone, Serialize, ToSchema)]
pub(crate) struct Sale {
    pub(crate) status: SaleStatus,
    /// With `not_yet` and `presale`: when this visitor can book.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub(crate) opens_at: Option<Time>,
    /// Absent unless sales are open, or will be.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub(crate) closes_at: Option<Time>,
    /// With `members_only`: the membership schemes that have tickets.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    #[schema(value_type = Vec<String>)]
    schemes: Vec<SchemeId>,
    /// If a bank transfer is the only way to pay online: how many days before the start `box_office` begins.
    #[serde(skip_serializing_if = "Option::is_none")]
    transfer_days: Option<u16>,
    /// How the status changes with time alone, earliest first, so that an open page need not ask again.
    later: Vec<SaleChange>,
}

/// What a visitor has beyond everybody else, by a membership, a subscription or a promo code.
#[derive(Clone, Copy)]
pub(crate) struct Privileges<'a> {
    pub(crate) presale_from_ms: Option<u64>,
    pub(crate) sees_type: &'a dyn Fn(&PriceTier, &TicketType) -> bool,
    pub(crate) has_blocked_places: bool,
    /// Whether they are among those whom the showtime is only for.
    pub(crate) is_holder: bool,
}

impl Sale {
    /// For a visitor without privileges.
    pub(crate) fn public(app: &App, state: &State, showtime: &Showtime, tickets: TicketsLeft, now_ms: u64) -> Self {
        let sees_type = &|_: &PriceTier, ticket_type: &TicketType| !ticket_type.hidden;
        let privileges = Privileges { presale_from_ms: None, sees_type, has_blocked_places: false, is_holder: false };
        Self::new(app, state, showtime, tickets, privileges, now_ms)
    }

    pub(crate) fn of_visitor(app: &App, state: &State, showtime: &Showtime, privileges: Privileges<'_>) -> Self {
        let now_ms = app.now_ms();
        Self::new(app, state, showtime, TicketsLeft::of_showtime(state, showtime, now_ms), privileges, now_ms)
    }

    fn new(
        app: &App,
        state: &State,
        showtime: &Showtime,
        tickets: TicketsLeft,
        privileges: Privileges<'_>,
        now_ms: u64,
    ) -> Self {
        let details = &showtime.details;
        let (stock, schemes) = stock(state, showtime, tickets, privileges);
        let needs_transfer =
            details.prices.costs_money() && method::online(app, state, showtime.organization).is_none();
        let account = state.offered_bank_account(showtime.organization).filter(|one| one.currency == details.currency);
        let transfer_days =
            account.filter(|_| needs_transfer).map(|one| u16::from(one.days) + u16::from(one.grace_days));
        let last_transfer_ms = |days| details.starts_at_ms.saturating_sub(u64::from(days) * DAY_MS);
        let general_ms = details.on_sale_from_ms.unwrap_or(0);
        let timetable = Timetable {
            showtime,
            is_archived: state.event(showtime.event).is_some_and(|event| event.details.state == EventState::Archived),
            is_paused: state.are_sales_closed(),
            opens_at_ms: privileges.presale_from_ms.map_or(general_ms, |own_ms| own_ms.min(general_ms)),
            unpayable_from_ms: needs_transfer.then(|| transfer_days.map_or(0, last_transfer_ms)),
            stock,
        };
        let status = timetable.status_at(now_ms);
        Self {
            status,
            opens_at: matches!(status, SaleStatus::NotYet | SaleStatus::Presale).then_some(Time(timetable.opens_at_ms)),
            closes_at: status.has_sale().then(|| Time(showtime.sales_end_ms())),
            schemes,
            transfer_days,
            later: timetable.changes_after(now_ms),
        }
    }

    /// Lower is better. A date that has only wheelchair spaces left has no price to advertise.
    pub(crate) fn advertising_rank(&self, tickets: TicketsLeft) -> (u8, bool) {
        let rank = self.status.rank();
        (rank, rank == 0 && tickets.price_from.is_none())
    }

    /// The part of a showtime's `ETag` that covers this. `None` while it is open until it closes.
    pub(crate) fn etag_variant(&self) -> Option<String> {
        let statuses = || [self.status].into_iter().chain(self.later.iter().map(|change| change.status));
        let is_usual = self.status == SaleStatus::Open && statuses().skip(1).all(|status| !status.has_sale());
        let letters = || statuses().map(|status| char::from(b'A' + status as u8)).collect::<String>();
        (!is_usual).then(|| format!("{}{}m{}", letters(), self.transfer_days.unwrap_or(0), self.schemes.len()))
    }
}

/// The status that the places and the ticket types give while sales are open, and the schemes for `MembersOnly`.
fn stock(
    state: &State,
    showtime: &Showtime,
    tickets: TicketsLeft,
    privileges: Privileges<'_>,
) -> (SaleStatus, Vec<SchemeId>) {
    if showtime.details.only_for.is_some() && !privileges.is_holder && !tickets.is_sold_out() {
        return (SaleStatus::HoldersOnly, Vec::new());
    }
    let tiers = &showtime.details.prices.tiers;
    let is_seen = |tier: &PriceTier| tier.types.iter().any(|ticket_type| (privileges.sees_type)(tier, ticket_type));
    let mut seen = (0_u16..).zip(tiers).filter(|(_, tier)| is_seen(tier)).peekable();
    if seen.peek().is_none() && !tickets.is_sold_out() {
        let types = || tiers.iter().flat_map(|tier| &tier.types).filter(|found| found.desk_only.is_none());
        if types().next().is_none() {
            return (SaleStatus::BoxOffice, Vec::new());
        }
        let schemes = state.schemes_of(showtime.organization).filter(|one| types().any(|found| one.unlocks(&found.id)));
        let schemes: Vec<SchemeId> = schemes.map(|scheme| scheme.id).collect();
        return (if schemes.is_empty() { SaleStatus::CodeOnly } else { SaleStatus::MembersOnly }, schemes);
    }
    let has_free = |(tier, _): (u16, &PriceTier)| {
        state.inventory(showtime.id).is_some_and(|all| tier_counts(showtime, all, tier).get(PlaceState::Free) > 0)
    };
    let status = match tickets.status {
        TicketsStatus::Available => SaleStatus::Open,
        TicketsStatus::Few => SaleStatus::Few,
        TicketsStatus::SoldOut if privileges.has_blocked_places || seen.any(has_free) => SaleStatus::Open,
        TicketsStatus::SoldOut => SaleStatus::SoldOut,
    };
    (status, Vec::new())
}

/// Everything that decides a visitor's status, apart from the time.
struct Timetable<'a> {
    showtime: &'a Showtime,
    is_archived: bool,
    is_paused: bool,
    opens_at_ms: u64,
    /// `None` if tickets can always be paid for online.
    unpayable_from_ms: Option<u64>,
    stock: SaleStatus,
}

impl Timetable<'_> {
    fn status_at(&self, at_ms: u64) -> SaleStatus {
        let (showtime, details) = (self.showtime, &self.showtime.details);
        let has_come = |time_ms: Option<u64>| time_ms.is_some_and(|time_ms| time_ms <= at_ms);
        let has_tickets = matches!(self.stock, SaleStatus::Open | SaleStatus::Few);
        match details.state {
            _ if showtime.was_over_at(at_ms) => SaleStatus::Over,
            ShowtimeState::Cancelled => SaleStatus::Cancelled,
            ShowtimeState::Postponed => SaleStatus::Postponed,
            ShowtimeState::Draft | ShowtimeState::Closed => SaleStatus::Closed,
            ShowtimeState::OnSale if self.is_archived || showtime.sales_end_ms() <= at_ms => SaleStatus::Closed,
            ShowtimeState::OnSale if at_ms < self.opens_at_ms => {
                if has_come(details.first_presale_ms()) {
                    SaleStatus::Presale
                } else {
                    SaleStatus::NotYet
                }
            }
            ShowtimeState::OnSale if self.is_paused => SaleStatus::Paused,
            ShowtimeState::OnSale if has_tickets && has_come(self.unpayable_from_ms) => SaleStatus::BoxOffice,
            ShowtimeState::OnSale => self.stock,
        }
    }

    fn changes_after(&self, now_ms: u64) -> Vec<SaleChange> {
        let showtime = self.showtime;
        let mut times = [
            showtime.details.first_presale_ms().unwrap_or(0),
            self.opens_at_ms,
            self.unpayable_from_ms.unwrap_or(0),
            showtime.sales_end_ms(),
            showtime.over_at_ms(),
        ];
        times.sort_unstable();
        let mut last = self.status_at(now_ms);
        let change = |at_ms: u64| {
            let status = self.status_at(at_ms);
            (std::mem::replace(&mut last, status) != status).then_some(SaleChange { at: Time(at_ms), status })
        };
        times.into_iter().filter(|at_ms| *at_ms > now_ms).filter_map(change).collect()
    }
}
