//! Vouchers, also known as promo codes: codes that lower prices, unlock hidden ticket types or open a block. This file
//! has the types and the staff commands; `redemption` applies vouchers to holds and orders.
//!
//! Gift vouchers are money and belong to `books`. Guessing codes is rate-limited in `api`.

use std::sync::Arc;

use serde::{Deserialize, Serialize};

use crate::catalogue::prices::Per;
use crate::catalogue::prices::calculation::Discount;
use crate::command::change::Change;
use crate::command::rejection::{Conflict, Rejection, Resource, Violation};
use crate::command::reply::NewVouchers;
use crate::command::{CreateVouchers, DeleteVoucher, UpdateVoucher, text};
use crate::ids::{BlockId, EventId, OrganizationId, ShowtimeId, VoucherId};
use crate::state::{Context, State};
use crate::store::chunks::ChunkMap;
use crate::store::quota::QuotaCounter;
use crate::store::table::{Index, Table, owner};
use crate::{limits, rules_version};

pub(crate) mod redemption;

/// A normalized voucher code: ASCII capitals, digits, `-` and `_`, padded with zero bytes.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Code([u8; limits::VOUCHER_CODE_CHARS_MAX]);

impl Code {
    /// Parses a code as people type it, ignoring case and surrounding whitespace. `None` if the text is not a valid
    /// code.
    pub fn parse(text: &str) -> Option<Self> {
        let text = text.trim_ascii().as_bytes();
        let mut code = [0; limits::VOUCHER_CODE_CHARS_MAX];
        if text.len() < limits::VOUCHER_CODE_CHARS_MIN {
            return None;
        }
        for (slot, byte) in code.get_mut(..text.len())?.iter_mut().zip(text) {
            *slot = byte.to_ascii_uppercase();
            if !matches!(*slot, b'A'..=b'Z' | b'0'..=b'9' | b'-' | b'_') {
                return None;
            }
        }
        Some(Self(code))
    }

    pub fn as_str(&self) -> &str {
        let len = self.0.iter().position(|byte| *byte == 0).unwrap_or(self.0.len());
        self.0.get(..len).and_then(|text| std::str::from_utf8(text).ok()).unwrap_or_default()
    }
}

/// What a voucher applies to. An empty list means no restriction.
#[derive(Debug, Clone, PartialEq, Eq, Hash, Serialize, Deserialize, Default)]
pub struct VoucherScope {
    /// Showtimes of these events.
    pub events: Vec<EventId>,
    /// These showtimes, in addition to those of the events.
    pub showtimes: Vec<ShowtimeId>,
    /// Places of the tiers with these ids.
    pub tiers: Vec<Box<str>>,
    /// Ticket types with these ids.
    pub ticket_types: Vec<Box<str>>,
}

impl VoucherScope {
    /// Whether the voucher applies to a showtime of an event.
    pub fn covers_showtime(&self, event: EventId, showtime: ShowtimeId) -> bool {
        self.events.is_empty() && self.showtimes.is_empty()
            || self.events.contains(&event)
            || self.showtimes.contains(&showtime)
    }

    /// Whether the voucher applies to a ticket type of a tier.
    pub fn covers_ticket_type(&self, tier: &str, ticket_type: &str) -> bool {
        let has = |all: &[Box<str>], one: &str| all.is_empty() || all.iter().any(|id| **id == *one);
        has(&self.tiers, tier) && has(&self.ticket_types, ticket_type)
    }
}

/// The settings of a voucher that staff can edit.
#[derive(Debug, Clone, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub struct VoucherDetails {
    /// The voucher's purpose; shown only to staff.
    pub note: Box<str>,
    /// The discount, and whether it applies per ticket or per order.
    pub discount: Option<(Discount, Per)>,
    pub scope: VoucherScope,
    /// Whether the voucher unlocks the hidden ticket types in its scope.
    pub unlocks: bool,
    /// A block whose places can be held with this voucher.
    pub block: Option<BlockId>,
    /// How many holds and orders may use the voucher; `None` for no limit.
    pub max_uses: Option<u32>,
    /// How often one buyer, identified by e-mail address, may use the voucher; `None` for no limit.
    pub max_uses_per_buyer: Option<u32>,
    /// How many tickets one use covers, in the order in which they were requested; `None` for all.
    pub max_tickets: Option<u32>,
    /// The start of validity; `None` for immediately.
    pub from_ms: Option<u64>,
    /// The end of validity; `None` for no expiry.
    pub until_ms: Option<u64>,
}

#[derive(Debug, Clone, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub struct Voucher {
    pub id: VoucherId,
    pub organization: OrganizationId,
    /// The text of a [`Code`], unique among the organization's vouchers that have not ended.
    pub code: Box<str>,
    /// Shared between vouchers that were created together.
    pub details: Arc<VoucherDetails>,
    /// The number of active holds that use the voucher. A use is returned when its hold ends without an order.
    pub held: u32,
    /// The number of uses by orders.
    pub ordered: u32,
    /// Whether the voucher was deleted after being used. It can no longer be redeemed, but receipts still show it.
    pub ended: bool,
    /// Log index of the last change by staff.
    pub version: u64,
    pub created_at_ms: u64,
}

