//! `/api/v1/lost-changes`: what else than sales a restore has lost, and the checklist for what nobody can know.

use axum::extract::State as AxumState;
use booking::State;
use booking::command::{DecideLostChange, LostChangeDecision};
use booking::identity::api_keys::Scope;
use booking::ids::{CustomerId, GiftId, LostChangeId, OrderId, OrganizationId, PackageId, UserId};
use booking::operations::backups::lost_changes::{LossTopic, LostChange, LostChangeState, Parent, Person};
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

use crate::app::App;
use crate::http::caller::Caller;
use crate::http::pagination::{Page, Sort, SortParam, page};
use crate::http::problem::{Kind, Problem};
use crate::http::read_request::{Consistency, Id, ReadRequest};
use crate::http::response::ApiResponse;
use crate::http::write_request::WriteRequest;
use crate::identity::audit::{self, PerformanceJson};
use crate::identity::audit_changes::ChangeJson;
use crate::json::time::Time;

/// `waiting` is repeated by Usher later, `done` has been ticked off, and `repeated` needs nothing from staff.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, ToSchema)]
#[serde(rename_all = "snake_case")]
#[schema(as = LostChangeState)]
enum StateJson {
    Open,
    Waiting,
    Done,
    Repeated,
}

/// `sale` means until its order is restored and paid, and `renewal` until that is opened or its deadline confirmed.
#[derive(Debug, Clone, Copy, Serialize, ToSchema)]
#[serde(rename_all = "snake_case")]
#[schema(as = LostChangeWait)]
enum WaitJson {
    Sale,
    Renewal,
}

#[derive(Debug, Serialize, ToSchema)]
#[schema(as = LostChangePerson)]
struct PersonJson {
    /// Null if they have been erased.
    name: Option<Box<str>>,
    email: Option<Box<str>>,
    /// Null unless the customer exists now.
    #[schema(value_type = Option<String>)]
    customer: Option<CustomerId>,
}

/// A change from after the backup. The fields from `at` to `changes` are those of the audit log.
#[derive(Debug, Serialize, ToSchema)]
#[schema(as = LostChange)]
pub(crate) struct LostChangeJson {
    #[schema(value_type = String)]
    id: LostChangeId,
    at: Time,
    /// It can also be `buyer`.
    actor: String,
    actor_name: Option<Box<str>>,
    action: &'static str,
    object: Box<str>,
    object_name: Option<Box<str>>,
    name: Box<str>,
    count: u32,
    #[serde(skip_serializing_if = "Option::is_none")]
    performance: Option<PerformanceJson>,
    #[serde(skip_serializing_if = "Vec::is_empty")]
    changes: Vec<ChangeJson>,
    /// For whom it was made.
    people: Vec<PersonJson>,
    /// What it belongs to, if that exists now.
    #[schema(value_type = Option<String>)]
    order: Option<OrderId>,
    #[schema(value_type = Option<String>)]
    package: Option<PackageId>,
    state: StateJson,
    waits_for: Option<WaitJson>,
    can_repeat: bool,
}

const fn state_json(state: LostChangeState) -> StateJson {
    match state {
        LostChangeState::Open => StateJson::Open,
        LostChangeState::Waiting => StateJson::Waiting,
        LostChangeState::Done => StateJson::Done,
        LostChangeState::Repeated => StateJson::Repeated,
    }
}

/// The list that a change is in.
const fn list_of(change: &LostChange) -> StateJson {
    if matches!(change.state, LostChangeState::Waiting) { StateJson::Open } else { state_json(change.state) }
}

fn person_json(state: &State, Person { customer, contact }: &Person) -> PersonJson {
    PersonJson {
        name: contact.as_ref().map(|one| if one.name.is_empty() { &one.email } else { &one.name }.clone()),
        email: contact.as_ref().map(|one| one.email.clone()).filter(|email| !email.is_empty()),
        customer: customer.and_then(|id| Some(state.customer(id)?.id)),
    }
}

pub(crate) fn view(state: &State, change: &LostChange) -> LostChangeJson {
    let (object, people) = (&change.object, change.people.iter().map(|person| person_json(state, person)));
    let people: Vec<_> = people.collect();
    // Somebody whose erasure has not been repeated is still in the state, and must not be named from there.
    let is_person = object.parse::<CustomerId>().is_ok() || object.parse::<UserId>().is_ok();
    let (order, package, wait) = match change.parent {
        Some(Parent::Order(id)) => (state.booking_reference(id).map(|_| id), None, Some(WaitJson::Sale)),
        Some(Parent::Renewal(id)) => (None, state.package(id).map(|_| id), Some(WaitJson::Renewal)),
        None => (None, None, None),
    };
    let is_unnamed = *object.as_ref() == change.actor.to_string() && people.iter().all(|person| person.name.is_none());
    LostChangeJson {
        id: change.id,
        at: Time(change.at_ms()),
        actor: change.actor.to_string(),
        actor_name: audit::actor_name(state, change.actor).filter(|_| !is_unnamed),
        action: change.action.name(),
        object: object.clone(),
        object_name: if is_person {
            people.first().and_then(|person| person.name.clone())
        } else {
            audit::object_name(state, object)
        },
        name: change.name.clone(),
        count: change.count,
        performance: audit::performance(state, object),
        changes: change.changes.iter().map(ChangeJson::new).collect(),
        people,
        order,
        package,
        state: state_json(change.state),
        waits_for: wait.filter(|_| change.state == LostChangeState::Waiting),
        can_repeat: list_of(change) == StateJson::Open && !change.steps.0.is_empty(),
    }
}

