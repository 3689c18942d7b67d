//! `/api/v1/packages/{package}/swaps`: works the swap round out on a copy of the state, and applies each chain as one
//! command, which checks it again.

use std::collections::BTreeSet;

use axum::extract::State as AxumState;
use booking::State;
use booking::command::rejection::Conflict;
use booking::command::{ChangeRenewal, MoveRights, Payload as _, RenewalChange};
use booking::ids::{PackageId, RightId};
use booking::selling::orders::TicketPlace;
use booking::selling::packages::Package;
use booking::selling::packages::renewal::{self, SeatRight, Swap};
use documents::renewal::subscriber_name;
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

use super::view::{RightSeatJson, RightViews};
use super::{await_work, home_plan, on_copy, own_package, refused};
use crate::app::App;
use crate::http::idempotency;
use crate::http::problem::{Kind, Problem};
use crate::http::read_request::Id;
use crate::http::response::ApiResponse;
use crate::http::write_request::WriteRequest;
use crate::json::money::MoneyJson;
use crate::json::time::Time;

#[derive(Debug, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
#[schema(as = NewSwapRound)]
pub(crate) struct SwapsBody {
    #[serde(default)]
    preview: bool,
    /// The `plan` of a preview. If the result is another one by now, nothing is applied.
    plan: Option<String>,
}

#[derive(Debug, Serialize, ToSchema)]
#[schema(as = SwapParty)]
struct PartyJson {
    #[schema(value_type = String)]
    right: RightId,
    name: String,
    since: Time,
}

#[derive(Debug, Serialize, ToSchema)]
#[schema(as = SwapMove)]
struct MoveJson {
    #[serde(flatten)]
    party: PartyJson,
    from: Vec<RightSeatJson>,
    to: Vec<RightSeatJson>,
    /// The position of the wish that is met, from 1.
    wish: usize,
    /// What the new seats cost more than the old ones.
    difference: MoneyJson,
}

#[derive(Debug, Serialize, ToSchema)]
#[schema(as = SwapStay)]
struct StayJson {
    #[serde(flatten)]
    party: PartyJson,
    seats: Vec<RightSeatJson>,
}

#[derive(Debug, Serialize, ToSchema)]
#[serde(rename_all = "snake_case")]
#[schema(as = SwapChainKind)]
enum KindJson {
    Single,
    Chain,
    Ring,
}

#[derive(Debug, Serialize, ToSchema)]
#[schema(as = SwapChain)]
struct ChainJson {
    /// A `ring` needs no free seat.
    kind: KindJson,
    moves: Vec<MoveJson>,
    /// Why it cannot be applied. Its parties keep their seats, and it is not in the sums.
    #[serde(skip_serializing_if = "Option::is_none")]
    failed: Option<String>,
}

#[derive(Debug, Serialize, ToSchema)]
#[schema(as = SwapRound)]
struct RoundJson {
    applied: bool,
    /// Whether the swap round is over now. It stays open if a chain failed because something had just changed.
    closed: bool,
    plan: String,
    chains: Vec<ChainJson>,
    /// Those for whom no wish can be met.
    staying: Vec<StayJson>,
    /// The sums of the differences that are positive, and of those that are negative.
    to_collect: MoneyJson,
    less: MoneyJson,
}

impl RoundJson {
    fn add_up(&mut self) {
        let moves = self.chains.iter().filter(|chain| chain.failed.is_none()).flat_map(|chain| &chain.moves);
        let differences = moves.map(|one| one.difference.amount);
        self.to_collect.amount = differences.clone().map(|amount| amount.max(0)).sum();
        self.less.amount = differences.map(|amount| (-amount).max(0)).sum();
    }
}

fn party(state: &State, right: &SeatRight) -> PartyJson {
    PartyJson { right: right.id, name: subscriber_name(state, right), since: Time(right.since_ms) }
}

fn chain(state: &State, views: &RightViews<'_>, swaps: &[Swap]) -> Option<ChainJson> {
    let (mut moves, mut vacated) = (Vec::new(), BTreeSet::<TicketPlace>::new());
    for swap in swaps {
        let right = state.seat_right(swap.seat_move.right)?;
        let (old, new) = (views.offer(right), views.offers.as_ref()?.moved(right, &swap.seat_move.places)?);
        vacated.extend(old.iter().flat_map(|offer| &offer.seats).map(|(place, _)| *place));
        moves.push(MoveJson {
            party: party(state, right),
            from: views.seats(right, old.as_ref()),
            to: new.iter().map(|(seat, price)| views.seat(seat, Some(*price))).collect(),
            wish: swap.wish + 1,
            difference: views.money(swap.difference),
        });
    }
    let is_ring = swaps.iter().flat_map(|swap| &swap.seat_move.places).all(|place| vacated.contains(place));
    let kind = if is_ring {
        KindJson::Ring
    } else if swaps.len() == 1 {
        KindJson::Single
    } else {
        KindJson::Chain
    };
    Some(ChainJson { kind, moves, failed: None })
}

