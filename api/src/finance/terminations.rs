//! `/api/v1/terminations`: notices of withdrawal and cancellation. Anybody can send one, but only the buyer and staff
//! learn whether it matches an order.

use std::sync::Arc;

use axum::extract::State as AxumState;
use axum::http::HeaderMap;
use booking::command::{ChangeTermination, DeclareTermination, TerminationChange};
use booking::finance::terminations::{Contract, Declaration, Effect, Ending, Obstacle, Termination, TerminationState};
use booking::ids::{MembershipId, OrderId, OrganizationId, RefundId, TerminationId};
use booking::selling::orders::Buyer;
use booking::{Added, State};
use documents::time;
use jiff::civil::Date;
use jiff::tz::TimeZone;
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

use crate::app::App;
use crate::http::caller::Caller;
use crate::http::pagination::{self, Page, Sort, SortParam};
use crate::http::problem::{Kind, Problem};
use crate::http::read_request::{Consistency, Id, ReadRequest};
use crate::http::response::ApiResponse;
use crate::http::write_request::WriteRequest;
use crate::json::money::MoneyJson;
use crate::json::people;
use crate::json::time::Time;
use crate::selling::memberships::proof::{self, MemberHeader};

#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
#[serde(rename_all = "snake_case")]
#[schema(as = TerminationKind)]
enum KindJson {
    Withdrawal,
    Cancellation,
}

#[derive(Debug, Clone, Copy, Serialize, Deserialize, ToSchema)]
#[serde(rename_all = "snake_case")]
#[schema(as = TerminationContract)]
enum ContractJson {
    Membership,
    Subscription,
    GiftVoucher,
}

#[derive(Debug, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
#[schema(as = NewTermination)]
pub(crate) struct TerminationBody {
    #[schema(value_type = String)]
    organization: OrganizationId,
    kind: KindJson,
    contract: ContractJson,
    #[schema(max_length = 200)]
    name: String,
    /// Where the acknowledgement goes.
    #[schema(format = "email", max_length = 200)]
    email: String,
    /// A booking reference, a membership number, or whatever else identifies the contract.
    #[serde(default)]
    #[schema(max_length = 200)]
    reference: String,
    /// For a cancellation: `term` for the end of the season or the period, `now`, which is the default, or a date.
    ends: Option<String>,
    /// Makes a cancellation an extraordinary one.
    #[serde(default)]
    #[schema(max_length = 500)]
    reason: String,
    /// A BCP 47 language tag.
    #[schema(value_type = Option<String>)]
    language: Option<Box<str>>,
    /// The order that is meant. It counts only with the order's token, or for its buyer.
    #[schema(value_type = Option<String>)]
    order: Option<OrderId>,
    /// The `effect.refund` that the sender has been shown, in minor units, or 0 if they have seen none. If the refund
    /// is another, the notice counts but stays `open`, so that they can see the sum and confirm it.
    expected_refund: Option<i64>,
    /// Records nothing.
    #[serde(default)]
    preview: bool,
}

impl TerminationBody {
    fn declaration(&self) -> Result<Declaration, Problem> {
        let wrong = |pointer, expected| Problem::malformed("body", pointer, expected);
        let cancels_at = match (self.kind, self.ends.as_deref()) {
            (KindJson::Withdrawal, None) => None,
            (KindJson::Withdrawal, Some(_)) => return Err(wrong("/ends", "a withdrawal takes effect at once")),
            (KindJson::Cancellation, Some("term")) => Some(Ending::Term),
            (KindJson::Cancellation, Some("now") | None) => Some(Ending::Now),
            (KindJson::Cancellation, Some(text)) => {
                let day = text.parse::<Date>().ok().filter(|day| day.year() >= 2000);
                let day = day.ok_or_else(|| wrong("/ends", "expected term, now, or a date such as 2027-12-31"))?;
                Some(Ending::Day(time::day_start_ms(day, &TimeZone::UTC)))
            }
        };
        let (name, email) = (self.name.trim().into(), people::parse_email("/email", &self.email)?);
        Ok(Declaration {
            sender: Buyer { name, email, language: self.language.clone(), ..Buyer::default() },
            contract: match self.contract {
                ContractJson::Membership => Contract::Membership,
                ContractJson::Subscription => Contract::Subscription,
                ContractJson::GiftVoucher => Contract::GiftVoucher,
            },
            reference: self.reference.trim().into(),
            cancels_at,
            reason: self.reason.trim().into(),
        })
    }
}

fn day(midnight_ms: u64) -> String {
    time::date_of(midnight_ms, &TimeZone::UTC).to_string()
}

