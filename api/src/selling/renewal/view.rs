//! A seat right as JSON.

use booking::State;
use booking::catalogue::Showtime;
use booking::ids::{CustomerId, EventId, OrderId, OrganizationId, PackageId, RightId, ShowtimeId};
use booking::selling::orders::TicketPlace;
use booking::selling::packages::renewal::{Obstacle, Offers, Origin, RightOffer, RightState, SeatRight, Wish};
use booking::selling::packages::{Package, PackageDates, SeasonSeat, SeasonTicket};
use documents::renewal::subscriber_name;
use documents::showtime_view::ShowtimeView;
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

use crate::app::App;
use crate::http::caller::Caller;
use crate::json::money::MoneyJson;
use crate::json::time::Time;
use crate::selling::packages::season_tickets::SeatJson;

/// The seats are kept, and count as blocked, while a right is `draft` (not invited yet), `open` (waits for an answer),
/// `moving` (in the swap round) or `ordered` (unpaid). `kept` means paid. `paused` sits this season out, and keeps the
/// seats only from new subscribers. `ended` was given up, `lapsed` got no answer, and `cancelled` was cancelled after
/// it was kept. `impossible` has no seats, and `obstacle` says why. `waiting` is on the waitlist.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize, ToSchema)]
#[serde(rename_all = "snake_case")]
#[schema(as = SeatRightState)]
pub(super) enum StateJson {
    Draft,
    Open,
    Moving,
    Ordered,
    Kept,
    Paused,
    Ended,
    Lapsed,
    Cancelled,
    Impossible,
    Waiting,
}

impl StateJson {
    pub(super) const ALL: [Self; 11] = [
        Self::Draft,
        Self::Open,
        Self::Moving,
        Self::Ordered,
        Self::Kept,
        Self::Paused,
        Self::Ended,
        Self::Lapsed,
        Self::Cancelled,
        Self::Impossible,
        Self::Waiting,
    ];

    pub(super) const fn new(state: &RightState) -> Self {
        match state {
            RightState::Placing | RightState::Draft => Self::Draft,
            RightState::Open => Self::Open,
            RightState::Moving(_) => Self::Moving,
            RightState::Ordered(_) => Self::Ordered,
            RightState::Kept(_) => Self::Kept,
            RightState::Paused => Self::Paused,
            RightState::Ended => Self::Ended,
            RightState::Lapsed => Self::Lapsed,
            RightState::Cancelled(_) => Self::Cancelled,
            RightState::Impossible(_) => Self::Impossible,
            RightState::Waiting(_) => Self::Waiting,
        }
    }
}

#[derive(Debug, Serialize, ToSchema)]
#[serde(rename_all = "snake_case")]
#[schema(as = SeatRightOrigin)]
enum OriginJson {
    Season,
    Pause,
    Import,
    Waitlist,
}

#[derive(Debug, Serialize, ToSchema)]
#[schema(as = RightSeat)]
pub(super) struct RightSeatJson {
    #[serde(flatten)]
    seat: SeatJson,
    /// The seat's number in the home plan.
    #[serde(skip_serializing_if = "Option::is_none")]
    number: Option<u32>,
    #[serde(skip_serializing_if = "Option::is_none")]
    price: Option<MoneyJson>,
}

#[derive(Debug, Serialize, ToSchema)]
#[schema(as = Wish)]
struct WishJson {
    #[serde(skip_serializing_if = "Option::is_none")]
    places: Option<Vec<String>>,
    #[serde(skip_serializing_if = "Option::is_none")]
    tier: Option<String>,
    #[serde(skip_serializing_if = "Option::is_none")]
    section: Option<String>,
    label: String,
    /// What the party would pay more. Absent if that depends on the seats.
    #[serde(skip_serializing_if = "Option::is_none")]
    difference: Option<MoneyJson>,
}

#[derive(Debug, Serialize, ToSchema)]
#[schema(as = WantedSeats)]
struct WantedJson {
    quantity: u32,
    accessible: u32,
    #[serde(skip_serializing_if = "Option::is_none")]
    tier: Option<String>,
}

