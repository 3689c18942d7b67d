//! `/api/v1/season-tickets`: subscribers' seats, and their cards.

use std::sync::Arc;

use axum::extract::State as AxumState;
use booking::State;
use booking::catalogue::plans::attribute;
use booking::command::{ReplaceCard, SetSeasonTicket};
use booking::identity::api_keys::Scope;
use booking::ids::{CustomerId, OrderId, OrganizationId, PackageId, SeasonTicketId};
use booking::selling::orders::{BookingReference, Order};
use booking::selling::packages::{SeasonSeat, SeasonTicket, SeasonTicketState};
use booking::selling::wallets::Serial;
use documents::qr::QrMatrix;
use documents::showtime_view::{ShowtimeView, order_showtimes};
use documents::ticket::Printable;
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

use super::evenings::{self, EveningJson};
use crate::app::App;
use crate::http::caller::Caller;
use crate::http::pagination::{self, Page};
use crate::http::problem::{Kind, Problem};
use crate::http::read_request::{Consistency, Id, ReadRequest};
use crate::http::response::ApiResponse;
use crate::http::write_request::WriteRequest;
use crate::json::money::MoneyJson;
use crate::json::time::Time;
use crate::selling::orders;
use crate::selling::renewal::view::NextRightJson;
use crate::selling::tickets::{self, PDF, SVG};
use crate::selling::wallets::{self, LinkJson, PassBody};

/// The place that a season ticket is for, as it was when it was sold.
#[derive(Debug, Serialize, ToSchema)]
#[schema(as = SeasonSeat)]
pub(crate) struct SeatJson {
    /// ID of the seat; absent in areas.
    #[serde(skip_serializing_if = "Option::is_none")]
    place: Option<String>,
    /// ID of the area; absent for numbered seats.
    #[serde(skip_serializing_if = "Option::is_none")]
    area: Option<String>,
    label: String,
    #[serde(skip_serializing_if = "Vec::is_empty")]
    attributes: Vec<&'static str>,
    tier: String,
    tier_name: String,
    /// Absent if the tier has no named types.
    #[serde(skip_serializing_if = "Option::is_none")]
    ticket_type: Option<String>,
    ticket_type_name: String,
}

impl SeatJson {
    pub(crate) fn new(seat: &SeasonSeat) -> Self {
        let attributes = attribute::NAMES.into_iter().filter(|(bit, _)| seat.attributes & bit != 0);
        Self {
            place: (!seat.is_area).then(|| seat.place.to_string()),
            area: seat.is_area.then(|| seat.place.to_string()),
            label: seat.label.to_string(),
            attributes: attributes.map(|(_, name)| name).collect(),
            tier: seat.tier.0.to_string(),
            tier_name: seat.tier.1.to_string(),
            ticket_type: Some(seat.ticket_type.0.to_string()).filter(|id| !id.is_empty()),
            ticket_type_name: seat.ticket_type.1.to_string(),
        }
    }
}

/// A season ticket that an order buys.
#[derive(Debug, Serialize, ToSchema)]
#[schema(as = OrderedSeasonSeat)]
pub(crate) struct OrderedSeatJson {
    #[schema(value_type = String)]
    season_ticket: SeasonTicketId,
    #[schema(value_type = String)]
    package: PackageId,
    package_name: String,
    /// `true` if the package is a pass; otherwise absent.
    #[serde(skip_serializing_if = "Option::is_none")]
    pass: Option<bool>,
    /// `true` if it renews a seat right; otherwise absent.
    #[serde(skip_serializing_if = "Option::is_none")]
    renewal: Option<bool>,
    #[serde(flatten)]
    seat: SeatJson,
}

impl OrderedSeatJson {
    pub(crate) fn all(state: &State, order: &Order) -> Vec<Self> {
        let json = |seat: &SeasonSeat| Self {
            season_ticket: seat.id,
            package: seat.package,
            package_name: state.package_name(seat.package).to_owned(),
            pass: state.is_pass(seat.package).then_some(true),
            renewal: seat.right.map(|_| true),
            seat: SeatJson::new(seat),
        };
        order.season_seats().iter().map(json).collect()
    }
}

