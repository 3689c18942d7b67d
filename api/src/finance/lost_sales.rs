//! `/api/v1/lost-sales`: the orders and refunds that a restore has lost, and what staff decide about them.

use axum::extract::State as AxumState;
use booking::State;
use booking::command::{ChangeLostSalesSearch, DecideLostSale, LostSaleDecision, SearchChange};
use booking::finance::books::items::ItemKind;
use booking::finance::lost_sales::search::Source;
use booking::finance::lost_sales::{LostOrder, LostSale, Obstacle, SaleChange};
use booking::finance::money::Money;
use booking::identity::api_keys::Scope;
use booking::ids::{self, GiftId, OrderId, OrganizationId, TicketId};
use booking::selling::orders::Order;
use documents::showtime_view::ShowtimeView;
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

use super::gift_vouchers::new_gift;
use crate::app::App;
use crate::http::pagination::{Page, Sort, SortParam, page};
use crate::http::problem::{Kind, Problem};
use crate::http::read_request::{Consistency, Id, ReadRequest};
use crate::http::response::ApiResponse;
use crate::http::write_request::WriteRequest;
use crate::json::money::MoneyJson;
use crate::json::time::Time;
use crate::operations::continuous_backup::loss_report::ReportJson;
use crate::operations::continuous_backup::lost_changes::{self, CountsJson};

/// An order, or refunds of one, from after the backup.
#[derive(Debug, Serialize, ToSchema)]
#[schema(as = LostSale)]
#[expect(clippy::struct_excessive_bools, reason = "they are independent fields of a response")]
pub(crate) struct LostSaleJson {
    /// The order's id.
    id: String,
    /// `tickets`, `gift_voucher`, or what an existing order or voucher lacks: `refund`, `invoice_payment`,
    /// `transfer_paid`, `gift_voucher_blocked`, `gift_voucher_replaced` or `gift_voucher_voided`.
    kind: &'static str,
    /// Null for a gift voucher that was sold at the desk.
    booking_reference: Option<String>,
    sold_at: Time,
    name: String,
    email: String,
    total: MoneyJson,
    /// `online`, `transfer`, `desk` or `none`.
    payment: &'static str,
    /// False for an order that awaited a transfer.
    paid: bool,
    /// The money that has gone back and is not booked yet.
    refunded: MoneyJson,
    /// The refunds of which nothing had been paid. Restoring makes them; otherwise their tickets stay valid.
    refunds_promised: MoneyJson,
    /// What the desk had taken for the invoice, and is not booked yet.
    invoice_paid: MoneyJson,
    /// Whether the payment has a dispute that is not booked yet.
    disputed: bool,
    /// Present if the tickets are those of an exchange. `total` is then the difference that was paid.
    exchange: Option<LostExchangeJson>,
    showtimes: Vec<LostShowtimeJson>,
    /// What was bought besides single tickets: subscriptions, extras, donations and memberships.
    lines: Vec<LostLineJson>,
    /// The places in words, if `showtimes` cannot list them all.
    places_text: Option<String>,
    /// Whether all places are off sale for this order.
    blocked: bool,
    gift_vouchers_spent: Vec<LostGiftJson>,
    /// The code of the gift voucher that was sold or changed, if it is known.
    gift_voucher_sold: Option<String>,
    /// Whether the buyer's codes work again once the order is restored. Otherwise they get new ones.
    keeps_codes: bool,
    /// Why it cannot be restored: `already_booked`, `account_missing`, `contents_unknown`, `showtime_changed`,
    /// `gift_voucher_unavailable`, `showtime_cancelled`, `places_taken`, `extras_taken` (raise the stock first), or for
    /// an exchange `order_missing`, `earlier_exchange` (decide about those first) or `exchange` (the order has other
    /// tickets, so make it again).
    obstacle: Option<&'static str>,
    can_refund: bool,
}

#[derive(Debug, Serialize, ToSchema)]
#[schema(as = LostExchange)]
struct LostExchangeJson {
    /// The exchanged order, whose booking reference the sale has.
    order: String,
    /// How many tickets were given up.
    old_tickets: usize,
    /// Negative if money went back.
    difference: MoneyJson,
}

#[derive(Debug, Serialize, ToSchema)]
#[schema(as = LostShowtime)]
struct LostShowtimeJson {
    id: String,
    title: String,
    starts_at: Time,
    zone: String,
    /// A label for each ticket that was not refunded.
    places: Vec<String>,
    /// Those that somebody else has now.
    taken: Vec<String>,
}

