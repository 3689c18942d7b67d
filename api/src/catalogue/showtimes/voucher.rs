//! `/api/v1/showtimes/{showtime}/voucher`: previews what a voucher code unlocks for a showtime, before anything is
//! held.

use axum::extract::State as AxumState;
use booking::catalogue::prices::{PriceTier, TicketType};
use booking::ids::ShowtimeId;
use booking::selling::presales;
use documents::showtime_view::ShowtimeView;
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

use crate::app::App;
use crate::catalogue::programme::sale::{Privileges, Sale};
use crate::catalogue::visibility;
use crate::http::problem::{Kind, Problem};
use crate::http::read_request::Id;
use crate::http::response::ApiResponse;
use crate::http::write_request::WriteRequest;
use crate::json::names;
use crate::json::prices::{self, TierJson, TierPricesJson};
use crate::json::time::Time;
use crate::selling::holds::AreaBody;

#[derive(Debug, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub(crate) struct CodeBody {
    #[schema(value_type = String, examples("SUMMER-26"))]
    code: Box<str>,
}

/// What a voucher unlocks at a showtime.
#[derive(Debug, Serialize, ToSchema)]
#[schema(as = VoucherOpens)]
pub(crate) struct VoucherUnlocksJson {
    /// The showtime's price tiers, including the hidden ticket types that the voucher unlocks.
    price_tiers: Vec<TierJson>,
    prices: Vec<TierPricesJson>,
    /// Blocked places that the voucher unlocks.
    places: Vec<String>,
    areas: Vec<AreaBody>,
    /// When the presale for this voucher opens.
    #[serde(skip_serializing_if = "Option::is_none")]
    presale_from: Option<Time>,
    /// For somebody with this code.
    sale: Sale,
}

#[utoipa::path(post, path = "/api/v1/showtimes/{showtime}/voucher", tag = "Availability",
    summary = "See what a voucher unlocks",
    description = "Does not use the voucher: send its code again with the hold. Refused if a hold with this code \
        would be.", request_body = CodeBody,
    responses((status = 200, description = "What the voucher unlocks", body = VoucherUnlocksJson)))]
pub(crate) async fn check(
    AxumState(app): AxumState<App>,
    Id(id): Id<ShowtimeId>,
    request: WriteRequest,
) -> Result<ApiResponse, Problem> {
    let body: CodeBody = request.json()?;
    // The voucher may have just been created through another node.
    app.cluster.linearizable().await?;
    let (state, now_ms) = (app.cluster.state(), app.now_ms());
    let showtime = visibility::showtime(&state, &request.caller, id).ok_or_else(|| Kind::NotFound.problem())?;
    let lookup = state.voucher_at(showtime, &names::normalize_code(&body.code), now_ms);
    let (voucher, block) = lookup.map_err(|rejection| Problem::rejected(&rejection, None))?;
    let details = &voucher.details;
    let is_visible = |tier: &PriceTier, ticket_type: &TicketType| {
        let is_unlocked = details.unlocks && details.scope.covers_ticket_type(&tier.id, &ticket_type.id);
        !ticket_type.hidden || (is_unlocked && ticket_type.desk_only.is_none())
    };
    let showtime_view = ShowtimeView::current(&state, id).ok_or_else(|| Kind::NotFound.problem())?;
    let blocked = block.iter().flat_map(|block| block.seats.iter());
    let areas = block.iter().flat_map(|block| block.areas.iter());
    let presale_from_ms = presales::for_code(showtime.details.presales(), voucher.id);
    let has_blocked_places = blocked.clone().next().is_some() || areas.clone().next().is_some();
    let privileges = Privileges { presale_from_ms, sees_type: &is_visible, has_blocked_places, is_holder: false };
    let unlocks = VoucherUnlocksJson {
        presale_from: presale_from_ms.map(Time),
        sale: Sale::of_visitor(&app, &state, showtime, privileges),
        price_tiers: prices::tiers(&showtime.details, &is_visible),
        prices: prices::current_prices(&state, showtime, &is_visible, now_ms),
        places: blocked.map(|seat| showtime_view.seat(*seat).to_owned()).collect(),
        areas: areas.map(|a| AreaBody { area: showtime_view.area(a.area).0.into(), quantity: a.quantity }).collect(),
    };
    Ok(ApiResponse::ok(&unlocks)?.at_index(state.index()))
}
