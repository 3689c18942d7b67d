//! Finds invoice numbers in a remittance text. Unlike a payment reference, an invoice number has no check digits, so a
//! number counts only if its invoice is open and the amount fits.

use std::collections::HashMap;

use booking::finance::books::invoices::{Invoice, InvoiceId};
use booking::finance::money::Money;
use booking::ids::{OrderId, OrganizationId};
use booking::{State, limits};

/// The digits of a printed invoice number, with its leading zeros.
const PRINTED_DIGITS: usize = 5;
/// Words that announce an invoice number, in the languages of the pages and of their neighbours.
const KEYWORDS: [&str; 14] = [
    "INVOICE",
    "INVOICES",
    "INV",
    "RECHNUNG",
    "RECHNUNGS",
    "RECHNUNGEN",
    "RECHN",
    "RECH",
    "RE",
    "RG",
    "FATURA",
    "FACTURE",
    "FACTUUR",
    "FATTURA",
];
const NUMBER_WORDS: [&str; 7] = ["", "NR", "NO", "N", "NUMBER", "NUMMER", "NUMARASI"];

/// How well a text names an invoice, weakest first.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub enum Mention {
    /// The prefix or the leading zeros are missing, or the number has only digits.
    Loose,
    /// The number is complete, apart from case, spaces and punctuation.
    Exact,
}

/// A run of digits in a text.
#[derive(Debug)]
pub struct Number<'a> {
    pub before: &'a str,
    pub digits: &'a str,
}

/// The runs of digits that are not the start of a date or an amount.
pub fn numbers(text: &str) -> Vec<Number<'_>> {
    let (mut numbers, mut at) = (Vec::new(), 0);
    while let Some(offset) = text.get(at..).and_then(|rest| rest.find(|c: char| c.is_ascii_digit())) {
        let (before, rest) = text.split_at(at + offset);
        let (digits, after) = rest.split_at(rest.find(|c: char| !c.is_ascii_digit()).unwrap_or(rest.len()));
        let goes_on =
            after.strip_prefix(['.', ',', '/', '-']).is_some_and(|next| next.starts_with(|c: char| c.is_ascii_digit()));
        if digits.len() >= PRINTED_DIGITS || !goes_on {
            numbers.push(Number { before, digits });
        }
        at = before.len() + digits.len();
    }
    numbers
}

fn compact(text: &str) -> String {
    text.chars().filter(|c| c.is_alphanumeric()).flat_map(char::to_uppercase).collect()
}

/// The text before `word` if the text ends with it, ignoring case, spaces and punctuation.
fn strip_word<'a>(text: &'a str, word: &str) -> Option<&'a str> {
    word.chars().rev().try_fold(text, |text, wanted| {
        let text = text.trim_end_matches(|c: char| !c.is_alphanumeric());
        text.strip_suffix(|c: char| c.to_uppercase().eq([wanted]))
    })
}

fn is_word_start(before: &str) -> bool {
    !before.ends_with(char::is_alphanumeric)
}

fn ends_with_keyword(text: &str) -> bool {
    let mut rests = NUMBER_WORDS.iter().filter_map(|word| strip_word(text, word));
    rests.any(|rest| KEYWORDS.iter().filter_map(|word| strip_word(rest, word)).any(is_word_start))
}

/// Whether `digits`, after the text `before`, name the invoice with that sequence number and this prefix.
pub fn mention(before: &str, digits: &str, prefix: &str) -> Option<Mention> {
    let prefix = compact(prefix);
    let rest = strip_word(before, &prefix).filter(|rest| is_word_start(rest) || ends_with_keyword(rest));
    let is_padded = digits.len() >= PRINTED_DIGITS;
    let is_announced = rest.is_some_and(|rest| prefix.contains(char::is_alphabetic) || ends_with_keyword(rest));
    if is_announced && is_padded {
        return Some(Mention::Exact);
    }
    let is_unannounced = rest.is_some() && is_padded && (!prefix.is_empty() || digits.starts_with('0'));
    (is_announced || is_unannounced || ends_with_keyword(before)).then_some(Mention::Loose)
}

/// Matches the credits of one statement with invoices.
pub(super) struct InvoiceMatcher<'a> {
    state: &'a State,
    organization: OrganizationId,
    /// What earlier lines of the statement will pay for each order, in minor units.
    promised: HashMap<OrderId, i64>,
}

