//! Invoices and credit notes, numbered without gaps in each organization. A document contains everything that is
//! printed on it and never changes: a refund adds a credit note, and a correction adds a credit note and a new invoice.

use std::sync::Arc;

use itertools::Itertools;
use serde::{Deserialize, Serialize};

use crate::catalogue::prices::calculation::included_tax;
use crate::command::rejection::{Conflict, Rejection, Violation};
use crate::command::{IssueInvoice, SetInvoicing, text};
use crate::finance::bank_transfers::reminders;
use crate::finance::books::invoice_details::{self, InvoiceDetails, MissingDetails};
use crate::finance::books::invoice_lines::{detailed_lines, line};
use crate::finance::books::items::TaxSum;
use crate::finance::books::ledger::PostingKind;
use crate::finance::books::tenders::Method;
use crate::finance::books::{order_postings, require_organization};
use crate::finance::money::Currency;
use crate::finance::refunds::{Refund, RefundState, find};
use crate::ids::{OrderId, OrganizationId, ShowtimeId};
use crate::limits::{self, DAY_MS};
use crate::messages::{self, MessageKind};
use crate::selling::memberships::accounting::InvoicedMembership;
use crate::selling::orders::Order;
use crate::state::{Context, State};
use crate::store::chunks::ChunkMap;
use crate::store::table::{Index, Table};
use crate::{Added, rules_version};

/// The seller or the buyer on an invoice.
#[derive(Debug, Clone, Default, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub struct Party {
    pub name: Box<str>,
    /// A postal address, which may have several lines.
    pub address: Box<str>,
    /// A VAT ID or a national tax number.
    pub tax_id: Box<str>,
    /// An ISO 3166 code. If it is missing, it is derived when an invoice is issued.
    pub country: Added<Box<str>, 9>,
}

impl Party {
    fn check(&self, field: &str) -> Result<(), Rejection> {
        text::name(&format!("{field}.name"), &self.name)?;
        text::at_most(&format!("{field}.address"), &self.address, limits::ADDRESS_CHARS_MAX)?;
        text::count("address lines", self.address.lines().count(), 0, limits::ADDRESS_LINES_MAX)?;
        if self.country.as_deref().is_some_and(|code| !invoice_details::is_country(code)) {
            return Err(Violation::UnknownCountry { member: format!("{field}.country").into() }.into());
        }
        text::at_most(&format!("{field}.tax_id"), &self.tax_id, limits::LABEL_CHARS_MAX)
    }
}

/// Where the tax is rounded on an invoice without `details`. What the buyer pays is the same either way. Append-only.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub enum TaxRounding {
    /// For each ticket, as on receipts and in reports.
    #[default]
    PerTicket,
    /// Once for the total of each rate.
    PerRate,
}

#[derive(Debug, Clone, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub struct InvoiceSettings {
    pub seller: Party,
    /// Printed before the invoice number.
    pub prefix: Box<str>,
    /// Free text at the bottom, such as bank details.
    pub footer: Box<str>,
    /// The number of days from the issue of an invoice until payment is due.
    pub due_days: u16,
    pub tax_rounding: TaxRounding,
    /// Why no VAT is charged on lines at 0 %.
    pub exemption_reason: Added<Box<str>, 9>,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
pub struct InvoiceId {
    pub organization: OrganizationId,
    /// Consecutive, starting at 1.
    pub sequence: u32,
}

/// A line of an invoice. Amounts are sums in minor units; in a credit note they are negative, like the quantity.
#[derive(Debug, Clone, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub struct InvoiceLine {
    /// The event's title, after the name of its package if it was sold in one.
    pub title: Box<str>,
    /// The names of the tier and the ticket type, or of an extra; empty for per-order fees.
    pub kind: Box<str>,
    pub is_fee: bool,
    pub starts_at_ms: u64,
    pub zone: Box<str>,
    pub quantity: i64,
    pub gross: i64,
    /// The tax rate, in basis points.
    pub rate: u32,
    /// Missing on invoices that were issued under older rules, and on their credit notes.
    pub details: Added<LineDetails, 10>,
    pub membership: Added<InvoicedMembership, 12>,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub struct LineDetails {
    pub showtime: ShowtimeId,
    /// The price of one, if VAT was added on top of it.
    pub net_price: Option<i64>,
    /// Whether the line is for taxes other than VAT. `kind` then has their names.
    pub is_levy: bool,
}

