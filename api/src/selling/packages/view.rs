//! A package as JSON, with its dates and what it costs now.

use std::collections::BTreeMap;
use std::sync::Arc;

use booking::catalogue::{Event, Showtime};
use booking::command::Overrides;
use booking::ids::{EventId, OrganizationId, PackageId, PlanId, ShowtimeId, VenueId};
use booking::selling::packages::{DateStatus, Package, PackageDates, PackageState, ResolvedPrice, SeasonTicketState};
use booking::{Rejection, State};
use itertools::Itertools as _;
use serde::Serialize;
use utoipa::ToSchema;

use super::StateJson;
use crate::catalogue::images::EventImageBody;
use crate::catalogue::visibility;
use crate::http::caller::Caller;
use crate::http::problem::Problem;
use crate::json::money::MoneyJson;
use crate::json::presales::PresaleJson;
use crate::json::time::Time;
use crate::selling::exchanges::rule::ExchangeRuleJson;
use crate::selling::renewal::summary::PhaseJson;

#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, ToSchema)]
#[serde(rename_all = "snake_case")]
#[schema(as = PackageSale)]
enum SaleJson {
    Open,
    NotYet,
    Over,
    Unavailable,
}

#[derive(Debug, Serialize, ToSchema)]
#[serde(rename_all = "snake_case")]
#[schema(as = PackageDateStatus)]
enum StatusJson {
    Included,
    Past,
    Cancelled,
    Postponed,
}

/// The showtime on whose plan seats are chosen.
#[derive(Debug, Serialize, ToSchema)]
#[schema(as = PackageHome)]
struct HomeJson {
    #[schema(value_type = String)]
    showtime: ShowtimeId,
    #[schema(value_type = String)]
    plan: PlanId,
    #[schema(value_type = String)]
    venue: VenueId,
}

#[derive(Debug, Serialize, ToSchema)]
#[schema(as = PackageDate)]
struct DateJson {
    #[schema(value_type = String)]
    showtime: ShowtimeId,
    #[schema(value_type = String)]
    event: EventId,
    /// Like `summary` and `images`, it is empty while the caller may not see the event.
    title: String,
    summary: String,
    /// The event's first image, if it has any.
    images: Vec<EventImageBody>,
    #[schema(value_type = String)]
    venue: VenueId,
    venue_name: String,
    starts_at: Time,
    zone: String,
    /// A buyer gets and pays for only the dates that are `included`.
    status: StatusJson,
    /// Whether it is in another venue than `home`, so that everybody gets a substitute seat.
    other_venue: bool,
}

#[derive(Debug, Serialize, ToSchema)]
#[schema(as = PackagePrice)]
struct PriceJson {
    tier: String,
    tier_name: String,
    /// The ID that the tier has at `home`.
    home_tier: String,
    /// As it was entered; absent for the tier's default type.
    #[serde(skip_serializing_if = "Option::is_none")]
    ticket_type: Option<String>,
    /// As it was entered, for a ticket type of the package's own.
    #[serde(skip_serializing_if = "String::is_empty")]
    #[schema(required = false)]
    name: String,
    /// The ID that a hold takes as `ticket_type`; absent if the tier has no named types.
    #[serde(skip_serializing_if = "String::is_empty")]
    #[schema(required = false)]
    ticket_type_id: String,
    ticket_type_name: String,
    #[serde(skip_serializing_if = "Option::is_none")]
    companion: Option<bool>,
    /// For all dates.
    price: MoneyJson,
    /// For the dates that are `included`, with taxes.
    current_price: MoneyJson,
    /// For a renewal, which also includes postponed dates. Absent if that makes no difference.
    #[serde(skip_serializing_if = "Option::is_none")]
    renewal_price: Option<MoneyJson>,
    /// The same dates as single tickets, with their fees and taxes.
    single_price: MoneyJson,
    /// The part of `price` for each of `dates`, in minor units. Empty if the package has a `problem` with its prices.
    shares: Vec<i64>,
}