impl<'a> InvoiceMatcher<'a> {
    pub(super) fn new(state: &'a State, organization: OrganizationId) -> Self {
        Self { state, organization, promised: HashMap::new() }
    }

    fn mentions(&self, text: &str) -> Vec<(&'a Invoice, Mention)> {
        let mut found: Vec<(&Invoice, Mention)> = Vec::new();
        for Number { before, digits } in numbers(text) {
            // A prefix such as "R-2026-" runs into the number if the payer leaves out the hyphen.
            let splits = [0, digits.len().saturating_sub(PRINTED_DIGITS)].map(|at| digits.split_at(at));
            let named = splits.into_iter().find_map(|(head, digits)| {
                let id = InvoiceId { organization: self.organization, sequence: digits.parse().ok()? };
                let invoice = self.state.invoice(id).filter(|invoice| invoice.corrects.is_none())?;
                Some((&**invoice, mention(&format!("{before}{head}"), digits, &invoice.printed_prefix())?))
            });
            found.extend(named.filter(|(invoice, _)| found.iter().all(|(other, _)| other.order != invoice.order)));
        }
        found.truncate(limits::ORDERS_PER_CREDIT_MAX);
        found
    }

    /// What an order has yet to pay, and the transfers that staff recorded for it and no statement has shown.
    fn open_amounts(&self, id: OrderId, amount: Money) -> (i64, i64) {
        let order = self.state.order(id).filter(|order| order.total.currency == amount.currency);
        let Some(order) = order.filter(|order| order.transfer_code().is_some()) else { return (0, 0) };
        let recorded: i64 = self.state.manual_records(id).map(|record| record.amount).sum();
        let promised = self.promised.get(&id).copied().unwrap_or(0);
        ((self.state.still_to_pay(order) - (promised - recorded).max(0)).max(0), (recorded - promised).max(0))
    }

    /// The invoices in the currency of `amount` that a text names, whether or not the amount fits. One that is
    /// paid or cancelled has to be named exactly; the money would then be sent back.
    pub(super) fn named_invoices(self, text: &str, amount: Money) -> impl Iterator<Item = &'a Invoice> {
        let named = self.mentions(text).into_iter().filter(move |(invoice, mention)| {
            let takes_transfers = self.state.order(invoice.order).is_some_and(|order| order.transfer_code().is_some());
            self.open_amounts(invoice.order, amount) != (0, 0)
                || (*mention == Mention::Exact && takes_transfers && invoice.currency == amount.currency)
        });
        named.map(|(invoice, _)| invoice)
    }

    /// The orders whose invoices a credit pays. An exact number allows part payment; a loose one needs the exact
    /// amount. More than is open is never matched, because the buyer would be told that it is sent back.
    pub(super) fn orders(&self, text: &str, amount: Money) -> Vec<OrderId> {
        let mut named: Vec<_> =
            self.mentions(text).into_iter().map(|(invoice, mention)| (invoice.order, mention)).collect();
        named.retain(|(order, _)| self.open_amounts(*order, amount) != (0, 0));
        let sums = |named: &[(OrderId, Mention)]| {
            let amounts = named.iter().map(|(order, _)| self.open_amounts(*order, amount));
            amounts.fold((0, 0), |sum, (unpaid, recorded)| (sum.0 + unpaid, sum.1 + recorded))
        };
        let (unpaid, recorded) = sums(&named);
        if ![unpaid, recorded, unpaid + recorded].contains(&amount.amount) {
            named.retain(|(_, mention)| *mention == Mention::Exact);
            let (unpaid, recorded) = sums(&named);
            named.retain(|_| amount.amount <= unpaid + recorded);
        }
        named.into_iter().map(|(order, _)| order).collect()
    }

    /// Notes that a credit will pay these orders, so that later lines find less open.
    pub(super) fn promise(&mut self, orders: &[OrderId], amount: Money) {
        let mut left = amount.amount;
        for order in orders {
            let (unpaid, recorded) = self.open_amounts(*order, amount);
            let part = left.min(unpaid + recorded);
            *self.promised.entry(*order).or_default() += part;
            left -= part;
        }
    }
}
