//! Routes for invoices, credit notes and an organization's invoice settings. `documents::invoice` writes the files.

use std::sync::Arc;

use axum::extract::State as AxumState;
use booking::command::{IssueInvoice, SetInvoicing};
use booking::finance::books::invoices::{self, Invoice, InvoiceId, InvoiceSettings, InvoiceState, Party, TaxRounding};
use booking::finance::money::Currency;
use booking::ids::{OrderId, OrganizationId};
use booking::{Added, State};
use documents::labels;
use documents::spreadsheet::Locale;
use search::names::{NameQuery, tidy};
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

use super::authorize_list;
use super::tills::TaxJson;
use crate::app::App;
use crate::http::pagination::{Page, page};
use crate::http::problem::{Kind, Problem};
use crate::http::read_request::{Consistency, Id, ReadRequest};
use crate::http::response::ApiResponse;
use crate::http::write_request::WriteRequest;
use crate::json::time::Time;

const PDF: &str = "application/pdf";
const XML: &str = "application/xml";
/// The payment term of an organization that has not saved its invoice settings.
const DUE_DAYS: u16 = 14;

#[derive(Debug, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
#[schema(as = Party)]
struct PartyJson {
    name: String,
    /// Up to 8 lines.
    #[serde(default)]
    address: String,
    /// A VAT ID with its country prefix, or a national tax number.
    #[serde(default)]
    tax_id: String,
    /// An ISO 3166 code such as `DE`. By default it follows from the last line of the address or from the VAT ID;
    /// failing that, the seller's is the venue's and the buyer's is the seller's.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    country: Option<String>,
}

/// An optional text for a command. A blank one is left out.
fn added(text: Option<&str>) -> Added<Box<str>, 9> {
    Added(text.map(tidy).filter(|text| !text.is_empty()).map(Into::into))
}

/// Normalises the whitespace in each line and drops empty lines.
fn tidy_lines(text: &str) -> Box<str> {
    text.lines().map(tidy).filter(|line| !line.is_empty()).collect::<Vec<_>>().join("\n").into()
}

impl PartyJson {
    fn new(party: &Party, derived_country: Option<&str>) -> Self {
        Self {
            name: party.name.to_string(),
            address: party.address.to_string(),
            tax_id: party.tax_id.to_string(),
            country: party.country.as_deref().or(derived_country).filter(|code| !code.is_empty()).map(Into::into),
        }
    }

    fn to_party(&self) -> Party {
        Party {
            name: tidy(&self.name).into(),
            address: tidy_lines(&self.address),
            tax_id: tidy(&self.tax_id).into(),
            country: added(self.country.as_deref().map(str::to_ascii_uppercase).as_deref()),
        }
    }
}

#[derive(Debug, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
#[schema(as = InvoiceSettings)]
pub(crate) struct SettingsJson {
    seller: PartyJson,
    /// The prefix of each invoice number.
    prefix: String,
    /// Text at the bottom of each invoice, such as the company's registration.
    footer: String,
    due_days: u16,
    /// Why no VAT is charged on lines at 0 %, in up to 300 characters.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    exemption_reason: Option<String>,
}

impl SettingsJson {
    pub(crate) fn new(settings: Option<&InvoiceSettings>) -> Self {
        Self {
            seller: PartyJson::new(&settings.map_or_default(|invoicing| invoicing.seller.clone()), None),
            prefix: settings.map_or_default(|invoicing| invoicing.prefix.to_string()),
            footer: settings.map_or_default(|invoicing| invoicing.footer.to_string()),
            due_days: settings.map_or(DUE_DAYS, |invoicing| invoicing.due_days),
            exemption_reason: settings.and_then(|invoicing| invoicing.exemption_reason.as_deref()).map(Into::into),
        }
    }

    fn to_settings(&self) -> InvoiceSettings {
        InvoiceSettings {
            seller: self.seller.to_party(),
            prefix: tidy(&self.prefix).into(),
            footer: tidy_lines(&self.footer),
            due_days: self.due_days,
            tax_rounding: TaxRounding::PerRate,
            exemption_reason: added(self.exemption_reason.as_deref()),
        }
    }
}

