//! Tills: one clerk's session at one desk, from the opening float to the closing. Everything that the clerk takes or
//! pays out in between counts in the till. A closing gets the organization's next number and never changes.

use std::sync::Arc;

use itertools::Itertools as _;
use serde::{Deserialize, Serialize};

use crate::command::rejection::{Conflict, Rejection, Resource, Violation};
use crate::command::{Actor, CloseTill, MoveCash, OpenTill, text};
use crate::finance::books::items::{ItemKind, TaxSum};
use crate::finance::books::ledger::{Posting, PostingKind, post};
use crate::finance::books::tenders::{Method, Tender};
use crate::finance::books::{register, require_organization};
use crate::finance::gift_vouchers::gift_tax;
use crate::finance::money::Currency;
use crate::ids::{OrderId, OrganizationId, RefundId, TillId};
use crate::state::{Context, State};
use crate::store::chunks::ChunkMap;
use crate::store::table::{Index, Table};
use crate::{Added, limits, rules_version};

/// Amounts are in minor units.
#[derive(Debug, Clone, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub struct Till {
    pub id: TillId,
    pub organization: OrganizationId,
    pub desk: Box<str>,
    pub clerk: Actor,
    /// The clerk's name when the till was opened, so that renaming or deleting the account does not change the till's
    /// report.
    pub clerk_name: Box<str>,
    pub currency: Currency,
    /// Cash is rounded to multiples of this.
    pub cash_step: i64,
    pub float: i64,
    pub opened_at_ms: u64,
    pub totals: Totals,
    pub movements: Vec<Movement>,
    pub closing: Option<Box<Closing>>,
}

/// The running sums of a till's postings.
#[derive(Debug, Clone, Default, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub struct Totals {
    pub sales: i64,
    pub tickets_sold: i64,
    pub tickets_refunded: i64,
    pub rounding: i64,
    pub gifts_sold: i64,
    /// Sorted by payment method.
    pub flows: Vec<Flow>,
    pub taxes: Vec<TaxSum>,
    /// Less those refunded; missing if there were none.
    pub donations: Added<i64, 11>,
}

/// The totals received and paid out with one payment method.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub struct Flow {
    pub method: Method,
    pub received: i64,
    pub received_count: i64,
    /// The total paid out, as a positive amount.
    pub paid_out: i64,
    pub paid_out_count: i64,
}

impl Flow {
    /// Adds a tender to the flow of its method. A `sign` of −1 takes the tender out again.
    pub(crate) fn add(flows: &mut Vec<Self>, &Tender { method, amount, .. }: &Tender, sign: i64) {
        let at = flows.binary_search_by_key(&method, |flow| flow.method).unwrap_or_else(|at| {
            flows.insert(at, Self { method, received: 0, received_count: 0, paid_out: 0, paid_out_count: 0 });
            at
        });
        let Some(flow) = flows.get_mut(at) else { return };
        let (sum, count) = if amount < 0 {
            (&mut flow.paid_out, &mut flow.paid_out_count)
        } else {
            (&mut flow.received, &mut flow.received_count)
        };
        *sum = sum.saturating_add(sign * amount.abs());
        *count += sign;
    }
}

/// Cash that was put in or taken out for something other than tickets.
#[derive(Debug, Clone, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub struct Movement {
    pub at_ms: u64,
    /// Negative if cash was taken out.
    pub amount: i64,
    pub reason: Box<str>,
}

/// The number of notes or coins of one denomination.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub struct DenominationCount {
    pub value: i64,
    pub count: u32,
}

#[derive(Debug, Clone, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub struct Closing {
    /// Consecutive within the organization, starting at 1.
    pub number: u32,
    /// After a restore, the series that keeps the number from repeating a lost one.
    pub series: Added<Box<str>, 10>,
    pub at_ms: u64,
    pub index: u64,
    /// The name of the person who closed the till.
    pub by: Box<str>,
    pub counted: Box<[DenominationCount]>,
    /// Counted cash less expected cash.
    pub difference: i64,
    pub reason: Box<str>,
    /// The total that the card terminal reported.
    pub terminal: Option<i64>,
    /// Why that total differs from the card payments.
    pub card_reason: Added<Box<str>, 9>,
    /// The cash that stays in the drawer as the next float.
    pub next_float: i64,
}

