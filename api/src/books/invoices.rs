//! Invoices and credit notes as JSON, and what an organization puts on them. Deliberately not here: paper (`invoice_pdf`).

use std::sync::Arc;

use axum::extract::State as Shared;
use booking::books::invoices::{Invoice, InvoiceId, Invoicing, Party, TaxRounding};
use booking::command::{IssueInvoice, SetInvoicing};
use booking::ids::OrderId;
use booking::money::Currency;
use search::names::tidy;
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

use super::tills::TaxJson;
use super::{fresh_reader, invoice_pdf, lister, names};
use crate::action::Action;
use crate::app::App;
use crate::lists::{Page, page};
use crate::outcome::Outcome;
use crate::problem::{Kind, Problem};
use crate::reading::{Consistency, Id, Reading};
use crate::reply::Reply;
use crate::spreadsheet::Locale;
use crate::time::Time;

const PDF: &str = "application/pdf";
/// Days to pay, until an organization says otherwise.
const DUE_DAYS: u16 = 14;

#[derive(Debug, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
#[schema(as = Party)]
struct PartyJson {
    name: String,
    /// Up to 8 lines.
    #[serde(default)]
    address: String,
    #[serde(default)]
    tax_id: String,
}

/// Tidies each line, and leaves out empty ones.
fn lines(typed: &str) -> Box<str> {
    typed.lines().map(tidy).filter(|line| !line.is_empty()).collect::<Vec<_>>().join("\n").into()
}

impl PartyJson {
    fn of(party: &Party) -> Self {
        Self { name: party.name.to_string(), address: party.address.to_string(), tax_id: party.tax_id.to_string() }
    }

    fn party(&self) -> Party {
        Party { name: tidy(&self.name).into(), address: lines(&self.address), tax_id: tidy(&self.tax_id).into() }
    }
}

#[derive(Debug, Serialize, Deserialize, ToSchema)]
#[serde(rename_all = "snake_case")]
#[schema(as = TaxRounding)]
enum RoundingJson {
    PerTicket,
    PerRate,
}

#[derive(Debug, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
#[schema(as = InvoiceSettings)]
pub(crate) struct SettingsJson {
    seller: PartyJson,
    /// Stands before each number.
    prefix: String,
    /// Bank details, for example.
    footer: String,
    due_days: u16,
    tax_rounding: RoundingJson,
}

impl SettingsJson {
    fn of(settings: Option<&Invoicing>) -> Self {
        let per_rate = settings.is_some_and(|of| of.tax_rounding == TaxRounding::PerRate);
        Self {
            seller: PartyJson::of(&settings.map(|of| of.seller.clone()).unwrap_or_default()),
            prefix: settings.map(|of| of.prefix.to_string()).unwrap_or_default(),
            footer: settings.map(|of| of.footer.to_string()).unwrap_or_default(),
            due_days: settings.map_or(DUE_DAYS, |of| of.due_days),
            tax_rounding: if per_rate { RoundingJson::PerRate } else { RoundingJson::PerTicket },
        }
    }

    fn settings(&self) -> Invoicing {
        Invoicing {
            seller: self.seller.party(),
            prefix: tidy(&self.prefix).into(),
            footer: lines(&self.footer),
            due_days: self.due_days,
            tax_rounding: match self.tax_rounding {
                RoundingJson::PerTicket => TaxRounding::PerTicket,
                RoundingJson::PerRate => TaxRounding::PerRate,
            },
        }
    }
}

#[derive(Debug, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub(crate) struct InvoiceBody {
    buyer: PartyJson,
    /// `en`, `de`, `fr` or `tr`; by default the order's.
    language: Option<String>,
}

#[derive(Debug, Serialize, ToSchema)]
#[schema(as = InvoiceLine)]
struct LineJson<'a> {
    text: String,
    starts_at: Time,
    zone: &'a str,
    quantity: i64,
    gross: i64,
    rate: u32,
}

#[derive(Debug, Serialize, ToSchema)]
#[schema(as = Invoice)]
pub(crate) struct InvoiceJson<'a> {
    /// Its ID: from 1, without gaps.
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
    seller: PartyJson,
    buyer: PartyJson,
    #[schema(value_type = String)]
    currency: Currency,
    lines: Vec<LineJson<'a>>,
    taxes: Vec<TaxJson>,
    total: i64,
}

#[derive(Debug, Serialize, ToSchema)]
#[schema(as = OrderInvoices)]
pub(crate) struct InvoicesJson<'a> {
    items: Vec<InvoiceJson<'a>>,
}

fn view(invoice: &Invoice) -> InvoiceJson<'_> {
    let locale = Locale::near(invoice.language.as_deref());
    let lines = invoice.lines.iter().map(|line| LineJson {
        text: names::invoice_line(locale, line),
        starts_at: Time(line.starts_at_ms),
        zone: &line.zone,
        quantity: line.quantity,
        gross: line.gross,
        rate: line.rate,
    });
    InvoiceJson {
        sequence: invoice.id.sequence,
        number: invoice.number(),
        kind: if invoice.corrects.is_some() { "credit_note" } else { "invoice" },
        corrects: invoice.corrects.as_deref(),
        order: invoice.order,
        issued_at: Time(invoice.issued_at_ms),
        due_at: invoice.due_at_ms().map(Time),
        seller: PartyJson::of(&invoice.settings.seller),
        buyer: PartyJson::of(&invoice.buyer),
        currency: invoice.currency,
        lines: lines.collect(),
        taxes: invoice.taxes.iter().map(Into::into).collect(),
        total: invoice.total(),
    }
}