#[derive(Debug, Serialize, ToSchema)]
#[schema(as = LostLine)]
struct LostLineJson {
    name: String,
    quantity: u32,
    total: MoneyJson,
}

#[derive(Debug, Serialize, ToSchema)]
#[schema(as = LostGiftVoucher)]
struct LostGiftJson {
    /// Empty if the voucher is lost too.
    code: String,
    amount: MoneyJson,
}

const fn obstacle_name(obstacle: Obstacle) -> &'static str {
    match obstacle {
        Obstacle::AlreadyBooked => "already_booked",
        Obstacle::AccountMissing => "account_missing",
        Obstacle::ContentsUnknown => "contents_unknown",
        Obstacle::ShowtimeChanged => "showtime_changed",
        Obstacle::GiftUnavailable => "gift_voucher_unavailable",
        Obstacle::ShowtimeCancelled => "showtime_cancelled",
        Obstacle::OrderMissing => "order_missing",
        Obstacle::EarlierExchange => "earlier_exchange",
        Obstacle::Exchange => "exchange",
        Obstacle::PlacesTaken => "places_taken",
        Obstacle::ExtrasTaken => "extras_taken",
    }
}

const fn change_name(change: SaleChange) -> &'static str {
    match change {
        SaleChange::TransferPaid => "transfer_paid",
        SaleChange::GiftBlocked => "gift_voucher_blocked",
        SaleChange::GiftReplaced => "gift_voucher_replaced",
        SaleChange::GiftVoided => "gift_voucher_voided",
    }
}

fn payment_name(order: &Order) -> &'static str {
    let ways = [
        (order.online().is_some(), "online"),
        (order.transfer().is_some(), "transfer"),
        (order.payment.is_at_desk(), "desk"),
    ];
    ways.into_iter().find(|(is_used, _)| *is_used).map_or("none", |(_, name)| name)
}

fn showtimes(state: &State, sale: &LostSale, lost: &LostOrder) -> Vec<LostShowtimeJson> {
    let (places, taken) = (sale.places(), state.lost_places_taken(sale));
    let parts = (0..).zip(&lost.order.parts).filter_map(|(nth, part)| {
        state.plan(part.places.plan).filter(|plan| plan.organization == sale.organization)?;
        let view = ShowtimeView::with_plan(state, part.showtime, part.places.plan)?;
        let own = || places.iter().filter(|(part, _)| *part == nth).map(|(_, place)| *place);
        (view.showtime.organization == sale.organization).then(|| LostShowtimeJson {
            id: part.showtime.to_string(),
            title: view.title().to_owned(),
            starts_at: Time(view.showtime.details.starts_at_ms),
            zone: view.showtime.details.zone.to_string(),
            places: own().map(|place| view.label(place)).collect(),
            taken: own()
                .filter(|place| taken.contains(&(part.showtime, *place)))
                .map(|place| view.label(place))
                .collect(),
        })
    });
    parts.collect()
}

/// A gift voucher has a field of its own.
fn lines(state: &State, order: &Order) -> Vec<LostLineJson> {
    let line = |name: &str, quantity, amount| LostLineJson {
        name: name.to_owned(),
        quantity,
        total: Money { amount, ..order.total }.into(),
    };
    let subscriptions = order.season_seats().chunk_by(|one, other| one.package == other.package).filter_map(|seats| {
        let package = state.package(seats.first()?.package).filter(|one| one.organization == order.organization)?;
        Some(line(&package.details.name, seats.len() as u32, seats.iter().map(|seat| order.price_of(seat.id)).sum()))
    });
    let others = order.stored_lines().iter().filter(|one| one.kind() != ItemKind::GiftVoucher);
    subscriptions.chain(others.map(|one| line(&one.name, one.quantity, one.total()))).collect()
}

fn view_gift_change(state: &State, sale: &LostSale) -> Option<LostSaleJson> {
    let gift = state.gift(GiftId(sale.id.0))?;
    let money = |amount| Money { amount, currency: gift.currency }.into();
    Some(LostSaleJson {
        id: sale.id.to_string(),
        kind: change_name(sale.change?),
        booking_reference: None,
        sold_at: Time(gift.issued_at_ms),
        name: gift.note.to_string(),
        email: String::new(),
        total: money(gift.balance),
        payment: "none",
        paid: true,
        refunded: money(0),
        refunds_promised: money(0),
        invoice_paid: money(0),
        disputed: false,
        exchange: None,
        showtimes: Vec::new(),
        lines: Vec::new(),
        places_text: None,
        blocked: false,
        gift_vouchers_spent: Vec::new(),
        gift_voucher_sold: Some(gift.code.to_string()),
        keeps_codes: false,
        obstacle: Some(obstacle_name(Obstacle::AlreadyBooked)),
        can_refund: false,
    })
}

