//! What subscribers and staff do with a seat right, and joining a package's waitlist.

use std::collections::BTreeMap;

use axum::extract::State as AxumState;
use booking::command::{AnswerRight, HoldRight, MoveRights, WaitForPackage};
use booking::ids::{CustomerId, HoldId, OrganizationId, PackageId, RightId};
use booking::selling::orders::TicketPlace;
use booking::selling::packages::renewal::{Answer, Origin, SeatMove, Wanted, Wish};
use serde::Deserialize;
use utoipa::ToSchema;

use super::view::RightJson;
use super::{await_work, home_plan, own_package, rights};
use crate::app::App;
use crate::http::problem::{Kind, Problem};
use crate::http::read_request::Id;
use crate::http::response::ApiResponse;
use crate::http::write_request::WriteRequest;
use crate::selling::holds::HoldJson;
use crate::selling::packages::holds;

/// The organization of a staff caller, if any, and that of the right.
async fn authorize(
    app: &App,
    request: &WriteRequest,
    id: RightId,
) -> Result<(Option<OrganizationId>, OrganizationId), Problem> {
    let caller = &request.caller;
    let organization = app.must_find(|state| Some(rights::visible(state, caller, id)?.organization)).await?;
    if caller.can_sell(organization) {
        Ok((Some(organization), organization))
    } else if caller.seat_right() == Some(id) {
        Ok((None, organization))
    } else {
        Err(Kind::RoleRequired.detail("to answer for a subscriber you need the sell scope").with("scope", "sell"))
    }
}

#[utoipa::path(post, path = "/api/v1/seat-rights/{right}/holds", tag = "Packages", summary = "Hold a right's seats",
    description = "To keep the seats, order this hold like that of any package. The package's sale need not be open. \
        While the hold lasts, asking again returns it. If nobody pays, the seats go back to the right.",
    responses((status = 201, description = "The hold", body = HoldJson)))]
pub(crate) async fn hold(
    AxumState(app): AxumState<App>,
    Id(right): Id<RightId>,
    request: WriteRequest,
) -> Result<ApiResponse, Problem> {
    let (organization, tenant) = authorize(&app, &request, right).await?;
    request.no_body()?;
    let written = app.write(&request, tenant, HoldRight { id: app.mint(HoldId::mint), right, organization }).await?;
    Ok(written.respond(holds::created(&app, &written.reply)?))
}

#[derive(Debug, Clone, Copy, Deserialize, ToSchema)]
#[serde(rename_all = "snake_case")]
#[schema(as = RightDecision)]
enum DecisionBody {
    Keep,
    Move,
    Pause,
    End,
    Undo,
    Told,
}

/// Either `places`, or a `tier`, a `section` or both.
#[derive(Debug, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
#[schema(as = NewWish)]
struct WishBody {
    /// The IDs of seats side by side, one for each member of the party. They may be anybody's.
    #[schema(value_type = Option<Vec<String>>)]
    places: Option<Box<[Box<str>]>>,
    #[schema(value_type = Option<String>)]
    tier: Option<Box<str>>,
    #[schema(value_type = Option<String>)]
    section: Option<Box<str>>,
}

impl WishBody {
    fn into_wish(self) -> Result<Wish, Problem> {
        match (self.places, self.tier, self.section) {
            (Some(places), None, None) => Ok(Wish::Seats(places)),
            (None, tier, section) if tier.is_some() || section.is_some() => Ok(Wish::Within { tier, section }),
            _ => Err(Problem::malformed("body", "/wishes", "a wish has either places, or a tier, a section or both")),
        }
    }
}

#[derive(Debug, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
#[schema(as = RightAnswer)]
pub(crate) struct AnswerBody {
    /// `keep` orders the seats on invoice, and is only for a continuing package. `undo` takes back `move`, `pause` or
    /// `end`. With `told`, staff record that the subscriber knows of the offer; a deadline that is too near moves.
    decision: DecisionBody,
    /// For `move`: the favourite first.
    #[serde(default)]
    #[schema(max_items = 5)]
    wishes: Vec<WishBody>,
}

#[utoipa::path(post, path = "/api/v1/seat-rights/{right}/answer", tag = "Packages", summary = "Answer about a seat right",
    description = "With its code, or as staff with the scope `sell`. The right's `can` says what is possible.",
    request_body = AnswerBody, responses((status = 200, description = "The seat right", body = RightJson)))]
pub(crate) async fn answer(
    AxumState(app): AxumState<App>,
    Id(right): Id<RightId>,
    request: WriteRequest,
) -> Result<ApiResponse, Problem> {
    let (organization, tenant) = authorize(&app, &request, right).await?;
    let AnswerBody { decision, wishes } = request.json()?;
    let answer = match decision {
        DecisionBody::Move => Answer::Move(wishes.into_iter().map(WishBody::into_wish).collect::<Result<_, _>>()?),
        _ if !wishes.is_empty() => return Err(Problem::malformed("body", "/wishes", "only `move` takes wishes")),
        DecisionBody::Keep => Answer::Continue,
        DecisionBody::Pause => Answer::Pause,
        DecisionBody::End => Answer::End,
        DecisionBody::Undo => Answer::Undo,
        DecisionBody::Told => Answer::Told,
    };
    // Ending and undoing in turn would send e-mails without limit.
    if organization.is_none() && answer == Answer::Undo {
        request.limit_message_rate(&app)?;
    }
    let written = app.write(&request, tenant, AnswerRight { right, organization, answer }).await?;
    written.ok(&rights::json(&app, &request.caller, right)?)
}