#[derive(Debug, Serialize, ToSchema)]
#[schema(as = TerminationEffect)]
struct EffectJson {
    /// 0 for an unpaid order, and for a contract that runs to its end. It first reduces an unpaid invoice.
    refund: MoneyJson,
    /// How much smaller the refund is because of savings on tickets that stay; absent if nothing.
    #[serde(skip_serializing_if = "Option::is_none")]
    set_off: Option<MoneyJson>,
    /// Of a membership that runs to its end.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(format = Date)]
    last_day: Option<String>,
    /// Whether another period takes the place of one that is withdrawn from. Only staff, and a caller who has signed in
    /// with the member's address or has their `X-Member-Token`, are told: an order's token does not prove its address.
    stays_member: bool,
    /// The part of `refund` that is only taken off an unpaid invoice; absent if nothing.
    #[serde(skip_serializing_if = "Option::is_none")]
    off_invoice: Option<MoneyJson>,
    /// The name of a subscription's next season, if that has been ordered already. That order stands.
    #[serde(skip_serializing_if = "Option::is_none")]
    renewed_as: Option<String>,
}

impl EffectJson {
    fn new(state: &State, effect: Effect) -> Self {
        let money = |amount| MoneyJson::new(amount, effect.refund.currency);
        Self {
            refund: effect.refund.into(),
            set_off: (effect.set_off > 0).then(|| money(effect.set_off)),
            last_day: effect.last_day_ms.map(day),
            stays_member: effect.stays_member,
            off_invoice: effect.off_invoice.map(money),
            renewed_as: effect.renewed_as.map(|package| state.package_name(package).to_owned()),
        }
    }
}

#[derive(Debug, Serialize, ToSchema)]
#[serde(rename_all = "snake_case")]
#[schema(as = TerminationObstacle)]
enum ObstacleJson {
    Unmatched,
    Over,
    NoRight,
    Late,
    Used,
    Held,
    NeedsDecision,
}

impl From<Obstacle> for ObstacleJson {
    fn from(obstacle: Obstacle) -> Self {
        match obstacle {
            Obstacle::Unmatched => Self::Unmatched,
            Obstacle::Over => Self::Over,
            Obstacle::NoRight => Self::NoRight,
            Obstacle::Late => Self::Late,
            Obstacle::Used => Self::Used,
            Obstacle::Held => Self::Held,
            Obstacle::NeedsDecision => Self::NeedsDecision,
        }
    }
}

#[derive(Debug, Serialize, Deserialize, ToSchema)]
#[serde(rename_all = "snake_case")]
#[schema(as = TerminationState)]
enum StateJson {
    Open,
    CarriedOut,
    Closed,
}

#[derive(Debug, Serialize, ToSchema)]
#[schema(as = Termination)]
pub(crate) struct TerminationJson {
    #[schema(value_type = String)]
    id: TerminationId,
    #[schema(value_type = String)]
    organization: OrganizationId,
    received_at: Time,
    kind: KindJson,
    contract: ContractJson,
    name: String,
    email: String,
    reference: String,
    #[serde(skip_serializing_if = "Option::is_none")]
    ends: Option<String>,
    reason: String,
    /// `closed` if staff have dealt with it in another way.
    state: StateJson,
    /// The order that is meant beyond doubt. This and what follows are only for its buyer and for staff.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(value_type = Option<String>)]
    order: Option<OrderId>,
    /// Instead of `order`: a membership that was granted, given or imported.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(value_type = Option<String>)]
    membership: Option<MembershipId>,
    /// What carrying it out has done, or would do now.
    #[serde(skip_serializing_if = "Option::is_none")]
    effect: Option<EffectJson>,
    /// Why an open one needs staff: no order is certain, the contract is already over, there is no right of withdrawal,
    /// it came too late, the voucher or the benefits have been used, seats are held at the member's price, or the
    /// contract does not provide for it.
    #[serde(skip_serializing_if = "Option::is_none")]
    obstacle: Option<ObstacleJson>,
    /// Whether the sender has proved that the order is theirs.
    #[serde(skip_serializing_if = "Option::is_none")]
    proved: Option<bool>,
    /// The part of `effect.set_off` that is owed, because its tickets have been refunded or exchanged since.
    #[serde(skip_serializing_if = "Option::is_none")]
    refund_due: Option<MoneyJson>,
}