impl Closing {
    /// The number as it is printed, such as `3` or `NMKMG0-3`.
    pub fn full_number(&self) -> String {
        self.series.as_ref().map_or_else(|| self.number.to_string(), |series| format!("{series}-{}", self.number))
    }
}

impl Till {
    /// The cash that the till's records say is in the drawer, in minor units.
    pub fn expected_cash(&self) -> i64 {
        let cash = self.totals.flows.iter().filter(|flow| flow.method == Method::Cash);
        let moved = self.movements.iter().map(|movement| movement.amount);
        cash.map(|flow| flow.received - flow.paid_out).chain(moved).fold(self.float, i64::saturating_add)
    }
}

pub(crate) type Tills = Table<Till, TillIndex>;

#[derive(Debug, Clone, Default, PartialEq)]
pub(crate) struct TillIndex {
    all: ChunkMap<(OrganizationId, TillId), ()>,
    open: ChunkMap<(OrganizationId, TillId), ()>,
    closed: ChunkMap<(OrganizationId, u32), TillId>,
}

impl Index<Till> for TillIndex {
    type Entry = (OrganizationId, TillId, Option<u32>);

    fn entry(id: TillId, till: &Arc<Till>) -> Self::Entry {
        (till.organization, id, till.closing.as_ref().map(|closing| closing.number))
    }

    fn set(&mut self, &(organization, id, number): &Self::Entry, is_present: bool) {
        self.all.set((organization, id), (), is_present);
        match number {
            None => self.open.set((organization, id), (), is_present),
            Some(number) => self.closed.set((organization, number), id, is_present),
        }
    }
}

pub(crate) fn open(state: &mut State, cx: &mut Context, actor: Actor, c: &OpenTill) -> Result<Arc<Till>, Rejection> {
    require_organization(state, c.organization)?;
    register::require_own_register(state, c.organization)?;
    text::name("desk", &c.desk)?;
    text::between("float", c.float.amount, 0, limits::TENDER_MAX)?;
    text::between("cash_step", c.cash_step, 1, limits::CASH_STEP_MAX)?;
    if state.books.tills.contains(&c.id) || state.till_of(c.organization, actor).is_some() {
        return Err(Conflict::TillAlreadyOpen.into());
    }
    if let Some(other) = state.open_tills(c.organization).find(|till| till.desk.eq_ignore_ascii_case(&c.desk)) {
        return Err(Conflict::DeskInUse { clerk: other.clerk_name.clone() }.into());
    }
    if state.open_tills(c.organization).count() >= limits::OPEN_TILLS_MAX {
        return Err(text::too_many("open tills", limits::OPEN_TILLS_MAX));
    }
    let left = left_in_drawer(state, c);
    let (found, reason) = c.found.as_ref().map_or((left, ""), |found| (found.amount, &found.reason));
    text::between("found", found, 0, limits::TENDER_MAX)?;
    text::at_most("reason", reason, limits::REASON_CHARS_MAX)?;
    if found != left && reason.trim().is_empty() {
        return Err(Violation::DifferenceNeedsReason.into());
    }
    let till = Till {
        id: c.id,
        organization: c.organization,
        desk: c.desk.clone(),
        clerk: actor,
        clerk_name: state.actor_name(actor).unwrap_or_default().into(),
        currency: c.float.currency,
        cash_step: c.cash_step,
        float: c.float.amount,
        opened_at_ms: cx.now_ms,
        totals: Totals::default(),
        movements: Vec::new(),
        closing: None,
    };
    let till = Arc::new(till);
    state.books.tills.insert(&mut cx.journal, c.id, till.clone());
    if found != left {
        post_cash(state, cx, &till, PostingKind::Difference, actor, found - left, reason);
    }
    let from_safe = till.float - found;
    if from_safe != 0 && state.follows(rules_version::CORRECTIONS) {
        post_cash(state, cx, &till, PostingKind::Float, actor, from_safe, "");
    }
    reply(state, c.id)
}

