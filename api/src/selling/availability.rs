//! `/api/v1/showtimes/{showtime}/availability`: how many places are free, exact at a log index.

use axum::extract::State as AxumState;
use booking::catalogue::Showtime;
use booking::ids::ShowtimeId;
use booking::selling::inventory::{Counts, Inventory, PlaceState};
use serde::Serialize;
use utoipa::ToSchema;

use crate::app::App;
use crate::catalogue::visibility;
use crate::http::problem::{Kind, Problem};
use crate::http::read_request::{Consistency, Id, ReadRequest};
use crate::http::response::ApiResponse;
use crate::json::money::MoneyJson;
use crate::json::prices;
use crate::selling::waitlist::WaitlistSummaryJson;

#[derive(Debug, Serialize, ToSchema)]
#[schema(as = PlaceCounts)]
pub(crate) struct CountsJson {
    free: u32,
    held: u32,
    sold: u32,
    blocked: u32,
}

impl CountsJson {
    pub(crate) fn new(counts: &Counts) -> Self {
        Self {
            free: counts.get(PlaceState::Free),
            held: counts.get(PlaceState::Held),
            sold: counts.get(PlaceState::Sold),
            blocked: counts.get(PlaceState::Blocked),
        }
    }
}

/// Places in a price tier by state, with prices.
#[derive(Debug, Serialize, ToSchema)]
#[schema(as = TierAvailability)]
struct TierJson<'a> {
    id: &'a str,
    name: &'a str,
    #[serde(flatten)]
    counts: CountsJson,
    /// The cheapest ticket now, including all fees and taxes; absent if none is on public sale.
    #[serde(skip_serializing_if = "Option::is_none")]
    from: Option<MoneyJson>,
    /// The most expensive ticket now.
    #[serde(skip_serializing_if = "Option::is_none")]
    to: Option<MoneyJson>,
}

#[derive(Debug, Serialize, ToSchema)]
#[schema(as = SectionAvailability)]
struct SectionJson<'a> {
    id: &'a str,
    name: &'a str,
    #[serde(flatten)]
    counts: CountsJson,
}

#[derive(Debug, Serialize, ToSchema)]
#[schema(as = AreaAvailability)]
struct AreaJson<'a> {
    id: &'a str,
    free: u32,
}

#[derive(Debug, Serialize, ToSchema)]
#[schema(as = Availability)]
pub(crate) struct AvailabilityJson<'a> {
    index: u64,
    /// Increases when a backup is restored.
    epoch: u64,
    places: CountsJson,
    tiers: Vec<TierJson<'a>>,
    sections: Vec<SectionJson<'a>>,
    areas: Vec<AreaJson<'a>>,
    waitlist: WaitlistSummaryJson,
}

/// The place counts of the price tier with this index.
pub(crate) fn tier_counts(showtime: &Showtime, inventory: &Inventory, tier: u16) -> Counts {
    let mut counts = Counts::default();
    for (category_tier, category) in showtime.tier_of_category.iter().zip(inventory.by_category()) {
        if *category_tier == Some(tier) {
            counts.add(category);
        }
    }
    counts
}

#[utoipa::path(get, path = "/api/v1/showtimes/{showtime}/availability", tag = "Availability",
    summary = "Count places by state", responses((status = 200, description = "The counts", body = AvailabilityJson)))]
pub(crate) async fn read(
    AxumState(app): AxumState<App>,
    Id(id): Id<ShowtimeId>,
    request: ReadRequest,
) -> Result<ApiResponse, Problem> {
    let state = app.read(request.consistency(Consistency::Local)?).await?;
    let missing = || Kind::NotFound.problem();
    let showtime = visibility::showtime(&state, &request.caller, id).ok_or_else(missing)?;
    let inventory = state.inventory(id).ok_or_else(missing)?;
    let plan = inventory.plan();
    let now_ms = app.now_ms();
    let tiers = (0_u16..).zip(&showtime.details.prices.tiers).map(|(i, tier)| {
        let counts = tier_counts(showtime, inventory, i);
        let (from, to) = prices::range(&state, showtime, i, now_ms);
        TierJson { id: &tier.id, name: &tier.name, counts: CountsJson::new(&counts), from, to }
    });
    let sections = plan.sections.iter().zip(inventory.by_section());
    let areas = plan.areas.iter().zip(inventory.areas()).filter(|(area, _)| area.capacity > 0);
    let body = AvailabilityJson {
        index: state.index(),
        epoch: state.meta().epoch,
        places: CountsJson::new(&inventory.total()),
        tiers: tiers.collect(),
        sections: sections.map(|(s, c)| SectionJson { id: &s.id, name: &s.name, counts: CountsJson::new(c) }).collect(),
        areas: areas.map(|(area, counts)| AreaJson { id: &area.id, free: counts.free }).collect(),
        waitlist: WaitlistSummaryJson::new(&state, showtime, now_ms),
    };
    Ok(ApiResponse::ok(&body)?.at_index(body.index).with_body_etag())
}