#[derive(Debug, Serialize, ToSchema)]
#[schema(as = RightObstacle)]
struct ObstacleJson {
    /// `out_of_use`, `taken`, `no_price`, or `no_substitute` with the date.
    reason: &'static str,
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(value_type = Option<String>)]
    showtime: Option<ShowtimeId>,
    #[serde(skip_serializing_if = "Option::is_none")]
    starts_at: Option<Time>,
    #[serde(skip_serializing_if = "Option::is_none")]
    zone: Option<String>,
}

#[derive(Debug, Serialize, ToSchema)]
#[schema(as = RightSubstitutes)]
struct SubstitutesJson {
    #[schema(value_type = String)]
    showtime: ShowtimeId,
    starts_at: Time,
    zone: String,
    labels: Vec<String>,
}

#[derive(Debug, Serialize, ToSchema)]
#[schema(as = RightDate)]
struct DateJson {
    #[schema(value_type = String)]
    showtime: ShowtimeId,
    #[schema(value_type = String)]
    event: EventId,
    title: String,
    starts_at: Time,
    zone: String,
    venue_name: String,
    /// It has no new day yet, and `starts_at` is the old one. It is part of the price.
    #[serde(skip_serializing_if = "std::ops::Not::not")]
    #[schema(required = false)]
    postponed: bool,
}

#[derive(Debug, Serialize, ToSchema)]
#[schema(as = RightOrder)]
struct OrderJson {
    #[schema(value_type = String)]
    id: OrderId,
    /// For the subscriber, and for staff with the scope `sell`.
    #[serde(skip_serializing_if = "Option::is_none")]
    token: Option<String>,
}

/// What the caller can do with it now.
#[derive(Debug, Default, Serialize, ToSchema)]
#[schema(as = RightChoices)]
#[expect(clippy::struct_excessive_bools, reason = "the choices are independent of each other")]
struct ChoicesJson {
    hold: bool,
    keep: bool,
    #[serde(rename = "move")]
    wish: bool,
    pause: bool,
    end: bool,
    undo: bool,
    bring_back: bool,
}