#[derive(Debug, Serialize, ToSchema)]
#[schema(as = Package)]
pub(crate) struct PackageJson {
    #[schema(value_type = String)]
    id: PackageId,
    #[schema(value_type = String)]
    organization: OrganizationId,
    name: String,
    description: String,
    state: StateJson,
    #[serde(skip_serializing_if = "Option::is_none")]
    on_sale_from: Option<Time>,
    #[serde(skip_serializing_if = "Option::is_none")]
    on_sale_until: Option<Time>,
    /// Whether buyers can hold it now.
    sale: SaleJson,
    #[serde(skip_serializing_if = "Vec::is_empty")]
    presales: Vec<PresaleJson>,
    /// Staff only: why it cannot be sold, even if its `state` is `on_sale`.
    #[serde(skip_serializing_if = "Option::is_none")]
    problem: Option<String>,
    /// Earliest first.
    #[schema(value_type = Vec<String>)]
    showtimes: Vec<ShowtimeId>,
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(value_type = Option<BTreeMap<String, u32>>)]
    weights: Option<BTreeMap<ShowtimeId, u32>>,
    #[serde(skip_serializing_if = "Option::is_none")]
    exchanges: Option<ExchangeRuleJson>,
    resale: bool,
    continuing: bool,
    pass: bool,
    /// Staff only, once it has a renewal.
    #[serde(skip_serializing_if = "Option::is_none")]
    renewal_phase: Option<PhaseJson>,
    max_places_per_order: u32,
    /// Absent if no date is left.
    #[serde(skip_serializing_if = "Option::is_none")]
    home: Option<HomeJson>,
    dates: Vec<DateJson>,
    prices: Vec<PriceJson>,
    /// Staff only: how many are active.
    #[serde(skip_serializing_if = "Option::is_none")]
    season_tickets: Option<usize>,
    version: u64,
}

/// Whether it can neither be booked now nor later.
pub(crate) fn is_closed(state: &State, package: &Package, now_ms: u64) -> bool {
    matches!(sale(&PackageDates::new(state, package, now_ms), now_ms), SaleJson::Over | SaleJson::Unavailable)
}

fn sale(dates: &PackageDates<'_>, now_ms: u64) -> SaleJson {
    let details = &dates.package.details;
    match dates.check_on_sale(Overrides::default()) {
        _ if dates.included().next().is_none() || details.on_sale_until_ms.is_some_and(|end| end <= now_ms) => {
            SaleJson::Over
        }
        Ok(()) if dates.prices().is_ok() => SaleJson::Open,
        Err(Rejection::NotOnSale { from_ms: Some(_) }) => SaleJson::NotYet,
        Ok(()) | Err(_) => SaleJson::Unavailable,
    }
}

/// Whether buyers can hold it, now or later.
pub(crate) fn is_offered(state: &State, package: &Package, now_ms: u64) -> bool {
    package.details.state == PackageState::OnSale
        && matches!(sale(&PackageDates::new(state, package, now_ms), now_ms), SaleJson::Open | SaleJson::NotYet)
}

fn date(
    state: &State,
    dates: &PackageDates<'_>,
    showtime: &Showtime,
    home: Option<VenueId>,
    is_staff: bool,
) -> DateJson {
    // The event of a past date may have been archived, but its title is no secret.
    let is_public = showtime.was_offered && dates.status(showtime) != DateStatus::Included
        || visibility::showtime(state, &Caller::default(), showtime.id).is_some();
    let event = state.event(showtime.event).filter(|_| is_staff || is_public).map(|event| &event.details);
    let venue = dates.venue_of(showtime).unwrap_or_default();
    DateJson {
        showtime: showtime.id,
        event: showtime.event,
        title: event.map_or_default(|event| event.title.to_string()),
        summary: event.map_or_default(|event| event.summary.to_string()),
        images: event
            .and_then(|event| event.images.first())
            .map(|one| EventImageBody::with_details(one, state))
            .into_iter()
            .collect(),
        venue,
        venue_name: state.venue(venue).map_or_default(|venue| venue.details.name.to_string()),
        starts_at: Time(showtime.details.starts_at_ms),
        zone: showtime.details.zone.to_string(),
        status: match dates.status(showtime) {
            DateStatus::Included => StatusJson::Included,
            DateStatus::Past => StatusJson::Past,
            DateStatus::Cancelled => StatusJson::Cancelled,
            DateStatus::Postponed => StatusJson::Postponed,
        },
        other_venue: home.is_some_and(|home| home != venue),
    }
}