/// The cash that the last closing at the desk left in the drawer.
fn left_in_drawer(state: &State, c: &OpenTill) -> i64 {
    let last = state
        .last_closings(c.organization)
        .find(|(till, _)| till.currency == c.float.currency && till.desk.eq_ignore_ascii_case(&c.desk));
    last.map_or(0, |(_, closing)| closing.next_float)
}

fn reply(state: &State, id: TillId) -> Result<Arc<Till>, Rejection> {
    state.till(id).cloned().ok_or(Rejection::NotFound(Resource::Till))
}

/// Looks up an open till of the organization. Any seller may act on any till, because clerks sometimes forget to close
/// their own.
fn find_open(state: &State, organization: OrganizationId, id: TillId) -> Result<Arc<Till>, Rejection> {
    let till = state.till(id).filter(|till| till.organization == organization);
    let till = till.ok_or(Rejection::NotFound(Resource::Till))?;
    if till.closing.is_some() { Err(Conflict::TillClosed.into()) } else { Ok(till.clone()) }
}

fn post_cash(
    state: &mut State,
    cx: &mut Context,
    till: &Till,
    kind: PostingKind,
    by: Actor,
    amount: i64,
    reason: &str,
) {
    let tenders = [Tender { method: Method::Cash, amount, reference: reason.into(), gift: None }].into();
    let posting = Posting { till: Some(till.id), tenders, ..Posting::new(kind, by, till.currency) };
    post(state, cx, till.organization, cx.now_ms, posting);
}

pub(crate) fn move_cash(
    state: &mut State,
    cx: &mut Context,
    actor: Actor,
    c: &MoveCash,
) -> Result<Arc<Till>, Rejection> {
    let till = find_open(state, c.organization, c.till)?;
    text::between("amount", c.amount, -limits::TENDER_MAX, limits::TENDER_MAX)?;
    text::name("reason", &c.reason)?;
    if c.amount == 0 {
        return Err(Violation::Empty { member: "amount".into() }.into());
    }
    text::count("cash movements", till.movements.len() + 1, 1, limits::MOVEMENTS_MAX)?;
    if c.amount < 0 && till.expected_cash() + c.amount < 0 {
        return Err(Conflict::NotEnoughCash.into());
    }
    post_cash(state, cx, &till, PostingKind::Movement, actor, c.amount, &c.reason);
    let movement = Movement { at_ms: cx.now_ms, amount: c.amount, reason: c.reason.clone() };
    state.books.tills.update(&mut cx.journal, c.till, |till| till.movements.push(movement));
    reply(state, c.till)
}