impl InvoiceLine {
    pub fn is_levy(&self) -> bool {
        self.details.is_some_and(|details| details.is_levy)
    }

    /// The net amount, if it follows from a net price.
    pub(super) fn fixed_net(&self) -> Option<i64> {
        Some((*self.details)?.net_price? * self.quantity)
    }

    fn has_price_of(&self, other: &Self) -> bool {
        i128::from(self.gross) * i128::from(other.quantity) == i128::from(other.gross) * i128::from(self.quantity)
    }

    /// This line with the title and date that `invoice` gave it, since the performance may have changed.
    fn named_like(self, invoice: &Invoice) -> Self {
        let same = invoice.lines.iter().filter(|line| {
            (&line.kind, line.is_fee, line.rate, line.details) == (&self.kind, self.is_fee, self.rate, self.details)
                && line.has_price_of(&self)
        });
        let is_gift = |line: &Self| line.membership.map(|one| one.is_gift);
        let closest = same.max_by_key(|line| {
            (is_gift(line) == is_gift(&self), line.starts_at_ms == self.starts_at_ms, line.title == self.title)
        });
        closest.map(|line| Self { quantity: self.quantity, gross: self.gross, ..line.clone() }).unwrap_or(self)
    }
}

#[derive(Debug, Clone, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub struct Invoice {
    pub id: InvoiceId,
    pub order: OrderId,
    /// For a credit note, the number of the invoice that it corrects; `None` for an invoice.
    pub corrects: Option<Box<str>>,
    pub issued_at_ms: u64,
    /// The amount outstanding at the time of issue, in minor units.
    pub unpaid: i64,
    /// A copy of the organization's settings at the time of issue.
    pub settings: InvoiceSettings,
    pub buyer: Party,
    /// A BCP 47 language tag.
    pub language: Option<Box<str>>,
    pub currency: Currency,
    pub lines: Vec<InvoiceLine>,
    pub taxes: Vec<TaxSum>,
    /// Missing on invoices that were issued under older rules, and on their credit notes.
    pub details: Added<Box<InvoiceDetails>, 9>,
    /// Printed between the prefix and the sequence number, on documents that were issued after a restore.
    pub series: Added<Box<str>, 9>,
    /// The payment deadline of the unpaid invoice that this one replaces.
    pub kept_due_ms: Added<u64, 11>,
    /// On the credit note that cancelled an invoice after an exchange, if the new one could not be issued. Not printed.
    pub awaits_invoice: Added<MissingDetails, 11>,
}

/// An invoice as it would be issued now.
#[derive(Debug)]
pub struct InvoiceDraft {
    pub invoice: Invoice,
    /// While anything is missing, the invoice cannot be issued.
    pub missing: MissingDetails,
}

/// Where an invoice stands, by its order's balance.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum InvoiceState {
    Open,
    Overdue,
    /// Nothing is owed, perhaps because a rest was written off.
    Paid,
    /// Credit notes have taken back all of it.
    Cancelled,
}

impl Invoice {
    /// The printed number: the prefix, then the sequence number padded to five digits.
    pub fn number(&self) -> String {
        format!("{}{:05}", self.printed_prefix(), self.id.sequence)
    }

    /// Everything that is printed before the sequence number.
    pub fn printed_prefix(&self) -> String {
        let prefix = &self.settings.prefix;
        let hyphen = if prefix.ends_with(char::is_alphanumeric) { "-" } else { "" };
        self.series.as_ref().map_or_else(|| prefix.to_string(), |series| format!("{prefix}{hyphen}{series}-"))
    }

    /// In minor units.
    pub fn total(&self) -> i64 {
        self.lines.iter().map(|line| line.gross).sum()
    }

    /// The payment deadline; `None` if nothing was outstanding at the time of issue.
    pub fn due_at_ms(&self) -> Option<u64> {
        let usual_ms = self.issued_at_ms + u64::from(self.settings.due_days) * DAY_MS;
        (self.unpaid > 0).then(|| self.kept_due_ms.unwrap_or(usual_ms))
    }

    /// When the buyer is reminded, unless the invoice has been paid by then.
    pub(crate) fn remind_at_ms(&self) -> Option<u64> {
        self.due_at_ms().map(|due_at_ms| due_at_ms + limits::INVOICE_GRACE_MS)
    }

    /// An empty credit note for this invoice.
    fn credit_note(&self) -> Self {
        let corrects = Some(self.number().into());
        let mut note = Self { corrects, unpaid: 0, lines: Vec::new(), taxes: Vec::new(), ..self.clone() };
        if let Some(details) = note.details.as_mut() {
            details.corrected_issued_at_ms = Some(self.issued_at_ms);
        }
        note
    }

