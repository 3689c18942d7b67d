//! Decides what each credit in a file is: one that was imported before, one that another file has listed, or a new one,
//! and which orders it names. Each earlier transfer can account for only one line of the file.

use std::collections::{BTreeMap, HashMap, HashSet};

use bank::{Likeness, Listing, Origin};
use booking::command::{ImportStatement, StatementCredit, StatementLine, Verdict};
use booking::finance::bank_transfers::credits::{Credit, CreditState, Payer};
use booking::finance::bank_transfers::periods::StatementPeriod;
use booking::finance::bank_transfers::questions::Counterpart;
use booking::finance::bank_transfers::statements::{Doubt, Source};
use booking::finance::bank_transfers::transfers;
use booking::finance::money::{Currency, Money};
use booking::ids::{CreditId, OrderId, OrganizationId};
use booking::limits::{self, DAY_MS};
use booking::{Added, State};
use documents::time;
use jiff::civil::Date;
use jiff::tz::TimeZone;

use super::doubts;
use super::invoice_numbers::InvoiceMatcher;
use crate::http::idempotency::hash_parts;

/// How far around a file's dates earlier credits are looked for: both listings may be off by the largest distance.
const MARGIN_MS: u64 = (2 * bank::DAYS_APART_MAX + 1) * DAY_MS;

/// A credit of the file.
#[derive(Debug, Clone)]
pub(super) struct Line {
    /// The line of the file on which it begins.
    pub(super) number: usize,
    pub(super) credit: StatementCredit,
    /// The id that the credit has if it was imported under rules before version 9.
    pub(super) legacy_id: CreditId,
    pub(super) source: Source,
    /// A credit of another file that reads the same, and may still be another payment.
    twin: Option<CreditId>,
}

/// Converts the credits of one file.
pub(super) struct LineBuilder {
    organization: OrganizationId,
    layout: u64,
    /// The time zone of the months.
    zone: TimeZone,
    /// How often each content has occurred, so that identical transfers in one file get different ids.
    occurrences: HashMap<u128, u32>,
}

pub(super) fn day_ms(date: bank::Date) -> Option<u64> {
    let day = Date::new(date.year, date.month.cast_signed(), date.day.cast_signed()).ok()?;
    u64::try_from(day.to_zoned_datetime(TimeZone::UTC).ok()?.timestamp().as_millisecond()).ok()
}

/// The layouts of exports whose transaction numbers are stable have this bit set. Layouts are stored.
const STABLE_REFERENCES: u64 = 1;

/// The layout of an export with this description.
pub(super) fn layout(description: &str, has_stable_references: bool) -> u64 {
    ((hash_parts(&[description.as_bytes()]) as u64) << 1) | u64::from(has_stable_references)
}

impl LineBuilder {
    pub(super) fn new(organization: OrganizationId, layout: u64, zone: TimeZone) -> Self {
        Self { organization, layout, zone, occurrences: HashMap::new() }
    }

    /// Returns `None` if the amount exceeds what any order can cost, or the date or currency is invalid.
    pub(super) fn line(&mut self, credit: bank::Credit, doubt: Option<Doubt>) -> Option<Line> {
        let bank::Credit {
            booked,
            value_date,
            bank_reference,
            line,
            amount,
            currency,
            payer,
            iban,
            text,
            identity,
            batch_amount,
        } = credit;
        let (booked_ms, organization) = (day_ms(booked)?, self.organization.0.to_be_bytes());
        let fields = [&currency, &payer, &iban, &text, &bank_reference].map(String::as_bytes);
        let content =
            hash_parts(&[&booked_ms.to_be_bytes(), &amount.to_be_bytes(), &hash_parts(&fields).to_be_bytes()]);
        // A reversal can repeat every word of its credit.
        let content = doubt.map_or(content, |doubt| hash_parts(&[&content.to_be_bytes(), &[doubt as u8]]));
        let occurrence = self.occurrences.entry(content).or_default();
        *occurrence += 1;
        let id =
            CreditId::mint(booked_ms, hash_parts(&[&organization, &content.to_be_bytes(), &occurrence.to_be_bytes()]));
        let amount = i64::try_from(amount).ok().filter(|amount| *amount <= limits::TENDER_MAX)?;
        let mut codes = bank::references_in(&text);
        codes.truncate(limits::ORDERS_PER_CREDIT_MAX);
        let payer = Payer { name: payer.into(), iban: iban.into(), text: text.into() };
        let bank_reference = (!bank_reference.is_empty()).then(|| hash_parts(&[bank_reference.as_bytes()]) as u64);
        let next_day = time::date_of(booked_ms + DAY_MS, &TimeZone::UTC);
        let source = Source {
            layout: self.layout,
            bank_reference,
            value_ms: value_date.and_then(day_ms),
            amount,
            day_end_ms: Added(Some(time::day_start_ms(next_day, &self.zone).saturating_sub(1))),
            month_ms: Added(Some(month_bounds_ms(booked_ms, &self.zone))),
            doubt: Added(doubt),
            batch_amount: Added(batch_amount.and_then(|sum| sum.try_into().ok())),
        };
        Some(Line {
            number: line,
            credit: StatementCredit { id, amount: Money { amount, currency: currency.parse().ok()? }, payer, codes },
            legacy_id: CreditId::mint(booked_ms, hash_parts(&[&organization, identity.as_bytes()])),
            source,
            twin: None,
        })
    }
}