pub(crate) fn close(state: &mut State, cx: &mut Context, actor: Actor, c: &CloseTill) -> Result<Arc<Till>, Rejection> {
    let till = find_open(state, c.organization, c.till)?;
    text::count("denominations", c.counted.len(), 0, limits::DENOMINATIONS_MAX)?;
    for DenominationCount { value, count } in &c.counted {
        text::between("value", *value, 1, limits::TENDER_MAX)?;
        text::between("count", *count, 0, limits::COUNTED_MAX)?;
    }
    let cash = DenominationCount::total(&c.counted);
    text::between("counted", cash, 0, limits::TENDER_MAX)?;
    text::between("stays", c.next_float, 0, cash)?;
    text::between("terminal", c.terminal.unwrap_or(0), -limits::TENDER_MAX, limits::TENDER_MAX)?;
    text::at_most("reason", &c.reason, limits::REASON_CHARS_MAX)?;
    text::at_most("card_reason", c.card_reason.as_deref().unwrap_or_default(), limits::REASON_CHARS_MAX)?;
    if c.expected.is_some_and(|seen| seen != till.expected_cash())
        || c.expected_cards.is_some_and(|seen| seen != card_total(&till))
    {
        return Err(Conflict::TillChanged.into());
    }
    let lacks_card_reason = c.card_reason.as_deref().is_none_or(|reason| reason.trim().is_empty());
    if state.follows(rules_version::CARD_REASONS) && card_difference(&till, c) != 0 && lacks_card_reason {
        return Err(Violation::CardDifferenceNeedsReason.into());
    }
    let difference = cash.saturating_sub(till.expected_cash());
    if difference != 0 {
        if c.reason.trim().is_empty() {
            return Err(Violation::DifferenceNeedsReason.into());
        }
        post_cash(state, cx, &till, PostingKind::Difference, actor, difference, &c.reason);
    }
    if state.follows(rules_version::CORRECTIONS) {
        post_closing(state, cx, actor, &till, c, cash);
    }
    let last = state.closed_tills(c.organization, u32::MAX).next().and_then(|till| till.closing.as_ref());
    let restore = state.last_restore().filter(|_| state.follows(rules_version::LOST_SALES));
    let closing = Closing {
        number: last.map_or(1, |last| last.number + 1),
        series: Added(restore.map(|restore| restore.invoice_series())),
        at_ms: cx.now_ms,
        index: cx.at.index,
        by: state.actor_name(actor).unwrap_or_default().into(),
        counted: c.counted.iter().copied().filter(|denomination| denomination.count > 0).collect(),
        difference,
        reason: c.reason.clone(),
        terminal: c.terminal,
        card_reason: c.card_reason.clone(),
        next_float: c.next_float,
    };
    state.books.tills.update(&mut cx.journal, c.till, |till| till.closing = Some(Box::new(closing)));
    reply(state, c.till)
}

impl DenominationCount {
    pub fn total(counted: &[Self]) -> i64 {
        counted.iter().map(|one| one.value.saturating_mul(one.count.into())).fold(0, i64::saturating_add)
    }
}

fn card_total(till: &Till) -> i64 {
    let cards = till.totals.flows.iter().filter(|flow| flow.method == Method::Card);
    cards.map(|flow| flow.received - flow.paid_out).sum()
}

/// How much more the card terminal has taken than the till has recorded.
fn card_difference(till: &Till, c: &CloseTill) -> i64 {
    c.terminal.map_or(0, |terminal| terminal.saturating_sub(card_total(till)))
}

/// Posts the difference from the card terminal's total, and the part of the counted `cash` that goes to the safe.
fn post_closing(state: &mut State, cx: &mut Context, by: Actor, till: &Till, c: &CloseTill, cash: i64) {
    let amount = card_difference(till, c);
    if amount != 0 {
        let reference = c.card_reason.as_deref().unwrap_or_default().into();
        let tenders = [Tender { method: Method::Card, amount, reference, gift: None }].into();
        let posting = Posting::new(PostingKind::CardDifference, by, till.currency);
        post(state, cx, till.organization, cx.now_ms, Posting { till: Some(till.id), tenders, ..posting });
    }
    if cash != c.next_float {
        post_cash(state, cx, till, PostingKind::Float, by, c.next_float - cash, "");
    }
}

/// The tickets and the VAT that a posting adds to a till's totals.
#[derive(Default)]
struct Goods {
    /// Negative if they were refunded.
    tickets: i64,
    taxes: Vec<TaxSum>,
    donations: i64,
    gifts: i64,
}

impl Goods {
    fn of(state: &State, kind: PostingKind) -> Self {
        let mut goods = Self::default();
        for item in state.all_items(kind) {
            goods.tickets += item.tickets();
            match item.kind {
                ItemKind::Ticket | ItemKind::Fee | ItemKind::Extra | ItemKind::Membership => {
                    TaxSum::add(&mut goods.taxes, item.rate, item.gross, item.tax);
                }
                ItemKind::Donation => goods.donations += item.gross,
                // Rules 10 did not count the refund of a gift voucher from the shop.
                ItemKind::GiftVoucher if state.follows(rules_version::ORDER_LINES) => goods.gifts += item.gross,
                ItemKind::GiftVoucher => {}
            }
        }
        goods
    }