    /// Adds a line, merging it into an existing one with the same description and unit price. Lines whose quantity
    /// reaches 0 are removed.
    fn add(&mut self, new: InvoiceLine) {
        let bare = |line: &InvoiceLine| InvoiceLine { quantity: 0, gross: 0, ..line.clone() };
        match self.lines.iter_mut().find(|line| line.has_price_of(&new) && bare(line) == bare(&new)) {
            Some(line) => (line.quantity, line.gross) = (line.quantity + new.quantity, line.gross + new.gross),
            None => self.lines.push(new),
        }
        self.lines.retain(|line| line.quantity != 0);
    }

    pub(super) fn has_line_details(&self) -> bool {
        self.lines.iter().any(|line| line.details.is_some())
    }

    /// Adds the takings of a sale or a refund. A credit note words them as its invoice, `credited`, does.
    fn add_items(&mut self, state: &State, order: &Order, kind: PostingKind, credited: Option<&Self>) {
        let is_current = state.follows(rules_version::INVOICE_LINES);
        let has_details = credited.map_or(is_current, Self::has_line_details);
        for item in state.posting_items(kind).into_iter().filter(|item| item.kind.booking().is_takings) {
            for line in if has_details { detailed_lines(state, order, &item) } else { vec![line(state, order, &item)] }
            {
                self.add(match credited.filter(|_| is_current) {
                    Some(invoice) => line.named_like(invoice),
                    None => line,
                });
            }
            TaxSum::add(&mut self.taxes, item.rate, item.gross, item.tax);
        }
    }

    /// Recalculates the tax once per rate, unless an older invoice was rounded per ticket. `before` is the sum of the
    /// earlier documents. It is taken into account so that the tax of a fully refunded order adds up to exactly 0.
    fn round_taxes(&mut self, before: Option<&Self>) {
        if self.details.is_some() {
            self.taxes = match before {
                Some(before) => invoice_details::credited_taxes(before, &self.lines),
                None => invoice_details::taxes(&self.lines),
            };
        } else if self.settings.tax_rounding == TaxRounding::PerRate {
            for sum in &mut self.taxes {
                let charged = before.and_then(|before| before.taxes.iter().find(|other| other.rate == sum.rate));
                let (gross, tax) = charged.map_or((0, 0), |charged| (charged.gross, charged.tax));
                sum.tax = included_tax(gross + sum.gross, sum.rate) - tax;
            }
        }
    }
}

pub(crate) type Invoices = Table<Invoice, InvoiceIndex>;

#[derive(Debug, Clone, Default, PartialEq)]
pub(crate) struct InvoiceIndex {
    by_order: ChunkMap<(OrderId, u32), InvoiceId>,
    /// The credit notes with `awaits_invoice`, whether or not that invoice has been issued since.
    awaiting: ChunkMap<(OrganizationId, OrderId, u32), ()>,
}

impl Index<Invoice> for InvoiceIndex {
    type Entry = (OrderId, InvoiceId, bool);

    fn entry(id: InvoiceId, invoice: &Arc<Invoice>) -> Self::Entry {
        (invoice.order, id, invoice.awaits_invoice.is_some())
    }

    fn set(&mut self, &(order, id, is_awaiting): &Self::Entry, is_present: bool) {
        self.by_order.set((order, id.sequence), id, is_present);
        if is_awaiting {
            self.awaiting.set((id.organization, order, id.sequence), (), is_present);
        }
    }
}

pub(crate) fn set(state: &mut State, cx: &mut Context, c: &SetInvoicing) -> Result<(), Rejection> {
    require_organization(state, c.organization)?;
    let InvoiceSettings { seller, prefix, footer, due_days, exemption_reason, tax_rounding: _ } = &c.settings;
    seller.check("seller")?;
    text::at_most("prefix", prefix, limits::INVOICE_PREFIX_CHARS_MAX)?;
    text::at_most("footer", footer, limits::INVOICE_FOOTER_CHARS_MAX)?;
    check_exemption_reason(exemption_reason.as_deref())?;
    text::between("due_days", *due_days, 0, limits::DUE_DAYS_MAX)?;
    state.books.invoicing.insert(&mut cx.journal, c.organization, Arc::new(c.settings.clone()));
    Ok(())
}