/// Keys and accounts are for those who may read the audit log, and the cluster is for operators.
fn is_visible(caller: &Caller, own: OrganizationId, change: &LostChange) -> bool {
    let scope = match change.organization {
        Some(other) if other != own => return false,
        Some(_) if matches!(change.topic, LossTopic::Access | LossTopic::Accounts) && change.parent.is_none() => {
            Scope::Audit
        }
        Some(_) => Scope::Sell,
        None => Scope::Cluster,
    };
    caller.must_have_scope(&[scope]).is_ok()
}

/// How many of the lost changes that the caller may see are in each list.
#[derive(Debug, Serialize, ToSchema)]
#[schema(as = LostChangeCounts)]
pub(crate) struct CountsJson {
    open: usize,
    done: usize,
    repeated: usize,
}

pub(crate) fn counts(state: &State, caller: &Caller, own: OrganizationId) -> CountsJson {
    let count = |list| state.lost_changes().filter(|one| list_of(one) == list && is_visible(caller, own, one)).count();
    CountsJson { open: count(StateJson::Open), done: count(StateJson::Done), repeated: count(StateJson::Repeated) }
}

/// What the house uses that only the old cluster's log can tell of.
pub(crate) fn checklist(state: &State, own: OrganizationId) -> Vec<&'static str> {
    let showtimes = || state.showtimes().filter(|showtime| showtime.organization == own);
    let has_packages = state.packages_of(own).next().is_some();
    // A renewal that was begun after the backup has left no trace but the packages of two seasons.
    let has_renewals = state.packages_of(own).enumerate().any(|(nth, one)| nth > 0 || state.renewal(one.id).is_some());
    let has_gifts = state.gifts_before(own, GiftId(u128::MAX)).next().is_some();
    let all = [
        ("erasures", true),
        ("access", true),
        ("addresses", true),
        ("notices", true),
        ("letters", state.letters_of(own).next().is_some()),
        ("desk", true),
        ("exchanges", true),
        ("credit", has_gifts || state.gift_shop(own).is_some()),
        ("transfers", true),
        ("cancellations", true),
        ("reservations", true),
        ("bank", state.bank_account(own).is_some()),
        ("waitlists", showtimes().any(|showtime| state.waitlist(showtime.id).is_some_and(|list| !list.ended))),
        ("renewals", has_renewals),
        ("subscriptions", has_packages),
        ("memberships", state.schemes_of(own).next().is_some()),
    ];
    all.into_iter().filter_map(|(item, is_used)| is_used.then_some(item)).collect()
}

#[derive(Debug, Deserialize)]
struct ListFilter {
    state: Option<String>,
    sort: Option<Sort>,
}

#[utoipa::path(get, path = "/api/v1/lost-changes", tag = "Holds and orders", summary = "List the changes that a restore has lost",
    description = "They come from the old cluster's log, and are kept for 90 days. Those of keys and accounts need the scope \
        `audit`, and those of the cluster an operator.",
    params(SortParam, ("state" = Option<String>, Query, description = "`open` (the default, with those that wait), `done` or `repeated`")),
    responses((status = 200, description = "A page of lost changes", body = Page<LostChangeJson>)))]
pub(crate) async fn list(AxumState(app): AxumState<App>, request: ReadRequest) -> Result<ApiResponse, Problem> {
    let own = request.caller.authorized()?.organization;
    let (query, ListFilter { state: wanted_state, sort }) = request.list()?;
    let list = match wanted_state.as_deref() {
        None | Some("open") => StateJson::Open,
        Some("done") => StateJson::Done,
        Some("repeated") => StateJson::Repeated,
        Some(_) => return Err(Problem::malformed("query", "state", "expected open, done or repeated")),
    };
    let state = app.read(query.consistency.unwrap_or(Consistency::Linearizable)).await?;
    let all = query.sorted(sort, state.lost_changes(), |change| change.id)?;
    let wanted = all.filter(|change| list_of(change) == list && is_visible(&request.caller, own, change));
    let found = page(wanted, query.limit()?, |change| change.id.to_string(), |change| view(&state, change));
    Ok(state.ok(&found)?.with_body_etag())
}

#[derive(Debug, Clone, Copy, Deserialize, ToSchema)]
#[serde(rename_all = "snake_case")]
#[schema(as = LostChangeDecision)]
enum DecisionJson {
    Done,
    Reopen,
    Repeat,
}

#[derive(Debug, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub(crate) struct LostChangeBody {
    decision: DecisionJson,
}

#[utoipa::path(post, path = "/api/v1/lost-changes/{change}/decision", tag = "Holds and orders", summary = "Decide about a lost change",
    description = "`done` ticks it off, and `reopen` undoes that. `repeat` makes the change again, and fails as that change would.",
    request_body = LostChangeBody, responses((status = 204, description = "Done")))]
pub(crate) async fn decide(
    AxumState(app): AxumState<App>,
    Id(id): Id<LostChangeId>,
    request: WriteRequest,
) -> Result<ApiResponse, Problem> {
    let own = request.caller.authorized()?.organization;
    let decision = match request.json::<LostChangeBody>()?.decision {
        DecisionJson::Done => LostChangeDecision::Done,
        DecisionJson::Reopen => LostChangeDecision::Reopen,
        DecisionJson::Repeat => LostChangeDecision::Repeat,
    };
    let found = app.read(Consistency::Linearizable).await?.lost_change(id).cloned();
    found.filter(|change| is_visible(&request.caller, own, change)).ok_or_else(|| Kind::NotFound.problem())?;
    Ok(app.commit(&request, own, DecideLostChange { id, decision }).await?.no_content())
}