impl Voucher {
    /// The remaining uses; `None` if there is no limit.
    pub fn uses_left(&self) -> Option<u32> {
        let used = self.held.saturating_add(self.ordered);
        self.details.max_uses.map(|max| max.saturating_sub(used))
    }
}

fn check(state: &State, details: &VoucherDetails, organization: OrganizationId) -> Result<(), Rejection> {
    text::at_most("note", &details.note, limits::NAME_CHARS_MAX)?;
    let only_opens_presales = details.discount.is_none() && !details.unlocks && details.block.is_none();
    if only_opens_presales && !state.follows(rules_version::PRESALE_ONLY_CODES) {
        return Err(Violation::VoucherWithoutEffect.into());
    }
    details.discount.map_or(Ok(()), |(discount, _)| discount.check())?;
    for (field, value) in [("max_uses", details.max_uses), ("max_uses_per_buyer", details.max_uses_per_buyer)] {
        text::between(field, value.unwrap_or(1), 1, limits::VOUCHER_USES_MAX)?;
    }
    text::between("max_tickets", details.max_tickets.unwrap_or(1), 1, limits::PLACES_PER_ORDER_MAX)?;
    if let (Some(from), Some(until)) = (details.from_ms, details.until_ms)
        && until <= from
    {
        return Err(Violation::VoucherEndsBeforeStart.into());
    }
    let scope = &details.scope;
    let sizes = [scope.events.len(), scope.showtimes.len(), scope.tiers.len(), scope.ticket_types.len()];
    for (field, size) in ["events", "showtimes", "tiers", "ticket_types"].into_iter().zip(sizes) {
        text::count(field, size, 0, limits::VOUCHER_SCOPE_MAX)?;
    }
    for id in scope.tiers.iter().chain(&scope.ticket_types) {
        text::at_most("the ids of tiers and ticket_types", id, limits::LABEL_CHARS_MAX)?;
    }
    if scope.events.iter().any(|id| state.event(*id).is_none_or(|e| e.organization != organization)) {
        return Err(Rejection::NotFound(Resource::Event));
    }
    if scope.showtimes.iter().any(|id| state.showtime(*id).is_none_or(|s| s.organization != organization)) {
        return Err(Rejection::NotFound(Resource::Showtime));
    }
    Ok(())
}

/// Checks that a newly assigned block exists. Releasing the block later does not make the voucher invalid.
fn check_block(state: &State, block: Option<BlockId>, organization: OrganizationId) -> Result<(), Rejection> {
    match block {
        Some(id) if state.block(id).is_none_or(|b| b.organization != organization || b.right.is_some()) => {
            Err(Rejection::NotFound(Resource::Block))
        }
        Some(_) | None => Ok(()),
    }
}

pub(crate) fn create(state: &mut State, cx: &mut Context, c: &CreateVouchers) -> Result<NewVouchers, Rejection> {
    if state.organization(c.organization).is_none() {
        return Err(Rejection::NotFound(Resource::Organization));
    }
    text::count("vouchers", c.codes.len(), 1, limits::VOUCHERS_PER_COMMAND_MAX)?;
    check(state, &c.details, c.organization)?;
    check_block(state, c.details.block, c.organization)?;
    let mut codes = c.codes.iter().map(|code| read(code)).collect::<Result<Vec<Code>, _>>()?;
    let ids = (0..c.codes.len() as u128).map(|nth| VoucherId(c.first.0.wrapping_add(nth)));
    for (id, code) in ids.clone().zip(&codes) {
        if state.vouchers.all.contains(&id) {
            return Err(Conflict::VoucherIdTaken.into());
        }
        if state.vouchers.all.index().by_code.contains(&(c.organization, *code)) {
            return Err(Conflict::VoucherCodeTaken { code: code.as_str().into() }.into());
        }
    }
    let unsorted_codes = codes.clone();
    codes.sort_unstable();
    if codes.windows(2).any(|pair| matches!(pair, [a, b] if a == b)) {
        return Err(Violation::DuplicateCode.into());
    }
    state.vouchers.all.index().quota.check_room::<Voucher>(c.organization, unsorted_codes.len())?;

    let details = Arc::new((*c.details).clone());
    for (id, code) in ids.zip(unsorted_codes) {
        let voucher = Arc::new(Voucher {
            id,
            organization: c.organization,
            code: code.as_str().into(),
            details: details.clone(),
            held: 0,
            ordered: 0,
            ended: false,
            version: cx.at.index,
            created_at_ms: cx.now_ms,
        });
        state.vouchers.all.insert(&mut cx.journal, id, voucher);
        cx.changes.push(Change::VoucherChanged(id));
    }
    match c.codes.len() {
        1 => reply(state, c.first).map(NewVouchers::One),
        count => Ok(NewVouchers::Many { first: c.first, count: count as u32 }),
    }
}

