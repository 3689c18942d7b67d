//! Importing the lines of a bank statement, and the column mappings that staff save for their banks' CSV files.
//!
//! Whether a line is a transfer that another file has listed depends on the whole file and on how banks word their
//! texts. So the importing node decides that, and the command carries its verdict. The verdict holds only if no credit
//! was added in between, which the command checks.

use std::sync::Arc;

use serde::{Deserialize, Serialize};

use crate::command::rejection::{Conflict, Rejection, Resource};
use crate::command::{
    Actor, Command, ImportStatement, Proposal, Request, SetColumnMapping, StatementLine, Verdict, text,
};
use crate::finance::bank_transfers::archived;
use crate::finance::bank_transfers::credits::{self, Credit, CreditState};
use crate::finance::bank_transfers::questions::{self, Counterpart, Question};
use crate::finance::books::require_organization;
use crate::ids::{CreditId, OrderId, OrganizationId};
use crate::state::{Context, Position, State};
use crate::{Added, limits};

/// What a statement said about a credit, apart from its payer. It is kept to recognise the transfer in other files.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub struct Source {
    /// A hash of the kind of export. Files of one kind describe a transfer alike.
    pub layout: u64,
    /// A hash of the bank's own number for the transaction.
    pub bank_reference: Option<u64>,
    /// The start of the value date in UTC.
    pub value_ms: Option<u64>,
    /// In minor units. The credit's own amount is smaller if staff had recorded part of it.
    pub amount: i64,
    /// The last moment of the booking day in the time zone of the organization's months.
    pub day_end_ms: Added<u64, 10>,
    /// The start and the end of the month that has the booking day.
    pub month_ms: Added<(u64, u64), 10>,
    pub doubt: Added<Doubt, 10>,
    /// The sum of the batch that the transfer is part of, in minor units.
    pub batch_amount: Added<i64, 10>,
}

/// Why a line of a statement pays no order until staff decide. Append-only.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub enum Doubt {
    /// The bank took an earlier credit back. This is money going out, so it can never be assigned.
    Reversal,
    /// The same file has a reversal of this credit.
    Reversed,
    /// A payment by the organization, such as a refund, has come back.
    Returned,
    /// The transfers of this batch do not add up to its amount.
    UnevenBatch,
    /// Another file lists the transfers of a batch with this sum.
    BatchSum,
}

impl Credit {
    pub fn source(&self) -> Option<Source> {
        self.details.as_ref()?.source
    }

    pub fn doubt(&self) -> Option<Doubt> {
        *self.source()?.doubt
    }

    pub fn taken_back(&self) -> Option<i64> {
        *self.details.as_ref()?.taken_back
    }

    pub fn is_unbooked_reversal(&self) -> bool {
        self.doubt() == Some(Doubt::Reversal) && self.taken_back().is_none()
    }
}

/// How a bank's files are read.
#[derive(Debug, Clone, Default, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub struct ColumnMapping {
    /// The name of each column's role, in the order of the columns.
    pub roles: Vec<Box<str>>,
    /// For those that are not in Unicode: the character set that staff chose, and all that have read alike so far.
    pub charsets: Added<Vec<Box<str>>, 13>,
}

pub(crate) fn import(state: &mut State, cx: &mut Context, actor: Actor, c: &ImportStatement) -> Result<(), Rejection> {
    credits::check_import(state, c.organization, c.lines.iter().map(|line| &line.credit))?;
    if state.credit_count(c.organization) != c.credit_count {
        return Err(Conflict::CreditsChanged.into());
    }
    let is_own = |id| state.credit(id).is_some_and(|credit| credit.organization == c.organization);
    if !c.lines.iter().filter_map(|line| line.verdict.other()).all(is_own) {
        return Err(Rejection::NotFound(Resource::Credit));
    }
    let others = c.lines.iter().filter_map(|line| state.credit(line.verdict.other()?));
    let listed = c.lines.iter().flat_map(|line| archived::keys_of_listing(state, c.organization, &line.credit));
    state.require_in_memory(listed.chain(others.flat_map(|other| archived::keys_of_credit(state, other))))?;
    for line in &c.lines {
        if !state.bank.credits.contains(&line.credit.id) {
            import_line(state, cx, actor, c.organization, line);
        }
    }
    Ok(())
}

fn import_line(state: &mut State, cx: &mut Context, actor: Actor, organization: OrganizationId, line: &StatementLine) {
    let (id, orders) = (line.credit.id, credits::store(state, cx, organization, &line.credit));
    state.bank.credits.update(&mut cx.journal, id, |credit| credit.details_mut().source = Some(line.source));
    match line.verdict {
        Verdict::New if line.source.doubt.is_some() => {}
        Verdict::PartOf(sum) => {
            credits::import_one(state, cx, actor, id, &orders);
            ask_about_sum(state, cx, sum, id);
        }
        Verdict::New => {
            credits::import_one(state, cx, actor, id, &orders);
        }
        Verdict::Perhaps(other) => {
            questions::ask(state, cx, id, Question { other: Counterpart::Credit(other), orders });
        }
        Verdict::Same(other) => {
            complete(state, cx, actor, other, id, &orders);
            state.bank.credits.update(&mut cx.journal, id, |credit| {
                (credit.state, credit.payer) = (CreditState::Duplicate, None);
                credit.details_mut().same_as = Some(other);
            });
        }
    }
}