#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
#[serde(rename_all = "snake_case")]
#[schema(as = SeasonTicketState)]
enum StateJson {
    Pending,
    Active,
    Ended,
}

#[derive(Debug, Serialize, ToSchema)]
#[schema(as = SeasonCard)]
struct CardJson {
    /// How often the card was replaced.
    generation: u16,
    /// The content of its QR code. Only for the buyer and for staff with the scope `sell`, once it is paid.
    #[serde(skip_serializing_if = "Option::is_none")]
    code: Option<String>,
}

#[derive(Debug, Serialize, ToSchema)]
#[schema(as = ExchangeAllowance)]
struct AllowanceJson {
    used: usize,
    max: u8,
    /// The first so many have no fee.
    free: u8,
    fee: MoneyJson,
    until_minutes_before_start: u64,
}

#[derive(Debug, Serialize, ToSchema)]
#[schema(as = SeasonTicket)]
pub(crate) struct SeasonTicketJson<'a> {
    #[schema(value_type = String)]
    id: SeasonTicketId,
    #[schema(value_type = String)]
    package: PackageId,
    package_name: String,
    /// `true` if the package is a pass; otherwise absent.
    #[serde(skip_serializing_if = "Option::is_none")]
    pass: Option<bool>,
    #[schema(value_type = String)]
    organization: OrganizationId,
    #[schema(value_type = String)]
    order: OrderId,
    #[schema(value_type = String)]
    booking_reference: BookingReference,
    /// The buyer's.
    name: &'a str,
    /// Staff only; absent for an anonymous sale.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(value_type = Option<String>)]
    customer: Option<CustomerId>,
    /// `pending` until the order is paid. Once it has `ended`, the seat can go to another subscriber.
    state: StateJson,
    since: Time,
    #[serde(flatten)]
    seat: SeatJson,
    card: CardJson,
    /// Whether it is renewed on invoice until it is cancelled.
    continuing: bool,
    /// The party's right in the next season, once they have been invited. Only with the card's `code`.
    #[serde(skip_serializing_if = "Option::is_none")]
    renewal: Option<NextRightJson>,
    /// Absent unless the package has its own rule.
    #[serde(skip_serializing_if = "Option::is_none")]
    exchanges: Option<AllowanceJson>,
    /// How many more evenings the subscriber can return for resale.
    returns_left: usize,
    /// Earliest first; empty until the order is paid.
    evenings: Vec<EveningJson<'a>>,
}

/// A season ticket with what its JSON borrows.
pub(crate) struct Loaded {
    record: Arc<SeasonTicket>,
    order: Arc<Order>,
    views: Vec<ShowtimeView>,
}

impl Loaded {
    pub(crate) fn new(state: &State, record: &Arc<SeasonTicket>) -> Option<Self> {
        let order = state.order(record.order)?.clone();
        Some(Self { record: record.clone(), views: order_showtimes(state, &order)?, order })
    }

    fn card(&self) -> Printable {
        Printable::card(&self.record)
    }

    /// Checks that the caller may have the card.
    fn check_card_access(&self, app: &App, caller: &Caller) -> Result<(), Problem> {
        if self.record.state == SeasonTicketState::Pending {
            Err(Kind::Conflict
                .detail("the season ticket has no card yet: its order has not been paid")
                .with_reason("season-ticket-unpaid"))
        } else if !self.order.tickets_of(self.record.seat.id).any(booking::selling::orders::Ticket::is_paid_for) {
            Err(Kind::Conflict
                .detail("the season ticket has been refunded and no longer has a card")
                .with_reason("season-ticket-refunded"))
        } else if caller.can_sell(self.order.organization) || caller.is_buyer_of(app, &self.order) {
            Ok(())
        } else {
            Err(Kind::RoleRequired.detail("to see a card you need the sell scope").with("scope", "sell"))
        }
    }

