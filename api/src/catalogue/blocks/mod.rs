//! `/api/v1/showtimes/{showtime}/blocks`: places that staff take off sale and put back. `bulk` does so for
//! several showtimes.

pub(crate) mod bulk;

use axum::extract::State as AxumState;
use booking::Added;
use booking::catalogue::blocks::Block;
use booking::command::{BlockPlaces, UnblockPlaces};
use booking::ids::{BlockId, OrganizationId, ShowtimeId};
use documents::showtime_view::ShowtimeView;
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

use crate::app::App;
use crate::http::outcome::CommandResultExt;
use crate::http::pagination::{Page, SortParam, page};
use crate::http::problem::{Kind, Problem};
use crate::http::read_request::{Consistency, Id, ReadRequest};
use crate::http::response::ApiResponse;
use crate::http::write_request::WriteRequest;
use crate::json::time::Time;
use crate::selling::holds::{AreaBody, ResolvedPlaces, resolve};

#[derive(Debug, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub(crate) struct BlockBody {
    #[serde(default)]
    #[schema(max_items = 5000)]
    places: Vec<String>,
    #[serde(default)]
    areas: Vec<AreaBody>,
    #[serde(default)]
    #[schema(value_type = String, max_length = 200)]
    reason: Box<str>,
    /// The block deletes itself this long before the showtime begins, and follows it to another date.
    #[schema(maximum = 525_600)]
    release_minutes_before: Option<u32>,
}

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

/// Finds the showtime, or fails with 404 unless it belongs to the organization.
async fn find_showtime(app: &App, id: ShowtimeId, organization: OrganizationId) -> Result<ShowtimeView, Problem> {
    app.must_find(|s| ShowtimeView::current(s, id).filter(|h| h.showtime.organization == organization)).await
}

#[utoipa::path(post, path = "/api/v1/showtimes/{showtime}/blocks", tag = "Seating", summary = "Block seats",
    description = "Takes them off sale.", request_body = BlockBody,
    responses((status = 201, description = "The block", body = BlockJson)))]
pub(crate) async fn create(
    AxumState(app): AxumState<App>,
    Id(showtime): Id<ShowtimeId>,
    request: WriteRequest,
) -> Result<ApiResponse, Problem> {
    let organization = request.caller.authorized()?.organization;
    let body: BlockBody = request.json()?;
    let showtime_view = find_showtime(&app, showtime, organization).await?;
    let requested_areas = body.areas.iter().map(|a| (&*a.area, a.quantity));
    let ResolvedPlaces { seats, areas } =
        resolve(&showtime_view.plan, body.places.iter().map(String::as_str), requested_areas)?;
    let command = BlockPlaces {
        id: app.mint(BlockId::mint),
        organization,
        showtime,
        plan: showtime_view.plan.id,
        seats,
        areas,
        reason: body.reason,
        release_minutes_before: Added(body.release_minutes_before),
    };
    let result = app.propose(&request, organization, command).await?;
    result.accepted_or(|rejection| Problem::rejected(rejection, Some(&showtime_view.plan)))?;
    let block = result.reply()?;
    // The result of a retried request may refer to the showtime's previous plan.
    let showtime_view = app.find_after(result.index, |s| ShowtimeView::with_plan(s, showtime, block.plan)).await?;
    Ok(ApiResponse::created(&block_json(block, &showtime_view))?.with_result(&result))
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
