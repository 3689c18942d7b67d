//! The figures of a month end. Amounts are in minor units.
//!
//! Tickets and extras count as revenue when their performance begins, and until then as deferred revenue. Fees and
//! memberships count at once, and donations apart.
//! Tickets for a performance that is postponed or cancelled stay deferred until it is played or they are refunded.

use std::collections::{BTreeMap, BTreeSet};

use serde::{Deserialize, Serialize};

use crate::catalogue::{Showtime, ShowtimeState};
use crate::command::Actor;
use crate::finance::bank_transfers::credits::CreditStatus;
use crate::finance::bank_transfers::periods::StatementGap;
use crate::finance::books::daily_totals::Totals;
use crate::finance::books::double_entry::{Account, EntryLine};
use crate::finance::books::items::{ItemKind, Source, TaxSum};
use crate::finance::books::ledger::{Posting, PostingKind};
use crate::finance::books::months::{Month, MonthPeriod};
use crate::finance::books::reconciliation::{self, LedgerSide, Reconciliation};
use crate::finance::books::report::Payments;
use crate::finance::books::tenders::Method;
use crate::finance::books::tills::{Flow, Till};
use crate::finance::merchants::Mode;
use crate::finance::money::Currency;
use crate::ids::TicketId;
use crate::ids::{CreditId, EventId, OrganizationId, ShowtimeId};
use crate::limits::DAY_MS;
use crate::selling::orders::Ticket;
use crate::selling::orders::lines::OrderLine;
use crate::selling::orders::{Order, order_ids_around};
use crate::state::State;
use crate::{Added, rules_version};

/// How a balance moved during the month.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub struct RollForward {
    pub opening: i64,
    pub added: i64,
    pub released: i64,
}

impl RollForward {
    pub const fn closing(&self) -> i64 {
        self.opening + self.added - self.released
    }

    /// A reversal takes its amount out of the column in which the original put it.
    const fn add(&mut self, change: i64, is_reversal: bool) {
        if (change > 0) == is_reversal {
            self.released -= change;
        } else {
            self.added += change;
        }
    }
}

/// A payout of the payment provider.
#[derive(Debug, Clone, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub struct MonthPayout {
    pub reference: Box<str>,
    pub amount: i64,
    pub at_ms: u64,
    /// The day on which the bank booked it; `None` if it is on no statement.
    pub received_at_ms: Option<u64>,
}

/// The figures in one currency.
#[derive(Debug, Clone, Default, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub struct MonthFigures {
    /// Money received from buyers and paid back to them, by payment method.
    pub flows: Vec<Flow>,
    /// Sales less refunds, by tax rate.
    pub tickets: Vec<TaxSum>,
    pub fees: Vec<TaxSum>,
    /// Taxed gift vouchers: those sold less those spent.
    pub taxed_gifts: Vec<TaxSum>,
    /// Without tax.
    pub deferred: RollForward,
    pub gifts: RollForward,
    pub refunds: RollForward,
    pub receivables: RollForward,
    pub rounding: i64,
    pub movements: i64,
    pub floats: i64,
    pub cash_differences: i64,
    pub card_differences: i64,
    /// The balance at the payment provider when the month began.
    pub provider_opening: i64,
    /// These three are negative, because they lower that balance.
    pub chargebacks: i64,
    pub provider_fees: i64,
    pub provider_payouts: i64,
    pub payouts: Vec<MonthPayout>,
    pub till_closings: u32,
    /// How many of the closings were compared with the card terminal's total.
    pub terminal_totals: u32,
    /// How many cash payments were made without a till, and so were never counted.
    pub cash_without_till: u32,
    /// Missing in months that were closed under older rules.
    pub details: Added<MonthDetails, 10>,
    /// Like `tickets`. This and `donations` are missing in months without any.
    pub extras: Added<Vec<TaxSum>, 11>,
    /// Less those refunded or charged back.
    pub donations: Added<i64, 11>,
    /// Like `extras`.
    pub memberships: Added<Vec<TaxSum>, 11>,
    /// Without tax: what has been paid for memberships' days after the end of the month. Missing if nothing.
    pub prepaid_memberships: Added<i64, 12>,
}