#[derive(Debug, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub(crate) struct InvoiceBody {
    buyer: PartyJson,
    /// `en`, `de`, `fr` or `tr`; by default the order's language.
    language: Option<String>,
    /// The buyer's own order number, in up to 64 characters.
    purchase_order: Option<String>,
    /// Why no VAT is charged on lines at 0 %; by default the reason in the settings.
    exemption_reason: Option<String>,
}

impl InvoiceBody {
    fn into_command(self, organization: OrganizationId, order: OrderId) -> IssueInvoice {
        IssueInvoice {
            organization,
            order,
            buyer: self.buyer.to_party(),
            language: self.language.map(Into::into),
            purchase_order: added(self.purchase_order.as_deref()),
            exemption_reason: added(self.exemption_reason.as_deref()),
        }
    }
}

#[derive(Debug, Serialize, ToSchema)]
#[schema(as = InvoiceLine)]
struct LineJson<'a> {
    text: String,
    /// Of the performance. For a membership, when it was ordered.
    starts_at: Time,
    zone: &'a str,
    /// A membership's period, as it is printed.
    #[serde(skip_serializing_if = "Option::is_none")]
    period: Option<String>,
    quantity: i64,
    gross: i64,
    rate: u32,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
#[serde(rename_all = "snake_case")]
#[schema(as = InvoiceState)]
enum StateJson {
    Open,
    Overdue,
    /// Nothing is owed, perhaps because a rest was written off.
    Paid,
    /// Credit notes have taken back all of it.
    Cancelled,
}

impl From<InvoiceState> for StateJson {
    fn from(state: InvoiceState) -> Self {
        match state {
            InvoiceState::Open => Self::Open,
            InvoiceState::Overdue => Self::Overdue,
            InvoiceState::Paid => Self::Paid,
            InvoiceState::Cancelled => Self::Cancelled,
        }
    }
}

#[derive(Debug, Serialize, ToSchema)]
#[schema(as = Invoice)]
pub(crate) struct InvoiceJson<'a> {
    /// The invoice's ID: counts from 1, without gaps.
    sequence: u32,
    number: String,
    /// `invoice` or `credit_note`.
    kind: &'static str,
    /// For a credit note, the number of its invoice.
    #[serde(skip_serializing_if = "Option::is_none")]
    corrects: Option<&'a str>,
    #[schema(value_type = String)]
    order: OrderId,
    issued_at: Time,
    #[serde(skip_serializing_if = "Option::is_none")]
    due_at: Option<Time>,
    /// Where it stands today. This and `unpaid` are missing in a credit note and in a preview.
    #[serde(skip_serializing_if = "Option::is_none")]
    state: Option<StateJson>,
    #[serde(skip_serializing_if = "Option::is_none")]
    unpaid: Option<i64>,
    seller: PartyJson,
    buyer: PartyJson,
    #[schema(value_type = String)]
    currency: Currency,
    lines: Vec<LineJson<'a>>,
    taxes: Vec<TaxJson>,
    /// The total less the gross amounts in `taxes`. VAT is calculated from net amounts, and can miss a price by a
    /// minor unit.
    rounding: i64,
    total: i64,
    /// The language that it is written in.
    language: &'static str,
    /// Whether its PDF is Factur-X, and it can be read as XML.
    electronic: bool,
    /// The buyer's own order number.
    #[serde(skip_serializing_if = "Option::is_none")]
    purchase_order: Option<&'a str>,
    /// Why no VAT is charged on the lines at 0 %.
    #[serde(skip_serializing_if = "Option::is_none")]
    exemption_reason: Option<&'a str>,
    /// The account to pay to, if anything was unpaid at the time of issue.
    #[serde(skip_serializing_if = "Option::is_none")]
    iban: Option<&'a str>,
    #[serde(skip_serializing_if = "Option::is_none")]
    payment_reference: Option<String>,
}

