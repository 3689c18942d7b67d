//! What an import of tickets does, or would do.

use std::collections::{BTreeMap, BTreeSet};

use booking::State;
use booking::finance::money::Money;
use booking::ids::ShowtimeId;
use booking::selling::orders::{Buyer, TicketPlace};
use serde::Serialize;
use utoipa::ToSchema;

use super::builder::{Import, LineIssue};
use super::{LineBody, codes};
use crate::json::money::{MoneyJson, sums};

/// The most findings listed in a response. Further errors are only counted.
const FINDINGS_MAX: usize = 1_000;

/// An error or warning about a line.
#[derive(Debug, Serialize, ToSchema)]
#[schema(as = ImportFinding)]
struct FindingJson {
    line: u32,
    /// `showtime` or `place` (not found), `taken` (not free, or in an earlier line), `code_twice`, `code_cut` (rounded
    /// by a spreadsheet), `price` (unreadable), `no_price` (the seat has no price here), `cancelled` (the showtime),
    /// `buyer` (invalid name, number or total), `quantity` (zero), `one_seat` (several tickets for one seat),
    /// `currency` (not the showtime's), `maybe_known` (it may be the imported ticket in `says`: answer with `is_new`),
    /// `owes` (unreadable, or the order's lines disagree), `address` (no usable e-mail address), `one_code` (several
    /// tickets with one code), `owes_more` (than the tickets cost), and `owes_changed`, `buyer_changed` or
    /// `place_changed` (an order that was imported before says otherwise, and stays as it is).
    why: &'static str,
    /// The value in the line that the finding is about. For `maybe_known` and `place_changed`, the earlier ticket.
    says: String,
    /// True for a warning: the ticket can still be imported.
    fits: bool,
}

/// The imported tickets of one showtime.
#[derive(Debug, Serialize, ToSchema)]
#[schema(as = ImportShowtime)]
struct ShowtimeJson {
    #[schema(value_type = String)]
    showtime: ShowtimeId,
    tickets: usize,
    /// The imported seats, by their numbers in the seating plan.
    seats: Vec<u32>,
}

/// The result of an import or its preview.
#[derive(Debug, Serialize, ToSchema)]
#[schema(as = Import)]
pub(super) struct ImportJson {
    /// False for a preview.
    pub(super) done: bool,
    pub(super) orders: usize,
    pub(super) tickets: usize,
    /// How many of them have no old code.
    without_code: usize,
    /// The number of tickets that were skipped because they had been imported earlier.
    known: usize,
    /// How many of those get a code, or whose order gets a name, an e-mail address or a phone number that it lacked.
    completed: usize,
    /// The number of lines with errors.
    pub(super) wrong: usize,
    /// How many of them have the finding `maybe_known`.
    pub(super) unclear: usize,
    /// What was paid for the tickets, by currency.
    paid: Vec<MoneyJson>,
    /// Their unpaid amounts, by currency.
    owed: Vec<MoneyJson>,
    owing_orders: usize,
    /// The number of tickets without a price, for which `paid` has the showtime's price.
    list_priced: usize,
    /// The first 1,000 lines with such tickets.
    list_priced_lines: Vec<u32>,
    /// Up to 1,000 errors and warnings, by line. If there are more, warnings are left out first.
    findings: Vec<FindingJson>,
    showtimes: Vec<ShowtimeJson>,
}

fn showtimes(import: &Import) -> Vec<ShowtimeJson> {
    let mut by_index: BTreeMap<u16, ShowtimeJson> = BTreeMap::new();
    for (_, ticket, _) in import.tickets() {
        let Some(at) = import.command.showtimes.get(usize::from(ticket.showtime)) else { continue };
        let empty_summary = || ShowtimeJson { showtime: at.showtime, tickets: 0, seats: Vec::new() };
        let summary = by_index.entry(ticket.showtime).or_insert_with(empty_summary);
        summary.tickets += 1;
        if let TicketPlace::Seat(seat) = ticket.place {
            summary.seats.push(seat);
        }
    }
    by_index.into_values().collect()
}

impl ImportJson {
    /// For an import that has only its new tickets left.
    pub(super) fn new(state: &State, import: &Import, lines: &[LineBody], known: usize, done: bool) -> Self {
        let mut findings = import.findings.clone();
        findings.sort_unstable_by_key(|(nth, issue)| (issue.is_warning(), *nth, *issue));
        findings.dedup_by_key(|(nth, issue)| (*nth, issue.is_warning().then_some(*issue)));
        let mut listed: Vec<_> = findings.iter().copied().take(FINDINGS_MAX).collect();
        listed.sort_unstable();
        let finding = |(nth, issue): (usize, LineIssue)| {
            let line = lines.get(nth)?;
            let says =
                import.earlier_tickets.get(&(nth, issue)).cloned().unwrap_or_else(|| issue.offending_value(line));
            Some(FindingJson { line: line.line, why: issue.name(), says, fits: issue.is_warning() })
        };
        let list_priced =
            || import.tickets().filter_map(|(.., source)| lines.get(source.line)).filter(|line| !line.has_price());
        let list_priced_lines: BTreeSet<u32> = list_priced().map(|line| line.line).collect();
        let orders = &import.command.orders;
        let money = |amount, ticket| Some(Money { amount, currency: import.currency_of(ticket)? });
        let debts = || orders.iter().filter_map(|order| money((*order.unpaid)?, order.tickets.first()?));
        let prices = import.tickets().filter_map(|(_, ticket, _)| money(ticket.price, ticket));
        let completed =
            import.command.completions.iter().flatten().map(|one| {
                if one.buyer == Buyer::default() { one.codes.len() } else { state.old_codes(one.order).len() }
            });
        Self {
            done,
            orders: orders.len(),
            tickets: import.tickets().count(),
            without_code: import.tickets().filter(|(_, ticket, _)| !codes::is_code(ticket.code)).count(),
            known,
            completed: completed.sum(),
            wrong: findings.iter().filter(|(_, issue)| !issue.is_warning()).count(),
            unclear: findings.iter().filter(|(_, issue)| *issue == LineIssue::MaybeKnown).count(),
            paid: sums(prices.chain(debts().map(|debt| Money { amount: -debt.amount, ..debt }))),
            owed: sums(debts()),
            owing_orders: debts().count(),
            list_priced: list_priced().count(),
            list_priced_lines: list_priced_lines.into_iter().take(FINDINGS_MAX).collect(),
            findings: listed.into_iter().filter_map(finding).collect(),
            showtimes: showtimes(import),
        }
    }
}
