//! `PATCH /api/v1/holds/{hold}`: replaces the places of a hold in one command.

use axum::extract::State as AxumState;
use booking::Rejection;
use booking::command::{ChangeHold, PlaceHold};
use booking::ids::HoldId;
use documents::showtime_view::ShowtimeView;

use super::{HoldBody, HoldJson, PLAN_CHANGES_MAX, authorize_hold, hold_command, hold_json, showtime_view_for};
use crate::app::App;
use crate::http::conditional;
use crate::http::metrics::Class;
use crate::http::outcome::CommandResultExt;
use crate::http::problem::{Kind, Problem};
use crate::http::read_request::Id;
use crate::http::response::ApiResponse;
use crate::http::write_request::WriteRequest;
use crate::selling::queues::gate::{self, HoldPermission};

#[utoipa::path(patch, path = "/api/v1/holds/{hold}", tag = "Holds and orders", summary = "Change a hold",
    description = "With the hold's token as `Authorization: Bearer`. Send all places that the hold is to have, also to \
        change only the code. All or nothing; places that stay are never released and keep their price, and the \
        deadline stays. Without `voucher` the hold keeps its code; `\"\"` removes it. If a place is added, new places, \
        new ticket types and all fees are at today's prices, and the showtime must be on sale. A waitlist's offer \
        cannot grow, and a hold cannot give up the code or membership that let it into a presale.",
    request_body = HoldBody, responses((status = 200, description = "The hold", body = HoldJson)))]
pub(crate) async fn change(
    AxumState(app): AxumState<App>,
    Id(id): Id<HoldId>,
    request: WriteRequest,
) -> Result<ApiResponse, Problem> {
    let organization = authorize_hold(&app, &request, id)?;
    if conditional::expected_version(request.headers())?.is_some() {
        return Err(Kind::PreconditionFailed.detail("a hold has no `ETag`, so send no `If-Match`"));
    }
    let body: HoldBody = request.json_on_hot_path()?;
    // Guessing codes must be no cheaper here than when placing a hold.
    if let Some(client) = request.client_address().filter(|_| organization.is_none())
        && body.voucher.as_deref().is_some_and(|code| !code.is_empty())
    {
        app.http.rate_limiter.check_buyer(client, Class::PlaceHold)?;
    }
    for _ in 0..PLAN_CHANGES_MAX {
        let (view, inventory) = app
            .must_find(|state| {
                let hold = state.hold(id).filter(|hold| organization.is_none_or(|own| own == hold.organization))?;
                let inventory = body.best_available.as_ref().and_then(|_| state.inventory_without(hold));
                Some((ShowtimeView::current(state, hold.showtime)?, inventory))
            })
            .await?;
        let showtime = view.showtime.id;
        let position = gate::admitted_position(&app, &request, showtime).await?;
        let permission = position.map_or(HoldPermission::Open, HoldPermission::Admitted);
        let wanted = PlaceHold { id, ..hold_command(&app, &request, &view, &body, inventory, permission)? };
        // Another node may just have changed whom the hold is for.
        if body.names_beneficiary() {
            app.cluster.linearizable().await?;
        }
        let before = app.cluster.state().hold(id).map(|hold| hold.beneficiary());
        let sale = (view.showtime.organization, &*view.showtime.details.privileged());
        let wanted = body.with_beneficiary(wanted, &app, &request, sale, before)?;
        let result = app.propose(&request, view.showtime.organization, ChangeHold { organization, wanted }).await?;
        if let Err(Rejection::PlanChanged) = &result.outcome {
            app.catch_up(result.index).await?;
            continue;
        }
        result.accepted_or(|rejection| {
            gate::problem_for_rejection(&app, showtime, rejection)
                .unwrap_or_else(|| Problem::rejected(rejection, Some(&view.plan)))
        })?;
        let hold = result.reply()?;
        // The basket asks this node for its new total straight away.
        app.catch_up(result.index).await?;
        let view = showtime_view_for(&app, hold, &result).await?;
        // Omit `now`, because a retry must get the same response.
        return Ok(ApiResponse::ok(&hold_json(&view, hold, None, None))?.with_result(&result));
    }
    Err(Problem::rejected(&Rejection::PlanChanged, None))
}