/// The round, with the command for each of its chains.
fn work_out(copy: &mut State, at: (u64, u64), package: &Package) -> Result<(RoundJson, Vec<MoveRights>), Problem> {
    let (internal, plan) = (|| Kind::Internal.problem(), home_plan(copy, package, at.1)?.id);
    let chains = copy.plan_swaps(package, at.1).map_err(|rejection| refused(&rejection))?;
    let command = |swaps: &Vec<Swap>| {
        let moves = swaps.iter().map(|swap| swap.seat_move.clone()).collect();
        MoveRights { organization: package.organization, package: package.id, plan, moves }
    };
    let (commands, views): (Vec<_>, _) =
        (chains.iter().map(command).collect(), RightViews::new(copy, package.id, at.1).ok_or_else(internal)?);
    let moving: BTreeSet<_> = chains.iter().flatten().map(|swap| swap.seat_move.right).collect();
    let staying = copy.movers_in(package.id).filter(|right| !moving.contains(&right.id));
    let stay = |right: &SeatRight| StayJson {
        party: party(copy, right),
        seats: views.seats(right, views.offer(right).as_ref()),
    };
    let mut round = RoundJson {
        applied: false,
        closed: false,
        plan: String::new(),
        chains: chains.iter().map(|swaps| chain(copy, &views, swaps)).collect::<Option<_>>().ok_or_else(internal)?,
        staying: staying.map(|right| stay(right)).collect(),
        to_collect: views.money(0),
        less: views.money(0),
    };
    drop(views);
    let replies = renewal::preview(copy, at, package.id, commands.iter().cloned().map(MoveRights::into_command));
    for (chain, reply) in round.chains.iter_mut().zip(replies) {
        chain.failed = reply.err().map(|rejection| refused(&rejection).message().to_owned());
    }
    round.add_up();
    round.plan = format!("{:032x}", idempotency::hash_parts(&[&serde_json::to_vec(&round).map_err(|_| internal())?]));
    Ok((round, commands))
}

#[utoipa::path(post, path = "/api/v1/packages/{package}/swaps", tag = "Packages", summary = "Run the swap round",
    description = "Follows chains and rings by seniority. A party moves only to seats that it has asked for, and stays \
        together. A preview works at any time. Applying needs `answer_by` to be over, ends the swap round, and asks \
        everybody who wanted to move to confirm their seats.", request_body = SwapsBody,
    responses((status = 200, description = "Who moves where", body = RoundJson)))]
pub(crate) async fn create(
    AxumState(app): AxumState<App>,
    Id(id): Id<PackageId>,
    request: WriteRequest,
) -> Result<ApiResponse, Problem> {
    let organization = request.caller.authorized()?.organization;
    let SwapsBody { preview, plan } = request.json()?;
    let package = own_package(&app, organization, id).await?;
    let terms = app.cluster.state().renewal(id).and_then(|renewal| renewal.terms);
    if !preview && terms.is_none_or(|terms| app.now_ms() < terms.answer_by_ms) {
        return Err(refused(&Conflict::SwapsTooEarly.into()));
    }
    let (mut round, commands) = on_copy(&app, move |copy, at| work_out(copy, at, &package)).await?;
    if preview {
        return ApiResponse::ok(&round);
    } else if plan.is_some_and(|seen| seen != round.plan) {
        return Err(Kind::Conflict
            .detail("the result has changed since the preview: look at it again")
            .with_reason("swaps-changed"));
    }
    (round.applied, round.closed) = (true, true);
    // A chain names the versions of its rights, so it cannot be applied twice.
    for (chain, command) in round.chains.iter_mut().zip(commands).filter(|(chain, _)| chain.failed.is_none()) {
        let result = app.cluster.propose(organization, request.command_request(idempotency::minted(), command)).await?;
        chain.failed = result.outcome.as_ref().err().map(|rejection| refused(rejection).message().to_owned());
        round.closed &= chain.failed.is_none();
    }
    round.add_up();
    if round.closed {
        app.write(
            &request,
            organization,
            ChangeRenewal { organization, package: id, change: RenewalChange::CloseSwaps },
        )
        .await?;
        await_work(&app, id).await;
    }
    ApiResponse::ok(&round)
}