fn check_exemption_reason(reason: Option<&str>) -> Result<(), Rejection> {
    text::at_most("exemption_reason", reason.unwrap_or_default(), limits::EXEMPTION_REASON_CHARS_MAX)
}

/// The invoice for the part of an order that has not been refunded, as it would be issued at `now_ms`.
pub fn draft(state: &State, c: &IssueInvoice, now_ms: u64) -> Result<InvoiceDraft, Rejection> {
    let draft = compose(state, c, now_ms)?;
    let earlier = state.invoices_of(c.order).filter(|invoice| invoice.corrects.is_none()).count();
    let max = limits::INVOICES_PER_ORDER_MAX + state.order(c.order).map_or(0, |order| order.exchanges().len());
    text::count("invoices for an order", earlier + 1, 1, max)?;
    Ok(draft)
}

fn compose(state: &State, c: &IssueInvoice, now_ms: u64) -> Result<InvoiceDraft, Rejection> {
    let order = find(state, c.order, Some(c.organization))?;
    c.buyer.check("buyer")?;
    text::at_most("language", c.language.as_deref().unwrap_or_default(), limits::LABEL_CHARS_MAX)?;
    text::at_most("purchase_order", c.purchase_order.as_deref().unwrap_or_default(), limits::LABEL_CHARS_MAX)?;
    check_exemption_reason(c.exemption_reason.as_deref())?;
    let settings = state.invoice_settings(c.organization).ok_or(Conflict::SellerMissing)?;
    if !order.was_paid() || order.kept_takings() == 0 {
        return Err(Conflict::NothingToInvoice.into());
    }
    // The credit note that cancels an earlier invoice takes a number first.
    let has_invoice = net_invoice(state, c.order).is_some_and(|earlier| !earlier.lines.is_empty());
    let sequence = next_sequence(state, c.organization) + u32::from(has_invoice);
    let corrected =
        state.current_invoice(c.order).filter(|_| has_invoice && state.follows(rules_version::CORRECTED_INVOICES));
    let awaited_due_ms = state.awaiting_note(c.order).and_then(|note| *note.kept_due_ms);
    let mut invoice = Invoice {
        id: InvoiceId { organization: c.organization, sequence },
        order: c.order,
        corrects: None,
        issued_at_ms: now_ms,
        unpaid: state.unpaid(c.organization, c.order).min(order.kept_takings()),
        settings: InvoiceSettings::clone(settings),
        buyer: c.buyer.clone(),
        language: c.language.clone().or_else(|| order.buyer.language.clone()),
        currency: order.total.currency,
        lines: Vec::new(),
        taxes: Vec::new(),
        details: Added(None),
        series: series(state),
        kept_due_ms: Added(awaited_due_ms.or_else(|| corrected?.due_at_ms())),
        awaits_invoice: Added(None),
    };
    invoice.add_items(state, &order, PostingKind::Sale(c.order), None);
    for nth in 0..order.exchanges().len() as u16 {
        invoice.add_items(state, &order, PostingKind::Exchange(c.order, nth), None);
    }
    for refund in &order.refunds {
        invoice.add_items(state, &order, PostingKind::Refund(c.order, refund.id), None);
    }
    let mut missing = MissingDetails::default();
    if state.follows(rules_version::CORRECTIONS) {
        let (details, lacking) = invoice_details::collect(state, &order, &invoice, c);
        (invoice.details, missing) = (Added(Some(details.into())), lacking);
    }
    invoice.round_taxes(None);
    Ok(InvoiceDraft { invoice, missing })
}

/// Issues an order's invoice. An earlier invoice is cancelled first with a credit note.
pub(crate) fn issue(state: &mut State, cx: &mut Context, c: &IssueInvoice) -> Result<Arc<Invoice>, Rejection> {
    let InvoiceDraft { invoice, missing } = draft(state, c, cx.now_ms)?;
    if !missing.is_empty() {
        return Err(Conflict::InvoiceIncomplete { missing }.into());
    }
    // Refunds from before the ledger must be posted now; otherwise the backfill would issue credit notes for them
    // later.
    order_postings::post_order(state, cx, c.order, None);
    cancel(state, cx, c.order);
    Ok(file(state, cx, invoice))
}

