//! The renewal of a package: subscribers' rights to their seats in it.
//!
//! - `mod`, `summary`: `/api/v1/packages/{package}/renewal`, with its deadlines and its figures
//! - `rollover`, `imports`, `import_notes`: where rights come from
//! - `rights`, `view`: `/api/v1/seat-rights`
//! - `answers`: what subscribers and staff do with a right
//! - `swaps`: the swap round
//! - `letters`: printed invitations

pub(crate) mod answers;
mod import_notes;
pub(crate) mod imports;
pub(crate) mod letters;
pub(crate) mod rights;
pub(crate) mod rollover;
pub(crate) mod summary;
pub(crate) mod swaps;
pub(crate) mod view;

use std::sync::Arc;
use std::time::Duration;

use axum::extract::State as AxumState;
use booking::catalogue::plans::Plan;
use booking::command::{ChangeRenewal, RenewalChange};
use booking::ids::{OrganizationId, PackageId};
use booking::messages::contacts::Channel;
use booking::selling::packages::renewal::RenewalTerms;
use booking::selling::packages::{Package, PackageDates};
use booking::{Rejection, State, limits};
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

use crate::app::App;
use crate::http::problem::{Kind, Problem};
use crate::http::read_request::{Consistency, Id, ReadRequest};
use crate::http::response::ApiResponse;
use crate::http::write_request::WriteRequest;
use crate::json::time::Time;
use summary::RenewalJson;

const OFFER_DAYS: u16 = 14;
/// How long a request waits for the work that it has started, before it answers with the progress.
const WORK_AWAITED: Duration = Duration::from_secs(3);

fn refused(rejection: &Rejection) -> Problem {
    Problem::rejected(rejection, None)
}

/// The organization's package, from a state that has every earlier change.
async fn own_package(app: &App, organization: OrganizationId, id: PackageId) -> Result<Arc<Package>, Problem> {
    let state = app.read(Consistency::Linearizable).await?;
    state.package(id).filter(|one| one.organization == organization).cloned().ok_or_else(|| Kind::NotFound.problem())
}

fn home_plan(state: &State, package: &Package, now_ms: u64) -> Result<Arc<Plan>, Problem> {
    let plan = PackageDates::for_renewal(state, package, now_ms).home().and_then(|home| state.plan(home.details.plan));
    plan.cloned().ok_or_else(|| Kind::Conflict.detail("the package has no dates left").with_reason("no-dates-left"))
}

async fn await_work(app: &App, package: PackageId) {
    await_work_for(app, package, WORK_AWAITED).await;
}

async fn await_work_for(app: &App, package: PackageId, most: Duration) {
    let until = tokio::time::Instant::now() + most;
    loop {
        let index = app.cluster.applied();
        let left = until.saturating_duration_since(tokio::time::Instant::now());
        let is_busy = app.cluster.state().is_renewal_busy(package);
        if !is_busy || left.is_zero() || app.cluster.wait_applied(index + 1, left).await.is_err() {
            return;
        }
    }
}

/// Works on a copy of the state, away from the threads that serve requests. `work` also gets its log index and the
/// time.
async fn on_copy<T: Send + 'static>(
    app: &App,
    work: impl FnOnce(&mut State, (u64, u64)) -> Result<T, Problem> + Send + 'static,
) -> Result<T, Problem> {
    let (copy, now_ms) = (app.cluster.detach(), app.now_ms());
    app.finance.report_pool.run(move || work(&mut State::clone(copy.state()), (copy.index(), now_ms))).await?
}

async fn respond(app: &App, package: Arc<Package>) -> Result<ApiResponse, Problem> {
    let sends_email = app.config.sends(&app.cluster.state(), Channel::Email);
    on_copy(app, move |state, (index, now_ms)| {
        Ok(ApiResponse::ok(&summary::view(state, &package, sends_email, now_ms))?.at_index(index))
    })
    .await
}

#[derive(Debug, Serialize, ToSchema)]
#[schema(as = Renewals)]
struct ListJson {
    items: Vec<RenewalJson>,
}

#[utoipa::path(get, path = "/api/v1/renewals", tag = "Packages", summary = "List the running renewals",
    description = "Those that have been opened, have dates to come, and have undecided rights or something for staff to do.",
    responses((status = 200, description = "The renewals", body = ListJson)))]