#[derive(Debug, Clone, Copy, Default, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub struct MonthDetails {
    /// The price of the tickets that were imported from another system. It counts only in the takings.
    pub imported: i64,
    /// Taxes other than VAT.
    pub levies: i64,
    /// The transfers for orders that the bank booked in the month.
    pub on_statements: i64,
    /// The transfers that staff recorded in the month and that no statement has shown.
    pub unconfirmed: i64,
    /// How much more the balance grew in the ledger than at the provider; `None` if they were not compared.
    pub provider_difference: Option<i64>,
}

/// When a performance's tickets become revenue.
fn earned_at_ms(showtime: &Showtime) -> u64 {
    let is_off = matches!(showtime.details.state, ShowtimeState::Cancelled | ShowtimeState::Postponed);
    if is_off { u64::MAX } else { showtime.details.starts_at_ms }
}

fn net(sums: &[TaxSum]) -> i64 {
    sums.iter().map(|sum| sum.gross - sum.tax).sum()
}

impl MonthFigures {
    pub fn extras(&self) -> &[TaxSum] {
        self.extras.as_deref().unwrap_or_default()
    }

    pub fn memberships(&self) -> &[TaxSum] {
        self.memberships.as_deref().unwrap_or_default()
    }

    /// Sales and exchanges less refunds and write-offs, with tax, as in a report.
    pub fn takings(&self) -> i64 {
        let sums = self.tickets.iter().chain(&self.fees).chain(self.extras()).chain(self.memberships());
        sums.map(|sum| sum.gross).sum::<i64>() + self.details.map_or(0, |details| details.levies + details.imported)
    }

    /// Money received less money paid back or charged back, apart from donations. Months without `details` did not
    /// deduct chargebacks.
    pub fn net_receipts(&self) -> i64 {
        let chargebacks = self.details.map_or(0, |_| self.chargebacks);
        self.flows.iter().map(|flow| flow.received - flow.paid_out).sum::<i64>() + chargebacks
            - self.donations.unwrap_or(0)
    }

    /// The transfers received in the ledger, less those on the month's statements and those that are unconfirmed.
    pub fn bank_difference(&self) -> Option<i64> {
        let received = self.flows.iter().find(|flow| flow.method == Method::Transfer).map_or(0, |flow| flow.received);
        self.details.map(|details| received - details.on_statements - details.unconfirmed)
    }

    /// Without tax.
    pub fn earned(&self) -> i64 {
        self.deferred.released + net(&self.fees) + net(self.memberships())
    }

    pub fn tax(&self) -> i64 {
        self.tickets
            .iter()
            .chain(&self.fees)
            .chain(self.extras())
            .chain(self.memberships())
            .chain(&self.taxed_gifts)
            .map(|sum| sum.tax)
            .sum()
    }

    pub fn provider_closing(&self) -> i64 {
        let online = self.flows.iter().filter(|flow| flow.method == Method::Online);
        let taken: i64 = online.map(|flow| flow.received - flow.paid_out).sum();
        self.provider_opening + taken + self.chargebacks + self.provider_fees + self.provider_payouts
    }

    fn balances(&mut self, posting: &Posting) -> [(&mut RollForward, i64); 3] {
        [
            (&mut self.gifts, -posting.by_method(Method::Gift)),
            (&mut self.refunds, posting.owed),
            (&mut self.receivables, posting.by_method(Method::Invoice)),
        ]
    }

    fn set_opening(&mut self, Totals { balances, online, .. }: Totals) {
        (self.provider_opening, self.receivables.opening) = (online, balances.invoices);
        (self.gifts.opening, self.refunds.opening) = (balances.gifts, balances.refunds);
    }

