//! What the bar has to get ready for a showtime, and handing it out against a ticket.

use std::collections::BTreeMap;

use axum::extract::State as AxumState;
use booking::command::CollectExtras;
use booking::command::rejection::Conflict;
use booking::ids::{OrderId, ShowtimeId, TicketId};
use booking::selling::orders::{BookingReference, Order, OrderState, TicketPlace};
use booking::{Rejection, State};
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

use crate::app::App;
use crate::http::outcome::CommandResultExt;
use crate::http::problem::Problem;
use crate::http::read_request::{Consistency, Id, ReadRequest};
use crate::http::response::ApiResponse;
use crate::http::write_request::WriteRequest;
use crate::json::time::Time;
use crate::selling::door::{self, NoTicket, ScanBody, TypedTicket};

#[derive(Debug, Serialize, ToSchema)]
#[schema(as = ExtraToCollect)]
struct LineJson {
    /// The order with the tickets, or a later order that adds to it.
    #[schema(value_type = String)]
    order: OrderId,
    line: u16,
    name: String,
    /// Less those refunded.
    quantity: u32,
    collected_at: Option<Time>,
}

/// The paid extras that go with an order's tickets for a showtime.
fn lines_at(state: &State, order: &Order, showtime: ShowtimeId) -> Vec<LineJson> {
    let mut all = Vec::new();
    for own in state.with_additions(order).filter(|own| own.state != OrderState::Pending) {
        for (line, sold, extra) in own.extras().filter(|(_, _, extra)| state.is_extra_for(extra, showtime)) {
            let (quantity, collected_at) = (own.left_of_line(line), extra.collected.map(|(at_ms, _)| Time(at_ms)));
            all.push(LineJson { order: own.id, line, name: sold.name.to_string(), quantity, collected_at });
        }
    }
    all.retain(|line| line.quantity > 0);
    all
}

#[derive(Debug, Serialize, ToSchema)]
#[schema(as = PartyWithExtras)]
struct PartyJson {
    #[schema(value_type = String)]
    order: OrderId,
    #[schema(value_type = String)]
    booking_reference: BookingReference,
    buyer: String,
    /// The labels of its seats and areas.
    places: Vec<String>,
    /// One of its valid tickets, for handing the extras out without a scan.
    #[schema(value_type = String)]
    ticket: TicketId,
    lines: Vec<LineJson>,
}

#[derive(Debug, Default, Serialize, ToSchema)]
#[schema(as = ExtraTotal)]
struct TotalJson {
    name: String,
    quantity: u32,
    collected: u32,
}

#[derive(Debug, Serialize, ToSchema)]
#[schema(as = OrderedExtras)]
pub(crate) struct ListJson {
    /// By name, with each variant apart.
    totals: Vec<TotalJson>,
    /// In the order of the seating plan, with standing places last.
    items: Vec<PartyJson>,
}

fn party(state: &State, order: &Order, showtime: ShowtimeId) -> Option<(TicketPlace, PartyJson)> {
    let lines = Some(lines_at(state, order, showtime)).filter(|lines| !lines.is_empty())?;
    let mut tickets: Vec<_> = order.valid_tickets_at(showtime).collect();
    tickets.sort_by_key(|ticket| ticket.place);
    let (first, plan) = (tickets.first()?, state.plan(order.part_of(tickets.first()?)?.places.plan)?);
    let label = |place| match place {
        TicketPlace::Seat(seat) => plan.label(seat),
        TicketPlace::Area(area) => plan.areas.get(usize::from(area)).map_or_default(|one| one.name.to_string()),
    };
    let mut places: Vec<String> = tickets.iter().map(|ticket| label(ticket.place)).collect();
    places.dedup();
    let (booking_reference, buyer) = (order.booking_reference(), order.buyer.name.to_string());
    Some((first.place, PartyJson { order: order.id, booking_reference, buyer, places, ticket: first.id, lines }))
}

pub(crate) fn interval_list(state: &State, showtime: ShowtimeId) -> ListJson {
    let mut parties: Vec<_> =
        state.orders_of_showtime(showtime).filter_map(|one| party(state, one, showtime)).collect();
    parties.sort_by_key(|(place, _)| *place);
    let mut totals: BTreeMap<String, TotalJson> = BTreeMap::new();
    for line in parties.iter().flat_map(|(_, party)| &party.lines) {
        let total = totals.entry(line.name.clone()).or_default();
        total.quantity += line.quantity;
        total.collected += line.collected_at.map_or(0, |_| line.quantity);
    }
    let totals = totals.into_iter().map(|(name, total)| TotalJson { name, ..total }).collect();
    ListJson { totals, items: parties.into_iter().map(|(_, party)| party).collect() }
}

#[utoipa::path(get, path = "/api/v1/showtimes/{showtime}/ordered-extras", tag = "At the door",
    summary = "List the extras to hand out", description = "Those that are paid and go with a valid ticket, by seat.",
    responses((status = 200, description = "The extras", body = ListJson)))]
pub(crate) async fn list(
    AxumState(app): AxumState<App>,
    Id(id): Id<ShowtimeId>,
    request: ReadRequest,
) -> Result<ApiResponse, Problem> {
    door::authorize_door(&app, &request.caller, id).await?;
    app.read(request.consistency(Consistency::Linearizable)?).await?;
    let copy = app.cluster.detach();
    let index = copy.index();
    let list = Box::pin(app.selling.order_pool.run(move || interval_list(copy.state(), id))).await?;
    Ok(ApiResponse::ok(&list)?.at_index(index).with_body_etag())
}