pub(crate) async fn list(AxumState(app): AxumState<App>, request: ReadRequest) -> Result<ApiResponse, Problem> {
    let organization = request.caller.authorized()?.organization;
    app.read(request.consistency(Consistency::Linearizable)?).await?;
    let (copy, now_ms) = (app.cluster.detach(), app.now_ms());
    let (index, sends_email) = (copy.index(), app.config.sends(copy.state(), Channel::Email));
    let items = app.selling.order_pool.run(move || {
        let state = copy.state();
        let open = state.packages_of(organization).filter(|package| {
            state.renewal(package.id).is_some_and(|renewal| renewal.terms.is_some())
                && PackageDates::for_renewal(state, package, now_ms).included().next().is_some()
        });
        open.map(|package| summary::view(state, package, sends_email, now_ms)).filter(RenewalJson::is_running).collect()
    });
    Ok(ApiResponse::ok(&ListJson { items: Box::pin(items).await? })?.at_index(index).with_body_etag())
}

#[utoipa::path(get, path = "/api/v1/packages/{package}/renewal", tag = "Packages", summary = "Get a package's renewal",
    description = "A package without one is in the phase `preparing`.",
    responses((status = 200, description = "The renewal", body = RenewalJson)))]
pub(crate) async fn read(
    AxumState(app): AxumState<App>,
    Id(id): Id<PackageId>,
    request: ReadRequest,
) -> Result<ApiResponse, Problem> {
    let package = own_package(&app, request.caller.authorized()?.organization, id).await?;
    Ok(respond(&app, package).await?.with_body_etag())
}

#[derive(Debug, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
#[schema(as = RenewalTerms)]
pub(crate) struct TermsBody {
    answer_by: Time,
    /// The end of the swap round. Without it there is none.
    swaps_until: Option<Time>,
    /// How long a later offer stands: after the swap round, from the waitlist or from staff. By default 14.
    #[schema(minimum = 2, maximum = 90)]
    offer_days: Option<u16>,
}

#[utoipa::path(put, path = "/api/v1/packages/{package}/renewal", tag = "Packages",
    summary = "Open a renewal, or change its deadlines",
    description = "The first time, every subscriber is invited by e-mail or by letter, which cannot be undone. An \
        earlier deadline invites them again, and a later one has its own reminder. It also ends a pause after a restore. The package must not be a draft; its `on_sale_from` keeps new subscribers out.", request_body = TermsBody,
    responses((status = 200, description = "The renewal", body = RenewalJson)))]
pub(crate) async fn set_terms(
    AxumState(app): AxumState<App>,
    Id(id): Id<PackageId>,
    request: WriteRequest,
) -> Result<ApiResponse, Problem> {
    let organization = request.caller.authorized()?.organization;
    let TermsBody { answer_by, swaps_until, offer_days } = request.json()?;
    let terms = RenewalTerms {
        answer_by_ms: answer_by.0,
        swaps_until_ms: swaps_until.unwrap_or(answer_by).0,
        offer_ms: u64::from(offer_days.unwrap_or(OFFER_DAYS)) * limits::DAY_MS,
    };
    app.write(&request, organization, ChangeRenewal { organization, package: id, change: RenewalChange::Terms(terms) })
        .await?;
    await_work(&app, id).await;
    respond(&app, own_package(&app, organization, id).await?).await
}

#[utoipa::path(delete, path = "/api/v1/packages/{package}/renewal", tag = "Packages", summary = "Discard a renewal",
    description = "Removes all its rights and frees their seats. Only before it has been opened.",
    responses((status = 204, description = "Discarded, or being discarded")))]
pub(crate) async fn discard(
    AxumState(app): AxumState<App>,
    Id(id): Id<PackageId>,
    request: WriteRequest,
) -> Result<ApiResponse, Problem> {
    let organization = request.caller.authorized()?.organization;
    request.no_body()?;
    let written = app
        .write(&request, organization, ChangeRenewal { organization, package: id, change: RenewalChange::Discard })
        .await?;
    await_work(&app, id).await;
    Ok(written.no_content())
}