pub(crate) fn view(state: &State, sale: &LostSale) -> Option<LostSaleJson> {
    let lost = sale.order.as_deref();
    let Some(order) = lost.map(|lost| &lost.order).or(state.order(sale.id).map(|order| &**order)) else {
        return view_gift_change(state, sale);
    };
    let money = |amount| Money { amount, ..order.total }.into();
    let (sold, obstacle) = (lost.and_then(LostOrder::gift_sold), state.obstacle(sale));
    let showtimes = lost.map_or_default(|lost| showtimes(state, sale, lost));
    let spent = lost.into_iter().flat_map(LostOrder::gifts_spent).map(|tender| {
        let gift = tender.gift.and_then(|id| state.gift(id)).filter(|gift| gift.organization == sale.organization);
        LostGiftJson {
            code: gift.map_or(&tender.reference, |gift| &gift.code).to_string(),
            amount: money(tender.amount),
        }
    });
    let exchange = sale.exchange();
    // The provider's refund of a lower price does not name the buyer.
    let listed = |id| Some(&state.lost_sale(id)?.order.as_ref()?.order);
    let exchanged = exchange.and_then(|one| state.order(one.order).map(|order| &**order).or_else(|| listed(one.order)));
    let buyer = &exchanged.filter(|other| other.organization == sale.organization).unwrap_or(order).buyer;
    let promised = sale.refunds.iter().filter(|refund| sale.is_only_promised(refund)).map(|refund| refund.amount);
    let missing = if sale.refunds.is_empty() && sale.invoice_payments.is_some() { "invoice_payment" } else { "refund" };
    let has_no_places = order.parts.is_empty() && !order.stored_lines().is_empty();
    let is_listed = sold.is_some() || has_no_places || (!showtimes.is_empty() && showtimes.len() == order.parts.len());
    Some(LostSaleJson {
        id: sale.id.to_string(),
        kind: lost.map_or(sale.change.map_or(missing, change_name), |_| sold.map_or("tickets", |_| "gift_voucher")),
        booking_reference: lost
            .is_none_or(|lost| lost.desk_gift.is_none())
            .then(|| exchange.map_or_else(|| order.booking_reference(), |one| one.reference).to_string()),
        sold_at: Time(order.placed_at_ms),
        name: buyer.name.to_string(),
        email: buyer.email.to_string(),
        total: order.total.into(),
        payment: payment_name(order),
        paid: !order.awaits_transfer() || sale.change.is_some(),
        refunded: money(sale.refunded_amount()),
        refunds_promised: money(promised.sum()),
        invoice_paid: money(state.unbooked_invoice_amount(sale)),
        disputed: !sale.disputes().is_empty(),
        exchange: exchange.map(|one| LostExchangeJson {
            order: one.order.to_string(),
            old_tickets: one.tickets.len(),
            difference: money(one.exchange.amounts.difference()),
        }),
        places_text: lost.filter(|_| !is_listed).map(|lost| lost.places.to_string()),
        lines: lost.map_or_default(|lost| lines(state, &lost.order)),
        blocked: (!showtimes.is_empty() || exchange.is_some() || (lost.is_some() && has_no_places))
            && state.are_lost_places_blocked(sale),
        showtimes,
        gift_vouchers_spent: spent.collect(),
        gift_voucher_sold: sold.map(|gift| gift.code.to_string()).filter(|code| !code.is_empty()),
        keeps_codes: lost.is_some_and(|lost| lost.is_from_log && order.transfer().is_none()),
        obstacle: obstacle.map(obstacle_name),
        can_refund: state.can_refund_lost(sale),
    })
}

#[derive(Debug, Deserialize)]
struct ListFilter {
    state: Option<String>,
    sort: Option<Sort>,
}

#[utoipa::path(get, path = "/api/v1/lost-sales", tag = "Holds and orders", summary = "List the sales that a restore has lost",
    params(SortParam, ("state" = Option<String>, Query, description = "`open` (the default) or `dismissed`")),
    responses((status = 200, description = "A page of lost sales", body = Page<LostSaleJson>)))]