    fn code(&self, app: &App, state: &State) -> Option<String> {
        tickets::sign(&app.tokens, tickets::signing_key(state, &self.order)?, &self.order, self.card())
    }

    pub(crate) fn json(
        &self,
        state: &State,
        is_staff: bool,
        code: Option<String>,
        now_ms: u64,
    ) -> SeasonTicketJson<'_> {
        let Self { record, order, views } = self;
        let (seat, details) = (&record.seat, state.package(record.seat.package).map(|package| &package.details));
        let exchanges = details.and_then(|details| details.exchanges).map(|rule| AllowanceJson {
            used: order.exchanges_used(Some(seat.id)),
            max: rule.max,
            free: rule.free,
            fee: MoneyJson::new(rule.fee, order.total.currency),
            until_minutes_before_start: rule.until_before_start_ms / 60_000,
        });
        SeasonTicketJson {
            id: seat.id,
            package: seat.package,
            package_name: state.package_name(seat.package).to_owned(),
            pass: state.is_pass(seat.package).then_some(true),
            organization: record.organization,
            order: order.id,
            booking_reference: order.booking_reference(),
            name: state.named_on_pass(order, seat).unwrap_or(&order.buyer.name),
            customer: record.customer.filter(|_| is_staff).and_then(|id| Some(state.customer(id)?.id)),
            state: match record.state {
                SeasonTicketState::Pending => StateJson::Pending,
                SeasonTicketState::Active => StateJson::Active,
                SeasonTicketState::Ended => StateJson::Ended,
            },
            since: Time(record.since_ms),
            seat: SeatJson::new(seat),
            card: CardJson { generation: record.card_generation, code },
            continuing: seat.is_continuing,
            renewal: None,
            exchanges,
            returns_left: if details.is_some_and(|details| details.allows_resale) {
                order.returns_left(seat.id)
            } else {
                0
            },
            evenings: evenings::all(state, order, views, seat, now_ms),
        }
    }

    fn json_for(&self, app: &App, state: &State, caller: &Caller) -> SeasonTicketJson<'_> {
        let code = self.check_card_access(app, caller).ok().and_then(|()| self.code(app, state));
        let renewal = code.as_ref().and_then(|_| NextRightJson::after(app, state, &self.record, caller));
        SeasonTicketJson {
            renewal,
            ..self.json(state, caller.can_read_orders(self.order.organization), code, app.now_ms())
        }
    }
}

fn find(app: &App, caller: &Caller, id: SeasonTicketId) -> Result<Loaded, Problem> {
    let state = app.cluster.state();
    let loaded = state.season_ticket(id).and_then(|record| Loaded::new(&state, record));
    loaded.filter(|loaded| orders::may_see(app, caller, &loaded.order)).ok_or_else(|| Kind::NotFound.problem())
}

fn respond(app: &App, caller: &Caller, id: SeasonTicketId) -> Result<ApiResponse, Problem> {
    let (loaded, state) = (find(app, caller, id)?, app.cluster.state());
    Ok(ApiResponse::ok(&loaded.json_for(app, &state, caller))?.at_index(state.index()))
}

#[derive(Clone, Copy, Deserialize)]
struct Filter {
    package: Option<PackageId>,
    customer: Option<CustomerId>,
    order: Option<OrderId>,
    #[serde(skip)]
    after: Option<SeasonTicketId>,
}

impl Filter {
    fn find<'s>(
        self,
        state: &'s State,
        organization: OrganizationId,
    ) -> Box<dyn Iterator<Item = &'s Arc<SeasonTicket>> + 's> {
        let from = SeasonTicketId(self.after.map_or(0, |after| after.0.saturating_add(1)));
        let sorted = |mut all: Vec<&'s Arc<SeasonTicket>>| {
            all.sort_by_key(|one| one.seat.id);
            all.into_iter()
        };
        let customer = self.customer.map(|id| state.customer(id).map_or(id, |found| found.id));
        let all: Box<dyn Iterator<Item = &Arc<SeasonTicket>>> = if let Some(order) = self.order {
            let seats = state.order(order).into_iter().flat_map(|order| order.season_seats());
            Box::new(sorted(seats.filter_map(|seat| state.season_ticket(seat.id)).collect()))
        } else if let Some(customer) = customer {
            Box::new(sorted(state.season_tickets_of_customer(customer).collect()))
        } else if let Some(package) = self.package {
            Box::new(state.season_tickets_in_from(package, from))
        } else {
            Box::new(state.season_tickets_of(organization, from))
        };
        Box::new(all.filter(move |one| {
            one.organization == organization
                && one.seat.id >= from
                && self.package.is_none_or(|package| one.seat.package == package)
                && customer.is_none_or(|wanted| {
                    one.customer.and_then(|id| state.customer(id)).is_some_and(|own| own.id == wanted)
                })
        }))
    }
}