impl TerminationJson {
    /// Only what the sender has entered.
    fn for_stranger(one: &Termination) -> Self {
        let Declaration { sender, contract, reference, cancels_at, reason } = &one.declaration;
        Self {
            id: one.id,
            organization: one.organization,
            received_at: Time(one.received_at_ms),
            kind: if cancels_at.is_some() { KindJson::Cancellation } else { KindJson::Withdrawal },
            contract: match contract {
                Contract::Membership => ContractJson::Membership,
                Contract::Subscription => ContractJson::Subscription,
                Contract::GiftVoucher => ContractJson::GiftVoucher,
            },
            name: sender.name.to_string(),
            email: sender.email.to_string(),
            reference: reference.to_string(),
            ends: cancels_at.map(|ending| match ending {
                Ending::Term => "term".to_owned(),
                Ending::Now => "now".to_owned(),
                Ending::Day(midnight_ms) => day(midnight_ms),
            }),
            reason: reason.to_string(),
            state: StateJson::Open,
            order: None,
            membership: None,
            effect: None,
            obstacle: None,
            proved: None,
            refund_due: None,
        }
    }

    pub(crate) fn new(state: &State, one: &Termination) -> Self {
        let (name, outcome) = match one.state {
            TerminationState::Open => (StateJson::Open, Some(state.termination_effect(one))),
            TerminationState::CarriedOut(effect) => (StateJson::CarriedOut, Some(Ok(effect))),
            TerminationState::Closed => (StateJson::Closed, None),
        };
        let (effect, obstacle) = (outcome.and_then(Result::ok), outcome.and_then(Result::err));
        let refund_due = effect.zip(due(state, one)).map(|(effect, due)| MoneyJson::new(due, effect.refund.currency));
        Self {
            state: name,
            order: one.order,
            membership: *one.membership,
            effect: effect.map(|effect| EffectJson::new(state, effect)),
            obstacle: obstacle.map(Into::into),
            proved: Some(one.is_proved),
            refund_due,
            ..Self::for_stranger(one)
        }
    }

    /// For staff, or for the holder of the contract. Anybody can order with a member's address, so the order alone does
    /// not entitle its buyer to know that the address has another membership.
    fn for_caller(app: &App, state: &State, (caller, headers): (&Caller, &HeaderMap), one: &Termination) -> Self {
        let mut json = Self::new(state, one);
        if let Some((effect, order)) = json.effect.as_mut().zip(one.order.and_then(|id| state.order(id))) {
            let proved = proof::proved(app, state, (caller, headers), Some(one.organization)).ok().flatten();
            let has_address = proved.is_some_and(|proved| proved.email.eq_ignore_ascii_case(&order.buyer.email));
            effect.stays_member &= has_address || caller.can_sell(one.organization);
        }
        json
    }
}

fn due(state: &State, one: &Termination) -> Option<i64> {
    state.set_off(one).map(|set_off| set_off.due).filter(|due| *due > 0)
}

/// Whether the caller has proved that the order or the membership which a notice means is theirs.
fn is_own(app: &App, state: &State, (caller, headers): (&Caller, &HeaderMap), notice: &Termination) -> bool {
    let member = notice.membership.and_then(|id| state.customer(state.membership(id)?.customer?));
    let is_member = member.is_some_and(|member| {
        let proved = proof::proved(app, state, (caller, headers), Some(notice.organization)).ok().flatten();
        proved.is_some_and(|proved| proved.customers.contains(&member.id))
    });
    is_member || notice.order.and_then(|id| state.order(id)).is_some_and(|order| caller.is_buyer_of(app, order))
}

fn json(
    app: &App,
    caller: (&Caller, &HeaderMap),
    id: TerminationId,
    is_shown: bool,
) -> Result<TerminationJson, Problem> {
    app.find_written(|state| {
        let one = state.termination(id)?;
        Some(if is_shown {
            TerminationJson::for_caller(app, state, caller, one)
        } else {
            TerminationJson::for_stranger(one)
        })
    })
}

#[utoipa::path(post, path = "/api/v1/terminations", tag = "Holds and orders", summary = "Withdraw from a contract or cancel it",
    description = "Needs no credentials. The notice is recorded and acknowledged by e-mail. If the caller has the \
        order's token or a member's, or has proved their address, it is carried out at once where that is possible. \
        Otherwise the e-mail has a link for that, and the response does not reveal whether there is such a contract. \
        Whatever stays `open` is for staff.", request_body = TerminationBody, params(MemberHeader),
    responses((status = 201, description = "The notice", body = TerminationJson),
        (status = 200, description = "The preview", body = TerminationJson)))]