#[derive(Debug, Serialize, ToSchema)]
#[schema(as = InvoicePreview)]
pub(crate) struct PreviewJson<'a> {
    invoice: InvoiceJson<'a>,
    /// What must be added before it can be issued: `seller.address`, `seller.country`, `seller.tax_id`,
    /// `buyer.address` or `exemption_reason`.
    missing: Vec<&'static str>,
    /// What has letters that cannot be printed, so that it cannot be issued either: `seller.name`, `seller.address`,
    /// `buyer.name` or `buyer.address`.
    unprintable: Vec<&'static str>,
}

#[derive(Debug, Serialize, ToSchema)]
#[schema(as = OrderInvoices)]
pub(crate) struct InvoicesJson<'a> {
    items: Vec<InvoiceJson<'a>>,
}

/// An invoice that has been issued.
pub(crate) fn invoice_json<'a>(state: &State, invoice: &'a Invoice, now_ms: u64) -> InvoiceJson<'a> {
    let (state, unpaid) = state.invoice_state(invoice, now_ms).unzip();
    InvoiceJson { state: state.map(Into::into), unpaid, ..document_json(invoice) }
}

fn document_json(invoice: &Invoice) -> InvoiceJson<'_> {
    let locale = Locale::for_language(invoice.language.as_deref());
    let lines = invoice.lines.iter().map(|line| LineJson {
        text: labels::line_description(locale, line),
        starts_at: Time(line.starts_at_ms),
        zone: &line.zone,
        period: labels::line_period(locale, line),
        quantity: line.quantity,
        gross: line.gross,
        rate: line.rate,
    });
    let details = invoice.details.as_deref();
    let is_unpaid = invoice.unpaid > 0;
    InvoiceJson {
        sequence: invoice.id.sequence,
        number: invoice.number(),
        kind: if invoice.corrects.is_some() { "credit_note" } else { "invoice" },
        corrects: invoice.corrects.as_deref(),
        order: invoice.order,
        issued_at: Time(invoice.issued_at_ms),
        due_at: invoice.due_at_ms().map(Time),
        state: None,
        unpaid: None,
        seller: PartyJson::new(&invoice.settings.seller, details.map(|details| &*details.seller_country)),
        buyer: PartyJson::new(&invoice.buyer, details.map(|details| &*details.buyer_country)),
        currency: invoice.currency,
        lines: lines.collect(),
        taxes: invoice.taxes.iter().map(Into::into).collect(),
        rounding: invoice.rounding(),
        total: invoice.total(),
        language: locale.language(),
        electronic: documents::invoice::is_electronic(invoice),
        purchase_order: details.map(|details| &*details.purchase_order).filter(|text| !text.is_empty()),
        exemption_reason: details.map(|details| &*details.exemption_reason).filter(|text| !text.is_empty()),
        iban: details.and_then(|details| details.account.as_ref()).filter(|_| is_unpaid).map(|account| &*account.iban),
        payment_reference: is_unpaid.then(|| documents::invoice::payment_reference(invoice)),
    }
}

#[utoipa::path(get, path = "/api/v1/invoice-settings", tag = "Desk and books", summary = "Get the invoice settings",
    responses((status = 200, description = "The settings", body = SettingsJson)))]
pub(crate) async fn settings(AxumState(app): AxumState<App>, request: ReadRequest) -> Result<ApiResponse, Problem> {
    let organization = request.caller.authorized()?.organization;
    let state = app.read(request.consistency(Consistency::Linearizable)?).await?;
    state.ok(&SettingsJson::new(state.invoice_settings(organization).map(Arc::as_ref)))
}

#[utoipa::path(put, path = "/api/v1/invoice-settings", tag = "Desk and books", summary = "Change the invoice settings",
    request_body = SettingsJson, responses((status = 200, description = "The settings", body = SettingsJson)))]