#[derive(Debug, Serialize, ToSchema)]
#[schema(as = SeatRight)]
#[expect(clippy::struct_excessive_bools, reason = "they are independent of each other")]
pub(crate) struct RightJson {
    #[schema(value_type = String)]
    id: RightId,
    #[schema(value_type = String)]
    organization: OrganizationId,
    #[schema(value_type = String)]
    package: PackageId,
    package_name: String,
    name: String,
    #[serde(skip_serializing_if = "Option::is_none")]
    email: Option<String>,
    #[serde(skip_serializing_if = "Option::is_none")]
    phone: Option<String>,
    has_postal_address: bool,
    /// Staff only; absent after an anonymous sale.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(value_type = Option<String>)]
    customer: Option<CustomerId>,
    /// Only for staff with the scope `sell`. The subscriber's link is `/renew#` with this code.
    #[serde(skip_serializing_if = "Option::is_none")]
    code: Option<String>,
    #[serde(skip_serializing_if = "Option::is_none")]
    language: Option<String>,
    origin: OriginJson,
    /// Since when they have subscribed, or waited.
    since: Time,
    state: StateJson,
    seats: Vec<RightSeatJson>,
    /// The labels of the seats that the party had before, if those were others.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    #[schema(required = false)]
    former: Vec<String>,
    #[serde(skip_serializing_if = "Option::is_none")]
    price: Option<MoneyJson>,
    /// The same seats as single tickets.
    #[serde(skip_serializing_if = "Option::is_none")]
    single_price: Option<MoneyJson>,
    #[serde(skip_serializing_if = "Option::is_none")]
    answer_by: Option<Time>,
    #[serde(skip_serializing_if = "Option::is_none")]
    swaps_until: Option<Time>,
    /// Whether it is renewed on invoice without an answer.
    continues: bool,
    /// Its holder has sent a cancellation that is still open. Meanwhile it is not invoiced by itself.
    #[serde(skip_serializing_if = "std::ops::Not::not")]
    #[schema(required = false)]
    cancelling: bool,
    /// Its holder has renewed, but a restore from a backup has lost the order, and staff have yet to restore it.
    #[serde(skip_serializing_if = "std::ops::Not::not")]
    #[schema(required = false)]
    awaits_restore: bool,
    /// After a restore from a backup, `answer_by` does not apply until staff have confirmed the deadlines.
    #[serde(skip_serializing_if = "std::ops::Not::not")]
    #[schema(required = false)]
    on_hold: bool,
    /// What a continuing subscriber has paid so far, if a whole season now costs more. Then `continues` is false.
    #[serde(skip_serializing_if = "Option::is_none")]
    former_price: Option<MoneyJson>,
    /// Its offer has not gone out by e-mail or by post. Until it has, the right neither lapses nor is invoiced.
    #[serde(skip_serializing_if = "std::ops::Not::not")]
    #[schema(required = false)]
    untold: bool,
    /// While it is `untold`: the deadline that it gets if staff tell its holder now.
    #[serde(skip_serializing_if = "Option::is_none")]
    answer_by_if_told: Option<Time>,
    /// Dates that were cancelled when it was renewed, and now take place. These seats are blocked for staff to sell.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    #[schema(required = false)]
    unsold: Vec<SubstitutesJson>,
    /// It should have been renewed on invoice, but could not be ordered. The desk must sell it.
    #[serde(skip_serializing_if = "std::ops::Not::not")]
    #[schema(required = false)]
    overdue: bool,
    /// It was ordered on invoice, but the invoice lacks a detail, such as the address. Staff must issue it.
    #[serde(skip_serializing_if = "std::ops::Not::not")]
    #[schema(required = false)]
    uninvoiced: bool,
    /// What is still to pay of the invoice for the season before, until this season is decided.
    #[serde(skip_serializing_if = "Option::is_none")]
    arrears: Option<MoneyJson>,
    #[serde(skip_serializing_if = "Option::is_none")]
    wishes: Option<Vec<WishJson>>,
    #[serde(skip_serializing_if = "Option::is_none")]
    wanted: Option<WantedJson>,
    #[serde(skip_serializing_if = "Option::is_none")]
    obstacle: Option<ObstacleJson>,
    /// The dates on which the party sits elsewhere.
    substitutes: Vec<SubstitutesJson>,
    #[serde(skip_serializing_if = "Option::is_none")]
    order: Option<OrderJson>,
    can: ChoicesJson,
    /// Not in the list of a package.
    #[serde(skip_serializing_if = "Option::is_none")]
    dates: Option<Vec<DateJson>>,
}

#[derive(Debug, Serialize, ToSchema)]
#[schema(as = NextSeatRight)]
pub(crate) struct NextRightJson {
    #[schema(value_type = String)]
    right: RightId,
    package_name: String,
    state: StateJson,
    #[serde(skip_serializing_if = "Option::is_none")]
    answer_by: Option<Time>,
    /// Empty for somebody who has only the order's token, because that may have been forwarded.
    code: String,
}

impl NextRightJson {
    /// For whoever has the order of a season ticket. Only staff and the owner of the address get the code.
    pub(crate) fn after(app: &App, state: &State, record: &SeasonTicket, caller: &Caller) -> Option<Self> {
        let right =
            state.rights_after(record).filter(|right| state.is_invited(right)).max_by_key(|right| right.package)?;
        let customer = right.customer.and_then(|id| state.customer(id));
        let is_own =
            caller.proved().zip(customer).is_some_and(|(proved, one)| one.details.has_email(&proved.user.email));
        let json = Self::new(app, state, right)?;
        Some(if is_own || caller.can_sell(record.organization) { json } else { Self { code: String::new(), ..json } })
    }