fn listing(id: CreditId, source: Option<Source>, payer: &Payer) -> Listing {
    let origin = Origin {
        layout: source.map(|source| source.layout),
        bank_reference: source.and_then(|source| source.bank_reference),
        has_stable_references: source.is_some_and(|source| source.layout & STABLE_REFERENCES != 0),
        booking_day: booking::ids::time_of(id.0) / DAY_MS,
        value_day: source.and_then(|source| source.value_ms).map(|value_ms| value_ms / DAY_MS),
    };
    Listing::new(origin, &payer.name, &payer.iban, &payer.text)
}

impl Line {
    pub(super) const fn booked_ms(&self) -> u64 {
        booking::ids::time_of(self.credit.id.0)
    }

    fn listing(&self) -> Listing {
        listing(self.credit.id, Some(self.source), &self.credit.payer)
    }

    /// The credit that an earlier version made of this line. Its ids took two payers with one reference for one.
    fn legacy_credit<'a>(&self, state: &'a State) -> Option<&'a Credit> {
        let credit = state.credit(self.legacy_id)?;
        let agrees = |payer: &Payer| self.listing().agrees_with(&listing(credit.id, None, payer));
        credit.payer.as_ref().is_none_or(agrees).then_some(credit)
    }
}

fn counterpart(credit: &Credit) -> Option<CreditId> {
    match credit.question()?.other {
        Counterpart::Credit(id) => Some(id),
        Counterpart::Payment(_) => None,
    }
}

/// The credit that stands for the transfer of which `credit` is one listing.
fn transfer_of(credit: &Credit) -> CreditId {
    let repeated = counterpart(credit).filter(|_| credit.state == CreditState::Repeated);
    credit.details.as_ref().and_then(|details| details.same_as).or(repeated).unwrap_or(credit.id)
}

/// Earlier transfers with all their listings, by amount.
type Transfers = HashMap<(Currency, i64), BTreeMap<CreditId, Vec<Listing>>>;

fn earlier_transfers(
    state: &State,
    organization: OrganizationId,
    lines: &[&Line],
    taken: &HashSet<CreditId>,
) -> Transfers {
    let mut transfers: Transfers =
        lines.iter().map(|line| (key(line.credit.amount, Some(line.source)), BTreeMap::new())).collect();
    let days = || lines.iter().map(|line| line.booked_ms());
    let (Some(first_ms), Some(last_ms)) = (days().min(), days().max()) else { return transfers };
    for credit in state.credits_booked(organization, first_ms.saturating_sub(MARGIN_MS), last_ms + MARGIN_MS) {
        let (source, transfer) = (credit.source(), transfer_of(credit));
        // The rules compare lines with records by hand. Once confirmed, such a record is listed by its duplicate.
        let is_by_hand = credit.was_recorded_by_hand();
        let amount = key(credit.amount, source);
        if let Some(same_amount) = transfers.get_mut(&amount).filter(|_| !is_by_hand && !taken.contains(&transfer)) {
            let payer = credit.payer.clone().or_else(|| state.credit(transfer)?.payer.clone()).unwrap_or_default();
            same_amount.entry(transfer).or_default().push(listing(credit.id, source, &payer));
        }
    }
    transfers
}

/// The amount as the bank listed it, which is negative for a reversal.
fn key(amount: Money, source: Option<Source>) -> (Currency, i64) {
    let listed = |source: Source| if *source.doubt == Some(Doubt::Reversal) { -source.amount } else { source.amount };
    (amount.currency, source.map_or(amount.amount, listed))
}

/// Compares a line with a transfer. A listing from the same kind of export says the most, so it decides if there is
/// one.
fn likeness(line: &Listing, listings: &[Listing]) -> Likeness {
    let has_layout = listings.iter().any(|other| line.has_layout_of(other));
    let deciding = listings.iter().filter(|other| !has_layout || line.has_layout_of(other));
    deciding.map(|other| line.likeness(other)).max().unwrap_or(Likeness::Different)
}