#[derive(Debug, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
#[schema(as = RightOffer)]
pub(crate) struct OfferBody {
    /// The IDs of seats or areas in the home plan, one for each member of the party. By default the right's own.
    #[serde(default)]
    #[schema(max_items = 100)]
    places: Vec<String>,
    /// Other ticket types for some of `places`, by their IDs. The others keep theirs.
    #[serde(default)]
    ticket_types: BTreeMap<String, String>,
}

#[utoipa::path(post, path = "/api/v1/seat-rights/{right}/offer", tag = "Packages", summary = "Offer a subscriber seats",
    description = "Brings back a right that has lapsed or was given up, while its seats are free, or gives any \
        undecided right other seats, fewer seats or other ticket types. Once the renewal is open, the subscriber is asked anew.",
    request_body = OfferBody, responses((status = 200, description = "The seat right", body = RightJson)))]
pub(crate) async fn offer(
    AxumState(app): AxumState<App>,
    Id(id): Id<RightId>,
    request: WriteRequest,
) -> Result<ApiResponse, Problem> {
    let organization = request.caller.authorized()?.organization;
    let OfferBody { places, ticket_types } = request.json()?;
    app.cluster.linearizable().await?;
    let right = app.must_find(|state| rights::visible(state, &request.caller, id).cloned()).await?;
    let package = own_package(&app, organization, right.package).await?;
    let plan = home_plan(&app.cluster.state(), &package, app.now_ms())?;
    let place = |id: &String| {
        let found = plan.seat_number(id).map(TicketPlace::Seat).or_else(|| plan.area_index(id).map(TicketPlace::Area));
        found.ok_or_else(|| {
            Kind::RuleViolated.detail(format!("the package's plan has no place {id}")).with("pointer", "/places")
        })
    };
    if !ticket_types.keys().all(|id| places.contains(id)) {
        return Err(Problem::malformed("body", "/ticket_types", "name each of these seats in `places` too"));
    }
    let found: Vec<_> = places.iter().map(place).collect::<Result<_, _>>()?;
    let typed =
        places.iter().zip(&found).filter_map(|(id, place)| Some((*place, ticket_types.get(id)?.as_str().into())));
    let (ticket_types, places) = (typed.collect(), found);
    let moves = vec![SeatMove { ticket_types, ..SeatMove::new(&right, places) }];
    let command = MoveRights { organization, package: package.id, plan: plan.id, moves };
    let written = app
        .write(&request, organization, command)
        .await
        .map_err(|problem| problem.conflict_unless_conditional(None))?;
    written.ok(&rights::json(&app, &request.caller, id)?)
}

#[derive(Debug, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
#[schema(as = NewPackageWaitlistEntry)]
pub(crate) struct WaitBody {
    #[schema(value_type = String)]
    customer: CustomerId,
    /// The number of seats side by side.
    quantity: u32,
    /// How many of them must be wheelchair spaces.
    #[serde(default)]
    accessible: u32,
    #[schema(value_type = Option<String>)]
    tier: Option<Box<str>>,
    /// A BCP 47 language tag.
    #[schema(value_type = Option<String>, max_length = 64)]
    language: Option<Box<str>>,
}

#[utoipa::path(post, path = "/api/v1/packages/{package}/waitlist", tag = "Packages",
    summary = "Put a customer on a package's waitlist",
    description = "They get a seat right in the state `waiting`. After the swap round, it is offered seats that \
        others have given up, and until then it follows each rollover.", request_body = WaitBody,
    responses((status = 201, description = "The seat right", body = RightJson)))]
pub(crate) async fn join_waitlist(
    AxumState(app): AxumState<App>,
    Id(package): Id<PackageId>,
    request: WriteRequest,
) -> Result<ApiResponse, Problem> {
    let organization = request.caller.authorized()?.organization;
    let WaitBody { customer, quantity, accessible, tier, language } = request.json()?;
    let wanted = Wanted { quantity, spaces: accessible, tier };
    let written =
        app.write(&request, organization, WaitForPackage { organization, package, customer, wanted, language }).await?;
    await_work(&app, package).await;
    let id = app.find_written(|state| {
        let own = state.rights_of_customer(state.customer(customer)?.id);
        let own = own.filter(|one| one.package == package && one.origin == Origin::Waitlist);
        own.max_by_key(|right| right.since_ms).map(|right| right.id)
    })?;
    written.created(&rights::json(&app, &request.caller, id)?)
}