    fn add(&mut self, posting: &Posting, lines: &[EntryLine<'_>]) {
        for (balance, change) in self.balances(posting) {
            balance.add(change, posting.is_reversal());
        }
        for line in lines {
            self.add_taxed(line);
            if line.account == Account::Imported {
                self.details.get_or_insert_default().imported -= line.amount;
            } else if line.account == Account::Levies {
                self.details.get_or_insert_default().levies -= line.amount;
            } else if line.account == Account::Donations {
                *self.donations.get_or_insert_default() -= line.amount;
            }
        }
        let is_cash_payment = !posting.kind.has_own_account() && posting.by_method(Method::Cash) != 0;
        self.cash_without_till += u32::from(is_cash_payment && posting.till.is_none());
    }

    fn set_payments(&mut self, payments: Payments) {
        (self.rounding, self.movements, self.floats) = (payments.rounding, payments.movements, payments.floats);
        (self.cash_differences, self.card_differences) = (payments.differences, payments.card_differences);
        (self.chargebacks, self.provider_fees) = (payments.chargebacks, payments.provider_fees);
        (self.provider_payouts, self.flows) = (payments.provider_payouts, payments.flows);
    }

    fn add_taxed(&mut self, line: &EntryLine<'_>) {
        let Some(TaxSum { rate, gross, tax }) = line.taxed else { return };
        let sums = match line.item.map(|item| item.kind) {
            None | Some(ItemKind::GiftVoucher) => &mut self.taxed_gifts,
            Some(ItemKind::Ticket) => &mut self.tickets,
            Some(ItemKind::Fee) => &mut self.fees,
            Some(ItemKind::Extra) => self.extras.get_or_insert_default(),
            Some(ItemKind::Membership) => self.memberships.get_or_insert_default(),
            Some(ItemKind::Donation) => return,
        };
        TaxSum::add(sums, rate, gross, tax);
    }
}

/// What is checked before a month is closed, over all currencies.
#[derive(Debug, Clone, Default, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub struct MonthChecks {
    pub entries: u64,
    /// The postings of earlier months that are not closed.
    pub earlier_entries: u64,
    /// The entries whose debits and credits differ.
    pub unbalanced: u32,
    /// The entries that correct another one.
    pub corrections: u32,
    pub open_tills: u32,
    pub undecided_credits: u32,
    /// The start in UTC of the last day that the imported statements reach.
    pub statement_until_ms: Option<u64>,
    pub invoices: u32,
    /// The sequence numbers of the month's first and last invoice.
    pub invoice_range: Option<(u32, u32)>,
    /// Missing in months that were closed under older rules.
    pub reconciliation: Added<Reconciliation, 10>,
    /// Those that reach into the month. Missing if there are none.
    pub statement_gaps: Added<Vec<StatementGap>, 13>,
    /// Why the month was closed in spite of them.
    pub gap_reason: Added<Box<str>, 13>,
    /// The month's sales in test mode that leaving that mode would void. Missing if there are none.
    pub test_sales: Added<u32, 13>,
}

/// A performance as the month's journal names it.
#[derive(Debug, Clone, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub struct Performance {
    pub event: EventId,
    pub starts_at_ms: u64,
    pub zone: Box<str>,
}

/// The names and dates in the month's journal that can be edited later.
#[derive(Debug, Clone, Default, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub struct MonthNames {
    pub performances: BTreeMap<ShowtimeId, Performance>,
    pub events: BTreeMap<EventId, Box<str>>,
    /// Staff and API keys; never buyers.
    pub people: BTreeMap<Actor, Box<str>>,
}

#[derive(Debug, Clone, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub struct MonthReport {
    pub period: MonthPeriod,
    pub sections: BTreeMap<Currency, MonthFigures>,
    pub checks: MonthChecks,
    pub names: MonthNames,
}