/// Asks whether an unmatched credit is only the sum of the batch that `part` belongs to.
fn ask_about_sum(state: &mut State, cx: &mut Context, sum: CreditId, part: CreditId) {
    if state.credit(sum).is_none_or(|credit| credit.state != CreditState::Unmatched) {
        return;
    }
    questions::ask(state, cx, sum, Question { other: Counterpart::Credit(part), orders: Vec::new() });
    state.bank.credits.update(&mut cx.journal, sum, |credit| {
        if let Some(source) = &mut credit.details_mut().source {
            source.doubt = Added(Some(Doubt::BatchSum));
        }
    });
}

/// Uses a second listing of a transfer for what the first lacked: the payer's IBAN, or a text that names its orders.
pub(super) fn complete(
    state: &mut State,
    cx: &mut Context,
    actor: Actor,
    first: CreditId,
    second: CreditId,
    orders: &[OrderId],
) {
    let Some(listed) = state.credit(second).and_then(|credit| credit.payer.clone()) else { return };
    // A credit with postings is unmatched because staff undid its assignment.
    let is_unmatched =
        state.credit(first).is_some_and(|credit| credit.state == CreditState::Unmatched && credit.doubt().is_none())
            && state.postings_of_credit(first).next().is_none();
    state.bank.credits.update(&mut cx.journal, first, |credit| {
        if let Some(payer) = credit.payer.as_mut().filter(|payer| payer.iban.is_empty()) {
            payer.iban = listed.iban;
        }
    });
    if is_unmatched && !orders.is_empty() {
        questions::book_or_ask(state, cx, actor, first, orders);
    }
}

/// Saves a column mapping, or removes it if it has no roles.
/// Sets the character sets if the command has some, and otherwise the roles.
pub(crate) fn set_mapping(state: &mut State, cx: &mut Context, c: &SetColumnMapping) -> Result<(), Rejection> {
    require_organization(state, c.organization)?;
    text::count("columns", c.mapping.roles.len(), 0, limits::STATEMENT_COLUMNS_MAX)?;
    for role in &c.mapping.roles {
        text::at_most("role", role, limits::LABEL_CHARS_MAX)?;
    }
    let charsets = c.mapping.charsets.as_deref().unwrap_or_default();
    text::count("charsets", charsets.len(), 0, limits::STATEMENT_CHARSETS_MAX)?;
    charsets.iter().try_for_each(|charset| text::at_most("charset", charset, limits::LABEL_CHARS_MAX))?;
    let (mappings, key) = (&mut state.bank.mappings, (c.organization, c.fingerprint));
    let old = mappings.get(&key).map_or_default(|old| ColumnMapping::clone(old));
    let mapping = if c.mapping.charsets.is_some() {
        ColumnMapping { charsets: c.mapping.charsets.clone(), ..old }
    } else {
        ColumnMapping { roles: c.mapping.roles.clone(), ..old }
    };
    if mapping == ColumnMapping::default() {
        mappings.remove(&mut cx.journal, key);
        return Ok(());
    }
    let saved = mappings.range((c.organization, 0)..=(c.organization, u64::MAX)).count();
    if saved >= limits::COLUMN_MAPPINGS_MAX && !mappings.contains(&key) {
        return Err(text::too_many("column mappings", limits::COLUMN_MAPPINGS_MAX));
    }
    mappings.insert(&mut cx.journal, key, Arc::new(mapping));
    Ok(())
}

impl State {
    /// The start in UTC of the last day that the imported statements reach. Older imports did not record it, so their
    /// newest credit stands in.
    pub fn statement_until_ms(&self, organization: OrganizationId) -> Option<u64> {
        let is_older_import = |credit: &&Arc<Credit>| {
            !credit.was_recorded_by_hand() && credit.source().is_none_or(|source| source.day_end_ms.is_none())
        };
        let older = self.credits_before(organization, CreditId(u128::MAX), false).find(is_older_import);
        self.statement_end_ms(organization).max(older.map(|credit| credit.booked_ms()))
    }

    /// The mapping that an organization saved for CSV files whose header has this fingerprint.
    pub fn column_mapping(&self, organization: OrganizationId, fingerprint: u64) -> Option<&Arc<ColumnMapping>> {
        self.bank.mappings.get(&(organization, fingerprint))
    }

    /// An organization's credits that were booked in a period, including duplicates.
    pub fn credits_booked(
        &self,
        organization: OrganizationId,
        from_ms: u64,
        until_ms: u64,
    ) -> impl Iterator<Item = &Arc<Credit>> {
        let ids = CreditId::mint(from_ms, 0)..CreditId::mint(until_ms.max(from_ms), 0);
        self.bank.credits.range(ids).map(|(_, credit)| credit).filter(move |credit| credit.organization == organization)
    }

    /// The state that these imports would lead to, for a preview. Call it on a copy of the state at log index `index`.
    pub fn after_imports(
        mut self,
        index: u64,
        at_ms: u64,
        imports: impl Iterator<Item = Command>,
    ) -> Result<Self, Rejection> {
        for (command, index) in imports.zip(index + 1..) {
            let request = Request { actor: Actor::Node, idempotency: None, command, origin: None };
            self.apply(Position { index, offset: 0 }, &Proposal { at_ms: self.stamp_at(at_ms), request }).reply?;
        }
        Ok(self)
    }
}