/// Replaces an order's invoice, if it has one, with one for its new tickets. If that would lack a detail, it is left to
/// staff.
pub(crate) fn correct_after_exchange(state: &mut State, cx: &mut Context, order: &Order) {
    let Some(old) = state.current_invoice(order.id) else { return };
    let same_details = IssueInvoice {
        organization: order.organization,
        order: order.id,
        buyer: old.buyer.clone(),
        language: old.language.clone(),
        purchase_order: Added(old.details.as_ref().map(|details| details.purchase_order.clone())),
        exemption_reason: Added(old.details.as_ref().map(|details| details.exemption_reason.clone())),
    };
    let is_current = state.follows(rules_version::REPLACED_INVOICES);
    let added = order.exchanges().last().into_iter().flat_map(|exchange| &exchange.paid.tenders);
    let added: i64 = added.filter(|tender| tender.method == Method::Invoice).map(|tender| tender.amount).sum();
    let was_unpaid = state.unpaid(order.organization, order.id) > added;
    let kept_due_ms = Added(old.due_at_ms().filter(|_| is_current && was_unpaid));
    cancel(state, cx, order.id);
    // There is no new invoice if the new tickets are free.
    let Ok(InvoiceDraft { invoice, missing }) = compose(state, &same_details, cx.now_ms) else { return };
    if missing.is_empty() || !is_current {
        file(state, cx, Invoice { kept_due_ms, ..invoice });
    } else if let Some(note) = state.invoices_of(order.id).last().map(|note| note.id) {
        state.books.invoices.update(&mut cx.journal, note, |note| {
            (note.kept_due_ms, *note.awaits_invoice) = (kept_due_ms, Some(missing));
        });
    }
}

/// Adds a credit note for whatever remains of an order's invoice.
fn cancel(state: &mut State, cx: &mut Context, order: OrderId) {
    if let Some(previous) = net_invoice(state, order).filter(|previous| !previous.lines.is_empty()) {
        let mut cancellation = previous.credit_note();
        for line in previous.lines {
            cancellation.add(InvoiceLine { quantity: -line.quantity, gross: -line.gross, ..line });
        }
        previous.taxes.iter().for_each(|sum| TaxSum::add(&mut cancellation.taxes, sum.rate, -sum.gross, -sum.tax));
        file(state, cx, cancellation);
    }
}

/// Adds a credit note for a refund, if the order has an invoice.
pub(crate) fn issue_credit_note(state: &mut State, cx: &mut Context, order: &Order, refund: &Refund) {
    let items = || state.posting_items(PostingKind::Refund(order.id, refund.id));
    let takes_back = || items().iter().any(|item| item.kind.booking().is_takings && item.gross != 0);
    let is_invoiced = if order.lines.is_some() { takes_back() } else { refund.amount != 0 };
    let is_invoiced = is_invoiced && state.awaiting_note(order.id).is_none();
    let Some(current) = net_invoice(state, order.id).filter(|_| is_invoiced) else { return };
    let mut note = current.credit_note();
    note.add_items(state, order, PostingKind::Refund(order.id, refund.id), Some(&current));
    note.round_taxes(Some(&current));
    file(state, cx, note);
}

/// An order's last invoice, less the credit notes since.
fn net_invoice(state: &State, order: OrderId) -> Option<Invoice> {
    let mut net: Option<Invoice> = None;
    for document in state.invoices_of(order) {
        match net.as_mut().filter(|_| document.corrects.is_some()) {
            Some(invoice) => {
                document.lines.iter().for_each(|line| invoice.add(line.clone()));
                document.taxes.iter().for_each(|sum| TaxSum::add(&mut invoice.taxes, sum.rate, sum.gross, sum.tax));
            }
            None => net = Some(Invoice::clone(document)),
        }
    }
    net
}

fn series(state: &State) -> Added<Box<str>, 9> {
    Added(state.last_restore().map(|restore| restore.invoice_series()))
}

fn next_sequence(state: &State, organization: OrganizationId) -> u32 {
    state.invoices_before(organization, u32::MAX).next().map_or(1, |last| last.id.sequence + 1)
}

/// Gives a document the next number and the current time, stores it, and sends it to the buyer.
fn file(state: &mut State, cx: &mut Context, mut document: Invoice) -> Arc<Invoice> {
    let organization = document.id.organization;
    if let Some(settings) = state.invoice_settings(organization)
        && state.follows(rules_version::CORRECTED_INVOICES)
    {
        document.settings.prefix.clone_from(&settings.prefix);
    }
    let sequence = next_sequence(state, organization);
    let id = InvoiceId { organization, sequence };
    let document = Arc::new(Invoice { id, issued_at_ms: cx.now_ms, series: series(state), ..document });
    state.books.invoices.insert(&mut cx.journal, id, document.clone());
    if state.follows(rules_version::REMOTE_PAYMENTS) {
        messages::orders::notify_buyer(state, cx, document.order, MessageKind::Invoice(document.order, sequence));
        // An invoice that has kept its deadline may already have had its reminder.
        if let Some(at_ms) = document.remind_at_ms().filter(|at_ms| *at_ms > cx.now_ms) {
            reminders::schedule(state, cx, at_ms, document.order);
        }
    }
    document
}