/// Gives a line its own id if it reads like a credit of an earlier file that ended on the day on which this one begins.
/// Without the bank's number, it may be a second payment on that day, unless the file repeats several and omits none.
pub(super) fn separate_repeats(state: &State, organization: OrganizationId, own: &StatementPeriod, lines: &mut [Line]) {
    let (day_ms, periods) = (own.first_day_ms, state.statement_periods(organization));
    let covering = periods.iter().filter(|other| other.first_day_ms <= day_ms).map(|other| other.last_day_ms);
    if covering.max() != Some(day_ms) || periods.contains(own) {
        return;
    }
    let listed: HashSet<CreditId> = lines.iter().map(|line| line.credit.id).collect();
    let layout = lines.first().map(|line| line.source.layout);
    let earlier = state.credits_booked(organization, day_ms, day_ms + DAY_MS);
    let earlier: HashSet<CreditId> =
        earlier.filter(|credit| credit.source().map(|one| one.layout) == layout).map(|credit| credit.id).collect();
    if earlier.len() > 1 && earlier.is_subset(&listed) {
        return;
    }
    for line in lines.iter_mut().filter(|line| line.source.bank_reference.is_none()) {
        let id = line.credit.id;
        if earlier.contains(&id) {
            line.twin = Some(id);
            line.credit.id = CreditId::mint(day_ms, hash_parts(&[&id.0.to_be_bytes(), &own.last_day_ms.to_be_bytes()]));
        }
    }
}

/// The lines that have not been imported, each with its verdict.
fn verdicts<'a>(state: &State, organization: OrganizationId, lines: &'a [Line]) -> Vec<(&'a Line, Verdict)> {
    let (mut taken, mut new) = (HashSet::new(), Vec::new());
    for credit in lines.iter().filter_map(|line| state.credit(line.credit.id)) {
        taken.extend([transfer_of(credit)].into_iter().chain(counterpart(credit)));
    }
    for line in lines.iter().filter(|line| state.credit(line.credit.id).is_none()) {
        if line.twin.is_some() || !line.legacy_credit(state).is_some_and(|credit| taken.insert(credit.id)) {
            new.push(line);
        }
    }
    let mut transfers = earlier_transfers(state, organization, &new, &taken);
    let mut verdicts: Vec<(&Line, Verdict)> =
        new.iter().map(|line| (*line, line.twin.map_or(Verdict::New, Verdict::Perhaps))).collect();
    let listings: Vec<Listing> = new.iter().map(|line| line.listing()).collect();
    // The strongest matches come first, so that a weak one cannot take their transfers.
    for wanted in [Likeness::Identical, Likeness::Same, Likeness::Likely, Likeness::Possible] {
        for ((line, verdict), listing) in verdicts.iter_mut().zip(&listings) {
            let same_amount =
                transfers.get_mut(&key(line.credit.amount, Some(line.source))).filter(|_| *verdict == Verdict::New);
            let Some(same_amount) = same_amount else { continue };
            if let Some((&id, _)) = same_amount.iter().find(|(_, others)| likeness(listing, others) >= wanted) {
                *verdict = if wanted >= Likeness::Same { Verdict::Same(id) } else { Verdict::Perhaps(id) };
                same_amount.remove(&id);
            }
        }
    }
    verdicts
}

/// The commands that import a file. They leave out what is known, so that overlapping files do not bloat the log.
pub(super) fn plan(state: &State, organization: OrganizationId, lines: &[Line]) -> Vec<ImportStatement> {
    let mut invoices = InvoiceMatcher::new(state, organization);
    let mut planned = Vec::new();
    for (line, verdict) in verdicts(state, organization, lines) {
        let mut credit = line.credit.clone();
        let referenced = credit.codes.iter().filter_map(|code| state.order_by_transfer_code(organization, *code));
        let mut orders: Vec<OrderId> = referenced.map(|order| order.id).collect();
        if line.source.doubt.is_some() {
            (orders, credit.codes) = (Vec::new(), Vec::new());
        } else if orders.is_empty() {
            orders = invoices.orders(&credit.payer.text, credit.amount);
            credit.codes = orders.iter().copied().map(transfers::code).collect();
        }
        if verdict == Verdict::New {
            invoices.promise(&orders, credit.amount);
        }
        planned.push(StatementLine { credit, source: line.source, verdict });
    }
    doubts::link_batches(state, organization, &mut planned);
    let counts = (state.credit_count(organization)..).step_by(limits::CREDITS_PER_IMPORT_MAX);
    let batches = planned.chunks(limits::CREDITS_PER_IMPORT_MAX).zip(counts);
    batches.map(|(lines, credit_count)| ImportStatement { organization, credit_count, lines: lines.to_vec() }).collect()
}

/// The start and the end in `zone` of the month that has a booking day.
fn month_bounds_ms(booked_ms: u64, zone: &TimeZone) -> (u64, u64) {
    let day = time::date_of(booked_ms, &TimeZone::UTC);
    let next = day.last_of_month().tomorrow().unwrap_or(day);
    (time::day_start_ms(day.first_of_month(), zone), time::day_start_ms(next, zone))
}
