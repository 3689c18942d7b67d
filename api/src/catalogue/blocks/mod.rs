//! `/api/v1/showtimes/{showtime}/blocks`: the places that staff have taken off sale. `bulk` blocks them, at one
//! or several showtimes.

pub(crate) mod bulk;

use axum::extract::State as AxumState;
use booking::catalogue::blocks::Block;
use booking::command::UnblockPlaces;
use booking::ids::{BlockId, ShowtimeId};
use documents::showtime_view::ShowtimeView;
use serde::Serialize;
use utoipa::ToSchema;

use crate::app::App;
use crate::http::pagination::{Page, SortParam, page};
use crate::http::problem::{Kind, Problem};
use crate::http::read_request::{Consistency, Id, ReadRequest};
use crate::http::response::ApiResponse;
use crate::http::write_request::WriteRequest;
use crate::json::time::Time;
use crate::selling::holds::AreaBody;

#[derive(Debug, Serialize, ToSchema)]
struct BlockedSeat {
    id: String,
    label: String,
}

impl BlockedSeat {
    fn new(view: &ShowtimeView, seat: u32) -> Self {
        Self { id: view.seat(seat).to_owned(), label: view.plan.label(seat) }
    }
}

/// Places that were taken off sale.
#[derive(Debug, Serialize, ToSchema)]
#[schema(as = Block)]
pub(crate) struct BlockJson {
    #[schema(value_type = String)]
    id: BlockId,
    #[schema(value_type = String)]
    showtime: ShowtimeId,
    places: Vec<BlockedSeat>,
    #[serde(skip_serializing_if = "Vec::is_empty")]
    areas: Vec<AreaBody>,
    #[schema(value_type = String)]
    reason: Box<str>,
    created_at: Time,
    #[serde(skip_serializing_if = "Option::is_none")]
    release_minutes_before: Option<u32>,
    /// When it deletes itself. Absent while the showtime is called off.
    #[serde(skip_serializing_if = "Option::is_none")]
    releases_at: Option<Time>,
}

pub(crate) fn block_json(block: &Block, showtime_view: &ShowtimeView) -> BlockJson {
    BlockJson {
        id: block.id,
        showtime: block.showtime,
        places: block.seats.iter().map(|seat| BlockedSeat::new(showtime_view, *seat)).collect(),
        areas: block
            .areas
            .iter()
            .map(|a| AreaBody { area: showtime_view.area(a.area).0.into(), quantity: a.quantity })
            .collect(),
        reason: block.reason.clone(),
        created_at: Time(block.created_at_ms),
        release_minutes_before: block.release.map(|release| release.minutes_before),
        releases_at: block.release.and_then(|release| release.at_ms).map(Time),
    }
}

#[utoipa::path(get, path = "/api/v1/showtimes/{showtime}/blocks", tag = "Seating", summary = "List a showtime's blocks",
    params(SortParam),
    responses((status = 200, description = "A page of blocks", body = Page<BlockJson>)))]
pub(crate) async fn list(
    AxumState(app): AxumState<App>,
    Id(showtime): Id<ShowtimeId>,
    request: ReadRequest,
) -> Result<ApiResponse, Problem> {
    let organization = request.caller.authorized()?.organization;
    let (query, SortParam { sort }) = request.list()?;
    let limit = query.limit()?;
    let state = app.read(query.consistency.unwrap_or(Consistency::Local)).await?;
    let showtime_view = ShowtimeView::current(&state, showtime).filter(|h| h.showtime.organization == organization);
    let showtime_view = showtime_view.ok_or_else(|| Kind::NotFound.problem())?;
    let blocks = query.sorted(sort, state.blocks_of(showtime), |b| b.id)?;
    Ok(state.ok(&page(blocks, limit, |b| b.id, |b| block_json(b, &showtime_view)))?.with_body_etag())
}

#[utoipa::path(delete, path = "/api/v1/showtimes/{showtime}/blocks/{block}", tag = "Seating",
    summary = "Delete a block", description = "Puts its seats back on sale.",
    responses((status = 204, description = "Deleted")))]
pub(crate) async fn delete(
    AxumState(app): AxumState<App>,
    Id((showtime, id)): Id<(ShowtimeId, BlockId)>,
    request: WriteRequest,
) -> Result<ApiResponse, Problem> {
    let organization = request.caller.authorized()?.organization;
    request.no_body()?;
    Ok(app.commit(&request, organization, UnblockPlaces { organization, showtime, id }).await?.no_content())
}