pub(crate) async fn list(AxumState(app): AxumState<App>, request: ReadRequest) -> Result<ApiResponse, Problem> {
    let organization = request.caller.authorized()?.organization;
    let (query, ListFilter { state: wanted_state, sort }) = request.list()?;
    let is_dismissed = match wanted_state.as_deref() {
        None | Some("open") => false,
        Some("dismissed") => true,
        Some(_) => return Err(Problem::malformed("query", "state", "expected open or dismissed")),
    };
    let state = app.read(query.consistency.unwrap_or(Consistency::Linearizable)).await?;
    let sales = query.sorted(sort, state.lost_sales(), |sale| sale.id)?;
    let wanted = sales.filter(|sale| sale.organization == organization && sale.is_dismissed == is_dismissed);
    let found = page(wanted.filter_map(|sale| view(&state, sale)), query.limit()?, |json| json.id.clone(), |json| json);
    Ok(state.ok(&found)?.with_body_etag())
}

#[derive(Debug, Serialize, ToSchema)]
#[schema(as = LostSalesSearch)]
struct SearchJson {
    /// Sales from this time on may be lost. Null unless the cluster was restored.
    since: Option<Time>,
    open: usize,
    dismissed: usize,
    /// Where Usher looks. Other sales cannot be known.
    sources: Vec<SourceJson>,
    /// Whether the old cluster's log has been read beyond the backup. Otherwise only the provider has told anything.
    log_read: bool,
    /// Whether a part of that log could not be read.
    log_incomplete: bool,
    /// What else that log has. It counts for all organizations, so with several only operators get it.
    report: Option<ReportJson>,
    changes: CountsJson,
    /// What staff have to ask about if that log is missing or incomplete, as far as the organization uses it:
    /// `erasures`, `access`, `desk`, `exchanges`, `credit`, `transfers`, `cancellations`, `reservations`, `bank`,
    /// `waitlists`, `renewals`, `subscriptions` and `memberships`. More may be added.
    checklist: Vec<&'static str>,
}

#[derive(Debug, Serialize, ToSchema)]
#[schema(as = LostSalesSource)]
struct SourceJson {
    /// `backup` or `provider`.
    kind: &'static str,
    /// Null until it has been read.
    read_at: Option<Time>,
    /// Why the last attempt failed.
    problem: Option<String>,
}

fn sources(app: &App, state: &State, organization: OrganizationId, is_operator: bool) -> Vec<SourceJson> {
    let Some(search) = state.lost_sales_search() else { return Vec::new() };
    let accounts = state.merchant_accounts().map(|(id, _)| id);
    let own = accounts.filter(|id| id.organization == organization && app.config.stripe.is_some()).map(Some);
    let providers = app.config.payments.as_ref().map(|_| None).into_iter().chain(own).map(Source::Provider);
    let backup = state.backup().and(app.config.backup.as_ref()).map(|_| Source::Backup);
    let json = backup.into_iter().chain(providers).map(|source| {
        let check = search.checks.get(&source).cloned().unwrap_or_default();
        // An error of the cluster's bucket or account names things that only operators may know.
        let may_know = is_operator || matches!(source, Source::Provider(Some(_)));
        SourceJson {
            kind: if source == Source::Backup { "backup" } else { "provider" },
            read_at: check.read_at_ms.map(Time),
            problem: check.problem.map(|why| if may_know { why.into() } else { "an operator can see why".to_owned() }),
        }
    });
    json.collect()
}

#[utoipa::path(get, path = "/api/v1/lost-sales-search", tag = "Holds and orders", summary = "Get the search for lost sales",
    responses((status = 200, description = "How far it has come", body = SearchJson)))]
pub(crate) async fn read_search(AxumState(app): AxumState<App>, request: ReadRequest) -> Result<ApiResponse, Problem> {
    let organization = request.caller.authorized()?.organization;
    let state = app.read(request.consistency(Consistency::Linearizable)?).await?;
    let own = || state.lost_sales().filter(|sale| sale.organization == organization);
    let dismissed = own().filter(|sale| sale.is_dismissed).count();
    let is_operator = request.caller.must_have_scope(&[Scope::Cluster]).is_ok();
    let report = state.lost_sales_search().and_then(|search| search.report.as_ref());
    let json = SearchJson {
        log_read: report.is_some(),
        log_incomplete: report.is_some_and(|report| report.has_gap),
        report: report.filter(|_| is_operator || state.organizations().nth(1).is_none()).map(ReportJson::new),
        since: state.lost_sales_search().map(|search| Time(search.since_ms)),
        open: own().count() - dismissed,
        dismissed,
        changes: lost_changes::counts(&state, &request.caller, organization),
        checklist: state.lost_sales_search().map_or_else(Vec::new, |_| lost_changes::checklist(&state, organization)),
        sources: sources(&app, &state, organization, is_operator),
    };
    Ok(state.ok(&json)?.with_body_etag())
}