    pub(crate) fn new(app: &App, state: &State, right: &SeatRight) -> Option<Self> {
        state.is_invited(right).then_some(())?;
        Some(Self {
            right: right.id,
            package_name: state.package_name(right.package).to_owned(),
            state: StateJson::new(&right.state),
            answer_by: state.renewal(right.package)?.terms.map(|terms| Time(right.deadline_ms(terms))),
            code: app.tokens.right(right).to_string(),
        })
    }
}

pub(super) fn email<'s>(state: &'s State, right: &SeatRight) -> Option<&'s str> {
    state.customer(right.customer?)?.details.emails.first().map(|email| &**email)
}

/// Whether only staff can tell its holder, because no e-mail is on its way.
pub(super) fn needs_letter(state: &State, right: &SeatRight, sends_email: bool, now_ms: u64) -> bool {
    if right.is_untold() {
        return state
            .unposted_letters_about(right.id)
            .all(|letter| letter.reason(state, sends_email, now_ms).is_some());
    }
    let is_untracked = right.state == RightState::Open && right.told.is_none();
    (is_untracked || matches!(right.state, RightState::Placing | RightState::Draft)) && email(state, right).is_none()
}

/// The dates that a right was renewed without, with the places that are blocked for it there.
pub(super) fn unsold(
    state: &State,
    dates: &PackageDates<'_>,
    right: &SeatRight,
) -> Vec<(ShowtimeId, Vec<TicketPlace>)> {
    let to_come = dates.included().filter(|_| matches!(right.state, RightState::Kept(_)));
    to_come
        .map(|(_, date)| (date.id, right.blocked_on(state, date.id)))
        .filter(|(_, places)| !places.is_empty())
        .collect()
}

pub(super) fn has_arrears(state: &State, right: &SeatRight) -> bool {
    right.state.is_undecided() && right.arrears(state) > 0
}

pub(super) fn lacks_invoice(state: &State, right: &SeatRight) -> bool {
    matches!(right.state, RightState::Kept(order)
        if state.unpaid(right.organization, order) > 0 && state.invoices_of(order).next().is_none())
}

/// Makes the JSON of any number of rights in one package.
pub(crate) struct RightViews<'a> {
    state: &'a State,
    package: &'a Package,
    dates: PackageDates<'a>,
    pub(super) offers: Option<Offers<'a>>,
    now_ms: u64,
}

impl<'a> RightViews<'a> {
    pub(crate) fn new(state: &'a State, package: PackageId, now_ms: u64) -> Option<Self> {
        let package = state.package(package)?;
        let (dates, offers) = (PackageDates::for_renewal(state, package, now_ms), Offers::new(state, package, now_ms));
        Some(Self { state, package, dates, offers, now_ms })
    }

    pub(super) fn money(&self, amount: i64) -> MoneyJson {
        MoneyJson::new(amount, self.package.details.currency)
    }

    pub(super) fn seat(&self, seat: &SeasonSeat, price: Option<i64>) -> RightSeatJson {
        let place = self.offers.as_ref().and_then(|offers| offers.locate(seat));
        let number = if let Some(TicketPlace::Seat(number)) = place { Some(number) } else { None };
        RightSeatJson { seat: SeatJson::new(seat), number, price: price.map(|price| self.money(price)) }
    }

    pub(super) fn offer(&self, right: &SeatRight) -> Option<RightOffer> {
        self.offers.as_ref()?.of(right)
    }

    pub(super) fn seats(&self, right: &SeatRight, offer: Option<&RightOffer>) -> Vec<RightSeatJson> {
        let price = |nth: usize| offer?.seats.get(nth).map(|(_, price)| *price);
        right.seats.iter().enumerate().map(|(nth, seat)| self.seat(seat, price(nth))).collect()
    }