pub(crate) async fn set(AxumState(app): AxumState<App>, request: WriteRequest) -> Result<ApiResponse, Problem> {
    let organization = request.caller.authorized()?.organization;
    let settings = request.json::<SettingsJson>()?.to_settings();
    let json = SettingsJson::new(Some(&settings));
    app.commit(&request, organization, SetInvoicing { organization, settings }).await?.ok(&json)
}

#[utoipa::path(post, path = "/api/v1/orders/{order}/invoices", tag = "Desk and books", summary = "Issue an invoice",
    description = "An earlier invoice for the order is cancelled by a credit note. Later refunds add credit notes. \
        An invoice that would not be valid is refused with the reason `invoice-incomplete`, and `missing` as in the preview. \
        One with anything `unprintable` gets the reason `invoice-unprintable`.",
    request_body = InvoiceBody, responses((status = 201, description = "The invoice", body = InvoiceJson)))]
pub(crate) async fn issue(
    AxumState(app): AxumState<App>,
    Id(order): Id<OrderId>,
    request: WriteRequest,
) -> Result<ApiResponse, Problem> {
    let organization = request.caller.authorized()?.organization;
    let issue = request.json::<InvoiceBody>()?.into_command(organization, order);
    let draft = invoices::draft(&*app.read(Consistency::Linearizable).await?, &issue, app.now_ms());
    let unprintable = draft.map(|draft| documents::invoice::unprintable_fields(&app.selling.fonts, &draft.invoice));
    if let Some(fields) = unprintable.ok().filter(|fields| !fields.is_empty()) {
        let detail = format!("{} cannot be printed: write it in Latin letters", fields.join(" and "));
        return Err(Kind::RuleViolated.detail(detail).with_reason("invoice-unprintable").with("unprintable", fields));
    }
    let written = app.write(&request, organization, issue).await?;
    written.created(&invoice_json(&app.cluster.state(), &written.reply, app.now_ms()))
}

#[utoipa::path(post, path = "/api/v1/orders/{order}/invoices/preview", tag = "Desk and books", summary = "Preview an invoice",
    description = "Changes nothing. Another invoice may take the number first.",
    request_body = InvoiceBody,
    responses((status = 200, description = "The invoice as it would be issued, and what it lacks", body = PreviewJson)))]
pub(crate) async fn preview(
    AxumState(app): AxumState<App>,
    Id(order): Id<OrderId>,
    request: WriteRequest,
) -> Result<ApiResponse, Problem> {
    let organization = request.caller.authorized()?.organization;
    let issue = request.json::<InvoiceBody>()?.into_command(organization, order);
    let state = app.read(Consistency::Linearizable).await?;
    let draft = invoices::draft(&state, &issue, app.now_ms()).map_err(|why| Problem::rejected(&why, None))?;
    let unprintable = documents::invoice::unprintable_fields(&app.selling.fonts, &draft.invoice);
    let preview = PreviewJson { invoice: document_json(&draft.invoice), missing: draft.missing.fields(), unprintable };
    state.ok(&preview)
}

#[utoipa::path(get, path = "/api/v1/orders/{order}/invoices", tag = "Desk and books", summary = "List an order's invoices",
    responses((status = 200, description = "Invoices and credit notes", body = InvoicesJson)))]
pub(crate) async fn of_order(
    AxumState(app): AxumState<App>,
    Id(id): Id<OrderId>,
    request: ReadRequest,
) -> Result<ApiResponse, Problem> {
    let organization = request.caller.authorized()?.organization;
    let state = app.read(request.consistency(Consistency::Linearizable)?).await?;
    state.order(id).filter(|order| order.organization == organization).ok_or_else(|| Kind::NotFound.problem())?;
    let items = state.invoices_of(id).map(|invoice| invoice_json(&state, invoice, app.now_ms())).collect();
    state.ok(&InvoicesJson { items })
}

#[derive(Debug, Deserialize)]
struct ListFilter {
    q: Option<String>,
    state: Option<StateJson>,
}