/// Prices that no longer fit the showtimes are listed as they were entered, so that staff can correct them.
fn prices(dates: &PackageDates<'_>, renewed: &PackageDates<'_>, home: Option<&Showtime>) -> Vec<PriceJson> {
    let (details, resolved) = (&dates.package.details, dates.prices().unwrap_or_default());
    let money = |amount| MoneyJson::new(amount, details.currency);
    let each = details.prices.iter().enumerate().map(|(nth, entered)| {
        let found: Option<&ResolvedPrice<'_>> = resolved.get(nth);
        let (current, single) = found.map_or((0, 0), |found| found.costs(dates));
        let at_home = found.zip(home).and_then(|(found, home)| found.tier_at(home));
        PriceJson {
            tier: entered.tier.to_string(),
            tier_name: found.map_or(&entered.tier, |found| &found.tier.name).to_string(),
            home_tier: at_home.map_or(&entered.tier, |(_, tier)| &tier.id).to_string(),
            ticket_type: entered.ticket_type.as_deref().map(str::to_owned),
            name: entered.name.to_string(),
            ticket_type_id: found.map_or_default(|found| found.ticket_type.id.to_string()),
            ticket_type_name: found.map_or(&entered.name, |found| &found.ticket_type.name).to_string(),
            companion: found.and_then(|found| found.ticket_type.companion.map(|()| true)),
            price: money(entered.price),
            current_price: money(current),
            renewal_price: found.map(|found| found.costs(renewed).0).filter(|price| *price != current).map(money),
            single_price: money(single),
            shares: found.map_or_default(|found| found.shares.clone()),
        }
    });
    each.collect()
}

pub(crate) fn view(state: &State, package: &Package, is_staff: bool, now_ms: u64) -> PackageJson {
    let (details, dates) = (&package.details, PackageDates::new(state, package, now_ms));
    let home = dates.home();
    let venue = home.and_then(|home| dates.venue_of(home));
    let problem = || dates.prices().map(drop).and_then(|()| dates.check_published()).err();
    let active = || state.season_tickets_in(package.id).filter(|one| one.state == SeasonTicketState::Active).count();
    PackageJson {
        id: package.id,
        organization: package.organization,
        name: details.name.to_string(),
        description: details.description.to_string(),
        state: details.state.into(),
        on_sale_from: details.on_sale_from_ms.map(Time),
        on_sale_until: details.on_sale_until_ms.map(Time),
        sale: sale(&dates, now_ms),
        presales: PresaleJson::all(state, &details.presales),
        problem: is_staff.then(problem).flatten().map(|why| Problem::rejected(&why, None).message().to_owned()),
        showtimes: dates.all.iter().map(|showtime| showtime.id).collect(),
        weights: Some(details.weights.clone()).filter(|weights| !weights.is_empty()),
        exchanges: details.exchanges.map(Into::into),
        resale: details.allows_resale,
        continuing: details.is_continuing,
        pass: details.is_pass.is_some(),
        renewal_phase: state.renewal(package.id).filter(|_| is_staff).map(|renewal| renewal.phase(&dates).into()),
        max_places_per_order: dates.max_places_per_order(),
        home: home.zip(venue).map(|(home, venue)| HomeJson { showtime: home.id, plan: home.details.plan, venue }),
        dates: dates.all.iter().map(|showtime| date(state, &dates, showtime, venue, is_staff)).collect(),
        prices: prices(&dates, &PackageDates::for_renewal(state, package, now_ms), home.map(|home| &**home)),
        season_tickets: is_staff.then(active),
        version: package.version,
    }
}

/// A pass, as it is listed beside its event's dates.
#[derive(Debug, Serialize, ToSchema)]
#[schema(as = OfferedPass)]
pub(crate) struct PassJson {
    #[schema(value_type = String)]
    id: PackageId,
    name: String,
    /// How many dates it still includes.
    dates: usize,
    /// For those dates, in the cheapest tier.
    #[serde(skip_serializing_if = "Option::is_none")]
    price_from: Option<MoneyJson>,
}

/// The passes for an event that buyers can hold, now or later.
pub(crate) fn passes(state: &State, event: &Event, now_ms: u64) -> Vec<PassJson> {
    let pass = |package: &Arc<Package>| {
        let dates = PackageDates::new(state, package, now_ms);
        dates.all.first().filter(|date| date.event == event.id && is_offered(state, package, now_ms))?;
        let prices = dates.prices().ok()?;
        let usual =
            prices.iter().filter(|price| price.ticket_type.companion.is_none()).unique_by(|price| &price.tier.id);
        let lowest = usual.map(|price| price.costs(&dates).0).min();
        Some(PassJson {
            id: package.id,
            name: package.details.name.to_string(),
            dates: dates.included().count(),
            price_from: lowest.map(|amount| MoneyJson::new(amount, package.details.currency)),
        })
    };
    state.packages_of(event.organization).filter(|package| package.details.is_pass.is_some()).filter_map(pass).collect()
}