    fn wish_label(&self, wish: &Wish) -> Option<String> {
        let home = ShowtimeView::current(self.state, self.dates.home()?.id)?;
        let parts: Vec<String> = match wish {
            Wish::Seats(ids) => ids.iter().filter_map(|id| Some(home.plan.label(home.plan.seat_number(id)?))).collect(),
            Wish::Within { tier, section } => {
                let tier = home.prices().tiers.iter().find(|one| Some(&one.id) == tier.as_ref()).map(|one| &one.name);
                let section = home.plan.sections.iter().find(|one| Some(&one.id) == section.as_ref());
                tier.into_iter().chain(section.map(|one| &one.name)).map(ToString::to_string).collect()
            }
        };
        Some(parts.join(" · "))
    }

    fn wish(&self, right: &SeatRight, wish: &Wish, price: Option<i64>) -> WishJson {
        let (places, tier, section) = match wish {
            Wish::Seats(ids) => (Some(ids.iter().map(ToString::to_string).collect()), None, None),
            Wish::Within { tier, section } => {
                (None, tier.as_deref().map(str::to_owned), section.as_deref().map(str::to_owned))
            }
        };
        let wished = self.offers.as_ref().and_then(|offers| offers.price_with(right, wish));
        let difference = wished.zip(price).map(|(wished, price)| self.money(wished - price));
        WishJson { places, tier, section, label: self.wish_label(wish).unwrap_or_default(), difference }
    }

    fn obstacle(&self, obstacle: Obstacle) -> ObstacleJson {
        let (reason, date) = match obstacle {
            Obstacle::OutOfUse => ("out_of_use", None),
            Obstacle::Taken => ("taken", None),
            Obstacle::NoPrice => ("no_price", None),
            Obstacle::NoSubstitute(id) => ("no_substitute", self.state.showtime(id)),
        };
        let (starts_at, zone) =
            date.map(|date| (Time(date.details.starts_at_ms), date.details.zone.to_string())).unzip();
        ObstacleJson { reason, showtime: date.map(|date| date.id), starts_at, zone }
    }

    fn substitutes(&self, (showtime, places): &(ShowtimeId, Vec<TicketPlace>)) -> Option<SubstitutesJson> {
        let view = ShowtimeView::current(self.state, *showtime)?;
        let (starts_at, zone) = (Time(view.showtime.details.starts_at_ms), view.showtime.details.zone.to_string());
        Some(SubstitutesJson {
            showtime: *showtime,
            starts_at,
            zone,
            labels: places.iter().map(|one| view.label(*one)).collect(),
        })
    }

    fn date(&self, date: &Showtime) -> DateJson {
        let venue = self.dates.venue_of(date).and_then(|id| self.state.venue(id));
        DateJson {
            showtime: date.id,
            event: date.event,
            title: self.state.event_title(date.event).to_owned(),
            starts_at: Time(date.details.starts_at_ms),
            zone: date.details.zone.to_string(),
            postponed: date.is_called_off(),
            venue_name: venue.map_or_default(|venue| venue.details.name.to_string()),
        }
    }