impl MonthReport {
    /// The number of rows whose count grows with the organization.
    pub(crate) fn len(&self) -> usize {
        let payouts: usize = self.sections.values().map(|figures| 1 + figures.payouts.len()).sum();
        payouts + self.names.performances.len() + self.names.events.len() + self.names.people.len()
    }
}

impl State {
    /// Calculates a month from the ledger as it is now. Takes time linear in the number of its postings and of the
    /// orders then open, so call this on a clone of the state rather than under the lock.
    pub fn month_report(&self, organization: OrganizationId, period: MonthPeriod) -> MonthReport {
        let (mut checks, mut names) = (self.month_checks(organization, &period), MonthNames::default());
        let mut sections: BTreeMap<Currency, MonthFigures> = BTreeMap::new();
        let mut payments: BTreeMap<Currency, Payments> = BTreeMap::new();
        let mut ledger = LedgerSide::default();
        let merchant = self.merchant(organization);
        let awaits_voiding = merchant.is_some_and(|one| one.selling_mode == Some(Mode::Test) || one.voiding.is_some());
        let has_details = self.follows(rules_version::RECONCILIATION);
        checks.earlier_entries =
            self.count_postings(organization, self.closed_until_ms(organization)..period.starts_at_ms);
        for (currency, totals) in self.totals_before(organization, period.starts_at_ms, u64::MAX) {
            sections.entry(currency).or_default().set_opening(totals);
        }
        self.visit_postings(organization, period.time_ms(), |state, (id, posting)| {
            let lines = state.entry_lines(id, posting);
            sections.entry(posting.currency).or_default().add(posting, &lines);
            payments.entry(posting.currency).or_default().add(posting, &lines);
            if let PostingKind::Sale(order) | PostingKind::GiftOrdered(order) = posting.kind
                && awaits_voiding
                && state.order(order).is_some_and(|order| state.is_test_sale(order))
            {
                *checks.test_sales.get_or_insert_default() += 1;
            }
            checks.entries += 1;
            checks.unbalanced += u32::from(lines.iter().map(|line| line.amount).sum::<i64>() != 0);
            checks.corrections += u32::from(posting.correction.is_some());
            state.note_names(posting, &mut names);
            ledger.add(state, posting);
        });
        let deferred = self.deferred_revenue(organization, &period);
        for (currency, amount) in self.prepaid_memberships(organization, period.ends_at_ms) {
            *sections.entry(currency).or_default().prepaid_memberships = Some(amount);
        }
        self.add_closings_and_payouts(organization, &period, &mut sections);
        checks.reconciliation =
            Added(has_details.then(|| reconciliation::compare(self, organization, &period, &ledger, &mut sections)));
        let previous = self.closed_month(organization, Month(period.month.0.saturating_sub(1)));
        for (currency, figures) in &mut sections {
            figures.details = Added(has_details.then(|| figures.details.unwrap_or_default()));
            figures.set_payments(payments.remove(currency).unwrap_or_default());
            // A performance may have moved since the month before was closed. The difference counts in this month.
            let carried = previous.and_then(|previous| previous.report.sections.get(currency));
            let [opening, closing] = deferred.get(currency).copied().unwrap_or_default();
            let (opening, added) = (
                carried.map_or(opening, |carried| carried.deferred.closing()),
                net(&figures.tickets) + net(figures.extras()),
            );
            figures.deferred = RollForward { opening, added, released: opening + added - closing };
        }
        MonthReport { period, sections, checks, names }
    }