    /// The share of a refund that a payout, a set-off or credit settles. A reversal gives the share that it takes back.
    /// The VAT is divided in proportion, and the tickets count with the last part. The ledger must not contain the
    /// posting.
    fn settled(state: &State, posting: &Posting, order: OrderId, refund: RefundId) -> Self {
        let Some(found) = state.order(order) else { return Self::default() };
        let whole = Self::of(state, found.posting_behind(refund));
        let counts_all_parts = state.follows(rules_version::CREDIT_IN_TILLS);
        if !counts_all_parts
            && posting.kind == PostingKind::Payout(order, refund)
            && state.refund_set_off(order, refund) == 0
            && found.exchanges().is_empty()
        {
            return whole;
        }
        let settles = |kind: PostingKind| {
            if counts_all_parts {
                let is_part = |other| found.whole_refund(other) == found.whole_refund(refund);
                kind.refund().is_some_and(is_part) && !matches!(kind, PostingKind::Refund(..))
            } else {
                [PostingKind::SetOff(order, refund), PostingKind::Payout(order, refund)].contains(&kind)
            }
        };
        let earlier = state.postings_of(order).filter(|(_, other)| settles(other.kind));
        let before: i64 = earlier.map(|(_, other)| other.owed).sum();
        // Like the refund's items, the amounts that are settled are negative.
        let (less, more) = (before.max(before + posting.owed), before.min(before + posting.owed));
        let untaxed = [whole.donations, whole.gifts].map(|gross| TaxSum { rate: 0, gross, tax: 0 });
        let (all, mut share) = ([&*whole.taxes, &untaxed].concat(), Self::default());
        for (amount, sign) in [(more, 1), (less, -1)] {
            let mut sums = gift_tax::divide(amount, &all);
            for sum in sums.by_ref().take(whole.taxes.len()) {
                TaxSum::add(&mut share.taxes, sum.rate, sign * sum.gross, sign * sum.tax);
            }
            for (total, sum) in [&mut share.donations, &mut share.gifts].into_iter().zip(sums) {
                *total += sign * sum.gross;
            }
        }
        let is_last = more == all.iter().map(|sum| sum.gross).sum::<i64>();
        Self { tickets: if is_last { whole.tickets } else { 0 }, ..share }
    }
}

/// Applies a posting to the totals of its till, unless the till is closed. A `sign` of −1 reverses the posting.
pub(crate) fn count(state: &mut State, cx: &mut Context, posting: &Posting, sign: i64) {
    let Some(id) = posting.till.filter(|id| state.till(*id).is_some_and(|till| till.closing.is_none())) else { return };
    let (goods, is_sale, gift) = match posting.kind {
        PostingKind::Movement
        | PostingKind::Difference
        | PostingKind::CreditRestored(_)
        | PostingKind::EarlyTransfer(..)
        | PostingKind::WrittenOff(_)
        | PostingKind::GiftOrdered(_)
        | PostingKind::CreditReceived(_)
        | PostingKind::CreditReturned(_)
        | PostingKind::Float
        | PostingKind::CardDifference
        | PostingKind::GiftReplaced(_)
        | PostingKind::GiftImported(_)
        | PostingKind::Chargeback(_)
        | PostingKind::ChargebackSetOff(..)
        | PostingKind::ProviderFee
        | PostingKind::ProviderPayout => return,
        PostingKind::Payout(order, refund)
        | PostingKind::SetOff(order, refund)
        | PostingKind::Credited(order, refund) => (Goods::settled(state, posting, order, refund), false, 0),
        PostingKind::GiftSold(_) | PostingKind::GiftVoided(_) => {
            (Goods::default(), false, -posting.by_method(Method::Gift))
        }

        PostingKind::Sale(_) => (Goods::of(state, posting.kind), true, 0),
        PostingKind::Exchange(..) => (Goods::of(state, posting.kind), state.only_adds_tickets(posting.kind), 0),
        PostingKind::Refund(..)
        | PostingKind::Surplus(_)
        | PostingKind::PayoutFailed(..)
        | PostingKind::MethodChanged(_)
        | PostingKind::InvoicePaid(_) => (Goods::of(state, posting.kind), false, 0),
    };
    // A reversed payout has the items of its refund, which no longer count.
    let item_sign = if posting.correction.is_some() { -sign } else { sign };
    let gift_taxes = state.gift_taxes(posting);
    state.books.tills.update(&mut cx.journal, id, |Till { totals, .. }| {
        for (_, sum) in &gift_taxes {
            TaxSum::add(&mut totals.taxes, sum.rate, sign * sum.gross, sign * sum.tax);
        }

        totals.sales += sign * i64::from(is_sale);
        totals.tickets_sold += item_sign * goods.tickets.max(0);
        totals.tickets_refunded -= item_sign * goods.tickets.min(0);
        totals.rounding += sign * posting.rounding;
        totals.gifts_sold += sign * gift + item_sign * goods.gifts;
        if goods.donations != 0 {
            *totals.donations.get_or_insert_default() += item_sign * goods.donations;
        }
        for (tender, direction) in posting.flows() {
            Flow::add(&mut totals.flows, &tender, sign * direction);
        }
        if posting.kind.refund().is_some() {
            // The voucher itself was emptied by the refund, which counts in no till.
            for tender in &Tender::only(Method::Gift, -goods.gifts) {
                Flow::add(&mut totals.flows, tender, item_sign);
            }
        }
        for sum in &goods.taxes {
            TaxSum::add(&mut totals.taxes, sum.rate, item_sign * sum.gross, item_sign * sum.tax);
        }
    });
}