fn read(code: &str) -> Result<Code, Rejection> {
    Code::parse(code).ok_or_else(|| {
        let (min, max) = (limits::VOUCHER_CODE_CHARS_MIN, limits::VOUCHER_CODE_CHARS_MAX);
        Violation::BadVoucherCode { min, max }.into()
    })
}

fn reply(state: &State, id: VoucherId) -> Result<Arc<Voucher>, Rejection> {
    state.vouchers.all.get(&id).cloned().ok_or(Rejection::NotFound(Resource::Voucher))
}

fn find(state: &State, id: VoucherId, organization: OrganizationId) -> Result<&Arc<Voucher>, Rejection> {
    state.vouchers.all.get(&id).filter(|v| v.organization == organization).ok_or(Rejection::NotFound(Resource::Voucher))
}

/// Changes what a voucher does from now on; holds and orders that used it stay as they are.
pub(crate) fn update(state: &mut State, cx: &mut Context, c: &UpdateVoucher) -> Result<Arc<Voucher>, Rejection> {
    let voucher = find(state, c.id, c.organization)?;
    let (version, ended, block) = (voucher.version, voucher.ended, voucher.details.block);
    if version != c.expected {
        return Err(Rejection::VersionConflict { version });
    }
    if ended {
        return Err(Conflict::VoucherEnded.into());
    }
    check(state, &c.details, c.organization)?;
    if block != c.details.block {
        check_block(state, c.details.block, c.organization)?;
    }
    state.vouchers.all.update(&mut cx.journal, c.id, |voucher| {
        voucher.details = Arc::new((*c.details).clone());
        voucher.version = cx.at.index;
    });
    cx.changes.push(Change::VoucherChanged(c.id));
    reply(state, c.id)
}

/// Removes an unused voucher. A used one is marked as ended instead, because receipts show it. Either way its code can
/// be reused.
pub(crate) fn delete(state: &mut State, cx: &mut Context, c: &DeleteVoucher) -> Result<(), Rejection> {
    let voucher = find(state, c.id, c.organization)?;
    if voucher.held > 0 || voucher.ordered > 0 {
        state.vouchers.all.update(&mut cx.journal, c.id, |voucher| {
            voucher.ended = true;
            voucher.version = cx.at.index;
        });
    } else {
        state.vouchers.all.remove(&mut cx.journal, c.id);
    }
    cx.changes.push(Change::VoucherChanged(c.id));
    Ok(())
}

#[derive(Debug, Clone, Default)]
pub(crate) struct Vouchers {
    all: Table<Voucher, VoucherIndex>,
}

owner!(Vouchers { all: Voucher });

#[derive(Debug, Clone, Default, PartialEq)]
pub(crate) struct VoucherIndex {
    quota: QuotaCounter,
    /// Only vouchers that have not ended.
    by_code: ChunkMap<(OrganizationId, Code), VoucherId>,
}

impl Index<Voucher> for VoucherIndex {
    type Entry = (OrganizationId, Option<Code>, VoucherId);

    fn entry(id: VoucherId, voucher: &Arc<Voucher>) -> Self::Entry {
        let code = if voucher.ended { None } else { Code::parse(&voucher.code) };
        (voucher.organization, code, id)
    }

    fn set(&mut self, &(organization, code, id): &Self::Entry, present: bool) {
        self.quota.adjust(organization, present);
        if let Some(code) = code {
            self.by_code.set((organization, code), id, present);
        }
    }
}

/// The length of a generated code.
pub const GENERATED_CODE_CHARS: usize = 12;

/// A code without characters that look alike. It is as hard to guess as the lowest 60 of the bits.
pub fn code_from_bits(bits: u128) -> String {
    const ALPHABET: &[u8; 32] = b"23456789ABCDEFGHJKLMNPQRSTUVWXYZ";
    let digits = (0..GENERATED_CODE_CHARS).filter_map(|nth| ALPHABET.get((bits >> (5 * nth)) as usize % 32));
    digits.map(|byte| char::from(*byte)).collect()
}

impl State {
    /// Finds a voucher, even if it has ended.
    pub fn voucher(&self, id: VoucherId) -> Option<&Arc<Voucher>> {
        self.vouchers.all.get(&id)
    }

    /// The voucher of an organization that has this code and has not ended.
    pub fn voucher_by_code(&self, organization: OrganizationId, code: &Code) -> Option<&Arc<Voucher>> {
        self.vouchers.all.index().by_code.get(&(organization, *code)).and_then(|id| self.vouchers.all.get(id))
    }

    /// The vouchers of all organizations, starting at `from`, oldest first.
    pub fn vouchers(&self, from: VoucherId) -> impl DoubleEndedIterator<Item = &Arc<Voucher>> {
        self.vouchers.all.range(from..).map(|(_, v)| v)
    }
}