fn searched_text(invoice: &Invoice) -> String {
    let purchase_order = invoice.details.as_ref().map_or("", |details| &details.purchase_order);
    format!("{} {} {} {purchase_order}", invoice.number(), invoice.buyer.name, invoice.buyer.address)
}

#[utoipa::path(get, path = "/api/v1/invoices", tag = "Desk and books", summary = "List invoices, newest first",
    params(("q" = Option<String>, Query, description = "A booking reference, or words from the number, the buyer's name \
            and address, or their order number"),
        ("state" = Option<StateJson>, Query, description = "`open` includes those that are `overdue`")),
    responses((status = 200, description = "A page of invoices and credit notes", body = Page<InvoiceJson>)))]
pub(crate) async fn list(AxumState(app): AxumState<App>, request: ReadRequest) -> Result<ApiResponse, Problem> {
    let (organization, query, ListFilter { q, state: wanted }) = authorize_list(&app, &request).await?;
    let (limit, end) = (query.limit()?, query.after()?.unwrap_or(u32::MAX));
    let (index, now_ms) = (app.cluster.applied(), app.now_ms());
    let state = Box::new(State::clone(&app.cluster.state()));
    let search = move || {
        let text = q.unwrap_or_default();
        let words = NameQuery::new(&text);
        let named = text.trim().parse().into_iter().flat_map(|one| state.orders_by_reference(organization, one));
        let orders: Vec<OrderId> = named.map(|order| order.id).collect();
        let has_state = |invoice: &Invoice| {
            let own = state.invoice_state(invoice, now_ms).map(|(own, _)| StateJson::from(own));
            own == wanted || (own, wanted) == (Some(StateJson::Overdue), Some(StateJson::Open))
        };
        let found = state.invoices_before(organization, end).filter(|invoice| {
            (wanted.is_none() || has_state(invoice))
                && (text.trim().is_empty() || orders.contains(&invoice.order) || words.matches(&searched_text(invoice)))
        });
        let json = page(found, limit, |invoice| invoice.id.sequence, |invoice| invoice_json(&state, invoice, now_ms));
        ApiResponse::ok(&json)
    };
    Ok(app.finance.report_pool.run(search).await??.at_index(index))
}

#[utoipa::path(get, path = "/api/v1/invoices/{invoice}", tag = "Desk and books", summary = "Get an invoice",
    description = "By its `sequence`. With `Accept: application/pdf`, as a PDF. If it is `electronic`, the PDF is \
        Factur-X (ZUGFeRD), and `Accept: application/xml` gives the XML inside it.",
    responses((status = 200, description = "The invoice",
        content((InvoiceJson = "application/json"), (String = "application/pdf"), (String = "application/xml")))))]
pub(crate) async fn read(
    AxumState(app): AxumState<App>,
    Id(sequence): Id<u32>,
    request: ReadRequest,
) -> Result<ApiResponse, Problem> {
    let organization = request.caller.authorized()?.organization;
    app.read(request.consistency(Consistency::Local)?).await?;
    let invoice = app.must_find(|state| state.invoice(InvoiceId { organization, sequence }).cloned()).await?;
    if request.prefers(XML) {
        let xml = documents::invoice::xml(&invoice);
        let xml = xml.ok_or_else(|| Kind::NotFound.detail("this is not an electronic invoice: ask for its PDF"))?;
        return Ok(ApiResponse::bytes(XML, xml.into()));
    }
    if !request.prefers(PDF) {
        return ApiResponse::ok(&invoice_json(&app.cluster.state(), &invoice, app.now_ms()));
    }
    let fonts = Arc::clone(&app.selling.fonts);
    let file = app.selling.print_pool.run(move || documents::invoice::render(&fonts, &invoice)).await?;
    let file = file.map_err(|error| {
        tracing::error!(?error, "cannot write an invoice as a PDF");
        Kind::Internal.problem()
    })?;
    Ok(ApiResponse::bytes(PDF, file.into()))
}