    /// The net price of the tickets that were sold but not played, at the start and at the end of a month.
    fn deferred_revenue(&self, organization: OrganizationId, period: &MonthPeriod) -> BTreeMap<Currency, [i64; 2]> {
        // If the time was set back, an order may have been posted earlier than it was placed.
        let placed = order_ids_around(&(0..period.ends_at_ms.max(self.time_set_back_from_ms())));
        let showtimes = self.showtimes_by_start(Some(organization), (0, ShowtimeId(0)), u64::MAX);
        let unplayed = showtimes.filter(|one| earned_at_ms(one) >= period.starts_at_ms).map(|one| one.id).collect();
        let mut sums = BTreeMap::new();
        self.visit_orders_of_showtimes(&unplayed, &placed, |state, order| state.add_deferred(order, period, &mut sums));
        let misdated = self.misdated_orders(organization).filter(|id| !placed.contains(id));
        misdated.filter_map(|id| self.order(id)).for_each(|order| self.add_deferred(order, period, &mut sums));
        sums
    }

    fn add_deferred(&self, order: &Order, period: &MonthPeriod, sums: &mut BTreeMap<Currency, [i64; 2]>) {
        // The previous ticket system has reported the revenue of the tickets that were imported.
        let is_imported = self.is_opening_balance(order);
        let imported_parts = if is_imported { order.first_parts().len() } else { 0 };
        if is_imported && !order.exchanges().is_empty() {
            let sums = sums.entry(order.total.currency).or_default();
            for (sum, at_ms) in sums.iter_mut().zip([period.starts_at_ms, period.ends_at_ms]) {
                *sum -= self.imported_part_of_deferred(order, at_ms);
            }
        }
        for (id, posting) in self.postings_of(order.id).take_while(|(id, _)| id.at_ms < period.ends_at_ms) {
            let sums = sums.entry(posting.currency).or_default();
            for item in self.entry_lines(id, posting).iter().filter_map(|line| line.item) {
                let is_imported = matches!(item.source, Source::Part(index) if usize::from(index) < imported_parts);
                if is_imported || !item.kind.booking().is_deferred {
                    continue;
                }
                // An extra that has followed an exchange is earned at its new showtime.
                let showtime = item.order_line(order).map_or_else(|| item.showtime(order), OrderLine::showtime);
                let showtime = showtime.and_then(|id| self.showtime(id));
                let deferred_ms = id.at_ms + 1..=showtime.map_or(0, |showtime| earned_at_ms(showtime));
                for (sum, at_ms) in sums.iter_mut().zip([period.starts_at_ms, period.ends_at_ms]) {
                    *sum += if deferred_ms.contains(&at_ms) { item.gross - item.tax } else { 0 };
                }
            }
        }
    }

    /// The net price of the imported tickets that were exchanged for tickets which are still to be played at a time.
    fn imported_part_of_deferred(&self, order: &Order, at_ms: u64) -> i64 {
        let mut valid: BTreeSet<TicketId> = BTreeSet::new();
        for (_, posting) in self.postings_of(order.id).take_while(|(id, _)| id.at_ms < at_ms) {
            if let Some(exchange) = order.exchange_behind(posting.kind) {
                valid.retain(|id| !exchange.tickets.contains(id));
                valid.extend(exchange.new_tickets(order).map(|ticket| ticket.id));
            } else if let PostingKind::Refund(_, id) = posting.kind {
                valid.retain(|ticket| order.refund(id).is_none_or(|refund| !refund.tickets.contains(ticket)));
            }
        }
        let is_unplayed =
            |ticket: &&Ticket| self.showtime_of(order, ticket).is_ok_and(|one| at_ms <= earned_at_ms(one));
        let unplayed = order.tickets.iter().filter(|ticket| valid.contains(&ticket.id)).filter(is_unplayed);
        let first = unplayed.filter_map(|ticket| order.with_predecessors(ticket.id).last());
        let imported: Vec<_> = first.filter(|one| order.exchange_of(one).is_none()).map(|one| one.id).collect();
        self.void_items(order, &imported, false).iter().map(|item| item.tax - item.gross).sum()
    }

