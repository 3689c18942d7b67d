//! `/api/v1/season-tickets/{season_ticket}/cancellation`: the cancel button of a continuing subscription.

use axum::extract::State as AxumState;
use booking::command::CancelSubscription;
use booking::ids::{RefundId, SeasonTicketId};
use booking::{Rejection, State};
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

use crate::app::App;
use crate::http::problem::Problem;
use crate::http::read_request::Id;
use crate::http::response::ApiResponse;
use crate::http::write_request::WriteRequest;
use crate::json::money::MoneyJson;
use crate::selling::orders;

#[derive(Debug, Clone, Copy, PartialEq, Eq, Deserialize, ToSchema)]
#[serde(rename_all = "snake_case")]
#[schema(as = CancellationTime)]
enum WhenBody {
    Now,
    SeasonEnd,
}

#[derive(Debug, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
#[schema(as = NewSubscriptionCancellation)]
pub(crate) struct CancellationBody {
    /// `now` refunds the remaining dates; `season_end` keeps this season's tickets.
    at: WhenBody,
    #[serde(default)]
    preview: bool,
}

#[derive(Debug, Serialize, ToSchema)]
#[schema(as = SubscriptionCancellation)]
struct CancellationJson {
    /// The labels of the party's seats.
    seats: Vec<String>,
    /// The number of dates that are given up.
    evenings: usize,
    refund: MoneyJson,
    /// The part of `refund` that was really paid, and so comes back. The rest is taken off the invoice.
    owed_back: MoneyJson,
    /// How much smaller `refund` is because the evenings that stay now cost their single price; absent if nothing.
    #[serde(skip_serializing_if = "Option::is_none")]
    ended_saving: Option<MoneyJson>,
}

fn preview(state: &State, command: &CancelSubscription, now_ms: u64) -> Result<CancellationJson, Rejection> {
    let plan = state.plan_cancellation(command, now_ms)?;
    let split = plan.split(state)?;
    let money = |amount| MoneyJson::new(amount, plan.order.total.currency);
    Ok(CancellationJson {
        seats: plan.season_tickets.iter().map(|one| one.seat.label.to_string()).collect(),
        evenings: plan.evenings(),
        refund: money(split.total()),
        owed_back: money(split.total() - split.set_off - split.charged_back),
        ended_saving: Some(plan.ended_saving()).filter(|amount| *amount > 0).map(money),
    })
}

#[utoipa::path(post, path = "/api/v1/season-tickets/{season_ticket}/cancellation", tag = "Packages",
    summary = "Cancel a continuing subscription",
    description = "For all seats that were bought together, by the buyer or by staff with the scope `sell`. It also \
        ends their undecided right in the next season. Evenings that are past, used or transferred are not refunded, \
        and with `now` they cost their single price. A buyer's `now` is refused while it would leave a companion alone, \
        or tickets from the subscribers' presale (`presale-tickets-kept`).",
    request_body = CancellationBody,
    responses((status = 200, description = "What is given up", body = CancellationJson),
        (status = 204, description = "The request was repeated")))]
pub(crate) async fn create(
    AxumState(app): AxumState<App>,
    Id(id): Id<SeasonTicketId>,
    request: WriteRequest,
) -> Result<ApiResponse, Problem> {
    let order = app.must_find(|state| Some(state.season_ticket(id)?.order)).await?;
    let (organization, tenant) = orders::authorize_change(&app, &request, order).await?;
    let body: CancellationBody = request.json()?;
    let refund = (body.at == WhenBody::Now).then(|| app.mint(RefundId::mint));
    let command = CancelSubscription { season_ticket: id, organization, refund };
    app.cluster.linearizable().await?;
    let json = preview(&app.cluster.state(), &command, app.now_ms());
    if body.preview {
        return ApiResponse::ok(&json.map_err(|rejection| Problem::rejected(&rejection, None))?);
    }
    let written = app.write(&request, tenant, command).await?;
    // A repeated request finds the subscription already cancelled, and so has no figures.
    json.map_or_else(|_| Ok(written.no_content()), |json| written.ok(&json))
}
