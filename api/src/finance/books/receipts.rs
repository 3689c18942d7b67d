//! Routes for the receipts of an order or a gift voucher. The staff pages print them.

use axum::extract::State as AxumState;
use booking::State;
use booking::finance::books::invoices::InvoiceLine;
use booking::finance::books::items::ItemKind;
use booking::finance::books::receipts::{Receipt, ReceiptKind};
use booking::finance::books::tenders::{Method, Tender};
use booking::finance::money::Currency;
use booking::ids::{GiftId, OrderId, OrganizationId};
use booking::selling::orders::BookingReference;
use serde::Serialize;
use utoipa::ToSchema;

use super::authorize_read;
use super::tenders::MethodJson;
use super::tills::TaxJson;
use crate::app::App;
use crate::http::problem::{Kind, Problem};
use crate::http::read_request::{Id, ReadRequest};
use crate::http::response::ApiResponse;
use crate::json::places::{self, ReductionJson};
use crate::json::time::Time;
use crate::selling::orders::lines::kind_name;

/// How many characters of a gift voucher's code are shown at most.
const CODE_CHARS_SHOWN: usize = 4;

#[derive(Debug, Serialize, ToSchema)]
#[serde(rename_all = "snake_case")]
#[schema(as = DeskReceiptKind)]
enum KindJson {
    Sale,
    InvoicePayment,
    Refund,
    GiftVoucherSale,
    GiftVoucherRefund,
    Exchange,
}

/// From the invoice settings; without them, only the organization's name.
#[derive(Debug, Serialize, ToSchema)]
#[schema(as = DeskReceiptSeller)]
struct SellerJson<'a> {
    name: &'a str,
    address: &'a str,
    tax_id: &'a str,
}

#[derive(Debug, Serialize, ToSchema)]
#[schema(as = DeskReceiptLine)]
struct LineJson<'a> {
    /// The event's title.
    title: &'a str,
    /// The names of the tier and the ticket type, or of an extra; empty for fees per order.
    kind: &'a str,
    fee: bool,
    /// Whether it is an extra or a membership, which `kind` names.
    extra: bool,
    starts_at: Time,
    zone: &'a str,
    quantity: i64,
    gross: i64,
    /// The tax rate, in basis points.
    rate: u32,
}

impl<'a> From<&'a (ItemKind, InvoiceLine)> for LineJson<'a> {
    fn from((item, line): &'a (ItemKind, InvoiceLine)) -> Self {
        let extra = !matches!(item, ItemKind::Ticket | ItemKind::Fee);
        let InvoiceLine { is_fee: fee, quantity, gross, rate, .. } = *line;
        let starts_at = Time(line.starts_at_ms);
        Self { title: &line.title, kind: &line.kind, fee, extra, starts_at, zone: &line.zone, quantity, gross, rate }
    }
}

#[derive(Debug, Serialize, ToSchema)]
#[schema(as = DeskReceiptOtherLine)]
struct OtherLineJson<'a> {
    /// `donation` or `gift_voucher`.
    kind: &'static str,
    /// Of the fund.
    name: &'a str,
    gross: i64,
}

/// An amount that was received, or paid out if it is negative.
#[derive(Debug, Serialize, ToSchema)]
#[schema(as = SignedTender)]
pub(super) struct SignedTenderJson {
    method: MethodJson,
    amount: i64,
    /// Of a gift voucher's code only the end, because the code is as good as money.
    reference: String,
}

impl From<&Tender> for SignedTenderJson {
    fn from(Tender { method, amount, reference, .. }: &Tender) -> Self {
        let reference = if *method == Method::Gift {
            let hidden = reference.len() - CODE_CHARS_SHOWN.min(reference.len() / 3);
            format!("…{}", reference.get(hidden..).unwrap_or_default())
        } else {
            reference.to_string()
        };
        Self { method: (*method).into(), amount: *amount, reference }
    }
}

/// Amounts are in minor units, and negative in a refund.
#[derive(Debug, Serialize, ToSchema)]
#[schema(as = DeskReceipt)]
struct ReceiptJson<'a> {
    /// The number of its entry in the journal.
    number: String,
    kind: KindJson,
    at: Time,
    seller: SellerJson<'a>,
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(value_type = Option<String>)]
    order: Option<OrderId>,
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(value_type = Option<String>)]
    booking_reference: Option<BookingReference>,
    /// The desk of the till that it counted in.
    #[serde(skip_serializing_if = "Option::is_none")]
    desk: Option<&'a str>,
    #[serde(skip_serializing_if = "Option::is_none")]
    clerk: Option<&'a str>,
    #[schema(value_type = String)]
    currency: Currency,
    /// Tickets, fees and extras. Receipts for gift vouchers alone and for invoice payments have none.
    lines: Vec<LineJson<'a>>,
    /// They are in `total`, but not in `taxes`.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    other_lines: Vec<OtherLineJson<'a>>,
    /// What has already been taken off the lines of the tickets that were sold, and why.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    reductions: Vec<ReductionJson>,
    #[serde(skip_serializing_if = "std::ops::Not::not")]
    fees_waived: bool,
    /// Before cash rounding.
    total: i64,
    rounding: i64,
    taxes: Vec<TaxJson>,
    /// How it was paid, after all corrections.
    tenders: Vec<SignedTenderJson>,
}