#[derive(Debug, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
#[schema(as = NamedLine)]
struct LineBody {
    #[schema(value_type = String)]
    order: OrderId,
    line: u16,
}

#[derive(Debug, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
#[schema(as = NewCollection)]
pub(crate) struct CollectBody {
    /// The content of the QR code of a ticket or a season card, instead of `ticket`.
    #[schema(value_type = Option<String>, max_length = 300)]
    code: Option<Box<str>>,
    /// The ticket's number or ID.
    #[schema(value_type = Option<String>)]
    ticket: Option<TypedTicket>,
    /// By default all that go with the ticket.
    #[serde(default)]
    #[schema(max_items = 200)]
    lines: Vec<LineBody>,
    /// Only says what would be handed out.
    #[serde(default)]
    preview: bool,
    /// Marks the lines as not handed out.
    #[serde(default)]
    undo: bool,
}

#[derive(Debug, Serialize, ToSchema)]
#[schema(as = Collection)]
pub(crate) struct CollectedJson {
    /// `collected`, `ready` (in a preview), `undone`, `already_collected` or `nothing_ordered`. Otherwise what a scan
    /// says of the ticket: `void`, `wrong_showtime`, `unknown`, `unreadable`, `forged` and so on.
    verdict: &'static str,
    /// What to hand out now, or what has been undone.
    lines: Vec<LineJson>,
    /// Everything else that goes with the ticket.
    others: Vec<LineJson>,
}

impl CollectedJson {
    const fn refused(verdict: &'static str) -> Self {
        Self { verdict, lines: Vec::new(), others: Vec::new() }
    }

    fn new(
        state: &State,
        showtime: ShowtimeId,
        c: &CollectExtras,
        outcome: Result<&[(OrderId, u16)], &Rejection>,
    ) -> Self {
        let verdict = match outcome {
            Ok(_) if c.is_undo => "undone",
            Ok(_) => "collected",
            Err(rejection) if *rejection == Conflict::AlreadyCollected.into() => "already_collected",
            Err(rejection) if *rejection == Conflict::NothingToCollect.into() => "nothing_ordered",
            Err(_) => return Self::refused("void"),
        };
        let all = state.order_of_ticket(c.ticket).map_or_default(|order| lines_at(state, order, showtime));
        let is_marked = |one: &LineJson| outcome.is_ok_and(|marked| marked.contains(&(one.order, one.line)));
        let (lines, others) = all.into_iter().partition(is_marked);
        Self { verdict, lines, others }
    }
}

#[utoipa::path(post, path = "/api/v1/showtimes/{showtime}/collections", tag = "At the door",
    summary = "Hand out extras",
    description = "Any valid ticket of an order collects the extras that go with it, each once. This does not admit \
        the ticket.", request_body = CollectBody,
    responses((status = 200, description = "The verdict", body = CollectedJson)))]
pub(crate) async fn collect(
    AxumState(app): AxumState<App>,
    Id(id): Id<ShowtimeId>,
    request: WriteRequest,
) -> Result<ApiResponse, Problem> {
    let organization = door::authorize_door(&app, &request.caller, id).await?;
    let CollectBody { code, ticket, lines, preview, undo } = request.json()?;
    let is_scanned = code.is_some();
    let scan = match door::scan_command(&app, organization, id, ScanBody::of_ticket(code, ticket), None).await? {
        Ok(scan) => scan,
        Err(NoTicket(verdict)) => return ApiResponse::ok(&CollectedJson::refused(verdict)),
    };
    let showtime_of = |state: &State| {
        let order = state.order_of_ticket(scan.ticket).filter(|order| order.organization == organization)?;
        Some(order.part_of(order.ticket(scan.ticket)?)?.showtime)
    };
    match app.find(showtime_of).await? {
        Some(own) if own == id => {}
        Some(_) => return ApiResponse::ok(&CollectedJson::refused("wrong_showtime")),
        None => return ApiResponse::ok(&CollectedJson::refused("unknown")),
    }
    let (generation, lines) = (is_scanned.then_some(scan.generation), lines.iter().map(|one| (one.order, one.line)));
    let command =
        CollectExtras { organization, ticket: scan.ticket, generation, lines: lines.collect(), is_undo: undo };
    if preview {
        let state = app.read(Consistency::Linearizable).await?;
        let outcome = state.plan_collection(&command);
        let json = CollectedJson::new(&state, id, &command, outcome.as_deref());
        return state.ok(&CollectedJson { verdict: if outcome.is_ok() { "ready" } else { json.verdict }, ..json });
    }
    let result = app.propose(&request, organization, command.clone()).await?;
    let verdicts = [Conflict::AlreadyCollected, Conflict::NothingToCollect, Conflict::TicketCannotCollect];
    let outcome = match &result.outcome {
        Err(rejection) if verdicts.map(Rejection::from).contains(rejection) => Err(rejection),
        Ok(_) | Err(_) => Ok(&**result.reply()?),
    };
    app.catch_up(result.index).await?;
    let json = CollectedJson::new(&app.cluster.state(), id, &command, outcome);
    Ok(ApiResponse::ok(&json)?.with_result(&result))
}
