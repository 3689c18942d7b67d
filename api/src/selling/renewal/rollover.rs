//! `/api/v1/packages/{package}/rollover`, and the outcome that it shares with the import.

use axum::extract::State as AxumState;
use booking::State;
use booking::command::{ChangeRenewal, Payload as _, RenewalChange};
use booking::ids::PackageId;
use booking::selling::packages::SeasonTicketState;
use booking::selling::packages::renewal::{self, Origin, RightState};
use documents::renewal::subscriber_name;
use itertools::Itertools as _;
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

use super::view::{RightJson, RightViews, has_arrears};
use super::{await_work, on_copy, own_package, refused};
use crate::app::App;
use crate::http::problem::{Kind, Problem};
use crate::http::read_request::Id;
use crate::http::response::ApiResponse;
use crate::http::write_request::WriteRequest;

const EXCEPTIONS_MAX: usize = 500;

/// `undecided`: they have not answered the offer for the season before. `no_seats`: that offer was impossible.
#[derive(Debug, Serialize, ToSchema)]
#[serde(rename_all = "snake_case")]
#[schema(as = LeftOutReason)]
enum ReasonJson {
    Undecided,
    Unpaid,
    NoSeats,
}

#[derive(Debug, Serialize, ToSchema)]
#[schema(as = LeftOutParty)]
struct LeftOutJson {
    name: String,
    seats: Vec<String>,
    reason: ReasonJson,
}

/// The parties of a package that are not rolled over, although they have not left.
fn left_out(state: &State, package: PackageId) -> Vec<LeftOutJson> {
    let of_rights = state.rights_in(package).filter_map(|right| {
        let reason = if let RightState::Impossible(_) = right.state {
            ReasonJson::NoSeats
        } else if right.state.is_undecided() && !matches!(right.state, RightState::Ordered(_)) {
            ReasonJson::Undecided
        } else {
            return None;
        };
        let seats = right.seats.iter().map(|seat| seat.label.to_string()).collect();
        Some(LeftOutJson { name: subscriber_name(state, right), seats, reason })
    });
    let unpaid: Vec<_> =
        state.season_tickets_in(package).filter(|one| one.state == SeasonTicketState::Pending).collect();
    let of_orders = unpaid.chunk_by(|a, b| a.order == b.order).filter_map(|party| {
        let name = state.order(party.first()?.order)?.buyer.name.to_string();
        Some(LeftOutJson {
            name,
            seats: party.iter().map(|one| one.seat.label.to_string()).collect(),
            reason: ReasonJson::Unpaid,
        })
    });
    of_rights.chain(of_orders).collect()
}

/// The numbers are of all subscribers in the package who have not answered yet.
#[derive(Debug, Default, Serialize, ToSchema)]
#[schema(as = RolloverOutcome)]
pub(super) struct OutcomeJson {
    /// False while the work goes on; the renewal has its `progress`.
    done: bool,
    /// They have their own seats on every date.
    kept: usize,
    /// The parties that have season tickets for the package already, or were imported as paid.
    renewed: usize,
    /// They sit elsewhere on some dates.
    substituted: usize,
    /// They have other seats for the whole season.
    moved: usize,
    impossible: usize,
    /// They have not paid the invoice for the season before, and also count among the others.
    in_arrears: usize,
    /// Up to 500 of those who are not simply kept: the impossible first, then the moved, and last those who only have
    /// arrears. Only for the scopes `read` and `sell`, because they have names.
    exceptions: Vec<RightJson>,
    /// The parties of the season before that are not in it yet. Once they are, repeat the rollover.
    left_out: usize,
    /// Up to 500 of them, for the same scopes.
    left_out_parties: Vec<LeftOutJson>,
}