#[derive(Debug, Serialize, ToSchema)]
#[schema(as = DeskReceipts)]
pub(crate) struct ReceiptsJson<'a> {
    /// Oldest first.
    items: Vec<ReceiptJson<'a>>,
}

fn seller_json(state: &State, organization: OrganizationId) -> SellerJson<'_> {
    let Some(seller) = state.invoice_settings(organization).map(|settings| &settings.seller) else {
        let name = state.organization(organization).map_or("", |found| &found.name);
        return SellerJson { name, address: "", tax_id: "" };
    };
    SellerJson { name: &seller.name, address: &seller.address, tax_id: &seller.tax_id }
}

fn receipt_json<'a>(state: &'a State, receipt: &'a Receipt) -> ReceiptJson<'a> {
    let (id, till) = (receipt.posting, receipt.till.and_then(|till| state.till(till)));
    let posting = state.posting(id);
    let is_by_staff = posting.is_some_and(|posting| !state.is_own_purchase(posting));
    let order = posting.and_then(|posting| posting.kind.order());
    let sold = order.and_then(|order| state.order(order)?.parts.get(receipt.parts.clone())).unwrap_or_default();
    // A showtime with orders cannot be deleted, so the parts always have their receipt.
    let sold = places::receipt_of_parts(state, receipt.currency, sold);
    let (reductions, fees_waived) = sold.map_or_default(|sold| (sold.reductions, sold.fees_waived));
    ReceiptJson {
        number: format!("P{}-{}-{}", id.index, id.nth.0, id.nth.1),
        kind: match receipt.kind {
            ReceiptKind::Sale => KindJson::Sale,
            ReceiptKind::InvoicePayment => KindJson::InvoicePayment,
            ReceiptKind::Refund => KindJson::Refund,
            ReceiptKind::GiftSale => KindJson::GiftVoucherSale,
            ReceiptKind::Exchange => KindJson::Exchange,
            ReceiptKind::GiftRefund => KindJson::GiftVoucherRefund,
        },
        at: Time(id.at_ms),
        seller: seller_json(state, id.organization),
        order,
        booking_reference: order.and_then(|order| state.booking_reference(order)),
        desk: till.map(|till| &*till.desk),
        clerk: (till.filter(|till| till.clerk == receipt.by).map(|till| &*till.clerk_name))
            .or_else(|| state.actor_name(receipt.by).filter(|_| is_by_staff)),
        currency: receipt.currency,
        lines: receipt.lines.iter().map(Into::into).collect(),
        other_lines: receipt
            .others
            .iter()
            .map(|one| OtherLineJson { kind: kind_name(one.kind), name: &one.name, gross: one.amount })
            .collect(),
        reductions,
        fees_waived,
        total: receipt.total(),
        rounding: receipt.rounding,
        taxes: receipt.taxes.iter().map(Into::into).collect(),
        tenders: receipt.tenders.iter().map(Into::into).collect(),
    }
}

/// Responds with the receipts that `find` returns, or with 404 if it returns `None`.
async fn list(
    app: &App,
    request: &ReadRequest,
    find: impl Fn(&State, OrganizationId) -> Option<Vec<Receipt>>,
) -> Result<ApiResponse, Problem> {
    let organization = authorize_read(app, request).await?;
    let state = app.cluster.state();
    let receipts = find(&state, organization).ok_or_else(|| Kind::NotFound.problem())?;
    let items = receipts.iter().map(|receipt| receipt_json(&state, receipt)).collect();
    Ok(ApiResponse::ok(&ReceiptsJson { items })?.at_index(state.index()))
}

#[utoipa::path(get, path = "/api/v1/orders/{order}/receipts", tag = "Desk and books", summary = "List an order's receipts",
    description = "One for the sale, one for each payment of its invoice, and one for each refund that has been paid.",
    responses((status = 200, description = "The receipts", body = ReceiptsJson)))]
pub(crate) async fn of_order(
    AxumState(app): AxumState<App>,
    Id(id): Id<OrderId>,
    request: ReadRequest,
) -> Result<ApiResponse, Problem> {
    list(&app, &request, |state, organization| {
        Some(state.order_receipts(state.order(id).filter(|order| order.organization == organization)?))
    })
    .await
}

#[utoipa::path(get, path = "/api/v1/gift-vouchers/{gift}/receipts", tag = "Desk and books",
    summary = "List a gift voucher's receipts", description = "For selling it at the desk, and for voiding it.",
    responses((status = 200, description = "The receipts", body = ReceiptsJson)))]
pub(crate) async fn of_gift(
    AxumState(app): AxumState<App>,
    Id(id): Id<GiftId>,
    request: ReadRequest,
) -> Result<ApiResponse, Problem> {
    list(&app, &request, |state, organization| {
        state.gift(id).filter(|gift| gift.organization == organization).map(|_| state.gift_receipts(id))
    })
    .await
}
