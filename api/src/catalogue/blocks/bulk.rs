//! `/api/v1/blocks`: blocks or releases the same places at one or several showtimes.

use axum::extract::State as AxumState;
use booking::catalogue::blocks::bulk::BlockTemplate;
use booking::command::ChangeBlocks;
use booking::identity::accounts::Role;
use booking::ids::{OrganizationId, ShowtimeId};
use booking::{Added, State};
use documents::showtime_view::ShowtimeView;
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

use super::BlockedSeat;
use crate::app::App;
use crate::http::patch;
use crate::http::problem::{Kind, Problem};
use crate::http::response::ApiResponse;
use crate::http::write_request::LargeWriteRequest;
use crate::selling::holds::AreaBody;

const BODY_BYTES_MAX: usize = 512 * 1024;

#[derive(Debug, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub(crate) struct BulkBlockBody {
    #[schema(value_type = Vec<String>, min_items = 1, max_items = 1000)]
    showtimes: Vec<ShowtimeId>,
    #[serde(default)]
    #[schema(value_type = Vec<String>, max_items = 5000)]
    places: Vec<Box<str>>,
    /// How many places are to be blocked for this reason in all, or how many are released.
    #[serde(default)]
    areas: Vec<AreaBody>,
    #[serde(default)]
    #[schema(value_type = String, max_length = 200)]
    reason: Box<str>,
    /// Instead of places, areas and a reason: all blocks of this showtime, with the places sold from them.
    #[schema(value_type = Option<String>)]
    copy_of: Option<ShowtimeId>,
    /// Puts the places back on sale where they are blocked for this reason.
    #[serde(default)]
    release: bool,
    /// All places that are blocked for this reason go back on sale this long before their showtime begins. With null
    /// they stay blocked. By default, the time stays as it is.
    #[serde(default, deserialize_with = "patch::given")]
    #[schema(value_type = Option<u32>, maximum = 525_600)]
    #[expect(clippy::option_option, reason = "null differs from a missing field")]
    release_minutes_before: Option<Option<u32>>,
}

#[derive(Debug, Deserialize)]
#[serde(deny_unknown_fields)]
struct BulkQuery {
    #[serde(default)]
    preview: bool,
}

#[derive(Debug, Default, Serialize, ToSchema)]
#[schema(as = BlockEffect)]
struct EffectJson {
    #[schema(value_type = String)]
    showtime: ShowtimeId,
    /// How many places would be blocked or released. Only in a preview.
    #[serde(skip_serializing_if = "Option::is_none")]
    changes: Option<u32>,
    /// Seats that are not blocked, because they are held or sold.
    taken: Vec<BlockedSeat>,
    /// Places that are not blocked, because their area has too few left.
    taken_areas: Vec<AreaBody>,
    /// How many of the seats and areas this showtime's plan does not have.
    missing: u32,
    /// Present in a preview if places that are blocked already would get another time of release.
    #[serde(skip_serializing_if = "Option::is_none")]
    retimed: Option<bool>,
    /// Present if nothing is blocked here, because the time of release has passed.
    #[serde(skip_serializing_if = "Option::is_none")]
    too_late: Option<bool>,
}

#[derive(Debug, Serialize, ToSchema)]
#[schema(as = BlockEffects)]
struct EffectsJson {
    showtimes: Vec<EffectJson>,
}

impl BulkBlockBody {
    fn into_command(self, state: &State, organization: OrganizationId) -> Result<ChangeBlocks, Problem> {
        let listed_areas = self.areas.len();
        let areas = self.areas.into_iter().map(|wanted| (wanted.area, wanted.quantity)).collect();
        let (seats, release_minutes_before) = (self.places.into_iter().collect(), Added(self.release_minutes_before));
        let template = BlockTemplate { reason: self.reason, seats, areas, release_minutes_before };
        if self.release && self.release_minutes_before.is_some() {
            return Err(Problem::malformed("body", "/release_minutes_before", "expected either this or release"));
        }
        if template.areas.len() < listed_areas {
            return Err(Problem::malformed("body", "/areas", "an area can be listed only once"));
        }
        let templates = match self.copy_of {
            None => vec![template],
            Some(_) if template != BlockTemplate::default() => {
                return Err(Problem::malformed("body", "/copy_of", "expected either this, or places and a reason"));
            }
            Some(id) if state.showtime(id).is_some_and(|s| s.organization == organization) => state.block_templates(id),
            Some(_) => return Err(Kind::NotFound.detail("there is no such showtime").with("pointer", "/copy_of")),
        };
        let command = ChangeBlocks { organization, showtimes: self.showtimes, templates, is_release: self.release };
        command.check(state).map_err(|rejection| Problem::rejected(&rejection, None))?;
        Ok(command)
    }
}

fn effects(app: &App, command: &ChangeBlocks, is_preview: bool) -> EffectsJson {
    let state = State::clone(&app.cluster.state());
    let views = command.showtimes.iter().filter_map(|id| ShowtimeView::current(&state, *id));
    let showtimes = views.map(|view| {
        let showtime = view.showtime.id;
        let mut json = EffectJson { showtime, changes: is_preview.then_some(0), ..EffectJson::default() };
        for template in &command.templates {
            let effect = state.block_effect(showtime, template, command.is_release);
            json.changes = json.changes.map(|count| count + effect.changed());
            json.missing += effect.missing;
            json.retimed = json.retimed.or(effect.is_retimed.then_some(true));
            json.too_late = json.too_late.or(effect.is_too_late.then_some(true));
            json.taken.extend(effect.taken_seats.iter().map(|seat| BlockedSeat::new(&view, *seat)));
            let areas = effect.taken_areas.iter();
            json.taken_areas.extend(areas.map(|a| AreaBody { area: view.area(a.area).0.into(), quantity: a.quantity }));
        }
        json
    });
    EffectsJson { showtimes: showtimes.collect() }
}

#[utoipa::path(post, path = "/api/v1/blocks", tag = "Seating", summary = "Block or release seats",
    description = "Places that are held or sold at a showtime are skipped there, and listed. Up to 200,000 seats over \
        all showtimes.", params(("preview" = Option<bool>, Query, description = "Return the result without changing anything")),
    request_body = BulkBlockBody, responses((status = 200, description = "The result for each showtime", body = EffectsJson)))]
pub(crate) async fn change(
    AxumState(app): AxumState<App>,
    LargeWriteRequest(request): LargeWriteRequest<BODY_BYTES_MAX>,
) -> Result<ApiResponse, Problem> {
    let organization = request.caller.authorized()?.organization;
    let (query, body): (BulkQuery, BulkBlockBody) = (request.query()?, request.json()?);
    if request.caller.role() == Some(Role::BoxOffice) && body.showtimes.len() > 1 {
        return Err(Kind::RoleRequired.detail("your role can change only one performance at a time: ask a manager"));
    }
    app.cluster.linearizable().await?;
    let command = body.into_command(&app.cluster.state(), organization)?;
    if query.preview {
        return ApiResponse::ok(&effects(&app, &command, true));
    }
    app.write(&request, organization, command.clone()).await?.ok(&effects(&app, &command, false))
}