/// Prints the cards of an order, except those of refunded season tickets.
async fn cards_of_order(app: &App, caller: &Caller, id: OrderId) -> Result<ApiResponse, Problem> {
    let load = |state: &State| {
        let records = state.order(id)?.season_seats().iter().filter_map(|seat| state.season_ticket(seat.id));
        let records: Vec<_> = records.cloned().collect();
        Some((Loaded::new(state, records.first()?)?, records))
    };
    let (mut loaded, records) =
        load(&app.cluster.state()).ok_or_else(|| Kind::NotFound.detail("the order has no season tickets"))?;
    let (mut cards, mut access) = (Vec::new(), Ok(()));
    for record in records {
        loaded.record = record;
        access = loaded.check_card_access(app, caller);
        cards.extend(access.is_ok().then(|| loaded.card()));
    }
    if cards.is_empty() {
        access?;
    }
    Ok(tickets::pdf_response(app, &loaded.order, &loaded.views, &cards).await?.with_body_etag())
}

#[utoipa::path(get, path = "/api/v1/season-tickets", tag = "Packages", summary = "List season tickets",
    description = "Your organization's, oldest first. A buyer must name their `order`. With `order` and \
        `Accept: application/pdf`, the order's cards in one file.",
    params(("package" = Option<String>, Query, description = "Only in this package"),
        ("customer" = Option<String>, Query, description = "Only of this customer"),
        ("order" = Option<String>, Query, description = "Only of this order")),
    responses((status = 200, description = "A page of season tickets",
        content((Page<SeasonTicketJson> = "application/json"), (String = "application/pdf")))))]
pub(crate) async fn list(AxumState(app): AxumState<App>, request: ReadRequest) -> Result<ApiResponse, Problem> {
    let (query, filter) = request.list()?;
    let filter = Filter { after: query.after()?, ..filter };
    let (limit, caller) = (query.limit()?, &request.caller);
    app.read(query.consistency.unwrap_or(Consistency::Linearizable)).await?;
    let organization = match filter.order {
        Some(id) => orders::find(&app, caller, |state| state.order(id).cloned())?.0.organization,
        None => caller.staff_with_any(&[Scope::Read, Scope::Sell])?.organization,
    };
    if let Some(order) = filter.order.filter(|_| request.prefers(PDF)) {
        return cards_of_order(&app, caller, order).await;
    }
    // A hundred seasons take too long to read under the lock, and their orders may be archived.
    let copy = app.cluster.detach();
    let state = copy.state();
    let found =
        pagination::page(filter.find(state, organization), limit, |one| one.seat.id, |one| Loaded::new(state, one));
    let items = found.items.iter().flatten().map(|loaded| loaded.json_for(&app, state, caller)).collect();
    Ok(ApiResponse::ok(&Page { items, next_cursor: found.next_cursor })?.at_index(copy.index()).with_body_etag())
}

#[utoipa::path(get, path = "/api/v1/season-tickets/{season_ticket}", tag = "Packages", summary = "Get a season ticket",
    description = "As JSON, or its card with `Accept: application/pdf` or `image/svg+xml`. The card admits at every \
        showtime for which the season ticket has a ticket that was not transferred, and shares that ticket's admission.",
    responses((status = 200, description = "The season ticket",
        content((SeasonTicketJson = "application/json"), (String = "image/svg+xml"), (String = "application/pdf")))))]