    fn note_names(&self, posting: &Posting, names: &mut MonthNames) {
        if let Some(name) = self.actor_name(posting.by).filter(|_| !self.is_own_purchase(posting)) {
            names.people.entry(posting.by).or_insert_with(|| name.into());
        }
        let order = posting.kind.order().and_then(|id| self.order(id));
        for showtime in order.into_iter().flat_map(|order| order.each_showtime()).filter_map(|id| self.showtime(id)) {
            let (event, details) = (showtime.event, &showtime.details);
            let performance = || Performance { event, starts_at_ms: details.starts_at_ms, zone: details.zone.clone() };
            names.performances.entry(showtime.id).or_insert_with(performance);
            let title = || self.event(event).map_or_default(|event| event.details.title.clone());
            names.events.entry(event).or_insert_with(title);
        }
    }

    fn month_checks(&self, organization: OrganizationId, period: &MonthPeriod) -> MonthChecks {
        let undecided = self.credits_before(organization, CreditId(u128::MAX), true).filter(|credit| {
            credit.source().map_or(credit.booked_ms(), |_| credit.local_booked_ms()) < period.ends_at_ms
                && matches!(self.credit_status(credit), CreditStatus::Unmatched | CreditStatus::Uncertain)
        });
        let invoices = self.invoices_before(organization, u32::MAX);
        let invoices = invoices.filter(|invoice| period.time_ms().contains(&invoice.issued_at_ms));
        let sequences: BTreeSet<u32> = invoices.map(|invoice| invoice.id.sequence).collect();
        let mut gaps = self.statement_gaps(organization);
        // Noon in UTC falls on the same day in nearly every time zone.
        let noon_ms = |day_ms| day_ms + DAY_MS / 2;
        gaps.retain(|gap| noon_ms(gap.first_day_ms) < period.ends_at_ms);
        gaps.retain(|gap| noon_ms(gap.last_day_ms) >= period.starts_at_ms);
        MonthChecks {
            statement_gaps: Added(Some(gaps).filter(|gaps| !gaps.is_empty())),
            open_tills: self.tills_open_before(organization, period.ends_at_ms),
            undecided_credits: undecided.count() as u32,
            statement_until_ms: self.statement_until_ms(organization),
            invoices: sequences.len() as u32,
            invoice_range: sequences.first().copied().zip(sequences.last().copied()),
            ..MonthChecks::default()
        }
    }

    /// The closed tills that were open at any time in a month, newest first.
    pub fn tills_of_month(&self, organization: OrganizationId, period: &MonthPeriod) -> impl Iterator<Item = &Till> {
        let (start_ms, end_ms) = (period.starts_at_ms, period.ends_at_ms);
        let tills = self.closed_tills(organization, u32::MAX).map(|till| &**till);
        let tills =
            tills.take_while(move |till| till.closing.as_ref().is_some_and(|closing| closing.at_ms >= start_ms));
        tills.filter(move |till| till.opened_at_ms < end_ms)
    }

    fn add_closings_and_payouts(
        &self,
        organization: OrganizationId,
        period: &MonthPeriod,
        sections: &mut BTreeMap<Currency, MonthFigures>,
    ) {
        // A till's differences are posted when it is closed, so its closing says nothing about an earlier month.
        let is_within = |till: &&Till| till.closing.as_ref().is_some_and(|closing| closing.at_ms < period.ends_at_ms);
        for till in self.tills_of_month(organization, period).filter(is_within) {
            let figures = sections.entry(till.currency).or_default();
            figures.till_closings += 1;
            figures.terminal_totals += u32::from(till.closing.as_ref().is_some_and(|c| c.terminal.is_some()));
        }
        for payout in self.provider_payouts(organization, period.time_ms()) {
            sections.entry(payout.amount.currency).or_default().payouts.push(MonthPayout {
                reference: payout.reference.clone(),
                amount: payout.amount.amount,
                at_ms: payout.at_ms,
                received_at_ms: payout.credit.and_then(|id| self.credit(id)).map(|credit| credit.booked_ms()),
            });
        }
    }
}