pub(crate) async fn create(AxumState(app): AxumState<App>, request: WriteRequest) -> Result<ApiResponse, Problem> {
    let body: TerminationBody = request.json()?;
    let (organization, declaration) = (body.organization, body.declaration()?);
    app.cluster.linearizable().await?;
    let sender = (&request.caller, request.headers());
    let named = match body.order {
        Some(id) => app.must_find(|state| state.order(id).cloned()).await.ok(),
        None => None,
    };
    let named = named.filter(|order| order.organization == organization && request.caller.is_buyer_of(&app, order));
    let command = {
        let state = app.cluster.state();
        let order = named.or_else(|| state.order_meant_by(organization, &declaration)).map(|order| order.id);
        let mut command = DeclareTermination {
            id: app.mint(TerminationId::mint),
            organization,
            order,
            membership: Added(state.membership_meant_by(organization, &declaration).filter(|_| order.is_none())),
            declaration,
            refund: None,
            received_at_ms: None,
            restored: Added(None),
            expected_refund: Added(body.expected_refund),
        };
        let mut draft = Termination::new(&command, app.now_ms());
        draft.is_proved = is_own(&app, &state, sender, &draft);
        if body.preview {
            let json = if draft.is_proved {
                TerminationJson::for_caller(&app, &state, sender, &draft)
            } else {
                TerminationJson::for_stranger(&draft)
            };
            return ApiResponse::ok(&json);
        }
        command.refund = draft.is_proved.then(|| app.mint(RefundId::mint));
        command
    };
    if command.refund.is_none() {
        request.limit_message_rate(&app)?;
    }
    app.must_have_memory()?;
    let written = app.write(&request, organization, command).await?;
    // A repeated request finds its contract over and matches nothing, so this asks the stored notice.
    let is_shown = app.find_written(|state| Some(is_own(&app, state, sender, state.termination(written.reply)?)))?;
    written.created(&json(&app, sender, written.reply, is_shown)?)
}

#[derive(Debug, Deserialize)]
struct ListFilter {
    state: Option<String>,
    sort: Option<Sort>,
}

#[utoipa::path(get, path = "/api/v1/terminations", tag = "Holds and orders", summary = "List withdrawals and cancellations",
    description = "They are kept for a year after they have been dealt with.",
    params(SortParam, ("state" = Option<String>, Query, description = "`open`, which includes those with `refund_due`, or `done`")),
    responses((status = 200, description = "A page of notices", body = Page<TerminationJson>)))]
pub(crate) async fn list(AxumState(app): AxumState<App>, request: ReadRequest) -> Result<ApiResponse, Problem> {
    let organization = request.caller.authorized()?.organization;
    let (query, ListFilter { state: wanted_state, sort }) = request.list()?;
    let is_open = match wanted_state.as_deref() {
        None => None,
        Some(name @ ("open" | "done")) => Some(name == "open"),
        Some(_) => return Err(Problem::malformed("query", "state", "expected open or done")),
    };
    let limit = query.limit()?;
    let state = app.read(query.consistency.unwrap_or(Consistency::Linearizable)).await?;
    let all: Vec<_> = state.terminations_of(organization).collect();
    let all = query.sorted(sort, all.into_iter(), |one| one.id)?;
    let is_to_do = |one: &Termination| one.state == TerminationState::Open || due(&state, one).is_some();
    let all = all.filter(|one| is_open.is_none_or(|wanted| wanted == is_to_do(one)));
    let page = pagination::page(all, limit, |one| one.id, |one: &Arc<Termination>| TerminationJson::new(&state, one));
    Ok(state.ok(&page)?.with_body_etag())
}

/// Returns the organization of a staff caller, or `None` for the contract's holder, and then the notice's organization.
/// Anybody else gets 404.
async fn authorize(
    app: &App,
    (caller, headers): (&Caller, &HeaderMap),
    id: TerminationId,
) -> Result<(Option<OrganizationId>, OrganizationId), Problem> {
    if !headers.contains_key("x-member-token") {
        caller.must_be_authenticated()?;
    }
    let find = |state: &State| {
        let one = state.termination(id)?;
        Some((one.organization, is_own(app, state, (caller, headers), one)))
    };
    let (organization, is_holder) = app.must_find(find).await?;
    let staff = caller.can_sell(organization).then_some(organization);
    if staff.is_some() || is_holder { Ok((staff, organization)) } else { Err(Kind::NotFound.problem()) }
}

#[utoipa::path(get, path = "/api/v1/terminations/{termination}", tag = "Holds and orders",
    summary = "Get a withdrawal or cancellation", params(MemberHeader),
    description = "For the buyer of its order or its member, and staff with the scope `sell`.",
    responses((status = 200, description = "The notice", body = TerminationJson)))]
