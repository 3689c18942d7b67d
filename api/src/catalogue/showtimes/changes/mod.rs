//! `/api/v1/showtime-changes`: changes to several showtimes, or to one that reaches customers. This file reads such a
//! change and applies it, `preview` shows what it would do, and `pending` has what can still be undone.

pub(crate) mod pending;
pub(crate) mod preview;

use axum::extract::State as AxumState;
use booking::catalogue::changes::{PreviewRequest, ShowtimeEdit};
use booking::command::{CancellationRefunds, ChangeShowtimes};
use booking::identity::api_keys::Scope;
use booking::ids::{OrganizationId, ShowtimeId};
use booking::{State, limits};
use serde::{Deserialize, Serialize};
use serde_json::value::RawValue;
use serde_json::{Map, Value};
use utoipa::ToSchema;

use super::ShowtimeBody;
use super::choice::ChoiceJson;
use super::plan_migration::details_for_plan;
use crate::app::App;
use crate::http::patch;
use crate::http::problem::{Kind, Problem};
use crate::http::read_request::Consistency;
use crate::http::response::ApiResponse;
use crate::http::write_request::{BODY_BYTES_MAX, LargeWriteRequest, WriteRequest};
use crate::json::names;

/// What becomes of the tickets of cancelled showtimes. Anything but `later` needs the scope `sell`.
#[derive(Debug, Clone, Copy, Default, Serialize, Deserialize, ToSchema)]
#[serde(rename_all = "snake_case")]
#[schema(as = CancellationRefunds)]
enum RefundsJson {
    #[default]
    Later,
    Full,
    WithoutFees,
}

#[derive(Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
#[schema(as = ShowtimeEdit)]
struct EditBody {
    #[schema(value_type = String)]
    id: ShowtimeId,
    /// A merge patch, as for updating one showtime, and like that of at most 64 KiB.
    #[schema(value_type = std::collections::HashMap<String, Value>)]
    patch: Box<RawValue>,
    /// The values that you have read for fields of the patch, with null for an absent one. If any has changed since,
    /// the request gets 409 with the reason `changed-meanwhile`.
    #[schema(value_type = Option<std::collections::HashMap<String, Value>>)]
    seen: Option<Box<RawValue>>,
    /// Without it, the preview leaves out a showtime that has a warning, and applying includes it.
    include: Option<bool>,
}

#[derive(Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
#[schema(as = ShowtimeChange)]
pub(crate) struct ChangeBody {
    #[schema(min_items = 1, max_items = 1000)]
    showtimes: Vec<EditBody>,
    #[serde(default)]
    refunds: RefundsJson,
    /// Instead of `refunds`, if all the showtimes are being cancelled or postponed. It needs the scope `sell`.
    choice: Option<ChoiceJson>,
    /// The showtime whose prices were edited. Others with different prices get a warning. By default, the prices that
    /// most of them share are the usual ones.
    #[schema(value_type = Option<String>)]
    prices_of: Option<ShowtimeId>,
    /// From the preview. Applying needs it.
    fingerprint: Option<String>,
}

#[derive(Serialize, ToSchema)]
#[schema(as = AppliedShowtimeChange)]
struct AppliedJson {
    /// Null if everything has taken effect.
    pending: Option<pending::PendingJson>,
}

/// The patches stay text until each is needed, because all of them together could fill the node's memory once parsed.
fn parse_fields(text: &RawValue, pointer: &str) -> Result<Map<String, Value>, Problem> {
    if text.get().len() > BODY_BYTES_MAX {
        return Err(Problem::malformed("body", pointer, &format!("expected at most {BODY_BYTES_MAX} bytes")));
    }
    serde_json::from_str(text.get()).map_err(|_| Problem::malformed("body", pointer, "expected an object"))
}

impl EditBody {
    fn into_edit(self, state: &State, organization: OrganizationId, nth: usize) -> Result<ShowtimeEdit, Problem> {
        let patch = parse_fields(&self.patch, &format!("/showtimes/{nth}/patch"))?;
        let seen = self.seen.map(|seen| parse_fields(&seen, &format!("/showtimes/{nth}/seen")));
        let seen = seen.transpose()?.unwrap_or_default();
        let showtime = state.showtime(self.id).filter(|showtime| showtime.organization == organization);
        let showtime = showtime.ok_or_else(|| Kind::NotFound.detail("there is no such showtime"))?;
        if !seen.is_empty() {
            let now = serde_json::json!(ShowtimeBody::from_details(state, &showtime.details, true));
            if let Some((field, _)) = seen.iter().find(|(field, seen)| now.get(field).unwrap_or(&Value::Null) != *seen)
            {
                let detail = format!("somebody else has changed {field} since you read it");
                return Err(Kind::Conflict.detail(detail).with_reason("changed-meanwhile"));
            }
        }
        let current = match patch.get("plan").and_then(|plan| plan.as_str()?.parse().ok()) {
            Some(plan) => details_for_plan(state, showtime, plan)?.0,
            None => showtime.details.clone(),
        };
        let has_prices = ["price_tiers", "fees", "taxes"].iter().any(|name| patch.contains_key(*name));
        let body = patch::patched(&ShowtimeBody::from_details(state, &current, true), &patch.into())?;
        let mut details = body.into_update(state, &current)?;
        if !has_prices {
            details.prices = current.prices;
        } else if let Some(plan) = state.plan(details.plan) {
            names::normalize_categories(&mut details, plan);
        }
        Ok(ShowtimeEdit { id: self.id, details, include: self.include })
    }
}