impl State {
    pub fn till(&self, id: TillId) -> Option<&Arc<Till>> {
        self.books.tills.get(&id)
    }

    /// The tills of an organization with ids before `end`, newest first.
    pub fn tills_before(&self, organization: OrganizationId, end: TillId) -> impl Iterator<Item = &Arc<Till>> {
        let ids = self.books.tills.index().all.range((organization, TillId(0))..(organization, end));
        ids.rev().filter_map(|((_, id), ())| self.till(*id))
    }

    /// The open tills of an organization, newest first.
    pub fn open_tills(&self, organization: OrganizationId) -> impl Iterator<Item = &Arc<Till>> {
        let ids = (organization, TillId(0))..=(organization, TillId(u128::MAX));
        self.books.tills.index().open.range(ids).rev().filter_map(|((_, id), ())| self.till(*id))
    }

    /// The closed tills of an organization with closing numbers below `end`, newest first.
    pub fn closed_tills(&self, organization: OrganizationId, end: u32) -> impl Iterator<Item = &Arc<Till>> {
        let numbers = self.books.tills.index().closed.range((organization, 0)..(organization, end));
        numbers.rev().filter_map(|(_, id)| self.till(*id))
    }

    /// The last closing of each desk in each currency, newest first.
    pub fn last_closings(&self, organization: OrganizationId) -> impl Iterator<Item = (&Till, &Closing)> {
        let recent = self.closed_tills(organization, u32::MAX).take(limits::CLOSINGS_SEARCHED_MAX);
        let last = recent.unique_by(|till| (till.desk.to_ascii_lowercase(), till.currency));
        last.filter_map(|till| Some((&**till, till.closing.as_deref()?)))
    }

    /// Whether this clerk's cash has to go through a till, so that it is in a closing report. A program is no clerk.
    pub fn requires_till(&self, organization: OrganizationId, clerk: Actor) -> bool {
        matches!(clerk, Actor::User(_))
            && self.follows(rules_version::REQUIRED_TILLS)
            && !self.uses_other_register(organization)
            && self.tills_before(organization, TillId(u128::MAX)).next().is_some()
    }

    /// The clerk's open till, if any.
    pub fn till_of(&self, organization: OrganizationId, clerk: Actor) -> Option<&Arc<Till>> {
        self.open_tills(organization).find(|till| till.clerk == clerk)
    }

    /// The clerk's open till, if it is in this currency.
    pub(crate) fn till_for(
        &self,
        organization: OrganizationId,
        clerk: Actor,
        currency: Currency,
    ) -> Option<&Arc<Till>> {
        self.till_of(organization, clerk).filter(|till| till.currency == currency)
    }
}