impl State {
    /// An organization's invoice settings; `None` until it has entered them.
    pub fn invoice_settings(&self, organization: OrganizationId) -> Option<&Arc<InvoiceSettings>> {
        self.books.invoicing.get(&organization)
    }

    /// The amount outstanding on an order on invoice, in minor units, less the refunds that have yet to be set off
    /// against it.
    pub fn still_to_pay(&self, order: &Order) -> i64 {
        let due = order.refunds.iter().filter(|refund| refund.state == RefundState::Due);
        let due = due.map(|refund| self.refund_money_amount(order.id, refund));
        (self.unpaid(order.organization, order.id) - due.sum::<i64>()).max(0)
    }

    /// An invoice's state, and what is still to be paid for it in minor units; `None` for a credit note.
    pub fn invoice_state(&self, invoice: &Invoice, now_ms: u64) -> Option<(InvoiceState, i64)> {
        if invoice.corrects.is_some() {
            return None;
        }
        let later = self.invoices_of(invoice.order).filter(|other| other.id.sequence > invoice.id.sequence);
        let credited: i64 = later.take_while(|other| other.corrects.is_some()).map(|note| -note.total()).sum();
        let unpaid = self.unpaid(invoice.id.organization, invoice.order);
        Some(if credited >= invoice.total() {
            (InvoiceState::Cancelled, 0)
        } else if unpaid <= 0 {
            (InvoiceState::Paid, 0)
        } else if invoice.due_at_ms().is_some_and(|due_ms| due_ms + DAY_MS <= now_ms) {
            (InvoiceState::Overdue, unpaid)
        } else {
            (InvoiceState::Open, unpaid)
        })
    }

    pub fn invoice(&self, id: InvoiceId) -> Option<&Arc<Invoice>> {
        self.books.invoices.get(&id)
    }

    /// The invoices and credit notes of an organization with sequence numbers below `end`, newest first.
    pub fn invoices_before(&self, organization: OrganizationId, end: u32) -> impl Iterator<Item = &Arc<Invoice>> {
        let ids = InvoiceId { organization, sequence: 0 }..InvoiceId { organization, sequence: end };
        self.books.invoices.range(ids).rev().map(|(_, invoice)| invoice)
    }

    /// The newest invoice of an order that is not a credit note.
    pub fn current_invoice(&self, order: OrderId) -> Option<&Arc<Invoice>> {
        self.invoices_of(order).filter(|invoice| invoice.corrects.is_none()).last()
    }

    fn awaiting_note(&self, order: OrderId) -> Option<&Arc<Invoice>> {
        self.invoices_of(order).last().filter(|last| last.awaits_invoice.is_some())
    }

    /// What the invoice lacked that should have replaced an order's old one; `None` unless it is still needed.
    pub fn missing_for_invoice(&self, order: &Order) -> Option<MissingDetails> {
        self.awaiting_note(order.id)?.awaits_invoice.filter(|_| order.kept_takings() != 0)
    }

    /// The orders whose invoice staff have to issue, starting at id `from`, oldest first.
    pub fn orders_to_invoice(&self, organization: OrganizationId, from: OrderId) -> impl Iterator<Item = OrderId> {
        let keys = (organization, from, 0)..=(organization, OrderId(u128::MAX), u32::MAX);
        let ids = self.books.invoices.index().awaiting.range(keys).map(|((_, id, _), ())| *id).dedup();
        let awaiting = ids.filter(|id| self.awaiting_note(*id).is_some());
        awaiting.filter(|id| self.order(*id).is_some_and(|order| self.missing_for_invoice(order).is_some()))
    }

    /// The invoices and credit notes of an order, oldest first.
    pub fn invoices_of(&self, order: OrderId) -> impl Iterator<Item = &Arc<Invoice>> {
        self.books
            .invoices
            .index()
            .by_order
            .range((order, 0)..=(order, u32::MAX))
            .filter_map(|(_, id)| self.invoice(*id))
    }
}