/// Applies the patches to a copy of the current state. Also returns that copy and its log index.
async fn read_change(
    app: &App,
    request: &WriteRequest,
    body: ChangeBody,
) -> Result<(PreviewRequest, State, u64), Problem> {
    let organization = request.caller.authorized()?.organization;
    let (ChangeBody { showtimes, refunds, choice, prices_of, .. }, max) = (body, limits::CHANGED_SHOWTIMES_MAX);
    if !(1..=max).contains(&showtimes.len()) {
        return Err(Problem::malformed("body", "/showtimes", &format!("expected 1 to {max} showtimes")));
    }
    let refunds = match refunds {
        RefundsJson::Later => {
            choice.map(ChoiceJson::into_choice).map_or(CancellationRefunds::Later, CancellationRefunds::Choice)
        }
        _ if choice.is_some() => {
            return Err(Problem::malformed("body", "/choice", "expected this or refunds, not both"));
        }
        RefundsJson::Full => CancellationRefunds::Full,
        RefundsJson::WithoutFees => CancellationRefunds::WithoutFees,
    };
    if refunds != CancellationRefunds::Later {
        request.caller.staff(Scope::Sell)?;
    }
    let (state, index) = {
        let state = app.read(Consistency::Linearizable).await?;
        (State::clone(&state), state.index())
    };
    let read = move || {
        let edits = showtimes.into_iter().enumerate().map(|(nth, edit)| {
            let id = edit.id.to_string();
            edit.into_edit(&state, organization, nth).map_err(|problem| problem.with("showtime", id))
        });
        let edits = edits.collect::<Result<_, Problem>>()?;
        Ok((PreviewRequest { organization, edits, refunds, prices_of }, state, index))
    };
    app.finance.report_pool.run(read).await?
}

#[utoipa::path(post, path = "/api/v1/showtime-changes", tag = "Catalogue", summary = "Apply a previewed change",
    description = "Send the showtimes that the preview has included, and its `fingerprint`. All of them change or \
        none: 409 with the reason `preview-outdated` if any has been edited since, or has other warnings now. A \
        cancellation, a postponement, or a new date for a showtime with customers stops its sales at once, and takes \
        effect after ten minutes unless it is undone. A cancelled showtime can be put on sale again once all its \
        refunds have been started. New dates without customers wait with the others. A change that waits can patch only the state, the times and the reason. Sales since \
        the preview do not outdate a cancellation, and are refunded too.",
    request_body = ChangeBody, responses((status = 200, description = "Applied", body = AppliedJson)))]
pub(crate) async fn apply(
    AxumState(app): AxumState<App>,
    LargeWriteRequest(request): LargeWriteRequest,
) -> Result<ApiResponse, Problem> {
    let body: ChangeBody = request.json()?;
    let fingerprint = body.fingerprint.as_deref().and_then(|text| u128::from_str_radix(text, 16).ok());
    let fingerprint =
        fingerprint.ok_or_else(|| Problem::malformed("body", "/fingerprint", "expected the preview's"))?;
    let (PreviewRequest { organization, edits, refunds, .. }, ..) = Box::pin(read_change(&app, &request, body)).await?;
    let showtimes: Vec<_> =
        edits.into_iter().filter(|edit| edit.include != Some(false)).map(|e| (e.id, e.details)).collect();
    let ids: Vec<ShowtimeId> = showtimes.iter().map(|(id, _)| *id).collect();
    let command = ChangeShowtimes { organization, showtimes, refunds, fingerprint };
    let written = app.write(&request, organization, command).await?;
    let change = ids.iter().find_map(|id| Some(app.cluster.state().showtime(*id)?.pending.as_ref()?.change));
    let pending = change.and_then(|change| pending::of_organization(&app, organization).remove(&change));
    written.ok(&AppliedJson { pending })
}