pub(crate) async fn read(
    AxumState(app): AxumState<App>,
    Id(id): Id<SeasonTicketId>,
    request: ReadRequest,
) -> Result<ApiResponse, Problem> {
    app.read(request.consistency(Consistency::Linearizable)?).await?;
    if !request.prefers(PDF) && !request.prefers(SVG) {
        return Ok(respond(&app, &request.caller, id)?.with_body_etag());
    }
    let (loaded, index) = (find(&app, &request.caller, id)?, app.cluster.applied());
    loaded.check_card_access(&app, &request.caller)?;
    let response = if request.prefers(PDF) {
        tickets::pdf_response(&app, &loaded.order, &loaded.views, &[loaded.card()]).await?
    } else {
        let code = loaded.code(&app, &app.cluster.state());
        let qr = code.as_deref().and_then(QrMatrix::encode).ok_or_else(|| Kind::Internal.problem())?;
        ApiResponse::bytes(SVG, qr.svg().into())
    };
    Ok(response.at_index(index).with_body_etag())
}

#[derive(Debug, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
#[schema(as = SeasonTicketChange)]
pub(crate) struct ChangeBody {
    /// `ended` or `active`.
    state: StateJson,
}

#[utoipa::path(patch, path = "/api/v1/season-tickets/{season_ticket}", tag = "Packages",
    summary = "End a season ticket, or bring it back",
    description = "Ending gives up the right to the seat. It refunds nothing, and the tickets and the card stay valid. \
        Refunding all its tickets ends a season ticket too.", request_body = ChangeBody,
    responses((status = 200, description = "The season ticket", body = SeasonTicketJson)))]
pub(crate) async fn update(
    AxumState(app): AxumState<App>,
    Id(id): Id<SeasonTicketId>,
    request: WriteRequest,
) -> Result<ApiResponse, Problem> {
    let organization = request.caller.authorized()?.organization;
    let ChangeBody { state } = request.json()?;
    if state == StateJson::Pending {
        return Err(Problem::malformed("body", "/state", "expected ended or active"));
    }
    let command = SetSeasonTicket { id, organization, is_ended: state == StateJson::Ended };
    app.write(&request, organization, command).await?;
    respond(&app, &request.caller, id)
}

#[utoipa::path(post, path = "/api/v1/season-tickets/{season_ticket}/card", tag = "Packages", summary = "Replace a card",
    description = "For a lost card, whose code stops working. The evenings' own tickets stay as they are. For the \
        buyer, and for staff with the scope `sell`.",
    responses((status = 200, description = "The season ticket", body = SeasonTicketJson)))]
pub(crate) async fn replace_card(
    AxumState(app): AxumState<App>,
    Id(id): Id<SeasonTicketId>,
    request: WriteRequest,
) -> Result<ApiResponse, Problem> {
    let order = app.must_find(|state| Some(state.season_ticket(id)?.order)).await?;
    let (organization, tenant) = orders::authorize_change(&app, &request, order).await?;
    request.no_body()?;
    app.write(&request, tenant, ReplaceCard { id, organization }).await?;
    respond(&app, &request.caller, id)
}

#[utoipa::path(post, path = "/api/v1/season-tickets/{season_ticket}/passes", tag = "Packages",
    summary = "Add a card to Apple Wallet or Google Wallet",
    description = "As for a ticket. The pass shows the next evening.",
    request_body = PassBody, responses((status = 200, description = "Where to get the pass", body = LinkJson)))]
pub(crate) async fn add_pass(
    AxumState(app): AxumState<App>,
    Id(id): Id<SeasonTicketId>,
    request: WriteRequest,
) -> Result<ApiResponse, Problem> {
    let body: PassBody = request.json()?;
    app.cluster.linearizable().await?;
    let loaded = find(&app, &request.caller, id)?;
    loaded.check_card_access(&app, &request.caller)?;
    wallets::link(&app, loaded.order.organization, Serial::of_card(&loaded.record), &body).await
}