#[utoipa::path(get, path = "/api/v1/invoice-settings", tag = "Desk and books", summary = "Get the invoice settings",
    responses((status = 200, description = "The settings", body = SettingsJson)))]
pub(crate) async fn settings(Shared(app): Shared<App>, reading: Reading) -> Result<Reply, Problem> {
    let organization = fresh_reader(&app, &reading).await?;
    let state = app.cluster.state();
    Ok(Reply::ok(&SettingsJson::of(state.invoicing(organization).map(Arc::as_ref)))?.at(state.index()))
}

#[utoipa::path(put, path = "/api/v1/invoice-settings", tag = "Desk and books", summary = "Change the invoice settings",
    request_body = SettingsJson, responses((status = 200, description = "The settings", body = SettingsJson)))]
pub(crate) async fn set(Shared(app): Shared<App>, action: Action) -> Result<Reply, Problem> {
    let organization = action.caller.authorized()?.organization;
    let settings = action.json::<SettingsJson>()?.settings();
    let shown = SettingsJson::of(Some(&settings));
    let command = SetInvoicing { organization, settings };
    let answer = app.propose(&action, organization, command).await?;
    answer.accepted()?;
    Ok(Reply::ok(&shown)?.answered(&answer))
}

#[utoipa::path(post, path = "/api/v1/orders/{order}/invoices", tag = "Desk and books", summary = "Issue an invoice",
    description = "An earlier invoice for the order is cancelled by a credit note. Later refunds add credit notes.",
    request_body = InvoiceBody, responses((status = 201, description = "The invoice", body = InvoiceJson)))]
pub(crate) async fn issue(Shared(app): Shared<App>, Id(order): Id<OrderId>, action: Action) -> Result<Reply, Problem> {
    let organization = action.caller.authorized()?.organization;
    let InvoiceBody { buyer, language } = action.json()?;
    let issue = IssueInvoice { organization, order, buyer: buyer.party(), language: language.map(Into::into) };
    let answer = app.propose(&action, organization, issue).await?;
    Ok(Reply::created(&view(answer.reply()?))?.answered(&answer))
}

#[utoipa::path(get, path = "/api/v1/orders/{order}/invoices", tag = "Desk and books", summary = "List an order's invoices",
    responses((status = 200, description = "Invoices and credit notes", body = InvoicesJson)))]
pub(crate) async fn of_order(
    Shared(app): Shared<App>,
    Id(id): Id<OrderId>,
    reading: Reading,
) -> Result<Reply, Problem> {
    let organization = fresh_reader(&app, &reading).await?;
    let state = app.cluster.state();
    state.order(id).filter(|order| order.organization == organization).ok_or_else(|| Kind::NotFound.problem())?;
    let items = state.invoices_of(id).map(|invoice| view(invoice)).collect();
    Ok(Reply::ok(&InvoicesJson { items })?.at(state.index()))
}

#[utoipa::path(get, path = "/api/v1/invoices", tag = "Desk and books", summary = "List invoices, newest first",
    responses((status = 200, description = "A page of invoices and credit notes", body = Page<InvoiceJson>)))]
pub(crate) async fn list(Shared(app): Shared<App>, reading: Reading) -> Result<Reply, Problem> {
    let (organization, query) = lister(&app, &reading, &[]).await?;
    let (limit, end) = (query.limit()?, query.after()?.unwrap_or(u32::MAX));
    let state = app.cluster.state();
    let page = page(state.invoices_before(organization, end), limit, |of| of.id.sequence, |invoice| view(invoice));
    Ok(Reply::ok(&page)?.at(state.index()))
}

#[utoipa::path(get, path = "/api/v1/invoices/{invoice}", tag = "Desk and books", summary = "Get an invoice",
    description = "By its `sequence`. With `Accept: application/pdf`, as a PDF.",
    responses((status = 200, description = "The invoice",
        content((InvoiceJson = "application/json"), (String = "application/pdf")))))]
pub(crate) async fn read(Shared(app): Shared<App>, Id(sequence): Id<u32>, reading: Reading) -> Result<Reply, Problem> {
    let organization = reading.caller.authorized()?.organization;
    reading.fresh(&app, Consistency::Local).await?;
    let invoice = app.must_find(|state| state.invoice(InvoiceId { organization, sequence }).cloned()).await?;
    if !reading.prefers(PDF) {
        return Reply::ok(&view(&invoice));
    }
    let fonts = Arc::clone(&app.fonts);
    let file = app.printers.read(move || invoice_pdf::write(&fonts, &invoice)).await?;
    Ok(Reply::bytes(PDF, file.ok_or_else(|| Kind::Internal.problem())?.into()))
}