    /// Without what opens the right or its order.
    pub(crate) fn for_staff(&self, right: &SeatRight) -> RightJson {
        let (state, offer) = (self.state, self.offer(right));
        let terms = state.renewal(right.package).and_then(|renewal| renewal.terms);
        let (mut order, mut wishes, mut wanted, mut obstacle) = Default::default();
        let mut price = offer.as_ref().map(RightOffer::price);
        match &right.state {
            RightState::Ordered(id) => order = Some(*id),
            RightState::Kept(id) => (order, price) = (Some(*id), Some(right.quoted)),
            // Staff may bring the subscriber back, at the price of the dates that are left.
            RightState::Cancelled(id) => (order, price) = (Some(*id), price.or(Some(right.quoted))),
            RightState::Moving(all) => wishes = Some(all.iter().map(|wish| self.wish(right, wish, price)).collect()),
            RightState::Waiting(one) => {
                let tier = one.tier.as_deref().map(str::to_owned);
                wanted = Some(WantedJson { quantity: one.quantity, accessible: one.spaces, tier });
            }
            RightState::Impossible(why) => obstacle = Some(self.obstacle(*why)),
            RightState::Placing
            | RightState::Draft
            | RightState::Open
            | RightState::Paused
            | RightState::Ended
            | RightState::Lapsed => {}
        }
        // The figures of an offer are for the dates that are left, which says nothing about an earlier order.
        let current = offer.as_ref().filter(|offer| Some(offer.price()) == price);
        let details = right.customer.and_then(|id| state.customer(id)).map(|customer| &customer.details);
        let if_told =
            terms.filter(|_| right.is_untold()).map(|terms| right.deadline_if_told_ms(state, terms, true, self.now_ms));
        RightJson {
            id: right.id,
            organization: right.organization,
            package: right.package,
            package_name: self.package.details.name.to_string(),
            name: subscriber_name(state, right),
            email: email(state, right).map(str::to_owned),
            phone: details.map(|details| details.phone.to_string()).filter(|phone| !phone.is_empty()),
            has_postal_address: details.is_some_and(|details| !details.profile.postal_address.trim().is_empty()),
            customer: right.customer.and_then(|id| Some(state.customer(id)?.id)),
            code: None,
            language: right.language.as_deref().map(str::to_owned),
            origin: match right.origin {
                Origin::Season(_) => OriginJson::Season,
                Origin::Pause => OriginJson::Pause,
                Origin::Import => OriginJson::Import,
                Origin::Waitlist => OriginJson::Waitlist,
            },
            since: Time(right.since_ms),
            state: StateJson::new(&right.state),
            seats: self.seats(right, current),
            former: right.former.iter().map(ToString::to_string).collect(),
            price: price.map(|price| self.money(price)),
            single_price: current.map(|offer| self.money(offer.single_price)),
            answer_by: terms.map(|terms| Time(right.deadline_ms(terms))),
            swaps_until: terms.map(|terms| Time(terms.swaps_until_ms)),
            continues: right.continues(state),
            cancelling: right.has_open_cancellation(state),
            awaits_restore: right.awaits_restore(state),
            on_hold: state.renewal(right.package).is_some_and(|renewal| renewal.is_paused.is_some()),
            former_price: right
                .former_price(state)
                .filter(|_| right.state.is_undecided())
                .map(|price| self.money(price)),
            untold: right.is_untold(),
            // Whole minutes keep the ETag of a list the same from one poll to the next.
            answer_by_if_told: if_told.map(|at_ms| Time(at_ms - at_ms % 60_000)),
            unsold: unsold(state, &self.dates, right).iter().filter_map(|one| self.substitutes(one)).collect(),
            overdue: right.is_overdue(),
            uninvoiced: lacks_invoice(state, right),
            arrears: has_arrears(state, right).then(|| self.money(right.arrears(state))),
            wishes,
            wanted,
            obstacle,
            substitutes: offer
                .iter()
                .flat_map(|one| &one.substitutes)
                .filter_map(|one| self.substitutes(one))
                .collect(),
            order: order.map(|id| OrderJson { id, token: None }),
            can: ChoicesJson::default(),
            dates: None,
        }
    }

    pub(super) fn for_caller(&self, app: &App, caller: &Caller, right: &SeatRight, with_dates: bool) -> RightJson {
        let (mut json, sells) = (self.for_staff(right), caller.can_sell(right.organization));
        json.dates = with_dates.then(|| self.dates.included().map(|(_, date)| self.date(date)).collect());
        json.customer = json.customer.filter(|_| caller.can_read_orders(right.organization));
        json.code = sells.then(|| app.tokens.right(right).to_string());
        if sells || caller.seat_right() == Some(right.id) {
            let can = self.state.choices(right, sells, self.now_ms);
            let undo = can.undo && self.state.can_seat(right, self.now_ms);
            let (hold, keep, wish, pause) = (can.hold, can.keep_on_invoice, can.wish, can.pause);
            json.can = ChoicesJson { hold, keep, wish, pause, end: can.end, undo, bring_back: can.bring_back };
            if let Some(order) = &mut json.order {
                order.token = self.state.order(order.id).map(|found| app.tokens.order(found));
            }
        }
        json
    }
}