pub(crate) async fn read(
    AxumState(app): AxumState<App>,
    Id(id): Id<TerminationId>,
    request: ReadRequest,
) -> Result<ApiResponse, Problem> {
    app.read(request.consistency(Consistency::Linearizable)?).await?;
    authorize(&app, (&request.caller, &request.headers), id).await?;
    Ok(ApiResponse::ok(&json(&app, (&request.caller, &request.headers), id, true)?)?
        .at_index(app.cluster.applied())
        .with_body_etag())
}

#[derive(Debug, Clone, Copy, PartialEq, Eq, Deserialize, ToSchema)]
#[serde(rename_all = "snake_case")]
#[schema(as = SetOffRefund)]
enum SetOffBody {
    Due,
    All,
}

/// Exactly one of `state`, `order` and `refund_set_off`.
#[derive(Debug, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
#[schema(as = TerminationChange)]
pub(crate) struct ChangeBody {
    state: Option<StateJson>,
    /// Staff only: the order that an open one means.
    #[schema(value_type = Option<String>)]
    order: Option<OrderId>,
    /// Staff only: refunds `refund_due`, or all that has been set off.
    refund_set_off: Option<SetOffBody>,
    /// With `carried_out`: the `effect.refund` that has been shown, in minor units. Another refund is refused with the
    /// reason `refund-changed`.
    expected_refund: Option<i64>,
}

#[utoipa::path(patch, path = "/api/v1/terminations/{termination}", tag = "Holds and orders",
    summary = "Deal with a withdrawal or cancellation",
    description = "The contract's holder, or staff with the scope `sell`, carry out an open one with `carried_out`, \
        which cannot be undone. Staff set `closed` when they have dealt with it in another way, and `open` to undo that. \
        Any other change leaves it as it is.", request_body = ChangeBody, params(MemberHeader),
    responses((status = 200, description = "The notice", body = TerminationJson)))]
pub(crate) async fn update(
    AxumState(app): AxumState<App>,
    Id(id): Id<TerminationId>,
    request: WriteRequest,
) -> Result<ApiResponse, Problem> {
    let (organization, tenant) = authorize(&app, (&request.caller, request.headers()), id).await?;
    let ChangeBody { state, order, refund_set_off, expected_refund } = request.json()?;
    let refund = app.mint(RefundId::mint);
    let change = match (state, order, refund_set_off) {
        (Some(StateJson::CarriedOut), None, None) => TerminationChange::CarryOut(refund),
        _ if organization.is_none() => return Err(Problem::malformed("body", "", "a buyer can only set carried_out")),
        (Some(StateJson::Closed), None, None) => TerminationChange::Close,
        (Some(StateJson::Open), None, None) => TerminationChange::Reopen,
        (None, Some(order), None) => TerminationChange::Match(order),
        (None, None, Some(part)) => TerminationChange::RefundSetOff { refund, is_all: part == SetOffBody::All },
        _ => return Err(Problem::malformed("body", "", "expected exactly one of state, order and refund_set_off")),
    };
    let command = ChangeTermination { id, organization, change, expected_refund: Added(expected_refund) };
    app.write(&request, tenant, command).await?.ok(&json(&app, (&request.caller, request.headers()), id, true)?)
}

#[derive(Debug, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
#[schema(as = TerminationDiscard)]
pub(crate) struct DiscardBody {
    /// The newest notice to discard. Later ones stay, because nobody has seen them yet.
    #[schema(value_type = String)]
    up_to: TerminationId,
    /// Only counts them.
    #[serde(default)]
    preview: bool,
}

#[derive(Debug, Serialize, ToSchema)]
#[schema(as = DiscardedTerminations)]
struct DiscardedJson {
    discarded: usize,
}

#[utoipa::path(post, path = "/api/v1/terminations/discard", tag = "Holds and orders", summary = "Discard unmatched notices",
    description = "Closes the open notices that match no contract. Each can be opened again.", request_body = DiscardBody,
    responses((status = 200, description = "How many", body = DiscardedJson)))]
pub(crate) async fn discard(AxumState(app): AxumState<App>, request: WriteRequest) -> Result<ApiResponse, Problem> {
    let organization = request.caller.authorized()?.organization;
    let DiscardBody { up_to, preview } = request.json()?;
    app.cluster.linearizable().await?;
    let json = DiscardedJson { discarded: app.cluster.state().unmatched_terminations(organization, up_to).count() };
    if preview {
        return ApiResponse::ok(&json);
    }
    let command = ChangeTermination {
        id: up_to,
        organization: Some(organization),
        change: TerminationChange::DiscardUnmatched,
        expected_refund: Added(None),
    };
    app.write(&request, organization, command).await?.ok(&json)
}