impl OutcomeJson {
    pub(super) fn new(state: &State, package: PackageId, names_people: bool, now_ms: u64) -> Result<Self, Problem> {
        let views = RightViews::new(state, package, now_ms).ok_or_else(|| Kind::NotFound.problem())?;
        let (mut kept, mut impossible, mut moved, mut substituted) = (0, Vec::new(), Vec::new(), Vec::new());
        let unanswered = state.rights_in(package).filter(|right| {
            right.origin != Origin::Waitlist
                && matches!(right.state, RightState::Draft | RightState::Open | RightState::Impossible(_))
        });
        let in_arrears: Vec<_> = state.rights_in(package).filter(|right| has_arrears(state, right)).collect();
        for right in unanswered {
            if let RightState::Impossible(_) = right.state {
                impossible.push(right);
            } else if !right.former.is_empty() {
                moved.push(right);
            } else if views.offer(right).is_some_and(|offer| !offer.substitutes.is_empty()) {
                substituted.push(right);
            } else {
                kept += 1;
            }
        }
        let exceptions = impossible.iter().chain(&moved).chain(&substituted).chain(&in_arrears);
        let exceptions = exceptions.unique_by(|right| right.id).filter(|_| names_people);
        let before = state.renewal(package).and_then(|renewal| renewal.follows);
        let left_out = before.map_or_default(|before| left_out(state, before));
        Ok(Self {
            left_out: left_out.len(),
            left_out_parties: left_out.into_iter().filter(|_| names_people).take(EXCEPTIONS_MAX).collect(),
            done: !state.is_renewal_busy(package),
            kept,
            renewed: state.rights_in(package).filter(|right| matches!(right.state, RightState::Kept(_))).count(),
            substituted: substituted.len(),
            moved: moved.len(),
            impossible: impossible.len(),
            in_arrears: in_arrears.len(),
            exceptions: exceptions.take(EXCEPTIONS_MAX).map(|right| views.for_staff(right)).collect(),
        })
    }
}

#[derive(Debug, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
#[schema(as = Rollover)]
pub(crate) struct RolloverBody {
    /// The package of the season before. By default the one that was last rolled over into this one.
    #[schema(value_type = Option<String>)]
    from: Option<PackageId>,
    #[serde(default)]
    preview: bool,
}

#[utoipa::path(post, path = "/api/v1/packages/{package}/rollover", tag = "Packages",
    summary = "Roll subscribers over into a package",
    description = "Each party of the package `from` gets a seat right in this one, and its seats are kept from other \
        sales. So do those who paused, and the waitlist is carried over. Nobody is told until the renewal is open. \
        Repeating it adds only those who are missing, and tries again for the impossible.",
    request_body = RolloverBody, responses((status = 200, description = "The outcome", body = OutcomeJson)))]
pub(crate) async fn create(
    AxumState(app): AxumState<App>,
    Id(package): Id<PackageId>,
    request: WriteRequest,
) -> Result<ApiResponse, Problem> {
    let organization = request.caller.authorized()?.organization;
    app.must_have_memory()?;
    let RolloverBody { from, preview } = request.json()?;
    own_package(&app, organization, package).await?;
    let from = from.or_else(|| app.cluster.state().renewal(package)?.follows);
    let from = from.ok_or_else(|| Problem::malformed("body", "/from", "name the package of the season before"))?;
    let command = ChangeRenewal { organization, package, change: RenewalChange::RollOver(from) };
    let names_people = request.caller.can_read_orders(organization);
    if preview {
        let outcome = on_copy(&app, move |copy, at| {
            let replies = renewal::preview(copy, at, package, [command.into_command()]);
            replies.iter().try_for_each(|reply| reply.as_ref().map(drop).map_err(refused))?;
            OutcomeJson::new(copy, package, names_people, at.1)
        });
        return ApiResponse::ok(&outcome.await?);
    }
    let written = app.write(&request, organization, command).await?;
    await_work(&app, package).await;
    written.ok(&on_copy(&app, move |state, (_, now_ms)| OutcomeJson::new(state, package, names_people, now_ms)).await?)
}
