//! `POST /api/v1/showtimes/{showtime}/reseat`: staff move tickets to other seats, or swap them.

use axum::extract::State as Shared;
use booking::State;
use booking::command::Reseat;
use booking::ids::{ShowtimeId, TicketId};
use booking::keys::Scope;
use booking::orders::TicketPlace;
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

use super::view::houses;
use crate::action::Action;
use crate::app::App;
use crate::outcome::Outcome;
use crate::places::House;
use crate::problem::{Kind, Problem};
use crate::reading::Id;
use crate::reply::Reply;
use crate::tickets::{self, TicketJson};

/// A ticket and its new place.
#[derive(Debug, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
#[schema(as = Move)]
struct MoveBody {
    #[schema(value_type = String)]
    ticket: TicketId,
    /// ID of the new seat.
    #[schema(value_type = Option<String>)]
    place: Option<Box<str>>,
    /// ID of an area, instead of `place`.
    #[schema(value_type = Option<String>)]
    area: Option<Box<str>>,
}

/// All or nothing.
#[derive(Debug, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub(crate) struct ReseatBody {
    #[schema(min_items = 1, max_items = 200)]
    moves: Vec<MoveBody>,
}

/// The tickets with their new places.
#[derive(Debug, Serialize, ToSchema)]
#[schema(as = Reseated)]
pub(crate) struct ReseatedJson<'a> {
    tickets: Vec<TicketJson<'a>>,
}

fn place(house: &House, nth: usize, body: &MoveBody) -> Result<TicketPlace, Problem> {
    let (found, member) = match (&body.place, &body.area) {
        (Some(id), None) => (house.plan.seat_number(id).map(TicketPlace::Seat), "place"),
        (None, Some(id)) => (house.plan.area_index(id).map(TicketPlace::Area), "area"),
        (Some(_), Some(_)) | (None, None) => {
            return Err(Problem::malformed("body", &format!("/moves/{nth}"), "expected either a place or an area"));
        }
    };
    let missing = || Kind::NotFound.detail("there is no such place in the seating plan");
    found.ok_or_else(|| missing().with("pointer", format!("/moves/{nth}/{member}")))
}

#[utoipa::path(post, path = "/api/v1/showtimes/{showtime}/reseat", tag = "Holds and orders",
    summary = "Move tickets to other seats",
    description = "To free seats, seats given up by other tickets in the same request, or blocked seats (this also \
        needs the scope `catalogue`). Tickets of different orders can be swapped. All or nothing. Prices do not \
        change: `place_tier` is set if the new seat is in another price tier. Ticket codes stay valid.",
    request_body = ReseatBody, responses((status = 200, description = "The tickets", body = ReseatedJson)))]
pub(crate) async fn create(Shared(app): Shared<App>, Id(id): Id<ShowtimeId>, action: Action) -> Result<Reply, Problem> {
    let organization = action.caller.authorized()?.organization;
    let ReseatBody { moves } = action.json()?;
    let house = app.must_find(|s| House::of(s, id).filter(|h| h.showtime.organization == organization)).await?;
    let to = moves.iter().enumerate().map(|(nth, one)| -> Result<_, Problem> {
        let to = place(&house, nth, one)?;
        Ok((one.ticket, to))
    });
    let command = Reseat {
        organization,
        showtime: id,
        plan: house.plan.id,
        moves: to.collect::<Result<_, Problem>>()?,
        opens_blocks: action.caller.organization_with(&[Scope::Catalogue]) == Some(organization),
    };
    let answer = app.propose(&action, organization, command).await?;
    answer.accepted_or(|rejection| Problem::rejected(rejection, Some(&house.plan)))?;
    app.cluster.wait_applied(answer.index, crate::app::BEHIND).await?;
    let of = |state: &State, ticket| {
        let order = state.order_of_ticket(ticket)?.clone();
        Some((houses(state, &order)?, order))
    };
    let found: Option<Vec<_>> = {
        let state = app.cluster.state();
        moves.iter().map(|one| of(&state, one.ticket)).collect()
    };
    let found = found.ok_or_else(|| Kind::Internal.problem())?;
    let moved = moves.iter().zip(&found);
    let tickets = moved.filter_map(|(one, (houses, order))| tickets::view(order, houses, order.ticket(one.ticket)?));
    Ok(Reply::ok(&ReseatedJson { tickets: tickets.collect() })?.answered(&answer))
}