#[utoipa::path(post, path = "/api/v1/lost-sales-search", tag = "Holds and orders", summary = "Search for lost sales again",
    responses((status = 204, description = "The search has begun")))]
pub(crate) async fn search_again(
    AxumState(app): AxumState<App>,
    request: WriteRequest,
) -> Result<ApiResponse, Problem> {
    request.no_body()?;
    let organization = request.caller.authorized()?.organization;
    Ok(app.commit(&request, organization, ChangeLostSalesSearch(SearchChange::Restart)).await?.no_content())
}

#[derive(Debug, Clone, Copy, Deserialize, ToSchema)]
#[serde(rename_all = "snake_case")]
#[schema(as = LostSaleDecision)]
enum DecisionJson {
    Restore,
    Refund,
    Dismiss,
    Reopen,
}

#[derive(Debug, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub(crate) struct LostSaleBody {
    decision: DecisionJson,
}

#[utoipa::path(post, path = "/api/v1/lost-sales/{order}/decision", tag = "Holds and orders", summary = "Decide about a lost sale",
    description = "`restore` books the order against its payment and sends the tickets; for an order that the cluster has, it makes the promised \
        refunds. `refund` books and refunds it. \
        `dismiss` frees its places and books nothing, and `reopen` undoes that.", request_body = LostSaleBody,
    responses((status = 204, description = "Done")))]
pub(crate) async fn decide(
    AxumState(app): AxumState<App>,
    Id(order): Id<OrderId>,
    request: WriteRequest,
) -> Result<ApiResponse, Problem> {
    let organization = request.caller.authorized()?.organization;
    let decision = match request.json::<LostSaleBody>()?.decision {
        DecisionJson::Restore => LostSaleDecision::Restore,
        DecisionJson::Refund => LostSaleDecision::Refund,
        DecisionJson::Dismiss => LostSaleDecision::Dismiss,
        DecisionJson::Reopen => LostSaleDecision::Reopen,
    };
    let command = DecideLostSale { organization, order, decision, gift: new_gift(&app, None) };
    Ok(app.commit(&request, organization, command).await?.no_content())
}

/// The 404 that tells a buyer what a restore has done to their order. It has no personal data, so any token will do.
/// The right one could not be told from others if the order's holds are unknown.
pub(crate) fn explain_missing(state: &State, id: OrderId) -> Option<Problem> {
    let explain = |reason: &str, detail: &'static str| Kind::NotFound.detail(detail).with_reason(reason);
    if let Some(sale) = state.lost_sale(id).filter(|sale| sale.order.is_some()) {
        let reason = if sale.is_dismissed { "after-backup" } else { "lost-sale" };
        let problem = explain(reason, "a restore from a backup has lost this order, and the box office knows of it");
        return Some(problem.with("organization", sale.organization.to_string()));
    }
    if let Some(order) = state.order(id) {
        let problem = explain("lost-sale-refunded", "a restore from a backup has lost this order, and it is refunded");
        let is_only_payment = order.was_restored() && order.access_holds().next().is_none();
        return is_only_payment.then(|| problem.with("organization", order.organization.to_string()));
    }
    let restore = state.last_restore()?;
    let is_in_gap = (restore.as_of_ms..=restore.restored_at_ms).contains(&ids::time_of(id.0));
    is_in_gap
        .then(|| explain("after-backup", "this order is newer than the backup that the box office was restored from"))
}

/// The same for the link to a single ticket.
pub(crate) fn explain_missing_ticket(state: &State, id: TicketId) -> Option<Problem> {
    state.last_restore().filter(|_| state.order_of_ticket(id).is_none())?;
    let listed = state.lost_sales().find(|sale| {
        let issued = sale.exchange().into_iter().flat_map(|exchange| &exchange.issued);
        sale.order.iter().flat_map(|lost| &lost.order.tickets).chain(issued).any(|ticket| ticket.id == id)
    });
    // Without its order, only the time in the ticket's id can be used.
    explain_missing(state, listed.map_or(OrderId(id.0), |sale| sale.id))
}
